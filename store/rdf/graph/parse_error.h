/* Error reports of the RDF parsers. */
#ifndef FC_STORE_RDF_GRAPH_PARSE_ERROR_H
#define FC_STORE_RDF_GRAPH_PARSE_ERROR_H

#include "store/util/err.h"

#include <stddef.h>

/* Records a syntax error (FC_E_FORMAT) and its position, unless `error` already has a text. A line
 * or column of 0 means unknown. */
void fc_rdf_say(struct fc_error *error, unsigned line, unsigned column, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* Like snprintf, where truncation is intended. */
void fc_rdf_snprintf(char *out, size_t size, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

#endif
