/* Every exported row has a token in its last column, which keeps an old export from undoing later
 * changes to the entry. The token records the entry's state at the time of the export, as a digest
 * with one hash for each column (digest.h). Separate hashes let the user delete columns, and let an
 * import tell a new edit from one that it has already imported.
 *
 * The form is fc1-PARTICIPANT-KEY-COLUMNS-VERSION-CHECKz, in hexadecimal. KEY is a hash of the
 * entry's key. COLUMNS is the digest: a 2-byte number and a 3-byte hash for each filled column.
 * VERSION is the highest version of any exported entry. CHECK is a hash of all that precedes it.
 * The letters at both ends keep a spreadsheet program from taking the token for a number, or
 * incrementing it when a row is filled down. */
#include <inttypes.h>
#include <stdlib.h>

#include "node/formats/sheet/reading.h"
#include "node/formats/sheet/rows/digest.h"
#include "node/formats/sheet/service.h"
#include "store/util/append.h"
#include "store/util/crypto.h"

enum {
    OWNER_CHARS = sizeof "fc1-12345678-" - 1,            /* up to and including PARTICIPANT */
    PREFIX_CHARS = OWNER_CHARS + sizeof "12345678-" - 1, /* up to and including KEY */
    CHECKSUM_CHARS = sizeof "-123456z" - 1,
    COLUMN_BYTES = 5,
};

static char *write_prefix(const struct fc_hash *participant, const char *key,
                          char out[PREFIX_CHARS + 1])
{
    char owner[9], entry[9];
    const struct fc_hash hash = fc_hash("fedcat.row.1", fc_span_str(key));
    fc_hex(participant->b, 4, owner);
    fc_hex(hash.b, 4, entry);
    (void)snprintf(out, PREFIX_CHARS + 1, "fc1-%s-%s-", owner, entry);
    return out;
}

static char *write_checksum(struct fc_span token, char out[CHECKSUM_CHARS + 1])
{
    (void)snprintf(out, CHECKSUM_CHARS + 1, "-%06" PRIx32 "z",
                   fc_sheet_short_hash(token) & FC_SHEET_HASH_MASK);
    return out;
}

void fc_sheet_token_begin(struct fc_sheet_model *model, const struct fc_sheet_text *texts,
                          const struct fc_hash *participant, struct fc_buf *token)
{
    struct fc_sheet_digest digest = {};
    char text[PREFIX_CHARS + 1];
    fc_sheet_digest_entry(model, texts, &digest);
    fc_buf_text(token, write_prefix(participant, model->subject->iri, text));
    for (size_t i = 0; i < digest.count; i++) {
        const uint16_t column = digest.columns[i].column;
        const uint32_t hash = digest.columns[i].hash;
        const uint8_t bytes[COLUMN_BYTES] = {(uint8_t)(column >> 8), (uint8_t)column,
                                             (uint8_t)(hash >> 16), (uint8_t)(hash >> 8),
                                             (uint8_t)hash};
        fc_hex(bytes, sizeof bytes, text);
        fc_buf_text(token, text);
    }
}

void fc_sheet_token_end(uint64_t version, struct fc_buf *token)
{
    char text[24];
    (void)snprintf(text, sizeof text, "-%" PRIx64, version);
    fc_buf_text(token, text);
    fc_buf_text(token, write_checksum(fc_buf_span(token), text));
}

/* Returns false if the token is damaged. */
static bool parse_token(const char *token, struct fc_sheet_digest *digest, uint64_t *version)
{
    char checksum[CHECKSUM_CHARS + 1], hex[2 * COLUMN_BYTES + 1] = "";
    uint8_t bytes[COLUMN_BYTES];
    const size_t len = strlen(token);
    if (len < PREFIX_CHARS + CHECKSUM_CHARS)
        return false;
    const size_t body_len = len - CHECKSUM_CHARS;
    write_checksum(fc_span(token, body_len), checksum);
    if (strcmp(token + body_len, checksum) != 0)
        return false;

    const char *at = token + PREFIX_CHARS, *end = at + strcspn(at, "-");
    for (; end - at >= (ptrdiff_t)sizeof hex - 1; at += sizeof hex - 1) {
        memcpy(hex, at, sizeof hex - 1);
        if (fc_unhex(hex, bytes, sizeof bytes) != FC_OK)
            return false;
        fc_sheet_digest_add(digest, (uint16_t)(bytes[0] << 8 | bytes[1]),
                            (uint32_t)bytes[2] << 16 | (uint32_t)bytes[3] << 8 | bytes[4]);
    }
    *version = *end ? strtoull(end + 1, nullptr, 16) : 0;
    return true;
}

/* If an offer's rows have different tokens, the highest of these values counts. Another
 * participant's token counts as TOKEN_NONE. */
enum token_status { TOKEN_NONE, TOKEN_OF_ANOTHER_KEY, TOKEN_DAMAGED, TOKEN_VALID };

/* Returns the best status of the tokens in an offer's rows, and fills `exported` from a valid one.
 * Any intact token of this participant also sets `reading->export_version`. A truncated token,
 * which lacks its final "z", still shows whose it is if its prefix is complete. */
static enum token_status find_token(struct fc_sheet_reading *reading,
                                    struct fc_sheet_digest *exported)
{
    const struct fc_hash *participant = reading->options->participant;
    const struct fc_sheet_cell *cell = fc_sheet_cells_of(reading, &reading->merged, FC_COL_TOKEN);
    enum token_status best = TOKEN_NONE;
    char prefix[PREFIX_CHARS + 1];
    for (; participant && cell && best != TOKEN_VALID; cell = cell->next) {
        uint64_t version = 0;
        *exported = (struct fc_sheet_digest){};
        write_prefix(participant, reading->model.subject->iri, prefix);
        const bool intact = parse_token(cell->text, exported, &version);
        const bool is_same_participant = strncmp(cell->text, prefix, OWNER_CHARS) == 0;
        const bool is_truncated = strncmp(cell->text, "fc1-", 4) == 0 &&
                                  strlen(cell->text) >= PREFIX_CHARS && !strchr(cell->text, 'z');
        /* A readable prefix that is not the expected one means that the row was copied from another
         * offer, or from another participant's export. */
        enum token_status status = intact ? TOKEN_VALID : TOKEN_DAMAGED;
        if ((intact || is_truncated) && strncmp(cell->text, prefix, PREFIX_CHARS) != 0)
            status = is_same_participant ? TOKEN_OF_ANOTHER_KEY : TOKEN_NONE;
        if (intact && is_same_participant)
            reading->export_version = version;
        if (status > best)
            best = status;
    }
    return best;
}

/* An export of release 0.4 or earlier has none of the columns for buyers. The user may have deleted
 * them from a later export, but its token still lists those that were filled. */
static bool is_legacy_export(const struct fc_sheet_reading *reading,
                             const struct fc_sheet_digest *exported)
{
    for (size_t i = 0; i < reading->slot_count; i++)
        if (fc_sheet_is_buyers_field(reading->slots[i].field))
            return false;
    for (size_t i = 0; i < exported->count; i++)
        if (fc_sheet_is_buyers_field(exported->columns[i].column % FC_SHEET_FIELD_NUMBERS))
            return false;
    return true;
}

/* Whether the price's columns were exported as they would be now. */
static bool has_main_plan(struct fc_sheet_model *model, const struct fc_sheet_digest *exported)
{
    const struct fc_sheet_statement *plan = fc_sheet_main_plan(model->subject);
    struct fc_sheet_digest current = {};
    if (!plan)
        return false;
    for (enum fc_sheet_field_id field = FC_COL_PRICE; field <= FC_COL_SETUP_FEE; field++) {
        const struct fc_sheet_text cell = {.field = field,
                                           .language = "",
                                           .text =
                                               fc_sheet_render_cell(model, plan->node, field, "")};
        fc_sheet_digest_entry(model, &cell, &current);
        if (fc_sheet_digests_differ(&current, exported, fc_sheet_column_number(field, "")))
            return false;
    }
    return true;
}

/* The four digests of a three-way comparison. Suppose that the title was A when it was exported,
 * and has since been changed to B. A row that still says A would undo that change, and one that
 * says C would overwrite it. A row that says B is harmless. */
struct comparison {
    struct fc_sheet_digest exported; /* the entry when it was exported */
    struct fc_sheet_digest current;  /* the entry as it is published now */
    struct fc_sheet_digest rows;     /* the sheet's cells */
    struct fc_sheet_digest result;   /* the current entry with the rows applied */
    /* The rendered cells from which `current` and `result` were computed, for messages. */
    const struct fc_sheet_text *current_texts, *result_texts;
};

static void report_conflict(struct fc_sheet_reading *reading, const struct comparison *comparison,
                            uint16_t column)
{
    enum { CONTEXT_BYTES = 60 };
    const struct fc_sheet_layout *layout = fc_sheet_layout_of(reading, reading->merged.index);
    const struct fc_sheet_locale *locale = &reading->options->locale;
    struct fc_sheet_cell place = {
        .row = reading->merged.index,
        .text = fc_sheet_column_text(&reading->model, locale, comparison->result_texts, column),
        .published =
            fc_sheet_column_text(&reading->model, locale, comparison->current_texts, column)};
    for (size_t i = 0; i < layout->column_count && column != FC_SHEET_FILES_COLUMN; i++) {
        const struct fc_sheet_column *each = &layout->columns[i];
        if (each->is_imported &&
            fc_sheet_column_number(each->meaning.field, each->meaning.tag) == column)
            place.column = each;
    }

    /* Long texts are shown from a word shortly before they differ. */
    size_t common_len = 0, start = 0;
    while (place.text[common_len] && place.text[common_len] == place.published[common_len])
        common_len++;
    for (size_t i = 0; common_len > CONTEXT_BYTES && i < common_len - CONTEXT_BYTES / 3; i++)
        start = place.text[i] == ' ' ? i + 1 : start;
    place.text += start;
    place.published += start;
    fc_sheet_report_hazard(
        reading, &place, FC_HAZARD_CONFLICT, "edit_conflict",
        "the offer now has \"%s%.120s\", and the sheet has \"%s%.120s\". It was "
        "changed after the export, by someone else or by an earlier import of this "
        "sheet: edit a new export",
        start ? "…" : "", place.published, start ? "…" : "", place.text);
}

/* Whether a column has changed since the export, and the rows would change it again. */
static bool is_overwritten(const struct comparison *comparison, uint16_t column)
{
    return fc_sheet_digests_differ(&comparison->current, &comparison->exported, column) &&
           fc_sheet_digests_differ(&comparison->current, &comparison->result, column);
}

/* Counts the columns in which the rows would overwrite a change made since the export, and reports
 * each if `report` is set. */
static size_t count_overwritten(struct fc_sheet_reading *reading,
                                const struct comparison *comparison, bool report)
{
    const struct fc_sheet_digest *current = &comparison->current, *result = &comparison->result;
    size_t count = 0;
    bool file_column_changed = false;
    /* Visit the columns of `current`, and then those that only `result` has. */
    for (size_t i = 0; i < current->count + result->count; i++) {
        const bool is_current = i < current->count;
        const uint16_t column =
            is_current ? current->columns[i].column : result->columns[i - current->count].column;
        const bool was_visited =
            !is_current && fc_sheet_digest_find(current, column) < current->count;
        if (column == FC_SHEET_FILES_COLUMN || was_visited)
            continue;
        /* A column's number modulo FC_SHEET_FIELD_NUMBERS is its field. A file is a distribution of
         * the offer. */
        const bool is_of_file =
            fc_sheet_is_file_field(column % FC_SHEET_FIELD_NUMBERS) || column == FC_COL_LICENCE;
        if (is_of_file && fc_sheet_digests_differ(current, &comparison->exported, column))
            file_column_changed = true;
        if (!is_overwritten(comparison, column))
            continue;
        count++;
        if (report)
            report_conflict(reading, comparison, column);
    }

    /* The hash of a column ignores the order of rows, so it stays the same if two files exchange
     * values. FC_SHEET_FILES_COLUMN is an extra hash that detects this. It counts only if no real
     * column has a conflict or explains the change. */
    if (count > 0 || file_column_changed || !is_overwritten(comparison, FC_SHEET_FILES_COLUMN))
        return count;
    if (report)
        report_conflict(reading, comparison, FC_SHEET_FILES_COLUMN);
    return 1;
}

/* Whether the user edited the rows after the export. `applied` says that the rows were applied
 * without errors to a public entry. In that case an edit does not count if the entry already has
 * the same value, as it does when a sheet is imported twice. */
static bool is_edited(const struct comparison *comparison, bool applied)
{
    for (size_t i = 0; i < comparison->rows.count; i++) {
        const uint16_t column = comparison->rows.columns[i].column;
        if (!fc_sheet_digests_differ(&comparison->rows, &comparison->exported, column))
            continue;
        if (!applied || fc_sheet_digests_differ(&comparison->result, &comparison->current, column))
            return true;
    }
    return false;
}

/* Whether exporting the entry now would give the same digest. */
static bool is_unchanged(struct fc_sheet_model *model, const struct fc_sheet_digest *exported)
{
    struct fc_sheet_digest current = {};
    fc_sheet_digest_entry(model, fc_sheet_render_entry(model), &current);
    for (size_t i = 0; i < current.count; i++)
        if (fc_sheet_digests_differ(&current, exported, current.columns[i].column))
            return false;
    return current.count == exported->count;
}

/* Renders the model as the release that exported the sheet would, and returns the cells. */
static const struct fc_sheet_text *digest_as_exported(struct fc_sheet_reading *reading,
                                                      struct fc_sheet_digest *digest)
{
    struct fc_sheet_model *model = &reading->model;
    const struct fc_sheet_text *texts = reading->is_legacy_export
                                            ? fc_sheet_render_legacy_entry(model)
                                            : fc_sheet_render_entry(model);
    fc_sheet_digest_entry(model, texts, digest);
    return texts;
}

/* If the entry has changed since the export, applies the rows on trial. Rows that would undo the
 * change are a conflict if they were edited, and are skipped otherwise. Returns whether the trial
 * was made. */
static bool check_conflicts(struct fc_sheet_reading *reading, struct comparison *comparison,
                            fc_sheet_trial *try_rows)
{
    struct fc_sheet_model *model = &reading->model;
    const struct fc_sheet_sink *sink = reading->sink;
    const char *key = model->subject->iri;
    const char *removal = nullptr; /* why the offer is no longer public */
    if (reading->is_new)
        removal = "deleted";
    else if (sink->would_expose && sink->would_expose(sink->ctx, key))
        removal = "restricted";

    if (!removal && is_unchanged(model, &comparison->exported))
        return false;

    comparison->current_texts = digest_as_exported(reading, &comparison->current);
    fc_sheet_digest_rows(reading, &comparison->exported, &comparison->rows);
    const struct fc_sheet_cell *title = fc_sheet_cells_of(reading, &reading->merged, FC_COL_TITLE);
    const struct fc_sheet_cell place = {.row = reading->merged.index,
                                        .text = title ? title->text : key};
    const bool valid = try_rows(reading);
    comparison->result_texts = digest_as_exported(reading, &comparison->result);

    /* The outcomes are:
     * - The rows are valid and overwrite nothing: they are imported.
     * - They are edited and invalid: they fail with their own errors.
     * - They are edited and overwrite a change: count_overwritten reports each conflict, because
     *   `edited` is passed as its `report`. The review holds the offer.
     * - They are edited, but the offer was removed: that is a conflict too.
     * - Otherwise they are unedited and merely outdated, and are skipped. */
    const bool edited = is_edited(comparison, valid && !removal);
    if (!removal && valid && count_overwritten(reading, comparison, edited) == 0)
        return true;
    if (!removal && !valid && edited)
        return true; /* applying the rows again reports their errors */
    reading->skipped = !edited;
    if (!edited)
        fc_sheet_report(
            reading, &place, "outdated", true,
            "\"%.100s\" was skipped, because it was %s after the export. Use --force to "
            "import it anyway",
            place.text, removal ? removal : "changed");
    else if (removal)
        fc_sheet_report_hazard(
            reading, &place, FC_HAZARD_CONFLICT, "edit_conflict",
            "\"%.100s\" was edited, but the offer was %s after the export: remove its "
            "rows",
            place.text, removal);
    return true;
}

/* Checks the token of the offer that is being imported, and may mark the offer as failed or
 * skipped. The result is not the verdict: it says whether `try_rows` was called. That callback
 * applies the rows to the model on trial, so the caller must then load the model again. */
bool fc_sheet_check_token(struct fc_sheet_reading *reading, fc_sheet_trial *try_rows)
{
    reading->is_legacy_export = reading->exported_main_plan = false;
    if (!fc_sheet_cells_of(reading, &reading->merged, FC_COL_TOKEN))
        return false;
    struct comparison comparison = {};
    const enum token_status status = find_token(reading, &comparison.exported);
    reading->is_legacy_export = is_legacy_export(reading, &comparison.exported);
    reading->exported_main_plan =
        status == TOKEN_VALID && has_main_plan(&reading->model, &comparison.exported);
    const struct fc_sheet_cell place =
        fc_sheet_place_of_field(reading, reading->merged.index, FC_COL_TOKEN);
    if (status == TOKEN_NONE || reading->options->force)
        return false;
    /* If the entry was blocked and its document deleted (`withheld`), there is nothing to compare
     * with, and the rows count as a new offer. */
    if (status == TOKEN_VALID)
        return !reading->withheld && check_conflicts(reading, &comparison, try_rows);
    /* The row was normally copied and given another ID, which makes it a different offer. But the
     * key also changes if the user deleted the ID column. */
    if (status == TOKEN_OF_ANOTHER_KEY) {
        if (reading->is_new && !fc_sheet_place_of_field(reading, place.row, FC_COL_ID).column)
            fc_sheet_report(reading, &place, "invalid_offer", false,
                            "the ID column of this export is missing, so the offer would be "
                            "duplicated: restore it, or remove this column too");
        return false;
    }

    /* A damaged token matters only if the rows would change something. */
    if (try_rows(reading) && (reading->is_new || reading->change_count > 0))
        fc_sheet_report(reading, &place, "damaged_token", false,
                        "the token is damaged, so the row might undo a later change: edit a new "
                        "export, or clear this cell to import the row anyway");
    return true;
}
