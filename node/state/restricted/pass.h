/* A pass brings one feed of a private view from one stamp of the source
 * (store/derived/views/source.h) to a later one. Its progress is stored in the view with the
 * changes it makes, so it can stop after any entry, and resumes after a crash. */
#ifndef FC_NODE_STATE_RESTRICTED_PASS_H
#define FC_NODE_STATE_RESTRICTED_PASS_H

#include "node/state/restricted/opener.h"
#include "store/derived/views/source.h"

struct fc_view_slice {
    struct fc_opener opener;
    uint64_t deadline_us; /* on the monotonic clock */
    uint64_t rows;        /* read so far */
};

/* [w] Works until the feed has reached `now` (FC_OK) or the deadline has passed (FC_E_AGAIN).
 * Store errors and FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_view_pass_run(struct fc_view_slice *slice,
                                         const struct fc_hash *participant,
                                         const struct fc_feed_stamp *now);

#endif
