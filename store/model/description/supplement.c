#include "store/model/description/supplement.h"

#include "store/util/pack.h"

enum { FIELDS = 11 };

static void pack_bytes(struct fc_buf *out, struct fc_span bytes)
{
    fc_pack_bin(out, bytes.len > 0 ? bytes : fc_span("", 0));
}

void fc_supplement_append(struct fc_buf *supplement, const struct fc_linked_entry *entry)
{
    fc_pack_array(supplement, FIELDS);
    pack_bytes(supplement, entry->iri);
    pack_bytes(supplement, entry->key);
    pack_bytes(supplement, fc_span(entry->commitment.b, sizeof entry->commitment.b));
    fc_pack_uint(supplement, entry->is_restricted);
    pack_bytes(supplement, entry->issuer);
    pack_bytes(supplement, entry->statements);
    fc_pack_uint(supplement, entry->is_secondary);
    fc_pack_uint(supplement, entry->is_service);
    pack_bytes(supplement, entry->name);
    fc_pack_uint(supplement, entry->status);
    fc_pack_uint(supplement, entry->gives_only_status);
}

bool fc_supplement_next(struct fc_span *rest, struct fc_linked_entry *out)
{
    struct fc_unpack in;
    if (rest->len == 0)
        return false;
    fc_unpack_init(&in, *rest);
    fc_unpack_array(&in, FIELDS, FIELDS);
    out->iri = fc_unpack_bin(&in, rest->len);
    out->key = fc_unpack_bin(&in, rest->len);
    fc_unpack_fixed(&in, out->commitment.b, sizeof out->commitment.b);
    out->is_restricted = fc_unpack_uint(&in, 1) == 1;
    out->issuer = fc_unpack_bin(&in, rest->len);
    out->statements = fc_unpack_bin(&in, rest->len);
    out->is_secondary = fc_unpack_uint(&in, 1) == 1;
    out->is_service = fc_unpack_uint(&in, 1) == 1;
    out->name = fc_unpack_bin(&in, rest->len);
    out->status = (enum fc_service_status)fc_unpack_uint(&in, FC_SERVICE_STATUSES - 1);
    out->gives_only_status = fc_unpack_uint(&in, 1) == 1;
    if (in.err == FC_OK)
        *rest = fc_span_from(*rest, in.pos);
    return in.err == FC_OK;
}
