/* Parses the values in a service's cells. The simple types are handled here, and the others are
 * passed to their own files. */
#include "node/formats/sheet/service.h"
#include "store/util/append.h"

static const char *read_status(const struct fc_sheet_item *item)
{
    const struct fc_code *code = fc_sheet_find_status(item->text);
    if (!code)
        fc_sheet_report_unclear(item, "is not a status",
                                "write active, retired, withdrawn, obsolete, deprecated or "
                                "discontinued");
    return code ? code->code : item->text;
}

static const char *odrl_iri(struct fc_sheet_model *model, const char *name)
{
    struct fc_buf iri = {0};
    fc_buf_format(&iri, FC_SERVICE_ODRL "%s", name);
    return fc_sheet_adopt_buf(model, &iri);
}

/* Builds an ODRL policy with one rule. For example, "no resale" becomes [ odrl:prohibition [
 * odrl:action odrl:sell ] ]. */
static bool parse_rule(const struct fc_sheet_item *item, struct fc_sheet_statement *value)
{
    struct fc_sheet_model *model = &item->reading->model;
    const struct fc_service_rule *rule = fc_sheet_find_rule(item->text);
    if (!rule) {
        fc_sheet_report(item->reading, item->cell, "unclear_value", false,
                        "\"%.80s\" is not a listed rule: use rules such as \"no resale\", \"no "
                        "commercial use\" or \"credit the source\", and put others under \"Terms\"",
                        item->text);
        return false;
    }
    struct fc_sheet_node *rule_node = fc_sheet_node(model, NULL, NULL);
    fc_sheet_add_statement(
        model, rule_node, FC_SERVICE_ODRL "action",
        fc_sheet_link_to(fc_sheet_node(model, odrl_iri(model, rule->action), NULL)));
    *value =
        fc_sheet_link_to(fc_sheet_node(model, NULL, fc_sheet_fields[item->field].property.range));
    fc_sheet_add_statement(model, value->node, odrl_iri(model, rule->kind),
                           fc_sheet_link_to(rule_node));
    return true;
}

static struct fc_sheet_statement read_link(const struct fc_sheet_item *item)
{
    struct fc_sheet_model *model = &item->reading->model;
    const char *url = fc_sheet_parse_url(model, item->text);
    if (!url && item->cell->link[0])
        url = fc_sheet_parse_url(model, item->cell->link);
    if (url)
        return fc_sheet_link_to(fc_sheet_node(model, url, NULL));
    fc_sheet_report_unclear(item, "is not a URL", "write a link like https://example.org/terms");
    return fc_sheet_literal(item->text, "", "");
}

/* Reads free text, such as a period or a charge. A bare number other than 0 gets the unit from the
 * brackets in its heading, as in "Notice period (days)". */
static const char *read_note(const struct fc_sheet_item *item)
{
    const char *unit = item->cell->column->meaning.note;
    struct fc_buf text = {0};
    double number;
    if (!fc_local_parse_number(item->text, &number, NULL) || number == 0)
        return item->text;
    if (!unit[0]) {
        fc_sheet_report_unclear(item, "has no unit", "add one, as in 30 days or 50 EUR");
        return item->text;
    }
    fc_buf_format(&text, "%s %s", item->text, unit);
    return fc_sheet_adopt_buf(&item->reading->model, &text);
}

bool fc_sheet_parse_service_value(const struct fc_sheet_item *item,
                                  struct fc_sheet_statement *value)
{
    const enum fc_sheet_value_type type = fc_sheet_fields[item->field].type;
    /* Start with the literal "none". The simple types at the end replace only its text. */
    *value = fc_sheet_literal(FC_SERVICE_NONE, "", "");
    if (fc_sheet_is_none(item->field, item->text))
        return true;
    if (item->field == FC_COL_SETUP_FEE)
        return fc_sheet_parse_fee(item, value);
    if (type == FC_VALUE_PLAN)
        return fc_sheet_parse_plan(item, value);
    if (type == FC_VALUE_CERTIFICATE)
        return fc_sheet_parse_certificate(item, value);
    if (type == FC_VALUE_COUNTRY)
        return fc_sheet_parse_country(item, value);
    if (type == FC_VALUE_COMPANY)
        return fc_sheet_parse_company(item, value);
    if (type == FC_VALUE_RULE)
        return parse_rule(item, value);
    if (type == FC_VALUE_LINK)
        *value = read_link(item);
    else if (type == FC_VALUE_UNIT)
        value->text = fc_sheet_read_unit(item);
    else if (type == FC_VALUE_STATUS)
        value->text = read_status(item);
    else
        value->text = read_note(item);
    return true;
}

/* Editing an item in a cell replaces its node. If `added` is such a replacement for `old`, this
 * copies to it the statements that the cell does not show, so that they are not lost. */
void fc_sheet_copy_hidden_details(struct fc_sheet_model *model, enum fc_sheet_field_id field,
                                  const struct fc_sheet_node *old, struct fc_sheet_node *added)
{
    static const char company[] = " name legalName " FC_SHEET_COUNTRY_NAMES FC_SHEET_ADDRESS_NAMES;
    /* The predicates that each field's cells show, and that an edit therefore replaces. */
    static const char *const shown[FC_COLS] = {
        [FC_COL_SETUP_FEE] = " price unitText ",
        [FC_COL_PLANS] = " name price priceCurrency unitText ",
        [FC_COL_CERTIFICATIONS] =
            " name issuedBy auditor validFrom expires validThrough validUntil url ",
        [FC_COL_PARENTS] = company,
        [FC_COL_SUBCONTRACTORS] = company,
    };
    if (!shown[field] || !old || !added)
        return;

    /* A node with the same name is taken to be an edit of the old one. Fees have no names. */
    const struct fc_sheet_statement *before = fc_sheet_label(old), *after = fc_sheet_label(added);
    if (field != FC_COL_SETUP_FEE && !(before && after && strcmp(before->text, after->text) == 0))
        return;

    /* Take over the old node's IRI, unless other statements still refer to that node. */
    if (old->references <= 1)
        added->iri = old->iri;
    for (const struct fc_sheet_statement *each = old->first; each; each = each->next) {
        /* A plan's cell shows its set-up fee, but none of its other price specifications. */
        const bool is_fee = field == FC_COL_PLANS && fc_sheet_render_fee(each->node)[0];
        if (!is_fee && !fc_sheet_has_predicate(each, shown[field]))
            fc_sheet_add_statement(model, added, each->predicate, *each);
    }
}
