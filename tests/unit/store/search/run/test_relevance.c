/* What matches and what comes first, why it did, and the filters that words suggest. */
#include "tests/support/search_world.h"

#include <stdio.h>
#include <string.h>

#include "store/search/run/query.h"

static void publish(struct world *world, const char *key, const char *language, const char *name,
                    const char *more)
{
    static char content[400 * 1024];
    (void)snprintf(content, sizeof content,
                   "{\"type\":\"ServiceOffering\",\"language\":\"%s\",\"name\":\"%s\"%s%s}",
                   language, name, more[0] ? "," : "", more);
    fc_test_publish_one(&world->node, &world->acme, key, content);
}

static struct fc_query_result *search(struct world *world, const char *text)
{
    struct fc_query query;
    struct fc_query_result *result;
    fc_query_init(&query);
    assert_ok(fc_query_parse(&query, fc_span_str(text), nullptr));
    assert_ok(fc_query_run(world->node.replica, &query, &result));
    return result;
}

static void append(struct fc_buf *out, const char *before, struct fc_span text)
{
    fc_buf_append(out, before, strlen(before));
    fc_buf_append(out, text.data, text.len);
}

/* The hits in order, as "KEY FIELD:WORD/VIA...;" with "~" before partial ones; then the filters. */
static void expect(struct world *world, const char *text, const char *wanted)
{
    struct fc_query_result *result = search(world, text);
    struct fc_buf out = {};
    for (uint32_t i = 0; i < result->hit_count; i++) {
        const struct fc_query_hit *hit = &result->hits[i];
        append(&out, hit->partial ? "~" : "", hit->key);
        for (uint32_t k = 0; k < hit->reason_count; k++) {
            append(&out, " ", hit->reasons[k].field);
            append(&out, ":", hit->reasons[k].word);
            append(&out, "/", fc_span_str(fc_query_via_name(hit->reasons[k].via)));
        }
        fc_buf_append(&out, ";", 1);
    }
    for (uint32_t i = 0; i < result->filter_count; i++) {
        append(&out, " ", fc_span_str(fc_query_field_name(result->filters[i].field)));
        append(&out, "=", result->filters[i].value);
    }
    fc_buf_append(&out, "", 1);
    assert_string_equal((const char *)out.data, wanted);
    fc_buf_finish(&out);
    fc_query_result_destroy(result);
}

static void expansion_makes_no_false_matches(void **state)
{
    struct world *world = *state;
    publish(world, "x:1", "en", "Waiting times in A&E", "");
    publish(world, "x:2", "en", "A rack and an e-bike", "");
    publish(world, "x:3", "en", "Inventions", "");
    publish(world, "x:4", "en", "Invented names", "");
    publish(world, "x:5", "it", "Incidenti stradali", "");
    publish(world, "x:6", "it", "Cantieri stradali senza gravi incidenti", "");
    publish(world, "x:7", "it", "Divorzi", "");
    publish(world, "x:8", "it", "Matrimoni", "");
    for (int merged = 0; merged < 2; merged++) {
        expect(world, "Notaufnahme", "x:1 name:A&E/synonym;");
        expect(world, "patenty", "x:3 name:Inventions/narrower;");
        expect(world, "Scheidung", "x:7 name:Divorzi/synonym;");
        expect(world, "matrimonios", "x:8 name:Matrimoni/synonym;");
        struct fc_query_result *result = search(world, "traffic accidents");
        assert_true(fc_span_eq(result->hits[0].key, fc_span_str("x:5")));
        fc_query_result_destroy(result);
        world_merge(world);
    }
}

static void titles_and_their_parts_come_first(void **state)
{
    struct world *world = *state;
    char text[1024];
    publish(world, "x:1", "nl", "gis/brandweerxyzzy", "");
    publish(world, "x:2", "nl", "Wijken", "\"provider\":{\"name\":\"Brandweer\"}");
    publish(world, "x:3", "en", "zebraCount2020", "");
    publish(world, "x:4", "en", "Short", "\"description\":\"A zebra\"");
    (void)snprintf(text, sizeof text, "\"description\":\"%0300d %0300d zebra\"", 1, 2);
    publish(world, "x:5", "en", "Long", text);
    publish(world, "x:6", "nl", "xyzzyziekenhuis", "");
    expect(world, "brandweer", "x:1 name:brandweerxyzzy/part;x:2 provider:Brandweer/word;");
    expect(world, "Krankenhaus", "x:6 name:xyzzyziekenhuis/synonym;");
    expect(world, "zebra",
           "x:3 name:zebraCount2020/part;x:4 description:zebra/word;x:5 description:zebra/word;");
}

/* Asserts that the entry is the only full hit. */
static void expect_alone(struct world *world, const char *text, const char *key)
{
    struct fc_query_result *result = search(world, text);
    assert_true(result->hit_count > 0);
    assert_true(fc_span_eq(result->hits[0].key, fc_span_str(key)));
    for (uint32_t i = 0; i < result->hit_count; i++)
        assert_int_equal(result->hits[i].partial, i > 0);
    fc_query_result_destroy(result);
}

static void different_things_are_no_full_hits_for_each_other(void **state)
{
    static const char *const names[] = {"leasing",  "factoring", "bribery", "conflict of interest",
                                        "NetCDF",   "GRIB",      "VMware",  "Proxmox",
                                        "cemetery", "undertaker"};
    enum { COUNT = sizeof names / sizeof names[0] };
    struct world *world = *state;
    char keys[COUNT][8];
    for (unsigned i = 0; i < COUNT; i++) {
        (void)snprintf(keys[i], sizeof keys[i], "x:%u", i);
        publish(world, keys[i], "en", names[i], "");
    }
    for (unsigned i = 0; i < COUNT; i++)
        expect_alone(world, names[i], keys[i]);
    expect_alone(world, "Friedhof", "x:8");
    expect_alone(world, "Bestatter", "x:9");
}

static void cloud_storage_finds_an_s3_service(void **state)
{
    struct world *world = *state;
    publish(world, "x:1", "en", "S3", "");
    expect(world, "cloud storage", "x:1 name:S3/synonym;");
}

static void a_concept_finds_its_kinds_but_not_the_reverse(void **state)
{
    struct world *world = *state;
    publish(world, "x:1", "nl", "Sporthal", "");
    publish(world, "x:2", "nl", "Sportaccommodatie", "");
    expect(world, "Sportanlage", "x:2 name:Sportaccommodatie/synonym;x:1 name:Sporthal/narrower;");
    expect_alone(world, "Turnhalle", "x:1");
}

/* "Ranch" is a `see en:` word of "farm". */
static void a_related_word_gives_partial_hits_both_ways(void **state)
{
    struct world *world = *state;
    publish(world, "x:1", "en", "Ranch", "");
    expect(world, "farm", "~x:1 name:Ranch/related;");
    publish(world, "x:1", "en", "Farm", "");
    expect(world, "ranch", "~x:1 name:Farm/related;");
}

static void words_lead_to_filters(void **state)
{
    struct world *world = *state;
    publish(world, "x:1", "de", "Speicher", "\"country\":\"DE\",\"certification\":\"C5\"");
    publish(world, "x:2", "de", "Speicher", "\"country\":\"US\",\"certification\":\"C5\"");
    expect(world, "certified storage in the EU",
           "x:1 label:/property name:Speicher/synonym country:EU/property;"
           " label=c5 country=EU hosting=EU");
}

static void an_entry_with_too_many_words_is_reported(void **state)
{
    static char text[300 * 1024];
    struct world *world = *state;
    size_t len = (size_t)snprintf(text, sizeof text, "\"description\":\"");
    for (int i = 0; i < FC_INDEX_TERMS_MAX + 10; i++)
        len += (size_t)snprintf(text + len, sizeof text - len, "%d ", i);
    (void)snprintf(text + len, sizeof text - len, "\"");
    publish(world, "x:1", "en", "Numbers", text);
    publish(world, "x:2", "en", "Letters", "");
    struct fc_query_result *result = search(world, "letters");
    assert_int_equal(result->truncated, 1);
    fc_query_result_destroy(result);
}

static void a_related_word_counts_most_in_the_name(void **state)
{
    struct world *world = *state;
    publish(world, "x:1", "en", "Air quality", "");
    publish(world, "x:2", "en", "Exhaust gas", "");
    publish(world, "x:3", "en", "Trees", "\"description\":\"They help against exhaust gas\"");
    publish(world, "x:4", "nl", "Parkeerverbod", "");
    publish(world, "x:5", "en", "Parking", "");
    expect(world, "ilmanlaatu", "x:1 name:Air quality/synonym;~x:2 name:Exhaust gas/related;");
    expect(world, "Parkverbot", "x:4 name:Parkeerverbod/synonym;");
}

static void inflected_words_are_not_split_or_corrected(void **state)
{
    struct world *world = *state;
    publish(world, "x:1", "nl", "Bakker", "");
    publish(world, "x:2", "pl", "Przyprawy", "");
    expect(world, "Bäckereien", "x:1 name:Bakker/synonym;");
    expect(world, "przeprawy", ""); /* the thesaurus has only "przeprawa promowa" */
}

static void identifiers_are_indexed_whole_except_web_urls(void **state)
{
    struct world *world = *state;
    publish(world, "x:1", "en", "One", "\"dct:identifier\":\"doi:10.4711/2\"");
    publish(world, "x:2", "en", "Two", "\"dct:identifier\":\"https://a.example/4711/2\"");
    expect(world, "4711", "x:1 other:4711/word;");
}

static void synonyms_skip_urls_and_keep_abbreviations_whole(void **state)
{
    struct world *world = *state;
    publish(world, "x:1", "it", "Tar molise", "");
    publish(world, "x:2", "it", "TARI", "");
    publish(world, "x:3", "nl", "Hittekaart", "\"description\":\"Zie https://s3-a.example/k nu\"");
    for (int merged = 0; merged < 2; merged++) {
        expect(world, "Müllgebühren", "x:2 name:TARI/synonym;");
        expect(world, "Objektspeicher", "");
        struct fc_query_result *result = search(world, "s3");
        assert_int_equal(result->total, 1);
        fc_query_result_destroy(result);
        world_merge(world);
    }
}

static void partial_hits_with_more_words_come_first(void **state)
{
    struct world *world = *state;
    const char *two = "\"description\":\"quux blorp\"";
    publish(world, "x:1", "en", "Zork", "");
    publish(world, "x:2", "en", "Two", two);
    publish(world, "x:3", "en", "Three", two);
    publish(world, "x:4", "en", "Four", two);
    publish(world, "x:5", "en", "Five", "");
    publish(world, "x:6", "en", "Six", "");
    struct fc_query_result *result = search(world, "zork quux blorp");
    assert_int_equal(result->hit_count, 4);
    assert_true(fc_span_eq(result->hits[3].key, fc_span_str("x:1")));
    fc_query_result_destroy(result);
    publish(world, "x:7", "en", "Certified", "\"description\":\"Available as CSV\"");
    publish(world, "x:9", "en", "Nine", "\"description\":\"blorp\",\"format\":\"CSV\"");
    result = search(world, "certified blorp CSV");
    assert_true(fc_span_eq(result->hits[0].key, fc_span_str("x:9")));
    assert_int_equal(result->total, 0);
    assert_true(result->filter_count > 0);
    fc_query_result_destroy(result);
}

static void loose_matches_give_way_to_titles(void **state)
{
    struct world *world = *state;
    publish(world, "x:1", "nl", "Wijken", "\"description\":\"Met een ziekenhuis\"");
    expect(world, "Krankenhaus", "x:1 description:ziekenhuis/synonym;");
    publish(world, "x:2", "nl", "Ziekenhuis", "");
    publish(world, "x:5", "nl", "Straten", "\"description\":\"Bij een ziekenhuis\"");
    publish(world, "x:6", "nl", "Bomen", "\"description\":\"Naast een ziekenhuis\"");
    publish(world, "x:3", "de", "Wege", "\"description\":\"Zum Krankenhaus\"");
    publish(world, "x:4", "de", "Listen", "\"description\":\"Das Krankenhausverzeichnis\"");
    for (int merged = 0; merged < 2; merged++) {
        struct fc_query_result *few = search(world, "Krankenhaus");
        struct fc_query_result *all = search(world, "Krankenhaus match:all");
        assert_int_equal(few->total, 3);
        assert_int_equal(few->hit_count, 3);
        assert_int_equal(few->loose, 3);
        assert_int_equal(all->total, 6);
        assert_int_equal(all->loose, 0);
        fc_query_result_destroy(few);
        fc_query_result_destroy(all);
        expect(world, "Krankenhaus key:x:1", "x:1 description:ziekenhuis/synonym;");
        world_merge(world);
    }
}

static void one_common_word_does_not_fill_the_page(void **state)
{
    struct world *world = *state;
    for (int i = 0; i < 40; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "x:%d", i);
        publish(world, key, "en", i < 18 ? "Quux" : "Other", "");
    }
    struct fc_query_result *few = search(world, "zorkzork quux");
    struct fc_query_result *all = search(world, "match:all zorkzork quux");
    assert_int_equal(few->hit_count, 4);
    assert_int_equal(all->hit_count, 18);
    fc_query_result_destroy(few);
    fc_query_result_destroy(all);
}

static void publish_many(struct world *world, int from, int count, const char *name)
{
    for (int i = from; i < from + count; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "x:%d", i);
        publish(world, key, "en", name, "");
    }
}

static void expect_hits(struct world *world, const char *text, uint32_t count, const char *first)
{
    struct fc_query_result *result = search(world, text);
    assert_int_equal(result->hit_count, count);
    assert_true(fc_span_eq(result->hits[0].key, fc_span_str(first)));
    fc_query_result_destroy(result);
}

static void a_general_word_does_not_outrank_the_subject(void **state)
{
    struct world *world = *state;
    publish_many(world, 1, 3, "Deaths");
    publish(world, "x:4", "en", "Monthly rainfall", "");
    publish_many(world, 10, 20, "Other");
    expect_hits(world, "Sterbefälle pro Monat", 3, "x:3");
    expect_hits(world, "pro Monat", 1, "x:4");
}

static void a_common_word_does_not_follow_a_better_hit(void **state)
{
    struct world *world = *state;
    publish(world, "x:1", "en", "Zork", "");
    publish_many(world, 10, 12, "Quux");
    publish_many(world, 30, 20, "Other");
    expect_hits(world, "zork quux", 13, "x:1");
    publish(world, "x:2", "en", "Quux", "");
    expect_hits(world, "zork quux", 1, "x:1");
    expect_hits(world, "zork quux match:all", 14, "x:1");
}

static void related_titles_follow_only_if_both_are_few(void **state)
{
    struct world *world = *state;
    publish(world, "x:1", "en", "Exhaust gas", "");
    publish_many(world, 2, 2, "Air quality");
    expect_hits(world, "ilmanlaatu", 3, "x:3");
    publish(world, "x:4", "en", "Air quality", "");
    expect_hits(world, "ilmanlaatu", 3, "x:4");
    publish(world, "x:5", "en", "Hospital", "");
    publish_many(world, 6, 2, "Health care");
    expect_hits(world, "szpitale", 3, "x:5");
    publish(world, "x:8", "en", "Health care", "");
    expect_hits(world, "szpitale", 1, "x:5");
}

static void dutch_plurals_match_their_singulars(void **state)
{
    struct world *world = *state;
    publish(world, "x:1", "nl", "Toeristische attracties", "");
    publish(world, "x:2", "nl", "Oude bruggen", "");
    publish(world, "x:3", "nl", "Sluizen", "");
    expect(world, "name:attractie", "x:1 name:attracties/word;");
    expect(world, "name:brug", "x:2 name:bruggen/word;");
    expect(world, "name:sluis", "x:3 name:Sluizen/word;");
}

static void the_title_with_least_other_text_wins_a_tie(void **state)
{
    struct world *world = *state;
    publish(world, "x:1", "it", "Fontane", "");
    publish(world, "x:2", "it", "Orari del quartiere delle fontane", "");
    expect(world, "fontane", "x:1 name:Fontane/word;x:2 name:fontane/word;");
}

static void an_ambiguous_word_gives_partial_hits(void **state)
{
    struct world *world = *state;
    publish(world, "x:1", "nl", "Zandbak", "");
    publish(world, "x:2", "nl", "Bomen", "");
    expect(world, "piaskownica", "~x:1 name:Zandbak/related;");
}

static int set_up(void **state)
{
    static struct world world;
    world_init(&world, "relevance", fc_test_backends[0]);
    *state = &world;
    return 0;
}

static int tear_down(void **state)
{
    world_finish(*state);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(expansion_makes_no_false_matches, set_up, tear_down),
        cmocka_unit_test_setup_teardown(titles_and_their_parts_come_first, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_related_word_counts_most_in_the_name, set_up, tear_down),
        cmocka_unit_test_setup_teardown(inflected_words_are_not_split_or_corrected, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(identifiers_are_indexed_whole_except_web_urls, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(synonyms_skip_urls_and_keep_abbreviations_whole, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(partial_hits_with_more_words_come_first, set_up, tear_down),
        cmocka_unit_test_setup_teardown(loose_matches_give_way_to_titles, set_up, tear_down),
        cmocka_unit_test_setup_teardown(one_common_word_does_not_fill_the_page, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_general_word_does_not_outrank_the_subject, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(a_common_word_does_not_follow_a_better_hit, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(related_titles_follow_only_if_both_are_few, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(dutch_plurals_match_their_singulars, set_up, tear_down),
        cmocka_unit_test_setup_teardown(the_title_with_least_other_text_wins_a_tie, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(an_ambiguous_word_gives_partial_hits, set_up, tear_down),
        cmocka_unit_test_setup_teardown(different_things_are_no_full_hits_for_each_other, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(cloud_storage_finds_an_s3_service, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_concept_finds_its_kinds_but_not_the_reverse, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(a_related_word_gives_partial_hits_both_ways, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(words_lead_to_filters, set_up, tear_down),
        cmocka_unit_test_setup_teardown(an_entry_with_too_many_words_is_reported, set_up,
                                        tear_down),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
