/* Renders a service's certificates, countries, companies, price plans and usage rules as the text
 * of cells. Properties are matched by their local names, so that any vocabulary will do. A string
 * such as " issuedBy auditor " lists the accepted names, with a space on each side. */
#include "node/formats/sheet/plan.h"
#include "node/formats/sheet/words/site_text.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/util/append.h"

enum { ADDRESS_LEVELS = 2 }; /* links to follow in search of a country */

static const char *render_certificate(struct fc_sheet_model *model,
                                      const struct fc_sheet_node *node)
{
    static const struct {
        const char *prefix, *names;
    } details[] = {{"auditor: ", " issuedBy auditor "},
                   {"from ", " validFrom "},
                   {"until ", " expires validThrough validUntil "},
                   {"", " url "}};
    const struct fc_sheet_statement *label = fc_sheet_label(node);
    struct fc_buf text = {};
    bool has_details = false;
    if (!label)
        return node->iri ? node->iri : "";
    fc_buf_text(&text, label->text);
    for (size_t i = 0; i < sizeof details / sizeof details[0]; i++) {
        const char *value = fc_sheet_property_text(node, details[i].names);
        if (!value[0])
            continue;
        fc_buf_format(&text, "%s%s%s", has_details ? ", " : " (", details[i].prefix, value);
        has_details = true;
    }
    if (has_details)
        fc_buf_text(&text, ")");
    return fc_sheet_adopt_buf(model, &text);
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static void append_countries(const struct fc_sheet_node *node, unsigned levels, struct fc_buf *out)
{
    for (const struct fc_sheet_statement *each = node->first;
         each && out->len < FC_SHEET_SHOWN_BYTES; each = each->next) {
        const char *text =
            fc_sheet_has_predicate(each, FC_SHEET_COUNTRY_NAMES) ? fc_sheet_text_of(each) : "";
        if (text[0])
            fc_buf_format(out, "%s%s", out->len > 0 ? ", " : "", text);
        else if (each->node && levels > 0 && fc_sheet_has_predicate(each, FC_SHEET_ADDRESS_NAMES))
            append_countries(each->node, levels - 1, out);
    }
}

static const char *render_country(struct fc_sheet_model *model, const struct fc_sheet_node *node)
{
    struct fc_buf text = {};
    append_countries(node, ADDRESS_LEVELS, &text);
    return fc_sheet_adopt_buf(model, &text);
}

/* Shows a town only in an address as a sheet writes it. Other documents keep the cells that the
 * exports of earlier releases have. */
static const char *render_site(struct fc_sheet_model *model, const struct fc_sheet_node *node)
{
    const struct fc_sheet_statement *location =
        fc_sheet_find_link(node->first, FC_SERVICE_GX "location");
    const struct fc_sheet_node *address = location ? location->node : node;
    const struct fc_sheet_statement *town =
        fc_sheet_find_statement(address->first, FC_SERVICE_TOWN);
    const char *country = render_country(model, node);
    struct fc_buf text = {};
    if (!town || !town->text[0] || strlen(country) != 2 ||
        !fc_sheet_find_statement(address->first, FC_SERVICE_GX "countryCode"))
        return country;
    fc_buf_format(&text, "%s (%s)", town->text,
                  fc_sheet_code_after_town(fc_span_str(town->text), country));
    return fc_sheet_adopt_buf(model, &text);
}

static const char *render_company(struct fc_sheet_model *model, const struct fc_sheet_node *node)
{
    const struct fc_sheet_statement *label = fc_sheet_label(node);
    const char *name = label ? label->text : node->iri;
    const char *countries = render_country(model, node);
    struct fc_buf text = {};
    /* A company that was kept as text has that text as one of its countries. */
    if (!name || !countries[0] || (strpbrk(name, "([,") && strstr(countries, name)))
        return name ? name : countries;
    fc_buf_format(&text, "%s (%s)", name, countries);
    return fc_sheet_adopt_buf(model, &text);
}

/* Returns the link to the plan that is shown under "Price": the first without a name, or else the
 * first. `via` is the property that links an offer to its plans. */
struct fc_sheet_statement *fc_sheet_main_plan(const struct fc_sheet_node *subject)
{
    struct fc_sheet_statement *first =
        fc_sheet_first_link(subject, fc_sheet_fields[FC_COL_PRICE].via);
    for (struct fc_sheet_statement *each = first; each;
         each = fc_sheet_find_link(each->next, each->predicate))
        if (!fc_sheet_label(each->node))
            return each;
    return first;
}

/* The one statement that a node has besides its classes; NULL if it has none or several. */
static const struct fc_sheet_statement *only_statement(const struct fc_sheet_node *node)
{
    const struct fc_sheet_statement *only = nullptr;
    for (const struct fc_sheet_statement *each = node ? node->first : nullptr; each;
         each = each->next) {
        if (strcmp(each->predicate, FC_RDF_TYPE) == 0)
            continue;
        if (only)
            return nullptr;
        only = each;
    }
    return only;
}

/* Renders a policy that consists of exactly one known rule. Any other gives "", so that a sheet
 * leaves it alone. */
static const char *render_rule(struct fc_sheet_model *model, const struct fc_sheet_node *policy)
{
    const struct fc_sheet_statement *link = only_statement(policy);
    const struct fc_sheet_statement *action = link ? only_statement(link->node) : nullptr;
    if (!action || !action->node || !action->node->iri ||
        !fc_sheet_has_predicate(action, " action "))
        return "";
    for (size_t i = 0; fc_service_rule_at(i); i++) {
        const struct fc_service_rule *rule = fc_service_rule_at(i);
        if (strcmp(fc_iri_local(link->predicate), rule->kind) == 0 &&
            strcmp(fc_iri_local(action->node->iri), rule->action) == 0)
            return fc_sheet_copy_text(model, fc_service_word("en", rule->action));
    }
    return "";
}

const char *fc_sheet_render_service_value(struct fc_sheet_model *model,
                                          enum fc_sheet_field_id field,
                                          const struct fc_sheet_statement *value)
{
    const enum fc_sheet_value_type type = fc_sheet_fields[field].type;
    const struct fc_sheet_node *node = value->node;
    if (field == FC_COL_SETUP_FEE && !fc_sheet_render_fee(node)[0])
        return "";
    if (field == FC_COL_SETUP_FEE)
        return fc_sheet_with_conditions(model, fc_sheet_render_fee(node),
                                        fc_sheet_conditions_of(node));
    if (type == FC_VALUE_RULE)
        return render_rule(model, node);
    if (type == FC_VALUE_PLAN)
        return node && !node->has_price_column ? fc_sheet_plan_text(model, node, true) : "";
    if (!node)
        return value->text;
    /* rdf:nil is the empty list, with which a document says that there are none. */
    if (node->iri && strcmp(node->iri, FC_RDF_NS "nil") == 0)
        return FC_SERVICE_NONE;
    if (type == FC_VALUE_CERTIFICATE)
        return render_certificate(model, node);
    if (type == FC_VALUE_COUNTRY)
        return fc_sheet_takes_town(field) ? render_site(model, node) : render_country(model, node);
    if (type == FC_VALUE_COMPANY)
        return render_company(model, node);
    return node->iri ? node->iri : "";
}
