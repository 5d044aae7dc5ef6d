/* Output and exit statuses of `fedcat source run` and `fedcat source check`. */
#ifndef FC_NODE_CMD_CATALOGUE_INGEST_SOURCE_REPORT_H
#define FC_NODE_CMD_CATALOGUE_INGEST_SOURCE_REPORT_H

#include "node/control/cli/cli.h"
#include "node/formats/lists/price_list.h"
#include "node/ingest/crawl/credential.h"
#include "node/ingest/harvest/source_run.h"

/* Harvests `source`, prints the result, and updates the source's state. The state is saved unless
 * this is a dry run. Returns FC_EXIT_PARTLY if something was skipped, and FC_EXIT_BUSY if another
 * process is harvesting the source. This function sets `reporter`, `ctx` and `connect` in
 * `options`. */
[[nodiscard]] enum fc_exit fc_source_harvest(struct fc_cli *cli, struct fc_source *source,
                                             struct fc_harvest_options options);

/* Downloads the catalogue at `url` and prints what a harvest would find. It publishes nothing and
 * needs no node. `any_address` permits addresses in private networks. `settings` apply if it is a
 * price list. */
[[nodiscard]] enum fc_exit fc_source_check(struct fc_cli *cli, const char *url, bool any_address,
                                           struct fc_crawl_credential *credential,
                                           const struct fc_list_settings *settings);

/* Reports that the catalogue at `url` could not be found or harvested, and returns the exit status
 * for `err`. `error` is the message; if it is empty, the standard text of `err` is printed. */
enum fc_exit fc_source_refuse(struct fc_cli *cli, const char *url, enum fc_err err,
                              const char *error);

#endif
