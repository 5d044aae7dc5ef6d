/* Request parsing and error responses shared by the XFSC routes. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "node/formats/input/documents.h"
#include "node/http/interop/interop_publish.h"
#include "node/http/server/text.h"
#include "node/http/xfsc/xfsc.h"

void fc_xfsc_refuse(struct fc_http_call *call, unsigned status, const char *code,
                    const char *format, ...)
{
    char message[FC_WITHHELD_BYTES + 64];
    va_list args;
    va_start(args, format);
    vsnprintf(message, sizeof message, format, args);
    va_end(args);
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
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

void fc_xfsc_refuse_answer(struct fc_http_call *call, enum fc_err code, struct fc_span text)
{
    const char *plain = fc_err_text(code);
    struct fc_span said = text.len > 0 ? text : fc_span_str(plain);
    fc_xfsc_refuse(call, fc_http_status_of(code), fc_err_name(code), "%.*s.", (int)said.len,
                   (const char *)said.data);
}

void fc_xfsc_fault(struct fc_json *json, const char *detail)
{
    fc_json_text(json, "message", detail);
}

static bool read_document(struct fc_http_call *call, bool is_entry, struct fc_buf *hold,
                          struct fc_span *content, struct fc_document *document)
{
    const char *type = fc_http_header(call, "Content-Type");
    struct fc_span body = fc_http_body(call);
    struct fc_document_fault fault;
    char place[48] = "";
    if (fc_is_form(type) && !fc_form_file(type, body, &body)) {
        fc_xfsc_refuse(call, 400, "client_error", "The form has no file or is incomplete.");
        return false;
    }
    enum fc_err err = fc_documents_single(body, hold, content, &fault);
    if (err == FC_OK) {
        err = fc_document_read(*content, document, &fault);
    }
    if (err == FC_E_SUBJECT && !is_entry) {
        err = fc_document_index(*content, document, NULL, NULL);
    }
    if (err != FC_OK) {
        if (fault.line > 0) {
            snprintf(place, sizeof place, "line %u, column %u: ", fault.line, fault.column);
        }
        fc_xfsc_refuse(call, 400, "client_error", "%s%s.", place,
                       fault.text[0] ? fault.text : fc_err_text(err));
    }
    return err == FC_OK;
}

bool fc_xfsc_document(struct fc_http_call *call, struct fc_buf *hold, struct fc_span *content,
                      struct fc_document *document)
{
    return read_document(call, true, hold, content, document);
}

bool fc_xfsc_is_issued(struct fc_http_call *call, const struct fc_document *document)
{
    static const char *const types[] = {"application/vc", "application/vp"};
    bool enveloped = strncmp(document->media_type, types[0], strlen(types[0])) == 0 ||
                     strncmp(document->media_type, types[1], strlen(types[1])) == 0;
    bool credential =
        strcmp(document->format, "loire") == 0 || strcmp(document->format, "tagus") == 0;
    if (!enveloped || !credential || (document->issuer && document->issuer[0])) {
        return true;
    }
    fc_xfsc_refuse(call, 422, "verification_error", "The credential has no issuer.");
    return false;
}

bool fc_xfsc_statement(struct fc_http_call *call, struct fc_buf *hold, struct fc_span *content,
                       struct fc_document *document)
{
    return read_document(call, false, hold, content, document);
}

bool fc_xfsc_query_bool(struct fc_http_call *call, const char *name, bool *out)
{
    struct fc_span text;
    if (!fc_http_query(call, name, &text)) {
        return true;
    }
    *out = fc_span_eq(text, fc_span_str("true"));
    if (!*out && !fc_span_eq(text, fc_span_str("false"))) {
        fc_xfsc_refuse(call, 400, "client_error", "%s must be true or false.", name);
        return false;
    }
    return true;
}

bool fc_xfsc_caller(struct fc_http_call *call, struct fc_replica *replica, struct fc_hash *out)
{
    return fc_interop_caller(call, replica, out) == FC_OK;
}

bool fc_xfsc_authorize(struct fc_http_call *call, struct fc_replica *replica, struct fc_hash *out)
{
    enum fc_err err = fc_interop_caller(call, replica, out);
    if (err == FC_E_MISSING || err == FC_E_DENIED) {
        fc_http_set(call, "WWW-Authenticate", "Bearer realm=\"fedcat\"");
        fc_xfsc_refuse(call, 401, "unauthorized", "A valid bearer token is required.");
    } else if (err == FC_E_PERMISSION) {
        fc_xfsc_refuse(call, 403, "forbidden_error",
                       "The token is not valid for the feed that \"participant\" specifies.");
    } else if (err == FC_E_ARG) {
        fc_xfsc_refuse(call, 400, "client_error", "\"participant\" must be 64 hexadecimal digits.");
    } else if (err != FC_OK) {
        fc_xfsc_refuse_err(call, err, "The tokens cannot be read");
    }
    return err == FC_OK;
}

bool fc_xfsc_hash_read(struct fc_span text, struct fc_hash *out)
{
    char digits[65];
    if (text.len != 64) {
        return false;
    }
    memcpy(digits, text.data, 64);
    digits[64] = 0;
    return fc_unhex(digits, out->b, 32) == FC_OK;
}
