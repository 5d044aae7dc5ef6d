#include <stdlib.h>

#include "node/formats/convert/iso/record.h"
#include "node/formats/convert/oai_dc.h"
#include "node/ingest/harvesters/csw_response.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* Reads any bytes as a file of ISO or Dublin Core records, and as a CSW response. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct fc_catalogue_file file = {"fuzz", "https://geo.example/", fc_span(data, size)};
    struct fc_catalogue catalogue = {};
    struct fc_csw_response response = {};
    struct fc_error fault = {};
    if (fc_rdf_create(&catalogue.rdf) != FC_OK)
        abort();
    (void)fc_iso_is_file(file.bytes);
    enum fc_err err = fc_iso_add_file(&catalogue, &file, &fault);
    if (err == FC_E_FORMAT && !fault.text[0])
        abort();
    (void)fc_oai_dc_converter.is(file.bytes);
    if (fc_oai_dc_converter.convert(&catalogue, &file, &fault) == FC_E_FORMAT && !fault.text[0])
        abort();
    (void)!fc_csw_response_read(file.bytes, &response, nullptr);
    fc_catalogue_finish(&catalogue);
    return 0;
}
