/* Removes invalid and unauthorised signatures from a record. Its hash does not cover them, so
 * anyone could otherwise attach arbitrary bytes for all nodes to store. */
#include "store/core/ledger/priv.h"

/* Whose signatures a record can use. */
struct signers {
    const struct fc_charter *charters[2]; /* whose governors may sign; unused ones are NULL */
    const struct fc_key *recovery_key;    /* or NULL */
    uint32_t needed;                      /* the number of signatures that the record requires */
};

static const struct fc_charter *held_charter(const struct roll *roll, const struct fc_hash *hash)
{
    const struct slot *slot = fc_ledger_held_charter(roll, hash);
    return slot ? &slot->fact->held.charter : NULL;
}

/* Returns false if the record depends on an unknown charter. */
static bool find_signers(const struct roll *roll, enum fc_record_type type,
                         const union fc_record_any *body, struct signers *out)
{
    *out = (struct signers){.needed = 1};
    if (type == FC_RECORD_CHARTER) {
        out->charters[0] = &body->charter;
        out->charters[1] = held_charter(roll, &body->charter.previous);
        out->needed = body->charter.quorum;
        return out->charters[1] || body->charter.version == 1;
    }
    if (type == FC_RECORD_CERTIFICATE && body->certificate.r > 0) {
        out->recovery_key = &body->certificate.recovery_key;
        return true;
    }
    out->charters[0] = held_charter(roll, type == FC_RECORD_CERTIFICATE ? &body->certificate.charter
                                                                        : &body->governed.charter);
    if (out->charters[0])
        out->needed = out->charters[0]->admit;
    return out->charters[0] != NULL;
}

static bool may_sign(const struct signers *signers, const struct fc_key *key)
{
    for (int i = 0; i < 2 && signers->charters[i]; i++)
        for (uint32_t j = 0; j < signers->charters[i]->governor_count; j++)
            if (fc_key_eq(&signers->charters[i]->governors[j].key, key))
                return true;
    return signers->recovery_key && fc_key_eq(signers->recovery_key, key);
}

/* Appends a trimmed copy of the record, or nothing if there is nothing to remove. */
static enum fc_err trim_record(const struct roll *roll, const struct fc_record *record,
                               struct fc_buf *out)
{
    union fc_record_any body;
    struct signers signers;
    struct fc_signature kept[FC_SIGNATURES_MAX];
    uint32_t count = 0;
    const bool needs_quorum =
        record->type == FC_RECORD_CHARTER || fc_record_is_governed(record->type);
    if (record->signature_count <= 1 || !needs_quorum)
        return FC_OK;
    if (fc_record_read_body(record, &body) != FC_OK ||
        !find_signers(roll, record->type, &body, &signers) ||
        record->signature_count <= signers.needed)
        return FC_OK;

    for (uint32_t i = 0; i < record->signature_count; i++) {
        fc_record_signature(record, i, &kept[count]);
        if (may_sign(&signers, &kept[count].signer) &&
            fc_ledger_verify(roll, record, &kept[count].signer))
            count++;
    }
    if (count == record->signature_count)
        return FC_OK;
    return fc_record_write(record->type, record->body, kept, count, out);
}

/* Trims one of the two records in evidence. If that changes it, points `*bytes` to `copy`. */
static enum fc_err trim_enclosed(const struct roll *roll, struct fc_span *bytes,
                                 struct fc_buf *copy)
{
    struct fc_record record;
    enum fc_err err = FC_OK;
    if (fc_record_parse(*bytes, &record) == FC_OK)
        err = trim_record(roll, &record, copy);
    if (copy->len > 0)
        *bytes = fc_buf_span(copy);
    return err;
}

static enum fc_err trim_evidence(const struct roll *roll, const struct fc_record *record,
                                 struct fc_buf *out)
{
    struct fc_evidence evidence;
    struct fc_buf first = {0}, second = {0}, body = {0};
    if (fc_evidence_parse(record, &evidence) != FC_OK)
        return FC_OK;
    enum fc_err err = trim_enclosed(roll, &evidence.first, &first);
    if (err == FC_OK)
        err = trim_enclosed(roll, &evidence.second, &second);
    if (err == FC_OK && first.len + second.len > 0)
        err = fc_evidence_body(&evidence, &body);
    if (err == FC_OK && body.len > 0)
        err = fc_record_write(FC_RECORD_EVIDENCE, fc_buf_span(&body), NULL, 0, out);
    fc_buf_finish(&first);
    fc_buf_finish(&second);
    fc_buf_finish(&body);
    return err;
}

enum fc_err fc_ledger_trim_signatures(const struct fc_ledger *ledger,
                                      const struct fc_record *record, struct fc_buf *out)
{
    return record->type == FC_RECORD_EVIDENCE ? trim_evidence(ledger->roll, record, out)
                                              : trim_record(ledger->roll, record, out);
}
