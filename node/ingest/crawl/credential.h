/* The credential with which a source is harvested: the Authorization header of each request, an API
 * key in its query, or both. It is never displayed.
 *
 * The header is either fixed (a token file, or a user name and password), or comes from a command
 * or a token service. Those two are consulted for every request, because dataspace connectors
 * accept each token only once. */
#ifndef FC_NODE_INGEST_CRAWL_CREDENTIAL_H
#define FC_NODE_INGEST_CRAWL_CREDENTIAL_H

#include "node/os/fetch.h"
#include "node/state/sources/source.h"

struct fc_crawl_credential;

/* Reads the source's token file or client secret. `*credential` is NULL if the source has no
 * credential. Returns FC_E_FORMAT if the file is not a single line; FC_E_MISSING, FC_E_IO,
 * FC_E_BOUND, each with a message in `error`, or FC_E_NOMEM. */
enum fc_err fc_credential_create(const struct fc_source *source,
                                 struct fc_crawl_credential **credential, struct fc_error *error);
void fc_credential_destroy(struct fc_crawl_credential *credential); /* NULL is fine */

/* Sends an HTTP request with fc_fetch_ask. The credential, which may be NULL, is added only if the
 * request goes to the host of `source_url`. A bare token is sent as "Bearer TOKEN", anything else
 * unchanged. If OpenStack's Keystone refuses that, the token goes in the header X-Auth-Token.
 *
 * An API key goes only to the host of the URL that it was typed in. It is taken out of the body,
 * the head and the error, so no caller ever sees it. `request->file` must be open for reading too.
 *
 * If no token can be obtained, nothing is sent. The error is then FC_E_IO if an immediate retry may
 * help, and otherwise FC_E_AGAIN, so that the crawler does not conclude that the page is gone. */
enum fc_err fc_credential_fetch(struct fc_crawl_credential *credential, const char *source_url,
                                struct fc_fetch *fetch, const struct fc_fetch_request *request,
                                struct fc_buf *out, struct fc_fetch_head *head, unsigned *status,
                                struct fc_error *error);

/* The explanation for a status with which a server denies access; NULL for any other. `used` is the
 * credential that was sent, or NULL. */
const char *fc_credential_explain_refusal(const struct fc_crawl_credential *used, unsigned status);

/* Reads a file of one line into the empty `text`. `what` describes the file in error messages, such
 * as "token file". */
enum fc_err fc_credential_read_secret(const char *what, const char *path, struct fc_buf *text,
                                      struct fc_error *error);

#endif
