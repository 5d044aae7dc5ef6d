/* Strings and growing lists for building a description (describer.h). All memory comes from the
 * document's arena and is freed with it. Running out of memory sets the describer's `failed` flag.
 * Composing text is charged to its budget, which limits the work spent on one document. */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "store/model/description/describer.h"
#include "store/util/sorted.h"

enum { BYTES_PER_COST = 16 }; /* composing this much text spends one unit of the budget */

void *fc_desc_alloc(struct fc_describer *describer, size_t bytes)
{
    void *memory = fc_arena_alloc(describer->arena, bytes);
    describer->failed = describer->failed || !memory;
    return memory;
}

char *fc_desc_copy(struct fc_describer *describer, const char *text, size_t len)
{
    char *copy = fc_arena_copy(describer->arena, fc_span(text, len));
    describer->failed = describer->failed || !copy;
    return copy;
}

char *fc_desc_printf(struct fc_describer *describer, const char *format, ...)
{
    char short_text[256];
    va_list args;
    va_start(args, format);
    int len = vsnprintf(short_text, sizeof short_text, format, args);
    va_end(args);
    if (len >= 0 && (size_t)len < sizeof short_text) {
        describer->budget -= len / BYTES_PER_COST;
        return fc_desc_copy(describer, short_text, (size_t)len);
    }
    char *text = len < 0 ? nullptr : fc_desc_alloc(describer, (size_t)len + 1);
    if (text) {
        describer->budget -= len / BYTES_PER_COST;
        va_start(args, format);
        vsnprintf(text, (size_t)len + 1, format, args);
        va_end(args);
    }
    return text;
}

void fc_desc_append(struct fc_describer *describer, struct fc_desc_list *list, const void *item,
                    size_t bytes)
{
    if (list->count == list->capacity) {
        uint32_t capacity = list->capacity ? list->capacity * 2 : 2;
        void *items = fc_desc_alloc(describer, capacity * bytes);
        if (!items)
            return;
        if (list->count > 0)
            memcpy(items, list->items, list->count * bytes);
        list->items = items;
        list->capacity = capacity;
    }
    memcpy((char *)list->items + (list->count * bytes), item, bytes);
    list->count++;
}

void fc_desc_add_string(struct fc_describer *describer, struct fc_desc_list *list, const char *text)
{
    if (text)
        fc_desc_append(describer, list, (const void *)&text, sizeof text);
}

struct comparison {
    const char *items;
    size_t bytes;
    int (*compare)(const void *, const void *);
};

static int compare_at(const struct comparison *comparison, uint32_t a, uint32_t b)
{
    return comparison->compare(comparison->items + (a * comparison->bytes),
                               comparison->items + (b * comparison->bytes));
}

static int compare_positions(const void *a, const void *b, void *ctx)
{
    uint32_t left = *(const uint32_t *)a;
    uint32_t right = *(const uint32_t *)b;
    int order = compare_at(ctx, left, right);
    return order ? order : (left > right) - (left < right);
}

/* Returns a flag for each item: whether an equal one precedes it. It sorts, because crafted input
 * could make a hash table slow. */
static bool *find_repeats(struct fc_describer *describer, struct comparison *comparison,
                          uint32_t count)
{
    uint32_t *order = fc_desc_alloc(describer, count * sizeof *order);
    bool *repeats = fc_desc_alloc(describer, count * sizeof *repeats);
    if (!order || !repeats)
        return nullptr;
    for (uint32_t i = 0; i < count; i++)
        order[i] = i;
    qsort_r(order, count, sizeof *order, compare_positions, comparison);
    for (uint32_t i = 0; i < count; i++)
        repeats[order[i]] = i > 0 && compare_at(comparison, order[i - 1], order[i]) == 0;
    return repeats;
}

static void remove_repeats(struct fc_describer *describer, struct fc_desc_list *list, size_t bytes,
                           int (*compare)(const void *, const void *))
{
    enum { SHORT_LIST = 16 }; /* up to this length, items are compared in pairs */
    char *items = list->items;
    struct comparison comparison = {items, bytes, compare};
    const bool *repeats =
        list->count > SHORT_LIST ? find_repeats(describer, &comparison, list->count) : nullptr;
    if (describer->failed)
        return;
    /* Move the items to keep to the front. For a long list, `repeats` tells which to drop. For a
     * short one it is NULL, and each item is compared with those kept so far. */
    uint32_t kept = 1;
    for (uint32_t i = 1; i < list->count; i++) {
        bool repeat = repeats && repeats[i];
        for (uint32_t k = 0; !repeats && !repeat && k < kept; k++)
            repeat = compare_at(&comparison, k, i) == 0;
        if (repeat)
            continue;
        if (kept != i)
            memcpy(items + (kept * bytes), items + (i * bytes), bytes);
        kept++;
    }
    list->count = kept;
}

void fc_desc_dedup(struct fc_describer *describer, struct fc_desc_list *list, size_t bytes,
                   int (*compare)(const void *, const void *))
{
    if (list->count > 1)
        remove_repeats(describer, list, bytes, compare);
}

int fc_desc_compare(const char *a, const char *b)
{
    if (a == b)
        return 0;
    if (!a || !b)
        return a ? -1 : 1;
    return strcmp(a, b);
}

int fc_desc_compare_texts(const void *a, const void *b)
{
    const struct fc_desc_text *left = a;
    const struct fc_desc_text *right = b;
    int order = fc_desc_compare(left->text, right->text);
    return order ? order : fc_desc_compare(left->language, right->language);
}

/* A value is identified by its code, else its IRI, else its first label. */
static const char *identity_of(const struct fc_desc_value *value)
{
    if (value->code)
        return value->code->code;
    return value->iri ? value->iri : value->labels.items[0].text;
}

static int compare_values(const void *a, const void *b)
{
    return fc_desc_compare(identity_of(a), identity_of(b));
}

struct fc_desc_strings fc_desc_dedup_strings(struct fc_describer *describer,
                                             struct fc_desc_list *list)
{
    fc_desc_dedup(describer, list, sizeof(const char *), fc_compare_strings);
    return (struct fc_desc_strings){(const char *const *)list->items, list->count};
}

struct fc_desc_texts fc_desc_dedup_texts(struct fc_describer *describer, struct fc_desc_list *list)
{
    fc_desc_dedup(describer, list, sizeof(struct fc_desc_text), fc_desc_compare_texts);
    return (struct fc_desc_texts){list->items, list->count};
}

struct fc_desc_values fc_desc_dedup_values(struct fc_describer *describer,
                                           struct fc_desc_list *list)
{
    fc_desc_dedup(describer, list, sizeof(struct fc_desc_value), compare_values);
    return (struct fc_desc_values){list->items, list->count};
}

const char *fc_desc_join(struct fc_describer *describer, struct fc_desc_strings strings,
                         const char *separator)
{
    size_t bytes = 1;
    if (strings.count < 2)
        return strings.count > 0 ? strings.items[0] : nullptr;
    for (uint32_t i = 0; i < strings.count; i++)
        bytes += strlen(strings.items[i]) + strlen(separator);
    char *text = fc_desc_alloc(describer, bytes);
    char *end = text;
    for (uint32_t i = 0; text && i < strings.count; i++) {
        if (i > 0)
            end = stpcpy(end, separator);
        end = stpcpy(end, strings.items[i]);
    }
    describer->budget -= (int64_t)bytes / BYTES_PER_COST;
    return text;
}
