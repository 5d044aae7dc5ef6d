/* Traces the files of a plan to the sheets that were imported before. */
#include "node/control/change/sheet_plan.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/change/internal.h"
#include "store/util/append.h"
#include "store/util/sorted.h"

static const struct fc_plan_item *item_of(const struct fc_sheet_plan *sheets,
                                          const struct fc_sheet_key *key)
{
    return fc_plan_item_of(sheets->plan, &key->key_hash);
}

/* An origin that is recorded for a key that has no entry any more does not count. */
static uint32_t origin_of(const struct fc_sheet_plan *sheets, const struct fc_sheet_key *key)
{
    const struct fc_plan_item *item = item_of(sheets, key);
    return item && !item->exists ? 0 : fc_sheet_origin_of(&sheets->origins, &key->key_hash);
}

static bool is_of_input(const struct fc_sheet_plan *sheets, uint32_t sheet)
{
    for (size_t i = 0; i < sheets->file_count && sheet != 0; i++)
        if (sheets->sheets[i] == sheet)
            return true;
    return false;
}

/* -- which sheet a file is --------------------------------------------------------------------- */

/* A row that would replace another offer says nothing about its file. Nor does a service whose
 * sizes are there, because each sheet of its sizes may repeat it. */
static bool speaks_for_file(const struct fc_sheet_plan *sheets, const struct fc_sheet_key *key)
{
    const struct fc_plan_item *item = item_of(sheets, key);
    return !(item && (item->found & FC_HAZARD_REPLACES)) &&
           !fc_plan_has_sizes_of(sheets->plan, &key->key_hash);
}

/* Returns the most frequent of the votes that are not 0, or 0. */
static uint32_t most_frequent(uint32_t *votes, size_t count)
{
    uint32_t best = 0;
    size_t best_run = 0;
    if (count > 1)
        qsort(votes, count, sizeof *votes, fc_compare_u32);
    for (size_t first = 0, end = 0; first < count; first = end) {
        while (end < count && votes[end] == votes[first])
            end++;
        if (votes[first] != 0 && end - first > best_run) {
            best = votes[first];
            best_run = end - first;
        }
    }
    return best;
}

/* A row also votes for the sheet of the entry that it seems to duplicate. */
static enum fc_err match_files(struct fc_sheet_plan *sheets)
{
    const struct fc_plan *plan = sheets->plan;
    uint32_t *votes = calloc(sheets->key_count + plan->twins.count + 1, sizeof *votes);
    sheets->sheets = calloc(sheets->file_count + 1, sizeof *sheets->sheets);
    if (!votes || !sheets->sheets) {
        free(votes);
        return FC_E_NOMEM;
    }
    for (size_t file = 0, at = 0; file < sheets->file_count; file++) {
        size_t count = 0;
        for (; at < sheets->key_count && sheets->keys[at].file == file; at++)
            if (speaks_for_file(sheets, &sheets->keys[at]))
                votes[count++] = origin_of(sheets, &sheets->keys[at]);
        for (size_t i = 0; i < plan->twins.count; i++) {
            const struct fc_change twin =
                fc_plan_change_of(plan, &plan->items[plan->twins.items[i]]);
            if (strcmp(twin.place, sheets->files[file].path) == 0)
                votes[count++] = fc_sheet_origin_of(&sheets->origins, &plan->twins.existing[i]);
        }
        sheets->sheets[file] = most_frequent(votes, count);
    }
    free(votes);
    return FC_OK;
}

static enum fc_err check_other_sheets(struct fc_sheet_plan *sheets)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < sheets->key_count && err == FC_OK; i++) {
        const struct fc_sheet_key *key = &sheets->keys[i];
        struct fc_plan_item *item = fc_plan_item_of(sheets->plan, &key->key_hash);
        if (!item || item->document_len == 0 || key->names_its_entry ||
            (item->found & FC_HAZARD_REPLACES))
            continue;
        const uint32_t origin = origin_of(sheets, key);
        if (origin != 0 && !is_of_input(sheets, origin))
            err = fc_plan_find(sheets->plan, item, FC_HAZARD_REPLACES,
                               (struct fc_sheet_problem){.code = "other_sheet"},
                               "the offer with this ID comes from another sheet: change it there, "
                               "or give this row its own ID");
    }
    return err;
}

/* -- entries that are gone --------------------------------------------------------------------- */

static enum fc_err delete_gone(struct fc_sheet_plan *sheets, const struct fc_feed_item *old)
{
    char message[FC_KEY_BYTES_MAX + 96];
    const struct fc_change deletion = {
        .kind = FC_OP_DELETE, .key = old->key, .place = sheets->files[0].path};
    const enum fc_err err = fc_plan_add(sheets->plan, &deletion);
    if (err != FC_OK || !sheets->exported || old->entry.version <= sheets->exported)
        return err;
    (void)snprintf(message, sizeof message,
                   "%s was added or changed after the export, and would be deleted", old->key);
    const struct fc_hazard_finding finding = {.hazard = FC_HAZARD_CONFLICT,
                                              .key = old->key,
                                              .problem = {.code = "newer_offer",
                                                          .value = old->key,
                                                          .message = fc_sheet_printable(message)}};
    return fc_plan_report(sheets->plan, &finding);
}

static bool deletes(const struct fc_sheet_plan *sheets)
{
    return sheets->limit.is_given && sheets->failed == 0;
}

static enum fc_err add_if_gone(void *ctx, size_t, const struct fc_feed_item *old)
{
    struct fc_sheet_plan *sheets = ctx;
    if (!old || old->entry.audience != sheets->plan->audience ||
        !fc_sheet_created_document(old->document) || fc_sheet_listed_document(old->document) ||
        fc_plan_place(sheets->plan, &old->entry.key_hash))
        return FC_OK;
    const bool is_newer = sheets->exported && old->entry.version > sheets->exported;
    if (!is_newer || (sheets->plan->options.accepted & FC_HAZARD_CONFLICT)) {
        fc_buf_append(&sheets->gone, old->key, strlen(old->key) + 1);
        sheets->gone_count++;
    }
    const enum fc_err err = fc_buf_check(&sheets->gone);
    return err == FC_OK && deletes(sheets) ? delete_gone(sheets, old) : err;
}

static bool is_lacking(void *ctx, const struct fc_entry *entry)
{
    const struct fc_sheet_plan *sheets = ctx;
    return !fc_plan_place(sheets->plan, &entry->key_hash) &&
           (!sheets->prefix || fc_span_begins(entry->key, fc_span_str(sheets->prefix)));
}

static enum fc_err add_version(struct fc_plan_feed *feed, const struct fc_hash *key_hash,
                               struct fc_hash_map *versions)
{
    struct fc_feed_entry entry;
    const enum fc_err err = fc_plan_feed_find(feed, key_hash, &entry, nullptr);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    const struct fc_span version = fc_span(&entry.version, sizeof entry.version);
    return fc_hash_map_get(versions, version) ? FC_OK
                                              : fc_hash_map_add(versions, version, nullptr, 0);
}

/* The origins of an earlier release's entries are not recorded, nor are those in a restored home.
 * Such an entry is this input's if it was signed together with one that the input has. */
static enum fc_err adopt_unknown(struct fc_sheet_plan *sheets)
{
    const struct fc_plan *plan = sheets->plan;
    struct fc_hash_map versions = {};
    size_t count = 0;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < sheets->key_count && err == FC_OK; i++) {
        const struct fc_sheet_key *key = &sheets->keys[i];
        const struct fc_plan_item *item = item_of(sheets, key);
        if (sheets->sheets[key->file] == 0 && !key->names_its_entry && (!item || item->exists) &&
            speaks_for_file(sheets, key))
            err = add_version(plan->feed, &key->key_hash, &versions);
    }
    for (size_t i = 0; i < plan->twins.count && err == FC_OK; i++)
        if (fc_sheet_origin_of(&sheets->origins, &plan->twins.existing[i]) == 0)
            err = add_version(plan->feed, &plan->twins.existing[i], &versions);
    if (err == FC_OK && versions.table.count > 0)
        err = fc_plan_feed_load_list(plan->feed);
    const struct fc_feed_entry *list = fc_plan_feed_list(plan->feed, &count);
    for (size_t i = 0; i < count && versions.table.count > 0 && err == FC_OK; i++)
        if (fc_hash_map_get(&versions, fc_span(&list[i].version, sizeof list[i].version)) &&
            !fc_plan_place(plan, &list[i].key_hash) &&
            fc_sheet_origin_of(&sheets->origins, &list[i].key_hash) == 0)
            fc_buf_append(&sheets->adopted, &list[i].key_hash, sizeof list[i].key_hash);
    fc_hash_map_finish(&versions);
    return err == FC_OK ? fc_buf_check(&sheets->adopted) : err;
}

/* If nothing is deleted, gone entries only make a remark. That must not cost more than the input.
 */
static bool is_worth_reading(const struct fc_sheet_plan *sheets, uint64_t entries)
{
    enum { ENTRIES_FREE = 256, ENTRIES_PER_ROW = 4 };
    return deletes(sheets) || entries <= ENTRIES_FREE + (ENTRIES_PER_ROW * sheets->key_count);
}

struct candidates {
    struct fc_sheet_plan *sheets;
    const struct fc_hash *key_hashes;
};

static enum fc_err check_candidate(void *ctx, size_t index, const struct fc_feed_item *old)
{
    const struct candidates *candidates = ctx;
    if (!old)
        return fc_sheet_origins_set(&candidates->sheets->origins, &candidates->key_hashes[index],
                                    0);
    return add_if_gone(candidates->sheets, index, old);
}

static enum fc_err find_gone_by_origin(struct fc_sheet_plan *sheets)
{
    struct fc_buf lacking = {};
    size_t count;
    const struct fc_origin_row *rows = fc_sheet_origins_rows(&sheets->origins, &count);
    fc_buf_put(&lacking, fc_buf_span(&sheets->adopted));
    for (size_t i = 0; i < count; i++)
        if (is_of_input(sheets, rows[i].sheet) && !fc_plan_place(sheets->plan, &rows[i].key_hash))
            fc_buf_append(&lacking, &rows[i].key_hash, sizeof rows[i].key_hash);
    struct candidates candidates = {sheets, fc_hashes_in(&lacking, &count)};
    enum fc_err err = fc_buf_check(&lacking);
    if (err == FC_OK && is_worth_reading(sheets, count))
        err = fc_plan_feed_read(sheets->plan->feed, candidates.key_hashes, count, check_candidate,
                                &candidates);
    fc_buf_finish(&lacking);
    return err;
}

static enum fc_err find_gone(struct fc_sheet_plan *sheets)
{
    struct fc_plan *plan = sheets->plan;
    const bool spans_sheets = (sheets->prefix || sheets->exported) &&
                              is_worth_reading(sheets, fc_plan_feed_size(plan->feed));
    enum fc_err err = adopt_unknown(sheets);
    if (err == FC_OK && spans_sheets)
        err = fc_plan_feed_scan(plan->feed, is_lacking, add_if_gone, sheets);
    else if (err == FC_OK)
        err = find_gone_by_origin(sheets);
    sheets->earlier_count = plan->existing_keys + sheets->gone_count;
    if (err != FC_OK || !deletes(sheets))
        return err;
    return fc_plan_limit_deletions(plan, &sheets->limit, sheets->gone_count, sheets->earlier_count,
                                   (const char *)sheets->gone.data);
}

enum fc_err fc_sheet_plan_trace(struct fc_sheet_plan *sheets)
{
    const struct fc_plan *plan = sheets->plan;
    enum fc_err err = FC_OK;
    if (plan->options.home)
        err = fc_sheet_origins_load(&sheets->origins, plan->options.home,
                                    fc_plan_feed_participant(plan->feed));
    if (err == FC_OK)
        err = match_files(sheets);
    if (err == FC_OK)
        err = check_other_sheets(sheets);
    return err == FC_OK ? find_gone(sheets) : err;
}

/* -- remembering ------------------------------------------------------------------------------- */

/* An entry changes its sheet only if a row has changed it. */
static bool joins_sheet(const struct fc_sheet_plan *sheets, const struct fc_sheet_key *key)
{
    const struct fc_plan_item *item = item_of(sheets, key);
    const uint32_t origin = origin_of(sheets, key);
    if (key->names_its_entry || (item && item->held && !item->exists) ||
        (item && (item->held & FC_HAZARD_REPLACES)))
        return false;
    return origin == 0 || is_of_input(sheets, origin) ||
           (item && !item->held && item->document_len > 0);
}

enum fc_err fc_sheet_plan_remember(struct fc_sheet_plan *sheets)
{
    uint32_t highest = fc_sheet_origins_highest(&sheets->origins);
    size_t count;
    enum fc_err err = FC_OK;
    if (fc_plan_is_stopped(sheets->plan))
        return FC_OK;
    for (size_t i = 0; i < sheets->file_count; i++)
        if (sheets->sheets[i] == 0)
            sheets->sheets[i] = ++highest;
    for (size_t i = 0; i < sheets->key_count && err == FC_OK; i++)
        if (joins_sheet(sheets, &sheets->keys[i]))
            err = fc_sheet_origins_set(&sheets->origins, &sheets->keys[i].key_hash,
                                       sheets->sheets[sheets->keys[i].file]);
    /* Among several files, it is unknown which of them has lost the adopted entries. */
    const struct fc_hash *adopted = fc_hashes_in(&sheets->adopted, &count);
    for (size_t i = 0; i < count && sheets->file_count == 1 && err == FC_OK; i++)
        err = fc_sheet_origins_set(&sheets->origins, &adopted[i], sheets->sheets[0]);
    return err == FC_OK ? fc_sheet_origins_save(&sheets->origins) : err;
}
