/* Spatial and temporal coverage that is written as one string. */
#ifndef FC_NODE_FORMATS_CONVERT_JSON_MAP_COVERAGE_H
#define FC_NODE_FORMATS_CONVERT_JSON_MAP_COVERAGE_H

#include "node/formats/convert/json_map/json_map.h"
#include "store/model/codes/bbox.h"
#include "store/model/codes/codes.h"

/* Adds dct:temporal for a date or an ISO 8601 interval: "2020/2022", "2020-01-01/..",
 * "R/2020-01-01/P1M". Text that is not made of dates becomes the period's label. */
void fc_coverage_add_period(struct fc_json_map *map, fc_rdf_id dataset, const char *text);

/* Adds dcat:bbox to a location, or dcat:centroid if the box is a point. */
void fc_coverage_add_box(struct fc_json_map *map, fc_rdf_id location, const struct fc_bbox *box);

/* Adds a location for "west,south,east,north" or "longitude,latitude", with or without brackets.
 * Returns false if the text is neither, or not in degrees. */
bool fc_coverage_add_coordinates(struct fc_json_map *map, fc_rdf_id dataset, const char *property,
                                 const char *text);

#endif
