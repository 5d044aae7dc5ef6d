/* Binary format of the thesaurus table: big-endian numbers, then strings, each after a length byte.
 * String offsets count from the first string. Lookup keys are not stored but recomputed: their
 * hashes select a few candidates. The row counts and offsets of the sections are in a generated
 * header, so that they are compile-time constants. */
#ifndef FC_STORE_INDEX_THESAURUS_TABLE_H
#define FC_STORE_INDEX_THESAURUS_TABLE_H

#include "store/util/bytes.h"
#include "store/util/quick_hash.h"
#include "store/util/text/words.h"

enum fc_concepts_part {
    FC_CONCEPTS_ROWS,  /* name (3), first word (3), words (1), field and, in the highest bits,
                          specific and general (1), near (8 times 2), broader (2) */
    FC_CONCEPTS_WORDS, /* text (3), concept (2), language and, in the highest bits, loose,
                          variant and related (1) */
    FC_CONCEPTS_STEMS, /* by hash: word + 1, or 0 (3), the last byte of its mark (1) */
    FC_CONCEPTS_FORMS, /* by hash: its mark, or 0 (4), languages that have it (4) */
    FC_CONCEPTS_SMALL, /* the same for the languages in which it is a stop word */
    FC_CONCEPTS_NAMES, /* by hash: the mark of a name of a country, theme..., or 0 (4) */
    FC_CONCEPTS_PAIRS, /* the Bloom filters of store/index/thesaurus/pairs.h (1) */
    FC_CONCEPTS_TEXTS,
};
#define FC_CONCEPTS_SIZES {26, 6, 4, 8, 8, 4, 1, 1}

/* Incremental hash (FNV-1a with a final mix). One half selects the slot and the other is stored as
 * a fingerprint: together they give a false match once in a billion, where one half alone would
 * once in 20,000. */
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
static inline uint32_t fc_concept_mark(uint64_t hash) /* never 0, which marks a free slot */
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

static inline uint32_t fc_concept_number(const uint8_t *bytes)
{
    return (uint32_t)bytes[0] << 16 | (uint32_t)bytes[1] << 8 | bytes[2];
}
static inline uint32_t fc_concept_number4(const uint8_t *bytes)
{
    return (uint32_t)bytes[0] << 24 | fc_concept_number(bytes + 1);
}

#endif
