#include "node/http/dsp/errors.h"

#include <stdarg.h>
#include <stdio.h>

#include "node/control/rpc/withheld.h"
#include "node/formats/dsp/dataset.h"
#include "node/formats/dsp/message.h"

static void write_reason(struct fc_json *json, const char *type, const char *reason)
{
    fc_dsp_context(json);
    fc_json_text(json, "@type", type);
    fc_json_array(json, "reason");
    fc_json_text(json, nullptr, reason);
    fc_json_end(json);
}

void fc_dsp_refuse(struct fc_http_call *call, unsigned status, const char *code, const char *format,
                   ...)
{
    /* The size allows for a reason that explains why an entry is withheld. */
    char reason[FC_WITHHELD_BYTES + 64];
    va_list args;
    va_start(args, format);
    vsnprintf(reason, sizeof reason, format, args);
    va_end(args);
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    write_reason(json, "CatalogError", reason);
    fc_json_text(json, "code", code);
    fc_json_end(json);
    fc_http_reply_json(call, status, json);
}

void fc_dsp_refuse_err(struct fc_http_call *call, enum fc_err err)
{
    fc_dsp_refuse(call, fc_http_status_of(err), fc_err_name(err),
                  "The catalogue cannot be read: %s.", fc_err_text(err));
}

void fc_dsp_fault(struct fc_json *json, const char *detail)
{
    write_reason(json, "CatalogError", detail);
}

/* -- provider-only endpoints ------------------------------------------------------------------- */

/* Refuses a "process", which is the protocol's word for a negotiation or a transfer. The error must
 * have the consumer's and the provider's id of the process. They are copied from the request, or
 * replaced by a placeholder. */
static void refuse_process(struct fc_http_call *call, const char *type, const char *reason)
{
    static const char *const names[] = {"consumerPid", "providerPid"};
    struct fc_json_value *message = nullptr;
    struct fc_json *json = fc_json_create();
    enum fc_err err = fc_json_parse(fc_http_body(call), &message, nullptr);
    fc_json_object(json, nullptr);
    write_reason(json, type, reason);
    fc_json_text(json, "code", "BROKER");
    for (size_t i = 0; i < 2; i++) {
        const char *pid =
            err == FC_OK ? fc_json_as_text(fc_dsp_member(message, names[i])) : nullptr;
        fc_json_text(json, names[i], pid ? pid : "urn:fedcat:none");
    }
    fc_json_end(json);
    fc_json_free(message);
    fc_http_reply_json(call, 404, json);
}

void fc_dsp_no_negotiation(struct fc_http_call *call)
{
    refuse_process(call, "ContractNegotiationError",
                   "This node only lists third-party offers and does not make contracts. Negotiate "
                   "with the provider, at the endpointURL of the dataset's accessService.");
}

void fc_dsp_no_transfer(struct fc_http_call *call)
{
    refuse_process(call, "TransferError",
                   "This node only lists third-party offers and does not hold their data. Request "
                   "the transfer from the provider's connector, with which the contract was made.");
}
