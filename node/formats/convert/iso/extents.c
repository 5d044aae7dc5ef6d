/* Spatial and temporal extents of ISO records. */
#include <stdlib.h>

#include "node/formats/convert/iso/internal.h"

/* The number with a decimal point, or NULL if it is none or out of range. */
static const char *degrees(struct fc_xml_map *map, const char *text, double most)
{
    const char *comma = strchr(text, ',');
    char *end;
    if (comma)
        text = fc_xml_format(map, "%.*s.%s", (int)(comma - text), text, comma + 1);
    double value = strtod(text, &end);
    bool decimal = text[strspn(text, "+-.0123456789eE")] == 0;
    return decimal && end != text && !*end && value >= -most && value <= most ? text : NULL;
}

void fc_iso_add_box(struct fc_xml_map *map, struct fc_xml_subject *subject,
                    const char *const sides[4])
{
    struct fc_xml_subject place = {
        .type = FC_DCT "Location", .parent = subject, .property = FC_DCT "spatial"};
    const char *w = degrees(map, sides[0], 360), *s = degrees(map, sides[1], 91);
    const char *e = degrees(map, sides[2], 360), *n = degrees(map, sides[3], 91);
    struct fc_bbox box;
    if (w && s && e && n &&
        fc_bbox_parse(fc_span_str(fc_xml_format(map, "BOX(%s %s,%s %s)", w, s, e, n)), &box)) {
        fc_xml_add_typed(map, &place, FC_DCAT "bbox",
                         box.west > box.east
                             ? fc_xml_format(map, "%s", fc_bbox_wkt(&box).text)
                             : fc_xml_format(map, "POLYGON((%s %s,%s %s,%s %s,%s %s,%s %s))", w, s,
                                             e, s, e, n, w, n, w, s),
                         "http://www.opengis.net/ont/geosparql#wktLiteral");
    } else if (sides[0][0] || sides[1][0] || sides[2][0] || sides[3][0]) {
        const char *given =
            fc_xml_format(map, "%s %s %s %s", sides[0], sides[1], sides[2], sides[3]);
        (void)fc_rdf_diagnostics_add(map->odds, FC_RDF_DIAGNOSTIC_TEXT, fc_span_str(given),
                                     fc_span_str("is not a bounding box in degrees: skipped"));
    }
}

static void add_box(struct fc_xml_map *map, struct fc_xml_subject *subject,
                    const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const char *const sides[] = {
        fc_iso_value_at(node, "westBoundLongitude"), fc_iso_value_at(node, "southBoundLatitude"),
        fc_iso_value_at(node, "eastBoundLongitude"), fc_iso_value_at(node, "northBoundLatitude")};
    (void)rule;
    fc_iso_add_box(map, subject, sides);
}

static void add_place(struct fc_xml_map *map, struct fc_xml_subject *subject,
                      const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    struct fc_xml_subject place = {
        .type = FC_DCT "Location", .parent = subject, .property = rule->property};
    if (fc_xml_is_url(fc_iso_value(node))) {
        fc_xml_add_iri(map, subject, rule->property, fc_iso_value(node));
        return;
    }
    fc_iso_add_texts(map, &place, FC_ISO_SKOS "prefLabel", node);
    fc_xml_add_iri(map, &place, FC_ISO_SKOS "exactMatch", fc_iso_href(node));
}

static const struct fc_xml_rule period[] = {
    FC_XML_RULE("beginPosition,begin/*/timePosition,timePosition", FC_DCAT "startDate", FC_XML_DATE,
                .once = true),
    FC_XML_RULE("endPosition,end/*/timePosition,timePosition", FC_DCAT "endDate", FC_XML_DATE,
                .once = true),
    FC_XML_END};

/* An extent type of "false" excludes the area. */
#define INCLUDED "geographicElement/*[!./extentTypeCode/*=false|0]"
const struct fc_xml_rule fc_iso_extent_rules[] = {
    FC_ISO_CALL(INCLUDED "[./westBoundLongitude]", NULL, add_box),
    FC_ISO_CALL(INCLUDED "/geographicIdentifier/*/code,description", FC_DCT "spatial", add_place),
    FC_XML_RULE("temporalElement/*/extent/*", FC_DCT "temporal", FC_XML_NODE,
                .type = FC_DCT "PeriodOfTime", .rules = period),
    FC_XML_END};
