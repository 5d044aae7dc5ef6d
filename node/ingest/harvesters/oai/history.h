/* The versions of an OAI-PMH repository's records. They are collected in the catalogue's graph
 * while pages are read, and the newest one of each record is then converted. */
#ifndef FC_NODE_INGEST_HARVESTERS_OAI_HISTORY_H
#define FC_NODE_INGEST_HARVESTERS_OAI_HISTORY_H

#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/harvesters/oai/request.h"

/* Adds a record of a response; `number` tells apart records without an identifier. The graph must
 * exist. Fails with FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_oai_history_add(struct fc_catalogue *catalogue, const struct fc_oai_request *request,
                               const struct fc_oai_record *record, uint64_t number);

/* Replaces the history with the statements of each record's newest version. Fails with FC_E_BOUND
 * or FC_E_NOMEM. */
enum fc_err fc_oai_history_convert(struct fc_catalogue *catalogue);

#endif
