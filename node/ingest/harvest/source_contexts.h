/* JSON-LD contexts that a source needs and the node lacks. They are downloaded under the source's
 * address rules, without its credential, and kept in its folder as context-HASH. Only the term
 * definitions are stored. Entries are written without these contexts, so nothing else needs them.
 */
#ifndef FC_NODE_INGEST_HARVEST_SOURCE_CONTEXTS_H
#define FC_NODE_INGEST_HARVEST_SOURCE_CONTEXTS_H

#include "store/rdf/graph/diagnostics.h"
#include "store/util/crypto.h"

enum { FC_SOURCE_CONTEXTS_MAX = 32 }; /* downloads in one harvest */

struct fc_source_contexts { /* set the first two; the rest starts as zero */
    const char *folder;
    bool any_address;
    struct {
        char *url;
        char problem[160]; /* why it is unavailable; "": it is available */
    } tried[FC_SOURCE_CONTEXTS_MAX];
    size_t count;
    bool was_used; /* some context was needed, even if its copy was fresh */
};

/* Callback for store/rdf/contexts/contexts.h, with a struct fc_source_contexts. A copy is used for
 * a day without asking again, and after that whenever the download fails. */
FC_MUST_USE enum fc_err fc_source_contexts_get(void *ctx, const struct fc_hash *publisher,
                                               struct fc_span url, struct fc_buf *content);
bool fc_source_contexts_failed(const struct fc_source_contexts *contexts);

/* Reports why contexts were unavailable. */
void fc_source_contexts_report(const struct fc_source_contexts *contexts,
                               struct fc_rdf_diagnostics *diagnostics);
void fc_source_contexts_finish(struct fc_source_contexts *contexts);

#endif
