#include "node/formats/convert/json_map/coverage.h"

#include <math.h>
#include <stdlib.h>

#include "node/formats/dcat_ap/values.h"
#include "store/rdf/graph/names.h"

static bool is_date(const char *text)
{
    char buffer[FC_DCAT_ROOM_BYTES];
    const struct fc_rdf_term given = {.kind = FC_RDF_LITERAL, .text = fc_span_str(text)};
    struct fc_rdf_term fitted;
    return text[0] && fc_dcat_value_fit(FC_DCAT_DATE, &given, &fitted, buffer) != FC_DCAT_UNFIT;
}

/* Whether one end of an interval is left open, that is, empty or "..". */
static bool is_open_end(const char *text)
{
    return !text[strspn(text, ". ")];
}

void fc_coverage_add_period(struct fc_json_map *map, fc_rdf_id dataset, const char *text)
{
    const char *slash = strchr(text, '/'), *from = text;
    /* Skip the "R/" or "R5/" of a repeating interval. The rest is "start/end", or one date that is
     * both. */
    if (text[0] == 'R' && slash) {
        from = slash + 1;
        slash = strchr(from, '/');
    }
    const char *start = slash ? fc_json_map_sprintf(map, "%.*s", (int)(slash - from), from) : from;
    const char *end = slash ? slash + 1 : from;
    bool has_start = is_date(start), has_end = is_date(end);
    if (is_open_end(start) && is_open_end(end))
        return;

    fc_rdf_id period = fc_json_map_node(map, nullptr);
    fc_json_map_link(map, dataset, FC_DCT "temporal", period);
    fc_json_map_add(map, period, FC_RDF_TYPE, FC_JSON_AS_IRI, FC_DCT "PeriodOfTime");
    fc_json_map_add(map, period, FC_DCAT "startDate", FC_JSON_AS_DATE, has_start ? start : nullptr);
    fc_json_map_add(map, period, FC_DCAT "endDate", FC_JSON_AS_DATE, has_end ? end : nullptr);
    /* Keep the whole text as a label if either end is neither a date nor open. */
    if ((!has_start && !is_open_end(start)) || (!has_end && !is_open_end(end))) {
        fc_json_map_add(map, period, "http://www.w3.org/2000/01/rdf-schema#label", FC_JSON_AS_PLAIN,
                        text);
    }
}

void fc_coverage_add_box(struct fc_json_map *map, fc_rdf_id location, const struct fc_bbox *box)
{
    const double west = box->west, south = box->south, east = box->east, north = box->north;
    /* A point. The two comparisons test for equality without using == on doubles. */
    if (west >= east && west <= east && south >= north) {
        fc_json_map_add(map, location, FC_DCAT "centroid", FC_JSON_AS_GEOMETRY,
                        fc_json_map_sprintf(map, "POINT(%.10g %.10g)", west, south));
        return;
    }
    const struct fc_bbox_wkt wkt = fc_bbox_wkt(box);
    fc_json_map_add(map, location, FC_DCAT "bbox", FC_JSON_AS_GEOMETRY,
                    fc_json_map_sprintf(map, "%s", wkt.text));
}

bool fc_coverage_add_coordinates(struct fc_json_map *map, fc_rdf_id dataset, const char *property,
                                 const char *text)
{
    static const char separators[] = ", []\t\r\n";
    struct fc_bbox box;
    double numbers[4];
    size_t count = 0;
    text += strspn(text, separators);
    for (char *end; count < 4 && *text; text = end + strspn(end, separators)) {
        numbers[count++] = strtod(text, &end);
        if (end == text)
            return false;
    }
    if (*text || (count != 2 && count != 4))
        return false;

    /* `first` and `last` are the two corners, which coincide for a point. If the second number of
     * either is too large for a latitude, the text has the latitude first. */
    const double *first = numbers, *last = numbers + count - 2;
    const bool swapped = fabs(first[1]) > 91 || fabs(last[1]) > 91;
    const size_t lon = swapped ? 1 : 0;
    const size_t lat = 1 - lon;
    text = fc_json_map_sprintf(map, "BOX(%.10g %.10g,%.10g %.10g)", first[lon], first[lat],
                               last[lon], last[lat]);
    if (!fc_bbox_parse(fc_span_str(text), &box))
        return false;

    fc_rdf_id location = fc_json_map_node(map, nullptr);
    fc_json_map_link(map, dataset, property, location);
    fc_json_map_add(map, location, FC_RDF_TYPE, FC_JSON_AS_IRI, FC_DCT "Location");
    fc_coverage_add_box(map, location, &box);
    return true;
}
