/* The list of converters, more specific ones first. */
#include "node/formats/input/converters.h"
#include "node/formats/convert/ckan_package.h"
#include "node/formats/convert/data_json.h"
#include "node/formats/convert/iso/record.h"
#include "node/formats/convert/schema_org_documents.h"
#include "node/formats/sheet/converter.h"

#include "node/formats/convert/datacite.h"
#include "node/formats/convert/ogc_record.h"

const struct fc_converter *const fc_converters[] = {
    &fc_web_page_converter,    &fc_croissant_converter, &fc_ckan_converter,
    &fc_ogc_records_converter, &fc_datacite_converter,  &fc_iso_converter,
    &fc_data_json_converter,   &fc_sheet_converter,     NULL,
};
