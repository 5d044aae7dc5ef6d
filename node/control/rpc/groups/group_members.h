/* The request GROUP, which lists the members of a provider's group and whether each can read. */
#ifndef FC_NODE_CONTROL_RPC_GROUPS_GROUP_MEMBERS_H
#define FC_NODE_CONTROL_RPC_GROUPS_GROUP_MEMBERS_H

#include "node/control/restricted/reader_roster.h"
#include "node/control/rpc/message.h"
#include "store/util/json/members.h"

/* The name in JSON of the number of members that have no reading key. */
#define FC_GROUP_KEYLESS_FIELD "members_without_reading_key"

void fc_group_members_pack_request(const struct fc_hash *provider, struct fc_span group,
                                   struct fc_buf *arguments);

/* Whether an item of the answer's "members" is in that state. */
bool fc_group_member_is(const struct fc_json_value *member, enum fc_reader_state state);

/* Counts the answer's members that are in that state. */
uint32_t fc_group_members_count(const struct fc_json_value *answer, enum fc_reader_state state);

/* Each function below formats a warning that `count` members cannot read, and returns `out`. They
 * are for the states FC_READER_NO_KEY, FC_READER_UNCONFIRMED and FC_READER_BEHIND, in that order.
 * The text is ASCII and does not name the group. */
enum { FC_GROUP_KEYLESS_TEXT_BYTES = 128 };
char *fc_group_members_keyless_text(uint32_t count, char out[FC_GROUP_KEYLESS_TEXT_BYTES]);
char *fc_group_members_unconfirmed_text(uint32_t count, char out[FC_GROUP_KEYLESS_TEXT_BYTES]);
char *fc_group_members_behind_text(uint32_t count, char out[FC_GROUP_KEYLESS_TEXT_BYTES]);

/* Adds the number of members without a reading key to an open object, unless it is 0. */
void fc_group_members_keyless_json(struct fc_json *json, uint32_t count);

#endif
