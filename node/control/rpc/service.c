#include "node/control/rpc/service.h"

#include <stdio.h>
#include <string.h>

#include "node/control/rpc/call.h"

enum { REQUEST_FIELDS = 3, RESPONSE_FIELDS = 3, TEXT_BYTES_MAX = 1024, ATTEMPTS = 4 };
enum { ARGUMENTS_MAX = 12, RELEASE_BYTES = 31 };

static const struct {
    const char *name;
    enum fc_err (*handle)(struct fc_call *call);
    bool writes;
} verbs[] = {
#define FC_VERB_ROW(name, handler, number, writes) [number] = {#name, fc_service_##handler, writes},
    FC_VERB_TABLE(FC_VERB_ROW)
#undef FC_VERB_ROW
};

const char *fc_verb_name(enum fc_verb verb)
{
    return (size_t)verb < sizeof verbs / sizeof verbs[0] ? verbs[verb].name : NULL;
}

bool fc_verb_writes(enum fc_verb verb)
{
    return verbs[verb].writes;
}

void fc_service_request(enum fc_verb verb, struct fc_span arguments, struct fc_buf *out)
{
    fc_pack_array(out, REQUEST_FIELDS);
    fc_pack_str(out, fc_span_str(FEDCAT_VERSION));
    fc_pack_uint(out, (uint64_t)verb);
    fc_pack_bin(out, arguments);
}

enum fc_err fc_service_parse(struct fc_span request, enum fc_verb *verb, struct fc_span *arguments)
{
    struct fc_unpack in;
    fc_unpack_init(&in, request);
    fc_unpack_array(&in, REQUEST_FIELDS, REQUEST_FIELDS);
    if (in.err != FC_OK) {
        return in.err;
    }
    if (!fc_span_eq(fc_unpack_str(&in, RELEASE_BYTES), fc_span_str(FEDCAT_VERSION))) {
        return FC_E_DENIED;
    }
    *verb = (enum fc_verb)fc_unpack_uint(&in, INT16_MAX);
    *arguments = fc_unpack_bin(&in, FC_REQUEST_BYTES_MAX);
    enum fc_err err = fc_unpack_end(&in);
    if (err != FC_OK) {
        return err;
    }
    return fc_verb_name(*verb) ? FC_OK : FC_E_FORMAT;
}

void fc_service_response(enum fc_err code, const char *text, struct fc_span body,
                         struct fc_buf *out)
{
    fc_pack_array(out, RESPONSE_FIELDS);
    fc_pack_uint(out, (uint64_t) - (int)code);
    fc_pack_str(out, fc_span_str(text));
    fc_pack_bin(out, body);
}

enum fc_err fc_service_read(struct fc_span response, enum fc_err *code, struct fc_span *text,
                            struct fc_span *body)
{
    struct fc_unpack in;
    fc_unpack_init(&in, response);
    fc_unpack_array(&in, RESPONSE_FIELDS, RESPONSE_FIELDS);
    *code = (enum fc_err) - (int)fc_unpack_uint(&in, INT16_MAX);
    *text = fc_unpack_str(&in, TEXT_BYTES_MAX);
    *body = fc_unpack_bin(&in, FC_RESPONSE_BODY_BYTES_MAX);
    return fc_unpack_end(&in);
}

enum fc_err fc_service_hello(struct fc_call *call)
{
    return fc_call_ready(call);
}

/* Errors after which a write transaction cannot go on. */
static bool ends_transaction(enum fc_err err)
{
    return err == FC_E_NOMEM || err == FC_E_FULL || err == FC_E_IO || err == FC_E_CORRUPT ||
           err == FC_E_MAP_FULL;
}

enum fc_err fc_call_undo(struct fc_call *call, enum fc_err err)
{
    if (ends_transaction(err) && !call->is_store_sound)
        return err; /* the caller aborts */
    fc_replica_abort(call->replica);
    const enum fc_err begun = fc_replica_begin(call->replica);
    if (begun == FC_OK)
        return err;
    call->is_store_sound = false;
    return ends_transaction(begun) ? begun : FC_E_IO;
}

/* A verb that writes needs the replica's write transaction open; the caller commits before the
 * response leaves. Returned is FC_OK, or the store error after which it can only be aborted. */
static enum fc_err handle(struct fc_service *service, struct fc_span request, uint64_t now_ms,
                          struct fc_buf *response)
{
    struct fc_call call = {.service = service, .replica = service->replica, .now_ms = now_ms};
    struct fc_span arguments;
    enum fc_verb verb;
    enum fc_err err = fc_service_parse(request, &verb, &arguments);
    if (err != FC_OK) {
        fc_service_response(err, err == FC_E_DENIED ? FC_OTHER_RELEASE : "the request is malformed",
                            fc_span(NULL, 0), response);
        return fc_buf_check(response);
    }
    fc_unpack_init(&call.in, arguments);
    fc_unpack_array(&call.in, 0, ARGUMENTS_MAX);
    err = verbs[verb].handle(&call);
    if (err == FC_OK) {
        err = fc_buf_check(&call.body);
    }
    if (err == FC_OK && call.json) {
        err = fc_json_write(call.json, &call.body);
    }
    fc_json_destroy(call.json);
    fc_service_response(err, call.text, err == FC_OK ? fc_buf_span(&call.body) : fc_span(NULL, 0),
                        response);
    fc_buf_finish(&call.body);
    if (fc_buf_check(response) != FC_OK) {
        return FC_E_NOMEM;
    }
    return verbs[verb].writes && ends_transaction(err) && !call.is_store_sound ? err : FC_OK;
}

enum fc_err fc_service_begin(struct fc_replica *replica, uint64_t room_bytes)
{
    enum fc_err err = fc_kv_reserve(fc_replica_kv(replica), room_bytes);
    return err == FC_OK ? fc_replica_begin(replica) : err;
}

enum fc_err fc_service_end(struct fc_replica *replica, enum fc_err err)
{
    if (err == FC_OK) {
        return fc_replica_commit(replica);
    }
    fc_replica_abort(replica);
    return err;
}

static enum fc_err attempt(struct fc_service *service, struct fc_span request, uint64_t now_ms,
                           struct fc_buf *response)
{
    /* Rows, tree nodes and index entries: a few times what came in, and pages copied on write. */
    enum fc_err err = fc_service_begin(service->replica, 4 * request.len + 4 * 1024 * 1024);
    if (err != FC_OK) {
        return err;
    }
    return fc_service_end(service->replica, handle(service, request, now_ms, response));
}

/* A signed delta is published sooner or later, since signing another would fork the feed. An
 * earlier one counts too: the request may be a repetition of it. */
static bool may_take_effect(struct fc_service *service, enum fc_verb verb)
{
    if (verb == FC_VERB_AUTHOR) {
        return service->signed_change.version > 0 ||
               fc_author_is_ahead(service->home, service->replica);
    }
    return verb == FC_VERB_SUBMIT_DELTA || verb == FC_VERB_SUBMIT_PART || verb == FC_VERB_SUBMIT_RECORD;
}

void fc_service_conclude(struct fc_service *service, enum fc_verb verb, enum fc_err err,
                         size_t start, struct fc_buf *response)
{
    if (err != FC_OK) {
        char text[TEXT_BYTES_MAX] = "";
        if (may_take_effect(service, verb)) {
            snprintf(text, sizeof text, FC_OUTCOME_UNKNOWN, fc_err_text(err));
        }
        response->len = start;
        fc_service_response(err, text, fc_span(NULL, 0), response);
    }
    service->signed_change = (struct fc_signed_change){0};
}

enum fc_err fc_service_run(struct fc_service *service, struct fc_span request, uint64_t now_ms,
                           struct fc_buf *response)
{
    enum fc_verb verb;
    struct fc_span arguments;
    size_t start = response->len;
    enum fc_err err = fc_service_parse(request, &verb, &arguments);
    if (err != FC_OK || !verbs[verb].writes) {
        return handle(service, request, now_ms, response);
    }
    for (int i = 0; i < ATTEMPTS; i++) {
        response->len = start;
        err = attempt(service, request, now_ms, response);
        if (err != FC_E_MAP_FULL) {
            break;
        }
    }
    fc_service_conclude(service, verb, err, start, response);
    return err;
}

bool fc_service_is_offline(const struct fc_service *service)
{
    return !service->core && !service->snapshot && !fc_replica_writing(service->replica);
}

enum fc_err fc_service_call(struct fc_service *service, enum fc_verb verb, struct fc_buf *arguments,
                            uint64_t now_ms, enum fc_err *code)
{
    struct fc_buf request = {0}, response = {0};
    struct fc_span text, body;
    fc_service_request(verb, fc_buf_span(arguments), &request);
    enum fc_err err = arguments->failed ? FC_E_NOMEM : fc_buf_check(&request);
    *code = FC_OK;
    if (err == FC_OK) {
        err = fc_service_run(service, fc_buf_span(&request), now_ms, &response);
    }
    if (err == FC_OK) {
        err = fc_service_read(fc_buf_span(&response), code, &text, &body);
    }
    fc_buf_finish(arguments);
    fc_buf_finish(&request);
    fc_buf_finish(&response);
    return err;
}

enum fc_err fc_service_look(struct fc_service *service, struct fc_span request, uint64_t now_ms,
                            struct fc_buf *response)
{
    return handle(service, request, now_ms, response);
}
