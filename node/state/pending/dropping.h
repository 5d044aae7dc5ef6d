/* Dropping pending work at a governor's request. What was dropped is remembered, so that it is
 * neither forwarded from this node nor brought back by another. */
#ifndef FC_NODE_STATE_PENDING_DROPPING_H
#define FC_NODE_STATE_PENDING_DROPPING_H

#include "node/state/home/home.h"
#include "store/core/ledger/ledger.h"

/* Drops the applications, charter drafts and records in to-sign.fcr whose ids have these prefixes,
 * all or none. FC_E_MISSING: prefix `*bad` matches nothing; FC_E_ARG: it is ambiguous or not
 * hexadecimal. */
FC_MUST_USE enum fc_err fc_dropping_by_id(const struct fc_home *home, const char *const *prefixes,
                                          size_t count, size_t *bad);
/* Drops and counts what was received over HTTP before a time. */
FC_MUST_USE enum fc_err fc_dropping_by_age(const struct fc_home *home, uint64_t before_ms,
                                           unsigned *dropped);
/* Drops the admissions that too many governors have declined. FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dropping_rejected(const struct fc_home *home,
                                             const struct fc_ledger *ledger);

#endif
