/* The offer's kind is applied first, since it decides which columns count. Its own properties
 * follow, and then each nested node.
 *
 * The fields of one nested node share the same `via`, the property that links the offer to that
 * node. The code therefore names a node by the `via` of one of its fields, and compares these
 * pointers: FC_COL_CONTACT_NAME stands for the contact point, FC_COL_START for the period,
 * FC_COL_PRICE for the price plan, FC_COL_SEAT (the registered office) for the provider, and
 * FC_COL_EXIT_MEANS for the terms of data portability.
 *
 * `reading->merged` has the cells of all the offer's rows by slot (a field in one language), and
 * `has_column[slot]` says whether the sheet has such a column. An empty cell removes a value, but a
 * missing column leaves it alone. */
#include "node/formats/sheet/rows/offer_fields.h"
#include "node/formats/sheet/rows/member_identifier.h"

#include "node/formats/sheet/attribute_cells.h"
#include "node/formats/sheet/rows/column_plans.h"
#include "node/formats/sheet/rows/edited_node.h"
#include "node/formats/sheet/rows/offer_cells.h"
#include "node/formats/sheet/rows/offer_price.h"
#include "node/formats/sheet/rows/price_cells.h"
#include "node/formats/sheet/rows/price_unit_check.h"
#include "node/formats/sheet/rows/site_columns.h"
#include "node/formats/sheet/rows/unread_columns.h"
#include "node/formats/sheet/service.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"
#include "store/util/text/value_name.h"

enum { KIND_UNKNOWN = -1 };

/* Returns the fc_sheet_kind (dataset, API or service) that a name or an IRI stands for, or
 * KIND_UNKNOWN. */
static int kind_named(const char *text)
{
    static const char *const apis[] = {"API",     "APIs",        "REST API",
                                       "Web API", "DataService", nullptr};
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

static void add_class(struct fc_sheet_model *model, const char *iri)
{
    fc_sheet_add_statement(model, model->subject, FC_RDF_TYPE,
                           fc_sheet_link_to(fc_sheet_node(model, iri, nullptr)));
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
            fc_sheet_remove_statement(model->subject, each);
    }
    add_class(model, classes[kind]);
    if (kind == FC_SHEET_SERVICE)
        add_class(model, FC_DCAT "Resource");
}

/* Returns the kind of a new offer without a type. A sheet of machines may list a dataset or an API
 * too, whose row has its URL and no attribute. */
static enum fc_sheet_kind default_kind(struct fc_sheet_reading *reading)
{
    const bool has_download = fc_sheet_any_row_has(reading, FC_COL_DOWNLOAD_URL);
    const bool has_endpoint = fc_sheet_any_row_has(reading, FC_COL_ENDPOINT);
    if (fc_sheet_is_of_machines(reading) &&
        (fc_sheet_any_row_has(reading, FC_COL_ATTRIBUTE) || !(has_download || has_endpoint)))
        return FC_SHEET_SERVICE;
    if (has_endpoint && !has_download)
        return FC_SHEET_API;
    return FC_SHEET_DATASET;
}

/* Applies the type column. */
static void patch_kind(struct fc_sheet_reading *reading)
{
    const struct fc_sheet_cell *cells = fc_sheet_cells_of(reading, &reading->merged, FC_COL_TYPE);
    int kind = KIND_UNKNOWN;
    for (const struct fc_sheet_cell *cell = cells; cell; cell = cell->next) {
        int named = kind_named(cell->text);
        if (named == KIND_UNKNOWN)
            fc_sheet_report(reading, cell, "unknown_value", true,
                            "\"%.60s\" is not a type of offer and is not imported: use Dataset, "
                            "API or Service",
                            cell->text);
        else if (kind != KIND_UNKNOWN && named != kind)
            fc_sheet_report(reading, cell, "conflict", false,
                            "row %u has another type for the same offer: make them equal, or give "
                            "different offers different IDs",
                            reading->book.rows[cells->row].number);
        if (named != KIND_UNKNOWN)
            kind = named;
    }

    if (kind == KIND_UNKNOWN) {
        if (!reading->is_new)
            return;
        kind = (int)default_kind(reading);
    }
    if (!reading->is_new && kind == (int)fc_sheet_kind_of(reading->model.subject))
        return;
    set_kind(&reading->model, kind);
    if (cells)
        fc_sheet_record_change(reading, cells->column->heading);
}

/* The format and the access URL normally describe a file (a distribution). For an API or a service
 * without files, this applies the format to the offer itself, and uses the access URL as its
 * endpoint or web page. The cells are taken out of the rows, so that no file is created from them
 * later. */
static void patch_fileless(struct fc_sheet_reading *reading)
{
    struct fc_sheet_node *subject = reading->model.subject;
    enum fc_sheet_kind kind = fc_sheet_kind_of(subject);
    enum fc_sheet_field_id target = kind == FC_SHEET_API ? FC_COL_ENDPOINT : FC_COL_WEB_PAGE;
    if (kind == FC_SHEET_DATASET || fc_sheet_first_link(subject, &fc_sheet_distribution))
        return;

    /* The rows do describe a file if they give an access URL in addition to the endpoint or web
     * page, or fill any other column for files. */
    if (fc_sheet_any_row_has(reading, FC_COL_ACCESS_URL) && fc_sheet_any_row_has(reading, target))
        return;
    for (enum fc_sheet_field_id field = 0; field < FC_COLS; field++)
        if (fc_sheet_is_file_field(field) && field != FC_COL_FORMAT && field != FC_COL_ACCESS_URL &&
            fc_sheet_any_row_has(reading, field))
            return;

    int format = fc_sheet_slot_of(reading, FC_COL_FORMAT);
    if (format >= 0 && reading->merged.has_column[format])
        fc_sheet_apply_cells(reading, subject, &reading->slots[format],
                             fc_sheet_take_cells(reading, format));

    struct fc_sheet_cell *urls =
        fc_sheet_take_cells(reading, fc_sheet_slot_of(reading, FC_COL_ACCESS_URL));
    if (urls)
        fc_sheet_set_default_cells(reading, subject, target, urls);
}

/* If the offer names its provider with a literal, moves that name into the new `provider` node. */
static void move_provider_name(struct fc_sheet_model *model, const char *predicate,
                               struct fc_sheet_node *provider)
{
    const struct fc_sheet_statement *name =
        fc_sheet_find_statement(model->subject->first, predicate);
    if (!name)
        return;
    fc_sheet_add_statement(model, provider, FC_FOAF "name", *name);
    fc_sheet_remove_statement(model->subject, name);
}

static bool has_only_types(const struct fc_sheet_node *node)
{
    for (const struct fc_sheet_statement *each = node->first; each; each = each->next)
        if (strcmp(each->predicate, FC_RDF_TYPE) != 0)
            return false;
    return true;
}

/* Applies the fields of `via` to the node behind `link`. If that is NULL, a node is added when it
 * gets its first value. A blank node is removed when only its type is left. */
static void patch_linked(struct fc_sheet_reading *reading, const struct fc_sheet_property *via,
                         const struct fc_sheet_statement *link)
{
    struct fc_sheet_model *model = &reading->model;
    struct fc_sheet_node *node = link ? link->node : fc_sheet_node(model, nullptr, via->range);
    bool changed = false;
    if (via == fc_sheet_fields[FC_COL_PRICE].via)
        fc_sheet_prepare_price(reading, node);
    for (size_t i = 0; i < reading->slot_count; i++) {
        const struct fc_sheet_slot *slot = &reading->slots[i];
        if (fc_sheet_fields[slot->field].via != via || !reading->merged.has_column[i])
            continue;
        if (slot->field == FC_COL_PRICE)
            changed |= fc_sheet_apply_price(reading, node, slot, reading->merged.cells[i]);
        else
            changed |= fc_sheet_apply_cells(reading, node, slot, reading->merged.cells[i]);
    }

    if (!changed)
        return;
    if (!link) {
        if (via == fc_sheet_fields[FC_COL_SEAT].via)
            move_provider_name(model, fc_sheet_predicate(model->subject, via), node);
        fc_sheet_add_statement(model, model->subject, fc_sheet_predicate(model->subject, via),
                               fc_sheet_link_to(node));
    } else if (!node->iri && has_only_types(node)) {
        fc_sheet_remove_statement(model->subject, link);
    }
}

static void patch_nested(struct fc_sheet_reading *reading, const struct fc_sheet_property *via)
{
    patch_linked(reading, via, fc_sheet_edited_node(reading, via));
}

/* Adds the cells to the offer's themes. For a dataset or an API, the heading "Service category" is
 * taken as a wordy form of "Category", which means the theme. */
static void use_as_themes(struct fc_sheet_reading *reading, struct fc_sheet_cell *cells)
{
    struct fc_sheet_cell *last = fc_sheet_cells_of(reading, &reading->merged, FC_COL_THEME);
    while (last && last->next)
        last = last->next;
    if (last)
        last->next = cells;
    else
        fc_sheet_set_default_cells(reading, reading->model.subject, FC_COL_THEME, cells);
}

/* For an offer that is not a service, warns about cells in the columns that only services have. The
 * service category is an exception: its cells become themes. Returns a copy of `merged.has_column`
 * without any of these columns. */
static const bool *leave_out_service_cells(struct fc_sheet_reading *reading)
{
    bool *present = fc_sheet_alloc(&reading->model, reading->slot_count * sizeof *present);
    for (size_t i = 0; present && i < reading->slot_count; i++) {
        const enum fc_sheet_field_id field = reading->slots[i].field;
        struct fc_sheet_cell *cells = reading->merged.cells[i];
        present[i] = reading->merged.has_column[i] && !fc_sheet_is_service_field(field);
        if (cells && field == FC_COL_CATEGORY)
            use_as_themes(reading, cells);
        else if (cells && !present[i] && !fc_local_is_placeholder(cells->text))
            fc_sheet_report(reading, cells, "service_only", true,
                            "this cell is not imported, because only services have this column: "
                            "if the offer is one, set its type to Service");
    }
    return present ? present : reading->merged.has_column;
}

/* Warns if a changed offer has a price with a unit but no currency, because buyers cannot compare
 * it. fc_sheet_property_text takes local names of properties, with a space on each side. */
static void check_currency(struct fc_sheet_reading *reading)
{
    const struct fc_sheet_node *plan = reading->model.main_plan;
    const struct fc_sheet_cell *price = fc_sheet_cells_of(reading, &reading->merged, FC_COL_PRICE);
    const bool has_nonzero_price = price && strpbrk(price->text, "123456789");
    if (has_nonzero_price && reading->change_count > 0 &&
        fc_sheet_property_text(plan, " unitText ")[0] &&
        !fc_sheet_property_text(plan, " priceCurrency ")[0])
        fc_sheet_report(reading, price, "unclear_value", true,
                        "the price has no currency, so no price filter finds it: write it like "
                        "250 EUR/month");
}

/* The minimum term is part of the plans under "Price", so it needs one. */
static void check_term(struct fc_sheet_reading *reading)
{
    const struct fc_sheet_cell *term =
        fc_sheet_cells_of(reading, &reading->merged, FC_COL_MIN_TERM);
    if (term && strpbrk(term->text, "123456789"))
        fc_sheet_report(
            reading, term, "missing_value", true,
            "the minimum term is not imported, because the row has nothing under "
            "\"Price\": add a price, or write a plan like 18 EUR/month (minimum term 12 "
            "months)");
}

/* Warns if a new service has only one of the registered office and the headquarters. People often
 * assume that one implies the other. */
static void check_offices(struct fc_sheet_reading *reading)
{
    const struct fc_sheet_cell *seat = fc_sheet_cells_of(reading, &reading->merged, FC_COL_SEAT);
    const struct fc_sheet_cell *headquarters =
        fc_sheet_cells_of(reading, &reading->merged, FC_COL_HEADQUARTERS);
    const bool has_only_one = (seat != nullptr) != (headquarters != nullptr);
    if (reading->is_new && has_only_one)
        fc_sheet_report(reading, seat ? seat : headquarters, "unclear_value", true,
                        "buyers who exclude foreign law will not find this offer: fill in both "
                        "\"Registered office\" and \"Headquarters\"");
}

static bool has_hidden_prices(const struct fc_sheet_node *subject)
{
    for (const struct fc_sheet_statement *plan =
             fc_sheet_first_link(subject, fc_sheet_fields[FC_COL_PRICE].via);
         plan; plan = fc_sheet_find_link(plan->next, plan->predicate))
        for (const struct fc_sheet_statement *each = plan->node->first; each; each = each->next)
            if (!fc_sheet_amount_of(plan->node)[0] &&
                fc_sheet_has_predicate(each, " priceSpecification ") &&
                !fc_sheet_render_fee(each->node)[0])
                return true;
    return false;
}

static void warn_of_hidden_prices(struct fc_sheet_reading *reading)
{
    const struct fc_sheet_cell *price = fc_sheet_cells_of(reading, &reading->merged, FC_COL_PRICE);
    if (price)
        fc_sheet_report(reading, price, "unclear_value", true,
                        "the offer has prices that a sheet cannot show, and they stay beside this "
                        "one: to replace them, change its document and publish that");
}

static void refuse_ambiguous_plan(struct fc_sheet_reading *reading)
{
    const struct fc_sheet_cell place =
        fc_sheet_place_of_field(reading, reading->merged.index, FC_COL_PRICE);
    fc_sheet_report(reading, &place, "invalid_offer", false,
                    "the offer has several plans, and the row does not say which one to change: "
                    "give all of them under \"Price\" and \"Other plans\", or edit a new export");
}

/* Applies the price's columns to the main plan, and then the column "Other plans". */
static void patch_plans(struct fc_sheet_reading *reading)
{
    const int slot = fc_sheet_slot_of(reading, FC_COL_PLANS);
    const struct fc_sheet_property *via = fc_sheet_fields[FC_COL_PRICE].via;
    bool is_ambiguous;
    struct fc_sheet_statement *main_plan = fc_sheet_edited_plan(reading, &is_ambiguous);
    const size_t changes_before = reading->change_count;
    const bool had_hidden_prices = has_hidden_prices(reading->model.subject);
    /* An export had this plan under "Monthly cap", so "Other plans" does not remove it. */
    const struct fc_sheet_statement *cap =
        reading->joined.lacks_cap ? fc_column_plans_find_rate(&reading->model, "month") : nullptr;
    if (cap)
        cap->node->has_price_column = true;
    if (fc_sheet_prices_are_plans(reading, main_plan)) {
        fc_sheet_apply_price_cells(reading, main_plan);
    } else {
        patch_linked(reading, via, main_plan);
        check_currency(reading);
        check_term(reading);
    }
    fc_sheet_check_unused_tax(reading);
    if (had_hidden_prices && reading->change_count > changes_before)
        warn_of_hidden_prices(reading);
    if (slot >= 0 && reading->merged.has_column[slot])
        fc_sheet_apply_cells(reading, reading->model.subject, &reading->slots[slot],
                             reading->merged.cells[slot]);
    if (is_ambiguous && reading->change_count > changes_before)
        refuse_ambiguous_plan(reading);
}

static void patch_attributes(struct fc_sheet_reading *reading)
{
    for (size_t i = 0; i < reading->slot_count; i++) {
        const struct fc_sheet_slot *slot = &reading->slots[i];
        if (slot->field == FC_COL_ATTRIBUTE && reading->merged.has_column[i] &&
            fc_sheet_apply_attribute(reading, fc_attribute_named(fc_span_str(slot->language)),
                                     reading->merged.cells[i]))
            fc_sheet_record_change(reading, slot->heading);
    }
}

/* The default publisher applies to a new offer, unless it is a size, which inherits its service's.
 * It also keeps an empty cell from removing the publisher of an offer that a sheet created. */
static bool takes_default_publisher(struct fc_sheet_reading *reading)
{
    struct fc_sheet_model *model = &reading->model;
    if (reading->is_new)
        return !fc_sheet_cells_of(reading, &reading->merged, FC_COL_VARIANT_OF);
    const int slot = fc_sheet_slot_of(reading, FC_COL_PUBLISHER);
    const bool has_column = slot >= 0 && reading->merged.has_column[slot];
    return model->origin == FC_ORIGIN_SHEET && has_column &&
           fc_sheet_render_cell(model, model->subject, FC_COL_PUBLISHER, "")[0];
}

/* Whether a field is a property of the offer itself, and no other step handles it. */
static bool is_plain_field(enum fc_sheet_field_id field)
{
    return !fc_sheet_fields[field].via && !fc_sheet_is_file_field(field) && field != FC_COL_TYPE &&
           field != FC_COL_LICENCE && field != FC_COL_PLANS && field != FC_COL_MIN_TERM &&
           field != FC_COL_ATTRIBUTE && field != FC_COL_TOKEN;
}

static void patch_subject(struct fc_sheet_reading *reading)
{
    struct fc_sheet_model *model = &reading->model;
    const char *publisher = fc_sheet_default_publisher(reading);
    const bool is_service = fc_sheet_kind_of(model->subject) == FC_SHEET_SERVICE;
    if (is_service)
        fc_sheet_fill_sites(reading);
    else
        reading->merged.has_column = leave_out_service_cells(reading);
    if (publisher && publisher[0] && takes_default_publisher(reading))
        fc_sheet_set_default_text(reading, model->subject, FC_COL_PUBLISHER, nullptr, publisher);

    for (size_t i = 0; i < reading->slot_count; i++) {
        enum fc_sheet_field_id field = reading->slots[i].field;
        const struct fc_sheet_cell *cells = reading->merged.cells[i];
        if (!reading->merged.has_column[i] || !is_plain_field(field))
            continue;
        /* The ID is stored only in a new offer, and only if it is not the key itself. */
        if (field != FC_COL_ID || (reading->is_new && cells && !fc_sheet_is_iri(cells->text)))
            fc_sheet_apply_cells(reading, model->subject, &reading->slots[i], cells);
    }

    patch_nested(reading, fc_sheet_fields[FC_COL_CONTACT_NAME].via);
    patch_nested(reading, fc_sheet_fields[FC_COL_START].via);
    patch_plans(reading);
    if (is_service) {
        patch_nested(reading, fc_sheet_fields[FC_COL_SEAT].via);
        check_offices(reading);
        fc_sheet_check_price_units(reading);
        patch_attributes(reading);
        patch_nested(reading, fc_sheet_fields[FC_COL_EXIT_MEANS].via);
        fc_sheet_mark_unread_columns(reading);
    }
}

static void add_aliases(struct fc_sheet_reading *reading)
{
    const struct fc_sheet_options *options = reading->options;
    struct fc_sheet_model *model = &reading->model;
    const char *key = model->subject->iri;
    if (!options->aliases || !key || strcmp(key, options->aliased_key) != 0)
        return;
    const struct fc_sheet_statement *publisher =
        fc_sheet_first_link(model->subject, &fc_sheet_fields[FC_COL_PUBLISHER].property);
    for (struct fc_span rest = fc_span_str(options->aliases); publisher && rest.len > 0;)
        fc_sheet_add_text(model, publisher->node, FC_SERVICE_SCHEMA "alternateName",
                          fc_sheet_copy_text(model, fc_span_take(&rest, '\n')));
}

void fc_sheet_patch_fields(struct fc_sheet_reading *reading)
{
    patch_kind(reading);
    patch_fileless(reading);
    patch_subject(reading);
    if (!reading->is_new)
        return;
    reading->model.is_listed = reading->options->is_listed;
    add_aliases(reading);
    if (reading->options->derived_from)
        fc_sheet_add_statement(&reading->model, reading->model.subject, FC_PROV "wasDerivedFrom",
                               fc_sheet_link_to(fc_sheet_node(
                                   &reading->model, reading->options->derived_from, nullptr)));
}
