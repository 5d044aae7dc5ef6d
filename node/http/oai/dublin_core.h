/* The oai_dc metadata format of OAI-PMH: unqualified Dublin Core, made from an entry's
 * description. */
#ifndef FC_NODE_HTTP_OAI_DUBLIN_CORE_H
#define FC_NODE_HTTP_OAI_DUBLIN_CORE_H

#include "node/formats/dcat_export/export.h"
#include "store/core/replica/replica.h"

#define FC_PMH_DC_NAMESPACE "http://www.openarchives.org/OAI/2.0/oai_dc/"
#define FC_PMH_DC_SCHEMA    "http://www.openarchives.org/OAI/2.0/oai_dc.xsd"
#define FC_PMH_XSI          "xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\""

/* Appends an <oai_dc:dc> element for the entry, including the parts of a large dataset. Returns
 * FC_E_NOMEM or the store's errors. */
enum fc_err fc_pmh_write_dublin_core(struct fc_replica *replica, const struct fc_dcat_entry *entry,
                                     struct fc_buf *out);

#endif
