/* Labels and themes as documents write them, although searches count them folded. */
#include "tests/support/replica_case.h"

#include <stdio.h>
#include <string.h>

#include "store/search/run/query.h"

struct world {
    struct fc_test_federation fed;
    struct fc_test_party acme;
    struct fc_test_node node;
};

static void put(struct world *world, const char *key, const char *label, const char *theme)
{
    char content[512];
    snprintf(content, sizeof content,
             "{\"@id\": \"%s\", \"@type\": \"http://www.w3.org/ns/dcat#Dataset\", "
             "\"http://purl.org/dc/terms/title\": \"A\", "
             "\"https://schema.org/hasCertification\": {\"https://schema.org/name\": \"%s\"}, "
             "\"http://www.w3.org/ns/dcat#theme\": \"%s\"}",
             key, label, theme);
    fc_test_publish_one(&world->node, &world->acme, key, content);
}

/* The one value of a facet, as people read it. */
static void assert_named(struct world *world, enum fc_facet facet, const char *value,
                         const char *name)
{
    struct fc_query query;
    struct fc_query_result *result;
    fc_query_init(&query);
    query.facets = 1u << facet;
    for (int again = 0; again < 2; again++) { /* kept from the first time */
        assert_int_equal(fc_query_run(world->node.replica, &query, &result), FC_OK);
        assert_int_equal(result->facets[0].value_count, 1);
        const struct fc_query_value *found = &result->facets[0].values[0];
        assert_true(fc_span_eq(found->value, fc_span_str(value)));
        assert_int_equal(found->name.len, strlen(name));
        assert_memory_equal(found->name.data, name, found->name.len);
        fc_query_result_destroy(result);
    }
}

static void test_commonest(void **state)
{
    struct world world;
    fc_test_federation_init(&world.fed, "spelling", 3);
    fc_test_party_init(&world.acme, &world.fed, "acme");
    fc_test_node_init_index(&world.node, *(enum fc_test_backend *)*state, &world.fed, "node");
    fc_test_admit(&world.node, &world.fed, &world.acme);
    put(&world, "https://a.example/1", "ISO/IEC 27001", "Smart Living");
    put(&world, "https://a.example/2", "ISO/IEC 27001", "Smart Living");
    put(&world, "https://a.example/3", "Iso/iec 27001", "smart living");
    assert_named(&world, FC_FACET_LABEL, "iso/iec 27001", "ISO/IEC 27001");
    assert_named(&world, FC_FACET_THEME, "smart living", "Smart Living");
    assert_named(&world, FC_FACET_KIND, "dataset", "dataset");
    fc_test_node_finish(&world.node);
    fc_test_party_finish(&world.acme);
    fc_test_federation_finish(&world.fed);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_prestate(test_commonest, &fc_test_backends[1])};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
