/* What a publisher is told about labels: those that its changes end, those that it publishes and
 * that do not count, and those that reveal a restricted offer. None of this can fail a change. */
#ifndef FC_NODE_INGEST_PUBLISH_LABEL_WARNINGS_H
#define FC_NODE_INGEST_PUBLISH_LABEL_WARNINGS_H

#include "node/control/rpc/write_request.h"

struct fc_publisher;
struct fc_label_warnings;

/* Call these before and after each delta. They report nothing, so any thread may send. */
void fc_label_warnings_before_write(struct fc_publisher *publisher, const struct fc_write *write);
void fc_label_warnings_after_write(struct fc_publisher *publisher, const struct fc_write *write,
                                   bool succeeded);

/* For a dry run: the entry would get this document or, if that is empty, be deleted. */
void fc_label_warnings_preview(struct fc_publisher *publisher, const char *key,
                               struct fc_span document);

/* Reports all that was found, and frees it. */
void fc_label_warnings_report(struct fc_publisher *publisher);

#endif
