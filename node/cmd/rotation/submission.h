/* Submits governors' records to this node, with the checks and reports that a rotation needs. */
#ifndef FC_NODE_CMD_ROTATION_SUBMISSION_H
#define FC_NODE_CMD_ROTATION_SUBMISSION_H

#include "node/cmd/quorum/governance.h"

/* Like fc_governance_submit. It submits nothing if a charter fails fc_rotation_check_submission.
 * A decision that the node stores but that does not count gives FC_EXIT_REFUSED, unless the records
 * include a charter, as a file of all records does. */
enum fc_exit fc_rotation_submit(struct fc_cli *cli, struct fc_span records, bool allow_rival,
                                enum fc_submitted *became);

#endif
