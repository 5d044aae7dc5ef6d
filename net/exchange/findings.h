/* Findings: valid records that a dial-only node gets from an audited hub, because its own hubs have
 * not supplied them. An audit is a brief link to another hub, to compare data with it; see
 * net/view/hub_audits.h, which also says what follows from a finding.
 *
 * A record that is merely on its way must not count, or every audit in a busy federation would find
 * something. So the node waits FC_AUDIT_WAIT_US before it asks an audited hub anything, and counts
 * only what that hub held when it said hello. */
#ifndef FC_NET_EXCHANGE_FINDINGS_H
#define FC_NET_EXCHANGE_FINDINGS_H

#include "net/session/core_state.h"

/* Begins that wait, if the session that has just opened is an audit of a hub. */
void fc_findings_open(struct fc_core *core, struct fc_session *session);

/* Call for a valid record that is new to this node. `index` is its position in the peer's log.
 * `feed` is the participant of a head, and NULL for other records. An audit makes at most one
 * finding. */
void fc_findings_note(struct fc_core *core, struct fc_session *session, uint64_t index,
                      const struct fc_hash *feed);

#endif
