/* What a word or phrase is found by: the stems of its words, without those that have no meaning of
 * their own where two others remain ("centre de données", but "sans internet"). */
#ifndef FC_STORE_INDEX_THESAURUS_PHRASE_H
#define FC_STORE_INDEX_THESAURUS_PHRASE_H

#include "store/document/stem.h"

enum { FC_PHRASE_BYTES_MAX = 255 };

struct fc_phrase_stems {
    size_t words; /* 0: there is none, or the phrase is too long */
    uint8_t len;
    char text[FC_PHRASE_BYTES_MAX]; /* a blank between stems */
};
enum fc_phrase_form {
    FC_PHRASE_STEMS,
    /* A word whose stem says too little stays as it is: the Finnish "lapsi" and "Lappi" are both
     * "lap". Documents are looked up by these. */
    FC_PHRASE_TERMS,
};
/* `is_small` says whether a folded word has no meaning of its own in the language. */
void fc_phrase_stems(struct fc_stemmer *stemmer, int language, struct fc_span text,
                     enum fc_phrase_form form,
                     bool (*is_small)(void *ctx, struct fc_span word, int language), void *ctx,
                     struct fc_phrase_stems *out);

#endif
