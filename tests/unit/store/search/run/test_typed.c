/* Words of a search box: found in all languages, by their parts, as they were meant; and what has
 * some of them where few have all. */
#include "tests/support/search_world.h"

#include <stdio.h>
#include <string.h>

#include "store/core/replica/priv.h"
#include "store/search/run/query.h"
#include "store/util/text/words.h"
#include "tests/support/rng.h"

static const struct {
    const char *key, *language, *name, *text;
} offers[] = {
    {"klinik", "de", "Krankenhausverzeichnis", "Alle Kliniken des Landes mit Betten"},
    {"hopital", "fr", "Annuaire des hôpitaux", "Les établissements et leurs services"},
    {"ziekenhuis", "nl", "Wachttijden", "Hoe lang men in een ziekenhuis wacht"},
    {"brand", "nl", "Kaart van elke brand", "Waar het brandt"},
    {"merk", "en", "Brand names", "Every brand and its owner"},
    {"speicher", "de", "Objektspeicher", "Speicher für große Dateien in Frankfurt"},
    {"stockage", "fr", "Stockage objet", "Stockage de fichiers à Lyon"},
    {"fishes", "en", "Atlas", "Maps of zebra fishes"},
    {"zoo", "en", "Zoo", "A zebra and many fishes"}, /* newer, which comes first else */
    {"signature", "fr", "Signature électronique", "Signer des contrats en ligne"},
    {"lappi", "fi", "Laserkeilaus", "Pistepilvi Lapissa"},
    {"tempo", "pt", "Filas do museu", "Tempo médio de espera"},
};
enum { OFFERS = sizeof offers / sizeof offers[0] };

static void start(struct world *world, enum fc_test_backend backend)
{
    char content[1024], key[64];
    memset(world, 0, sizeof *world);
    fc_test_federation_init(&world->fed, "typed", 3);
    fc_test_party_init(&world->acme, &world->fed, "acme");
    fc_test_node_init_index(&world->node, backend, &world->fed, "node");
    fc_test_certify(&world->acme, &world->fed);
    fc_test_admit(&world->node, &world->fed, &world->acme);
    for (size_t i = 0; i < OFFERS; i++) {
        snprintf(key, sizeof key, "x:%s", offers[i].key);
        snprintf(content, sizeof content,
                 "{\"id\":\"%s\",\"type\":\"ServiceOffering\",\"language\":\"%s\",\"name\":\"%s\","
                 "\"description\":\"%s\"}",
                 key, offers[i].language, offers[i].name, offers[i].text);
        fc_test_publish_one(&world->node, &world->acme, key, content);
    }
}

struct asking {
    const char *reader, *without;
    bool exact;
    struct fc_query_result *result; /* of the last question */
};

/* Keys in order of the alphabet: those with all words, then behind a bar those with some. */
static void ask(struct world *world, struct asking *asking, const char *text, char out[256])
{
    struct fc_query query;
    const char *keys[OFFERS];
    size_t len = 0;
    fc_query_init(&query);
    if (asking->reader)
        snprintf(query.language, sizeof query.language, "%s", asking->reader);
    if (asking->without)
        assert_ok(fc_query_decline(&query, fc_span_str(asking->without)));
    assert_ok(fc_query_parse(&query, fc_span_str(text), nullptr));
    if (asking->exact)
        fc_query_demand(&query);
    fc_query_result_destroy(asking->result);
    assert_ok(fc_query_run(world->node.replica, &query, &asking->result));
    out[0] = '\0';
    for (int partial = 0; partial < 2; partial++) {
        size_t count = 0;
        for (size_t i = 0; i < OFFERS; i++)
            for (uint32_t k = 0; k < asking->result->hit_count; k++)
                if (asking->result->hits[k].partial == partial &&
                    strncmp((const char *)asking->result->hits[k].key.data + 2, offers[i].key,
                            asking->result->hits[k].key.len - 2) == 0)
                    keys[count++] = offers[i].key;
        if (partial && count > 0)
            len += (size_t)snprintf(out + len, 256 - len, "| ");
        for (size_t i = 0; i < count; i++)
            len += (size_t)snprintf(out + len, 256 - len, "%s ", keys[i]);
        if (!partial)
            assert_int_equal(asking->result->total, count);
    }
}

static void expect(struct world *world, struct asking asking, const char *text, const char *keys)
{
    char found[256];
    ask(world, &asking, text, found);
    if (strcmp(found, keys) != 0)
        fail_msg("%s: %sinstead of %s", text, found, keys);
    fc_query_result_destroy(asking.result);
}

static void words_are_found_in_all_languages(void **state)
{
    struct world world;
    start(&world, *(const enum fc_test_backend *)*state);
    const struct asking plain = {}, exact = {.exact = true};
    expect(&world, plain, "Krankenhaus", "klinik hopital ziekenhuis ");
    expect(&world, plain, "hospitals", "klinik hopital ziekenhuis ");
    expect(&world, plain, "νοσοκομείο", "klinik hopital ziekenhuis ");
    expect(&world, exact, "ziekenhuis", "ziekenhuis ");
    expect(&world, plain, "\"ziekenhuis\"", "ziekenhuis ");
    expect(&world, plain, "description:ziekenhuis", "ziekenhuis ");
    expect(&world, plain, "electronic signature", "signature ");
    expect(&world, (struct asking){.without = "hôpital"}, "Krankenhaus", "klinik ziekenhuis ");
    world_finish(&world);
}

/* A word counts in texts of its own language. */
static void a_brand_is_no_fire(void **state)
{
    struct world world;
    const struct asking exact = {.exact = true};
    start(&world, *(const enum fc_test_backend *)*state);
    expect(&world, exact, "Fichiers", "stockage ");
    expect(&world, exact, "Lesen", ""); /* whose German stem is a French article */
    expect(&world, (struct asking){.reader = "fr"}, "incendie", "brand ");
    world_finish(&world);
}

/* Finnish children have the stem of Lapland; a Portuguese weather is time as well, and so only
 * fills the page up. */
static void what_is_only_like_a_word_is_not_found(void **state)
{
    struct world world;
    const struct asking plain = {};
    start(&world, *(const enum fc_test_backend *)*state);
    expect(&world, plain, "Kinder", "");
    expect(&world, plain, "Wetter", "| tempo ");
    world_finish(&world);
}

/* A country, a language or a kind is where, how and what things are offered. */
static void names_that_the_page_shows_can_be_typed(void **state)
{
    struct world world;
    const struct asking plain = {};
    start(&world, *(const enum fc_test_backend *)*state);
    fc_test_publish_one(&world.node, &world.acme, "x:zoo",
                        "{\"type\":\"dcat:Dataset\",\"language\":\"pl\",\"country\":\"PL\","
                        "\"name\":\"Szpitale\"}");
    expect(&world, plain, "language:polonais", "zoo ");
    expect(&world, plain, "kind:Datensatz", "zoo ");
    expect(&world, plain, "Datensatz", "zoo ");
    expect(&world, plain, "\"Szpitale\" w Polsce", "zoo ");
    expect(&world, plain, "Speicherdienst", "speicher stockage ");
    expect(&world, plain, "\"Szpitale\" Polnisch", "zoo ");
    expect(&world, plain, "provder:Krankenhausverzeichnis", "klinik | hopital ziekenhuis zoo ");
    world_finish(&world);
}

static void small_words_and_one_too_many_empty_no_page(void **state)
{
    struct world world;
    const struct asking plain = {};
    start(&world, *(const enum fc_test_backend *)*state);
    expect(&world, plain, "Speicher für die Dateien", "speicher stockage ");
    expect(&world, plain, "wo finde ich ein Krankenhaus", "klinik hopital ziekenhuis ");
    expect(&world, plain, "the hospital", "klinik hopital ziekenhuis ");
    expect(&world, plain, "Objektspeicher Zebrafisch", "| speicher stockage fishes zoo ");
    expect(&world, plain, "Objektspeicher AND Zebrafisch", "");
    expect(&world, (struct asking){.exact = true}, "Objektspeicher Zebrafisch", "");
    world_finish(&world);
}

static void what_nobody_has_is_looked_for_as_it_was_meant(void **state)
{
    struct world world;
    struct asking asking = {};
    char found[256];
    start(&world, *(const enum fc_test_backend *)*state);
    expect(&world, asking, "Krankenhuas", "klinik hopital ziekenhuis "); /* not merged yet */
    expect(&world, asking, "zikenhuis", "klinik hopital ziekenhuis ");
    world_merge(&world);
    ask(&world, &asking, "Krankenhuas", found);
    assert_string_equal(found, "klinik hopital ziekenhuis ");
    assert_true(asking.result->also_count > 0);
    assert_true(fc_span_eq(asking.result->also[0].typed, fc_span_str("Krankenhuas")));
    assert_true(fc_span_eq(asking.result->also[0].word, fc_span_str("krankenhaus")));
    assert_string_equal(asking.result->also[0].language, "");
    fc_query_result_destroy(asking.result);
    world_finish(&world);
}

/* A short word alone may be a name: one that is near has to be there. */
static void a_short_word_is_not_made_another_one(void **state)
{
    struct world world;
    struct asking asking = {.reader = "fr"};
    char found[256];
    start(&world, *(const enum fc_test_backend *)*state);
    world_merge(&world);
    ask(&world, &asking, "Pyon", found);
    assert_int_equal(asking.result->also_count, 0);
    fc_query_result_destroy(asking.result);
    expect(&world, (struct asking){.reader = "fr"}, "Lyan", "stockage ");
    world_finish(&world);
}

/* Two letters may be wrong in a long word, and no digits: with others it is another name. */
/* The word that replaced a misspelt one; empty if none did. */
static void expect_spelling(struct world *world, const char *typed, const char *word)
{
    struct asking asking = {};
    char found[256];
    ask(world, &asking, typed, found);
    assert_int_equal(asking.result->also_count, word[0] != '\0');
    assert_true(!word[0] || fc_span_eq(asking.result->also[0].word, fc_span_str(word)));
    fc_query_result_destroy(asking.result);
}

/* The dictionary keeps a word until its last document is purged. */
static void a_word_that_is_gone_is_not_suggested(void **state)
{
    struct world world;
    start(&world, *(const enum fc_test_backend *)*state);
    fc_test_publish_one(&world.node, &world.acme, "x:zoo", "{\"name\":\"Qxzzqvjxkw\"}");
    fc_test_publish_one(&world.node, &world.acme, "x:merk", "{\"name\":\"Qxzzqvjxmm\"}");
    world_merge(&world);
    expect_spelling(&world, "Qxzzqvjxkb", "qxzzqvjxkw");
    fc_test_publish_one(&world.node, &world.acme, "x:zoo", "{\"name\":\"Zoo\"}");
    expect_spelling(&world, "Qxzzqvjxkb", "qxzzqvjxmm");
    expect_spelling(&world, "Qxzzqbbxkw", "");
    world_finish(&world);
}

static void a_long_word_may_have_two_mistakes(void **state)
{
    struct world world;
    const struct asking plain = {};
    start(&world, *(const enum fc_test_backend *)*state);
    fc_test_publish_one(&world.node, &world.acme, "x:zoo",
                        "{\"type\":\"ServiceOffering\",\"name\":\"Qxzzq7jx\"}");
    world_merge(&world);
    expect(&world, plain, "Objekdspaicher", "speicher stockage ");
    expect(&world, plain, "Objekdspaiche7", "");
    expect(&world, plain, "Qxzzq7jx", "zoo ");
    expect(&world, plain, "Qxzzqjjx", "");
    world_finish(&world);
}

/* Against all words compared one by one: what begins alike is passed over together. */
static void the_nearest_word_is_found_among_many(void **state)
{
    enum { WORDS = 400, BYTES = 10 };
    static char words[WORDS + 100][BYTES + 1], content[(WORDS + 100) * (BYTES + 1) + 100];
    struct world world;
    uint64_t rng = 5;
    unsigned near = 0;
    start(&world, *(const enum fc_test_backend *)*state);
    size_t len = (size_t)sprintf(content, "{\"type\":\"ServiceOffering\",\"name\":\"");
    for (unsigned i = 0; i < WORDS + 100; i++) {
        unsigned letters = 8 + test_rng_below(&rng, 3);
        for (unsigned k = 0; k < letters; k++)
            words[i][k] = "qxzjw"[k == 0 ? 0 : test_rng_below(&rng, 5)];
        if (i < WORDS)
            len += (size_t)sprintf(content + len, "%s ", words[i]);
    }
    sprintf(content + len, "\"}");
    fc_test_publish_one(&world.node, &world.acme, "x:zoo", content);
    world_merge(&world);
    for (unsigned i = WORDS; i < WORDS + 100; i++) {
        struct asking asking = {};
        struct fc_span typed = fc_span_str(words[i]);
        char found[256];
        unsigned least = 3;
        for (unsigned k = 0; k < WORDS; k++) {
            unsigned edits = fc_word_edits(typed, fc_span_str(words[k]), 2);
            least = edits < least ? edits : least;
        }
        ask(&world, &asking, words[i], found);
        if (strcmp(found, least < 3 ? "zoo " : "") != 0)
            fail_msg("%s: %s, %u away", words[i], found, least);
        if (least == 1 || least == 2)
            assert_true(fc_word_edits(typed, asking.result->also[0].word, 2) <= 2);
        near += least == 2;
        fc_query_result_destroy(asking.result);
    }
    assert_true(near > 10);
    world_finish(&world);
}

/* What was gathered for a search serves the next one, and none of what comes later. */
static void what_is_published_next_is_found_as_well(void **state)
{
    struct world world;
    const struct asking plain = {};
    start(&world, *(const enum fc_test_backend *)*state);
    expect(&world, plain, "Krankenhaus", "klinik hopital ziekenhuis ");
    expect(&world, plain, "hospital", "klinik hopital ziekenhuis ");
    fc_test_publish_one(
        &world.node, &world.acme, "x:zoo",
        "{\"type\":\"ServiceOffering\",\"language\":\"fi\",\"name\":\"Sairaalat\"}");
    expect(&world, plain, "hospital", "klinik hopital ziekenhuis zoo ");
    expect(&world, (struct asking){.without = "sairaala"}, "hospital",
           "klinik hopital ziekenhuis ");
    expect(&world, plain, "hospital", "klinik hopital ziekenhuis zoo ");
    world_finish(&world);
}

static void words_that_stand_together_come_first(void **state)
{
    struct world world;
    struct asking asking = {};
    char found[256];
    start(&world, *(const enum fc_test_backend *)*state);
    ask(&world, &asking, "zebra fishes", found);
    assert_int_equal(asking.result->total, 2);
    assert_true(fc_span_eq(asking.result->hits[0].key, fc_span_str("x:fishes")));
    fc_query_result_destroy(asking.result);
    world_finish(&world);
}

#define BOTH(test)                                                                                 \
    {#test " (memory)", test, nullptr, nullptr, &fc_test_backends[0]},                             \
    {                                                                                              \
        #test " (lmdb)", test, nullptr, nullptr, &fc_test_backends[1]                              \
    }

int main(void)
{
    const struct CMUnitTest tests[] = {
        BOTH(words_are_found_in_all_languages),
        BOTH(a_brand_is_no_fire),
        BOTH(what_is_only_like_a_word_is_not_found),
        BOTH(names_that_the_page_shows_can_be_typed),
        BOTH(small_words_and_one_too_many_empty_no_page),
        BOTH(what_nobody_has_is_looked_for_as_it_was_meant),
        BOTH(a_short_word_is_not_made_another_one),
        BOTH(a_word_that_is_gone_is_not_suggested),
        BOTH(a_long_word_may_have_two_mistakes),
        BOTH(the_nearest_word_is_found_among_many),
        BOTH(what_is_published_next_is_found_as_well),
        BOTH(words_that_stand_together_come_first),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
