/* What sign-in needs to know of a browser's request: its cookies, its origin, and whether it came
 * over an encrypted connection. */
#ifndef FC_NODE_HTTP_SERVER_COOKIES_H
#define FC_NODE_HTTP_SERVER_COOKIES_H

#include "node/http/server/http.h"

#define FC_CSRF_HEADER "Fedcat-CSRF"

/* The login cookie lasts only while a user signs in at the identity provider. */
enum fc_cookie { FC_COOKIE_SESSION, FC_COOKIE_LOGIN };

/* Finds `name` in a Cookie header (RFC 6265, 5.4). False unless it is there exactly once, with 64
 * hexadecimal digits: a second one may have been planted by another site of the domain. */
bool fc_cookie_parse(const char *header, const char *name, struct fc_hash *value);
bool fc_cookie_get(const struct fc_http_call *call, enum fc_cookie cookie, struct fc_hash *value);

/* A NULL `value` deletes the cookie. One response can set one cookie. */
void fc_cookie_set(struct fc_http_call *call, enum fc_cookie cookie, const struct fc_hash *value);

/* Whether a page of this server sent the request. */
bool fc_http_is_same_origin(const struct fc_http_call *call);

/* Whether the request may carry credentials: it came by HTTPS or from this machine, or the
 * operator allows plain HTTP. */
bool fc_http_is_secure(const struct fc_http_call *call);

/* Whether the request may carry a passphrase. This is stricter than fc_http_is_secure:
 * allow_plain_http does not count, nor does a request that bypassed the proxy that provides
 * HTTPS. */
bool fc_http_is_confidential(const struct fc_http_call *call);

#endif
