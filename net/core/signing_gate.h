/* The signing gate decides whether a node may sign, pin or expire anything by itself, and with
 * which time. Two mistakes cannot be taken back. A head that is dated ahead holds back its feed
 * until that date, and a head signed after a rollback to a disk snapshot forks the feed.
 *
 * So the gate opens only on two facts (docs/reference/protocol.md, "Clocks"):
 * - The node has caught up with two peers, with the only other node, or with one peer for 30 s.
 * - At least half of the other operators that it hears agree with its clock.
 *
 * It then stays open, even without peers, until the clock jumps. If the clock jumps back, it is
 * open again. The gate is plain data, so other threads can check a copy. */
#ifndef FC_NET_CORE_SIGNING_GATE_H
#define FC_NET_CORE_SIGNING_GATE_H

#include "net/core/clock_votes.h"

enum {
    FC_GATE_START_US = 3 * 1000 * 1000,     /* how long after a start commands wait for a peer */
    FC_GATE_ONE_PEER_US = 30 * 1000 * 1000, /* how long a single peer's word waits for a second */
};

enum fc_gate_work {
    FC_GATE_COMMAND, /* a command or an HTTP write: somebody is there to read a warning */
    /* Unattended work that serves this node's readers, such as a harvest. It goes on once the gate
     * has been closed for `alone_after_us`. */
    FC_GATE_LOCAL,
    FC_GATE_UNATTENDED, /* heartbeats, checkpoints, pins and expiry: they need an open gate */
    /* Dating something without signing a head, as in a receipt or the change log. It waits only
     * while there is a reason to doubt the clock, and at most as long as FC_GATE_LOCAL. */
    FC_GATE_TIMESTAMP,
};

/* The numbers are sent over the control socket. */
enum fc_gate_state {
    FC_GATE_OPEN,
    FC_GATE_UNCONFIRMED, /* it has not opened since the start */
    FC_GATE_JUMPED,      /* the clock has jumped since it opened */
    FC_GATE_CLOCK_AHEAD, /* all that peers have signed is old by this clock (clock_skew.h) */
    FC_GATE_CLONED,      /* another process uses this node's keys */
};

struct fc_gate_verdict {
    enum fc_gate_state state;
    bool is_allowed;
    uint64_t time_ms; /* the time to use, which after a jump may be earlier than the wall clock */
};

/* The owner keeps these up to date. */
struct fc_gate_config {
    uint64_t checkpoint_ms;  /* the shortest interval between checkpoints */
    uint64_t alone_after_us; /* UINT64_MAX: never */
    bool expects_peers;      /* it knows of other nodes that run or have run */
};

/* A zeroed gate is that of a stopped node, and allows everything. */
struct fc_gate {
    struct fc_gate_config config;
    uint64_t started_us;
    bool is_running;

    /* What has been learnt since the start or the last jump. */
    struct fc_gate_evidence {
        uint64_t since_us;
        int64_t offset_ms;      /* of the wall clock from the monotonic clock */
        bool follows_gap;       /* there was a jump, or a day's downtime */
        bool has_peer;          /* the node has caught up with at least one peer */
        bool is_caught_up;      /* with enough of them */
        bool is_time_confirmed; /* by peers or by the owner */
        struct fc_clock_votes votes;
        struct fc_core_clock signed_times;
    } evidence;

    bool has_opened;
    int64_t opened_offset_ms;
    uint64_t open_us; /* when it was last seen open, or else the start */
    uint64_t cloned_until_us;
    uint64_t jumps; /* how many there have been */
};

/* `last_run_ms` is the latest time at which the node is known to have run, or 0. */
void fc_gate_init(struct fc_gate *gate, struct fc_core *core, uint64_t now_us, uint64_t wall_ms,
                  uint64_t last_run_ms);

/* Collects the evidence, and opens the gate if it suffices. Call it between the core's steps, about
 * once a second, and sooner while the gate is closed. */
void fc_gate_update(struct fc_gate *gate, struct fc_core *core, uint64_t now_us, uint64_t wall_ms);

/* Pass both clocks as they are now: a jump closes the gate even before the next update. */
struct fc_gate_verdict fc_gate_check(const struct fc_gate *gate, enum fc_gate_work work,
                                     uint64_t now_us, uint64_t wall_ms);

/* Opens the gate on the owner's word that the clock is right. Update it first. */
void fc_gate_confirm(struct fc_gate *gate, uint64_t now_us);

/* Closes the gate for an hour, because a clone of this node is running. */
void fc_gate_note_clone(struct fc_gate *gate, uint64_t now_us);

/* What the peers say of the clock, for warnings. */
struct fc_core_clock fc_gate_clock(const struct fc_gate *gate, uint64_t wall_ms);

/* Whether a peer offers a head that is later than the stored one and verifies under the feed's
 * current key. The next head signed here would fork the feed. Returns FC_OK if there is none,
 * FC_E_AGAIN while it is being fetched, FC_E_FUTURE if it waits for its date, and FC_E_CONTESTED if
 * the feed has forked already (net/exchange/forks.h). */
FC_MUST_USE enum fc_err fc_gate_check_feed(const struct fc_core *core,
                                           const struct fc_hash *participant);

#endif
