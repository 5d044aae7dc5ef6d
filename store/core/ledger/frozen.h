/* Chooses between the heads of a feed in the two cases where the newest head need not win:
 * - The feed is frozen. A revocation has fixed its last valid version, and may name that head.
 * - The stored head was rolled back, as when a new incarnation starts from an earlier version.
 *
 * When a freeze arrives, nodes hold different heads, and none can compute an older state from a
 * newer one. So all nodes rank heads in the same way, by the records alone, and each switches to
 * the best head that it learns of (protocol.md, section 11.6). A stolen key can keep signing
 * versions after the last valid one, so among those the lowest ranks best. */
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

/* Whether a stored head under this certificate must be kept until a dispute between rival charters
 * is resolved. A node resolves a dispute by "pinning" one of the rivals. This is true in two cases:
 * - The certificate's charter is later than the one in force, so a pin may bring it into force.
 * - The participant is revoked, but one of the rivals would end that revocation.
 *
 * The head may then become valid again, and no other copy of its entries may be left. */
bool fc_frozen_awaits_pin(const struct fc_ledger *ledger, const struct fc_hash *certificate);

struct fc_frozen_head {
    fc_version version;
    bool named; /* the revocation names this head */
};

/* Whether a node that holds head `b` should switch to head `a`. The first rule that tells them
 * apart decides:
 * 1. The head that the revocation names wins.
 * 2. A head that was not rolled back wins.
 * 3. A head at or above the last valid version wins over one below it.
 * 4. The head closer to the last valid version wins. */
bool fc_frozen_prefers(const struct fc_freeze *freeze, struct fc_frozen_head a,
                       struct fc_frozen_head b);

#endif
