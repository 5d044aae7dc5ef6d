#include "node/formats/dcat_ap/values.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "store/model/document/text.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/parse/read.h"
#include "store/util/date.h"

static const char digits[] = "0123456789";

static bool consists_of(struct fc_span text, const char *set)
{
    return text.len > 0 && fc_span_is_made_of(text, set);
}

/* Writes a date in XML Schema's form and returns its datatype. Returns NULL if the text is not a
 * date. */
static const char *normalise_date(const char *text, char buffer[FC_DCAT_ROOM_BYTES])
{
    static const char *const types[] = {FC_XSD "gYear", FC_XSD "gYearMonth", FC_XSD "date",
                                        FC_XSD "dateTime"};
    struct fc_date date;
    char time[32] = "", zone[8] = "";
    if (!fc_date_parse(fc_span_str(text), FC_DATE_ISO8601, &date))
        return nullptr;
    /* Fractional seconds are kept, but cut to 15 characters. A year or a month is copied
     * unchanged. */
    if (date.precision == FC_DATE_TIME)
        fc_rdf_snprintf(time, sizeof time, "T%02u:%02u:%02u%.*s", date.hour, date.minute,
                        date.second, date.fraction.len < 15 ? (int)date.fraction.len : 15,
                        date.fraction.len ? (const char *)date.fraction.data : "");
    if (date.zone)
        fc_rdf_snprintf(zone, sizeof zone, date.zone == 'Z' ? "%c" : "%c%02u:%02u", date.zone,
                        date.zone_hours, date.zone_minutes);
    if (date.precision < FC_DATE_DAY)
        fc_rdf_snprintf(buffer, FC_DCAT_ROOM_BYTES, "%s", text);
    else
        fc_rdf_snprintf(buffer, FC_DCAT_ROOM_BYTES, "%04u-%02u-%02u%s%s", date.year, date.month,
                        date.day, time, zone);
    return types[date.precision];
}

/* A duration such as P1DT2H (XML Schema 1.1 section 3.3.6.2). */
static bool is_duration(const char *at)
{
    static const char day_parts[] = "YMD", time_parts[] = "HMS";
    const char *parts = day_parts; /* the designators that may still follow */
    bool has_value = false, in_time = false;
    if (*at == '-')
        at++;
    if (*at++ != 'P')
        return false;
    while (*at) {
        if (*at == 'T' && !in_time) {
            in_time = true;
            has_value = false;
            parts = time_parts;
            at++;
            continue;
        }
        /* Read a number and its designator, such as "2H". Designators must be in order, and only
         * seconds may have a fraction. */
        size_t len = strspn(at, digits);
        bool fraction = in_time && len > 0 && at[len] == '.';
        if (fraction)
            len += 1 + strspn(at + len + 1, digits);
        const char *part = len > 0 && at[len] ? strchr(parts, at[len]) : nullptr;
        if (!part || (fraction && *part != 'S'))
            return false;
        parts = part + 1;
        has_value = true;
        at += len + 1;
    }
    return has_value;
}

static bool is_decimal(struct fc_span text)
{
    const uint8_t *dot = memchr(text.data, '.', text.len);
    if (text.len > 0 && strchr("+-", text.data[0]))
        text = fc_span(text.data + 1, text.len - 1);
    const bool has_second_dot = dot && strchr((const char *)dot + 1, '.');
    const bool is_only_dot = dot && text.len == 1;
    return consists_of(text, "0123456789.") && !has_second_dot && !is_only_dot;
}

/* Writes a byte count as an integer, or returns false if it is not one. Older profiles give it as a
 * decimal, and JSON as a double. */
static bool normalise_count(struct fc_span text, char buffer[FC_DCAT_ROOM_BYTES])
{
    const char *start = (const char *)text.data;
    char *end = nullptr;
    if (consists_of(text, digits) && text.len < FC_DCAT_ROOM_BYTES) {
        fc_rdf_snprintf(buffer, FC_DCAT_ROOM_BYTES, "%s", start);
        return true;
    }
    /* Accept "1500.0" or "1.5E3" if it is a whole number, that is, if rounding does not change
     * it. */
    double number = consists_of(text, "0123456789.+Ee") ? strtod(start, &end) : -1;
    fc_rdf_snprintf(buffer, FC_DCAT_ROOM_BYTES, "%.0f", number);
    return end && !*end && number >= 0 && number < 1e15 && number == strtod(buffer, nullptr);
}

/* Common names of file types, mapped to the EU's and IANA's vocabularies. */
static const struct {
    const char *name, *file_type, *media_type; /* `media_type` is NULL if IANA has none */
} types[] = {
    {"csv", "CSV", "text/csv"},
    {"tsv", "TSV", "text/tab-separated-values"},
    {"json", "JSON", "application/json"},
    {"geojson", "GEOJSON", "application/geo+json"},
    {"json-ld", "JSON_LD", "application/ld+json"},
    {"jsonld", "JSON_LD", "application/ld+json"},
    {"xml", "XML", "application/xml"},
    {"xml", "XML", "text/xml"},
    {"rdf", "RDF_XML", "application/rdf+xml"},
    {"rdf/xml", "RDF_XML", "application/rdf+xml"},
    {"ttl", "RDF_TURTLE", "text/turtle"},
    {"turtle", "RDF_TURTLE", "text/turtle"},
    {"n-triples", "RDF_N_TRIPLES", "application/n-triples"},
    {"atom", "ATOM", "application/atom+xml"},
    {"rss", "RSS", nullptr},
    {"gpx", "GPX", nullptr},
    {"html", "HTML", "text/html"},
    {"txt", "TXT", "text/plain"},
    {"pdf", "PDF", "application/pdf"},
    {"xls", "XLS", "application/vnd.ms-excel"},
    {"xlsx", "XLSX", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"},
    {"doc", "DOC", "application/msword"},
    {"docx", "DOCX", "application/vnd.openxmlformats-officedocument.wordprocessingml.document"},
    {"ods", "ODS", "application/vnd.oasis.opendocument.spreadsheet"},
    {"odt", "ODT", "application/vnd.oasis.opendocument.text"},
    {"zip", "ZIP", "application/zip"},
    {"kml", "KML", "application/vnd.google-earth.kml+xml"},
    {"kmz", "KMZ", "application/vnd.google-earth.kmz"},
    {"gml", "GML", "application/gml+xml"},
    {"gpkg", "GPKG", "application/geopackage+sqlite3"},
    {"png", "PNG", "image/png"},
    {"jpeg", "JPEG", "image/jpeg"},
    {"jpg", "JPEG", "image/jpeg"},
    {"tiff", "TIFF", "image/tiff"},
    {"geotiff", "GEOTIFF", nullptr},
    {"gtfs", "GTFS", nullptr},
    {"netcdf", "NETCDF", nullptr},
    {"parquet", "PARQUET", "application/vnd.apache.parquet"},
    {"pptx", "PPTX", "application/vnd.openxmlformats-officedocument.presentationml.presentation"},
    {"dxf", "DXF", "image/vnd.dxf"},
    {"shp", "SHP", nullptr},
    {"wms", "WMS_SRVC", nullptr},
    {"wfs", "WFS_SRVC", nullptr},
    {"wmts", "WMTS_SRVC", nullptr},
    {"wcs", "WCS_SRVC", nullptr},
};

enum { TYPES = sizeof types / sizeof types[0] };

/* Whether the text starts with a media type such as "text/csv" that can be part of an IRI.
 * Parameters are ignored. */
static bool is_media_type(struct fc_span text)
{
    static const char *const top_level_types[] = {"application/", "audio/", "font/", "image/",
                                                  "message/",     "model/", "text/", "video/"};
    const char *start = (const char *)text.data;
    size_t len = strcspn(start, "; "), prefix_len = 0;
    for (size_t i = 0; i < sizeof top_level_types / sizeof top_level_types[0]; i++)
        if (strncmp(start, top_level_types[i], strlen(top_level_types[i])) == 0)
            prefix_len = strlen(top_level_types[i]);
    if (prefix_len == 0 || len <= prefix_len || len >= 128)
        return false;
    const size_t subtype_len = len - prefix_len;
    /* The subtype must have no slash, and nothing that an IRI would have to escape. */
    return strcspn(start + prefix_len, "/<>\"{}|\\^`% ") >= subtype_len;
}

/* These two return an index into `types`, or TYPES if there is no match. */
static size_t index_of_media_type(const char *name, size_t len)
{
    for (size_t i = 0; i < TYPES; i++) {
        const char *listed = types[i].media_type;
        if (listed && strlen(listed) == len && strncasecmp(listed, name, len) == 0)
            return i;
    }
    return TYPES;
}

static size_t index_of_name(const char *name)
{
    for (size_t i = 0; i < TYPES; i++)
        if (strcasecmp(types[i].name, name) == 0 || strcmp(types[i].file_type, name) == 0)
            return i;
    return TYPES;
}

/* Writes the IRI for a media type, a file type's name or an extension. It prefers the EU's
 * vocabulary unless `wants_media_type` is set. Returns false if there is no IRI. */
static bool find_type(struct fc_span text, bool wants_media_type, char buffer[FC_DCAT_ROOM_BYTES])
{
    static const char iana[] = "https://www.iana.org/assignments/media-types/";
    static const char europe[] = "http://publications.europa.eu/resource/authority/file-type/";
    const char *name = (const char *)text.data;
    bool is_media = is_media_type(text);
    const size_t len = strcspn(name, "; ");
    if (*name == '.')
        name++;
    const size_t i = is_media ? index_of_media_type(name, len) : index_of_name(name);
    if (!wants_media_type && i < TYPES)
        fc_rdf_snprintf(buffer, FC_DCAT_ROOM_BYTES, "%s%s", europe, types[i].file_type);
    else if (is_media)
        fc_rdf_snprintf(buffer, FC_DCAT_ROOM_BYTES, "%s%.*s", iana, (int)len, name);
    else if (i < TYPES && types[i].media_type)
        fc_rdf_snprintf(buffer, FC_DCAT_ROOM_BYTES, "%s%s", iana, types[i].media_type);
    else
        return false;
    return true;
}

/* Writes the EU's IRI for a language code such as "de" or "deu", or returns false. The vocabulary
 * has no regional variants, and a tag such as "de-AT" is not matched. */
static bool find_language(struct fc_span text, char buffer[FC_DCAT_ROOM_BYTES])
{
    static const char *const languages[][2] = {
        {"bg", "BUL"}, {"ca", "CAT"}, {"cs", "CES"}, {"da", "DAN"}, {"de", "DEU"}, {"el", "ELL"},
        {"en", "ENG"}, {"es", "SPA"}, {"et", "EST"}, {"eu", "EUS"}, {"fi", "FIN"}, {"fr", "FRA"},
        {"ga", "GLE"}, {"gl", "GLG"}, {"hr", "HRV"}, {"hu", "HUN"}, {"is", "ISL"}, {"it", "ITA"},
        {"lb", "LTZ"}, {"lt", "LIT"}, {"lv", "LAV"}, {"mk", "MKD"}, {"mt", "MLT"}, {"nb", "NOB"},
        {"nl", "NLD"}, {"nn", "NNO"}, {"no", "NOR"}, {"pl", "POL"}, {"pt", "POR"}, {"ro", "RON"},
        {"sk", "SLK"}, {"sl", "SLV"}, {"sq", "SQI"}, {"sr", "SRP"}, {"sv", "SWE"}, {"tr", "TUR"},
        {"uk", "UKR"}};
    static const char europe[] = "http://publications.europa.eu/resource/authority/language/";
    const char *name = (const char *)text.data;
    for (size_t i = 0; i < sizeof languages / sizeof languages[0]; i++)
        if (strcasecmp(languages[i][0], name) == 0 || strcasecmp(languages[i][1], name) == 0) {
            fc_rdf_snprintf(buffer, FC_DCAT_ROOM_BYTES, "%s%s", europe, languages[i][1]);
            return true;
        }
    return false;
}

/* Returns the datatype for a valid literal of this kind and writes its lexical form; NULL if it is
 * invalid. */
static const char *normalise_literal(enum fc_dcat_value kind, struct fc_span text,
                                     char buffer[FC_DCAT_ROOM_BYTES])
{
    const char *start = (const char *)text.data;
    if (text.len >= FC_DCAT_ROOM_BYTES)
        return nullptr;
    if (kind == FC_DCAT_DATE)
        return normalise_date(start, buffer);
    if (kind == FC_DCAT_COUNT)
        return normalise_count(text, buffer) ? FC_XSD "nonNegativeInteger" : nullptr;
    fc_rdf_snprintf(buffer, FC_DCAT_ROOM_BYTES, "%s", start);
    if (kind == FC_DCAT_DECIMAL)
        return is_decimal(text) ? FC_XSD "decimal" : nullptr;
    if (kind == FC_DCAT_DURATION)
        return is_duration(start) ? FC_XSD "duration" : nullptr;
    /* The only remaining kind is FC_DCAT_HEX. */
    if (text.len % 2 == 0 && consists_of(text, "0123456789abcdefABCDEF"))
        return FC_XSD "hexBinary";
    return nullptr;
}

/* Repairs an IRI that was written as a string literal. */
static bool repair_iri(struct fc_span text, char buffer[FC_DCAT_ROOM_BYTES])
{
    struct fc_buf iri = {};
    fc_iri_repair(text, &iri);
    bool fits = !iri.failed && iri.len > 0 && iri.len < FC_DCAT_ROOM_BYTES;
    if (fits)
        fc_rdf_snprintf(buffer, FC_DCAT_ROOM_BYTES, "%.*s", (int)iri.len, (const char *)iri.data);
    fc_buf_finish(&iri);
    return fits && fc_iri_ok(buffer);
}

/* Checks a value that must be a node. A literal is replaced if it spells an IRI, or names a known
 * file type or language. */
static enum fc_dcat_verdict fit_node(enum fc_dcat_value kind, const struct fc_rdf_term *term,
                                     struct fc_rdf_term *replacement,
                                     char buffer[FC_DCAT_ROOM_BYTES])
{
    const char *text = (const char *)term->text.data;
    if (term->kind == FC_RDF_IRI || (term->kind == FC_RDF_BLANK && kind != FC_DCAT_IRI))
        return FC_DCAT_FITS;
    *replacement = (struct fc_rdf_term){.kind = FC_RDF_IRI, .text = term->text};
    if (term->kind == FC_RDF_LITERAL && strstr(text, "://") && repair_iri(term->text, buffer)) {
        replacement->text = fc_span_str(buffer);
        return FC_DCAT_REPLACED;
    }
    if (term->kind != FC_RDF_LITERAL)
        return FC_DCAT_UNFIT;

    bool found = false;
    if (kind == FC_DCAT_MEDIA || kind == FC_DCAT_FORMAT)
        found = find_type(term->text, kind == FC_DCAT_MEDIA, buffer);
    else if (kind == FC_DCAT_LANGUAGE)
        found = find_language(term->text, buffer);
    if (!found)
        return FC_DCAT_UNFIT;
    replacement->text = fc_span_str(buffer);
    const bool has_parameters = text[strcspn(text, "; ")] != '\0';
    return has_parameters ? FC_DCAT_SHORTENED : FC_DCAT_REPLACED;
}

enum fc_dcat_verdict fc_dcat_value_fit(enum fc_dcat_value kind, const struct fc_rdf_term *term,
                                       struct fc_rdf_term *replacement,
                                       char buffer[FC_DCAT_ROOM_BYTES])
{
    const char *type;
    switch (kind) {
    case FC_DCAT_ANY:
    case FC_DCAT_RESOURCE:
        return FC_DCAT_FITS;
    case FC_DCAT_LITERAL:
        return term->kind == FC_RDF_LITERAL ? FC_DCAT_FITS : FC_DCAT_UNFIT;
    case FC_DCAT_NAME: /* must be text, but an IRI can be turned into text */
        *replacement = (struct fc_rdf_term){.kind = FC_RDF_LITERAL, .text = term->text};
        if (term->kind == FC_RDF_LITERAL)
            return FC_DCAT_FITS;
        return term->kind == FC_RDF_IRI ? FC_DCAT_REPLACED : FC_DCAT_UNFIT;
    case FC_DCAT_NODE:
    case FC_DCAT_IRI:
    case FC_DCAT_MEDIA:
    case FC_DCAT_FORMAT:
    case FC_DCAT_LANGUAGE:
        return fit_node(kind, term, replacement, buffer);
    case FC_DCAT_DATE:
    case FC_DCAT_DECIMAL:
    case FC_DCAT_DURATION:
    case FC_DCAT_COUNT:
    case FC_DCAT_HEX:
        type = term->kind == FC_RDF_LITERAL ? normalise_literal(kind, term->text, buffer) : nullptr;
        if (!type)
            return FC_DCAT_UNFIT;
        *replacement = (struct fc_rdf_term){
            .kind = FC_RDF_LITERAL, .text = fc_span_str(buffer), .datatype = fc_span_str(type)};
        if (fc_span_eq(term->datatype, replacement->datatype) &&
            fc_span_eq(term->text, replacement->text))
            return FC_DCAT_FITS;
        return FC_DCAT_REPLACED;
    }
    return FC_DCAT_UNFIT;
}
