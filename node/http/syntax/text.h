/* What a client's bytes say: paths, queries, header fields. Bounded, and without memory of its own.
 */
#ifndef FC_NODE_HTTP_SERVER_TEXT_H
#define FC_NODE_HTTP_SERVER_TEXT_H

#include "store/util/bytes.h"

/* The next name and value of a query, both still encoded; `*rest` moves on. False at its end. */
bool fc_query_next(struct fc_span *rest, struct fc_span *name, struct fc_span *value);

enum { FC_PATTERN_PARAMS_MAX = 6 };
struct fc_pattern_param {
    struct fc_span name;  /* in the pattern */
    struct fc_span value; /* in the path, still encoded */
};
/* Whether a path fits a route's pattern (node/http/server/http.h), and what its names stand for. */
bool fc_pattern_match(const char *pattern, struct fc_span path,
                      struct fc_pattern_param params[FC_PATTERN_PARAMS_MAX], size_t *count);

enum fc_coding { FC_CODING_NONE, FC_CODING_GZIP, FC_CODING_ZSTD };
const char *fc_coding_name(enum fc_coding coding); /* "gzip"; NULL for none */
/* The one to use for an Accept-Encoding (RFC 9110, 12.5.3): the most wanted, zstd before gzip. NULL
 * is none. */
enum fc_coding fc_coding_choose(const char *accept_encoding);

/* Whether an If-None-Match (RFC 9110, 13.1.2) holds the very tag `tag`; "*" holds any. */
bool fc_etag_held(const char *if_none_match, const char *tag);
/* The same of an entity, whose tag has the suffix of a coding or none. */
bool fc_etag_listed(const char *if_none_match, const char *tag);

/* Whether an If-Match (RFC 9110, 13.1.1) holds it: as above, and weak tags count for nothing. */
bool fc_etag_listed_strongly(const char *if_match, const char *tag);

/* The token of "Bearer <token>"; empty when it is none. */
struct fc_span fc_bearer(const char *authorization);

/* How much an Accept (RFC 9110, 12.5.1) wants a media type ("text/event-stream"), in thousandths: 0
 * not at all, which quality 0 says as well. NULL wants any. */
unsigned fc_accept_weight(const char *accept, const char *media_type);
/* Whether it takes it at all. */
bool fc_accepts(const char *accept, const char *media_type);

/* What a document is written in, by its media type (RFC 6839). */
enum fc_syntax { FC_SYNTAX_OTHER, FC_SYNTAX_JSON, FC_SYNTAX_JWT };
enum fc_syntax fc_syntax_of(struct fc_span type);

/* Whether a Content-Type says that the body is a form with files (RFC 7578); NULL is none. */
bool fc_is_form(const char *content_type);
/* The part of such a body that is called "file", else the first. False: there is none. */
bool fc_form_file(const char *content_type, struct fc_span body, struct fc_span *file);

#endif
