/* Normalises a text into the key by which phrases are looked up (table.h). */
#include "store/model/codes/table.h"
#include "store/util/ascii.h"
#include "store/util/text/words.h"

/* Appends a byte to the key, and marks that a phrase may end where letters and digits meet. Returns
 * false if the key is full. */
static bool append(struct fc_code_key *key, char c)
{
    if (key->len + 1 == FC_CODE_KEY_BYTES)
        return false;
    if (key->len > 0 &&
        fc_ascii_digit((uint8_t)c) != fc_ascii_digit((uint8_t)key->text[key->len - 1])) {
        key->ends[key->len - 1] = true;
    }
    if (key->len > 1 && fc_ascii_digit((uint8_t)c) && key->text[key->len - 1] == 'v')
        key->ends[key->len - 2] = true; /* a version may begin with "v": "GPLv3" */
    key->ends[key->len] = false;
    key->text[key->len++] = c;
    return true;
}

static void end_word(struct fc_code_key *key)
{
    if (key->len > 0)
        key->ends[key->len - 1] = true;
}

/* The length of "http://", "https://" or "www." at `pos`, else 0. */
static size_t url_prefix_len(struct fc_span text, size_t pos)
{
    static const char *const starts[] = {"http://", "https://", "www."};
    struct fc_span rest = fc_span(text.data + pos, text.len - pos);
    int first = rest.data[0] | 0x20; /* in lower case */
    for (size_t i = 0; (first == 'h' || first == 'w') && i < sizeof starts / sizeof *starts; i++)
        if (fc_ascii_begins(rest, starts[i]))
            return strlen(starts[i]);
    return 0;
}

/* Appends the non-ASCII word at `*pos`, with case and accents folded, or else skips to the next
 * word. Returns false if the key is full. */
static bool append_folded(struct fc_code_key *key, struct fc_span text, size_t *pos)
{
    struct fc_word_reader reader = {text, *pos};
    struct fc_word word;
    if (!fc_word_next(&reader, &word)) {
        *pos = text.len;
        return true;
    }
    if (word.at > *pos) { /* a dash or the like; a URL may follow */
        *pos = word.at;
        return true;
    }
    for (size_t i = 0; i < word.len; i++)
        if (!append(key, word.text[i]))
            return false;
    *pos = word.end;
    return true;
}

bool fc_code_key_make(struct fc_span text, struct fc_code_key *key)
{
    key->len = 0;
    /* Each round consumes a URL's prefix, a word or a separator. A word is copied directly for as
     * long as it is ASCII, and append_folded handles the rest. */
    for (size_t pos = 0; pos < text.len;) {
        size_t start = pos, skipped = url_prefix_len(text, pos);
        pos += skipped;
        for (; !skipped && pos < text.len; pos++) {
            uint8_t c = text.data[pos];
            if (!fc_ascii_letter(c) && !fc_ascii_digit(c))
                break;
            if (!append(key, (char)(c | 0x20))) /* in lower case */
                return false;
        }
        if (pos < text.len && text.data[pos] >= 0x80 && !append_folded(key, text, &pos))
            return false;
        if (pos == start)
            pos++; /* skip a separator */
        end_word(key);
    }
    key->text[key->len] = 0;
    return key->len > 0;
}

/* Returns the length of the separator or harmless mark at the start of the text, or 0. */
static size_t separator_len(struct fc_span text)
{
    static const char *const marks[] = {"\u00a0", "\u202f", "\u2009", "\u00ad", "‐",  "‑",     "–",
                                        "—",      "®",      "™",      "’",      "„",  "“",     "”",
                                        "«",      "»",      "✓",      "✔",      "✅", "\ufe0f"};
    if (text.data[0] <= ' ' || strchr("-_./:,;()#&+'\"", text.data[0]))
        return 1;
    for (size_t i = 0; text.data[0] >= 0x80 && i < sizeof marks / sizeof marks[0]; i++)
        if (fc_ascii_begins(text, marks[i]))
            return strlen(marks[i]);
    return 0;
}

static bool are_separators(struct fc_span text)
{
    for (size_t len; text.len > 0; text = fc_span_from(text, len))
        if ((len = separator_len(text)) == 0)
            return false;
    return true;
}

bool fc_code_has_sign(struct fc_span text)
{
    static const char *const dashes[] = {"-", "–", "—"};
    struct fc_word_reader reader = {text, 0};
    struct fc_word word;
    size_t end = 0;
    for (; fc_word_next(&reader, &word); end = word.end)
        if (word.at > end && !are_separators(fc_span(text.data + end, word.at - end)))
            return true;
    const struct fc_span rest = fc_span_from(text, end);
    for (size_t i = 0; i < sizeof dashes / sizeof dashes[0]; i++)
        if (memmem(rest.data, rest.len, dashes[i], strlen(dashes[i])))
            return true;
    return !are_separators(rest);
}
