#include "node/formats/dsp/tree.h"

#include <string.h>

#include "store/index/analyser/access_marks.h"

bool fc_dsp_is_any(const char *word, const char *const *list)
{
    for (; *list; list++)
        if (word[0] == (*list)[0] && strcmp(word, *list) == 0)
            return true;
    return false;
}

bool fc_dsp_is_policy(const char *local)
{
    /* The index must agree, or listings would skip offers that have a policy. */
    return fc_access_is_policy(local);
}

const struct fc_dsp_value *fc_dsp_values(const struct fc_dsp_value *node, const char *local)
{
    for (const struct fc_dsp_property *property = node ? node->properties : nullptr; property;
         property = property->next)
        if (property->values && strcmp(property->local, local) == 0)
            return property->values;
    return nullptr;
}

const struct fc_dsp_value *fc_dsp_only(const struct fc_dsp_value *values)
{
    return values && !values->next ? values : nullptr;
}

size_t fc_dsp_count(const struct fc_dsp_value *values)
{
    size_t count = 0;
    for (; values; values = values->next)
        count++;
    return count;
}

const char *fc_dsp_name(const struct fc_dsp_value *value)
{
    if (!value)
        return nullptr;
    return value->kind == FC_DSP_NODE ? value->id : value->text;
}

bool fc_dsp_is_reference(const struct fc_dsp_value *value)
{
    return value->kind == FC_DSP_NODE && value->id && !value->types && !value->properties &&
           !value->unknown;
}

static size_t text_length(const struct fc_dsp_value *value)
{
    if (value->id)
        return strlen(value->id);
    if (value->text)
        return strlen(value->text);
    return value->raw ? strlen(value->raw) : 0;
}

/* Estimates the size of the values in bytes, for the limits on output. */
size_t fc_dsp_weight(const struct fc_dsp_value *values)
{
    size_t weight = 0;
    for (const struct fc_dsp_value *each = values; each; each = each->next) {
        weight += 1 + text_length(each) + fc_dsp_weight(each->items);
        for (const struct fc_dsp_property *property = each->properties; property;
             property = property->next)
            weight +=
                strlen(property->name ? property->name : "") + fc_dsp_weight(property->values);
    }
    return weight;
}

unsigned fc_dsp_nesting_depth(const struct fc_dsp_value *value)
{
    unsigned deepest = 0;
    for (const struct fc_dsp_value *item = value->items; item; item = item->next) {
        unsigned levels = fc_dsp_nesting_depth(item);
        if (levels > deepest)
            deepest = levels;
    }
    for (const struct fc_dsp_property *property = value->properties; property;
         property = property->next) {
        for (const struct fc_dsp_value *each = property->values; each; each = each->next) {
            unsigned levels = fc_dsp_nesting_depth(each);
            if (levels > deepest)
                deepest = levels;
        }
    }
    /* The value is an object, and its children may be in an array. */
    const bool has_children = value->items || value->properties || value->types;
    return deepest + (has_children ? 2 : 1);
}

/* NULL is hashed as a byte that UTF-8 text never contains. */
static void hash_text(struct fc_hasher *hasher, const char *text)
{
    fc_hasher_add(hasher, text ? fc_span(text, strlen(text) + 1) : fc_span("\xff", 1));
}

/* Adds the hash of each value to `sum`, byte by byte. Addition makes their order irrelevant. */
static void add_values(struct fc_hash *sum, const char *name, const struct fc_dsp_value *values);

/* Hashes a value together with `name`, which is the property that has the value, or NULL. A list's
 * items are hashed in order. The hashes of a node's types and properties are summed first, so that
 * their order does not matter. */
static struct fc_hash digest_value(const char *name, const struct fc_dsp_value *value)
{
    const char *const texts[] = {name,       value->id,   value->text,
                                 value->raw, value->type, value->language};
    struct fc_hash sum = {{0}};
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.value.1");
    hash_text(&hasher, value->kind == FC_DSP_LIST ? "@list" : nullptr);
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        hash_text(&hasher, texts[i]);
    for (const struct fc_dsp_value *item = value->items; item; item = item->next) {
        struct fc_hash hash = digest_value(nullptr, item);
        fc_hasher_add(&hasher, fc_span(hash.b, sizeof hash.b));
    }
    add_values(&sum, "@type", value->types);
    for (const struct fc_dsp_property *property = value->properties; property;
         property = property->next)
        add_values(&sum, property->name, property->values);
    fc_hasher_add(&hasher, fc_span(sum.b, sizeof sum.b));
    return fc_hasher_end(&hasher);
}

static void add_values(struct fc_hash *sum, const char *name, const struct fc_dsp_value *values)
{
    for (; values; values = values->next) {
        struct fc_hash hash = digest_value(name, values);
        for (size_t i = 0; i < sizeof hash.b; i++)
            sum->b[i] = (uint8_t)(sum->b[i] + hash.b[i]);
    }
}

struct fc_hash fc_dsp_digest(const struct fc_dsp_value *value)
{
    return digest_value(nullptr, value);
}
