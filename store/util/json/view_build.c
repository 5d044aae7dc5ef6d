/* The loader behind every JSON tree. */
#include <stdlib.h>
#include <string.h>

#include "store/util/json/inside.h"
#include "store/util/json/numbers.h"
#include "store/util/pack.h"
#include "store/util/quick_hash.h"

enum { FEW_MEMBERS = 64 }; /* larger objects are sorted to find duplicate names */

static bool fail(struct fc_json_loader *loader, enum fc_err err)
{
    loader->parser.err = err;
    return false;
}

static struct fc_json_view *writable(const struct fc_json_view *value)
{
    return (struct fc_json_view *)(uintptr_t)value;
}

uint32_t fc_json_view_hash(struct fc_span name)
{
    return (uint32_t)fc_quick_hash(0, name);
}

/* -- duplicate names --------------------------------------------------------------------------- */

static bool same_name(const struct fc_json_view *a, const struct fc_json_view *b)
{
    return a->hash == b->hash && fc_span_eq(a->name, b->name);
}

static int by_hash_name_position(const void *a, const void *b)
{
    const struct fc_json_view *x = *(const struct fc_json_view *const *)a;
    const struct fc_json_view *y = *(const struct fc_json_view *const *)b;
    int order = x->hash < y->hash ? -1 : x->hash > y->hash ? 1 : fc_span_cmp(x->name, y->name);
    return order != 0 ? order : (x->at > y->at) - (x->at < y->at);
}

/* Called for a member that is dropped because an earlier one has its name. */
static void drop(struct fc_json_loader *loader, const struct fc_json_view *earlier,
                 struct fc_json_view *later)
{
    loader->has_duplicates = true;
    if (loader->duplicates == FC_JSON_KEEP_LAST) {
        const struct fc_json_view *next = earlier->next;
        *writable(earlier) = *later;
        writable(earlier)->next = next;
    }
    later->kind = FC_JSON_NONE;
}

static bool allocate_index(struct fc_json_loader *loader, struct fc_json_view *parent)
{
    struct fc_arena *arena = loader->parser.arena;
    parent->index = fc_arena_take(arena, parent->count * sizeof(const struct fc_json_view *));
    return parent->index || fail(loader, fc_arena_fault(arena));
}

static bool index_items(struct fc_json_loader *loader, struct fc_json_view *array)
{
    size_t count = 0;
    if (!allocate_index(loader, array))
        return false;
    for (const struct fc_json_view *item = array->first; item; item = item->next)
        array->index[count++] = item;
    return true;
}

/* Bucket sort: linear time, and no worse than qsort if the hashes were made to collide. */
static bool index_members(struct fc_json_loader *loader, struct fc_json_view *object)
{
    const uint64_t count = object->count;
    if (!allocate_index(loader, object))
        return false;
    uint32_t *ends = calloc(count + 1, sizeof *ends);
    if (!ends)
        return fail(loader, FC_E_NOMEM);
    for (const struct fc_json_view *m = object->first; m; m = m->next)
        ends[(m->hash * count >> 32) + 1]++;
    for (size_t bucket = 1; bucket < count; bucket++)
        ends[bucket] += ends[bucket - 1];
    for (const struct fc_json_view *m = object->first; m; m = m->next)
        object->index[ends[m->hash * count >> 32]++] = m;
    for (size_t bucket = 0, start = 0; bucket < count; start = ends[bucket++])
        if (ends[bucket] - start > 1)
            qsort(object->index + start, ends[bucket] - start, sizeof(const struct fc_json_view *),
                  by_hash_name_position);
    free(ends);
    return true;
}

static bool drop_among_many(struct fc_json_loader *loader, struct fc_json_view *object)
{
    if (!index_members(loader, object))
        return false;
    const struct fc_json_view **members = object->index;
    uint32_t kept = 1;
    for (uint32_t i = 1; i < object->count; i++)
        if (same_name(members[kept - 1], members[i]))
            drop(loader, members[kept - 1], writable(members[i]));
        else
            members[kept++] = members[i];
    for (const struct fc_json_view *m = object->first; m && kept < object->count; m = m->next)
        while (m->next && m->next->kind == FC_JSON_NONE)
            writable(m)->next = m->next->next;
    object->count = kept;
    return true;
}

/* `names` has a bit for each hash among the members so far, which saves most searches. */
static const struct fc_json_view *find_earlier(const struct fc_json_view *object,
                                               const struct fc_json_view *member, uint64_t *names)
{
    const uint64_t bit = (uint64_t)1 << member->hash % 64;
    const struct fc_json_view *other =
        (*names & bit) && object->count < FEW_MEMBERS ? object->first : NULL;
    *names |= bit;
    while (other && !same_name(other, member))
        other = other->next;
    return other;
}

/* -- values ------------------------------------------------------------------------------------ */

/* In a copy of the text, a NUL replaces the closing quote. */
static inline bool finish_string(struct fc_json_loader *loader, struct fc_span *text)
{
    char *string = (char *)(uintptr_t)text->data;
    if (loader->tree == FC_JSON_TREE_IN_PLACE)
        return true;
    string[text->len] = '\0';
    if (loader->tree == FC_JSON_TREE_VALUE)
        return fc_utf8_valid(*text) || fail(loader, FC_E_JSON);
    if (loader->parser.seen & FC_JSON_SEEN_IRREGULAR)
        text->len = strlen(string);
    return true;
}

/* Finishes a number or literal. Like fc_strict_check, a value ignores one NUL after it. */
static bool finish_scalar(struct fc_json_loader *loader, struct fc_json_view *value)
{
    struct fc_json_parser *parser = &loader->parser;
    const bool number = value->kind == FC_JSON_INT || value->kind == FC_JSON_REAL;
    if (!number)
        value->truth = *value->at == 't';
    if (loader->tree != FC_JSON_TREE_VALUE)
        return true;
    parser->at += parser->at < parser->end && *parser->at == '\0';
    loader->has_oversized = number && fc_numbers_is_beyond(value->text);
    return !loader->has_oversized || fail(loader, FC_E_JSON);
}

static inline bool read_value(struct fc_json_loader *loader, struct fc_json_view *value,
                              unsigned depth);

/* Reads the elements of an array or object after its opening bracket. */
static bool read_elements(struct fc_json_loader *loader, struct fc_json_view *parent,
                          unsigned depth)
{
    struct fc_json_parser *parser = &loader->parser;
    const bool object = parent->kind == FC_JSON_OBJECT;
    const struct fc_json_view **link = &parent->first;
    uint64_t names = 0;
    size_t written = 0;
    for (; fc_json_parser_more(parser, object, written); written++) {
        struct fc_json_view *value = fc_arena_take(parser->arena, sizeof *value);
        const struct fc_json_view *earlier = NULL;
        if (!value)
            return fail(loader, fc_arena_fault(parser->arena));
        *value = (struct fc_json_view){0};
        if (object) {
            if (!fc_json_parser_name(parser, &value->name) || !finish_string(loader, &value->name))
                return false;
            value->hash = fc_json_view_hash(value->name);
            earlier = find_earlier(parent, value, &names);
        }
        if (!read_value(loader, value, depth))
            return false;
        if (earlier) {
            drop(loader, earlier, value);
            continue;
        }
        *link = value;
        link = &value->next;
        parent->count++;
    }
    if (parser->err != FC_OK ||
        (object && parent->count > FEW_MEMBERS && !drop_among_many(loader, parent)))
        return false;
    if (parent->count < written && loader->duplicates == FC_JSON_REFUSE)
        return fail(loader, FC_E_JSON);
    if (loader->tree == FC_JSON_TREE_DOCUMENT)
        parent->source_len = (uint32_t)(parser->at - parent->at);
    if (loader->tree != FC_JSON_TREE_VALUE || written == 0)
        return true;
    if (depth == loader->depth_max) /* its scalars are one level too deep */
        return fail(loader, FC_E_BOUND);
    return object || index_items(loader, parent);
}

__attribute__((always_inline)) static inline bool read_value(struct fc_json_loader *loader,
                                                             struct fc_json_view *value,
                                                             unsigned depth)
{
    (void)fc_json_parser_peek(&loader->parser);
    value->at = loader->parser.at;
    value->kind = fc_json_parser_value(&loader->parser, &value->text);
    if (value->kind == FC_JSON_NONE)
        return false;
    if (++loader->values > loader->values_max)
        return fail(loader, FC_E_BOUND);
    if (value->kind == FC_JSON_TEXT)
        return finish_string(loader, &value->text);
    if (value->kind != FC_JSON_ARRAY && value->kind != FC_JSON_OBJECT)
        return finish_scalar(loader, value);
    if (depth < loader->depth_max)
        return read_elements(loader, value, depth + 1);
    loader->parser.at = value->at;
    return fail(loader, FC_E_BOUND);
}

bool fc_json_loader_read(struct fc_json_loader *loader, struct fc_json_view *top)
{
    *top = (struct fc_json_view){0};
    return read_value(loader, top, 0);
}

const struct fc_json_view *fc_json_view_build(struct fc_json_parser *parser)
{
    uint8_t first = fc_json_parser_peek(parser);
    if (first != '{' && first != '[') {
        (void)fc_json_parser_fail(parser);
        return NULL;
    }
    struct fc_json_loader loader = {
        .parser = *parser, .depth_max = FC_JSON_VIEW_DEPTH_MAX, .values_max = SIZE_MAX};
    struct fc_json_view *top = fc_arena_take(parser->arena, sizeof *top);
    bool ok =
        top ? fc_json_loader_read(&loader, top) : fail(&loader, fc_arena_fault(parser->arena));
    *parser = loader.parser;
    return ok ? top : NULL;
}

enum fc_err fc_json_regular_len(struct fc_span text, unsigned unwanted, size_t *len)
{
    *len = 0;
    if (text.len == 0)
        return FC_OK;
    struct fc_arena arena = {0};
    struct fc_json_parser parser = {.at = text.data, .end = text.data + text.len, .arena = &arena};
    bool regular =
        fc_json_view_build(&parser) && !(parser.seen & (unwanted | FC_JSON_SEEN_IRREGULAR));
    const uint8_t *value_end = parser.at;
    fc_arena_finish(&arena);
    (void)fc_json_parser_peek(&parser);
    if (regular && parser.at == parser.end && fc_utf8_valid(text))
        *len = (size_t)(value_end - text.data);
    return parser.err == FC_E_NOMEM ? FC_E_NOMEM : FC_OK;
}
