#include "node/control/rpc/groups/own_offer.h"

enum { FIELDS = 4 };

void fc_own_offer_put(struct fc_buf *out, const struct fc_own_offer *offer)
{
    fc_pack_array(out, FIELDS);
    fc_message_put_entry(out, &offer->entry);
    fc_message_put_hash(out, &offer->encrypted_key_hash);
    fc_pack_str(out, offer->group);
    fc_pack_bin(out, offer->document);
}

void fc_own_offer_get(struct fc_unpack *in, struct fc_own_offer *out)
{
    fc_unpack_array(in, FIELDS, FIELDS);
    fc_message_get_entry(in, &out->entry);
    out->encrypted_key_hash = fc_message_get_hash(in);
    out->group = fc_unpack_str(in, FC_TEXT_BYTES_MAX);
    out->document = fc_unpack_bin(in, FC_CONTENT_BYTES_MAX);
}

void fc_own_export_ask(const struct fc_own_export *export, struct fc_buf *arguments)
{
    fc_pack_array(arguments, 2);
    fc_message_put_hash(arguments, &export->participant);
    fc_message_put_hash_or_nil(arguments, export->count > 0 ? &export->last : nullptr);
}

enum fc_err fc_own_export_take(struct fc_own_export *export, struct fc_unpack *in)
{
    fc_unpack_array(in, 5, 5);
    export->lines = fc_unpack_bin(in, UINT32_MAX);
    export->count += fc_unpack_uint(in, UINT32_MAX);
    export->failed += fc_unpack_uint(in, UINT32_MAX);
    export->problem = fc_unpack_str(in, FC_TEXT_BYTES_MAX);
    export->is_done = !fc_message_get_hash_or_nil(in, &export->last);
    return fc_unpack_end(in);
}
