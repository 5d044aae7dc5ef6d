/* However statements are written down in JSON-LD, they are read as the same: random ones, each in
 * one of the many ways that there are, under one of several contexts that mean the same. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "store/rdf/jsonld/jsonld.h"

#define E "http://e.example/"
#define V "http://v.example/#"

enum { ROUNDS = 2000, STATEMENTS_MAX = 12 };

/* Words for the property "p": plain, and with all that a term can say of its values. */
#define TERMS                                                                                      \
    "\"e\":\"" E "\",\"v\":\"" V "\",\"id\":\"@id\",\"in\":\"@nest\","                             \
    "\"ref\":{\"@id\":\"v:p\",\"@type\":\"@id\"},"                                                 \
    "\"word\":{\"@id\":\"v:p\",\"@type\":\"@vocab\"},"                                             \
    "\"date\":{\"@id\":\"v:p\",\"@type\":\"v:date\"},"                                             \
    "\"de\":{\"@id\":\"v:p\",\"@language\":\"de\"},"                                               \
    "\"none\":{\"@id\":\"v:p\",\"@language\":null},"                                               \
    "\"map\":{\"@id\":\"v:p\",\"@container\":\"@language\"},"                                      \
    "\"index\":{\"@id\":\"v:p\",\"@container\":[\"@index\",\"@set\"]},"                            \
    "\"ids\":{\"@id\":\"v:p\",\"@container\":\"@id\"},"                                            \
    "\"back\":{\"@reverse\":\"v:p\"}"

#define BASE(name) "\"@base\":\"" E name "\""
#define WORDS      "\"@vocab\":\"" V "\""
#define FOREIGN    "\"http://c.example/terms\""
#define INLINE     "{" WORDS "," BASE("y") "," TERMS "}"
#define LAYERED                                                                                    \
    "[{" BASE("") ",\"@vocab\":\"u:other#\"},null,{" TERMS "},{" BASE("z") "," WORDS "}]"
#define ELSEWHERE "[" FOREIGN ",{" BASE("") "}]"
#define IMPORTED  "{\"@version\":1.1,\"@import\":" FOREIGN "," BASE("") ",\"other\":null}"
static const char *const contexts[] = {INLINE, LAYERED, ELSEWHERE, IMPORTED};

static enum fc_err load(void *ctx, struct fc_span address, struct fc_buf *text)
{
    (void)ctx;
    (void)address;
    static const char context[] = "{\"@context\":{\"@vocab\":\"" V "\"," TERMS "}}";
    fc_buf_append(text, context, strlen(context));
    return fc_buf_check(text);
}

static uint32_t next(uint64_t *seed, uint32_t below)
{
    *seed = *seed * 6364136223846793005u + 1442695040888963407u;
    return (uint32_t)(*seed >> 33) % below;
}

enum object { REFERENCE, TEXT, GERMAN, DATE, NUMBER, OBJECTS };
struct statement {
    enum object kind;
    unsigned subject, number;
};

/* Ways to write a statement with an object of a kind; %1$u is the subject, %2$u the object. */
static const char *const ways[OBJECTS][8] = {
    [REFERENCE] = {"{\"@id\":\"" E "%1$u\",\"" V "p\":{\"@id\":\"" E "%2$u\"}}",
                   "{\"id\":\"e:%1$u\",\"v:p\":[{\"id\":\"%2$u\"}]}",
                   "{\"id\":\"/%1$u\",\"ref\":\"./%2$u\"}",
                   "{\"id\":\"%1$u\",\"word\":{\"@set\":[\"e:%2$u\"]}}",
                   "{\"id\":\"%2$u\",\"@reverse\":{\"p\":{\"id\":\"%1$u\"}}}",
                   "{\"id\":\"%2$u\",\"back\":{\"id\":\"%1$u\"}}",
                   "{\"id\":\"%1$u\",\"ids\":{\"e:%2$u\":{}}}",
                   "{\"id\":\"%1$u\",\"in\":{\"in\":[{\"p\":{\"id\":\"%2$u\"}}]}}"},
    [TEXT] = {"{\"@id\":\"" E "%1$u\",\"" V "p\":{\"@value\":\"%2$u\"}}",
              "{\"id\":\"e:%1$u\",\"v:p\":\"%2$u\"}", "{\"id\":\"%1$u\",\"none\":[null,\"%2$u\"]}",
              "{\"id\":\"%1$u\",\"map\":{\"@none\":\"%2$u\"}}",
              "{\"id\":\"%1$u\",\"index\":{\"k\":\"%2$u\"}}",
              "{\"id\":\"%1$u\",\"@context\":{\"@language\":\"fr\"},\"none\":\"%2$u\"}",
              "{\"id\":\"%1$u\",\"p\":{\"@value\":\"%2$u\",\"@index\":\"i\"}}",
              "{\"@included\":{\"id\":\"%1$u\",\"p\":\"%2$u\"}}"},
    [GERMAN] = {"{\"id\":\"%1$u\",\"p\":{\"@value\":\"%2$u\",\"@language\":\"de\"}}",
                "{\"id\":\"%1$u\",\"de\":\"%2$u\"}",
                "{\"id\":\"%1$u\",\"map\":{\"de\":[\"%2$u\"]}}",
                "{\"id\":\"%1$u\",\"@context\":{\"@language\":\"de\"},\"p\":\"%2$u\"}",
                "{\"id\":\"%1$u\",\"@context\":{\"p\":{\"@language\":\"de\"}},\"p\":\"%2$u\"}",
                "{\"id\":\"%1$u\",\"index\":{\"k\":[{\"@language\":\"de\",\"@value\":\"%2$u\"}]}}",
                "{\"id\":\"%1$u\",\"in\":{\"de\":\"%2$u\"}}",
                "{\"@graph\":[{\"id\":\"%1$u\",\"de\":{\"@set\":\"%2$u\"}}]}"},
    [DATE] =
        {"{\"id\":\"%1$u\",\"p\":{\"@value\":\"%2$u\",\"@type\":\"v:date\"}}",
         "{\"id\":\"%1$u\",\"date\":\"%2$u\"}",
         "{\"id\":\"%1$u\",\"v:p\":[{\"@type\":\"" V "date\",\"@value\":\"%2$u\"}]}",
         "{\"id\":\"%1$u\",\"p\":{\"@value\":\"%2$u\",\"@type\":\"date\",\"@context\":{\"date\":"
         "\"v:date\"}}}",
         "{\"id\":\"%1$u\",\"index\":{\"k\":{\"@value\":\"%2$u\",\"@type\":\"v:date\"}}}",
         "{\"id\":\"%1$u\",\"in\":[{},{\"date\":[\"%2$u\"]}]}",
         "{\"id\":\"%1$u\",\"@context\":{\"v:p\":{\"@type\":\"v:date\"}},\"v:p\":\"%2$u\"}",
         "{\"id\":\"%1$u\",\"date\":{\"@value\":\"%2$u\",\"@type\":\"v:date\"}}"},
    [NUMBER] = {"{\"id\":\"%1$u\",\"p\":%2$u}", "{\"id\":\"%1$u\",\"ref\":%2$u}",
                "{\"id\":\"%1$u\",\"v:p\":{\"@value\":%2$u}}", "{\"id\":\"%1$u\",\"de\":[%2$u]}",
                "{\"id\":\"%1$u\",\"p\":%2$u.0}", "{\"id\":\"%1$u\",\"index\":{\"k\":%2$ue0}}",
                "{\"id\":\"%1$u\",\"none\":{\"@set\":[[%2$u]]}}",
                "{\"id\":\"%1$u\",\"in\":{\"p\":%2$u}}"},
};

struct sum {
    uint64_t value;
    unsigned count;
};

static uint64_t hash(uint64_t before, struct fc_span text)
{
    return (before ^ fc_json_view_hash(text)) * 0x9e3779b97f4a7c15u;
}

static enum fc_err take(void *ctx, const struct fc_ld_statement *statement)
{
    struct sum *sum = ctx;
    uint64_t one = 1;
    for (size_t i = 0; i < FC_LD_GRAPH; i++) {
        const struct fc_rdf_term *term = &statement->parts[i]->term;
        one = hash(hash(hash(one + term->kind, term->text), term->datatype), term->language);
    }
    sum->value += one;
    sum->count++;
    return FC_OK;
}

static struct sum read_text(const char *text, bool in_parts)
{
    const struct fc_ld_options options = {.load = load, .base = fc_span_str(E)};
    const struct fc_ld_items *items;
    struct sum sum = {};
    struct fc_ld *ld;
    bool more = in_parts;
    assert_int_equal(fc_ld_create(&options, &ld), FC_OK);
    enum fc_err err = in_parts ? FC_OK : fc_ld_expand(ld, fc_span_str(text), nullptr, &items);
    if (err == FC_OK && !in_parts)
        err = fc_ld_to_rdf(ld, items, take, &sum);
    if (in_parts)
        fc_ld_open(ld, fc_span_str(text), nullptr);
    while (err == FC_OK && more)
        err = fc_ld_next(ld, take, &sum, &more);
    if (err != FC_OK)
        fail_msg("%s\n%s", text, fc_ld_fault(ld)->text);
    fc_ld_destroy(ld);
    return sum;
}

/* `seed` NULL: each in its first way. */
static void write_text(const struct statement *statements, unsigned count, uint64_t *seed,
                       char *text, size_t size)
{
    unsigned context = seed ? next(seed, sizeof contexts / sizeof contexts[0]) : 0;
    int len = snprintf(text, size, "{\"@context\":%s,\"@graph\":[", contexts[context]);
    for (unsigned i = 0; i < count; i++) {
        const struct statement *s = &statements[i];
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
        len += snprintf(text + len, size - (size_t)len, ways[s->kind][seed ? next(seed, 8) : 0],
                        s->subject, s->number);
#pragma GCC diagnostic pop
        len += snprintf(text + len, size - (size_t)len, "%s", i + 1 < count ? "," : "]}");
    }
}

static void all_ways_say_the_same(void **state)
{
    uint64_t seed = 7;
    (void)state;
    for (int round = 0; round < ROUNDS; round++) {
        char plain[8192], other[8192];
        struct statement statements[STATEMENTS_MAX];
        unsigned count = 1 + next(&seed, STATEMENTS_MAX);
        for (unsigned i = 0; i < count; i++)
            statements[i] = (struct statement){(enum object)next(&seed, OBJECTS), next(&seed, 4),
                                               1 + next(&seed, 100)};
        write_text(statements, count, nullptr, plain, sizeof plain);
        write_text(statements, count, &seed, other, sizeof other);
        struct sum is = read_text(other, round % 2), wanted = read_text(plain, false);
        if (wanted.count != count || is.count != count || is.value != wanted.value)
            fail_msg("round %d: %u and %u of %u\n%s\n%s", round, is.count, wanted.count, count,
                     other, plain);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(all_ways_say_the_same)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
