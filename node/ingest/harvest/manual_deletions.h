/* Remembers the entries of a source that someone has deleted, so that no harvest brings them back.
 *
 * A deletion can reach the feed in many ways, so it is recognised by its effect: the source has
 * published the entry, and the feed lacks it. The source also owns keys whose records were refused
 * or held. Those are listed as "unpublished", to tell them apart. */
#ifndef FC_NODE_INGEST_HARVEST_MANUAL_DELETIONS_H
#define FC_NODE_INGEST_HARVEST_MANUAL_DELETIONS_H

#include "node/ingest/import/harvest_keys.h"
#include "node/ingest/publish/publisher.h"
#include "node/state/sources/source.h"

struct fc_manual_deletions { /* all zero is empty; the lists are sorted */
    struct fc_harvest_keys deleted, unpublished;
};

struct fc_manual_deletion_search { /* all borrowed; the lists are sorted */
    const struct fc_home *home;
    const struct fc_source *source;
    const struct fc_harvest_keys *own_public, *own_restricted;
    /* The keys that this harvest would publish, and those of them that the feed has. */
    const struct fc_harvest_keys *wanted, *present;
    fc_version feed_version; /* 0 if the feed could not be listed in full */
    bool restores_deleted;   /* the operator wants the deleted entries back */
};

/* Fills in the empty `out` from the source's files and the search. Returns file errors. */
enum fc_err fc_manual_deletions_find(const struct fc_manual_deletion_search *search,
                                     struct fc_manual_deletions *out);

/* Stores both lists. Call it before anything is published. Returns file errors. */
enum fc_err fc_manual_deletions_save(const struct fc_home *home, const char *source,
                                     const struct fc_manual_deletions *deletions);

/* After publishing: stores which of the unpublished keys, and of the keys in `moved` to another
 * audience, the feed lacks. Sets `source->feed_version`. Returns file errors, and those of calls to
 * the node. */
enum fc_err fc_manual_deletions_end(const struct fc_publisher *publisher, struct fc_source *source,
                                    const struct fc_harvest_keys *moved);

void fc_manual_deletions_finish(struct fc_manual_deletions *deletions);

#endif
