
#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/control/cli/confirmation.h"
#include "node/control/render/record_text.h"
#include "node/governance/admission.h"
#include "node/governance/governance.h"
#include "node/os/clock.h"
#include "node/state/pending/work.h"
#include "store/core/ledger/decisions/numbers.h"

/* `revoke`: ends or freezes a participant's feed, at the last version that is to count. */
struct input {
    struct fc_governance_input common;
    const char *participant, *reason, *last;
    bool freeze, remove, lift;
};

static const struct fc_option options[] = {
    {"freeze", 0, NULL, "Keep the entries up to the last valid version (default)", FC_FLAG(freeze)},
    {"remove", 0, NULL, "Drop all of the feed's entries everywhere", FC_FLAG(remove)},
    {"lift", 0, NULL, "End the participant's freeze: admit it again with its current keys",
     FC_FLAG(lift)},
    {"reason", 0, "TEXT", "Reason for the revocation, visible to everyone", FC_TEXT(reason)},
    {"last-valid", 0, "VERSION",
     "With --freeze: the last valid version as fedcat history shows it, such as 1.42 (default: the "
     "latest on this node, which must be in sync)",
     FC_TEXT(last)},
    FC_GOVERNANCE_OPTIONS,
    FC_ARGUMENT(participant, "missing argument: a participant's id, id prefix or name"),
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    if (input->freeze && input->remove)
        argp_error(state, "--freeze and --remove are mutually exclusive");
    if (input->lift && (input->freeze || input->remove || input->reason || input->last))
        argp_error(state, "--lift cannot be combined with --freeze, --remove, --reason or "
                          "--last-valid");
}

/* The head of that version, as the node remembers it; zero: it does not. */
static enum fc_err head_of(struct fc_client *client, const struct fc_hash *participant,
                           fc_version version, struct fc_hash *out)
{
    struct fc_unpack in;
    struct fc_record record;
    struct fc_head head;
    enum fc_err err = fc_client_history(client, participant, version + 1, 1, &in);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    if (fc_unpack_array(&in, 0, 1) == 0)
        return in.err;
    fc_unpack_array(&in, 2, 2);
    struct fc_span bytes = fc_unpack_bin(&in, FC_RECORD_BYTES_MAX);
    err = in.err == FC_OK ? fc_record_parse(bytes, &record) : in.err;
    if (err == FC_OK)
        err = fc_head_parse(&record, &head);
    if (err == FC_OK && head.version == version)
        *out = record.hash;
    return err;
}

/* What nobody has signed yet would leave the feed open up to there. */
static enum fc_exit refuse_unheld(struct fc_cli *cli, const char *wanted, fc_version newest)
{
    char version[FC_VERSION_TEXT_BYTES];
    if (newest == 0)
        fc_cli_warn(cli, "--last-valid %s: this node has no version of that feed", wanted);
    else
        fc_cli_warn(cli,
                    "--last-valid %s: the newest version on this node is %s; specify that or an "
                    "older one (see fedcat history), or omit --last-valid",
                    wanted, fc_version_text(newest, version));
    return FC_EXIT_USAGE;
}

/* A node that has not caught up would hide all versions that it lacks. */
static enum fc_exit require_sync(struct fc_cli *cli, struct fc_client *client)
{
    const enum fc_err err = fc_confirm_sync(cli, client);
    if (err != FC_E_AGAIN)
        return err == FC_OK ? FC_EXIT_OK : cli->status;
    fc_cli_warn(cli, "this node is not in sync with a peer, so the freeze could hide valid versions. "
                     "Let it catch up, or name the last valid version with --last-valid (see "
                     "fedcat history)");
    return FC_EXIT_PARTLY;
}

/* Nodes that hold something else go over to the head that is named, so it is if it is known. */
static enum fc_exit last_valid(struct fc_cli *cli, const struct input *input,
                               const struct fc_hash *participant, struct fc_revocation *revocation)
{
    struct fc_client *client = NULL;
    struct fc_message_participant held;
    if (input->last && fc_governance_version(input->last, &revocation->last_valid) != FC_OK) {
        fc_cli_warn(cli, "invalid version \"%s\": expected INCARNATION.NUMBER, such as 1.42",
                    input->last);
        return FC_EXIT_USAGE;
    }
    if (input->common.records && input->last)
        return FC_EXIT_OK;
    if (input->common.records) {
        fc_cli_warn(cli, "--last-valid is required with --records, because no node is consulted");
        return FC_EXIT_USAGE;
    }
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    enum fc_exit status = input->last ? FC_EXIT_OK : require_sync(cli, client);
    if (status != FC_EXIT_OK) {
        fc_client_close(client);
        return status;
    }
    enum fc_err err = fc_client_participant(client, participant, &held);
    fc_version newest = err == FC_OK ? held.feed.version : 0;
    if (err == FC_OK && input->last && revocation->last_valid > newest) {
        status = refuse_unheld(cli, input->last, newest);
    } else if (err == FC_OK && input->last) {
        err = head_of(client, participant, revocation->last_valid, &revocation->last_head);
    } else if (err == FC_OK) {
        revocation->last_valid = newest;
        revocation->last_head = held.feed.head_hash;
    }
    if (err != FC_OK)
        status = fc_client_fail(cli, client, err, input->participant);
    fc_client_close(client);
    return status;
}

/* Makes the removal cover a renewal that governors have begun to sign, which would lift it. */
static enum fc_err outrank_pending(const struct fc_cli *cli, const struct fc_ledger *ledger,
                                   struct fc_revocation *removal)
{
    const uint64_t next = removal->g + 1;
    struct fc_work work;
    enum fc_err err = fc_work_collect(&cli->home, ledger, fc_clock_wall_ms(), &work);
    for (size_t i = 0; i < work.count; i++) {
        const struct fc_record *record = &work.items[i].record;
        struct fc_certificate pending;
        if (record->type == FC_RECORD_CERTIFICATE &&
            fc_certificate_parse(record, &pending) == FC_OK && pending.g == next &&
            fc_hash_eq(&pending.participant, &removal->participant))
            removal->g = next;
    }
    if (removal->g == next)
        fc_cli_note(cli, "the removal also cancels the participant's partly signed certificate");
    fc_pending_work_finish(&work);
    return err;
}

/* After a removal or conflicting recoveries, only the owner can say which feed key is good. */
static enum fc_exit lift_freeze(struct fc_cli *cli, const struct input *input,
                                const struct fc_ledger *ledger,
                                const struct fc_participant *participant)
{
    static const struct fc_admission terms = FC_ADMISSION_DEFAULT;
    const struct fc_held *revocation = participant->revocation;
    struct fc_buf certificate = {0};
    const char *obstacle = NULL;
    if (participant->recovery_frozen)
        obstacle = "has two conflicting key recoveries: it must apply again";
    else if (!revocation)
        obstacle = "is not frozen";
    else if (revocation->revocation.mode == FC_REVOKE_REMOVE)
        obstacle = "was removed, not frozen: it must apply again";
    if (obstacle) {
        fc_cli_warn(cli, "participant %.16s%s %s", fc_hex_of(&participant->id),
                    fc_name_suffix(participant->certificate->certificate.name).text, obstacle);
        return FC_EXIT_REFUSED;
    }
    enum fc_exit status = fc_admission_renewal(cli, participant, ledger, &terms, &certificate);
    if (status == FC_EXIT_OK)
        status = fc_governance_issue_all(cli, &input->common, ledger, fc_buf_span(&certificate),
                                         "certificate.fcr");
    fc_buf_finish(&certificate);
    return status;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    struct fc_ledger *ledger = NULL;
    struct fc_participant participant;
    struct fc_buf body = {0};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status == FC_EXIT_OK)
        status = fc_governance_open(cli, input.common.records, &ledger);
    if (status == FC_EXIT_OK)
        status = fc_governance_participant(cli, ledger, input.participant, &participant);
    const struct fc_held *charter = NULL;
    if (status == FC_EXIT_OK)
        charter = fc_governance_charter(cli, ledger, &status);
    if (status == FC_EXIT_OK && input.lift) {
        status = lift_freeze(cli, &input, ledger, &participant);
    } else if (status == FC_EXIT_OK) {
        struct fc_revocation revocation = {
            .federation = participant.certificate->certificate.federation,
            .charter = charter->record.hash,
            .participant = participant.id,
            .g = fc_ledger_last_g(ledger, &participant.id),
            .mode = input.remove ? FC_REVOKE_REMOVE : FC_REVOKE_FREEZE,
            .reason = fc_span_str(input.reason ? input.reason : "")};
        enum fc_err err = FC_OK;
        if (input.remove && !input.common.records)
            err = outrank_pending(cli, ledger, &revocation);
        if (!input.remove)
            status = last_valid(cli, &input, &participant.id, &revocation);
        if (status == FC_EXIT_OK && err == FC_OK)
            err = fc_revocation_body(&revocation, &body);
        if (err != FC_OK)
            status = fc_cli_fail(cli, err, "cannot create the revocation");
        if (status == FC_EXIT_OK)
            status = fc_governance_issue(cli, &input.common, ledger, FC_RECORD_REVOCATION,
                                         fc_buf_span(&body), fc_span(NULL, 0), "revocation.fcr");
    }
    fc_buf_finish(&body);
    fc_ledger_destroy(ledger);
    return status;
}

const struct fc_command fc_command_revoke = {
    .name = "revoke",
    .args = "PARTICIPANT",
    .summary = "Propose to freeze or remove a participant, or to end a freeze",
    .help = "Freezing a participant keeps its entries up to the last valid version, and hides "
            "later versions. Removing a participant drops all its entries.\n\n"
            "Admitting the participant again lifts the revocation. --lift ends a freeze in that "
            "way, without a new application. If the feed key was stolen, its owner must replace "
            "the key first.",
    .example = "fedcat revoke \"Nimbus Cloud SAS\" --freeze --reason \"key stolen\" "
               "--last-valid 1.42 --key alice -o revocation.fcr",
    .options = options,
    .check = check,
    .run = run,
};
