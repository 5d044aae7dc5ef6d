/* Parses the countries in a service's cells. */
#include "node/formats/sheet/partial_match.h"
#include "node/formats/sheet/service.h"

static bool is_country(struct fc_span text)
{
    return fc_sheet_find_country(text) != NULL;
}

static struct fc_sheet_statement new_country(const struct fc_sheet_item *item, const char *text)
{
    struct fc_sheet_model *model = &item->reading->model;
    const struct fc_sheet_field *field = &fc_sheet_fields[item->field];
    struct fc_sheet_node *node = fc_sheet_node(model, NULL, field->property.range);
    fc_sheet_add_text(model, node, field->country, text);
    return fc_sheet_link_to(node);
}

bool fc_sheet_parse_country(const struct fc_sheet_item *item, struct fc_sheet_statement *value,
                            struct fc_span *remainder)
{
    const char *code = fc_sheet_find_country(fc_span_str(item->text));
    if (code)
        *value = new_country(item, code);
    else
        *remainder = fc_sheet_remainder(fc_span_str(item->text), is_country);
    return true;
}

/* The text stays a plain literal, because as a node's country "Europe" would be read as the
 * European Union. The governing law always gets a node, which stands for a legal document. As a
 * plain literal it would be ignored, whereas it must count as a law of unknown country. */
bool fc_sheet_country_as_text(const struct fc_sheet_item *item, struct fc_sheet_statement *value)
{
    *value = item->field == FC_COL_LAW ? new_country(item, item->text)
                                       : fc_sheet_literal(item->text, "", "");
    return true;
}
