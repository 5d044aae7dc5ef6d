/* Bootstrap peers that are not known to be members. Being listed entitles a peer to nothing: this
 * node reads from it for a while, since what it holds may show that it is a member, and serves it
 * nothing until then. See docs/protocol.md, "Bootstrap peers". */
#ifndef FC_NET_PROOF_H
#define FC_NET_PROOF_H

#include "net/session/session.h"

/* After the ledger or the bootstrap list has changed: closes the sessions of peers that are no
 * longer admitted, and starts to serve those that have become members. */
void fc_proof_review(struct fc_core *core);

#endif
