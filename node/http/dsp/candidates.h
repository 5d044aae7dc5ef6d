/* Entries that a query may match, found in the search index instead of by looking at every entry:
 * never fewer than match, in the order of pages. What remains is for fc_dsp_query_matches. */
#ifndef FC_NODE_HTTP_DSP_CANDIDATES_H
#define FC_NODE_HTTP_DSP_CANDIDATES_H

#include "node/http/dsp/token.h"
#include "node/state/restricted/readable.h"
#include "store/search/run/query.h"

/* With more of them, some are met often enough by looking at one entry after the other. */
enum { FC_DSP_CANDIDATES_MAX = 4096 };

struct fc_dsp_candidates { /* all zero: not found, look at every entry */
    bool found;
    bool too_many;                 /* not found, as there are more than FC_DSP_CANDIDATES_MAX */
    struct fc_interop_place *list; /* in the order of (participant, H(key)) */
    size_t count;
};
/* `found` stays false where no criterion is one of the index, where too many entries are left, and
 * where there is no index to ask. Store errors; FC_E_NOMEM. Finish it either way. */
enum fc_err fc_dsp_candidates_find(const struct fc_readable *readable,
                                   const struct fc_dsp_query *query,
                                   struct fc_dsp_candidates *out);
/* The same of matches that the caller has found. */
enum fc_err fc_dsp_candidates_list(const struct fc_query_matches *matches,
                                   struct fc_dsp_candidates *out);
void fc_dsp_candidates_finish(struct fc_dsp_candidates *candidates);
/* The first candidate of a participant after a key hash (NULL: any), or else of a later
 * participant; `count`: there is none. */
size_t fc_dsp_candidates_after(const struct fc_dsp_candidates *candidates,
                               const struct fc_hash *participant, const struct fc_hash *after);

/* The public candidates as a set, however many they are; `matches` stays closed if the index cannot
 * tell. Close it, and then free `*ask`. Store errors; FC_E_NOMEM. */
enum fc_err fc_dsp_candidates_open(struct fc_replica *replica,
                                   const struct fc_dsp_query *query,
                                   struct fc_query **ask,
                                   struct fc_query_matches *matches);

/* What the index is asked; false: nothing that it could narrow down. */
bool fc_dsp_candidates_query(const struct fc_dsp_query *query, struct fc_query *out);

#endif
