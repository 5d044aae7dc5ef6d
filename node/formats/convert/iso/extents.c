/* Spatial and temporal extents of ISO records. */
#include "node/formats/convert/iso/internal.h"
#include "store/model/codes/bbox.h"

void fc_iso_add_box(struct fc_xml_map *map, struct fc_xml_subject *subject,
                    const char *const sides[4])
{
    struct fc_xml_subject place = fc_xml_child(subject, FC_DCT "spatial", FC_DCT "Location");
    const char *numbers[4];
    /* Some records write a decimal comma. Replace it with a point. */
    for (size_t i = 0; i < 4; i++) {
        const char *text = sides[i], *comma = strchr(text, ',');
        numbers[i] =
            comma ? fc_xml_sprintf(map, "%.*s.%s", (int)(comma - text), text, comma + 1) : text;
    }
    fc_xml_add_box(map, &place, numbers);
}

/* Adds the box around a polygon; the rule below applies this only to an extent without a bounding
 * box. The positions inherit their reference system and dimension from enclosing elements, so all
 * three are put into one GML element for fc_bbox_parse. */
static void add_polygon(struct fc_xml_map *map, struct fc_xml_subject *subject,
                        const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    struct fc_xml_subject place = fc_xml_child(subject, rule->property, FC_DCT "Location");
    const char *system = "", *dimensions = "", *positions = node->text;
    struct fc_bbox box;
    for (const struct fc_xml_node *at = node; at; at = at->parent) {
        if (!system[0])
            system = fc_xml_text(at, "@srsName");
        if (!dimensions[0])
            dimensions = fc_xml_text(at, "@srsDimension");
    }
    const char *gml = fc_xml_sprintf(map, "<posList srsName='%s' srsDimension='%s'>%s</posList>",
                                     system[0] ? system : "CRS84", dimensions, positions);
    if (fc_bbox_parse(fc_span_str(gml), &box))
        fc_xml_add_typed(map, &place, FC_DCAT "bbox",
                         fc_xml_sprintf(map, "%s", fc_bbox_wkt(&box).text),
                         "http://www.opengis.net/ont/geosparql#wktLiteral");
    else
        (void)fc_rdf_diagnostics_add(map->diagnostics, FC_RDF_DIAGNOSTIC_LEFT_OUT,
                                     fc_span_str("a polygon that is not in degrees"),
                                     fc_span_str(""));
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

/* Adds a place that is given by name. If the name is a URL, it is used as the place's IRI. */
static void add_place(struct fc_xml_map *map, struct fc_xml_subject *subject,
                      const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    struct fc_xml_subject place = fc_xml_child(subject, rule->property, FC_DCT "Location");
    if (fc_xml_is_url(fc_iso_value(node))) {
        fc_xml_add_iri(map, subject, rule->property, fc_iso_value(node));
        return;
    }
    fc_iso_add_texts(map, &place, FC_ISO_SKOS "prefLabel", node);
    fc_xml_add_iri(map, &place, FC_ISO_SKOS "exactMatch", fc_iso_href(node));
}

/* The ends of a period. A single instant, <timePosition>, is both the start and the end. */
static const struct fc_xml_rule period[] = {
    FC_XML_RULE("beginPosition,begin/*/timePosition,timePosition", FC_DCAT "startDate", FC_XML_DATE,
                .once = true),
    FC_XML_RULE("endPosition,end/*/timePosition,timePosition", FC_DCAT "endDate", FC_XML_DATE,
                .once = true),
    FC_XML_END};

/* The path of the geographic elements that belong to the extent. An extent type of "false" would
 * exclude the area.
 *
 * In these paths, "[./a]" requires a child a, "[!./a]" forbids one, "|" separates alternatives, and
 * "," separates whole paths. xml_map/xml_tree.h has the full syntax. */
#define INCLUDED "geographicElement/*[!./extentTypeCode/*=false|0]"
const struct fc_xml_rule fc_iso_extent_rules[] = {
    FC_ISO_CALL(INCLUDED "[./westBoundLongitude]", nullptr, add_box),
    /* Polygons, if the extent has no bounding box. */
    FC_ISO_CALL(".[!./geographicElement/*/westBoundLongitude]/" INCLUDED
                "/polygon/**/posList|coordinates",
                FC_DCT "spatial", add_polygon),
    /* Place names: geographic identifiers, and the extent's description unless the extent is only
     * temporal or vertical. */
    FC_ISO_CALL(INCLUDED
                "/geographicIdentifier/*/code,.[./geographicElement/*]/description,"
                ".[!./geographicElement/*][!./temporalElement/*][!./verticalElement/*]/description",
                FC_DCT "spatial", add_place),
    FC_XML_RULE("temporalElement/*/extent/*", FC_DCT "temporal", FC_XML_NODE,
                .type = FC_DCT "PeriodOfTime", .rules = period),
    FC_XML_END};
