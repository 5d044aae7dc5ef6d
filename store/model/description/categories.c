/* How an offer classifies itself: its categories of service, and whether it is still current. */
#include "store/model/description/describer.h"
#include "store/model/document/text.h"
#include "store/model/vocabulary/tables.h"

static void add_category(struct fc_describer *d, struct fc_desc_list *categories, const char *text)
{
    if (!text)
        return;
    struct fc_desc_value value = {
        .code = fc_desc_cache_code(d->cache, FC_CODES_CATEGORY, fc_span_str(text))};
    if (!value.code && fc_iri_ok(text))
        value.code =
            fc_desc_cache_code(d->cache, FC_CODES_CATEGORY, fc_span_str(fc_iri_local(text)));
    if (value.code)
        fc_desc_append(d, categories, &value, sizeof value);
}

static void add_value(struct fc_describer *d, struct fc_desc_list *categories,
                      const struct fc_desc_value *value)
{
    add_category(d, categories, value->iri);
    for (uint32_t i = 0; i < value->labels.count && d->budget-- > 0; i++)
        add_category(d, categories, value->labels.items[i].text);
}

/* Its classes count, its stated categories, and those of its themes that are exactly a category. */
void fc_describe_categories(struct fc_describer *d)
{
    struct fc_description *about = d->about;
    struct fc_desc_list categories = {0};
    if (strcmp(about->kind, "service") != 0)
        return;
    for (uint32_t i = 0; i < d->main->source->type_count; i++)
        add_category(d, &categories, d->main->source->types[i].local);
    for (uint32_t i = 0; about->credential && i < about->credential->type_count; i++)
        add_category(d, &categories, about->credential->types[i].local); /* as in Loire */
    struct fc_desc_objects stated = fc_desc_all(d, d->main, FC_PROP_CATEGORY);
    for (uint32_t i = 0; i < stated.count; i++) {
        struct fc_desc_value value;
        if (fc_desc_value(d, &stated.items[i], FC_DESC_NO_CODES, &value))
            add_value(d, &categories, &value);
        stated.items[i].taken = false; /* its own words are searched too */
    }
    for (uint32_t i = 0; i < about->themes.count; i++)
        add_value(d, &categories, &about->themes.items[i]);
    about->categories = fc_desc_values_of(d, &categories);
}

/* The "state" of an asset's member, which DDO 5 has moved into "indexedMetadata"; "" if absent. */
static const char *ocean_state(const struct fc_stmt_node *asset, const char *member)
{
    const struct fc_stmt_value *indexed = fc_stmt_values_named(asset, "indexedMetadata");
    const struct fc_stmt_value *value = fc_stmt_values_named(asset, member);
    if (!value && indexed && indexed->node)
        value = fc_stmt_values_named(indexed->node, member);
    value = value && value->node ? fc_stmt_values_named(value->node, "state") : NULL;
    return value && value->text ? value->text : "";
}

/* Assets that are only unlisted (5) or paused (4) are current. The purgatory is a block list. */
static const struct fc_code *ocean_lifecycle(const struct fc_stmt_node *asset)
{
    static const char *const states[][2] = {
        {"1", "retired"}, {"2", "deprecated"}, {"3", "withdrawn"}};
    if (strcmp(ocean_state(asset, "purgatory"), "true") == 0)
        return fc_code_find(FC_CODES_LIFECYCLE, fc_span_str("withdrawn"));
    for (size_t i = 0; i < sizeof states / sizeof states[0]; i++)
        if (strcmp(ocean_state(asset, "nft"), states[i][0]) == 0)
            return fc_code_find(FC_CODES_LIFECYCLE, fc_span_str(states[i][1]));
    return NULL;
}

const struct fc_code *fc_desc_lifecycle(struct fc_describer *d, const struct fc_desc_node *node)
{
    if (d->dialect == &fc_vocabulary_ocean && node && node == d->main)
        return ocean_lifecycle(node->source);
    struct fc_desc_objects objects = fc_desc_best(d, node, FC_PROP_LIFECYCLE);
    const struct fc_code *found = NULL;
    for (uint32_t i = 0; !found && i < objects.count; i++) {
        const char *text = fc_desc_scalar(d, &objects.items[i]);
        objects.items[i].taken = false;
        if (text)
            found = fc_desc_cache_code(d->cache, FC_CODES_LIFECYCLE, fc_span_str(text));
        if (text && !found && fc_iri_ok(text))
            found =
                fc_desc_cache_code(d->cache, FC_CODES_LIFECYCLE, fc_span_str(fc_iri_local(text)));
    }
    return found;
}
