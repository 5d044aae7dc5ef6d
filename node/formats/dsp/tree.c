#include "node/formats/dsp/tree.h"

#include <string.h>

enum { PART_BYTES_MAX = 120 };

void fc_dsp_scratch_finish(struct fc_dsp_scratch *scratch)
{
    fc_arena_finish(&scratch->arena);
    scratch->failed = false;
}

void *fc_dsp_scratch_take(struct fc_dsp_scratch *scratch, size_t size)
{
    if (scratch->failed)
        return NULL;
    void *memory = fc_arena_take(&scratch->arena, size);
    if (!memory) {
        scratch->failed = true;
        return NULL;
    }
    return memset(memory, 0, size);
}

const char *fc_dsp_scratch_join(struct fc_dsp_scratch *scratch, const char *a, const char *b)
{
    size_t a_len = strlen(a), b_len = strlen(b);
    char *result = fc_dsp_scratch_take(scratch, a_len + b_len + 1);
    if (result)
        memcpy(mempcpy(result, a, a_len), b, b_len + 1);
    return result;
}

const char *fc_dsp_scratch_span(struct fc_dsp_scratch *scratch, struct fc_span span)
{
    const char *text = (const char *)span.data;
    if (span.len > 0 && memchr(text, 0, span.len))
        return NULL;
    char *result = fc_dsp_scratch_take(scratch, span.len + 1);
    if (result && span.len > 0)
        memcpy(result, text, span.len);
    return result;
}

const char *fc_dsp_scratch_say(struct fc_dsp_scratch *scratch, const char *const *parts)
{
    size_t count = 0;
    while (parts[count])
        count++;
    char *result = fc_dsp_scratch_take(scratch, count * (PART_BYTES_MAX + 3) + 1), *end = result;
    for (size_t i = 0; result && i < count; i++) {
        size_t len = strnlen(parts[i], PART_BYTES_MAX + 1);
        bool is_truncated = len > PART_BYTES_MAX;
        if (is_truncated) {
            len = PART_BYTES_MAX;
            while (((uint8_t)parts[i][len] & 0xc0) == 0x80) /* a UTF-8 continuation byte */
                len--;
        }
        end = mempcpy(end, parts[i], len);
        if (is_truncated)
            end = mempcpy(end, "...", 3);
    }
    return result;
}

bool fc_dsp_is_any(const char *word, const char *const *list)
{
    for (; *list; list++)
        if (word[0] == (*list)[0] && strcmp(word, *list) == 0)
            return true;
    return false;
}

bool fc_dsp_is_policy(const char *local)
{
    static const char *const names[] = {"hasPolicy", "servicePolicy", "policy", NULL};
    return fc_dsp_is_any(local, names);
}

const struct fc_dsp_value *fc_dsp_values(const struct fc_dsp_value *node, const char *local)
{
    for (const struct fc_dsp_property *property = node ? node->properties : NULL; property;
         property = property->next)
        if (property->values && strcmp(property->local, local) == 0)
            return property->values;
    return NULL;
}

const struct fc_dsp_value *fc_dsp_only(const struct fc_dsp_value *values)
{
    return values && !values->next ? values : NULL;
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
        return NULL;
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

unsigned fc_dsp_levels(const struct fc_dsp_value *value)
{
    unsigned deepest = 0;
    for (const struct fc_dsp_value *item = value->items; item; item = item->next) {
        unsigned levels = fc_dsp_levels(item);
        deepest = levels > deepest ? levels : deepest;
    }
    for (const struct fc_dsp_property *property = value->properties; property;
         property = property->next) {
        for (const struct fc_dsp_value *each = property->values; each; each = each->next) {
            unsigned levels = fc_dsp_levels(each);
            deepest = levels > deepest ? levels : deepest;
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

static struct fc_hash digest_value(const char *name, const struct fc_dsp_value *value)
{
    const char *const texts[] = {name,       value->id,   value->text,
                                 value->raw, value->type, value->language};
    struct fc_hash sum = {{0}};
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.value.1");
    hash_text(&hasher, value->kind == FC_DSP_LIST ? "@list" : NULL);
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        hash_text(&hasher, texts[i]);
    for (const struct fc_dsp_value *item = value->items; item; item = item->next) {
        struct fc_hash hash = digest_value(NULL, item);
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
    return digest_value(NULL, value);
}
