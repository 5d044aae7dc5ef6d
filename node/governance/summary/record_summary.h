/* Record summary: the two or three lines that a governor must read before signing. */
#ifndef FC_NODE_GOVERNANCE_SUMMARY_RECORD_SUMMARY_H
#define FC_NODE_GOVERNANCE_SUMMARY_RECORD_SUMMARY_H

#include <stdio.h>

#include "store/core/ledger/ledger.h"

/* Prints an application, charter, certificate, revocation or takedown, indenting the lines after
 * the first. `ledger` supplies participants' names and may be NULL. */
void fc_summary_print(const struct fc_record *record, const struct fc_ledger *ledger, FILE *out);

#endif
