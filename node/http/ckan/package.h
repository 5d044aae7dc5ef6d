/* An entry's description as a CKAN package, and participants as organisations. */
#ifndef FC_NODE_HTTP_CKAN_PACKAGE_H
#define FC_NODE_HTTP_CKAN_PACKAGE_H

#include "node/http/interop/name_index.h"
#include "store/model/description/document.h"
#include "store/search/read/key_order.h"
#include "store/util/json/json.h"

enum { FC_CKAN_ID_BYTES = 37, FC_CKAN_NAME_BYTES = 101 };

struct fc_ckan_id { /* a UUID; its text sorts like these numbers */
    uint64_t high, low;
};
/* The UUID of a name within a scope (NULL: none); the same on every node. */
struct fc_ckan_id fc_ckan_id(const struct fc_hash *scope, struct fc_span name);
char *fc_ckan_id_text(struct fc_ckan_id id, char out[FC_CKAN_ID_BYTES]); /* returns `out` */
bool fc_ckan_id_read(const char *text, struct fc_ckan_id *id);           /* false: it is no UUID */
/* A package's id holds the first bytes of its participant and key hash, so the index finds it. */
struct fc_ckan_id fc_ckan_package_id(const struct fc_query_document *package);
bool fc_ckan_package_key(const char *id, struct fc_short_key *key); /* false: it is no such id */

struct fc_ckan_organization {
    struct fc_hash participant;
    char id[FC_CKAN_ID_BYTES], name[FC_CKAN_NAME_BYTES];
    struct fc_span title, country, url; /* borrowed from the ledger */
};
void fc_ckan_organization(const struct fc_ledger *ledger, const struct fc_hash *participant,
                          struct fc_ckan_organization *out);
/* These write members of an open object. */
void fc_ckan_organization_write(struct fc_json *json, const struct fc_ckan_organization *of);
void fc_ckan_group_write(struct fc_json *json, const char *name, const char *title);
void fc_ckan_tag_write(struct fc_json *json, const char *name);
/* An item of an open array of extras; nothing for an empty value. */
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
enum fc_ckan_facet fc_ckan_facet_find(const char *field); /* FC_CKAN_FACETS: it is none */
/* Writes the name of the group for a theme as the index has it; returns its title. */
const char *fc_ckan_group_name(const char *theme, char name[FC_CKAN_NAME_BYTES]);

enum { FC_CKAN_WHOLE = 0 };
/* A bit for a field that `fl` may name; 0: it may not. */
unsigned fc_ckan_field_bit(struct fc_span name);
/* Writes a package as an object, whole or only some `fields`. `base` is the node's URL. */
FC_MUST_USE enum fc_err fc_ckan_package_write(struct fc_json *json, const char *key,
                                              struct fc_replica *replica, const char *base,
                                              const struct fc_query_document *package,
                                              unsigned fields, struct fc_buf *content);
/* Writes a package's resource as an object. FC_E_MISSING: it has none with this id. */
FC_MUST_USE enum fc_err fc_ckan_resource_write(struct fc_json *json, const char *key,
                                               struct fc_replica *replica,
                                               const struct fc_query_document *package,
                                               struct fc_ckan_id id);
/* An fc_names_of that names an entry by the `high` half of each of its resources' ids. */
enum fc_err fc_ckan_resource_names(void *ctx, struct fc_name_index *index,
                                   const struct fc_hash *participant, const struct fc_entry *entry,
                                   struct fc_span content);

#endif
