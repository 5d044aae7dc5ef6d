/* Per-source key lists, so that a source deletes only the entries it published: sources/NAME/keys
 * holds the hashes of their keys. */
#ifndef FC_NODE_INGEST_HARVEST_SOURCE_KEYS_H
#define FC_NODE_INGEST_HARVEST_SOURCE_KEYS_H

#include "node/ingest/import/import.h"
#include "node/state/sources/source.h"

/* Reads the keys of a source, and those of the other sources that publish to the same feed.
 * FC_E_IO, FC_E_NOMEM; FC_E_FORMAT: the file is damaged. */
FC_MUST_USE enum fc_err fc_harvested_read(const struct fc_home *home,
                                          const struct fc_source *source,
                                          struct fc_harvest_keys *mine,
                                          struct fc_harvest_keys *others);
/* Appends the keys of one source, with the same errors. */
FC_MUST_USE enum fc_err fc_harvested_add(const struct fc_home *home, const char *name,
                                         struct fc_harvest_keys *keys);
FC_MUST_USE enum fc_err fc_harvested_write(const struct fc_home *home, const char *name,
                                           const struct fc_harvest_keys *keys);
/* The same for the keys of its restricted entries. */
FC_MUST_USE enum fc_err fc_harvested_add_restricted(const struct fc_home *home, const char *name,
                                                    struct fc_harvest_keys *keys);
FC_MUST_USE enum fc_err fc_harvested_write_restricted(const struct fc_home *home, const char *name,
                                                      const struct fc_harvest_keys *keys);

#endif
