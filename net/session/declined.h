/* Remembers the records that a peer holds but this node has chosen not to keep. An example is the
 * successor of a charter that this node has excluded by pinning its rival.
 *
 * A peer that has pinned that charter goes on offering them. Without this list, every comparison of
 * the two nodes' records would find them missing and fetch them again. Each session has its own
 * list, so one peer cannot hide another's records. */
#ifndef FC_NET_SESSION_DECLINED_H
#define FC_NET_SESSION_DECLINED_H

#include "net/session/session.h"

enum { FC_DECLINED_MAX = 16384 }; /* per session; further ones are fetched by each audit */

void fc_declined_add(struct fc_session *session, const struct fc_hash *record);

/* Empties every session's list. Call it when a new record or a pinned charter may have made
 * declined records acceptable. If `compare` is set, it also starts a comparison with each peer
 * whose list was not empty. */
void fc_declined_forget(struct fc_core *core, bool compare);

/* Filters the result of a comparison. `items` are the sorted ids, hashed with `key`, of the records
 * found missing. Removes those that were declined, and those that were received but wait for
 * another record. Returns how many are left. */
uint32_t fc_declined_filter(const struct fc_session *session, const struct fc_sip_key *key,
                            struct fc_riblt_item *items, uint32_t count);

#endif
