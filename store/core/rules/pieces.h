/* The sections of the rules in a replica. Pieces arrive in entries of any feed, and the replica
 * keeps its own copy, so that deleting such an entry withdraws nothing. A section's name need not
 * be known to this release. */
#ifndef FC_STORE_CORE_RULES_PIECES_H
#define FC_STORE_CORE_RULES_PIECES_H

#include "store/core/replica/replica.h"
#include "store/core/rules/section.h"

/* Appends the data of the section in force. FC_E_MISSING: there is no such section. FC_E_AGAIN:
 * some of it has not arrived. Errors of fc_section_join and of the store. */
FC_MUST_USE enum fc_err fc_rules_section(struct fc_replica *replica, struct fc_span name,
                                         struct fc_buf *out);

/* The same for the section whose manifest has this hash, in force or not. */
FC_MUST_USE enum fc_err fc_rules_section_data(struct fc_replica *replica,
                                              const struct fc_hash *manifest, struct fc_buf *out);

/* Appends the hashes of the manifests in force, each followed by those of its pieces if the replica
 * has a copy of the manifest. */
FC_MUST_USE enum fc_err fc_pieces_in_force(struct fc_replica *replica, struct fc_buf *hashes);

/* Appends the hashes of the manifests that the rules that count name, also those that are
 * outranked, each followed by those of its pieces if the manifest can be found. */
FC_MUST_USE enum fc_err fc_pieces_of_counting_rules(struct fc_replica *replica,
                                                    struct fc_buf *hashes);

/* These append a piece or manifest: the replica's copy; one from a feed that new nodes receive; or
 * either. FC_E_MISSING. */
FC_MUST_USE enum fc_err fc_piece_kept(struct fc_replica *replica, const struct fc_hash *hash,
                                      struct fc_buf *out);
FC_MUST_USE enum fc_err fc_piece_carried(struct fc_replica *replica, const struct fc_hash *hash,
                                         struct fc_buf *out);
FC_MUST_USE enum fc_err fc_piece_find(struct fc_replica *replica, const struct fc_hash *hash,
                                      struct fc_buf *out);
/* Stores the replica's copy; needs the write transaction. */
FC_MUST_USE enum fc_err fc_piece_keep(struct fc_replica *replica, struct fc_span piece);

#endif
