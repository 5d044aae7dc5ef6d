#include "node/governance/application.h"

#include "node/governance/governance.h"
#include "node/governance/identity.h"
#include "node/state/config/public_address.h"
#include "node/state/home/applications.h"

enum fc_exit fc_applicant_check(struct fc_cli *cli, const struct fc_applicant *applicant)
{
    enum fc_exit status = fc_governance_text(cli, "--name", applicant->name);
    if (status == FC_EXIT_OK)
        status = fc_governance_country(cli, applicant->country);
    if (status == FC_EXIT_OK)
        status = fc_governance_text(cli, "--url", applicant->url);
    for (uint32_t i = 0; i < applicant->endpoint_count && status == FC_EXIT_OK; i++) {
        if (!fc_public_address_is_valid(fc_span_str(applicant->endpoints[i]))) {
            fc_cli_warn(cli,
                        "invalid endpoint \"%.200s\": expected tcp://HOST:PORT with a host that "
                        "other nodes can dial; omit it for outgoing connections only",
                        applicant->endpoints[i]);
            status = FC_EXIT_USAGE;
        }
    }
    return status;
}

/* Sets the participant's id and incarnation in `wanted`, the certificate that is applied for. The
 * id is the first of these that is available:
 * 1. `applicant->renewed`;
 * 2. the id of the member in the ledger that has the same recovery key;
 * 3. for a new participant, the hash of its two keys.
 * A member's id cannot simply be recomputed, because it comes from the member's first feed key,
 * which a recovery may have replaced. */
static void set_participant_id(const struct fc_applicant *applicant, struct fc_certificate *wanted)
{
    const struct fc_ledger *ledger = applicant->renewed ? nullptr : applicant->ledger;
    struct fc_hash id_of_keys = fc_participant_id(&wanted->feed_key, &wanted->recovery_key);
    wanted->participant = applicant->renewed ? *applicant->renewed : id_of_keys;
    wanted->incarnation = 1;

    for (size_t i = 0; ledger && i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant known;
        fc_ledger_participant_at(ledger, i, &known);
        const struct fc_certificate *current = &known.certificate->certificate;
        if (fc_hash_eq(&current->federation, &wanted->federation) &&
            fc_key_eq(&current->recovery_key, &wanted->recovery_key)) {
            wanted->participant = known.id;
            wanted->incarnation = current->incarnation;
        }
    }

    /* A participant whose keys have changed is past its first incarnation. */
    if (!fc_hash_eq(&wanted->participant, &id_of_keys) && wanted->incarnation == 1)
        wanted->incarnation = 2;
}

/* Refuses an application that would turn a member's key or node into a second participant. */
static enum fc_exit check_unique(struct fc_cli *cli, const struct fc_ledger *ledger,
                                 const struct fc_certificate *wanted)
{
    struct fc_participant owner;
    const char *what = nullptr, *remedy = nullptr;
    if (fc_identity_by_keys(ledger, &wanted->feed_key, &wanted->recovery_key, &owner) &&
        !fc_hash_eq(&owner.id, &wanted->participant)) {
        what = "feed key";
        remedy = "to renew, specify its recovery key with --recovery FILE";
    } else if (fc_identity_by_node(ledger, nullptr, &wanted->node_key, &owner) &&
               !fc_hash_eq(&owner.id, &wanted->participant)) {
        what = "node";
        remedy = "renew on the node that has its feed key; for a hosted participant, use fedcat "
                 "apply --node-key none";
    }

    /* A conflict does not count if the other participant is revoked or belongs to another
     * federation. */
    if (!what || owner.revocation)
        return FC_EXIT_OK;
    const struct fc_certificate *held = &owner.certificate->certificate;
    if (!fc_hash_eq(&held->federation, &wanted->federation))
        return FC_EXIT_OK;
    fc_cli_warn(cli,
                "this %s belongs to the member \"%.*s\", and the application would create a second "
                "participant: %s",
                what, (int)held->name.len, (const char *)held->name.data, remedy);
    return FC_EXIT_REFUSED;
}

/* Explains what to do if `name` refers to a recovery key in keys/ that does not exist. A path or an
 * invalid name passes, and is checked when the key is opened. */
static enum fc_exit check_recovery_key(struct fc_cli *cli, const char *name)
{
    if (fc_governance_is_file(name) || !fc_home_name_fits(name) ||
        fc_identity_has_key(&cli->home, "recovery", name))
        return FC_EXIT_OK;
    fc_cli_warn(cli,
                "keys/recovery-%s.key is not on this machine: specify the recovery key with "
                "--recovery FILE. A renewal needs no application from 30 days before expiry: "
                "governors find it in fedcat review",
                name);
    return FC_EXIT_MISSING;
}

enum fc_exit fc_application_make(struct fc_cli *cli, const struct fc_applicant *applicant,
                                 struct fc_buf *record, struct fc_hash *participant)
{
    struct fc_application application = {};
    struct fc_certificate *wanted = &application.wanted;
    struct fc_keyfile feed = {}, recovery = {};
    enum fc_exit status = fc_governance_key(cli, "feed", applicant->feed, &feed);
    if (status == FC_EXIT_OK)
        status = check_recovery_key(cli, applicant->recovery);
    if (status == FC_EXIT_OK)
        status = fc_governance_key(cli, "recovery", applicant->recovery, &recovery);
    if (status == FC_EXIT_OK) {
        wanted->federation = applicant->federation;
        wanted->node_key = applicant->node_key;
        wanted->name = fc_span_str(applicant->name);
        wanted->country = fc_span_str(applicant->country);
        wanted->url = fc_span_str(applicant->url);
        wanted->feed_key = feed.public_key;
        wanted->recovery_key = recovery.public_key;
        wanted->endpoint_count = applicant->endpoint_count;
        for (uint32_t i = 0; i < applicant->endpoint_count; i++)
            wanted->endpoints[i] = fc_span_str(applicant->endpoints[i]);
        set_participant_id(applicant, wanted);
        status = check_unique(cli, applicant->ledger, wanted);
    }
    if (status == FC_EXIT_OK) {
        enum fc_err err = fc_applications_sign(&application, &feed.sign, &recovery.sign, record);
        if (err != FC_OK)
            status = fc_cli_fail(cli, err, "cannot create the application");
    }
    *participant = wanted->participant;
    fc_keyfile_wipe(&feed);
    fc_keyfile_wipe(&recovery);
    return status;
}
