/* Query expansion: finds the stop words in a query and the thesaurus concepts of the other words,
 * so that the search can look for their synonyms and translations too.
 *
 * A concept is one meaning, with its words in all languages. It belongs to a subject field. The
 * thesaurus marks the narrower concepts as "specific"; the others are "ordinary". A word may be
 * listed under both kinds, and has a meaning only in the languages that list it.
 *
 * The thesaurus also marks some words as ambiguous. Such a word's meaning is certain only if
 * another query word has a related meaning, such as one from the same subject field. An uncertain
 * meaning is used only to find partial hits, which fill up a page that has few results. */
#ifndef FC_STORE_SEARCH_PARSE_EXPANSION_H
#define FC_STORE_SEARCH_PARSE_EXPANSION_H

#include "store/index/thesaurus/concepts.h"
#include "store/model/document/stem.h"
#include "store/util/text/words.h"

enum { FC_EXPANSION_WORDS_MAX = 64, FC_EXPANSION_OTHERS = 3 };

enum fc_word_case { FC_CASE_LOWER, FC_CASE_CAPITALISED, FC_CASE_UPPER };

/* How a word is written. Only ASCII letters count. */
enum fc_word_case fc_word_case_of(struct fc_span text);

/* A query word and its meanings. Each of the concepts may be FC_CONCEPT_NONE. */
struct fc_expansion_word {
    struct fc_word word;
    enum fc_word_case written;
    bool is_stop_word;  /* it need not match */
    uint16_t concept;   /* its meaning, if that is certain */
    uint32_t languages; /* in which it has that meaning */
    /* If the word has both a specific and an ordinary meaning, `concept` is the specific one, and
     * this is the ordinary one. */
    uint16_t broader;
    uint16_t own_concept; /* if the word is part of a phrase: what it means by itself */
    /* If the word has no certain meaning, these are its possible meanings. Otherwise the array has
     * only `broader`. */
    uint16_t other_concepts[FC_EXPANSION_OTHERS];
    /* Several words may name `concept` together, as a phrase. This is the word's position in that
     * phrase, from 0. */
    uint8_t phrase_offset;
};

/* Analyses a query. The caller sets `word` and `written` in each element of `words`, and this
 * function fills in the other members. `reader_language` is the user's language, as a number from
 * fc_stem_language, or -1 if it is unknown. It is preferred if the words do not reveal their
 * language. */
void fc_expansion_find_concepts(struct fc_stemmer *stemmer, int reader_language,
                                struct fc_expansion_word *words, size_t count);

/* Whether inflections in a language are at most three letters long. */
bool fc_expansion_has_short_endings(int language);

/* Whether `typed` may be an inflected form of `word`, that is, differs from it only in its ending.
 * Both must be folded: in lower case and without accents. Comparing stems alone would take
 * "Sicherheit" for a form of "sichern". */
bool fc_expansion_is_inflected(int language, struct fc_span typed, struct fc_span word);

#endif
