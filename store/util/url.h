/* URLs and IRIs: their components, queries and percent-encoding (RFC 3986).
 *
 * Splitting never fails and changes nothing, because catalogues are full of addresses that a strict
 * parser refuses, and all nodes must read them alike. Where a request goes is decided by libcurl's
 * own parser (node/os/fetch.c). */
#ifndef FC_STORE_UTIL_URL_H
#define FC_STORE_UTIL_URL_H

#include "store/util/bytes.h"

enum { FC_URL_BYTES = 2048 }; /* of a buffer for a URL that is requested */

/* The components of a URL, which point into its text. The first five are consecutive and include
 * their delimiters; an absent one is empty. The last three lie within `authority`, and exclude
 * their delimiters. */
struct fc_url {
    struct fc_span scheme;    /* "https:" */
    struct fc_span authority; /* "//anna@[2001:db8::1]:8443" */
    struct fc_span path;      /* "/data" */
    struct fc_span query;     /* "?page=2" */
    struct fc_span fragment;  /* "#top" */
    struct fc_span user;      /* "anna"; its data is NULL if there is no "@" */
    struct fc_span host;      /* "[2001:db8::1]" */
    struct fc_span port;      /* "8443" */
};

struct fc_url fc_url_split(struct fc_span text);

/* Splits an address that a person typed: without "scheme://", it begins with the authority. */
struct fc_url fc_url_split_typed(const char *text);

/* Returns where the path begins, which is where the origin ends. */
static inline const char *fc_url_path(const char *url)
{
    return (const char *)fc_url_split(fc_span_str(url)).path.data;
}

/* Returns the length of the scheme with its colon, or 0 for a relative reference. */
size_t fc_url_scheme_len(struct fc_span text);

/* Whether the URL begins with http:// or https://, ignoring case. */
bool fc_url_is_web(struct fc_span text);

/* The host of a URL or of a did:web; empty if there is none. */
struct fc_span fc_url_host(struct fc_span iri);

/* "www.city.example" as "city.example". */
struct fc_span fc_host_without_www(struct fc_span host);

/* Whether a URL or did:web is in the domain of another: https://data.city.example/1 is in that of
 * https://city.example/ and of did:web:city.example. False if either has no host. */
bool fc_url_domain_contains(struct fc_span domain_iri, struct fc_span iri);

struct fc_url_parameter {
    struct fc_span whole, name; /* "page=2" and "page" */
    struct fc_span value;       /* still encoded; its data is NULL if there is no "=" */
};

/* Returns the query with its "?", or an empty span. */
struct fc_span fc_url_query(const char *url);

/* Consumes the next non-empty parameter of `*query`, which begins with "?" or "&". Returns false if
 * there are no more. */
bool fc_url_next_parameter(struct fc_span *query, struct fc_url_parameter *parameter);

/* Writes a parameter's decoded value to `out`. If the parameter is absent, writes "" and returns
 * false. */
bool fc_url_query_get(const char *url, const char *name, char out[FC_URL_BYTES]);

/* Copies the URL without its fragment and the named parameters; `names` is NULL-terminated. */
void fc_url_query_without(const char *url, const char *const *names, char out[FC_URL_BYTES]);

/* Appends a parameter and encodes its value. False if the URL would be too long. */
bool fc_url_query_add(char url[FC_URL_BYTES], const char *name, const char *value);

/* Appends `text` with %XX decoded. Fails with FC_E_FORMAT for an invalid escape or a NUL, or with
 * FC_E_NOMEM. */
enum fc_err fc_percent_decode(struct fc_span text, bool plus_is_space, struct fc_buf *out);

/* Appends `text` with all but unreserved characters escaped. */
void fc_percent_encode(struct fc_span text, struct fc_buf *out);

#endif
