/* Property test: reading objects straight from the JSON gives exactly the nodes that expanding the
 * document first gives, in the same order. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/model/document/nodes.h"
#include "store/model/document/processor.h"
#include "store/util/append.h"
#include "store/util/json/view_load.h"
#include "tests/support/rng.h"

enum { ROUNDS = 20000, LEVELS = 4, MANY = 50 };

static const char *const contexts[] = {
    "{'ex':'http://e.example/','name':'ex:name','link':{'@id':'ex:link','@type':'@id'},"
    "'word':{'@id':'ex:word','@type':'@vocab'},'day':{'@id':'ex:day','@type':'ex:Day'},"
    "'list':{'@id':'ex:list','@container':'@list'},'set':{'@id':'ex:set','@container':'@set'},"
    "'map':{'@id':'ex:map','@container':'@language'},'ids':{'@id':'ex:ids','@container':'@id'},"
    "'held':{'@id':'ex:held','@container':'@graph'},'raw':{'@id':'ex:raw','@type':'@json'},"
    "'back':{'@reverse':'ex:link'},'gone':null,'nest':'@nest','v':'@value',"
    "'scope':{'@id':'ex:scope','@context':{'name':'ex:inner','@language':'fr'}},"
    "'A':{'@id':'ex:A','@context':{'name':'ex:ofA','v':'@id','id':'ex:id'}},"
    "'B':{'@id':'ex:B','@context':{'name':'ex:ofB','nest':'@type'}}}",
    "{'id':'@id','type':'@type','@language':'de'}",
    "{'@vocab':'http://v.example/','@base':'http://b.example/'}",
    "{'@base':'http://b.example/','type':'ex:type','en':'ex:en'}",
    "'https://unknown.example/context'",
    "null",
};
static const char *const ordinary_keys[] = {
    "@id",  "id",  "@type", "type",  "name",      "ex:name", "link",
    "word", "day", "set",   "scope", "dct:title", "other",   "http://e.example/name"};
static const char *const rare_keys[] = {
    "list",  "map",  "ids",      "held",   "raw",       "back",   "gone",    "nest",
    "v",     "en",   "de",       "A",      "",          "@value", "@graph",  "@language",
    "@list", "@set", "@reverse", "@index", "@included", "@none",  "@future", "rdf:type"};
static const char *const texts[] = {"'A'",    "'B'",    "'C'", "'ex:a'", "'http://e.example/a'",
                                    "'_:b'",  "'text'", "''",  "'gone'", "'@json'",
                                    "'@odd'", "'id'"};
static const char *const others[] = {"null", "true", "12", "1.5", "[]", "{}"};

#define PICK(rng, list) ((list)[test_rng_below(rng, sizeof(list) / sizeof((list)[0]))])

static bool chance(uint64_t *rng, uint32_t one_in)
{
    return test_rng_below(rng, one_in) == 0;
}

static void put_value(uint64_t *rng, struct fc_buf *out, unsigned level);

static void put_key(struct fc_buf *out, const char *key)
{
    fc_buf_text(out, out->len > 0 && out->data[out->len - 1] == '{' ? "'" : ",'");
    fc_buf_text(out, key);
    fc_buf_text(out, "':");
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the level */
static void put_object(uint64_t *rng, struct fc_buf *out, unsigned level)
{
    fc_buf_text(out, "{");
    if (chance(rng, level == 0 ? 1 : 12)) {
        fc_buf_text(out, "'@context':[");
        fc_buf_text(out, level == 0 && !chance(rng, 5) ? contexts[0] : "{}");
        fc_buf_text(out, ",");
        fc_buf_text(out, chance(rng, 2) ? PICK(rng, contexts) : "{}");
        fc_buf_text(out, "]");
    }
    const bool graph = level < 2 && chance(rng, 5);
    if (graph) {
        put_key(out, "@graph");
        put_value(rng, out, level + 1);
    }
    for (uint32_t count = test_rng_below(rng, graph ? 2 : 7); count > 0; count--) {
        const char *key = chance(rng, 7) ? PICK(rng, rare_keys) : PICK(rng, ordinary_keys);
        put_key(out, key);
        put_value(rng, out, strstr("@id@type", key) && !chance(rng, 8) ? LEVELS : level + 1);
    }
    for (unsigned i = chance(rng, 100) ? test_rng_below(rng, MANY) : 0; i > 0; i--) {
        put_key(out, (const char[]){'k', (char)('a' + (i / 8)), (char)('a' + (i % 8)), '\0'});
        fc_buf_text(out, "1");
    }
    fc_buf_text(out, "}");
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the level */
static void put_value(uint64_t *rng, struct fc_buf *out, unsigned level)
{
    if (level <= LEVELS && chance(rng, 4)) {
        for (uint32_t i = 0, last = test_rng_below(rng, level < LEVELS ? 3 : 6); i <= last; i++) {
            fc_buf_text(out, i == 0 ? "[" : ",");
            put_value(rng, out, level + 1);
        }
        fc_buf_text(out, "]");
    } else if (level < LEVELS && chance(rng, level + 1)) {
        put_object(rng, out, level);
    } else {
        fc_buf_text(out, chance(rng, 10) ? PICK(rng, others) : PICK(rng, texts));
    }
}

static const char *shown(const char *text)
{
    return text ? text : "-";
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the nesting of JSON */
static void print_values(FILE *out, const struct fc_stmt_value *v)
{
    for (; v; v = v->next) {
        (void)fprintf(out, " (%d %s %s %s %d", (int)v->kind, shown(v->text), shown(v->language),
                      shown(v->datatype), v->node ? (int)v->node->number : -1);
        print_values(out, v->items);
        (void)fputs(")", out);
    }
}

static void print_nodes(FILE *out, const struct fc_stmt_builder *b)
{
    for (uint32_t i = 0; i < b->top_nodes.count; i++) {
        const struct fc_stmt_node *node = b->top_nodes.items[i];
        (void)fprintf(out, "top %u\n", node->number);
    }
    for (uint32_t i = 0; i < b->nodes.count; i++) {
        const struct fc_stmt_node *node = b->nodes.items[i];
        (void)fprintf(out, "\nnode %s %s", shown(node->id), shown(node->label));
        for (uint32_t k = 0; k < node->type_count; k++)
            (void)fprintf(out, " a %s %s", shown(node->types[k].iri), node->types[k].local);
        for (const struct fc_stmt_property *p = node->properties; p; p = p->next) {
            (void)fprintf(out, "\n %s %s", shown(p->name.iri), p->name.local);
            print_values(out, p->values);
        }
    }
}

static enum fc_err print_context(void *out, const struct fc_json_view *context)
{
    (void)fprintf(out, "context %p\n", (const void *)context);
    return FC_OK;
}

static enum fc_err print_unknown(void *out, struct fc_span url)
{
    (void)fprintf(out, "unknown %.*s\n", (int)url.len, (const char *)url.data);
    return FC_OK;
}

/* The caller frees the result. */
static char *read_nodes(struct fc_arena *arena, const struct fc_json_view *json, bool expand)
{
    char *text;
    size_t len;
    FILE *out = open_memstream(&text, &len);
    const struct fc_ld_lossless mode = {
        .ctx = out, .context = print_context, .unknown = print_unknown};
    struct fc_stmt_tables tables = {0};
    struct fc_stmt_builder b = {
        .arena = arena, .tables = &tables, .copy_bytes = SIZE_MAX, .text = 1};
    struct fc_ld *ld;
    assert_non_null(out);
    assert_int_equal(fc_processor_take(&ld), FC_OK);
    fc_ld_lossless_begin(ld, &mode, json->source_len);
    if (expand) {
        struct fc_ld_items items;
        assert_int_equal(fc_ld_lossless_expand(ld, json, &items), FC_OK);
        fc_stmt_add_text(&b, &items);
    } else {
        fc_stmt_add_json(&b, ld, json);
    }
    assert_int_equal(b.err, FC_OK);
    fc_processor_give_back(ld);
    print_nodes(out, &b);
    assert_int_equal(fclose(out), 0);
    return text;
}

static void both_ways_give_the_same_nodes(void **state)
{
    (void)state;
    struct fc_buf text = {0};
    struct fc_arena arena = {0};
    uint64_t rng = 1;
    for (unsigned round = 0; round < ROUNDS; round++) {
        const struct fc_json_view *json;
        struct fc_error fault;
        fc_buf_clear(&text);
        fc_arena_clear(&arena);
        put_value(&rng, &text, 0);
        assert_int_equal(fc_buf_check(&text), FC_OK);
        for (size_t i = 0; i < text.len; i++)
            text.data[i] = text.data[i] == '\'' ? '"' : text.data[i];
        assert_int_equal(fc_json_view_load(&arena, fc_buf_span(&text), false, &json, &fault),
                         FC_OK);
        char *direct = read_nodes(&arena, json, false);
        char *expanded = read_nodes(&arena, json, true);
        if (strcmp(direct, expanded) != 0)
            print_message("%.*s\n", (int)text.len, (const char *)text.data);
        assert_string_equal(direct, expanded);
        free(direct);
        free(expanded);
    }
    fc_arena_finish(&arena);
    fc_buf_finish(&text);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(both_ways_give_the_same_nodes)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
