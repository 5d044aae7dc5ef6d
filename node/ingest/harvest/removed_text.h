/* Tracks whether a source's cached pages may still hold text that has been removed from the feed.
 * Text is removed by an update, a deletion, a takedown, or a block (a takedown of all versions of
 * an entry). `fedcat erase` must delete such pages. It should spare the caches of other sources,
 * which would otherwise be downloaded in full again. Which page holds which entry is not known, so
 * the answer is for the whole source.
 *
 * Three files in sources/NAME hold the state. The list `published` names the feed, and has the last
 * seen commitment (content hash) of each entry that the source ever published. The empty file
 * `pages/removed` exists if one of those entries was removed while the pages were cached. The empty
 * file `pages/publishing` exists while a harvest has published entries that are not in the list
 * yet.
 *
 * In all functions, `name` is the source's name, and the caller holds its lock. Errors are those of
 * files and of calls to the node. */
#ifndef FC_NODE_INGEST_HARVEST_REMOVED_TEXT_H
#define FC_NODE_INGEST_HARVEST_REMOVED_TEXT_H

#include "node/ingest/import/harvest_keys.h"
#include "node/ingest/publish/publisher.h"
#include "node/state/sources/source.h"

/* Call before a harvest publishes, with the source's keys so far. `keeps_pages` says whether its
 * pages stay on disk after the harvest. */
enum fc_err fc_removed_text_begin(const struct fc_publisher *publisher, const char *name,
                                  const struct fc_harvest_keys *keys, bool keeps_pages);

/* Call afterwards, with the source's new keys. */
enum fc_err fc_removed_text_end(const struct fc_publisher *publisher, const char *name,
                                const struct fc_harvest_keys *keys, bool keeps_pages);

/* Whether the pages must be erased; also true if that cannot be determined. It stays true while an
 * entry is taken down, because every download can bring its text back. */
bool fc_removed_text_in_pages(const struct fc_home *home, struct fc_client *client,
                              const char *name);

#endif
