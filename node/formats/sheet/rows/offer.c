/* Imports one offer from a sheet. `group` lists the offer's rows. The published entry, if there is
 * one, is loaded into `reading->model` as an editable graph, and the rows' cells are applied to it.
 * If that changes anything, the graph is written as a new document. The outcome goes to the
 * caller's callbacks in `reading->sink`.
 *
 * Problems with the offer are not returned as error codes. They go to fc_sheet_report, whose bool
 * argument is true for a warning. An error sets `reading->failed`, and affects only this offer.
 * `reading->merged.index` is the offer's first row. */

#include "node/formats/sheet/rows/member_identifier.h"
#include "node/formats/sheet/rows/offer_cells.h"
#include "node/formats/sheet/rows/offer_fields.h"
#include "node/formats/sheet/rows/row_hazards.h"
#include "store/core/record/part.h"
#include "store/model/description/document.h"

/* Returns the field's first value in any language, or NULL. */
static const char *first_value(struct fc_sheet_model *model, enum fc_sheet_field_id field)
{
    const struct fc_sheet_statement *found = fc_sheet_find_statement(
        model->subject->first,
        fc_sheet_predicate(model->subject, &fc_sheet_fields[field].property));
    return found ? fc_sheet_render_value(model, field, found) : nullptr;
}

/* A missing title is an error, and any other missing field a warning. */
static void report_missing(struct fc_sheet_reading *reading, enum fc_sheet_field_id field,
                           const char *message)
{
    const struct fc_sheet_cell place =
        fc_sheet_place_of_field(reading, reading->merged.index, field);
    fc_sheet_report(reading, &place, "missing_value", field != FC_COL_TITLE, "%s", message);
}

/* Applies the offer's cells to the model, and then checks that the required fields are there. A
 * published entry that never had a title does not need one. */
static void patch_entry(struct fc_sheet_reading *reading)
{
    struct fc_sheet_model *model = &reading->model;
    const struct fc_sheet_statement *old_title = fc_sheet_find_statement(
        model->subject->first,
        fc_sheet_predicate(model->subject, &fc_sheet_fields[FC_COL_TITLE].property));
    bool needs_title = reading->is_new || old_title;
    const char *old_publisher = fc_sheet_publisher_name(model);

    fc_sheet_patch_fields(reading);
    fc_sheet_patch_files(reading);
    if (reading->failed)
        return;
    fc_sheet_update_member_identifier(reading, old_publisher);

    enum fc_sheet_kind kind = fc_sheet_kind_of(model->subject);
    if (needs_title && !first_value(model, FC_COL_TITLE))
        report_missing(reading, FC_COL_TITLE, "the title is missing: add one, or remove the row");
    else if (reading->is_new && kind == FC_SHEET_DATASET && !first_value(model, FC_COL_DESCRIPTION))
        report_missing(reading, FC_COL_DESCRIPTION,
                       "the description is missing, which DCAT-AP requires of a dataset: add one");
    else if (reading->is_new && kind == FC_SHEET_API && !first_value(model, FC_COL_ENDPOINT))
        report_missing(reading, FC_COL_ENDPOINT,
                       "the endpoint URL is missing, which DCAT-AP requires of an API: add one");
}

/* Fails with FC_E_SUBJECT if the new document would be published under another key. */
static enum fc_err check_key(struct fc_sheet_reading *reading, const char *key)
{
    struct fc_document document = {};
    enum fc_err err = fc_document_identify(fc_buf_span(&reading->document), &document, nullptr);
    if (err == FC_OK && (!document.key || strcmp(document.key, key) != 0))
        err = FC_E_SUBJECT;
    fc_document_finish(&document);
    return err;
}

/* Writes the model to `reading->document`. Any error but FC_E_NOMEM is reported and fails only this
 * offer. */
static enum fc_err write_entry(struct fc_sheet_reading *reading, const char *key)
{
    const struct fc_sheet_cell place = {.row = reading->merged.index};
    if (reading->model.origin == FC_ORIGIN_READ_ONLY) {
        fc_sheet_report(reading, &place, "not_editable", false,
                        "\"%.60s\" was edited, but this entry is signed or has members that are "
                        "not JSON-LD: undo the edit, change its document and publish that",
                        reading->changes[0]);
        return FC_OK;
    }
    enum fc_err err = fc_sheet_model_write(&reading->model, &reading->document);
    if (err == FC_OK && reading->document.len > FC_CONTENT_BYTES_MAX)
        err = FC_E_BOUND;
    if (err == FC_OK)
        err = check_key(reading, key);
    if (err == FC_E_BOUND)
        fc_sheet_report(reading, &place, "too_large", false,
                        "the offer is larger than the limit of %d MiB: split it",
                        FC_CONTENT_BYTES_MAX >> 20);
    else if (err != FC_OK && err != FC_E_NOMEM)
        fc_sheet_report(reading, &place, "invalid_offer", false,
                        "the offer cannot be published under the key %.100s: use a shorter or "
                        "simpler ID",
                        key);
    return err == FC_E_NOMEM ? err : FC_OK;
}

/* Loads the published entry, if there is one, into the model, and resets the offer's state. An
 * entry that was blocked and has lost its document (FC_E_WITHHELD) counts as new. */
static enum fc_err load_entry(struct fc_sheet_reading *reading, const char *key)
{
    const struct fc_sheet_sink *sink = reading->sink;
    fc_buf_clear(&reading->current);
    enum fc_err err = FC_E_MISSING;
    if (sink->get_published && key[0])
        err = sink->get_published(sink->ctx, key, &reading->current);
    const struct fc_span current = fc_buf_span(&reading->current);
    reading->is_new = err != FC_OK;
    reading->withheld = err == FC_E_WITHHELD;
    reading->failed = reading->skipped = reading->depends_on_service = false;
    reading->change_count = 0;
    fc_sheet_model_load(&reading->model, key, reading->is_new ? nullptr : &current);
    if (err != FC_OK && err != FC_E_MISSING && err != FC_E_WITHHELD)
        return err;
    return reading->model.err;
}

/* Applies the rows without reporting anything, and returns whether they are valid. This changes the
 * model, which must be loaded again afterwards. */
static bool try_rows(struct fc_sheet_reading *reading)
{
    reading->silent = true;
    patch_entry(reading);
    reading->silent = false;
    const bool valid = !reading->failed;
    reading->failed = false;
    return valid;
}

/* Loads the entry and applies the group's rows to it. FC_OK does not mean that the offer is valid:
 * that outcome is in `reading->failed` and `reading->skipped`. */
static enum fc_err apply_rows(struct fc_sheet_reading *reading, const struct fc_sheet_group *group,
                              const char *key)
{
    enum fc_err err = load_entry(reading, key);
    reading->export_version = 0; /* the export's version, which the token check sets */
    if (err == FC_OK && fc_part_is(fc_span_str(key)))
        fc_sheet_report(
            reading, &(struct fc_sheet_cell){.row = group->first}, "not_editable", false,
            "this is a part of a large dataset, and follows that dataset: remove its rows");
    else if (err == FC_OK && group->count > FC_SHEET_OFFER_ROWS_MAX)
        fc_sheet_report(reading, &(struct fc_sheet_cell){.row = group->first}, "too_large", false,
                        "the offer has more than the limit of %d rows: split it",
                        FC_SHEET_OFFER_ROWS_MAX);
    if (err != FC_OK || reading->failed)
        return err;
    if (!fc_sheet_collect_cells(reading, group) || reading->failed)
        return FC_OK; /* if memory ran out, the caller finds that in `model.err` */

    /* The token of an exported row shows whether the entry has changed since the export. If it has,
     * the check applies the rows on trial, to see whether they would undo that change. */
    const bool tried = fc_sheet_check_token(reading, try_rows);
    if (reading->failed || reading->skipped)
        return FC_OK;
    if (tried) {
        /* Undo the trial. Do not fetch the entry again, because it may have changed. */
        const struct fc_span current = fc_buf_span(&reading->current);
        reading->change_count = 0;
        fc_sheet_model_load(&reading->model, key, reading->is_new ? nullptr : &current);
        if (!fc_sheet_collect_cells(reading, group))
            return FC_OK;
    }
    patch_entry(reading);
    fc_sheet_check_row_hazards(reading);
    return FC_OK;
}

static enum fc_sheet_change outcome_of(const struct fc_sheet_reading *reading)
{
    if (reading->failed)
        return FC_SHEET_FAILED;
    if (reading->skipped)
        return FC_SHEET_SKIPPED;
    if (reading->is_new)
        return FC_SHEET_ADDED;
    return reading->change_count > 0 ? FC_SHEET_CHANGED : FC_SHEET_UNCHANGED;
}

/* Applies the rows, and fills in the result. */
static enum fc_err build_offer(struct fc_sheet_reading *reading, const struct fc_sheet_group *group,
                               struct fc_sheet_offer *offer)
{
    const char *key = offer->key;
    enum fc_err err = apply_rows(reading, group, key);
    if (err != FC_OK)
        return err;
    bool changed =
        !reading->failed && !reading->skipped && (reading->is_new || reading->change_count > 0);
    const char *title = first_value(&reading->model, FC_COL_TITLE);
    err = reading->model.err;
    if (err == FC_OK && changed)
        err = write_entry(reading, key);

    if (err == FC_OK)
        err = fc_sheet_flush_hazards(reading, key);
    offer->change = outcome_of(reading);
    offer->title = title ? title : "";
    offer->exported = reading->export_version;
    if (changed && !reading->failed)
        offer->document = fc_buf_span(&reading->document);
    if (offer->change == FC_SHEET_CHANGED) {
        offer->published = fc_buf_span(&reading->current);
        offer->field_count = reading->change_count;
    }
    return err;
}

/* Announces as many of the coming offers as have just been loaded in a row. So a sheet in which few
 * rows have changed fetches few documents in vain. */
static enum fc_err read_ahead(struct fc_sheet_reading *reading, const struct fc_sheet_group *group)
{
    const struct fc_sheet_sink *sink = reading->sink;
    const char *keys[FC_SHEET_READ_AHEAD_KEYS];
    const size_t first = (size_t)(group - reading->groups);
    const size_t wanted = ++reading->consecutive_loads;
    size_t count = 0;
    if (!sink->read_ahead || wanted == 1 || first < reading->read_ahead_end)
        return FC_OK;
    for (;
         count < wanted && count < FC_SHEET_READ_AHEAD_KEYS && first + count < reading->group_count;
         count++)
        keys[count] = (const char *)reading->keys.bytes + group[count].key;
    reading->read_ahead_end = first + count;
    return sink->read_ahead(sink->ctx, keys, count);
}

enum fc_err fc_sheet_read_offer(struct fc_sheet_reading *reading,
                                const struct fc_sheet_group *group)
{
    const struct fc_sheet_sink *sink = reading->sink;
    const struct fc_workbook *book = &reading->book;
    const struct fc_workbook_row *row = &book->rows[group->first];
    struct fc_sheet_offer offer = {
        .change = FC_SHEET_UNCHANGED,
        .key = (const char *)reading->keys.bytes + group->key,
        .title = "",
        .worksheet = fc_workbook_text(book, book->worksheets[row->worksheet].name),
        .row = row->number,
        .fields = reading->changes,
        .is_update = !fc_sheet_place_of_field(reading, group->first, FC_COL_TITLE).column};
    struct fc_hash fingerprint;
    const bool is_hashed =
        sink->is_current && fc_sheet_fingerprint_rows(reading, group, &fingerprint);
    if (is_hashed && sink->is_current(sink->ctx, offer.key, &fingerprint)) {
        reading->consecutive_loads = 0;
        return sink->offer(sink->ctx, &offer);
    }

    const uint64_t problems_before = reading->problem_count;
    enum fc_err err = read_ahead(reading, group);
    if (err == FC_OK)
        err = build_offer(reading, group, &offer);
    if (is_hashed && reading->problem_count == problems_before && !reading->failed &&
        !reading->depends_on_service)
        offer.fingerprint = &fingerprint;
    return err == FC_OK ? sink->offer(sink->ctx, &offer) : err;
}
