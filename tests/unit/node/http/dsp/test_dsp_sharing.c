/* Policies that people give one identifier in all that they offer: each dataset has its own offer.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/http/dsp/scan.h"
#include "store/util/json/json.h"
#include "tests/support/replica.h"

#define POLICY "https://acme.example/policies/7"

static void assert_ok(enum fc_err err)
{
    assert_string_equal(fc_err_text(err), fc_err_text(FC_OK));
}

struct world {
    struct fc_test_federation fed;
    struct fc_test_party acme, other;
    struct fc_test_node node;
    struct fc_name_index *index;
};

static int setup(void **state)
{
    struct world *world = calloc(1, sizeof *world);
    assert_non_null(world);
    fc_test_federation_init(&world->fed, "sharing", 3);
    fc_test_party_init(&world->acme, &world->fed, "acme");
    fc_test_party_init(&world->other, &world->fed, "other");
    fc_test_node_init(&world->node, FC_TEST_MEMORY, &world->fed, "node");
    fc_test_admit(&world->node, &world->fed, &world->acme);
    fc_test_admit(&world->node, &world->fed, &world->other);
    assert_ok(fc_name_index_create(&world->index));
    *state = world;
    return 0;
}

static int teardown(void **state)
{
    struct world *world = *state;
    fc_name_index_destroy(world->index);
    fc_test_node_finish(&world->node);
    fc_test_party_finish(&world->acme);
    fc_test_party_finish(&world->other);
    fc_test_federation_finish(&world->fed);
    free(world);
    return 0;
}

/* A dataset with a policy in it, of that identifier. */
static void put(struct world *world, const struct fc_test_party *party, const char *key,
                const char *policy)
{
    char content[600];
    (void)snprintf(content, sizeof content,
                   "{\"@context\":\"http://www.w3.org/ns/odrl.jsonld\",\"@id\":\"%s\",\"@type\":"
                   "\"dcat:Dataset\",\"hasPolicy\":{\"@id\":\"%s\",\"permission\":{\"action\":"
                   "\"use\"}},\"dcat:distribution\":{\"dcat:accessURL\":\"https://x.example/\"}}",
                   key, policy);
    fc_test_publish_one(&world->node, party, key, content);
}

/* How its dataset calls the offer; until the next but three. */
static const char *offer_of(struct world *world, const char *key)
{
    static char ids[4][300];
    static unsigned next;
    struct fc_dsp_sharing sharing = {
        .index = world->index, .replica = world->node.replica, .until_us = UINT64_MAX};
    char lack[FC_WITHHELD_BYTES], *id = ids[next++ % 4];
    struct fc_buf text = {};
    struct fc_feed feed;
    struct fc_json_value *dataset = nullptr;
    enum fc_dsp_outcome outcome;
    assert_ok(
        fc_dsp_find(&sharing, fc_span_str(key), fc_span(nullptr, 0), &text, &feed, &outcome, lack));
    assert_ok(fc_json_parse(fc_buf_span(&text), &dataset, nullptr));
    const struct fc_json_value *offers = fc_json_get(dataset, "hasPolicy");
    assert_int_equal(fc_json_count(offers), 1);
    (void)snprintf(id, sizeof ids[0], "%s", fc_json_get_text(fc_json_at(offers, 0), "@id"));
    fc_json_free(dataset);
    fc_buf_finish(&text);
    return id;
}

static void an_offer_belongs_to_one_dataset(void **state)
{
    struct world *world = *state;
    put(world, &world->acme, "urn:x:a", POLICY);
    assert_string_equal(offer_of(world, "urn:x:a"), POLICY);
    put(world, &world->acme, "urn:x:b", POLICY);
    const char *a = offer_of(world, "urn:x:a"), *b = offer_of(world, "urn:x:b");
    assert_string_not_equal(a, b);
    /* it stays so, and says which policy it is */
    put(world, &world->other, "urn:x:c", POLICY);
    assert_string_equal(offer_of(world, "urn:x:a"), a);
    assert_memory_equal(a, "urn:fedcat:offer:", strlen("urn:fedcat:offer:"));
    assert_string_equal(a + strlen("urn:fedcat:offer:") + 32, ":" POLICY);
}

/* However the documents write it: with escapes, by a prefix. */
static void it_is_one_policy_however_it_is_written(void **state)
{
    struct world *world = *state;
    put(world, &world->acme, "urn:x:a", "https:\\/\\/acme.example\\/policies\\/7");
    put(world, &world->acme, "urn:x:b", "https:\\/\\/acme.example\\/policies\\/7");
    assert_string_not_equal(offer_of(world, "urn:x:a"), offer_of(world, "urn:x:b"));
    put(world, &world->acme, "urn:x:c", "http://www.w3.org/ns/odrl/2/open");
    put(world, &world->acme, "urn:x:d", "odrl:open");
    assert_non_null(strstr(offer_of(world, "urn:x:c"), ":http://www.w3.org/ns/odrl/2/open"));
    assert_non_null(strstr(offer_of(world, "urn:x:d"), ":http://www.w3.org/ns/odrl/2/open"));
}

static void it_is_the_datasets_again_when_others_go(void **state)
{
    struct world *world = *state;
    put(world, &world->acme, "urn:x:a", POLICY);
    put(world, &world->other, "urn:x:b", POLICY);
    assert_string_not_equal(offer_of(world, "urn:x:a"), POLICY);
    put(world, &world->other, "urn:x:b", "urn:x:policy");
    assert_string_equal(offer_of(world, "urn:x:a"), POLICY);
    assert_string_equal(offer_of(world, "urn:x:b"), "urn:x:policy");
}

/* Whoever publishes it, a key is one dataset. */
static void copies_have_one_offer(void **state)
{
    struct world *world = *state;
    put(world, &world->acme, "urn:x:a", POLICY);
    put(world, &world->other, "urn:x:a", POLICY);
    assert_string_equal(offer_of(world, "urn:x:a"), POLICY);
}

static void a_policy_named_after_its_dataset_is_its_own(void **state)
{
    struct world *world = *state;
    put(world, &world->acme, "https://acme.example/1", "https://acme.example/1/policy");
    put(world, &world->acme, "https://acme.example/2", "https://acme.example/1/policy");
    assert_string_equal(offer_of(world, "https://acme.example/1"), "https://acme.example/1/policy");
    assert_string_not_equal(offer_of(world, "https://acme.example/2"),
                            "https://acme.example/1/policy");
    /* what is further below may be another's */
    put(world, &world->acme, "https://acme.example", "https://acme.example/1/policy");
    assert_string_not_equal(offer_of(world, "https://acme.example"),
                            "https://acme.example/1/policy");
    assert_string_equal(offer_of(world, "https://acme.example/1"), "https://acme.example/1/policy");
}

/* Of "definition:asset:random" EDC reads the first two when somebody asks for the offer. */
static void offers_of_edc_can_be_negotiated_still(void **state)
{
    struct world *world = *state;
    static const char id[] = "Y2QtMQ==:cGVnZWw=:ZTM3NzYz";
    put(world, &world->acme, "urn:x:a", id);
    assert_string_equal(offer_of(world, "urn:x:a"), id);
    put(world, &world->acme, "urn:x:b", id);
    const char *a = offer_of(world, "urn:x:a"), *b = offer_of(world, "urn:x:b");
    assert_string_not_equal(a, b);
    assert_memory_equal(a, id, strlen("Y2QtMQ==:cGVnZWw=:"));
    assert_memory_equal(b, id, strlen("Y2QtMQ==:cGVnZWw=:"));
    /* of three parts, and none of EDC's */
    put(world, &world->acme, "urn:x:c", "urn:data:pegel");
    put(world, &world->acme, "urn:x:d", "urn:data:pegel");
    assert_non_null(strstr(offer_of(world, "urn:x:c"), ":urn:data:pegel"));
}

/* What a connector gave is kept, as it knows the offer by nothing else; who copied it gets another.
 */
static void offers_that_were_brought_in_keep_theirs(void **state)
{
    struct world *world = *state;
    static const char brought[] =
        "{\"@context\":{\"dcat\":\"http://www.w3.org/ns/dcat#\",\"odrl\":"
        "\"http://www.w3.org/ns/odrl/2/\"},\"@graph\":[{\"@id\":\"urn:x:a\",\"@type\":"
        "\"dcat:Dataset\",\"dcat:distribution\":{\"dcat:accessURL\":\"https://x.example/\"},"
        "\"odrl:hasPolicy\":{\"@id\":\"_:b2\"}},{\"@id\":\"_:b2\",\"@type\":\"odrl:Offer\","
        "\"odrl:permission\":{\"odrl:action\":{\"@id\":\"odrl:use\"}},\"odrl:uid\":\"offer 1\"}]}";
    fc_test_publish_one(&world->node, &world->acme, "urn:x:a", brought);
    put(world, &world->other, "urn:x:b", "offer 1");
    assert_string_equal(offer_of(world, "urn:x:a"), "offer 1");
    assert_non_null(strstr(offer_of(world, "urn:x:b"), ":offer%201"));
}

/* Who waits is told to come again until every entry was read, and gets nothing wrong meanwhile. */
static void a_page_waits_until_all_was_read(void **state)
{
    struct world *world = *state;
    char key[32];
    for (unsigned i = 0; i < 5; i++) {
        (void)snprintf(key, sizeof key, "urn:x:%u", i);
        put(world, &world->acme, key, POLICY);
    }
    struct fc_dsp_scan scan = {.limit = 10, .sharing = {.index = world->index, .waits = true}};
    unsigned slices = 0;
    for (; !scan.done; slices++) {
        assert_true(slices < 100);
        assert_ok(fc_dsp_scan_run(&scan, world->node.replica, 0));
    }
    assert_true(slices > 5);
    assert_int_equal(scan.count, 5);
    fc_buf_append(&scan.items, "", 1);
    assert_null(strstr((const char *)scan.items.data, "\"@id\":\"" POLICY "\""));
    fc_dsp_scan_finish(&scan);
}

int main(void)
{
#define WITH_WORLD(test) cmocka_unit_test_setup_teardown(test, setup, teardown)
    static const struct CMUnitTest tests[] = {
        WITH_WORLD(an_offer_belongs_to_one_dataset),
        WITH_WORLD(it_is_one_policy_however_it_is_written),
        WITH_WORLD(it_is_the_datasets_again_when_others_go),
        WITH_WORLD(copies_have_one_offer),
        WITH_WORLD(a_policy_named_after_its_dataset_is_its_own),
        WITH_WORLD(offers_of_edc_can_be_negotiated_still),
        WITH_WORLD(offers_that_were_brought_in_keep_theirs),
        WITH_WORLD(a_page_waits_until_all_was_read),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
