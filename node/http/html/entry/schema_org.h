/* schema.org markup for an entry, for search engines that index offers and datasets. */
#ifndef FC_NODE_HTTP_HTML_ENTRY_SCHEMA_ORG_H
#define FC_NODE_HTTP_HTML_ENTRY_SCHEMA_ORG_H

#include "store/model/description/description.h"

/* The entry to describe. All members are borrowed. */
struct fc_schema_org {
    const struct fc_description *description;
    struct fc_span provider; /* the provider's name; empty: unknown */
    bool by_member;          /* `provider` is the participant's name, as the document names none */
    const char *catalogue;   /* the catalogue's base URL, without a trailing slash */
    const char *url;         /* this entry's URL */
    const char *key;
    uint64_t changed_ms; /* 0: unknown */
};

/* Appends a script element with a schema.org Dataset, Service or Organization. Appends nothing for
 * other kinds of entries or those without a name. */
void fc_schema_org_put(const struct fc_schema_org *entry, struct fc_buf *out);

#endif
