/* The listed peers: the core's bootstrap list, with the outcome of the last contact with each. */
#ifndef FC_NET_SESSION_LISTED_PEERS_H
#define FC_NET_SESSION_LISTED_PEERS_H

#include "net/session/core_state.h"

struct fc_listed {
    struct fc_bootstrap_info info;
    struct fc_span *endpoints; /* copies */
    uint32_t endpoint_count, endpoint_cap;
    uint32_t misses; /* failed dials since the last answer */
    bool removed;    /* the ledger shows that it was a member's node and no longer is */
};

/* Replaces the list with a copy of `entries`. Entries with one key become one peer, and peers that
 * stay keep their state. After FC_E_NOMEM the list is unchanged. */
enum fc_err fc_listed_replace(struct fc_core *core, const struct fc_bootstrap *entries,
                              uint32_t count);
void fc_listed_finish(struct fc_core *core);
struct fc_listed *fc_listed_find(const struct fc_core *core, const struct fc_key *key);
void fc_listed_review(struct fc_core *core); /* updates `removed` from the ledger */

/* The following functions record the outcome of a contact with a peer. They ignore keys that are
 * not listed. `code` is the reason in the GOODBYE message. */
void fc_listed_note(struct fc_core *core, const struct fc_key *key, enum fc_bootstrap_state state);
void fc_listed_note_refusal(struct fc_core *core, const struct fc_key *key, const char *reason);
void fc_listed_we_closed(struct fc_core *core, const struct fc_key *key, enum fc_goodbye code);
void fc_listed_peer_closed(struct fc_core *core, const struct fc_key *key, enum fc_goodbye code);
void fc_listed_ended(struct fc_core *core, const struct fc_key *key); /* its session ended */

#endif
