/* Skipping by first letters never loses a word, and never lands inside one. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "store/search/parse/first_letters.h"

/* The start of the next word with one of the letters; SIZE_MAX: none. */
static size_t next_word(const struct fc_firsts *firsts, bool skip, struct fc_word_reader *reader)
{
    struct fc_word word;
    do {
        if (skip)
            fc_skip_words(firsts, 0, reader);
        if (!fc_word_next(reader, &word))
            return SIZE_MAX;
    } while (!firsts->has[(uint8_t)word.text[0]]);
    return word.at;
}

static void it_finds_what_reading_every_word_finds(void **state)
{
    const struct fc_span text = fc_span_str(
        "Stations along the coast, with tests of 7 buses; hills, moors and Öresund_strait, "
        "a plain run without the first letter - große Übersicht × straße (señal) a7s 7z "
        "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaas ΣΤΑΣΗ σταση, bbbbbbbbbbbbbbbbbbbbés Zoo s");
    struct fc_firsts firsts = {};
    (void)state;
    for (const char *letter = "s7ou\317zabcdefghm"; *letter; letter++) {
        fc_firsts_add(&firsts, (uint8_t)*letter);
        for (size_t from = 0; from < text.len; from++) {
            struct fc_word_reader plain =
                fc_word_reader(fc_span(text.data + from, text.len - from));
            struct fc_word_reader skipping = plain;
            for (size_t at = 0; at != SIZE_MAX;) {
                at = next_word(&firsts, false, &plain);
                assert_int_equal(next_word(&firsts, true, &skipping), at);
            }
        }
    }
    assert_true(firsts.count > FC_FIRSTS_VECTORS);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(it_finds_what_reading_every_word_finds)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
