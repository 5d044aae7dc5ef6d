#include "node/formats/sheet/cell_text.h"

#include <strings.h>

#include "node/formats/sheet/attribute_cells.h"
#include "node/formats/sheet/plan.h"
#include "node/formats/table/workbook.h"
#include "store/model/document/country.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"
#include "store/util/text.h"
#include "store/util/text/theme.h"
#include "store/util/url.h"

enum fc_sheet_kind fc_sheet_kind_of(const struct fc_sheet_node *subject)
{
    enum fc_sheet_kind kind = FC_SHEET_SERVICE;
    for (struct fc_sheet_statement *each = fc_sheet_find_link(subject->first, FC_RDF_TYPE); each;
         each = fc_sheet_find_link(each->next, FC_RDF_TYPE)) {
        const char *name = each->node->iri ? fc_iri_local(each->node->iri) : "";
        if (strcmp(name, "Dataset") == 0 || strcmp(name, "DatasetSeries") == 0)
            return FC_SHEET_DATASET;
        if (strcmp(name, "DataService") == 0 || strcmp(name, "WebAPI") == 0)
            kind = FC_SHEET_API;
    }
    return kind;
}

static const char *normalised(struct fc_sheet_model *model, struct fc_span text)
{
    struct fc_buf normal = {};
    fc_cell_normalise(text, &normal);
    return fc_sheet_adopt_buf(model, &normal);
}

/* Returns the name that the field's code list has for an IRI or a text, or NULL. */
static const char *listed_name(const struct fc_sheet_field *field, const char *text)
{
    struct fc_span span = fc_span_str(text);
    if (field->type == FC_VALUE_CODE) {
        const struct fc_code *code = fc_code_find(field->codes, span);
        return code ? code->name : nullptr;
    }
    if (field->type == FC_VALUE_THEME && fc_span_begins(span, fc_span_str(FC_SHEET_THEMES))) {
        const char *code = fc_theme_find(fc_span_str(text + strlen(FC_SHEET_THEMES)));
        return code ? fc_theme_english(fc_span_str(code)) : nullptr;
    }
    if (field->type == FC_VALUE_PLACE && fc_span_begins(span, fc_span_str(FC_SHEET_COUNTRIES)))
        return fc_country_find(fc_span_str(text + strlen(FC_SHEET_COUNTRIES)));
    return nullptr;
}

const char *fc_sheet_render_value(struct fc_sheet_model *model, enum fc_sheet_field_id id,
                                  const struct fc_sheet_statement *value)
{
    const struct fc_sheet_field *field = &fc_sheet_fields[id];
    if (fc_sheet_is_service_value(id)) {
        const char *shown = fc_sheet_render_service_value(model, id, value);
        return normalised(model, fc_span_str(fc_sheet_plain_spaces(model, shown)));
    }

    const char *text = value->text;
    if (value->node)
        text = value->node->iri ? value->node->iri : "";
    const char *name = listed_name(field, text);
    /* Agents, places, themes and codes (the types from FC_VALUE_AGENT on) are shown by name: the
     * one in their code list, or else the node's label. */
    const bool is_named_node = value->node && field->type >= FC_VALUE_AGENT;
    const struct fc_sheet_statement *label =
        !name && is_named_node ? fc_sheet_label(value->node) : nullptr;
    if (label && label->text[0]) {
        text = label->text;
        name = listed_name(field, text);
    }
    if (field->type == FC_VALUE_EMAIL && fc_ascii_begins(fc_span_str(text), "mailto:"))
        text += strlen("mailto:");
    return name ? name : normalised(model, fc_span_str(text));
}

bool fc_sheet_is_in_language(enum fc_sheet_field_id field, const struct fc_sheet_statement *value,
                             const char *language)
{
    return fc_sheet_fields[field].type != FC_VALUE_TEXT ||
           strcasecmp(value->language, language) == 0;
}

/* Whether items may have details in brackets, as plans, certificates, countries and companies
 * do. */
static bool has_compound_items(enum fc_sheet_value_type type)
{
    return type >= FC_VALUE_PLAN && type <= FC_VALUE_COMPANY;
}

struct fc_sheet_items fc_sheet_items(enum fc_sheet_field_id id, const char *text)
{
    const struct fc_sheet_field *field = &fc_sheet_fields[id];
    struct fc_sheet_items items = {.at = text,
                                   .separators = ";|\n",
                                   .urls =
                                       field->type == FC_VALUE_URL || field->type == FC_VALUE_LINK,
                                   .type = field->type,
                                   .known_end = text};
    /* Names may contain commas, so text that is or may be a single name is not split at them. */
    bool commas_are_literal =
        field->type == FC_VALUE_AGENT || has_compound_items(field->type) ||
        listed_name(field, text) ||
        (field->type == FC_VALUE_THEME && fc_theme_find(fc_span_str(text))) ||
        (field->type == FC_VALUE_PLACE && fc_country_find_by_name(fc_span_str(text)));
    if (!field->list)
        items.separators = nullptr;
    else if (items.urls)
        items.separators = ";|\n, ";
    else if (!commas_are_literal && !strpbrk(text, items.separators))
        items.separators = ",";
    return items;
}

/* Whether the character at `at` ends an item. In a list of URLs, a line break always does, and so
 * does a semicolon before a space or the end. Other separators may be part of a URL, so they count
 * only if another URL follows. */
static bool is_separator(const struct fc_sheet_items *items, const char *at)
{
    if (!strchr(items->separators, *at))
        return false;
    if (!items->urls || *at == '\n' || (*at == ';' && (at[1] == ' ' || !at[1])))
        return true;
    at++;
    if (*at == ' ')
        at++;
    return fc_url_is_web(fc_span_str(at)) || strncasecmp(at, "www.", 4) == 0;
}

/* Reads a quoted item, in which "" stands for one quotation mark. Returns NULL, without advancing,
 * if the quotation does not span the whole item. */
static const char *next_quoted(struct fc_sheet_model *model, struct fc_sheet_items *items)
{
    struct fc_buf text = {};
    const char *at = items->at + 1;
    while (*at && (*at != '"' || at[1] == '"')) {
        fc_buf_append(&text, at, 1);
        at += *at == '"' ? 2 : 1;
    }
    if (!*at || (at[1] && !strchr(items->separators, at[1]))) {
        fc_buf_finish(&text);
        return nullptr;
    }
    at++; /* the closing quotation mark */
    items->at = *at ? at + 1 : at;
    const char *item = normalised(model, fc_buf_span(&text));
    (void)fc_sheet_adopt_buf(model, &text); /* frees the buffer, and records a failed allocation */
    return item;
}

static const char *next_unquoted(struct fc_sheet_model *model, struct fc_sheet_items *items)
{
    const char *start = items->at;
    size_t separator_len = 1;
    if (has_compound_items(items->type))
        items->at += fc_sheet_item_length(items, &separator_len);
    else
        while (*items->at && !is_separator(items, items->at))
            items->at++;
    const char *item = normalised(model, fc_span(start, (size_t)(items->at - start)));
    if (*items->at)
        items->at += separator_len;
    return item;
}

const char *fc_sheet_next_item(struct fc_sheet_model *model, struct fc_sheet_items *items)
{
    if (!items->separators) {
        const char *item = items->at;
        items->at = "";
        return item[0] ? item : nullptr;
    }
    while (*items->at) {
        const char *item = nullptr;
        items->at += strspn(items->at, " ");
        if (*items->at == '"')
            item = next_quoted(model, items);
        if (!item)
            item = next_unquoted(model, items);
        if (item[0])
            return item;
    }
    return nullptr;
}

void fc_sheet_append_item(struct fc_sheet_model *model, enum fc_sheet_field_id field,
                          const char *item, struct fc_buf *text)
{
    /* Parse the item as if it were a whole cell. It needs quotation marks if it does not come back
     * intact. */
    struct fc_sheet_items alone = fc_sheet_items(field, item);
    const char *first = fc_sheet_next_item(model, &alone);
    bool quoted = !first || strcmp(first, item) != 0 || (alone.separators && item[0] == '"');
    if (text->len > 0)
        fc_buf_append(text, "; ", 2);
    if (quoted)
        fc_buf_append(text, "\"", 1);
    for (; *item; item++) {
        fc_buf_append(text, item, 1);
        if (quoted && *item == '"')
            fc_buf_append(text, item, 1);
    }
    if (quoted)
        fc_buf_append(text, "\"", 1);
}

const char *fc_sheet_render_cell(struct fc_sheet_model *model, const struct fc_sheet_node *node,
                                 enum fc_sheet_field_id id, const char *language)
{
    const struct fc_sheet_field *field = &fc_sheet_fields[id];
    struct fc_buf text = {};
    if (!node)
        return "";
    /* A plan that needs more than the four columns is shown whole under "Price". */
    if (field->via == fc_sheet_fields[FC_COL_PRICE].via && !fc_sheet_plan_fits_columns(model, node))
        return id == FC_COL_PRICE
                   ? normalised(model, fc_span_str(fc_sheet_plan_text(model, node, false)))
                   : "";
    if (id == FC_COL_PRICE && fc_sheet_has_conditions(fc_sheet_conditions_of(node)))
        return fc_sheet_with_conditions(model, fc_sheet_amount_of(node),
                                        fc_sheet_conditions_of(node));
    const char *predicate = fc_sheet_predicate(node, &field->property);
    for (struct fc_sheet_statement *each = fc_sheet_find_statement(node->first, predicate); each;
         each = fc_sheet_find_statement(each->next, predicate)) {
        if (!fc_sheet_is_in_language(id, each, language))
            continue;
        const char *item = fc_sheet_render_value(model, id, each);
        if (item[0])
            fc_sheet_append_item(model, id, item, &text);
        if (!field->list && text.len > 0)
            break;
    }
    if (text.len > FC_SHEET_SHOWN_BYTES) {
        text.len = fc_utf8_fit(fc_buf_span(&text), FC_SHEET_SHOWN_BYTES);
        fc_buf_append(&text, FC_SHEET_CUT_MARK, strlen(FC_SHEET_CUT_MARK));
    }
    return fc_sheet_adopt_buf(model, &text);
}

struct renderer {
    struct fc_sheet_model *model;
    const struct fc_sheet_text **tail; /* where the next cell is linked */
    size_t row, filled; /* the current row, and the number of non-empty cells so far */
    const struct fc_sheet_statement *plan; /* the link to the plan that "Price" shows, or NULL */
};

static void add_cell(struct renderer *renderer, enum fc_sheet_field_id field, const char *language,
                     const char *text)
{
    if (!text[0] && !language[0])
        return;
    struct fc_sheet_text *cell = fc_sheet_alloc(renderer->model, sizeof *cell);
    if (!cell)
        return;
    *cell = (struct fc_sheet_text){nullptr, field, language, text, renderer->row};
    *renderer->tail = cell;
    renderer->tail = &cell->next;
    if (text[0])
        renderer->filled++;
}

/* Adds the cells for one field of `node`. If `field->via` is set, the field belongs to a linked
 * node, such as the contact point, and the first such node is used.
 *
 * The price's fields, which share the `via` of FC_COL_PRICE, are an exception. An offer may link to
 * several price plans, and they show `renderer->plan`. */
static void render_field(struct renderer *renderer, const struct fc_sheet_node *node,
                         enum fc_sheet_field_id id)
{
    const struct fc_sheet_field *field = &fc_sheet_fields[id];
    const struct fc_sheet_statement *link =
        field->via ? fc_sheet_first_link(node, field->via) : nullptr;
    if (field->via && !link)
        return;
    if (field->via == fc_sheet_fields[FC_COL_PRICE].via)
        link = renderer->plan;
    add_cell(renderer, id, "",
             fc_sheet_render_cell(renderer->model, link ? link->node : node, id, ""));
    if (field->type != FC_VALUE_TEXT)
        return;

    /* Text also gets one cell for each language that it has. Several values may share a language,
     * so only the first of them adds the cell. */
    const char *predicate = fc_sheet_predicate(node, &field->property);
    struct fc_sheet_statement *values = fc_sheet_find_statement(node->first, predicate);
    for (struct fc_sheet_statement *each = values; each;
         each = fc_sheet_find_statement(each->next, predicate)) {
        struct fc_sheet_statement *first_in_language = values;
        while (strcasecmp(first_in_language->language, each->language) != 0)
            first_in_language = fc_sheet_find_statement(first_in_language->next, predicate);
        if (first_in_language == each && each->language[0])
            add_cell(renderer, id, each->language,
                     fc_sheet_render_cell(renderer->model, node, id, each->language));
    }
}

static void render_attributes(struct renderer *renderer)
{
    const uint32_t stated = fc_sheet_stated_attributes(renderer->model);
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        const char *text = "";
        if (stated >> i & 1)
            text = fc_sheet_render_attribute(renderer->model, (enum fc_attribute)i);
        add_cell(renderer, FC_COL_ATTRIBUTE, fc_attributes[i].name, text);
    }
}

/* Makes `plan`, which may be NULL, the only plan that "Other plans" leaves out. */
static void mark_price_column(struct fc_sheet_model *model, const struct fc_sheet_statement *plan)
{
    for (struct fc_sheet_node *node = model->nodes; node; node = node->next)
        node->has_price_column = plan && node == plan->node;
}

static const struct fc_sheet_text *render_entry(struct fc_sheet_model *model,
                                                const struct fc_sheet_statement *plan)
{
    static const char *const kinds[] = {"Dataset", "API", "Service"}; /* by enum fc_sheet_kind */
    const struct fc_sheet_text *cells = nullptr;
    struct renderer renderer = {model, &cells, 0, 0, plan};
    const enum fc_sheet_kind kind = fc_sheet_kind_of(model->subject);
    struct fc_sheet_statement *file = fc_sheet_first_link(model->subject, &fc_sheet_distribution);
    mark_price_column(model, plan);

    add_cell(&renderer, FC_COL_TYPE, "", kinds[kind]);
    /* The licence and the files' fields are rendered further down. The token is added by the
     * export, and the minimum term is part of the price's text. */
    for (enum fc_sheet_field_id field = FC_COL_TITLE; field < FC_COLS; field++) {
        if (field == FC_COL_LICENCE || field == FC_COL_MIN_TERM || field == FC_COL_ATTRIBUTE ||
            field == FC_COL_TOKEN || fc_sheet_is_file_field(field))
            continue;
        if (kind == FC_SHEET_SERVICE || !fc_sheet_is_service_field(field))
            render_field(&renderer, model->subject, field);
    }
    if (kind == FC_SHEET_SERVICE)
        render_attributes(&renderer);
    /* An API or a service without files has the format on the offer itself. */
    if (kind != FC_SHEET_DATASET && !file)
        render_field(&renderer, model->subject, FC_COL_FORMAT);

    /* Each file that shows anything gets a row, with its own licence or else the offer's. */
    const char *licence = fc_sheet_render_cell(model, model->subject, FC_COL_LICENCE, "");
    for (; file; file = fc_sheet_find_link(file->next, file->predicate)) {
        const size_t filled_before = renderer.filled;
        for (enum fc_sheet_field_id field = 0; field < FC_COLS; field++)
            if (fc_sheet_is_file_field(field))
                render_field(&renderer, file->node, field);
        if (renderer.filled == filled_before)
            continue;
        const char *file_licence = fc_sheet_render_cell(model, file->node, FC_COL_LICENCE, "");
        add_cell(&renderer, FC_COL_LICENCE, "", file_licence[0] ? file_licence : licence);
        renderer.row++;
    }
    if (renderer.row == 0)
        add_cell(&renderer, FC_COL_LICENCE, "", licence);
    /* Rows may be applied to the model next, and they never remove a marked plan. */
    mark_price_column(model, nullptr);
    return cells;
}

const struct fc_sheet_text *fc_sheet_render_entry(struct fc_sheet_model *model)
{
    return render_entry(model, fc_sheet_main_plan(model->subject));
}

const struct fc_sheet_text *fc_sheet_render_legacy_entry(struct fc_sheet_model *model)
{
    return render_entry(model,
                        fc_sheet_first_link(model->subject, fc_sheet_fields[FC_COL_PRICE].via));
}
