/* Thesaurus lookup keys: the stems of a word or phrase. Stop words are dropped if two other words
 * remain (in "centre de données", but not in "sans internet"). */
#ifndef FC_STORE_INDEX_THESAURUS_PHRASE_H
#define FC_STORE_INDEX_THESAURUS_PHRASE_H

#include "store/index/thesaurus/pairs.h"
#include "store/model/document/stem.h"

enum { FC_PHRASE_BYTES_MAX = 255, FC_PHRASE_HALVES = 8 };

struct fc_phrase_stems {
    size_t words; /* 0 if the text has no words, or is too long */
    uint8_t len;
    char text[FC_PHRASE_BYTES_MAX]; /* stems separated by spaces */
    /* The first three bytes of each of the first words, from which the index's word pairs are made
     * (pairs.h). */
    uint32_t halves[FC_PHRASE_HALVES];
};

enum fc_phrase_form {
    FC_PHRASE_STEMS,
    /* The index terms. A word whose stem is too ambiguous stays unstemmed: the Finnish "lapsi" and
     * "Lappi" both stem to "lap". */
    FC_PHRASE_TERMS,
};

/* Computes the key of `text` in the given form. `is_stop_word` is called with folded words. */
void fc_phrase_stems(struct fc_stemmer *stemmer, int language, struct fc_span text,
                     enum fc_phrase_form form,
                     bool (*is_stop_word)(void *ctx, struct fc_span word, int language), void *ctx,
                     struct fc_phrase_stems *out);

#endif
