/* Decides which entries `fedcat follow` may replace. The author of an event chooses its document's
 * key, so an event must not overwrite an entry that was published in another way.
 *
 * The file follow/FEED.documents in the node's home has the hash of each document that following
 * has brought into the feed or found there unchanged. All of a feed's followers append to it.
 *
 * The functions return file errors, and those of calls to the node. */
#ifndef FC_NODE_INGEST_HARVESTERS_FOLLOWED_H
#define FC_NODE_INGEST_HARVESTERS_FOLLOWED_H

#include "node/ingest/publish/publisher.h"

struct fc_followed { /* all zero can be finished */
    char *path;
    int fd; /* open for appending, if `path` is set */
};

/* Opens the file, or creates it. If the feed was followed before it had one, nothing says which
 * entries came from events. All present entries are then "inherited": an event may replace one
 * unless its document is dated earlier. */
enum fc_err fc_followed_init(struct fc_followed *followed, const struct fc_publisher *publisher);
void fc_followed_finish(struct fc_followed *followed);

/* Sets `*is_claimed` if the document may be published under this key, and then records it. */
enum fc_err fc_followed_claim(struct fc_followed *followed, const struct fc_publisher *publisher,
                              const struct fc_hash *key_hash, struct fc_span document,
                              bool *is_claimed);

/* Makes the claims durable. */
enum fc_err fc_followed_sync(const struct fc_followed *followed);

#endif
