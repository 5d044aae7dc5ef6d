#include "net/exchange/delta_intake.h"

#include "net/session/core_state.h"
#include "net/session/disk_space.h"

bool fc_delta_intake_is_signed(const struct fc_delta_intake *intake, const struct fc_record *head)
{
    struct fc_signature signature;
    if (head->signature_count != 1)
        return false;
    fc_record_signature(head, 0, &signature);
    if (!fc_key_eq(&signature.signer, &intake->key))
        return false;
    const struct fc_verifier verifier =
        intake->core ? intake->core->config.verifier : fc_verifier_plain();
    struct fc_verify_job job = {intake->key, head->hash, signature.sig, false};
    verifier.verify(verifier.ctx, &job, 1);
    return job.valid;
}

enum fc_err fc_delta_intake_apply(struct fc_delta_intake *intake, const struct fc_delta *delta,
                                  const struct fc_content *contents, uint32_t count)
{
    intake->bad_count = 0;
    if (!fc_delta_intake_is_signed(intake, &delta->record))
        return FC_E_SIGNATURE;
    if (intake->core) {
        uint64_t needed_bytes;
        if (!fc_space_fits(intake->core, &delta->head, 0, &needed_bytes))
            return FC_E_AGAIN;
        fc_space_spend(intake->core, needed_bytes);
    }
    if (intake->is_opening)
        return fc_replica_apply_opening(intake->replica, delta, contents, count, intake->now_ms,
                                        &intake->bad_count);
    return fc_replica_apply(intake->replica, delta, contents, count, intake->now_ms,
                            &intake->bad_count);
}
