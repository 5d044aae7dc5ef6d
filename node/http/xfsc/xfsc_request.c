/* Error responses, query parameters and the identity of the caller, shared by the XFSC routes. */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/http/interop/interop_publish.h"
#include "node/http/xfsc/xfsc.h"

/* Answers with an error in XFSC's format, {"code": ..., "message": ...}. */
void fc_xfsc_refuse(struct fc_http_call *call, unsigned status, const char *code,
                    const char *format, ...)
{
    /* The size allows for the text that explains why content is withheld. */
    char message[FC_WITHHELD_BYTES + 64];
    va_list args;
    va_start(args, format);
    vsnprintf(message, sizeof message, format, args);
    va_end(args);
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "code", code);
    fc_json_text(json, "message", message);
    fc_json_end(json);
    fc_http_reply_json(call, status, json);
}

void fc_xfsc_refuse_err(struct fc_http_call *call, enum fc_err err, const char *what)
{
    fc_xfsc_refuse(call, fc_http_status_of(err), fc_err_name(err), "%s: %s.", what,
                   fc_err_text(err));
}

/* Responds with an error from the daemon, using its message `text` if there is one. */
void fc_xfsc_refuse_answer(struct fc_http_call *call, enum fc_err code, struct fc_span text)
{
    const char *default_text = fc_err_text(code);
    struct fc_span message = text.len > 0 ? text : fc_span_str(default_text);
    fc_xfsc_refuse(call, fc_http_status_of(code), fc_err_name(code), "%.*s.", (int)message.len,
                   (const char *)message.data);
}

/* Allocates zeroed state that lives as long as the call. Returns NULL after sending an error
 * response. */
void *fc_xfsc_keep_new(struct fc_http_call *call, size_t size, void (*destroy)(void *kept))
{
    void *kept = calloc(1, size);
    if (kept)
        fc_http_keep(call, kept, destroy);
    else
        fc_xfsc_refuse_err(call, FC_E_NOMEM, "The request cannot be processed");
    return kept;
}

/* Adds XFSC's "message" to an error that the HTTP server itself sends. */
void fc_xfsc_fault(struct fc_json *json, const char *detail)
{
    fc_json_text(json, "message", detail);
}

bool fc_xfsc_query_bool(struct fc_http_call *call, const char *name, bool *out)
{
    struct fc_span text;
    if (!fc_http_query(call, name, &text) || fc_http_parse_bool(text, out))
        return true;
    fc_xfsc_refuse(call, 400, "client_error", "%s must be " FC_HTTP_BOOL_WORDS ".", name);
    return false;
}

/* Finds the participant that the request's token is for. Returns false, without responding, if
 * there is none. */
bool fc_xfsc_caller(struct fc_http_call *call, struct fc_replica *replica, struct fc_hash *out)
{
    return fc_interop_caller(call, replica, out) == FC_OK;
}

/* Like fc_xfsc_caller, but sends an error response on failure. */
bool fc_xfsc_authorize(struct fc_http_call *call, struct fc_replica *replica, struct fc_hash *out)
{
    enum fc_err err = fc_interop_caller(call, replica, out);
    if (err == FC_E_DENIED) {
        fc_http_set(call, "WWW-Authenticate", "Bearer realm=\"fedcat\"");
        fc_xfsc_refuse(call, 401, "unauthorized", "A valid bearer token is required.");
    } else if (err == FC_E_PERMISSION) {
        fc_xfsc_refuse(call, 403, "forbidden_error",
                       "The token is not valid for the feed that \"participant\" specifies.");
    } else if (err == FC_E_ARG) {
        fc_xfsc_refuse(call, 400, "client_error", "\"participant\" must be 64 hexadecimal digits.");
    }
    return err == FC_OK;
}
