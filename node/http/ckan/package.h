/* Writes an entry's description as a CKAN package, and its distributions as resources. */
#ifndef FC_NODE_HTTP_CKAN_PACKAGE_H
#define FC_NODE_HTTP_CKAN_PACKAGE_H

#include "node/http/interop/name_index.h"
#include "store/model/description/document.h"
#include "store/search/read/key_order.h"
#include "store/util/json/json.h"

/* Buffer sizes for a UUID and for a name in a URL, with the NUL. */
enum { FC_CKAN_ID_BYTES = 37, FC_CKAN_NAME_BYTES = 101 };

struct fc_ckan_id { /* a UUID; its text sorts like these numbers */
    uint64_t high, low;
};
/* Derives a UUID from a name and a scope, which may be NULL. It is the same on every node. */
struct fc_ckan_id fc_ckan_id(const struct fc_hash *scope, struct fc_span name);
char *fc_ckan_id_text(struct fc_ckan_id id, char out[FC_CKAN_ID_BYTES]); /* returns `out` */
/* Returns false unless `text` is a UUID in lower case, with its hyphens. */
bool fc_ckan_id_read(const char *text, struct fc_ckan_id *id);
/* A package's id holds the first bytes of its participant and key hash, so the index finds it. */
struct fc_ckan_id fc_ckan_package_id(const struct fc_query_document *package);
/* Extracts those bytes from a package's id. Returns false if `text` is not such an id. */
bool fc_ckan_package_key(const char *text, struct fc_short_key *key);

struct fc_ckan_organization {
    struct fc_hash participant;
    char id[FC_CKAN_ID_BYTES], name[FC_CKAN_NAME_BYTES];
    struct fc_span title, country, url; /* borrowed from the ledger */
};
/* Describes a participant as an organisation. For an unknown one, the spans are empty. */
void fc_ckan_organization(const struct fc_ledger *ledger, const struct fc_hash *participant,
                          struct fc_ckan_organization *out);
/* These three write the members of an object that the caller has opened. */
void fc_ckan_organization_write(struct fc_json *json,
                                const struct fc_ckan_organization *organization);
void fc_ckan_group_write(struct fc_json *json, const char *name, const char *title);
void fc_ckan_tag_write(struct fc_json *json, const char *name);
/* Appends an item to an open array of extras, unless the value is empty. */
void fc_ckan_extra_write(struct fc_json *json, const char *key, struct fc_span value);

/* The fields that packages are filtered and counted by. */
enum fc_ckan_facet {
    FC_CKAN_ORGANIZATION,
    FC_CKAN_TAGS,
    FC_CKAN_GROUPS,
    FC_CKAN_FORMAT,
    FC_CKAN_LICENSE,
    FC_CKAN_FACETS,
};
/* Returns the facet with this field name, or FC_CKAN_FACETS if there is none. */
enum fc_ckan_facet fc_ckan_facet_find(const char *field);
/* Writes the name of the group for a theme from the search index. Returns the group's title, which
 * is static or `theme` itself. */
const char *fc_ckan_group_name(const char *theme, char name[FC_CKAN_NAME_BYTES]);

enum { FC_CKAN_WHOLE = 0 };
/* Returns the bit in `fields` for a name in the `fl` parameter, or 0 if it is not supported. */
unsigned fc_ckan_field_bit(struct fc_span name);
/* Writes a package as an object under `key`. `fields` is a mask from fc_ckan_field_bit, or
 * FC_CKAN_WHOLE. `base` is the node's URL. The entry's document is left in `content`. */
FC_MUST_USE enum fc_err fc_ckan_package_write(struct fc_json *json, const char *key,
                                              struct fc_replica *replica, const char *base,
                                              const struct fc_query_document *package,
                                              unsigned fields, struct fc_buf *content);
/* Writes one of a package's resources as an object under `key`. Returns FC_E_MISSING if it has none
 * with this id. */
FC_MUST_USE enum fc_err fc_ckan_resource_write(struct fc_json *json, const char *key,
                                               struct fc_replica *replica,
                                               const struct fc_query_document *package,
                                               struct fc_ckan_id id);
/* A callback for fc_name_index_update: indexes an entry under the `high` half of each of its
 * resources' ids. */
enum fc_err fc_ckan_resource_names(void *ctx, struct fc_name_index *index,
                                   const struct fc_hash *participant, const struct fc_entry *entry,
                                   struct fc_span content);

#endif
