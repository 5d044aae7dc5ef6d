/* Reads the data of rule sections (section.h) from a replica. Its pieces arrive in entries of any
 * feed, and the replica keeps its own copy, so that deleting such an entry withdraws nothing. A
 * section's name need not be known to this release. */
#ifndef FC_STORE_CORE_RULES_PIECES_H
#define FC_STORE_CORE_RULES_PIECES_H

#include "store/core/replica/replica.h"
#include "store/core/rules/section.h"

/* Appends the data of the section in force. Returns FC_E_MISSING if there is no such section,
 * FC_E_AGAIN if some of it has not arrived, or an error of fc_section_join or the store. */
FC_MUST_USE enum fc_err fc_rules_section(struct fc_replica *replica, struct fc_span name,
                                         struct fc_buf *out);

/* The same for the section whose manifest has this hash, in force or not. */
FC_MUST_USE enum fc_err fc_rules_section_data(struct fc_replica *replica,
                                              const struct fc_hash *manifest, struct fc_buf *out);

/* Appends the hashes of the manifests in force, each followed by those of its pieces if the replica
 * has a copy of the manifest. */
FC_MUST_USE enum fc_err fc_pieces_in_force(struct fc_replica *replica, struct fc_buf *hashes);

/* Like fc_pieces_in_force, but includes rules that are carried over and outranked by a higher
 * serial, and also looks for the manifests in feeds. */
FC_MUST_USE enum fc_err fc_pieces_of_carried_rules(struct fc_replica *replica,
                                                   struct fc_buf *hashes);

/* Appends the replica's own copy of a piece or manifest, or returns FC_E_MISSING. */
FC_MUST_USE enum fc_err fc_piece_read_copy(struct fc_replica *replica, const struct fc_hash *hash,
                                           struct fc_buf *out);

/* The same from an entry of a feed, which is how new nodes receive it. */
FC_MUST_USE enum fc_err fc_piece_read_from_feeds(struct fc_replica *replica,
                                                 const struct fc_hash *hash, struct fc_buf *out);

/* Tries the replica's copy, and then the feeds. */
FC_MUST_USE enum fc_err fc_piece_find(struct fc_replica *replica, const struct fc_hash *hash,
                                      struct fc_buf *out);

/* Stores the replica's copy; needs the write transaction. */
FC_MUST_USE enum fc_err fc_piece_store_copy(struct fc_replica *replica, struct fc_span piece);

#endif
