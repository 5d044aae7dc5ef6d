/* Query expansion: finds the stop words in a query and the thesaurus concepts of the other words,
 * so that the search can look for their synonyms and translations too.
 *
 * A concept is one meaning, with its words in all languages. It belongs to a subject field, and is
 * either ordinary or "specific", that is, narrower. A word has a meaning only in the languages that
 * list it. A word that the thesaurus marks as ambiguous gets its concept only if another query word
 * is from the same subject field. Otherwise that meaning is used only for partial hits, which fill
 * up a page with few results. */
#ifndef FC_STORE_SEARCH_PARSE_EXPANSION_H
#define FC_STORE_SEARCH_PARSE_EXPANSION_H

#include "store/index/thesaurus/concepts.h"
#include "store/model/document/stem.h"
#include "store/util/text/words.h"

enum { FC_EXPANSION_WORDS_MAX = 64, FC_EXPANSION_OTHERS = 3 };

/* A query word and its meanings. Each of the concepts may be FC_CONCEPT_NONE. */
struct fc_expansion_word {
    struct fc_word word;
    bool is_stop_word;    /* it need not match */
    uint16_t concept;     /* its meaning, if that is certain */
    uint16_t broader;     /* if `concept` is a specific one: what the word means otherwise */
    uint16_t own_concept; /* if the word is part of a phrase: what it means by itself */
    uint16_t other_concepts[FC_EXPANSION_OTHERS]; /* its uncertain or broader meanings */
    uint8_t phrase_offset; /* its position in the phrase that names the concept */
};

/* Fills in the other members of `words` from their `word`. `reader_language`, as in
 * fc_stem_language, is preferred if the words are inconclusive; it is -1 if unknown. */
void fc_expansion_find_concepts(struct fc_stemmer *stemmer, int reader_language,
                                struct fc_expansion_word *words, size_t count);

/* Whether inflections in a language are at most three letters long. */
bool fc_expansion_has_short_endings(int language);

/* Whether a folded word may be an inflected form of `word`, which differs only in its ending. Stems
 * alone would take "Sicherheit" for a form of "sichern". */
bool fc_expansion_is_inflected(int language, struct fc_span typed, struct fc_span word);

#endif
