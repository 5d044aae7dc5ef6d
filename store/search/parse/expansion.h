/* Query expansion: finds the stop words in a query and the thesaurus concepts of the other words. A
 * word counts only in its own language; an ambiguous word counts only if another query word is from
 * the same subject field, and otherwise leads only to partial hits. */
#ifndef FC_STORE_SEARCH_PARSE_EXPANSION_H
#define FC_STORE_SEARCH_PARSE_EXPANSION_H

#include "store/index/thesaurus/concepts.h"
#include "store/model/document/stem.h"
#include "store/util/text/words.h"

enum { FC_EXPANSION_WORDS_MAX = 64, FC_EXPANSION_OTHERS = 3 };

struct fc_expansion_word {
    struct fc_word word;
    bool small;       /* a stop word: it need not match */
    uint16_t concept; /* FC_CONCEPT_NONE: no certain concept */
    uint16_t broader; /* of a specific concept: what the word would mean without it, or NONE */
    uint16_t alone;   /* of a word of a phrase: its own concept, or NONE */
    uint16_t others[FC_EXPANSION_OTHERS]; /* its uncertain or broader meanings, or NONE */
    uint8_t first;                        /* its offset in the phrase that forms the concept */
};
/* `reader`: the language (as in fc_stem_language) to prefer if the words are inconclusive; -1:
 * unknown. */
void fc_expansion(struct fc_stemmer *stemmer, int reader, struct fc_expansion_word *words,
                  size_t count);
/* Whether inflections in a language are at most three letters long. */
bool fc_has_short_endings(int language);
/* Whether a folded word may be an inflected form of `word`, which differs only in its ending. Stems
 * alone would take "Sicherheit" for a form of "sichern". */
bool fc_is_inflected(int language, struct fc_span typed, struct fc_span word);

#endif
