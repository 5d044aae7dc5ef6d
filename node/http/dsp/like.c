/* The Shift-And algorithm, which tracks all partial matches at once in a bit set, the state. Bit i
 * says that the text so far matches the pattern's first i positions. Each character of the text
 * moves a bit up by one if position i accepts the character, and otherwise drops it. Where a %
 * precedes position i, bit i also stays set.
 *
 * For example, "a%b" has the positions a and b, and the state starts as {0}. The text "axb" takes
 * it to {1}, {1} and {1, 2}. Bit 2 is the pattern's length, so the text matches.
 *
 * To "fold" a character is to remove its case and accents, which may change its length. */
#include "node/http/dsp/like.h"

#include <stdlib.h>
#include <string.h>

#include "node/http/dsp/query.h"
#include "store/util/ascii.h"
#include "store/util/text/words.h"

/* A compiled pattern is a table whose rows are bit masks, with one bit for each position. Each
 * literal byte and each _ is a position; a % is not. For b from 0 to 255, row b marks the positions
 * at which the pattern has the byte b. The rows named here come after those. */
enum {
    UNDERSCORE_ROW = 256, /* the positions that are _ */
    AFTER_PERCENT_ROW,    /* the positions that follow a % */
    /* The first of 128 rows, one for each ASCII character. Each marks all positions that accept the
     * character: those of the character itself, after folding, and those of every _. */
    FIRST_ASCII_ROW,
    ROWS = FIRST_ASCII_ROW + 0x80,
};

enum {
    FOLDED_BYTES = 64, /* for one folded character */
    /* The most positions in a pattern. Folding can make a character 11 times as long (U+FDFA). */
    POSITIONS = 12 * FC_DSP_PATTERN_BYTES_MAX,
    STATE_WORDS = POSITIONS / 64 + 1,
};

/* Estimated costs of folding a character, and of advancing one word of the state. */
enum { FOLD_NS = 50, STEP_NS = 2 };

struct fc_dsp_like {
    size_t length; /* in positions */
    size_t words;  /* 64-bit words in a mask */
    bool fold;     /* ignore case and accents */
    /* ROWS masks of `words` words each. */
    uint64_t rows[];
};

/* Consumes a UTF-8 character, and returns the bytes by which it is compared. */
static struct fc_span next_character(struct fc_span *text, bool fold, char folded[FOLDED_BYTES])
{
    struct fc_span character = fc_span(text->data, 1);
    while (character.len < text->len && (text->data[character.len] & 0xc0) == 0x80)
        character.len++;
    *text = fc_span_from(*text, character.len);
    if (!fold || character.data[0] <= ' ')
        return character;
    const size_t len = fc_fold(character, folded, FOLDED_BYTES);
    /* Folding drops a lone blank, such as a no-break space; compare it as an ordinary space. */
    return len == 0 && fc_blank_at(character, 0) ? fc_span_str(" ") : fc_span(folded, len);
}

/* Precomputes all positions that accept each ASCII character, so that matching one takes a single
 * step. */
static void fill_ascii_rows(struct fc_dsp_like *like)
{
    const size_t words = like->words;
    for (uint32_t c = 0; c < 0x80; c++) {
        const size_t folded = like->fold && fc_ascii_upper(c) ? c + ('a' - 'A') : c;
        uint64_t *row = like->rows + (FIRST_ASCII_ROW + c) * words;
        for (size_t i = 0; i < words; i++)
            row[i] = like->rows[folded * words + i] | like->rows[UNDERSCORE_ROW * words + i];
    }
}

struct fc_dsp_like *fc_dsp_like_create(struct fc_span pattern, bool fold)
{
    uint16_t symbols[POSITIONS]; /* the row of each byte, _ and % in the pattern */
    char folded[FOLDED_BYTES];
    size_t count = 0, length = 0;
    /* First translate the pattern to row numbers. `length` counts the positions, so it omits each
     * %. */
    while (pattern.len > 0) {
        const uint8_t first = pattern.data[0];
        const struct fc_span bytes = next_character(&pattern, fold, folded);
        for (size_t i = 0; i < bytes.len && count < POSITIONS; i++) {
            if (first == '%') {
                symbols[count++] = AFTER_PERCENT_ROW;
            } else {
                symbols[count++] = first == '_' ? UNDERSCORE_ROW : bytes.data[i];
                length++;
            }
        }
    }

    /* A mask needs one bit more than there are positions, for the complete match. */
    const size_t words = length / 64 + 1;
    struct fc_dsp_like *like = calloc(1, sizeof *like + ROWS * words * sizeof(uint64_t));
    if (!like)
        return nullptr;
    *like = (struct fc_dsp_like){length, words, fold};

    /* Then set each symbol's bit in its row. A % marks the position that follows it. */
    size_t position = 0;
    for (size_t i = 0; i < count; i++) {
        like->rows[symbols[i] * words + position / 64] |= 1ull << (position % 64);
        if (symbols[i] != AFTER_PERCENT_ROW)
            position++;
    }
    fill_ascii_rows(like);
    return like;
}

/* Advances the first `words` words of a state by one symbol. A bit moves on if `row` accepts its
 * position, and also stays if the position follows a %. */
static void like_step(const struct fc_dsp_like *like, size_t row, uint64_t *state, size_t words)
{
    const uint64_t *accepts = like->rows + row * like->words;
    const uint64_t *after_percent = like->rows + AFTER_PERCENT_ROW * like->words;
    for (uint64_t i = 0, carry = 0; i < words; i++) {
        const uint64_t moved = state[i] & accepts[i];
        state[i] = moved << 1 | carry | (state[i] & after_percent[i]);
        carry = moved >> 63;
    }
}

/* Consumes a character beyond ASCII, advances the state, and returns the estimated cost. The
 * character can match in two ways: as a whole against one _, or byte by byte against literal bytes.
 * With folding, "ß" thus matches both "_" and "ss". The new state is the union of the two
 * results. */
static size_t step_non_ascii(const struct fc_dsp_like *like, struct fc_span *text, uint64_t *state,
                             size_t words)
{
    char folded[FOLDED_BYTES];
    uint64_t as_one_character[STATE_WORDS];
    const struct fc_span bytes = next_character(text, like->fold, folded);
    memcpy(as_one_character, state, words * sizeof *state);
    like_step(like, UNDERSCORE_ROW, as_one_character, words);
    for (size_t i = 0; i < bytes.len; i++)
        like_step(like, bytes.data[i], state, words);
    for (size_t i = 0; i < words; i++)
        state[i] |= as_one_character[i];
    return FOLD_NS + (bytes.len + 2) * words * STEP_NS;
}

bool fc_dsp_like_matches(const struct fc_dsp_like *like, struct fc_span text, uint64_t *cost_ns)
{
    uint64_t state[STATE_WORDS];
    const size_t last_word = like->words - 1;
    const uint64_t *after_percent = like->rows + AFTER_PERCENT_ROW * like->words;
    /* This bit, in the last word, says that the whole pattern has matched. */
    const uint64_t end_bit = 1ull << (like->length % 64);
    /* The higher words of the state are still zero, and need not be advanced. */
    size_t active_words = 1;
    memset(state, 0, like->words * sizeof *state);
    state[0] = 1;

    while (text.len > 0) {
        if (active_words == 1 && state[0] == 0)
            break; /* no partial match is left */
        if (state[last_word] & after_percent[last_word] & end_bit)
            break; /* a final % matches the rest */

        /* One pass of this loop consumes a character beyond ASCII, or up to 64 ASCII characters. It
         * moves a bit by at most 64 positions, so activating one more word is enough. */
        if (active_words <= last_word && state[active_words - 1] != 0)
            active_words++;
        if (text.data[0] >= 0x80) {
            *cost_ns += step_non_ascii(like, &text, state, active_words);
            continue;
        }
        size_t len = 0;
        for (; len < text.len && len < 64 && text.data[len] < 0x80; len++)
            like_step(like, FIRST_ASCII_ROW + text.data[len], state, active_words);
        *cost_ns += len * active_words * STEP_NS;
        text = fc_span_from(text, len);
    }
    return (state[last_word] & end_bit) != 0;
}
