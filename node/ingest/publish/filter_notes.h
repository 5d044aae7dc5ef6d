/* Tells the provider which of the buyers' filters each offer passes, and what was not understood.
 */
#ifndef FC_NODE_INGEST_PUBLISH_FILTER_NOTES_H
#define FC_NODE_INGEST_PUBLISH_FILTER_NOTES_H

#include "node/ingest/publish/reporter.h"
#include "store/model/description/cache.h"
#include "store/model/description/description.h"
#include "store/util/arena.h"
#include "store/util/hash_map.h"

/* Unless it is a dry run, only so many offers are listed, and as many that have unclear parts. */
enum { FC_FILTER_NOTES_MAX = 20 };

struct fc_filter_notes { /* start with a zeroed struct */
    bool lists_all;
    uint64_t offers, unclear_offers, unlisted_offers, straying_sizes;
    /* Appends the document of a published entry, which a size names as its service; may be NULL. */
    enum fc_err (*read_entry)(void *ctx, const struct fc_hash *key_hash, struct fc_buf *out);
    void *ctx;
    struct fc_hash_map services; /* by the hashes of their keys */
    struct fc_arena arena;
    struct fc_desc_cache *description_cache; /* may be NULL */
};

void fc_filter_notes_add(struct fc_filter_notes *notes, const struct fc_reporter *reporter,
                         const char *key, const struct fc_description *about);

/* The same for a document that has not been parsed. A size is judged together with its service, if
 * that is published or came earlier. */
void fc_filter_notes_add_document(struct fc_filter_notes *notes, const struct fc_reporter *reporter,
                                  struct fc_span bytes);

/* Says how many offers were left out, and frees the notes. */
void fc_filter_notes_close(struct fc_filter_notes *notes, const struct fc_reporter *reporter);

#endif
