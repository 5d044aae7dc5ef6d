/* Files with one JSON value or several in a row, such as JSON Lines or concatenated responses. */
#ifndef FC_NODE_FORMATS_CONVERT_JSON_MAP_SEQUENCE_H
#define FC_NODE_FORMATS_CONVERT_JSON_MAP_SEQUENCE_H

#include "node/formats/convert/json_map/json_map.h"
#include "node/formats/dcat_import/catalogue.h"
#include "node/formats/dcat_import/source_file.h"

/* The progress through one file, which fc_json_sequence_convert shares with its callback `add`. */
struct fc_json_sequence {
    uint64_t records; /* how many have been loaded */
    /* If `add` finds that its list of records is malformed, it points this at the place, and the
     * conversion fails. Otherwise it is NULL. */
    const uint8_t *malformed_at;
};

/* Passes each array or object of the file to `add`. In a file with one value on each line, a broken
 * line is reported and skipped; any other broken file is FC_E_FORMAT. */
enum fc_err fc_json_sequence_convert(
    struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
    void (*add)(struct fc_json_map *map, const struct fc_catalogue_file *file,
                struct fc_json_sequence *sequence, struct fc_span value),
    struct fc_error *error);

/* Like fc_json_map_load; an invalid record is reported by its number. */
const struct fc_json_view *fc_json_sequence_load(struct fc_json_sequence *sequence,
                                                 struct fc_json_map *map, struct fc_span text);

/* States how many records the whole list has, so that one saved page is not taken for all of it. */
void fc_json_sequence_add_total(struct fc_json_map *map, uint64_t total);

#endif
