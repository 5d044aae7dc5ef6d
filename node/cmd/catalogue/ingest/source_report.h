/* Output and exit statuses of `fedcat source run` and `fedcat source check`. */
#ifndef FC_NODE_CMD_CATALOGUE_INGEST_SOURCE_REPORT_H
#define FC_NODE_CMD_CATALOGUE_INGEST_SOURCE_REPORT_H

#include "node/control/cli/cli.h"
#include "node/ingest/crawl/credential.h"
#include "node/ingest/harvest/source_run.h"

/* Harvests, prints the result and updates `source`, which is saved unless this is a dry run.
 * Returns FC_EXIT_PARTLY if something was skipped, and FC_EXIT_BUSY if another process is
 * harvesting it. The caller need not set the order's `reporter`, `ctx` and `connect`. */
FC_MUST_USE enum fc_exit fc_source_harvest(struct fc_cli *cli, struct fc_source *source,
                                           struct fc_harvest_options order);

/* Previews a URL before it is added as a source; needs no node. */
FC_MUST_USE enum fc_exit fc_source_check(struct fc_cli *cli, const char *url, bool any_address,
                                         struct fc_crawl_credential *credential);

/* Reports why a URL is unusable (node/ingest/harvest/discover.h) and returns the exit status. */
enum fc_exit fc_source_refuse(struct fc_cli *cli, const char *url, enum fc_err err,
                              const char *error);

#endif
