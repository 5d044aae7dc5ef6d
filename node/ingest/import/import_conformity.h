/* Checks the entries of a catalogue against the federation's rule set before an import. */
#ifndef FC_NODE_INGEST_IMPORT_IMPORT_CONFORMITY_H
#define FC_NODE_INGEST_IMPORT_IMPORT_CONFORMITY_H

#include "node/control/cli/client.h"
#include "store/rdf/graph/rdf.h"

/* With `strict`, prints the violations and returns FC_EXIT_REFUSED if an entry does not conform.
 * Otherwise it only warns. The graph is sorted. */
enum fc_exit fc_import_check_conformity(struct fc_cli *cli, struct fc_client *client,
                                        const struct fc_rdf *catalogue, bool strict);

#endif
