#include "node/state/pending/work.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/state/home/applications.h"
#include "node/state/home/cosigned.h"
#include "node/state/home/hash_folder.h"
#include "node/state/home/record_file.h"
#include "node/state/pending/charter_drafts.h"
#include "node/state/pending/contacts.h"
#include "node/state/pending/pairs.h"
#include "store/core/ledger/decisions/preview.h"
#include "store/util/append.h"
#include "store/util/list.h"

static constexpr uint64_t hour_ms = 3600000;
static constexpr uint64_t lifetime_ms = FC_APPLICATION_DAYS * 24ull * 3600000;

void fc_pending_work_finish(struct fc_work *work)
{
    for (size_t i = 0; i < work->count; i++)
        fc_buf_finish(&work->items[i].bytes);
    free(work->items);
    *work = (struct fc_work){};
}

struct fc_hash fc_work_stable_id(const struct fc_record *record)
{
    struct fc_certificate granted;
    if (record->type != FC_RECORD_CERTIFICATE || fc_certificate_parse(record, &granted) != FC_OK)
        return record->hash;

    /* Rebuild the application that asks for this certificate. A participant's id derives from its
     * first keys. If the certificate has those keys, the application was for incarnation 1.
     * Otherwise the keys have been replaced, and the application is assumed to name incarnation
     * 2. */
    struct fc_hash id_from_keys = fc_participant_id(&granted.feed_key, &granted.recovery_key);
    struct fc_application application = {
        .wanted = {.federation = granted.federation,
                   .participant = granted.participant,
                   .name = granted.name,
                   .country = granted.country,
                   .url = granted.url,
                   .feed_key = granted.feed_key,
                   .recovery_key = granted.recovery_key,
                   .incarnation = fc_hash_eq(&id_from_keys, &granted.participant) ? 1 : 2,
                   .node_key = granted.node_key,
                   .endpoint_count = granted.endpoint_count}};
    memcpy(application.wanted.endpoints, granted.endpoints, sizeof granted.endpoints);

    struct fc_buf body = {};
    struct fc_hash id = record->hash;
    if (fc_application_body(&application, &body) == FC_OK)
        id = fc_record_hash(FC_RECORD_APPLICATION, fc_buf_span(&body));
    fc_buf_finish(&body);
    return id;
}

bool fc_work_is_decision(const struct fc_work_item *item)
{
    return item->kind != FC_WORK_FINISHED && !item->repeated;
}

bool fc_work_is_complete(const struct fc_ledger *ledger, const struct fc_work_item *item)
{
    const struct fc_held *held = fc_ledger_charter(ledger, nullptr);
    uint32_t valid = 0;
    if (item->kind != FC_WORK_PARTLY_SIGNED || !held ||
        item->record.signature_count < held->charter.admit)
        return false;
    /* A record with an unusual effect is left for a governor to check. For example, the signatures
     * on a readmission may date from before the revocation. */
    if (fc_ledger_effect(ledger, &item->record) != FC_DECISION_NORMAL)
        return false;
    for (uint32_t i = 0; i < held->charter.governor_count; i++)
        if (fc_record_signed_by(&item->record, &held->charter.governors[i].key))
            valid++;
    return valid >= held->charter.admit;
}

/* The state of one fc_work_collect call. */
struct scan {
    const struct fc_home *home;
    const struct fc_ledger *ledger;
    uint64_t now_ms;
    struct fc_work *work;
    enum fc_err err; /* the first failure */
};

static void record_error(struct scan *scan, enum fc_err err)
{
    if (scan->err == FC_OK)
        scan->err = err;
}

/* Adds a copy of the record, preceded by `carry`, which is a charter's carry list or empty. Returns
 * NULL on failure. */
static struct fc_work_item *add_item(struct scan *scan, enum fc_work_kind kind,
                                     struct fc_span carry, const struct fc_record *record,
                                     uint64_t written_ms)
{
    struct fc_work *work = scan->work;
    struct fc_work_item item = {.kind = kind, .since_ms = written_ms, .changed_ms = written_ms};
    fc_buf_put(&item.bytes, carry);
    fc_buf_put(&item.bytes, record->bytes);
    if (kind != FC_WORK_FINISHED)
        (void)fc_pair_read(scan->home, record, &item.bytes);
    if (fc_buf_check(&item.bytes) != FC_OK || !fc_list_room_of(work->items, work->count) ||
        fc_record_parse(fc_span(item.bytes.data + carry.len, record->bytes.len), &item.record) !=
            FC_OK) {
        fc_buf_finish(&item.bytes);
        record_error(scan, FC_E_NOMEM);
        return nullptr;
    }

    /* A record's hash omits its signatures. Hash all bytes, so that a new signature is
     * forwarded. */
    item.version = kind == FC_WORK_FINISHED ? record->hash : fc_sha256(record->bytes);
    work->items[work->count] = item;
    return &work->items[work->count++];
}

static struct fc_work_item *find_item(const struct scan *scan, const struct fc_hash *hash)
{
    for (size_t i = 0; i < scan->work->count; i++)
        if (fc_hash_eq(&scan->work->items[i].record.hash, hash))
            return &scan->work->items[i];
    return nullptr;
}

static bool has_item(const struct scan *scan, const struct fc_hash *hash)
{
    for (size_t i = 0; i < scan->work->count; i++)
        if (fc_hash_eq(&scan->work->items[i].record.hash, hash))
            return true;
    return false;
}

static void merge_into_item(struct scan *scan, struct fc_work_item *item,
                            const struct fc_record *record, uint64_t written_ms)
{
    struct fc_buf merged = {};
    struct fc_record parsed;
    const enum fc_err err = fc_cosigned_merge(&item->record, record, &merged);
    const size_t record_len = merged.len;
    (void)fc_pair_read(scan->home, record, &merged);
    if (err != FC_OK || fc_record_parse(fc_span(merged.data, record_len), &parsed) != FC_OK) {
        fc_buf_finish(&merged);
        record_error(scan, FC_E_NOMEM);
        return;
    }

    fc_buf_finish(&item->bytes);
    item->bytes = merged;
    item->record = parsed;
    item->version = fc_sha256(parsed.bytes);
    if (written_ms < item->since_ms)
        item->since_ms = written_ms;
    if (written_ms > item->changed_ms)
        item->changed_ms = written_ms;
}

/* The collect_ functions add a record to the work if it is pending. They return false if it has
 * been dealt with, so that its file can be deleted. */
static bool collect_governed(struct scan *scan, const struct fc_record *record, uint64_t written_ms)
{
    if (fc_cosigned_is_settled(scan->ledger, record))
        return false;
    /* A record that a new charter has made obsolete is kept for `review` to report. */
    if (!fc_cosigned_is_current(scan->ledger, record))
        return true;
    struct fc_work_item *copy = find_item(scan, &record->hash);
    if (copy)
        merge_into_item(scan, copy, record, written_ms);
    else
        add_item(scan, FC_WORK_PARTLY_SIGNED, fc_span_str(""), record, written_ms);
    return true;
}

static bool collect_charter(struct scan *scan, struct fc_span carry, const struct fc_record *record,
                            uint64_t written_ms)
{
    if (!fc_drafts_is_next_charter(scan->ledger, record))
        return false;
    bool repeated = has_item(scan, &record->hash);
    struct fc_work_item *item = add_item(scan, FC_WORK_CHARTER, carry, record, written_ms);
    if (item)
        item->repeated = repeated;
    return true;
}

/* Whether the work collected so far includes a partly signed certificate for the applicant. */
static bool is_being_certified(const struct scan *scan, const struct fc_hash *applicant)
{
    for (size_t i = 0; i < scan->work->count; i++) {
        const struct fc_work_item *item = &scan->work->items[i];
        struct fc_certificate certificate;
        if (item->kind == FC_WORK_PARTLY_SIGNED && item->record.type == FC_RECORD_CERTIFICATE &&
            fc_certificate_parse(&item->record, &certificate) == FC_OK &&
            fc_hash_eq(&certificate.participant, applicant))
            return true;
    }
    return false;
}

static bool collect_application(struct scan *scan, const struct fc_record *record,
                                uint64_t written_ms)
{
    struct fc_hash applicant = fc_receipt_applicant(record);
    struct fc_application_receipt receipt;
    const uint64_t arrived_ms = written_ms / 1000 * 1000; /* whole seconds */
    if (fc_receipt_application_is_answered(scan->home, scan->ledger, record, arrived_ms))
        return false;
    if (is_being_certified(scan, &applicant) || has_item(scan, &record->hash))
        return true;

    if (!fc_receipt_read(scan->home, &record->hash, &receipt)) { /* stored by an older release */
        receipt = (struct fc_application_receipt){
            written_ms, fc_receipt_applicant_generation(scan->ledger, record)};
        record_error(scan, fc_receipt_write(scan->home, &record->hash, &receipt));
    }
    struct fc_work_item *item =
        add_item(scan, FC_WORK_APPLICATION, fc_span_str(""), record, receipt.received_ms);
    if (item) {
        item->receipt = receipt;
        item->version = fc_receipt_hash(&record->hash, &receipt);
    }
    return true;
}

/* Whether the record is a pair's certificate that no governor has signed yet (pairs.h). */
static bool is_unsigned_pair(const struct scan *scan, const struct fc_record *record)
{
    return record->type == FC_RECORD_CERTIFICATE && record->signature_count == 0 &&
           fc_hash_folder_has(scan->home, &fc_folder_continuations, &record->hash);
}

/* An unsigned pair is forwarded like an application. Its certificate already has a start, so the
 * receipt serves only to vouch for it. */
static bool collect_unsigned_pair(struct scan *scan, const struct fc_record *record,
                                  uint64_t written_ms)
{
    if (fc_cosigned_is_settled(scan->ledger, record) ||
        !fc_cosigned_is_current(scan->ledger, record))
        return false;
    if (has_item(scan, &record->hash))
        return true;
    struct fc_work_item *item =
        add_item(scan, FC_WORK_APPLICATION, fc_span_str(""), record, written_ms);
    if (item)
        item->receipt.received_ms = written_ms;
    return true;
}

/* Collects the governed records and charter drafts of a file, except those that are unsigned or
 * that a governor has dropped. An application or an unsigned pair only keeps its file from being
 * deleted; visit_application collects it later. Returns whether the file is still needed. */
static bool collect_signed(struct scan *scan, const struct fc_record_file *file,
                           uint64_t written_ms)
{
    /* A charter's carry list comes just before the charter, so it is remembered for one
     * iteration. */
    struct fc_span carry = fc_span_str("");
    bool is_pending = false;
    for (size_t i = 0; i < file->count; i++) {
        const struct fc_record *record = &file->records[i];
        if (record->type == FC_RECORD_APPLICATION || is_unsigned_pair(scan, record)) {
            is_pending = true;
        } else if (record->signature_count > 0 && !fc_pair_is_continuation_record(record) &&
                   !fc_hash_folder_has(scan->home, &fc_folder_dropped, &record->hash)) {
            if (fc_record_is_governed(record->type))
                is_pending |= collect_governed(scan, record, written_ms);
            else
                is_pending |= collect_charter(scan, carry, record, written_ms);
        }
        carry = record->type == FC_RECORD_CARRY ? record->bytes : fc_span_str("");
    }
    return is_pending;
}

/* The visit_ functions return false if the file is to be deleted. */
typedef bool visit_function(struct scan *scan, const struct fc_hash_folder *folder,
                            const struct fc_hash_file *entry);

static bool read_records(const struct scan *scan, const struct fc_hash_folder *folder,
                         const struct fc_hash_file *entry, struct fc_record_file *file)
{
    return fc_hash_folder_read(scan->home, folder, &entry->name, &file->bytes) == FC_OK &&
           fc_record_file_split(file) == FC_OK;
}

static bool visit_signed(struct scan *scan, const struct fc_hash_folder *folder,
                         const struct fc_hash_file *entry)
{
    struct fc_record_file file = {};
    bool keep = true;
    if (read_records(scan, folder, entry, &file))
        keep = collect_signed(scan, &file, entry->written_ms);
    fc_record_file_finish(&file);
    return keep;
}

static bool visit_application(struct scan *scan, const struct fc_hash_folder *folder,
                              const struct fc_hash_file *entry)
{
    struct fc_record_file file = {};
    bool keep = true;
    const bool is_readable = read_records(scan, folder, entry, &file);
    if (is_readable && file.records[0].type == FC_RECORD_APPLICATION)
        keep = collect_application(scan, &file.records[0], entry->written_ms);
    else if (is_readable && is_unsigned_pair(scan, &file.records[0]))
        keep = collect_unsigned_pair(scan, &file.records[0], entry->written_ms);
    fc_record_file_finish(&file);
    return keep;
}

/* Collects the record that a file in the outbox is named after, with its carry list if it is a
 * charter. */
static bool visit_finished(struct scan *scan, const struct fc_hash_folder *folder,
                           const struct fc_hash_file *entry)
{
    const struct fc_held *held = fc_ledger_find(scan->ledger, &entry->name);
    (void)folder;
    /* The record was either superseded, or submitted after this snapshot of the ledger was taken.
     * Keep its file for an hour, in case of the latter. */
    if (!held)
        return entry->written_ms + hour_ms > scan->now_ms;

    add_item(scan, FC_WORK_FINISHED, fc_span_str(""), &held->record, entry->written_ms);
    const struct fc_held *carry = held->record.type == FC_RECORD_CHARTER
                                      ? fc_ledger_carry(scan->ledger, held->charter.version)
                                      : nullptr;
    if (carry)
        add_item(scan, FC_WORK_FINISHED, fc_span_str(""), &carry->record, entry->written_ms);
    return true;
}

/* A receipt is written before its application, so one without an application is kept for an
 * hour. */
static bool visit_receipt(struct scan *scan, const struct fc_hash_folder *folder,
                          const struct fc_hash_file *entry)
{
    (void)folder;
    return entry->written_ms + hour_ms > scan->now_ms ||
           fc_hash_folder_has(scan->home, &fc_folder_applications, &entry->name);
}

/* Visits a folder's files, and deletes those that have expired or that `visit` rejects. `visit` may
 * be NULL. */
static void scan_folder(struct scan *scan, const struct fc_hash_folder *folder,
                        visit_function *visit)
{
    struct fc_hash_files list;
    record_error(scan, fc_hash_folder_list(scan->home, folder, &list));
    for (size_t i = 0; i < list.count && scan->err == FC_OK; i++) {
        const struct fc_hash_file *entry = &list.files[i];
        if (entry->written_ms + lifetime_ms < scan->now_ms ||
            (visit && !visit(scan, folder, entry)))
            fc_hash_folder_remove(scan->home, folder, &entry->name);
    }
    free(list.files);
}

/* The file belongs to `review`, which rewrites it; it is only read here. */
static void read_to_sign(struct scan *scan)
{
    struct fc_record_file file;
    struct stat status;
    char *path = fc_home_path(scan->home, "to-sign.fcr");
    if (path && stat(path, &status) == 0 && fc_record_file_read(path, &file) == FC_OK) {
        uint64_t written_ms = (uint64_t)status.st_mtim.tv_sec * 1000;
        if (written_ms + lifetime_ms >= scan->now_ms)
            collect_signed(scan, &file, written_ms);
        fc_record_file_finish(&file);
    }
    free(path);
}

static int compare_urgency(const void *a, const void *b)
{
    const struct fc_work_item *x = a, *y = b;
    if (x->kind != y->kind)
        return x->kind < y->kind ? -1 : 1;
    if (x->since_ms != y->since_ms)
        return x->since_ms < y->since_ms ? -1 : 1;
    if (x->record.type != y->record.type) /* a charter before its carry list */
        return x->record.type < y->record.type ? -1 : 1;
    return fc_hash_cmp(&x->version, &y->version);
}

enum fc_err fc_work_collect(const struct fc_home *home, const struct fc_ledger *ledger,
                            uint64_t now_ms, struct fc_work *out)
{
    struct scan scan = {home, ledger, now_ms, out, FC_OK};
    *out = (struct fc_work){};

    /* Signed records come first: an application is left out if its certificate is being signed. */
    scan_folder(&scan, &fc_folder_applications, visit_signed);
    scan_folder(&scan, &fc_folder_drafts, visit_signed);
    read_to_sign(&scan);
    scan_folder(&scan, &fc_folder_applications, visit_application);
    scan_folder(&scan, &fc_folder_outbox, visit_finished);

    /* The remaining folders are only cleaned up. */
    scan_folder(&scan, &fc_folder_receipts, visit_receipt);
    scan_folder(&scan, &fc_folder_dropped, nullptr);
    scan_folder(&scan, &fc_folder_declines, nullptr);
    scan_folder(&scan, &fc_folder_contacts, nullptr);
    scan_folder(&scan, &fc_folder_continuations, nullptr);
    fc_contacts_prune(home, ledger);

    if (out->count > 1)
        qsort(out->items, out->count, sizeof *out->items, compare_urgency);
    return scan.err;
}
