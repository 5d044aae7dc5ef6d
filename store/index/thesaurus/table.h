/* Binary format of the thesaurus table: big-endian numbers, then strings, each after a length byte.
 * String offsets count from the first string. Lookup keys are not stored but recomputed: their
 * hashes select a few candidates. The row counts and offsets of the sections are in a generated
 * header, so that they are compile-time constants. */
#ifndef FC_STORE_INDEX_THESAURUS_TABLE_H
#define FC_STORE_INDEX_THESAURUS_TABLE_H

#include "store/util/bytes.h"
#include "store/util/quick_hash.h"
#include "store/util/text/words.h"

/* The sections in file order, and the fields of their rows with sizes in bytes. The hash tables use
 * linear probing, and a slot whose first field is 0 is free. */
enum fc_concepts_section {
    /* The concepts: offset of the name (3), index of the first word (3), number of words (1),
     * subject field and flags (1), related concepts (8 times 2), broader concept (2). */
    FC_CONCEPTS_ROWS,
    /* The words, by concept: offset of the text (3), concept (2), language and flags (1). */
    FC_CONCEPTS_WORDS,
    /* Hash table by stems: index of the word plus 1 (3), low byte of the fingerprint (1). */
    FC_CONCEPTS_STEMS,
    /* Hash table by folded word: fingerprint (4), the set of languages that have the word (4). */
    FC_CONCEPTS_FORMS,
    /* The same layout, with the languages in which the word is a stop word. */
    FC_CONCEPTS_STOP_WORDS,
    /* Hash set of the names of countries, themes, languages and kinds: fingerprint (4). */
    FC_CONCEPTS_NAMES,
    /* The bytes of the Bloom filters (store/index/thesaurus/pairs.h). */
    FC_CONCEPTS_PAIRS,
    /* The bytes of the strings. */
    FC_CONCEPTS_TEXTS,
};

#define FC_CONCEPTS_ROW_BYTES {26, 6, 4, 8, 8, 4, 1, 1} /* of a row, by section */

/* The bits of a concept's flags byte, and of a word's. concepts.h explains the flags. */
enum {
    FC_CONCEPT_FIELD_MASK = 0x3f,
    FC_CONCEPT_FLAG_GENERAL = 0x40,
    FC_CONCEPT_FLAG_SPECIFIC = 0x80,
};

enum {
    FC_CONCEPT_WORD_LANGUAGE_MASK = 0x1f,
    FC_CONCEPT_WORD_RELATED = 0x20,
    FC_CONCEPT_WORD_VARIANT = 0x40,
    FC_CONCEPT_WORD_LOOSE = 0x80,
};

/* Finishes an FNV-1a hash by mixing its bits. The upper half of the result selects a slot, and the
 * lower half is stored there as a fingerprint. Together they give a false match once in a billion
 * lookups, where one half alone would once in 20,000. */
static inline uint64_t fc_concept_hash_end(uint64_t hash)
{
    hash = (hash ^ hash >> 32) * 0xff51afd7ed558ccdu;
    return hash ^ hash >> 29;
}

static inline uint64_t fc_concept_hash(struct fc_span text)
{
    return fc_concept_hash_end(fc_fnv(FC_FNV_BASIS, text));
}

static inline uint32_t fc_concept_slot(uint64_t hash, uint32_t slots)
{
    return (uint32_t)(hash >> 32) % slots;
}

static inline uint32_t fc_concept_fingerprint(uint64_t hash) /* never 0, which marks a free slot */
{
    return (uint32_t)hash ? (uint32_t)hash : 1;
}

/* Hashes a text's words joined by single spaces, whatever separates them. */
static inline uint64_t fc_concept_hash_words(struct fc_span text)
{
    struct fc_word_reader reader = fc_word_reader(text);
    struct fc_word word;
    uint64_t hash = FC_FNV_BASIS;
    for (bool first = true; fc_word_next(&reader, &word); first = false) {
        if (!first)
            hash = fc_fnv_byte(hash, ' ');
        for (size_t i = 0; i < word.len; i++)
            hash = fc_fnv_byte(hash, (uint8_t)word.text[i]);
    }
    return fc_concept_hash_end(hash);
}

static inline uint32_t fc_concept_read_be24(const uint8_t *bytes)
{
    return (uint32_t)bytes[0] << 16 | (uint32_t)bytes[1] << 8 | bytes[2];
}

static inline uint32_t fc_concept_read_be32(const uint8_t *bytes)
{
    return (uint32_t)bytes[0] << 24 | fc_concept_read_be24(bytes + 1);
}

#endif
