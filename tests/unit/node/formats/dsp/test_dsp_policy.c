/* Published policies as offers: the same statements in the protocol's form, or left out and why. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/dsp/compaction.h"
#include "node/formats/dsp/dataset.h"
#include "node/formats/dsp/vocabulary.h"
#include "tests/support/data.h"

#define assert_ok(expression) assert_int_equal((expression), FC_OK)
#define ODRL                  "http://www.w3.org/ns/odrl/2/"

static struct fc_buf out;
static char reason[FC_DSP_REASON_BYTES];

/* The dataset of a document, or why it is none. */
static const char *dataset_of(const char *content)
{
    struct fc_dsp_offer offer;
    struct fc_hash participant = {{1}};
    enum fc_dsp_outcome outcome;
    fc_buf_clear(&out);
    reason[0] = 0;
    assert_ok(fc_dsp_offer_read(fc_span_str("urn:d"), &participant, fc_span_str(content), &offer,
                                &outcome));
    assert_int_equal(outcome, FC_DSP_DATASET);
    offer.reason = reason;
    assert_ok(fc_dsp_dataset_write(&offer, fc_span_str(""), false, &out, &outcome));
    assert_true(outcome == FC_DSP_DATASET || outcome == FC_DSP_FOREIGN);
    fc_buf_append(&out, "", 1);
    fc_dsp_offer_finish(&offer);
    return outcome == FC_DSP_DATASET ? (const char *)out.data : reason;
}

#define BEFORE(context)                                                                            \
    "{\"@context\":" context ",\"@id\":\"urn:d\",\"@type\":\"dcat:Dataset\",\"odrl:hasPolicy\":"
#define AFTER ",\"dcat:distribution\":{\"dcat:accessURL\":\"https://x.example/\"}}"
#define DATASET(context, policy) BEFORE(context) policy AFTER
#define W3C                      "\"http://www.w3.org/ns/odrl.jsonld\""
#define PREFIXES                 "{\"odrl\":\"" ODRL "\",\"ex\":\"https://ex.example/#\"}"
#define RULE(more)               "{\"permission\":[{\"action\":\"use\"" more "}]}"
#define LIMIT(l, o, r) RULE(",\"constraint\":{\"leftOperand\":" l ",\"operator\":" o r "}")

/* Texts as one, the last of them NULL; until the next call. */
static const char *joined(const char *const *parts)
{
    static struct fc_buf text;
    fc_buf_clear(&text);
    for (; *parts; parts++)
        fc_buf_append(&text, *parts, strlen(*parts));
    fc_buf_append(&text, "", 1);
    assert_ok(fc_buf_check(&text));
    return (const char *)text.data;
}
#define JOINED(...) joined((const char *const[]){__VA_ARGS__, nullptr})

static void expect(const char *document, const char *part)
{
    const char *text = dataset_of(document);
    if (!strstr(text, part)) {
        print_error("no %s in %s\n", part, text);
        fail();
    }
}

static void test_words(void **state)
{
    (void)state;
    expect(DATASET(W3C, LIMIT("\"spatial\"", "\"neq\"", ",\"rightOperand\":\"EU\"")),
           "\"leftOperand\":\"" ODRL "spatial\",\"operator\":\"neq\",\"rightOperand\":\"EU\"");
    expect(DATASET(W3C, "{\"prohibition\":{\"action\":\"sell\"}}"),
           "\"prohibition\":[{\"action\":\"" ODRL "sell\"}]");
    expect(DATASET(PREFIXES, LIMIT("\"ex:Level\"", "{\"@id\":\"odrl:eq\"}",
                                   ",\"rightOperand\":[\"gold\"],\"odrl:unit\":\"ex:u\"")),
           "\"leftOperand\":\"https://ex.example/#Level\",\"operator\":\"eq\",\"rightOperand\":"
           "\"gold\",\"" ODRL "unit\":\"ex:u\"");
    expect(DATASET("[" W3C ",{\"@vocab\":\"https://v.example/\"}]",
                   LIMIT("\"Level\"", "\"lt\"", ",\"rightOperand\":5")),
           "\"leftOperand\":\"https://v.example/Level\",\"operator\":\"lt\","
           "\"rightOperand\":{\"@value\":5}");
    expect(DATASET(PREFIXES,
                   "{\"odrl:permission\":{\"odrl:action\":{\"@value\":\"odrl:use\"},"
                   "\"odrl:constraint\":{\"odrl:leftOperand\":{\"@value\":\"ex:a\"},"
                   "\"odrl:operator\":\"eq\",\"odrl:rightOperand\":{\"@value\":\"ex:b\"}}}}"),
           "{\"action\":\"use\",\"constraint\":[{\"leftOperand\":\"https://ex.example/#a\","
           "\"operator\":\"eq\",\"rightOperand\":\"ex:b\"}]}");
    expect(DATASET(W3C, LIMIT("\"media\"", "\"isAnyOf\"", ",\"rightOperand\":\"print\"")),
           "\"rightOperand\":[\"print\"]");
    /* none is asked for: a document without any context is read as one that has ODRL's */
    expect(DATASET("null", LIMIT("\"count\"", "\"lteq\"", ",\"rightOperand\":\"1\"")),
           "\"leftOperand\":\"" ODRL "count\"");
    expect(DATASET("{}", LIMIT("\"a\"", "\"eq\"", ",\"rightOperand\":{\"@list\":[\"b\"]}")),
           "\"leftOperand\":\"a\",\"operator\":\"eq\",\"rightOperand\":{\"@list\":[\"b\"]}");
}

static void test_contexts(void **state)
{
    (void)state;
#define EX "\"ex\":\"https://ex.example/#\""
    expect(
        DATASET("{\"@import\":" W3C "," EX "}", LIMIT("\"ex:a\"", "\"eq\"", ",\"rightOperand\":1")),
        "\"leftOperand\":\"https://ex.example/#a\"");
    expect(DATASET("[{" EX "},null]", RULE(",\"ex:a\":1")), "\"a\" is not defined");
    expect(DATASET("{\"a\":\"b\",\"b\":\"a\"}", RULE(",\"a\":1")), "\"a\" is not defined");
    /* a type's own context holds for the node that has it, and none within */
    expect(DATASET("[" W3C ",{" EX
                   ",\"T\":{\"@id\":\"ex:T\",\"@context\":{\"level\":\"ex:level\"}}}]",
                   "{\"@type\":[\"Offer\",\"T\"],\"level\":3,\"permission\":{\"action\":\"use\","
                   "\"level\":4}}"),
           "\"level\" is not defined by any context");
    expect(DATASET("[" W3C ",{" EX
                   ",\"T\":{\"@id\":\"ex:T\",\"@context\":{\"level\":\"ex:level\"}}}]",
                   "{\"@type\":[\"Offer\",\"T\"],\"level\":3,\"permission\":{\"action\":\"use\"}}"),
           "\"https://ex.example/#level\":3,\"permission\":[{\"action\":\"use\"}]");
    expect(DATASET("{\"@base\":\"https://x.example/a/\"}",
                   "{\"@id\":\"../o\",\"permission\":{\"action\":\"use\"}}"),
           "\"@id\":\"https://x.example/o\"");
}

static void test_identifiers(void **state)
{
    (void)state;
    expect(DATASET(W3C, "{\"@id\":\"MQ==:Mg==:Mw==\",\"permission\":{\"action\":\"use\"}}"),
           "\"hasPolicy\":[{\"@id\":\"MQ==:Mg==:Mw==\",\"@type\":\"Offer\"");
    expect(DATASET(W3C, "{\"uid\":\"offer 1\",\"permission\":{\"action\":\"use\"}}"),
           "\"hasPolicy\":[{\"@id\":\"offer 1\"");
    expect(DATASET(PREFIXES, "{\"@id\":\"ex:1\",\"odrl:permission\":{\"odrl:action\":\"use\"}}"),
           "\"hasPolicy\":[{\"@id\":\"https://ex.example/#1\"");
    /* one that is made follows from the statements of the policy alone */
    expect(DATASET(W3C, RULE("")), "\"@id\":\"urn:fedcat:offer:3d34cf860b71fa8be9e8d26a0cf8b15b\"");
    expect(DATASET(W3C, "{\"@id\":\"_:b1\",\"permission\":{\"action\":\"use\"}}"),
           "\"@id\":\"urn:fedcat:offer:");
}

static void test_what_is_about_the_dataset(void **state)
{
    (void)state;
    expect(DATASET(W3C, "{\"target\":\"urn:d\",\"permission\":{\"action\":\"use\"}}"),
           "\"@type\":\"Offer\",\"permission\"");
    expect(DATASET(W3C, RULE(",\"target\":\"urn:d\"")),
           "{\"action\":\"use\",\"target\":\"urn:d\"}");
    expect(DATASET(W3C, RULE(",\"target\":\"urn:e\"")), "it targets urn:e");
    expect(DATASET(W3C, "{\"duty\":{\"action\":\"inform\"},\"permission\":{\"action\":\"use\"}}"),
           "\"obligation\":[{\"action\":\"" ODRL "inform\"}]");
}

/* As connectors write it; one without a name, or with a rule in words of others, is none. */
static void test_offers_without_rules(void **state)
{
    (void)state;
#define FREE "{\"@id\":\"MQ==:MQ==:MQ==\",\"@type\":\"Offer\",\"permission\":[],\"prohibition\":[]"
    expect(DATASET(W3C, FREE ",\"obligation\":[],\"assigner\":\"urn:p\"}"),
           "\"hasPolicy\":[{\"@id\":\"MQ==:MQ==:MQ==\",\"@type\":\"Offer\",\"permission\":[],"
           "\"assigner\":\"urn:p\"}]");
    expect(DATASET(W3C, FREE ",\"obligation\":[{\"action\":\"inform\"}]}"),
           "\"permission\":[],\"obligation\":[{\"action\":\"" ODRL "inform\"}]}]");
    expect(DATASET("[" W3C ",{\"ex\":\"https://ex.example/#\"}]", FREE ",\"ex:limit\":1}"),
           "it has no ODRL permission or prohibition");
}

/* Each by itself, and never so that the other one or the page is lost. */
static void test_what_is_left_out(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"\"default: allow\"", "it is a string"},
        {"{\"@id\":\"urn:elsewhere\"}", "urn:elsewhere: the document contains only its IRI"},
        {"{\"@type\":\"Agreement\",\"permission\":{\"action\":\"use\"}}",
         "it is not an ODRL Offer"},
        {"{\"@type\":\"Offer\"}", "it has no ODRL permission or prohibition"},
        {"{\"inheritFrom\":\"urn:p\",\"permission\":{\"action\":\"use\"}}", "it inherits"},
        {"{\"permission\":{\"action\":[\"use\",\"read\"]}}", "its action has more than one term"},
        {"{\"permission\":{\"action\":{\"@id\":\"use\",\"refinement\":{}}}}", "or a refinement"},
        {"{\"permission\":{\"assignee\":\"urn:x\"}}", "one of its rules has no action"},
        {"{\"permission\":{\"@id\":\"urn:rule\"}}", "one of its rules has no action"},
        {LIMIT("\"count\"", "\"about\"", ",\"rightOperand\":1"), "\"about\" is not an operator"},
        {LIMIT("\"count\"", "\"eq\"", ""), "it has an invalid constraint"},
        {LIMIT("\"count\"", "\"eq\"", ",\"rightOperand\":null"), "it has an invalid constraint"},
        {LIMIT("\"cx-policy:Level\"", "\"eq\"", ",\"rightOperand\":1"),
         "\"cx-policy:Level\" begins with a prefix that the document does not define"},
        {LIMIT("\"Catalog\"", "\"eq\"", ",\"rightOperand\":1"),
         "would be read as a different term"},
        {RULE(",\"constraint\":{\"andSequence\":[{\"leftOperand\":\"count\"}]}"), "andSequence"},
        {RULE(",\"constraint\":{\"and\":[],\"or\":[]}"), "it has an invalid constraint"},
        {RULE(",\"constraints\":{\"leftOperand\":\"count\"}"), "\"constraints\" is not defined"},
        {RULE(",\"foo:bar\":1"), "\"bar\" is not defined"},
        {RULE(",\"constraint\":{\"leftOperand\":\"count\",\"operator\":\"eq\",\"rightOperand\":"
              "{\"@value\":\"1\",\"@type\":\"http://x.example/%zz\"}}"),
         "which is not an IRI"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        expect(JOINED(BEFORE(W3C), cases[i][0], AFTER), cases[i][1]);
        assert_int_equal(out.len, 1);
        const char *both = JOINED(BEFORE(W3C) "[", cases[i][0], "," RULE("") "]" AFTER);
        expect(both, "\"@type\":\"Offer\",\"permission\":[{\"action\":\"use\"}]}]");
        expect(both, "\"urn:fedcat:policyLeftOut\":[\"");
    }
}

/* What only a context that is not here can explain is not guessed, but for ODRL's own words. */
static void test_strange_contexts(void **state)
{
    (void)state;
#define STRANGE "[\"https://w3id.org/gaia-x/2511#\",\"https://strange.example/c\"]"
    expect(DATASET(STRANGE, LIMIT("\"count\"", "\"eq\"", ",\"rightOperand\":\"Gold\"")),
           "\"leftOperand\":\"" ODRL "count\",\"operator\":\"eq\",\"rightOperand\":\"Gold\"");
    expect(DATASET(STRANGE, LIMIT("\"Level\"", "\"eq\"", ",\"rightOperand\":\"Gold\"")),
           "\"Level\" is a term from https://strange.example/c, which this node does not know: use "
           "the term's "
           "full IRI");
    expect(DATASET(STRANGE, LIMIT("\"s:Level\"", "\"eq\"", ",\"rightOperand\":\"Gold\"")),
           "\"s:Level\" is a term from https://strange.example/c");
    expect(DATASET(STRANGE, RULE(",\"level\":3")), "\"level\" is a term from https://strange");
    expect(DATASET(STRANGE, LIMIT("\"gx:Level\"", "\"eq\"", ",\"rightOperand\":\"Gold\"")),
           "\"leftOperand\":\"https://w3id.org/gaia-x/2511#Level\"");
    /* ... of a dataset's own properties those are left out */
    expect("{\"@context\":\"https://strange.example/"
           "c\",\"@id\":\"urn:d\",\"@type\":\"dcat:Dataset\",\"level\":3,"
           "\"dct:type\":{\"@id\":\"dct:Service\"},\"hasPolicy\":" RULE(
               "") ","
                   "\"distribution\":{\"format\":\"CSV\",\"accessURL\":\"https://x.example/\"}}",
           "\"dcat:accessURL\":{\"@id\":\"https://x.example/\"}}],"
           "\"dct:type\":{\"@id\":\"http://purl.org/dc/terms/Service\"}}");
}

#define GRAPH(nodes) "{\"@context\":" W3C ",\"@graph\":[" nodes "]}"
#define ENTRY(policy)                                                                              \
    "{\"@id\":\"urn:d\",\"@type\":\"dcat:Dataset\",\"hasPolicy\":" policy                          \
    ",\"dcat:distribution\":{\"dcat:accessURL\":\"https://x.example/\"}}"

static void test_references(void **state)
{
    (void)state;
    expect(GRAPH(ENTRY("{\"@id\":\"_:p\"}") ",{\"@id\":\"_:p\",\"permission\":{\"@id\":\"_:r\"}},"
                                            "{\"@id\":\"_:r\",\"action\":\"use\"}"),
           "\"permission\":[{\"action\":\"use\"}]}]");
    /* in a circle */
    expect(GRAPH(ENTRY("{\"@id\":\"urn:p\"}") ",{\"@id\":\"urn:p\",\"permission\":{\"@id\":"
                                              "\"urn:r\"}},{\"@id\":\"urn:r\",\"action\":\"use\","
                                              "\"duty\":{\"@id\":\"urn:r\"}}"),
           "urn:p: one of its rules has no action");
}

/* Each node leads to the next one twice: nothing but its bound ends that. */
static void test_much_by_little(void **state)
{
    (void)state;
    struct fc_buf text = {};
    char id[3] = "aa", next[3] = "ab";
    const char *head = "{\"@context\":" W3C ",\"@graph\":[" ENTRY("{\"@id\":\"_:aa\"}");
    fc_buf_append(&text, head, strlen(head));
    for (int i = 0; i < 22; i++) {
        const char *node = JOINED(",{\"@id\":\"_:", id, "\",\"permission\":[{\"@id\":\"_:", next,
                                  "\"}],\"duty\":[{\"@id\":\"_:", next, "\"}],\"action\":\"use\"}");
        fc_buf_append(&text, node, strlen(node));
        id[1]++;
        next[1]++;
    }
    fc_buf_append(&text, "]}", 3);
    expect((const char *)text.data, "it has more than 16,384 values");
    fc_buf_finish(&text);
}

/* What is too deep to be written takes nothing else with it. */
static void test_depth(void **state)
{
    (void)state;
#define IN(text)   "{\"ex:in\":[" text "]}"
#define DEEP(text) IN(IN(IN(IN(IN(IN(text))))))
#define BOTH(c)    "{\"and\":[{\"and\":[{\"and\":[{\"and\":[" c "]}]}]}]}"
#define ONE(right) "{\"leftOperand\":\"count\",\"operator\":\"eq\",\"rightOperand\":" right "}"
    expect(BEFORE(PREFIXES) RULE("") ",\"ex:a\":" DEEP("1") ",\"ex:b\":" DEEP(IN(IN("1"))) AFTER,
           ":1}}}}}},\"urn:fedcat:propertyLeftOut\":[\"https://ex.example/#b: it is nested too "
           "deeply to be written (the limit is 16 levels)\"]}");
#define LOST(name) ",\"ex:" name "\":" DEEP(IN(IN("1")))
#define SIX(name)                                                                                  \
    LOST(name "1") LOST(name "2") LOST(name "3") LOST(name "4") LOST(name "5") LOST(name "6")
    expect(BEFORE(PREFIXES) RULE("") SIX("a") SIX("b") SIX("c") AFTER,
           "levels)\",\"and 2 more\"]}");
    expect(DATASET(W3C, RULE(",\"constraint\":" BOTH(ONE("[{\"@id\":\"urn:x\"}]")))),
           "\"rightOperand\":{\"@id\":\"urn:x\"}");
    expect(DATASET(W3C, RULE(",\"duty\":{\"action\":\"inform\",\"constraint\":" BOTH(
                            ONE("[{\"@id\":\"urn:x\"}]")) "}")),
           "nested too deeply");
    expect(DATASET(W3C, RULE(",\"constraint\":" BOTH(BOTH(ONE("1"))))), "nested too deeply");
}

/* An offer belongs to one dataset. */
static void test_a_default_for_each(void **state)
{
    (void)state;
    struct fc_buf policy = {}, text = {};
    struct fc_error fault;
    assert_ok(fc_dsp_policy_default(fc_span_str(RULE("")), &policy, &fault));
    for (int i = 0; i < 3; i++) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, nullptr);
        assert_ok(fc_dsp_policy_default_write(json, fc_buf_span(&policy),
                                              fc_span_str(i == 0 ? "urn:a" : "urn:b")));
        assert_ok(fc_json_write(json, &text));
        fc_json_destroy(json);
    }
    size_t len = text.len / 3;
    assert_int_equal(len, policy.len + strlen("{\"hasPolicy\":}"));
    assert_memory_not_equal(text.data, text.data + len, len);
    assert_memory_equal(text.data + len, text.data + 2 * len, len);
    fc_buf_finish(&policy);
    fc_buf_finish(&text);
}

/* -- the protocol's context, as published ------------------------------------------------------ */

static struct fc_json_value *published(const char *name)
{
    static char text[64 * 1024];
    struct fc_json_value *value;
    FILE *file = fopen(data_path("dsp-2025-1/context/%s", name), "r");
    assert_non_null(file);
    size_t len = fread(text, 1, sizeof text, file);
    assert_int_equal(fclose(file), 0);
    assert_ok(fc_json_parse(fc_span(text, len), &value, nullptr));
    return value;
}

static void test_the_protocols_words(void **state)
{
    (void)state;
    const struct fc_json_value *value;
    const char *word;
    struct fc_json_value *odrl = published("odrl.jsonld");
    struct fc_json_value *all = published("dspace.jsonld");
    for (void *at = nullptr; (word = fc_json_next(fc_json_get(odrl, "@context"), &at, &value));) {
        const char *iri = JOINED(ODRL, word);
        assert_true(fc_dsp_form_is_taken(word));
        assert_string_equal(fc_dsp_form_word(iri), strcmp(word, "odrl") == 0 ? iri : word);
    }
    for (void *at = nullptr; (word = fc_json_next(fc_json_get(all, "@context"), &at, &value));)
        assert_true(fc_dsp_form_is_taken(word));
    assert_string_equal(fc_dsp_form_word(ODRL "spatial"), ODRL "spatial");
    fc_json_free(odrl);
    fc_json_free(all);
}

static int finish(void **state)
{
    (void)state;
    fc_buf_finish(&out);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_words),
        cmocka_unit_test(test_contexts),
        cmocka_unit_test(test_identifiers),
        cmocka_unit_test(test_what_is_about_the_dataset),
        cmocka_unit_test(test_offers_without_rules),
        cmocka_unit_test(test_what_is_left_out),
        cmocka_unit_test(test_strange_contexts),
        cmocka_unit_test(test_references),
        cmocka_unit_test(test_much_by_little),
        cmocka_unit_test(test_depth),
        cmocka_unit_test(test_a_default_for_each),
        cmocka_unit_test(test_the_protocols_words),
    };
    return cmocka_run_group_tests(tests, nullptr, finish);
}
