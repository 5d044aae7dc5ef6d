/* Warnings for a provider who publishes restricted offers to a group. A member of the group can
 * decrypt the offers only if they were encrypted for its reading key. */
#ifndef FC_NODE_HTTP_SERVER_KEYLESS_MEMBERS_H
#define FC_NODE_HTTP_SERVER_KEYLESS_MEMBERS_H

#include "node/control/rpc/groups/group_members.h"
#include "node/http/server/http.h"

/* Counts the members of the provider's group whose reading key is in `state`. Returns 0 if the
 * group's name is empty or the group cannot be read. No error is reported, because the count only
 * annotates a change that has already been made. */
uint32_t fc_http_count_members(struct fc_http_call *call, const struct fc_hash *provider,
                               struct fc_span group, enum fc_reader_state state);

/* Adds a warning to the response's Fedcat-Note header for each of these that the group has:
 * - members without a reading key;
 * - members whose keys were set by the governors, and which the provider has not confirmed;
 * - members whose latest key this node may not have received.
 *
 * Returns the number of members without a reading key. */
uint32_t fc_http_warn_of_keyless(struct fc_http_call *call, const struct fc_hash *provider,
                                 const char *group);

#endif
