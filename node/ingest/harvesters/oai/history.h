/* The versions of a repository's records. They are collected in the catalogue's graph while pages
 * are read, and the newest one of each record is then converted. */
#ifndef FC_NODE_INGEST_HARVESTERS_OAI_HISTORY_H
#define FC_NODE_INGEST_HARVESTERS_OAI_HISTORY_H

#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/harvesters/oai/request.h"

/* Adds a record of a response; `number` tells apart records without an identifier. The graph must
 * exist. Errors of both: FC_E_BOUND, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_oai_history_add(struct fc_catalogue *catalogue,
                                           const struct fc_oai_request *request,
                                           const struct fc_oai_record *record, uint64_t number);
FC_MUST_USE enum fc_err fc_oai_history_settle(struct fc_catalogue *catalogue);

/* The GetRecord URL for an entry's key; false if the key does not show the record's identifier. */
bool fc_oai_history_address(const char *url, const char *key, char out[FC_FETCH_URL_BYTES]);

#endif
