#include "node/control/restricted/audience.h"

enum { FIELDS = 6 };

bool fc_audience_is_set(const struct fc_audience *audience)
{
    return audience->group || audience->is_public || audience->action != FC_GROUP_PUBLISH;
}

void fc_audience_put(struct fc_buf *out, const struct fc_audience *audience)
{
    fc_pack_array(out, FIELDS);
    if (audience->group)
        fc_pack_str(out, fc_span_str(audience->group));
    else
        fc_pack_nil(out);
    fc_pack_uint(out, audience->is_public);
    fc_pack_uint(out, audience->otherwise);
    fc_pack_uint(out, audience->action);
    fc_pack_bin(out, fc_span(audience->members, audience->member_count * sizeof(struct fc_hash)));
    fc_pack_bin(out, fc_span(audience->reading_key.b, sizeof audience->reading_key.b));
}

void fc_audience_get(struct fc_unpack *in, char name[FC_TEXT_BYTES_MAX + 1],
                     struct fc_audience *out)
{
    *out = (struct fc_audience){};
    fc_unpack_array(in, FIELDS, FIELDS);
    if (!fc_unpack_nil(in)) {
        struct fc_span text = fc_unpack_str(in, FC_TEXT_BYTES_MAX);
        if (text.len > 0)
            memcpy(name, text.data, text.len);
        name[text.len] = '\0';
        out->group = name;
    }
    out->is_public = fc_unpack_uint(in, 1) == 1;
    out->otherwise = (enum fc_audience_otherwise)fc_unpack_uint(in, FC_AUDIENCE_UNCHANGED);
    out->action = (enum fc_group_action)fc_unpack_uint(in, FC_GROUP_MOVE_IN);
    struct fc_span members = fc_unpack_bin(in, SIZE_MAX);
    out->members = (const void *)members.data;
    out->member_count = (uint32_t)(members.len / sizeof(struct fc_hash));
    fc_unpack_fixed(in, out->reading_key.b, sizeof out->reading_key.b);
    if (members.len % sizeof(struct fc_hash) != 0 || (out->group && out->is_public))
        fc_unpack_fail(in, FC_E_ARG);
}
