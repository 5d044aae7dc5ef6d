/* Documents on their way into a feed, beside what it holds under their keys. The node is asked for
 * many at once, and they go on in the order in which they came. */
#ifndef FC_NODE_INGEST_IMPORT_COMPARE_H
#define FC_NODE_INGEST_IMPORT_COMPARE_H

#include "node/ingest/import/harvest_keys.h"
#include "node/ingest/publish/publisher.h"

struct fc_compared { /* texts are borrowed for the call */
    const char *key;
    struct fc_span document;
    void *made;       /* as it was given; now the callback's to free */
    enum fc_err held; /* FC_OK; FC_E_MISSING, FC_E_WITHHELD: it holds no bytes under the key */
    bool same;        /* these very ones */
};
struct fc_compare_plan {
    struct fc_publisher *publisher;
    const struct fc_harvest_keys *known; /* sorted: it has no others; NULL: that is not known */
    void *ctx;
    enum fc_err (*before_asking)(void *ctx); /* the way to the node is to be free; or NULL */
    enum fc_err (*each)(void *ctx, const struct fc_compared *compared);
    void (*forget)(void *made); /* of those that came to nothing; NULL: there are none */
};
struct fc_compare;
FC_MUST_USE enum fc_err fc_compare_create(const struct fc_compare_plan *plan,
                                          struct fc_compare **compare);
void fc_compare_destroy(struct fc_compare *compare); /* NULL is fine */
/* Copies the texts and takes over `made`, whatever it returns: FC_E_NOMEM, errors of the node and
 * of `each`, perhaps for one that was added before. */
FC_MUST_USE enum fc_err fc_compare_add(struct fc_compare *compare, const char *key,
                                       struct fc_span document, void *made);
/* All that were added have gone on. */
FC_MUST_USE enum fc_err fc_compare_flush(struct fc_compare *compare);

#endif
