#include "node/http/html/search/filter_groups.h"

#include <string.h>

#include "node/control/i18n/search_layout.h"

enum { SMALLEST_SHARE = 20 }; /* a scope with under a twentieth of the matches is left out */

#define GROUP(name, scope, is_rare) {name, scope, is_rare},
static const struct fc_filter_group groups[] = {FC_FILTER_GROUP_TABLE(GROUP)};
#undef GROUP

static bool is_in_table(const char *name)
{
    static const char *const certificate_facets[] = {FC_CERTIFICATE_FACETS, nullptr};
    for (size_t i = 0; i < sizeof groups / sizeof groups[0]; i++)
        if (strcmp(groups[i].name, name) == 0)
            return true;
    return fc_span_is_one_of(fc_span_str(name), certificate_facets);
}

bool fc_filter_group_at(size_t index, struct fc_filter_group *out)
{
    size_t count = sizeof groups / sizeof groups[0];
    if (index < count) {
        *out = groups[index];
        return true;
    }
    for (unsigned i = 0; i < FC_FACETS; i++) {
        *out = (struct fc_filter_group){fc_facet_name((enum fc_facet)i), "any", true};
        if (!is_in_table(out->name) && count++ == index)
            return true;
    }
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        *out = (struct fc_filter_group){fc_attributes[i].name, "service", true};
        if (fc_attributes[i].type != FC_ATTRIBUTE_QUANTITY && !is_in_table(out->name) &&
            count++ == index)
            return true;
    }
    return false;
}

struct fc_query_facet fc_filter_group_counts(const struct fc_query_result *result,
                                             enum fc_facet facet)
{
    for (uint32_t i = 0; result && i < result->facet_count; i++)
        if (result->facets[i].facet == facet)
            return result->facets[i];
    return (struct fc_query_facet){.facet = facet};
}

static bool is_in_scope(struct fc_span kind, const char *scope)
{
    const bool is_service = fc_span_eq(kind, fc_span_str("service"));
    return is_service == (strcmp(scope, "service") == 0);
}

enum fc_filter_place fc_filter_group_place(const struct fc_filter_group *group,
                                           const struct fc_query_result *result)
{
    const enum fc_filter_place usual = group->is_rare ? FC_FILTER_MORE : FC_FILTER_MAIN;
    if (!result || strcmp(group->scope, "any") == 0)
        return usual;

    const struct fc_query_facet kinds = fc_filter_group_counts(result, FC_FACET_KIND);
    uint64_t all = 0, in_scope = 0, hits_in_scope = 0;
    for (uint32_t i = 0; i < kinds.value_count; i++) {
        all += kinds.values[i].count;
        if (is_in_scope(kinds.values[i].value, group->scope))
            in_scope += kinds.values[i].count;
    }
    for (uint32_t i = 0; i < result->hit_count; i++)
        hits_in_scope += is_in_scope(result->hits[i].kind, group->scope);
    /* The counts by kind ignore a ticked kind, and are then of more than the matches. */
    if (all > result->total || all == 0) {
        all = result->hit_count;
        in_scope = hits_in_scope;
    }

    if (hits_in_scope == 0 && (in_scope == 0 || SMALLEST_SHARE * in_scope < all))
        return FC_FILTER_LEFT_OUT;
    if (3 * in_scope < all)
        return FC_FILTER_MORE;
    return usual;
}
