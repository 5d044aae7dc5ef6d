/* Word pairs, which let the index match the thesaurus's phrases without storing word positions. Two
 * neighbouring words are indexed as a pair only if they begin like two neighbours in a phrase of
 * that language. For "air quality", the pair is "air" and "qua", and each is called a half.
 * Comparing beginnings covers inflections without stemming. The pairs of all phrases are kept in a
 * Bloom filter for each language. */
#ifndef FC_STORE_INDEX_THESAURUS_PAIRS_H
#define FC_STORE_INDEX_THESAURUS_PAIRS_H

#include "store/util/text/words.h"

enum {
    FC_PAIR_BITS = 17, /* log2 of the size of each language's Bloom filter */
    FC_PAIR_TERM_BYTES = 8,
};

/* Returns a word's half of a pair: the first three bytes of the folded word, padded with spaces. It
 * is never 0. */
static inline uint32_t fc_pair_half(const struct fc_word *word)
{
    const uint8_t *text = (const uint8_t *)word->text;
    uint32_t second = word->len > 1 ? text[1] : ' ';
    uint32_t third = word->len > 2 ? text[2] : ' ';
    return (uint32_t)text[0] << 16 | second << 8 | third;
}

/* Packs a pair: the language plus one in the top 16 bits, then the two halves in 24 bits each. */
static inline uint64_t fc_pair(int language, uint32_t first, uint32_t second)
{
    return (uint64_t)(language + 1) << 48 | (uint64_t)first << 24 | second;
}

/* Makes a pseudo-pair from a single word's length and beginning. The Bloom filters contain this for
 * each stop word, so a miss proves cheaply that a word is not one. It cannot equal a real pair,
 * because a length is smaller than any half. */
static inline uint64_t fc_pair_of_stop_word(int language, const struct fc_word *word)
{
    return fc_pair(language, (uint32_t)word->len, fc_pair_half(word));
}

/* Returns the pair's bit in the concatenated Bloom filters of all languages. */
static inline uint32_t fc_pair_bit(uint64_t pair)
{
    uint32_t language = (uint32_t)((pair >> 48) - 1);
    uint32_t hash = (uint32_t)((pair * 0x9e3779b97f4a7c15u) >> (64 - FC_PAIR_BITS));
    return language << FC_PAIR_BITS | hash;
}

/* Whether the pair is in its language's filter, and so gets an index term. */
bool fc_pair_is_indexed(uint64_t pair);

/* Prefetches the memory that fc_pair_is_indexed will read. */
void fc_pair_prefetch(uint64_t pair);

#endif
