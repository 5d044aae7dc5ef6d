/* XFSC's schemas and validation, on the federation's rule set. A schema's id is its file's name. */
#ifndef FC_NODE_HTTP_XFSC_XFSC_SCHEMAS_H
#define FC_NODE_HTTP_XFSC_XFSC_SCHEMAS_H

#include "node/http/xfsc/xfsc.h"

/* xfsc_schemas.c */
fc_http_handler fc_xfsc_schemas, fc_xfsc_schema, fc_xfsc_schema_latest, fc_xfsc_schema_change;

/* xfsc_validate.c */
fc_http_handler fc_xfsc_validate;
/* If verifySchema or strict is true, judges the document and sets `*judged` (or NULL) when some
 * shape applied. False: the call has been answered. */
bool fc_xfsc_check_schema(struct fc_http_call *call, struct fc_span content, bool *judged);

#endif
