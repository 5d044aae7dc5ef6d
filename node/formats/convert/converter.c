#include "node/formats/convert/converter.h"

#include "node/formats/convert/ckan_package.h"
#include "node/formats/convert/data_json.h"
#include "node/formats/convert/datacite.h"
#include "node/formats/convert/iso/record.h"
#include "node/formats/convert/oai_dc.h"
#include "node/formats/convert/ogc_record.h"
#include "node/formats/convert/schema_org_documents.h"
#include "node/formats/convert/sheet.h"

static const struct fc_converter iso_converter = {"iso19139", fc_iso_is_file, fc_iso_add_file};

/* More specific formats come first. */
const struct fc_converter *const fc_converters[] = {
    &fc_web_page_converter, &fc_croissant_converter,
    &fc_ckan_converter,     &fc_ogc_records_converter,
    &fc_datacite_converter, &iso_converter,
    &fc_oai_dc_converter,   &fc_data_json_converter,
    &fc_sheet_converter,    nullptr,
};
