/* Finds the input line of a violation of the federation's rules. Those are checked on each entry's
 * document, not on the input's graph, so the violation has only strings. This maps them back to a
 * statement in that graph, whose line is known. The "focus node" is SHACL's term for the node at
 * fault. */
#ifndef FC_NODE_CMD_VALIDATE_LOCATE_H
#define FC_NODE_CMD_VALIDATE_LOCATE_H

#include "node/cmd/validate/data.h"

/* Returns the file and line of a violation. `entry` is the entry's node in the graph, or
 * FC_RDF_NONE. The graph must be sorted, and fc_rdf_lines_select must have indexed all its lines. A
 * blank focus node has no name, so it is taken to be the nearest one below the entry that matches
 * the violation. */
struct fc_rdf_location fc_validate_locate(const struct fc_validate_data *data, fc_rdf_id entry,
                                          const struct fc_violation *violation);

#endif
