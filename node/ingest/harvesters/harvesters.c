#include "node/ingest/harvesters/harvesters.h"

#include <string.h>

/* More specific harvesters come first, since pages of every kind may mention DCAT. */
const struct fc_harvester *const fc_harvesters[] = {
    &fc_rates_harvester,  &fc_ckan_harvester,   &fc_ogc_records_harvester, &fc_dataspace_harvester,
    &fc_events_harvester, &fc_oai_harvester,    &fc_csw_harvester,         &fc_ldes_harvester,
    &fc_dcat_harvester,   &fc_offers_harvester, &fc_mapped_harvester,      nullptr};

const struct fc_harvester *fc_harvester(const char *name)
{
    for (const struct fc_harvester *const *harvester = fc_harvesters; *harvester; harvester++)
        if (strcmp((*harvester)->name, name) == 0)
            return *harvester;
    return name[0] ? nullptr : &fc_dcat_harvester;
}

const struct fc_harvester *fc_harvester_of(const struct fc_source_page *page)
{
    for (const struct fc_harvester *const *harvester = fc_harvesters; *harvester; harvester++)
        if ((*harvester)->recognises(page))
            return *harvester;
    return nullptr;
}
