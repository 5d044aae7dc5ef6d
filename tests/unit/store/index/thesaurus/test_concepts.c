#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <string.h>

#include "store/index/thesaurus/compounds.h"
#include "store/index/thesaurus/concepts.h"
#include "store/util/text/words.h"

/* Every word is found again by its stems, and every general concept has words in all official
 * languages. */
static void words_lead_to_their_concept(void **state)
{
    struct fc_stemmer *stemmer;
    uint32_t languages = 0;
    (void)state;
    assert_int_equal(fc_stemmer_create(&stemmer), FC_OK);
    assert_true(fc_concept_count() >= 2000);
    for (uint16_t i = 0; i < fc_concept_count(); i++) {
        struct fc_concept concept = fc_concept(i);
        struct fc_concept_word word, found;
        uint32_t has = 0;
        assert_true(concept.name.len > 0);
        for (size_t k = 0; k < FC_CONCEPT_NEAR_MAX; k++)
            assert_true(concept.near[k] == FC_CONCEPT_NONE || concept.near[k] < fc_concept_count());
        for (uint32_t k = 0; fc_concept_word(i, k, &word); k++) {
            struct fc_phrase_stems stems;
            uint32_t at = 0;
            bool again = false;
            assert_int_equal(word.concept, i);
            fc_concept_stems(stemmer, word.language, word.text, &stems);
            while (!again && fc_concept_find(stemmer, word.language, fc_span(stems.text, stems.len),
                                             &at, &found))
                again = found.concept == i && found.language == word.language;
            assert_true(again);
            has |= 1u << word.language;
        }
        if (fc_span_eq(concept.name, fc_span_str("small words")) || concept.specific)
            continue;
        languages = languages ? languages : has;
        assert_int_equal(has, languages);
        assert_int_equal(__builtin_popcount(has), 24);
    }
    fc_stemmer_destroy(stemmer);
}

static void texts_tell_their_language(void **state)
{
    static const struct {
        const char *language, *text;
    } cases[] = {
        {"de", "Luftqualität an allen Messstationen der Stadt"},
        {"fr", "Qualité de l'air dans les stations de la ville"},
        {"nl", "Luchtkwaliteit bij alle meetstations van de stad"},
        {"pl", "Jakość powietrza na wszystkich stacjach w mieście"},
        {"cs", "Kvalita ovzduší ve všech stanicích města"},
        {"fi", "Ilmanlaatu kaupungin kaikilla mittausasemilla"},
        {"el", "Ποιότητα του αέρα σε όλους τους σταθμούς"},
        {"bg", "Качество на въздуха във всички станции на града"},
        {"en", "Air quality at all stations of the city"},
        {"en", "XR-27b"}, /* nothing tells */
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_language_guess guess = {};
        fc_language_guess_add(&guess, fc_span_str(cases[i].text));
        assert_string_equal(fc_stem_language_code(fc_language_guess_end(&guess)),
                            cases[i].language);
    }
}

static void compounds_come_apart_into_known_words(void **state)
{
    static const struct {
        const char *language, *word, *parts;
    } cases[] = {
        {"de", "krankenhausverzeichnis", "krankenhaus verzeichnis"},
        {"de", "parkhausverzeichnisse", "parkhaus verzeichnisse"},
        {"de", "krankenhaus", ""}, /* known as it is */
        {"de", "zebrafischzucht", ""},
        {"sv", "sjukhusdata", "sjukhus data"},
        {"nl", "ziekenhuisgegevens", "ziekenhuis gegevens"},
        {"nl", "ziekenhuizenlijst", "ziekenhuizen lijst"}, /* a list need not be found */
        {"fr", "hopitaldonnees", ""},                      /* does not write words together */
    };
    struct fc_stemmer *stemmer;
    (void)state;
    assert_int_equal(fc_stemmer_create(&stemmer), FC_OK);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_span parts[FC_COMPOUND_PARTS_MAX];
        char text[200] = "";
        size_t count = fc_compound_parts(stemmer, fc_stem_language(cases[i].language),
                                         fc_span_str(cases[i].word), parts);
        for (size_t k = 0; k < count; k++) {
            strcat(text, k > 0 ? " " : "");
            strncat(text, (const char *)parts[k].data, parts[k].len);
        }
        assert_string_equal(text, cases[i].parts);
    }
    fc_stemmer_destroy(stemmer);
}

/* What is asked first, because most words are none, never says no to one that is. */
static void what_may_be_is_never_denied(void **state)
{
    static const char *const named[] = {"Frankreich", "Nouvelle-Zélande", "HEAL", "Santé publique"};
    struct fc_stemmer *stemmer;
    (void)state;
    assert_int_equal(fc_stemmer_create(&stemmer), FC_OK);
    for (size_t i = 0; i < sizeof named / sizeof named[0]; i++)
        assert_true(fc_concepts_may_name_value(fc_span_str(named[i])));
    assert_false(fc_concepts_may_name_value(fc_span_str("Objektspeicher")));
    assert_false(fc_concepts_may_name_value(fc_span_str("")));
    for (uint16_t i = 0; i < fc_concept_count(); i++) {
        struct fc_concept_word found;
        for (uint32_t k = 0; fc_concept_word(i, k, &found); k++) {
            struct fc_concept_phrase phrase = {};
            struct fc_word_reader reader = fc_word_reader(found.text);
            struct fc_word word;
            while (fc_word_next(&reader, &word)) {
                struct fc_span text = fc_span(word.text, word.len);
                fc_concept_phrase_add(&phrase, fc_stem(stemmer, found.language, text),
                                      fc_small_word(text) & 1u << found.language);
            }
            assert_true(fc_concept_phrase_may_exist(&phrase, found.language));
        }
    }
    fc_stemmer_destroy(stemmer);
}

static void beginnings_are_known_as_words_are(void **state)
{
    const struct fc_span word = fc_span_str("krankenhausverzeichnis");
    uint32_t languages[FC_WORD_BYTES_MAX + 1];
    (void)state;
    fc_known_prefixes(word, 3, word.len, languages);
    for (size_t len = 3; len <= word.len; len++)
        assert_int_equal(languages[len], fc_known_word(fc_span(word.data, len)).languages);
    assert_true(languages[strlen("krankenhaus")] & 1u << fc_stem_language("de"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(words_lead_to_their_concept),
        cmocka_unit_test(texts_tell_their_language),
        cmocka_unit_test(compounds_come_apart_into_known_words),
        cmocka_unit_test(what_may_be_is_never_denied),
        cmocka_unit_test(beginnings_are_known_as_words_are),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
