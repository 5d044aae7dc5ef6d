/* `fedcat check-proof`: checks a proof that an entry is, or is not, in a version of a feed.
 *
 * The proof's signatures and its path through the state tree are always checked. That alone is weak
 * evidence, because a revoked key can still sign, and a signer can make up a version that it never
 * published. Options add two checks. --records or --current supplies a ledger, which says whether
 * the keys are still accepted. --witness demands a receipt: another member's signed statement that
 * its node held the version. */
#include <stdlib.h>

#include "node/cmd/catalogue/proof_report.h"
#include "node/control/cli/client.h"
#include "node/control/cli/history_item.h"
#include "node/control/cli/output_files.h"
#include "node/governance/governance.h"
#include "node/governance/records_age.h"
#include "node/state/config/bootfile.h"
#include "store/core/ledger/imposed.h"
#include "store/core/proof/receipt.h"
#include "store/util/os/file.h"

struct input {
    const char *file, *federation, *content, *records, *active;
    const char *witnesses[FC_RECEIPTS_MAX];
    uint32_t witness_count;
    bool current;
};

static const struct fc_option options[] = {
    {"federation", 'f', "ID|FILE",
     "The federation to trust: its id, or a bootstrap or charter file (default: this node's)",
     FC_TEXT(federation)},
    {"records", 'r', "FILE", "Check the keys against these records, from fedcat records",
     FC_TEXT(records)},
    {"current", 0, nullptr, "Check the keys against this node's records", FC_FLAG(current)},
    {"witness", 'w', "WHO",
     "Require a receipt from the member with this id. With --records or --current, you can give "
     "its name instead (may be repeated)",
     FC_TEXTS(witnesses, witness_count)},
    {"active", 0, "KEY",
     "Fail unless the proof shows that this entry is present, active and not taken down",
     FC_TEXT(active)},
    {"content", 'c', "FILE", "Write the proven document to this file", FC_TEXT(content)},
    FC_ARGUMENT(file, "missing argument: the proof file"),
    {0}};

static void check(struct argp_state *state)
{
    const struct input *input = state->input;
    struct fc_hash id;
    if (input->records && input->current)
        argp_error(state, "--records cannot be combined with --current");
    for (uint32_t i = 0; i < input->witness_count && !input->records && !input->current; i++)
        if (fc_cli_hash(input->witnesses[i], &id) != FC_OK)
            argp_error(state,
                       "--witness needs all 64 digits of the member's id, because a forged proof "
                       "can have any name or prefix. To use those, add --records FILE");
}

/* -- whom to trust ----------------------------------------------------------------------------- */

/* Reads the federation's id from the value of --federation: the id itself, or a file that has
 * it. */
static enum fc_exit read_federation(struct fc_cli *cli, const char *given, struct fc_hash *out)
{
    struct fc_bootfile boot = {};
    struct fc_buf bytes = {};
    struct fc_error error = {};
    if (fc_cli_hash(given, out) == FC_OK)
        return FC_EXIT_OK;
    enum fc_err err = fc_file_read(given, FC_BOOTFILE_BYTES_MAX, &bytes);
    if (err == FC_OK)
        err = fc_bootfile_parse(fc_buf_span(&bytes), &boot, &error);
    *out = boot.federation;
    fc_bootfile_finish(&boot);
    fc_buf_finish(&bytes);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s%s%s", given, error.text[0] ? ": " : "", error.text);
    return FC_EXIT_OK;
}

/* Finds the federation to trust: the one given with --federation, or else this node's. It is never
 * taken from a records file, because that may come from whoever made the proof. */
static enum fc_exit find_federation(struct fc_cli *cli, const struct input *input,
                                    struct fc_hash *out)
{
    struct fc_bootfile boot = {};
    if (input->federation)
        return read_federation(cli, input->federation, out);
    const enum fc_err err = fc_bootfile_load(&cli->home, &boot);
    *out = boot.federation;
    fc_bootfile_finish(&boot);
    if (err == FC_OK)
        return FC_EXIT_OK;
    fc_cli_warn(cli,
                "specify the federation to trust with --federation: its id or a bootstrap file");
    return FC_EXIT_USAGE;
}

/* Checks that the ledger belongs to the trusted federation, whose id is the hash of its first
 * charter. */
static enum fc_exit check_same_federation(struct fc_cli *cli, const struct fc_proof_report *report)
{
    const struct fc_held *first = fc_ledger_charter_version(report->ledger, 1);
    if (first && fc_hash_eq(&first->record.hash, &report->federation))
        return FC_EXIT_OK;
    fc_cli_warn(cli, "%s: not the records of the federation %s",
                report->records ? report->records : cli->home.path, fc_hex_of(&report->federation));
    return FC_EXIT_USAGE;
}

/* -- today's governance ------------------------------------------------------------------------ */

/* Whether a certificate in force has imposed keys: keys that the governors gave the participant
 * without its consent. */
static bool ledger_shows_imposed_keys(const struct fc_ledger *ledger,
                                      const struct fc_hash *participant)
{
    const struct fc_held *held;
    for (size_t i = 0; (held = fc_ledger_certificate_at(ledger, participant, i)); i++)
        if (fc_ledger_imposes_now(ledger, held) != FC_IMPOSED_NOTHING)
            return true;
    return false;
}

/* Compares the proof's head with the head of the same version that this node holds, if any. */
static enum fc_err compare_head(struct fc_client *client, const struct fc_proof *proof,
                                enum fc_head_comparison *out)
{
    struct fc_unpack in;
    struct fc_history_item item;
    *out = FC_HEAD_NOT_HELD;

    /* Ask for the one newest head below version + 1. */
    enum fc_err err = fc_client_history(client, &proof->participant, proof->version + 1, 1, &in);
    if (err != FC_OK || fc_unpack_array(&in, 0, 1) == 0)
        return err == FC_E_MISSING ? FC_OK : err;

    err = fc_history_item_read(&in, &item);
    if (err == FC_OK && item.head.version == proof->version)
        *out = fc_hash_eq(&item.record.hash, &proof->head_hash) ? FC_HEAD_SAME : FC_HEAD_DIFFERS;
    return err;
}

/* Loads the node's ledger, and what only the node knows: the heads that it received, and keys that
 * were imposed on the participant in the past. */
static enum fc_exit load_node_governance(struct fc_cli *cli, struct fc_proof_report *report,
                                         struct fc_ledger **ledger)
{
    struct fc_client *client = nullptr;
    struct fc_message_participant member;
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;

    enum fc_exit status = fc_governance_from(cli, client, ledger);
    enum fc_err err = FC_E_MISSING;
    if (status == FC_EXIT_OK)
        err = fc_client_participant(client, &report->proof->participant, &member);
    if (err == FC_OK) {
        report->has_imposed_keys = member.imposed.what != FC_IMPOSED_NOTHING;
        err = compare_head(client, report->proof, &report->own_head);
    }
    if (err != FC_OK && err != FC_E_MISSING)
        status = fc_client_fail(cli, client, err, "cannot read the feed on this node");
    fc_client_close(client);
    return status;
}

static enum fc_exit load_governance(struct fc_cli *cli, const struct input *input,
                                    struct fc_proof_report *report, struct fc_ledger **ledger)
{
    const enum fc_exit status = input->current ? load_node_governance(cli, report, ledger)
                                               : fc_governance_open(cli, input->records, ledger);
    if (status != FC_EXIT_OK)
        return status;

    report->ledger = *ledger;
    report->records = input->records;
    /* The records are dated by their newest checkpoint, because copying changes the file's time. */
    const struct fc_held *newest = input->records ? fc_records_newest_checkpoint(*ledger) : nullptr;
    report->records_ms = newest ? newest->checkpoint.time_ms : 0;
    if (ledger_shows_imposed_keys(*ledger, &report->proof->participant))
        report->has_imposed_keys = true;
    return check_same_federation(cli, report);
}

/* -- the verdict ------------------------------------------------------------------------------- */

static enum fc_exit refuse(const struct fc_cli *cli, const struct input *input, const char *why)
{
    fc_cli_warn(cli, "%s: not proven: %s", input->file, why);
    return FC_EXIT_REFUSED;
}

/* Refuses the proof unless it has a valid receipt from the member `who`. */
static enum fc_exit demand_receipt(struct fc_cli *cli, const struct input *input, const char *who,
                                   struct fc_proof_report *report)
{
    const struct fc_proof *proof = report->proof;
    struct fc_participant member;
    /* If `who` is not a full id, look it up in the ledger. check() has made sure that there is
     * one. */
    if (fc_cli_hash(who, &member.id) != FC_OK) {
        const enum fc_exit status = fc_governance_participant(cli, report->ledger, who, &member);
        if (status != FC_EXIT_OK)
            return status;
    }

    uint32_t i = 0;
    while (i < proof->receipt_count && !fc_hash_eq(&proof->receipts[i].witness, &member.id))
        i++;
    if (i == proof->receipt_count) {
        fc_cli_warn(cli, "%s: not proven: it has no receipt from %s for this version%s",
                    input->file, who,
                    fc_hash_eq(&member.id, &proof->participant)
                        ? ", and a participant cannot be its own witness"
                        : "");
        return FC_EXIT_REFUSED;
    }

    const enum fc_receipt_validity validity =
        fc_receipt_validity(report->ledger, &proof->receipts[i]);
    if (validity != FC_RECEIPT_VALID) {
        fc_cli_warn(cli, "%s: not proven: the receipt from %s does not count: %s", input->file, who,
                    fc_proof_report_receipt_problem(validity));
        return FC_EXIT_REFUSED;
    }
    report->demanded[i] = true;
    return FC_EXIT_OK;
}

static enum fc_exit check_validity_and_witnesses(struct fc_cli *cli, const struct input *input,
                                                 struct fc_proof_report *report)
{
    const enum fc_proof_validity validity =
        report->ledger ? fc_proof_validity(report->ledger, report->proof) : FC_PROOF_VALID;
    /* FC_PROOF_FROZEN_LATER means that the participant was frozen after this version. Its key could
     * still forge such a version, so the proof passes only if this node or a witness has seen the
     * head. The witnesses are checked below. */
    const bool may_be_confirmed = input->witness_count > 0 || report->own_head == FC_HEAD_SAME;
    if (validity != FC_PROOF_VALID && !(validity == FC_PROOF_FROZEN_LATER && may_be_confirmed))
        return refuse(cli, input, fc_proof_report_refusal(validity));
    if (report->own_head == FC_HEAD_DIFFERS)
        return refuse(cli, input,
                      "this node received a different head with the same version, so the key "
                      "signed two histories. Tell the governors, and keep the file");
    const char *inactive =
        input->active ? fc_proof_report_why_inactive(report, input->active) : nullptr;
    if (inactive)
        return refuse(cli, input, inactive);
    enum fc_exit status = FC_EXIT_OK;
    for (uint32_t i = 0; i < input->witness_count && status == FC_EXIT_OK; i++)
        status = demand_receipt(cli, input, input->witnesses[i], report);
    return status;
}

static enum fc_exit check_and_print_proof(struct fc_cli *cli, const struct input *input,
                                          const struct fc_hash *federation, struct fc_span bytes)
{
    struct fc_proof proof;
    struct fc_proof_report report = {.proof = &proof, .federation = *federation};
    struct fc_ledger *ledger = nullptr;
    enum fc_exit status = FC_EXIT_OK;

    enum fc_err err = fc_proof_check(bytes, federation, fc_verifier_plain(), &proof);
    if (err == FC_E_FORMAT)
        return refuse(cli, input, "the file is malformed: it is damaged, or is not a proof");
    if (err != FC_OK) {
        fc_cli_fail(cli, err, "%s: not proven", input->file);
        return FC_EXIT_REFUSED;
    }

    if (input->records || input->current)
        status = load_governance(cli, input, &report, &ledger);
    if (status == FC_EXIT_OK)
        status = check_validity_and_witnesses(cli, input, &report);
    if (status == FC_EXIT_OK)
        status = fc_proof_report_print(cli, &report);
    fc_ledger_destroy(ledger);
    if (status != FC_EXIT_OK || !input->content)
        return status;

    if (!proof.has_content) {
        fc_cli_warn(cli, "%s was not written: the proof has no document", input->content);
        return FC_EXIT_OK;
    }
    err = fc_output_write(cli, nullptr, input->content, proof.content, 0644);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "%s", input->content);
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {};
    struct fc_buf bytes = {};
    struct fc_hash federation;
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status == FC_EXIT_OK)
        status = find_federation(cli, &input, &federation);
    if (status != FC_EXIT_OK)
        return status;
    const enum fc_err err = fc_file_read(input.file, FC_RESPONSE_BYTES_MAX, &bytes);
    if (err == FC_OK)
        status = check_and_print_proof(cli, &input, &federation, fc_buf_span(&bytes));
    else
        status = fc_cli_fail(cli, err, "%s", input.file);
    fc_buf_finish(&bytes);
    return status;
}

const struct fc_command fc_command_check_proof = {
    .name = "check-proof",
    .args = "FILE",
    .summary = "Check a proof file offline (fedcat validate checks documents)",
    .help = "The command needs no node, because the file contains the governors' signatures, the "
            "participant's signature, and the hashes that link that signature to the entry.\n\n"
            "These alone do not show that the entry was published, or that the keys are still "
            "valid. For a tender or a dispute, add --witness to check the publication, and "
            "--records to check the keys. The exit status is 5 if the proof is invalid or fails "
            "either check.\n\n"
            "A proof is also valid if it shows that an entry is absent or withdrawn. A script that "
            "expects an active entry should therefore add --active.",
    .example = "fedcat check-proof compute-1.proof --federation bootstrap.json",
    .options = options,
    .check = check,
    .run = run,
};
