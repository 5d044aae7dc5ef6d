#include "node/state/pending/dropping.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/state/home/hash_folder.h"
#include "node/state/home/record_file.h"
#include "node/state/pending/contacts.h"
#include "node/state/pending/pairs.h"
#include "node/state/pending/progress.h"
#include "node/state/pending/work.h"
#include "store/util/append.h"
#include "store/util/list.h"
#include "store/util/os/file.h"

/* One stored copy of a pending record. A record may have several copies. */
struct entry {
    /* `id` is the record's hash. `stable_id` is the id that governors are shown. The two differ for
     * a certificate, whose stable id is the hash of its application. */
    struct fc_hash id, stable_id;
    const struct fc_hash_folder *folder; /* NULL if the record is in to-sign.fcr */
    struct fc_hash_file file;            /* the copy's file in `folder` */
};

struct entries {
    struct entry *items;
    size_t count;
    char *to_sign_path;
    struct fc_record_file to_sign;
};

static enum fc_err add_entry(struct entries *entries, struct entry entry)
{
    if (!fc_list_room_of(entries->items, entries->count))
        return FC_E_NOMEM;
    entries->items[entries->count++] = entry;
    return FC_OK;
}

static enum fc_err list_folder(const struct fc_home *home, const struct fc_hash_folder *folder,
                               struct entries *entries)
{
    struct fc_hash_files list;
    enum fc_err err = fc_hash_folder_list(home, folder, &list);
    for (size_t i = 0; i < list.count && err == FC_OK; i++) {
        struct entry entry = {list.files[i].name, list.files[i].name, folder, list.files[i]};
        struct fc_record_file file = {};
        if (fc_hash_folder_read(home, folder, &entry.file.name, &file.bytes) == FC_OK &&
            fc_record_file_split(&file) == FC_OK) {
            entry.stable_id = fc_work_stable_id(&file.records[file.count - 1]);
            /* A draft's file is named after the hash of its bytes, and any other after its
             * record's. */
            if (folder == &fc_folder_drafts)
                entry.id = file.records[file.count - 1].hash;
        }
        fc_record_file_finish(&file);
        err = add_entry(entries, entry);
    }
    free(list.files);
    return err;
}

/* The caller calls entries_finish, even on failure. */
static enum fc_err list_entries(const struct fc_home *home, struct entries *entries)
{
    *entries = (struct entries){.to_sign_path = fc_home_path(home, "to-sign.fcr")};
    if (!entries->to_sign_path)
        return FC_E_NOMEM;
    enum fc_err err = fc_record_file_read(entries->to_sign_path, &entries->to_sign);
    if (err != FC_E_NOMEM) /* a missing or damaged to-sign.fcr lists nothing */
        err = list_folder(home, &fc_folder_applications, entries);
    if (err == FC_OK)
        err = list_folder(home, &fc_folder_drafts, entries);
    for (size_t i = 0; i < entries->to_sign.count && err == FC_OK; i++) {
        const struct fc_record *record = &entries->to_sign.records[i];
        /* A carry list only accompanies the next record, a charter: it names the earlier decisions
         * that the charter keeps in force. A continuation accompanies the certificate before it. */
        if (record->type == FC_RECORD_CARRY || fc_pair_is_continuation_record(record))
            continue;
        const struct entry entry = {.id = record->hash, .stable_id = fc_work_stable_id(record)};
        err = add_entry(entries, entry);
    }
    return err;
}

static void entries_finish(struct entries *entries)
{
    fc_record_file_finish(&entries->to_sign);
    free(entries->to_sign_path);
    free(entries->items);
}

/* Marks a record as dropped, and deletes its copies in the folders. */
static enum fc_err drop_record(const struct fc_home *home, const struct entries *entries,
                               const struct fc_hash *id)
{
    enum fc_err err = fc_hash_folder_write(home, &fc_folder_dropped, id, fc_span_str(""));
    for (size_t i = 0; i < entries->count && err == FC_OK; i++)
        if (entries->items[i].folder && fc_hash_eq(&entries->items[i].id, id))
            fc_hash_folder_remove(home, entries->items[i].folder, &entries->items[i].file.name);
    return err;
}

/* Removes the dropped records from to-sign.fcr, where `review` keeps partly signed records, and
 * deletes their contacts. A carry list is kept or removed with the charter that follows it, and a
 * continuation with its certificate. */
static enum fc_err prune_dropped(const struct fc_home *home, const struct entries *entries)
{
    const struct fc_record_file *file = &entries->to_sign;
    struct fc_buf kept = {};
    for (size_t i = 0; i < file->count; i++) {
        const bool belongs_to_next =
            file->records[i].type == FC_RECORD_CARRY && i + 1 < file->count;
        size_t owner = belongs_to_next ? i + 1 : i;
        while (owner > 0 && fc_pair_is_continuation_record(&file->records[owner]))
            owner--;
        if (!fc_hash_folder_has(home, &fc_folder_dropped, &file->records[owner].hash))
            fc_buf_put(&kept, file->records[i].bytes);
    }

    enum fc_err err = fc_buf_check(&kept);
    if (err == FC_OK && kept.len < file->bytes.len) {
        if (kept.len > 0)
            err = fc_file_write(entries->to_sign_path, fc_buf_span(&kept), 0644, false);
        else if (unlink(entries->to_sign_path) != 0)
            err = FC_E_IO;
    }
    fc_contacts_prune(home, nullptr);
    fc_buf_finish(&kept);
    return err;
}

/* Sets `id` to the hash of the one record that matches `prefix`. Returns FC_E_ARG if several
 * different records match. */
static enum fc_err match_prefix(const struct entries *entries, bool use_stable_id,
                                const char *prefix, struct fc_hash *id)
{
    size_t len = strlen(prefix);
    bool found = false;
    if (len == 0 || len > 64 || strspn(prefix, "0123456789abcdef") != len)
        return FC_E_ARG;
    for (size_t i = 0; i < entries->count; i++) {
        char digits[65];
        fc_hex(use_stable_id ? entries->items[i].stable_id.b : entries->items[i].id.b, 32, digits);
        if (strncmp(digits, prefix, len) != 0)
            continue;
        if (found && !fc_hash_eq(id, &entries->items[i].id))
            return FC_E_ARG;
        found = true;
        *id = entries->items[i].id;
    }
    return found ? FC_OK : FC_E_MISSING;
}

/* Finds the one record whose hash, or failing that whose stable id, has the prefix. */
static enum fc_err resolve_prefix(const struct entries *entries, const char *prefix,
                                  struct fc_hash *id)
{
    enum fc_err err = match_prefix(entries, false, prefix, id);
    if (err != FC_E_MISSING)
        return err;
    return match_prefix(entries, true, prefix, id);
}

enum fc_err fc_dropping_by_id(const struct fc_home *home, const char *const *prefixes, size_t count,
                              size_t *bad_index)
{
    struct entries entries;
    struct fc_hash id;
    enum fc_err err = list_entries(home, &entries);

    /* Check all prefixes before anything is dropped. */
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        *bad_index = i;
        err = resolve_prefix(&entries, prefixes[i], &id);
    }

    for (size_t i = 0; i < count && err == FC_OK; i++) {
        *bad_index = i;
        err = resolve_prefix(&entries, prefixes[i], &id);
        if (err == FC_OK)
            err = drop_record(home, &entries, &id);
    }
    if (err == FC_OK)
        err = prune_dropped(home, &entries);
    entries_finish(&entries);
    return err;
}

enum fc_err fc_dropping_by_age(const struct fc_home *home, uint64_t before_ms, unsigned *dropped)
{
    struct entries entries;
    enum fc_err err = list_entries(home, &entries);
    *dropped = 0;
    for (size_t i = 0; i < entries.count && err == FC_OK; i++) {
        const struct entry *entry = &entries.items[i];
        const uint64_t written_ms = entry->file.written_ms / 1000 * 1000; /* whole seconds */
        /* The file is gone if another copy of the record was dropped earlier in this loop. */
        if (entry->folder && written_ms < before_ms &&
            fc_hash_folder_has(home, entry->folder, &entry->file.name)) {
            err = drop_record(home, &entries, &entry->id);
            if (err == FC_OK)
                (*dropped)++;
        }
    }
    if (err == FC_OK)
        err = prune_dropped(home, &entries);
    entries_finish(&entries);
    return err;
}

enum fc_err fc_dropping_rejected(const struct fc_home *home, const struct fc_ledger *ledger)
{
    const struct fc_held *current = fc_ledger_charter(ledger, nullptr);
    struct fc_pending_records records;
    struct fc_decision_progress progress;
    enum fc_err err = fc_pending_records_read(home, &records);
    for (size_t i = 0; current && i < records.count && err == FC_OK; i++) {
        const struct fc_pending_record *item = &records.items[i];
        const char *const ids[] = {fc_hex_of(&item->record.hash)};
        size_t bad_index;
        if (!item->admission)
            continue;
        fc_progress_collect(home, &current->charter, &records, &item->subject, &progress);
        if (fc_declines_prevent_admission(&progress.declines, &current->charter))
            err = fc_dropping_by_id(home, ids, 1, &bad_index);
        if (err == FC_E_MISSING) /* already dropped, with another copy of the record */
            err = FC_OK;
    }
    fc_pending_records_finish(&records);
    return err;
}
