#include "node/governance/admission.h"

#include <stdlib.h>

#include "node/governance/governance.h"
#include "node/os/clock.h"
#include "node/state/config/public_address.h"
#include "node/state/home/certificate_expiry.h"
#include "node/state/pending/receipt.h"
#include "store/core/ledger/decisions/feed_restart.h"
#include "store/core/ledger/decisions/numbers.h"
#include "store/core/ledger/imposed.h"

static constexpr uint64_t day_ms = 24ULL * 3600 * 1000;

static uint64_t value_or_default(uint64_t given, uint64_t fallback)
{
    return given != FC_ADMISSION_AS_BEFORE ? given : fallback;
}

static void set_quotas(struct fc_certificate *certificate, const struct fc_admission *terms,
                       const struct fc_charter *charter, const struct fc_certificate *before)
{
    certificate->quota_entries =
        value_or_default(terms->entries, before ? before->quota_entries : charter->quota_entries);
    certificate->quota_bytes =
        value_or_default(terms->bytes, before ? before->quota_bytes : charter->quota_bytes);
    certificate->quota_ops =
        (uint32_t)value_or_default(terms->ops, before ? before->quota_ops : charter->quota_ops);
    certificate->quota_nodes = (uint32_t)value_or_default(
        terms->nodes, before ? before->quota_nodes : charter->quota_nodes);
}

/* Sets the fields that all new certificates under this charter share. `g` numbers the governors'
 * certificates for a participant, and `r` counts the key recoveries since. */
static void apply_charter(struct fc_certificate *certificate, const struct fc_hash *hash,
                          const struct fc_charter *charter, const struct fc_admission *terms)
{
    certificate->g = 1;
    certificate->r = 0;
    certificate->charter = *hash;
    certificate->heartbeat_ms = charter->heartbeat_ms;
    certificate->not_before_ms = fc_clock_wall_ms();
    certificate->not_after_ms = certificate->not_before_ms + terms->days * day_ms;
}

/* Returns the number for a new incarnation of the participant's feed. */
static uint16_t next_incarnation(const struct fc_ledger *ledger, const struct fc_hash *participant)
{
    return (uint16_t)(fc_ledger_last_incarnation(ledger, participant, FC_SKIPPED_INCARNATIONS_MAX) +
                      1);
}

/* Sets the certificate's number, validity and quotas. For an existing member, also sets the key,
 * incarnation and floor with which the feed continues. The floor is the sequence number after which
 * an incarnation starts. */
static void apply_terms(struct fc_certificate *certificate, const struct fc_ledger *ledger,
                        const struct fc_held *charter, const struct fc_admission *terms)
{
    struct fc_participant before;
    apply_charter(certificate, &charter->record.hash, &charter->charter, terms);
    certificate->g = fc_ledger_last_g(ledger, &certificate->participant) + 1;
    if (fc_ledger_participant(ledger, &certificate->participant, &before) != FC_OK ||
        !before.certificate) {
        set_quotas(certificate, terms, &charter->charter, nullptr);
        return;
    }

    const struct fc_certificate *current = &before.certificate->certificate;
    set_quotas(certificate, terms, &charter->charter, current);
    certificate->floor = current->floor;
    if (before.recovery_frozen) {
        /* Two recoveries conflict: open a new incarnation with the applicant's feed key. */
        certificate->incarnation = next_incarnation(ledger, &before.id);
        return;
    }

    /* A renewal continues the feed. After a removal, which erased the feed, it needs a new
     * incarnation, because the key has already signed the first versions of the old one. */
    bool removed = before.revocation && before.revocation->revocation.mode == FC_REVOKE_REMOVE;
    certificate->feed_key = current->feed_key;
    certificate->incarnation =
        removed ? next_incarnation(ledger, &before.id) : current->incarnation;
}

static bool knows_feed_key(const struct fc_ledger *ledger, const struct fc_certificate *wanted)
{
    const struct fc_held *held;
    for (size_t i = 0; (held = fc_ledger_certificate_at(ledger, &wanted->participant, i)); i++)
        if (fc_key_eq(&held->certificate.feed_key, &wanted->feed_key))
            return true;
    return false;
}

/* Checks that the applicant owns the participant id that it asks for, and prints why not. A known
 * participant must present the recovery key that is in its certificate. */
static enum fc_exit check_owner(struct fc_cli *cli, const char *from,
                                const struct fc_ledger *ledger, const struct fc_certificate *wanted)
{
    /* A new participant's id is the hash of its keys. An application with any other id is a
     * renewal. */
    struct fc_hash id_of_keys = fc_participant_id(&wanted->feed_key, &wanted->recovery_key);
    struct fc_participant before;
    bool known = fc_ledger_participant(ledger, &wanted->participant, &before) == FC_OK;
    if (!known && !fc_hash_eq(&id_of_keys, &wanted->participant)) {
        fc_cli_warn(cli, "%s: cannot renew a participant that this node does not know", from);
        return FC_EXIT_REFUSED;
    }
    if (known && !fc_key_eq(&before.certificate->certificate.recovery_key, &wanted->recovery_key)) {
        fc_cli_warn(cli, "%s: refused: its recovery key does not match the participant's", from);
        return FC_EXIT_REFUSED;
    }
    /* A renewal keeps the current feed key, whichever the application names (apply_terms). An
     * earlier key is usual there, but an unknown one suggests a recovery that has not arrived. */
    const bool is_first_key = fc_hash_eq(&id_of_keys, &wanted->participant);
    if (known && !before.recovery_frozen && !is_first_key && !knows_feed_key(ledger, wanted))
        fc_cli_warn(cli,
                    "%s: names a feed key that is not known here, and a renewal keeps the current "
                    "one. If the participant has just replaced its key, this certificate will have "
                    "no effect: wait until the node is in sync, and sign then",
                    from);
    return FC_EXIT_OK;
}

static enum fc_exit write_certificate(struct fc_cli *cli, const struct fc_certificate *certificate,
                                      struct fc_buf *out)
{
    struct fc_buf body = {};
    enum fc_err err = fc_certificate_body(certificate, &body);
    if (err == FC_OK)
        err = fc_record_write(FC_RECORD_CERTIFICATE, fc_buf_span(&body), nullptr, 0, out);
    fc_buf_finish(&body);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "cannot create the certificate");
}

/* A signed application or certificate may contain any text as an address, such as "none". */
static void drop_bad_endpoints(struct fc_cli *cli, struct fc_certificate *certificate)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < certificate->endpoint_count; i++) {
        struct fc_span endpoint = certificate->endpoints[i];
        if (fc_public_address_is_valid(endpoint))
            certificate->endpoints[kept++] = endpoint;
        else
            fc_cli_warn(cli, "%.*s: %.*s cannot be dialled and is left out of the certificate",
                        (int)certificate->name.len, (const char *)certificate->name.data,
                        (int)endpoint.len, (const char *)endpoint.data);
    }
    certificate->endpoint_count = kept;
}

/* Moves the start of the certificate's validity from now to `start_ms`. Governors who sign on
 * different nodes at different times must produce identical certificates, and `start_ms` is a time
 * that they all know.
 *
 * The start is left alone if the number of days is not the default, or if `start_ms` is more than a
 * day ahead or more than 60 days ago. */
static void use_common_start(struct fc_certificate *certificate, const struct fc_admission *terms,
                             uint64_t start_ms)
{
    const uint64_t now_ms = certificate->not_before_ms; /* as set by apply_charter() */
    if (terms->days != FC_ADMISSION_DAYS || !fc_certificate_start_is_plausible(start_ms, now_ms))
        return;
    certificate->not_before_ms = start_ms;
    certificate->not_after_ms = start_ms + terms->days * day_ms;
}

/* Returns the start time that all governors use for a renewal. Normally that is when the renewal
 * became due, 30 days before the current certificate expires. If that is too long ago for
 * use_common_start(), it is the start of today (UTC), so that the certificate does not change
 * between being shown and being signed. */
static uint64_t renewal_start(const struct fc_certificate *current)
{
    const uint64_t notice_ms = FC_EXPIRY_SOON_DAYS * day_ms;
    const uint64_t now_ms = fc_clock_wall_ms();
    /* A certificate of 30 days or less is due for renewal from just after its start. */
    uint64_t offered_ms = current->not_before_ms + 1;
    if (current->not_after_ms - current->not_before_ms > notice_ms)
        offered_ms = current->not_after_ms - notice_ms;
    if (offered_ms + 2 * notice_ms < now_ms)
        return now_ms - now_ms % day_ms;
    return offered_ms;
}

static enum fc_exit build_certificate(struct fc_cli *cli, struct fc_certificate *certificate,
                                      uint64_t start_ms, const struct fc_ledger *ledger,
                                      const struct fc_admission *terms, struct fc_buf *out)
{
    enum fc_exit status = FC_EXIT_OK;
    const struct fc_held *charter = fc_governance_charter(cli, ledger, &status);
    if (!charter)
        return status;
    apply_terms(certificate, ledger, charter, terms);
    use_common_start(certificate, terms, start_ms);
    drop_bad_endpoints(cli, certificate);
    if (terms->restart_after &&
        fc_certificate_restart(ledger, terms->restart_after, certificate) != FC_OK) {
        fc_cli_warn(cli, "--restart-after cannot be the last version that this feed signed: use "
                         "the version that fedcat status shows on the feed's own node");
        return FC_EXIT_USAGE;
    }
    return write_certificate(cli, certificate, out);
}

enum fc_exit fc_admission_certificate(struct fc_cli *cli, const char *from,
                                      const struct fc_record *application,
                                      const struct fc_ledger *ledger,
                                      const struct fc_admission *terms, struct fc_buf *out)
{
    struct fc_application *request = calloc(1, sizeof *request);
    if (!request)
        return fc_cli_fail(cli, FC_E_NOMEM, "%s", from);

    /* `request->wanted` is the certificate that the applicant asks for. It is completed in
     * place. */
    enum fc_err err = fc_application_parse(application, request);
    if (err == FC_OK && (!fc_record_signed_by(application, &request->wanted.feed_key) ||
                         !fc_record_signed_by(application, &request->wanted.recovery_key)))
        err = FC_E_SIGNATURE;
    /* The federation's id is the hash of its first charter. */
    const struct fc_held *first = fc_ledger_charter_version(ledger, 1);
    if (err == FC_OK && first && !fc_hash_eq(&request->wanted.federation, &first->record.hash))
        err = FC_E_FEDERATION;

    /* fc_governance_unread() prints why the application was refused. */
    enum fc_exit status = err == FC_OK ? FC_EXIT_OK : fc_governance_unread(cli, err, from);
    if (status == FC_EXIT_OK)
        status = check_owner(cli, from, ledger, &request->wanted);
    if (status == FC_EXIT_OK)
        status = build_certificate(cli, &request->wanted,
                                   fc_receipt_valid_from(&cli->home, ledger, application), ledger,
                                   terms, out);
    free(request);
    return status;
}

enum fc_exit fc_admission_renewal(struct fc_cli *cli, const struct fc_participant *participant,
                                  const struct fc_ledger *ledger, const struct fc_admission *terms,
                                  struct fc_buf *out)
{
    struct fc_certificate certificate = participant->certificate->certificate;
    return build_certificate(cli, &certificate,
                             renewal_start(&participant->certificate->certificate), ledger, terms,
                             out);
}

enum fc_exit fc_admission_first(struct fc_cli *cli, const struct fc_record *application,
                                const struct fc_record *charter, struct fc_buf *out)
{
    static const struct fc_admission terms = FC_ADMISSION_DEFAULT;
    struct fc_application *request = calloc(1, sizeof *request);
    struct fc_charter *parsed_charter = calloc(1, sizeof *parsed_charter);
    enum fc_err err = FC_E_NOMEM;
    if (request && parsed_charter)
        err = fc_application_parse(application, request);
    if (err == FC_OK)
        err = fc_charter_parse(charter, parsed_charter);
    enum fc_exit status;
    if (err != FC_OK) {
        status = fc_cli_fail(cli, err, "cannot create the certificate");
    } else {
        apply_charter(&request->wanted, &charter->hash, parsed_charter, &terms);
        set_quotas(&request->wanted, &terms, parsed_charter, nullptr);
        status = write_certificate(cli, &request->wanted, out);
    }
    free(request);
    free(parsed_charter);
    return status;
}

void fc_admission_read_version(const struct fc_option *option, const char *arg,
                               struct argp_state *state)
{
    /* `option->place` is the offset of the fc_version within the command's input struct. */
    if (fc_governance_version(arg, (void *)((char *)state->input + option->place)) != FC_OK)
        argp_error(state, "invalid --%s %s: expected a version such as 1.57", option->name, arg);
}
