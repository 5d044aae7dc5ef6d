/* Removes invalid and unauthorised signatures from a record before it is stored (protocol.md,
 * 11.1.4). A record's hash does not cover its signatures, so anyone could otherwise attach
 * arbitrary bytes for all nodes to store. Every valid signature of an authorised key is kept, even
 * beyond the number required.
 *
 * Nothing is rejected here. A record that is malformed, or names an unknown charter, is left as it
 * is for fc_ledger_add to refuse. In all functions, FC_OK with nothing appended to the buffer means
 * "use the original".
 *
 * `roll` is the ledger's state, which supplies the stored charters and the signature verifier. */
#include "store/core/ledger/priv.h"

/* The keys that are authorised to sign one record. */
struct signers {
    const struct fc_charter *charters[2]; /* whose governors may sign; unused ones are NULL */
    const struct fc_key *recovery_key;    /* or NULL */
    uint32_t needed;                      /* no valid record has fewer signatures */
};

/* Returns the stored charter with this hash, or NULL. */
static const struct fc_charter *find_charter(const struct roll *roll, const struct fc_hash *hash)
{
    const struct slot *slot = fc_ledger_held_charter(roll, hash);
    return slot ? &slot->fact->held.charter : nullptr;
}

/* Finds who may sign a charter, certificate, revocation or takedown. Returns false if that depends
 * on an unknown charter. */
static bool find_signers(const struct roll *roll, enum fc_record_type type,
                         const union fc_record_any *body, struct signers *out)
{
    *out = (struct signers){.needed = 1};

    /* A charter is signed by its own governors and, unless it is the first, by its
     * predecessor's. */
    if (type == FC_RECORD_CHARTER) {
        out->charters[0] = &body->charter;
        out->charters[1] = find_charter(roll, &body->charter.previous);
        out->needed = body->charter.quorum;
        return out->charters[1] || body->charter.version == 1;
    }

    /* A certificate with r > 0 is a recovery: the participant replaces its own feed key, and signs
     * with its recovery key alone. */
    if (type == FC_RECORD_CERTIFICATE && body->certificate.r > 0) {
        out->recovery_key = &body->certificate.recovery_key;
        return true;
    }

    /* The rest are signed by the governors of the charter that they name, whose `admit` says how
     * many must sign. `governed` holds the fields common to revocations and takedowns. */
    out->charters[0] = find_charter(roll, type == FC_RECORD_CERTIFICATE ? &body->certificate.charter
                                                                        : &body->governed.charter);
    if (out->charters[0])
        out->needed = out->charters[0]->admit;
    return out->charters[0] != nullptr;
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

    /* Only charters and the "governed" types (certificates, revocations and takedowns) are
     * trimmed. */
    const bool is_governance_record =
        record->type == FC_RECORD_CHARTER || fc_record_is_governed(record->type);
    if (record->signature_count <= 1 || !is_governance_record)
        return FC_OK;

    /* A record without surplus signatures need not be verified here: if one of them is bad, the
     * ledger refuses the whole record. */
    if (fc_record_read_body(record, &body) != FC_OK ||
        !find_signers(roll, record->type, &body, &signers) ||
        record->signature_count <= signers.needed)
        return FC_OK;

    /* Each signature is read into the next free element, and stays there only if it is good. */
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

/* Evidence of double signing is itself unsigned, but encloses the two conflicting records. Appends
 * new evidence, which has a different hash, if either of them was trimmed. */
static enum fc_err trim_evidence(const struct roll *roll, const struct fc_record *record,
                                 struct fc_buf *out)
{
    struct fc_evidence evidence;
    struct fc_buf first = {}, second = {}, body = {};
    if (fc_evidence_parse(record, &evidence) != FC_OK)
        return FC_OK;
    enum fc_err err = trim_enclosed(roll, &evidence.first, &first);
    if (err == FC_OK)
        err = trim_enclosed(roll, &evidence.second, &second);
    if (err == FC_OK && first.len + second.len > 0)
        err = fc_evidence_body(&evidence, &body);
    if (err == FC_OK && body.len > 0)
        err = fc_record_write(FC_RECORD_EVIDENCE, fc_buf_span(&body), nullptr, 0, out);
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
