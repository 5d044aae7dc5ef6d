/* Parses the countries in a service's cells. A site or an office may have a town too. */
#include "node/formats/sheet/service.h"
#include "node/formats/sheet/words/partial_match.h"
#include "node/formats/sheet/words/site_text.h"

static bool is_country(struct fc_span text)
{
    return fc_sheet_find_country(text) != nullptr;
}

static bool is_site(struct fc_span text)
{
    return fc_sheet_read_site(text).country != nullptr;
}

static struct fc_sheet_statement new_country(const struct fc_sheet_item *item, const char *text)
{
    struct fc_sheet_model *model = &item->reading->model;
    const struct fc_sheet_field *field = &fc_sheet_fields[item->field];
    struct fc_sheet_node *node = fc_sheet_node(model, nullptr, field->property.range);
    fc_sheet_add_text(model, node, field->country, text);
    return fc_sheet_link_to(node);
}

/* An office is an address itself, whereas a site is a resource with an address as its location. */
static struct fc_sheet_statement new_town(const struct fc_sheet_item *item,
                                          struct fc_sheet_site site)
{
    struct fc_sheet_model *model = &item->reading->model;
    struct fc_sheet_node *address = fc_sheet_node(model, nullptr, FC_SERVICE_GX "Address");
    fc_sheet_add_text(model, address, FC_SERVICE_GX "countryCode", site.country);
    fc_sheet_add_text(model, address, FC_SERVICE_TOWN, fc_sheet_copy_text(model, site.town));
    if (item->field != FC_COL_HOSTING)
        return fc_sheet_link_to(address);
    struct fc_sheet_node *resource =
        fc_sheet_node(model, nullptr, fc_sheet_fields[item->field].property.range);
    fc_sheet_add_statement(model, resource, FC_SERVICE_GX "location", fc_sheet_link_to(address));
    return fc_sheet_link_to(resource);
}

bool fc_sheet_parse_country(const struct fc_sheet_item *item, struct fc_sheet_statement *value,
                            struct fc_span *remainder)
{
    const struct fc_span text = fc_span_str(item->text);
    const struct fc_sheet_site site = fc_sheet_read_site(text);
    if (site.country && site.town.len == 0)
        *value = new_country(item, site.country);
    else if (site.country && fc_sheet_takes_town(item->field))
        *value = new_town(item, site);
    else
        *remainder =
            fc_sheet_remainder(text, fc_sheet_takes_town(item->field) ? is_site : is_country);
    return true;
}

/* The text stays a plain literal, because as a node's country "Europe" would be read as the
 * European Union. The governing law always gets a node, which stands for a legal document. As a
 * plain literal it would be ignored, whereas it must count as a law of unknown country. */
bool fc_sheet_country_as_text(const struct fc_sheet_item *item, struct fc_sheet_statement *value)
{
    if (item->field == FC_COL_LAW)
        *value = new_country(item, item->text);
    else
        *value = fc_sheet_literal(item->text, "", "");
    return true;
}
