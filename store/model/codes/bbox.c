/* Bounding boxes of geometries. The notations differ in little but their axis order, so one scanner
 * reads the numbers of all of them. */
#include <math.h>

#include "store/model/codes/codes.h"
#include "store/util/ascii.h"

enum axes { LONGITUDE_FIRST, LATITUDE_FIRST, NOT_DEGREES };

struct scan {
    enum axes axes;
    unsigned dimensions; /* 0: a position ends at a comma or bracket, as in WKT */
    bool nested;         /* GeoJSON: a position ends at a bracket only */
    size_t positions;
    struct fc_bbox all;     /* around all positions */
    struct fc_bbox corners; /* the first position and the last */
    bool invalid;
};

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

/* Moves `*text` past the next occurrence of `word`. */
static bool seek(struct fc_span *text, const char *word)
{
    const uint8_t *at = text->len ? memmem(text->data, text->len, word, strlen(word)) : NULL;
    if (at)
        *text = skip(*text, (size_t)(at - text->data) + strlen(word));
    return at != NULL;
}

static bool contains(struct fc_span text, const char *word)
{
    return seek(&text, word);
}

static bool is_one_of(uint8_t c, const char *characters)
{
    return c && strchr(characters, c);
}

static struct fc_span until(struct fc_span text, const char *stops)
{
    size_t len = 0;
    while (len < text.len && !is_one_of(text.data[len], stops))
        len++;
    return fc_span(text.data, len);
}

/* Reads a decimal number; strtod() would depend on the locale and need a NUL. */
static bool read_number(struct fc_span *text, double *out)
{
    enum { PRECISION = 15, EXPONENT_CAP = 400 };
    size_t at = is_one_of(text->data[0], "+-"), digits = 0;
    double mantissa = 0;
    int exponent = 0, significant = 0;
    for (bool fraction = false; at < text->len; at++) {
        if (text->data[at] == '.' && !fraction) {
            fraction = true;
        } else if (!fc_ascii_digit(text->data[at])) {
            break;
        } else if (digits++, significant < PRECISION && exponent > -EXPONENT_CAP) {
            mantissa = mantissa * 10 + (text->data[at] - '0');
            significant += mantissa > 0;
            exponent -= fraction;
        }
    }
    if (digits > 0 && at + 1 < text->len && (text->data[at] | 0x20) == 'e') {
        int sign = text->data[++at] == '-' ? -1 : 1, power = 0;
        for (at += is_one_of(text->data[at], "+-");
             at < text->len && fc_ascii_digit(text->data[at]); at++) {
            power = power < EXPONENT_CAP ? power * 10 + (text->data[at] - '0') : power;
        }
        exponent += sign * power;
    }
    double scale = 1;
    for (int i = exponent < 0 ? -exponent : exponent; i > 0; i--)
        scale *= 10;
    mantissa = exponent < 0 ? mantissa / scale : mantissa * scale;
    *out = text->data[0] == '-' && mantissa > 0 ? -mantissa : mantissa;
    *text = skip(*text, at);
    return digits > 0;
}

static void add_position(struct scan *scan, double first, double second)
{
    double x = scan->axes == LATITUDE_FIRST ? second : first;
    double y = scan->axes == LATITUDE_FIRST ? first : second;
    struct fc_bbox *all = &scan->all;
    scan->invalid |= !(fabs(x) <= 180 && fabs(y) <= 90);
    if (scan->positions++ == 0)
        scan->corners = *all = (struct fc_bbox){x, y, x, y};
    scan->corners.east = x;
    scan->corners.north = y;
    *all = (struct fc_bbox){x < all->west ? x : all->west, y < all->south ? y : all->south,
                            x > all->east ? x : all->east, y > all->north ? y : all->north};
}

/* Adds the positions of a text in which only `others` may occur besides numbers and separators. */
static void add_positions(struct scan *scan, struct fc_span text, const char *others)
{
    const char *ends = scan->dimensions ? "" : scan->nested ? "]" : ",)";
    double position[2] = {0}, number;
    unsigned count = 0;
    while (text.len > 0 && !scan->invalid) {
        uint8_t c = text.data[0];
        if (fc_ascii_digit(c) || is_one_of(c, "+-.")) {
            scan->invalid = !read_number(&text, &number);
            if (count < 2)
                position[count] = number;
            if (++count == 2)
                add_position(scan, position[0], position[1]);
            count = count == scan->dimensions ? 0 : count;
            continue;
        }
        if (is_one_of(c, ends)) {
            scan->invalid = count == 1;
            count = 0;
        } else if (!fc_ascii_space(c) && c != ',') {
            scan->invalid = !is_one_of(fc_ascii_letter(c) ? 'a' : c, others);
        }
        text = skip(text, 1);
    }
    scan->invalid |= count != 0;
}

/* By the name of a coordinate reference system. EPSG's geographic systems, numbered from 4000, have
 * the latitude first; their datums differ from WGS 84 by less than a catalogue needs. */
static enum axes axes_of(struct fc_span name)
{
    if (contains(name, "CRS84") || contains(name, "CRS:84"))
        return LONGITUDE_FIRST;
    size_t start = name.len;
    while (start > 0 && fc_ascii_digit(name.data[start - 1]))
        start--;
    if (name.len - start != 4 || name.data[start] != '4')
        return NOT_DEGREES;
    return contains(name, "epsg.xml#") ? LONGITUDE_FIRST : LATITUDE_FIRST; /* GML 2's form */
}

/* GeoSPARQL's wktLiteral and PostGIS's EWKT. Returns whether the positions are two corners. */
static bool scan_wkt(struct scan *scan, struct fc_span text)
{
    static const char *const types[] = {"POINT", "LINESTRING",         "POLYGON", "MULTI",
                                        "BOX",   "GEOMETRYCOLLECTION", "ENVELOPE"};
    bool known = false;
    if (text.data[0] == '<') {
        scan->axes = axes_of(until(text, ">"));
        scan->invalid = !seek(&text, ">");
    } else if (fc_ascii_begins(text, "SRID=")) {
        scan->axes = axes_of(until(text, ";")) == NOT_DEGREES ? NOT_DEGREES : LONGITUDE_FIRST;
        scan->invalid = !seek(&text, ";");
    }
    text = skip_space(text);
    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++)
        known = known || fc_ascii_begins(text, types[i]);
    bool envelope = fc_ascii_begins(text, "ENVELOPE"), box = fc_ascii_begins(text, "BOX");
    scan->invalid |= !known || !seek(&text, "(");
    if (!envelope) {
        add_positions(scan, text, "a(");
        return box;
    }
    double sides[4] = {0}; /* west, east, north, south, as in CQL */
    for (size_t i = 0; i < 4 && !scan->invalid; i++) {
        text = skip_space(text);
        scan->invalid =
            text.len == 0 || !read_number(&text, &sides[i]) || !seek(&text, i < 3 ? "," : ")");
    }
    scan->axes = scan->axes == NOT_DEGREES ? NOT_DEGREES : LONGITUDE_FIRST;
    add_position(scan, sides[0], sides[3]);
    add_position(scan, sides[1], sides[2]);
    return true;
}

/* RFC 7946. Its predecessor's "crs" member never changes the axis order. */
static bool scan_geojson(struct scan *scan, struct fc_span text)
{
    struct fc_span rest = text;
    if (seek(&rest, "\"crs\"") && seek(&rest, "EPSG") && axes_of(until(rest, "\"")) == NOT_DEGREES)
        scan->axes = NOT_DEGREES;
    rest = text;
    if (seek(&rest, "\"bbox\"") && seek(&rest, "[")) {
        struct fc_span numbers = until(rest, "]");
        size_t commas = 0;
        for (rest = numbers; seek(&rest, ",");)
            commas++;
        scan->dimensions = commas == 5 ? 3 : 2;
        add_positions(scan, numbers, "");
        return true;
    }
    scan->nested = true;
    for (rest = text; seek(&rest, "coordinates");) {
        if (seek(&rest, ":")) {
            struct fc_span numbers = until(rest, "\"'}");
            add_positions(scan, numbers, "[");
            rest = skip(rest, numbers.len);
        }
    }
    return false;
}

static bool scan_gml(struct scan *scan, struct fc_span text)
{
    struct fc_span rest = text;
    if (seek(&rest, "srsName=") && rest.len > 0)
        scan->axes = axes_of(until(skip(rest, 1), "\"'"));
    rest = text;
    bool heights = seek(&rest, "srsDimension=") && rest.len > 1 && rest.data[1] == '3';
    scan->dimensions = heights ? 3 : 2;
    for (rest = text; seek(&rest, "<");) {
        struct fc_span name = until(rest, " \t\r\n>");
        (void)seek(&name, ":");
        if (!seek(&rest, ">"))
            break;
        if (fc_ascii_begins(name, "pos") || fc_ascii_eq(name, "coordinates") ||
            fc_ascii_eq(name, "lowerCorner") || fc_ascii_eq(name, "upperCorner")) {
            add_positions(scan, until(rest, "<"), "");
        }
    }
    return contains(text, "lowerCorner");
}

bool fc_bbox_parse(struct fc_span text, struct fc_bbox *out)
{
    struct scan scan = {0};
    bool corners;
    text = skip_space(text);
    if (text.len == 0)
        return false;
    if (text.data[0] == '{') {
        corners = scan_geojson(&scan, text);
    } else if (fc_ascii_letter(text.data[0]) || fc_ascii_begins(text, "<http") ||
               fc_ascii_begins(text, "<urn:")) {
        corners = scan_wkt(&scan, text);
    } else if (text.data[0] == '<') {
        corners = scan_gml(&scan, text);
    } else { /* schema.org's box, line or polygon */
        scan = (struct scan){.axes = LATITUDE_FIRST, .dimensions = 2};
        add_positions(&scan, text, "");
        corners = true;
    }
    if (scan.invalid || scan.axes == NOT_DEGREES || scan.positions == 0)
        return false;
    /* Only a lower and an upper corner can say that a box crosses the antimeridian. */
    corners = corners && scan.positions == 2 && scan.corners.south <= scan.corners.north &&
              scan.corners.west > 0 && scan.corners.east < 0;
    *out = corners ? scan.corners : scan.all;
    return true;
}
