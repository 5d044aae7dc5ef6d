/* The UUIDs by which CKAN clients know packages, resources, organisations, groups and tags. They
 * are derived from the data, not stored. */
#ifndef FC_NODE_HTTP_CKAN_ID_H
#define FC_NODE_HTTP_CKAN_ID_H

#include "store/search/read/key_order.h"

/* Buffer sizes for a UUID and for a name in a URL, with the NUL. */
enum { FC_CKAN_ID_BYTES = 37, FC_CKAN_NAME_BYTES = 101 };

struct fc_ckan_id { /* a UUID; its text sorts like these numbers */
    uint64_t high, low;
};

/* Derives a UUID by hashing `scope` and `name`, so it is the same on every node. For an
 * organisation, `scope` is the participant's id; otherwise it is NULL. */
struct fc_ckan_id fc_ckan_id(const struct fc_hash *scope, struct fc_span name);
char *fc_ckan_id_text(struct fc_ckan_id id, char out[FC_CKAN_ID_BYTES]); /* returns `out` */

/* Returns false unless `text` is a UUID in lower case, with its hyphens. */
bool fc_ckan_id_read(const char *text, struct fc_ckan_id *id);

/* Returns the id of a package, which is CKAN's word for a dataset. This id is not hashed: it
 * contains the first bytes of the entry's participant id and key hash, so that the entry can be
 * found from the id alone. */
struct fc_ckan_id fc_ckan_package_id(const struct fc_query_document *package);

/* Extracts those bytes from a package's id. Returns false if `text` is not such an id. */
bool fc_ckan_package_key(const char *text, struct fc_short_key *key);

#endif
