/* Reads one large version of a feed for a peer, without the versions that follow it.
 *
 * A version is large if its puts total more than FC_LARGE_VERSION_BYTES. Peers fetch such a version
 * in blocks, which compress far better than the separate documents of a delta (protocol.md, "Large
 * versions"). The store keeps only the latest entry of each key, so an earlier version can be read
 * only while it is "intact": no later version has changed a key that it put. */
#ifndef FC_STORE_CORE_REPLICA_LARGE_VERSION_H
#define FC_STORE_CORE_REPLICA_LARGE_VERSION_H

#include "store/core/replica/replica.h"

enum { FC_LARGE_VERSION_BYTES = 64 * 1024 };

struct fc_large_version {
    struct fc_hash participant;
    fc_version version;
    uint64_t entries, bytes; /* the number of its puts, and the sum of their sizes */
};

/* Whether the version is large. It never is if its operations are not stored. */
bool fc_replica_is_large(struct fc_replica *replica, const struct fc_hash *participant,
                         fc_version version);

/* Finds the version after `since`, or the feed's first if `since` is 0. Returns FC_E_MISSING if it
 * is not large, or if a peer might refuse its head although it accepts the latest. */
enum fc_err fc_large_version_find(struct fc_replica *replica, const struct fc_hash *participant,
                                  fc_version since, struct fc_large_version *out);

/* Returns FC_E_STALE if the version is not intact. */
enum fc_err fc_large_version_check(struct fc_replica *replica,
                                   const struct fc_large_version *large);

/* Appends the version's head. Returns FC_E_STALE if it is no longer stored. */
enum fc_err fc_large_version_head(struct fc_replica *replica, const struct fc_large_version *large,
                                  struct fc_buf *record);

struct fc_version_block {
    struct fc_buf items, frames; /* as from fc_replica_read_changes; the caller frees them */
    struct fc_resume next;       /* where the next block starts */
    bool is_last;
    bool lacks_documents; /* some are missing, withheld or damaged here */
};

/* Reads the block that starts at `from`, which is all zero for the first. Positions mean the same
 * as for fc_replica_read_changes, so the caller can go on with that function after FC_E_STALE. */
enum fc_err fc_large_version_read(struct fc_replica *replica, const struct fc_large_version *large,
                                  const struct fc_resume *from, size_t bytes_max,
                                  struct fc_version_block *block);

/* Goes up whenever documents are withdrawn without a new head, as by a takedown, a block or the
 * removal of a feed. Whoever keeps copies of documents must then discard them. */
uint64_t fc_replica_withdrawals(const struct fc_replica *replica);

#endif
