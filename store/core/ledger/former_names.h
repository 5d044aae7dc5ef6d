/* The names that a member has had. Its documents keep the name under which they were written. */
#ifndef FC_STORE_CORE_LEDGER_FORMER_NAMES_H
#define FC_STORE_CORE_LEDGER_FORMER_NAMES_H

#include "store/core/ledger/ledger.h"

/* Iterates over the names in the certificates of a member's feed (docs/reference/protocol.md,
 * 11.5.8) that differ from its name now, newest first. Start with `*cursor` at 0. Returns false at
 * the end. The name is borrowed from the ledger. */
bool fc_ledger_next_former_name(const struct fc_ledger *ledger, const struct fc_hash *participant,
                                size_t *cursor, struct fc_span *name);

#endif
