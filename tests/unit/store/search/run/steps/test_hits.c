/* What a result tells of each hit: its name in the reader's language, what decides, and where the
 * provider speaks for itself. */
#include "tests/support/search_world.h"

#include <string.h>

#include "store/model/description/document.h"
#include "store/search/run/query.h"

static const char offer[] =
    "{\"id\":\"https://x.example/offer\",\"type\":\"gx:ServiceOffering\","
    "\"name\":[{\"@value\":\"Krankenhausdaten\",\"@language\":\"de\"},"
    "{\"@value\":\"Hospital data\",\"@language\":\"en\"}],"
    "\"description\":[{\"@value\":\"<p>Betten &amp; Dienste</p>\",\"@language\":\"de\"},"
    "{\"@value\":\"Beds and shifts\",\"@language\":\"en\"}],"
    "\"providedBy\":{\"id\":\"https://x.example/who\"},\"license\":\"CC0-1.0\","
    "\"offers\":{\"price\":49.5,\"priceCurrency\":\"EUR\"},\"certifications\":\"ISO 27001\","
    "\"endpointURL\":\"https://x.example/api\",\"theme\":["
    "{\"id\":\"http://publications.europa.eu/resource/authority/data-theme/HEAL\"},"
    "\"Gesundheit\",{\"id\":\"https://x.example/themes/Nursing\"}]}";
static const char company[] = "{\"id\":\"https://x.example/who\",\"type\":\"gx:LegalPerson\","
                              "\"legalName\":\"Example GmbH\",\"countryCode\":\"Germany\"}";

static int setup(void **state)
{
    struct world *world = calloc(1, sizeof *world);
    if (!world)
        return -1;
    world_init(world, "hits", fc_test_backends[0]);
    fc_test_publish_one(&world->node, &world->acme, "https://x.example/offer", offer);
    fc_test_publish_one(&world->node, &world->acme, "https://x.example/who", company);
    *state = world;
    return 0;
}

static struct fc_query_result *search(struct world *world, const char *words, const char *language)
{
    struct fc_query query;
    struct fc_query_result *result;
    fc_query_init(&query);
    strcpy(strchr(language, ',') ? query.languages : query.language, language);
    assert_ok(fc_query_parse(&query, fc_span_str(words), nullptr));
    assert_ok(fc_query_run(world->node.replica, &query, &result));
    assert_int_equal(result->hit_count, 1);
    return result;
}

static void expect(const struct fc_query_text *text, const char *words, const char *language)
{
    assert_true(fc_span_eq(text->text, fc_span_str(words)));
    assert_string_equal(text->language, language);
}

static void names_are_in_the_readers_language(void **state)
{
    static const char *const cases[][4] = {
        {"de-AT", "Krankenhausdaten", "Betten & Dienste", "de"},
        {"en", "Hospital data", "Beds and shifts", "en"},
        {"fr", "Hospital data", "Beds and shifts", "en"},
        {"fr,de,en", "Krankenhausdaten", "Betten & Dienste", "de"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_query_result *result = search(*state, "kind:service", cases[i][0]);
        expect(&result->hits[0].name, cases[i][1], cases[i][3]);
        expect(&result->hits[0].snippet, cases[i][2], cases[i][3]);
        fc_query_result_destroy(result);
    }
    /* A text that was found goes before one that is only read more easily. */
    struct fc_query_result *result = search(*state, "shifts", "de");
    expect(&result->hits[0].snippet, "Beds and shifts", "en");
    fc_query_result_destroy(result);
}

static void what_decides_is_told(void **state)
{
    static const struct {
        int field;
        const char *text;
    } facts[] = {{FC_FACT_PRICE, "49.5"},          {FC_FACT_CURRENCY, "EUR"},
                 {FC_FACT_CERTIFIED, "ISO 27001"}, {FC_FIELD_LICENSE, "CC0-1.0"},
                 {FC_FIELD_THEMES, "Health"}, /* once, whatever it is called */
                 {FC_FIELD_THEMES, "Nursing"},     {FC_FIELD_ENDPOINT, "https://x.example/api"}};
    struct fc_query_result *result = search(*state, "kind:service", "");
    const struct fc_query_hit *hit = &result->hits[0];
    assert_int_equal(hit->fact_count, sizeof facts / sizeof facts[0]);
    for (uint32_t i = 0; i < hit->fact_count; i++) {
        assert_int_equal(hit->facts[i].field, facts[i].field);
        assert_string_equal(hit->facts[i].text, facts[i].text);
    }
    fc_query_result_destroy(result);
}

static void the_providers_own_entry_is_named(void **state)
{
    struct world *world = *state;
    struct fc_hash key = fc_key_hash(fc_span_str("https://x.example/who"));
    struct fc_query_result *result = search(world, "kind:service", "");
    const struct fc_query_hit *hit = &result->hits[0];
    assert_true(fc_span_eq(hit->provider, fc_span_str("Example GmbH")));
    assert_true(fc_span_eq(hit->country, fc_span_str("DE")));
    assert_true(fc_hash_eq(&hit->provider_key_hash, &key));
    assert_true(fc_hash_eq(&hit->provider_participant, &hit->participant));
    fc_query_result_destroy(result);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(names_are_in_the_readers_language, setup, world_teardown),
        cmocka_unit_test_setup_teardown(what_decides_is_told, setup, world_teardown),
        cmocka_unit_test_setup_teardown(the_providers_own_entry_is_named, setup, world_teardown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
