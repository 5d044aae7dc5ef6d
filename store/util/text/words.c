#include "store/util/text/words.h"

#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

#include "store/util/simd.h"

enum { FOLD_MAX = 32 }; /* code points that one may become */

/* Letters that Unicode does not decompose and people type without their stroke. */
static int32_t plain_letter(int32_t c)
{
    switch (c) {
    case 0xf8: /* o with stroke */
        return 'o';
    case 0x111: /* d with stroke */
        return 'd';
    case 0x127: /* h with stroke */
        return 'h';
    case 0x131: /* dotless i */
        return 'i';
    case 0x142: /* l with stroke */
        return 'l';
    default:
        return c;
    }
}

static size_t put(int32_t c, char *out, size_t len, size_t max)
{
    utf8proc_uint8_t bytes[4];
    c = plain_letter(c);
    if (c == 0xe6 || c == 0x153) { /* ae, oe */
        if (len + 2 > max)
            return 0;
        memcpy(out + len, c == 0xe6 ? "ae" : "oe", 2);
        return 2;
    }
    size_t size = (size_t)utf8proc_encode_char(c, bytes);
    if (size == 0 || len + size > max)
        return 0;
    memcpy(out + len, bytes, size);
    return size;
}

/* Appends a code point folded; false when it did not fit. */
static bool fold_point(int32_t c, char *out, size_t *len, size_t max)
{
    int32_t points[FOLD_MAX];
    int boundary = UTF8PROC_BOUNDCLASS_START;
    if (c >= 0 && c < 0x80) {
        if (*len == max)
            return false;
        out[(*len)++] = (char)(c >= 'A' && c <= 'Z' ? c | 0x20 : c);
        return true;
    }
    utf8proc_ssize_t count =
        utf8proc_decompose_char(c, points, FOLD_MAX,
                                UTF8PROC_COMPAT | UTF8PROC_DECOMPOSE | UTF8PROC_CASEFOLD |
                                    UTF8PROC_STRIPMARK | UTF8PROC_IGNORE,
                                &boundary);
    for (utf8proc_ssize_t i = 0; i < count && i < FOLD_MAX; i++) {
        size_t size = put(points[i], out, *len, max);
        if (size == 0)
            return false;
        *len += size;
    }
    return true;
}

enum class { CLASS_BREAK, CLASS_WORD, CLASS_MARK, CLASS_ALONE };

static bool is_alone(int32_t c)
{
    return (c >= 0x0e00 && c <= 0x0eff) || (c >= 0x1000 && c <= 0x109f) ||
           (c >= 0x1780 && c <= 0x17ff) || (c >= 0x3040 && c <= 0x30ff) ||
           (c >= 0x3400 && c <= 0x4dbf) || (c >= 0x4e00 && c <= 0x9fff) ||
           (c >= 0xf900 && c <= 0xfaff) || (c >= 0x20000 && c <= 0x3ffff);
}

#define IN(name) (1u << UTF8PROC_CATEGORY_##name)

static enum class class_of(int32_t c) {
    const unsigned letters = IN(LU) | IN(LL) | IN(LT) | IN(LM) | IN(LO) | IN(ND) | IN(NL) | IN(NO);
    const unsigned marks = IN(MN) | IN(MC) | IN(ME) | IN(CF); /* CF: soft hyphens, joiners */
    unsigned category = 1u << utf8proc_category(c);
    if (category & letters) return is_alone(c) ? CLASS_ALONE : CLASS_WORD;
    return category & marks ? CLASS_MARK : CLASS_BREAK;
}

/* The code point at `pos`, -1 for a byte that begins none; *size is at least 1. */
static int32_t point_at(struct fc_span text, size_t pos, size_t *size)
{
    int32_t c = text.data[pos];
    *size = 1;
    if (c < 0x80)
        return c;
    utf8proc_ssize_t taken =
        utf8proc_iterate(text.data + pos, (utf8proc_ssize_t)(text.len - pos), &c);
    *size = taken > 0 ? (size_t)taken : 1;
    return taken > 0 ? c : -1;
}

/* What a letter or digit of ASCII is in a folded word; 0: it is none. */
#define BOTH(c) [c] = c, [c - 32] = c
static const char folded[256] = {
    ['0'] = '0', ['1'] = '1', ['2'] = '2', ['3'] = '3', ['4'] = '4', ['5'] = '5',
    ['6'] = '6', ['7'] = '7', ['8'] = '8', ['9'] = '9', BOTH('a'),   BOTH('b'),
    BOTH('c'),   BOTH('d'),   BOTH('e'),   BOTH('f'),   BOTH('g'),   BOTH('h'),
    BOTH('i'),   BOTH('j'),   BOTH('k'),   BOTH('l'),   BOTH('m'),   BOTH('n'),
    BOTH('o'),   BOTH('p'),   BOTH('q'),   BOTH('r'),   BOTH('s'),   BOTH('t'),
    BOTH('u'),   BOTH('v'),   BOTH('w'),   BOTH('x'),   BOTH('y'),   BOTH('z'),
};

/* The ASCII letter that a letter of Latin-1 at `pos` is folded to; 0: there is no such letter. */
static char folded_latin1(struct fc_span text, size_t pos)
{
    static const char letters[] = "aaaaaa-ceeeeiiii-nooooo-ouuuuy--"  /* from U+00C0 */
                                  "aaaaaa-ceeeeiiii-nooooo-ouuuuy-y"; /* from U+00E0 */
    if (text.data[pos] != 0xc3 || pos + 1 == text.len || (text.data[pos + 1] & 0xc0) != 0x80)
        return '\0';
    char letter = letters[text.data[pos + 1] & 0x3f];
    return (char)(letter == '-' ? '\0' : letter);
}

/* Takes what continues a word; false at its end. */
static bool take(struct fc_word_reader *reader, struct fc_word *word, bool *full)
{
    size_t size = 1;
    uint8_t byte = reader->text.data[reader->pos];
    char plain = (char)(byte < 0x80 ? folded[byte] : folded_latin1(reader->text, reader->pos));
    if (plain != '\0') {
        if (word->len < FC_WORD_BYTES_MAX && !*full)
            word->text[word->len++] = plain;
        else
            *full = true;
        reader->pos += byte < 0x80 ? 1 : 2;
        word->end = reader->pos;
        return true;
    }
    if (byte < 0x80)
        return false;
    int32_t c = point_at(reader->text, reader->pos, &size);
    enum class kind = c < 0 ? CLASS_BREAK : class_of(c);
    bool fresh = word->end == word->at;
    if (kind == CLASS_BREAK || (kind == CLASS_MARK && fresh) || (kind == CLASS_ALONE && !fresh))
        return false;
    if (!*full)
        *full = !fold_point(c, word->text, &word->len, FC_WORD_BYTES_MAX);
    reader->pos += size;
    word->end = reader->pos;
    return kind != CLASS_ALONE;
}

/* How many of sixteen bytes, from the first, are letters and digits of ASCII; `out` gets them
 * folded, and what follows. */
static inline size_t fold_sixteen(const uint8_t *bytes, char out[16])
{
    const fc_simd some = fc_simd_at(bytes), small = some | 0x20; /* digits have that bit */
    const fc_simd letters = (fc_simd)(small - 'a' < (fc_simd){0} + 26);
    const fc_simd digits = (fc_simd)(some - '0' < (fc_simd){0} + 10);
    memcpy(out, &small, sizeof small);
    return fc_simd_first(~(letters | digits));
}

/* Most words are of ASCII: what a word begins with of that, after what divides it from the last. */
static inline void begin(struct fc_word_reader *reader, struct fc_word *word)
{
    const uint8_t *at = reader->text.data + reader->pos;
    const uint8_t *end = reader->text.data + reader->text.len;
    size_t len = 0, more = 16;
    while (at < end && *at < 0x80 && !folded[*at])
        at++;
    word->at = (size_t)(at - reader->text.data);
    for (; more == 16 && end - at >= 16 && len + 16 <= FC_WORD_BYTES_MAX; at += more, len += more)
        more = fold_sixteen(at, word->text + len);
    for (char c; more == 16 && at < end && len < FC_WORD_BYTES_MAX && (c = folded[*at]); at++)
        word->text[len++] = c;
    word->len = len;
    word->end = reader->pos = (size_t)(at - reader->text.data);
}

/* The general case. It is kept out of line so that the common one saves no registers. */
__attribute__((noinline)) static bool read_word(struct fc_word_reader *reader, struct fc_word *word)
{
    while (reader->pos < reader->text.len) {
        bool full = false;
        begin(reader, word);
        while (reader->pos < reader->text.len && take(reader, word, &full))
            ;
        if (word->len > 0)
            return true;
        if (word->end == word->at && reader->pos < reader->text.len) { /* no word begins so */
            size_t size;
            (void)point_at(reader->text, reader->pos, &size);
            reader->pos += size;
        }
    }
    return false;
}

bool fc_word_next(struct fc_word_reader *reader, struct fc_word *word)
{
    const uint8_t *text = reader->text.data;
    size_t at = reader->pos;
    while (at < reader->text.len && text[at] < 0x80 && !folded[text[at]])
        at++;
    reader->pos = at;
    size_t left = reader->text.len - at, len = 0;
    if (left == 0)
        return false;
    if (left >= 16)
        len = fold_sixteen(text + at, word->text);
    for (char c; left < 16 && len < left && (c = folded[text[at + len]]); len++)
        word->text[len] = c;
    if (len == 16 || (len < left && text[at + len] >= 0x80))
        return read_word(reader, word);
    word->at = at;
    word->len = len;
    word->end = reader->pos = at + len;
    return true;
}

static bool is_umlaut(int32_t c)
{
    return c == 0xe4 || c == 0xf6 || c == 0xfc || c == 0xc4 || c == 0xd6 || c == 0xdc;
}

static bool has_umlaut(char c)
{
    return c == 'a' || c == 'o' || c == 'u';
}

size_t fc_word_written_out(struct fc_span word, char out[FC_WORD_BYTES_MAX])
{
    enum { DIAERESIS = 0x308 };
    size_t len = 0;
    bool any = false;
    for (size_t pos = 0, size; pos < word.len; pos += size) {
        int32_t c = point_at(word, pos, &size);
        bool umlaut = is_umlaut(c) || (c == DIAERESIS && len > 0 && has_umlaut(out[len - 1]));
        if (c >= 0 && !fold_point(c, out, &len, FC_WORD_BYTES_MAX))
            return 0;
        if (umlaut && len == FC_WORD_BYTES_MAX)
            return 0;
        if (umlaut)
            out[len++] = 'e';
        any = any || umlaut;
    }
    return any ? len : 0;
}

unsigned fc_word_edits(struct fc_span a, struct fc_span b, unsigned max)
{
    uint8_t rows[3][FC_WORD_BYTES_MAX + 1];
    size_t apart = a.len > b.len ? a.len - b.len : b.len - a.len;
    if (apart > max)
        return max + 1;
    for (size_t j = 0; j <= b.len; j++)
        rows[0][j] = (uint8_t)j;
    for (size_t i = 1; i <= a.len; i++) {
        uint8_t *row = rows[i % 3], *above = rows[(i + 2) % 3], *two = rows[(i + 1) % 3];
        unsigned least = row[0] = (uint8_t)i;
        for (size_t j = 1; j <= b.len; j++) {
            unsigned cost = above[j - 1] + (a.data[i - 1] != b.data[j - 1]);
            cost = above[j] + 1u < cost ? above[j] + 1u : cost;
            cost = row[j - 1] + 1u < cost ? row[j - 1] + 1u : cost;
            if (i > 1 && j > 1 && a.data[i - 1] == b.data[j - 2] && a.data[i - 2] == b.data[j - 1])
                cost = two[j - 2] + 1u < cost ? two[j - 2] + 1u : cost;
            row[j] = (uint8_t)cost;
            least = cost < least ? cost : least;
        }
        if (least > max)
            return max + 1;
    }
    return rows[a.len % 3][b.len];
}

size_t fc_character_write(int32_t point, char out[4])
{
    utf8proc_ssize_t len = utf8proc_encode_char(point, (utf8proc_uint8_t *)out);
    return len > 0 ? (size_t)len : 0;
}

static size_t category_at(struct fc_span text, size_t pos, unsigned categories)
{
    size_t size;
    int32_t c = pos < text.len ? point_at(text, pos, &size) : -1;
    return c >= 0 && 1u << utf8proc_category(c) & categories ? size : 0;
}

size_t fc_blank_at(struct fc_span text, size_t pos)
{
    if (pos < text.len && text.data[pos] < 0x80)
        return text.data[pos] <= ' ' || text.data[pos] == 0x7f;
    return category_at(text, pos, IN(ZS) | IN(ZL) | IN(ZP) | IN(CC));
}

size_t fc_unseen_at(struct fc_span text, size_t pos)
{
    return category_at(text, pos, IN(CF));
}

size_t fc_fold(struct fc_span text, char *out, size_t max)
{
    size_t len = 0;
    bool gap = false;
    for (size_t pos = 0, size; pos < text.len; pos += size) {
        int32_t c = point_at(text, pos, &size);
        if (c > ' ' && c < 0x80 && !gap && len < max) {
            out[len++] = (char)(c >= 'A' && c <= 'Z' ? c | 0x20 : c);
            continue;
        }
        if (c < 0)
            continue;
        if (c <= ' ' || c == 0xa0 || (c >= 0x2000 && c <= 0x200a) || c == 0x3000) {
            gap = len > 0;
            continue;
        }
        size_t before = len;
        if (gap && len < max)
            out[len++] = ' ';
        if (!fold_point(c, out, &len, max)) {
            len = before;
            break;
        }
        gap = false;
    }
    return len;
}

uint32_t fc_words_fingerprint(void)
{
    const char *const versions[] = {utf8proc_version(), " ", utf8proc_unicode_version()};
    uint32_t sum = 0;
    for (size_t i = 0; i < sizeof versions / sizeof versions[0]; i++)
        for (const char *at = versions[i]; *at; at++)
            sum = (sum ^ (uint8_t)*at) * 0x01000193u;
    return sum;
}

void fc_text_compose(struct fc_buf *text, size_t from)
{
    enum { ACCENT_LEAD = 0xcc }; /* U+0300 to U+033F */
    utf8proc_uint8_t *composed = NULL;
    if (text->len <= from || !memchr(text->data + from, ACCENT_LEAD, text->len - from))
        return;
    utf8proc_ssize_t len = utf8proc_map(text->data + from, (utf8proc_ssize_t)(text->len - from),
                                        &composed, UTF8PROC_STABLE | UTF8PROC_COMPOSE);
    text->failed = text->failed || len == UTF8PROC_ERROR_NOMEM;
    if (len >= 0) {
        text->len = from;
        fc_buf_append(text, composed, (size_t)len);
    }
    free(composed);
}
