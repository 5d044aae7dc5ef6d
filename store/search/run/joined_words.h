/* Lets the joined and the split spelling of a word find each other: "childcare" and "child care".
 * The index has hyphenated words in both (store/index/analyser/hyphenated.h). */
#ifndef FC_STORE_SEARCH_RUN_JOINED_WORDS_H
#define FC_STORE_SEARCH_RUN_JOINED_WORDS_H

#include "store/search/run/typed_words.h"

/* More entries than this with both halves of a word are read only if one of the first has them side
 * by side. Most are a coincidence: "data" and "base" in an entry are rarely a "data base". */
enum { FC_SPLIT_SAMPLE_DOCS_MAX = 24 };

/* Adds to the unit of word `i` the documents that have it joined to a neighbour in the query. */
enum fc_err fc_joined_words_add(struct fc_typed_query *typed, size_t i, struct fc_unit *unit);

/* Adds the documents that have word `i` as two words. They are unchecked (phrases.h), so the unit
 * must have all its other documents already. */
enum fc_err fc_split_word_add(struct fc_typed_query *typed, size_t i, struct fc_unit *unit);

#endif
