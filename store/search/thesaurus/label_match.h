/* Label matching: finds the concepts of a loaded thesaurus that the words of a query name. The
 * rules are those of the built-in table (store/search/parse/expansion.h): the longest phrase wins,
 * a word counts only in its own language, and an ambiguous word is not expanded. */
#ifndef FC_STORE_SEARCH_THESAURUS_LABEL_MATCH_H
#define FC_STORE_SEARCH_THESAURUS_LABEL_MATCH_H

#include "store/search/parse/expansion.h"
#include "store/search/thesaurus/thesaurus.h"

enum { FC_LABEL_CONCEPTS_MAX = 4 };

/* There is one of these for each expansion word (struct fc_expansion_word): a word of the query, or
 * one part of it if it is a compound. */
struct fc_label_match {
    /* Input: the word as typed. The parts of a compound all have the compound's span. */
    struct fc_span typed;
    /* Set at a label's first word: how many expansion words it covers (0: no label starts here),
     * and its concepts, at most one of each vocabulary. */
    uint8_t words, concept_count;
    uint32_t concepts[FC_LABEL_CONCEPTS_MAX];
};

/* Fills in `matches`. `reader_language` and `words` are as for fc_expansion_find_concepts, which
 * must have run. */
void fc_label_match(const struct fc_thesaurus *thesaurus, struct fc_stemmer *stemmer,
                    int reader_language, const struct fc_expansion_word *words,
                    struct fc_label_match *matches, size_t count);

/* Whether a folded word is part of a label, or an inflection of a one-word label, and so needs no
 * spelling correction. `thesaurus` may be NULL. */
bool fc_label_has_word(const struct fc_thesaurus *thesaurus, struct fc_stemmer *stemmer,
                       struct fc_span word);

#endif
