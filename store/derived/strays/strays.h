/* Stray entries: entries with the key of a part (store/core/record/part.h) that nothing stands for.
 * Lists leave parts out, so a member could otherwise keep documents on every node that no operator
 * or governor sees. A part is not a stray if one of these holds:
 *
 * - Its main entry is listed as a public entry, and its document refers to the part.
 * - Its main entry is listed, and neither has a document here, as after a takedown of the dataset.
 * - It carries a piece that a held rule names (store/core/rules/section.h), or has the key of such
 *   a piece and no document here.
 *
 * Only the public replica is read. A restricted dataset's parts are encrypted entries, which lists
 * show like any restricted offer. */
#ifndef FC_STORE_DERIVED_STRAYS_STRAYS_H
#define FC_STORE_DERIVED_STRAYS_STRAYS_H

#include "store/core/replica/replica.h"

/* Calls back for each stray of a feed, after the part with the key `after` unless that is empty.
 * The order is that of H(main entry's key), then H(key). A return other than FC_OK stops and is
 * returned. The time grows with the feed's parts; while the search index is built, with all its
 * entries. A participant without a feed has none. Store errors. */
FC_MUST_USE enum fc_err fc_strays_each(struct fc_replica *replica,
                                       const struct fc_hash *participant, struct fc_span after,
                                       enum fc_err (*each)(void *ctx, const struct fc_entry *entry),
                                       void *ctx);

/* Counts those that are not taken down, and reads no entries but parts and their main entries.
 * FC_E_AGAIN: the search index is being built. Store errors. */
FC_MUST_USE enum fc_err fc_strays_count(struct fc_replica *replica,
                                        const struct fc_hash *participant, uint64_t *out);

#endif
