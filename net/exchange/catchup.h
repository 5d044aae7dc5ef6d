/* Catch-up brings feeds up to date when a single delta is not enough. Many feeds are transferred
 * at a time, each from one peer. Names in the code call a transfer a "load".
 *
 * A transfer has three methods, and falls back from each to the next:
 * 1. It asks for the changes since the stored version.
 * 2. It compares the two nodes' state trees, and fetches what differs. This is a "walk".
 * 3. It fetches the whole feed. This is a "full sync".
 *
 * The result must match the root in the signed head. A full sync reads the feed in a first pass,
 * and then fetches what has changed meanwhile. If the first pass is interrupted, it can be
 * "paused": the received entries are kept, and any peer may send the "rest".
 *
 * Entries travel in blocks. For flow control, the receiver grants credit, and the peer sends one
 * block for each unit of it. One budget limits the credit of all transfers (catchup_budget.h). */
#ifndef FC_NET_CATCHUP_H
#define FC_NET_CATCHUP_H

#include "net/session/pending.h"

enum {
    FC_BLOCK_US = 15 * FC_SECOND_US, /* timeout for a peer's next block */
    FC_LOADS_LOST_MAX = 3,           /* consecutive timeouts before the session is closed */

    /* A transfer is "through" when it is fully received. With `batches`, such feeds wait to be
     * applied together, until one of these limits on their number, size and waiting time is
     * reached. */
    FC_THROUGH_MAX = 256,
    FC_THROUGH_BYTES = 8 * 1024 * 1024,
    FC_THROUGH_US = FC_SECOND_US / 4,
    FC_THROUGH_CHANGES_US = FC_SECOND_US / 10, /* the shorter wait for changes to a stored feed */

    FC_SUSPECT_US = 600 * FC_SECOND_US, /* after a failed transfer, other peers are asked first */

    /* The time that a transfer may take while another peer could do better (catchup_stall.c). */
    FC_STALL_US = 5 * FC_SECOND_US,           /* for an update */
    FC_STALL_NEW_US = 2 * FC_SECOND_US,       /* for another feed */
    FC_STALL_SUSPECT_US = FC_SECOND_US / 2,   /* from a suspect sender */
    FC_STALL_FALLBACK_US = 60 * FC_SECOND_US, /* if the other peer is suspect */
    /* It earns one more second for so many bytes that arrive. Only updates need the higher speed
     * whatever the line is known to carry. */
    FC_STALL_BYTES_PER_S = 128 * 1024,
    FC_SLOW_BYTES_PER_S = 24 * 1024,
    FC_STALL_HALVINGS = 4, /* how often that speed halves for a feed that keeps stalling */

    FC_PAUSED_MAX = 8,               /* interrupted full syncs that are kept */
    FC_PAUSED_BYTES_MIN = 64 * 1024, /* one with less than this restarts */
    FC_PAUSED_S = 3600,              /* how long a larger one is kept */
    FC_PAUSED_WAIT_S = 10,           /* how long to wait for a peer that can resume it */
    /* Changes with at most this much new content may use the disk's reserve, if they do not make
     * the feed larger. */
    FC_SMALL_CHANGES_BYTES = 1024 * 1024,

    FC_WALK_QUEUE_MAX = 65536,    /* subtrees that a walk may have queued */
    FC_BACKOFFS_MAX = 256,        /* feeds whose failures are remembered */
    FC_BACKOFF_US = FC_SECOND_US, /* the wait after a feed's first failure */
    FC_BACKOFF_DOUBLINGS_MAX = 8,
};

enum fc_load_stage {
    FC_STAGE_ASKED,   /* waiting for the first block */
    FC_STAGE_BLOCKS,  /* receiving blocks */
    FC_STAGE_FOLLOW,  /* receiving what changed during a full sync */
    FC_STAGE_WALK,    /* comparing the state trees */
    FC_STAGE_THROUGH, /* fully received: it is applied at the next TICK */
};

struct fc_catchup { /* one feed being brought up to date from one peer */
    bool used;      /* it has not ended */
    struct fc_hash participant;
    struct fc_catchup *next_by_feed; /* in its chain of `core->loads_by_feed` */
    struct fc_session *session;
    uint64_t id; /* matches responses to the current request */
    enum fc_load_stage stage;
    struct fc_load *load; /* the replica's side of the transfer; owned */
    struct fc_buf head;   /* the verified head that was reported, and then the one being served */
    struct fc_hash head_hash;

    bool whole;       /* this is a full sync */
    bool walked;      /* a walk has been tried, and is not tried again */
    bool is_borrowed; /* another peer has reported the head, so this one may lack it */
    bool rest;        /* it resumes a paused full sync */
    bool sound; /* the first pass of a full sync is in progress, with nothing rejected so far */
    fc_version since;  /* the version of the peer's head when the pass began */
    uint32_t restarts; /* of the walk, because the peer's head changed */

    struct fc_credit {            /* catchup_budget.c */
        bool is_counted;          /* among the transfers that are still receiving */
        uint32_t window;          /* blocks that are granted, and have not arrived */
        uint32_t wide_window;     /* what the window is kept at; 0: it follows the budget */
        uint64_t block_bytes;     /* the largest block so far; 0: none has arrived */
        uint64_t in_flight_bytes; /* its part of the core's */
        uint64_t starved_us;      /* when the window became empty */
    } credit;
    /* The decompressed bytes of entries (`items`) and of documents (`frames`) received so far, and
     * the limits that the feed's quota puts on them. */
    uint64_t items_bytes, frames_bytes, items_max, frames_max;

    uint64_t deadline_us; /* when the wait for the peer's next message times out */
    uint64_t heard_us;    /* when that wait began */
    /* The start and the bytes received, which give its speed. A wait for credit moves the start. */
    uint64_t begun_us, bytes_in;
    uint64_t needed_bytes; /* of disk space, as estimated when it began */

    bool is_update;                        /* the feed is stored here, or its head was pushed */
    uint64_t signed_bytes, signed_entries; /* the feed's size, by the head that was reported */
    uint64_t session_bytes_before;         /* what the peer had sent when the transfer began */

    struct fc_prefix *queue; /* the subtrees that a walk has yet to fetch */
    uint32_t queue_count, queue_cap;
    uint32_t asked; /* this many at the front of the queue were requested */
};

/* Adds a transfer for the caller to begin. Sets core->err and returns NULL if out of memory
 * (catchup_table.c). */
struct fc_catchup *fc_catchup_table_add(struct fc_core *core, const struct fc_hash *participant);

/* Returns the feed's transfer, or NULL. */
struct fc_catchup *fc_catchup_table_find(const struct fc_core *core,
                                         const struct fc_hash *participant);

/* Clears a transfer that has ended. It stays in `core->loads`, where callers may still look at it,
 * until fc_catchup_table_sweep frees it. */
void fc_catchup_table_remove(struct fc_core *core, struct fc_catchup *load);
void fc_catchup_table_sweep(struct fc_core *core);
void fc_catchup_table_finish(struct fc_core *core); /* all transfers must have ended */

/* Asks `session` to bring the feed to this pending head. */
void fc_catchup_begin(struct fc_core *core, struct fc_catchup *load, struct fc_session *session,
                      const struct fc_pending *pending);

/* Restarts the timeouts of this peer's transfers, because it is sending. */
void fc_catchup_heard(struct fc_core *core, const struct fc_session *session);

/* Handle the BLOCK and NODES messages. */
void fc_catchup_block(struct fc_core *core, struct fc_session *session,
                      const struct fc_wire_block *block);
void fc_catchup_nodes(struct fc_core *core, struct fc_session *session,
                      const struct fc_wire_nodes *nodes);
void fc_catchup_settle(struct fc_core *core); /* applies completed transfers when due */

/* Logs the failure, ends the transfer, and backs off from its feed. */
void fc_catchup_failed(struct fc_core *core, struct fc_catchup *load, const char *why);

/* Ends a transfer that has stalled, so that another peer can take it over at once. */
void fc_catchup_move(struct fc_core *core, struct fc_catchup *load);

/* Ends the transfers from this session. */
void fc_catchup_closed(struct fc_core *core, const struct fc_session *session);

/* Ends all transfers, including paused ones. */
void fc_catchup_reset(struct fc_core *core);

/* A peer is suspect for a while after a transfer from it has failed (catchup_stall.c). */
bool fc_catchup_is_suspect(const struct fc_core *core, const struct fc_session *session);

/* Starts the timeout for the transfer's next block. */
void fc_catchup_await_block(const struct fc_core *core, struct fc_catchup *load);

/* What is known of a peer that could take a transfer over. */
enum fc_rival {
    FC_RIVAL_UNTRIED, /* it may be much faster */
    FC_RIVAL_SLOW,    /* the line was of late full for it too */
    FC_RIVAL_SUSPECT,
};
enum fc_rival fc_catchup_rival(const struct fc_core *core, const struct fc_session *session);

/* Returns when the transfer runs out of its allowance against such a peer, unless more arrives. */
uint64_t fc_catchup_stalls_at_us(const struct fc_core *core, const struct fc_catchup *load,
                                 enum fc_rival rival);

/* Whether the sender is at fault if the transfer's link ends now. */
bool fc_catchup_is_slow(const struct fc_core *core, const struct fc_catchup *load);

/* Whether the peer has offered this head, or a newer one of its feed, and is not suspect. */
bool fc_catchup_is_offered(const struct fc_core *core, const struct fc_session *session,
                           const struct fc_spread_item *item);

/* Times out stalled transfers and starts new ones (catchup_schedule.c). */
void fc_catchup_schedule(struct fc_core *core);

/* An interrupted full sync that waits for a peer to send the rest (catchup_paused.c). */
struct fc_paused {
    struct fc_hash participant;
    struct fc_load *load;         /* owned; holds the entries received so far */
    fc_version since;             /* the version of the head that the sync began with */
    uint64_t paused_us, until_us; /* when it was paused, and when it is dropped */
};

/* Whether enough has arrived to resume the transfer rather than repeat it. */
bool fc_paused_is_worthwhile(const struct fc_catchup *load);

/* Pauses the full syncs that were in progress when the node last stopped. */
void fc_paused_restore(struct fc_core *core);

/* Pauses a full sync, if enough of it has arrived: takes ownership of `load->load` and sets it to
 * NULL. If the list of paused syncs is full, the oldest is dropped. */
void fc_paused_keep(struct fc_core *core, struct fc_catchup *load);

/* Returns the earliest time to ask this peer for a head: 0, or later if the peer cannot resume the
 * feed's paused sync. */
uint64_t fc_paused_ask_at_us(const struct fc_core *core, const struct fc_pending *pending);

/* If there is a paused sync of `load`'s feed, moves it into `load`, to be resumed. */
void fc_paused_take(struct fc_core *core, struct fc_catchup *load);

/* Drops the paused syncs that have expired by `now_us`; FC_NEVER drops all. */
void fc_paused_expire(struct fc_core *core, uint64_t now_us);
uint64_t fc_paused_deadline_us(const struct fc_core *core);

/* Starts to descend the peer's state tree where it differs from ours (walk.c). */
enum fc_err fc_walk_begin(struct fc_core *core, struct fc_catchup *load);

/* Requests the next subtrees in the queue. */
void fc_walk_ask(struct fc_core *core, struct fc_catchup *load);

/* Processes the received subtrees. Returns FC_E_BOUND if so much differs that a full sync is
 * cheaper. FC_E_FORMAT and the errors of fc_load_walk mean that the peer is dishonest. */
enum fc_err fc_walk_take(struct fc_core *core, struct fc_catchup *load,
                         const struct fc_wire_list *places);

/* Exponential backoff for a feed whose catch-up failed (catchup_backoff.c). */
struct fc_backoff {
    struct fc_hash participant;
    uint32_t attempts;
    uint32_t moves;    /* how often its transfer has stalled; only suspect peers wait for that */
    uint64_t moved_us; /* the last time */
    uint64_t until_us;
    bool is_for_silence; /* the last failure says nothing about the feed, only about its sender */
};

/* Returns the earliest time to try the feed again, or 0 if it has not failed. */
uint64_t fc_backoff_until_us(const struct fc_core *core, const struct fc_hash *participant);
/* Returns how often the feed has failed, up to FC_BACKOFF_DOUBLINGS_MAX. */
uint32_t fc_backoff_doublings(const struct fc_core *core, const struct fc_hash *participant);
/* Records a failure, and doubles the wait. */
void fc_backoff_add(struct fc_core *core, const struct fc_hash *participant);
/* Set and return whether the feed's last failure was that its sender did not deliver. */
void fc_backoff_note_silence(struct fc_core *core, const struct fc_hash *participant);
bool fc_backoff_is_for_silence(const struct fc_core *core, const struct fc_hash *participant);
/* Return and count the feed's stalled transfers, up to FC_STALL_HALVINGS. */
uint32_t fc_backoff_moves(const struct fc_core *core, const struct fc_hash *participant);
void fc_backoff_add_move(struct fc_core *core, const struct fc_hash *participant);
/* Returns the earliest time to ask a suspect peer for the feed again, or 0 if it has not stalled.
 */
uint64_t fc_backoff_moved_until_us(const struct fc_core *core, const struct fc_hash *participant);
void fc_backoff_forget(struct fc_core *core, const struct fc_hash *participant);

#endif
