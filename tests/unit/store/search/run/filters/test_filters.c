/* Filters on the description, before and after the index merges its pending rows. */
#include "tests/support/search_world.h"

#include <stdio.h>
#include <string.h>

#include "store/index/postings/checksum.h"
#include "store/search/run/query.h"

#define CC        "https://creativecommons.org/"
#define LINK(iri) "{\"@id\":\"" iri "\"}"
#define FILE_OF(format, license)                                                                   \
    "{\"@type\":\"dcat:Distribution\",\"dct:format\":\"" format                                    \
    "\",\"dct:license\":" LINK(license) "}"
#define PERIOD(start, end) "{\"dcat:startDate\":\"" start "\",\"dcat:endDate\":\"" end "\"}"
#define BOX(w, s, e, n)                                                                            \
    "{\"dcat:bbox\":\"{\\\"type\\\":\\\"Polygon\\\",\\\"bbox\\\":[" w "," s "," e "," n "]}\"}"
#define PRICE(amount, currency)                                                                    \
    "\"schema:offers\":{\"@type\":\"schema:Offer\",\"schema:price\":\"" amount                     \
    "\",\"schema:priceCurrency\":\"" currency "\"}"

static int setup(void **state)
{
    struct world *world = calloc(1, sizeof *world);
    if (!world)
        return -1;
    world_init(world, "filters", fc_test_backends[0]);
    *state = world;
    return 0;
}

static void put(struct world *world, const char *name, const char *members)
{
    static char content[65536];
    char key[64];
    snprintf(key, sizeof key, "urn:x:%s", name);
    snprintf(content, sizeof content,
             "{\"@context\":{\"dcat\":\"http://www.w3.org/ns/dcat#\",\"dct\":\"http://purl.org/dc/"
             "terms/\",\"schema\":\"https://schema.org/\",\"skos\":\"http://www.w3.org/2004/02/"
             "skos/core#\",\"dcatap\":\"http://data.europa.eu/r5r/\"},\"@id\":\"%s\",\"@type\":"
             "\"dcat:Dataset\",\"dct:title\":\"%s\",%s}",
             key, name, members);
    fc_test_publish_one(&world->node, &world->acme, key, content);
}

static struct fc_query_result *ask(struct world *world, const char *text, uint32_t limit,
                                   struct fc_span cursor)
{
    struct fc_query query;
    struct fc_query_fault fault;
    struct fc_query_result *result;
    fc_query_init(&query);
    query.sort = FC_QUERY_OLDEST;
    query.limit = limit;
    query.cursor = cursor;
    query.snippets = false;
    query.facets = FC_FACETS_ALL;
    query.facet_values = FC_QUERY_FACET_VALUES_MAX;
    assert_ok(fc_query_parse(&query, fc_span_str(text), &fault));
    if (fault.text[0] && fault.note != FC_QUERY_NOTE_CURRENCY)
        fail_msg("%s: %s", text, fault.text);
    assert_ok(fc_query_run(world->node.replica, &query, &result));
    return result;
}

static void assert_sound(struct world *world)
{
    struct fc_index_sums actual, expected;
    assert_ok(fc_index_sum_actual(world->node.replica, &actual));
    assert_ok(fc_index_sum_expected(world->node.replica, &expected));
    assert_memory_equal(&actual, &expected, sizeof actual);
}

/* `cases`: pairs of a query and the names, one letter each, that it finds; then NULL. */
static void check(struct world *world, const char *const cases[])
{
    for (unsigned round = 0; round < 2; round++, world_merge(world)) {
        for (size_t i = 0; cases[i]; i += 2) {
            char found[32] = "";
            struct fc_query_result *result = ask(world, cases[i], 20, (struct fc_span){});
            for (uint32_t k = 0; k < result->hit_count; k++)
                found[k] = (char)result->hits[k].key.data[result->hits[k].key.len - 1];
            fc_query_result_destroy(result);
            if (strcmp(found, cases[i + 1]) != 0)
                fail_msg("%s finds \"%s\", not \"%s\"", cases[i], found, cases[i + 1]);
        }
        assert_sound(world);
    }
}

static void licences_and_formats(void **state)
{
    struct world *world = *state;
    put(world, "a", "\"dcat:distribution\":" FILE_OF("text/csv", CC "licenses/by/4.0/"));
    put(world, "b",
        "\"dcat:distribution\":[" FILE_OF("CSV", CC "publicdomain/zero/1.0/") "," FILE_OF(
            "pdf", CC "licenses/by-nc/4.0/") "]");
    put(world, "c", "\"dcat:distribution\":" FILE_OF("Zork", "https://c.example/terms/"));
    put(world, "d",
        "\"dct:license\":" LINK(CC
                                "licenses/by/3.0/") ",\"dct:accessRights\":\"restricted\","
                                                    "\"dcatap:hvdCategory\":" LINK(
                                                        "http://data.europa.eu/bna/"
                                                        "c_c3de25e4") ",\"dcatap:"
                                                                      "applicableLegislation"
                                                                      "\":" LINK("http://"
                                                                                 "data.europa.eu/"
                                                                                 "eli/reg_impl/"
                                                                                 "2023/138/oj"));
    put(world, "e", "\"dct:description\":\"CC-BY and CSV\",\"dct:language\":[\"es\",\"ca\"]");
    check(world, (const char *const[]){"license:cc-by",
                                       "ad",
                                       "licence:CC-BY-4.0",
                                       "a",
                                       "Lizenz:\"CC BY 4.0\"",
                                       "a",
                                       "license:https://creativecommons.org/licenses/by-nc/4.0/",
                                       "b",
                                       "license:http://c.example/terms",
                                       "c",
                                       "license:open",
                                       "ad",
                                       "open:partly",
                                       "b",
                                       "open:no",
                                       "c",
                                       "-open:yes",
                                       "bce",
                                       "format:csv",
                                       "ab",
                                       "format:application/pdf,zork",
                                       "bc",
                                       "access:restricted",
                                       "d",
                                       "hvd:geospatial",
                                       "d",
                                       "hvd:addresses",
                                       "d",
                                       "hvd:mobility",
                                       "",
                                       "legislation:2023/138",
                                       "d",
                                       "language:es language:Catalan",
                                       "e",
                                       nullptr});
    struct fc_query_result *result = ask(world, "format:csv format:pdf", 0, (struct fc_span){});
    const struct fc_query_facet *licenses = &result->facets[FC_FACET_LICENSE];
    assert_int_equal(licenses->value_count, 2);
    assert_true(fc_span_eq(licenses->values[0].value, fc_span_str("CC-BY-NC-4.0")));
    assert_true(fc_span_eq(licenses->values[0].name, fc_span_str("CC BY-NC 4.0")));
    fc_query_result_destroy(result);
}

static void dates(void **state)
{
    struct world *world = *state;
    put(world, "a", "\"dct:modified\":\"2020-01-01T00:30:00+02:00\",\"dct:issued\":\"1950\"");
    put(world, "b",
        "\"dct:modified\":\"2019-12-31T23:00:00Z\",\"dct:temporal\":[" PERIOD(
            "2010", "2012") "," PERIOD("1990", "1995-06") "]");
    put(world, "c", "\"dct:temporal\":{\"dcat:startDate\":\"2011-05-01\"}");
    put(world, "d", "\"dct:modified\":\"2024-02\"");
    check(world, (const char *const[]){"modified:>=2020",
                                       "ad",
                                       "modified:<2020",
                                       "b",
                                       "modified:2019,2024",
                                       "bd",
                                       "modified:..2020",
                                       "ab",
                                       "issued:1950",
                                       "a",
                                       "time:1995-06-30",
                                       "b",
                                       "time:1995-07..2009",
                                       "",
                                       "time:2000..2010",
                                       "b",
                                       "time:2012-12-31",
                                       "bc",
                                       "time:>2012",
                                       "c",
                                       "sort:modified",
                                       "dbac",
                                       "sort:-modified",
                                       "abdc",
                                       nullptr});
}

static void places(void **state)
{
    struct world *world = *state;
    put(world, "a",
        "\"dct:spatial\":[" LINK(
            "http://publications.europa.eu/resource/authority/country/ESP") "," BOX("-4", "40",
                                                                                    "-3",
                                                                                    "41") "]");
    put(world, "b",
        "\"dct:spatial\":{\"@id\":\"https://sws.geonames.org/3117732/"
        "\",\"skos:prefLabel\":[{\"@value\":\"Comunidad de "
        "Madrid\",\"@language\":\"es\"},{\"@value\":\"Region Madrid\",\"@language\":\"de\"}]}");
    put(world, "c", "\"dct:spatial\":[\"Norway\"," BOX("170", "-20", "-170", "-10") "]");
    put(world, "d", "\"dct:spatial\":" LINK("http://data.europa.eu/nuts/code/DE21"));
    check(world, (const char *const[]){"place:Spanien",
                                       "ab",
                                       "place:es",
                                       "ab",
                                       "place:madrid",
                                       "b",
                                       "place:\"Region Madrid\"",
                                       "b",
                                       "place:http://sws.geonames.org/3117732",
                                       "b",
                                       "place:EU",
                                       "abd",
                                       "place:Norvège",
                                       "c",
                                       "place:DE21",
                                       "d",
                                       "place:DE22",
                                       "",
                                       "bbox:-3,41,0,45",
                                       "a",
                                       "bbox:-2.999,40,0,45",
                                       "",
                                       "bbox:-175,-15,-174,-14",
                                       "c",
                                       "bbox:171,-15,172,-14",
                                       "c",
                                       "bbox:0,-15,169,-14",
                                       "",
                                       "bbox:175,-90,-3.5,90",
                                       "ac",
                                       nullptr});
}

static void an_entry_matches_only_in_its_areas(void **state)
{
    static char islands[32768];
    struct world *world = *state;
    size_t len = (size_t)snprintf(islands, sizeof islands, "\"dct:spatial\":\"MULTIPOINT(");
    for (int i = 0; i < 1000; i++)
        len +=
            (size_t)snprintf(islands + len, sizeof islands - len, "%d %d,", i % 50 * 2, i / 50 * 2);
    (void)snprintf(islands + len - 1, sizeof islands - len, ")\"");
    put(world, "a",
        "\"dct:spatial\":[" BOX("-5", "42", "8", "51") "," BOX("55", "-22", "56", "-20") "," BOX(
            "177", "-15", "-176", "-13") "]");
    put(world, "b", islands);
    put(world, "c",
        "\"dct:spatial\":{\"dcat:bbox\":\"BOX(-60 60,-10 70)\","
        "\"http://www.w3.org/ns/locn#geometry\":\"MULTIPOINT(-60 60,-10 70)\"}");
    check(world, (const char *const[]){"bbox:2,48,3,49", "a", "bbox:55,-21,60,-10", "a",
                                       "bbox:-177,-14,-170,0", "a", "bbox:179,-14,-179,0", "a",
                                       "bbox:10.5,20.5,11.5,21.5", "", "bbox:97,37,99,39", "b",
                                       "bbox:-40,60,-30,70", "", "bbox:-11,69,0,71", "c",
                                       "bbox:-180,-90,180,90", "abc", nullptr});
}

static void prices(void **state)
{
    struct world *world = *state;
    put(world, "a", PRICE("9.90", "EUR"));
    put(world, "b", PRICE("50", "CHF"));
    put(world, "c", PRICE("0", "USD"));
    put(world, "d", PRICE("100", "EUR"));
    put(world, "e", "\"dct:description\":\"No price\"");
    check(world, (const char *const[]){"price:free", "c", "price:paid", "abd", "price:<100EUR",
                                       "ac", "price:<=100", "acd", "price:€9.9", "a",
                                       "price:1..60chf", "b", "price:>9.9EUR", "d", nullptr});
}

/* More values than fit a page's smallest scale, and long ones that differ only at their end. */
static void no_value_is_dropped(void **state)
{
    enum { THEMES = 600, ENTRIES = 120 };
    struct world *world = *state;
    static char members[16384];
    char query[256];
    size_t len = (size_t)snprintf(members, sizeof members, "\"dcat:theme\":[\"t0\"");
    for (unsigned i = 1; i < THEMES; i++)
        len += (size_t)snprintf(members + len, sizeof members - len, ",\"t%u\"", i);
    for (unsigned i = 0; i < ENTRIES; i++) {
        snprintf(members + len, sizeof members - len, ",\"%0150u\"]", i);
        snprintf(query, sizeof query, "n%u", i);
        put(world, query, members);
    }
    snprintf(query, sizeof query, "theme:t599 theme:t300 theme:%0150u", 7u);
    check(world, (const char *const[]){query, "7", nullptr});
    struct fc_query_result *result = ask(world, "", 0, (struct fc_span){});
    const struct fc_query_facet *themes = &result->facets[FC_FACET_THEME];
    assert_int_equal(themes->value_count + themes->others, THEMES + ENTRIES);
    assert_int_equal(themes->values[themes->value_count - 1].count, ENTRIES);
    fc_query_result_destroy(result);
}

static unsigned year_of(unsigned number) /* 0: undated */
{
    return number % 5 == 0 ? 0 : 2000 + number * 7 % 13;
}

/* Over several column pages, with ties, and with pending rows among the merged ones. */
static void pages_by_date_have_each_entry_once(void **state)
{
    enum { ENTRIES = 1100 };
    struct world *world = *state;
    char name[16], members[64];
    for (unsigned i = 0; i < ENTRIES; i++) {
        snprintf(name, sizeof name, "%04u", i);
        snprintf(members, sizeof members, "\"dct:%s\":\"%u\"", year_of(i) ? "modified" : "subject",
                 year_of(i));
        put(world, name, members);
    }
    for (unsigned up = 0; up < 2; up++) {
        struct fc_query_result *page = nullptr;
        unsigned count = 0, before = UINT32_MAX;
        do {
            struct fc_query_result *next = ask(world, up ? "sort:-modified" : "sort:modified", 37,
                                               page ? page->next : (struct fc_span){});
            fc_query_result_destroy(page);
            page = next;
            for (uint32_t i = 0; i < page->hit_count; i++, count++) {
                snprintf(name, sizeof name, "%.4s", (const char *)page->hits[i].key.data + 6);
                unsigned number = (unsigned)strtoul(name, nullptr, 10), year = year_of(number);
                unsigned place = (up && year ? 3000 - year : year) * ENTRIES + number;
                assert_true(place < before);
                before = place;
            }
        } while (page->next.len > 0);
        fc_query_result_destroy(page);
        assert_int_equal(count, ENTRIES);
    }
}

static void bad_values_are_reported(void **state)
{
    static const char *const bad[] = {
        "modified:soon",  "time:2022..2020", "issued:..",        "bbox:1,2,3",  "bbox:0,50,1,40",
        "bbox:0,0,181,1", "price:9,99",      "price:1EUR..2USD", "price:-5",    "price:cheap",
        "open:maybe",     "access:opne",     "hvd:cooking",      "sort:changed"};
    (void)state;
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        struct fc_query query;
        struct fc_query_fault fault;
        fc_query_init(&query);
        assert_ok(fc_query_parse(&query, fc_span_str(bad[i]), &fault));
        if (!strstr(fault.text, ": must be "))
            fail_msg("%s: \"%s\"", bad[i], fault.text);
    }
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, setup, world_teardown)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(licences_and_formats),
        TEST(dates),
        TEST(places),
        TEST(an_entry_matches_only_in_its_areas),
        TEST(prices),
        TEST(no_value_is_dropped),
        TEST(pages_by_date_have_each_entry_once),
        cmocka_unit_test(bad_values_are_reported),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
