/* Safety checks for a source that was restored from a backup. It has the settings of that day, but
 * its operator may have changed or removed it since. Harvesting with the old settings has three
 * risks (enum fc_restore_risk): publishing what is now restricted, giving offers to a former group,
 * and bringing back deleted entries.
 *
 * The current feed is the only evidence of such changes, so the source is compared with it at two
 * points. The first is at the end of the restore, without a download. If entries of the source have
 * been deleted or restricted, the source is paused. This pause is provisional, because the portal
 * may have withdrawn those entries itself: the next harvest decides.
 *
 * The second point is in a harvest, after the download and before anything is published
 * (restore_risks.h). That check is repeated in each harvest until one has read the whole source.
 *
 * Errors are those of files and of calls to the node. */
#ifndef FC_NODE_INGEST_HARVEST_RESTORED_SOURCE_H
#define FC_NODE_INGEST_HARVEST_RESTORED_SOURCE_H

#include "node/ingest/harvest/restore_risks.h"

/* Call this if no peer could confirm that the restored feed is current. Pauses and saves the source
 * if it is set to make everything public that its token or password can read. */
enum fc_err fc_restored_source_pause_unconfirmed(const struct fc_home *home,
                                                 struct fc_source *source);

/* Runs the check at the end of a restore. Pauses and saves the source if its entries have changed
 * since the backup. */
enum fc_err fc_restored_source_compare(const struct fc_home *home, struct fc_client *client,
                                       const struct fc_hash *participant, struct fc_source *source);

/* Pauses the source if the operator has not accepted all of the risks, or else resumes it, and
 * stores that. */
enum fc_err fc_restored_source_pause_or_resume(const struct fc_home *home, struct fc_source *source,
                                               const struct fc_restore_risks *risks,
                                               const struct fc_ownership *ownership);

/* Ends the checks: the source is an ordinary one from now on. Call it after a complete harvest
 * whose risks had `is_certain` set. */
enum fc_err fc_restored_source_end_checks(const struct fc_home *home, struct fc_source *source);

#endif
