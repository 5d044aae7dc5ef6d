/* Files that gather signatures: who signed, how many are still missing, what to do next. */
#include <stdlib.h>

#include "node/control/cli/output_files.h"
#include "node/governance/entry_preview.h"
#include "node/governance/governance.h"
#include "node/governance/records_age.h"
#include "node/governance/rotation_guard.h"
#include "node/governance/signature_tally.h"
#include "node/governance/signed_decisions.h"
#include "node/governance/signing.h"
#include "node/governance/summary/duplicates.h"
#include "node/governance/summary/no_effect.h"
#include "node/governance/summary/record_summary.h"
#include "store/core/ledger/decisions/lapse.h"
#include "store/core/ledger/decisions/numbers.h"
#include "store/util/os/file.h"

/* A file on its way, and which of its records are signed now. */
struct batch {
    struct fc_record_file file;
    bool *chosen;
    size_t chosen_count;
    size_t last; /* of the chosen */
};

static void batch_finish(struct batch *batch)
{
    fc_record_file_finish(&batch->file);
    free(batch->chosen);
}

static void choose(struct batch *batch, size_t index)
{
    if (!batch->chosen[index]) {
        batch->chosen[index] = true;
        batch->chosen_count++;
        batch->last = index > batch->last ? index : batch->last;
    }
}

static bool is_signable(const struct fc_record *record, enum fc_record_type type)
{
    if (type != 0)
        return record->type == type;
    return record->type == FC_RECORD_CHARTER || fc_record_is_governed(record->type);
}

/* -- what is said of it ------------------------------------------------------------------------ */

/* Says what signing will do. The fields of a single record from someone else's file are listed
 * too. Of a new takedown only the last record is shown, because the others are for its parts. */
static void show_chosen(const struct fc_cli *cli, const struct batch *batch,
                        const struct fc_ledger *ledger, bool is_new)
{
    for (size_t i = 0; i < batch->file.count && !cli->json && !cli->quiet; i++) {
        const struct fc_record *record = &batch->file.records[i];
        if (!batch->chosen[i] || (is_new && record->type == FC_RECORD_TAKEDOWN && i != batch->last))
            continue;
        if (!is_new && batch->chosen_count == 1)
            fc_record_print(record, ledger, stderr);
        fc_summary_print(record, ledger, stderr);
        fc_entry_preview_record(cli, record, stderr);
    }
}

static void tally_json(struct fc_json *json, const struct fc_signature_tally *tally)
{
    fc_json_uint(json, "signatures", tally->have);
    if (tally->known)
        fc_json_uint(json, "needed", tally->need);
    else
        fc_json_null(json, "needed");
    if (tally->before_known) {
        fc_json_uint(json, "signatures_before", tally->have_before);
        fc_json_uint(json, "needed_before", tally->need_before);
    }
}

/* The last one's fields stand outside, as they did when there was only that. */
static enum fc_exit report_json(struct fc_cli *cli, const char *path, const struct batch *batch,
                                const struct fc_signature_tally *tallies, bool ready,
                                bool submitted)
{
    const struct fc_record *last = &batch->file.records[batch->last];
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_text(json, "file", path);
    fc_json_text(json, "type", fc_record_type_name(last->type));
    fc_json_hash(json, "hash", &last->hash);
    tally_json(json, &tallies[batch->last]);
    fc_json_bool(json, "complete", ready);
    fc_json_bool(json, "submitted", submitted);
    fc_json_array(json, "records");
    for (size_t i = 0; i < batch->file.count; i++) {
        if (!batch->chosen[i])
            continue;
        fc_json_object(json, NULL);
        fc_json_text(json, "type", fc_record_type_name(batch->file.records[i].type));
        fc_json_hash(json, "hash", &batch->file.records[i].hash);
        tally_json(json, &tallies[i]);
        fc_json_bool(json, "complete", fc_tally_complete(&tallies[i]));
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

static void put_counts(const struct fc_signature_tally *tally)
{
    printf("%u", tally->have);
    if (tally->known)
        printf(" of %u", tally->need);
    if (tally->before_known)
        printf(", and %u of %u previous governors", tally->have_before, tally->need_before);
}

static void report_records(const struct batch *batch, const struct fc_signature_tally *tallies)
{
    char line[FC_RECORD_LINE_BYTES];
    const struct fc_record *last = &batch->file.records[batch->last];
    if (batch->chosen_count == 1) {
        printf("%s\n  hash          %s\n  signatures    ", fc_record_line(last, line),
               fc_hex_of(&last->hash));
        put_counts(&tallies[batch->last]);
        putchar('\n');
        return;
    }
    for (size_t i = 0; i < batch->file.count; i++) {
        if (batch->chosen[i]) {
            printf("%s\n  signatures    ", fc_record_line(&batch->file.records[i], line));
            put_counts(&tallies[i]);
            putchar('\n');
        }
    }
}

/* What to do with the file now. */
static void report_next(const char *path, const struct batch *batch,
                        const struct fc_signature_tally *tallies, bool ready)
{
    size_t at = batch->last;
    bool charters = true, founding = false, unknown = false;
    for (size_t i = 0; i < batch->file.count; i++) {
        const struct fc_signature_tally *tally = &tallies[i];
        if (!batch->chosen[i])
            continue;
        bool charter = batch->file.records[i].type == FC_RECORD_CHARTER;
        charters = charters && charter;
        founding = founding || (charter && !tally->after);
        at = fc_tally_missing(tally) > fc_tally_missing(&tallies[at]) ? i : at;
        unknown = unknown || !tally->known || (tally->after && !tally->before_known);
    }
    uint32_t more = fc_tally_missing(&tallies[at]);
    if (ready && founding && charters)
        printf("  complete      nodes can join with it: fedcat join %s\n", path);
    else if (ready && founding)
        printf("  complete      return it to the founder, who runs: fedcat setup %s\n", path);
    else if (ready)
        printf("  complete      submit it on any node: fedcat review %s\n", path);
    else if (unknown && more == 0)
        printf(
            "  next          more may be needed (check with --records CHARTER): fedcat review %s "
            "--key KEY\n",
            path);
    else
        printf("  next          %u more: fedcat review %s --key KEY\n", more, path);
}

static enum fc_exit tell(struct fc_cli *cli, const struct fc_governance_input *input,
                         const char *path, const struct batch *batch,
                         const struct fc_signature_tally *tallies)
{
    bool ready = true;
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < batch->file.count; i++)
        ready = ready && (!batch->chosen[i] || fc_tally_complete(&tallies[i]));
    bool submitted = input->submit && ready;
    if (submitted)
        status = fc_rotation_submit(cli, fc_buf_span(&batch->file.bytes), input->allow_rival, NULL);
    if (status != FC_EXIT_OK)
        return status;
    if (cli->json) {
        status = report_json(cli, path, batch, tallies, ready, submitted);
    } else {
        report_records(batch, tallies);
        if (submitted)
            printf("  submitted     yes, this node will broadcast it\n");
        else
            report_next(path, batch, tallies, ready);
    }
    if (status == FC_EXIT_OK && input->submit && !ready) {
        fc_cli_warn(cli, "%s was written but not submitted: signatures are missing", path);
        status = FC_EXIT_REFUSED;
    }
    return status;
}

/* -- signing ----------------------------------------------------------------------------------- */

/* Rewrites the file with the chosen charters signed, or with the other chosen records. */
static enum fc_exit sign(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                         const struct fc_signing *signing, bool charters, struct batch *batch)
{
    struct fc_record_file signed_file = {0};
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < batch->file.count && status == FC_EXIT_OK; i++) {
        const struct fc_record *record = &batch->file.records[i];
        if (batch->chosen[i] && (record->type == FC_RECORD_CHARTER) == charters)
            status = fc_rotation_sign(cli, guard, signing, record, fc_buf_span(&batch->file.bytes),
                                      &signed_file.bytes);
        else
            fc_buf_append(&signed_file.bytes, record->bytes.data, record->bytes.len);
    }
    if (status == FC_EXIT_OK) {
        enum fc_err err = fc_buf_check(&signed_file.bytes);
        if (err == FC_OK)
            err = fc_record_file_split(&signed_file);
        if (err != FC_OK)
            status = fc_cli_fail(cli, err, "signing");
    }
    if (status != FC_EXIT_OK) {
        fc_record_file_finish(&signed_file);
        return status;
    }
    fc_record_file_finish(&batch->file);
    batch->file = signed_file;
    return FC_EXIT_OK;
}

/* Charters come last, because the decisions that are completed with them must be carried over. */
static enum fc_exit sign_all(struct fc_cli *cli, const struct fc_governance_input *input,
                             const struct fc_ledger *ledger, const struct fc_signing *signing,
                             struct batch *batch)
{
    struct fc_rotation_guard guard = {.ledger = ledger,
                                      .from_file = input->records != NULL,
                                      .allow_lapse = input->allow_lapse,
                                      .allow_rival = input->allow_rival,
                                      .abandon = input->abandon};
    struct fc_buf pending = {0};
    fc_rotation_warn_pending(cli, ledger, signing, &batch->file.records[batch->last]);
    enum fc_exit status = sign(cli, &guard, signing, false, batch);
    if (status != FC_EXIT_OK || !fc_record_file_last(&batch->file, FC_RECORD_CHARTER))
        return status;
    for (size_t i = 0; i < batch->file.count; i++) {
        const struct fc_record *record = &batch->file.records[i];
        struct fc_signature_tally tally = fc_tally_of(record, ledger, &batch->file);
        if (fc_record_is_governed(record->type) && fc_tally_complete(&tally))
            fc_buf_append(&pending, record->bytes.data, record->bytes.len);
    }
    guard.pending = fc_buf_span(&pending);
    status = fc_buf_check(&pending) == FC_OK ? sign(cli, &guard, signing, true, batch)
                                             : fc_cli_fail(cli, FC_E_NOMEM, "signing");
    fc_buf_finish(&pending);
    return status;
}

static enum fc_exit sign_and_write(struct fc_cli *cli, const struct fc_governance_input *input,
                                   const struct fc_ledger *ledger, struct batch *batch,
                                   const char *path)
{
    struct fc_signing signing = {0};
    const struct fc_signing *keys = input->open_keys ? input->open_keys : &signing;
    enum fc_exit status = FC_EXIT_OK;
    if (!input->open_keys)
        status = fc_signing_open(cli, input->keys, input->key_count, FC_KEY_BY_OPTION, &signing);
    if (status != FC_EXIT_OK)
        return status;
    fc_signing_warn(cli, keys, &batch->file.records[batch->last], ledger);
    status = sign_all(cli, input, ledger, keys, batch);
    if (status != FC_EXIT_OK) {
        fc_signing_close(&signing);
        return status;
    }
    struct fc_signature_tally *tallies = calloc(batch->file.count + 1, sizeof *tallies);
    struct fc_span bytes = fc_buf_span(&batch->file.bytes);
    enum fc_err err = !tallies                ? FC_E_NOMEM
                      : input->replaces_draft ? fc_file_write(path, bytes, 0644, false)
                                              : fc_output_write(cli, ledger, path, bytes, 0644);
    if (err == FC_OK)
        fc_signed_decisions_add(cli, keys, ledger, bytes);
    fc_signing_close(&signing);
    for (size_t i = 0; i < batch->file.count && err == FC_OK; i++)
        if (batch->chosen[i])
            tallies[i] = fc_tally_of(&batch->file.records[i], ledger, &batch->file);
    status =
        err == FC_OK ? tell(cli, input, path, batch, tallies) : fc_cli_fail(cli, err, "%s", path);
    free(tallies);
    return status;
}

enum fc_exit fc_governance_issue_all(struct fc_cli *cli, const struct fc_governance_input *input,
                                     const struct fc_ledger *ledger, struct fc_span records,
                                     const char *fallback)
{
    struct batch batch = {0};
    fc_buf_append(&batch.file.bytes, records.data, records.len);
    enum fc_err err = fc_buf_check(&batch.file.bytes);
    if (err == FC_OK)
        err = fc_record_file_split(&batch.file);
    if (err == FC_OK && !(batch.chosen = calloc(batch.file.count, 1)))
        err = FC_E_NOMEM;
    for (size_t i = 0; batch.chosen && i < batch.file.count; i++)
        if (is_signable(&batch.file.records[i], 0))
            choose(&batch, i);
    if (err == FC_OK && !fc_record_file_last(&batch.file, FC_RECORD_CHARTER))
        show_chosen(cli, &batch, ledger, true);
    enum fc_exit status = err == FC_OK ? sign_and_write(cli, input, ledger, &batch,
                                                        input->out ? input->out : fallback)
                                       : fc_cli_fail(cli, err, "cannot create the record");
    batch_finish(&batch);
    return status;
}

enum fc_exit fc_governance_issue(struct fc_cli *cli, const struct fc_governance_input *input,
                                 const struct fc_ledger *ledger, enum fc_record_type type,
                                 struct fc_span body, struct fc_span before, const char *fallback)
{
    struct fc_buf all = {0};
    fc_buf_append(&all, before.data, before.len);
    enum fc_err err = fc_record_write(type, body, NULL, 0, &all);
    enum fc_exit status =
        err == FC_OK ? fc_governance_issue_all(cli, input, ledger, fc_buf_span(&all), fallback)
                     : fc_cli_fail(cli, err, "cannot create the record");
    fc_buf_finish(&all);
    return status;
}

/* The one that is signed whatever it has: a file may hold what others judge by beside it. */
static const struct fc_record *to_sign(const struct fc_record_file *file, enum fc_record_type type)
{
#define TYPE(ID, ...) FC_RECORD_##ID,
    static const enum fc_record_type types[] = {FC_RECORD_CERTIFICATE,
                                                FC_GOVERNED_TABLE(TYPE) FC_RECORD_CHARTER};
#undef TYPE
    const struct fc_record *found = NULL;
    if (type != 0)
        return fc_record_file_last(file, type);
    for (size_t i = 0; i < sizeof types / sizeof types[0] && !found; i++)
        found = fc_record_file_last(file, types[i]);
    return found;
}

/* That one, and all others that lack signatures. */
static enum fc_exit choose_from(struct fc_cli *cli, const char *path, enum fc_record_type type,
                                const struct fc_ledger *ledger, struct batch *batch)
{
    const struct fc_record *always = to_sign(&batch->file, type);
    batch->chosen = calloc(batch->file.count, 1);
    if (!batch->chosen)
        return fc_cli_fail(cli, FC_E_NOMEM, "%s", path);
    choose(batch, (size_t)(always - batch->file.records));
    for (size_t i = 0; i < batch->file.count; i++) {
        const struct fc_record *record = &batch->file.records[i];
        if (!is_signable(record, type) || record == always)
            continue;
        if (fc_record_check_body(record) != FC_OK) {
            fc_cli_warn(cli, "%s: record %zu of %zu, a %s, is damaged; nothing was signed", path,
                        i + 1, batch->file.count, fc_record_type_name(record->type));
            return FC_EXIT_USAGE;
        }
        struct fc_signature_tally tally = fc_tally_of(record, ledger, &batch->file);
        if (!fc_tally_complete(&tally))
            choose(batch, i);
    }
    batch->last = (size_t)(always - batch->file.records);
    return FC_EXIT_OK;
}

/* Further signatures cannot make a decision count that names an earlier charter, nor save a
 * proposal that another has overtaken. */
static enum fc_exit check_current(struct fc_cli *cli, const char *path, const struct batch *batch,
                                  const struct fc_ledger *ledger)
{
    for (size_t i = 0; i < batch->file.count && ledger; i++) {
        const struct fc_record *record = &batch->file.records[i];
        const struct fc_held *under = fc_ledger_charter_of(ledger, record);
        if (batch->chosen[i] && under && under != fc_ledger_charter(ledger, NULL) &&
            !fc_ledger_in_force(ledger, &record->hash)) {
            fc_cli_warn(cli,
                        "%s was written under a charter that is no longer in force, so "
                        "nothing was signed: fedcat review %s offers it anew",
                        path, path);
            return FC_EXIT_REFUSED;
        }
        if (batch->chosen[i] && !fc_ledger_find(ledger, &record->hash) &&
            fc_ledger_effect(ledger, record) == FC_DECISION_OVERTAKEN) {
            fc_cli_warn(cli,
                        "another proposal has overtaken %s, so nothing was signed: fedcat review "
                        "%s offers the same change on top of the rules in force",
                        path, path);
            return FC_EXIT_REFUSED;
        }
    }
    return FC_EXIT_OK;
}

/* A readmission is signed only if the file asks for nothing else. Returns true if one is skipped.
 */
static bool check_effects(const struct fc_cli *cli, const char *path, struct batch *batch,
                          const struct fc_ledger *ledger)
{
    size_t readmissions = 0, other = 0;
    for (size_t i = 0; i < batch->file.count && ledger; i++) {
        const struct fc_record *record = &batch->file.records[i];
        if (!batch->chosen[i])
            continue;
        fc_no_effect_pending(cli, ledger, record);
        if (fc_ledger_effect(ledger, record) == FC_DECISION_READMITS)
            readmissions++;
        else
            other = i;
    }
    bool skip = readmissions > 0 && readmissions < batch->chosen_count;
    for (size_t i = 0; i < batch->file.count && readmissions > 0; i++) {
        const struct fc_record *record = &batch->file.records[i];
        char line[FC_RECORD_LINE_BYTES];
        if (!batch->chosen[i] || fc_ledger_effect(ledger, record) != FC_DECISION_READMITS)
            continue;
        fc_cli_warn(cli, "%s is a readmission: it lifts the participant's revocation",
                    fc_record_line(record, line));
        if (!skip)
            continue;
        fc_cli_warn(cli, "it was skipped; to sign it, run fedcat review %s --only %.8s", path,
                    fc_hex_of(&record->hash));
        batch->chosen[i] = false;
        batch->chosen_count--;
        batch->last = other;
    }
    return skip;
}

static enum fc_exit check_numbers(const struct fc_cli *cli, const char *path,
                                  const struct batch *batch, const struct fc_ledger *ledger)
{
    for (size_t i = 0; i < batch->file.count; i++) {
        if (!batch->chosen[i] || !fc_ledger_record_is_far_ahead(ledger, &batch->file.records[i]))
            continue;
        fc_cli_warn(cli,
                    "%s was not signed: its numbers are so high that it may block the participant. "
                    "To sign it anyway, run fedcat review %s --only ID",
                    path, path);
        return FC_EXIT_REFUSED;
    }
    return FC_EXIT_OK;
}

enum fc_exit fc_governance_cosign(struct fc_cli *cli, const struct fc_governance_input *input,
                                  const char *path, enum fc_record_type type)
{
    struct batch batch = {0};
    struct fc_ledger *ledger = NULL;
    enum fc_err err = fc_record_file_read(path, &batch.file);
    if (err != FC_OK)
        return fc_governance_unread(cli, err, path);
    enum fc_exit status = FC_EXIT_USAGE;
    const struct fc_record *found = to_sign(&batch.file, type);
    if (!found && fc_record_file_last(&batch.file, FC_RECORD_APPLICATION)) {
        fc_cli_warn(cli, "%s is an application; sign it with fedcat review %s", path, path);
    } else if (!found || fc_record_check_body(found) != FC_OK) {
        fc_cli_warn(cli, "%s contains no %s to sign", path,
                    type != 0 ? fc_record_type_name(type)
                              : "charter, certificate, revocation or takedown");
    } else {
        fc_governance_try(cli, input->records, &ledger);
        if (input->records && !ledger)
            fc_cli_warn(
                cli,
                "%s is not a file of this federation's records: nothing can be checked against it",
                input->records);
        status = choose_from(cli, path, type, ledger, &batch);
        if (status == FC_EXIT_OK)
            status = check_current(cli, path, &batch, ledger);
        bool skipped = status == FC_EXIT_OK && check_effects(cli, path, &batch, ledger);
        if (status == FC_EXIT_OK) {
            show_chosen(cli, &batch, ledger, false);
            if (input->records && ledger && found->type != FC_RECORD_CHARTER)
                fc_records_warn_behind(cli, input->records, ledger, found);
            status = fc_duplicates_confirm(cli, ledger, &batch.file);
        }
        if (status == FC_EXIT_OK && ledger)
            status = check_numbers(cli, path, &batch, ledger);
        for (size_t i = 0; i < batch.file.count && status == FC_EXIT_OK; i++)
            if (batch.chosen[i] && !fc_entry_preview_allows(cli, &batch.file.records[i]))
                status = FC_EXIT_REFUSED;
        if (status == FC_EXIT_OK)
            status = sign_and_write(cli, input, ledger, &batch, input->out ? input->out : path);
        status = status == FC_EXIT_OK && skipped ? FC_EXIT_PARTLY : status;
    }
    batch_finish(&batch);
    fc_ledger_destroy(ledger);
    return status;
}

enum fc_exit fc_governance_lacks(struct fc_cli *cli, const char *path,
                                 const struct fc_record *record, const struct fc_ledger *ledger)
{
    struct fc_signature_tally tally = fc_tally_of(record, ledger, NULL);
    if (fc_tally_complete(&tally) ||
        (tally.have >= tally.need && tally.after && !tally.before_known))
        return FC_EXIT_OK;
    fc_cli_warn(cli, "%s needs more governor signatures: add them with fedcat review %s", path,
                path);
    return FC_EXIT_REFUSED;
}
