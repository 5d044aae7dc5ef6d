/* Imports one offer: loads its entry, checks the export token, applies the rows, writes the new
 * document, and passes the result to the sink. */
#include <strings.h>

#include "node/formats/sheet/service.h"
#include "store/core/record/part.h"
#include "store/model/description/document.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"
#include "store/util/text/value_name.h"
#include "store/util/text/words.h"

/* Appends a copy of the cell to a list, unless the list already has an equal one. */
static void append_cell(struct fc_sheet_model *model, struct fc_sheet_cell **list,
                        struct fc_sheet_cell cell)
{
    for (; *list; list = &(*list)->next)
        if (strcmp((*list)->text, cell.text) == 0 && strcmp((*list)->link, cell.link) == 0)
            return;
    *list = fc_sheet_alloc(model, sizeof cell);
    if (*list)
        **list = cell;
}

/* Fails an offer whose author seems to believe that this cell restricts it. Under "Public", a dash
 * may mean "no". */
static void check_audience(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell)
{
    const enum fc_audience_label label = cell->column->label;
    if (reading->options->audience_stated || reading->failed ||
        !fc_audience_asks_secrecy(label, fc_span_str(cell->text)))
        return;
    if (label != FC_LABEL_IS_PUBLIC && fc_local_is_nothing(cell->text) && cell->text[0] != '?')
        return;
    fc_sheet_report(reading, cell, "audience", false,
                    "\"%.60s\" suggests that this offer is not public, but no column restricts an "
                    "offer: import such rows separately with --for GROUP. To publish them to "
                    "everyone, clear the cell or import with --public",
                    cell->text);
}

static void collect_row(struct fc_sheet_reading *reading, struct fc_sheet_row *row)
{
    const struct fc_workbook *book = &reading->book;
    const struct fc_sheet_layout *layout = fc_sheet_layout_of(reading, row->index);
    const struct fc_workbook_row *source = &book->rows[row->index];
    for (size_t i = source->first; i < source->first + source->count; i++) {
        const struct fc_cell *source_cell = &book->cells[i];
        const struct fc_sheet_column *column = &layout->columns[source_cell->column];
        struct fc_sheet_cell cell = {.column = column,
                                     .row = row->index,
                                     .text = fc_workbook_text(book, source_cell->text),
                                     .link = fc_workbook_text(book, source_cell->link),
                                     .kind = source_cell->kind,
                                     .unit = source_cell->unit};
        if (book->is_csv && source_cell->column >= book->rows[layout->heading_row].width) {
            fc_sheet_report(reading, &cell, "invalid_offer", false,
                            "the row has more cells than there are headings: put text that "
                            "contains the separator in quotation marks");
            return;
        }

        check_audience(reading, &cell);
        if (!column->used && fc_sheet_find_status(cell.text))
            fc_sheet_report(reading, &cell, "unclear_value", true,
                            "\"%.60s\" is not imported, so the offer looks current: call the "
                            "column \"Service status\"",
                            cell.text);

        if (column->used && fc_sheet_is_service_value(column->about.field))
            cell.text = fc_sheet_plain_spaces(&reading->model, cell.text);
        if (column->used)
            append_cell(&reading->model, &row->cells[column->slot], cell);
        if (column->used && !fc_sheet_is_file_field(column->about.field))
            append_cell(&reading->model, &reading->merged.cells[column->slot], cell);
    }
}

/* Sorts the cells of a group into `reading->rows` and `reading->merged`. Returns false if memory
 * ran out. */
static bool collect_cells(struct fc_sheet_reading *reading, const struct fc_sheet_group *group)
{
    struct fc_sheet_model *model = &reading->model;
    const size_t cells_bytes = reading->slot_count * sizeof(struct fc_sheet_cell *);
    bool *present = fc_sheet_alloc(model, reading->slot_count * sizeof *present);
    reading->rows = fc_sheet_alloc(model, group->count * sizeof *reading->rows);
    reading->merged =
        (struct fc_sheet_row){group->first, present, fc_sheet_alloc(model, cells_bytes)};
    reading->row_count = 0;

    for (size_t at = group->first; at && model->err == FC_OK; at = reading->next_rows[at]) {
        struct fc_sheet_row *row = &reading->rows[reading->row_count++];
        *row = (struct fc_sheet_row){at, fc_sheet_layout_of(reading, at)->present,
                                     fc_sheet_alloc(model, cells_bytes)};
        for (size_t i = 0; i < reading->slot_count; i++)
            present[i] = present[i] || row->present[i];
        if (row->cells)
            collect_row(reading, row);
    }
    return model->err == FC_OK;
}

enum { KIND_UNKNOWN = -1 };

/* Returns the fc_sheet_kind that a name or an IRI stands for, or KIND_UNKNOWN. */
static int kind_named(const char *text)
{
    static const char *const apis[] = {"API", "APIs", "REST API", "Web API", "DataService", NULL};
    if (fc_iri_ok(text))
        text = fc_iri_local(text);
    const char *kind = fc_kind_named(fc_span_str(text));
    if (fc_ascii_is_one_of(fc_span_str(text), apis))
        return FC_SHEET_API;
    if (!kind)
        return KIND_UNKNOWN;
    if (strcmp(kind, "dataset") == 0)
        return FC_SHEET_DATASET;
    if (strcmp(kind, "data service") == 0)
        return FC_SHEET_API;
    return strcmp(kind, "service") == 0 ? FC_SHEET_SERVICE : KIND_UNKNOWN;
}

/* Whether any row of the offer has a cell for the field. */
static bool any_row_has(const struct fc_sheet_reading *reading, enum fc_sheet_field_id field)
{
    for (size_t i = 0; i < reading->row_count; i++)
        if (fc_sheet_cells_of(reading, &reading->rows[i], field))
            return true;
    return false;
}

static void add_class(struct fc_sheet_model *model, const char *iri)
{
    fc_sheet_add(model, model->subject, FC_RDF_TYPE,
                 fc_sheet_link(fc_sheet_node(model, iri, NULL)));
}

/* Replaces the classes that state the offer's kind, and keeps any others. */
static void set_kind(struct fc_sheet_model *model, int kind)
{
    static const char *const classes[] = {[FC_SHEET_DATASET] = FC_DCAT "Dataset",
                                          [FC_SHEET_API] = FC_DCAT "DataService",
                                          [FC_SHEET_SERVICE] = FC_SERVICE_CLASS};
    static const char replaced[] =
        " Dataset DatasetSeries DataService WebAPI Service ServiceOffering Resource ";
    for (struct fc_sheet_statement *each = fc_sheet_find_link(model->subject->first, FC_RDF_TYPE);
         each; each = fc_sheet_find_link(each->next, FC_RDF_TYPE)) {
        char word[32];
        (void)snprintf(word, sizeof word, " %s ",
                       each->node->iri ? fc_iri_local(each->node->iri) : "");
        if (strstr(replaced, word))
            fc_sheet_remove(model->subject, each);
    }
    add_class(model, classes[kind]);
    if (kind == FC_SHEET_SERVICE)
        add_class(model, FC_DCAT "Resource");
}

/* Applies the type column. A new offer without a type is an API if it has an endpoint and no
 * download, and otherwise a dataset. */
static void patch_kind(struct fc_sheet_reading *reading)
{
    const struct fc_sheet_cell *cells = fc_sheet_cells_of(reading, &reading->merged, FC_COL_TYPE);
    int kind = KIND_UNKNOWN;
    for (const struct fc_sheet_cell *cell = cells; cell; cell = cell->next) {
        int named = kind_named(cell->text);
        if (named < 0)
            fc_sheet_report(reading, cell, "unknown_value", true,
                            "\"%.60s\" is not a type of offer and is not imported: use Dataset, "
                            "API or Service",
                            cell->text);
        else if (kind >= 0 && named != kind)
            fc_sheet_report(reading, cell, "conflict", false,
                            "row %u has another type for the same offer: make them equal, or give "
                            "different offers different IDs",
                            reading->book.rows[cells->row].number);
        if (named != KIND_UNKNOWN)
            kind = named;
    }

    if (reading->is_new && kind < 0)
        kind = any_row_has(reading, FC_COL_ENDPOINT) && !any_row_has(reading, FC_COL_DOWNLOAD_URL)
                   ? FC_SHEET_API
                   : FC_SHEET_DATASET;
    if (kind < 0 || (!reading->is_new && kind == (int)fc_sheet_kind_of(reading->model.subject)))
        return;
    set_kind(&reading->model, kind);
    if (cells)
        fc_sheet_note_change(reading, cells->column->heading);
}

/* Supplies a default for a field. If the sheet has no column for the field, `cells` are applied to
 * `node` now. If its column is empty, they fill it and are applied with it. */
static void supply_cells(struct fc_sheet_reading *reading, struct fc_sheet_node *node,
                         enum fc_sheet_field_id field, struct fc_sheet_cell *cells)
{
    int slot = fc_sheet_slot_of(reading, field);
    const struct fc_sheet_slot temporary = {.field = field,
                                            .heading = cells->column ? cells->column->heading : ""};
    if (slot < 0 || !reading->merged.present[slot])
        fc_sheet_patch(reading, node, &temporary, cells);
    else if (!reading->merged.cells[slot])
        reading->merged.cells[slot] = cells;
}

/* Supplies a default that is given as text. Problems are reported against `column`, which may be
 * NULL. */
static void supply_text(struct fc_sheet_reading *reading, struct fc_sheet_node *node,
                        enum fc_sheet_field_id field, const struct fc_sheet_column *column,
                        const char *text)
{
    struct fc_sheet_cell *cell = NULL;
    append_cell(&reading->model, &cell,
                (struct fc_sheet_cell){.column = column,
                                       .row = reading->merged.index,
                                       .text = fc_sheet_copy(&reading->model, fc_span_str(text)),
                                       .link = ""});
    if (cell)
        supply_cells(reading, node, field, cell);
}

/* Removes a slot's cells from the rows, and returns them as one list. `slot` may be -1. */
static struct fc_sheet_cell *take_cells(struct fc_sheet_reading *reading, int slot)
{
    struct fc_sheet_cell *all = NULL;
    for (size_t i = 0; slot >= 0 && i < reading->row_count; i++) {
        struct fc_sheet_cell **cells = &reading->rows[i].cells[slot];
        for (; *cells; *cells = (*cells)->next) {
            struct fc_sheet_cell cell = **cells;
            cell.next = NULL;
            append_cell(&reading->model, &all, cell);
        }
    }
    return all;
}

/* For an API or a service without files, applies the format to the offer itself, and uses the
 * access URL as its endpoint or web page. */
static void patch_fileless(struct fc_sheet_reading *reading)
{
    struct fc_sheet_node *subject = reading->model.subject;
    enum fc_sheet_kind kind = fc_sheet_kind_of(subject);
    enum fc_sheet_field_id target = kind == FC_SHEET_API ? FC_COL_ENDPOINT : FC_COL_WEB_PAGE;
    if (kind == FC_SHEET_DATASET || fc_sheet_first_link(subject, &fc_sheet_distribution) ||
        (any_row_has(reading, FC_COL_ACCESS_URL) && any_row_has(reading, target)))
        return;
    for (enum fc_sheet_field_id field = 0; field < FC_COLS; field++)
        if (fc_sheet_is_file_field(field) && field != FC_COL_FORMAT && field != FC_COL_ACCESS_URL &&
            any_row_has(reading, field))
            return;

    int format = fc_sheet_slot_of(reading, FC_COL_FORMAT);
    if (format >= 0 && reading->merged.present[format])
        fc_sheet_patch(reading, subject, &reading->slots[format], take_cells(reading, format));

    struct fc_sheet_cell *urls = take_cells(reading, fc_sheet_slot_of(reading, FC_COL_ACCESS_URL));
    if (urls)
        supply_cells(reading, subject, target, urls);
}

/* An export of release 0.4 or earlier shows the first price plan, even if that has a name. */
static bool is_earlier_export(const struct fc_sheet_reading *reading)
{
    for (size_t i = 0; i < reading->slot_count; i++)
        if (fc_sheet_is_buyers_field(reading->slots[i].field))
            return false;
    return fc_sheet_cells_of(reading, &reading->merged, FC_COL_TOKEN) != NULL;
}

/* Returns the link to the contact point, period, price plan or other node behind `via` that the
 * cells resemble most, or NULL. Each equal cell scores 2, and the main plan wins a tie. */
static struct fc_sheet_statement *find_closest_link(struct fc_sheet_reading *reading,
                                                    const struct fc_sheet_property *via)
{
    struct fc_sheet_statement *best = NULL;
    size_t best_score = 0;
    const bool is_price = via == fc_sheet_fields[FC_COL_PRICE].via;
    const int plans = fc_sheet_slot_of(reading, FC_COL_PLANS);
    const bool has_plans = is_price && plans >= 0 && reading->merged.present[plans];
    const struct fc_sheet_statement *main_plan =
        is_price && !is_earlier_export(reading) ? fc_sheet_main_plan(reading->model.subject) : NULL;

    for (struct fc_sheet_statement *each = fc_sheet_first_link(reading->model.subject, via); each;
         each = fc_sheet_find_link(each->next, each->predicate)) {
        size_t score = each == main_plan ? 2 : 1;
        if (has_plans &&
            !fc_sheet_may_be_main_plan(&reading->model, reading->merged.cells[plans], each->node))
            continue;
        for (size_t i = 0; i < reading->slot_count; i++) {
            const struct fc_sheet_cell *cell = reading->merged.cells[i];
            enum fc_sheet_field_id field = reading->slots[i].field;
            if (fc_sheet_fields[field].via != via || !reading->merged.present[i])
                continue;
            const char *shown = fc_sheet_shown(&reading->model, each->node, field, "");
            if (strcmp(cell ? cell->text : "", shown) == 0)
                score += 2;
        }
        if (score > best_score) {
            best = each;
            best_score = score;
        }
    }
    return best;
}

/* Splits what a cell's number format shows, such as "€/month", into `currency` and the returned
 * unit. Either may be "". The unit points into the scratch buffer `text`. */
static const char *read_format(const struct fc_sheet_reading *reading,
                               const struct fc_sheet_cell *cell, char text[FC_LOCAL_BYTES],
                               char currency[4])
{
    char amount[FC_LOCAL_BYTES], digits[FC_LOCAL_BYTES];
    (void)snprintf(text, FC_LOCAL_BYTES, "1 %s", fc_sheet_unit_of(reading, cell));
    const char *unit = fc_sheet_split_price(text, amount);
    if (!fc_local_price(amount, false, digits, currency))
        currency[0] = '\0';
    return unit;
}

/* Warns if a number format shows text that is neither a unit nor an unambiguous currency. */
static void check_format(struct fc_sheet_reading *reading, const struct fc_sheet_cell *price)
{
    char text[FC_LOCAL_BYTES], currency[4];
    const char *shown = fc_sheet_unit_of(reading, price);
    if (shown[0] && !read_format(reading, price, text, currency)[0] && !currency[0])
        fc_sheet_report(reading, price, "unclear_value", true,
                        "the cell's format shows \"%s\", which names no one currency: add a column "
                        "\"Currency\" with a code such as SEK",
                        shown);
}

/* Takes the currency of the price or the set-up fee from its text ("12 €"), else from the cell's
 * format, else from the heading ("Price (EUR)"). `supplied` carries the result from one call to the
 * next, to detect a conflict. */
static void supply_currency(struct fc_sheet_reading *reading, struct fc_sheet_node *node,
                            enum fc_sheet_field_id field, char supplied[4])
{
    const struct fc_sheet_cell *price = fc_sheet_cells_of(reading, &reading->merged, field);
    const struct fc_sheet_cell *currency_cell =
        fc_sheet_cells_of(reading, &reading->merged, FC_COL_CURRENCY);
    char amount[FC_LOCAL_BYTES], text[FC_LOCAL_BYTES], currency[4] = "", cell_currency[4];
    if (!price || fc_local_is_nothing(price->text))
        return;

    (void)fc_sheet_split_price(price->text, text);
    const bool is_edited =
        strcmp(price->text, fc_sheet_shown(&reading->model, node, field, "")) != 0;
    const bool is_parsed = is_edited && (fc_local_price(text, false, amount, currency) ||
                                         fc_local_price(text, true, amount, currency));
    if (!is_parsed)
        currency[0] = '\0';
    if (!currency_cell && !currency[0])
        (void)read_format(reading, price, text, currency);
    struct fc_span note = fc_span_str(price->column->about.note);
    if (reading->is_new) /* "EUR/month" counts only for new offers; see supply_unit */
        note = fc_span_take(&note, '/');
    if (!currency[0] && !fc_local_currency(note, currency)) {
        if (!currency_cell)
            check_format(reading, price);
        return;
    }

    if (supplied[0] && strcmp(supplied, currency) != 0)
        fc_sheet_report(reading, price, "conflict", false, "the price is in %s: make them equal",
                        supplied);
    memcpy(supplied, currency, sizeof currency);
    if (currency_cell && fc_local_currency(fc_span_str(currency_cell->text), cell_currency) &&
        strcmp(cell_currency, currency) != 0)
        fc_sheet_report(reading, currency_cell, "conflict", false,
                        "the price is in %s: make them equal", currency);
    supply_text(reading, node, FC_COL_CURRENCY, price->column, currency);
}

/* Returns the standard form of a unit, written to `out`, or `text` if the unit is unknown. */
static const char *standard_unit(const char *text, char out[FC_LOCAL_BYTES])
{
    return fc_sheet_price_unit(fc_span_str(text), out) ? out : text;
}

/* Takes the price's unit from its text ("250 €/month"), else from the cell's format, else from the
 * heading ("Price (EUR/month)"). The heading counts only for a new offer: earlier releases ignored
 * it, and the offers that they imported must not change. */
static void supply_unit(struct fc_sheet_reading *reading, struct fc_sheet_node *node)
{
    const struct fc_sheet_cell *price = fc_sheet_cells_of(reading, &reading->merged, FC_COL_PRICE);
    const struct fc_sheet_cell *unit_cell =
        fc_sheet_cells_of(reading, &reading->merged, FC_COL_PRICE_UNIT);
    char amount[FC_LOCAL_BYTES], listed[FC_LOCAL_BYTES], cell_listed[FC_LOCAL_BYTES];
    if (!price || fc_local_is_nothing(price->text) ||
        strcmp(price->text, fc_sheet_shown(&reading->model, node, FC_COL_PRICE, "")) == 0)
        return;

    const char *unit = fc_sheet_split_price(price->text, amount);
    const char *note = price->column->about.note;
    char format[FC_LOCAL_BYTES], currency[4];
    if (!unit[0] && !unit_cell)
        unit = read_format(reading, price, format, currency);
    if (!unit[0] && !unit_cell && reading->is_new && fc_sheet_price_unit(fc_span_str(note), listed))
        unit = note;
    if (!unit[0])
        return;

    if (unit_cell &&
        strcmp(standard_unit(unit_cell->text, cell_listed), standard_unit(unit, listed)) != 0)
        fc_sheet_report(reading, unit_cell, "conflict", false,
                        "the price has the unit \"%.40s\": make them equal", unit);
    supply_text(reading, node, FC_COL_PRICE_UNIT, price->column, unit);
}

/* Makes `node` the main price plan, and supplies the currency and the unit that the price and the
 * set-up fee imply. Call it before the price's columns are applied. */
static void prepare_price(struct fc_sheet_reading *reading, struct fc_sheet_node *node)
{
    char currency[4] = "";
    reading->model.main_plan = node;
    supply_currency(reading, node, FC_COL_PRICE, currency);
    supply_currency(reading, node, FC_COL_SETUP_FEE, currency);
    supply_unit(reading, node);
}

/* If the offer names its provider with a literal, moves that name into the new `provider` node. */
static void absorb_name(struct fc_sheet_model *model, const char *predicate,
                        struct fc_sheet_node *provider)
{
    const struct fc_sheet_statement *name = fc_sheet_find(model->subject->first, predicate);
    if (!name)
        return;
    fc_sheet_add(model, provider, FC_FOAF "name", *name);
    fc_sheet_remove(model->subject, name);
}

/* Applies the fields of the node behind `via`, such as the contact point. The node is added when it
 * gets its first value, and a blank node is removed when only its type is left. */
static void patch_nested(struct fc_sheet_reading *reading, const struct fc_sheet_property *via)
{
    struct fc_sheet_model *model = &reading->model;
    struct fc_sheet_statement *link = find_closest_link(reading, via);
    struct fc_sheet_node *node = link ? link->node : fc_sheet_node(model, NULL, via->range);
    bool changed = false;
    if (via == fc_sheet_fields[FC_COL_PRICE].via)
        prepare_price(reading, node);
    for (size_t i = 0; i < reading->slot_count; i++)
        if (fc_sheet_fields[reading->slots[i].field].via == via && reading->merged.present[i] &&
            fc_sheet_patch(reading, node, &reading->slots[i], reading->merged.cells[i]))
            changed = true;

    const struct fc_sheet_statement *non_type = node->first;
    while (non_type && strcmp(non_type->predicate, FC_RDF_TYPE) == 0)
        non_type = non_type->next;
    if (!changed)
        return;
    if (!link) {
        if (via == fc_sheet_fields[FC_COL_SEAT].via)
            absorb_name(model, fc_sheet_predicate(model->subject, via), node);
        fc_sheet_add(model, model->subject, fc_sheet_predicate(model->subject, via),
                     fc_sheet_link(node));
    } else if (!non_type && !node->iri) {
        fc_sheet_remove(model->subject, link);
    }
}

/* For a dataset or an API, "Service category" is a wordy way to write "Category". */
static void use_as_themes(struct fc_sheet_reading *reading, struct fc_sheet_cell *cells)
{
    struct fc_sheet_cell *last = fc_sheet_cells_of(reading, &reading->merged, FC_COL_THEME);
    while (last && last->next)
        last = last->next;
    if (last)
        last->next = cells;
    else
        supply_cells(reading, reading->model.subject, FC_COL_THEME, cells);
}

/* For an offer that is not a service, warns about cells in the columns that only services have.
 * Returns a copy of `merged.present` without those columns. */
static const bool *leave_out_service_cells(struct fc_sheet_reading *reading)
{
    bool *present = fc_sheet_alloc(&reading->model, reading->slot_count * sizeof *present);
    for (size_t i = 0; present && i < reading->slot_count; i++) {
        const enum fc_sheet_field_id field = reading->slots[i].field;
        struct fc_sheet_cell *cells = reading->merged.cells[i];
        present[i] = reading->merged.present[i] && !fc_sheet_is_service_field(field);
        if (cells && field == FC_COL_CATEGORY)
            use_as_themes(reading, cells);
        else if (cells && !present[i] && !fc_local_is_nothing(cells->text))
            fc_sheet_report(reading, cells, "service_only", true,
                            "this cell is not imported, because only services have this column: "
                            "if the offer is one, set its type to Service");
    }
    return present ? present : reading->merged.present;
}

/* Buyers cannot compare a price per month that has no currency. */
static void check_currency(struct fc_sheet_reading *reading)
{
    const struct fc_sheet_node *plan = reading->model.main_plan;
    const struct fc_sheet_cell *price = fc_sheet_cells_of(reading, &reading->merged, FC_COL_PRICE);
    if (price && reading->change_count > 0 && strpbrk(price->text, "123456789") &&
        fc_sheet_text_named(plan, " unitText ")[0] &&
        !fc_sheet_text_named(plan, " priceCurrency ")[0])
        fc_sheet_report(reading, price, "unclear_value", true,
                        "the price has no currency, so no price filter finds it: write it like "
                        "250 EUR/month");
}

/* Warns if a new service has only one of the registered office and the headquarters. People often
 * assume that one implies the other. */
static void check_offices(struct fc_sheet_reading *reading)
{
    const struct fc_sheet_cell *seat = fc_sheet_cells_of(reading, &reading->merged, FC_COL_SEAT);
    const struct fc_sheet_cell *headquarters =
        fc_sheet_cells_of(reading, &reading->merged, FC_COL_HEADQUARTERS);
    const bool has_only_one = (seat != NULL) != (headquarters != NULL);
    if (reading->is_new && has_only_one)
        fc_sheet_report(reading, seat ? seat : headquarters, "unclear_value", true,
                        "buyers who exclude foreign law will not find this offer: fill in both "
                        "\"Registered office\" and \"Headquarters\"");
}

static void patch_plans(struct fc_sheet_reading *reading)
{
    const int slot = fc_sheet_slot_of(reading, FC_COL_PLANS);
    patch_nested(reading, fc_sheet_fields[FC_COL_PRICE].via);
    check_currency(reading);
    if (slot >= 0 && reading->merged.present[slot])
        fc_sheet_patch(reading, reading->model.subject, &reading->slots[slot],
                       reading->merged.cells[slot]);
}

/* The default publisher applies to a new offer. It also keeps an empty cell from removing the
 * publisher of an offer that a sheet created. */
static bool takes_default_publisher(struct fc_sheet_reading *reading)
{
    struct fc_sheet_model *model = &reading->model;
    if (reading->is_new)
        return true;
    const int slot = fc_sheet_slot_of(reading, FC_COL_PUBLISHER);
    const bool has_column = slot >= 0 && reading->merged.present[slot];
    return model->origin == FC_ORIGIN_SHEET && has_column &&
           fc_sheet_shown(model, model->subject, FC_COL_PUBLISHER, "")[0];
}

/* Whether a field is a property of the offer itself, and no other step handles it. */
static bool is_plain_field(enum fc_sheet_field_id field)
{
    return !fc_sheet_fields[field].via && !fc_sheet_is_file_field(field) && field != FC_COL_TYPE &&
           field != FC_COL_LICENCE && field != FC_COL_PLANS && field != FC_COL_TOKEN;
}

static void patch_subject(struct fc_sheet_reading *reading)
{
    struct fc_sheet_model *model = &reading->model;
    const char *publisher = reading->options->publisher;
    const bool is_service = fc_sheet_kind_of(model->subject) == FC_SHEET_SERVICE;
    if (!is_service)
        reading->merged.present = leave_out_service_cells(reading);
    if (publisher && publisher[0] && takes_default_publisher(reading))
        supply_text(reading, model->subject, FC_COL_PUBLISHER, NULL, publisher);

    for (size_t i = 0; i < reading->slot_count; i++) {
        enum fc_sheet_field_id field = reading->slots[i].field;
        const struct fc_sheet_cell *cells = reading->merged.cells[i];
        if (!reading->merged.present[i] || !is_plain_field(field))
            continue;
        /* The ID is stored only in a new offer, and only if it is not the key itself. */
        if (field != FC_COL_ID || (reading->is_new && cells && !fc_sheet_is_iri(cells->text)))
            fc_sheet_patch(reading, model->subject, &reading->slots[i], cells);
    }

    patch_nested(reading, fc_sheet_fields[FC_COL_CONTACT_NAME].via);
    patch_nested(reading, fc_sheet_fields[FC_COL_START].via);
    patch_plans(reading);
    if (is_service) {
        patch_nested(reading, fc_sheet_fields[FC_COL_SEAT].via);
        check_offices(reading);
        patch_nested(reading, fc_sheet_fields[FC_COL_EXIT_MEANS].via);
    }
}

/* Applies all columns except those of the files and the licence. */
static void patch_fields(struct fc_sheet_reading *reading)
{
    patch_kind(reading);
    patch_fileless(reading);
    patch_subject(reading);
}

/* Returns the field's first value in any language, or NULL. */
static const char *first_value(struct fc_sheet_model *model, enum fc_sheet_field_id field)
{
    const struct fc_sheet_statement *found =
        fc_sheet_find(model->subject->first,
                      fc_sheet_predicate(model->subject, &fc_sheet_fields[field].property));
    return found ? fc_sheet_shown_value(model, field, found) : NULL;
}

/* A missing title is an error, and any other missing field a warning. */
static void report_missing(struct fc_sheet_reading *reading, enum fc_sheet_field_id field,
                           const char *message)
{
    const struct fc_sheet_cell place = fc_sheet_cell_at(reading, reading->merged.index, field);
    fc_sheet_report(reading, &place, "missing_value", field != FC_COL_TITLE, "%s", message);
}

enum { TITLE_BYTES = 256, TITLE_WORDS = 32, TYPO_WORD_BYTES = 5 };

/* The first words of a title, without case and accents. */
struct title {
    char text[TITLE_BYTES];
    struct fc_span words[TITLE_WORDS];
    size_t count;
};

static void split_title(const char *text, struct title *title)
{
    static const char separators[] = " \n,.:;-_/()";
    *title = (struct title){0};
    (void)fc_fold(fc_span_str(text), title->text, sizeof title->text - 1);
    const char *at = title->text + strspn(title->text, separators);
    while (*at && title->count < TITLE_WORDS) {
        const size_t len = strcspn(at, separators);
        title->words[title->count++] = fc_span(at, len);
        at += len + strspn(at + len, separators);
    }
}

/* Whether the title has the word. A long word may differ by one typo. */
static bool has_word(const struct title *title, struct fc_span word)
{
    const bool allows_typo = word.len >= TYPO_WORD_BYTES && word.len < FC_WORD_BYTES_MAX;
    for (size_t i = 0; i < title->count; i++) {
        const struct fc_span other = title->words[i];
        if (fc_span_eq(other, word))
            return true;
        if (allows_typo && other.len < FC_WORD_BYTES_MAX && fc_word_edits(other, word, 1) <= 1)
            return true;
    }
    return false;
}

/* Whether most words of the shorter title are in the other. */
static bool are_related(const char *a, const char *b)
{
    struct title titles[2];
    size_t shared = 0;
    if (strcmp(a, b) == 0)
        return true;
    split_title(a, &titles[0]);
    split_title(b, &titles[1]);
    const struct title *shorter = &titles[0], *longer = &titles[1];
    if (longer->count < shorter->count) {
        shorter = &titles[1];
        longer = &titles[0];
    }
    for (size_t i = 0; i < shorter->count; i++)
        if (has_word(longer, shorter->words[i]))
            shared++;
    return 2 * shared > shorter->count;
}

/* Warns if the rows replaced the title `old` with an unrelated one. */
static void check_retitled(struct fc_sheet_reading *reading, const struct fc_sheet_statement *old)
{
    struct fc_sheet_model *model = &reading->model;
    const struct fc_sheet_cell *cell = fc_sheet_cells_of(reading, &reading->merged, FC_COL_TITLE);
    const char *before = fc_sheet_shown_value(model, FC_COL_TITLE, old), *after = NULL;
    for (struct fc_sheet_statement *each = fc_sheet_find(model->subject->first, old->predicate);
         each; each = fc_sheet_find(each->next, old->predicate)) {
        if (strcasecmp(each->language, old->language) != 0)
            continue;
        after = fc_sheet_shown_value(model, FC_COL_TITLE, each);
        if (are_related(before, after))
            return;
    }
    if (!cell || !after)
        return;
    struct fc_sheet_cell place = *cell;
    place.text = before;
    fc_sheet_report(reading, &place, "title_replaced", true,
                    "\"%.100s\" replaces the existing offer \"%.100s\". If they are different "
                    "offers, give them different IDs",
                    after, before);
}

static void patch_entry(struct fc_sheet_reading *reading)
{
    struct fc_sheet_model *model = &reading->model;
    const struct fc_sheet_statement *old_title =
        fc_sheet_find(model->subject->first,
                      fc_sheet_predicate(model->subject, &fc_sheet_fields[FC_COL_TITLE].property));
    bool needs_title = reading->is_new || old_title;

    patch_fields(reading);
    fc_sheet_patch_files(reading);
    if (reading->failed)
        return;

    if (old_title && model->origin != FC_ORIGIN_READ_ONLY)
        check_retitled(reading, old_title);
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
    struct fc_document document = {0};
    enum fc_err err = fc_document_identify(fc_buf_span(&reading->document), &document, NULL);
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

/* Fetches the published entry, if there is one, into the model, and resets the offer's state. */
static enum fc_err load_entry(struct fc_sheet_reading *reading, const char *key)
{
    const struct fc_sheet_sink *sink = reading->sink;
    fc_buf_clear(&reading->current);
    enum fc_err err = FC_E_MISSING;
    if (sink->current && key[0])
        err = sink->current(sink->ctx, key, &reading->current);
    const struct fc_span current = fc_buf_span(&reading->current);
    reading->is_new = err != FC_OK;
    reading->withheld = err == FC_E_WITHHELD;
    reading->failed = reading->skipped = false;
    reading->change_count = 0;
    fc_sheet_model_load(&reading->model, key, reading->is_new ? NULL : &current);
    if (err != FC_OK && err != FC_E_MISSING && err != FC_E_WITHHELD)
        return err;
    return reading->model.err;
}

/* An fc_sheet_trial: applies the rows silently, and returns whether they are valid. */
static bool try_rows(struct fc_sheet_reading *reading)
{
    reading->silent = true;
    patch_entry(reading);
    reading->silent = false;
    const bool valid = !reading->failed;
    reading->failed = false;
    return valid;
}

static enum fc_err apply_rows(struct fc_sheet_reading *reading, const struct fc_sheet_group *group,
                              const char *key)
{
    enum fc_err err = load_entry(reading, key);
    reading->exported = 0;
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
    if (!collect_cells(reading, group) || reading->failed)
        return FC_OK; /* the caller checks the model's error */

    const bool tried = fc_sheet_check_token(reading, try_rows);
    if (reading->failed || reading->skipped)
        return FC_OK;
    if (tried) {
        /* Undo the trial. Do not fetch the entry again, because it may have changed. */
        const struct fc_span current = fc_buf_span(&reading->current);
        reading->change_count = 0;
        fc_sheet_model_load(&reading->model, key, reading->is_new ? NULL : &current);
        if (!collect_cells(reading, group))
            return FC_OK;
    }
    patch_entry(reading);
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

enum fc_err fc_sheet_read_offer(struct fc_sheet_reading *reading,
                                const struct fc_sheet_group *group)
{
    const struct fc_workbook *book = &reading->book;
    const struct fc_workbook_row *row = &book->rows[group->first];
    const char *key = (const char *)reading->keys.bytes + group->key;
    enum fc_err err = apply_rows(reading, group, key);
    if (err != FC_OK)
        return err;
    bool changed =
        !reading->failed && !reading->skipped && (reading->is_new || reading->change_count > 0);
    const char *title = first_value(&reading->model, FC_COL_TITLE);
    err = reading->model.err;
    if (err == FC_OK && changed)
        err = write_entry(reading, key);

    struct fc_sheet_offer offer = {
        .change = outcome_of(reading),
        .key = key,
        .title = title ? title : "",
        .worksheet = fc_workbook_text(book, book->worksheets[row->worksheet].name),
        .row = row->number,
        .fields = reading->changes,
        .exported = reading->exported};
    if (changed && !reading->failed)
        offer.document = fc_buf_span(&reading->document);
    if (offer.change == FC_SHEET_CHANGED)
        offer.field_count = reading->change_count;
    return err == FC_OK ? reading->sink->offer(reading->sink->ctx, &offer) : err;
}
