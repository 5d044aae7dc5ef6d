#include "node/governance/signature_tally.h"

#include <stdlib.h>

#include "store/core/proof/proof.h"

static uint32_t valid_signatures(const struct fc_record *record, const struct fc_charter *charter)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < charter->governor_count; i++)
        if (fc_record_signed_by(record, &charter->governors[i].key))
            count++;
    return count;
}

static void count_charter(const struct fc_record *record, const struct fc_ledger *ledger,
                          struct fc_signature_tally *tally)
{
    struct fc_charter *charter = calloc(1, sizeof *charter);
    if (charter && fc_charter_parse(record, charter) == FC_OK) {
        tally->known = true;
        tally->have = valid_signatures(record, charter);
        tally->need = charter->quorum;
        tally->after = charter->version > 1;
        const struct fc_held *before =
            ledger && tally->after ? fc_ledger_find(ledger, &charter->previous) : nullptr;
        if (before && before->record.type == FC_RECORD_CHARTER) {
            tally->before_known = true;
            tally->have_before = valid_signatures(record, &before->charter);
            tally->need_before = before->charter.quorum;
        }
    }
    free(charter);
}

/* Finds the charter that the record was written under, if it is in the same file. */
static bool find_charter_in_file(const struct fc_record *record, const struct fc_record_file *file,
                                 struct fc_charter *out)
{
    union fc_record_any *body = calloc(1, sizeof *body);
    bool found = false;
    if (body && fc_record_read_body(record, body) == FC_OK) {
        const struct fc_hash *named = record->type == FC_RECORD_CERTIFICATE
                                          ? &body->certificate.charter
                                          : &body->governed.charter;
        for (size_t i = 0; i < file->count && !found; i++)
            found = file->records[i].type == FC_RECORD_CHARTER &&
                    fc_hash_eq(&file->records[i].hash, named) &&
                    fc_charter_parse(&file->records[i], out) == FC_OK;
    }
    free(body);
    return found;
}

/* Counts the signatures of a certificate, revocation or takedown. The charter's `admit` is the
 * number that these need. */
static void count_governed(const struct fc_record *record, const struct fc_charter *charter,
                           struct fc_signature_tally *tally)
{
    tally->known = true;
    tally->have = valid_signatures(record, charter);
    tally->need = charter->admit;
}

struct fc_signature_tally fc_tally_of(const struct fc_record *record,
                                      const struct fc_ledger *ledger,
                                      const struct fc_record_file *file)
{
    /* Without a charter to check against, all signatures are counted, and `known` stays false. */
    struct fc_signature_tally tally = {.have = record->signature_count};
    const struct fc_held *held = ledger ? fc_ledger_charter(ledger, nullptr) : nullptr;
    if (record->type == FC_RECORD_CHARTER) {
        tally.have = 0;
        count_charter(record, ledger, &tally);
    } else if (held) {
        count_governed(record, &held->charter, &tally);
    } else if (file && fc_record_is_governed(record->type)) {
        struct fc_charter *charter = calloc(1, sizeof *charter);
        if (charter && find_charter_in_file(record, file, charter))
            count_governed(record, charter, &tally);
        free(charter);
    }
    return tally;
}

bool fc_tally_complete(const struct fc_signature_tally *tally)
{
    return tally->known && !tally->on_hold && tally->have >= tally->need &&
           (!tally->after || (tally->before_known && tally->have_before >= tally->need_before));
}

uint32_t fc_tally_missing(const struct fc_signature_tally *tally)
{
    uint32_t missing = tally->have < tally->need ? tally->need - tally->have : 0;
    uint32_t missing_before =
        tally->have_before < tally->need_before ? tally->need_before - tally->have_before : 0;
    /* A governor who is in both charters counts towards both, so take the larger number, not the
     * sum. */
    return missing > missing_before ? missing : missing_before;
}

uint32_t fc_tally_signers(const struct fc_record *record, const struct fc_ledger *ledger,
                          struct fc_span names[FC_TALLY_SIGNERS_MAX])
{
    const struct fc_charter *current = &fc_ledger_charter(ledger, nullptr)->charter;
    struct fc_charter next;
    uint32_t count = 0;
    for (uint32_t i = 0; i < current->governor_count; i++)
        if (fc_record_signed_by(record, &current->governors[i].key))
            names[count++] = current->governors[i].name;
    if (record->type != FC_RECORD_CHARTER || fc_charter_parse(record, &next) != FC_OK)
        return count;
    for (uint32_t i = 0; i < next.governor_count; i++)
        if (!fc_proof_governs(current, &next.governors[i].key) &&
            fc_record_signed_by(record, &next.governors[i].key))
            names[count++] = next.governors[i].name;
    return count;
}
