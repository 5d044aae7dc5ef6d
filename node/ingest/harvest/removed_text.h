/* Tracks whether a source's stored pages may hold text that the node has removed, so that erasure
 * leaves other sources incremental. Which page holds which entry is not known.
 *
 *     sources/NAME/published          the feed, and the last seen commitment of each entry that the
 *                                     source ever published
 *     sources/NAME/pages/removed      one of them was removed while these pages were stored
 *     sources/NAME/pages/publishing   a harvest has published entries that are not listed yet
 *
 * The caller holds the source's lock. Errors: those of files and of calls to the node. */
#ifndef FC_NODE_INGEST_HARVEST_REMOVED_TEXT_H
#define FC_NODE_INGEST_HARVEST_REMOVED_TEXT_H

#include "node/ingest/import/key_list.h"
#include "node/ingest/publish/publisher.h"
#include "node/state/sources/source.h"

/* Call before a harvest publishes, with the source's keys so far. `keeps_pages` says whether its
 * pages stay on disk after the harvest. */
FC_MUST_USE enum fc_err fc_removed_text_begin(const struct fc_publisher *publisher,
                                              const char *name, const struct fc_harvest_keys *keys,
                                              bool keeps_pages);

/* Call afterwards, with the source's new keys. */
FC_MUST_USE enum fc_err fc_removed_text_end(const struct fc_publisher *publisher, const char *name,
                                            const struct fc_harvest_keys *keys, bool keeps_pages);

/* Whether the pages must be erased; also true if that cannot be determined. It stays true while an
 * entry is taken down, because every download can bring its text back. */
bool fc_removed_text_in_pages(const struct fc_home *home, struct fc_client *client,
                              const char *name);

#endif
