/* Reads the thesaurus table, which compile.c builds and which is embedded here as read-only data.
 * table.h describes its sections. Several are hash tables with linear probing. In place of a key,
 * their slots hold a fingerprint, which is a part of the key's hash. */
#include "store/index/thesaurus/concepts.h"

#include "store/index/thesaurus/table.h"
#include "store/util/text/words.h"

/* The build supplies the table's path, and a header with its sizes and checksum. */
#include FC_CONCEPTS_HEADER

static const uint8_t table_bytes[] = {
#embed FC_CONCEPTS_TABLE
};

/* The offsets of fields within their rows (table.h). */
enum {
    CONCEPT_FIRST_WORD = 3,
    CONCEPT_WORD_COUNT = 6,
    CONCEPT_FLAGS = 7,
    CONCEPT_NEAR = 8,
    CONCEPT_BROADER = CONCEPT_NEAR + 2 * FC_CONCEPT_NEAR_MAX,
    WORD_CONCEPT = 3,
    WORD_FLAGS = 5,
    STEM_FINGERPRINT = 3,
    FORM_LANGUAGES = 4,
};

static uint16_t read_be16(const uint8_t *row)
{
    return (uint16_t)(row[0] << 8 | row[1]);
}

/* -- parts of the table ------------------------------------------------------------------------ */

static inline uint32_t count_of(enum fc_concepts_section section)
{
    static const uint32_t counts[] = FC_CONCEPTS_COUNTS;
    return counts[section];
}

static inline const uint8_t *row_of(enum fc_concepts_section section, uint32_t number)
{
    static const uint32_t sizes[] = FC_CONCEPTS_ROW_BYTES, starts[] = FC_CONCEPTS_STARTS;
    return table_bytes + starts[section] + (size_t)sizes[section] * number;
}

static inline uint32_t next_slot(uint32_t slot, uint32_t slots)
{
    return slot + 1 < slots ? slot + 1 : 0;
}

static struct fc_span text_at(const uint8_t *offset_field)
{
    const uint8_t *text = row_of(FC_CONCEPTS_TEXTS, fc_concept_read_be24(offset_field));
    return fc_span(text + 1, text[0]);
}

/* -- concepts ---------------------------------------------------------------------------------- */

uint32_t fc_concepts_sum(void)
{
    return FC_CONCEPTS_SUM;
}

/* Whether the table was built with this stemmer. */
bool fc_concepts_fit(struct fc_stemmer *stemmer)
{
    return fc_stemmer_fingerprint(stemmer) == FC_CONCEPTS_STEMMER;
}

uint16_t fc_concept_count(void)
{
    return (uint16_t)count_of(FC_CONCEPTS_ROWS);
}

struct fc_concept fc_concept(uint16_t concept)
{
    const uint8_t *row = row_of(FC_CONCEPTS_ROWS, concept);
    struct fc_concept out = {.name = text_at(row),
                             .field = row[CONCEPT_FLAGS] & FC_CONCEPT_FIELD_MASK,
                             .specific = row[CONCEPT_FLAGS] & FC_CONCEPT_FLAG_SPECIFIC,
                             .general = row[CONCEPT_FLAGS] & FC_CONCEPT_FLAG_GENERAL};
    for (size_t i = 0; i < FC_CONCEPT_NEAR_MAX; i++)
        out.near[i] = read_be16(row + CONCEPT_NEAR + 2 * i);
    return out;
}

static void read_word(uint32_t number, struct fc_concept_word *out)
{
    const uint8_t *row = row_of(FC_CONCEPTS_WORDS, number);
    *out = (struct fc_concept_word){.text = text_at(row),
                                    .concept = read_be16(row + WORD_CONCEPT),
                                    .language = row[WORD_FLAGS] & FC_CONCEPT_WORD_LANGUAGE_MASK,
                                    .loose = row[WORD_FLAGS] & FC_CONCEPT_WORD_LOOSE,
                                    .related = row[WORD_FLAGS] & FC_CONCEPT_WORD_RELATED,
                                    .variant = row[WORD_FLAGS] & FC_CONCEPT_WORD_VARIANT};
}

bool fc_concept_word(uint16_t concept, uint32_t number, struct fc_concept_word *out)
{
    const uint8_t *row = row_of(FC_CONCEPTS_ROWS, concept);
    if (number >= row[CONCEPT_WORD_COUNT])
        return false;
    read_word(fc_concept_read_be24(row + CONCEPT_FIRST_WORD) + number, out);
    return true;
}

static bool is_stop_word(void *ctx, struct fc_span word, int language)
{
    (void)ctx;
    return fc_small_word(word) & 1u << language;
}

void fc_concept_stems(struct fc_stemmer *stemmer, int language, struct fc_span text,
                      struct fc_phrase_stems *out)
{
    fc_phrase_stems(stemmer, language, text, FC_PHRASE_STEMS, is_stop_word, nullptr, out);
}

void fc_concept_terms(struct fc_stemmer *stemmer, int language, struct fc_span text,
                      struct fc_phrase_stems *out)
{
    fc_phrase_stems(stemmer, language, text, FC_PHRASE_TERMS, is_stop_word, nullptr, out);
}

bool fc_concept_find(struct fc_stemmer *stemmer, int language, struct fc_span stems, uint32_t *at,
                     struct fc_concept_word *out)
{
    uint64_t hash = fc_concept_hash(stems);
    uint32_t slots = count_of(FC_CONCEPTS_STEMS), first = fc_concept_slot(hash, slots);
    for (;;) {
        const uint8_t *row = row_of(FC_CONCEPTS_STEMS, (first + *at) % slots);
        /* A slot holds a word's index plus 1, or 0 if it is free. `*at` counts the slots probed so
         * far. */
        uint32_t word = fc_concept_read_be24(row);
        if (word == 0)
            return false;
        (*at)++;
        if (row[STEM_FINGERPRINT] != (uint8_t)fc_concept_fingerprint(hash))
            continue;
        read_word(word - 1, out);
        if (out->language != language)
            continue;

        /* The table stores no keys, so the candidate's is computed again. */
        struct fc_phrase_stems found;
        fc_concept_stems(stemmer, language, out->text, &found);
        if (fc_span_eq(fc_span(found.text, found.len), stems))
            return true;
    }
}

/* Extends the hash of a lookup key by one stem. The stems of a key are separated by spaces. */
static uint64_t add_stem(uint64_t hash, struct fc_span stem, bool first)
{
    return fc_fnv(first ? FC_FNV_BASIS : fc_fnv_byte(hash, ' '), stem);
}

void fc_concept_phrase_add(struct fc_concept_phrase *phrase, struct fc_span stem, bool is_stop)
{
    phrase->hash_all =
        add_stem(phrase->hash_all, stem, phrase->stop_words + phrase->content_words == 0);
    if (is_stop) {
        phrase->stop_words++;
    } else {
        phrase->hash_content = add_stem(phrase->hash_content, stem, phrase->content_words == 0);
        phrase->content_words++;
    }
}

/* The hash must be that of the key that phrase.c would build. That key leaves stop words out only
 * if at least two other words remain. */
bool fc_concept_phrase_may_exist(const struct fc_concept_phrase *phrase, int language)
{
    bool keeps_stop_words = phrase->stop_words > 0 && phrase->content_words < 2;
    uint64_t hash = fc_concept_hash_end(keeps_stop_words ? phrase->hash_all : phrase->hash_content);
    uint32_t slots = count_of(FC_CONCEPTS_STEMS);
    for (uint32_t slot = fc_concept_slot(hash, slots);; slot = next_slot(slot, slots)) {
        const uint8_t *row = row_of(FC_CONCEPTS_STEMS, slot);
        uint32_t word = fc_concept_read_be24(row);
        if (word == 0)
            return false;
        if (row[STEM_FINGERPRINT] != (uint8_t)fc_concept_fingerprint(hash))
            continue;
        uint8_t flags = row_of(FC_CONCEPTS_WORDS, word - 1)[WORD_FLAGS];
        if ((flags & FC_CONCEPT_WORD_LANGUAGE_MASK) == (uint8_t)language)
            return true;
    }
}

static bool is_related_to(const struct fc_concept *from, uint16_t to)
{
    for (size_t i = 0; i < FC_CONCEPT_NEAR_MAX; i++)
        if (from->near[i] == to && to != FC_CONCEPT_NONE)
            return true;
    return false;
}

bool fc_concept_next_subtype(uint16_t concept, uint16_t *at)
{
    while (*at < fc_concept_count() &&
           read_be16(row_of(FC_CONCEPTS_ROWS, *at) + CONCEPT_BROADER) != concept)
        (*at)++;
    return *at < fc_concept_count();
}

bool fc_concept_next_narrower(uint16_t concept, uint16_t *at)
{
    for (uint32_t i = *at; i < count_of(FC_CONCEPTS_ROWS); i++) {
        const uint8_t *row = row_of(FC_CONCEPTS_ROWS, i);
        if (read_be16(row + CONCEPT_NEAR) == concept &&
            (row[CONCEPT_FLAGS] & FC_CONCEPT_FLAG_SPECIFIC)) {
            *at = (uint16_t)i;
            return true;
        }
    }
    return false;
}

bool fc_concepts_are_near(uint16_t a, uint16_t b)
{
    struct fc_concept one = fc_concept(a), other = fc_concept(b);
    bool near = is_related_to(&one, b) || is_related_to(&other, a);
    for (size_t i = 0; i < FC_CONCEPT_NEAR_MAX; i++)
        near = near || is_related_to(&other, one.near[i]);
    return near;
}

/* -- single words ------------------------------------------------------------------------------ */

/* Looks up a word's hash in one of the two sections that map words to sets of languages. */
static inline uint32_t languages_of(enum fc_concepts_section section, uint64_t hash)
{
    uint32_t slots = count_of(section);
    for (uint32_t slot = fc_concept_slot(hash, slots);; slot = next_slot(slot, slots)) {
        const uint8_t *row = row_of(section, slot);
        uint32_t fingerprint = fc_concept_read_be32(row);
        if (fingerprint == 0)
            return 0;
        if (fingerprint == fc_concept_fingerprint(hash))
            return fc_concept_read_be32(row + FORM_LANGUAGES);
    }
}

/* Starts loading a word's slots into the CPU cache, and returns its hash. The table is larger than
 * the cache, so it pays to do this for all words of a text before looking up the first. */
static uint64_t prefetch_word(struct fc_span word)
{
    uint64_t hash = fc_concept_hash(word);
    __builtin_prefetch(
        row_of(FC_CONCEPTS_FORMS, fc_concept_slot(hash, count_of(FC_CONCEPTS_FORMS))));
    __builtin_prefetch(
        row_of(FC_CONCEPTS_STOP_WORDS, fc_concept_slot(hash, count_of(FC_CONCEPTS_STOP_WORDS))));
    return hash;
}

static struct fc_known_word known_by_hash(uint64_t hash)
{
    return (struct fc_known_word){languages_of(FC_CONCEPTS_FORMS, hash),
                                  languages_of(FC_CONCEPTS_STOP_WORDS, hash)};
}

struct fc_known_word fc_known_word(struct fc_span word)
{
    return known_by_hash(fc_concept_hash(word));
}

/* Returns the languages in which the word is a stop word. */
uint32_t fc_small_word(struct fc_span word)
{
    return languages_of(FC_CONCEPTS_STOP_WORDS, fc_concept_hash(word));
}

void fc_known_prefixes(struct fc_span word, size_t from, size_t to, uint32_t languages[])
{
    uint64_t hash = FC_FNV_BASIS;
    for (size_t len = 1; len <= to; len++) {
        hash = fc_fnv_byte(hash, word.data[len - 1]);
        if (len >= from)
            languages[len] = languages_of(FC_CONCEPTS_FORMS, fc_concept_hash_end(hash));
    }
}

bool fc_pair_is_indexed(uint64_t pair)
{
    uint32_t bit = fc_pair_bit(pair);
    return (*row_of(FC_CONCEPTS_PAIRS, bit / 8) >> (bit % 8)) & 1;
}

void fc_pair_prefetch(uint64_t pair)
{
    __builtin_prefetch(row_of(FC_CONCEPTS_PAIRS, fc_pair_bit(pair) / 8));
}

bool fc_concepts_may_name_value(struct fc_span text)
{
    uint64_t hash = fc_concept_hash_words(text);
    uint32_t slots = count_of(FC_CONCEPTS_NAMES);
    for (uint32_t slot = fc_concept_slot(hash, slots);; slot = next_slot(slot, slots)) {
        uint32_t fingerprint = fc_concept_read_be32(row_of(FC_CONCEPTS_NAMES, slot));
        if (fingerprint == 0)
            return false;
        if (fingerprint == fc_concept_fingerprint(hash))
            return true;
    }
}

/* -- language ---------------------------------------------------------------------------------- */

enum { WORDS_READ_MAX = 100, BASE_SCORE = 12, SHARED_SCORE = 12 };

/* A word is evidence for each language that has it, the stronger the fewer languages do. */
void fc_language_guess_count(struct fc_language_guess *guess, uint32_t languages)
{
    uint32_t share = languages ? SHARED_SCORE / (uint32_t)__builtin_popcount(languages) : 0;
    for (; languages; languages &= languages - 1) /* for each set bit */
        guess->scores[__builtin_ctz(languages)] += BASE_SCORE + share;
}

void fc_language_guess_add(struct fc_language_guess *guess, struct fc_span text)
{
    struct fc_word_reader reader = fc_word_reader(text);
    struct fc_word word;
    uint64_t hashes[WORDS_READ_MAX];
    size_t words = 0;
    for (; guess->words < WORDS_READ_MAX && fc_word_next(&reader, &word); guess->words++)
        hashes[words++] = prefetch_word(fc_span(word.text, word.len));
    for (size_t i = 0; i < words; i++) {
        struct fc_known_word known = known_by_hash(hashes[i]);
        fc_language_guess_count(guess, known.stop_languages | known.languages);
    }
}

int fc_language_guess_end(const struct fc_language_guess *guess)
{
    int best = fc_stem_language(nullptr);
    for (int i = 0; i < FC_STEM_LANGUAGES; i++)
        if (guess->scores[i] > guess->scores[best])
            best = i;
    return best;
}
