/* Updates the few records that a home needs in order to sign: the charters, and the
 * governors' decisions about its own participant. The home's ledger verifies each, so a hub can
 * withhold one but cannot forge it. */
#include <stdlib.h>

#include "node/cmd/catalogue/hubs/internal.h"
#include "node/governance/governance.h"
#include "node/governance/identity.h"

static bool find_own_participant(const struct fc_submission *submission,
                                 const struct fc_ledger *ledger, struct fc_participant *out)
{
    return fc_identity_by_name(ledger, &submission->cli->home, submission->key_name, out);
}

/* Certificates are ordered by the governors' decisions (`g`), and then by recoveries (`r`). */
static bool is_later_certificate(uint64_t g, uint64_t r, uint64_t other_g, uint64_t other_r)
{
    if (g != other_g)
        return g > other_g;
    return r > other_r;
}

/* -- from a hub -------------------------------------------------------------------------------- */

/* `participant` is NULL if the home is not admitted. It then needs only the charters and their
 * carry lists. */
static bool is_needed(const struct fc_record *record, const struct fc_hash *participant)
{
    union fc_record_any body;
    if (record->type == FC_RECORD_CHARTER || record->type == FC_RECORD_CARRY)
        return true;
    if (!participant || fc_record_read_body(record, &body) != FC_OK)
        return false;
    if (record->type == FC_RECORD_CERTIFICATE)
        return fc_hash_eq(&body.certificate.participant, participant);
    return (record->type == FC_RECORD_REVOCATION || record->type == FC_RECORD_TAKEDOWN) &&
           fc_hash_eq(&body.governed.participant, participant);
}

/* A record may come before one that it depends on, so this repeats until it stores nothing new.
 * Records that the ledger refuses are skipped: a hub also lists those that are no longer in force.
 */
static enum fc_exit store_needed_records(struct fc_submission *submission,
                                         const struct fc_record_file *file,
                                         const struct fc_hash *participant)
{
    for (bool has_stored = true; has_stored;) {
        has_stored = false;
        for (size_t i = 0; i < file->count; i++) {
            const struct fc_record *record = &file->records[i];
            struct fc_hash hash;
            if (!is_needed(record, participant) ||
                fc_ledger_find(fc_replica_ledger(submission->replica), &record->hash))
                continue;
            const enum fc_err err =
                fc_client_submit_record(submission->client, record->bytes, &hash);
            if (err == FC_E_NOMEM || err == FC_E_IO || err == FC_E_FULL)
                return fc_client_fail(submission->cli, submission->client, err, "records");
            if (fc_ledger_find(fc_replica_ledger(submission->replica), &record->hash))
                has_stored = true;
        }
    }
    return FC_EXIT_OK;
}

static enum fc_exit download_records(struct fc_submission *submission, struct fc_hub *hub)
{
    struct fc_record_file file = {};
    struct fc_ledger *hub_ledger = nullptr;
    struct fc_participant own;
    enum fc_exit status = fc_member_fetch_records(hub->client, nullptr, &file.bytes, nullptr);
    if (status == FC_EXIT_OK) {
        enum fc_err err = fc_record_file_split(&file);
        if (err == FC_OK)
            err = fc_governance_load(&file, &hub_ledger);
        if (err != FC_OK)
            status = fc_cli_fail(submission->cli, err, "%s: invalid records", hub->url);
    }
    if (status == FC_EXIT_OK) {
        /* A home that has just been admitted finds its certificate only in the hub's records. */
        const bool is_admitted =
            find_own_participant(submission, fc_replica_ledger(submission->replica), &own) ||
            find_own_participant(submission, hub_ledger, &own);
        status = store_needed_records(submission, &file, is_admitted ? &own.id : nullptr);
    }
    fc_ledger_destroy(hub_ledger);
    fc_record_file_finish(&file);
    return status;
}

/* A hub lists its records only together with every member's changes, which is a long list. It is
 * read only if two short answers show that there is something new: the hub's charter, and the state
 * of this home's feed there. */
static enum fc_exit check_for_new_records(struct fc_submission *submission, struct fc_hub *hub,
                                          bool *has_new)
{
    const struct fc_ledger *ledger = fc_replica_ledger(submission->replica);
    const struct fc_hash federation = fc_replica_federation(submission->replica);
    struct fc_member_charter charter;
    struct fc_participant own;
    bool is_disputed = false;
    enum fc_exit status = fc_member_fetch_charter(hub->client, &charter);
    if (status != FC_EXIT_OK)
        return status;
    if (!fc_hash_eq(&charter.federation, &federation)) {
        fc_cli_warn(submission->cli, "%s belongs to another federation; check the URL", hub->url);
        return FC_EXIT_REFUSED;
    }
    if (fc_hash_is_zero(&charter.hash)) {
        fc_cli_warn(submission->cli,
                    "%s is private and does not show this feed; to publish there, start a node "
                    "with fedcat run",
                    hub->url);
        return FC_EXIT_REFUSED;
    }

    /* A charter that came with `join` lacks its carry list, and is not in force yet. So it is not
     * enough that the ledger has the hub's charter. */
    const struct fc_held *in_force = fc_ledger_charter(ledger, &is_disputed);
    const struct fc_held *hub_charter = fc_ledger_find(ledger, &charter.hash);
    *has_new = !in_force || !hub_charter || hub_charter->record.type != FC_RECORD_CHARTER ||
               hub_charter->charter.version > in_force->charter.version ||
               (charter.is_disputed && !is_disputed) ||
               !find_own_participant(submission, ledger, &own);
    if (*has_new)
        return FC_EXIT_OK;

    status = fc_member_fetch_feed(hub->client, &own.id, &hub->feed);
    const struct fc_certificate *stored = &own.certificate->certificate;
    *has_new = is_later_certificate(hub->feed.g, hub->feed.r, stored->g, stored->r) ||
               (hub->feed.is_revoked && !own.revocation);
    return status;
}

/* -- to a hub ---------------------------------------------------------------------------------- */

/* After a recovery that was signed here, a hub needs the new certificate before the next version.
 * Each recovery rests on the one before, so they are sent in order. */
static enum fc_exit upload_recoveries(struct fc_submission *submission, struct fc_hub *hub,
                                      const struct fc_certificate *current)
{
    const struct fc_ledger *ledger = fc_replica_ledger(submission->replica);
    enum fc_exit status = fc_member_fetch_feed(hub->client, &submission->participant, &hub->feed);
    if (status != FC_EXIT_OK || hub->feed.g != current->g)
        return status;
    for (uint64_t r = hub->feed.r + 1; r <= current->r && status == FC_EXIT_OK; r++) {
        for (size_t i = 0; i < fc_ledger_record_count(ledger) && status == FC_EXIT_OK; i++) {
            const struct fc_held *held = fc_ledger_record_at(ledger, i);
            if (held->record.type == FC_RECORD_CERTIFICATE && held->certificate.g == current->g &&
                held->certificate.r == r &&
                fc_hash_eq(&held->certificate.participant, &submission->participant))
                status = fc_member_submit(hub->client, held->record.bytes);
        }
    }
    return status;
}

enum fc_exit fc_hub_records_exchange(struct fc_submission *submission)
{
    enum fc_exit status = FC_EXIT_OK;
    for (uint32_t i = 0; i < submission->hub_count && status == FC_EXIT_OK; i++) {
        bool has_new_records = false;
        status = check_for_new_records(submission, &submission->hubs[i], &has_new_records);
        if (status == FC_EXIT_OK && has_new_records)
            status = download_records(submission, &submission->hubs[i]);
    }
    if (status != FC_EXIT_OK)
        return status;

    struct fc_participant own;
    if (!find_own_participant(submission, fc_replica_ledger(submission->replica), &own)) {
        fc_cli_warn(submission->cli,
                    "no certificate in force names this home's keys. If you have applied, "
                    "repeat this command when the governors have signed");
        return FC_EXIT_REFUSED;
    }
    submission->participant = own.id;
    const struct fc_certificate *current = &own.certificate->certificate;
    /* `r` is 0 unless the certificate is a recovery. */
    for (uint32_t i = 0; current->r != 0 && i < submission->hub_count && status == FC_EXIT_OK; i++)
        status = upload_recoveries(submission, &submission->hubs[i], current);
    return status;
}
