/* Getting things over HTTP: one request at a time, bounded in size and time. */
#ifndef FC_NODE_OS_FETCH_H
#define FC_NODE_OS_FETCH_H

#include <stdatomic.h>
#include <stdio.h>

#include "store/util/bytes.h"
#include "store/util/url.h"

struct fc_fetch_setup {
    uint64_t timeout_ms; /* for one request, redirects included */
    /* A response that is silent for so long fails with FC_E_IO. One that only trickles for so long,
     * or outlasts `timeout_ms`, fails with FC_E_AGAIN and is not worth retrying at once. 0: none.
     */
    uint64_t stall_ms;
    size_t bytes_max;   /* of an answer, unpacked */
    const char *accept; /* media types */
    /* Addresses come from others: only those of the Internet are asked (node/os/address.h),
     * also behind a name or a redirect, or a proxy (node/os/outbound_proxy.h). */
    bool public_only;
    /* The URL comes from the operator and may be private, but its server chooses the redirects:
     * those to another host or port are treated as with `public_only`. */
    bool public_redirects;
    bool no_redirects; /* a redirect is returned as the response */
    /* For Basic or Digest authentication, as the server asks; only with `no_redirects`. NULL: none.
     */
    const char *user, *password;
    const atomic_bool *stop; /* once set, requests fail within about a second; may be NULL */
};
struct fc_fetch;
enum fc_err fc_fetch_create(const struct fc_fetch_setup *setup,
                            struct fc_fetch **fetch);
void fc_fetch_destroy(struct fc_fetch *fetch); /* NULL is fine */

/* http and https; up to five redirects, of https to https only. Appends the body, whatever the
 * status. FC_E_BOUND: larger than allowed; FC_E_IO: no answer; FC_E_ARG: no URL to ask;
 * FC_E_DENIED: an address that is not asked; `fault`, if given, is a sentence. FC_E_NOMEM. */
enum fc_err fc_fetch_get(struct fc_fetch *fetch, const char *url, struct fc_buf *out,
                         unsigned *status, struct fc_error *fault);
/* The same with a body of a media type, which a redirect takes along. After a 303 the request
 * is a GET without it. */
enum fc_err fc_fetch_post(struct fc_fetch *fetch, const char *url, const char *type,
                          struct fc_span body, struct fc_buf *out, unsigned *status,
                          struct fc_error *fault);

/* What an answer's head says; a text is empty where it says nothing, or too much. */
enum { FC_FETCH_URL_BYTES = FC_URL_BYTES };
struct fc_fetch_head {
    char url[FC_FETCH_URL_BYTES];  /* that answered, behind redirects */
    char next[FC_FETCH_URL_BYTES]; /* of a Link to what comes next */
    char type[128];                /* "text/turtle", without parameters, in small letters */
    char etag[256], modified[64];  /* by which it is asked whether anything is new */
    bool final;                    /* it is never going to change (RFC 8246) */
    bool was_sent;                 /* the request went out, whether or not an answer came */
    bool throttled;                /* a rate limiter or a bot protection has answered */
    bool wants_auth_token;         /* OpenStack's Keystone has asked for the header X-Auth-Token */
    uint64_t total_count;          /* of the list that it is a page of (X-Total-Count); or 0 */
    uint64_t retry_ms;             /* after which to ask again; 0: it does not say */
};
struct fc_fetch_request {
    const char *url;
    /* The URL and validators of a cached response. If a GET reaches that URL again and finds it
     * unchanged, the status is 304, without a body. NULL: nothing is cached. */
    const struct fc_fetch_head *known;
    const char *authorization; /* the value of that header, which no other host gets; NULL: none */
    const char *secret_header; /* the name of that header, if it is not Authorization */
    const char *type;          /* of a body that is posted; NULL: there is none */
    struct fc_span body;
    const char *method; /* NULL: POST with a body, else GET */
    FILE *file;         /* gets the answer as it arrives; NULL: it is appended to the buffer */
    uint64_t bytes_max; /* of this answer, unpacked; 0: as of all */
};
/* fc_fetch_get and fc_fetch_post that tell the head as well. With a file `out` may be NULL, and
 * FC_E_FULL: there is no more room on its disk. */
enum fc_err fc_fetch_ask(struct fc_fetch *fetch, const struct fc_fetch_request *request,
                         struct fc_buf *out, struct fc_fetch_head *head,
                         unsigned *status, struct fc_error *fault);
/* Whether the same request may succeed later. */
static inline bool fc_fetch_status_is_temporary(unsigned status)
{
    return status >= 500 || status == 429 || status == 408;
}
/* Whether a credential for `first` may be sent to `next`: it has the same scheme, host and port, or
 * is the https version of an http server. */
bool fc_fetch_is_same_server(const char *first, const char *next);
/* An address that stands in a text from `base`, made whole. False: it is none, or too long. */
bool fc_fetch_resolve(const char *base, const char *address, char out[FC_FETCH_URL_BYTES]);

/* Whether a proxy has the form [SCHEME://][USER:PASSWORD@]HOST[:PORT], with a scheme of proxies.
 */
bool fc_fetch_proxy_is_valid(const char *proxy);

#endif
