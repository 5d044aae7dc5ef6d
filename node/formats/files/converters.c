/* The list of converters, more specific ones first. */
#include "node/formats/files/converters.h"
#include "node/formats/ckan/package.h"
#include "node/formats/data_json/data_json.h"
#include "node/formats/iso/record.h"
#include "node/formats/schema_org/documents.h"
#include "node/formats/sheet/converter.h"

#include "node/formats/datacite/datacite.h"
#include "node/formats/ogc_records/record.h"

const struct fc_converter *const fc_converters[] = {
    &fc_web_page_converter,    &fc_croissant_converter, &fc_ckan_converter,
    &fc_ogc_records_converter, &fc_datacite_converter,  &fc_iso_converter,
    &fc_data_json_converter,   &fc_sheet_converter,     NULL,
};
