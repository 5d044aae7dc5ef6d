#include "node/state/home/foreign_heads.h"

#include "node/state/home/marks.h"
#include "store/core/ledger/imposed.h"

bool fc_foreign_heads_prevent_signing(const struct fc_home *home, struct fc_replica *replica,
                                      const struct fc_hash *participant)
{
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    struct fc_participant owner;
    struct fc_feed feed;
    /* The first test is a shortcut that rules out almost every participant. The last one reads the
     * feed's stored state, even if the feed is hidden because its head is no longer accepted. */
    if (!fc_ledger_has_foreign_keys(ledger, participant) ||
        fc_ledger_participant(ledger, participant, &owner) != FC_OK ||
        fc_replica_feed_kept(replica, participant, &feed) != FC_OK)
        return false;

    /* `feed.certificate` is the hash of the certificate under which the last head was signed. */
    const struct fc_held *signer = fc_ledger_find(ledger, &feed.certificate);
    if (!signer || signer->record.type != FC_RECORD_CERTIFICATE)
        return false;
    if (fc_key_eq(&signer->certificate.feed_key, &owner.certificate->certificate.feed_key))
        return false; /* the current key signed the head */
    if (fc_ledger_imposes(ledger, &signer->certificate) == FC_IMPOSED_NOTHING)
        return false; /* the participant chose the key that signed the head */
    return !home || fc_mark_find(home, FC_MARK_ADOPTED, feed.certificate.b) != FC_OK;
}

enum fc_err fc_foreign_heads_adopt(const struct fc_home *home, const struct fc_ledger *ledger,
                                   const struct fc_hash *participant)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; err == FC_OK; i++) {
        const struct fc_held *held = fc_ledger_certificate_at(ledger, participant, i);
        if (!held)
            break;
        if (fc_ledger_imposes(ledger, &held->certificate) != FC_IMPOSED_NOTHING)
            err = fc_mark_set(home, FC_MARK_ADOPTED, held->record.hash.b);
    }
    return err;
}
