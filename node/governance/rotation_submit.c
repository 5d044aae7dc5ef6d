/* Submits governors' records to this node. A new charter is checked first (see rotation_guard.h),
 * and other records are checked afterwards for having no effect. */

#include "node/control/cli/client.h"
#include "node/governance/ledger_load.h"
#include "node/governance/rotation_guard.h"
#include "node/governance/summary/no_effect.h"

/* Adds a record to the command's own copy of the ledger. A refusal is ignored here, because the
 * node decides when the record is submitted. */
static enum fc_err add_record(struct fc_ledger *ledger, const struct fc_record *record)
{
    struct fc_ledger_change change = {};
    enum fc_err err = fc_ledger_add(ledger, record, &change);
    fc_buf_finish(&change.evidence);
    return err == FC_E_NOMEM ? err : FC_OK;
}

/* Checks each fully signed charter in the file. Each record is added to `ledger` after its check,
 * so that two rival charters in the same file are noticed too. */
static enum fc_exit check_charters(struct fc_cli *cli, const struct fc_record_file *file,
                                   struct fc_ledger *ledger, bool allow_rival)
{
    struct fc_span bytes = fc_buf_span(&file->bytes);
    struct fc_rotation_guard guard = {
        .ledger = ledger, .pending = bytes, .allow_rival = allow_rival};
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < file->count && status == FC_EXIT_OK; i++) {
        struct fc_next_charter draft;
        if (fc_next_charter_read(&file->records[i], bytes, &draft) &&
            fc_next_charter_complete(draft.record, ledger))
            status = fc_rotation_check_submission(cli, &guard, &draft);
        enum fc_err err = add_record(ledger, &file->records[i]);
        /* In a file, a carry list (the decisions that a charter keeps in force) precedes its
         * charter. The ledger accepts it only after that charter, so add it again. */
        if (err == FC_OK && i > 0 && file->records[i - 1].type == FC_RECORD_CARRY)
            err = add_record(ledger, &file->records[i - 1]);
        if (err != FC_OK)
            status = fc_cli_fail(cli, err, "cannot check the next charter");
    }
    return status;
}

/* Warns of submitted records that have no effect, and marks them as FC_SUBMITTED_VOID in `results`,
 * which may be NULL. `ledger` was loaded after the submission. Returns FC_EXIT_REFUSED if one of
 * them is a decision: a certificate, revocation or takedown. */
static enum fc_exit report_ineffective(struct fc_cli *cli, const struct fc_record_file *file,
                                       const struct fc_ledger *ledger, enum fc_submitted *results)
{
    const struct fc_held *charter = fc_ledger_charter(ledger, nullptr);
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < file->count && charter; i++) {
        const struct fc_record *record = &file->records[i];
        char line[FC_RECORD_LINE_BYTES];
        const struct fc_held *held = fc_ledger_find(ledger, &record->hash);
        if (record->type == FC_RECORD_CARRY && !held) {
            fc_cli_warn(cli, "%s is not stored until its charter is: submit both in one file",
                        fc_record_line(record, line));
            if (results)
                results[i] = FC_SUBMITTED_VOID;
        }

        if (!fc_record_is_governed(record->type) || !held)
            continue;
        /* A stored decision is void if it is not valid under the current charter, or if a later
         * decision overrides it. Both fc_no_effect_* functions test for an override; if they find
         * one, they print a warning and return true. So a valid decision that is not overridden
         * passes, and every other decision gets exactly one warning. */
        bool is_valid = fc_ledger_in_force(ledger, &record->hash);
        if (is_valid && !fc_no_effect_stored(cli, ledger, held))
            continue;
        if (!is_valid && !fc_no_effect_pending(cli, ledger, record))
            fc_cli_warn(cli,
                        "%s is stored but has no effect: it was not signed under the charter in "
                        "force; governors can sign it again with fedcat review",
                        fc_record_line(record, line));
        if (results)
            results[i] = FC_SUBMITTED_VOID;
        status = FC_EXIT_REFUSED;
    }
    return status;
}

enum fc_exit fc_rotation_submit(struct fc_cli *cli, struct fc_span records, bool allow_rival,
                                enum fc_submitted *results)
{
    struct fc_record_file file = {};
    struct fc_ledger *ledger = nullptr;
    fc_buf_append(&file.bytes, records.data, records.len);
    enum fc_err err = fc_buf_check(&file.bytes);
    if (err == FC_OK)
        err = fc_record_file_split(&file);
    enum fc_exit status = err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "records");

    /* A file with a charter is checked before it is submitted. Any other is checked afterwards, for
     * decisions that had no effect. Each check first loads the node's ledger. If the node has no
     * charter yet, `ledger` stays NULL and the check is skipped. */
    bool has_charter = err == FC_OK && fc_record_file_last(&file, FC_RECORD_CHARTER);
    if (has_charter)
        status = fc_governance_of_node(cli, true, &ledger);
    if (ledger)
        status = check_charters(cli, &file, ledger, allow_rival);
    if (status == FC_EXIT_OK)
        status = fc_governance_submit(cli, records, results);
    if (status == FC_EXIT_OK && !has_charter)
        status = fc_ledger_load_of_node(cli, true, FC_LEDGER_DECISIONS, &ledger);
    if (status == FC_EXIT_OK && !has_charter && ledger)
        status = report_ineffective(cli, &file, ledger, results);

    fc_ledger_destroy(ledger);
    fc_record_file_finish(&file);
    return status;
}
