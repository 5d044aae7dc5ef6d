/* Any bytes, through the JSON mapper's tables and the harvesters that use them: the result is a
 * graph or an error with a message. */
#include <assert.h>

#include "node/formats/convert/ckan_package.h"
#include "node/formats/convert/data_json.h"
#include "node/formats/convert/ogc_record.h"
#include "node/ingest/harvesters/harvesters.h"

static void convert(const struct fc_converter *converter, struct fc_span bytes)
{
    struct fc_catalogue catalogue = {};
    struct fc_error fault = {};
    const struct fc_catalogue_file file = {"fuzz.json", nullptr, bytes};
    (void)converter->is(bytes);
    enum fc_err err = converter->convert(&catalogue, &file, &fault);
    assert(err == FC_OK || err == FC_E_NOMEM || (err == FC_E_FORMAT && fault.text[0]));
    fc_catalogue_finish(&catalogue);
}

static void check_link(void *ctx, const char *address)
{
    (void)ctx;
    assert(address[0] && strlen(address) < FC_FETCH_URL_BYTES);
}

static void harvest(const struct fc_harvester *kind, const char *url, struct fc_span bytes)
{
    struct fc_error fault = {};
    struct fc_catalogue catalogue = {};
    const struct fc_source_link_sink leads = {.add = check_link};
    struct fc_source_page page = {
        .url = url, .final_url = url, .media_type = "", .next_link = "", .body = bytes};
    (void)kind->recognises(&page);
    enum fc_err err = kind->read(&catalogue, &page, &fault);
    assert(err == FC_OK || err == FC_E_NOMEM || (err == FC_E_FORMAT && fault.text[0]));
    page.link_sink = &leads;
    if (err == FC_OK && kind->find_next_pages)
        kind->find_next_pages(&catalogue, &page, &leads);
    else if (err == FC_OK)
        (void)kind->read(&catalogue, &page, &fault);
    fc_catalogue_finish(&catalogue);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char url[FC_FETCH_URL_BYTES];
    const struct fc_span bytes = fc_span(data, size);
    convert(&fc_ckan_converter, bytes);
    convert(&fc_data_json_converter, bytes);
    convert(&fc_ogc_records_converter, bytes);
    if (fc_ckan_harvester.changes_url("https://p.example/api/3/action/package_search", 0, url))
        harvest(&fc_ckan_harvester, url, bytes);
    harvest(&fc_ogc_records_harvester, "https://p.example/collections/c/items", bytes);
    return 0;
}
