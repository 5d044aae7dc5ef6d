/* One dataset that several catalogues hold: one hit, and nobody hides another's. */
#include "tests/support/replica_case.h"

#include <stdio.h>
#include <string.h>

#include "store/search/run/query.h"

#define CITY "https://city.example/"

struct world {
    struct fc_test_federation fed;
    struct fc_test_party city, portal, rival; /* the rival was here first, the city last */
    struct fc_test_node node;
};

static void enter(struct world *world, struct fc_test_party *party, const char *name,
                  const char *url, uint64_t since_ms)
{
    fc_test_party_init(party, &world->fed, name);
    party->certificate.url = fc_span_str(url);
    party->certificate.not_before_ms = since_ms;
    fc_test_certify(party, &world->fed);
    fc_test_admit(&world->node, &world->fed, party);
}

static int setup(void **state)
{
    struct world *world = calloc(1, sizeof *world);
    if (!world)
        return -1;
    fc_test_federation_init(&world->fed, "together", 3);
    fc_test_node_init_index(&world->node, fc_test_backends[0], &world->fed, "n");
    enter(world, &world->city, "city", CITY, 300);
    enter(world, &world->portal, "portal", "https://portal.example/", 200);
    enter(world, &world->rival, "rival", "did:web:rival.example", 100);
    *state = world;
    return 0;
}

static int teardown(void **state)
{
    struct world *world = *state;
    fc_test_node_finish(&world->node);
    fc_test_party_finish(&world->city);
    fc_test_party_finish(&world->portal);
    fc_test_party_finish(&world->rival);
    fc_test_federation_finish(&world->fed);
    free(world);
    return 0;
}

static void put(struct world *world, const struct fc_test_party *party, const char *key,
                const char *title, const char *more)
{
    char content[1024];
    snprintf(content, sizeof content,
             "{\"@context\":{\"dcat\":\"http://www.w3.org/ns/dcat#\",\"dct\":\"http://purl.org/dc/"
             "terms/\"},\"@id\":\"%s\",\"@type\":\"dcat:Dataset\",\"dct:title\":\"%s\"%s}",
             key, title, more);
    fc_test_publish_one(&world->node, party, key, content);
}
#define KNOWN_AS(identifier, publisher)                                                            \
    ",\"dct:identifier\":\"" identifier "\",\"dct:publisher\":{\"@id\":\"" publisher "\"}"
#define MADE_OF(key) ",\"dct:source\":{\"@id\":\"" key "\"}"

/* The hits of a search as their keys, each with how many others it names. */
static void expect(struct world *world, const char *words, const char *member, bool together,
                   unsigned total, const char *hits)
{
    struct fc_query query;
    struct fc_query_result *result;
    char text[512] = "";
    size_t len = 0;
    fc_query_init(&query);
    query.together = together;
    query.sort = FC_QUERY_OLDEST;
    assert_ok(fc_query_parse(&query, fc_span_str(words), nullptr));
    if (member) {
        assert_ok(fc_query_clause(&query, false));
        assert_ok(fc_query_term(&query, FC_QUERY_PARTICIPANT, FC_QUERY_WORD, fc_span_str(member)));
    }
    assert_ok(fc_query_run(world->node.replica, &query, &result));
    for (uint32_t i = 0; i < result->hit_count; i++)
        len +=
            (size_t)snprintf(text + len, sizeof text - len, "%s%.*s +%u", i ? ", " : "",
                             (int)result->hits[i].key.len, (const char *)result->hits[i].key.data,
                             (unsigned)result->hits[i].other_count);
    assert_int_equal(result->total, total);
    assert_string_equal(text, hits);
    fc_query_result_destroy(result);
}

static void the_publisher_is_shown(void **state)
{
    struct world *world = *state;
    put(world, &world->portal, "https://portal.example/1", "Trees", KNOWN_AS("T1", CITY));
    put(world, &world->city, CITY "trees", "Trees", KNOWN_AS("T1", CITY));
    put(world, &world->city, CITY "trees/old", "Trees", KNOWN_AS("T0", CITY));
    expect(world, "trees", nullptr, false, 3,
           "https://portal.example/1 +0, " CITY "trees +0, " CITY "trees/old +0");
    expect(world, "trees", nullptr, true, 3, CITY "trees +1, " CITY "trees/old +0");
    /* Each is found where it is asked for. */
    expect(world, "trees", "portal", true, 1, "https://portal.example/1 +1");
}

/* What an entry says of its own participant does not bring it forward. */
static void nobody_gets_before_another(void **state)
{
    struct world *world = *state;
    put(world, &world->city, CITY "trees", "Trees", KNOWN_AS("T1", CITY));
    put(world, &world->rival, "https://rival.example/1", "Trees", KNOWN_AS("T1", CITY));
    expect(world, "trees", nullptr, true, 2, CITY "trees +1");
    put(world, &world->rival, "https://rival.example/1", "Trees",
        KNOWN_AS("T1", "did:web:rival.example") MADE_OF(CITY "trees"));
    expect(world, "trees", nullptr, true, 2, CITY "trees +1");
    put(world, &world->rival, CITY "trees", "Trees", KNOWN_AS("T1", "did:web:rival.example"));
    expect(world, "trees", nullptr, true, 3, CITY "trees +2");
    expect(world, "trees", "city", true, 1, CITY "trees +2");
}

static void who_was_here_first_is_shown_of_equals(void **state)
{
    struct world *world = *state;
    put(world, &world->portal, "https://portal.example/1", "Lakes",
        KNOWN_AS("L1", "https://office.example/"));
    put(world, &world->rival, "https://rival.example/1", "Lakes",
        KNOWN_AS("L1", "https://office.example/"));
    expect(world, "lakes", nullptr, true, 2, "https://rival.example/1 +1");
}

/* Through a third that both belong to; under another name it is something else. */
static void copies_of_copies_belong_together(void **state)
{
    struct world *world = *state;
    put(world, &world->city, CITY "trees", "Trees", "");
    put(world, &world->portal, "https://portal.example/1", "Trees", MADE_OF(CITY "trees"));
    put(world, &world->rival, "https://rival.example/1", "Trees",
        MADE_OF("https://portal.example/1"));
    put(world, &world->rival, "https://rival.example/2", "Trees by street", MADE_OF(CITY "trees"));
    /* The city and the portal are both named: the portal was here before. */
    expect(world, "trees", nullptr, true, 4,
           "https://portal.example/1 +2, https://rival.example/2 +0");
}

/* In any order, on pages of any size, it comes once. */
static void pages_have_it_once(void **state)
{
    struct world *world = *state;
    put(world, &world->city, CITY "trees", "Trees", KNOWN_AS("T1", CITY));
    put(world, &world->city, CITY "lakes", "Lakes and trees", KNOWN_AS("L1", CITY));
    put(world, &world->portal, "https://portal.example/1", "Trees", KNOWN_AS("T1", CITY));
    put(world, &world->rival, "https://rival.example/1", "Trees", KNOWN_AS("T1", CITY));
    for (int sort = FC_QUERY_BEST; sort <= FC_QUERY_NAME_DOWN; sort++) {
        char cursor[FC_QUERY_CURSOR_BYTES_MAX];
        unsigned pages = 0, trees = 0, lakes = 0;
        struct fc_query query;
        fc_query_init(&query);
        query.together = true;
        query.limit = 1;
        query.sort = (enum fc_query_sort)sort;
        assert_ok(fc_query_parse(&query, fc_span_str("trees"), nullptr));
        do {
            struct fc_query_result *result;
            assert_ok(fc_query_run(world->node.replica, &query, &result));
            for (uint32_t i = 0; i < result->hit_count; i++) {
                trees += fc_span_eq(result->hits[i].key, fc_span_str(CITY "trees"));
                lakes += fc_span_eq(result->hits[i].key, fc_span_str(CITY "lakes"));
            }
            memcpy(cursor, result->next.data ? (const char *)result->next.data : "",
                   result->next.len);
            query.cursor = fc_span(cursor, result->next.len);
            fc_query_result_destroy(result);
        } while (query.cursor.len > 0 && ++pages < 8);
        assert_int_equal(trees, 1);
        assert_int_equal(lakes, 1);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(the_publisher_is_shown, setup, teardown),
        cmocka_unit_test_setup_teardown(nobody_gets_before_another, setup, teardown),
        cmocka_unit_test_setup_teardown(who_was_here_first_is_shown_of_equals, setup, teardown),
        cmocka_unit_test_setup_teardown(pages_have_it_once, setup, teardown),
        cmocka_unit_test_setup_teardown(copies_of_copies_belong_together, setup, teardown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
