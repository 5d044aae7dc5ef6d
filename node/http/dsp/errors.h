/* Error responses of the Dataspace Protocol 2025-1 (CatalogError and related types), with the
 * protocol's context, a machine-readable code and a human-readable reason. */
#ifndef FC_NODE_HTTP_DSP_ERRORS_H
#define FC_NODE_HTTP_DSP_ERRORS_H

#include "node/http/server/http.h"

/* Responds with a CatalogError. */
void fc_dsp_refuse(struct fc_http_call *call, unsigned status, const char *code, const char *format,
                   ...) __attribute__((format(printf, 4, 5)));

/* Responds with the CatalogError and HTTP status for one of our error codes. */
void fc_dsp_refuse_err(struct fc_http_call *call, enum fc_err err);

/* A callback for struct fc_http_group: adds the members of a CatalogError to an error that the HTTP
 * server itself sends. */
void fc_dsp_fault(struct fc_json *json, const char *detail);

/* Route handlers that answer 404 to a contract negotiation or a data transfer. This node only lists
 * offers; those operations belong to the provider's own server, its "connector". */
void fc_dsp_no_negotiation(struct fc_http_call *call);
void fc_dsp_no_transfer(struct fc_http_call *call);

#endif
