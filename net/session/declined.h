/* Records that a peer holds and this node does not keep, such as the successors of a charter that a
 * pin excludes. Released nodes go on offering them, and a comparison must not find them missing
 * again and again. Each session has its own list, so one peer cannot hide another's records. */
#ifndef FC_NET_SESSION_DECLINED_H
#define FC_NET_SESSION_DECLINED_H

#include "net/session/session.h"

enum { FC_DECLINED_MAX = 16384 }; /* per session; further ones are fetched by each audit */

void fc_declined_add(struct fc_session *session, const struct fc_hash *record);

/* Empties every session's list, because a new record or a pin may make them acceptable. With
 * `compare`, the peers that had any are compared with at once. */
void fc_declined_forget(struct fc_core *core, bool compare);

/* Removes the declined records, and those that wait for another, from the ascending `items` of a
 * comparison. Returns how many are left. */
uint32_t fc_declined_filter(const struct fc_session *session, const struct fc_sip_key *key,
                            struct fc_riblt_item *items, uint32_t count);

#endif
