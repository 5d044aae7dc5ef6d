/* Parses the countries in a service's cells, and companies with their countries, such as "Acme Inc.
 * (US)". */
#include "node/formats/sheet/service.h"
#include "store/util/ascii.h"

bool fc_sheet_parse_country(const struct fc_sheet_item *item, struct fc_sheet_statement *value)
{
    struct fc_sheet_model *model = &item->reading->model;
    const struct fc_sheet_field *field = &fc_sheet_fields[item->field];
    const char *code = fc_sheet_find_country(fc_span_str(item->text));
    if (!code)
        fc_sheet_report_unclear(item, "is not a country",
                                "write a country's name or two-letter code, EU or EEA");

    /* A recognised country becomes a node whose property `field->country` holds the code. Other
     * text stays a plain literal, because under that property "Europe" would be read as the
     * European Union.
     *
     * The governing law always gets a node, which stands for a legal document. As a plain literal
     * it would be ignored, whereas it must count as a law of unknown country. */
    *value = fc_sheet_literal(item->text, "", "");
    if (!code && item->field != FC_COL_LAW)
        return true;
    *value = fc_sheet_link_to(fc_sheet_node(model, NULL, field->property.range));
    fc_sheet_add_text(model, value->node, field->country, code ? code : item->text);
    return true;
}

/* Whether a name has a comma that is not followed by a legal form, as in "Acme, Globex". */
static bool may_be_several(struct fc_span name)
{
    (void)fc_span_take(&name, ',');
    while (name.len > 0)
        if (!fc_sheet_is_legal_form(fc_span_take(&name, ',')))
            return true;
    return false;
}

/* Adds a country to a company's node. For a parent company, it goes into a new legal address. */
static void add_country(const struct fc_sheet_item *item, struct fc_sheet_node *node,
                        const char *code)
{
    struct fc_sheet_model *model = &item->reading->model;
    if (item->field == FC_COL_PARENTS) {
        struct fc_sheet_node *address = fc_sheet_node(model, NULL, FC_SERVICE_GX "Address");
        fc_sheet_add_statement(model, node, FC_SERVICE_GX "legalAddress",
                               fc_sheet_link_to(address));
        node = address;
    }
    fc_sheet_add_text(model, node, fc_sheet_fields[item->field].country, code);
}

bool fc_sheet_parse_company(const struct fc_sheet_item *item, struct fc_sheet_statement *value)
{
    struct fc_sheet_model *model = &item->reading->model;
    struct fc_sheet_company company = fc_sheet_split_company(fc_span_str(item->text));
    if (company.countries.len == 0)
        fc_sheet_report_unclear(item, "names no country",
                                "write each company like Acme Inc. (US), or write \"none\"");
    else if (may_be_several(company.name))
        fc_sheet_report(item->reading, item->cell, "unclear_value", true,
                        "\"%.80s\" is read as one company: if it is several, separate them with "
                        "semicolons and give each its country",
                        item->text);

    struct fc_sheet_node *node =
        fc_sheet_node(model, NULL, fc_sheet_fields[item->field].property.range);
    fc_sheet_add_text(model, node, FC_SERVICE_GX "legalName",
                      fc_sheet_copy_text(model, company.name));
    /* Try the whole text first, because a country's name may contain a comma, as in "Korea,
     * Republic of". */
    if (fc_sheet_find_country(company.countries))
        add_country(item, node, fc_sheet_find_country(company.countries));
    else
        while (company.countries.len > 0)
            add_country(
                item, node,
                fc_sheet_find_country(fc_ascii_trim(fc_span_take(&company.countries, ','))));
    *value = fc_sheet_link_to(node);
    return true;
}
