/* Lists a repository's sets for fedcat source check. */
#ifndef FC_NODE_INGEST_HARVESTERS_OAI_SETS_H
#define FC_NODE_INGEST_HARVESTERS_OAI_SETS_H

#include "node/ingest/crawl/crawl.h"

struct fc_oai_set {
    char *spec, *name;
};

struct fc_oai_sets { /* all zero is empty */
    struct fc_oai_set *list;
    size_t count, cap;
    bool more; /* the list is cut short */
};

/* Downloads the repository's list of sets, with the URL, credential and address restriction of
 * `source`. The list stays empty if the source is not an OAI-PMH repository, or does not answer. */
void fc_oai_sets_fetch(const struct fc_crawl_setup *source, struct fc_oai_sets *sets);
void fc_oai_sets_finish(struct fc_oai_sets *sets);

#endif
