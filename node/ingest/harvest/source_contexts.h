/* Downloads the JSON-LD contexts that a source's pages refer to and the node lacks. The requests
 * may reach the same networks as the source's own, but never carry its token or password. Each
 * context is cached in the source's folder as context-HASH, with only its term definitions.
 * Published entries do not refer to these contexts, so nothing else needs them. */
#ifndef FC_NODE_INGEST_HARVEST_SOURCE_CONTEXTS_H
#define FC_NODE_INGEST_HARVEST_SOURCE_CONTEXTS_H

#include "store/rdf/graph/diagnostics.h"
#include "store/util/crypto.h"

enum { FC_SOURCE_CONTEXTS_MAX = 32 }; /* downloads in one harvest */

struct fc_source_contexts { /* set the first two; the rest starts as zero */
    const char *folder;     /* the source's folder; borrowed */
    bool any_address;       /* allow this machine and private networks */
    /* The downloads that this harvest has attempted. */
    struct {
        char *url;
        char problem[160]; /* why it is unavailable; "": it is available */
    } tried[FC_SOURCE_CONTEXTS_MAX];
    size_t count;
    bool was_used; /* some context was needed, even if its copy was fresh */
};

/* Reads the context at `url` into `content`. This is a callback for store/rdf/contexts/contexts.h:
 * `ctx` is a struct fc_source_contexts, and `publisher` is unused. A cached copy is used for a day
 * without asking the server, and after that whenever the download fails. */
enum fc_err fc_source_contexts_get(void *ctx, const struct fc_hash *publisher, struct fc_span url,
                                   struct fc_buf *content);
/* Whether a context could not be downloaded and had no cached copy. */
bool fc_source_contexts_failed(const struct fc_source_contexts *contexts);

/* Reports why contexts were unavailable. */
void fc_source_contexts_report(const struct fc_source_contexts *contexts,
                               struct fc_rdf_diagnostics *diagnostics);
void fc_source_contexts_finish(struct fc_source_contexts *contexts);

#endif
