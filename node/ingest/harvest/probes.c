#include "node/ingest/harvest/probes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/ingest/crawl/page_download.h"
#include "node/ingest/harvest/download.h"
#include "node/ingest/harvest/state.h"
#include "node/os/clock.h"

enum {
    CONTROLS = 2,
    PROBE_TIMEOUT_MS = 15 * 1000,
    PAUSE_MS_MAX = 1000,
    RESPONSE_BYTES = 8 * 1024 * 1024
};

/* The probes whose addresses differ only in the record's identifier. They share their controls. */
struct group {
    const char *address; /* one of them */
    char controls[CONTROLS][FC_FETCH_URL_BYTES];
    size_t control_count;
};

struct probe {
    char address[FC_FETCH_URL_BYTES];
    struct fc_absence *absence;
    const struct group *group;
    bool gone;
};

struct fc_probes {
    const struct fc_download *download;
    struct probe list[FC_PROBES_MAX];
    struct group groups[FC_PROBES_MAX];
    size_t count, group_count;
    struct fc_fetch *fetch;
    uint64_t took_ms; /* duration of the last request */
    bool busy;        /* the server failed or asked for a pause, so no more requests are sent */
    bool live;        /* the last answer held a live record */
};

struct fc_probes *fc_probes_create(const struct fc_download *download)
{
    struct fc_probes *probes = calloc(1, sizeof *probes);
    if (probes)
        probes->download = download;
    return probes;
}

void fc_probes_destroy(struct fc_probes *probes)
{
    if (probes)
        fc_fetch_destroy(probes->fetch);
    free(probes);
}

/* Writes the URL of an entry's record, and returns false if it has none on the source's host. A key
 * with a fragment names a part of a document, so the document's status says nothing. */
static bool address_of(const struct fc_probes *probes, const char *key,
                       char out[FC_FETCH_URL_BYTES])
{
    const struct fc_download *download = probes->download;
    bool has_address = false;
    if (download->harvester->record_url)
        has_address = download->harvester->record_url(download->url, key, out);
    else if (!strchr(key, '#'))
        has_address = snprintf(out, FC_FETCH_URL_BYTES, "%s", key) < FC_FETCH_URL_BYTES;
    return has_address && fc_fetch_is_same_server(download->url, out);
}

/* The length of an address without its last path segment or parameter value. */
static size_t stem_length(const char *address)
{
    size_t len = strlen(address) - 1; /* a trailing slash belongs to the segment */
    while (len > 0 && !strchr("/=", address[len - 1]))
        len--;
    return len;
}

/* Returns the group of addresses with the same stem, or NULL. The addresses that a harvester builds
 * with `record_url` all have one form, so they share one group. */
static struct group *find_group(struct fc_probes *probes, const char *address)
{
    size_t len = stem_length(address);
    for (size_t i = 0; i < probes->group_count; i++) {
        const char *other = probes->groups[i].address;
        if (probes->download->harvester->record_url ||
            (stem_length(other) == len && memcmp(other, address, len) == 0))
            return &probes->groups[i];
    }
    return nullptr;
}

void fc_probes_add(struct fc_probes *probes, const char *key, struct fc_absence *absence)
{
    struct probe *probe = &probes->list[probes->count];
    if (probes->count == FC_PROBES_MAX || !address_of(probes, key, probe->address))
        return;
    probes->count++;
    probe->absence = absence;
    probe->group = find_group(probes, probe->address);
    if (!probe->group) {
        probes->groups[probes->group_count].address = probe->address;
        probe->group = &probes->groups[probes->group_count++];
    }
}

bool fc_probes_want_control(const struct fc_probes *probes)
{
    for (size_t i = 0; i < probes->group_count; i++)
        if (probes->groups[i].control_count < CONTROLS)
            return true;
    return false;
}

void fc_probes_offer_control(struct fc_probes *probes, const char *key)
{
    char address[FC_FETCH_URL_BYTES];
    struct group *group = address_of(probes, key, address) ? find_group(probes, address) : nullptr;
    if (group && group->control_count < CONTROLS)
        memcpy(group->controls[group->control_count++], address, strlen(address) + 1);
}

/* Translates the response of a protocol that reports deletions in the body: 410 if the record is
 * gone, 200 if it is served, and 0 if the response is inconclusive. */
static unsigned status_by_content(const struct fc_harvester *harvester,
                                  const struct fc_source_page *page, unsigned status)
{
    if (page->body.len == 0 || !harvester->recognises(page))
        return 0;
    if (harvester->is_gone(page))
        return 410;
    return status == 200 ? 200 : 0;
}

/* Requests an address, and sets `probes->live` and `probes->busy`. Returns the HTTP status, or 0 if
 * the response says nothing about the record, as after a redirect to another server. */
static unsigned request_status(struct fc_probes *probes, const char *address)
{
    const struct fc_fetch_request request = {.url = address};
    struct fc_fetch_head head = {.final = false};
    struct fc_buf body = {};
    unsigned status = 0;
    probes->live = false;
    if (probes->busy)
        return 0;

    /* To spare the server, sleep as long as the last request took, up to a limit. */
    fc_answer_rest(probes->took_ms < PAUSE_MS_MAX ? probes->took_ms : PAUSE_MS_MAX);
    uint64_t before_us = fc_clock_mono_us();
    enum fc_err err = fc_fetch_ask(probes->fetch, &request, &body, &head, &status, nullptr);
    probes->took_ms = (fc_clock_mono_us() - before_us) / 1000;
    probes->busy = err == FC_E_IO || (err == FC_OK && fc_fetch_status_is_temporary(status));

    const struct fc_harvester *harvester = probes->download->harvester;
    const struct fc_source_page page = {address, head.url, head.type, "", fc_buf_span(&body)};
    probes->live = err == FC_OK && status == 200 && body.len > 0 && harvester->is_live &&
                   harvester->is_live(&page);
    if (err == FC_OK && harvester->is_gone) /* this protocol reports deletions in the body */
        status = status_by_content(harvester, &page, status);
    fc_buf_finish(&body);
    return err == FC_OK && fc_fetch_is_same_server(address, head.url) ? status : 0;
}

/* Requests a control, then the group's missing records, then a control again. */
static void probe_group(struct fc_probes *probes, const struct group *group)
{
    bool control_succeeded =
        group->control_count > 0 && request_status(probes, group->controls[0]) == 200;
    bool any_gone = false;
    for (size_t i = 0; i < probes->count && control_succeeded; i++) {
        struct probe *probe = &probes->list[i];
        if (probe->group != group)
            continue;
        unsigned status = request_status(probes, probe->address);
        probe->gone = status == 404 || status == 410;
        any_gone = any_gone || probe->gone;
    }

    /* The second control is needed only to confirm that a record is gone. */
    control_succeeded =
        any_gone && request_status(probes, group->controls[group->control_count - 1]) == 200;
    for (size_t i = 0; i < probes->count; i++) {
        struct probe *probe = &probes->list[i];
        if (probe->group == group && probe->gone && control_succeeded)
            probe->absence->proven = FC_PROOF_STATED;
        else if (probe->group == group)
            probe->absence->probes++;
    }
}

enum fc_err fc_probes_run(struct fc_probes *probes)
{
    const struct fc_fetch_setup setup = {.timeout_ms = PROBE_TIMEOUT_MS,
                                         .bytes_max = RESPONSE_BYTES,
                                         .accept = fc_crawl_accept_header,
                                         .public_only = !probes->download->any_address};
    enum fc_err err = fc_fetch_create(&setup, &probes->fetch);
    for (size_t i = 0; i < probes->group_count && err == FC_OK && !probes->busy; i++)
        probe_group(probes, &probes->groups[i]);
    return err == FC_E_NOMEM ? err : FC_OK;
}

enum fc_liveness fc_probes_ask_live(struct fc_probes *probes, const char *key)
{
    const struct fc_download *download = probes->download;
    char address[FC_FETCH_URL_BYTES];
    /* With a filter in the source's URL, a record may still exist and yet have left the source. */
    if (!download->harvester->is_live || download->harvester->is_filtered(download->url) ||
        !address_of(probes, key, address))
        return FC_LIVENESS_UNKNOWN;
    if (!probes->fetch)
        return FC_LIVENESS_UNANSWERED;
    (void)request_status(probes, address);
    if (probes->live)
        return FC_LIVENESS_LIVE;
    return probes->busy ? FC_LIVENESS_UNANSWERED : FC_LIVENESS_UNKNOWN;
}
