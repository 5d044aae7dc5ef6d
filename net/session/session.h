/* What a node holds about one link: its state, what was told each way, what is under way. */
#ifndef FC_NET_SESSION_H
#define FC_NET_SESSION_H

#include "net/session/core_state.h"
#include "net/wire/bucket.h"
#include "store/core/ledger/pool.h"

enum {
    FC_GREETING_US = 10 * FC_SECOND_US, /* from link up to open */
    FC_PROOF_US = 30 * FC_SECOND_US,    /* for an unproven peer to turn out to be a member */
    FC_PING_US = 10 * FC_SECOND_US,
    FC_ANSWER_US = 30 * FC_SECOND_US, /* to wait for the answer to a question */
    FC_OUTBOX_MAX = 256,              /* messages kept for a link that takes none just now */
    FC_OUTBOX_BYTES_MAX = 16 * 1024 * 1024,
    FC_OUTBOXES_BYTES_MAX = 512 * 1024 * 1024,   /* of all links together */
    FC_ANSWERED_BYTES_MAX = FC_OUTBOX_BYTES_MAX, /* more than all an honest peer asks at once */
    FC_MESSAGES_PER_S = 5000,
    FC_MESSAGES_BURST = 20000,
    FC_BYTES_PER_S = 256 * 1024 * 1024,
    FC_BYTES_BURST = 512 * 1024 * 1024,
    FC_QUESTIONS_PER_S = 100, /* comparisons and fetches */
    FC_QUESTIONS_BURST = 4096,
    FC_DROPPED_PER_S = 100, /* messages over the limit, before the link is closed */
    FC_DROPPED_BURST = 20000,
    FC_LOANS_FAILED_MAX = 8, /* feeds that a peer may lack before only its own are asked for */
};

/* GREETING: hellos under way. CHARTERS: charters differ and are exchanged. OPEN: all else.
 * CLOSED: given up, swept at the step's end. */
enum fc_session_state {
    FC_SESSION_GREETING,
    FC_SESSION_CHARTERS,
    FC_SESSION_OPEN,
    FC_SESSION_CLOSED,
};

/* The question that is under way. IDLE: none. ASKED: for a page. COMPARING: for a sketch. WAITING:
 * none, for what a comparison found lacking may come by itself. FETCHING: it did not, and is asked
 * for. PAUSED: none, for the rest must wait for room or for its turn. */
enum fc_sync_state {
    FC_SYNC_IDLE,
    FC_SYNC_ASKED,
    FC_SYNC_COMPARING,
    FC_SYNC_WAITING,
    FC_SYNC_FETCHING,
    FC_SYNC_PAUSED,
};
struct fc_backlog_wait { /* net/session/backlog.h */
    bool is_waiting;
    uint64_t since_us;
    uint64_t own_index; /* this node's last arrival when the wait began */
    /* In a trial, the peer is asked beside a slow reader. 0: it has had none. */
    uint64_t trial_until_us, trial_total_bytes;
};
struct fc_compare; /* net/exchange/compare.c */
struct fc_sync {
    enum fc_sync_state state;
    bool needed;        /* something above `reached` may be held there */
    bool compare_first; /* what is held, for pages from the cursor on would be longer */
    bool audit;         /* compare what is held although the cursor says in sync */
    bool auditing;      /* that is under way, and has found nothing lacking so far */
    bool is_current;    /* a comparison has shown all heads that the survey asks about */
    bool again; /* the answer will not do: something of it found no room, or the cursor went back */
    bool may_find;          /* an audit of a hub that has made no finding yet (findings.h) */
    uint64_t not_before_us; /* until then, ask nothing unless the link is active */
    uint64_t deadline_us, asked_us;
    uint64_t requested_us; /* of the latest request; a comparison makes several after `asked_us` */
    uint64_t overdue_us; /* when to ask although no slot is free; 0: it does not wait for that */
    /* Places in the peer's arrival log. */
    uint64_t epoch, reached;          /* the cursor: all up to here is taken in, or pending */
    uint64_t index;                   /* the last arrival that the peer told of */
    uint64_t page_next;               /* where the cursor goes once the answer is taken in */
    uint64_t ahead_prev, ahead_index; /* a mark above the cursor: it is passed on reaching `prev` */
    uint64_t compared_us;             /* when a comparison ended; 0: never */
    uint64_t audit_turn_us;           /* when it was last chosen for an audit; 0: never */
    struct fc_compare *compare;
    struct fc_backlog_wait wait;
};

struct fc_pending; /* net/session/pending.h */
struct fc_served;  /* net/exchange/serve.h */
struct fc_session {
    fc_link link;
    struct fc_key key;
    bool inbound;
    bool active;             /* the spread knows of it */
    bool replaced;           /* it closes because another link with the peer stays */
    bool leaving;            /* and that it will close */
    bool unproven;           /* open, but not known to be a member: net/core/core.c */
    bool first_sync;         /* a bootstrap peer that this session has not been in sync with yet */
    struct fc_buf postponed; /* an unproven peer's last SYNC or COMPARE */
    enum fc_session_state state;
    struct fc_peer *peer;
    struct fc_agenda *agenda; /* the core's */
    uint32_t place;           /* in it, and in the core's sessions */
    uint64_t greeting_until_us, opened_us;

    /* By the own hello. Both ends compare what the two hellos said, and not what is in force by the
     * time they come: so both come to the same answer. */
    struct fc_hash said_charter;
    bool greeted;             /* the peer's hello came */
    uint64_t charter_version; /* of it, as the rest */
    struct fc_hash charter;
    uint64_t hello_epoch, hello_index;
    struct fc_hash hello_heads, hello_records;
    struct fc_buf certificate, descriptor;

    struct fc_peer_clock { /* net/core/clock_exchange.h */
        bool is_known;
        int64_t offset_ms; /* of the peer's wall clock from this node's monotonic clock */
        uint64_t sent, received;
    } clock;

    uint64_t told;   /* of the own log: see struct fc_wire_mark's prev */
    uint64_t pushed; /* the last arrival that was pushed, will be announced, or is held there */
    bool deferred;   /* some above `told` is still to be announced: marks stay below it */
    bool is_muted;   /* likewise, until a backlog has been read (net/session/backlog.h) */
    bool hole;       /* something was not pushed: a mark has to say so soon */
    bool blocked;
    struct fc_buf *outbox;
    uint32_t outbox_count, outbox_cap, outbox_returned;
    size_t outbox_bytes;

    struct fc_sync sync;
    struct fc_pending *pending;
    uint32_t pending_count, pending_cap;
    uint32_t news_count; /* of them, FC_WAIT_NEWS */
    uint64_t news_index; /* the lowest that the announcement being read may be about */
    size_t pending_bytes;
    uint64_t orphaned_us;   /* since when records wait although all else is read; 0: none does */
    struct fc_buf declined; /* hashes: net/session/declined.h */
    bool evicted;           /* records that waited for others had to make room */
    struct fc_ledger_id refetched_with; /* the ledger when those were last asked for again */
    bool no_room;             /* something was not kept, for want of room */
    struct fc_served *served; /* FC_SERVED_MAX, made when first needed */
    uint32_t served_next;     /* whose turn it was when a step had sent enough */
    uint64_t turn_until_us;   /* net/exchange/serve_large.h; 0: it has no turn */
    bool wide;                /* its line is fast, and had room when the peer last asked for more */
    bool is_fast;
    uint64_t paced_us, paced_bytes; /* the time, and `bytes_out`, from which its speed is taken */

    uint64_t ping_at_us, ping_sent_us, ping_nonce;
    uint32_t pings_lost;
    bool ping_under_way;
    uint64_t round_trip_us;
    uint64_t probe_at_us; /* net/core/hub_failure_detector.h */
    uint32_t probe_waits;

    uint64_t heard_us, sent_us; /* when anything last arrived, and was sent */
    uint64_t unread_bytes; /* that have arrived of the next message */
    uint64_t queued_us;    /* when its data or its echo last came slowly; 0: never */
    struct fc_echo {       /* net/session/line.h */
        bool is_under_way;
        uint32_t prompt_count; /* in a row */
        uint64_t nonce, sent_us, answered_us, next_us;
        uint64_t took_us, quickest_us; /* of the last answer, and of all */
    } echo;

    uint32_t loads_lost;      /* in a row, for want of an answer */
    uint32_t transfers;       /* that are still receiving from it */
    uint64_t in_flight_bytes; /* its part of the core's */
    uint32_t loans_left;      /* 0: it is asked only for feeds that it has reported */
    struct fc_bucket messages, bytes;
    struct fc_bucket questions; /* that cost a look at all that is held */
    struct fc_bucket dropped;   /* messages over the limit that are forgiven */
    uint64_t answered_in;       /* the batch of steps that `answered` is of */
    size_t answered;            /* bytes of answers in it */
    uint64_t synced_ms;
    uint64_t bytes_in, bytes_out, messages_in, messages_out;
};

/* NULL and core->err when out of memory. */
struct fc_session *fc_session_create(struct fc_core *core, fc_link link, const struct fc_key *key,
                                     bool inbound);
void fc_session_destroy(struct fc_session *session); /* what others keep of it is gone already */
struct fc_session *fc_session_find(struct fc_core *core, fc_link link);
struct fc_session *fc_session_of(struct fc_core *core,
                                 const struct fc_key *key); /* open and a member, or NULL */
/* Whether marks must stay below the records that the peer has not been told of. */
static inline bool fc_session_holds_marks(const struct fc_session *session)
{
    return session->deferred || session->is_muted;
}
/* Has the step look at the session: see net/session/table.h. */
void fc_session_wake(struct fc_session *session);
/* Asserts that the declared transitions allow it. */
void fc_session_move(struct fc_session *session, enum fc_session_state state);
/* Encodes and sends, or keeps it while the link is blocked. Nothing once closed. */
void fc_session_send(struct fc_core *core, struct fc_session *session,
                     const struct fc_wire *message);
/* The same for an encoded message; its memory is taken over. */
void fc_session_send_bytes(struct fc_core *core, struct fc_session *session,
                           struct fc_buf *message);
void fc_session_blocked(struct fc_core *core, struct fc_session *session, struct fc_span refused);
void fc_session_writable(struct fc_core *core, struct fc_session *session);
/* Says goodbye and closes the link. The session can still be looked at until the step ends. */
void fc_session_close(struct fc_core *core, struct fc_session *session, enum fc_goodbye code,
                      const char *text);
/* The link is gone already. */
void fc_session_lost(struct fc_core *core, struct fc_session *session);
/* Closes, and avoids the peer for a time that grows. */
void fc_session_punish(struct fc_core *core, struct fc_session *session, const char *text);

#endif
