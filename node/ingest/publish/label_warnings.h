/* Warns a publisher about labels, which are issuers' signed attestations of offers. There is a
 * warning if a change invalidates an existing label, if a newly published label does not count, or
 * if a public label reveals a restricted offer. None of this can make a change fail. */
#ifndef FC_NODE_INGEST_PUBLISH_LABEL_WARNINGS_H
#define FC_NODE_INGEST_PUBLISH_LABEL_WARNINGS_H

#include "node/control/change/plan.h"
#include "node/control/rpc/write_request.h"

struct fc_publisher;
struct fc_label_warnings;

/* Collects the labels that a reviewed plan would end. Call it before the plan is sent. */
void fc_label_warnings_forecast(struct fc_publisher *publisher, struct fc_plan *plan,
                                bool is_dry_run);
/* Call it after a delta was stored. It does not call the reporter, so it may run on a sending
 * thread. */
void fc_label_warnings_after_write(struct fc_publisher *publisher, const struct fc_write *write);

/* Reports all that was found, and frees it. */
void fc_label_warnings_report(struct fc_publisher *publisher);

#endif
