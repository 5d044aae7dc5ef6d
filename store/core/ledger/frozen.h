/* Head selection for frozen feeds: which head is in force when a revocation freezes a feed, or when
 * a node holds a head that a later incarnation rolled back.
 *
 * When a freeze arrives, nodes hold different heads, and none can compute an older state from a
 * newer one. So heads are ranked by the records alone, and each node switches to the best head it
 * learns of (protocol.md, section 11.6). A stolen key can keep signing later versions: above
 * the last valid version, the later ones rank worst. */
#ifndef FC_STORE_CORE_LEDGER_FROZEN_H
#define FC_STORE_CORE_LEDGER_FROZEN_H

#include "store/core/ledger/ledger.h"

/* What the heads of one feed are ranked by. */
struct fc_freeze {
    fc_version last_valid;    /* from the revocation; UINT64_MAX if not revoked */
    struct fc_hash last_head; /* the head that the revocation names, or zero */
    uint16_t incarnation;     /* of the certificate in force */
    uint64_t floor;           /* that incarnation starts after this sequence number */
};

/* Returns true, and fills `out`, if the feed's heads must be ranked: it is frozen, or the stored
 * version `held` (0 if none) was rolled back. Otherwise the newer head always wins. */
bool fc_frozen_by(const struct fc_ledger *ledger, const struct fc_hash *participant,
                  fc_version held, struct fc_freeze *out);

/* Whether the revocation names exactly this head. */
bool fc_frozen_names(const struct fc_freeze *freeze, const struct fc_hash *head);

/* Whether a stored head was rolled back, so that new nodes will always refuse it. Returns false
 * while governance is disputed or recoveries conflict. */
bool fc_frozen_out(const struct fc_ledger *ledger, const struct fc_hash *participant,
                   const struct fc_hash *certificate, fc_version version,
                   const struct fc_hash *head);

/* Whether a dispute has taken the charter of this certificate out of force, or its participant is
 * revoked by a record that a rival omits. A pin may undo either, so a node must not give up a head
 * that names it: no other copy of its entries may be left. */
bool fc_frozen_awaits_pin(const struct fc_ledger *ledger, const struct fc_hash *certificate);

struct fc_frozen_head {
    fc_version version;
    bool named; /* the revocation names this head */
};

/* Whether a node that holds `b` switches to `a`. In order of preference: the named head; one that
 * no later incarnation rolled back; the lowest version at or above the last valid one; the highest
 * below it. */
bool fc_frozen_prefers(const struct fc_freeze *freeze, struct fc_frozen_head a,
                       struct fc_frozen_head b);

#endif
