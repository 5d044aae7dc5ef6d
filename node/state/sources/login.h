/* A user name and password in a source's URL (RFC 3986, section 3.2.1). They are a credential like
 * a token: kept apart from the URL, they reach neither readers of /v1/sources nor entries' keys. */
#ifndef FC_NODE_STATE_SOURCES_LOGIN_H
#define FC_NODE_STATE_SOURCES_LOGIN_H

#include "store/util/bytes.h"

enum { FC_LOGIN_BYTES = 2800 }; /* "Basic " and the Base64 of the longest URL */

/* "user:password" of a URL; `data` is NULL if it has none. */
struct fc_span fc_login_in(const char *url);
/* Removes it from the URL. */
void fc_login_remove(char *url);
/* Removes it and writes it as the value of an Authorization header; leaves `header` as it is if
 * there is none. FC_E_BOUND: it is too long; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_login_take(char *url, char header[FC_LOGIN_BYTES]);

#endif
