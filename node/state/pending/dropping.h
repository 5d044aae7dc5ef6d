/* Discards records that wait for governors' signatures, at a governor's request. Those that arrived
 * over HTTP are in the home's folders of applications and charter drafts. Those that `fedcat
 * review` has saved are in HOME/to-sign.fcr.
 *
 * The hash of a dropped record is remembered, so that the record is neither forwarded from this
 * node nor brought back by another. */
#ifndef FC_NODE_STATE_PENDING_DROPPING_H
#define FC_NODE_STATE_PENDING_DROPPING_H

#include "node/state/home/home.h"
#include "store/core/ledger/ledger.h"

/* Drops the applications, charter drafts and records in to-sign.fcr whose ids have these prefixes.
 * If a prefix matches nothing (FC_E_MISSING), or is ambiguous or not hexadecimal (FC_E_ARG),
 * nothing is dropped and `*bad_index` is set to its index. */
enum fc_err fc_dropping_by_id(const struct fc_home *home, const char *const *prefixes, size_t count,
                              size_t *bad_index);

/* Drops what was received over HTTP before `before_ms`, and sets `*dropped` to the count. */
enum fc_err fc_dropping_by_age(const struct fc_home *home, uint64_t before_ms, unsigned *dropped);

/* Drops the admissions that too many governors have declined. Fails with FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_dropping_rejected(const struct fc_home *home, const struct fc_ledger *ledger);

#endif
