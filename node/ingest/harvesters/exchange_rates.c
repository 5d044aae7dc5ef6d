/* The harvester of a file of exchange rates, which has one page and gives no documents. */
#include "node/formats/dcat_import/catalogue.h"
#include "node/formats/lists/ecb_rates.h"
#include "node/ingest/harvesters/harvesters.h"
#include "node/os/clock.h"
#include "node/state/sources/list_settings.h"

static bool recognises(const struct fc_source_page *page)
{
    return fc_ecb_rates_detect(page->body);
}

static enum fc_err read_page(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                             struct fc_error *error)
{
    if (!recognises(page))
        return fc_error_set(error, FC_E_FORMAT, "it is no longer a file of exchange rates");
    return fc_ecb_rates_read(page->body, fc_clock_wall_ms(), catalogue->list, error);
}

const struct fc_harvester fc_rates_harvester = {.name = FC_SOURCE_KIND_RATES,
                                                .discovery_urls = (const char *const[]){nullptr},
                                                .recognises = recognises,
                                                .read = read_page,
                                                .publishes_documents = true};
