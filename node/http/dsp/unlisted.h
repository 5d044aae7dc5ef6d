/* The offers that the search index knows to be left out of every listing: those without a policy,
 * or, if the operator has a default policy, those without an address either. A catalogue may have
 * a million of them, such as machine sizes, so a scan counts them instead of reading them. */
#ifndef FC_NODE_HTTP_DSP_UNLISTED_H
#define FC_NODE_HTTP_DSP_UNLISTED_H

#include "node/formats/dsp/dataset.h"
#include "node/http/dsp/token.h"
#include "store/index/postings/docs.h"
#include "store/search/run/query.h"

struct fc_dsp_unlisted {
    struct fc_docs *docs;           /* NULL: there are none, or the index cannot tell */
    enum fc_dsp_outcome outcome;    /* why they are left out */
    struct fc_query_matches others; /* the remaining offers, which have to be read */
    struct fc_query *query;         /* borrowed by `others` */
};

/* The replica must not change until it is closed. Close it either way. Returns the store's errors,
 * or FC_E_NOMEM. */
enum fc_err fc_dsp_unlisted_open(struct fc_replica *replica, bool has_default_policy,
                                 struct fc_dsp_unlisted *unlisted);
void fc_dsp_unlisted_close(struct fc_dsp_unlisted *unlisted);

/* Adds to `*count` how many lie after the place `after`, up to and including `last`. If `last` is
 * NULL, it counts to the end of the catalogue. Errors as above. */
enum fc_err fc_dsp_unlisted_count(const struct fc_dsp_unlisted *unlisted,
                                  const struct fc_interop_place *after,
                                  const struct fc_interop_place *last, uint64_t *count);

#endif
