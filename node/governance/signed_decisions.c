#include "node/governance/signed_decisions.h"

#include <stdlib.h>

#include "node/governance/signature_tally.h"
#include "node/os/clock.h"
#include "node/state/home/cosigned.h"
#include "node/state/pending/work.h"
#include "store/core/ledger/decisions/lapse.h"
#include "store/core/ledger/decisions/preview.h"
#include "store/util/append.h"
#include "store/util/os/file.h"

/* Appends the file's records; a missing file has none. */
static enum fc_err read_into(const char *path, struct fc_buf *out)
{
    enum fc_err err = path ? fc_file_read(path, FC_RECORD_FILE_BYTES_MAX, out) : FC_E_NOMEM;
    return err == FC_E_MISSING ? FC_OK : err;
}

static int by_hash_then_signatures(const void *a, const void *b)
{
    const struct fc_record *x = a, *y = b;
    int order = fc_hash_cmp(&x->hash, &y->hash);
    if (order == 0 && x->signature_count != y->signature_count)
        order = x->signature_count > y->signature_count ? -1 : 1;
    return order ? order : fc_span_cmp(x->bytes, y->bytes);
}

/* Parses `file->bytes` into `file->records`. Where there are several copies of a record, only the
 * one with the most signatures is kept. */
static enum fc_err split_unique(struct fc_record_file *file)
{
    size_t kept = 0;
    enum fc_err err = fc_buf_check(&file->bytes);
    if (err != FC_OK || file->bytes.len == 0)
        return err;
    err = fc_record_file_split(file);
    if (err != FC_OK)
        return err;

    qsort(file->records, file->count, sizeof *file->records, by_hash_then_signatures);
    for (size_t i = 0; i < file->count; i++)
        if (kept == 0 || !fc_hash_eq(&file->records[i].hash, &file->records[kept - 1].hash))
            file->records[kept++] = file->records[i];
    file->count = kept;
    return FC_OK;
}

/* Merges `records` into the key's file. Keeps only the decisions that the key has signed, under the
 * charter in force or under an unknown one. */
static enum fc_err add_to_file(const char *path, const struct fc_key *key,
                               const struct fc_ledger *ledger, struct fc_span records)
{
    struct fc_record_file file = {};
    struct fc_buf kept = {};
    enum fc_err err = read_into(path, &file.bytes);
    fc_buf_put(&file.bytes, records);
    if (err == FC_OK)
        err = split_unique(&file);

    for (size_t i = 0; i < file.count && err == FC_OK; i++) {
        const struct fc_record *record = &file.records[i];
        const struct fc_held *charter = ledger ? fc_ledger_charter_of(ledger, record) : nullptr;
        if (fc_record_is_governed(record->type) &&
            (!charter || charter == fc_ledger_charter(ledger, nullptr)) &&
            fc_record_signed_by(record, key))
            fc_buf_put(&kept, record->bytes);
    }

    if (err == FC_OK)
        err = fc_buf_check(&kept);
    if (err == FC_OK && kept.len > 0)
        err = fc_file_write(path, fc_buf_span(&kept), 0600, false);
    fc_buf_finish(&kept);
    fc_record_file_finish(&file);
    return err;
}

void fc_signed_decisions_add(struct fc_cli *cli, const struct fc_signing *signing,
                             const struct fc_ledger *ledger, struct fc_span records)
{
    for (uint32_t i = 0; i < signing->count; i++) {
        char *path = fc_beside_key_path(cli, signing->names[i], "decisions");
        enum fc_err err = add_to_file(path, &signing->keys[i].public_key, ledger, records);
        if (err != FC_OK)
            fc_cli_note(cli, "cannot update %s (%s): fetch fresh records before you sign a charter",
                        path ? path : "the list of decisions", fc_err_text(err));
        free(path);
    }
}

enum fc_err fc_signed_decisions_copy(const struct fc_cli *cli, const struct fc_key *key,
                                     const char *from, const char *to)
{
    struct fc_buf records = {};
    char *source = fc_beside_key_path(cli, from, "decisions");
    char *target = fc_beside_key_path(cli, to, "decisions");
    enum fc_err err = read_into(source, &records);
    if (err == FC_OK && records.len > 0)
        err = add_to_file(target, key, nullptr, fc_buf_span(&records));
    free(target);
    free(source);
    fc_buf_finish(&records);
    return err;
}

/* Appends the partly signed records that wait in the home. */
static enum fc_err read_waiting(const struct fc_cli *cli, const struct fc_ledger *ledger,
                                struct fc_buf *out)
{
    struct fc_work work;
    enum fc_err err = fc_work_collect(&cli->home, ledger, fc_clock_wall_ms(), &work);
    /* fc_work_collect() merges the copies of a record, so a partly signed record may appear to have
     * enough signatures. Such a record is left out, because it is not decided yet. Despite its
     * name, fc_next_charter_complete() works for any type of record. */
    for (size_t i = 0; i < work.count; i++)
        if (work.items[i].kind == FC_WORK_PARTLY_SIGNED &&
            !fc_next_charter_complete(&work.items[i].record, ledger))
            fc_buf_put(out, work.items[i].record.bytes);
    fc_pending_work_finish(&work);
    return err;
}

enum fc_exit fc_signed_decisions_find_omitted(struct fc_cli *cli, const struct fc_signing *signing,
                                              const struct fc_ledger *ledger, bool on_node,
                                              const struct fc_next_charter *draft,
                                              struct fc_buf *complete, struct fc_buf *partial)
{
    struct fc_record_file file = {};
    enum fc_err err = FC_OK;
    if (on_node)
        err = read_waiting(cli, ledger, &file.bytes);
    for (uint32_t i = 0; i < signing->count && err == FC_OK; i++) {
        char *path = fc_beside_key_path(cli, signing->names[i], "decisions");
        err = read_into(path, &file.bytes);
        free(path);
    }
    /* Include the decisions that this command has signed but has not yet written to those files. */
    fc_buf_put(&file.bytes, fc_buf_span(&signing->decisions));
    if (err == FC_OK)
        err = split_unique(&file);

    /* Keep the decisions that were made under the draft's predecessor and are missing from
     * `draft->hashes`, its list of decisions to carry over. */
    for (size_t i = 0; i < file.count && err == FC_OK; i++) {
        const struct fc_record *record = &file.records[i];
        const struct fc_held *charter = fc_ledger_charter_of(ledger, record);
        if (!charter || !fc_hash_eq(&charter->record.hash, &draft->charter.previous))
            continue;
        if (fc_carry_contains(draft->hashes, &record->hash))
            continue;
        if (fc_cosigned_is_settled(ledger, record) ||
            fc_ledger_effect(ledger, record) == FC_DECISION_OUTRANKED ||
            fc_ledger_effect(ledger, record) == FC_DECISION_OVERTAKEN)
            continue; /* it can no longer take effect */

        struct fc_signature_tally tally = fc_tally_of(record, ledger, nullptr);
        struct fc_buf *out = fc_tally_complete(&tally) ? complete : partial;
        fc_buf_put(out, record->bytes);
        err = fc_buf_check(out);
    }
    fc_record_file_finish(&file);
    if (err != FC_OK)
        return fc_cli_fail(cli, err,
                           "cannot read the pending decisions, or the .decisions file "
                           "beside the key");
    return FC_EXIT_OK;
}
