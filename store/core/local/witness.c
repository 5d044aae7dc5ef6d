#include "store/core/local/witness.h"

#include "store/core/ledger/imposed.h"
#include "store/core/proof/receipt.h"
#include "store/core/replica/checkpoint.h"

enum { MINUTE_MS = 60 * 1000 };

/* Finds the member whose current feed key this is. It must be in good standing: not revoked or
 * contested, without conflicting recoveries (`recovery_frozen`), and not certified only under a
 * disputed charter (`unsettled`). */
static enum fc_err find_witness(const struct fc_ledger *ledger, const struct fc_sign_key *secret,
                                struct fc_participant *out)
{
    const struct fc_key key = fc_sign_key_public(secret);
    enum fc_err err = FC_E_NO_KEY;
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant member;
        fc_ledger_participant_at(ledger, i, &member);
        if (!fc_key_eq(&member.certificate->certificate.feed_key, &key) || member.revocation ||
            member.recovery_frozen || member.contested || member.unsettled)
            continue;
        /* Several members may match, because governors can put this key into someone else's
         * certificate. Take the first match, but prefer a member that chose the key itself. */
        if (err != FC_OK || fc_ledger_imposes_now(ledger, member.certificate) == FC_IMPOSED_NOTHING)
            *out = member;
        err = FC_OK;
    }
    return err;
}

/* Reads the feed, and checks that its head is the requested one and still valid. */
static enum fc_err check_feed(struct fc_replica *replica, const struct fc_witness_request *request,
                              struct fc_feed *feed)
{
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    struct fc_participant owner;
    enum fc_err err = fc_ledger_participant(ledger, &request->participant, &owner);
    if (err != FC_OK)
        return err;
    if (owner.revocation || owner.recovery_frozen)
        return FC_E_REVOKED;
    if (owner.contested)
        return FC_E_CONTESTED;

    err = fc_replica_feed(replica, &request->participant, feed);
    if (err != FC_OK)
        return err;
    if (feed->version == 0 || feed->damaged)
        return FC_E_MISSING;
    if (!fc_hash_eq(&feed->head_hash, &request->head))
        return FC_E_STALE;
    /* The choice between rival charters may yet end the owner's membership. */
    if (fc_ledger_pin_may_expel(ledger, &request->participant))
        return FC_E_DISPUTED;
    /* Check that the current records still authorise the stored head. */
    err = fc_ledger_judge_again(ledger, &feed->certificate, feed->version);
    return err == FC_E_DENIED ? FC_E_REVOKED : err;
}

static uint64_t receipt_time_ms(const struct fc_feed *feed, uint64_t now_ms)
{
    const uint64_t minute_ms = now_ms - now_ms % MINUTE_MS;
    if (feed->accepted_ms > now_ms) /* the clock was set back */
        return now_ms;
    return feed->accepted_ms > minute_ms ? feed->accepted_ms : minute_ms;
}

enum fc_err fc_witness_sign(struct fc_replica *replica, const struct fc_witness_request *request,
                            struct fc_buf *out)
{
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    struct fc_participant witness;
    struct fc_feed feed;
    enum fc_err err = find_witness(ledger, request->key, &witness);
    if (err == FC_OK && fc_hash_eq(&witness.id, &request->participant))
        err = FC_E_ARG;
    if (err == FC_OK)
        err = check_feed(replica, request, &feed);
    if (err != FC_OK)
        return err;

    const struct fc_head head = {.federation = fc_replica_federation(replica),
                                 .participant = feed.participant,
                                 .version = feed.version,
                                 .entries = feed.entries};
    struct fc_checkpoint receipt = fc_receipt_for(&head, &feed.head_hash);
    receipt.participant = witness.id;
    receipt.charter = fc_ledger_charter(ledger, nullptr)->record.hash;
    receipt.time_ms = receipt_time_ms(&feed, request->now_ms);

    struct fc_buf body = {}, bytes = {};
    struct fc_record record;
    err = fc_checkpoint_body(&receipt, &body);
    if (err == FC_OK)
        err = fc_record_sign(FC_RECORD_CHECKPOINT, fc_buf_span(&body), request->key, &bytes);
    if (err == FC_OK)
        err = fc_record_parse(fc_buf_span(&bytes), &record);
    if (err == FC_OK)
        err = fc_proof_write_checkpoint(ledger, &record, witness.certificate, out);
    fc_buf_finish(&body);
    fc_buf_finish(&bytes);
    return err;
}
