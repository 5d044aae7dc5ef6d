/* A search's parameters as a list, for a search that differs from the request's. */
#ifndef FC_NODE_CONTROL_SEARCH_PARAMETERS_H
#define FC_NODE_CONTROL_SEARCH_PARAMETERS_H

#include "store/util/bytes.h"

/* Zero it to start with an empty list. */
struct fc_search_parameters {
    struct fc_buf pairs; /* each name and each decoded value follows its length */
};

/* Adds the parameters of a query string, such as "format=CSV&near=Halle%20%28DE%29". A failure is
 * recorded in `pairs`. */
void fc_search_parameters_add(struct fc_search_parameters *parameters, struct fc_span query_string);

/* For fc_search_filters_read. `*value` is valid until the list changes. */
bool fc_search_parameter_at(const void *list, const char *name, size_t index,
                            struct fc_span *value);

void fc_search_parameters_finish(struct fc_search_parameters *parameters);

#endif
