/* The cut-off: a descriptor with which a feed key ends the power of the keys that it replaced
 * (protocol.md, 11.7.8). It retires a node that cannot exist, so earlier releases hold and
 * forward it without effect, and no later descriptor replaces it by accident. */
#ifndef FC_STORE_CORE_LEDGER_CUT_OFF_H
#define FC_STORE_CORE_LEDGER_CUT_OFF_H

#include "store/core/ledger/ledger.h"

/* The floor of a provisional recovery: above any real version, so that it rolls nothing back. Its
 * key is derived from the recovery key and never stored, so nobody can steal it from a node. */
#define FC_PROVISIONAL_FLOOR (UINT64_C(1) << 40)

/* Builds a cut-off, which borrows `region` for its text. The caller adds the federation,
 * participant and time. It takes effect once `signed_count` other descriptors with its time are
 * held, so that no order of arrival shuts out a node that stays. */
struct fc_descriptor fc_cut_off_make(const struct fc_key *signer, uint64_t signed_count,
                                     char region[FC_TEXT_BYTES_MAX]);
bool fc_cut_off_is(const struct fc_descriptor *descriptor);

/* Whether the participant's current feed key has signed a cut-off that is in effect. */
bool fc_ledger_is_cut_off(const struct fc_ledger *ledger, const struct fc_hash *participant);

#endif
