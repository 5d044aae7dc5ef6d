/* The encoding of rule sets and the judgements under one, against tests/vectors/ruleset.json. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <jansson.h>
#include <stdlib.h>

#include "store/derived/rules/document_validator.h"
#include "store/derived/rules/ruleset_summary.h"
#include "store/util/append.h"

static struct fc_span text_of(const json_t *object, const char *name)
{
    return fc_span_str(json_string_value(json_object_get(object, name)));
}

static struct fc_ruleset_files vector_files(const json_t *vector)
{
    const json_t *rows = json_object_get(vector, "files");
    struct fc_ruleset_files files = {};
    for (size_t i = json_array_size(rows); i-- > 0;) {
        const json_t *row = json_array_get(rows, i), *kinds = json_object_get(row, "kinds");
        struct fc_ruleset_file file = {
            .name = text_of(row, "name"),
            .role = (enum fc_ruleset_role)json_integer_value(json_object_get(row, "role")),
            .media_type = text_of(row, "media_type"),
            .url = text_of(row, "url"),
            .content = text_of(row, "content")};
        for (size_t j = 0; j < json_array_size(kinds); j++) {
            int kind =
                fc_ruleset_kind_index(fc_span_str(json_string_value(json_array_get(kinds, j))));
            file.kinds |= kind >= 0 ? 1U << kind : 0;
        }
        assert_int_equal(fc_ruleset_files_put(&files, &file), FC_OK);
    }
    return files;
}

/* Finishes the files. Returns NULL, with the fault, if they do not load. */
static struct fc_ruleset *compile(struct fc_ruleset_files files, struct fc_error *fault)
{
    struct fc_buf data = {};
    struct fc_ruleset *rules;
    assert_int_equal(fc_ruleset_encode(&files, &data), FC_OK);
    enum fc_err err = fc_ruleset_create(fc_buf_span(&data), &rules, fault);
    assert_int_equal(err, rules ? FC_OK : FC_E_FORMAT);
    fc_buf_finish(&data);
    fc_ruleset_files_finish(&files);
    return rules;
}

static struct fc_document_validator *vector_judge(const json_t *vector)
{
    struct fc_error fault;
    struct fc_document_validator *judge;
    struct fc_ruleset *rules = compile(vector_files(vector), &fault);
    assert_non_null(rules);
    assert_int_equal(fc_document_validator_create(rules, &judge), FC_OK);
    fc_ruleset_release(rules);
    return judge;
}

static void assert_hex(struct fc_span bytes, struct fc_span expected)
{
    char hex[8192];
    assert_true(bytes.len < sizeof hex / 2);
    fc_hex(bytes.data, bytes.len, hex);
    assert_string_equal(hex, (const char *)expected.data);
}

static void the_encoding_is_frozen(void **state)
{
    struct fc_ruleset_files files = vector_files(*state), decoded;
    struct fc_error fault;
    struct fc_buf data = {};
    assert_int_equal(fc_ruleset_encode(&files, &data), FC_OK);
    assert_hex(fc_buf_span(&data), text_of(*state, "data"));
    for (size_t len = 0; len < data.len; len++)
        assert_int_not_equal(fc_ruleset_decode(fc_span(data.data, len), &decoded), FC_OK);
    data.data[1] = 2;
    assert_int_equal(fc_ruleset_decode(fc_buf_span(&data), &decoded), FC_E_VERSION);
    struct fc_ruleset *rules = compile(files, &fault);
    const struct fc_hash hash = fc_ruleset_hash(rules);
    assert_hex(fc_span(hash.b, sizeof hash.b), text_of(*state, "hash"));
    fc_ruleset_release(rules);

    static const char *const bad_names[] = {"../up", "", ".hidden", "terms.jsonld" /* repeated */};
    for (size_t i = 0; i < sizeof bad_names / sizeof bad_names[0]; i++) {
        files = vector_files(*state);
        files.items[0].name = fc_span_str(bad_names[i]);
        assert_int_equal(fc_ruleset_encode(&files, &data), FC_E_FORMAT);
        fc_ruleset_files_finish(&files);
    }
    fc_buf_finish(&data);
}

/* Forwards and backwards with one judge, so that each document follows two different others. */
static void documents_are_judged(void **state)
{
    const json_t *rows = json_object_get(*state, "judgements");
    const size_t count = json_array_size(rows);
    struct fc_document_validator *judge = vector_judge(*state);
    assert_true(count > 0);
    for (size_t i = 0; i < 2 * count; i++) {
        json_t *row = json_array_get(rows, i < count ? i : (2 * count) - 1 - i);
        const struct fc_judge_input input = {.content = text_of(row, "document")};
        struct fc_conformance got;
        assert_int_equal(fc_document_validator_run(judge, &input, &got), FC_OK);
        json_t *actual = json_pack("{sOsOsssssssisisi}", "name", json_object_get(row, "name"),
                                   "document", json_object_get(row, "document"), "verdict",
                                   fc_conformance_outcome_name(got.outcome), "kind", got.kind,
                                   "reason", got.reason, "violations", (int)got.violations,
                                   "warnings", (int)got.warnings, "external", (int)got.external);
        if (!json_equal(actual, row))
            fail_msg("got %s", json_dumps(actual, 0));
        json_decref(actual);
        assert_int_equal(got.result_count, got.violations + got.warnings);
        assert_true(got.violations == 0 || got.results[0].severity == FC_SHACL_VIOLATION);
    }
    fc_document_validator_destroy(judge);
}

#define DATASET "{\"@context\":\"https://terms.example/v1\",\"@id\":\"urn:air\","

static enum fc_err give_part(void *ctx, struct fc_span key, struct fc_buf *content)
{
    assert_true(fc_span_eq(key, fc_span_str("urn:air#fedcat-part-0")));
    fc_buf_text(content, DATASET "\"name\":\"Air\"}");
    return *(enum fc_err *)ctx;
}

static void an_entry_is_judged_with_its_parts(void **state)
{
    struct fc_document_validator *judge = vector_judge(*state);
    struct fc_conformance got;
    enum fc_err answer = FC_OK;
    const struct fc_judge_input input = {
        fc_span_str(DATASET "\"@type\":\"Thing\",\"http://purl.org/dc/terms/hasPart\":"
                            "{\"@id\":\"urn:air#fedcat-part-0\",\"@type\":\"Thing\"}}"),
        fc_span_str("urn:air"), give_part, &answer};
    assert_int_equal(fc_document_validator_run(judge, &input, &got), FC_OK);
    assert_int_equal(got.outcome, FC_CONFORMANCE_CONFORMS);
    answer = FC_E_WITHHELD;
    assert_int_equal(fc_document_validator_run(judge, &input, &got), FC_OK);
    assert_string_equal(got.reason, "missing_part");
    fc_document_validator_destroy(judge);
}

static void a_broken_file_is_named(void **state)
{
    static const struct {
        uint32_t file;
        const char *content, *fault;
    } rows[] = {
        {1, "<urn:a> <urn:b> <urn:c>.\n<urn:a> <urn:b> {", "dataset.ttl: line 2: "},
        {0, "# nothing\n", "codes.ttl: it has no statements"},
        {3, "{\"name\":1}", "terms.jsonld: a context is"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fc_ruleset_files files = vector_files(*state);
        struct fc_error fault;
        files.items[rows[i].file].content = fc_span_str(rows[i].content);
        assert_null(compile(files, &fault));
        if (!strstr(fault.text, rows[i].fault))
            fail_msg("%s", fault.text);
    }
}

static void a_change_is_put_in_words(void **state)
{
    struct fc_ruleset_files files = vector_files(*state);
    struct fc_error fault;
    struct fc_buf text = {};
    struct fc_ruleset *before = compile(vector_files(*state), &fault);
    files.items[0].name = fc_span_str("all.ttl");
    files.items[1].kinds = FC_RULESET_EVERY_KIND;
    struct fc_ruleset *after = compile(files, &fault);
    fc_ruleset_change_text(before, after, &text);
    fc_buf_append(&text, "", 1);
    static const char *const lines[] = {
        "adds all.ttl: vocabulary for dataset; 1 statement; ", "\nremoves codes.ttl: ",
        "\nreplaces dataset.ttl: shapes for every kind; 1 node shape, 5 property shapes; ",
        "\n    until now: shapes for data service, dataset; ", "\nkeeps 2 files unchanged\n"};
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++)
        if (!strstr((const char *)text.data, lines[i]))
            fail_msg("no \"%s\" in %s", lines[i], (const char *)text.data);
    fc_buf_finish(&text);
    fc_ruleset_release(before);
    fc_ruleset_release(after);
}

static int load(void **state)
{
    *state = json_load_file(FEDCAT_SOURCE_DIR "/tests/vectors/ruleset.json", 0, nullptr);
    return *state ? 0 : -1;
}

static int unload(void **state)
{
    json_decref(*state);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_encoding_is_frozen),
        cmocka_unit_test(documents_are_judged),
        cmocka_unit_test(an_entry_is_judged_with_its_parts),
        cmocka_unit_test(a_broken_file_is_named),
        cmocka_unit_test(a_change_is_put_in_words),
    };
    return cmocka_run_group_tests(tests, load, unload);
}
