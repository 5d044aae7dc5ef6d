/* The sources that publish to one feed, and which of them an entry came from. */
#ifndef FC_NODE_STATE_SOURCES_FEED_SOURCES_H
#define FC_NODE_STATE_SOURCES_FEED_SOURCES_H

#include "node/state/sources/source.h"

struct fc_feed_sources {
    /* The name of the feed key in keys/; empty if the key is not on this node. */
    char key_name[FC_HOME_NAME_BYTES_MAX + 1];
    struct fc_source *list; /* sorted by name */
    size_t count;
    /* For each source, the sorted key hashes of its entries. NULL unless read `with_keys`. */
    struct fc_buf *keys;
};

/* Lists the sources that publish with `feed_key`. If `with_keys` is set, also reads which entries
 * each source has published. Finish `sources` after use; after an error it is empty. Fails with
 * FC_E_NOMEM or the error from reading a file. */
enum fc_err fc_feed_sources_read(const struct fc_home *home, const struct fc_key *feed_key,
                                 bool with_keys, struct fc_feed_sources *sources);
void fc_feed_sources_finish(struct fc_feed_sources *sources);

/* Returns the source that published this entry and would overwrite a change to it, or NULL. The
 * sources must have been read `with_keys`. */
const struct fc_source *fc_feed_sources_owner(const struct fc_feed_sources *sources,
                                              const struct fc_hash *key_hash);

#endif
