/* Of which statements the documents in a feed were made, kept from one import to the next in the
 * node's home, as imports/PARTICIPANT: a dataset that says what it said before is known without a
 * document. What is not remembered is compared as ever, so the file may be lost, old or another's.
 */
#ifndef FC_NODE_INGEST_IMPORT_HARVEST_MEMORY_H
#define FC_NODE_INGEST_IMPORT_HARVEST_MEMORY_H

#include "node/control/cli/client.h"
#include "node/formats/dcat_import/split.h"

struct fc_harvest_memory;
/* Of the last import into a participant's feed; empty when there is none. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_harvest_memory_open(const struct fc_home *home,
                                               const struct fc_hash *participant,
                                               struct fc_harvest_memory **memory);
void fc_harvest_memory_close(struct fc_harvest_memory *memory); /* NULL is fine */

/* What the feed has: every entry of it, and then that these were all. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_harvest_memory_see(struct fc_harvest_memory *memory,
                                              const struct fc_message_entry *entry);
void fc_harvest_memory_seen(struct fc_harvest_memory *memory);

/* Whether the feed has the very document that these statements make; its work is filled in then.
 * For any thread. */
bool fc_harvest_memory_knows(const struct fc_harvest_memory *memory, const struct fc_hash *key_hash,
                             struct fc_dcat_source *source);
/* It was compared, and the feed had it when its entries were looked at. */
void fc_harvest_memory_same(struct fc_harvest_memory *memory, const struct fc_hash *key_hash,
                            const struct fc_dcat_source *source);
/* It is on its way into the feed; and, once that is so, under which version: that may be
 * told by one other thread. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_harvest_memory_put(struct fc_harvest_memory *memory,
                                              const struct fc_hash *key_hash,
                                              const struct fc_dcat_source *source);
FC_MUST_USE enum fc_err fc_harvest_memory_signed(struct fc_harvest_memory *memory,
                                                 const struct fc_hash *key_hash,
                                                 fc_version version);
/* For the next import, if there is anything new to remember. Where it cannot be written the next
 * import takes longer. */
void fc_harvest_memory_save(struct fc_harvest_memory *memory);

#endif
