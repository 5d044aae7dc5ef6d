/* Earlier releases stored a CSW GetRecords URL as a source of kind "dcat", and read only its first
 * page. Such a source becomes one of kind "csw", and keeps its entries. */
#include "node/ingest/harvest/internal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/ingest/crawl/crawl.h"
#include "node/ingest/harvest/discover.h"
#include "node/ingest/harvesters/csw_request.h"
#include "node/ingest/harvesters/harvesters.h"

static bool asks_for_records(const char *url)
{
    char request[32];
    return fc_csw_parameter(url, "request", request, sizeof request) &&
           strcasecmp(request, "GetRecords") == 0;
}

/* Saves the new kind, and clears the page cache: the cached first page has no links, so "not
 * modified" would end the harvest there. The settings are read again because they may have changed
 * while the server was asked. */
static enum fc_err store_kind(const struct fc_home *home, const struct fc_source *source)
{
    struct fc_source stored;
    char *folder = fc_source_path(home, source->name, "");
    enum fc_err err = folder ? fc_crawl_forget(&(struct fc_crawl){.folder = folder}) : FC_E_NOMEM;
    free(folder);
    if (err == FC_OK)
        err = fc_source_find(home, source->name, &stored);
    if (err != FC_OK)
        return err;
    memcpy(stored.kind, source->kind, sizeof stored.kind);
    return fc_source_write(home, &stored, false);
}

enum fc_err fc_source_upgrade_kind(const struct fc_home *home, struct fc_source *source,
                                   struct fc_crawl_credential *credential, bool dry_run)
{
    if (fc_harvester(source->kind) != &fc_dcat_harvester || !asks_for_records(source->catalogue))
        return FC_OK;
    struct fc_discovery discovery = {
        .url = source->catalogue, .any_address = source->any_address, .credential = credential};
    enum fc_err err = fc_discover_catalogue(&discovery);
    if (err != FC_OK || discovery.harvester != &fc_csw_harvester ||
        !asks_for_records(discovery.found_url))
        return err == FC_E_NOMEM ? err : FC_OK; /* the harvest reports a failing server */
    (void)snprintf(source->kind, sizeof source->kind, "%s", discovery.harvester->name);
    if (dry_run)
        return FC_OK;
    return store_kind(home, source);
}
