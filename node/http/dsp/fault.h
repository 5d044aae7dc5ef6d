/* Errors as connectors know them: CatalogError and its like (Dataspace Protocol 2025-1), with the
 * protocol's context, a code for programs and a reason for people. */
#ifndef FC_NODE_HTTP_DSP_FAULT_H
#define FC_NODE_HTTP_DSP_FAULT_H

#include "node/http/server/http.h"

void fc_dsp_refuse(struct fc_http_call *call, unsigned status, const char *code, const char *format,
                   ...) __attribute__((format(printf, 4, 5)));
void fc_dsp_refuse_err(struct fc_http_call *call, enum fc_err err);
/* What the server itself refuses below the protocol's path (fc_http_group). */
void fc_dsp_fault(struct fc_json *json, const char *detail);

/* Handlers for what only a provider's connector does. */
void fc_dsp_no_negotiation(struct fc_http_call *call);
void fc_dsp_no_transfer(struct fc_http_call *call);

#endif
