/* Charter drafts received over HTTP. A draft is a file with a proposed next charter that still
 * lacks signatures. The charter may be preceded by its carry list, the record that names the
 * governors' earlier decisions that stay in force under it.
 *
 * Copies with different signatures are stored side by side and never merged here, because
 * completing a charter is a governor's decision, which `fedcat review` checks. */
#ifndef FC_NODE_STATE_PENDING_CHARTER_DRAFTS_H
#define FC_NODE_STATE_PENDING_CHARTER_DRAFTS_H

#include "node/state/home/home.h"
#include "store/core/ledger/ledger.h"

enum {
    FC_CHARTER_DRAFTS_MAX = 128,
    FC_CHARTER_DRAFT_BYTES_MAX = FC_CARRY_BYTES_MAX + FC_RECORD_BYTES_MAX,
};

/* Whether the record is a charter that would follow the one in force. */
bool fc_drafts_is_next_charter(const struct fc_ledger *ledger, const struct fc_record *record);

/* Stores a copy of a draft that a current governor has signed, and sets `hash` to the charter's
 * hash. `forwarded` says that another node sent the copy.
 *
 * Returns FC_E_KNOWN if the copy adds no signature, or if it was forwarded and a governor has
 * dropped the draft here. Returns FC_E_STALE if the draft does not follow the current charter, and
 * FC_E_AGAIN if FC_CHARTER_DRAFTS_MAX copies are stored already. Also fails with FC_E_FORMAT,
 * FC_E_FEDERATION, FC_E_SIGNATURE, FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_drafts_keep(const struct fc_home *home, const struct fc_ledger *ledger,
                           struct fc_span bytes, bool forwarded, struct fc_hash *hash);

#endif
