#include "node/state/home/cosigned.h"

#include <stdlib.h>

#include "node/state/home/applications.h"
#include "store/core/ledger/decisions/preview.h"

enum fc_err fc_cosigned_merge(const struct fc_record *one, const struct fc_record *other,
                              struct fc_buf *out)
{
    if (one->type != other->type || !fc_hash_eq(&one->hash, &other->hash))
        return FC_E_ARG;
    uint32_t count = one->signature_count;
    struct fc_signature *signatures =
        calloc(count + other->signature_count + 1, sizeof *signatures);
    if (!signatures)
        return FC_E_NOMEM;

    for (uint32_t i = 0; i < one->signature_count; i++)
        fc_record_signature(one, i, &signatures[i]);
    for (uint32_t i = 0; i < other->signature_count; i++) {
        bool known = false;
        fc_record_signature(other, i, &signatures[count]);
        for (uint32_t j = 0; j < one->signature_count; j++)
            known = known || fc_key_eq(&signatures[j].signer, &signatures[count].signer);
        if (!known)
            count++;
    }

    enum fc_err err = fc_record_write(one->type, one->body, signatures, count, out);
    free(signatures);
    return err;
}

bool fc_cosigned_is_settled(const struct fc_ledger *ledger, const struct fc_record *record)
{
    union fc_record_any *body = calloc(1, sizeof *body);
    struct fc_participant member;
    enum fc_decision_effect effect = fc_ledger_effect(ledger, record);
    /* REPEATS means that a record in force does the same, and SETTLED that the governors have since
     * decided otherwise. */
    bool settled = fc_ledger_find(ledger, &record->hash) || effect == FC_DECISION_REPEATS ||
                   effect == FC_DECISION_SETTLED;
    /* A certificate is superseded by one with the same or a higher generation, `g`, which rises
     * with each certificate that the governors issue to the participant. */
    if (!settled && record->type == FC_RECORD_CERTIFICATE && body &&
        fc_record_read_body(record, body) == FC_OK &&
        fc_ledger_participant(ledger, &body->certificate.participant, &member) == FC_OK)
        settled = member.certificate->certificate.g >= body->certificate.g;
    free(body);
    return settled;
}

bool fc_cosigned_is_current(const struct fc_ledger *ledger, const struct fc_record *record)
{
    const struct fc_held *in_force = fc_ledger_charter(ledger, nullptr);
    union fc_record_any *body = calloc(1, sizeof *body);
    /* Certificates have a body of their own. All other decisions share the body `governed`. */
    bool current = in_force && body && fc_record_read_body(record, body) == FC_OK &&
                   fc_hash_eq(&in_force->record.hash, record->type == FC_RECORD_CERTIFICATE
                                                          ? &body->certificate.charter
                                                          : &body->governed.charter);
    free(body);
    return current;
}

/* Finds the valid signature by `key`, if any. */
static bool find_signature(const struct fc_record *record, const struct fc_key *key,
                           struct fc_signature *out)
{
    for (uint32_t i = 0; i < record->signature_count; i++) {
        fc_record_signature(record, i, out);
        if (fc_key_eq(&out->signer, key))
            return fc_record_signed_by(record, key);
    }
    return false;
}

/* Appends the record with only the valid signatures of current governors, because anyone could add
 * other signatures. Returns FC_E_SIGNATURE if none is left. */
static enum fc_err write_valid_signatures(const struct fc_ledger *ledger,
                                          const struct fc_record *record, struct fc_buf *out)
{
    const struct fc_charter *charter = &fc_ledger_charter(ledger, nullptr)->charter;
    struct fc_signature *valid = calloc((size_t)charter->governor_count + 1, sizeof *valid);
    uint32_t count = 0;
    if (!valid)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < charter->governor_count; i++)
        if (find_signature(record, &charter->governors[i].key, &valid[count]))
            count++;
    enum fc_err err = FC_E_SIGNATURE;
    if (count > 0)
        err = fc_record_write(record->type, record->body, valid, count, out);
    free(valid);
    return err;
}

/* Appends `submitted`, merged with the pending copy if there is one. Returns FC_E_KNOWN if it adds
 * no signature to that copy. */
static enum fc_err merge_with_pending(const struct fc_home *home, struct fc_span submitted,
                                      struct fc_buf *out)
{
    struct fc_buf pending_bytes = {};
    struct fc_record pending, record;
    enum fc_err err = fc_record_parse(submitted, &record);
    if (err != FC_OK)
        return err;

    const char *hash_hex = fc_hex_of(&record.hash);
    err = fc_applications_read(home, hash_hex, &pending_bytes);
    if (err == FC_E_MISSING) {
        fc_buf_append(out, submitted.data, submitted.len);
        return fc_buf_check(out);
    }

    if (err == FC_OK)
        err = fc_record_parse(fc_buf_span(&pending_bytes), &pending);
    if (err == FC_OK)
        err = fc_cosigned_merge(&pending, &record, out);
    /* Merging only adds signatures, so the same length means that none was new. */
    if (err == FC_OK && out->len == pending.bytes.len)
        err = FC_E_KNOWN;
    fc_buf_finish(&pending_bytes);
    return err;
}

enum fc_err fc_cosigned_check(const struct fc_home *home, const struct fc_ledger *ledger,
                              const struct fc_record *record, struct fc_buf *out)
{
    const struct fc_held *first_charter = fc_ledger_charter_version(ledger, 1);
    struct fc_buf valid = {};
    if (!fc_record_is_governed(record->type))
        return FC_E_ARG;
    /* The federation's id is the hash of its first charter. */
    if (!first_charter || !fc_hash_eq(&record->federation, &first_charter->record.hash))
        return FC_E_FEDERATION;

    enum fc_err err = fc_record_check_body(record);
    if (err == FC_OK && !fc_cosigned_is_current(ledger, record))
        err = FC_E_STALE;
    if (err == FC_OK)
        err = write_valid_signatures(ledger, record, &valid);
    if (err == FC_OK && fc_cosigned_is_settled(ledger, record))
        err = FC_E_ARG;
    if (err == FC_OK)
        err = merge_with_pending(home, fc_buf_span(&valid), out);
    fc_buf_finish(&valid);
    return err;
}
