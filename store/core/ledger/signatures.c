/* Signature and quorum checks for the ledger's records; priv.h declares most of them. `roll` is the
 * ledger's state, which supplies the verifier and the stored charters. */
#include "store/core/ledger/signatures.h"
#include "store/core/ledger/priv.h"

/* Whether the record has a valid signature by `key`. */
bool fc_ledger_verify(const struct roll *roll, const struct fc_record *record,
                      const struct fc_key *key)
{
    for (uint32_t i = 0; i < record->signature_count; i++) {
        struct fc_signature signature;
        fc_record_signature(record, i, &signature);
        if (fc_key_eq(&signature.signer, key)) {
            struct fc_verify_job job = {.key = *key, .hash = record->hash, .sig = signature.sig};
            roll->verifier.verify(roll->verifier.ctx, &job, 1);
            return job.valid;
        }
    }
    return false;
}

/* Counts the record's valid signatures by the charter's governors. */
uint32_t fc_ledger_signatures(const struct roll *roll, const struct fc_record *record,
                              const struct fc_charter *charter)
{
    struct fc_verify_job jobs[FC_SIGNATURES_MAX];
    uint32_t count = 0, valid = 0;
    for (uint32_t i = 0; i < record->signature_count; i++) {
        struct fc_signature signature;
        fc_record_signature(record, i, &signature);
        for (uint32_t j = 0; j < charter->governor_count; j++)
            if (fc_key_eq(&charter->governors[j].key, &signature.signer))
                jobs[count++] = (struct fc_verify_job){
                    .key = signature.signer, .hash = record->hash, .sig = signature.sig};
    }

    if (count > 0)
        roll->verifier.verify(roll->verifier.ctx, jobs, count);
    for (uint32_t i = 0; i < count; i++)
        valid += jobs[i].valid;
    return valid;
}

/* A charter must be signed by a quorum of its own governors, and also by a quorum of its
 * predecessor's. Returns FC_E_UNKNOWN if the predecessor is not stored, and FC_E_DENIED if the
 * versions are not consecutive. */
enum fc_err fc_ledger_charter_signed(const struct roll *roll, const struct fc_record *record,
                                     const struct fc_charter *charter)
{
    if (fc_ledger_signatures(roll, record, charter) < charter->quorum)
        return FC_E_QUORUM;
    if (charter->version == 1)
        return FC_OK;

    const struct slot *previous = fc_ledger_held_charter(roll, &charter->previous);
    if (!previous)
        return FC_E_UNKNOWN;
    if (previous->fact->held.charter.version + 1 != charter->version)
        return FC_E_DENIED;
    if (fc_ledger_signatures(roll, record, &previous->fact->held.charter) <
        previous->fact->held.charter.quorum)
        return FC_E_QUORUM;
    return FC_OK;
}

static void accept_all(void *ctx, struct fc_verify_job *jobs, size_t count)
{
    (void)ctx;
    for (size_t i = 0; i < count; i++)
        jobs[i].valid = true;
}

struct fc_verifier fc_ledger_trusting_verifier(void)
{
    return (struct fc_verifier){nullptr, accept_all};
}
