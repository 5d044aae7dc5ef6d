/* Decides where the side bar shows each group of filters. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_FILTER_GROUPS_H
#define FC_NODE_HTTP_HTML_SEARCH_FILTER_GROUPS_H

#include "store/search/read/query_result.h"

/* A row of FC_FILTER_GROUP_TABLE. */
struct fc_filter_group {
    const char *name, *scope;
    bool is_rare;
};

enum fc_filter_place { FC_FILTER_MAIN, FC_FILTER_MORE, FC_FILTER_LEFT_OUT };

/* Lists the table's groups, and then the facets and attributes that have no row there. Returns
 * false after the last. */
bool fc_filter_group_at(size_t index, struct fc_filter_group *out);

/* `result` must have the facet of kinds. If it is NULL, every group applies. */
enum fc_filter_place fc_filter_group_place(const struct fc_filter_group *group,
                                           const struct fc_query_result *result);

/* Returns the counts of a facet, which are empty if `result` is NULL or lacks them. */
struct fc_query_facet fc_filter_group_counts(const struct fc_query_result *result,
                                             enum fc_facet facet);

#endif
