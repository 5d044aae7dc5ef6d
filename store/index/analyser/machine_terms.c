/* The terms that machine_values.h describes. */
#include "store/index/analyser/filter_terms.h"
#include "store/index/analyser/identifier_terms.h"
#include "store/index/analyser/machine_values.h"

static void add_item(struct fc_analyser *analyser, struct fc_filter_item item)
{
    fc_terms_add_filter(analyser, item.bytes[0], fc_span(item.bytes + 1, item.len - 1));
}

static void add_values(struct fc_analyser *analyser, const struct fc_attribute_values *values,
                       bool with_columns)
{
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        const struct fc_attribute_value *value = &values->of[i];
        uint8_t bytes[1 + FC_ATTRIBUTE_CODE_BYTES] = {fc_attributes[i].number};
        if (!value->is_known)
            continue;
        memcpy(bytes + 1, value->code, sizeof value->code);
        fc_terms_add_filter(analyser, FC_FILTER_ATTRIBUTE, fc_span(bytes, 1 + strlen(value->code)));
        if (with_columns && fc_attributes[i].type == FC_ATTRIBUTE_QUANTITY)
            fc_terms_add_number(&analyser->terms, fc_column_of_attribute((enum fc_attribute)i),
                                fc_column_of_steps(value->steps));
    }
}

/* A search also looks for the town's main name, so any of its spellings finds the others. */
static void add_site(struct fc_analyser *analyser, const struct fc_desc_site *site)
{
    if (site->has_point)
        add_item(analyser, fc_point_item(site->point));
    if (!site->town)
        return;
    const struct fc_town town = fc_town_find(fc_span_str(site->town), site->country);
    fc_terms_add_alias(analyser, FC_FACET_HOSTING, fc_span_str(site->town));
    if (town.country)
        fc_terms_add_alias(analyser, FC_FACET_HOSTING, town.name);
}

void fc_machine_terms_add(struct fc_analyser *analyser, const struct fc_document *document)
{
    const struct fc_description *about = &document->about;
    if (about->attributes)
        add_values(analyser, about->attributes, true);
    if (about->flavour_count > 0)
        fc_terms_add_item(&analyser->terms, FC_TAG_FILTER, (const uint8_t[]){FC_FILTER_FLAVOUR}, 1);
    for (uint32_t i = 0; i < about->flavour_count; i++) {
        add_values(analyser, &about->flavours[i].values, false);
        add_item(analyser, fc_flavour_item(&about->flavours[i].values));
    }
    for (uint32_t i = 0; i < about->site_count; i++)
        add_site(analyser, &about->sites[i]);
    if (about->variant_of)
        add_item(analyser, fc_variant_item(fc_span_str(about->variant_of)));
    if (strcmp(about->kind, "service") != 0)
        return;
    fc_stated_terms_add(analyser, about);
    const char *provider = document->provider ? document->provider : document->provider_name;
    fc_terms_add_number(&analyser->terms, FC_COLUMN_PROVIDER,
                        fc_column_of_name(provider ? provider : ""));
}
