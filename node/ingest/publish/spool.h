/* Documents that wait to be published, as many as a window has room for, given back in the order of
 * their entries: a store that takes them so writes each of its pages once and not for every delta.
 */
#ifndef FC_NODE_INGEST_PUBLISH_SPOOL_H
#define FC_NODE_INGEST_PUBLISH_SPOOL_H

#include "store/record/delta.h"

struct fc_spool;

struct fc_spooled {
    uint64_t number; /* the how-manieth it was */
    struct fc_hash key_hash;
    const char *place, *key, *media_type;
    struct fc_span bytes;
};

FC_MUST_USE enum fc_err fc_spool_create(struct fc_spool **spool);
void fc_spool_destroy(struct fc_spool *spool); /* NULL is fine */
/* Copies all of it. The number is the caller's. */
FC_MUST_USE enum fc_err fc_spool_add(struct fc_spool *spool, const struct fc_spooled *document);
size_t fc_spool_bytes(const struct fc_spool *spool); /* of all that was added since it was empty */
/* From here on the documents are read; none is added until it is cleared. */
void fc_spool_sort(struct fc_spool *spool);
/* The next one, without taking it. False: there is none. Valid until it is cleared. */
bool fc_spool_front(const struct fc_spool *spool, struct fc_spooled *out);
void fc_spool_take(struct fc_spool *spool);
void fc_spool_clear(struct fc_spool *spool);

#endif
