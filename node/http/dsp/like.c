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

/* A compiled pattern is a table of bit masks over its positions. Each byte and each _ is a
 * position; a % is not. Rows 0 to 255 hold the positions that accept that byte, and these rows
 * follow. */
enum {
    ANY_ROW = 256, /* the positions that are _ */
    RUN_ROW,       /* the positions that follow a % */
    ASCII_ROW,     /* one row for each ASCII character, which includes _ and case folding */
    ROWS = ASCII_ROW + 0x80,
};

enum {
    FOLDED_BYTES = 64,                         /* for one folded character */
    POSITIONS = 12 * FC_DSP_PATTERN_BYTES_MAX, /* folding makes U+FDFA 11 times as long */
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
        uint64_t *row = like->rows + (ASCII_ROW + c) * words;
        for (size_t i = 0; i < words; i++)
            row[i] = like->rows[folded * words + i] | like->rows[ANY_ROW * words + i];
    }
}

struct fc_dsp_like *fc_dsp_like_create(struct fc_span pattern, bool fold)
{
    uint16_t symbols[POSITIONS]; /* the row of each byte, _ and % in the pattern */
    char folded[FOLDED_BYTES];
    size_t count = 0, length = 0;
    while (pattern.len > 0) {
        const uint8_t first = pattern.data[0];
        const struct fc_span bytes = next_character(&pattern, fold, folded);
        for (size_t i = 0; i < bytes.len && count < POSITIONS; i++) {
            if (first == '%') {
                symbols[count++] = RUN_ROW;
            } else {
                symbols[count++] = first == '_' ? ANY_ROW : bytes.data[i];
                length++;
            }
        }
    }

    const size_t words = length / 64 + 1;
    struct fc_dsp_like *like = calloc(1, sizeof *like + ROWS * words * sizeof(uint64_t));
    if (!like)
        return NULL;
    *like = (struct fc_dsp_like){length, words, fold};

    size_t position = 0;
    for (size_t i = 0; i < count; i++) {
        like->rows[symbols[i] * words + position / 64] |= 1ull << (position % 64);
        if (symbols[i] != RUN_ROW)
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
    const uint64_t *runs = like->rows + RUN_ROW * like->words;
    for (uint64_t i = 0, carry = 0; i < words; i++) {
        const uint64_t moved = state[i] & accepts[i];
        state[i] = moved << 1 | carry | (state[i] & runs[i]);
        carry = moved >> 63;
    }
}

/* Advances the state over a character beyond ASCII, and returns the cost. It matches one _, or else
 * byte by byte: "ß" is like "_" and "ss". */
static size_t step_non_ascii(const struct fc_dsp_like *like, struct fc_span *text, uint64_t *state,
                             size_t words)
{
    char folded[FOLDED_BYTES];
    uint64_t as_one_character[STATE_WORDS];
    const struct fc_span bytes = next_character(text, like->fold, folded);
    memcpy(as_one_character, state, words * sizeof *state);
    like_step(like, ANY_ROW, as_one_character, words);
    for (size_t i = 0; i < bytes.len; i++)
        like_step(like, bytes.data[i], state, words);
    for (size_t i = 0; i < words; i++)
        state[i] |= as_one_character[i];
    return FOLD_NS + (bytes.len + 2) * words * STEP_NS;
}

bool fc_dsp_like_matches(const struct fc_dsp_like *like, struct fc_span text, uint64_t *cost_ns)
{
    uint64_t state[STATE_WORDS];
    const size_t last = like->words - 1;
    const uint64_t *runs = like->rows + RUN_ROW * like->words;
    const uint64_t end_bit = 1ull << (like->length % 64); /* in the last word: all has matched */
    size_t words = 1;                                     /* the state's words that are in use */
    memset(state, 0, like->words * sizeof *state);
    state[0] = 1;

    while (text.len > 0) {
        if (words == 1 && state[0] == 0)
            break; /* no partial match is left */
        if (state[last] & runs[last] & end_bit)
            break; /* a final % matches the rest */

        /* A round advances by at most 64 positions, so one more word is enough. */
        if (words <= last && state[words - 1] != 0)
            words++;
        if (text.data[0] >= 0x80) {
            *cost_ns += step_non_ascii(like, &text, state, words);
            continue;
        }
        size_t len = 0;
        for (; len < text.len && len < 64 && text.data[len] < 0x80; len++)
            like_step(like, ASCII_ROW + text.data[len], state, words);
        *cost_ns += len * words * STEP_NS;
        text = fc_span_from(text, len);
    }
    return (state[last] & end_bit) != 0;
}
