/* The metadata formats of OAI-PMH records. Each function appends one XML element, which declares
 * its own namespaces, and includes the entry's parts. Store errors; FC_E_NOMEM. */
#ifndef FC_NODE_HTTP_OAI_METADATA_H
#define FC_NODE_HTTP_OAI_METADATA_H

#include "node/formats/dcat_export/export.h"
#include "node/http/interop/dcat_others.h"

#define FC_PMH_DC_NAMESPACE "http://www.openarchives.org/OAI/2.0/oai_dc/"
#define FC_PMH_DC_SCHEMA    "http://www.openarchives.org/OAI/2.0/oai_dc.xsd"
#define FC_PMH_XSI          "xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\""

/* oai_dc: unqualified Dublin Core, from the entry's description. */
FC_MUST_USE enum fc_err fc_pmh_write_dublin_core(struct fc_replica *replica,
                                                 const struct fc_dcat_entry *entry,
                                                 struct fc_buf *out);
/* dcat_ap: RDF/XML with the entry, its agents and its catalogue record, as /dcat has them. `base`
 * is the node's URL and `contexts` the operator's folder. */
FC_MUST_USE enum fc_err fc_pmh_write_dcat(struct fc_dcat_http_others *others, const char *base,
                                          const char *contexts, const struct fc_dcat_entry *entry,
                                          struct fc_buf *out);

#endif
