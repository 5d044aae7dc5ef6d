/* The mapping table for csw:Record, the Dublin Core form that every CSW offers. */
#include "node/formats/convert/iso/dublin_core.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/formats/convert/iso/internal.h"

/* Handles one <license>, <accessRights> or <rights> element. The first element that names a licence
 * sets the record's licence. The first that names an access level becomes only dct:accessRights.
 * All other elements, including the licence, are kept as statements of rights. */
static void add_rights(struct fc_xml_map *map, struct fc_xml_subject *subject,
                       const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    struct fc_iso_record *record = map->ctx;
    struct fc_xml_subject statement =
        fc_xml_child(subject, rule->property, FC_DCT "RightsStatement");
    if (!record->license) {
        bool linked = strcmp(node->name, "license") == 0 && fc_xml_is_url(node->text);
        record->license = linked ? node->text : fc_iso_license_in(node->text);
        fc_xml_add_iri(map, subject, FC_DCT "license", record->license);
    }
    if (fc_xml_has_property(subject, FC_DCT "accessRights") ||
        !fc_iso_add_code(map, subject, FC_DCT "accessRights", FC_CODES_ACCESS, node->text)) {
        fc_xml_add_text(map, &statement, FC_ISO_LABEL, node->text, map->language);
    }
}

static void add_link(struct fc_xml_map *map, struct fc_xml_subject *subject,
                     const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const struct fc_iso_link link = {.url = node->text,
                                     .protocol = fc_xml_text(node, "@protocol|scheme"),
                                     .function = "",
                                     .format = "",
                                     .title = fc_xml_first(node, "@name"),
                                     .description = fc_xml_first(node, "@description")};
    (void)rule;
    fc_iso_add_link(map, subject, &link);
}

/* Adds a box from its lower and upper corner. fc_iso_add_box expects west, south, east and north,
 * and records use three orders:
 * 1. Normally each corner is "longitude latitude".
 * 2. GeoNetwork claims EPSG:4326, but writes "east south" and "west north". It is recognised by the
 * lower corner's first number being the larger.
 * 3. Otherwise, in EPSG:4326, each corner is "latitude longitude". */
void fc_iso_map_corners(struct fc_xml_map *map, struct fc_xml_subject *subject,
                        const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    char lower[2][40], upper[2][40];
    (void)rule;
    if (sscanf(fc_xml_text(node, "LowerCorner"), "%39s %39s", lower[0], lower[1]) != 2 ||
        sscanf(fc_xml_text(node, "UpperCorner"), "%39s %39s", upper[0], upper[1]) != 2) {
        return;
    }
    if (!strstr(fc_xml_text(node, "@crs"), "4326"))
        fc_iso_add_box(map, subject, (const char *[]){lower[0], lower[1], upper[0], upper[1]});
    else if (strtod(lower[0], nullptr) > strtod(upper[0], nullptr))
        fc_iso_add_box(map, subject, (const char *[]){upper[0], lower[1], lower[0], upper[1]});
    else
        fc_iso_add_box(map, subject, (const char *[]){lower[1], lower[0], upper[1], upper[0]});
}

/* Each row maps the elements at a path to a property. In a path, "." is the record itself, "a|b"
 * matches either name, and "a,b" matches all of a before b. A row with `once` applies only while
 * the property has no value. */
const struct fc_xml_rule fc_iso_dublin_core_rules[] = {
    FC_ISO_CALL(".", nullptr, fc_xml_map_titles, .type = "title"),
    FC_XML_RULE("alternative", FC_DCT "alternative", FC_XML_TEXT),
    FC_XML_RULE("abstract|description", FC_DCT "description", FC_XML_TEXT),
    FC_XML_RULE("identifier", FC_DCT "identifier", FC_XML_PLAIN),
    FC_XML_RULE("subject", FC_DCAT "keyword", FC_XML_TEXT),
    FC_XML_RULE("type", FC_DCT "type", FC_XML_IRI),
    FC_XML_RULE("publisher", FC_DCT "publisher", FC_XML_AGENT, .once = true),
    FC_XML_RULE("creator", FC_DCT "creator", FC_XML_AGENT),
    FC_XML_RULE("contributor", FC_DCT "contributor", FC_XML_AGENT),
    FC_XML_RULE("created", FC_DCT "created", FC_XML_DATE, .once = true),
    FC_XML_RULE("issued", FC_DCT "issued", FC_XML_DATE, .once = true),
    FC_XML_RULE("modified,date", FC_DCT "modified", FC_XML_DATE, .once = true),
    FC_XML_RULE("format", FC_DCT "format", FC_XML_PLAIN),
    FC_XML_RULE("relation", FC_DCT "relation", FC_XML_IRI),
    FC_ISO_CALL("source", FC_DCT "provenance", fc_iso_map_texts,
                .type = FC_DCT "ProvenanceStatement"),
    FC_ISO_CALL("spatial|coverage", FC_DCT "spatial", fc_iso_map_texts, .type = FC_DCT "Location"),
    FC_ISO_CALL("language", FC_DCT "language", fc_iso_map_language),
    FC_ISO_CALL("license,accessRights,rights", FC_DCT "rights", add_rights),
    FC_ISO_CALL("URI|references", nullptr, add_link),
    FC_ISO_CALL("BoundingBox|WGS84BoundingBox", nullptr, fc_iso_map_corners),
    FC_XML_END};
