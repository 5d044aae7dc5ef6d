/* The metadata formats of OAI-PMH records. Each function appends one XML element, which declares
 * its own namespaces, and includes the entry's parts. Store errors; FC_E_NOMEM. */
#ifndef FC_NODE_HTTP_OAI_METADATA_H
#define FC_NODE_HTTP_OAI_METADATA_H

#include "node/formats/dcat_export/export.h"
#include "node/http/interop/dcat_lookup.h"

#define FC_PMH_DC_NAMESPACE "http://www.openarchives.org/OAI/2.0/oai_dc/"
#define FC_PMH_DC_SCHEMA    "http://www.openarchives.org/OAI/2.0/oai_dc.xsd"
#define FC_PMH_XSI          "xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\""

#endif
