/* Entries by the hash of their bytes and by what they are about, kept up with a replica. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/http/interop/asset_index.h"
#include "store/index/analyser/identifier_terms.h"
#include "tests/support/replica.h"

#define THING "https://acme.example/thing"

static void assert_ok(enum fc_err err)
{
    assert_string_equal(fc_err_text(err), fc_err_text(FC_OK));
}

struct world {
    struct fc_test_federation fed;
    struct fc_test_party acme, other;
    struct fc_test_node node;
    struct fc_test_batch batch;
    struct {
        char key[64], content[256];
    } texts[FC_ASSETS_FOUND_MAX + 1]; /* of the batch */
    unsigned text_count;
};

static int setup(void **state)
{
    struct world *world = calloc(1, sizeof *world);
    assert_non_null(world);
    fc_test_federation_init(&world->fed, "assets", 3);
    fc_test_party_init(&world->acme, &world->fed, "acme");
    fc_test_party_init(&world->other, &world->fed, "other");
    fc_test_node_init_index(&world->node, FC_TEST_MEMORY, &world->fed, "node");
    fc_test_admit(&world->node, &world->fed, &world->acme);
    fc_test_admit(&world->node, &world->fed, &world->other);
    *state = world;
    return 0;
}

static int teardown(void **state)
{
    struct world *world = *state;
    fc_test_batch_finish(&world->batch);
    fc_test_node_finish(&world->node);
    fc_test_party_finish(&world->acme);
    fc_test_party_finish(&world->other);
    fc_test_federation_finish(&world->fed);
    free(world);
    return 0;
}

/* A credential with an id of its own; what it is about follows from nothing else. */
static void put(struct world *world, unsigned number, const char *subject, unsigned edition)
{
    char *key = world->texts[world->text_count].key;
    char *content = world->texts[world->text_count++].content;
    (void)snprintf(key, sizeof world->texts[0].key, "https://acme.example/credentials/%u", number);
    (void)snprintf(content, sizeof world->texts[0].content,
                   "{\"edition\":%u,\"credentialSubject\":{\"id\":\"%s\"}}", edition, subject);
    fc_test_batch_put(&world->batch, key, content);
}

static void publish(struct world *world, const struct fc_test_party *party)
{
    assert_ok(fc_test_publish(&world->node, party, &world->batch, nullptr));
    world->text_count = 0;
}

struct seen {
    unsigned count;
    struct fc_hash first, last; /* H(key) */
};

static enum fc_err see(void *ctx, const struct fc_hash *participant, const struct fc_entry *entry)
{
    struct seen *seen = ctx;
    (void)participant;
    seen->first = seen->count++ == 0 ? entry->key_hash : seen->first;
    seen->last = entry->key_hash;
    return FC_OK;
}

static enum fc_err stop(void *ctx, const struct fc_hash *participant, const struct fc_entry *entry)
{
    (void)see(ctx, participant, entry);
    return FC_E_CLOSED;
}

/* How many there are of that subject. */
static unsigned about(struct world *world, const char *subject, const struct fc_test_party *party)
{
    struct seen seen = {};
    enum fc_err err = fc_asset_index_subject(world->node.replica, fc_span_str(subject),
                                             party ? &party->id : nullptr, see, &seen);
    assert_int_equal(err, seen.count == FC_ASSETS_FOUND_MAX ? FC_E_BOUND : FC_OK);
    return seen.count;
}

static void an_entry_is_known_by_its_subject(void **state)
{
    struct world *world = *state;
    assert_int_equal(about(world, THING, nullptr), 0);
    put(world, 1, THING, 1);
    put(world, 2, THING "#other", 1);
    publish(world, &world->acme);
    put(world, 1, THING, 1);
    publish(world, &world->other);
    assert_int_equal(about(world, THING, nullptr), 2);
    assert_int_equal(about(world, THING, &world->acme), 1);
    assert_int_equal(about(world, THING "#other", &world->other), 0);
    struct seen seen = {};
    assert_int_equal(
        fc_asset_index_subject(world->node.replica, fc_span_str(THING), nullptr, stop, &seen),
        FC_E_CLOSED);
    assert_int_equal(seen.count, 1);
    /* its own id is found in the replica, and is no other name of it */
    fc_test_publish_one(&world->node, &world->acme, THING, "{\"id\":\"" THING "\"}");
    assert_int_equal(about(world, THING, nullptr), 2);
    /* what it says now counts, once */
    put(world, 1, THING, 2);
    publish(world, &world->acme);
    assert_int_equal(about(world, THING, &world->acme), 1);
    put(world, 1, THING "#other", 3);
    publish(world, &world->acme);
    assert_int_equal(about(world, THING, &world->acme), 0);
    assert_int_equal(about(world, THING "#other", &world->acme), 2);
    fc_test_batch_delete(&world->batch, "https://acme.example/credentials/1");
    publish(world, &world->acme);
    assert_int_equal(about(world, THING "#other", &world->acme), 1);
}

static void many_about_one_have_a_bound(void **state)
{
    struct world *world = *state;
    for (unsigned i = 0; i < FC_ASSETS_FOUND_MAX + 1; i++)
        put(world, i, THING, 1);
    publish(world, &world->acme);
    put(world, 1, THING, 1);
    publish(world, &world->other);
    assert_int_equal(about(world, THING, &world->acme), FC_ASSETS_FOUND_MAX);
    assert_int_equal(about(world, THING, &world->other), 1); /* whatever others publish */
}

static unsigned with_content(struct world *world, const char *first, const char *second,
                             const struct fc_test_party *party)
{
    struct seen seen = {};
    const struct fc_hash hashes[2] = {fc_sha256(fc_span_str(first)),
                                      fc_sha256(fc_span_str(second))};
    assert_ok(fc_asset_index_hashes(world->node.replica, hashes, 2, party ? &party->id : nullptr,
                                    see, &seen));
    return seen.count;
}

/* The index holds 32 bits of each hash, which are the same for these pairs. */
static void short_hashes_are_verified(void **state)
{
    static const char *const subjects[] = {"urn:thing:38036", "urn:thing:48342"};
    static const char *const texts[] = {"text 859", "text 4460"};
    struct world *world = *state;
    const struct fc_hash first = fc_sha256(fc_span_str(texts[0])),
                         second = fc_sha256(fc_span_str(texts[1]));
    assert_int_equal(fc_column_of_sha256(&first), fc_column_of_sha256(&second));
    assert_int_equal(fc_column_of_subject(fc_span_str(subjects[0])),
                     fc_column_of_subject(fc_span_str(subjects[1])));
    put(world, 0, subjects[0], 1);
    fc_test_batch_put(&world->batch, "urn:text", texts[0]);
    publish(world, &world->acme);
    for (unsigned round = 0; round < 2; round++) { /* the second after a merge */
        assert_int_equal(about(world, subjects[0], nullptr), 1);
        assert_int_equal(about(world, subjects[1], nullptr), 0);
        assert_int_equal(with_content(world, texts[1], texts[0], nullptr), 1);
        assert_int_equal(with_content(world, texts[0], "other", &world->acme), 1);
        assert_int_equal(with_content(world, texts[0], "other", &world->other), 0);
        assert_int_equal(with_content(world, texts[1], "other", nullptr), 0);
        for (unsigned i = 1; i < FC_ASSETS_FOUND_MAX; i++) {
            put(world, i, THING, round);
            if (i % 200 == 0 || i + 1 == FC_ASSETS_FOUND_MAX)
                publish(world, &world->acme);
        }
    }
    fc_test_publish_one(&world->node, &world->acme, "urn:text", "other");
    assert_int_equal(with_content(world, texts[0], texts[1], nullptr), 0);
    assert_int_equal(with_content(world, texts[0], "other", nullptr), 1);
}

static void without_an_index_nothing_is_known(void **state)
{
    struct world *world = *state;
    struct seen seen = {};
    fc_test_node_finish(&world->node);
    fc_test_node_init(&world->node, FC_TEST_MEMORY, &world->fed, "node");
    assert_int_equal(
        fc_asset_index_subject(world->node.replica, fc_span_str(THING), nullptr, see, &seen),
        FC_E_MISSING);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(an_entry_is_known_by_its_subject, setup, teardown),
        cmocka_unit_test_setup_teardown(many_about_one_have_a_bound, setup, teardown),
        cmocka_unit_test_setup_teardown(short_hashes_are_verified, setup, teardown),
        cmocka_unit_test_setup_teardown(without_an_index_nothing_is_known, setup, teardown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
