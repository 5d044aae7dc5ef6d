/* The takedowns that a lifted block leaves behind.
 *
 * A block is also a takedown of the version that the governors saw, and comes with takedowns of a
 * dataset's parts and of later versions (protocol.md, section 11.10). No record can end a takedown,
 * so these versions stay without their documents after a lift. But the block's reason, which all of
 * those takedowns repeat, no longer holds, and must not be shown as if it did. */
#ifndef FC_STORE_CORE_REPLICA_LIFTED_BLOCK_H
#define FC_STORE_CORE_REPLICA_LIFTED_BLOCK_H

#include "store/core/ledger/ledger.h"

/* Returns the lift that is in force for an entry or, if the entry is a part, for its dataset.
 * Returns NULL if there is none. */
const struct fc_held *fc_lifted_block_lift(const struct fc_ledger *ledger,
                                           const struct fc_hash *participant, struct fc_span key,
                                           const struct fc_hash *key_hash);

/* Whether the takedown belongs to a block that has been lifted. `key` is the key of the entry that
 * it names. If that is unknown, pass an empty one; the entry is then not recognised as a part. */
bool fc_lifted_block_includes(const struct fc_ledger *ledger, const struct fc_takedown *takedown,
                              struct fc_span key);

#endif
