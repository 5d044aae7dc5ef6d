/* The sources that publish to one feed, and which of them an entry came from. */
#ifndef FC_NODE_STATE_SOURCES_FEED_SOURCES_H
#define FC_NODE_STATE_SOURCES_FEED_SOURCES_H

#include "node/state/sources/source.h"

struct fc_feed_sources {
    char key_name[FC_HOME_NAME_BYTES_MAX + 1]; /* of the feed key in keys/; "": it is not here */
    struct fc_source *list;                    /* by name */
    size_t count;
    struct fc_buf *keys; /* for each source the sorted hashes of its keys; NULL: not read */
};
/* After an error it is empty. FC_E_NOMEM, and errors of files. */
FC_MUST_USE enum fc_err fc_feed_sources_read(const struct fc_home *home,
                                             const struct fc_key *feed_key, bool with_keys,
                                             struct fc_feed_sources *sources);
void fc_feed_sources_finish(struct fc_feed_sources *sources);
/* The source that published this entry and would overwrite a change; NULL: none. */
const struct fc_source *fc_feed_sources_owner(const struct fc_feed_sources *sources,
                                              const struct fc_hash *key_hash);

#endif
