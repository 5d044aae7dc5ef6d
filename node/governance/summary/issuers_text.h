/* Describes trusted issuers, and how they change, as text and as JSON. Each issuer has a list of
 * schemes, the kinds of certification that it may attest. */
#ifndef FC_NODE_GOVERNANCE_SUMMARY_ISSUERS_TEXT_H
#define FC_NODE_GOVERNANCE_SUMMARY_ISSUERS_TEXT_H

#include <stdio.h>

#include "store/derived/offers/issuers/issuers.h"

/* Prints the name, and below it the identifier, schemes and keys, each line after `indent`. It
 * marks what differs from `before`, which may be NULL. */
void fc_issuer_print(const struct fc_issuer *issuer, const struct fc_issuer *before,
                     const char *indent, FILE *out);

/* Writes its members into an open object. */
void fc_issuer_json(const struct fc_issuer *issuer, struct fc_json *json);

/* Receives one warning, which is not escaped. */
typedef void fc_issuer_warn(void *ctx, struct fc_span sentence);

/* Calls `warn` for each problem that a governor should know of: an unknown scheme or an unusable
 * key. If the issuer is a participant, it also warns if that participant is unknown, is revoked, or
 * has another name in its certificate. */
void fc_issuer_warnings(const struct fc_issuer *issuer, const struct fc_ledger *ledger,
                        fc_issuer_warn *warn, void *ctx);

/* Prints a warning, indented, on the FILE `out`. */
void fc_issuer_print_warning(void *out, struct fc_span sentence);

#endif
