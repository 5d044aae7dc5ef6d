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
FC_MUST_USE enum fc_err fc_restored_source_pause_unconfirmed(const struct fc_home *home,
                                                             struct fc_source *source);

/* The comparison at the end of a restore. Stores the source if it pauses it. */
FC_MUST_USE enum fc_err fc_restored_source_compare(const struct fc_home *home,
                                                   struct fc_client *client,
                                                   const struct fc_hash *participant,
                                                   struct fc_source *source);

struct fc_restore_risks {            /* all zero: none */
    bool is_certain;                 /* the node could open the participant's restricted offers */
    struct fc_harvest_names deleted; /* the keys of deleted entries that it would bring back */
};

void fc_restore_risks_finish(struct fc_restore_risks *risks);

/* The comparison in a harvest. `ownership` has the other two risks. Changes nothing on disk. */
FC_MUST_USE enum fc_err fc_restore_risks_find(const struct fc_ownership_request *request,
                                              const struct fc_ownership *ownership,
                                              struct fc_restore_risks *risks);

/* Writes a clause such as "it would bring back 1 entry deleted since the backup", or "". Returns
 * the risks that it names, which are none of `ignored`. */
unsigned fc_restore_risks_describe(const struct fc_restore_risks *risks,
                                   const struct fc_ownership *ownership, unsigned ignored,
                                   char out[FC_SOURCE_TEXT_BYTES]);

/* Pauses the source if the operator has not accepted all of the risks, or else resumes it, and
 * stores that. */
FC_MUST_USE enum fc_err fc_restored_source_decide(const struct fc_home *home,
                                                  struct fc_source *source,
                                                  const struct fc_restore_risks *risks,
                                                  const struct fc_ownership *ownership);

/* Call it after a complete harvest that was certain: the source is an ordinary one from now on. */
FC_MUST_USE enum fc_err fc_restored_source_end(const struct fc_home *home,
                                               struct fc_source *source);

#endif
