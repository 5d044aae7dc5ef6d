/* Import cache: records the statements or rows that each document in a feed was built from, in
 * imports/PARTICIPANT in the node's home. An unchanged dataset or offer is then recognised without
 * building its document. Anything not cached is compared in full, so a lost, outdated or foreign
 * file is harmless. */
#ifndef FC_NODE_INGEST_IMPORT_IMPORT_CACHE_H
#define FC_NODE_INGEST_IMPORT_IMPORT_CACHE_H

#include "node/formats/dcat_import/split.h"
#include "node/ingest/import/harvest_keys.h"
#include "node/ingest/publish/publisher.h"

/* The import cache of one feed. */
struct fc_harvest_memory;

/* Loads the cache of the last import into a participant's feed; empty if there is none. May fail
 * with FC_E_NOMEM. */
enum fc_err fc_harvest_memory_open(const struct fc_home *home, const struct fc_hash *participant,
                                   struct fc_harvest_memory **cache);
void fc_harvest_memory_close(struct fc_harvest_memory *cache); /* NULL is fine */

/* Tells the cache about an entry that the feed has now. Call this for every entry before using the
 * cache. Fails only with FC_E_NOMEM. */
enum fc_err fc_harvest_memory_see(void *cache, const struct fc_message_entry *entry);
/* The same from a key hash and a version, which is 0 if the document cannot be read. */
enum fc_err fc_harvest_memory_add(struct fc_harvest_memory *cache, const struct fc_hash *key_hash,
                                  fc_version version);
/* Ends that scan of the feed. The cache keeps what it knows only about entries that have not
 * changed since it was saved. */
void fc_harvest_memory_seen(struct fc_harvest_memory *cache);

/* Returns whether the feed's entry was built from the same RDF statements, whose hash is
 * `source->statements`. If so, sets `source->work`, the cost of building that document, from the
 * cache. Thread-safe. */
bool fc_harvest_memory_is_current(const struct fc_harvest_memory *cache,
                                  const struct fc_hash *key_hash, struct fc_dcat_source *source);

/* Records that a comparison found the document unchanged in the feed, as of the scan of its
 * entries. */
void fc_harvest_memory_note_unchanged(struct fc_harvest_memory *cache,
                                      const struct fc_hash *key_hash,
                                      const struct fc_dcat_source *source);

/* Records that a document is being published. Fails only with FC_E_NOMEM. */
enum fc_err fc_harvest_memory_note_publishing(struct fc_harvest_memory *cache,
                                              const struct fc_hash *key_hash,
                                              const struct fc_dcat_source *source);

/* Records the feed version in which a document was published. The sending thread may call this
 * while the importing thread uses the cache. Fails only with FC_E_NOMEM. */
enum fc_err fc_harvest_memory_note_version(struct fc_harvest_memory *cache,
                                           const struct fc_hash *key_hash, fc_version version);

struct fc_harvest_delta {
    const struct fc_op *ops;
    uint32_t op_count;
    const struct fc_content *contents;
    uint32_t content_count;
};

/* Publishes a delta with fc_publisher_send, and records its version unless `cache` is NULL. */
enum fc_err fc_harvest_memory_send(struct fc_harvest_memory *cache, struct fc_publisher *publisher,
                                   const struct fc_harvest_delta *delta, uint32_t *changed);

/* Saves the cache if it has changed. A failure only makes the next import slower. */
void fc_harvest_memory_save(struct fc_harvest_memory *cache);

/* Returns a digest of the statements from which the entries in `keys` were built. Returns 0 if the
 * cache does not know all of these entries, or if one is also in `others`, the keys of other
 * sources. */
uint64_t fc_harvest_memory_digest(const struct fc_publisher *publisher,
                                  const struct fc_harvest_keys *keys,
                                  const struct fc_harvest_keys *others);

#endif
