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
#include "store/derived/offers/run.h"
#include "store/model/description/document.h"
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
    struct fc_offer_extras extras = {};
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
    assert_ok(fc_test_publish(&node, &bolt, &heartbeat, nullptr));
    assert_false(needs_batch());
    renew_with_url(first_url);
    assert_false(needs_batch());
    renew_with_url(fc_span_str("https://elsewhere.example"));
    assert_true(needs_batch());
    renew_with_url(first_url);
    assert_true(needs_batch());
    fc_test_batch_finish(&heartbeat);
}

/* -- links that lead nowhere at first ---------------------------------------------------------- */

static void merge_index(void)
{
    bool more = true;
    while (more) {
        assert_ok(fc_replica_begin(node.replica));
        assert_ok(fc_replica_tidy(node.replica, 1000, &more));
        assert_ok(fc_replica_commit(node.replica));
    }
}

/* Publishes and merges offers, each of which links a provider of its own that has no entry. */
static void publish_unresolved(unsigned first, unsigned count)
{
    struct {
        char key[32], text[TEXT_BYTES];
    } *offers = test_calloc(count, sizeof *offers);
    struct fc_test_batch batch = {};
    for (unsigned i = 0; i < count; i++) {
        (void)snprintf(offers[i].key, sizeof offers[i].key, "urn:offer:%u", first + i);
        (void)snprintf(offers[i].text, sizeof offers[i].text,
                       "{" CONTEXT ",\"id\":\"%s\",\"type\":\"VerifiableCredential\","
                       "\"credentialSubject\":{\"id\":\"%s#cs\",\"type\":\"gx:ServiceOffering\","
                       "\"gx:name\":\"Storage\",\"gx:providedBy\":{\"id\":\"urn:company:%u#cs\"}}}",
                       offers[i].key, offers[i].key, first + i);
        fc_test_batch_put(&batch, offers[i].key, offers[i].text);
    }
    assert_ok(fc_test_publish(&node, &acme, &batch, nullptr));
    fc_test_batch_finish(&batch);
    test_free(offers);
}

/* A link finds an entry by its subject, by its key, or by its key without the link's fragment. */
enum target { BY_SUBJECT, BY_KEY, BY_KEY_WITHOUT_FRAGMENT, TARGETS };

static void publish_provider(unsigned number, enum target target)
{
    char key[32], text[TEXT_BYTES];
    (void)snprintf(key, sizeof key, "urn:%s:%u%s", target == BY_SUBJECT ? "credential" : "company",
                   number, target == BY_KEY ? "#cs" : "");
    /* Only in the first case is the company the entry's subject. */
    if (target == BY_KEY_WITHOUT_FRAGMENT)
        (void)snprintf(text, sizeof text,
                       "{" CONTEXT
                       ",\"id\":\"%s\",\"type\":\"gx:LegalPerson\",\"gx:name\":\"Acme\","
                       "\"gx:subOrganisationOf\":{\"id\":\"%s#cs\",\"gx:name\":\"Acme Group\"}}",
                       key, key);
    else if (target == BY_KEY)
        (void)snprintf(
            text, sizeof text,
            "{" CONTEXT ",\"id\":\"%s\",\"type\":\"gx:LegalPerson\",\"gx:name\":\"Acme\"}", key);
    else
        (void)snprintf(
            text, sizeof text,
            "{" CONTEXT ",\"id\":\"%s\",\"type\":\"VerifiableCredential\",\"credentialSubject\":{"
            "\"id\":\"urn:company:%u#cs\",\"type\":\"gx:LegalPerson\",\"gx:name\":\"Acme\"}}",
            key, number);
    fc_test_publish_one(&node, &acme, key, text);
}

/* As a node does, this keeps its batch, and with it the filters of the watch lists. */
static void run_batches(struct fc_offer_batch *batch)
{
    do {
        assert_ok(fc_offer_batch_compute(batch, node.replica, &fc_issuer_checks, nullptr, nullptr));
        assert_ok(fc_offer_batch_store(batch, node.replica));
    } while (batch->more);
}

static void a_link_resolves_whichever_entry_comes_first(void **state)
{
    (void)state;
    enum { MANY = 2500 }; /* three sections of watch lists */
    struct fc_offer_batch batch = {};
    for (enum target target = 0; target < TARGETS; target++)
        publish_provider(target, target);
    publish_unresolved(0, MANY);
    merge_index();
    run_batches(&batch);
    for (unsigned i = 0; i < MANY; i++)
        assert_int_equal(is_assembled(i), i < TARGETS);

    for (unsigned i = TARGETS; i < MANY; i += 100) {
        publish_provider(i, i % TARGETS);
        run_batches(&batch);
        assert_true(is_assembled(i));
        assert_false(is_assembled(i + 1));
    }
    fc_offer_batch_finish(&batch);
}

static void filters_follow_new_watch_lists(void **state)
{
    (void)state;
    struct fc_offer_batch batch = {};
    publish_unresolved(0, 10);
    run_batches(&batch);
    for (unsigned i = 10; i < 20; i++) {
        publish_provider(1000 + i, BY_KEY); /* nobody links it, but it has the filter made */
        run_batches(&batch);
        publish_unresolved(i, 1);
        if (i % 2)
            run_batches(&batch);
        else /* with a batch of its own, of which the filters know nothing */
            assert_ok(fc_offers_catch_up(node.replica, &fc_issuer_checks));
        publish_provider(i, BY_KEY);
        run_batches(&batch);
        assert_true(is_assembled(i));
    }
    fc_offer_batch_finish(&batch);
}

static void compute_watch_list(struct fc_buf *out)
{
    struct fc_offer_batch batch = {};
    assert_ok(fc_offer_batch_compute(&batch, node.replica, &fc_issuer_checks, nullptr, nullptr));
    assert_int_equal(batch.count, 1);
    fc_buf_append(out, batch.jobs[0].watched.data, batch.jobs[0].watched.len);
    fc_offer_batch_finish(&batch);
}

/* An offer that is not merged has no link columns yet, so its job parses it. Then its document is
 * removed, and only the shortcut can come to the same list. */
static void the_shortcut_watches_the_same_names_without_reading(void **state)
{
    (void)state;
    struct fc_buf parsed = {}, shortcut = {};
    publish_unresolved(0, 1);
    compute_watch_list(&parsed);
    merge_index();
    assert_ok(fc_replica_begin(node.replica));
    assert_ok(fc_kv_clear(node.replica->txn, FC_TABLE_CONTENT));
    assert_ok(fc_replica_commit(node.replica));
    compute_watch_list(&shortcut);
    assert_int_equal(shortcut.len, parsed.len);
    assert_memory_equal(shortcut.data, parsed.data, parsed.len);
    fc_buf_finish(&parsed);
    fc_buf_finish(&shortcut);
}

/* -- a size and its service -------------------------------------------------------------------- */

#define SERVICE(id, members)                                                                       \
    "{\"@context\":{\"@vocab\":\"https://schema.org/\"},\"@id\":\"" id                             \
    "\",\"@type\":\"Service\"," members "}"
#define SIZE(name)                                                                                 \
    SERVICE("urn:size", "\"name\":\"" name "\",\"isVariantOf\":{\"@id\":\"urn:service\"}")

/* What readers are told of the size's service. */
static enum fc_service_status shown_status(void)
{
    const struct fc_hash key_hash = fc_key_hash(fc_span_str("urn:size"));
    struct fc_offer_extras extras = {};
    struct fc_document size;
    assert_ok(fc_offer_extras_get(node.replica, &acme.id, &key_hash, &extras));
    const struct fc_document_extras view = fc_offer_extras_view(&extras);
    assert_ok(fc_document_describe_with(fc_span_str(SIZE("Small")), &view, &size));
    const enum fc_service_status status = size.about.service_status;
    fc_document_finish(&size);
    fc_offer_extras_finish(&extras);
    return status;
}

static void a_missing_service_is_found_without_indexing_again(void **state)
{
    (void)state;
    struct fc_offer_mark before, after;
    fc_test_publish_one(&node, &acme, "urn:size", SIZE("Small"));
    assert_true(fc_offer_mark(node.replica, &before));
    assert_true(needs_batch());
    assert_true(fc_offer_mark(node.replica, &after));
    assert_int_equal(after.documents, before.documents);
    assert_int_equal(shown_status(), FC_SERVICE_MISSING);
}

static void an_edit_does_not_make_a_service_look_missing(void **state)
{
    (void)state;
    fc_test_publish_one(&node, &acme, "urn:service", SERVICE("urn:service", "\"name\":\"Old\""));
    fc_test_publish_one(&node, &acme, "urn:size", SIZE("Tiny"));
    assert_true(needs_batch());
    fc_test_publish_one(&node, &acme, "urn:service", SERVICE("urn:service", "\"name\":\"New\""));
    assert_int_equal(shown_status(), FC_SERVICE_ACTIVE);
    assert_true(needs_batch());
    fc_test_publish_one(&node, &acme, "urn:size", SIZE("Small"));
    assert_int_equal(shown_status(), FC_SERVICE_ACTIVE);
    assert_true(needs_batch());
    assert_int_equal(shown_status(), FC_SERVICE_ACTIVE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(subjects_are_found_in_the_same_feed_only, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(only_a_changed_identity_needs_a_batch, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_link_resolves_whichever_entry_comes_first, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(filters_follow_new_watch_lists, set_up, tear_down),
        cmocka_unit_test_setup_teardown(the_shortcut_watches_the_same_names_without_reading, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(a_missing_service_is_found_without_indexing_again, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(an_edit_does_not_make_a_service_look_missing, set_up,
                                        tear_down),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
