/* Client of a token service: the OAuth 2 client credentials grant (RFC 6749, section 4.4), which
 * the secure token service of the Decentralized Claims Protocol (DCP) also uses. */
#ifndef FC_NODE_INGEST_CRAWL_TOKEN_SERVICE_H
#define FC_NODE_INGEST_CRAWL_TOKEN_SERVICE_H

#include "node/state/sources/token_supply.h"
#include "node/state/sources/url_credentials.h"

struct fc_token_service;

/* Creates a client. `supply` has the service's URL, the client id and the scopes, and `secret` is
 * the client secret. Both must outlive the client. Fails only with FC_E_NOMEM. */
enum fc_err fc_token_service_create(const struct fc_token_supply *supply, struct fc_span secret,
                                    struct fc_token_service **service);

/* Accepts NULL. */
void fc_token_service_destroy(struct fc_token_service *service);

/* Appends a new bearer token. Returns FC_E_IO if the service is temporarily unavailable;
 * FC_E_DENIED if it gave no token. `error` quotes nothing from the response but a standard error
 * code, because harvest reports are public. May fail with FC_E_NOMEM. */
enum fc_err fc_token_service_get(struct fc_token_service *service, struct fc_buf *token,
                                 struct fc_error *error);

/* Overwrites a buffer that holds a secret, and frees it. */
void fc_token_wipe_buffer(struct fc_buf *secret);

#endif
