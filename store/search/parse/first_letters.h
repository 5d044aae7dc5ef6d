/* A filter that speeds up scanning a text for a query's words. Most words of the text begin with a
 * letter that no query word begins with, and can be skipped without folding or stemming them. */
#ifndef FC_STORE_SEARCH_PARSE_FIRST_LETTERS_H
#define FC_STORE_SEARCH_PARSE_FIRST_LETTERS_H

#include "store/util/simd.h"
#include "store/util/text/words.h"

/* The most letters that are compared with SIMD instructions. With more, texts are read byte by
 * byte. */
enum { FC_FIRSTS_VECTORS = 10 };

/* The set of bytes that the query's words begin with. A zeroed struct is empty. */
struct fc_firsts {
    bool has[256];  /* indexed by byte value */
    uint32_t count; /* distinct ASCII characters in the set, ignoring case */
    /* One vector for each of those characters. Every lane holds the character, with bit 0x20 set so
     * that case is ignored. */
    fc_simd letters[FC_FIRSTS_VECTORS];
};

/* Adds the first byte of a folded word, in both upper and lower case. */
void fc_firsts_add(struct fc_firsts *firsts, uint8_t first);

/* Advances `reader` past the words whose first letter rules out a match. `language` is the text's
 * language, as the stemmer numbers it. */
void fc_skip_words(const struct fc_firsts *firsts, int language, struct fc_word_reader *reader);

#endif
