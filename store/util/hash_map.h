/* Hash map from byte strings to values of any size, built on hash_table.h. Entries are never
 * removed. Its hash is not keyed: use a cryptographic digest of untrusted data as the key. */
#ifndef FC_STORE_UTIL_HASH_MAP_H
#define FC_STORE_UTIL_HASH_MAP_H

#include "store/util/hash_table.h"

struct fc_hash_map {            /* all zero is empty */
    struct fc_hash_table table; /* its count is the number of entries */
    struct fc_buf entries;
};

void fc_hash_map_finish(struct fc_hash_map *map); /* frees the memory and leaves the map empty */

/* Returns the value of `key`, or NULL. Values are 8-byte aligned and valid until the next add. */
void *fc_hash_map_get(const struct fc_hash_map *map, struct fc_span key);

/* Copies a key that is not in the map yet and its value, which may be empty. FC_E_NOMEM leaves the
 * map as it was. */
enum fc_err fc_hash_map_add(struct fc_hash_map *map, struct fc_span key, const void *value,
                            size_t value_bytes);

#endif
