#include "node/formats/sheet/rows/unread_columns.h"

#include "node/formats/sheet/locations.h"
#include "node/formats/sheet/rows/service_countries.h"
#include "node/formats/sheet/service.h"
#include "node/formats/sheet/words/site_text.h"
#include "store/model/codes/towns.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/text.h"

enum { HEADING_BYTES = 80, MARKERS_MAX = 32 };

struct markers {
    size_t count;
    const char *texts[MARKERS_MAX];
};

static size_t find_marker(const struct markers *markers, const char *text)
{
    size_t i = 0;
    while (i < markers->count && strcmp(markers->texts[i], text) != 0)
        i++;
    return i;
}

static void add_marker(struct markers *markers, const char *text)
{
    if (markers->count < MARKERS_MAX && find_marker(markers, text) == markers->count)
        markers->texts[markers->count++] = text;
}

/* Writes the marker without the characters at which a list would be split. */
static const char *marker_of(struct fc_sheet_model *model, const char *heading)
{
    struct fc_buf text = {};
    const size_t len = fc_utf8_fit(fc_span_str(heading), HEADING_BYTES);
    fc_buf_text(&text, FC_SHEET_MARKER_START);
    for (size_t i = 0; i < len; i++) {
        const bool is_kept = (uint8_t)heading[i] > ' ' && !strchr(";|,:()[]\"", heading[i]);
        if (is_kept)
            fc_buf_append(&text, heading + i, 1);
        else if (text.len > 0 && !strchr(" \"", text.data[text.len - 1]))
            fc_buf_text(&text, " ");
    }
    if (text.len > 0 && text.data[text.len - 1] == ' ')
        text.len--;
    fc_buf_text(&text, "\"");
    return fc_sheet_plain_spaces(model, fc_sheet_adopt_buf(model, &text));
}

/* Whether a text may be taken for a country in a column of unknown meaning. That excludes the word
 * "no", an article number such as "SK-12", and a link that ends in "/us". */
static bool is_plausible_country(struct fc_span text)
{
    for (size_t i = 0; i < text.len; i++)
        if (fc_ascii_digit(text.data[i]) || text.data[i] == ':')
            return false;
    return text.len > 2 || fc_span_is_made_of(text, FC_ASCII_UPPER);
}

/* Adds the countries of one item: "US", "Boston, USA" or "Acme (US)". */
static void add_item_countries(struct fc_sheet_countries *set, struct fc_span item,
                               bool is_imported)
{
    const struct fc_sheet_company company = fc_sheet_split_company(item);
    if (company.countries.len > 0 && (is_imported || is_plausible_country(company.countries)))
        (void)fc_sheet_add_countries(set, company.countries);
    const char *country = is_imported ? fc_sheet_read_site(item).country : nullptr;
    if (country)
        (void)fc_sheet_add_countries(set, fc_span_str(country));
    for (struct fc_span inside; fc_sheet_next_brackets(&item, &inside);) {
        while (inside.len > 0) {
            const struct fc_span part = fc_ascii_strip(fc_span_take(&inside, ','));
            if (is_imported || is_plausible_country(part))
                (void)fc_sheet_add_countries(set, part);
        }
    }
}

static void add_cell_countries(struct fc_sheet_model *model, struct fc_sheet_countries *set,
                               const char *text, bool is_imported)
{
    struct fc_sheet_items items =
        fc_sheet_items(FC_COL_HOSTING, fc_sheet_plain_spaces(model, text));
    for (const char *item = fc_sheet_next_item(model, &items); item;
         item = fc_sheet_next_item(model, &items))
        add_item_countries(set, fc_span_str(item), is_imported);
}

static void add_stated_countries(struct fc_sheet_reading *reading, struct fc_sheet_countries *set)
{
    for (size_t i = 0; i < reading->slot_count; i++)
        for (const struct fc_sheet_cell *cell = reading->merged.cells[i];
             cell && fc_sheet_states_countries(reading->slots[i].field); cell = cell->next)
            add_cell_countries(&reading->model, set, cell->text, true);
}

/* The countries in the columns of countries and companies, which are read when first needed. */
struct stated {
    bool is_read;
    struct fc_sheet_countries countries;
};

/* Returns a country in the text that is not stated, or NULL. */
static const char *find_unstated_country(struct fc_sheet_reading *reading, struct stated *stated,
                                         const char *text)
{
    struct fc_sheet_countries found = {};
    add_cell_countries(&reading->model, &found, text, false);
    if (found.count > 0 && !stated->is_read) {
        add_stated_countries(reading, &stated->countries);
        stated->is_read = true;
    }
    for (size_t i = 0; i < found.count; i++)
        if (!fc_sheet_has_country(&stated->countries, found.codes[i]))
            return found.codes[i];
    return nullptr;
}

static void add_row_markers(struct fc_sheet_reading *reading, size_t row, struct stated *stated,
                            struct markers *markers)
{
    const struct fc_workbook *book = &reading->book;
    const struct fc_cell *cells = book->cells + book->rows[row].first;
    for (size_t i = 0; i < book->rows[row].count; i++) {
        const struct fc_sheet_cell cell = {
            .column = &fc_sheet_layout_of(reading, row)->columns[cells[i].column],
            .row = row,
            .text = fc_workbook_text(book, cells[i].text)};
        const char *country =
            cell.column->is_imported ? nullptr : find_unstated_country(reading, stated, cell.text);
        if (!country)
            continue;
        char letters[FC_COLUMN_NAME_BYTES];
        fc_table_column_name(cells[i].column, letters);
        add_marker(markers, marker_of(&reading->model,
                                      cell.column->heading ? cell.column->heading : letters));
        fc_sheet_report(reading, &cell, "unclear_value", true,
                        "\"%.60s\" names the country %s in a column that is not imported, so the "
                        "offer gets an unknown site and party, and the heading is published: use a "
                        "heading such as \"Data stored in\" or \"Subcontractors\", or remove the "
                        "column",
                        cell.text, country);
    }
}

/* Adds the countries of a place, also of a bare town and of a region's code like "us-east-1". */
static void add_place_countries(struct fc_sheet_model *model, struct fc_sheet_countries *set,
                                const char *text)
{
    struct fc_sheet_items items = fc_sheet_items(FC_COL_PLACE, fc_sheet_plain_spaces(model, text));
    add_cell_countries(model, set, text, true);
    for (const char *item = fc_sheet_next_item(model, &items); item;
         item = fc_sheet_next_item(model, &items)) {
        const char *site = fc_sheet_site_of_location(model, item);
        if (!site) /* of several towns with that name, the largest */
            site = fc_town_find(fc_span_str(item), nullptr).country;
        const bool is_code = strcspn(item, "-") == 2 && item[2];
        if (!site && is_code)
            site = fc_sheet_site_of_location(model, fc_sheet_copy_text(model, fc_span(item, 2)));
        add_cell_countries(model, set, site ? site : item, true);
    }
}

/* Returns a country of the place that neither the offer nor its service states, or NULL. */
static const char *find_unstated_place(struct fc_sheet_reading *reading, const char *text)
{
    struct fc_sheet_model *model = &reading->model;
    struct fc_sheet_countries found = {}, stated = {};
    add_place_countries(model, &found, text);
    if (found.count == 0)
        return nullptr;
    for (const struct fc_sheet_text *cell = fc_sheet_render_entry(model); cell; cell = cell->next)
        if (fc_sheet_states_countries(cell->field))
            add_cell_countries(model, &stated, cell->text, true);
    add_cell_countries(model, &stated, fc_sheet_service_countries(reading), true);
    for (size_t i = 0; i < found.count; i++)
        if (!fc_sheet_has_country(&stated, found.codes[i]))
            return found.codes[i];
    return nullptr;
}

/* In a sheet of machines, a place may be a site. In an export, "Place" is known not to be one. */
static void add_place_markers(struct fc_sheet_reading *reading, struct markers *markers)
{
    const bool is_export = fc_sheet_has_column(reading, FC_COL_TOKEN);
    for (const struct fc_sheet_cell *cell =
             fc_sheet_cells_of(reading, &reading->merged, FC_COL_PLACE);
         cell; cell = cell->next) {
        const enum fc_sheet_place_role role = cell->column->place_role;
        if (role == FC_PLACE_UNRELATED || (role == FC_PLACE_DOUBTFUL && is_export))
            continue;
        const char *country = find_unstated_place(reading, cell->text);
        if (!country)
            continue;
        add_marker(markers, marker_of(&reading->model, cell->column->heading));
        fc_sheet_report(reading, cell, "unclear_value", true,
                        "\"%.60s\" names %s, which neither the row nor its service states, so the "
                        "offer gets an unknown site and party: use the heading \"Data stored in\", "
                        "\"Registered office\" or \"Regions served\"",
                        cell->text, country);
    }
}

/* Whether a marker names one of the sheet's columns of places, which has just been checked. */
static bool is_of_place_column(struct fc_sheet_reading *reading, const char *marker)
{
    const struct fc_sheet_layout *layout = fc_sheet_layout_of(reading, reading->merged.index);
    for (size_t i = 0; i < layout->column_count; i++)
        if (layout->columns[i].place_role != FC_PLACE_UNRELATED &&
            strcmp(marker_of(&reading->model, layout->columns[i].heading), marker) == 0)
            return !fc_sheet_has_column(reading, FC_COL_TOKEN);
    return false;
}

static void add_listed_markers(struct fc_sheet_reading *reading, enum fc_sheet_field_id field,
                               struct markers *markers)
{
    for (const struct fc_sheet_cell *cell = fc_sheet_cells_of(reading, &reading->merged, field);
         cell; cell = cell->next) {
        struct fc_sheet_items items = fc_sheet_items(field, cell->text);
        for (const char *item = fc_sheet_next_item(&reading->model, &items); item;
             item = fc_sheet_next_item(&reading->model, &items))
            if (fc_sheet_is_unread_marker(field, item))
                add_marker(markers, item);
    }
}

/* Whether the rows can show that a marker is no longer due. A sheet that says nothing of countries,
 * such as a list of new prices, cannot; nor can an export from which the column was deleted. */
static bool may_remove_markers(const struct fc_sheet_reading *reading, enum fc_sheet_field_id field)
{
    const bool is_export = fc_sheet_cells_of(reading, &reading->merged, FC_COL_TOKEN) != nullptr;
    for (size_t i = 0; i < reading->slot_count; i++) {
        if (!reading->merged.has_column[i])
            continue;
        if (is_export && reading->slots[i].field == field)
            return true;
        if (!is_export && fc_sheet_states_countries(reading->slots[i].field))
            return true;
    }
    return false;
}

static void apply_markers(struct fc_sheet_reading *reading, enum fc_sheet_field_id field,
                          struct markers wanted)
{
    struct fc_sheet_node *subject = reading->model.subject;
    const char *predicate = fc_sheet_predicate(subject, &fc_sheet_fields[field].property);
    bool is_present[MARKERS_MAX] = {}, changed = false;
    add_listed_markers(reading, field, &wanted);
    for (struct fc_sheet_statement *each = fc_sheet_find_statement(subject->first, predicate); each;
         each = fc_sheet_find_statement(each->next, predicate)) {
        if (!fc_sheet_is_unread_marker(field, each->text))
            continue;
        const size_t i = find_marker(&wanted, fc_sheet_render_value(&reading->model, field, each));
        if (i < wanted.count) {
            is_present[i] = true;
        } else if (may_remove_markers(reading, field) || is_of_place_column(reading, each->text)) {
            fc_sheet_remove_statement(subject, each);
            changed = true;
        }
    }
    for (size_t i = 0; i < wanted.count; i++) {
        if (!is_present[i])
            fc_sheet_add_text(&reading->model, subject, predicate, wanted.texts[i]);
        changed = changed || !is_present[i];
    }
    if (!changed)
        return;
    const int slot = fc_sheet_slot_of(reading, field);
    const char *english = field == FC_COL_HOSTING ? "Data stored in" : "Subcontractors";
    fc_sheet_record_change(reading, slot >= 0 ? reading->slots[slot].heading : english);
}

void fc_sheet_mark_unread_columns(struct fc_sheet_reading *reading)
{
    struct markers markers = {};
    struct stated stated = {};
    for (size_t i = 0; i < reading->row_count; i++)
        add_row_markers(reading, reading->rows[i].index, &stated, &markers);
    add_place_markers(reading, &markers);
    apply_markers(reading, FC_COL_HOSTING, markers);
    apply_markers(reading, FC_COL_SUBCONTRACTORS, markers);
}
