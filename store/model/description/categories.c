/* How an offer classifies itself: its categories of service, and whether it is still current. */
#include "store/model/description/describer.h"
#include "store/model/description/ocean.h"
#include "store/model/document/text.h"
#include "store/model/vocabulary/tables.h"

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
    struct fc_desc_list categories = {0};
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

/* Returns the node's status if it says that the offer is no longer current, such as "withdrawn".
 * Otherwise returns NULL. Documents of Ocean Protocol state this in their own way. */
const struct fc_code *fc_desc_lifecycle(struct fc_describer *describer,
                                        const struct fc_desc_node *node)
{
    if (describer->dialect == &fc_vocabulary_ocean && node && node == describer->subject)
        return fc_ocean_lifecycle(node->source);
    struct fc_desc_objects objects = fc_desc_preferred_objects(describer, node, FC_PROP_LIFECYCLE);
    const struct fc_code *found = NULL;
    for (uint32_t i = 0; !found && i < objects.count; i++) {
        const char *text = fc_desc_scalar(describer, &objects.items[i]);
        objects.items[i].is_used = false; /* leave the text to the full-text search too */
        if (text)
            found = fc_desc_cache_code(describer->cache, FC_CODES_LIFECYCLE, fc_span_str(text));
        if (text && !found && fc_iri_ok(text))
            found = fc_desc_cache_code(describer->cache, FC_CODES_LIFECYCLE,
                                       fc_span_str(fc_iri_local(text)));
    }
    return found;
}
