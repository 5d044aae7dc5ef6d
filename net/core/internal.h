/* What the files of net/core share with each other only. */
#ifndef FC_NET_CORE_INTERNAL_H
#define FC_NET_CORE_INTERNAL_H

#include "net/core/core.h"
#include "net/session/inside.h"

/* -- dispatch.c -------------------------------------------------------------------------------- */

void fc_dispatch_message(struct fc_core *core, const struct fc_event *event);
/* Answers the request that a peer sent while it was unproven. */
void fc_dispatch_postponed(struct fc_core *core, struct fc_session *session);

/* -- named_hubs.c ------------------------------------------------------------------------------ */

/* The view host's `named`; `ctx` is the core. Logs the names that cannot be used. */
uint32_t fc_named_hubs_resolve(void *ctx, struct fc_key keys[FC_VIEW_NAMED_MAX]);
void fc_named_hubs_destroy(struct fc_named_hubs *hubs); /* NULL is fine */

/* -- refusals.c -------------------------------------------------------------------------------- */

/* Ignores a key that is no member's node. */
void fc_refusals_add(struct fc_core *core, const struct fc_key *key);

/* -- unproven.c -------------------------------------------------------------------------------- */

/* After the ledger or the bootstrap list has changed: closes the sessions of peers that are no
 * longer admitted, and starts to serve those that have become members. */
void fc_proof_review(struct fc_core *core);

#endif
