/* What came over HTTP, by what servers say of it and by how it begins. */
#ifndef FC_NODE_INGEST_CRAWL_MEDIA_H
#define FC_NODE_INGEST_CRAWL_MEDIA_H

#include "store/rdf/parse/read.h"

/* What a media type means by itself; 0: nothing, or more than one thing. */
enum fc_rdf_syntax fc_media_type(const char *type);
/* `type` in small letters without parameters; 0: neither it nor the address nor the beginning
 * tells.
 */
enum fc_rdf_syntax fc_media_syntax(const char *type, const char *url, struct fc_span body);
bool fc_media_is_html(const char *type, struct fc_span body);

#endif
