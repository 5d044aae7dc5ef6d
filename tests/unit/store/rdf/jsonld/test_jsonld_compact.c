/* Documents under another context: the shortest words for what they say. That they still say it,
 * test_jsonld_w3c.c holds for all documents there. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "store/rdf/jsonld/jsonld.h"

#define V "\"@vocab\":\"u:v#\""

static void compacted(void **state)
{
    static const struct {
        const char *text, *context, *is; /* is: behind the context */
    } rows[] = {
        /* names */
        {"{\"@id\":\"u:1\",\"@type\":\"u:v#T\",\"u:v#a\":1,\"u:w#b\":true}", "{" V "}",
         "\"@type\":\"T\",\"@id\":\"u:1\",\"a\":1,\"u:w#b\":true"},
        {"{\"@id\":\"u:w#1\",\"u:w#b\":\"c\"}", "{\"w\":\"u:w#\",\"long\":\"u:w#\"}",
         "\"@id\":\"w:1\",\"w:b\":\"c\""},
        {"{\"@id\":\"u:1\",\"@type\":[\"u:t\",\"u:s\"]}",
         "{\"id\":\"@id\",\"type\":\"@type\",\"t\":\"u:t\"}",
         "\"type\":[\"t\",\"u:s\"],\"id\":\"u:1\""},
        {"{\"@type\":\"u:t\"}", "{\"@type\":{\"@container\":\"@set\"}}", "\"@type\":[\"u:t\"]"},
        /* values */
        {"{\"u:a\":[{\"@value\":\"x\",\"@language\":\"de\"},{\"@value\":\"y\"},{\"@id\":\"u:1\"}]}",
         "{\"de\":{\"@id\":\"u:a\",\"@language\":\"de\"},\"a\":\"u:a\",\"to\":{\"@id\":\"u:a\","
         "\"@type\":\"@id\"}}",
         "\"de\":\"x\",\"a\":\"y\",\"to\":\"u:1\""},
        {"{\"u:a\":{\"@value\":\"2024\",\"@type\":\"u:date\"}}",
         "{\"a\":{\"@id\":\"u:a\",\"@type\":\"u:date\"}}", "\"a\":\"2024\""},
        {"{\"u:a\":{\"@value\":\"2024\",\"@type\":\"u:date\"}}",
         "{\"a\":\"u:a\",\"date\":\"u:date\"}", "\"a\":{\"@type\":\"date\",\"@value\":\"2024\"}"},
        {"{\"u:a\":\"x\"}", "{\"@language\":\"en\",\"a\":\"u:a\"}", "\"a\":{\"@value\":\"x\"}"},
        {"{\"u:a\":{\"@value\":{\"b\":[1.50,null]},\"@type\":\"@json\"}}",
         "{\"a\":{\"@id\":\"u:a\",\"@type\":\"@json\"}}", "\"a\":{\"b\":[1.50,null]}"},
        {"{\"u:a\":{\"@id\":\"u:v#w\"}}", "{" V ",\"a\":{\"@id\":\"u:a\",\"@type\":\"@vocab\"}}",
         "\"a\":\"w\""},
        /* containers */
        {"{\"u:a\":[{\"@value\":\"x\",\"@language\":\"de\"},{\"@value\":\"y\",\"@language\":\"en\"}"
         ","
         "{\"@value\":\"z\",\"@language\":\"en\"},{\"@value\":\"n\"}]}",
         "{\"a\":{\"@id\":\"u:a\",\"@container\":\"@language\"}}",
         "\"a\":{\"de\":\"x\",\"en\":[\"y\",\"z\"],\"@none\":\"n\"}"},
        {"{\"u:a\":{\"@list\":[1,2]}}", "{\"a\":{\"@id\":\"u:a\",\"@container\":\"@list\"}}",
         "\"a\":[1,2]"},
        {"{\"u:a\":{\"@list\":[1]}}", "{\"a\":\"u:a\"}", "\"a\":{\"@list\":[1]}"},
        {"{\"u:a\":1}", "{\"a\":{\"@id\":\"u:a\",\"@container\":\"@set\"}}", "\"a\":[1]"},
        {"{\"u:a\":[{\"@id\":\"u:1\",\"@index\":\"k\",\"u:b\":1}]}",
         "{\"a\":{\"@id\":\"u:a\",\"@container\":\"@index\"}}",
         "\"a\":{\"k\":{\"@id\":\"u:1\",\"u:b\":1}}"},
        {"{\"u:a\":[{\"@id\":\"u:1\",\"u:b\":1},{\"@id\":\"u:2\",\"u:b\":2}]}",
         "{\"a\":{\"@id\":\"u:a\",\"@container\":\"@id\"}}",
         "\"a\":{\"u:1\":{\"u:b\":1},\"u:2\":{\"u:b\":2}}"},
        {"{\"u:a\":[{\"@type\":\"u:t\",\"u:b\":1}]}",
         "{\"a\":{\"@id\":\"u:a\",\"@container\":\"@type\"},\"t\":\"u:t\"}",
         "\"a\":{\"t\":{\"u:b\":1}}"},
        {"{\"u:a\":{\"u:k\":[\"x\",\"y\"],\"u:b\":1}}",
         "{\"a\":{\"@id\":\"u:a\",\"@container\":\"@index\",\"@index\":\"u:k\"}}",
         "\"a\":{\"x\":{\"u:k\":\"y\",\"u:b\":1}}"},
        {"{\"u:a\":{\"@id\":\"u:g\",\"@graph\":[{\"@id\":\"u:1\",\"u:b\":1}]}}",
         "{\"a\":{\"@id\":\"u:a\",\"@container\":[\"@graph\",\"@id\"]}}",
         "\"a\":{\"u:g\":{\"@id\":\"u:1\",\"u:b\":1}}"},
        /* places */
        {"{\"@id\":\"u:1\",\"@reverse\":{\"u:a\":{\"@id\":\"u:2\"},\"u:b\":{\"@id\":\"u:3\"}}}",
         "{\"of\":{\"@reverse\":\"u:a\"}}",
         "\"@id\":\"u:1\",\"of\":{\"@id\":\"u:2\"},\"@reverse\":{\"u:b\":{\"@id\":\"u:3\"}}"},
        {"{\"u:a\":1,\"u:b\":2}", "{\"n\":\"@nest\",\"a\":{\"@id\":\"u:a\",\"@nest\":\"n\"}}",
         "\"n\":{\"a\":1},\"u:b\":2"},
        {"{\"@type\":\"u:t\",\"u:a\":{\"u:a\":1}}",
         "{\"t\":{\"@id\":\"u:t\",\"@context\":{\"a\":\"u:a\"}}}",
         "\"@type\":\"t\",\"a\":{\"u:a\":1}"},
        {"{\"u:p\":{\"u:a\":1}}", "{\"p\":{\"@id\":\"u:p\",\"@context\":{\"a\":\"u:a\"}}}",
         "\"p\":{\"a\":1}"},
        {"[{\"@id\":\"u:1\",\"u:a\":1},{\"@id\":\"u:2\",\"u:a\":2}]", "{}",
         "\"@graph\":[{\"@id\":\"u:1\",\"u:a\":1},{\"@id\":\"u:2\",\"u:a\":2}]"},
        {"{}", "{}", ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct fc_ld_options options = {.mode_1_0 = false};
        struct fc_buf out = {}, wanted = {};
        const struct fc_ld_items *items;
        struct fc_ld *ld;
        assert_int_equal(fc_ld_create(&options, &ld), FC_OK);
        enum fc_err err = fc_ld_expand(ld, fc_span_str(rows[i].text), nullptr, &items);
        if (err == FC_OK)
            err = fc_ld_compact(ld, items, fc_span_str(rows[i].context), &out);
        const char *const parts[] = {"{\"@context\":", rows[i].context, rows[i].is[0] ? "," : "",
                                     rows[i].is, "}"};
        for (size_t k = 0; k < 5; k++)
            fc_buf_append(&wanted, parts[k], strlen(parts[k]));
        if (err != FC_OK || !fc_span_eq(fc_buf_span(&out), fc_buf_span(&wanted)))
            fail_msg("%s\n%s%s\nis     %.*s\nwanted %.*s", rows[i].text, fc_err_name(err),
                     fc_ld_fault(ld)->text, (int)out.len, (const char *)out.data, (int)wanted.len,
                     (const char *)wanted.data);
        fc_buf_finish(&out);
        fc_buf_finish(&wanted);
        fc_ld_destroy(ld);
    }
}

/* "w:a" can neither be shortened nor stand as it is where "w" is a prefix for something else. */
static void an_iri_that_no_text_would_say(void **state)
{
    const struct fc_ld_options options = {.mode_1_0 = false};
    struct fc_buf out = {};
    const struct fc_ld_items *items;
    struct fc_ld *ld;
    (void)state;
    assert_int_equal(fc_ld_create(&options, &ld), FC_OK);
    assert_int_equal(fc_ld_expand(ld, fc_span_str("{\"@id\":\"w:a\",\"u:a\":1}"), nullptr, &items),
                     FC_OK);
    assert_int_equal(fc_ld_compact(ld, items, fc_span_str("{\"w\":\"u:w#\"}"), &out), FC_E_FORMAT);
    assert_int_equal(fc_ld_fault(ld)->code, FC_LD_IRI_CONFUSED);
    fc_buf_finish(&out);
    fc_ld_destroy(ld);
}

static void an_absent_context_is_not_written(void **state)
{
    (void)state;
    const struct fc_ld_options options = {};
    const struct fc_span text = fc_span_str("{\"u:a\":1}");
    struct fc_buf out = {};
    const struct fc_ld_items *items;
    struct fc_ld *ld;
    assert_int_equal(fc_ld_create(&options, &ld), FC_OK);
    assert_int_equal(fc_ld_expand(ld, text, nullptr, &items), FC_OK);
    assert_int_equal(fc_ld_compact(ld, items, fc_span(nullptr, 0), &out), FC_OK);
    assert_true(fc_span_eq(fc_buf_span(&out), text));
    fc_buf_finish(&out);
    fc_ld_destroy(ld);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(compacted),
        cmocka_unit_test(an_iri_that_no_text_would_say),
        cmocka_unit_test(an_absent_context_is_not_written),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
