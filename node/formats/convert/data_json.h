/* Converter for data.json, the catalogue format of DCAT-US 1.1 (Project Open Data) that ArcGIS Hub,
 * Socrata and DKAN serve, for the bare arrays of version 1.0, and for the JSON of DCAT-US 3. One
 * record is parsed at a time. */
#ifndef FC_NODE_FORMATS_CONVERT_DATA_JSON_H
#define FC_NODE_FORMATS_CONVERT_DATA_JSON_H

#include "node/formats/convert/converter.h"

/* Every DKAN 2 portal calls itself "http://dkan/data.json". Its records' keys start like this if
 * its real address is unknown. */
#define FC_DKAN_DEFAULT_PREFIX "urn:fedcat:data-json:dkan:"

extern const struct fc_converter fc_data_json_converter;

#endif
