#include "store/model/description/supplement.h"

#include "store/util/pack.h"

/* A secondary entry has a further field, a service two, and a service that is not active three.
 * Such entries come last, so a command of an earlier release reads the others and stops there. */
enum { FIELDS = 6 };

static void pack_bytes(struct fc_buf *out, struct fc_span bytes)
{
    fc_pack_bin(out, bytes.len > 0 ? bytes : fc_span("", 0));
}

void fc_supplement_append(struct fc_buf *supplement, const struct fc_linked_entry *entry)
{
    const bool has_status = entry->status != FC_SERVICE_ACTIVE;
    fc_pack_array(supplement, FIELDS + entry->is_secondary + entry->is_service + has_status);
    pack_bytes(supplement, entry->iri);
    pack_bytes(supplement, entry->key);
    pack_bytes(supplement, fc_span(entry->commitment.b, sizeof entry->commitment.b));
    fc_pack_uint(supplement, entry->is_restricted);
    pack_bytes(supplement, entry->issuer);
    pack_bytes(supplement, entry->statements);
    if (entry->is_secondary)
        fc_pack_uint(supplement, 1);
    if (entry->is_service)
        pack_bytes(supplement, entry->name);
    if (has_status)
        fc_pack_uint(supplement, entry->status);
}

bool fc_supplement_next(struct fc_span *rest, struct fc_linked_entry *out)
{
    struct fc_unpack in;
    if (rest->len == 0)
        return false;
    fc_unpack_init(&in, *rest);
    const uint32_t fields = fc_unpack_array(&in, FIELDS, FIELDS + 3);
    out->iri = fc_unpack_bin(&in, rest->len);
    out->key = fc_unpack_bin(&in, rest->len);
    fc_unpack_fixed(&in, out->commitment.b, sizeof out->commitment.b);
    out->is_restricted = fc_unpack_uint(&in, 1) == 1;
    out->issuer = fc_unpack_bin(&in, rest->len);
    out->statements = fc_unpack_bin(&in, rest->len);
    out->is_secondary = fields > FIELDS && fc_unpack_uint(&in, 1) == 1;
    out->is_service = fields > FIELDS + 1;
    out->name = out->is_service ? fc_unpack_bin(&in, rest->len) : (struct fc_span){};
    out->status = FC_SERVICE_ACTIVE;
    if (fields > FIELDS + 2)
        out->status = (enum fc_service_status)fc_unpack_uint(&in, FC_SERVICE_STATUSES - 1);
    if (in.err == FC_OK)
        *rest = fc_span_from(*rest, in.pos);
    return in.err == FC_OK;
}
