/* Geographic bounding boxes: read from geometries, merged, and written as WKT. */
#ifndef FC_STORE_MODEL_CODES_BBOX_H
#define FC_STORE_MODEL_CODES_BBOX_H

#include "store/util/bytes.h"

/* In WGS 84 degrees. If west > east, the box crosses the antimeridian. */
struct fc_bbox {
    double west, south, east, north;
};

/* The bounding box of a geometry in WKT, GeoJSON or GML, or of a schema.org box. False if the text
 * is none of these, or if its coordinates are not degrees. */
bool fc_bbox_parse(struct fc_span text, struct fc_bbox *out);

/* Writes a box for each polygon, line and point of a geometry. Returns their number, which may
 * exceed the capacity, or 0 if fc_bbox_parse would fail. */
size_t fc_bbox_parts(struct fc_span text, struct fc_bbox *out, size_t capacity);

/* The box around one or more boxes. */
struct fc_bbox fc_bbox_around(const struct fc_bbox *boxes, size_t count);

/* A WKT polygon, or one on each side of the antimeridian. */
struct fc_bbox_wkt {
    char text[400];
};

struct fc_bbox_wkt fc_bbox_wkt(const struct fc_bbox *box);

#endif
