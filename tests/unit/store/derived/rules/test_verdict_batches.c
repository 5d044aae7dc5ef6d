/* Stored verdicts, with the catalogue changing between the steps of a batch. */
#include "tests/support/replica_case.h"

#include <stdio.h>
#include <string.h>

#include "store/core/record/rule.h"
#include "store/core/replica/priv.h"
#include "store/core/rules/pieces.h"
#include "store/derived/rules/cache.h"
#include "store/derived/rules/verdict_batch.h"
#include "store/derived/rules/verdict_report.h"
#include "store/index/postings/priv.h"
#include "store/index/postings/rebuild.h"
#include "store/search/run/query.h"

#define DCT "http://purl.org/dc/terms/"
#define DATASET(members)                                                                           \
    "{\"@id\":\"urn:a\",\"@type\":\"http://www.w3.org/ns/dcat#Dataset\"" members "}"
#define TITLE   ",\"" DCT "title\":\"Rain\""
#define CREATOR ",\"" DCT "creator\":\"Town\""
#define PART    "urn:a#fedcat-part-0"
#define WHOLE   DATASET(",\"" DCT "hasPart\":{\"@id\":\"" PART "\"}")

static int set_up(void **state)
{
    struct fc_test_case *test = calloc(1, sizeof *test);
    if (!test)
        return -1;
    fc_test_federation_init(&test->fed, "verdicts", 3);
    fc_test_party_init(&test->acme, &test->fed, "acme");
    fc_test_party_init(&test->other, &test->fed, "other");
    fc_test_node_init_index(&test->a, fc_test_backends[1], &test->fed, "node a");
    fc_test_node_init_index(&test->b, fc_test_backends[0], &test->fed, "node b");
    fc_test_admit(&test->a, &test->fed, &test->acme);
    fc_test_admit(&test->b, &test->fed, &test->acme);
    *state = test;
    return 0;
}

static int tear_down(void **state)
{
    fc_ruleset_cache_clear();
    return fc_test_case_teardown(state);
}

/* Puts a rule set in force that requires one property of a dataset. */
static void require(struct fc_test_case *test, struct fc_test_node *node, uint64_t serial,
                    const char *property)
{
    char shapes[512];
    snprintf(shapes, sizeof shapes,
             "@prefix sh: <http://www.w3.org/ns/shacl#> . <urn:shape> sh:targetClass "
             "<http://www.w3.org/ns/dcat#Dataset> ; sh:property [ sh:path <" DCT
             "%s> ; sh:minCount 1 ] .",
             property);
    struct fc_ruleset_file file = {.name = fc_span_str("shapes.ttl"),
                                   .role = FC_RULESET_SHAPES,
                                   .media_type = fc_span_str("text/turtle"),
                                   .kinds = FC_RULESET_EVERY_KIND,
                                   .content = fc_span_str(shapes)};
    const struct fc_rule rule = {
        .kind = FC_RULE_SECTION, .serial = serial, .section = fc_span_str(FC_RULESET_SECTION)};
    struct fc_buf data = {}, manifest = {}, reason = {}, body = {}, record = {};
    assert_ok(fc_ruleset_encode(&(struct fc_ruleset_files){&file, 1}, &data));
    assert_ok(fc_manifest_write(fc_buf_span(&data), &manifest));
    assert_ok(fc_rule_write(&rule, &reason));
    const struct fc_takedown takedown = {.federation = test->fed.id,
                                         .charter = test->fed.charter_hash,
                                         .participant = test->fed.id,
                                         .key = fc_key_hash(rule.section),
                                         .commitment = fc_piece_hash(fc_buf_span(&manifest)),
                                         .reason = fc_buf_span(&reason)};
    assert_ok(fc_takedown_body(&takedown, &body));
    fc_test_sign(FC_RECORD_TAKEDOWN, &body, test->fed.governors, test->fed.governor_count, &record);
    assert_ok(fc_replica_begin(node->replica));
    assert_ok(fc_piece_store_copy(node->replica, fc_buf_span(&data)));
    assert_ok(fc_piece_store_copy(node->replica, fc_buf_span(&manifest)));
    assert_ok(fc_replica_add_record(node->replica, fc_buf_span(&record)));
    assert_ok(fc_replica_commit(node->replica));
    struct fc_buf *const all[] = {&data, &manifest, &reason, &body, &record};
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++)
        fc_buf_finish(all[i]);
}

static enum fc_verdict verdict(struct fc_test_case *test, struct fc_test_node *node,
                               const char *key)
{
    struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    enum fc_verdict found;
    assert_ok(fc_verdict_of(node->replica, &test->acme.id, &key_hash, &found));
    return found;
}

static enum fc_verdict settled(struct fc_test_case *test, struct fc_test_node *node)
{
    assert_ok(fc_verdict_catch_up(node->replica));
    return verdict(test, node, "urn:a");
}

static void expect_search(struct fc_test_node *node, const char *text, uint64_t total,
                          uint64_t pending)
{
    struct fc_query query;
    struct fc_query_result *result = nullptr;
    fc_query_init(&query);
    assert_ok(fc_query_parse(&query, fc_span_str(text), nullptr));
    assert_ok(fc_query_run(node->replica, &query, &result));
    assert_int_equal(result->total, total);
    assert_int_equal(result->pending_verdicts, pending);
    fc_query_result_destroy(result);
}

static void expect_report(struct fc_test_case *test, const char *text)
{
    const struct fc_verdict_scope scope = {.participant = test->acme.id, .rows = 5};
    struct fc_buf report = {};
    assert_ok(fc_verdict_report(test->a.replica, &scope, true, &report));
    if (!memmem(report.data, report.len, text, strlen(text)))
        fail_msg("no %s in %.*s", text, (int)report.len, (const char *)report.data);
    fc_buf_finish(&report);
}

static bool after_one(void *ctx)
{
    (void)ctx;
    return true;
}

static void judge_one(struct fc_test_node *node, struct fc_verdict_batch *batch)
{
    struct fc_entry_validator assessor = {.replica = node->replica};
    assert_true(fc_verdict_mark(node->replica, &batch->mark));
    assert_ok(fc_verdict_batch_validate(batch, &assessor, after_one, nullptr, nullptr));
    fc_entry_validator_finish(&assessor);
}

static void store(struct fc_test_node *node, struct fc_verdict_batch *batch)
{
    assert_ok(fc_verdict_batch_store(batch, node->replica));
    fc_verdict_batch_finish(batch);
}

static void nothing_is_written_without_rules(void **state)
{
    struct fc_test_case *test = *state;
    fc_test_publish_one(&test->a, &test->acme, "urn:a", DATASET(""));
    struct fc_hash before = fc_test_fingerprint(&test->a);
    assert_int_equal(settled(test, &test->a), FC_VERDICT_NONE);
    struct fc_hash after = fc_test_fingerprint(&test->a);
    assert_true(fc_hash_eq(&before, &after));
    expect_search(&test->a, "conforms:no_rule", 1, 0);
}

static void a_result_that_is_overtaken_is_not_shown(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_verdict_batch batch = {};
    require(test, &test->a, 1, "title");
    assert_ok(fc_verdict_catch_up(test->a.replica));
    fc_test_publish_one(&test->a, &test->acme, "urn:a", DATASET(TITLE));
    judge_one(&test->a, &batch);
    fc_test_publish_one(&test->a, &test->acme, "urn:a", DATASET(""));
    store(&test->a, &batch);
    assert_int_equal(verdict(test, &test->a, "urn:a"), FC_VERDICT_PENDING);
    assert_int_equal(settled(test, &test->a), FC_VERDICT_NO);

    fc_test_publish_one(&test->a, &test->acme, "urn:a", DATASET(TITLE));
    judge_one(&test->a, &batch);
    require(test, &test->a, 2, "creator");
    store(&test->a, &batch);
    expect_search(&test->a, "conforms:yes", 0, 1);
    assert_int_equal(settled(test, &test->a), FC_VERDICT_NO);

    require(test, &test->a, 3, "title");
    expect_search(&test->a, "conforms:no", 0, 1);
    expect_report(test, "\"pending\":1},\"violations\":[]");
    assert_int_equal(settled(test, &test->a), FC_VERDICT_YES);
}

static void work_resumes_with_the_newest_entry(void **state)
{
    enum { COUNT = FC_VERDICT_BATCH_ENTRIES + 10 };
    static char keys[COUNT][16];
    struct fc_test_case *test = *state;
    struct fc_test_batch puts = {};
    struct fc_verdict_batch batch = {};
    fc_version version;
    for (int i = 0; i < COUNT; i++) {
        snprintf(keys[i], sizeof keys[i], "urn:%d", i);
        fc_test_batch_put(&puts, keys[i], DATASET(""));
    }
    assert_ok(fc_test_publish(&test->a, &test->acme, &puts, &version));
    fc_test_batch_finish(&puts);
    require(test, &test->a, 1, "title");
    judge_one(&test->a, &batch); /* stores the stamp */
    store(&test->a, &batch);
    fc_test_publish_one(&test->a, &test->acme, "urn:a", DATASET(TITLE));
    judge_one(&test->a, &batch);
    store(&test->a, &batch);
    fc_test_node_reopen(&test->a);
    expect_search(&test->a, "conforms:yes", 1, COUNT);
    assert_int_equal(settled(test, &test->a), FC_VERDICT_YES);
    expect_search(&test->a, "conforms:no", COUNT, 0);
    expect_report(test, "\"count\":2058,");
    assert_int_equal(fc_test_verify(&test->a, false), 0);

    assert_ok(fc_replica_reindex(test->a.replica, nullptr, nullptr));
    expect_search(&test->a, "conforms:pending", COUNT + 1, COUNT + 1);
    assert_int_equal(settled(test, &test->a), FC_VERDICT_YES);
}

static void a_changed_part_changes_the_verdict(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_verdict_batch batch = {};
    struct fc_test_batch deletion = {};
    fc_version version;
    require(test, &test->a, 1, "title");
    fc_test_publish_one(&test->a, &test->acme, "urn:a", WHOLE);
    assert_int_equal(settled(test, &test->a), FC_VERDICT_UNCHECKED);
    fc_test_publish_one(&test->a, &test->acme, PART, DATASET(CREATOR));
    assert_int_equal(verdict(test, &test->a, "urn:a"), FC_VERDICT_PENDING);
    assert_int_equal(settled(test, &test->a), FC_VERDICT_NO);
    expect_report(test, "\"count\":1,");

    fc_test_publish_one(&test->a, &test->acme, PART, DATASET(""));
    judge_one(&test->a, &batch);
    fc_test_publish_one(&test->a, &test->acme, PART, DATASET(TITLE));
    store(&test->a, &batch);
    assert_int_equal(settled(test, &test->a), FC_VERDICT_YES);
    expect_report(test, "\"violations\":[],\"others\":0");

    fc_test_batch_delete(&deletion, PART);
    assert_ok(fc_test_publish(&test->a, &test->acme, &deletion, &version));
    fc_test_batch_finish(&deletion);
    assert_int_equal(settled(test, &test->a), FC_VERDICT_UNCHECKED);
}

static void late_contents_and_full_syncs_are_judged(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_hash key_hash = fc_key_hash(fc_span_str("urn:a"));
    struct fc_content content;
    struct fc_buf hold = {};
    require(test, &test->b, 1, "title");
    fc_test_publish_one(&test->a, &test->acme, "urn:a", DATASET(""));
    assert_ok(fc_test_pass_delta(&test->a, &test->b, &test->acme.id, false));
    assert_int_equal(settled(test, &test->b), FC_VERDICT_PENDING);
    assert_ok(
        fc_replica_content_frame(test->a.replica, &test->acme.id, &key_hash, &hold, &content));
    assert_ok(fc_replica_begin(test->b.replica));
    assert_ok(fc_replica_put_content(test->b.replica, &test->acme.id, &content));
    assert_ok(fc_replica_commit(test->b.replica));
    fc_buf_finish(&hold);
    assert_int_equal(settled(test, &test->b), FC_VERDICT_NO);

    fc_test_publish_one(&test->a, &test->acme, "urn:a", DATASET(TITLE));
    assert_ok(fc_test_catch_up(&test->a, &test->b, &test->acme.id, FC_LOAD_WHOLE, 4096));
    expect_search(&test->b, "conforms:no", 0, 1);
    assert_int_equal(settled(test, &test->b), FC_VERDICT_YES);
    assert_ok(fc_replica_begin(test->b.replica));
    for (bool more = true; more;)
        assert_ok(fc_replica_tidy(test->b.replica, 1, &more));
    assert_ok(fc_replica_commit(test->b.replica));
    expect_search(&test->b, "conforms:yes", 1, 0);
    fc_test_expect_equal(&test->a, &test->b);
}

static void verify_finds_a_document_with_two_verdicts(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_index_key key = fc_verdict_key_chunk(fc_verdict_key_set(FC_VERDICT_YES), 0);
    const uint32_t doc = 0;
    require(test, &test->a, 1, "title");
    fc_test_publish_one(&test->a, &test->acme, "urn:a", DATASET(""));
    assert_int_equal(settled(test, &test->a), FC_VERDICT_NO);
    assert_ok(fc_replica_begin(test->a.replica));
    assert_ok(fc_index_docs_patch(test->a.replica->index, &key, &doc, 1, true));
    assert_ok(fc_replica_commit(test->a.replica));
    assert_int_equal(fc_test_verify(&test->a, false), 1);
}

int main(void)
{
#define CASE(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        CASE(nothing_is_written_without_rules),
        CASE(a_result_that_is_overtaken_is_not_shown),
        CASE(work_resumes_with_the_newest_entry),
        CASE(a_changed_part_changes_the_verdict),
        CASE(late_contents_and_full_syncs_are_judged),
        CASE(verify_finds_a_document_with_two_verdicts),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
