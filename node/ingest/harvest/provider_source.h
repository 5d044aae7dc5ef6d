/* Harvests of sources that a provider added in the browser. The provider chooses the URL, so these
 * are confined (node/os/confinement.h), and the search for the catalogue is part of the harvest. */
#ifndef FC_NODE_INGEST_HARVEST_PROVIDER_SOURCE_H
#define FC_NODE_INGEST_HARVEST_PROVIDER_SOURCE_H

#include "node/os/confinement.h"
#include "node/state/sources/source.h"

enum {
    FC_PROVIDER_HARVEST_BYTES_MAX = 256 * 1024 * 1024,
    FC_PROVIDER_HARVEST_REQUESTS_MAX = 10000,
    FC_PROVIDER_HARVEST_MS_MAX = 30 * 60 * 1000,
};

struct fc_provider_harvest {
    struct fc_config *config;
    struct fc_confinement confinement;
};
/* Confines the process until _end, if a provider added the source. */
void fc_provider_harvest_begin(struct fc_provider_harvest *harvest, const struct fc_home *home,
                               const struct fc_source *source);
void fc_provider_harvest_end(struct fc_provider_harvest *harvest);

/* Finds and stores the catalogue of such a source, unless it is known. Errors of
 * fc_discover_catalogue, with `fault`, and of fc_source_write. */
FC_MUST_USE enum fc_err fc_provider_source_discover(const struct fc_home *home,
                                                    struct fc_source *source, bool dry_run,
                                                    char *fault, size_t fault_bytes);

#endif
