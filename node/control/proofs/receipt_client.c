#include "node/control/proofs/receipt_client.h"

#include <poll.h>
#include <string.h>

#include "node/os/fetch_retry.h"
#include "store/util/json/json.h"
#include "store/util/text.h"

static void append_url(const char *base, const struct fc_proof *proof, struct fc_buf *out)
{
    size_t len = strlen(base);
    while (len > 0 && base[len - 1] == '/')
        len--;
    fc_buf_format(out, "%.*s/v1/participants/%s/receipt?head=%s", (int)len, base,
                  fc_hex_of(&proof->participant), fc_hex_of(&proof->head_hash));
    fc_buf_append(out, "", 1);
}

/* Turns an HTTP error response into an error code and a message. A fedcat node sends a JSON body
 * with "code" and "detail". */
static enum fc_err explain_status(unsigned status, const struct fc_fetch_head *head,
                                  struct fc_span body, struct fc_error *error)
{
    struct fc_json_value *problem = nullptr;
    const bool is_json = fc_json_parse(body, &problem, nullptr) == FC_OK;
    const char *code = is_json ? fc_json_get_text(problem, "code") : nullptr;
    const char *detail = is_json ? fc_json_get_text(problem, "detail") : nullptr;
    enum fc_err err = FC_E_DENIED;
    const bool is_from_node =
        code && detail && fc_text_valid(fc_span_str(detail), 1, FC_TEXT_BYTES_MAX);
    if (fc_fetch_says_later(status, head))
        err = FC_E_AGAIN;
    if (!is_from_node && (err == FC_E_AGAIN || fc_fetch_status_is_temporary(status))) {
        char text[100];
        fc_fetch_explain_later(status, head, text, sizeof text);
        err = fc_error_set(error, FC_E_AGAIN, "It %s.", text);
    } else if (!is_from_node) {
        (void)fc_error_set(error, err,
                           "It returned HTTP %u, and does not seem to be a fedcat node.", status);
    } else if (status == 404) {
        (void)fc_error_set(error, err,
                           "It gives no receipts at this URL: give that of its front page.");
    } else {
        if (strcmp(code, "OTHER_HEAD") == 0)
            err = FC_E_STALE;
        else if (status == 401)
            err = FC_E_PERMISSION;
        (void)fc_error_set(error, err, "%s", detail);
    }
    fc_json_free(problem);
    return err;
}

static enum fc_err download(const struct fc_receipt_query *query, struct fc_receipt_source *source,
                            const struct fc_proof *proof, struct fc_buf *out)
{
    const struct fc_fetch_setup setup = {.timeout_ms = query->timeout_ms,
                                         .bytes_max = FC_RECEIPT_BYTES_MAX,
                                         .accept = FC_RECEIPT_MEDIA_TYPE,
                                         .public_only = source->public_only,
                                         .public_redirects = true};
    struct fc_fetch *fetch = nullptr;
    struct fc_fetch_head head;
    struct fc_buf url = {};
    unsigned status = 0;
    append_url(source->url, proof, &url);
    const struct fc_fetch_request request = {.url = (const char *)url.data,
                                             .authorization = source->authorization};
    enum fc_err err = url.failed ? FC_E_NOMEM : fc_fetch_create(&setup, &fetch);
    for (struct fc_fetch_retry retry = {}; err == FC_OK;) {
        fc_buf_clear(out);
        err = fc_fetch_ask(fetch, &request, out, &head, &status, &source->error);
        const uint64_t delay_ms = fc_fetch_retry_delay_ms(&retry, err, status, &head);
        if (delay_ms == 0 || !query->may_wait)
            break;
        (void)poll(nullptr, 0, (int)delay_ms);
    }
    fc_fetch_destroy(fetch);
    fc_buf_finish(&url);

    if (err == FC_OK && status != 200)
        return explain_status(status, &head, fc_buf_span(out), &source->error);
    if (err == FC_OK)
        return FC_OK;
    /* The cause would tell a stranger which names exist in this node's network. */
    if (source->public_only)
        return fc_error_set(&source->error, err, "It cannot be reached at a public address.");
    return fc_error_set(&source->error, err, "It cannot be reached: %s.",
                        source->error.text[0] ? source->error.text : fc_err_text(err));
}

/* Verifies the last of `count` receipts in the way that the proof's recipient will: it attaches all
 * of them to the proof, in the scratch buffer `out`, and checks the whole. In the messages, "it" is
 * the node that gave the receipt. */
static enum fc_err verify_last(const struct fc_receipt_query *query, const struct fc_span *receipts,
                               uint32_t count, struct fc_buf *out, struct fc_error *error)
{
    struct fc_proof proof;
    enum fc_err err = fc_receipts_attach(query->proof, receipts, count, out);
    if (err == FC_OK)
        err = fc_proof_check(fc_buf_span(out), &query->federation, fc_verifier_plain(), &proof);
    if (err == FC_E_DENIED)
        return fc_error_set(error, err, "It follows another charter than this node does.");
    if (err != FC_OK)
        return fc_error_set(error, err, "Its answer is not a valid receipt: %s.", fc_err_text(err));
    if (proof.receipt_count != count)
        return fc_error_set(error, FC_E_KNOWN,
                            "Its receipt adds nothing: it is from a member that has already given "
                            "one, or is not for this version.");
    return FC_OK;
}

enum fc_err fc_receipts_collect(struct fc_receipt_query *query, struct fc_buf *out)
{
    struct fc_buf responses[FC_RECEIPTS_MAX] = {{0}}, trial = {};
    struct fc_span receipts[FC_RECEIPTS_MAX];
    struct fc_proof proof;
    query->receipt_count = 0;
    enum fc_err err = fc_proof_check(query->proof, &query->federation, fc_verifier_plain(), &proof);
    for (uint32_t i = 0; err == FC_OK && i < query->source_count; i++) {
        struct fc_receipt_source *source = &query->sources[i];
        fc_error_clear(&source->error);
        source->err = download(query, source, &proof, &responses[i]);
        if (source->err != FC_OK)
            continue;
        receipts[query->receipt_count] = fc_buf_span(&responses[i]);
        fc_buf_clear(&trial);
        source->err =
            verify_last(query, receipts, query->receipt_count + 1, &trial, &source->error);
        if (source->err == FC_OK)
            query->receipt_count++;
    }
    if (err == FC_OK && query->receipt_count > 0)
        err = fc_receipts_attach(query->proof, receipts, query->receipt_count, out);
    for (size_t i = 0; i < FC_RECEIPTS_MAX; i++)
        fc_buf_finish(&responses[i]);
    fc_buf_finish(&trial);
    return err;
}
