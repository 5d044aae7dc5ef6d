/* The index of CKAN's resource ids reads only entries with a distribution, and each only once. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include "node/http/interop/name_index.h"
#include "tests/support/replica.h"

#define assert_ok(expression) assert_int_equal((expression), FC_OK)

enum { SERVICES = 100 };

struct fixture {
    struct fc_test_federation federation;
    struct fc_test_party party;
    struct fc_test_node node;
    struct fc_name_index *index;
};

/* Counts the entries that are read, and names each by its key hash. */
static enum fc_err count_entry(void *ctx, struct fc_name_index *index, const struct fc_hash *,
                               const struct fc_entry *entry, struct fc_span)
{
    size_t *count = ctx;
    (*count)++;
    return fc_name_index_add(index, fc_get_be64(entry->key_hash.b), &entry->key_hash);
}

/* Returns how many entries were read. Each slice ends after one. */
static size_t update(struct fixture *f)
{
    size_t count = 0;
    enum fc_err err = FC_E_AGAIN;
    while (err == FC_E_AGAIN) {
        err = fc_name_index_update_marked(f->index, f->node.replica, FC_ACCESS_HAS_DISTRIBUTION, 0,
                                          count_entry, &count);
    }
    assert_ok(err);
    return count;
}

static void publish_dataset(struct fixture *f, const char *key, const char *file)
{
    char content[256];
    snprintf(content, sizeof content,
             "{\"@id\":\"%s\",\"@type\":\"dcat:Dataset\","
             "\"dcat:distribution\":{\"dcat:accessURL\":\"https://x.example/%s\"}}",
             key, file);
    fc_test_publish_one(&f->node, &f->party, key, content);
}

static void only_new_entries_with_a_distribution_are_read(void **)
{
    static struct fixture f;
    fc_test_federation_init(&f.federation, "names", 3);
    fc_test_node_init_index(&f.node, FC_TEST_MEMORY, &f.federation, "node");
    fc_test_party_init(&f.party, &f.federation, "acme");
    fc_test_admit(&f.node, &f.federation, &f.party);
    assert_ok(fc_name_index_create(&f.index));
    for (unsigned i = 0; i < SERVICES; i++) {
        char key[32], content[96];
        snprintf(key, sizeof key, "urn:service:%u", i);
        snprintf(content, sizeof content, "{\"@id\":\"%s\",\"@type\":\"gx:ServiceOffering\"}", key);
        fc_test_publish_one(&f.node, &f.party, key, content);
    }
    publish_dataset(&f, "urn:a", "a.csv");
    publish_dataset(&f, "urn:b", "b.csv");
    assert_int_equal(update(&f), 2);
    assert_int_equal(update(&f), 0);
    publish_dataset(&f, "urn:a", "a.json");
    assert_int_equal(update(&f), 1);

    const struct fc_hash key_hash = fc_key_hash(fc_span_str("urn:b"));
    struct fc_name_index_candidate found;
    uint32_t cursor = 0;
    assert_true(fc_name_index_next(f.index, fc_get_be64(key_hash.b), &cursor, &found));
    assert_int_equal(found.key_prefix, fc_get_be64(key_hash.b));

    fc_name_index_destroy(f.index);
    fc_test_party_finish(&f.party);
    fc_test_node_finish(&f.node);
    fc_test_federation_finish(&f.federation);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_new_entries_with_a_distribution_are_read),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
