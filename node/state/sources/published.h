/* What a source has published: the feed, and the keys of its entries. */
#ifndef FC_NODE_STATE_SOURCES_PUBLISHED_H
#define FC_NODE_STATE_SOURCES_PUBLISHED_H

#include "node/state/sources/source.h"
#include "store/core/ledger/ledger.h"

/* Files in a source's folder. Each lists the key hashes of some entries, 32 bytes each. */
#define FC_SOURCE_KEYS            "keys"            /* published to everyone */
#define FC_SOURCE_RESTRICTED_KEYS "restricted_keys" /* published to the source's group */
#define FC_SOURCE_BACKUP_KEYS     "backup_keys" /* possibly the source's at the time of a backup */

/* Claimed keys are those that the source has reserved before publishing, so that they are still its
 * own after an interruption. Foreign keys are those that it lists but must not overwrite, because
 * they were published in another way. See node/ingest/harvest/ownership.h. */
#define FC_SOURCE_CLAIMED_KEYS "claimed_keys"
#define FC_SOURCE_FOREIGN_KEYS "foreign_keys"

/* Deleted keys are those of its entries that someone has deleted by hand. Unpublished keys are
 * those that it has tried to publish, without success so far. See
 * node/ingest/harvest/manual_deletions.h.
 */
#define FC_SOURCE_DELETED_KEYS     "deleted_keys"
#define FC_SOURCE_UNPUBLISHED_KEYS "unpublished_keys"

/* Appends the hashes in one of the files above, for the source called `name`. A missing file is
 * empty. Returns FC_E_FORMAT if the file is damaged; also fails with FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_source_keys_read(const struct fc_home *home, const char *name, const char *file,
                                struct fc_buf *hashes);

/* Replaces one of those files. Returns the errors of fc_file_write. */
enum fc_err fc_source_keys_write(const struct fc_home *home, const char *name, const char *file,
                                 struct fc_span hashes);

/* Deletes one of those files, if it exists. Returns the errors of fc_file_remove. */
enum fc_err fc_source_keys_remove(const struct fc_home *home, const char *name, const char *file);

/* Copies one of those files to the source of the same name in another home, unless it is empty.
 * Returns the errors of reading and writing it. */
enum fc_err fc_source_keys_copy(const struct fc_home *from, const struct fc_home *to,
                                const char *name, const char *file);

/* Finds the participant that the source publishes as. Returns FC_E_MISSING if none has the key, id
 * or name in `source->as`, or an error of fc_config_load. */
enum fc_err fc_source_participant(const struct fc_home *home, const struct fc_source *source,
                                  const struct fc_ledger *ledger, struct fc_hash *id);

#endif
