/* One harvest of a source, from its first request to its report. */
#ifndef FC_NODE_INGEST_HARVEST_RUN_H
#define FC_NODE_INGEST_HARVEST_RUN_H

#include "node/control/cli/cli.h"
#include "node/state/sources/source.h"

struct fc_harvest_order {
    bool dry_run;          /* only says what would be done */
    bool anew;             /* asks for all of it, whether or not it changed */
    bool limited, percent; /* as of struct fc_harvest */
    uint64_t deletes_max;
};
/* Prints what it brought; what is kept of the source is brought up to date, and written unless it
 * is a dry run. FC_EXIT_PARTLY when something was left out, FC_EXIT_BUSY when another process is at
 * it.
 */
FC_MUST_USE enum fc_exit fc_source_harvest(struct fc_cli *cli, struct fc_source *source,
                                           const struct fc_harvest_order *order);

/* What an address has to offer, before it becomes a source; needs no node. */
FC_MUST_USE enum fc_exit fc_source_check(struct fc_cli *cli, const char *url, bool any_address,
                                         const char *credential);
/* Says why an address is of no use (node/ingest/harvest/discover.h); returns the status for it. */
enum fc_exit fc_source_refuse(struct fc_cli *cli, const char *url, enum fc_err err,
                              const char *fault);

#endif
