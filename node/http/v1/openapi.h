/* Embedded OpenAPI 3.1 description, which compile.c makes of node/http/v1/openapi.json. */
#ifndef FC_NODE_HTTP_V1_OPENAPI_H
#define FC_NODE_HTTP_V1_OPENAPI_H

#include "store/util/bytes.h"

struct fc_span fc_openapi(void);

#endif
