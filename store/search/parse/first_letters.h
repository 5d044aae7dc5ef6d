/* First-letter filter: skips the words of a text that cannot match a query's words. */
#ifndef FC_STORE_SEARCH_PARSE_FIRST_LETTERS_H
#define FC_STORE_SEARCH_PARSE_FIRST_LETTERS_H

#include "store/util/simd.h"
#include "store/util/text/words.h"

enum { FC_FIRSTS_VECTORS = 10 }; /* with more letters, texts are read byte by byte */

/* The set of bytes that the query's words begin with. A zeroed struct is empty. */
struct fc_firsts {
    bool has[256];
    uint32_t count;                     /* of ASCII characters, whatever their case */
    fc_simd letters[FC_FIRSTS_VECTORS]; /* each in all lanes, with the lower-case bit */
};

/* Adds the first byte of a folded word, in both upper and lower case. */
void fc_firsts_add(struct fc_firsts *firsts, uint8_t first);

/* Skips the next words as long as their first letter rules out a match. */
void fc_skip_words(const struct fc_firsts *firsts, int language, struct fc_word_reader *reader);

#endif
