/* Stores "from" and the tax word of a price on its node: the amount is a schema:minPrice instead of
 * a schema:price, and the node has schema:valueAddedTaxIncluded. */
#include "node/formats/sheet/service.h"
#include "store/rdf/graph/names.h"
#include "store/util/append.h"

#define PRICE     FC_SERVICE_SCHEMA "price"
#define MIN_PRICE FC_SERVICE_SCHEMA "minPrice"
#define TAX       FC_SERVICE_SCHEMA "valueAddedTaxIncluded"

static struct fc_sheet_statement *find_price(const struct fc_sheet_node *node)
{
    return fc_sheet_find_statement(
        node->first, fc_sheet_predicate(node, &fc_sheet_fields[FC_COL_PRICE].property));
}

/* Returns the node's amount if it is an xsd:decimal, as sheets and the form write it; else NULL.
 * The conditions of other amounts stay hidden, as they are in the exports of earlier releases. */
static struct fc_sheet_statement *find_decimal(const struct fc_sheet_node *node)
{
    struct fc_sheet_statement *amount = node ? find_price(node) : nullptr;
    if (node && !amount)
        amount = fc_sheet_find_statement(node->first, MIN_PRICE);
    return amount && strcmp(amount->datatype, FC_XSD "decimal") == 0 ? amount : nullptr;
}

struct fc_sheet_conditions fc_sheet_conditions_of(const struct fc_sheet_node *node)
{
    struct fc_sheet_conditions conditions = {};
    const struct fc_sheet_statement *amount = find_decimal(node);
    const struct fc_sheet_statement *tax =
        amount ? fc_sheet_find_statement(node->first, TAX) : nullptr;
    conditions.is_lowest = amount && strcmp(amount->predicate, MIN_PRICE) == 0;
    if (tax && strcmp(tax->text, "true") == 0)
        conditions.tax = FC_SHEET_TAX_INCLUDED;
    else if (tax && strcmp(tax->text, "false") == 0)
        conditions.tax = FC_SHEET_TAX_EXCLUDED;
    return conditions;
}

void fc_sheet_clear_conditions(struct fc_sheet_node *node)
{
    const struct fc_sheet_conditions conditions = fc_sheet_conditions_of(node);
    if (conditions.is_lowest)
        fc_sheet_set_predicate(node, find_decimal(node), PRICE);
    if (conditions.tax != FC_SHEET_TAX_UNSTATED)
        fc_sheet_remove_statement(node, fc_sheet_find_statement(node->first, TAX));
}

void fc_sheet_set_conditions(struct fc_sheet_model *model, struct fc_sheet_node *node,
                             struct fc_sheet_conditions conditions)
{
    struct fc_sheet_statement *amount = find_price(node);
    double number;
    if (!amount || !fc_sheet_has_conditions(conditions) ||
        !fc_local_parse_number(amount->text, &number, nullptr) || strpbrk(amount->text, ",eE"))
        return;
    amount->datatype = FC_XSD "decimal";
    amount->language = "";
    if (conditions.is_lowest)
        fc_sheet_set_predicate(node, amount, MIN_PRICE);
    if (conditions.tax == FC_SHEET_TAX_UNSTATED)
        return;
    for (const struct fc_sheet_statement *each = node->first; each; each = each->next)
        if (fc_sheet_has_predicate(each, " valueAddedTaxIncluded "))
            fc_sheet_remove_statement(node, each);
    const char *is_included = conditions.tax == FC_SHEET_TAX_INCLUDED ? "true" : "false";
    fc_sheet_add_statement(model, node, TAX, fc_sheet_literal(is_included, FC_XSD "boolean", ""));
}

const char *fc_sheet_amount_of(const struct fc_sheet_node *node)
{
    if (fc_sheet_conditions_of(node).is_lowest)
        return find_decimal(node)->text;
    return fc_sheet_property_text(node, " price ");
}

const char *fc_sheet_with_conditions(struct fc_sheet_model *model, const char *charge,
                                     struct fc_sheet_conditions conditions)
{
    static const char *const taxes[] = {[FC_SHEET_TAX_UNSTATED] = "",
                                        [FC_SHEET_TAX_EXCLUDED] = " excl. VAT",
                                        [FC_SHEET_TAX_INCLUDED] = " incl. VAT"};
    struct fc_buf text = {};
    fc_buf_format(&text, "%s%s%s", conditions.is_lowest ? "from " : "", charge,
                  taxes[conditions.tax]);
    return fc_sheet_adopt_buf(model, &text);
}

const char *fc_sheet_render_fee(const struct fc_sheet_node *node)
{
    if (fc_sheet_is_once(fc_sheet_property_text(node, " unitText ")))
        return fc_sheet_amount_of(node);
    return "";
}
