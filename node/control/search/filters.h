/* Filter parameters in a search's URL, for the API, the feeds and the search page:
 * "license=cc-by&format=CSV&format=JSON&modified_from=2020". */
#ifndef FC_NODE_CONTROL_SEARCH_FILTERS_H
#define FC_NODE_CONTROL_SEARCH_FILTERS_H

#include "store/search/run/query.h"

enum { FC_SEARCH_FAULT_BYTES = 320 };

/* A date field has three parameters, such as modified, modified_from and modified_to. */
#define FC_SEARCH_DATE_NAMES(id, name, ...) name, (name "_from"), (name "_to"),

/* Forms send the ends of a quantity's range, as in vcpu_min=8. */
#define FC_SEARCH_BOUND_NAMES(id, name, ...) (name "_min"), (name "_max"),

/* The names of all filter parameters, for an array initialiser. It ends with a comma. */
#define FC_SEARCH_FILTER_NAMES                                                                     \
    FC_FACET_TABLE(FC_FACET_NAME)                                                                  \
    FC_FILTER_DATE_TABLE(FC_SEARCH_DATE_NAMES)                                                     \
    FC_FILTER_VALUE_TABLE(FC_FACET_NAME, FC_FACET_NAME)                                            \
    FC_ATTRIBUTE_TABLE(FC_SEARCH_BOUND_NAMES)                                                      \
    "near_km", "licence", "place_name", "price_max", "monthly_max", "currency", "unstated",

/* The options and results of fc_search_filters_read. */
struct fc_search_filters {
    bool from_form; /* ignore empty values, which a form sends for its empty fields */
    /* If not NULL, receives the parameters as a query string, in a fixed order, so that equal
     * searches have equal URLs. */
    struct fc_buf *address;
    char fault[FC_SEARCH_FAULT_BYTES]; /* receives the error message */
};

/* Finds a parameter's value with this index, from 0. Returns false after the last. */
typedef bool fc_search_parameter_fn(const void *parameters, const char *name, size_t index,
                                    struct fc_span *value);

/* Adds a clause to `query` for each filter among the parameters. On failure it returns false, and
 * filters->fault says what is wrong and what to write instead. */
bool fc_search_filters_read(fc_search_parameter_fn *parameter_at, const void *parameters,
                            struct fc_query *query, struct fc_search_filters *filters);

/* Adds the facets and attributes of a list such as "kind,country", or "all", to the two bit masks.
 * Returns false if a name is unknown. */
bool fc_search_facets(struct fc_span list, uint32_t *facets, uint32_t *attributes);

/* Appends "name=value" to a query string, percent-encoding the value. Does nothing if
 * `query_string` is NULL. */
void fc_search_query_string_add(struct fc_buf *query_string, const char *name,
                                struct fc_span value);

/* Whether the first such separator is before exactly three digits, as in "1,000" but not "0,125".
 */
bool fc_search_may_group_thousands(struct fc_span amount, char separator);

#endif
