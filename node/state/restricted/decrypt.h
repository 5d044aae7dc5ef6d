/* Opening encrypted entries into a private view, within one write transaction of the view. */
#ifndef FC_NODE_STATE_RESTRICTED_DECRYPT_H
#define FC_NODE_STATE_RESTRICTED_DECRYPT_H

#include "node/state/config/log.h"
#include "store/core/replica/replica.h"

/* Group keys of one provider that are tried on each of its offers. */
enum { FC_OPENER_KEYS_MAX = 256 * 1024 };

struct fc_opened_totals {
    uint64_t damaged; /* offers and groups that cannot be opened because of a fault */
    uint64_t waiting; /* those whose content has not arrived */
};
/* FC_E_MISSING: nothing was ever committed to this view. */
FC_MUST_USE enum fc_err fc_opened_totals_get(struct fc_replica *view, struct fc_opened_totals *out);
/* [w] */
FC_MUST_USE enum fc_err fc_opened_totals_put(struct fc_replica *view,
                                             const struct fc_opened_totals *totals);

struct fc_opener { /* set the first five members, and zero the others */
    struct fc_replica *view, *source;
    const struct fc_box_key *secret;
    const struct fc_log *log; /* or NULL */
    struct fc_opened_totals totals;
    struct fc_hash participant; /* see fc_opener_select */
    bool changed;               /* something was written to the view */
    bool gained_keys;           /* a group had a new key, so locked offers may open now */
    bool keys_loaded;
    struct fc_buf keys;     /* struct fc_group_key, of all groups of the participant */
    struct fc_buf document; /* scratch */
};
void fc_opener_finish(struct fc_opener *opener);
/* Chooses the feed for the following calls. */
void fc_opener_select(struct fc_opener *opener, const struct fc_hash *participant);

/* Makes the view agree with what the source holds under one key: a group, an offer or nothing.
 * An offer that was read stays while its entry is unchanged, even if its group no longer opens. One
 * that was locked is tried again only with `retry`. Store errors and FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_opener_update(struct fc_opener *opener,
                                         const struct fc_hash *outer_key_hash, bool retry);

#endif
