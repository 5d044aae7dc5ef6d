/* Writes an entry's description as a CKAN package, and its distributions as resources. */
#ifndef FC_NODE_HTTP_CKAN_PACKAGE_H
#define FC_NODE_HTTP_CKAN_PACKAGE_H

#include "node/http/ckan/id.h"
#include "node/http/interop/name_index.h"
#include "store/model/description/document.h"
#include "store/search/read/key_order.h"
#include "store/util/json/json.h"

/* Appends an item to an open array of extras, unless the value is empty. */
void fc_ckan_extra_write(struct fc_json *json, const char *key, struct fc_span value);

enum { FC_CKAN_ALL_FIELDS = 0 };

/* Returns the bit in `fields` for a name in the `fl` parameter, or 0 if it is not supported. */
unsigned fc_ckan_field_bit(struct fc_span name);

/* Writes a package as an object under `key`. `fields` is a mask from fc_ckan_field_bit, or
 * FC_CKAN_ALL_FIELDS. `base` is the node's URL. The entry's document is left in `content`. */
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
enum fc_err fc_ckan_index_resource_ids(void *ctx, struct fc_name_index *index,
                                       const struct fc_hash *participant,
                                       const struct fc_entry *entry, struct fc_span content);

#endif
