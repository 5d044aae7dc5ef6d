/* Access to the entries that a publisher already has for its audience: those of its group if it has
 * one, and otherwise the public ones. Imports compare and delete only within these. A restricted
 * offer is stored under an encrypted key, but appears here decrypted, under its real key. Errors
 * are those of fc_client_entries, fc_client_content and their equivalents for restricted offers. */
#ifndef FC_NODE_INGEST_PUBLISH_EXISTING_ENTRIES_H
#define FC_NODE_INGEST_PUBLISH_EXISTING_ENTRIES_H

#include "node/ingest/publish/publisher.h"

/* Calls `each` for every entry. */
enum fc_err fc_held_entries(const struct fc_publisher *publisher,
                            enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry),
                            void *ctx);

/* Appends one entry's document to `out`. */
enum fc_err fc_held_content(const struct fc_publisher *publisher, const struct fc_hash *key_hash,
                            struct fc_buf *out);

/* Delivers the documents of several entries to the callback in `wanted`. */
enum fc_err fc_held_contents(const struct fc_publisher *publisher,
                             const struct fc_client_wanted *wanted);

/* Calls `each` for the publisher's restricted offers that are not for its audience. A node that
 * cannot decrypt them lists none. */
enum fc_err fc_held_for_others(const struct fc_publisher *publisher,
                               enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry),
                               void *ctx);

/* Lets the publisher's filter notes read the services that sizes name. With `lists_all`, they list
 * every offer. */
void fc_held_notes_begin(struct fc_publisher *publisher, bool lists_all);

/* Whether the node can open a restricted offer of the publisher under this key. */
bool fc_held_is_restricted(const struct fc_publisher *publisher, const struct fc_hash *key_hash);
/* Appends an entry's document to `out`, whether the entry is public or in any group. */
enum fc_err fc_held_content_anywhere(const struct fc_publisher *publisher,
                                     const struct fc_hash *key_hash, struct fc_buf *out);

#endif
