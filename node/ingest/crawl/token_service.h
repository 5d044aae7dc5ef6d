/* Client of a token service: the OAuth 2 client credentials grant (RFC 6749, section 4.4), which
 * the secure token service of the Decentralized Claims Protocol (DCP) also uses. */
#ifndef FC_NODE_INGEST_CRAWL_TOKEN_SERVICE_H
#define FC_NODE_INGEST_CRAWL_TOKEN_SERVICE_H

#include "node/state/sources/token_supply.h"

struct fc_token_service;
/* `supply` and `secret` must outlive the client. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_token_service_create(const struct fc_token_supply *supply,
                                                struct fc_span secret,
                                                struct fc_token_service **service);
void fc_token_service_destroy(struct fc_token_service *service); /* NULL is fine */

/* Appends a new bearer token. FC_E_IO: the service is temporarily unavailable; FC_E_DENIED: it gave
 * no token. `fault` quotes nothing from the response but a standard error code, because harvest
 * reports are public. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_token_service_get(struct fc_token_service *service, struct fc_buf *token,
                                             char *fault, size_t fault_bytes);

#endif
