/* Parses the simple values in a service's cells. The other types have their own files. */
#include "node/formats/sheet/plan.h"
#include "node/formats/sheet/words/partial_match.h"
#include "store/util/append.h"

static bool is_status(struct fc_span text)
{
    char copy[FC_HEADING_BYTES];
    (void)snprintf(copy, sizeof copy, "%.*s", (int)text.len, text.data);
    return fc_service_word_is(text, "active") || fc_sheet_find_status(copy);
}

bool fc_sheet_parse_status(const struct fc_sheet_item *item, struct fc_sheet_statement *value,
                           struct fc_span *remainder)
{
    const struct fc_code *code = fc_sheet_find_status(item->text);
    *remainder = fc_sheet_remainder(fc_span_str(item->text), is_status);
    *value = fc_sheet_literal(code ? code->code : item->text, "", "");
    return true;
}

/* An unlisted category is an ordinary value, so only a sign is left over. */
bool fc_sheet_parse_category(const struct fc_sheet_item *item, struct fc_sheet_statement *value,
                             struct fc_span *remainder)
{
    *remainder = fc_sheet_from_first_sign(fc_span_str(item->text));
    return remainder->len > 0 ||
           fc_sheet_parse_item(item->reading, item->field, item->cell, item->text, value);
}

bool fc_sheet_category_as_text(const struct fc_sheet_item *item, struct fc_sheet_statement *value)
{
    struct fc_sheet_model *model = &item->reading->model;
    const bool looks_listed = fc_code_find(FC_CODES_CATEGORY, fc_span_str(item->text)) != nullptr;
    *value = fc_sheet_link_to(fc_sheet_node(model, nullptr, nullptr));
    fc_sheet_add_text(model, value->node, "http://www.w3.org/2000/01/rdf-schema#label",
                      looks_listed ? fc_sheet_mark_unclear(model, item->text) : item->text);
    return true;
}

static const char *odrl_iri(struct fc_sheet_model *model, const char *name)
{
    struct fc_buf iri = {};
    fc_buf_format(&iri, FC_SERVICE_ODRL "%s", name);
    return fc_sheet_adopt_buf(model, &iri);
}

/* Builds an ODRL policy with one rule. For example, "no resale" becomes [ odrl:prohibition [
 * odrl:action odrl:sell ] ]. */
bool fc_sheet_parse_rule(const struct fc_sheet_item *item, struct fc_sheet_statement *value,
                         struct fc_span *remainder)
{
    struct fc_sheet_model *model = &item->reading->model;
    const struct fc_service_rule *rule = fc_sheet_find_rule(item->text);
    if (!rule) {
        *remainder = fc_span_str(item->text);
        return true;
    }
    struct fc_sheet_node *rule_node = fc_sheet_node(model, nullptr, nullptr);
    fc_sheet_add_statement(
        model, rule_node, FC_SERVICE_ODRL "action",
        fc_sheet_link_to(fc_sheet_node(model, odrl_iri(model, rule->action), nullptr)));
    *value = fc_sheet_link_to(
        fc_sheet_node(model, nullptr, fc_sheet_fields[item->field].property.range));
    fc_sheet_add_statement(model, value->node, odrl_iri(model, rule->kind),
                           fc_sheet_link_to(rule_node));
    return true;
}

bool fc_sheet_parse_link(const struct fc_sheet_item *item, struct fc_sheet_statement *value,
                         struct fc_span *remainder)
{
    struct fc_sheet_model *model = &item->reading->model;
    const char *url = fc_sheet_parse_url(model, item->text);
    if (!url && item->cell->link[0])
        url = fc_sheet_parse_url(model, item->cell->link);
    if (url)
        *value = fc_sheet_link_to(fc_sheet_node(model, url, nullptr));
    else
        *remainder = fc_span_str(item->text);
    return true;
}

/* Reads free text, such as a period or a charge. A bare number other than 0 gets the unit from the
 * brackets in its heading, as in "Notice period (days)". */
bool fc_sheet_parse_note(const struct fc_sheet_item *item, struct fc_sheet_statement *value,
                         struct fc_span *remainder)
{
    const char *unit = item->cell->column->meaning.note;
    struct fc_buf text = {};
    double number;
    *value = fc_sheet_literal(item->text, "", "");
    if (!fc_local_parse_number(item->text, &number, nullptr) || number == 0)
        return true;
    if (!unit[0]) {
        *remainder = fc_span_str(item->text);
        return true;
    }
    fc_buf_format(&text, "%s %s", item->text, unit);
    value->text = fc_sheet_adopt_buf(&item->reading->model, &text);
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
        [FC_COL_SETUP_FEE] = " price minPrice valueAddedTaxIncluded unitText ",
        [FC_COL_CERTIFICATIONS] =
            " name issuedBy auditor validFrom expires validThrough validUntil url ",
        [FC_COL_PARENTS] = company,
        [FC_COL_SUBCONTRACTORS] = company,
    };
    if ((!shown[field] && field != FC_COL_PLANS) || !old || !added)
        return;

    /* A node with the same name is taken to be an edit of the old one. Fees have no names,
     * and the plan under "Price" needs none. */
    const struct fc_sheet_statement *before = fc_sheet_label(old), *after = fc_sheet_label(added);
    bool is_same;
    if (before && after)
        is_same = strcmp(before->text, after->text) == 0;
    else
        is_same = !before && !after && added->has_price_column;
    if (field != FC_COL_SETUP_FEE && !is_same)
        return;

    /* Take over the old node's IRI, unless other statements still refer to that node. */
    if (old->references <= 1)
        added->iri = old->iri;
    if (field == FC_COL_PLANS) {
        fc_sheet_copy_hidden_plan(model, old, added);
        return;
    }
    for (const struct fc_sheet_statement *each = old->first; each; each = each->next)
        if (!fc_sheet_has_predicate(each, shown[field]))
            fc_sheet_add_statement(model, added, each->predicate, *each);
}
