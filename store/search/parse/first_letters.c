#include "store/search/parse/first_letters.h"

#include "store/model/document/stem.h"

enum { CASE_BIT = 0x20, NON_ASCII_BIT = 0x80 };

void fc_firsts_add(struct fc_firsts *firsts, uint8_t first)
{
    if (!firsts->has[first] && first < NON_ASCII_BIT) {
        if (firsts->count < FC_FIRSTS_VECTORS)
            /* Adding a scalar to the zero vector copies it to every lane. */
            firsts->letters[firsts->count] = (fc_simd){} + (uint8_t)(first | CASE_BIT);
        firsts->count++;
    }
    firsts->has[first] = true;
    if (first >= 'a' && first <= 'z')
        firsts->has[first - 'a' + 'A'] = true;
}

static bool is_ascii_alnum(uint8_t c)
{
    static const bool table[256] = {
        ['0' ... '9'] = true, ['A' ... 'Z'] = true, ['a' ... 'z'] = true};
    return table[c];
}

/* Whether the UTF-8 at `pos` is a letter from U+00C0 to U+00FF. That excludes the signs for
 * multiplication (c3 97) and division (c3 b7). */
static bool is_accented(const uint8_t *text, size_t pos, size_t len)
{
    return pos + 1 < len && text[pos] == 0xc3 && (text[pos + 1] & 0xc0) == 0x80 &&
           (text[pos + 1] | 0x20) != 0xb7;
}

/* Skips sixteen bytes at a time, and returns the position of the first non-ASCII byte, or of the
 * first word that begins with one of the letters. It also stops when fewer than sixteen bytes
 * remain. `pos` must be above 0, because the preceding byte shows whether a word begins. */
static size_t skip_blocks(const struct fc_firsts *firsts, struct fc_span text, size_t pos)
{
    for (; text.len - pos >= 16; pos += 16) {
        const fc_simd bytes = fc_simd_at(text.data + pos);
        const fc_simd before = fc_simd_at(text.data + pos - 1);
        /* The subtractions wrap around, so one comparison tests a whole range. */
        const fc_simd after_letter = (fc_simd)((before | CASE_BIT) - 'a' < (fc_simd){} + 26);
        const fc_simd after_digit = (fc_simd)(before - '0' < (fc_simd){} + 10);
        const fc_simd inside_word = after_letter | after_digit;
        fc_simd wanted = {};
        for (uint32_t i = 0; i < firsts->count; i++)
            wanted |= (fc_simd)((bytes | CASE_BIT) == firsts->letters[i]);
        unsigned first = fc_simd_first((wanted & ~inside_word) | (bytes & NON_ASCII_BIT));
        if (first < 16)
            return pos + first;
    }
    return pos;
}

/* Whether skipping must stop at this byte. The bitwise operators avoid branches. */
static bool stops_skipping(const struct fc_firsts *firsts, uint8_t c, bool at_word_start)
{
    return (c >= NON_ASCII_BIT) | (at_word_start & firsts->has[c]);
}

/* Advances `reader` to the next word that may match. The inner loop skips ASCII text, until a word
 * begins with a wanted letter or a non-ASCII byte appears. The outer loop resumes after an accented
 * letter inside a word, such as the "ü" of "für", because that word's first letter has already
 * ruled it out. Any other non-ASCII character ends the scan, since it may fold to a wanted
 * letter. */
void fc_skip_words(const struct fc_firsts *firsts, int language, struct fc_word_reader *reader)
{
    const uint8_t *text = reader->text.data;
    size_t pos = reader->pos;
    size_t len = reader->text.len;
    bool at_word_start = true;
    /* If stemming can change a word's first letter, that letter rules nothing out. */
    if (!fc_stem_keeps_first(language))
        return;

    for (;;) {
        while (pos < len && !stops_skipping(firsts, text[pos], at_word_start)) {
            pos++;
            if (firsts->count <= FC_FIRSTS_VECTORS)
                pos = skip_blocks(firsts, reader->text, pos);
            at_word_start = !is_ascii_alnum(text[pos - 1]);
        }
        if (at_word_start || !is_accented(text, pos, len))
            break;
        pos += 2; /* an accented letter inside a word that is being skipped */
    }

    /* If the scan stopped at any other non-ASCII character, it may be in the middle of a word. Go
     * back to the start of that word, so that the reader gets all of it. */
    while (pos < len && pos > reader->pos &&
           (is_ascii_alnum(text[pos - 1]) || text[pos - 1] >= NON_ASCII_BIT))
        pos--;
    reader->pos = pos;
}
