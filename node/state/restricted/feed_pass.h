/* A private view is a local replica with the restricted offers that one reading key decrypts. A
 * pass brings one feed of such a view up to date with its source, the public replica.
 *
 * A pass goes from one stamp to a later one. A stamp (store/derived/views/feed_stamp.h) summarises
 * the feed's state in the source: its version, takedowns, missing contents and visibility. A stamp
 * "continues" an earlier one if the source can list all changes between them. The pass then reads
 * only those changes. Otherwise it reads all entries, and rechecks all that the view has.
 *
 * The progress is stored in the view together with the changes, so a pass can stop after any entry,
 * and resumes after a crash. */
#ifndef FC_NODE_STATE_RESTRICTED_FEED_PASS_H
#define FC_NODE_STATE_RESTRICTED_FEED_PASS_H

#include "node/state/restricted/decrypt.h"
#include "store/derived/views/feed_stamp.h"
#include "store/derived/views/source.h"

/* One time slice of work on a view, which the passes over several feeds share. */
struct fc_view_slice {
    struct fc_decryptor decryptor;
    uint64_t deadline_us; /* on the monotonic clock */
    uint64_t rows;        /* read so far */
};

/* Updates the view's copy of a feed until it has reached the stamp `current` (FC_OK) or the
 * deadline has passed (FC_E_AGAIN). Needs the view's write transaction. Also returns the stores'
 * errors and FC_E_NOMEM. */
enum fc_err fc_feed_pass_run(struct fc_view_slice *slice, const struct fc_hash *participant,
                             const struct fc_feed_stamp *current);

#endif
