/* The protocol as a pure step: an event in, effects out.
 *
 * No socket, clock or entropy in here: every event carries the time, randomness grows from a seed,
 * storage is the replica's. The driver (daemon or simulator) opens the replica's write transaction,
 * steps a batch of events, commits, and only then carries the effects out. When the commit fails it
 * drops the effects and steps FC_EVENT_RESET, which closes every session and starts afresh from
 * what the store holds. */
#ifndef FC_NET_CORE_H
#define FC_NET_CORE_H

#include "net/session/audit.h"
#include "net/session/bootstrap_info.h"
#include "net/session/config.h"
#include "net/session/effects.h"
#include "net/wire/event.h"
#include "net/session/disk_space.h"

struct fc_core;
enum fc_err fc_core_create(const struct fc_core_config *config, struct fc_core **core);
void fc_core_destroy(struct fc_core *core); /* NULL is fine */

/* The replica's write transaction must be open. FC_OK; or a store error, after which the driver
 * aborts the transaction and steps FC_EVENT_RESET. Nothing a peer sends is an error here: a bad
 * peer loses its link. */
enum fc_err fc_core_step(struct fc_core *core, const struct fc_event *event,
                         struct fc_effects *effects);
/* When to step a tick, at the latest; UINT64_MAX: no timer runs. */
uint64_t fc_core_deadline_us(const struct fc_core *core);

/* Admission, asked for every message by the transport and at its handshake: is this key a node of
 * a member that is not revoked, or a bootstrap peer that may still prove to be one? */
bool fc_core_admits(const struct fc_core *core, const struct fc_key *key);

/* Says whose certificate and descriptor to present if several participants claim this node. */
void fc_core_set_operator(struct fc_core *core, const struct fc_hash *participant);

/* Replaces the bootstrap list, between steps; the next step, which is due at once, acts on it. The
 * entries are copied. Several with one key are one peer with several endpoints, and this node's own
 * key is left out. Peers that stay on the list keep their state. FC_E_NOMEM, or FC_E_ARG if the
 * view does not support it: the list is unchanged. */
enum fc_err fc_core_set_bootstrap(struct fc_core *core,
                                  const struct fc_bootstrap *entries, uint32_t count);
/* One per key, in the order of the list. */
size_t fc_core_bootstrap_count(const struct fc_core *core);
void fc_core_bootstrap_at(const struct fc_core *core, size_t index, struct fc_bootstrap_info *out);

/* A hub that the operator named in the configuration, as `status` shows it. The states are sent to
 * the command line as numbers: add new ones at the end. */
enum fc_named_hub_state {
    FC_NAMED_HUB_LINKED,
    FC_NAMED_HUB_CONNECTING,
    FC_NAMED_HUB_SELF,
    FC_NAMED_HUB_UNKNOWN,
    FC_NAMED_HUB_AMBIGUOUS,
    FC_NAMED_HUB_NO_ENDPOINT,
    FC_NAMED_HUB_TOO_MANY,
};
struct fc_named_hub {
    const char *name;  /* as configured; valid until the list is replaced */
    struct fc_key key; /* of the node, up to FC_NAMED_HUB_SELF */
    enum fc_named_hub_state state;
};
/* A short name for programs, and an explanation for people. */
const char *fc_named_hub_code(enum fc_named_hub_state state);
const char *fc_named_hub_text(enum fc_named_hub_state state);

/* Replaces the hubs that the registry view stays linked to, between steps. A name is a node key or
 * a member's id, each whole or at least its first 8 hexadecimal digits, or a member's legal name.
 * The names are copied. FC_E_NOMEM, FC_E_BOUND (more than FC_VIEW_NAMED_MAX): nothing changes. */
enum fc_err fc_core_set_hubs(struct fc_core *core, const char *const *names,
                             uint32_t count);
/* One per named node, and one per name that cannot be used, as of the last step. */
size_t fc_core_hub_count(const struct fc_core *core);
void fc_core_hub_at(struct fc_core *core, size_t index, struct fc_named_hub *out);

/* Withholds the feeds whose head was accepted up to `accepted_ms` (0: none): peers get their heads
 * but no entries or contents, and requests for them wait. For a store that may hold what has since
 * been erased. Call it between steps. */
void fc_core_withhold(struct fc_core *core, uint64_t accepted_ms);
/* Forgets with whom the node has caught up, because that data may not have been stored. RESET does
 * so too; call this if the signing gate may be updated before that event. */
void fc_core_forget_catch_ups(struct fc_core *core);

/* What `status` and `peers` show. */
enum fc_peer_state { FC_PEER_DIALLING, FC_PEER_GREETING, FC_PEER_CHARTERS, FC_PEER_OPEN };
struct fc_peer_info {
    struct fc_key key;
    struct fc_hash participant; /* zero when not known yet */
    enum fc_peer_state state;
    bool inbound;
    bool active;            /* news goes over it, and will */
    bool in_sync;           /* nothing known to be held there is missing here */
    uint64_t behind;        /* arrivals of the peer still to be looked at */
    uint64_t synced_ms;     /* wall time of the last moment in sync; 0: never */
    uint64_t round_trip_us; /* 0: not measured */
    uint64_t bytes_in, bytes_out, messages_in, messages_out;
};
size_t fc_core_peer_count(const struct fc_core *core);
void fc_core_peer_at(const struct fc_core *core, size_t index, struct fc_peer_info *out);

/* Schedules an audit with this peer; false if it is not connected. */
bool fc_core_audit_now(struct fc_core *core, const struct fc_key *peer);

/* The nodes whose checkpoints differ: see struct fc_core_witness. */
size_t fc_core_witness_count(const struct fc_core *core);
void fc_core_witness_at(const struct fc_core *core, size_t index, struct fc_core_witness *out);

enum fc_clock_view { FC_CLOCK_GOOD, FC_CLOCK_AHEAD, FC_CLOCK_BEHIND };
struct fc_clock_standing { /* what the votes say of the clock: net/core/signing_gate.h */
    enum fc_clock_view view;
    uint64_t others_ms; /* their median, unless the clock is good */
};

struct fc_core_status {
    uint32_t open, dialling;
    uint32_t in_sync_with; /* open peers this node is in sync with; 0 without its pinned charter */
    uint32_t current_with; /* the same, apart from feeds that wait for disk space or their date */
    uint32_t feeds_waiting; /* for disk space */
    uint64_t synced_ms;    /* last moment in sync with anyone */
    uint32_t refusing;     /* members that have refused this node since one last accepted it */
    uint32_t loading;      /* feeds being caught up */
    uint64_t contents_wanted;
    uint64_t deltas_in, deltas_duplicate, deltas_refused;
    uint64_t rollbacks; /* times that a recovery or a freeze made it give up versions of a feed */
    /* Long-open links that a peer closed in favour of another one with this node's key. */
    uint64_t replaced_links;
    struct fc_core_audit audit;
    uint64_t witnessed, witnessed_ms; /* checkpoints of others that agreed; the time of the last */
    uint64_t changed_us;              /* when the replica last changed, on the monotonic clock */
};
void fc_core_get_status(const struct fc_core *core, struct fc_core_status *out);
/* Calls `each` for every peer's heads that wait because they are dated in the future. */
void fc_core_future_heads(const struct fc_core *core,
                          void (*each)(void *ctx, const struct fc_head *head), void *ctx);
/* What is still to be caught up, by the signed heads, at the peer that has the most. */
struct fc_core_announced {
    uint64_t feeds, entries;
    bool is_partial; /* a backlog is being read, so more heads may follow */
};
struct fc_core_announced fc_core_get_announced(const struct fc_core *core);

/* Progress towards the catalogue that the connected peers have announced so far. */
struct fc_core_transfer {
    uint64_t feeds_complete, feeds_known;
    uint64_t entries_received, entries_expected; /* including those of incomplete feeds */
};
/* Reads every pending head, so it is too slow for each turn of a loop. FC_E_NOMEM, store errors. */
enum fc_err fc_core_get_transfer(const struct fc_core *core,
                                 struct fc_core_transfer *out);

#endif
