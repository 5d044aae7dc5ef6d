/* The signing gate decides whether a node may sign, pin or expire anything by itself, and with
 * which date. Two mistakes cannot be taken back. A head that is dated ahead holds back its feed
 * until that date, and a head signed after a rollback to a disk snapshot forks the feed.
 *
 * A "gap" is a jump of the clock, a suspend, or a start five minutes away from the last saved time.
 * After a start or a gap, the gate opens on two facts (docs/reference/protocol.md, "Clocks"):
 * - The clock is right: it is near the median of the votes (clock_votes.h). A clock that was
 *   confirmed since the last gap has a vote itself.
 * - The node has caught up with two other operators, with the only one, or with one for 30 s.
 *
 * Commands need less. If the feed may be on another operator's node, they wait until the node has
 * caught up with one such node since its start.
 *
 * The gate is plain data, so other threads can check a copy. */
#ifndef FC_NET_CORE_SIGNING_GATE_H
#define FC_NET_CORE_SIGNING_GATE_H

#include "net/core/clock_votes.h"

enum {
    FC_GATE_START_US = 3 * 1000 * 1000, /* how long after a start commands wait for a peer */
    /* How long the gate waits for a second operator, and after a gap for NTP to correct machines
     * that booted wrong together. */
    FC_GATE_SETTLE_US = 30 * 1000 * 1000,
};

enum fc_gate_work {
    FC_GATE_FORCED,  /* a command whose user accepts that no peer has confirmed the feed */
    FC_GATE_COMMAND, /* any other, or an HTTP write: somebody is there to read a warning */
    /* Unattended work that serves this node's readers, such as a harvest. It goes on once the gate
     * has been closed for `alone_after_us`, unless it awaits a peer. */
    FC_GATE_LOCAL,
    FC_GATE_UNATTENDED, /* heartbeats, checkpoints, pins and expiry: they need an open gate */
    /* Dating something without signing a head, as in a receipt or the change log. It waits only
     * while there is a reason to doubt the clock, and at most as long as FC_GATE_LOCAL. */
    FC_GATE_TIMESTAMP,
};

/* The numbers are sent over the control socket. */
enum fc_gate_state {
    FC_GATE_OPEN,
    FC_GATE_UNCONFIRMED, /* a fact is missing */
    FC_GATE_JUMPED,      /* a fact is missing, and the clock has jumped since the gate was open */
    FC_GATE_CLOCK_AHEAD, /* the median is earlier than this clock */
    FC_GATE_CLONED,      /* another process uses this node's keys */
};

struct fc_gate_verdict {
    enum fc_gate_state state;
    bool is_allowed;
    /* The date to sign. Unless the clock is right, it may be earlier than the wall clock. Peers can
     * make it early, so nothing may expire by it while the gate is closed. */
    uint64_t time_ms;
};

/* The owner keeps these up to date. */
struct fc_gate_config {
    uint64_t alone_after_us; /* UINT64_MAX: never */
    bool expects_peers;      /* it knows of other nodes that run or have run */
    bool needs_peer;         /* its feeds may be on another operator's node */
    bool signs_alone;        /* `alone_after_us` ends the wait for that peer too */
};

/* Who has confirmed the clock. The numbers are saved in a file. */
enum fc_gate_confirmer { FC_CONFIRMED_BY_NOBODY, FC_CONFIRMED_BY_PEERS, FC_CONFIRMED_BY_OWNER };

/* What a gate remembers across restarts. Whether the node has caught up is not part of it, because
 * a disk snapshot would contain that too. */
struct fc_gate_memory {
    uint64_t wall_ms; /* when it was saved; 0: the node has never run */
    enum fc_gate_confirmer confirmer;
    uint64_t confirmed_ms; /* the last time at which the clock was confirmed and right, or 0 */
    uint64_t known_ms;     /* the latest time that is known to have passed */
    uint64_t gap_wait_ms;  /* how much longer the node must run until the last gap is 13 min old */
    uint64_t closed_ms;    /* how long the node has run with a closed gate */
    bool has_waited;       /* the owner's confirmation stands in for `alone_after_us` */
};

/* A zeroed gate is that of a stopped node, and objects to nothing. Times called "offset" are
 * relative to the monotonic clock (clock_skew.h). */
struct fc_gate {
    struct fc_gate_config config;
    uint64_t started_us;
    bool is_running;
    bool is_feed_confirmed; /* since the start, by a peer or the owner */

    /* What has been learnt since the start or the last jump. */
    struct fc_gate_evidence {
        uint64_t since_us;
        int64_t offset_ms; /* of the wall clock */
        bool has_peer;     /* the node has heard from at least one node that counts */
        bool is_caught_up; /* from enough of them */
        struct fc_clock_votes votes;
    } evidence;

    /* A confirmation holds for one setting of the clock, so it counts again after a jump back. */
    enum fc_gate_confirmer confirmer;
    int64_t confirmed_offset_ms;
    bool has_opened; /* since the start, for that setting */

    /* These follow the members of struct fc_gate_memory. */
    uint64_t confirmed_ms;
    int64_t known_offset_ms;
    uint64_t gap_until_us;
    uint64_t open_us; /* when it was last seen open, or else the start */
    uint64_t closed_before_start_us;
    bool has_waited;

    uint64_t cloned_until_us;
    uint64_t jumps; /* how many there have been */
};

/* For a node that has saved none. `last_run_ms` is the latest time at which it is known to have
 * run, or 0. */
struct fc_gate_memory fc_gate_memory_of_last_run(uint64_t last_run_ms);

void fc_gate_init(struct fc_gate *gate, struct fc_core *core, const struct fc_gate_config *config,
                  const struct fc_gate_memory *memory, uint64_t now_us, uint64_t wall_ms);

/* What to save for the next start. Update the gate first. */
struct fc_gate_memory fc_gate_memory(const struct fc_gate *gate, uint64_t now_us, uint64_t wall_ms);

/* Collects the evidence, and opens the gate if it suffices. Call it between the core's steps, about
 * once a second, and sooner while the gate is closed. */
void fc_gate_update(struct fc_gate *gate, struct fc_core *core, uint64_t now_us, uint64_t wall_ms);

/* Pass both clocks as they are now: a jump closes the gate even before the next update. */
struct fc_gate_verdict fc_gate_check(const struct fc_gate *gate, enum fc_gate_work work,
                                     uint64_t now_us, uint64_t wall_ms);

/* Whether nothing is signed unless it is forced, because no peer has confirmed the feeds. */
bool fc_gate_awaits_peer(const struct fc_gate *gate, uint64_t now_us, uint64_t wall_ms);

/* Whether a node of another current member has run. This node can only know that from an exchange,
 * so that node may have its feeds. */
bool fc_gate_has_other_operator(const struct fc_ledger *ledger, const struct fc_key *node_key);

/* For how long the gate has been closed, in this process and earlier ones. */
uint64_t fc_gate_closed_us(const struct fc_gate *gate, uint64_t now_us);

/* Opens the gate on the owner's word that the clock is right. That outvotes all peers until the
 * next gap. Update the gate first. */
void fc_gate_confirm(struct fc_gate *gate, uint64_t now_us);

/* Closes the gate for an hour, because a clone of this node is running. */
void fc_gate_note_clone(struct fc_gate *gate, uint64_t now_us);

/* Whether the votes are against the clock, for warnings. */
struct fc_clock_standing fc_gate_clock(const struct fc_gate *gate, uint64_t now_us,
                                       uint64_t wall_ms);

#endif
