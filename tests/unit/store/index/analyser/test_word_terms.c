/* What is known of a word is what would be worked out again. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "store/index/analyser/word_terms.h"
#include "tests/support/rng.h"

static const char *const words[] = {"the",
                                    "parks",
                                    "parking",
                                    "krankenhausverzeichnis",
                                    "krankenhaus",
                                    "para",
                                    "paris",
                                    "a",
                                    "ziekenhuizen",
                                    "hospitals",
                                    "datacenter",
                                    "gesundheitsdaten",
                                    "wetterstationen",
                                    "lappi",
                                    "donaudampfschifffahrtsgesellschaftskapitaensmuetzenfabrikant"};
enum { WORDS = sizeof words / sizeof words[0] };

static bool is_known_as(const struct fc_word_known *known, struct fc_span word,
                        const struct fc_word_terms *terms, size_t count)
{
    const char *text = known->text + word.len;
    bool same = known->count == count && known->len[0] == word.len &&
                memcmp(known->text, word.data, word.len) == 0;
    for (size_t i = 0; i < count && same; text += terms->len[i++])
        same =
            known->len[1 + i] == terms->len[i] && memcmp(text, terms->text[i], terms->len[i]) == 0;
    return same;
}

static void known_words_have_their_terms(void **state)
{
    enum { ROUNDS = 100000 };
    struct fc_words_known *known = calloc(1, sizeof *known);
    struct fc_stemmer *stemmer;
    unsigned too_long = 0, several = 0;
    uint64_t rng = 20;
    (void)state;
    assert_non_null(known);
    assert_int_equal(fc_stemmer_create(&stemmer), FC_OK);
    for (unsigned i = 0; i < ROUNDS; i++) {
        char text[FC_WORD_BYTES_MAX];
        const char *said = words[test_rng_below(&rng, WORDS)];
        size_t len = strlen(said) < sizeof text ? strlen(said) : sizeof text;
        memcpy(text, said, len);
        if (test_rng_below(&rng, 2)) /* others come between, and take the places */
            text[test_rng_below(&rng, (uint32_t)len)] = (char)('a' + test_rng_below(&rng, 26));
        struct fc_span word = fc_span(text, len);
        int language = (int)test_rng_below(&rng, FC_STEM_LANGUAGES + 1) - 1;
        const struct fc_word_known *slot = fc_word_know(known, stemmer, language, word);
        struct fc_word_terms terms;
        size_t count = fc_word_terms(stemmer, language, word, &terms);
        too_long += !slot;
        several += slot && count > 1;
        if (slot && !is_known_as(slot, word, &terms, count))
            fail_msg("%.*s in language %d", (int)len, text, language);
    }
    assert_true(too_long > 0 && too_long < ROUNDS / 5 && several > 0);
    fc_stemmer_destroy(stemmer);
    free(known);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(known_words_have_their_terms)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
