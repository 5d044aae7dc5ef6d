/* The version history of an asset, which is XFSC's term for an entry. It is reconstructed from
 * those heads of the feed that the node still stores. Each upload under the asset's key is one
 * version.
 *
 * A renewed credential often has a new id, and so a new key. Therefore a delta that only adds one
 * credential and deletes another counts as a new version of the deleted one. */
#ifndef FC_NODE_HTTP_XFSC_XFSC_HISTORY_H
#define FC_NODE_HTTP_XFSC_XFSC_HISTORY_H

#include "store/core/record/entry.h"
#include "store/core/replica/replica.h"

enum { FC_XFSC_VERSIONS_MAX = FC_HEADS_KEPT };

struct fc_xfsc_version {
    uint64_t time_ms; /* when the participant signed it; 0 if unknown */
    enum fc_status status;
    uint64_t size;
    char media_type[FC_MEDIA_TYPE_BYTES_MAX + 1];
    struct fc_hash head; /* the head that added it; zero if that is no longer stored */
};

struct fc_xfsc_history {
    struct fc_xfsc_version versions[FC_XFSC_VERSIONS_MAX]; /* the current one first */
    unsigned count;                                        /* at least 1 */
    bool complete;                                         /* there are no earlier versions */
};

/* Reads the history of a participant's entry. Returns the store's errors. */
enum fc_err fc_xfsc_history_read(struct fc_replica *replica, const struct fc_hash *participant,
                                 const struct fc_entry *entry, struct fc_xfsc_history *out);

#endif
