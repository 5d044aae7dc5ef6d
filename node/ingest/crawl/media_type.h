/* Syntax detection for HTTP responses, from the media type and the first bytes. */
#ifndef FC_NODE_INGEST_CRAWL_MEDIA_TYPE_H
#define FC_NODE_INGEST_CRAWL_MEDIA_TYPE_H

#include "store/rdf/parse/read.h"

/* The syntax that a media type implies; 0 if it is unknown or ambiguous. */
enum fc_rdf_syntax fc_media_type_syntax(const char *type);

/* Detects a response's syntax. `type` is lower case without parameters. Returns 0 if neither the
 * type, the URL nor the content identifies the syntax. */
enum fc_rdf_syntax fc_media_detect_syntax(const char *type, const char *url, struct fc_span body);
bool fc_media_is_html(const char *type, struct fc_span body);

#endif
