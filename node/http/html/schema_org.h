/* An entry in the words of schema.org, for search engines that collect offers and data sets. */
#ifndef FC_NODE_HTTP_HTML_SCHEMA_ORG_H
#define FC_NODE_HTTP_HTML_SCHEMA_ORG_H

#include "store/json/json.h"

struct fc_schema_org {
    const struct fc_json_value *about; /* what its document says (fc_show_document_json) */
    struct fc_span provider;           /* its name; empty: not known */
    const char *catalogue;             /* the main address of the catalogue, without a slash */
    const char *address;               /* this entry's there */
    const char *key;
    uint64_t changed_ms; /* 0: not known */
};
/* Appends a script element with it: schema.org's Dataset, Service or Organization. Nothing for
 * entries of other kinds, or without a name. */
void fc_schema_org_put(const struct fc_schema_org *linked, struct fc_buf *out);

#endif
