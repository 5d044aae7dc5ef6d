#include "node/ingest/protocols/kinds.h"

#include <string.h>

#include "node/ingest/protocols/ldes_source.h"

/* What is more special comes first: pages of every kind may speak of DCAT. */
const struct fc_source_kind *const fc_source_kinds[] = {
    &fc_dataspace_kind, &fc_events_kind, &fc_oai_kind, &fc_ldes_kind, &fc_dcat_kind, NULL};

const struct fc_source_kind *fc_source_kind(const char *name)
{
    for (const struct fc_source_kind *const *kind = fc_source_kinds; *kind; kind++)
        if (strcmp((*kind)->name, name) == 0)
            return *kind;
    return name[0] ? NULL : &fc_dcat_kind;
}

const struct fc_source_kind *fc_source_kind_of(const struct fc_source_page *page)
{
    for (const struct fc_source_kind *const *kind = fc_source_kinds; *kind; kind++)
        if ((*kind)->is(page))
            return *kind;
    return NULL;
}
