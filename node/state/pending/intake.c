#include "node/state/pending/intake.h"

#include <pthread.h>

#include "node/state/home/applications.h"
#include "node/state/home/cosigned.h"
#include "node/state/home/hash_folder.h"
#include "node/state/pending/pairs.h"

static constexpr uint64_t clock_skew_max_ms = 5ull * 60 * 1000;
static constexpr uint64_t lifetime_ms = FC_APPLICATION_DAYS * 24ull * 3600 * 1000;

static pthread_mutex_t queue_lock = PTHREAD_MUTEX_INITIALIZER; /* guards pending work on disk */

void fc_intake_lock(void)
{
    pthread_mutex_lock(&queue_lock);
}

void fc_intake_unlock(void)
{
    pthread_mutex_unlock(&queue_lock);
}

bool fc_intake_is_vouched(const struct fc_ledger *ledger, const struct fc_pending_intake *intake,
                          const struct fc_hash *application)
{
    struct fc_participant member;
    struct fc_hash hash = fc_receipt_hash(application, &intake->receipt);
    return intake->forwarded && fc_ledger_participant(ledger, &intake->voucher, &member) == FC_OK &&
           !member.revocation &&
           fc_verify(&member.certificate->certificate.feed_key, &hash, &intake->signature);
}

/* Returns the sender's receipt if a member has signed it and it is plausible, and otherwise a new
 * one. Plausible means neither from the future nor expired, and at most one generation ahead of our
 * ledger. The receipt's time becomes the certificate's start, which decides precedence among
 * publishers, so strangers may not backdate it. */
static struct fc_application_receipt choose_receipt(const struct fc_ledger *ledger,
                                                    const struct fc_pending_intake *intake,
                                                    const struct fc_record *application)
{
    struct fc_application_receipt own = {intake->now_ms,
                                         fc_receipt_applicant_generation(ledger, application)};
    const struct fc_application_receipt *claimed = &intake->receipt;
    if (!fc_intake_is_vouched(ledger, intake, &application->hash) ||
        claimed->received_ms > intake->now_ms + clock_skew_max_ms ||
        claimed->received_ms + lifetime_ms < intake->now_ms ||
        claimed->generation > own.generation + 1)
        return own;
    return *claimed;
}

/* A stored application is not always a duplicate, because a member asks for a renewal with the very
 * same bytes. The generations tell the two cases apart. For example, a newcomer's receipt has
 * generation 0, and its admission raises the generation in the ledger to 1. A second copy that
 * arrives before the admission is a duplicate. One that the member submits afterwards asks for a
 * renewal. */
enum fc_err fc_intake_check(const struct fc_home *home, const struct fc_ledger *ledger,
                            const struct fc_pending_intake *intake,
                            const struct fc_record *application)
{
    const struct fc_held *first_charter = fc_ledger_charter_version(ledger, 1);
    struct fc_application_receipt stored;
    struct fc_hash hash;
    if (!first_charter)
        return FC_E_FEDERATION;

    /* The federation's id is the hash of its first charter. FC_E_KNOWN means here that the
     * application is already stored. */
    enum fc_err err =
        fc_applications_check(home, &first_charter->record.hash, application->bytes, &hash);
    if (err != FC_OK && err != FC_E_KNOWN)
        return err;

    uint64_t generation = fc_receipt_applicant_generation(ledger, application);
    /* Ignore a forwarded copy of an application that has been answered, or was dropped here. */
    if (intake->forwarded && (intake->receipt.generation < generation ||
                              fc_hash_folder_has(home, &fc_folder_dropped, &hash)))
        return FC_E_KNOWN;
    if (err == FC_OK)
        return err; /* it is new */

    /* The application is already stored. Older releases stored it without a receipt. In that case,
     * a member is taken to ask for a renewal, and a newcomer to have sent a duplicate. */
    if (!fc_receipt_read(home, &hash, &stored))
        return generation > 0 ? FC_OK : FC_E_KNOWN;
    if (stored.generation < generation) /* the same application again asks for a renewal */
        return FC_OK;

    /* The applicant may have applied at several nodes: all keep the earliest receipt. */
    struct fc_application_receipt receipt = choose_receipt(ledger, intake, application);
    if (receipt.generation == stored.generation && receipt.received_ms < stored.received_ms)
        err = fc_receipt_write(home, &hash, &receipt);
    return err == FC_OK ? FC_E_KNOWN : err;
}

enum fc_err fc_intake_keep(const struct fc_home *home, const struct fc_ledger *ledger,
                           const struct fc_pending_intake *intake,
                           const struct fc_record *application)
{
    const struct fc_hash *hash = &application->hash;
    struct fc_application_receipt receipt = choose_receipt(ledger, intake, application);
    /* The receipt comes first, so that the forwarder never sees the application without it. */
    enum fc_err err = fc_receipt_write(home, hash, &receipt);
    if (err == FC_OK)
        err = fc_applications_keep(home, application->bytes, hash, intake->now_ms);
    /* On success it no longer counts as dropped; on failure its receipt is removed again. */
    fc_hash_folder_remove(home, err == FC_OK ? &fc_folder_dropped : &fc_folder_receipts, hash);
    return err;
}

enum fc_err fc_intake_signed(const struct fc_home *home, const struct fc_ledger *ledger,
                             const struct fc_pending_intake *intake, const struct fc_record *record)
{
    struct fc_buf merged = {};
    if (intake->forwarded && (fc_hash_folder_has(home, &fc_folder_dropped, &record->hash) ||
                              fc_cosigned_is_settled(ledger, record)))
        return FC_E_KNOWN;
    enum fc_err err = fc_cosigned_check(home, ledger, record, &merged);
    if (err == FC_OK)
        err = fc_applications_keep(home, fc_buf_span(&merged), &record->hash, intake->now_ms);
    if (err == FC_OK)
        fc_hash_folder_remove(home, &fc_folder_dropped, &record->hash);
    fc_buf_finish(&merged);
    return err;
}

static bool has_governors_signature(const struct fc_ledger *ledger, const struct fc_record *record)
{
    const struct fc_charter *charter = &fc_ledger_charter(ledger, nullptr)->charter;
    for (uint32_t i = 0; i < charter->governor_count; i++)
        if (fc_record_signed_by(record, &charter->governors[i].key))
            return true;
    return false;
}

enum fc_err fc_intake_check_pair(const struct fc_home *home, const struct fc_ledger *ledger,
                                 const struct fc_pending_intake *intake,
                                 const struct fc_record *certificate, struct fc_span continuation)
{
    const struct fc_hash *hash = &certificate->hash;
    if (fc_cosigned_is_settled(ledger, certificate) ||
        (intake->forwarded && fc_hash_folder_has(home, &fc_folder_dropped, hash)))
        return FC_E_KNOWN;
    const enum fc_err err = fc_pair_check(ledger, certificate, continuation, intake->now_ms);
    /* A signed pair is exempt from its sender's limit, so anybody's signature must not do. */
    if (err == FC_OK && certificate->signature_count > 0 &&
        !has_governors_signature(ledger, certificate))
        return FC_E_QUORUM;
    if (err == FC_OK && certificate->signature_count == 0 &&
        fc_hash_folder_has(home, &fc_folder_applications, hash) &&
        fc_hash_folder_has(home, &fc_folder_continuations, hash))
        return FC_E_KNOWN;
    return err;
}

/* The continuation is stored first, so that nothing sees the certificate without it. */
enum fc_err fc_intake_keep_pair(const struct fc_home *home, const struct fc_ledger *ledger,
                                const struct fc_pending_intake *intake,
                                const struct fc_record *certificate, struct fc_span continuation)
{
    const struct fc_hash *hash = &certificate->hash;
    const bool had_continuation = fc_hash_folder_has(home, &fc_folder_continuations, hash);
    enum fc_err err = fc_pair_keep(home, hash, continuation);
    if (err == FC_OK && certificate->signature_count > 0)
        err = fc_intake_signed(home, ledger, intake, certificate);
    else if (err == FC_OK && !fc_hash_folder_has(home, &fc_folder_applications, hash))
        err = fc_applications_keep(home, certificate->bytes, hash, intake->now_ms);

    if (err == FC_OK)
        fc_hash_folder_remove(home, &fc_folder_dropped, hash);
    else if (err != FC_E_KNOWN && !had_continuation)
        fc_hash_folder_remove(home, &fc_folder_continuations, hash);
    return err;
}
