/* Cut-offs: how a participant stops a replaced feed key from announcing nodes (protocol.md,
 * 11.7.8).
 *
 * A node becomes a member through a descriptor that is signed with its operator's feed key.
 * Replacing that key leaves its descriptors valid, so a thief who has the old key could still add
 * nodes. The new key therefore signs a cut-off. Once that is in effect, the ledger ignores the
 * descriptors of all earlier keys, and does not accept their checkpoints.
 *
 * The nodes that stay need new descriptors, and records arrive in any order. So a cut-off states
 * how many descriptors were signed with it, and waits for them. For example, to keep nodes A and B,
 * the owner signs a descriptor for each and a cut-off, all with the same time. A peer goes on
 * honouring the old key until it has all three.
 *
 * A cut-off is encoded as a descriptor that retires a node that cannot exist, so no later
 * descriptor replaces it by accident. */
#ifndef FC_STORE_CORE_LEDGER_CUT_OFF_H
#define FC_STORE_CORE_LEDGER_CUT_OFF_H

#include "store/core/ledger/ledger.h"

/* Marks a provisional recovery when it is used as a certificate's `floor`.
 *
 * A recovery is a certificate with which a participant replaces its own feed key. Its floor is the
 * sequence number after which the new incarnation starts. A node that was restored from an old
 * backup announces itself with a provisional recovery. This floor is above any real version, so it
 * rolls nothing back.
 *
 * The feed key of a provisional recovery is derived from the recovery key and never stored, so
 * nobody can steal it from a node. A cut-off therefore spares the descriptors that such a key signs
 * later. */
static constexpr uint64_t FC_PROVISIONAL_FLOOR = UINT64_C(1) << 40;

/* Builds an unsigned cut-off for the feed key `signer`. The descriptor's region field holds a text
 * that names this key. That text is written to the buffer `region`, which the result borrows. The
 * caller adds the federation, participant and time.
 *
 * The cut-off takes effect once the ledger has `signed_count` other descriptors of the participant
 * that have either the same signer or the same time. */
struct fc_descriptor fc_cut_off_make(const struct fc_key *signer, uint64_t signed_count,
                                     char region[FC_TEXT_BYTES_MAX]);
/* Whether the descriptor has the form of a cut-off, in effect or not. */
bool fc_cut_off_is(const struct fc_descriptor *descriptor);

/* Whether the participant's current feed key has signed a cut-off that is in effect. */
bool fc_ledger_is_cut_off(const struct fc_ledger *ledger, const struct fc_hash *participant);

#endif
