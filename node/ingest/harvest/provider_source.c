/* Harvests of sources that a provider added in the browser. The URL of such a source was not chosen
 * by the node's operator, so the harvest's HTTP requests are limited (node/os/outbound_limits.h).
 * The search for the catalogue behind that URL is part of the harvest, and runs under the same
 * limits. */
#include "node/ingest/harvest/internal.h"

#include <stdio.h>

#include "node/ingest/harvest/discover.h"
#include "node/state/config/config.h"
#include "node/state/sources/list_settings.h"

void fc_provider_harvest_begin(struct fc_provider_harvest *harvest, const struct fc_home *home,
                               const struct fc_source *source)
{
    *harvest = (struct fc_provider_harvest){
        .confinement = {.bytes_max = FC_PROVIDER_HARVEST_BYTES_MAX,
                        .requests_max = FC_PROVIDER_HARVEST_REQUESTS_MAX,
                        .duration_ms = FC_PROVIDER_HARVEST_MS_MAX}};
    if (!source->provider_added)
        return;
    if (fc_config_load(home, &harvest->config, nullptr) == FC_OK) {
        harvest->confinement.networks = harvest->config->http.sign_in.source_networks;
        harvest->confinement.network_count = harvest->config->http.sign_in.source_networks_count;
    }
    fc_confinement_set(&harvest->confinement);
}

void fc_provider_harvest_end(struct fc_provider_harvest *harvest)
{
    fc_confinement_set(nullptr);
    fc_config_free(harvest->config);
}

enum fc_err fc_provider_source_discover(const struct fc_home *home, struct fc_source *source,
                                        struct fc_crawl_credential *credential, bool dry_run,
                                        struct fc_error *error)
{
    struct fc_discovery discovery = {.url = source->url, .credential = credential};
    struct fc_source stored;
    /* `kind` names the source's harvester, and is empty until its catalogue has been found. */
    if (!source->provider_added || source->kind[0])
        return FC_OK;
    enum fc_err err = fc_discover_catalogue(&discovery);
    if (err != FC_OK)
        return fc_error_set(error, err, "%s", discovery.error.text);
    if (strlen(discovery.found_url) >= sizeof source->catalogue) {
        return fc_error_set(error, FC_E_BOUND, "the catalogue's URL is longer than %d bytes",
                            FC_SOURCE_URL_BYTES_MAX);
    }
    (void)snprintf(source->catalogue, sizeof source->catalogue, "%.*s", FC_SOURCE_URL_BYTES_MAX,
                   discovery.found_url);
    fc_url_credentials_remove(source->catalogue);
    (void)snprintf(source->kind, sizeof source->kind, "%s", discovery.harvester->name);
    if (fc_source_is_list(source))
        err = fc_list_settings_write(home, source->name,
                                     &(struct fc_list_settings){.mapping = discovery.mapping});
    if (err != FC_OK || dry_run)
        return err;
    /* Read the settings again before saving, because the operator may have paused the source during
     * the search. */
    err = fc_source_find(home, source->name, &stored);
    if (err != FC_OK)
        return err;
    memcpy(stored.catalogue, source->catalogue, sizeof stored.catalogue);
    memcpy(stored.kind, source->kind, sizeof stored.kind);
    return fc_source_write(home, &stored, false);
}
