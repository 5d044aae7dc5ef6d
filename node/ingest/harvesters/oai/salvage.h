/* Repair of an OAI-PMH response that is not well-formed. Servers paste stored XML into their
 * responses, so one record can spoil a page, and PHP prints warnings around it. */
#ifndef FC_NODE_INGEST_HARVESTERS_OAI_SALVAGE_H
#define FC_NODE_INGEST_HARVESTERS_OAI_SALVAGE_H

#include "store/util/bytes.h"

/* Appends a repaired copy of the response to `out`. Text outside the root element is dropped, and
 * so are XML declarations inside records. A record that is still malformed is reduced to its
 * header, with the reason in the attribute "malformed". Returns FC_E_FORMAT if the response is
 * truncated, or FC_E_NOMEM. */
enum fc_err fc_oai_salvage(struct fc_span bytes, struct fc_buf *out);

#endif
