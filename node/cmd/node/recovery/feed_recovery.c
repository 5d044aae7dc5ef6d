/* Feed recovery: the recovery key opens a new incarnation of a feed under a new feed key. Shared by
 * `recover`, `takeover` and `restore`. All these functions print their errors.
 *
 * Certificates are ordered by (g, r). The governors raise g when they issue one, with r = 0. A
 * recovery "extends" a certificate: it is a copy with a higher r, a new feed key and a new
 * incarnation, signed by the recovery key. Its `floor` is the sequence number of the old key's last
 * version that stays valid. The value FC_PROVISIONAL_FLOOR is reserved for the temporary recovery
 * with which a restore announces a new node (replacement_node.c). */
#include "node/cmd/node/recovery/internal.h"

#include "store/core/ledger/decisions/feed_restart.h"
#include "store/core/ledger/decisions/numbers.h"

enum { RECOVERIES_PER_CERTIFICATE = 64 }; /* docs/reference/protocol.md, 11.5.3 */

/* Returns the certificate that the next recovery should extend. That is the newest valid
 * certificate that the governors have issued to this participant with the same recovery key, if it
 * is newer than `current`. Otherwise it is `current`. Of two with the same g, the one with the
 * lower hash is taken.
 *
 * A newer one can exist after a restore from an old backup. The recovery that was made then
 * extended an old certificate, and displaced the later renewals (docs/reference/protocol.md,
 * 11.5.5). Extending the newest renewal puts it back in force. */
static const struct fc_certificate *newest_governor_certificate(
    const struct fc_ledger *ledger, const struct fc_certificate *current)
{
    const struct fc_held *best = nullptr;
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        const struct fc_certificate *other = &held->certificate;
        if (held->record.type != FC_RECORD_CERTIFICATE || other->r != 0 || other->g <= current->g ||
            !fc_hash_eq(&other->participant, &current->participant) ||
            !fc_key_eq(&other->recovery_key, &current->recovery_key) ||
            !fc_ledger_in_force(ledger, &held->record.hash))
            continue;
        if (!best || other->g > best->certificate.g ||
            (other->g == best->certificate.g &&
             fc_hash_cmp(&held->record.hash, &best->record.hash) < 0))
            best = held;
    }
    return best ? &best->certificate : current;
}

/* Whether the participant has a certificate newer than `base`, which does not count on this node
 * only because the charter is disputed. It does count on nodes that have pinned its charter, and a
 * recovery of `base` would displace it there. Those nodes would undo the renewal or readmission,
 * and drop everything that a newer feed key has signed. */
static bool has_unsettled_certificate(const struct fc_ledger *ledger,
                                      const struct fc_certificate *base)
{
    bool disputed = false;
    (void)fc_ledger_charter(ledger, &disputed);
    for (size_t i = 0; disputed && i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        const struct fc_certificate *other = &held->certificate;
        if (held->record.type == FC_RECORD_CERTIFICATE && other->g > base->g &&
            fc_hash_eq(&other->participant, &base->participant) &&
            fc_ledger_may_yet_count(ledger, held))
            return true;
    }
    return false;
}

enum fc_exit fc_recovery_draft(struct fc_cli *cli, const struct fc_ledger *ledger,
                               const struct fc_hash *participant, fc_version last_kept,
                               uint16_t skip, struct fc_certificate *out)
{
    struct fc_participant owner;
    enum fc_err err = fc_ledger_participant(ledger, participant, &owner);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "cannot find the participant");

    const struct fc_certificate *current = &owner.certificate->certificate;
    *out = *newest_governor_certificate(ledger, current);
    if (has_unsettled_certificate(ledger, out)) {
        fc_cli_warn(cli,
                    "%.*s has a newer certificate that depends on a disputed charter. Choose the "
                    "charter with fedcat charter pin HASH, then run this command again",
                    (int)out->name.len, (const char *)out->name.data);
        return FC_EXIT_REFUSED;
    }

    out->feed_key = current->feed_key;
    /* Start from the current floor, unless that is the provisional one, which is no real
     * version. */
    out->floor = current->floor == FC_PROVISIONAL_FLOOR ? 0 : current->floor;
    /* fc_certificate_recover turns the copy into a recovery: it advances r and the incarnation, and
     * sets the floor for `last_kept`. */
    if (fc_certificate_recover(ledger, last_kept, out) != FC_OK ||
        out->r > RECOVERIES_PER_CERTIFICATE) {
        fc_cli_warn(cli,
                    "%.*s has used up its recoveries (%d per certificate): ask the governors to "
                    "renew its certificate",
                    (int)out->name.len, (const char *)out->name.data, RECOVERIES_PER_CERTIFICATE);
        return FC_EXIT_REFUSED;
    }

    /* The floor follows the feed's last version, which a thief can choose. It must not end up as
     * the reserved value. */
    if (out->floor == FC_PROVISIONAL_FLOOR)
        out->floor++;

    /* Skip numbers only if that leaves room for another recovery. */
    if (out->r + skip < RECOVERIES_PER_CERTIFICATE && out->incarnation + skip < UINT16_MAX) {
        out->r += skip;
        out->incarnation = (uint16_t)(out->incarnation + skip);
    }
    return FC_EXIT_OK;
}

enum fc_exit fc_recovery_sign(struct fc_cli *cli, const struct fc_certificate *certificate,
                              const struct fc_keyfile *recovery, struct fc_buf *record)
{
    struct fc_buf body = {};
    enum fc_err err = fc_certificate_body(certificate, &body);
    if (err == FC_OK)
        err = fc_record_sign(FC_RECORD_CERTIFICATE, fc_buf_span(&body), &recovery->sign, record);
    fc_buf_finish(&body);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "cannot create the recovery certificate");
}
