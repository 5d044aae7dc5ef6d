/* Finds the input line of a violation that was found in an entry's document, not in the input's
 * graph. */
#ifndef FC_NODE_CMD_VALIDATE_LOCATE_H
#define FC_NODE_CMD_VALIDATE_LOCATE_H

#include "node/cmd/validate/data.h"

/* The graph must be sorted, with all its lines selected. `entry` may be FC_RDF_NONE. A blank focus
 * node is taken to be the first one below the entry that matches the violation. */
struct fc_rdf_location fc_validate_locate(const struct fc_validate_data *data, fc_rdf_id entry,
                                          const struct fc_violation *violation);

#endif
