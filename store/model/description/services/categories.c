/* Reads the categories of a service. */
#include "store/model/description/describer.h"
#include "store/model/document/text.h"

/* Appends the service category that the text names, if any. An unknown IRI is also tried by its
 * last segment. */
static void add_category(struct fc_describer *describer, struct fc_desc_list *categories,
                         const char *text)
{
    if (!text)
        return;
    struct fc_desc_value value = {
        .code = fc_desc_cache_code(describer->cache, FC_CODES_CATEGORY, fc_span_str(text))};
    if (!value.code && fc_iri_ok(text))
        value.code = fc_desc_cache_code(describer->cache, FC_CODES_CATEGORY,
                                        fc_span_str(fc_iri_local(text)));
    if (value.code)
        fc_desc_append(describer, categories, &value, sizeof value);
}

static void add_value(struct fc_describer *describer, struct fc_desc_list *categories,
                      const struct fc_desc_value *value)
{
    add_category(describer, categories, value->iri);
    for (uint32_t i = 0; i < value->labels.count && fc_desc_spend_budget(describer); i++)
        add_category(describer, categories, value->labels.items[i].text);
}

/* Categories come from a service's classes, from the categories that it states, and from those of
 * its themes that are exactly a category. */
void fc_describe_categories(struct fc_describer *describer)
{
    struct fc_description *about = describer->result;
    struct fc_desc_list categories = {};
    if (strcmp(about->kind, "service") != 0)
        return;

    for (uint32_t i = 0; i < describer->subject->source->type_count; i++)
        add_category(describer, &categories, describer->subject->source->types[i].local);
    for (uint32_t i = 0; about->credential && i < about->credential->type_count; i++)
        add_category(describer, &categories,
                     about->credential->types[i].local); /* as in Gaia-X Loire */

    struct fc_desc_objects stated =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_CATEGORY);
    for (uint32_t i = 0; i < stated.count; i++) {
        struct fc_desc_value value;
        if (fc_desc_value(describer, &stated.items[i], FC_DESC_NO_CODES, &value))
            add_value(describer, &categories, &value);
        /* Count the text as unused, so that the full-text search also indexes the document's own
         * wording. */
        stated.items[i].is_used = false;
    }

    for (uint32_t i = 0; i < about->themes.count; i++)
        add_value(describer, &categories, &about->themes.items[i]);
    about->categories = fc_desc_dedup_values(describer, &categories);
}
