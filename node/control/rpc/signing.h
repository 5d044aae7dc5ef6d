/* The signing gate (net/core/signing_gate.h) as a node's requests and tasks use it. */
#ifndef FC_NODE_CONTROL_RPC_SIGNING_H
#define FC_NODE_CONTROL_RPC_SIGNING_H

#include "node/control/rpc/service.h"

enum { FC_SIGNING_TEXT_BYTES = 320 };

/* Reads both clocks, and asks the gate. That of a stopped node objects to nothing. */
struct fc_gate_verdict fc_signing_check(const struct fc_service *service, enum fc_gate_work work);

/* The time by which other nodes judge whether a head is dated in the future: `wall_ms`, unless
 * peers say that this clock is behind. */
uint64_t fc_signing_others_time_ms(const struct fc_service *service, uint64_t wall_ms);

/* Says in ASCII why the gate is closed. The text is empty if it is open. Returns `out`. */
const char *fc_signing_reason(const struct fc_service *service, char out[FC_SIGNING_TEXT_BYTES]);

/* Whether a peer must confirm this node's feeds after each start. A snapshot rolls back the signing
 * counter too, so only a peer can tell of it. */
bool fc_signing_needs_peer(const struct fc_service *service);

/* Whether it needs one, and none has answered. No peer answers a stopped node. */
bool fc_signing_awaits_peer(const struct fc_service *service);

#define FC_SIGNING_UNCONFIRMED                                                                     \
    "no other operator's node has confirmed that this node's feeds are up to date"

/* Decides whether a head of this feed may be signed now, and sets `*time_ms` to its date. On a
 * stopped node that is left as it is. Returns FC_E_AGAIN if the request may succeed later,
 * FC_E_DENIED if the node must be started first, or an error of fc_offered_heads_check; `refusal`
 * then says why. */
enum fc_err fc_signing_admit(const struct fc_service *service, enum fc_gate_work work,
                             const struct fc_hash *participant, uint64_t *time_ms,
                             char refusal[FC_SIGNING_TEXT_BYTES]);

/* What to tell somebody whose change was signed while the gate is closed, in ASCII. The text is
 * empty if there is no reason to worry. Returns `out`. */
const char *fc_signing_warning(const struct fc_service *service, char out[FC_SIGNING_TEXT_BYTES]);

/* The state's name in JSON, such as "unconfirmed". */
const char *fc_signing_state_name(enum fc_gate_state state);

#endif
