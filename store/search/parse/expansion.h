/* What the words of a search box mean: which are of no meaning of their own, and which concepts the
 * others stand for. A word counts in its own language only; one that means several things counts
 * where another word of the query is of the same field. */
#ifndef FC_STORE_SEARCH_PARSE_EXPANSION_H
#define FC_STORE_SEARCH_PARSE_EXPANSION_H

#include "store/document/stem.h"
#include "store/index/thesaurus/concepts.h"
#include "store/text/words.h"

enum { FC_EXPANSION_WORDS_MAX = 64 };

struct fc_expansion_word {
    struct fc_word word;
    bool small;       /* need not be found */
    uint16_t concept; /* FC_CONCEPT_NONE: none that is certain */
    uint8_t first;    /* of the words that together are the concept: how far it is behind it */
};
/* `reader`: as of fc_stem_language, what is preferred where the words leave it open; -1: not known.
 */
void fc_expansion(struct fc_stemmer *stemmer, int reader, struct fc_expansion_word *words,
                  size_t count);

#endif
