/* Tells a provider how many members of a group cannot read its offers for lack of a reading key. */
#ifndef FC_NODE_HTTP_SERVER_KEYLESS_MEMBERS_H
#define FC_NODE_HTTP_SERVER_KEYLESS_MEMBERS_H

#include "node/control/rpc/groups/group_members.h"
#include "node/http/server/http.h"

/* Counts the group's members that are in `state`. Returns 0 if the name is empty or the group
 * cannot be read: a change that was already made must not fail because of this. */
uint32_t fc_http_count_members(struct fc_http_call *call, const struct fc_hash *provider,
                               struct fc_span group, enum fc_reader_state state);

/* Returns the number of members without a reading key. Adds warnings to the Fedcat-Note header
 * about them, about members whose keys the governors set and the provider has not confirmed, and
 * about those whose latest key this node may lack. */
uint32_t fc_http_warn_of_keyless(struct fc_http_call *call, const struct fc_hash *provider,
                                 const char *group);

#endif
