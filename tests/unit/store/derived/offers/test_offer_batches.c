/* What a batch of linked offers depends on, and how it finds the entries that they link. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>

#include "node/formats/vc_proofs/issuer_checks.h"
#include "store/derived/offers/batch.h"
#include "store/derived/offers/lookup.h"
#include "tests/support/replica.h"

#define assert_ok(call) assert_int_equal(call, FC_OK)
#define CONTEXT                                                                                    \
    "\"@context\":[\"https://www.w3.org/ns/credentials/v2\",\"https://w3id.org/gaia-x/2511#\"]"

enum { OFFERS = 80, TEXT_BYTES = 512 };

static struct fc_test_federation fed;
static struct fc_test_party acme, bolt;
static struct fc_test_node node;

static int set_up(void **state)
{
    (void)state;
    fc_test_federation_init(&fed, "batches", 1);
    fc_test_party_init(&acme, &fed, "acme");
    fc_test_party_init(&bolt, &fed, "bolt");
    fc_test_node_init_index(&node, FC_TEST_MEMORY, &fed, "a node");
    fc_test_admit(&node, &fed, &acme);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    fc_test_node_finish(&node);
    fc_test_party_finish(&acme);
    fc_test_party_finish(&bolt);
    fc_test_federation_finish(&fed);
    return 0;
}

/* The offer links its provider by the credential's subject, which is not that entry's key. */
static void publish_with_provider(unsigned number, const struct fc_test_party *providers_feed)
{
    char key[32], text[TEXT_BYTES];
    (void)snprintf(key, sizeof key, "urn:offer:%u", number);
    (void)snprintf(text, sizeof text,
                   "{" CONTEXT
                   ",\"id\":\"%s\",\"type\":\"gx:ServiceOffering\",\"gx:name\":\"Storage\","
                   "\"gx:providedBy\":{\"id\":\"urn:company:%u\"}}",
                   key, number);
    fc_test_publish_one(&node, &acme, key, text);
    (void)snprintf(key, sizeof key, "urn:credential:%u", number);
    (void)snprintf(text, sizeof text,
                   "{" CONTEXT
                   ",\"id\":\"%s\",\"type\":\"VerifiableCredential\",\"credentialSubject\":{"
                   "\"id\":\"urn:company:%u\",\"type\":\"gx:LegalPerson\",\"gx:name\":\"Acme\"}}",
                   key, number);
    fc_test_publish_one(&node, providers_feed, key, text);
}

static bool is_assembled(unsigned number)
{
    char key[32];
    struct fc_offer_extras extras = {0};
    (void)snprintf(key, sizeof key, "urn:offer:%u", number);
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    assert_ok(fc_offer_extras_get(node.replica, &acme.id, &key_hash, &extras));
    const bool has_supplement = extras.supplement.len > 0;
    fc_offer_extras_finish(&extras);
    return has_supplement;
}

/* The first lookups scan a column or the unmerged entries, and the later ones use a table. */
static void subjects_are_found_in_the_same_feed_only(void **state)
{
    (void)state;
    assert_ok(fc_test_add(&node, &bolt.certificate_record));
    for (unsigned i = 0; i < OFFERS; i++) {
        bool more;
        publish_with_provider(i, i % 3 ? &acme : &bolt);
        if (i != OFFERS - 10)
            continue;
        assert_ok(fc_replica_begin(node.replica));
        assert_ok(fc_replica_tidy(node.replica, 1, &more));
        assert_ok(fc_replica_commit(node.replica));
    }
    assert_ok(fc_offers_catch_up(node.replica, &fc_issuer_checks));
    for (unsigned i = 0; i < OFFERS; i++)
        assert_int_equal(is_assembled(i), i % 3 != 0);
}

static bool needs_batch(void)
{
    struct fc_offers_state before, after;
    assert_ok(fc_offers_state(node.replica, &before));
    assert_ok(fc_offers_catch_up(node.replica, &fc_issuer_checks));
    assert_ok(fc_offers_state(node.replica, &after));
    assert_int_equal(after.pending, 0);
    return before.pending > 0;
}

static void renew_with_url(struct fc_span url)
{
    acme.certificate.g++;
    acme.certificate.url = url;
    fc_test_certify(&acme, &fed);
    assert_ok(fc_test_add(&node, &acme.certificate_record));
}

static void only_a_changed_identity_needs_a_batch(void **state)
{
    (void)state;
    const struct fc_span first_url = acme.certificate.url;
    struct fc_test_batch heartbeat = {.heartbeat = true};
    publish_with_provider(0, &acme);
    assert_true(needs_batch());
    assert_ok(fc_test_add(&node, &bolt.certificate_record));
    assert_ok(fc_test_publish(&node, &bolt, &heartbeat, NULL));
    assert_false(needs_batch());
    renew_with_url(first_url);
    assert_false(needs_batch());
    renew_with_url(fc_span_str("https://elsewhere.example"));
    assert_true(needs_batch());
    renew_with_url(first_url);
    assert_true(needs_batch());
    fc_test_batch_finish(&heartbeat);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(subjects_are_found_in_the_same_feed_only, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(only_a_changed_identity_needs_a_batch, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
