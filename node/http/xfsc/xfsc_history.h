/* The versions of an asset, as far as the heads that are kept of its feed tell. A credential that
 * in one change took the place of another, and nothing else, is that one's next version: so a
 * renewed one is published, which often has a new id of its own. */
#ifndef FC_NODE_HTTP_XFSC_XFSC_HISTORY_H
#define FC_NODE_HTTP_XFSC_XFSC_HISTORY_H

#include "store/replica/replica.h"

enum { FC_XFSC_VERSIONS_MAX = FC_HEADS_KEPT };

struct fc_xfsc_version {
    uint64_t time_ms; /* signed by the participant; 0: not known */
    enum fc_status status;
    uint64_t size;
    char media_type[FC_MEDIA_TYPE_BYTES_MAX + 1];
    struct fc_hash head; /* that brought it; zero: it is not kept */
};
struct fc_xfsc_history {
    struct fc_xfsc_version versions[FC_XFSC_VERSIONS_MAX]; /* the current one first */
    unsigned count;                                        /* at least 1 */
    bool whole;                                            /* there were none before */
};
/* Store errors. */
FC_MUST_USE enum fc_err fc_xfsc_history(struct fc_replica *replica,
                                        const struct fc_hash *participant,
                                        const struct fc_entry *entry, struct fc_xfsc_history *out);

#endif
