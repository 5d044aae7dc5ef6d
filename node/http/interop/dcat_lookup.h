/* Look-up of other entries and participants for an HTTP export, as of the commit being read. */
#ifndef FC_NODE_HTTP_INTEROP_DCAT_LOOKUP_H
#define FC_NODE_HTTP_INTEROP_DCAT_LOOKUP_H

#include "node/formats/dcat_ap/described.h"
#include "node/http/interop/asset_index.h"
#include "store/core/replica/replica.h"

struct fc_dcat_http_others {
    struct fc_replica *replica;
    struct fc_dcat_members members;
    bool behind; /* the search index is being rebuilt, so look-ups by subject found nothing */
};
/* Store errors; FC_E_NOMEM. Finish it even on error. */
FC_MUST_USE enum fc_err fc_dcat_http_others_init(struct fc_dcat_http_others *others,
                                                 struct fc_replica *replica);
void fc_dcat_http_others_finish(struct fc_dcat_http_others *others);
/* For node/formats/dcat_export/export.h; `others` is borrowed. */
struct fc_dcat_others fc_dcat_http_others(struct fc_dcat_http_others *others);

/* Finds a published JSON-LD context. `ctx` is the replica. */
FC_MUST_USE enum fc_err fc_dcat_http_context(void *ctx, const struct fc_hash *publisher,
                                             struct fc_span key, struct fc_buf *content);

/* Whether an export includes the entry. */
bool fc_dcat_http_shows(const struct fc_replica *replica, const struct fc_hash *participant,
                        const struct fc_entry *entry);

#endif
