/* Settles charters by pinning them automatically (docs/reference/protocol.md, 11.2).
 *
 * A pin is this node's choice of a charter over any rival with the same predecessor. A waiting
 * period starts when a charter comes into force on this node. If no rival appears during that
 * period, the node pins the charter. The governor keys that the charter retired can then no longer
 * dispute it. */
#ifndef FC_STORE_CORE_LOCAL_SETTLING_H
#define FC_STORE_CORE_LOCAL_SETTLING_H

#include "store/core/replica/replica.h"

struct fc_settlement {
    /* The last charter that is pinned together with all before it; NULL if there is no charter. */
    const struct fc_held *settled;
    bool automatic;             /* the node pinned `settled` by itself */
    const struct fc_held *next; /* the accepted charter after `settled`, or NULL */
    uint64_t next_since_ms;     /* when the period of `next` began; 0 if it has not */
    struct fc_hash awaited;     /* a charter to pin when it arrives, or zero */
};

/* Reports how far the charters are settled. The records are borrowed from the ledger. Returns the
 * store's errors. */
enum fc_err fc_settling_state(struct fc_replica *replica, struct fc_settlement *out);

/* Whether a pinned charter has rivals that were not known when it was pinned. */
bool fc_settling_has_new_rival(struct fc_replica *replica, const struct fc_held *charter,
                               struct fc_hash *rival);

/* Whether fc_settling_run would write anything. */
bool fc_settling_is_due(struct fc_replica *replica, uint64_t now_ms, uint64_t period_ms);

/* Starts the periods of new charters, and pins those whose period is over. A period of 0 never
 * ends. Call it only while the clock is trusted and the records are in sync. Needs the write
 * transaction, and returns the store's errors. */
enum fc_err fc_settling_run(struct fc_replica *replica, uint64_t now_ms, uint64_t period_ms);

#endif
