/* Writes an entry's description as a CKAN package, and its distributions as resources. */
#ifndef FC_NODE_HTTP_CKAN_PACKAGE_H
#define FC_NODE_HTTP_CKAN_PACKAGE_H

#include "node/http/ckan/id.h"
#include "node/http/interop/name_index.h"
#include "store/model/description/document.h"
#include "store/search/read/key_order.h"
#include "store/util/json/json.h"

/* Appends {"key": ..., "value": ...} to an open array of "extras", CKAN's free-form fields. Appends
 * nothing if the value is empty. */
void fc_ckan_extra_write(struct fc_json *json, const char *key, struct fc_span value);

enum { FC_CKAN_ALL_FIELDS = 0 };

/* With the parameter "fl" (field list), a client selects which fields of a package it wants.
 * Returns the bit that stands for the field `name`, or 0 if that field cannot be selected. */
unsigned fc_ckan_field_bit(struct fc_span name);

/* Writes a package as an object under `key`. `fields` is a mask from fc_ckan_field_bit, or
 * FC_CKAN_ALL_FIELDS. `base` is the node's URL. The entry's document is left in `content`. */
enum fc_err fc_ckan_package_write(struct fc_json *json, const char *key, struct fc_replica *replica,
                                  const char *base, const struct fc_query_document *package,
                                  unsigned fields, struct fc_buf *content);

/* Writes one of a package's resources as an object under `key`. Returns FC_E_MISSING if it has none
 * with this id. */
enum fc_err fc_ckan_resource_write(struct fc_json *json, const char *key,
                                   struct fc_replica *replica,
                                   const struct fc_query_document *package, struct fc_ckan_id id);

/* The callback with which fc_name_index_update builds the index from resource ids to entries. Adds
 * the entry once for each of its resources, under the first 64 bits of that resource's id. */
enum fc_err fc_ckan_index_resource_ids(void *ctx, struct fc_name_index *index,
                                       const struct fc_hash *participant,
                                       const struct fc_entry *entry, struct fc_span content);

#endif
