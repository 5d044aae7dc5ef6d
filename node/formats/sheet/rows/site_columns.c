#include "node/formats/sheet/rows/site_columns.h"

#include "node/formats/sheet/locations.h"
#include "node/formats/sheet/rows/offer_cells.h"
#include "node/formats/sheet/service.h"
#include "node/formats/sheet/words/site_text.h"

static bool is_location(const struct fc_sheet_cell *cell)
{
    return cell->column && cell->column->place_role == FC_PLACE_SITE &&
           (!fc_local_is_placeholder(cell->text) || cell->text[0] == '?');
}

/* Whether each item of a cell would count as a country or a group under "Data stored in". */
static bool lists_countries(struct fc_sheet_model *model, const char *text)
{
    struct fc_sheet_items items = fc_sheet_items(FC_COL_HOSTING, text);
    for (const char *item = fc_sheet_next_item(model, &items); item;
         item = fc_sheet_next_item(model, &items))
        if (!fc_sheet_read_site(fc_span_str(item)).country)
            return false;
    return true;
}

static bool has_site_in_row(struct fc_sheet_reading *reading, size_t row)
{
    for (size_t i = 0; i < reading->row_count; i++) {
        if (reading->rows[i].index != row)
            continue;
        for (const struct fc_sheet_cell *cell =
                 fc_sheet_cells_of(reading, &reading->rows[i], FC_COL_PLACE);
             cell; cell = cell->next)
            if (is_location(cell) && fc_sheet_site_of_location(&reading->model, cell->text))
                return true;
    }
    return false;
}

static void note_column(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell)
{
    struct fc_sheet_column *columns = fc_sheet_layout_of(reading, cell->row)->columns;
    struct fc_sheet_column *column = &columns[cell->column - columns];
    if (column->reported || reading->silent)
        return;
    column->reported = true;
    fc_sheet_report(reading, cell, "site_column", true,
                    "this column fills \"Data stored in\". If it says where the offer is sold, "
                    "call it \"Regions served\"");
}

/* Returns what a cell puts under "Data stored in", or NULL if it stays a place. Text such as a
 * region's code goes there as it is, and becomes an unknown site, unless the row names its site in
 * another column. */
static const char *site_text_of(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell)
{
    struct fc_sheet_model *model = &reading->model;
    if (!is_location(cell))
        return nullptr;
    const char *text = fc_sheet_plain_spaces(model, cell->text);
    const char *site = fc_sheet_site_of_location(model, text);
    if (site && !fc_sheet_read_site(fc_span_str(text)).country)
        fc_sheet_report(reading, cell, "site_column", true,
                        "\"%.60s\" is read as %.80s. If that is wrong, add its country in brackets",
                        text, site);
    if (site)
        return site;
    if (lists_countries(model, text) || has_site_in_row(reading, cell->row))
        return nullptr;
    return text;
}

static bool states_site(const struct fc_sheet_reading *reading)
{
    for (const struct fc_sheet_cell *cell =
             fc_sheet_cells_of(reading, &reading->merged, FC_COL_HOSTING);
         cell; cell = cell->next)
        if (!fc_sheet_service_value_is_empty(FC_COL_HOSTING, cell->text))
            return true;
    return false;
}

void fc_sheet_fill_sites(struct fc_sheet_reading *reading)
{
    const int places = fc_sheet_slot_of(reading, FC_COL_PLACE);
    const int hosting = fc_sheet_slot_of(reading, FC_COL_HOSTING);
    struct fc_sheet_cell *sites = nullptr, **end = &sites;
    if (places < 0 || states_site(reading))
        return;
    for (struct fc_sheet_cell **at = &reading->merged.cells[places]; *at;) {
        struct fc_sheet_cell *cell = *at;
        const char *site = site_text_of(reading, cell);
        if (!site) {
            at = &cell->next;
            continue;
        }
        note_column(reading, cell);
        *at = cell->next;
        cell->next = nullptr;
        cell->text = site;
        *end = cell;
        end = &cell->next;
    }
    if (!sites)
        return;
    if (hosting >= 0)
        reading->merged.cells[hosting] = nullptr; /* it had at most a placeholder */
    fc_sheet_set_default_cells(reading, reading->model.subject, FC_COL_HOSTING, sites);
}
