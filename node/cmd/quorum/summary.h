/* What a governor must know of a record before signing it, in two or three plain lines. */
#ifndef FC_NODE_CMD_QUORUM_SUMMARY_H
#define FC_NODE_CMD_QUORUM_SUMMARY_H

#include <stdio.h>

#include "store/ledger/ledger.h"

/* An application, charter, certificate, revocation or takedown; the lines after the first are
 * indented. `ledger` (or NULL) knows the participants' names. */
void fc_summary_print(const struct fc_record *record, const struct fc_ledger *ledger, FILE *out);

#endif
