#include "node/ingest/harvesters/follow.h"

#include <stdlib.h>
#include <string.h>

#include "node/os/clock.h"
#include "node/os/fetch.h"

enum { TIMEOUT_MS = 60 * 1000, PLACE_BYTES = FC_FOLLOW_ID_BYTES_MAX + 16 };

struct fc_follow {
    struct fc_follow_setup setup;
    struct fc_follow_position position;
    /* The HTTP clients for the list of events, and for the documents that events refer to. */
    struct fc_fetch *pages, *documents;
    struct fc_error *error; /* of the current step */
};

static enum fc_err create_fetches(struct fc_follow *follow)
{
    const struct fc_fetch_setup pages = {.timeout_ms = TIMEOUT_MS,
                                         .bytes_max = FC_FOLLOW_PAGE_BYTES_MAX,
                                         .accept = "application/json, */*;q=0.5",
                                         .public_redirects = !follow->setup.any_address};
    const struct fc_fetch_setup documents = {
        .timeout_ms = TIMEOUT_MS,
        .bytes_max = FC_CONTENT_BYTES_MAX,
        .accept = "application/vc+jwt, application/ld+json, application/json, */*;q=0.5",
        .public_only = !follow->setup.any_address};
    enum fc_err err = fc_fetch_create(&pages, &follow->pages);
    if (err == FC_OK && follow->setup.pointers)
        err = fc_fetch_create(&documents, &follow->documents);
    return err;
}

enum fc_err fc_follow_create(const struct fc_follow_setup *setup, struct fc_follow **follow)
{
    *follow = nullptr;
    if ((strncmp(setup->url, "http://", 7) != 0 && strncmp(setup->url, "https://", 8) != 0) ||
        strlen(setup->url) > FC_FOLLOW_URL_BYTES_MAX)
        return FC_E_ARG;
    struct fc_follow *created = calloc(1, sizeof *created);
    if (!created)
        return FC_E_NOMEM;

    /* An earlier run may have skipped events because --pointers or --any-address was not given.
     * Loading the position rewinds to those events if the option is given now. --any-address
     * matters only together with --pointers. */
    unsigned options = FC_FOLLOW_POINTERS | (setup->any_address ? FC_FOLLOW_ANY_ADDRESS : 0);
    created->setup = *setup;
    created->position = (struct fc_follow_position){
        .url = setup->url, .type = setup->type, .participant = setup->participant};
    enum fc_err err =
        fc_follow_position_load(&created->position, setup->home, setup->pointers ? options : 0);
    if (err == FC_OK)
        err = create_fetches(created);
    if (err == FC_OK)
        *follow = created;
    else
        fc_follow_destroy(created);
    return err;
}

void fc_follow_destroy(struct fc_follow *follow)
{
    if (!follow)
        return;
    fc_fetch_destroy(follow->pages);
    fc_fetch_destroy(follow->documents);
    free(follow->position.path);
    free(follow);
}

uint64_t fc_follow_backoff_ms(unsigned failures)
{
    enum { FIRST_MS = 1000, MOST_MS = 5 * 60 * 1000, DOUBLINGS_MAX = 9 };
    unsigned doublings = failures > 0 ? failures - 1 : 0;
    uint64_t wait_ms = (uint64_t)FIRST_MS
                       << (doublings < DOUBLINGS_MAX ? doublings : DOUBLINGS_MAX);
    return wait_ms < MOST_MS ? wait_ms : MOST_MS;
}

void fc_follow_url(const char *url, const char *type, const char *last, struct fc_buf *out)
{
    char list[FC_FOLLOW_URL_BYTES_MAX + 32];
    size_t len = strcspn(url, "?#");
    (void)snprintf(list, sizeof list, "%.*s%sv2/credentials-events%s", (int)len, url,
                   url[len - 1] == '/' ? "" : "/", url + len);
    fc_event_list_url(strstr(url, "credentials-events") ? url : list, FC_FOLLOW_PAGE, type, last,
                      out);
}

static const char *place_of(const char *id, char out[PLACE_BYTES])
{
    (void)snprintf(out, PLACE_BYTES, "event %.512s", id ? id : "without an id");
    return out;
}

static void report_skipped(void *ctx, const char *id, const char *iri, const char *why)
{
    const struct fc_follow *follow = ctx;
    char place[PLACE_BYTES], text[FC_FOLLOW_URL_BYTES_MAX + 400];
    (void)snprintf(text, sizeof text, "%.2000s%s%s", iri ? iri : "", iri ? ": " : "", why);
    follow->setup.skip(follow->setup.ctx, place_of(id, place), text);
}

static enum fc_err deliver_document(void *ctx, const char *id, struct fc_span bytes)
{
    const struct fc_follow *follow = ctx;
    char place[PLACE_BYTES];
    return follow->setup.document(follow->setup.ctx, place_of(id, place), bytes);
}

/* Called for an event that only has the URLs of its credentials. If those are not to be fetched,
 * records and reports that the event is skipped. */
static bool wants_pointers(void *ctx, const char *id)
{
    struct fc_follow *follow = ctx;
    if (!follow->setup.pointers) {
        fc_follow_position_note_skipped(&follow->position, FC_FOLLOW_POINTERS);
        report_skipped(
            follow, id, nullptr,
            "only references a credential: follow the service's v2 endpoint, or use --pointers");
    }
    return follow->setup.pointers;
}

/* Downloads a referenced document and checks its hash. Returns FC_E_AGAIN if it is temporarily
 * unavailable; after other errors, a retry would not help. */
static enum fc_err download_document(struct fc_follow *follow, const struct fc_ces_pointer *pointer,
                                     struct fc_buf *content, struct fc_error *why)
{
    unsigned status = 0;
    enum fc_err err = fc_fetch_get(follow->documents, pointer->iri, content, &status, why);
    if (err == FC_E_DENIED) {
        (void)fc_error_set(
            why, err,
            "its URL points to this machine or a private network, which requires --any-address");
        fc_follow_position_note_skipped(&follow->position, FC_FOLLOW_ANY_ADDRESS);
    }
    if (err != FC_OK)
        return err == FC_E_IO ? FC_E_AGAIN : err;
    if (status == 200)
        return fc_ces_pointer_check(pointer, fc_buf_span(content), why);
    return fc_error_set(why, fc_fetch_status_is_temporary(status) ? FC_E_AGAIN : FC_E_MISSING,
                        "the server responded with status %u", status);
}

/* Handles a temporarily unavailable document. During the retry period, returns FC_E_AGAIN, so that
 * the whole page is read again later. After that period, skips the document. */
static enum fc_err wait_or_skip(struct fc_follow *follow, const char *id, const char *iri,
                                const char *why)
{
    struct fc_follow_position *position = &follow->position;
    char text[380];
    uint64_t now_ms = fc_clock_wall_ms();
    /* Start the period at the first failure, and again if the clock was set back. */
    if (position->waiting_since_ms == 0 || position->waiting_since_ms > now_ms) {
        position->waiting_since_ms = now_ms;
        enum fc_err err = fc_follow_position_save(position);
        if (err != FC_OK)
            return err;
    }
    if (now_ms - position->waiting_since_ms < follow->setup.patience_ms) {
        return fc_error_set(follow->error, FC_E_AGAIN, "%.160s is temporarily unavailable: %.100s",
                            iri, why);
    }
    (void)snprintf(text, sizeof text,
                   "%.299s; skipped because the retry period for this page has ended", why);
    report_skipped(follow, id, iri, text);
    return FC_OK;
}

static enum fc_err fetch_and_deliver(void *ctx, const char *id,
                                     const struct fc_ces_pointer *pointer)
{
    struct fc_buf content = {};
    struct fc_error why;
    enum fc_err err = download_document(ctx, pointer, &content, &why);
    if (err == FC_OK) {
        err = deliver_document(ctx, id, fc_buf_span(&content));
    } else if (err == FC_E_AGAIN) {
        err = wait_or_skip(ctx, id, pointer->iri, why.text);
    } else if (err != FC_E_NOMEM) {
        report_skipped(ctx, id, pointer->iri, why.text);
        err = FC_OK;
    }
    fc_buf_finish(&content);
    return err;
}

/* Downloads the page after the saved position. If the service no longer knows the last event, the
 * position is cleared, so that the next step starts from the first event. */
static enum fc_err get_page(struct fc_follow *follow, struct fc_buf *body, struct fc_error *error)
{
    struct fc_buf url = {};
    char *last = follow->position.last_id;
    unsigned status = 0;
    fc_follow_url(follow->setup.url, follow->setup.type, last, &url);
    const struct fc_fetch_request request = {.url = (char *)url.data};
    struct fc_fetch_head head;
    enum fc_err err = fc_buf_check(&url);
    if (err == FC_OK)
        err = fc_credential_fetch(follow->setup.credential, follow->setup.url, follow->pages,
                                  &request, body, &head, &status, error);
    fc_buf_finish(&url);

    if (err == FC_E_DENIED)
        return fc_error_set(error, err, "%s: use --any-address if this is intended", error->text);
    if (err != FC_OK || status == 200)
        return err;
    if ((status == 400 || status == 404 || status == 410) && last[0]) {
        last[0] = 0;
        return fc_error_set(
            error, FC_E_STALE,
            "status %u: the service no longer knows the last event; restarting from its "
            "first event",
            status);
    }
    return fc_error_set(error, fc_fetch_status_is_temporary(status) ? FC_E_AGAIN : FC_E_DENIED,
                        "the service responded with status %u", status);
}

static enum fc_err process_page(struct fc_follow *follow, const struct fc_event_list *list,
                                size_t *events)
{
    struct fc_follow_position *position = &follow->position;
    const struct fc_event_visitor visitor = {follow, deliver_document, wants_pointers,
                                             fetch_and_deliver, report_skipped};
    if (!list->last || strlen(list->last) > FC_FOLLOW_ID_BYTES_MAX) {
        return fc_error_set(follow->error, FC_E_FORMAT,
                            "the response is not a list of CloudEvents with ids");
    }
    if (strcmp(list->last, position->last_id) == 0)
        return FC_OK; /* some services repeat the last event */

    enum fc_err err = fc_event_list_walk(list, &visitor);
    if (err == FC_OK)
        err = follow->setup.page(follow->setup.ctx);
    if (err != FC_OK)
        return err;

    memcpy(position->last_id, list->last, strlen(list->last) + 1);
    position->waiting_since_ms = 0;
    *events = list->count;
    return fc_follow_position_save(position);
}

enum fc_err fc_follow_step(struct fc_follow *follow, size_t *events, struct fc_error *error)
{
    struct fc_buf body = {};
    struct fc_event_list list = {.count = 0};
    *events = 0;
    fc_error_clear(error);
    follow->error = error;
    enum fc_err err = get_page(follow, &body, error);
    if (err == FC_OK)
        err = fc_event_list_parse(fc_buf_span(&body), &list, error);
    if (err == FC_OK && list.count > 0)
        err = process_page(follow, &list, events);
    fc_json_free(list.events);
    fc_buf_finish(&body);
    return err;
}
