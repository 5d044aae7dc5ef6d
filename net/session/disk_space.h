/* Disk space for other members' feeds. The driver says how much there is. A feed whose growth would
 * not fit waits: its head stays pending, and is neither fetched nor announced. Governance records,
 * this node's own feeds and changes that do not make a feed larger always go on. */
#ifndef FC_NET_DISK_SPACE_H
#define FC_NET_DISK_SPACE_H

#include "store/core/record/record.h"

struct fc_core;

/* With this many waiting heads, no more of a peer's log is read (fc_pending_has_room). */
enum { FC_SPACE_WAITING_MAX = 1024 };

struct fc_disk_space {
    uint64_t free_bytes; /* apart from the driver's reserve */
    /* Whether the node publishes this feed; may be NULL. Its operator's feed always counts as own.
     */
    bool (*is_own)(void *ctx, const struct fc_hash *participant);
    void *ctx;
};

struct fc_waiting_feed {
    struct fc_hash participant; /* first, for fc_compare_hashes */
    fc_version version;         /* of the newest head that did not fit */
    uint64_t needed_bytes;      /* an estimate */
    /* Disk bytes needed per 1,000 bytes that the head states, as measured by an abandoned transfer;
     * otherwise 0. */
    uint64_t measured_permille;
};

struct fc_space_state { /* all zero: there is no limit */
    bool is_limited;
    struct fc_disk_space disk;       /* less what has probably been written since */
    struct fc_waiting_feed *waiting; /* sorted by participant */
    size_t waiting_count, waiting_cap;
    uint64_t changes; /* incremented whenever `waiting` changes */
};

/* -- for the driver, between steps ------------------------------------------------------------- */

/* Sets the available space, and forgets the feeds that no longer wait. */
void fc_space_set(struct fc_core *core, const struct fc_disk_space *disk);
const struct fc_space_state *fc_space_state(const struct fc_core *core);

/* Adds or updates a waiting feed, such as one from before a restart. Can fail with FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_space_restore(struct fc_core *core, const struct fc_waiting_feed *feed);

/* -- for the core ------------------------------------------------------------------------------ */

/* NULL if the feed does not wait. */
const struct fc_waiting_feed *fc_space_waiting(const struct fc_core *core,
                                               const struct fc_hash *participant);

/* Whether the feed can be brought to this verified head, beside transfers that have yet to write
 * `promised_bytes`. If not, the feed waits from now on. `*needed_bytes` gets the estimate. */
bool fc_space_fits(struct fc_core *core, const struct fc_head *head, uint64_t promised_bytes,
                   uint64_t *needed_bytes);

/* Whether fc_space_fits is already known to fail for a head of this version. */
bool fc_space_is_insufficient(const struct fc_core *core, const struct fc_hash *participant,
                              fc_version version, uint64_t promised_bytes);

/* Whether this feed would have no space left after writing that much. NULL stands for any other
 * member's feed. */
bool fc_space_is_used_up(const struct fc_core *core, const struct fc_hash *participant,
                         uint64_t unwritten_bytes);

/* Subtracts an estimate of what was written from the free space. */
void fc_space_spend(struct fc_core *core, uint64_t bytes);

/* Makes the feed wait after a transfer has used the space up. It needs `needed_bytes`. */
void fc_space_give_up(struct fc_core *core, const struct fc_head *head, uint64_t needed_bytes);

/* The feed has reached this version. */
void fc_space_caught_up(struct fc_core *core, const struct fc_hash *participant,
                        fc_version version);

#endif
