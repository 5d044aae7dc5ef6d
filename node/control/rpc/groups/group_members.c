#include "node/control/rpc/groups/group_members.h"

#include <inttypes.h>
#include <stdio.h>

void fc_group_members_pack_request(const struct fc_hash *provider, struct fc_span group,
                                   struct fc_buf *arguments)
{
    fc_pack_array(arguments, 2);
    fc_message_put_hash(arguments, provider);
    fc_pack_str(arguments, group);
}

bool fc_group_member_is(const struct fc_json_value *member, enum fc_reader_state state)
{
    return fc_json_text_is(member, "state", fc_reader_state_name(state));
}

uint32_t fc_group_members_count(const struct fc_json_value *answer, enum fc_reader_state state)
{
    const struct fc_json_value *members = fc_json_get(answer, "members");
    uint32_t count = 0;
    for (size_t i = 0; i < fc_json_count(members); i++)
        if (fc_group_member_is(fc_json_at(members, i), state))
            count++;
    return count;
}

char *fc_group_members_keyless_text(uint32_t count, char out[FC_GROUP_KEYLESS_TEXT_BYTES])
{
    (void)snprintf(out, FC_GROUP_KEYLESS_TEXT_BYTES,
                   "%" PRIu32 " %s of the group cannot read its offers yet, because %s no reading "
                   "key",
                   count, count == 1 ? "member" : "members", count == 1 ? "it has" : "they have");
    return out;
}

char *fc_group_members_unconfirmed_text(uint32_t count, char out[FC_GROUP_KEYLESS_TEXT_BYTES])
{
    (void)snprintf(out, FC_GROUP_KEYLESS_TEXT_BYTES,
                   "%" PRIu32 " %s of the group cannot read its offers until you confirm %s keys",
                   count, count == 1 ? "member" : "members", count == 1 ? "its" : "their");
    return out;
}

char *fc_group_members_behind_text(uint32_t count, char out[FC_GROUP_KEYLESS_TEXT_BYTES])
{
    (void)snprintf(out, FC_GROUP_KEYLESS_TEXT_BYTES,
                   "%" PRIu32 " %s of the group cannot read its offers until this node has disk "
                   "space for %s",
                   count, count == 1 ? "member" : "members",
                   count == 1 ? "its feed" : "their feeds");
    return out;
}

void fc_group_members_keyless_json(struct fc_json *json, uint32_t count)
{
    if (count > 0)
        fc_json_uint(json, FC_GROUP_KEYLESS_FIELD, count);
}
