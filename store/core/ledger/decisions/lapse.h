/* Lapsed decisions (docs/reference/protocol.md, section 11.4). A decision is a certificate,
 * revocation or takedown. Each new charter has a carry list of the earlier decisions that stay in
 * force. Any other lapses, such as one that was signed after the list was drawn up. This module
 * finds those decisions, and prepares them for signing again. */
#ifndef FC_STORE_CORE_LEDGER_DECISIONS_LAPSE_H
#define FC_STORE_CORE_LEDGER_DECISIONS_LAPSE_H

#include "store/core/ledger/ledger.h"

/* Records borrowed from a ledger, ordered by participant, type and hash. Free `list`. */
struct fc_decisions {
    const struct fc_held **list;
    size_t count;
};

/* Lists the stored decisions that are not in force, and that no decision in force repeats or
 * supersedes. A member's first certificate under an excluded charter is listed once a later one is
 * in force, because some nodes lack it (gaps.h). There are none while the chain of charters is
 * disputed or lacks a carry list. Can fail with FC_E_NOMEM. */
enum fc_err fc_ledger_lapsed(const struct fc_ledger *ledger, struct fc_decisions *out);

/* Lists the decisions that would lapse if the next charter's carry list were `hashes`, which must
 * be ascending. A recovery (a participant's replacement of its own feed key) shares the fate of the
 * certificate that it extends, so it is listed only if that certificate is omitted. Returns the
 * errors of fc_ledger_carry_over. */
enum fc_err fc_ledger_omitted(const struct fc_ledger *ledger, struct fc_span hashes,
                              struct fc_decisions *out);

/* The held charter that a certificate, revocation or takedown names; NULL if there is none. */
const struct fc_held *fc_ledger_charter_of(const struct fc_ledger *ledger,
                                           const struct fc_record *record);

/* Appends the same decision under the charter in force, unsigned. A certificate gets the feed key
 * of the latest recovery, unless it is such a first one. Nodes with equal ledgers write equal
 * bytes, so their governors' signatures can be merged. Returns FC_E_ARG if the record is not a
 * decision of the governors, FC_E_FORMAT or FC_E_NOMEM. */
enum fc_err fc_ledger_reissue(const struct fc_ledger *ledger, const struct fc_record *record,
                              struct fc_buf *out);

/* A held charter that follows `previous`, the one with the lowest hash; NULL if there is none. */
const struct fc_held *fc_ledger_successor(const struct fc_ledger *ledger,
                                          const struct fc_hash *previous);

#endif
