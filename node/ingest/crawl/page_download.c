#include "node/ingest/crawl/page_download.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <time.h>

#include "node/ingest/crawl/bot_check.h"
#include "node/ingest/crawl/credential.h"
#include "node/ingest/crawl/page_files.h"
#include "node/os/clock.h"

enum {
    TRIES = 3,
    ERROR_TEXT_BYTES = 2048, /* how much of an error's body is searched for phrases */
    /* a longer Retry-After ends the attempts, so other sources get a turn */
    LONGEST_WAIT_MS = 60 * 1000,
    MESSAGE_BYTES_MAX = 512 * 1024 * 1024, /* for harvesters that read responses in memory */
};

void fc_answer_rest(uint64_t ms)
{
    struct timespec left = {.tv_sec = (time_t)(ms / 1000), .tv_nsec = (long)(ms % 1000) * 1000000};
    while (nanosleep(&left, &left) != 0 && errno == EINTR)
        continue;
}

/* Some servers answer 403 at their rate limit. Waiting does not get past a bot check. */
static bool is_temporary(const struct fc_page_download *download)
{
    return fc_fetch_status_is_temporary(download->status) ||
           (download->status == 403 && download->head.throttled && !download->bot_check);
}

/* Maps an unsuccessful status to an error and a message. */
static enum fc_err status_to_error(const struct fc_page_download *download, struct fc_error *error)
{
    unsigned status = download->status;
    const struct fc_crawl_credential *credential = download->setup->credential;
    const char *refusal = fc_credential_explain_refusal(credential, status);
    if (download->bot_check)
        refusal = download->bot_check;
    else if (status == 403 && download->head.throttled)
        refusal = "the server is limiting this node's requests";

    const char *why = "the server refused the request";
    enum fc_err err = FC_E_DENIED;
    if (status == 404 || status == 410) {
        why = "nothing was found at this URL";
        err = FC_E_MISSING;
    } else if (is_temporary(download)) {
        why = "the server is temporarily unavailable";
        err = FC_E_AGAIN;
    }
    if (refusal)
        why = refusal;

    /* An optional page is one whose URL was only guessed, and a refusal normally means that it does
     * not exist. A rejected token does not show that, so the error is made temporary. */
    const struct fc_harvester *harvester = download->setup->harvester;
    if (status == 401 && credential && harvester->missing_page_impact &&
        harvester->missing_page_impact(download->url) == FC_SOURCE_PAGE_OPTIONAL)
        err = FC_E_AGAIN;
    return fc_error_set(error, err, "%s (status %u)", why, status);
}

/* Reports a response that does not fit in the free disk space. */
static enum fc_err report_disk_full(const struct fc_page_download *download, uint64_t disk_limit,
                                    struct fc_error *error)
{
    return fc_error_set(
        error, FC_E_FULL,
        "the response is larger than %" PRIu64
        " MB, half of the free space on the disk that holds %s: free up space there",
        disk_limit / 1000000, download->setup->folder);
}

static bool may_be_protocol_error(const struct fc_page_download *download)
{
    unsigned status = download->status;
    return download->setup->harvester->reads_errors &&
           (status == 400 || status == 404 || status == 422);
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

/* Examines the body of an error response for signs of a bot protection or a rate limit. Some
 * protocols explain an error in their own format. If the harvester recognises such a body, the
 * status is changed to 200, so that the harvester gets to read it. Any other body is deleted. */
static void examine_error_body(struct fc_page_download *download)
{
    const struct fc_fetch_head *head = &download->head;
    struct fc_spill_text body = {};
    bool saved = fc_page_file_read(download->setup->folder, download->file, &body) == FC_OK;
    const struct fc_source_page page = {download->url, head->url, head->type, head->next,
                                        fc_spill_text_span(&body)};
    download->bot_check = saved ? fc_bot_check_explain(page.body) : nullptr;
    download->head.throttled |= mentions_rate_limit(page.body);
    if (saved && body.len > 0 && may_be_protocol_error(download) &&
        download->setup->harvester->recognises(&page))
        download->status = 200;
    else
        fc_page_file_remove(download->setup->folder, download->file);
    fc_spill_text_finish(&body);
}

/* Makes one attempt, writing the response to disk as it arrives. */
static enum fc_err attempt_download(struct fc_page_download *download,
                                    const struct fc_fetch_request *wanted, struct fc_error *error)
{
    const char *folder = download->setup->folder;
    struct fc_fetch_request request = *wanted;
    struct fc_file_draft draft;
    uint64_t disk_limit = fc_page_file_size_limit(folder);
    /* A harvester that sends POST requests has the lower limit. */
    uint64_t size_limit =
        download->setup->harvester->build_post_body ? MESSAGE_BYTES_MAX : FC_CRAWL_PAGE_BYTES_MAX;
    enum fc_err err = fc_page_file_open(folder, download->file, &draft);
    if (err != FC_OK)
        return fc_error_set(error, err, "%s: %s", folder, fc_err_text(err));

    /* libcurl delivers large chunks, and a stdio buffer would split each into two writes. */
    (void)setvbuf(draft.stream, nullptr, _IONBF, 0);
    request.file = draft.stream;
    request.bytes_max = disk_limit < size_limit ? disk_limit : size_limit;
    err = fc_credential_fetch(download->setup->credential, download->setup->url, download->fetch,
                              &request, nullptr, &download->head, &download->status, error);

    /* `err` is the result of the request, and `close_err` that of saving the file. The file is kept
     * only if there is a body. */
    bool has_body = err == FC_OK && download->status != 304;
    download->bot_check = nullptr;
    enum fc_err close_err = fc_file_draft_close(&draft, 0600, has_body);
    if (has_body && close_err == FC_OK && download->status != 200)
        examine_error_body(download);
    if (err == FC_E_BOUND && disk_limit < size_limit)
        err = report_disk_full(download, disk_limit, error);
    if (close_err != FC_OK)
        (void)fc_error_set(error, close_err, "cannot save the response in %s: %s", folder,
                           fc_err_text(close_err));
    return err == FC_OK ? close_err : err;
}

enum fc_err fc_page_download_run(struct fc_page_download *download, struct fc_error *error)
{
    const struct fc_crawl_setup *setup = download->setup;
    struct fc_buf message = {};
    enum fc_err err = setup->harvester->build_post_body
                          ? setup->harvester->build_post_body(download->url, &message)
                          : FC_OK;
    const struct fc_fetch_request request = {.url = download->url,
                                             .known = &download->cached,
                                             .type = message.len > 0 ? "application/json" : nullptr,
                                             .body = fc_buf_span(&message)};
    /* A single document gets one attempt: if it fails, its stored copy stands in. */
    bool is_single_document =
        setup->harvester->missing_page_impact &&
        setup->harvester->missing_page_impact(download->url) == FC_SOURCE_PAGE_DOCUMENT;
    unsigned tries = is_single_document ? 1 : TRIES;

    for (unsigned i = 0; i < tries && err != FC_E_NOMEM; i++) {
        uint64_t before_us = fc_clock_mono_us();
        err = attempt_download(download, &request, error);
        download->took_ms = (fc_clock_mono_us() - before_us) / 1000;
        uint64_t retry_ms = download->head.retry_ms;
        bool may_retry = err == FC_E_IO || (err == FC_OK && is_temporary(download));
        if (!may_retry || retry_ms > LONGEST_WAIT_MS || i + 1 == tries)
            break;
        unsigned backoff_ms = 1000u << (2 * i); /* 1 s, then 4 s */
        fc_answer_rest(retry_ms ? retry_ms : backoff_ms);
    }
    fc_buf_finish(&message);

    bool was_conditional = download->cached.etag[0] || download->cached.modified[0];
    if (err == FC_OK && download->status != 200 && !(download->status == 304 && was_conditional))
        return status_to_error(download, error);
    /* A network error is temporary, which fc_crawl_run reports as FC_E_AGAIN. */
    return err == FC_E_IO ? FC_E_AGAIN : err;
}
