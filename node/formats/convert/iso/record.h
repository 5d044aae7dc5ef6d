/* Converts geographic metadata records to GeoDCAT-AP: ISO 19139 and ISO 19115-3 with their national
 * profiles, and the Dublin Core records of CSW. https://semiceu.github.io/GeoDCAT-AP/ */
#ifndef FC_NODE_FORMATS_CONVERT_ISO_RECORD_H
#define FC_NODE_FORMATS_CONVERT_ISO_RECORD_H

#include "node/formats/convert/xml_map/xml_tree.h"
#include "node/formats/dcat_import/catalogue.h"
#include "node/formats/dcat_import/source_file.h"

/* An entry's key is made from the record's identifier. A UUID becomes "urn:uuid:...", and an IRI is
 * used as it is. Any other identifier is appended to the URL of the catalogue service (CSW) after a
 * "#", or to this prefix if the record is not from a service. */
#define FC_ISO_KEY_PREFIX "urn:x-iso19115:"

/* Where a record came from. Each member may be NULL. */
struct fc_iso_origin {
    const char *service; /* URL of the CSW that has the record, without a query */
    const char *schema;  /* the outputSchema with which the CSW serves it */
    const char *file;    /* URL of the file that has it */
    const char *key;     /* overrides the key made from its identifier */
};

/* Returns a record's identifier, or "" if it has none. */
const char *fc_iso_identifier(const struct fc_xml_node *record);

/* Converts a record and adds it to `catalogue->rdf`, which must exist. A record that describes no
 * resource is skipped and reported. If two records have the same key, the first wins. If
 * `origin->service` is set, the record is also noted in `catalogue->inventory`, which a harvest
 * uses to detect deletions. May return FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_iso_add(struct fc_catalogue *catalogue, const struct fc_xml_node *record,
                       const struct fc_iso_origin *origin);

/* Like fc_iso_add, for an XML document that consists of one record. Invalid XML is not an error; it
 * is reported in the catalogue's diagnostics, `catalogue->odds`. */
enum fc_err fc_iso_add_bytes(struct fc_catalogue *catalogue, const char *key, struct fc_span bytes);

/* The two functions of the converter "iso19139", for files with one record or many, in any
 * envelope. node/formats/convert/converter.h describes them. */
bool fc_iso_is_file(struct fc_span text);
enum fc_err fc_iso_add_file(struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
                            struct fc_error *error);

#endif
