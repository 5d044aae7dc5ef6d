/* Builds a view (store/util/json/view.h) with the parser, and rejects duplicate names. */
#include <stdlib.h>

#include "store/util/hash_table.h"
#include "store/util/json/inside.h"
#include "store/util/json/view.h"
#include "store/util/pack.h"
#include "store/util/quick_hash.h"

static void *allocate(struct fc_json_parser *parser, size_t size)
{
    void *memory = fc_arena_take(parser->arena, size);
    if (!memory)
        parser->err = fc_arena_fault(parser->arena);
    return memory;
}

uint32_t fc_json_view_hash(struct fc_span name)
{
    return (uint32_t)fc_quick_hash(0, name);
}

static int by_name(const void *a, const void *b)
{
    const struct fc_json_view *x = *(const struct fc_json_view *const *)a;
    const struct fc_json_view *y = *(const struct fc_json_view *const *)b;
    return fc_span_cmp(x->name, y->name);
}

static bool same_name(const struct fc_json_view *a, const struct fc_json_view *b)
{
    return a->hash == b->hash && fc_span_eq(a->name, b->name);
}

static bool sorted_has_duplicate(const struct fc_json_view **members, size_t count)
{
    qsort(members, count, sizeof(const struct fc_json_view *), by_name);
    for (size_t i = 1; i < count; i++)
        if (fc_span_eq(members[i]->name, members[i - 1]->name))
            return true;
    return false;
}

/* Uses the table, which has room for all, or sorts if the hashes were made to collide. */
static bool has_duplicate(struct fc_hash_table *table, const struct fc_json_view **members,
                          uint32_t count)
{
    uint64_t steps = 0;
    for (uint32_t i = 0; i < count; i++) {
        struct fc_hash_probe probe = fc_hash_table_probe(table, members[i]->hash);
        while (fc_hash_probe_next(&probe))
            if (same_name(members[probe.value], members[i]))
                return true;
        steps += probe.at - probe.hash;
        if (steps > 16 * (uint64_t)table->cap)
            return sorted_has_duplicate(members, count);
        fc_hash_table_add(table, probe.hash, i);
    }
    return false;
}

static bool check_many(struct fc_json_parser *parser, const struct fc_json_view *object)
{
    struct fc_hash_table table = {0};
    uint32_t count = 0;
    const struct fc_json_view **members =
        allocate(parser, object->count * sizeof(const struct fc_json_view *));
    if (!members)
        return false;
    for (const struct fc_json_view *m = object->first; m; m = m->next)
        members[count++] = m;
    if (fc_hash_table_reserve(&table, count) != FC_OK) {
        parser->err = FC_E_NOMEM;
        return false;
    }
    bool duplicate = has_duplicate(&table, members, count);
    fc_hash_table_finish(&table);
    return !duplicate || fc_json_parser_fail(parser);
}

static bool check_names(struct fc_json_parser *parser, const struct fc_json_view *object)
{
    enum { FEW = 12 };
    if (object->count > FEW)
        return check_many(parser, object);
    for (const struct fc_json_view *a = object->first; a; a = a->next)
        for (const struct fc_json_view *b = a->next; b; b = b->next)
            if (same_name(a, b))
                return fc_json_parser_fail(parser);
    return true;
}

static bool read_value(struct fc_json_parser *parser, struct fc_json_view *value, unsigned depth);

/* Reads the elements of an array or object after its opening bracket. */
static bool read_elements(struct fc_json_parser *parser, struct fc_json_view *parent,
                          unsigned depth)
{
    const bool object = parent->kind == FC_JSON_OBJECT;
    const struct fc_json_view **link = &parent->first;
    while (fc_json_parser_more(parser, object, parent->count)) {
        struct fc_json_view *value = allocate(parser, sizeof *value);
        if (!value)
            return false;
        *value = (struct fc_json_view){0};
        if (object && !fc_json_parser_name(parser, &value->name))
            return false;
        value->hash = object ? fc_json_view_hash(value->name) : 0;
        if (!read_value(parser, value, depth))
            return false;
        *link = value;
        link = &value->next;
        parent->count++;
    }
    return parser->err == FC_OK && (!object || check_names(parser, parent));
}

static bool read_value(struct fc_json_parser *parser, struct fc_json_view *value, unsigned depth)
{
    (void)fc_json_parser_peek(parser);
    value->at = parser->at;
    value->kind = fc_json_parser_value(parser, &value->text);
    if (value->kind == FC_JSON_BOOL || value->kind == FC_JSON_NULL)
        value->truth = *value->at == 't';
    if (value->kind != FC_JSON_ARRAY && value->kind != FC_JSON_OBJECT)
        return value->kind != FC_JSON_NONE;
    if (depth < FC_JSON_VIEW_DEPTH_MAX)
        return read_elements(parser, value, depth + 1);
    parser->at = value->at;
    parser->err = FC_E_BOUND;
    return false;
}

const struct fc_json_view *fc_json_view_build(struct fc_json_parser *parser)
{
    uint8_t first = fc_json_parser_peek(parser);
    if (first != '{' && first != '[') {
        (void)fc_json_parser_fail(parser);
        return NULL;
    }
    struct fc_json_view *top = allocate(parser, sizeof *top);
    if (top)
        *top = (struct fc_json_view){0};
    return top && read_value(parser, top, 0) ? top : NULL;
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
