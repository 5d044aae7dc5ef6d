/* Reads the data of a section, which is a named part of the federation's rules, from a replica. The
 * data is cut into pieces, and a manifest lists their hashes (section.h). The governors sign a rule
 * that gives the manifest's hash.
 *
 * The manifest and the pieces arrive as entries, which any participant may publish. The replica
 * keeps its own copy of each, so that deleting such an entry does not withdraw the rules. These
 * functions also work for sections whose names this release does not know. */
#ifndef FC_STORE_CORE_RULES_PIECES_H
#define FC_STORE_CORE_RULES_PIECES_H

#include "store/core/replica/replica.h"
#include "store/core/rules/section.h"

/* Appends the data of the section in force. Returns FC_E_MISSING if there is no such section,
 * FC_E_AGAIN if some of it has not arrived, or an error of fc_section_join or the store. */
enum fc_err fc_rules_section(struct fc_replica *replica, struct fc_span name, struct fc_buf *out);

/* The same for the section whose manifest has this hash, in force or not. */
enum fc_err fc_rules_section_data(struct fc_replica *replica, const struct fc_hash *manifest,
                                  struct fc_buf *out);

/* Appends the hashes of the manifests in force, each followed by those of its pieces if the replica
 * has a copy of the manifest. */
enum fc_err fc_pieces_in_force(struct fc_replica *replica, struct fc_buf *hashes);

/* Like fc_pieces_in_force, but for every section rule that is still valid under the current charter
 * ("carried over"). That includes a rule that a newer one, with a higher serial number, has
 * superseded. If the replica has no copy of a manifest, this function also looks for it in the
 * feeds. */
enum fc_err fc_pieces_of_carried_rules(struct fc_replica *replica, struct fc_buf *hashes);

/* Appends the replica's own copy of a piece or manifest, or returns FC_E_MISSING. */
enum fc_err fc_piece_read_copy(struct fc_replica *replica, const struct fc_hash *hash,
                               struct fc_buf *out);

/* Appends a piece or manifest from the entry that carries it in any feed, or returns FC_E_MISSING.
 * This is how a new node obtains it. */
enum fc_err fc_piece_read_from_feeds(struct fc_replica *replica, const struct fc_hash *hash,
                                     struct fc_buf *out);

/* Tries the replica's copy, and then the feeds. */
enum fc_err fc_piece_find(struct fc_replica *replica, const struct fc_hash *hash,
                          struct fc_buf *out);

/* Stores the replica's copy; needs the write transaction. */
enum fc_err fc_piece_store_copy(struct fc_replica *replica, struct fc_span piece);

#endif
