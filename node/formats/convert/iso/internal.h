/* Declarations shared by the files that convert ISO metadata records to GeoDCAT-AP.
 *
 * ISO's XML alternates between property elements, such as <title>, and class elements, such as the
 * <CharacterString> inside it. The rules' paths step over class elements with a wildcard, which
 * lets one table serve both ISO 19139 and ISO 19115-3.
 *
 * The fc_iso_add_ functions add RDF statements about `subject` through the mapper `map`
 * (xml_map.h). */
#ifndef FC_NODE_FORMATS_CONVERT_ISO_INTERNAL_H
#define FC_NODE_FORMATS_CONVERT_ISO_INTERNAL_H

#include "node/formats/convert/iso/record.h"
#include "node/formats/convert/xml_map/xml_map.h"
#include "store/model/codes/codes.h"
#include "store/rdf/graph/names.h"

#define FC_ISO_GEODCAT "http://data.europa.eu/930/"
#define FC_ISO_INSPIRE "http://inspire.ec.europa.eu/"
#define FC_ISO_LABEL   "http://www.w3.org/2000/01/rdf-schema#label"
#define FC_ISO_SKOS    "http://www.w3.org/2004/02/skos/core#"

/* A rule that passes each match of the path `from` to a callback, to add the property `to`. */
#define FC_ISO_CALL(from, to, ...) FC_XML_RULE(from, to, FC_XML_CALL, .call = __VA_ARGS__)

/* The record that is being converted; the mapper's `ctx`. */
struct fc_iso_record {
    const struct fc_xml_node *root;
    const struct fc_xml_node *resource; /* its identification section */
    const struct fc_iso_origin *origin;
    const struct fc_xml_node *const *locales; /* the declared locales, ending with NULL */
    bool is_service;
    const char *license; /* the IRI of the licence that the distributions get, or NULL */
};

/* These return the text or code in a property element. The first takes the element itself, which
 * may be NULL, and the second takes the first element at `path`. An absent value is "". The results
 * point into the tree. */
const char *fc_iso_value(const struct fc_xml_node *property);
const char *fc_iso_value_at(const struct fc_xml_node *node, const char *path);

/* Returns the link of a property element or of its anchor, or "". */
const char *fc_iso_href(const struct fc_xml_node *property);

/* Looks up a language. Returns NULL if it is unknown. */
const struct fc_code *fc_iso_language(const char *text);

/* Adds the text of the property element `node` and its translations, each with its language tag. */
void fc_iso_add_texts(struct fc_xml_map *map, struct fc_xml_subject *subject, const char *property,
                      const struct fc_xml_node *node);

/* Looks `text` up in a code list, and adds the code's preferred IRI. Returns false, having added
 * nothing, if the list has no IRI for it. */
bool fc_iso_add_code(struct fc_xml_map *map, struct fc_xml_subject *subject, const char *property,
                     enum fc_code_list list, const char *text);

/* Returns the decoded value of a URL's query parameter, or "". The name is compared without regard
 * to case. */
const char *fc_iso_parameter(struct fc_xml_map *map, const char *url, const char *name);

/* Returns the entry key for the record with this identifier, or NULL if `id` is empty. */
const char *fc_iso_key(struct fc_xml_map *map, const char *id);

/* Rule callbacks for simple values, described in values.c. */
fc_xml_callback fc_iso_map_texts, fc_iso_map_plain, fc_iso_map_code, fc_iso_map_language,
    fc_iso_map_reference;

/* Adds a location with a bounding box: west, south, east and north, as the record writes them. */
void fc_iso_add_box(struct fc_xml_map *map, struct fc_xml_subject *subject,
                    const char *const sides[4]);

/* Returns the IRI of the licence that a text names or links to, or NULL. */
const char *fc_iso_license_in(const char *text);

/* An online resource of a record. Absent strings are "". */
struct fc_iso_link {
    const char *url, *protocol, *function;
    const char *format; /* the default, used if neither protocol nor URL shows a format */
    const struct fc_xml_node *title, *description; /* may be NULL */
};

/* Adds a link as a distribution, a web page or a service's endpoint, whichever it appears to be. */
void fc_iso_add_link(struct fc_xml_map *map, struct fc_xml_subject *subject,
                     const struct fc_iso_link *link);

/* Rule callbacks for constraints (rights.c) and online resources (resources.c). */
fc_xml_callback fc_iso_map_rights, fc_iso_map_links, fc_iso_map_format, fc_iso_map_operation,
    fc_iso_map_served_dataset;

/* The rule tables for an ISO record, for its extents, and for a Dublin Core record. */
extern const struct fc_xml_rule fc_iso_rules[], fc_iso_extent_rules[], fc_iso_dublin_core_rules[];

/* Adds the record's parties by their roles, and chooses its publisher and contact point. */
void fc_iso_map_parties(struct fc_xml_map *map, struct fc_xml_subject *subject,
                        const struct fc_xml_node *node, const struct fc_xml_rule *rule);

#endif
