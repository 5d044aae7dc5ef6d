/* What a source has published: the feed, and the keys of its entries (sources/NAME/keys). */
#ifndef FC_NODE_STATE_SOURCES_PUBLISHED_H
#define FC_NODE_STATE_SOURCES_PUBLISHED_H

#include "node/state/sources/source.h"
#include "store/core/ledger/ledger.h"

/* Appends H(key) of each entry; nothing before the first harvest. FC_E_IO, FC_E_NOMEM;
 * FC_E_FORMAT: the file is damaged. */
FC_MUST_USE enum fc_err fc_source_keys(const struct fc_home *home, const char *name,
                                       struct fc_buf *hashes);
/* The same for the entries that it published to a group (sources/NAME/restricted_keys). */
FC_MUST_USE enum fc_err fc_source_restricted_keys(const struct fc_home *home, const char *name,
                                                  struct fc_buf *hashes);
/* FC_E_MISSING: no participant has the source's key, id or name. Errors of the configuration. */
FC_MUST_USE enum fc_err fc_source_participant(const struct fc_home *home,
                                              const struct fc_source *source,
                                              const struct fc_ledger *ledger, struct fc_hash *id);

#endif
