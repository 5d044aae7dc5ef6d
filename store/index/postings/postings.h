/* Postings writer: writes a lexicon's postings for one chunk, as a row for each term of each field,
 * and the dictionary, which counts each word's rows. */
#ifndef FC_STORE_INDEX_POSTINGS_POSTINGS_H
#define FC_STORE_INDEX_POSTINGS_POSTINGS_H

#include "store/index/postings/lexicon.h"
#include "store/index/postings/priv.h"

struct fc_postings {
    struct fc_index *index;
    struct fc_lexicon *lexicon;
    uint32_t chunk;
    uint32_t at[FC_TIERS]; /* the next row of each field, with _some */
    struct fc_buf hold;
};
/* [w] Writes everything at once, in key order. */
FC_MUST_USE enum fc_err fc_postings_write(struct fc_postings *postings);

/* The same over several transactions. Each word is written with all its rows and its dictionary
 * entry, so restarting is idempotent. The first call sorts, and does not use the index. */
FC_MUST_USE enum fc_err fc_postings_begin(struct fc_postings *postings, struct fc_stemmer *stemmer);
/* [w] `*more`: words are left. */
FC_MUST_USE enum fc_err fc_postings_write_some(struct fc_postings *postings, uint32_t words_max,
                                               bool *more);

#endif
