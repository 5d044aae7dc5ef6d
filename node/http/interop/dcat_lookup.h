/* While it describes one entry, the DCAT export looks up "others": the participants and entries
 * that it refers to. This file answers those look-ups from the replica of an HTTP request. */
#ifndef FC_NODE_HTTP_INTEROP_DCAT_LOOKUP_H
#define FC_NODE_HTTP_INTEROP_DCAT_LOOKUP_H

#include "node/formats/dcat_ap/described.h"
#include "node/http/interop/asset_index.h"
#include "store/core/replica/replica.h"

struct fc_dcat_http_others {
    struct fc_replica *replica;     /* borrowed */
    struct fc_dcat_members members; /* the participants that are not revoked */
    bool behind; /* the search index is being rebuilt, so look-ups by subject found nothing */
};

/* Returns FC_E_NOMEM or the store's errors. Call fc_dcat_http_others_finish even after an error. */
enum fc_err fc_dcat_http_others_init(struct fc_dcat_http_others *others,
                                     struct fc_replica *replica);
void fc_dcat_http_others_finish(struct fc_dcat_http_others *others);

/* Returns the callbacks for node/formats/dcat_export/export.h. They borrow `others`. */
struct fc_dcat_others fc_dcat_http_others(struct fc_dcat_http_others *others);

/* A callback for struct fc_contexts: reads the JSON-LD context that `publisher` has published under
 * `key`. `ctx` is the replica. */
enum fc_err fc_dcat_http_context(void *ctx, const struct fc_hash *publisher, struct fc_span key,
                                 struct fc_buf *content);

/* Whether an export includes the entry: it must be active or deprecated, public, not hidden, and
 * have its content at this node. */
bool fc_dcat_http_shows(const struct fc_replica *replica, const struct fc_hash *participant,
                        const struct fc_entry *entry);

#endif
