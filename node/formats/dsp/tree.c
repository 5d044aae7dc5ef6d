#include "node/formats/dsp/tree.h"

#include <string.h>

/* -- scratch memory ---------------------------------------------------------------------------- */

enum { PART_BYTES_MAX = 120 };

void fc_dsp_scratch_finish(struct fc_dsp_scratch *scratch)
{
    fc_arena_finish(&scratch->arena);
    scratch->failed = false;
}

void *fc_dsp_scratch_take(struct fc_dsp_scratch *scratch, size_t size)
{
    void *memory = scratch->failed ? NULL : fc_arena_take(&scratch->arena, size);
    scratch->failed = !memory;
    return memory ? memset(memory, 0, size) : NULL;
}

const char *fc_dsp_scratch_join(struct fc_dsp_scratch *scratch, const char *a, const char *b)
{
    size_t head = strlen(a), tail = strlen(b);
    char *made = fc_dsp_scratch_take(scratch, head + tail + 1);
    if (made)
        memcpy(mempcpy(made, a, head), b, tail + 1);
    return made;
}

const char *fc_dsp_scratch_span(struct fc_dsp_scratch *scratch, struct fc_span span)
{
    const char *text = (const char *)span.data;
    char *made = span.len == 0 || !memchr(text, 0, span.len)
                     ? fc_dsp_scratch_take(scratch, span.len + 1)
                     : NULL;
    if (made && span.len > 0)
        memcpy(made, text, span.len);
    return made;
}

const char *fc_dsp_scratch_say(struct fc_dsp_scratch *scratch, const char *const *parts)
{
    size_t count = 0;
    while (parts[count])
        count++;
    char *made = fc_dsp_scratch_take(scratch, count * (PART_BYTES_MAX + 3) + 1), *end = made;
    for (size_t i = 0; made && i < count; i++) {
        size_t len = strnlen(parts[i], PART_BYTES_MAX + 1);
        bool cut = len > PART_BYTES_MAX;
        while (cut && ((uint8_t)parts[i][--len] & 0xc0) == 0x80) {
        }
        end = mempcpy(end, parts[i], len);
        end = mempcpy(end, "...", cut ? 3 : 0);
    }
    return made;
}

/* -- values ------------------------------------------------------------------------------------ */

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
    for (const struct fc_dsp_property *p = node ? node->properties : NULL; p; p = p->next)
        if (p->values && strcmp(p->local, local) == 0)
            return p->values;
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
    return !value ? NULL : value->kind == FC_DSP_NODE ? value->id : value->text;
}

bool fc_dsp_is_reference(const struct fc_dsp_value *value)
{
    return value->kind == FC_DSP_NODE && value->id && !value->types && !value->properties &&
           !value->unknown;
}

size_t fc_dsp_weight(const struct fc_dsp_value *values)
{
    size_t weight = 0;
    for (const struct fc_dsp_value *v = values; v; v = v->next) {
        const char *text = v->id ? v->id : v->text ? v->text : v->raw ? v->raw : "";
        weight += 1 + strlen(text) + fc_dsp_weight(v->items);
        for (const struct fc_dsp_property *p = v->properties; p; p = p->next)
            weight += strlen(p->name ? p->name : "") + fc_dsp_weight(p->values);
    }
    return weight;
}

unsigned fc_dsp_levels(const struct fc_dsp_value *value)
{
    unsigned most = 0;
    for (const struct fc_dsp_value *item = value->items; item; item = item->next) {
        unsigned levels = fc_dsp_levels(item);
        most = levels > most ? levels : most;
    }
    for (const struct fc_dsp_property *p = value->properties; p; p = p->next) {
        for (const struct fc_dsp_value *v = p->values; v; v = v->next) {
            unsigned levels = fc_dsp_levels(v);
            most = levels > most ? levels : most;
        }
    }
    return 1 + (value->items || value->properties || value->types) + most;
}

static void add_text(struct fc_hasher *hasher, const char *text)
{
    fc_hasher_add(hasher, text ? fc_span(text, strlen(text) + 1) : fc_span("\xff", 1));
}

/* Adds the hash of each value to `sum`, byte by byte. Addition makes their order irrelevant. */
static void add_values(struct fc_hash *sum, const char *name, const struct fc_dsp_value *values);

static struct fc_hash digest(const char *name, const struct fc_dsp_value *value)
{
    const char *const texts[] = {name,       value->id,   value->text,
                                 value->raw, value->type, value->language};
    struct fc_hash sum = {{0}};
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.value.1");
    add_text(&hasher, value->kind == FC_DSP_LIST ? "@list" : NULL);
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        add_text(&hasher, texts[i]);
    for (const struct fc_dsp_value *item = value->items; item; item = item->next) {
        struct fc_hash hash = digest(NULL, item);
        fc_hasher_add(&hasher, fc_span(hash.b, sizeof hash.b));
    }
    add_values(&sum, "@type", value->types);
    for (const struct fc_dsp_property *p = value->properties; p; p = p->next)
        add_values(&sum, p->name, p->values);
    fc_hasher_add(&hasher, fc_span(sum.b, sizeof sum.b));
    return fc_hasher_end(&hasher);
}

static void add_values(struct fc_hash *sum, const char *name, const struct fc_dsp_value *values)
{
    for (; values; values = values->next) {
        struct fc_hash hash = digest(name, values);
        for (size_t i = 0; i < sizeof hash.b; i++)
            sum->b[i] = (uint8_t)(sum->b[i] + hash.b[i]);
    }
}

struct fc_hash fc_dsp_digest(const struct fc_dsp_value *value)
{
    return digest(NULL, value);
}
