/* Safety checks for a source that was restored from a backup. It has the settings of that day, but
 * its operator may have changed or removed it since. Harvesting with the old settings has three
 * risks (enum fc_restore_risk): publishing what is now restricted, giving offers to a former group,
 * and bringing back deleted entries.
 *
 * The current feed is the only evidence of such changes, so the source is compared with it twice.
 * The first comparison ends the restore, and downloads nothing. If the source's entries have
 * changed, it is paused, but only until its first harvest, because the portal may have withdrawn
 * them itself. The second precedes publishing in each harvest, until one is complete.
 *
 * Errors are those of files and of calls to the node. */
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

/* The comparison in a harvest: finds the deleted entries that the source would bring back. The
 * other two risks are already in `ownership`, as `disclosed` and `regrouped`. Changes nothing on
 * disk. */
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

/* Ends the checks: the source is an ordinary one from now on. Call it after a complete harvest
 * whose risks had `is_certain` set. */
FC_MUST_USE enum fc_err fc_restored_source_end(const struct fc_home *home,
                                               struct fc_source *source);

#endif
