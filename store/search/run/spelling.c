/* Spelling correction for words that occur in no document. */
#include <string.h>

#include "store/search/read/unmerged.h"
#include "store/search/run/priv.h"
#include "store/util/ascii.h"

enum { SHORTEST = 4, LONG = 8, LETTER_MAX = 4 };

/* Candidate letters, by the script of the word's first letter. */
static const char *const alphabets[] = {
    "abcdefghijklmnopqrstuvwxyz",
    "αβγδεζηθικλμνξοπρστυφχψω",
    "абвгдежзиклмнопрстуфхцчшщъьюя",
};

struct respelling {
    struct fc_search_run *run;
    struct fc_span word;
    uint32_t languages; /* its possible languages, if known */
    size_t begun;       /* the length of its longest prefix that starts an indexed word */
    char *out;
    size_t len;
    uint32_t best;
    bool in_order; /* on a tie, the first word in the dictionary wins */
};

/* One edit easily turns a short word into another, and names are short: "Kiel" is not "Kiez", nor
 * "Lyon" the Finnish "työn". So a candidate must start alike, and be indexed or in a plausible
 * language. */
static bool may_be_meant(const struct respelling *r, struct fc_span word, uint32_t rows,
                         uint32_t languages)
{
    enum { SHORT = 6 };
    return r->word.len >= SHORT ||
           (word.data[0] == r->word.data[0] && (rows > 0 || languages & r->languages));
}

/* Whether a document that the caller can find has the word. The dictionary also has the words of
 * hidden documents, and of deleted ones until they are purged. Moves the cursors. */
static enum fc_err is_visible(struct fc_search_run *run, struct fc_span word, bool *visible)
{
    struct fc_docs *docs = fc_docs_create();
    enum fc_err err = docs ? FC_OK : FC_E_NOMEM;
    for (uint8_t tier = 0; tier < FC_TIERS && err == FC_OK && !*visible; tier++) {
        err = fc_run_item(run, tier, word, docs);
        *visible = fc_docs_count_and(docs, run->seen) > 0;
    }
    fc_docs_destroy(docs);
    return err;
}

/* Scores frequent words and thesaurus words higher. */
static enum fc_err weigh(struct respelling *r, struct fc_span word, uint32_t rows)
{
    struct fc_known_word known = fc_known_word(word);
    uint32_t weight = 2 * rows + (known.languages ? 1000 : 0);
    bool earlier =
        r->in_order && weight == r->best && fc_span_cmp(word, fc_span(r->out, r->len)) < 0;
    if (known.small || (weight <= r->best && !earlier) ||
        !may_be_meant(r, word, rows, known.languages))
        return FC_OK;
    bool visible = known.languages != 0;
    enum fc_err err = is_visible(r->run, word, &visible);
    if (visible) {
        memcpy(r->out, word.data, word.len);
        r->len = word.len;
        r->best = weight;
    }
    return err;
}

/* A word that shares its first `same` bytes with the typed one. */
static enum fc_err try_word(struct respelling *r, struct fc_span word, size_t same)
{
    struct fc_word_places places = {0};
    if (word.len < SHORTEST - 1 || word.len > FC_WORD_BYTES_MAX)
        return FC_OK;
    enum fc_err err = same <= r->begun ? fc_run_word_places(r->run, word, &places) : FC_OK;
    return err == FC_OK ? weigh(r, word, places.rows + fc_run_waits(r->run, word)) : err;
}

static size_t shared_bytes(struct fc_span a, struct fc_span b)
{
    size_t shared = 0;
    while (shared < a.len && shared < b.len && a.data[shared] == b.data[shared])
        shared++;
    return shared;
}

/* Uses the indexed words on either side of its sort position. */
static enum fc_err find_begun(struct respelling *r, struct fc_kv_cursor *cursor)
{
    struct fc_index_key key = fc_index_key_word(r->word);
    struct fc_span at = fc_index_span(&key), found, row;
    size_t head = at.len - r->word.len, most = head + r->begun;
    for (int side = 0; side < 2; side++) {
        enum fc_err err = side ? fc_kv_seek_before(cursor, at, &found, &row)
                               : fc_kv_seek(cursor, at, &found, &row);
        if (err != FC_OK && err != FC_E_MISSING)
            return err;
        size_t shared = err == FC_OK ? shared_bytes(at, found) : 0;
        most = shared > most ? shared : most;
    }
    r->begun = most - head;
    return FC_OK;
}

static size_t letter(const char *text)
{
    size_t len = 1;
    while (((unsigned char)text[len] & 0xc0) == 0x80)
        len++;
    return len;
}

static size_t letter_at(struct fc_span word, size_t at)
{
    size_t end = at + 1;
    while (end < word.len && (word.data[end] & 0xc0) == 0x80)
        end++;
    return end - at;
}

static const char *alphabet_of(struct fc_span word)
{
    uint8_t first = word.data[0];
    return alphabets[first < 0x80 ? 0 : first < 0xd0 ? 1 : 2];
}

/* The word with `from..to` replaced. */
static enum fc_err try_with(struct respelling *r, size_t from, size_t to, const char *text,
                            size_t len)
{
    char made[FC_WORD_BYTES_MAX + 2 * LETTER_MAX];
    memcpy(made, r->word.data, from);
    memcpy(made + from, text, len);
    memcpy(made + from + len, r->word.data + to, r->word.len - to);
    return try_word(r, fc_span(made, r->word.len - (to - from) + len), from);
}

/* All words one edit away: deletion, transposition, insertion, substitution. */
static enum fc_err try_edits(struct respelling *r)
{
    const char *word = (const char *)r->word.data, *alphabet = alphabet_of(r->word);
    char swapped[2 * LETTER_MAX];
    enum fc_err err = FC_OK;
    for (size_t at = 0, size; at <= r->word.len && err == FC_OK; at += size) {
        bool end = at == r->word.len;
        size = end ? 1 : letter_at(r->word, at);
        size_t next = at + size < r->word.len ? letter_at(r->word, at + size) : 0;
        if (!end)
            err = try_with(r, at, at + size, "", 0);
        if (err == FC_OK && !end && next > 0 && size + next <= sizeof swapped) {
            memcpy(swapped, word + at + size, next);
            memcpy(swapped + next, word + at, size);
            err = try_with(r, at, at + size + next, swapped, size + next);
        }
        for (const char *c = alphabet; *c && err == FC_OK; c += letter(c)) {
            err = try_with(r, at, at, c, letter(c));
            if (err == FC_OK && !end)
                err = try_with(r, at, at + size, c, letter(c));
        }
    }
    return err;
}

/* -- two edits away ---------------------------------------------------------------------------- */

static bool has_digit(struct fc_span word)
{
    for (size_t i = 0; i < word.len; i++)
        if (fc_ascii_digit(word.data[i]))
            return true;
    return false;
}

/* Edit distance over the sorted dictionary: each letter of a word has a row of distances to the
 * prefixes of the typed word, and the next word reuses the rows of their common prefix
 * (Damerau-Levenshtein, as in fc_word_edits). */
struct closeness {
    struct fc_span word;
    uint8_t rows[FC_WORD_BYTES_MAX + 1][FC_WORD_BYTES_MAX + 1];
    uint8_t text[FC_WORD_BYTES_MAX]; /* that the rows are of */
    size_t count;                    /* of them */
};
enum { FAR = 2 }; /* the maximum number of edits */

/* Computes the row for one more letter; false: no word with this prefix is close. */
static bool add_letter(struct closeness *closeness, uint8_t c)
{
    struct fc_span word = closeness->word;
    size_t i = ++closeness->count;
    uint8_t *row = closeness->rows[i], *above = closeness->rows[i - 1], least;
    closeness->text[i - 1] = c;
    least = row[0] = (uint8_t)i;
    for (size_t j = 1; j <= word.len; j++) {
        unsigned cost = above[j - 1] + (c != word.data[j - 1]);
        cost = above[j] + 1u < cost ? above[j] + 1u : cost;
        cost = row[j - 1] + 1u < cost ? row[j - 1] + 1u : cost;
        if (i > 1 && j > 1 && c == word.data[j - 2] && closeness->text[i - 2] == word.data[j - 1] &&
            closeness->rows[i - 2][j - 2] + 1u < cost)
            cost = closeness->rows[i - 2][j - 2] + 1u;
        row[j] = (uint8_t)cost;
        least = row[j] < least ? row[j] : least;
    }
    return least <= FAR;
}

/* Whether a word is close. `*away`: the length of a prefix that rules out every word that starts
 * with it, or 0. A word with digits is a name or number, and is suggested only if the user typed
 * digits; one that ends in FC_TERM_PART is not a word. */
static bool is_close(struct closeness *closeness, struct fc_span known, size_t *away)
{
    closeness->count = shared_bytes(known, fc_span(closeness->text, closeness->count));
    for (size_t i = closeness->count; i < known.len; i++) {
        uint8_t c = known.data[i];
        if (i < FC_WORD_BYTES_MAX && c >= ' ' && !fc_ascii_digit(c) && add_letter(closeness, c))
            continue;
        closeness->count = i;
        *away = i + 1;
        return false;
    }
    *away = 0;
    return closeness->rows[known.len][closeness->word.len] <= FAR;
}

/* The first key after all words with this prefix. All digits are skipped at once. */
static struct fc_index_key behind(struct fc_span known, size_t len)
{
    struct fc_index_key key = fc_index_key_word(fc_span(known.data, len));
    uint8_t *last = &key.b[key.len - 1];
    *last = fc_ascii_digit(*last) ? '9' + 1 : (uint8_t)(*last + 1);
    return key;
}

/* Finds indexed words two edits away, assuming that the first letter is right. Hopeless prefixes
 * are skipped: many words are numbers and hashes. */
static enum fc_err try_dictionary(struct respelling *r, const struct fc_search_run *part)
{
    enum { STEPS = 4 }; /* stepping over this many is no slower than a seek */
    struct fc_index_key from = fc_index_key_word(fc_span(r->word.data, 1));
    struct closeness closeness = {.word = r->word};
    struct fc_span key, row;
    size_t steps = 0;
    for (size_t j = 0; j <= r->word.len; j++)
        closeness.rows[0][j] = (uint8_t)j;
    enum fc_err err = fc_kv_seek(part->cursor, fc_index_span(&from), &key, &row);
    while (err == FC_OK && fc_span_begins(key, fc_span(from.b, 2))) {
        struct fc_span known = fc_span(key.data + 1, key.len - 1);
        size_t away;
        if (is_close(&closeness, known, &away)) {
            from = fc_index_key_word(known);
            err = try_word(r, fc_span(from.b + 1, known.len), 0);
            if (err == FC_OK)
                err = fc_kv_seek(part->cursor, fc_index_span(&from), &key, &row);
        }
        steps = away > 0 ? steps + 1 : 0;
        if (err == FC_OK && steps > STEPS) {
            struct fc_index_key next = behind(known, away);
            err = fc_kv_seek(part->cursor, fc_index_span(&next), &key, &row);
            steps = 0;
        } else if (err == FC_OK) {
            err = fc_kv_next(part->cursor, &key, &row);
        }
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_run_respelled(struct fc_search_run *run, struct fc_span word, uint32_t languages,
                             char out[FC_WORD_BYTES_MAX], size_t *len)
{
    struct respelling respelling = {.run = run, .word = word, .languages = languages, .out = out};
    *len = 0;
    if (word.len < SHORTEST || word.len > FC_WORD_BYTES_MAX)
        return FC_OK;
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < run->part_count && err == FC_OK; i++)
        err = find_begun(&respelling, run->parts[i]->cursor);
    if (err == FC_OK)
        err = try_edits(&respelling);
    respelling.in_order = respelling.len == 0 && word.len >= LONG && !has_digit(word);
    for (uint32_t i = 0; respelling.in_order && i < run->part_count && err == FC_OK; i++)
        err = try_dictionary(&respelling, run->parts[i]);
    *len = respelling.len;
    return err;
}

/* -- run-together words ------------------------------------------------------------------------ */

/* The lesser score of the two halves of one split. */
static enum fc_err weigh_cut(struct fc_search_run *run, struct fc_span word, size_t at,
                             uint32_t *weight)
{
    struct fc_span halves[] = {fc_span(word.data, at), fc_span(word.data + at, word.len - at)};
    enum fc_err err = FC_OK;
    *weight = UINT32_MAX;
    for (int i = 0; i < 2 && err == FC_OK; i++) {
        struct fc_word_places places;
        err = fc_run_word_places(run, halves[i], &places);
        uint32_t known = fc_known_word(halves[i]).languages ? 8 : 0;
        uint32_t there = places.rows + known;
        *weight = there < *weight ? there : *weight;
    }
    return err;
}

enum fc_err fc_run_cut(struct fc_search_run *run, struct fc_span word, size_t *at)
{
    enum { PART_MIN = 3 };
    uint32_t best = 0, weight;
    enum fc_err err = FC_OK;
    *at = 0;
    for (size_t i = 1; i < word.len && err == FC_OK; i++) {
        bool sort = fc_ascii_digit(word.data[i]) != fc_ascii_digit(word.data[i - 1]);
        if ((word.data[i] & 0xc0) == 0x80 || (!sort && (i < PART_MIN || word.len - i < PART_MIN)))
            continue;
        err = weigh_cut(run, word, i, &weight);
        if (err == FC_OK && weight > 0 && weight + (sort ? 100 : 0) > best) {
            best = weight + (sort ? 100 : 0);
            *at = i;
        }
    }
    return err;
}
