/* Records of OGC API - Records, Part 1 (GeoJSON features), as GeoDCAT-AP. */
#ifndef FC_NODE_FORMATS_CONVERT_OGC_RECORD_H
#define FC_NODE_FORMATS_CONVERT_OGC_RECORD_H

#include "node/formats/convert/converter.h"
#include "node/formats/convert/json_map/json_map.h"

/* Adds a record to the graph of `map->catalogue`, and lists it in that catalogue's inventory of
 * records.
 *
 * `items` is the URL of the collection's items, without a query. The entry's key is ITEMS/ID, and a
 * record that was added before is skipped. If `items` is empty, the key is derived from the
 * record's "self" link, or else from its id. */
void fc_ogc_record_add(struct fc_json_map *map, struct fc_span items,
                       const struct fc_json_view *record);

/* One record, a FeatureCollection of records, or one record on each line. */
extern const struct fc_converter fc_ogc_records_converter;

#endif
