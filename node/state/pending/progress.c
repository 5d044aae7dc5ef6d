#include "node/state/pending/progress.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/home/applications.h"
#include "node/state/home/record_file.h"
#include "node/state/pending/intake.h"
#include "node/state/pending/pairs.h"
#include "store/util/append.h"
#include "store/util/list.h"

void fc_pending_records_finish(struct fc_pending_records *records)
{
    for (size_t i = 0; i < records->count; i++)
        fc_buf_finish(&records->items[i].bytes);
    free(records->items);
    *records = (struct fc_pending_records){};
}

static enum fc_err add_record(void *ctx, const struct fc_record *record, uint64_t received_ms)
{
    struct fc_pending_records *records = ctx;
    struct fc_pending_record item = {};
    (void)received_ms;
    /* A carry list and a continuation only accompany another record, and are not decisions. */
    if (record->type == FC_RECORD_CARRY || fc_pair_is_continuation_record(record))
        return FC_OK;
    fc_buf_put(&item.bytes, record->bytes);
    if (fc_buf_check(&item.bytes) != FC_OK ||
        fc_record_parse(fc_buf_span(&item.bytes), &item.record) != FC_OK ||
        !fc_list_room_of(records->items, records->count)) {
        fc_buf_finish(&item.bytes);
        return FC_E_NOMEM;
    }
    item.subject = fc_decline_subject(record, &item.admission);
    records->items[records->count++] = item;
    return FC_OK;
}

enum fc_err fc_pending_records_read(const struct fc_home *home, struct fc_pending_records *out)
{
    struct fc_record_file file;
    *out = (struct fc_pending_records){};
    char *path = fc_home_path(home, "to-sign.fcr");
    enum fc_err err = path ? fc_applications_each(home, out, add_record) : FC_E_NOMEM;
    if (err == FC_OK && fc_record_file_read(path, &file) == FC_OK) {
        for (size_t i = 0; i < file.count && err == FC_OK; i++)
            err = add_record(out, &file.records[i], 0);
        fc_record_file_finish(&file);
    }
    free(path);
    return err;
}

static uint32_t count_signatures(const struct fc_record *record, const struct fc_charter *charter)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < charter->governor_count; i++)
        if (fc_record_signed_by(record, &charter->governors[i].key))
            count++;
    return count;
}

void fc_progress_collect(const struct fc_home *home, const struct fc_charter *charter,
                         const struct fc_pending_records *records, const struct fc_hash *subject,
                         struct fc_decision_progress *out)
{
    out->certificate = nullptr;
    out->signatures = 0;
    for (size_t i = 0; i < records->count; i++) {
        const struct fc_pending_record *item = &records->items[i];
        if (!item->admission || item->record.type != FC_RECORD_CERTIFICATE ||
            !fc_hash_eq(&item->subject, subject))
            continue;
        uint32_t signatures = count_signatures(&item->record, charter);
        if (signatures > out->signatures) {
            out->signatures = signatures;
            out->certificate = &item->record;
        }
    }
    fc_declines_read(home, charter, subject, out->certificate, &out->declines);
}

enum fc_err fc_progress_answer(const struct fc_home *home, const struct fc_charter *charter,
                               const struct fc_hash *subjects, size_t count, struct fc_json *json)
{
    struct fc_pending_records records;
    struct fc_decision_progress progress;
    const struct fc_record *certificates[FC_PROGRESS_SUBJECTS_MAX];
    size_t found = 0;
    enum fc_err err = fc_pending_records_read(home, &records);

    fc_json_object(json, nullptr);
    fc_json_array(json, "declines");
    for (size_t i = 0; i < count && i < FC_PROGRESS_SUBJECTS_MAX; i++) {
        fc_progress_collect(home, charter, &records, &subjects[i], &progress);
        fc_declines_json(json, &progress.declines);
        if (progress.certificate)
            certificates[found++] = progress.certificate;
    }
    fc_json_end(json);

    fc_json_array(json, "certificates");
    for (size_t i = 0; i < found; i++)
        fc_json_hex(json, nullptr, certificates[i]->bytes.data, certificates[i]->bytes.len);
    fc_json_end(json);
    fc_json_end(json);
    fc_pending_records_finish(&records);
    return err;
}

static enum fc_err import_certificate(const struct fc_home *home, const struct fc_ledger *ledger,
                                      const char *hex, uint64_t now_ms)
{
    const struct fc_pending_intake intake = {.forwarded = true, .now_ms = now_ms};
    uint8_t bytes[FC_APPLICATION_BYTES_MAX];
    struct fc_record record;
    size_t len = hex ? strlen(hex) / 2 : 0;
    if (len == 0 || len > sizeof bytes || fc_unhex(hex, bytes, len) != FC_OK ||
        fc_record_parse(fc_span(bytes, len), &record) != FC_OK ||
        record.type != FC_RECORD_CERTIFICATE)
        return FC_E_FORMAT;

    fc_intake_lock();
    enum fc_err err = fc_intake_signed(home, ledger, &intake, &record);
    fc_intake_unlock();
    return err;
}

void fc_progress_import(const struct fc_home *home, const struct fc_ledger *ledger,
                        const struct fc_json_value *answer, uint64_t now_ms)
{
    const struct fc_held *current = fc_ledger_charter(ledger, nullptr);
    const struct fc_json_value *certificates = fc_json_get(answer, "certificates");
    const struct fc_json_value *declines = fc_json_get(answer, "declines");
    for (size_t i = 0; i < fc_json_count(certificates); i++) {
        const char *hex = fc_json_as_text(fc_json_at(certificates, i));
        if (import_certificate(home, ledger, hex, now_ms) == FC_E_NOMEM)
            return;
    }
    for (size_t i = 0; current && i < fc_json_count(declines); i++)
        if (fc_decline_import(home, &current->charter, fc_json_at(declines, i), now_ms) ==
            FC_E_NOMEM)
            return;
}
