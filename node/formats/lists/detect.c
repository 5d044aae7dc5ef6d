#include "node/formats/lists/detect.h"

#include "node/formats/input/archive.h"
#include "node/formats/input/catalogue_file.h"
#include "node/formats/lists/listed_offers.h"
#include "node/formats/lists/mappings.h"
#include "node/formats/lists/response.h"

enum { PACKED_BYTES_MAX = 16 * 1024 * 1024, TEXT_BYTES_MAX = 4 * FC_LIST_INPUT_BYTES_MAX };

/* Catalogues may be large, so they are ruled out before anything is parsed. */
static bool may_be_list(struct fc_span text)
{
    const bool is_json_ld = fc_span_contains(text, "\"@context\"");
    return text.len <= TEXT_BYTES_MAX &&
           (!is_json_ld || fc_span_contains(text, "OfferCatalog") ||
            fc_span_contains(text, "roductOffering")) &&
           !fc_catalogue_file_is_converted(text);
}

enum fc_err fc_list_detect(struct fc_span bytes, struct fc_list_format *out, struct fc_error *error)
{
    struct fc_buf json = {};
    const struct fc_mapping *mapping = nullptr;
    enum fc_err err = FC_OK;
    *out = (struct fc_list_format){};
    if ((fc_archive_detect(bytes) ? bytes.len <= PACKED_BYTES_MAX : may_be_list(bytes)) &&
        fc_response_normalise(bytes, false, &json, &(struct fc_error){}) == FC_OK &&
        may_be_list(fc_buf_span(&json))) {
        out->is_list = fc_listed_offers_detect(fc_buf_span(&json));
        if (!out->is_list && !fc_span_contains(fc_buf_span(&json), "\"@id\""))
            err = fc_mapping_recognise(fc_buf_span(&json), &mapping, error);
    }
    if (mapping)
        *out = (struct fc_list_format){true, mapping->name};
    fc_buf_finish(&json);
    return err;
}
