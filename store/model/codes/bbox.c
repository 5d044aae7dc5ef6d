/* Bounding boxes of geometries. The notations differ in little but their punctuation and axis
 * order:
 * - WKT: POLYGON((6 50,7 50,7 51,6 50))
 * - GeoJSON: {"coordinates": [[[6,50],[7,50],[7,51],[6,50]]]}
 * - GML: <gml:lowerCorner>50 6</gml:lowerCorner>, with the order set by its srsName
 * - schema.org: 50 6 51 7
 *
 * So none is fully parsed. A scan_* function for each finds the axis order and the runs of numbers,
 * and add_positions reads those. Each ring, line or point gets a box, and the hull collects the box
 * around them all. */
#include "store/model/codes/bbox.h"

#include <math.h>
#include <stdio.h>

#include "store/util/ascii.h"

enum axes { LONGITUDE_FIRST, LATITUDE_FIRST, NOT_DEGREES };

/* The smallest box around other boxes. Its longitudes are tracked in two ways, because a box across
 * the antimeridian can be much narrower: Fiji spans -180 to 180, but only 177 to 182. */
struct hull {
    size_t count;              /* boxes added so far */
    struct fc_bbox plain;      /* with longitudes from -180 to 180 */
    double west, east;         /* the same sides, with longitudes from 0 to 360 */
    bool touches_antimeridian; /* one of the boxes touches or crosses it */
};

struct position {
    double x, y;
};

/* The state while one geometry is read. A part is one of its rings, lines or points. */
struct scan {
    enum axes axes;
    unsigned dimensions; /* numbers per position, or 0 if punctuation ends a position */
    bool is_geojson;     /* only "]" ends a position; in WKT, "," and ")" do */
    bool is_multipoint;  /* each position is a part of its own */
    bool has_corners;    /* two positions are a lower and an upper corner */
    bool invalid;

    /* The current part: its first positions and its box so far. */
    size_t position_count;
    struct position first[3];
    struct fc_bbox part;

    struct hull hull; /* around the finished parts */
    struct fc_bbox last_part;
    struct fc_bbox *out; /* receives the boxes of the first `capacity` parts */
    size_t capacity;
};

static void hull_add(struct hull *hull, struct fc_bbox box)
{
    const bool crosses = box.west > box.east; /* the antimeridian */
    /* A box across the antimeridian covers `west` to 180, and -180 to `east`. Either half can reach
     * past Greenwich. */
    const bool spans_greenwich =
        crosses ? box.west < 0 || box.east > 0 : box.west < 0 && box.east > 0;
    const struct fc_bbox plain = {crosses ? -180 : box.west, box.south, crosses ? 180 : box.east,
                                  box.north};

    /* The same box in longitudes from 0 to 360. There the seam is at Greenwich, so a box across it
     * takes the whole range. */
    double west = 0, east = 360;
    if (!spans_greenwich) {
        west = box.west + (box.west < 0 ? 360 : 0);
        east = box.east + (box.west < 0 || crosses ? 360 : 0);
    }

    if (hull->count++ == 0)
        *hull = (struct hull){1, plain, west, east, false};
    hull->plain =
        (struct fc_bbox){fmin(plain.west, hull->plain.west), fmin(plain.south, hull->plain.south),
                         fmax(plain.east, hull->plain.east), fmax(plain.north, hull->plain.north)};
    hull->west = fmin(west, hull->west);
    hull->east = fmax(east, hull->east);
    hull->touches_antimeridian |= plain.west <= -180 || plain.east >= 180;
}

/* Returns a box across the antimeridian if the hull touches that line and such a box is
 * narrower. */
static struct fc_bbox hull_box(const struct hull *hull)
{
    struct fc_bbox box = hull->plain;
    if (hull->touches_antimeridian && hull->west < 180 && hull->east > 180 &&
        hull->east - hull->west < box.east - box.west) {
        box.west = hull->west;
        box.east = hull->east - 360;
    }
    return box;
}

static struct fc_span skip(struct fc_span text, size_t len)
{
    return fc_span(text.data + len, text.len - len);
}

static struct fc_span skip_space(struct fc_span text)
{
    while (text.len > 0 && fc_ascii_space(text.data[0]))
        text = skip(text, 1);
    return text;
}

/* Moves `*text` past the next occurrence of `word`. Returns false if there is none. */
static bool skip_past(struct fc_span *text, const char *word)
{
    const uint8_t *at = text->len ? memmem(text->data, text->len, word, strlen(word)) : nullptr;
    if (at)
        *text = skip(*text, (size_t)(at - text->data) + strlen(word));
    return at != nullptr;
}

static bool is_one_of(uint8_t c, const char *characters)
{
    return c && strchr(characters, c);
}

static struct fc_span prefix_before(struct fc_span text, const char *stops)
{
    size_t len = 0;
    while (len < text.len && !is_one_of(text.data[len], stops))
        len++;
    return fc_span(text.data, len);
}

enum {
    PRECISION = 15,     /* further significant digits are ignored */
    EXPONENT_CAP = 400, /* beyond the range of a double */
};

/* Reads the signed integer at `*at`, which must be within the text, and moves past it. */
static int read_exponent(struct fc_span text, size_t *at)
{
    const int sign = text.data[*at] == '-' ? -1 : 1;
    int power = 0;
    if (is_one_of(text.data[*at], "+-"))
        (*at)++;
    for (; *at < text.len && fc_ascii_digit(text.data[*at]); (*at)++)
        if (power < EXPONENT_CAP)
            power = power * 10 + (text.data[*at] - '0');
    return sign * power;
}

/* Consumes a decimal number from a non-empty text, and returns false if it has no digits. strtod()
 * would depend on the locale and need a NUL. */
static bool read_number(struct fc_span *text, double *out)
{
    size_t at = is_one_of(text->data[0], "+-") ? 1 : 0, digits = 0;
    double mantissa = 0;
    int exponent = 0, significant = 0;
    for (bool in_fraction = false; at < text->len; at++) {
        if (text->data[at] == '.' && !in_fraction) {
            in_fraction = true;
            continue;
        }
        if (!fc_ascii_digit(text->data[at]))
            break;
        digits++;
        if (significant < PRECISION && exponent > -EXPONENT_CAP) {
            mantissa = mantissa * 10 + (text->data[at] - '0');
            if (mantissa > 0)
                significant++;
            if (in_fraction)
                exponent--;
        }
    }
    if (digits > 0 && at + 1 < text->len && (text->data[at] == 'e' || text->data[at] == 'E')) {
        at++;
        exponent += read_exponent(*text, &at);
    }

    double scale = 1;
    for (int i = exponent < 0 ? -exponent : exponent; i > 0; i--)
        scale *= 10;
    mantissa = exponent < 0 ? mantissa / scale : mantissa * scale;
    *out = text->data[0] == '-' && mantissa > 0 ? -mantissa : mantissa;
    *text = skip(*text, at);
    return digits > 0;
}

/* Whether the current part is meant as a box across the antimeridian, such as from 170 east to
 * -170. `scan->part` has only the least and greatest longitudes, and so would cover the rest of the
 * globe instead. The order of the positions reveals the intent in two cases:
 *
 * - two corners, of which the first has the greater longitude: 170 -20, -170 -10
 * - a rectangle that a converter made from such corners: 170 -20, -170 -20, -170 -10, 170 -10, 170
 *   -20 */
static bool crosses_antimeridian(const struct scan *scan)
{
    const struct position *ring = scan->first;
    const struct fc_bbox *box = &scan->part;
    /* Such a box starts on its southern side, with a positive longitude and then a negative one. */
    if (scan->position_count < 2 || ring[0].x <= 0 || ring[1].x >= 0 || ring[0].y > box->south)
        return false;
    if (scan->position_count == 2)
        return scan->has_corners;

    /* A rectangle has five positions, as the first is repeated. Read the wrong way round, it spans
     * more than half the globe. */
    const double width = box->east - box->west;
    if (scan->position_count != 5 || !(width > 180 && width < 360))
        return false;
    /* The first three positions must be the south-east, south-west and north-west corners of `box`.
     * No position lies outside `box`, so these comparisons test for equality. */
    return ring[0].x >= box->east && ring[1].x <= box->west && ring[1].y <= box->south &&
           ring[2].x <= box->west && ring[2].y >= box->north;
}

static bool is_within(const struct fc_bbox *inner, const struct fc_bbox *outer)
{
    return outer->west <= inner->west && inner->west <= inner->east && inner->east <= outer->east &&
           outer->south <= inner->south && inner->north <= outer->north;
}

/* Climate and ocean data count longitudes from 0 to 360. An excess of up to a degree is taken for a
 * rounding error instead. */
static double wrap_longitude(double longitude)
{
    double shift = 0;
    if (longitude < -181)
        shift = 360;
    else if (longitude > 181)
        shift = -360;
    return longitude + shift;
}

/* Normalises the current part's box, and adds it to the results. */
static void end_part(struct scan *scan)
{
    struct fc_bbox box = scan->part;
    if (scan->position_count == 0)
        return;
    if (crosses_antimeridian(scan)) {
        box.west = scan->part.east;
        box.east = scan->part.west;
    } else if (box.east - box.west >= 360) {
        box.west = -180;
        box.east = 180;
    }
    box.west = wrap_longitude(box.west);
    box.east = wrap_longitude(box.east);
    box = (struct fc_bbox){fmin(fmax(box.west, -180), 180), fmin(fmax(box.south, -90), 90),
                           fmin(fmax(box.east, -180), 180), fmin(fmax(box.north, -90), 90)};

    scan->position_count = 0;
    if (scan->hull.count > 0 && is_within(&box, &scan->last_part))
        return; /* a hole, or an island that adds nothing */
    if (scan->hull.count < scan->capacity)
        scan->out[scan->hull.count] = box;
    hull_add(&scan->hull, box);
    scan->last_part = box;
}

static void add_position(struct scan *scan, double first, double second)
{
    const double x = scan->axes == LATITUDE_FIRST ? second : first;
    const double y = scan->axes == LATITUDE_FIRST ? first : second;
    const struct fc_bbox old = scan->position_count > 0 ? scan->part : (struct fc_bbox){x, y, x, y};
    /* Larger values cannot be degrees, even allowing for rounding and for longitudes up to 360. */
    scan->invalid |= !(fabs(x) <= 360 && fabs(y) <= 91);
    scan->part = (struct fc_bbox){fmin(x, old.west), fmin(y, old.south), fmax(x, old.east),
                                  fmax(y, old.north)};
    if (scan->position_count < 3)
        scan->first[scan->position_count] = (struct position){x, y};
    scan->position_count++;

    /* A ring is closed when it returns exactly to its first position. */
    const bool closes_ring =
        scan->position_count > 3 && fabs(x - scan->first[0].x) + fabs(y - scan->first[0].y) <= 0;
    if (closes_ring || scan->is_multipoint)
        end_part(scan);
}

/* Adds the positions in a text. Besides numbers and separators, it may contain only the characters
 * in `also_allowed`, where 'a' stands for any letter. */
static void add_positions(struct scan *scan, struct fc_span text, const char *also_allowed)
{
    const char *position_ends = "";
    if (scan->dimensions == 0)
        position_ends = scan->is_geojson ? "]" : ",)";
    double position[2] = {}, number;
    unsigned count = 0; /* numbers read of the current position */
    while (text.len > 0 && !scan->invalid) {
        uint8_t c = text.data[0];
        if (fc_ascii_digit(c) || is_one_of(c, "+-.")) {
            scan->invalid = !read_number(&text, &number);
            if (count < 2)
                position[count] = number;
            if (++count == 2)
                add_position(scan, position[0], position[1]);
            if (count == scan->dimensions)
                count = 0;
            continue;
        }
        if (is_one_of(c, position_ends)) {
            /* A position needs two numbers. A part ends at WKT's ")", or at the second bracket of
             * GeoJSON's "]]". */
            scan->invalid = count == 1;
            if (c == ')' || (c == ']' && count == 0))
                end_part(scan);
            count = 0;
        } else if (!fc_ascii_space(c) && c != ',') {
            scan->invalid = !is_one_of(fc_ascii_letter(c) ? 'a' : c, also_allowed);
        }
        text = skip(text, 1);
    }
    scan->invalid |= count != 0;
}

/* Returns the axis order for the name of a coordinate reference system. EPSG's geographic systems,
 * numbered from 4000, have the latitude first; their datums differ from WGS 84 by less than a
 * catalogue needs. */
static enum axes axes_of_crs(struct fc_span name)
{
    if (fc_span_contains(name, "CRS84") || fc_span_contains(name, "CRS:84"))
        return LONGITUDE_FIRST;
    /* Otherwise the name must end in a code from 4000 to 4999, as "EPSG:4326" does. */
    size_t start = name.len;
    while (start > 0 && fc_ascii_digit(name.data[start - 1]))
        start--;
    if (name.len - start != 4 || name.data[start] != '4')
        return NOT_DEGREES;
    const bool is_gml2_name = fc_span_contains(name, "epsg.xml#");
    return is_gml2_name ? LONGITUDE_FIRST : LATITUDE_FIRST;
}

/* GeoSPARQL's wktLiteral and PostGIS's EWKT. */
static void scan_wkt(struct scan *scan, struct fc_span text)
{
    static const char *const types[] = {"POINT", "LINESTRING",         "POLYGON", "MULTI",
                                        "BOX",   "GEOMETRYCOLLECTION", "ENVELOPE"};
    bool is_known_type = false;
    /* The geometry may follow a reference system, as in "<http://.../4326> POINT(...)" or
     * "SRID=4326;POINT(...)". The second form always has the longitude first. */
    if (text.data[0] == '<') {
        scan->axes = axes_of_crs(prefix_before(text, ">"));
        scan->invalid = !skip_past(&text, ">");
    } else if (fc_ascii_begins(text, "SRID=")) {
        scan->axes =
            axes_of_crs(prefix_before(text, ";")) == NOT_DEGREES ? NOT_DEGREES : LONGITUDE_FIRST;
        scan->invalid = !skip_past(&text, ";");
    }

    text = skip_space(text);
    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++)
        is_known_type = is_known_type || fc_ascii_begins(text, types[i]);
    bool is_envelope = fc_ascii_begins(text, "ENVELOPE");
    scan->has_corners = is_envelope || fc_ascii_begins(text, "BOX");
    scan->is_multipoint = fc_ascii_begins(text, "MULTIPOINT");
    scan->invalid |= !is_known_type || !skip_past(&text, "(");
    if (!is_envelope) {
        /* Letters and "(" are allowed because collections nest other geometries. */
        add_positions(scan, text, "a(");
        return;
    }

    double sides[4] = {}; /* west, east, north, south, as in CQL */
    for (size_t i = 0; i < 4 && !scan->invalid; i++) {
        text = skip_space(text);
        scan->invalid =
            text.len == 0 || !read_number(&text, &sides[i]) || !skip_past(&text, i < 3 ? "," : ")");
    }
    scan->axes = scan->axes == NOT_DEGREES ? NOT_DEGREES : LONGITUDE_FIRST;
    add_position(scan, sides[0], sides[3]);
    add_position(scan, sides[1], sides[2]);
}

/* RFC 7946. Its predecessor's "crs" member never changes the axis order. */
static void scan_geojson(struct scan *scan, struct fc_span text)
{
    struct fc_span rest = text;
    if (skip_past(&rest, "\"crs\"") && skip_past(&rest, "EPSG") &&
        axes_of_crs(prefix_before(rest, "\"")) == NOT_DEGREES)
        scan->axes = NOT_DEGREES;

    const struct scan empty = *scan;
    scan->is_geojson = true;
    scan->is_multipoint = fc_span_contains(text, "MultiPoint") &&
                          !fc_span_contains(text, "Polygon") &&
                          !fc_span_contains(text, "LineString");
    for (rest = text; skip_past(&rest, "coordinates");) {
        if (skip_past(&rest, ":")) {
            struct fc_span numbers = prefix_before(rest, "\"'}");
            add_positions(scan, numbers, "[");
            end_part(scan);
            rest = skip(rest, numbers.len);
        }
    }

    /* A "bbox" member is preferred, unless the coordinates gave several valid parts. */
    rest = text;
    if ((scan->invalid || scan->hull.count < 2) && skip_past(&rest, "\"bbox\"") &&
        skip_past(&rest, "[")) {
        struct fc_span numbers = prefix_before(rest, "]");
        size_t commas = 0;
        for (rest = numbers; skip_past(&rest, ",");)
            commas++;
        *scan = empty;
        scan->has_corners = true;
        scan->dimensions = commas == 5 ? 3 : 2; /* six numbers are two corners with heights */
        add_positions(scan, numbers, "");
    }
}

static void scan_gml(struct scan *scan, struct fc_span text)
{
    struct fc_span rest = text;
    /* The values of both attributes begin with a quotation mark, which is skipped. */
    if (skip_past(&rest, "srsName=") && rest.len > 0)
        scan->axes = axes_of_crs(prefix_before(skip(rest, 1), "\"'"));
    rest = text;
    bool has_heights = skip_past(&rest, "srsDimension=") && rest.len > 1 && rest.data[1] == '3';
    scan->dimensions = has_heights ? 3 : 2;
    scan->has_corners = fc_span_contains(text, "lowerCorner");

    for (rest = text; skip_past(&rest, "<");) {
        struct fc_span name = prefix_before(rest, " \t\r\n>");
        (void)skip_past(&name, ":"); /* drop the namespace prefix */
        if (!skip_past(&rest, ">"))
            break;
        if (fc_ascii_begins(name, "pos") || fc_ascii_eq(name, "coordinates") ||
            fc_ascii_eq(name, "lowerCorner") || fc_ascii_eq(name, "upperCorner")) {
            add_positions(scan, prefix_before(rest, "<"), "");
        } else if (fc_ascii_eq(name, "Point") || fc_ascii_eq(name, "LineString")) {
            end_part(scan);
        }
    }
}

/* Detects the notation and reads the geometry. Returns the number of parts, or 0 if it is
 * unusable. */
static size_t scan_geometry(struct scan *scan, struct fc_span text)
{
    text = skip_space(text);
    if (text.len == 0)
        return 0;
    if (text.data[0] == '{') {
        scan_geojson(scan, text);
    } else if (fc_ascii_letter(text.data[0]) || fc_ascii_begins(text, "<http") ||
               fc_ascii_begins(text, "<urn:")) {
        scan_wkt(scan, text);
    } else if (text.data[0] == '<') {
        scan_gml(scan, text);
    } else { /* schema.org's box, line or polygon */
        scan->axes = LATITUDE_FIRST;
        scan->dimensions = 2;
        scan->has_corners = true;
        add_positions(scan, text, "");
    }
    end_part(scan);
    return scan->invalid || scan->axes == NOT_DEGREES ? 0 : scan->hull.count;
}

bool fc_bbox_parse(struct fc_span text, struct fc_bbox *out)
{
    struct scan scan = {};
    if (scan_geometry(&scan, text) == 0)
        return false;
    *out = hull_box(&scan.hull);
    return true;
}

size_t fc_bbox_parts(struct fc_span text, struct fc_bbox *out, size_t capacity)
{
    return scan_geometry(&(struct scan){.out = out, .capacity = capacity}, text);
}

struct fc_bbox fc_bbox_around(const struct fc_bbox *boxes, size_t count)
{
    struct hull hull = {};
    for (size_t i = 0; i < count; i++)
        hull_add(&hull, boxes[i]);
    return count == 1 ? boxes[0] : hull_box(&hull);
}

struct fc_bbox_wkt fc_bbox_wkt(const struct fc_bbox *box)
{
    struct fc_bbox_wkt wkt;
#define RING "((%.10g %.10g,%.10g %.10g,%.10g %.10g,%.10g %.10g,%.10g %.10g))"
#define CORNERS(west, east)                                                                        \
    west, box->south, east, box->south, east, box->north, west, box->north, west, box->south
    if (box->west <= box->east) {
        (void)snprintf(wkt.text, sizeof wkt.text, "POLYGON" RING, CORNERS(box->west, box->east));
    } else {
        (void)snprintf(wkt.text, sizeof wkt.text, "MULTIPOLYGON(" RING "," RING ")",
                       CORNERS(box->west, 180.0), CORNERS(-180.0, box->east));
    }
    return wkt;
}
