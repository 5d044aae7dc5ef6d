/* Finds typing errors in company numbers. A wrong number is worse than none, because a register's
 * row that has the right one then belongs to nobody. */
#ifndef FC_NODE_GOVERNANCE_SUMMARY_COMPANY_NUMBERS_H
#define FC_NODE_GOVERNANCE_SUMMARY_COMPANY_NUMBERS_H

#include "store/util/bytes.h"

/* Returns why a normalised number (identities.h) cannot be right, or NULL. VAT numbers are not
 * checked, because each country has its own rules. */
const char *fc_company_number_flaw(struct fc_span number);

#endif
