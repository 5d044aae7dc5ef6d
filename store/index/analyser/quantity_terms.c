#include "store/index/analyser/quantity_terms.h"

#include <string.h>

#include "store/index/analyser/analyser.h"
#include "store/util/ascii.h"
#include "store/util/simd.h"

static bool is_short_number(const struct fc_word *word)
{
    if (word->len > FC_QUANTITY_DIGITS_MAX)
        return false;
    for (size_t i = 0; i < word->len; i++)
        if (!fc_ascii_digit((uint8_t)word->text[i]))
            return false;
    return true;
}

size_t fc_quantity_term(const struct fc_word *number, const struct fc_word *unit,
                        uint8_t out[FC_WORD_BYTES_MAX])
{
    const size_t len = 1 + number->len + unit->len;
    if (len > FC_WORD_BYTES_MAX || fc_ascii_digit((uint8_t)unit->text[0]) ||
        !is_short_number(number))
        return 0;
    out[0] = FC_TERM_QUANTITY;
    memcpy(out + 1, number->text, number->len);
    memcpy(out + 1 + number->len, unit->text, unit->len);
    return len;
}

/* The characters that fold to digits, such as superscripts, start with these bytes in UTF-8. */
enum { LATIN_1_SIGNS = 0xc2, FIRST_SYMBOLS = 0xe2 };

/* Returns the first position from `at` on that may be a digit, or the length of the text. */
static size_t find_digit(struct fc_span text, size_t at)
{
    for (; at + sizeof(fc_simd) <= text.len; at += sizeof(fc_simd)) {
        const fc_simd bytes = fc_simd_at(text.data + at);
        const unsigned first =
            fc_simd_first((fc_simd)(bytes - '0' <= 9) | (fc_simd)(bytes == LATIN_1_SIGNS) |
                          (fc_simd)(bytes >= FIRST_SYMBOLS));
        if (first < sizeof(fc_simd))
            return at + first;
    }
    while (at < text.len && !fc_ascii_digit(text.data[at]) && text.data[at] != LATIN_1_SIGNS &&
           text.data[at] < FIRST_SYMBOLS)
        at++;
    return at;
}

/* Only the stretches around digits are cut into words, each from the space before it. */
void fc_quantity_terms_each(struct fc_span text, void (*each)(void *ctx, struct fc_span term),
                            void *ctx)
{
    struct fc_word words[2];
    uint8_t term[FC_WORD_BYTES_MAX];
    size_t from = 0;
    for (size_t digit; (digit = find_digit(text, from)) < text.len;) {
        struct fc_word_reader reader = {.text = text, .pos = digit};
        struct fc_word *word = &words[0], *next = &words[1];
        while (reader.pos > from && text.data[reader.pos - 1] != ' ')
            reader.pos--;
        if (!fc_word_next(&reader, word))
            return;
        do {
            if (!fc_word_next(&reader, next))
                return;
            const size_t len = fc_quantity_term(word, next, term);
            if (len > 0)
                each(ctx, fc_span(term, len));
            struct fc_word *previous = word;
            word = next;
            next = previous;
        } while (word->at <= digit || text.data[word->at - 1] != ' ');
        from = word->at;
    }
}
