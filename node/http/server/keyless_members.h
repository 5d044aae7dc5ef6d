/* Tells a provider how many members of a group cannot read its offers for lack of a reading key. */
#ifndef FC_NODE_HTTP_SERVER_KEYLESS_MEMBERS_H
#define FC_NODE_HTTP_SERVER_KEYLESS_MEMBERS_H

#include "node/control/rpc/groups/group_members.h"
#include "node/http/server/http.h"

/* 0 also if `group` is empty, or cannot be read: a change that was made must not fail for this. */
uint32_t fc_http_count_members(struct fc_http_call *call, const struct fc_hash *provider,
                               struct fc_span group, enum fc_reader_state state);
/* The same for those without a reading key. Adds a warning to the header Fedcat-Note if there are
 * any. */
uint32_t fc_http_warn_of_keyless(struct fc_http_call *call, const struct fc_hash *provider,
                                 const char *group);

#endif
