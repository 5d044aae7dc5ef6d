/* The state of one core, for the files of session, exchange and core, and for nothing else. What
 * the parts do with it is in their own headers: a file calls only those below it. */
#ifndef FC_NET_SESSION_CORE_STATE_H
#define FC_NET_SESSION_CORE_STATE_H

#include "net/session/audit.h"
#include "net/session/bootstrap_info.h"
#include "net/session/config.h"
#include "net/session/deadline_index.h"
#include "net/session/disk_space.h"
#include "net/session/effects.h"
#include "net/session/history.h"
#include "net/wire/deadline.h"
#include "net/wire/rng.h"
#include "net/wire/wire.h"

#define FC_NEVER UINT64_MAX
enum { FC_SECOND_US = 1000000 };

struct fc_backoff;      /* net/exchange/catchup.h */
struct fc_block_cache;  /* net/exchange/block_cache.c */
struct fc_branch_check; /* net/core/branch_check.c */
struct fc_catchup;      /* net/exchange/catchup.h */
struct fc_doubt;        /* net/exchange/witness.h */
struct fc_peer;         /* net/session/peer.h */
struct fc_relayed;      /* net/exchange/arrivals.c */
struct fc_session;      /* net/session/session.h */
struct fc_survey;       /* net/core/survey.c */
struct fc_want_request; /* net/exchange/want.c */

/* Counts distinct operators or nodes, up to two. */
struct fc_heard_count {
    uint32_t count;
    struct fc_hash first;
    uint64_t first_us;
};

enum { FC_CLOCK_WITNESSES = 2 };

/* See net/session/heard.h. */
struct fc_heard {
    uint64_t since_ms;         /* the wall clock at the start or the jump */
    struct fc_heard_count nodes;     /* that this node has caught up with */
    struct fc_heard_count operators; /* likewise, without its own */
    /* The last operators whose checkpoints have agreed with the wall clock, the latest first. */
    struct fc_clock_witness {
        bool is_set;
        struct fc_hash operator_id;
        uint64_t arrived_us;
    } witnesses[FC_CLOCK_WITNESSES];
};

enum { FC_LINE_SLOTS = 10 };

/* See net/session/line.h. */
struct fc_line {
    uint64_t slot;                      /* the latest tenth of a second in which data has arrived */
    uint64_t slot_bytes[FC_LINE_SLOTS]; /* a ring */
    uint64_t total_bytes;
    uint64_t peak, peak_us; /* the best second's bytes, and its end */
    uint64_t progress_us;   /* when a part of a long message last arrived; 0: never */
    uint64_t idle_at_us;    /* unless more arrives */
};

/* See net/session/backlog.h. */
struct fc_backlog {
    struct fc_session *reader;   /* NULL: no backlog is being read */
    struct fc_session *reporter; /* the last reader to send new records; or NULL */
    uint64_t lease_us;           /* until then, the other peers wait */
};

/* See net/exchange/catchup_budget.h. */
struct fc_budget {
    uint64_t in_flight_bytes;
    uint32_t transfers, senders; /* that are still receiving, and their peers */
    uint32_t credit_next;        /* whose turn it is */
    /* Of recent transfers, [0] for new feeds and [1] for updates: what the heads let expect, and
     * what came. */
    struct fc_size_record {
        uint64_t expected_bytes, received_bytes;
    } sizes[2];
};

struct fc_core {
    struct fc_core_config config;
    struct fc_listed *listed; /* config.bootstrap_count of them: net/session/listed_peers.h */
    struct fc_bootstrap *bootstrap; /* the same peers, for the view */
    struct fc_rng rng;
    const struct fc_view_ops *view_ops;
    const struct fc_spread_ops *spread_ops;
    struct fc_view *view;
    struct fc_named_hubs *named_hubs; /* NULL: none */
    struct fc_spread *spread;
    uint64_t withheld_ms;     /* see fc_core_withhold */
    struct fc_survey *survey; /* NULL: none is running */
    uint64_t surveyed_ms;     /* it asks about the heads accepted up to then; 0: none is running */

    /* of the step under way */
    uint64_t now_us, wall_ms;
    uint64_t batch; /* steps whose effects leave together */
    struct fc_effects *effects;
    enum fc_err err; /* the first store error; sticks to the step's end */

    struct fc_session **sessions;
    struct fc_session **by_link; /* the same, sorted by link */
    struct fc_agenda agenda;     /* see net/session/table.h */
    uint32_t session_count, session_cap, by_link_cap;
    bool dials_only;      /* this node has no endpoint */
    uint32_t sync_next;   /* whose turn it is */
    bool sessions_closed; /* some are to be freed when the step ends */
    /* Lets go of all that hangs on a session, within the call that closed it: core.c. */
    void (*on_session_closed)(struct fc_core *core, struct fc_session *session, bool was_open);
    struct fc_peer **peers;
    uint64_t *peer_heads; /* first bytes of their keys: side by side, to search them quickly */
    uint32_t peer_count, peer_cap;
    bool peers_changed; /* since peers_due_us was found */
    uint64_t peers_due_us;

    uint64_t seen_epoch, seen_index; /* of the own arrival log: what was told to the spread */
    uint64_t telling;                /* the arrival the spread is being told of */
    bool membership_changed;
    struct fc_hash charter; /* in force at the last look */
    bool disputed;
    struct fc_hash digest_heads, digest_records;
    uint64_t digest_index;
    bool digest_known;
    struct fc_history history;
    uint64_t state_index, state_us, state_ms; /* of the state the replica is in, and since when */
    bool state_noted;
    uint64_t audit_at_us, audited_us; /* the next with a neighbour; the last with anyone */
    uint64_t keys_drawn;
    uint64_t freezes; /* that made other heads the better ones */
    struct fc_core_audit audit;
    struct fc_witnesses {
        struct fc_doubt *list;
        uint32_t count, cap;
        uint64_t agreed, agreed_ms;
        uint64_t due_ms; /* the earliest; 0: none waits */
    } witness;
    struct fc_clock_jumps { /* net/core/clock_exchange.h */
        bool has_offset, is_untold;
        int64_t offset_ms; /* to the monotonic clock, at the start or the last jump */
        uint64_t count;
    } jumps;
    struct fc_heard heard; /* since then */
    struct fc_buf forks;            /* net/exchange/forks.h */
    uint64_t inbound_links;         /* that came up */
    uint64_t replaced_links;        /* see struct fc_core_status */
    struct fc_branch_check *branch; /* net/core/branch_check.h; NULL: none is running */

    struct fc_line line;
    struct fc_backlog backlog;
    struct fc_budget budget;
    uint64_t review_at_us; /* see fc_core_review_at */

    struct fc_catchup **loads;         /* net/exchange/catchup_table.c */
    struct fc_catchup **loads_by_feed; /* likewise */
    uint32_t load_count, load_cap;
    struct fc_paused *paused; /* FC_PAUSED_MAX, made when first needed */
    uint32_t paused_count;
    struct fc_backoff *backoffs;
    uint32_t backoff_count, backoff_cap;
    uint64_t next_id;
    bool catchup_due; /* the budget has room, or something to load came up */
    uint64_t catchup_at_us;
    uint64_t stall_at_us;   /* when the next transfer runs out of its allowance */
    uint32_t catchup_next;  /* whose turn it is */
    uint64_t pending_at_us; /* the earliest head from the future comes of age */

    struct fc_space_state space;

    struct fc_want_request *wants; /* FC_WANTS_MAX, made when first needed */
    bool want_due;
    uint32_t want_failures, want_turn; /* in a row; the open peer that was asked last */
    uint64_t want_at_us;
    uint64_t wanted_in_vain; /* documents that were lacking when a request last failed */
    struct fc_key want_from; /* pushed the last delta with contents left out */

    struct fc_relayed *relayed;
    uint32_t relayed_cap;       /* a power of two, up to FC_RELAYED_KEPT */
    struct fc_hash pushed_hash; /* record whose encoded tail is kept in push_tail */
    struct fc_buf push_tail;
    enum fc_wire_kind push_kind;

    bool tidy_due, serve_due;
    uint32_t serve_next;
    struct fc_turns { /* net/exchange/serve_large.h */
        uint32_t taken;
        uint64_t first_expiry_us;
        uint64_t retry_at_us; /* when to look at the waiting peers again */
    } turns;
    struct fc_block_cache *block_cache; /* NULL: it is empty */
    uint64_t tidy_at_us;
    uint64_t deadline_us;
    uint64_t synced_ms;
    struct fc_key refusing[8]; /* since a member last accepted this node: net/core/refusals.c */
    uint32_t refusing_count;
    uint64_t deltas_in, deltas_duplicate, deltas_refused, rollbacks;
};

/* Tells the observer that a limit was reached; `ctx` is the core. */
static inline void fc_core_limit(void *ctx, const char *code, uint64_t value)
{
    const struct fc_core_observer *observer = &((struct fc_core *)ctx)->config.observer;
    if (observer->limit)
        observer->limit(observer->ctx, code, value);
}

/* Makes the core step by then, and look again at the requests that wait for room on the line. */
static inline void fc_core_review_at(struct fc_core *core, uint64_t at_us)
{
    core->review_at_us = fc_earlier(core->review_at_us, at_us);
}

/* True for an error of the store: core->err is set and ends the step. False for errors that a
 * peer's bytes can bring about. Damaged data of our own is logged, and false: others' records go on
 * being served. */
bool fc_core_store_failed(struct fc_core *core, enum fc_err err);
struct fc_codec *fc_core_codec(struct fc_core *core); /* NULL: core->err is set */
struct fc_short {
    char text[9];
};
struct fc_short fc_short_key(const struct fc_key *key); /* the first eight digits, for logs */
struct fc_short fc_short_hash(const struct fc_hash *hash);

#endif
