/* A user name and password in a source's URL (RFC 3986, section 3.2.1). They are a credential like
 * a token: kept apart from the URL, they reach neither readers of /v1/sources nor entries' keys. */
#ifndef FC_NODE_STATE_SOURCES_URL_CREDENTIALS_H
#define FC_NODE_STATE_SOURCES_URL_CREDENTIALS_H

#include "store/util/bytes.h"
#include "store/util/json/json.h"

enum { FC_LOGIN_BYTES = 2800 }; /* "Basic " and the Base64 of the longest URL */

/* Returns the "user:password" part of a URL, pointing into it. `data` is NULL if it has none. */
struct fc_span fc_url_credentials_find(const char *url);

/* Removes "user:password@" from the URL, in place. */
void fc_url_credentials_remove(char *url);

/* Removes the user and password from the URL, and writes them as the value of an Authorization
 * header. Leaves `header` unchanged if the URL has none. Returns FC_E_BOUND if they are too long,
 * or FC_E_NOMEM. */
enum fc_err fc_url_credentials_extract(char *url, char header[FC_LOGIN_BYTES]);

#endif
