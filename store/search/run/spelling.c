/* Spelling correction for words that occur in no document. All words one edit away are generated
 * and looked up. If none exists, the dictionary is scanned for words two edits from a long one. The
 * end of the file splits words that were run together.
 *
 * The dictionary is the index's sorted list of words; each replica ("part") of a search has its
 * own. For each word it has the number of postings rows, one per field and range of documents,
 * which serves as an estimate of its frequency. fc_known_word looks a word up in the thesaurus
 * instead, and gives its `languages` there. */
#include <string.h>

#include "store/search/read/unmerged.h"
#include "store/search/run/priv.h"
#include "store/util/ascii.h"

enum {
    THESAURUS_BONUS = 1000,     /* for a correction that the thesaurus has */
    THESAURUS_HALF_BONUS = 8,   /* for such a half of a split word */
    DIGIT_BOUNDARY_BONUS = 100, /* for a split between a letter and a digit */
};

enum { WORD_BYTES_MIN = 4, TWO_EDITS_BYTES_MIN = 8, LETTER_BYTES_MAX = 4 };

/* Candidate letters, by the script of the word's first letter. */
static const char *const alphabets[] = {
    "abcdefghijklmnopqrstuvwxyz",
    "αβγδεζηθικλμνξοπρστυφχψω",
    "абвгдежзиклмнопрстуфхцчшщъьюя",
};

/* The search for the best correction of one word. */
struct respelling {
    struct fc_search_run *run;
    struct fc_span word;   /* the misspelt word */
    uint32_t languages;    /* a bit for each language that it may be in, or 0 */
    size_t indexed_prefix; /* the length of its longest prefix that starts an indexed word */
    char *out;             /* the best candidate so far, of `len` bytes */
    size_t len;
    uint32_t best_weight;
    bool breaks_ties; /* on a tie, the first word in the dictionary wins */
};

/* Whether the candidate `word` may be what the user meant. Any candidate for a long word may. But
 * one edit easily turns a short word into another, and names are short: "Kiel" is not "Kiez", nor
 * "Lyon" the Finnish "työn". So a candidate for a short word must have the same first byte. It must
 * also be in the index (`rows`), or in the thesaurus in one of the query's possible languages. */
static bool is_plausible_correction(const struct respelling *state, struct fc_span word,
                                    uint32_t rows, uint32_t languages)
{
    enum { SHORT = 6 };
    return state->word.len >= SHORT ||
           (word.data[0] == state->word.data[0] && (rows > 0 || languages & state->languages));
}

/* Sets `*visible` if one of the visible documents (`run->seen`) has the word in any field. It does
 * nothing if `*visible` is already set. The dictionary cannot answer this, because it also has the
 * words of hidden documents, and of deleted ones until they are purged. This moves the database
 * cursors. */
static enum fc_err check_visible(struct fc_search_run *run, struct fc_span word, bool *visible)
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

/* Makes the word the best candidate if it outweighs the previous one. `rows`, its number of
 * postings rows, estimates its frequency. Stop words are never suggested. */
static enum fc_err consider_candidate(struct respelling *state, struct fc_span word, uint32_t rows)
{
    struct fc_known_word known = fc_known_word(word);
    uint32_t weight = 2 * rows + (known.languages ? THESAURUS_BONUS : 0);
    bool wins_tie = state->breaks_ties && weight == state->best_weight &&
                    fc_span_cmp(word, fc_span(state->out, state->len)) < 0;
    if (known.stop_languages || (weight <= state->best_weight && !wins_tie) ||
        !is_plausible_correction(state, word, rows, known.languages))
        return FC_OK;

    /* A word of the thesaurus is accepted even if no document has it. */
    bool visible = known.languages != 0;
    enum fc_err err = check_visible(state->run, word, &visible);
    if (visible) {
        memcpy(state->out, word.data, word.len);
        state->len = word.len;
        state->best_weight = weight;
    }
    return err;
}

/* Tries a word that shares its first `shared` bytes with the typed one. The dictionary lookup is
 * skipped if no indexed word starts with those. */
static enum fc_err try_word(struct respelling *state, struct fc_span word, size_t shared)
{
    struct fc_word_places places = {};
    if (word.len < WORD_BYTES_MIN - 1 || word.len > FC_WORD_BYTES_MAX)
        return FC_OK;
    if (shared <= state->indexed_prefix) {
        enum fc_err err = fc_run_word_places(state->run, word, &places);
        if (err != FC_OK)
            return err;
    }
    /* Recent documents are not merged into the dictionary yet. They count as one more row. */
    const uint32_t pending_rows = fc_unmerged_has_word(state->run, word) ? 1 : 0;
    return consider_candidate(state, word, places.rows + pending_rows);
}

static size_t shared_bytes(struct fc_span a, struct fc_span b)
{
    size_t shared = 0;
    while (shared < a.len && shared < b.len && a.data[shared] == b.data[shared])
        shared++;
    return shared;
}

/* Raises `indexed_prefix` to the longest prefix that the word shares with any word of one
 * dictionary. Because that is sorted, only the next and the previous word need to be compared. */
static enum fc_err find_indexed_prefix(struct respelling *state, struct fc_kv_cursor *cursor)
{
    struct fc_index_key key = fc_index_key_word(state->word);
    struct fc_span at = fc_index_span(&key), found, row;
    size_t key_prefix_len = at.len - state->word.len,
           longest = key_prefix_len + state->indexed_prefix;
    for (int side = 0; side < 2; side++) {
        enum fc_err err;
        if (side == 0)
            err = fc_kv_seek(cursor, at, &found, &row);
        else
            err = fc_kv_seek_before(cursor, at, &found, &row);
        if (err != FC_OK && err != FC_E_MISSING)
            return err;
        size_t shared = err == FC_OK ? shared_bytes(at, found) : 0;
        if (shared > longest)
            longest = shared;
    }
    state->indexed_prefix = longest - key_prefix_len;
    return FC_OK;
}

static bool is_utf8_continuation(uint8_t byte)
{
    return (byte & 0xc0) == 0x80;
}

static size_t letter_bytes(const char *text)
{
    size_t len = 1;
    while (is_utf8_continuation((uint8_t)text[len]))
        len++;
    return len;
}

static size_t letter_bytes_at(struct fc_span word, size_t at)
{
    size_t end = at + 1;
    while (end < word.len && is_utf8_continuation(word.data[end]))
        end++;
    return end - at;
}

static const char *alphabet_of(struct fc_span word)
{
    enum { LATIN, GREEK, CYRILLIC };
    const uint8_t first = word.data[0];
    if (first < 0x80)
        return alphabets[LATIN];
    return alphabets[first < 0xd0 ? GREEK : CYRILLIC]; /* in UTF-8, Cyrillic starts at d0 80 */
}

/* Tries the word with the bytes `from..to` replaced by `text`. */
static enum fc_err try_replacement(struct respelling *state, size_t from, size_t to,
                                   const char *text, size_t len)
{
    char edited[FC_WORD_BYTES_MAX + 2 * LETTER_BYTES_MAX];
    memcpy(edited, state->word.data, from);
    memcpy(edited + from, text, len);
    memcpy(edited + from + len, state->word.data + to, state->word.len - to);
    return try_word(state, fc_span(edited, state->word.len - (to - from) + len), from);
}

/* All words one edit away: deletion, transposition, insertion, substitution. */
static enum fc_err try_edits(struct respelling *state)
{
    const char *word = (const char *)state->word.data, *alphabet = alphabet_of(state->word);
    char swapped[2 * LETTER_BYTES_MAX];
    enum fc_err err = FC_OK;
    /* `size` is the length in bytes of the letter at `at`, and `next` that of the following one.
     * The last round is past the end of the word, where only insertion applies. */
    for (size_t at = 0, size; at <= state->word.len && err == FC_OK; at += size) {
        bool end = at == state->word.len;
        size = end ? 1 : letter_bytes_at(state->word, at);
        size_t next = at + size < state->word.len ? letter_bytes_at(state->word, at + size) : 0;
        /* Delete the letter. */
        if (!end)
            err = try_replacement(state, at, at + size, "", 0);
        /* Swap the letter with the next one. */
        if (err == FC_OK && !end && next > 0 && size + next <= sizeof swapped) {
            memcpy(swapped, word + at + size, next);
            memcpy(swapped + next, word + at, size);
            err = try_replacement(state, at, at + size + next, swapped, size + next);
        }
        /* Insert each letter of the alphabet, and also substitute it. */
        for (const char *c = alphabet; *c && err == FC_OK; c += letter_bytes(c)) {
            err = try_replacement(state, at, at, c, letter_bytes(c));
            if (err == FC_OK && !end)
                err = try_replacement(state, at, at + size, c, letter_bytes(c));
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

/* The state for computing the Damerau-Levenshtein distance, as in fc_word_edits, from the typed
 * `word` to each word of the dictionary. rows[i][j] is the number of edits between the first i
 * bytes of the dictionary word and the first j bytes of the typed word.
 *
 * The dictionary is sorted, so neighbours share a prefix, whose rows are reused. After "station",
 * the word "status" needs new rows only for "u" and "s". */
struct edit_matrix {
    struct fc_span word;
    uint8_t rows[FC_WORD_BYTES_MAX + 1][FC_WORD_BYTES_MAX + 1];
    uint8_t text[FC_WORD_BYTES_MAX]; /* the dictionary word's prefix that the rows are for */
    size_t count;                    /* its length */
};

enum { EDITS_MAX = 2 };

/* Computes the row for one more letter. Returns false if no word with this prefix can be close. */
static bool add_letter(struct edit_matrix *matrix, uint8_t c)
{
    struct fc_span word = matrix->word;
    size_t i = ++matrix->count;
    uint8_t *row = matrix->rows[i], *above = matrix->rows[i - 1], least;
    matrix->text[i - 1] = c;
    least = row[0] = (uint8_t)i;
    for (size_t j = 1; j <= word.len; j++) {
        const unsigned substitution = above[j - 1] + (c != word.data[j - 1] ? 1u : 0u);
        const unsigned deletion = above[j] + 1u, insertion = row[j - 1] + 1u;
        unsigned cost = deletion < substitution ? deletion : substitution;
        if (insertion < cost)
            cost = insertion;
        const bool is_transposed =
            i > 1 && j > 1 && c == word.data[j - 2] && matrix->text[i - 2] == word.data[j - 1];
        if (is_transposed && matrix->rows[i - 2][j - 2] + 1u < cost)
            cost = matrix->rows[i - 2][j - 2] + 1u;
        row[j] = (uint8_t)cost;
        if (row[j] < least)
            least = row[j];
    }
    return least <= EDITS_MAX;
}

/* Whether an indexed word is within EDITS_MAX edits of the typed word. `*dead_prefix` gets the
 * length of a prefix that rules out every word that starts with it, or 0. Terms with digits are
 * names or numbers, and are never close. Nor are terms with a control character, which the index
 * uses as a marker (such as FC_TERM_PART). */
static bool is_close(struct edit_matrix *matrix, struct fc_span indexed, size_t *dead_prefix)
{
    /* Keep the rows of the prefix that this word shares with the previous one. */
    matrix->count = shared_bytes(indexed, fc_span(matrix->text, matrix->count));
    for (size_t i = matrix->count; i < indexed.len; i++) {
        uint8_t c = indexed.data[i];
        if (i < FC_WORD_BYTES_MAX && c >= ' ' && !fc_ascii_digit(c) && add_letter(matrix, c))
            continue;
        matrix->count = i;
        *dead_prefix = i + 1;
        return false;
    }
    *dead_prefix = 0;
    return matrix->rows[indexed.len][matrix->word.len] <= EDITS_MAX;
}

/* The first key after all words with this prefix. All digits are skipped at once. */
static struct fc_index_key key_after_prefix(struct fc_span indexed, size_t len)
{
    struct fc_index_key key = fc_index_key_word(fc_span(indexed.data, len));
    uint8_t *last = &key.b[key.len - 1];
    *last = fc_ascii_digit(*last) ? '9' + 1 : (uint8_t)(*last + 1);
    return key;
}

/* Finds indexed words two edits away, assuming that the first letter is right. Hopeless prefixes
 * are skipped: many words are numbers and hashes. */
static enum fc_err try_dictionary(struct respelling *state, const struct fc_search_run *part)
{
    enum { STEPS_BEFORE_SEEK = 4 }; /* stepping over this many is no slower than a seek */
    struct fc_index_key from = fc_index_key_word(fc_span(state->word.data, 1));
    struct edit_matrix matrix = {.word = state->word};
    struct fc_span key, row;
    size_t steps = 0;
    for (size_t j = 0; j <= state->word.len; j++)
        matrix.rows[0][j] = (uint8_t)j;

    /* A key is one byte for the kind of row, followed by the word. */
    enum fc_err err = fc_kv_seek(part->cursor, fc_index_span(&from), &key, &row);
    while (err == FC_OK && fc_span_begins(key, fc_span(from.b, 2))) {
        struct fc_span indexed = fc_span(key.data + 1, key.len - 1);
        size_t dead_prefix;
        if (is_close(&matrix, indexed, &dead_prefix)) {
            /* try_word moves the cursor, so copy the key and seek back to it. */
            from = fc_index_key_word(indexed);
            err = try_word(state, fc_span(from.b + 1, indexed.len), 0);
            if (err == FC_OK)
                err = fc_kv_seek(part->cursor, fc_index_span(&from), &key, &row);
        }
        /* After several hopeless words in a row, seek past all that have the current prefix. */
        steps = dead_prefix > 0 ? steps + 1 : 0;
        if (err == FC_OK && steps > STEPS_BEFORE_SEEK) {
            struct fc_index_key next = key_after_prefix(indexed, dead_prefix);
            err = fc_kv_seek(part->cursor, fc_index_span(&next), &key, &row);
            steps = 0;
        } else if (err == FC_OK) {
            err = fc_kv_next(part->cursor, &key, &row);
        }
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Writes the best correction of a folded word to `out`. `*len` is 0 if there is none. */
enum fc_err fc_run_respelled(struct fc_search_run *run, struct fc_span word, uint32_t languages,
                             char out[FC_WORD_BYTES_MAX], size_t *len)
{
    struct respelling respelling = {.run = run, .word = word, .languages = languages, .out = out};
    *len = 0;
    if (word.len < WORD_BYTES_MIN || word.len > FC_WORD_BYTES_MAX)
        return FC_OK;

    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < run->part_count && err == FC_OK; i++)
        err = find_indexed_prefix(&respelling, run->parts[i]->cursor);
    if (err == FC_OK)
        err = try_edits(&respelling);

    if (respelling.len == 0 && word.len >= TWO_EDITS_BYTES_MIN && !has_digit(word)) {
        respelling.breaks_ties = true;
        for (uint32_t i = 0; i < run->part_count && err == FC_OK; i++)
            err = try_dictionary(&respelling, run->parts[i]);
    }
    *len = respelling.len;
    return err;
}

/* -- run-together words ------------------------------------------------------------------------ */

/* Weighs the split at byte `at` by its rarer half. The weight is 0 if a half is in neither the
 * index nor the thesaurus. */
static enum fc_err weigh_split(struct fc_search_run *run, struct fc_span word, size_t at,
                               uint32_t *weight)
{
    struct fc_span halves[] = {fc_span(word.data, at), fc_span(word.data + at, word.len - at)};
    enum fc_err err = FC_OK;
    *weight = UINT32_MAX;
    for (int i = 0; i < 2 && err == FC_OK && *weight > 0; i++) {
        struct fc_word_places places;
        err = fc_run_word_places(run, halves[i], &places);
        uint32_t bonus = fc_known_word(halves[i]).languages ? THESAURUS_HALF_BONUS : 0;
        uint32_t score = places.rows + fc_unmerged_has_word(run, halves[i]) + bonus;
        if (score < *weight)
            *weight = score;
    }
    return err;
}

/* Finds the best split of a word that may be two, such as "iso27001". Both halves must be known
 * words. `*at` gets the offset of the second, or 0 if there is no such split. */
enum fc_err fc_run_cut(struct fc_search_run *run, struct fc_span word, size_t *at)
{
    enum { PART_MIN = 3 };
    uint32_t best_weight = 0, weight;
    enum fc_err err = FC_OK;
    *at = 0;
    for (size_t i = 1; i < word.len && err == FC_OK; i++) {
        bool at_digit_boundary = fc_ascii_digit(word.data[i]) != fc_ascii_digit(word.data[i - 1]);
        const bool has_short_half = i < PART_MIN || word.len - i < PART_MIN;
        if (is_utf8_continuation(word.data[i]) || (has_short_half && !at_digit_boundary))
            continue;
        err = weigh_split(run, word, i, &weight);
        if (err != FC_OK || weight == 0)
            continue;
        if (at_digit_boundary)
            weight += DIGIT_BOUNDARY_BONUS;
        if (weight > best_weight) {
            best_weight = weight;
            *at = i;
        }
    }
    return err;
}
