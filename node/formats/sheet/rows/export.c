/* Exports entries as rows. An entry's first row has the offer and its first file, and each further
 * file has a row with the same ID and token. The token lets an import detect that the entry has
 * changed in the meantime (row_token.c).
 *
 * Cells are buffered until the end, because the columns depend on all entries. They are filed by
 * slot: a field in one language, which may become a column. The template is an empty export. */
#include <stdlib.h>
#include <strings.h>

#include "node/formats/sheet/reading.h"
#include "node/formats/sheet/rows/split_price.h"
#include "node/formats/table/writer.h"
#include "store/core/record/part.h"
#include "store/core/record/record.h"
#include "store/model/description/attributes.h"
#include "store/model/description/document.h"
#include "store/util/append.h"
#include "store/util/hash_map.h"
#include "store/util/json/json.h"
#include "store/util/list.h"

/* Markers in the cell buffer, in place of a slot number. */
enum { END_OF_ROW = 0xffff, END_OF_ENTRY = 0xfffe };

/* The slots that every export has: each field without a language, and then two parts of a price.
 * Those are filed under the minimum term, with which they stand. */
enum { TAX_SLOT = FC_COLS, CAP_SLOT, FIXED_SLOTS };

/* What ties a size to its service: they share a name. A service's names are the hashes of its key
 * and its subject. A size's are those of its link, with and without the fragment. */
struct ties {
    enum { UNTIED, SERVICE, SIZE } role;
    struct fc_hash names[2];
};

struct entry {
    size_t at;        /* its offset in `cells` */
    size_t leader_at; /* that of the service which it follows, or its own */
    struct ties ties;
};

struct fc_sheet_export {
    enum fc_sheet_format format;
    struct fc_sheet_model model; /* the entry that is being added */
    struct fc_sheet_locale locale;
    struct fc_sheet_slot slots[FC_SHEET_SLOTS_MAX];
    bool filled[FC_SHEET_SLOTS_MAX]; /* whether any entry has text in the slot */
    size_t slot_count;
    size_t last_slot; /* of the cell that was rendered last */
    /* The buffered cells, each a uint16_t slot number and a NUL-terminated string. An entry's first
     * cell is its key. */
    struct fc_buf cells;
    struct entry *entries;
    size_t entry_count, entry_cap;
    struct fc_hash_map services, sizes; /* from each name to the offset of an entry with it */
    bool has_service;                   /* some entry is a service */
    uint64_t version;                   /* the highest version of any entry */
    struct fc_buf token;                /* scratch space for one token */
};

enum fc_err fc_sheet_export_create(enum fc_sheet_format format, struct fc_sheet_export **out)
{
    struct fc_sheet_export *export = calloc(1, sizeof *export);
    *out = export;
    if (!export)
        return FC_E_NOMEM;
    for (; export->slot_count < FC_COLS; export->slot_count++)
        export->slots[export->slot_count].field = (enum fc_sheet_field_id)export->slot_count;
    for (; export->slot_count < FIXED_SLOTS; export->slot_count++)
        export->slots[export->slot_count].field = FC_COL_MIN_TERM;
    export->format = format;
    return FC_OK;
}

void fc_sheet_export_destroy(struct fc_sheet_export *export)
{
    if (!export)
        return;
    fc_sheet_model_finish(&export->model);
    fc_buf_finish(&export->cells);
    fc_buf_finish(&export->token);
    fc_hash_map_finish(&export->services);
    fc_hash_map_finish(&export->sizes);
    free(export->entries);
    free(export);
}

void fc_sheet_export_set_locale(struct fc_sheet_export *export, struct fc_sheet_locale locale)
{
    export->locale = locale;
}

static void buffer_cell(struct fc_sheet_export *export, size_t slot, const char *text)
{
    const uint16_t number = (uint16_t)slot;
    const bool is_marker = slot >= FC_SHEET_SLOTS_MAX;
    if (!is_marker) {
        if (!text[0])
            return;
        export->filled[slot] = true;
    }
    fc_buf_append(&export->cells, &number, sizeof number);
    fc_buf_append(&export->cells, text, strlen(text) + 1);
}

static bool has_amounts(size_t slot)
{
    return slot == FC_COL_PRICE || slot == FC_COL_SETUP_FEE || slot == CAP_SLOT;
}

static bool is_slot_of(const struct fc_sheet_slot *slot, const struct fc_sheet_text *cell)
{
    return slot->field == cell->field && strcasecmp(slot->language, cell->language) == 0;
}

/* Buffers a cell in the slot for its field and language, adding the slot if necessary. If the slots
 * are used up, the text gets no column, and an import leaves it alone. */
static void buffer_rendered_cell(struct fc_sheet_export *export, const struct fc_sheet_text *cell)
{
    struct fc_sheet_slot *slots = export->slots;
    size_t i = cell->field;
    /* Entries list attributes and languages in the same order, so try the next added slot first. */
    const size_t next = export->last_slot + 1;
    if (next >= FIXED_SLOTS && next < export->slot_count && is_slot_of(&slots[next], cell))
        i = next;
    while (i < export->slot_count && !is_slot_of(&slots[i], cell))
        i++;
    export->last_slot = i;
    if (i == FC_SHEET_SLOTS_MAX || strlen(cell->language) >= FC_HEADING_NOTE_BYTES)
        return;
    if (i == export->slot_count) {
        slots[export->slot_count++].field = cell->field;
        memcpy(slots[i].language, cell->language, strlen(cell->language) + 1);
    }
    const char *text = cell->text;
    /* The spreadsheet program shows a number with the user's own decimal mark. */
    if (export->format != FC_SHEET_XLSX || !has_amounts(i) || !fc_table_is_number(text))
        text = fc_sheet_to_local(&export->model, &export->locale, cell->field, text);
    buffer_cell(export, i, text);
}

static void buffer_field(struct fc_sheet_export *export, enum fc_sheet_field_id field,
                         const char *text)
{
    buffer_rendered_cell(export, &(struct fc_sheet_text){nullptr, field, "", text, 0});
}

/* In XLSX, buffers the entry's price in parts. Returns a bit for each field whose rendered cell is
 * replaced by that. */
static uint64_t buffer_split_price(struct fc_sheet_export *export)
{
    struct fc_split_price price;
    if (export->format != FC_SHEET_XLSX || !fc_split_price_of(&export->model, &price))
        return 0;
    buffer_field(export, FC_COL_PRICE, price.amount);
    buffer_field(export, FC_COL_CURRENCY, price.currency);
    buffer_field(export, FC_COL_PRICE_UNIT, price.unit);
    buffer_field(export, FC_COL_SETUP_FEE, price.fee);
    buffer_field(export, FC_COL_MIN_TERM, price.min_term);
    buffer_cell(export, TAX_SLOT, price.tax);
    buffer_cell(export, CAP_SLOT, price.cap);

    uint64_t replaced = 0;
    for (enum fc_sheet_field_id field = FC_COL_PRICE; field <= FC_COL_SETUP_FEE; field++)
        replaced |= UINT64_C(1) << field;
    if (price.cap[0])
        replaced |= UINT64_C(1) << FC_COL_PLANS;
    return replaced;
}

/* -- services and their sizes ------------------------------------------------------------------ */

/* `link` may be NULL. */
static struct ties ties_from(const char *key, const char *subject, const char *link)
{
    if (link)
        return (struct ties){
            SIZE, {fc_key_hash(fc_span_str(link)), fc_key_hash(fc_span(link, strcspn(link, "#")))}};
    return (struct ties){SERVICE,
                         {fc_key_hash(fc_span_str(key)), fc_key_hash(fc_span_str(subject))}};
}

/* Reads the ties of the entry that the model has loaded. The model is exact only for a document
 * that a sheet created: it lacks most of a signed one, for example. */
static enum fc_err read_ties(const struct fc_sheet_model *model, struct fc_span content,
                             struct ties *out)
{
    const char *key = model->subject->iri;
    struct fc_document document;
    *out = (struct ties){};
    if (fc_sheet_kind_of(model->subject) != FC_SHEET_SERVICE &&
        model->origin != FC_ORIGIN_READ_ONLY)
        return FC_OK;
    if (model->origin == FC_ORIGIN_SHEET) {
        const struct fc_sheet_statement *link =
            fc_sheet_first_link(model->subject, &fc_sheet_fields[FC_COL_VARIANT_OF].property);
        *out = ties_from(key, key, link ? link->node->iri : nullptr);
        return FC_OK;
    }
    const enum fc_err err = fc_document_index(content, &document, nullptr, nullptr);
    if (err != FC_OK)
        return err == FC_E_NOMEM ? err : FC_OK;
    if (strcmp(document.kind, "service") == 0)
        *out = ties_from(key, document.subject ? document.subject : key, document.about.variant_of);
    fc_document_finish(&document);
    return FC_OK;
}

static struct fc_span name_at(const struct ties *ties, size_t index)
{
    return fc_span(ties->names[index].b, sizeof ties->names[index].b);
}

/* Returns the offset of a size's service, or of one of a service's sizes; or NULL if that has no
 * row. */
static const size_t *find_tied(const struct fc_sheet_export *export, const struct ties *ties)
{
    const struct fc_hash_map *map = ties->role == SIZE ? &export->services : &export->sizes;
    const size_t *at = nullptr;
    for (size_t i = 0; i < 2 && !at && ties->role != UNTIED; i++)
        at = fc_hash_map_get(map, name_at(ties, i));
    return at;
}

/* Appends the loaded entry to `entries`. */
static enum fc_err list_entry(struct fc_sheet_export *export, struct fc_span content)
{
    if (!fc_list_room(export->entries, export->entry_count, export->entry_cap))
        return FC_E_NOMEM;
    struct entry *entry = &export->entries[export->entry_count++];
    *entry = (struct entry){.at = export->cells.len, .leader_at = export->cells.len};
    enum fc_err err = read_ties(&export->model, content, &entry->ties);
    struct fc_hash_map *map = entry->ties.role == SIZE ? &export->sizes : &export->services;
    for (size_t i = 0; i < 2 && err == FC_OK && entry->ties.role != UNTIED; i++)
        if (!fc_hash_map_get(map, name_at(&entry->ties, i)))
            err = fc_hash_map_add(map, name_at(&entry->ties, i), &entry->at, sizeof entry->at);
    return err;
}

bool fc_sheet_export_has_services(const struct fc_sheet_export *export)
{
    return export->services.table.count > 0 || export->sizes.table.count > 0;
}

enum fc_err fc_sheet_export_omit(struct fc_sheet_export *export, struct fc_span key,
                                 struct fc_span document, struct fc_sheet_omissions *omissions)
{
    struct ties ties;
    char *key_text = (char *)fc_span_dup(key);
    if (!key_text)
        return FC_E_NOMEM;
    fc_sheet_model_load(&export->model, key_text, &document);
    const enum fc_err err =
        export->model.err == FC_OK ? read_ties(&export->model, document, &ties) : FC_E_NOMEM;
    if (err == FC_OK && find_tied(export, &ties)) {
        omissions->sizes += ties.role == SIZE;
        omissions->services += ties.role == SERVICE;
    }
    free(key_text);
    return err;
}

/* -- adding and writing ------------------------------------------------------------------------ */

enum fc_err fc_sheet_export_add(struct fc_sheet_export *export, const struct fc_hash *participant,
                                const char *key, uint64_t version, struct fc_span document)
{
    struct fc_sheet_model *model = &export->model;
    /* A very large dataset keeps its files in further entries, called parts. They get no rows. */
    if (fc_part_is(fc_span_str(key)))
        return FC_OK;
    fc_sheet_model_load(model, key, &document);
    if (model->err != FC_OK || list_entry(export, document) != FC_OK)
        return FC_E_NOMEM;

    const struct fc_sheet_text *texts = fc_sheet_render_entry(model);
    size_t row = 0;
    export->has_service |= fc_sheet_kind_of(model->subject) == FC_SHEET_SERVICE;
    if (version > export->version)
        export->version = version;

    fc_buf_clear(&export->token);
    fc_sheet_token_begin(model, texts, participant, &export->token);
    fc_buf_append(&export->token, "", 1);
    buffer_cell(export, FC_COL_ID, key);
    buffer_cell(export, FC_COL_TOKEN, export->token.failed ? "" : (const char *)export->token.data);

    const uint64_t replaced = buffer_split_price(export);

    /* A dataset that has parts is exported without its files, and with only its own licence. */
    for (const struct fc_sheet_text *cell = texts; cell; cell = cell->next) {
        const bool is_of_file =
            fc_sheet_is_file_field(cell->field) || cell->field == FC_COL_LICENCE;
        if ((model->has_parts && is_of_file) || (replaced >> cell->field & 1))
            continue;
        if (cell->row > row && cell->text[0]) {
            buffer_cell(export, END_OF_ROW, "");
            row = cell->row;
        }
        buffer_rendered_cell(export, cell);
    }
    if (model->has_parts) {
        const char *licence = fc_sheet_render_cell(model, model->subject, FC_COL_LICENCE, "");
        buffer_field(export, FC_COL_LICENCE, licence);
    }
    buffer_cell(export, END_OF_ROW, "");
    buffer_cell(export, END_OF_ENTRY, "");
    return export->token.failed || export->cells.failed ? FC_E_NOMEM : model->err;
}

/* An entry's key follows its first cell's slot number. */
static int compare_entries(const void *a, const void *b, void *cells)
{
    const struct entry *left = a, *right = b;
    const char *keys = (const char *)cells + sizeof(uint16_t);
    if (left->leader_at != right->leader_at)
        return strcmp(keys + left->leader_at, keys + right->leader_at);
    if (left->ties.role != right->ties.role)
        return left->ties.role == SIZE ? 1 : -1;
    return strcmp(keys + left->at, keys + right->at);
}

static void sort_entries(struct fc_sheet_export *export)
{
    for (size_t i = 0; i < export->entry_count; i++) {
        struct entry *entry = &export->entries[i];
        const size_t *service_at =
            entry->ties.role == SIZE ? find_tied(export, &entry->ties) : nullptr;
        if (service_at)
            entry->leader_at = *service_at;
    }
    if (export->entry_count > 1)
        qsort_r(export->entries, export->entry_count, sizeof *export->entries, compare_entries,
                export->cells.data);
}

/* The minimum term has a later number than the columns that it stands with. */
static int position_of(enum fc_sheet_field_id field)
{
    return field == FC_COL_MIN_TERM ? (2 * FC_COL_SETUP_FEE) + 1 : 2 * (int)field;
}

static int compare_slots(const void *a, const void *b, void *slots)
{
    const struct fc_sheet_slot *left = (struct fc_sheet_slot *)slots + *(const uint16_t *)a;
    const struct fc_sheet_slot *right = (struct fc_sheet_slot *)slots + *(const uint16_t *)b;
    if (left->field == FC_COL_ATTRIBUTE && right->field == FC_COL_ATTRIBUTE)
        return (int)fc_attribute_named(fc_span_str(left->language)) -
               (int)fc_attribute_named(fc_span_str(right->language));
    if (left->field == FC_COL_MIN_TERM && right->field == FC_COL_MIN_TERM)
        return *(const uint16_t *)a - *(const uint16_t *)b;
    return left->field != right->field ? position_of(left->field) - position_of(right->field)
                                       : strcasecmp(left->language, right->language);
}

/* Writes the numbers of the slots that become columns to `order`, and returns their count. Every
 * slot that has text or a language becomes a column. Other fields get an empty column for the user
 * to fill in, with four exceptions:
 * - the token;
 * - "Tax" and "Monthly cap", except in an XLSX export of services;
 * - a field that already has columns for particular languages;
 * - the fields that buyers of services filter by, if there are entries but none is a service. */
static size_t choose_columns(struct fc_sheet_export *export, uint16_t order[FC_SHEET_SLOTS_MAX])
{
    bool tagged[FC_COLS] = {};
    size_t count = 0;
    /* Go backwards, so that the slots with a language (those from FIXED_SLOTS on) have set `tagged`
     * before their field's untagged slot is reached. */
    for (size_t i = export->slot_count; i-- > 0;) {
        if (i >= FIXED_SLOTS)
            tagged[export->slots[i].field] = true;
        const bool applies = !fc_sheet_is_buyers_field(export->slots[i].field) ||
                             export->has_service || export->entry_count == 0;
        bool is_shown_if_empty = i < FC_COLS && applies && !tagged[i] && i != FC_COL_TOKEN;
        if (i == TAX_SLOT || i == CAP_SLOT)
            is_shown_if_empty = export->format == FC_SHEET_XLSX && export->has_service;
        if (i >= FIXED_SLOTS || export->filled[i] || is_shown_if_empty)
            order[count++] = (uint16_t)i;
    }
    qsort_r(order, count, sizeof *order, compare_slots, export->slots);
    return count;
}

static enum fc_err write_headings(const struct fc_sheet_export *export, const uint16_t *order,
                                  size_t count, int language, struct fc_table_writer *writer)
{
    const char *cells[FC_SHEET_SLOTS_MAX];
    char (*headings)[FC_HEADING_BYTES] = calloc(FC_SHEET_SLOTS_MAX, sizeof *headings);
    if (!headings)
        return FC_E_NOMEM;
    for (size_t i = 0; i < count; i++) {
        const struct fc_sheet_slot *slot = &export->slots[order[i]];
        enum fc_sheet_value_type type = fc_sheet_fields[slot->field].type;
        if (order[i] == TAX_SLOT)
            cells[i] = fc_price_heading_write(FC_PRICE_PART_TAX, language, headings[i]);
        else if (order[i] == CAP_SLOT)
            cells[i] = fc_price_heading_write(FC_PRICE_PART_CAP, language, headings[i]);
        else
            cells[i] = fc_heading_write(slot->field, language, slot->language, headings[i]);
        const bool is_date_or_number = type >= FC_VALUE_DATE && type <= FC_VALUE_PRICE;
        const struct fc_table_column column = {
            .width = type == FC_VALUE_TEXT || type == FC_VALUE_URL ? 40 : 24,
            .is_text = !is_date_or_number && !has_amounts(order[i]),
            .has_numbers = has_amounts(order[i]),
            .is_hidden = export->entry_count > 0 && !export->filled[order[i]]};
        fc_table_writer_column(writer, column);
    }
    fc_table_writer_row(writer, cells, count);
    free(headings);
    return FC_OK;
}

/* Writes the rows of the buffered entry that starts at `at`. `order` has the slot of each of the
 * `count` columns. Cells are collected in `by_slot` until END_OF_ROW. The row is then written, and
 * all cells are cleared except the ID and the token, which every row repeats. */
static enum fc_err write_entry(struct fc_sheet_export *export, const uint8_t *at,
                               const uint16_t *order, size_t count, struct fc_table_writer *writer)
{
    const char *by_slot[FC_SHEET_SLOTS_MAX] = {}, *cells[FC_SHEET_SLOTS_MAX];
    for (;;) {
        uint16_t slot;
        memcpy(&slot, at, sizeof slot);
        if (slot == END_OF_ENTRY)
            break;
        const char *text = (const char *)at + sizeof slot;
        at += sizeof slot + strlen(text) + 1;

        /* Complete the token, now that the export's version is known. */
        if (slot == FC_COL_TOKEN) {
            fc_buf_clear(&export->token);
            fc_buf_text(&export->token, text);
            fc_sheet_token_end(export->version, &export->token);
            fc_buf_append(&export->token, "", 1);
            if (export->token.failed)
                return FC_E_NOMEM;
            text = (const char *)export->token.data;
        }
        if (slot != END_OF_ROW) {
            by_slot[slot] = text;
            continue;
        }
        for (size_t i = 0; i < count; i++) {
            cells[i] = by_slot[order[i]];
            if (order[i] != FC_COL_ID && order[i] != FC_COL_TOKEN)
                by_slot[order[i]] = nullptr;
        }
        fc_table_writer_row(writer, cells, count);
    }
    return FC_OK;
}

enum fc_err fc_sheet_export_write(struct fc_sheet_export *export, const char *language,
                                  struct fc_buf *out)
{
    struct fc_table_writer writer = {};
    uint16_t order[FC_SHEET_SLOTS_MAX];
    int language_index = fc_heading_language(language ? language : "en");
    if (language_index < 0)
        return FC_E_ARG;
    /* Excel expects semicolons where numbers have a decimal comma. */
    if (export->format == FC_SHEET_CSV)
        writer.separator =
            fc_local_has_decimal_comma(fc_heading_language_tag(language_index)) ? ';' : ',';

    for (unsigned i = 0; export->entry_count == 0 && i < FC_ATTRIBUTES; i++)
        buffer_rendered_cell(export, &(struct fc_sheet_text){nullptr, FC_COL_ATTRIBUTE,
                                                             fc_attributes[i].name, "", 0});
    size_t count = choose_columns(export, order);
    if (write_headings(export, order, count, language_index, &writer) != FC_OK)
        return FC_E_NOMEM;

    sort_entries(export);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < export->entry_count && err == FC_OK; i++)
        err =
            write_entry(export, export->cells.data + export->entries[i].at, order, count, &writer);
    const enum fc_err end_err = fc_table_writer_end(&writer, count, out);
    return err == FC_OK ? end_err : err;
}

enum fc_err fc_sheet_template(enum fc_sheet_format format, const char *language, struct fc_buf *out)
{
    struct fc_sheet_export *export;
    enum fc_err err = fc_sheet_export_create(format, &export);
    if (err == FC_OK)
        err = fc_sheet_export_write(export, language, out);
    fc_sheet_export_destroy(export);
    return err;
}

void fc_sheet_columns_json(struct fc_json *json, const struct fc_sheet_locale *locale)
{
    const int language = fc_heading_language(locale->language);
    char heading[FC_HEADING_BYTES];
    fc_json_array(json, "columns");
    for (enum fc_sheet_field_id id = 0; id < FC_COL_ATTRIBUTE; id++) {
        const struct fc_sheet_field *field = &fc_sheet_fields[id];
        /* `via` is the link from the offer to the node that the column describes. It is not given
         * for the buyers' fields: a column such as "Headquarters" or "Price unit" cannot supply a
         * missing publisher or price. */
        const struct fc_sheet_property *via = fc_sheet_is_file_field(id) || id == FC_COL_LICENCE
                                                  ? &fc_sheet_distribution
                                                  : field->via;
        if (fc_sheet_is_buyers_field(id))
            via = nullptr;
        fc_json_object(json, nullptr);
        fc_json_text(json, "heading", fc_heading_write(id, language, "", heading));
        fc_json_text(json, "property", field->property.iri);
        fc_json_text(json, "aliases", field->property.aliases);
        fc_json_text(json, "via", via ? via->iri : nullptr);
        fc_json_text(json, "class", via ? via->range : nullptr);
        fc_json_end(json);
    }
    fc_json_end(json);
}
