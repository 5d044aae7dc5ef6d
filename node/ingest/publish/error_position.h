/* File position of an error in a document. */
#ifndef FC_NODE_INGEST_PUBLISH_ERROR_POSITION_H
#define FC_NODE_INGEST_PUBLISH_ERROR_POSITION_H

#include "store/model/description/document.h"

/* A document may start in the middle of its file. `place` and the result are "FILE", "FILE:LINE" or
 * "FILE:LINE:COLUMN". Free the result. NULL: out of memory. */
char *fc_error_position(const char *place, const struct fc_document_fault *fault);

#endif
