#include "node/ingest/crawl/fetch_retry.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <time.h>

#include "node/formats/input/diagnostics.h"
#include "node/ingest/crawl/credential.h"
#include "node/ingest/crawl/page_files.h"
#include "node/os/clock.h"

enum {
    TRIES = 3,
    ERROR_TEXT_BYTES = 2048,
    PATIENCE_MS = 60 * 1000, /* wait for a busy server before other sources get a turn */
    MESSAGE_BYTES_MAX = 512 * 1024 * 1024, /* for harvesters that read responses in memory */
};

void fc_answer_rest(uint64_t ms)
{
    struct timespec left = {.tv_sec = (time_t)(ms / 1000), .tv_nsec = (long)(ms % 1000) * 1000000};
    while (nanosleep(&left, &left) != 0 && errno == EINTR)
        continue;
}

static bool may_pass(enum fc_err err, unsigned status)
{
    return err == FC_E_IO || fc_fetch_status_is_temporary(status);
}

/* Maps an unsuccessful status to an error and a message. */
static enum fc_err judge(const struct fc_answer *answer, struct fc_error *fault)
{
    unsigned status = answer->status;
    const struct fc_crawl_credential *credential = answer->setup->credential;
    const char *refusal = fc_credential_refusal(credential, status);
    if (answer->bot_check)
        refusal = answer->bot_check;
    else if (status == 403 && answer->head.throttled)
        refusal = "the server is limiting this node's requests";
    const char *why = refusal                          ? refusal
                      : status == 404 || status == 410 ? "nothing was found at this URL"
                      : may_pass(FC_OK, status)        ? "the server is temporarily unavailable"
                                                       : "the server refused the request";
    enum fc_err err = may_pass(FC_OK, status)          ? FC_E_AGAIN
                      : status == 404 || status == 410 ? FC_E_MISSING
                                                       : FC_E_DENIED;
    /* A refused token does not show that a guessed page is absent. */
    const struct fc_harvester *kind = answer->setup->kind;
    if (status == 401 && credential && kind->without &&
        kind->without(answer->url) == FC_SOURCE_LACKS_NONE)
        err = FC_E_AGAIN;
    return fc_error_set(fault, err, "%s (status %u)", why, status);
}

/* Reports a response that does not fit in the free disk space. */
static enum fc_err explain_room(const struct fc_answer *answer, uint64_t room,
                                struct fc_error *fault)
{
    return fc_error_set(
        fault, FC_E_FULL,
        "the response is larger than %" PRIu64
        " MB, half of the free space on the disk that holds %s: free up space there",
        room / 1000000, answer->setup->folder);
}

static bool may_name_error(const struct fc_answer *answer)
{
    unsigned status = answer->status;
    return answer->setup->kind->reads_errors && (status == 400 || status == 404 || status == 422);
}

static bool mentions_rate_limit(struct fc_span body)
{
    static const char *const phrases[] = {"rate limit", "ratelimit",         "rate-limit",
                                          "rate_limit", "too many requests", "quota exceeded"};
    char start[ERROR_TEXT_BYTES];
    (void)snprintf(start, sizeof start, "%.*s", (int)fc_span_head(body, sizeof start).len,
                   body.len > 0 ? (const char *)body.data : "");
    for (size_t i = 0; i < sizeof phrases / sizeof phrases[0]; i++)
        if (strcasestr(start, phrases[i]))
            return true;
    return false;
}

/* Lets an error in the harvester's own format count as a page, and discards any other. */
static void read_error(struct fc_answer *answer)
{
    const struct fc_fetch_head *head = &answer->head;
    struct fc_spill_text body = {0};
    bool saved = fc_page_file_read(answer->setup->folder, answer->file, &body) == FC_OK;
    const struct fc_source_page page = {answer->url, head->url, head->type, head->next,
                                        fc_spill_text_span(&body)};
    answer->bot_check = saved ? fc_cause_bot_check(page.body) : NULL;
    answer->head.throttled |= mentions_rate_limit(page.body);
    if (saved && body.len > 0 && may_name_error(answer) && answer->setup->kind->is(&page))
        answer->status = 200;
    else
        fc_page_file_remove(answer->setup->folder, answer->file);
    fc_spill_text_finish(&body);
}

/* Makes one attempt, writing the response to disk as it arrives. */
static enum fc_err try(struct fc_answer *answer, const struct fc_fetch_request *wanted,
                       struct fc_error *fault)
{
    const char *folder = answer->setup->folder;
    struct fc_fetch_request request = *wanted;
    struct fc_file_draft draft;
    uint64_t room = fc_page_file_room(folder);
    uint64_t most = answer->setup->kind->ask ? MESSAGE_BYTES_MAX : FC_CRAWL_PAGE_BYTES_MAX;
    enum fc_err err = fc_page_file_open(folder, answer->file, &draft);
    if (err != FC_OK)
        return fc_error_set(fault, err, "%s: %s", folder, fc_err_text(err));
    (void)setvbuf(draft.stream, NULL, _IONBF, 0); /* a buffer would split each piece in two */
    request.file = draft.stream;
    request.bytes_max = room < most ? room : most;
    err = fc_credential_fetch(answer->setup->credential, answer->setup->url, answer->fetch,
                              &request, NULL, &answer->head, &answer->status, fault);
    bool whole = err == FC_OK && answer->status != 304;
    answer->bot_check = NULL;
    enum fc_err closed = fc_file_draft_close(&draft, 0600, whole);
    if (whole && closed == FC_OK && answer->status != 200)
        read_error(answer);
    if (err == FC_E_BOUND && room < most)
        err = explain_room(answer, room, fault);
    if (closed != FC_OK)
        fc_error_set(fault, closed, "cannot save the response in %s: %s", folder,
                     fc_err_text(closed));
    return err == FC_OK ? closed : err;
}

enum fc_err fc_answer_get(struct fc_answer *answer, struct fc_error *fault)
{
    const struct fc_crawl_setup *setup = answer->setup;
    struct fc_buf message = {0};
    enum fc_err err = setup->kind->ask ? setup->kind->ask(answer->url, &message) : FC_OK;
    const struct fc_fetch_request request = {.url = answer->url,
                                             .known = &answer->known,
                                             .type = message.len > 0 ? "application/json" : NULL,
                                             .body = fc_buf_span(&message)};
    unsigned tries =
        setup->kind->without && setup->kind->without(answer->url) == FC_SOURCE_LACKS_ITSELF ? 1
                                                                                            : TRIES;
    for (unsigned i = 0; i < tries && err != FC_E_NOMEM; i++) {
        uint64_t before_us = fc_clock_mono_us();
        err = try(answer, &request, fault);
        answer->took_ms = (fc_clock_mono_us() - before_us) / 1000;
        uint64_t retry_ms = answer->head.retry_ms;
        if ((err != FC_OK && err != FC_E_IO) || !may_pass(err, answer->status) ||
            retry_ms > PATIENCE_MS || i + 1 == tries)
            break;
        fc_answer_rest(retry_ms ? retry_ms : 1000u << (2 * i));
    }
    fc_buf_finish(&message);
    bool held = answer->known.etag[0] || answer->known.modified[0];
    if (err == FC_OK && answer->status != 200 && !(answer->status == 304 && held))
        return judge(answer, fault);
    return err == FC_E_IO ? FC_E_AGAIN : err;
}
