/* Warns a publisher about labels, which are issuers' signed attestations of offers. There is a
 * warning if a change invalidates an existing label, if a newly published label does not count, or
 * if a public label reveals a restricted offer. None of this can make a change fail. */
#ifndef FC_NODE_INGEST_PUBLISH_LABEL_WARNINGS_H
#define FC_NODE_INGEST_PUBLISH_LABEL_WARNINGS_H

#include "node/control/rpc/write_request.h"

struct fc_publisher;
struct fc_label_warnings;

/* Call these before and after sending each delta. They only collect warnings in
 * `publisher->labels`, and do not call the reporter, so they may run on a sending thread. */
void fc_label_warnings_before_write(struct fc_publisher *publisher, const struct fc_write *write);
void fc_label_warnings_after_write(struct fc_publisher *publisher, const struct fc_write *write,
                                   bool succeeded);

/* Collects the warnings for a change in a dry run. `document` is the entry's new content, or empty
 * for a deletion. */
void fc_label_warnings_preview(struct fc_publisher *publisher, const char *key,
                               struct fc_span document);

/* Reports all that was found, and frees it. */
void fc_label_warnings_report(struct fc_publisher *publisher);

#endif
