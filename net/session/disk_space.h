/* Keeps other members' feeds from filling the disk. The driver, which is the program that runs the
 * core, reports the free space. A feed whose growth would not fit has to wait: its new head is not
 * accepted or announced, and its entries are not fetched. Governance records, this node's own feeds
 * and changes that do not make a feed larger never wait. */
#ifndef FC_NET_DISK_SPACE_H
#define FC_NET_DISK_SPACE_H

#include "store/core/record/record.h"

struct fc_core;

/* With this many waiting heads, no more of a peer's log is read (fc_pending_has_room). */
enum { FC_SPACE_WAITING_MAX = 1024 };

struct fc_disk_space {
    uint64_t free_bytes; /* excluding the reserve that the driver keeps free */
    /* Whether the node publishes this feed; may be NULL. Its operator's feed always counts as own.
     */
    bool (*is_own)(void *ctx, const struct fc_hash *participant);
    void *ctx;
};

struct fc_waiting_feed {
    struct fc_hash participant; /* first, for fc_compare_hashes */
    fc_version version;         /* of the newest head that did not fit */
    uint64_t needed_bytes;      /* an estimate */
    /* A head states the size of its feed. This is how many bytes of disk the feed needs per 1,000
     * stated bytes, as measured by a transfer that ran out of space. It is 0 if there was no such
     * transfer. */
    uint64_t measured_permille;
};

struct fc_space_state { /* all zero: there is no limit */
    bool is_limited;
    struct fc_disk_space disk; /* the driver's last report, minus the estimated writes since */
    struct fc_waiting_feed *waiting; /* sorted by participant */
    size_t waiting_count, waiting_cap;
    uint64_t changes; /* incremented whenever `waiting` changes */
};

/* -- for the driver, between steps ------------------------------------------------------------- */

/* Sets the available space, and forgets the feeds that no longer wait. */
void fc_space_set(struct fc_core *core, const struct fc_disk_space *disk);
const struct fc_space_state *fc_space_state(const struct fc_core *core);

/* Adds or updates a waiting feed, such as one from before a restart. Can fail with FC_E_NOMEM. */
enum fc_err fc_space_put_waiting(struct fc_core *core, const struct fc_waiting_feed *feed);

/* -- for the core ------------------------------------------------------------------------------ */

/* NULL if the feed does not wait. */
const struct fc_waiting_feed *fc_space_waiting(const struct fc_core *core,
                                               const struct fc_hash *participant);

/* Whether there is space to bring the feed up to this verified head. `promised_bytes` is the space
 * that other transfers in progress still need. Sets `*needed_bytes` to the estimate for this feed.
 * If that does not fit, also adds the feed to the waiting list. */
bool fc_space_fits(struct fc_core *core, const struct fc_head *head, uint64_t promised_bytes,
                   uint64_t *needed_bytes);

/* Whether fc_space_fits is already known to fail for a head of this version. */
bool fc_space_is_insufficient(const struct fc_core *core, const struct fc_hash *participant,
                              fc_version version, uint64_t promised_bytes);

/* Whether writing `unwritten_bytes` would leave no free space. Always false if `participant` has
 * one of this node's own feeds; pass NULL to skip that exemption. */
bool fc_space_is_used_up(const struct fc_core *core, const struct fc_hash *participant,
                         uint64_t unwritten_bytes);

/* Subtracts an estimate of what was written from the free space. */
void fc_space_spend(struct fc_core *core, uint64_t bytes);

/* Makes the feed wait after a transfer has used the space up. It needs `needed_bytes`. */
void fc_space_give_up(struct fc_core *core, const struct fc_head *head, uint64_t needed_bytes);

/* Takes the feed off the waiting list if `version`, which it has now reached, is at least the one
 * that it waited for. */
void fc_space_caught_up(struct fc_core *core, const struct fc_hash *participant,
                        fc_version version);

#endif
