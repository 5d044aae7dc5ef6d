/* A quick checksum of each stored document, as compressed. A document is checked for damage before
 * it is sent to a peer. Comparing this checksum takes a twentieth of the time of decompressing and
 * hashing it.
 *
 * The checksum is taken when a verified document is stored. It is the value of the entry's row in
 * FC_TABLE_BYVER. It only ever saves work: if
 * it is absent or differs, the commitment decides. */
#ifndef FC_STORE_CORE_REPLICA_FRAME_CHECKSUM_H
#define FC_STORE_CORE_REPLICA_FRAME_CHECKSUM_H

#include "store/core/record/entry.h"

struct fc_frame_checksum {
    uint8_t bytes[8];
    size_t len; /* 0 if there is no checksum */
};

/* `frame` must be known to match the entry's commitment. */
struct fc_frame_checksum fc_frame_checksum_of(const struct fc_entry *entry, struct fc_span frame);

/* Returns the checksum that is stored for the entry. There is none if its row cannot be read. */
struct fc_frame_checksum fc_frame_checksum_stored(struct fc_txn *txn, uint32_t generation,
                                                  const struct fc_entry *entry);

/* Whether the stored checksum shows that the frame and its entry are as they were written. */
bool fc_frame_checksum_matches(struct fc_txn *txn, uint32_t generation,
                               const struct fc_entry *entry, struct fc_span frame);

#endif
