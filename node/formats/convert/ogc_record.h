/* Records of OGC API - Records, Part 1 (GeoJSON features), as GeoDCAT-AP. */
#ifndef FC_NODE_FORMATS_CONVERT_OGC_RECORD_H
#define FC_NODE_FORMATS_CONVERT_OGC_RECORD_H

#include "node/formats/convert/converter.h"
#include "node/formats/convert/json_map/json_map.h"

/* Adds a record, unless it was added before, and reports it in the inventory. Its key is its URL
 * below `items`, which has no query; if that is empty, its "self" link or else its identifier. */
void fc_ogc_record_add(struct fc_json_map *map, struct fc_span items,
                       const struct fc_json_view *record);

/* One record, a FeatureCollection of records, or one record on each line. */
extern const struct fc_converter fc_ogc_records_converter;

#endif
