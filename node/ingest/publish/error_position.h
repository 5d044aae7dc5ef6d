/* Where in its file a document is at fault. */
#ifndef FC_NODE_INGEST_PUBLISH_ERROR_POSITION_H
#define FC_NODE_INGEST_PUBLISH_ERROR_POSITION_H

#include "store/document/document.h"

/* A document may begin within its file: `place` is "FILE", "FILE:LINE" or "FILE:LINE:COLUMN", and
 * so is what comes of it; free it. NULL: out of memory. */
char *fc_error_position(const char *place, const struct fc_document_fault *fault);

#endif
