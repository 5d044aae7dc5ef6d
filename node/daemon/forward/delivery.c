#include "node/daemon/forward/delivery.h"

#include <stdlib.h>
#include <string.h>

#include "node/os/fetch.h"
#include "node/state/pending/contacts.h"

enum { TIMEOUT_MS = 30 * 1000, RESPONSE_BYTES = 256 * 1024 };

/* Text from another server ends up in the log and on terminals. */
static void make_printable(char *text)
{
    for (; *text; text++)
        if ((unsigned char)*text < ' ' || (unsigned char)*text > '~')
            *text = '?';
}

/* Interprets a node's response to one record, and stores the reason for a failure or refusal. */
static enum fc_delivery_result classify_response(struct fc_delivery *delivery,
                                                 const struct fc_delivery_request *request,
                                                 unsigned status,
                                                 const struct fc_json_value *answer)
{
    const char *code = fc_json_get_text(answer, "code");
    const char *detail = fc_json_get_text(answer, "detail");
    /* STALE means that the node has something newer, so a finished record need not be sent
     * again. */
    bool stale = code && strcmp(code, fc_err_name(FC_E_STALE)) == 0;
    /* The status alone proves nothing, because a proxy's login page also has status 200. Look for
     * the member that a node's response has. */
    bool confirmed = fc_json_get(answer, request->finished ? "record" : "application") != nullptr;
    if ((status / 100 == 2 && confirmed) || (request->finished && stale))
        return FC_DELIVERY_ACCEPTED;
    /* Every error response of a fedcat node has a code and a detail, so one without them is from
     * something else. The exception is 413 (too large), which always counts as a refusal of this
     * record. */
    if ((!code || !detail) && status != 413) {
        snprintf(delivery->failure, sizeof delivery->failure,
                 "HTTP %u, and not from a fedcat node: check the URL and its proxy", status);
        return FC_DELIVERY_UNSENT;
    }

    /* These codes mean that our share of the node's queue, or the whole queue, is full. The node
     * itself works, so only this item is refused. */
    bool queue_limit = code && (strcmp(code, "SHARE") == 0 || strcmp(code, "APPLICATIONS") == 0);
    if ((status >= 500 || status == 429) && !queue_limit) {
        snprintf(delivery->failure, sizeof delivery->failure, "HTTP %u: %s", status, detail);
        return FC_DELIVERY_UNSENT;
    }

    if (status == 400 || status == 404 || status == 405 || status == 413)
        snprintf(delivery->refusal, sizeof delivery->refusal,
                 "HTTP %u: the node does not take this record; pass it on as a file", status);
    else
        snprintf(delivery->refusal, sizeof delivery->refusal, "HTTP %u: %s", status, detail);
    return FC_DELIVERY_REFUSED;
}

static void send_record(struct fc_delivery *delivery, struct fc_fetch *fetch,
                        struct fc_delivery_request *request)
{
    struct fc_buf body = {};
    struct fc_json_value *answer = nullptr;
    struct fc_error error = {};
    unsigned status = 0;
    struct fc_fetch_head head;
    /* With `secret_header`, the value of `authorization` is sent in that header instead. Here it
     * carries the applicant's contact details. */
    const struct fc_fetch_request post = {.url = request->url,
                                          .authorization = (const char *)request->contact.data,
                                          .secret_header = FC_CONTACT_HEADER,
                                          .type = "application/vnd.fedcat.record",
                                          .body = fc_buf_span(&request->body)};
    enum fc_err err = fc_fetch_ask(fetch, &post, &body, &head, &status, &error);
    fc_error_copy_text(&error, delivery->failure, sizeof delivery->failure);
    if (err == FC_OK) {
        bool is_json = fc_json_parse(fc_buf_span(&body), &answer, nullptr) == FC_OK;
        request->result = classify_response(delivery, request, status, is_json ? answer : nullptr);
    } else if (!delivery->failure[0]) {
        snprintf(delivery->failure, sizeof delivery->failure, "%s", fc_err_text(err));
    }
    fc_json_free(answer);
    fc_buf_finish(&body);
}

static void send_notice(struct fc_delivery *delivery, struct fc_fetch *fetch)
{
    struct fc_buf body = {};
    unsigned status = 0;
    enum fc_err err =
        fc_fetch_post(fetch, delivery->requests[0].url, "application/json",
                      fc_buf_span(&delivery->requests[0].body), &body, &status, nullptr);
    fc_buf_finish(&body);
    if (status / 100 == 2)
        for (uint32_t i = 0; i < delivery->count; i++)
            delivery->requests[i].result = FC_DELIVERY_ACCEPTED;
    else if (err == FC_OK)
        snprintf(delivery->failure, sizeof delivery->failure, "HTTP %u", status);
    else
        snprintf(delivery->failure, sizeof delivery->failure,
                 "no response: check the host name, the port and the TLS certificate");
}

static void run_delivery(void *ctx)
{
    struct fc_delivery *delivery = ctx;
    const struct fc_fetch_setup setup = {.timeout_ms = TIMEOUT_MS,
                                         .bytes_max = RESPONSE_BYTES,
                                         .accept = "application/json",
                                         .public_redirects = true,
                                         .stop = delivery->stop};
    struct fc_fetch *fetch = nullptr;
    enum fc_err err = fc_fetch_create(&setup, &fetch);
    if (err != FC_OK)
        snprintf(delivery->failure, sizeof delivery->failure, "%s", fc_err_text(err));
    else if (delivery->webhook)
        send_notice(delivery, fetch);
    for (uint32_t i = 0; !delivery->webhook && i < delivery->count && !delivery->failure[0]; i++)
        send_record(delivery, fetch, &delivery->requests[i]);
    fc_fetch_destroy(fetch);
    make_printable(delivery->failure);
    make_printable(delivery->refusal);
}

void fc_delivery_start(struct fc_delivery *delivery)
{
    static const struct fc_call_kind kind = {"forward-send", FC_THREAD_BLOCKING};
    fc_call_start(&delivery->call, &kind, run_delivery, delivery);
}

void fc_delivery_finish(struct fc_delivery *delivery)
{
    fc_call_wait(&delivery->call);
    for (uint32_t i = 0; i < delivery->count; i++) {
        free(delivery->requests[i].url);
        fc_buf_finish(&delivery->requests[i].body);
        fc_buf_finish(&delivery->requests[i].contact);
    }
    memset(delivery, 0, sizeof *delivery);
}
