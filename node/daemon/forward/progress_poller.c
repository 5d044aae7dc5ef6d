#include "node/daemon/forward/progress_poller.h"

#include <stdlib.h>
#include <string.h>

#include "node/os/call_queue.h"
#include "node/os/clock.h"
#include "node/os/fetch.h"
#include "node/state/access/hosting_applications.h"
#include "node/state/home/hash_folder.h"
#include "node/state/pending/dropping.h"

enum {
    PAUSE_MIN_US = 1000 * 1000,
    PAUSE_MAX_US = 60 * 1000 * 1000,
    PAUSE_SHARE = 10, /* in between, a pause is 1/N of the time since the last change */
    TIMEOUT_MS = 10 * 1000,
    RESPONSE_BYTES = 8 * 1024 * 1024,
};

struct fc_progress_poller {
    const struct fc_service *service;
    const struct fc_log *log;
    struct fc_background_call call;
    atomic_bool stop;
    /* A fingerprint of the pending work. */
    struct fc_hash queues;
    /* When `queues` last changed, and when the next round is due. */
    uint64_t changed_us, due_us;
    /* While `ledger` is set, the rest belongs to the background thread. */
    struct fc_ledger *ledger;
    char *urls[FC_FORWARD_TO_MAX];
    uint32_t url_count;
    /* Whether the node offers the review page, and whether the last round had anything to ask
     * about. A "subject" is the hash that identifies a pending decision. */
    bool reviewing, has_subjects;
    enum fc_err err; /* of the last round, so that an error is logged only once */
};

struct fc_progress_poller *fc_progress_poller_create(const struct fc_service *service,
                                                     const struct fc_log *log)
{
    struct fc_progress_poller *poller = calloc(1, sizeof *poller);
    if (poller) {
        poller->service = service;
        poller->log = log;
    }
    return poller;
}

static void end_round(struct fc_progress_poller *poller)
{
    fc_call_wait(&poller->call);
    fc_ledger_destroy(poller->ledger);
    poller->ledger = nullptr;
    while (poller->url_count > 0)
        free(poller->urls[--poller->url_count]);
}

void fc_progress_poller_destroy(struct fc_progress_poller *poller)
{
    if (!poller)
        return;
    atomic_store(&poller->stop, true);
    end_round(poller);
    free(poller);
}

/* Writes the JSON request, which lists the subjects to ask about, and sets `poller->has_subjects`.
 * Hosted applicants come first, and other decisions fill the rest of the request. */
static enum fc_err write_request(struct fc_progress_poller *poller,
                                 const struct fc_hosting_waiting *hosted, struct fc_buf *out)
{
    struct fc_pending_records records = {};
    struct fc_json *json = fc_json_create();
    enum fc_err err = FC_OK;
    if (poller->reviewing)
        err = fc_pending_records_read(poller->service->home, &records);
    fc_json_object(json, nullptr);
    fc_json_array(json, "subjects");
    for (size_t i = 0; i < hosted->count; i++)
        fc_json_hash(json, nullptr, &hosted->subjects[i]);
    for (size_t i = 0; i < records.count && hosted->count + i < FC_PROGRESS_SUBJECTS_MAX; i++)
        fc_json_hash(json, nullptr, &records.items[i].subject);
    fc_json_end(json);
    fc_json_end(json);
    poller->has_subjects = hosted->count + records.count > 0;
    if (err == FC_OK)
        err = fc_json_write(json, out);
    fc_json_destroy(json);
    fc_pending_records_finish(&records);
    return err;
}

/* Failures are ignored: the forwarder already reports unreachable nodes. */
static void poll_node(struct fc_progress_poller *poller, struct fc_fetch *fetch, const char *url,
                      struct fc_span request)
{
    struct fc_buf body = {};
    struct fc_json_value *answer = nullptr;
    unsigned status = 0;
    if (fc_fetch_post(fetch, url, "application/json", request, &body, &status, nullptr) == FC_OK &&
        status == 200 && fc_json_parse(fc_buf_span(&body), &answer, nullptr) == FC_OK)
        fc_progress_import(poller->service->home, poller->ledger, answer, fc_clock_wall_ms());
    fc_json_free(answer);
    fc_buf_finish(&body);
}

static enum fc_err poll_all_nodes(struct fc_progress_poller *poller, struct fc_span request)
{
    const struct fc_fetch_setup setup = {.timeout_ms = TIMEOUT_MS,
                                         .bytes_max = RESPONSE_BYTES,
                                         .accept = "application/json",
                                         .public_redirects = true,
                                         .stop = &poller->stop};
    struct fc_fetch *fetch = nullptr;
    enum fc_err err = FC_OK;
    if (poller->url_count > 0)
        err = fc_fetch_create(&setup, &fetch);
    for (uint32_t i = 0; i < poller->url_count && err == FC_OK; i++)
        if (!atomic_load(&poller->stop))
            poll_node(poller, fetch, poller->urls[i], request);
    fc_fetch_destroy(fetch);
    return err;
}

/* Runs one round on the background thread. It first updates the hosted applicants' applications,
 * and then asks the governors' nodes. A failure of the first step (`hosting_err`) does not prevent
 * the second, but is the one that is logged if both fail. */
static void run_round(void *ctx)
{
    struct fc_progress_poller *poller = ctx;
    const struct fc_home *home = poller->service->home;
    struct fc_hosting_waiting hosted;
    struct fc_buf request = {};
    enum fc_err hosting_err =
        fc_hosting_update_all(home, poller->ledger, fc_clock_wall_ms(), &hosted);
    enum fc_err err = write_request(poller, &hosted, &request);
    if (err == FC_OK && poller->has_subjects)
        err = poll_all_nodes(poller, fc_buf_span(&request));
    /* Drop the admissions that too many governors have declined. */
    if (err == FC_OK && poller->has_subjects)
        err = fc_dropping_rejected(home, poller->ledger);
    if (hosting_err != FC_OK)
        err = hosting_err;
    if (err != FC_OK && err != poller->err)
        fc_log_say(poller->log, FC_LOG_ERROR, "cannot update the applications in %s: %s",
                   home->path, fc_err_text(err));
    poller->err = err;
    fc_buf_finish(&request);
}

static void start_round(struct fc_progress_poller *poller, const struct fc_config *config)
{
    if (fc_ledger_share(fc_replica_ledger(poller->service->replica), &poller->ledger) != FC_OK) {
        poller->ledger = nullptr;
        return;
    }
    for (uint32_t i = 0; i < config->governance.forward_to_count; i++) {
        const char *base = config->governance.forward_to[i];
        size_t len = strlen(base);
        while (len > 0 && base[len - 1] == '/')
            len--;
        if (asprintf(&poller->urls[poller->url_count], "%.*s/v1/applications/progress", (int)len,
                     base) > 0)
            poller->url_count++;
    }
    poller->reviewing = config->http.sign_in.review;
    static const struct fc_call_kind kind = {"forward-follow", FC_THREAD_BLOCKING};
    fc_call_start(&poller->call, &kind, run_round, poller);
}

void fc_progress_poller_run(struct fc_progress_poller *poller, const struct fc_config *config,
                            const struct fc_hash *queues, uint64_t now_us)
{
    if (!fc_call_is_done(&poller->call))
        return;
    /* A round has just ended. The longer nothing has changed, the longer the pause before the
     * next. */
    if (poller->ledger) {
        end_round(poller);
        uint64_t pause_us = (now_us - poller->changed_us) / PAUSE_SHARE + PAUSE_MIN_US;
        poller->due_us =
            now_us + (poller->has_subjects && pause_us < PAUSE_MAX_US ? pause_us : PAUSE_MAX_US);
    }
    if (!fc_hash_eq(queues, &poller->queues)) {
        poller->queues = *queues;
        poller->changed_us = now_us;
        poller->due_us = 0;
    }
    if (now_us < poller->due_us)
        return;
    if (config->http.sign_in.review || fc_home_has(poller->service->home, fc_folder_hosting.path))
        start_round(poller, config);
    else
        poller->due_us = now_us + PAUSE_MAX_US;
}
