/* Converts geographic metadata records to GeoDCAT-AP: ISO 19139 and ISO 19115-3 with their national
 * profiles, and the Dublin Core records of CSW. https://semiceu.github.io/GeoDCAT-AP/ */
#ifndef FC_NODE_FORMATS_CONVERT_ISO_RECORD_H
#define FC_NODE_FORMATS_CONVERT_ISO_RECORD_H

#include "node/formats/convert/xml_map/xml_tree.h"
#include "node/formats/dcat_import/catalogue.h"
#include "node/formats/dcat_import/source_file.h"

/* Keys come from the record's identifier. A UUID becomes urn:uuid:..., an IRI stays, and any other
 * is appended to the service's URL after "#", or without a service to this prefix. */
#define FC_ISO_KEY_PREFIX "urn:x-iso19115:"

struct fc_iso_origin {   /* each may be NULL */
    const char *service; /* URL of the CSW that has the record, without a query */
    const char *schema;  /* its output schema there */
    const char *file;    /* URL of the file that has it */
    const char *key;     /* instead of the key made from its identifier */
};

const char *fc_iso_identifier(const struct fc_xml_node *record); /* "": it has none */

/* Adds a record to `catalogue->rdf`, which exists. Records that describe no resource are skipped
 * and reported; of two with one key, the first stays. With a service, the record is also added to
 * the inventory. May return FC_E_BOUND or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_iso_add(struct fc_catalogue *catalogue, const struct fc_xml_node *record,
                                   const struct fc_iso_origin *origin);

/* The same for a document that is one record. Invalid XML is reported in `catalogue->odds`. */
FC_MUST_USE enum fc_err fc_iso_add_bytes(struct fc_catalogue *catalogue, const char *key,
                                         struct fc_span bytes);

/* The two functions of the converter "iso19139", for files with one record or many, in any
 * envelope. node/formats/convert/converter.h describes them. */
bool fc_iso_is_file(struct fc_span text);
FC_MUST_USE enum fc_err fc_iso_add_file(struct fc_catalogue *catalogue,
                                        const struct fc_catalogue_file *file,
                                        struct fc_error *error);

#endif
