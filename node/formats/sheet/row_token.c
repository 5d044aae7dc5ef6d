/* The token in an exported row, which keeps an old export from undoing later changes. It has a hash
 * for each column rather than one for the row, so that columns may be deleted, and so that an edit
 * can be told from an earlier one that was already imported.
 *
 * fc1-PARTICIPANT-KEY-COLUMNS-VERSION-CHECKz, in hexadecimal. KEY is a hash of the entry's key.
 * COLUMNS has a number and a hash for each column that is filled. The letters at both ends keep a
 * spreadsheet program from taking it for a number, or counting it up when a row is filled down. */
#include <inttypes.h>
#include <stdlib.h>

#include "node/formats/sheet/reading.h"
#include "store/util/append.h"
#include "store/util/crypto.h"
#include "store/util/json/json.h"
#include "store/util/quick_hash.h"

enum {
    OWNER_CHARS = sizeof "fc1-12345678-" - 1,
    HEAD_CHARS = OWNER_CHARS + sizeof "12345678-" - 1,
    TAIL_CHARS = sizeof "-123456z" - 1,
    COLUMN_BYTES = 5,
    HASH_MASK = 0xffffff,
    FIELD_NUMBERS = 64,
    /* Not a column: it changes if two files exchange values. */
    WHOLE_FILES = FC_COL_ID,
};
_Static_assert((int)FC_COLS <= (int)FIELD_NUMBERS, "a token has no number for every field");

struct digest { /* of an offer's rows, in any order */
    struct {
        uint16_t column;
        uint32_t hash; /* the sum of its items' hashes */
    } columns[FC_SHEET_SLOTS_MAX];
    size_t count;
};

static uint32_t short_hash(struct fc_span bytes)
{
    const struct fc_hash hash = fc_hash("fedcat.row.1", bytes);
    return (uint32_t)hash.b[0] << 16 | (uint32_t)hash.b[1] << 8 | hash.b[2];
}

static uint16_t column_number(enum fc_sheet_field_id field, const char *language)
{
    uint64_t hash = FC_FNV_BASIS;
    for (const char *at = language; *at; at++)
        hash = fc_fnv_byte(hash, (uint8_t)(*at | 0x20));
    return (uint16_t)(field + (language[0] ? FIELD_NUMBERS * (1 + hash % 1023) : 0));
}

static size_t index_of(const struct digest *digest, uint16_t column)
{
    size_t i = 0;
    while (i < digest->count && digest->columns[i].column != column)
        i++;
    return i;
}

static void add_hash(struct digest *digest, uint16_t column, uint32_t hash)
{
    const size_t i = index_of(digest, column);
    if (i == FC_SHEET_SLOTS_MAX)
        return;
    digest->count += i == digest->count;
    digest->columns[i].column = column;
    digest->columns[i].hash = (digest->columns[i].hash + hash) & HASH_MASK;
}

static uint32_t hash_of(const struct digest *digest, uint16_t column)
{
    const size_t i = index_of(digest, column);
    return i < digest->count ? digest->columns[i].hash : 0;
}

static bool differ(const struct digest *a, const struct digest *b, uint16_t column)
{
    return hash_of(a, column) != hash_of(b, column);
}

static uint32_t hash_cell(struct fc_sheet_model *model, enum fc_sheet_field_id field,
                          const struct fc_sheet_column *column, const char *text, bool local)
{
    struct fc_sheet_items items = fc_sheet_items(field, text);
    char normal[FC_LOCAL_BYTES];
    uint32_t sum = 0;
    for (const char *item; (item = fc_sheet_next_item(model, &items));)
        sum += short_hash(fc_span_str(
            local ? fc_sheet_normal(field, NULL, fc_sheet_from_local(model, field, item), normal)
                  : fc_sheet_normal(field, column, item, normal)));
    return sum;
}

static void digest_entry(struct fc_sheet_model *model, const struct fc_sheet_text *cell,
                         struct digest *digest)
{
    for (uint32_t file = 0; cell; cell = cell->next) {
        const uint32_t hash = hash_cell(model, cell->field, NULL, cell->text, false);
        add_hash(digest, column_number(cell->field, cell->language), hash);
        file += fc_sheet_is_file_field(cell->field) || cell->field == FC_COL_LICENCE ? hash : 0;
        if (cell->next && cell->next->row == cell->row)
            continue;
        char text[16];
        (void)snprintf(text, sizeof text, "%" PRIx32, file);
        if (cell->row > 0 || cell->next)
            add_hash(digest, WHOLE_FILES, short_hash(fc_span_str(text)));
        file = 0;
    }
}

/* A column that the sheet lacks counts as it was exported, and so does a translation of it. */
static void digest_rows(struct fc_sheet_reading *reading, const struct digest *exported,
                        struct digest *digest)
{
    for (size_t i = 0; i < reading->slot_count; i++) {
        const struct fc_sheet_slot *slot = &reading->slots[i];
        const bool by_row = fc_sheet_is_file_field(slot->field) || slot->field == FC_COL_LICENCE;
        const uint16_t column = column_number(slot->field, slot->language);
        uint32_t sums[2] = {0};
        if (!reading->merged.present[i] || slot->field == FC_COL_ID || slot->field == FC_COL_TOKEN)
            continue;
        for (size_t row = 0; row < (by_row ? reading->row_count : 1); row++)
            for (const struct fc_sheet_cell *cell = by_row ? reading->rows[row].cells[i]
                                                           : reading->merged.cells[i];
                 cell; cell = cell->next)
                for (int local = 0; local < 2; local++)
                    sums[local] +=
                        hash_cell(&reading->model, slot->field, cell->column, cell->text, local);
        add_hash(digest, column, sums[(sums[1] & HASH_MASK) == hash_of(exported, column)]);
    }
    for (size_t i = 0; i < exported->count; i++)
        if (index_of(digest, exported->columns[i].column) == digest->count)
            add_hash(digest, exported->columns[i].column, exported->columns[i].hash);
}

static char *write_head(const struct fc_hash *participant, const char *key,
                        char out[HEAD_CHARS + 1])
{
    char owner[9], entry[9];
    const struct fc_hash hash = fc_hash("fedcat.row.1", fc_span_str(key));
    fc_hex(participant->b, 4, owner);
    fc_hex(hash.b, 4, entry);
    (void)snprintf(out, HEAD_CHARS + 1, "fc1-%s-%s-", owner, entry);
    return out;
}

static char *write_tail(struct fc_span token, char out[TAIL_CHARS + 1])
{
    (void)snprintf(out, TAIL_CHARS + 1, "-%06" PRIx32 "z", short_hash(token) & HASH_MASK);
    return out;
}

void fc_sheet_token_begin(struct fc_sheet_model *model, const struct fc_sheet_text *texts,
                          const struct fc_hash *participant, struct fc_buf *token)
{
    struct digest digest = {0};
    char text[HEAD_CHARS + 1];
    digest_entry(model, texts, &digest);
    fc_buf_text(token, write_head(participant, model->subject->iri, text));
    for (size_t i = 0; i < digest.count; i++) {
        (void)snprintf(text, sizeof text, "%04x%06" PRIx32, digest.columns[i].column,
                       digest.columns[i].hash);
        fc_buf_text(token, text);
    }
}

void fc_sheet_token_end(uint64_t version, struct fc_buf *token)
{
    char text[24];
    (void)snprintf(text, sizeof text, "-%" PRIx64, version);
    fc_buf_text(token, text);
    fc_buf_text(token, write_tail(fc_buf_span(token), text));
}

static bool parse(const char *token, struct digest *digest, uint64_t *version)
{
    char tail[TAIL_CHARS + 1], hex[2 * COLUMN_BYTES + 1] = "";
    uint8_t bytes[COLUMN_BYTES];
    const size_t len = strlen(token);
    if (len < HEAD_CHARS + TAIL_CHARS ||
        strcmp(token + len - TAIL_CHARS, write_tail(fc_span(token, len - TAIL_CHARS), tail)) != 0)
        return false;
    const char *at = token + HEAD_CHARS, *end = at + strcspn(at, "-");
    for (; end - at >= (ptrdiff_t)sizeof hex - 1; at += sizeof hex - 1) {
        memcpy(hex, at, sizeof hex - 1);
        if (fc_unhex(hex, bytes, sizeof bytes) != FC_OK)
            return false;
        add_hash(digest, (uint16_t)(bytes[0] << 8 | bytes[1]),
                 (uint32_t)bytes[2] << 16 | (uint32_t)bytes[3] << 8 | bytes[4]);
    }
    *version = *end ? strtoull(end + 1, NULL, 16) : 0;
    return true;
}

enum token { TOKEN_NONE, TOKEN_OF_ANOTHER_KEY, TOKEN_DAMAGED, TOKEN_VALID };

/* Of the tokens in an offer's rows, the one that says most about it. A token that was cut short
 * still shows whose it is, unless that part is missing too. */
static enum token find_token(struct fc_sheet_reading *reading, struct digest *exported)
{
    const struct fc_hash *participant = reading->options->participant;
    const struct fc_sheet_cell *cell = fc_sheet_cells_of(reading, &reading->merged, FC_COL_TOKEN);
    enum token best = TOKEN_NONE;
    char head[HEAD_CHARS + 1];
    for (; participant && cell && best != TOKEN_VALID; cell = cell->next) {
        uint64_t version = 0;
        *exported = (struct digest){0};
        write_head(participant, reading->model.subject->iri, head);
        const bool intact = parse(cell->text, exported, &version);
        const bool own = strncmp(cell->text, head, OWNER_CHARS) == 0;
        const bool cut = strncmp(cell->text, "fc1-", 4) == 0 && strlen(cell->text) >= HEAD_CHARS &&
                         !strchr(cell->text, 'z');
        enum token token = intact ? TOKEN_VALID : TOKEN_DAMAGED;
        if ((intact || cut) && strncmp(cell->text, head, HEAD_CHARS) != 0)
            token = own ? TOKEN_OF_ANOTHER_KEY : TOKEN_NONE;
        if (intact && own)
            reading->exported = version;
        best = token > best ? token : best;
    }
    return best;
}

struct comparison {
    struct digest exported, current, rows, result;
    const struct fc_sheet_text *current_texts, *result_texts;
};

/* The column's cells, or with WHOLE_FILES those of all columns for files. */
static const char *join(struct fc_sheet_model *model, const struct fc_sheet_locale *locale,
                        const struct fc_sheet_text *cell, uint16_t column)
{
    struct fc_buf text = {0};
    for (; cell && text.len <= FC_SHEET_SHOWN_BYTES; cell = cell->next) {
        if (column == WHOLE_FILES ? !fc_sheet_is_file_field(cell->field)
                                  : column_number(cell->field, cell->language) != column)
            continue;
        fc_buf_text(&text, text.len > 0 ? "; " : "");
        fc_buf_text(&text, fc_sheet_to_local(model, locale, cell->field, cell->text));
    }
    return fc_sheet_keep(model, &text);
}

enum fc_err fc_sheet_differences_json(struct fc_json *json, const char *key,
                                      const struct fc_span versions[2],
                                      const struct fc_sheet_locale *locale)
{
    struct fc_sheet_model models[2] = {0};
    const struct fc_sheet_text *texts[2];
    struct digest digests[2] = {0}, seen = {0};
    char heading[FC_HEADING_BYTES];
    for (size_t i = 0; i < 2; i++) {
        fc_sheet_model_load(&models[i], key, &versions[i]);
        texts[i] = fc_sheet_show_entry(&models[i]);
        digest_entry(&models[i], texts[i], &digests[i]);
    }
    fc_json_array(json, "differences");
    for (size_t i = 0; i < 2; i++) {
        for (const struct fc_sheet_text *cell = texts[i]; cell; cell = cell->next) {
            const uint16_t column = column_number(cell->field, cell->language);
            const size_t count = seen.count;
            add_hash(&seen, column, 0);
            if (seen.count == count)
                continue;
            const char *before = join(models, locale, texts[0], column);
            const char *after = join(models, locale, texts[1], column);
            /* The hashes ignore the order of a list, but also the difference of 1.1 and 1.10. */
            if (!differ(&digests[0], &digests[1], column) && strlen(before) == strlen(after))
                continue;
            fc_heading_write(cell->field, fc_heading_language(locale->language), cell->language,
                             heading);
            fc_json_object(json, NULL);
            fc_json_text(json, "heading", heading);
            fc_json_text(json, "before", before);
            fc_json_text(json, "after", after);
            fc_json_end(json);
        }
    }
    fc_json_end(json);
    const enum fc_err err = models[0].err != FC_OK ? models[0].err : models[1].err;
    fc_sheet_model_finish(&models[0]);
    fc_sheet_model_finish(&models[1]);
    return err;
}

static void report_conflict(struct fc_sheet_reading *reading, const struct comparison *comparison,
                            uint16_t column)
{
    enum { CONTEXT_BYTES = 60 };
    const struct fc_sheet_layout *layout = fc_sheet_layout_of(reading, reading->merged.index);
    const struct fc_sheet_locale *locale = &reading->options->locale;
    struct fc_sheet_cell place = {
        .row = reading->merged.index,
        .text = join(&reading->model, locale, comparison->result_texts, column),
        .published = join(&reading->model, locale, comparison->current_texts, column)};
    for (size_t i = 0; i < layout->column_count && column != WHOLE_FILES; i++)
        if (layout->columns[i].used &&
            column_number(layout->columns[i].about.field, layout->columns[i].about.tag) == column)
            place.column = &layout->columns[i];
    /* Long texts are shown from a word shortly before they differ. */
    size_t same = 0, start = 0;
    while (place.text[same] && place.text[same] == place.published[same])
        same++;
    for (size_t i = 0; same > CONTEXT_BYTES && i < same - CONTEXT_BYTES / 3; i++)
        start = place.text[i] == ' ' ? i + 1 : start;
    place.text += start;
    place.published += start;
    fc_sheet_report(reading, &place, "edit_conflict", false,
                    "the offer now has \"%s%.120s\", and the sheet has \"%s%.120s\". It was "
                    "changed after the export, by someone else or by an earlier import of this "
                    "sheet: edit a new export, or overwrite it with --force",
                    start ? "…" : "", place.published, start ? "…" : "", place.text);
}

static bool is_overwritten(const struct comparison *comparison, uint16_t column)
{
    return differ(&comparison->current, &comparison->exported, column) &&
           differ(&comparison->current, &comparison->result, column);
}

/* Counts the columns in which the rows would overwrite a change made since the export. */
static size_t count_overwritten(struct fc_sheet_reading *reading,
                                const struct comparison *comparison, bool report)
{
    const struct digest *current = &comparison->current, *result = &comparison->result;
    size_t count = 0, changed = 0;
    for (size_t i = 0; i < current->count + result->count; i++) {
        const uint16_t column = i < current->count ? current->columns[i].column
                                                   : result->columns[i - current->count].column;
        if (column == WHOLE_FILES ||
            (i >= current->count && index_of(current, column) < current->count))
            continue;
        const bool overwritten = is_overwritten(comparison, column);
        changed += fc_sheet_is_file_field(column % FIELD_NUMBERS) || column == FC_COL_LICENCE
                       ? differ(current, &comparison->exported, column)
                       : 0;
        count += overwritten;
        if (overwritten && report)
            report_conflict(reading, comparison, column);
    }
    if (count > 0 || changed > 0 || !is_overwritten(comparison, WHOLE_FILES))
        return count;
    if (report)
        report_conflict(reading, comparison, WHOLE_FILES);
    return 1;
}

/* Whether the rows have an edit that the entry lacks. */
static bool is_edited(const struct comparison *comparison, bool applied)
{
    for (size_t i = 0; i < comparison->rows.count; i++) {
        const uint16_t column = comparison->rows.columns[i].column;
        if (differ(&comparison->rows, &comparison->exported, column) &&
            (!applied || differ(&comparison->result, &comparison->current, column)))
            return true;
    }
    return false;
}

static bool is_unchanged(const struct comparison *comparison)
{
    for (size_t i = 0; i < comparison->current.count; i++)
        if (differ(&comparison->current, &comparison->exported,
                   comparison->current.columns[i].column))
            return false;
    return comparison->current.count == comparison->exported.count;
}

/* Returns whether the rows were tried out. */
static bool compare(struct fc_sheet_reading *reading, struct comparison *comparison,
                    fc_sheet_trial *try_rows)
{
    struct fc_sheet_model *model = &reading->model;
    const struct fc_sheet_sink *sink = reading->sink;
    const char *key = model->subject->iri;
    const char *gone = reading->is_new                                            ? "deleted"
                       : sink->would_expose && sink->would_expose(sink->ctx, key) ? "restricted"
                                                                                  : NULL;
    comparison->current_texts = fc_sheet_show_entry(model);
    digest_entry(model, comparison->current_texts, &comparison->current);
    if (!gone && is_unchanged(comparison))
        return false;
    digest_rows(reading, &comparison->exported, &comparison->rows);
    const struct fc_sheet_cell *title = fc_sheet_cells_of(reading, &reading->merged, FC_COL_TITLE);
    const struct fc_sheet_cell place = {.row = reading->merged.index,
                                        .text = title ? title->text : key};
    const bool valid = try_rows(reading);
    comparison->result_texts = fc_sheet_show_entry(model);
    digest_entry(model, comparison->result_texts, &comparison->result);
    const bool edited = is_edited(comparison, valid && !gone);
    if (!gone && (valid ? count_overwritten(reading, comparison, edited) == 0 : edited))
        return true;
    reading->skipped = !edited;
    if (!edited)
        fc_sheet_report(
            reading, &place, "outdated", true,
            "\"%.100s\" was skipped, because it was %s after the export. Use --force to "
            "import it anyway",
            place.text, gone ? gone : "changed");
    else if (gone)
        fc_sheet_report(reading, &place, "edit_conflict", false,
                        "\"%.100s\" was edited, but the offer was %s after the export: remove its "
                        "rows, or publish it again with --force",
                        place.text, gone);
    return true;
}

bool fc_sheet_check_token(struct fc_sheet_reading *reading, fc_sheet_trial *try_rows)
{
    if (!fc_sheet_cells_of(reading, &reading->merged, FC_COL_TOKEN))
        return false;
    struct comparison comparison = {0};
    const enum token token = find_token(reading, &comparison.exported);
    const struct fc_sheet_cell place =
        fc_sheet_cell_at(reading, reading->merged.index, FC_COL_TOKEN);
    if (token == TOKEN_NONE || reading->options->force)
        return false;
    if (token == TOKEN_VALID)
        return !reading->withheld && compare(reading, &comparison, try_rows);
    if (token == TOKEN_OF_ANOTHER_KEY) { /* a copy of a row, which is another offer */
        if (reading->is_new && !fc_sheet_cell_at(reading, place.row, FC_COL_ID).column)
            fc_sheet_report(reading, &place, "invalid_offer", false,
                            "the ID column of this export is missing, so the offer would be "
                            "duplicated: restore it, or remove this column too");
        return false;
    }
    if (try_rows(reading) && (reading->is_new || reading->change_count > 0))
        fc_sheet_report(reading, &place, "damaged_token", false,
                        "the token is damaged, so the row might undo a later change: edit a new "
                        "export, or clear this cell to import the row anyway");
    return true;
}
