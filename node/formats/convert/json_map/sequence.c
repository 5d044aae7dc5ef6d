#include "node/formats/convert/json_map/sequence.h"

#include <inttypes.h>
#include <stdio.h>

#include "node/formats/convert/json_map/skim.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"

const struct fc_json_view *fc_json_sequence_load(struct fc_json_sequence *sequence,
                                                 struct fc_json_map *map, struct fc_span text)
{
    char place[32];
    (void)snprintf(place, sizeof place, "record %" PRIu64, ++sequence->records);
    const struct fc_json_view *record = fc_json_map_load(map, text, place);
    if (!record) {
        /* Note the invalid record in the inventory, so that a harvest does not take its entry for
         * deleted. */
        char id[256];
        fc_json_skim_text(fc_json_skim_member(text, "id"), id, sizeof id);
        fc_inventory_record(&map->catalogue->inventory, id[0] ? id : place, nullptr);
        if (!id[0])
            map->catalogue->inventory.unidentified++;
    }
    return record;
}

void fc_json_sequence_add_total(struct fc_json_map *map, uint64_t total)
{
    fc_json_map_add(map, fc_json_map_node(map, nullptr), FC_HYDRA "totalItems", FC_JSON_AS_COUNT,
                    fc_json_map_sprintf(map, "%" PRIu64, total));
}

/* Returns the length of the array or object at the start of the text, or 0 if it is malformed. */
static size_t value_len(struct fc_span text)
{
    struct fc_json_skim skim;
    struct fc_span item;
    bool more = fc_json_skim_open(&skim, text);
    while (more)
        more = fc_json_skim_next(&skim, nullptr, &item);
    return skim.broken ? 0 : (size_t)(skim.at - text.data);
}

static struct fc_span first_line(struct fc_span text)
{
    return fc_span_take(&text, '\n');
}

enum fc_err fc_json_sequence_convert(
    struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
    void (*add)(struct fc_json_map *map, const struct fc_catalogue_file *file,
                struct fc_json_sequence *sequence, struct fc_span value),
    struct fc_error *error)
{
    struct fc_json_map map = {.catalogue = catalogue};
    struct fc_json_sequence sequence = {};
    const struct fc_span input = file->bytes;
    const bool is_json_lines = fc_json_skim_is_complete(first_line(input));
    /* Each round consumes `len` bytes: one of white space, a whole value, or a broken line. */
    for (size_t at = 0, len; at < input.len && map.err == FC_OK; at += len) {
        struct fc_span rest = fc_span(input.data + at, input.len - at);
        len = 1;
        if (fc_ascii_space(rest.data[0]))
            continue;
        if (is_json_lines)
            rest = first_line(rest);
        len = value_len(rest);
        if (len > 0) {
            add(&map, file, &sequence, fc_span(rest.data, len));
            if (sequence.malformed_at && map.err == FC_OK) {
                fc_json_view_place(input, sequence.malformed_at, &error->line, &error->column);
                map.err =
                    fc_error_set(error, FC_E_FORMAT,
                                 "the list of records is malformed here: save the file again");
            }
        } else if (is_json_lines && at + rest.len < input.len) {
            len = rest.len;
            /* A broken line that has its line end is skipped; one without means that the file was
             * cut off. Loading the line fails, which reports it as an invalid record. */
            (void)fc_json_sequence_load(&sequence, &map, rest);
        } else {
            fc_json_view_place(input, rest.data, &error->line, &error->column);
            map.err = fc_error_set(
                error, FC_E_FORMAT,
                "the JSON that starts here is cut off or malformed: save the file again");
        }
    }
    return fc_json_map_finish(&map);
}
