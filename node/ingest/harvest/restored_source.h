/* A source that came from a backup has the settings of that day, and its operator may have changed
 * or removed it since. The feed is the only evidence of that, so they are compared twice:
 *
 *   - at the end of the restore, without a download. A source whose entries have changed is paused
 *     until its first harvest, because the portal may have withdrawn them itself;
 *   - by its harvests until one is complete, before anything is published.
 *
 * Errors: those of files and of calls to the node. */
#ifndef FC_NODE_INGEST_HARVEST_RESTORED_SOURCE_H
#define FC_NODE_INGEST_HARVEST_RESTORED_SOURCE_H

#include "node/ingest/harvest/ownership.h"

/* For a restore that no peer has confirmed: pauses the source if it publishes all that its
 * credential sees, and stores that. */
FC_MUST_USE enum fc_err fc_restored_source_pause_unheard(const struct fc_home *home,
                                                         struct fc_source *source);
/* The comparison at the end of a restore. Stores the source if it pauses it. */
FC_MUST_USE enum fc_err fc_restored_source_compare(const struct fc_home *home,
                                                   struct fc_client *client,
                                                   const struct fc_hash *participant,
                                                   struct fc_source *source);

/* The comparison in a harvest. FC_E_DENIED with `error`: the source is paused now. `*is_certain`:
 * the node could open the participant's restricted offers. */
FC_MUST_USE enum fc_err fc_restored_source_check(const struct fc_publisher *publisher,
                                                 struct fc_source *source,
                                                 const struct fc_ownership *ownership,
                                                 bool *is_certain, struct fc_error *error);
/* Call it after a complete harvest that was certain: the source is an ordinary one from now on. */
FC_MUST_USE enum fc_err fc_restored_source_end(const struct fc_home *home,
                                               struct fc_source *source);

#endif
