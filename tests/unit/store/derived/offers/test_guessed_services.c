/* Sizes are indexed with a guess of what they inherit, and their jobs mostly accept it unread. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>

#include "node/formats/vc_proofs/issuer_checks.h"
#include "store/derived/offers/assembly.h"
#include "store/derived/offers/batch.h"
#include "store/index/postings/rebuild.h"
#include "store/index/postings/supplements.h"
#include "tests/support/replica.h"

#define assert_ok(call) assert_int_equal(call, FC_OK)

enum { SERVICES = 4, SIZES = 24, ENTRIES = SERVICES + SIZES + 1, TEXT_BYTES = 512 };
enum { COMPANY = ENTRIES - 1, SEEDS = 20, STEPS = 12 };

static struct fc_test_federation fed;
static struct fc_test_party acme;
static struct fc_test_node node;
static char keys[ENTRIES][32], texts[ENTRIES][TEXT_BYTES];
static bool exists[ENTRIES];
static unsigned random_state;

static unsigned below(unsigned limit)
{
    return (unsigned)rand_r(&random_state) % limit;
}

static void open_node(void)
{
    fc_test_federation_init(&fed, "guesses", 1);
    fc_test_party_init(&acme, &fed, "acme");
    fc_test_node_init_index(&node, FC_TEST_MEMORY, &fed, "a node");
    fc_test_admit(&node, &fed, &acme);
    node.replica->index->changes_min = 2;
    for (unsigned i = 0; i < ENTRIES; i++) {
        (void)snprintf(keys[i], sizeof keys[i], "https://acme.example/%u", i);
        exists[i] = false;
    }
}

static void close_node(void)
{
    fc_test_node_finish(&node);
    fc_test_party_finish(&acme);
    fc_test_federation_finish(&fed);
}

static void put(struct fc_test_batch *batch, unsigned entry, const char *type, const char *members)
{
    (void)snprintf(texts[entry], TEXT_BYTES,
                   "{\"@context\":{\"@vocab\":\"https://schema.org/\"},\"@id\":\"%s\",\"@type\":"
                   "\"%s\",\"name\":\"Name %u\"%s}",
                   keys[entry], type, below(1000000), members);
    fc_test_batch_put(batch, keys[entry], texts[entry]);
    exists[entry] = true;
}

static void add_link(char members[TEXT_BYTES], const char *property, unsigned target)
{
    const size_t len = strlen(members);
    (void)snprintf(members + len, TEXT_BYTES - len, ",\"%s\":{\"@id\":\"%s\"}", property,
                   keys[target]);
}

/* Most are ordinary. The others link more, link a size or themselves, or only quote a link. */
static void put_any(struct fc_test_batch *batch, unsigned entry)
{
    char members[TEXT_BYTES] = "";
    const unsigned service = below(SERVICES), oddity = below(12);
    if (entry == COMPANY) {
        put(batch, entry, "Organization", ",\"address\":{\"addressCountry\":\"FR\"}");
        return;
    }
    if (oddity == 0)
        (void)snprintf(members, sizeof members, ",\"subjectOf\":{\"isVariantOf\":\"%s\"}",
                       keys[service]);
    else if (oddity == 1)
        add_link(members, "isVariantOf", below(ENTRIES));
    else if (entry >= SERVICES)
        add_link(members, "isVariantOf", service);
    if (oddity == 2 || oddity == 3)
        add_link(members, "provider", oddity == 2 ? COMPANY : service);
    put(batch, entry, "Service", members);
}

static void change_some(void)
{
    struct fc_test_batch batch = {.heartbeat = true};
    const unsigned rarity = 1 + below(6);
    for (unsigned entry = 0; entry < ENTRIES; entry++) {
        const unsigned action = exists[entry] ? below(6) : 0;
        if (below(rarity) != 0)
            continue;
        if (action < 4) {
            put_any(&batch, entry);
        } else if (action == 4) {
            fc_test_batch_status(&batch, keys[entry],
                                 below(2) ? FC_STATUS_ACTIVE : FC_STATUS_ENDED);
        } else {
            fc_test_batch_delete(&batch, keys[entry]);
            exists[entry] = false;
        }
    }
    assert_ok(fc_test_publish(&node, &acme, &batch, nullptr));
    fc_test_batch_finish(&batch);
}

/* Compares each stored supplement with the one that reading the entry gives. */
static void expect_true_supplements(void)
{
    struct fc_offer_run run;
    struct fc_arena arena = {};
    assert_ok(fc_offer_run_open(&run, node.replica, nullptr));
    for (struct fc_doc_walk walk = {.docs = run.layers[0].visible}; fc_doc_walk_next(&walk);) {
        struct fc_offer_job job = {};
        struct fc_stored_entry entry;
        struct fc_document document;
        struct fc_span stored;
        assert_ok(fc_layer_read(run.layers, walk.doc, SIZE_MAX, &arena, &entry));
        assert_ok(fc_assembly_describe(&run, &job, &entry, &document));
        assert_ok(
            fc_supplement_get(run.layers[0].txn, entry.generation, &entry.entry.key_hash, &stored));
        if (!fc_span_eq(stored, fc_buf_span(&job.supplement)))
            fail_msg("wrong supplement: %s", (const char *)entry.content.data);
        fc_document_finish(&document);
        fc_offer_job_finish(&job);
    }
    fc_arena_finish(&arena);
    fc_offer_run_close(&run);
}

static void supplements_are_true_in_any_order_of_changes(void **state)
{
    (void)state;
    for (unsigned seed = 1; seed <= SEEDS; seed++) {
        random_state = seed;
        open_node();
        for (unsigned step = 0; step < STEPS; step++) {
            change_some();
            if (below(5) == 0)
                assert_ok(fc_replica_reindex(node.replica, nullptr, nullptr));
            if (below(3) == 0)
                continue;
            assert_ok(fc_offers_catch_up(node.replica, &fc_issuer_checks));
            expect_true_supplements();
        }
        assert_int_equal(fc_test_verify(&node, false), 0);
        close_node();
    }
}

/* Without the documents, a job that read one would drop its supplement and index it again. */
static void expect_jobs_to_read_nothing(void)
{
    struct fc_offer_mark before, after;
    assert_ok(fc_replica_begin(node.replica));
    assert_ok(fc_kv_clear(node.replica->txn, FC_TABLE_CONTENT));
    assert_ok(fc_replica_commit(node.replica));
    assert_true(fc_offer_mark(node.replica, &before));
    assert_ok(fc_offers_catch_up(node.replica, &fc_issuer_checks));
    assert_true(fc_offer_mark(node.replica, &after));
    assert_int_equal(after.documents, before.documents);
}

static void a_size_is_analysed_once(void **state)
{
    (void)state;
    for (int is_rebuilt = 0; is_rebuilt <= 1; is_rebuilt++) {
        struct fc_test_batch batch = {};
        char members[TEXT_BYTES] = "";
        open_node();
        for (unsigned service = 0; service < SERVICES; service++)
            put(&batch, service, "Service", ",\"description\":\"Fast\"");
        assert_ok(fc_test_publish(&node, &acme, &batch, nullptr));
        add_link(members, "isVariantOf", 0);
        for (unsigned size = SERVICES; size < COMPANY; size++)
            put(&batch, size, "Service", members);
        assert_ok(fc_test_publish(&node, &acme, &batch, nullptr));
        if (is_rebuilt)
            assert_ok(fc_replica_reindex(node.replica, nullptr, nullptr));
        expect_true_supplements();
        expect_jobs_to_read_nothing();
        fc_test_batch_finish(&batch);
        close_node();
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(supplements_are_true_in_any_order_of_changes),
        cmocka_unit_test(a_size_is_analysed_once),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
