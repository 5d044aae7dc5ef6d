/* Spool: buffers a window of documents for publication and returns them in the store's key order,
 * so that the store writes each page once instead of once per delta.
 *
 * A large dataset is published as a main entry and several parts. Such datasets come last, each
 * directly after its parts. The parts go first because, when a main entry changes its audience, the
 * node itself moves any part that is not there yet. The main entry follows at once because a part
 * is a stray entry until then. */
#ifndef FC_NODE_INGEST_PUBLISH_SPOOL_H
#define FC_NODE_INGEST_PUBLISH_SPOOL_H

#include "store/core/record/delta.h"

struct fc_spool;

struct fc_spooled {
    uint64_t number; /* its position in the input */
    struct fc_hash key_hash;
    /* `place` says where the document was read, for error messages. */
    const char *place, *key, *media_type;
    struct fc_span bytes;
    enum fc_status status; /* for a new entry */
    unsigned effects;      /* a set of enum fc_change_effect */
    uint8_t stage;         /* as in struct fc_change; it decides the order before all else */
};

enum fc_err fc_spool_create(struct fc_spool **spool);
void fc_spool_destroy(struct fc_spool *spool); /* NULL is fine */

/* Copies the document. The caller assigns its number. */
enum fc_err fc_spool_add(struct fc_spool *spool, const struct fc_spooled *document);
size_t fc_spool_bytes(const struct fc_spool *spool); /* total added since it was cleared */

/* Switches to reading; nothing may be added until the spool is cleared. */
void fc_spool_sort(struct fc_spool *spool);

/* Peeks at the next document, which is valid until the spool is cleared. Returns false if there is
 * none. */
bool fc_spool_front(const struct fc_spool *spool, struct fc_spooled *out);

/* Moves past the document that fc_spool_front shows. */
void fc_spool_take(struct fc_spool *spool);

/* Undoes the last `count` calls of fc_spool_take. */
void fc_spool_put_back(struct fc_spool *spool, size_t count);
void fc_spool_clear(struct fc_spool *spool);

#endif
