/* Dataspace Protocol 2025-1, catalogue, HTTPS binding: this node as a catalogue broker. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/http/dsp/errors.h"
#include "node/http/dsp/scan.h"
#include "node/http/interop/interop.h"
#include "node/http/interop/scanner.h"
#include "node/http/server/http.h"
#include "node/http/server/views.h"
#include "node/os/clock.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/strict.h"
#include "store/util/date.h"

enum {
    BODY_BYTES_MAX = 256 * 1024,
    SCAN_US_MAX = 20 * 1000 * 1000, /* for a page by offset: EDC waits for 30 s */
    PAGE_WORK = 50 * 1000,          /* see struct fc_dsp_scan */
    NEAR_SKIP = 500,                /* datasets that a request may pass over by itself */
    READING_MS_MAX = 10 * 1000,     /* for fc_dsp_sharing, which is read once */
};
static const char *const base_path = "/dsp/2025-1";

/* -- versions ---------------------------------------------------------------------------------- */

static void get_versions(struct fc_http_call *call)
{
    char path[FC_HTTP_BASE_BYTES + 32];
    struct fc_json *json = fc_json_create();
    snprintf(path, sizeof path, "%s%s", fc_http_root(call), base_path);
    fc_json_object(json, NULL);
    fc_json_array(json, "protocolVersions");
    fc_json_object(json, NULL);
    fc_json_text(json, "version", "2025-1");
    fc_json_text(json, "path", path);
    fc_json_text(json, "binding", "HTTPS");
    fc_json_end(json);
    fc_json_end(json);
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
}

/* -- waiting for the scanner ------------------------------------------------------------------- */

/* Whether the request is so young that it rather waits than answers with what is known by now. */
static bool is_patient(const struct fc_http_call *call)
{
    return fc_clock_wall_ms() < fc_http_now_ms(call) + READING_MS_MAX && !fc_http_stopping(call);
}

static bool is_running(struct fc_scanner_task *task)
{
    return task && fc_scanner_result(task) == FC_E_AGAIN;
}

/* Looks again after an eighth of the request's age, so a long wait has few wake-ups. No arrival
 * ends it. */
static void wait_for_scanner(struct fc_http_call *call, struct fc_replica *replica,
                             fc_http_handler *then)
{
    uint64_t wait_ms = (fc_clock_wall_ms() - fc_http_now_ms(call)) / 8;
    const struct fc_arrival_mark never = {fc_replica_arrival_mark(replica).epoch, UINT64_MAX};
    fc_http_wait(call, never, wait_ms < 2 ? 2 : wait_ms > 250 ? 250 : wait_ms, then);
}

/* The work that catalogue requests hand over to the background scanner
 * (node/http/interop/scanner.h). */

/* -- locating a page --------------------------------------------------------------------------- */

struct locating {
    struct fc_scanner_task task;
    struct fc_dsp_scan scan;
};

static void destroy_tallies(void *tallies)
{
    fc_dsp_tallies_destroy(tallies);
}

static enum fc_err locate(struct fc_scanner_task *task, struct fc_replica *replica,
                          struct fc_scanner_cache *cache, uint64_t until_us)
{
    struct fc_dsp_scan *scan = &((struct locating *)task)->scan;
    if (!cache->data)
        *cache = (struct fc_scanner_cache){fc_dsp_tallies_create(), destroy_tallies};
    scan->tallies = cache->data;
    enum fc_err err = scan->tallies ? fc_dsp_scan_run(scan, replica, until_us) : FC_E_NOMEM;
    return err == FC_OK && !scan->done && !scan->spent ? FC_E_AGAIN : err;
}

static void destroy_locating(struct fc_scanner_task *task)
{
    fc_dsp_scan_finish(&((struct locating *)task)->scan);
    free(task);
}

/* Starts a task that locates the rest of a scan's page. The caller releases it. Errors as
 * fc_scanner_add. */
static enum fc_err dsp_locate_start(struct fc_scanner *scanner, const struct fc_dsp_scan *scan,
                                    struct fc_scanner_task **task)
{
    struct locating *locating = calloc(1, sizeof *locating);
    *task = NULL;
    if (!locating)
        return FC_E_NOMEM;
    locating->task = (struct fc_scanner_task){.step = locate, .destroy = destroy_locating};
    enum fc_err err = fc_dsp_scan_fork(scan, &locating->scan);
    if (err != FC_OK) {
        destroy_locating(&locating->task);
        return err;
    }
    err = fc_scanner_add(scanner, &locating->task);
    *task = err == FC_OK ? &locating->task : NULL;
    return err;
}

/* -- indexing policy ids ----------------------------------------------------------------------- */

/* Brings the index of policy ids up to date (node/http/dsp/shared_policy_ids.h). */
static enum fc_err index_policies(void *index, struct fc_replica *replica, uint64_t until_us)
{
    struct fc_dsp_sharing sharing = {.index = index, .replica = replica, .until_us = until_us};
    return fc_dsp_sharing_update(&sharing);
}

/* Continues after a slice. If that ended because the index of policy ids is far behind, the scanner
 * updates it. A reader's own views may be the cause too, and only the request can index those. */
static void pause_for_policies(struct fc_http_call *call, struct fc_dsp_sharing *sharing,
                               struct fc_scanner_task **indexing, fc_http_handler *then)
{
    if (sharing->err == FC_E_AGAIN && !sharing->read && !is_running(*indexing)) {
        struct fc_scanner *scanner = fc_http_scanner(call);
        fc_scanner_release(*indexing);
        if (fc_scanner_start(scanner, index_policies, sharing->index, indexing) != FC_OK)
            *indexing = NULL; /* the next slice tries again */
    }
    fc_http_pause(call, then);
}

/* -- the catalogue ----------------------------------------------------------------------------- */

struct asking {
    struct fc_dsp_scan scan;
    uint64_t offset; /* of the page's first */
    uint64_t give_up_us;
    bool by_reader; /* shares no places and no filters with other clients */
    struct fc_scanner_task *locating, *indexing;
};

static void asking_destroy(void *kept)
{
    struct asking *asking = kept;
    fc_scanner_release(asking->locating);
    fc_scanner_release(asking->indexing);
    fc_dsp_scan_finish(&asking->scan);
    free(asking);
}

/* One link of a page, and a comma before it where it is not the first. */
static void add_link(struct fc_buf *links, const char *base, const struct fc_dsp_token *token,
                     const char *rel)
{
    fc_buf_format(links, "%s<%s%s/catalog/request?continuationToken=", links->len > 0 ? ", " : "",
                  base, base_path);
    fc_dsp_token_write(token, links);
    fc_buf_format(links, ">; rel=\"%s\"", rel);
}

static void set_links(struct fc_http_call *call, const struct asking *asking)
{
    const struct fc_dsp_scan *scan = &asking->scan;
    char base[FC_HTTP_BASE_BYTES];
    struct fc_buf links = {0};
    struct fc_dsp_token token = {.limit = scan->limit, .filter = fc_buf_span(&scan->query.filter)};
    fc_http_base(call, base);
    token.hashed = token.filter.len > FC_DSP_TOKEN_FILTER_BYTES_MAX;
    if (token.hashed) {
        if (!asking->by_reader)
            fc_interop_keep_filter(fc_http_interop(call), &scan->query.hash, token.filter);
        token.filter = fc_span(scan->query.hash.b, sizeof scan->query.hash.b);
    }
    if (scan->more || !scan->done) {
        token.offset = asking->offset + scan->count;
        token.skip = scan->skip - scan->passed;
        token.place = scan->done || scan->fills ? scan->last : scan->at;
        add_link(&links, base, &token, "next");
    }
    if (asking->offset > 0) {
        token.offset = asking->offset > scan->limit ? asking->offset - scan->limit : 0;
        token.skip = token.offset;
        token.place = (struct fc_interop_place){.placed = false};
        add_link(&links, base, &token, "previous");
    }
    fc_buf_append(&links, "", 1);
    if (!links.failed && links.len > 1)
        fc_http_set(call, "Link", (const char *)links.data);
    fc_buf_finish(&links);
}

static void write_left_out(struct fc_json *json, const struct fc_dsp_scan *scan)
{
    static const char *const names[FC_DSP_OUTCOMES] = {
        [FC_DSP_NO_POLICY] = "urn:fedcat:withoutPolicy",
        [FC_DSP_FOREIGN] = "urn:fedcat:policyNotExpressible",
        [FC_DSP_NO_ENDPOINT] = "urn:fedcat:withoutEndpoint",
    };
    fc_json_object(json, "urn:fedcat:leftOut");
    for (size_t i = 0; i < FC_DSP_OUTCOMES; i++)
        if (names[i])
            fc_json_uint(json, names[i], scan->left_out[i]);
    fc_json_end(json);
}

static void write_identity(struct fc_json *json, struct fc_http_call *call,
                           struct fc_replica *replica, const struct fc_interop *interop)
{
    struct fc_participant self;
    struct fc_hash federation = fc_replica_federation(replica);
    char catalog[96] = "urn:fedcat:catalog:", own[96] = "urn:fedcat:participant:";
    char base[FC_HTTP_BASE_BYTES];
    fc_hex(federation.b, 32, catalog + strlen(catalog));
    fc_json_text(json, "@id", catalog);
    fc_json_text(json, "@type", "Catalog");
    if (!fc_interop_operator(interop, fc_replica_ledger(replica), &self)) {
        fc_json_text(json, "participantId", fc_http_base(call, base));
        return;
    }
    struct fc_span did = self.certificate->certificate.url;
    if (did.len > 4 && memcmp(did.data, "did:", 4) == 0) {
        struct fc_buf hold = {0};
        fc_json_span(json, "participantId", fc_iri_strict(did, &hold));
        fc_buf_finish(&hold);
    } else {
        fc_hex(self.id.b, 32, own + strlen(own));
        fc_json_text(json, "participantId", own);
    }
}

/* This catalogue's own, and those of its datasets: connectors look for a service's address here. */
static enum fc_err write_services(struct fc_json *json, struct fc_http_call *call,
                                  const struct fc_dsp_services *others)
{
    char base[FC_HTTP_BASE_BYTES], endpoint[FC_HTTP_BASE_BYTES + 32];
    struct fc_dsp_services services = {.count = 0};
    struct fc_buf list = {0};
    snprintf(endpoint, sizeof endpoint, "%s%s", fc_http_base(call, base), base_path);
    const struct fc_dsp_service own = {NULL, endpoint, endpoint};
    enum fc_err err = fc_dsp_services_add(&services, &own);
    fc_buf_append(&list, "[", 1);
    fc_buf_append(&list, services.list.data, services.list.len);
    fc_buf_append(&list, ",", others->count > 0);
    fc_buf_append(&list, others->list.data, others->list.len);
    fc_buf_append(&list, "]", 1);
    err = err == FC_OK ? fc_buf_check(&list) : err;
    if (err == FC_OK)
        fc_json_made(json, "service", fc_buf_span(&list));
    fc_buf_finish(&list);
    fc_dsp_services_finish(&services);
    return err;
}

static void reply_catalog(struct fc_http_call *call, struct fc_replica *replica,
                          struct asking *asking)
{
    struct fc_dsp_scan *scan = &asking->scan;
    struct fc_interop *interop = fc_http_interop(call);
    struct fc_json *json = fc_json_create();
    struct fc_buf list = {0};
    char as_of[FC_DATE_TEXT_BYTES];
    if ((scan->more || (scan->fills && !scan->done)) && !asking->by_reader) {
        fc_interop_remember(interop, &scan->query.hash, asking->offset + scan->count, &scan->last,
                            fc_clock_mono_us() / 1000);
    }
    set_links(call, asking);
    if (scan->as_of_ms > 0)
        fc_http_set(call, "Fedcat-As-Of", fc_date_text(scan->as_of_ms, as_of));
    fc_json_object(json, NULL);
    fc_dsp_context(json);
    write_identity(json, call, replica, interop);
    enum fc_err err = write_services(json, call, &scan->services);
    if (scan->count > 0) {
        fc_buf_append(&list, "[", 1);
        fc_buf_append(&list, scan->items.data, scan->items.len);
        fc_buf_append(&list, "]", 1);
        fc_json_made(json, "dataset", fc_buf_span(&list));
    }
    write_left_out(json, scan);
    if (!scan->done && scan->count < scan->limit) {
        /* Crawlers give up on a run of identical empty pages. */
        fc_json_hash(json, "urn:fedcat:cutShortAfter", &scan->at.key_hash);
    }
    fc_json_end(json);
    err = err == FC_OK ? fc_buf_check(&list) : err;
    fc_buf_finish(&list);
    if (err != FC_OK) {
        fc_json_destroy(json);
        fc_dsp_refuse_err(call, err);
        return;
    }
    fc_http_reply_json(call, 200, json);
}

/* A client that pages by offset takes a short page for the last one, so it gets an error instead.
 * The scanner goes on counting for its retry. EDC retries only five times, and other clients never
 * had to, which is why a request waits long. */
static void refuse_short_page(struct fc_http_call *call)
{
    fc_http_set(call, "Retry-After", "1");
    fc_dsp_refuse(call, 503, "AGAIN",
                  "The page at this offset could not be filled in time. Try again, narrow the "
                  "filter, or leave out offset and follow the Link headers.");
}

static void go_on(struct fc_http_call *call);

static bool is_late(const struct fc_http_call *call, const struct asking *asking)
{
    return fc_clock_mono_us() > asking->give_up_us || fc_http_stopping(call);
}

static void await_page(struct fc_http_call *call)
{
    struct asking *asking = fc_http_kept(call);
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica)
        return;
    enum fc_err err = fc_scanner_result(asking->locating);
    if (err == FC_OK) {
        asking->scan.located = &((const struct locating *)asking->locating)->scan;
        go_on(call);
    } else if (err != FC_E_AGAIN) {
        fc_dsp_refuse_err(call, err);
    } else if (is_late(call, asking)) {
        refuse_short_page(call);
    } else {
        wait_for_scanner(call, replica, await_page);
    }
}

/* Leaves it to the scanner to find the rest of the page, as soon as its queue has room. */
static void hand_over(struct fc_http_call *call)
{
    struct asking *asking = fc_http_kept(call);
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica)
        return;
    fc_scanner_release(asking->locating);
    enum fc_err err = dsp_locate_start(fc_http_scanner(call), &asking->scan, &asking->locating);
    if (err == FC_OK)
        await_page(call);
    else if (err != FC_E_AGAIN)
        fc_dsp_refuse_err(call, err);
    else if (is_late(call, asking))
        refuse_short_page(call);
    else
        wait_for_scanner(call, replica, hand_over);
}

/* One slice; then the answer, or a moment for others. */
static void go_on(struct fc_http_call *call)
{
    struct asking *asking = fc_http_kept(call);
    struct fc_dsp_scan *scan = &asking->scan;
    struct fc_readable readable;
    if (!fc_http_readable(call, &readable))
        return;
    struct fc_replica *replica = readable.replica;
    fc_dsp_sharing_use(&scan->sharing, &readable);
    scan->sharing.waits = is_patient(call);
    if (scan->sharing.waits && is_running(asking->indexing)) {
        wait_for_scanner(call, replica, go_on);
        return;
    }
    enum fc_err err = fc_dsp_scan_run(scan, replica, fc_clock_mono_us() + FC_HTTP_SLICE_US);
    bool late = is_late(call, asking) && !scan->located;
    bool is_short = !scan->done && scan->fills && scan->count < scan->limit;
    if (err != FC_OK)
        fc_dsp_refuse_err(call, err);
    else if (is_short && late)
        refuse_short_page(call);
    else if (is_short && scan->spent)
        hand_over(call);
    else if (scan->done || scan->spent || late)
        reply_catalog(call, replica, asking);
    else
        pause_for_policies(call, &scan->sharing, &asking->indexing, go_on);
}

/* The filter that a token names by its hash: kept from an earlier page, or else sent again in the
 * body. FC_E_MISSING: neither. */
static enum fc_err find_filter(struct fc_http_call *call, struct fc_span named,
                               struct fc_dsp_query *query, struct fc_buf *filter)
{
    struct fc_hash hash;
    memcpy(hash.b, named.data, sizeof hash.b);
    enum fc_err err = fc_interop_filter(fc_http_interop(call), &hash, filter);
    if (err != FC_E_MISSING)
        return err;
    if (fc_dsp_message_read(fc_http_body(call), query, NULL) == FC_OK &&
        fc_hash_eq(&query->hash, &hash)) {
        fc_buf_append(filter, query->filter.data, query->filter.len);
        err = fc_buf_check(filter);
    }
    fc_dsp_query_finish(query);
    return err;
}

/* The query of a token stands for the body's. False: refused. */
static bool take_token(struct fc_http_call *call, struct fc_span text, struct asking *asking)
{
    struct fc_dsp_token token;
    struct fc_buf hold = {0}, found = {0};
    struct fc_json_value *filter = NULL;
    enum fc_err err = fc_dsp_token_read(text, &hold, &token);
    if (err == FC_OK && token.hashed) {
        err = find_filter(call, token.filter, &asking->scan.query, &found);
        token.filter = fc_buf_span(&found);
    }
    if (err == FC_OK && token.filter.len > 0)
        err = fc_json_parse(token.filter, &filter, NULL);
    if (err == FC_OK) {
        err = fc_dsp_query_read(filter, &asking->scan.query, NULL);
        asking->offset = token.offset;
        asking->scan.skip = token.skip;
        asking->scan.limit = token.limit;
        asking->scan.at = token.place;
    }
    if (err == FC_E_MISSING) {
        fc_dsp_refuse(
            call, 400, "TOKEN",
            "This continuationToken belongs to a filter of more than %d bytes, which this node no "
            "longer has. Send the same filter in the body, together with the token.",
            FC_DSP_TOKEN_FILTER_BYTES_MAX);
    } else if (err != FC_OK) {
        fc_dsp_refuse(call, 400, "TOKEN",
                      "The continuationToken was not issued by this catalogue.");
    }
    if (err == FC_OK && !token.place.placed && token.skip > 0 && !asking->by_reader) {
        asking->scan.skip -= fc_interop_recall(fc_http_interop(call), &asking->scan.query.hash,
                                               token.skip, &asking->scan.at);
    }
    fc_json_free(filter);
    fc_buf_finish(&hold);
    fc_buf_finish(&found);
    return err == FC_OK;
}

static bool take_body(struct fc_http_call *call, struct asking *asking)
{
    struct fc_dsp_scan *scan = &asking->scan;
    struct fc_error fault;
    enum fc_err err = fc_dsp_message_read(fc_http_body(call), &scan->query, &fault);
    if (err != FC_OK) {
        fc_dsp_refuse(call, err == FC_E_NOMEM ? 500 : 400, "FILTER", "%s.",
                      err == FC_E_NOMEM ? fc_err_text(err) : fault.text);
        return false;
    }
    scan->limit = scan->query.limit;
    scan->fills = scan->query.has_offset;
    asking->offset = scan->query.offset;
    scan->skip = asking->offset;
    if (!asking->by_reader) {
        scan->skip -= fc_interop_resume(fc_http_interop(call), &scan->query.hash, asking->offset,
                                        &scan->at, fc_clock_mono_us() / 1000);
    }
    scan->hands_over = scan->fills && !asking->by_reader;
    if (scan->hands_over) /* the other half is for the datasets that the scanner locates */
        scan->work_max /= 2;
    return true;
}

/* With whatever parameters, in upper or lower case (RFC 9110, 8.3.1). */
static bool is_json(const char *media_type)
{
    static const char json[] = "application/json";
    size_t len = sizeof json - 1;
    return !media_type ||
           (strncasecmp(media_type, json, len) == 0 && strspn(media_type + len, "; \t") > 0) ||
           strcasecmp(media_type, json) == 0;
}

static void post_request(struct fc_http_call *call)
{
    struct fc_span token;
    struct asking *asking = calloc(1, sizeof *asking);
    if (!asking) {
        fc_dsp_refuse_err(call, FC_E_NOMEM);
        return;
    }
    fc_http_keep(call, asking, asking_destroy);
    asking->scan.default_policy = fc_interop_default_policy(fc_http_interop(call));
    asking->scan.sharing.index = fc_interop_policy_index(fc_http_interop(call));
    asking->scan.work_max = PAGE_WORK;
    asking->by_reader = fc_http_is_reader(call);
    asking->give_up_us = fc_clock_mono_us() + SCAN_US_MAX;
    if (!is_json(fc_http_header(call, "Content-Type"))) {
        fc_dsp_refuse(call, 415, "CONTENT_TYPE", "The Content-Type must be application/json.");
        return;
    }
    bool good = fc_http_query(call, "continuationToken", &token) ? take_token(call, token, asking)
                                                                 : take_body(call, asking);
    if (good && asking->scan.hands_over && asking->scan.skip > NEAR_SKIP)
        hand_over(call);
    else if (good)
        go_on(call);
}

/* -- a dataset --------------------------------------------------------------------------------- */

static const char *const why_not[FC_DSP_OUTCOMES] = {
    [FC_DSP_DATASET] = "there is no offer with that id",
    [FC_DSP_OTHER] = "there is no offer with that id",
    [FC_DSP_NO_POLICY] =
        "the entry with that id has no policy, and this node has no default policy",
    [FC_DSP_FOREIGN] = "the entry with that id cannot be expressed in this protocol",
    [FC_DSP_NO_ENDPOINT] = "the entry with that id has no endpoint",
};

struct finding {
    struct fc_dsp_sharing sharing;
    struct fc_scanner_task *indexing;
};

/* Continues after a pause, with what is indexed by then. */
static void find_dataset(struct fc_http_call *call)
{
    struct finding *finding = fc_http_kept(call);
    struct fc_dsp_sharing *sharing = &finding->sharing;
    struct fc_readable readable;
    struct fc_span id = fc_http_param(call, "id");
    struct fc_buf body = {0};
    struct fc_feed feed = {.version = 0};
    enum fc_dsp_outcome outcome;
    char as_of[FC_DATE_TEXT_BYTES], lack[FC_WITHHELD_BYTES];
    if (!fc_http_readable(call, &readable))
        return;
    struct fc_interop *interop = fc_http_interop(call);
    fc_dsp_sharing_use(sharing, &readable);
    sharing->until_us = fc_clock_mono_us() + FC_HTTP_SLICE_US;
    sharing->waits = is_patient(call);
    sharing->err = FC_OK;
    if (sharing->waits && is_running(finding->indexing)) {
        wait_for_scanner(call, readable.replica, find_dataset);
        return;
    }
    enum fc_err err =
        fc_dsp_find(sharing, id, fc_interop_default_policy(interop), &body, &feed, &outcome, lack);
    if (err == FC_E_AGAIN) {
        pause_for_policies(call, sharing, &finding->indexing, find_dataset);
    } else if (err == FC_OK) {
        fc_http_set(call, "Fedcat-As-Of", fc_date_text(feed.time_ms, as_of));
        fc_http_reply(call, 200, "application/json", &body);
    } else if (err == FC_E_WITHHELD) {
        fc_dsp_refuse(call, 451, "WITHHELD", "%s", lack);
    } else if (err == FC_E_MISSING && outcome == FC_DSP_DATASET) {
        fc_dsp_refuse(call, 404, "AMBIGUOUS",
                      "Several connectors have a dataset with that id. Request one of them: %s",
                      lack);
    } else if (err == FC_E_MISSING && outcome == FC_DSP_OTHER && lack[0]) {
        fc_dsp_refuse(call, 404, "MISSING", "%s.", lack);
    } else if (err == FC_E_MISSING && outcome == FC_DSP_FOREIGN && lack[0]) {
        fc_dsp_refuse(call, 404, "MISSING", "No dataset: %s: %s.", why_not[outcome], lack);
    } else if (err == FC_E_MISSING) {
        fc_dsp_refuse(call, 404, "MISSING", "No dataset: %s.", why_not[outcome]);
    } else {
        fc_dsp_refuse_err(call, err);
    }
    fc_buf_finish(&body);
}

static void finding_destroy(void *kept)
{
    struct finding *finding = kept;
    fc_scanner_release(finding->indexing);
    fc_dsp_sharing_finish(&finding->sharing);
    free(finding);
}

static void get_dataset(struct fc_http_call *call)
{
    struct finding *finding = calloc(1, sizeof *finding);
    if (!finding) {
        fc_dsp_refuse_err(call, FC_E_NOMEM);
        return;
    }
    finding->sharing.index = fc_interop_policy_index(fc_http_interop(call));
    fc_http_keep(call, finding, finding_destroy);
    find_dataset(call);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/.well-known/dspace-version", get_versions, 0, FC_HTTP_OPEN},
    {FC_HTTP_POST, "/dsp/2025-1/catalog/request", post_request, BODY_BYTES_MAX, FC_HTTP_VIEWS},
    {FC_HTTP_GET, "/dsp/2025-1/catalog/datasets/{id*}", get_dataset, 0, FC_HTTP_VIEWS},
    {FC_HTTP_POST, "/dsp/2025-1/negotiations/{rest*}", fc_dsp_no_negotiation, BODY_BYTES_MAX, 0},
    {FC_HTTP_POST, "/dsp/2025-1/transfers/{rest*}", fc_dsp_no_transfer, BODY_BYTES_MAX, 0},
};
const struct fc_http_group fc_dsp_group = {.name = "dsp",
                                           .routes = routes,
                                           .count = sizeof routes / sizeof routes[0],
                                           .below = "/dsp/",
                                           .fault = fc_dsp_fault,
                                           .own_faults = true};
