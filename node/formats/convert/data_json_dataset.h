/* The mapping of one data.json record to DCAT. */
#ifndef FC_NODE_FORMATS_CONVERT_DATA_JSON_DATASET_H
#define FC_NODE_FORMATS_CONVERT_DATA_JSON_DATASET_H

#include "node/formats/convert/json_map/json_map.h"

/* Turns strings that stand for a missing value into null, and replaces the references of DKAN 2,
 * {"identifier": ..., "data": ...}, with their data, at any depth. */
void fc_data_json_clean(const struct fc_json_view *record);

struct fc_data_json_record {
    const struct fc_json_view *fields;
    const char *type; /* its class, a full IRI */
    /* Adds a statement whose value is another record, or the identifier of one. */
    void (*link_record)(void *ctx, fc_rdf_id subject, const char *property,
                        const struct fc_json_view *other);
    void *ctx;
};

/* Adds the record's fields as statements about `node`. */
void fc_data_json_describe(struct fc_json_map *map, fc_rdf_id node,
                           const struct fc_data_json_record *record);

#endif
