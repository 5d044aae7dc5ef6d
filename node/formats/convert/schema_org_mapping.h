/* The DCAT property for each meaning (store/model/vocabulary/terms.h) of a schema.org property. */
#ifndef FC_NODE_FORMATS_CONVERT_SCHEMA_ORG_MAPPING_H
#define FC_NODE_FORMATS_CONVERT_SCHEMA_ORG_MAPPING_H

#include "node/formats/convert/json_map/json_map.h"
#include "store/model/vocabulary/terms.h"

struct fc_schema_shape;
struct fc_schema_row {
    enum fc_property meaning;
    const char *property;   /* NULL ends a table */
    enum fc_json_form form; /* CUSTOM: a period, a geometry or a size, by its meaning */
    /* Only the best value, and none if the previous row gave this property one. */
    bool one;
    const struct fc_schema_shape *shape; /* of a NODE */
};
struct fc_schema_shape {
    uint8_t bit; /* distinct for each shape */
    const char *type;
    const struct fc_schema_row *rows; /* the first is for a value that is only text */
};

extern const struct fc_schema_shape fc_schema_dataset, fc_schema_distribution, fc_schema_location;

#endif
