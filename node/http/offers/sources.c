/* Lets a participant manage its own harvest sources. These handlers only read and write the
 * sources' files, on a job thread. The scheduler's child process does the harvesting, confined by
 * node/ingest/harvest/provider_source.c. */
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/control/rpc/verdicts.h"
#include "node/http/offers/offers.h"
#include "node/http/server/keyless_members.h"
#include "node/http/v1/own_offers.h"
#include "node/http/v1/v1.h"
#include "node/os/outbound_limits.h"
#include "node/state/config/config.h"
#include "node/state/sources/feed_sources.h"
#include "store/util/ascii.h"
#include "store/util/url.h"

enum { HARVEST_INTERVAL_MS = 24 * 60 * 60 * 1000 };

struct refusal {
    unsigned status;
    const char *code, *text;
};

static const struct refusal no_such_source = {404, "MISSING", "You have no source with this name."};

static const struct refusal bad_address = {
    400, "SOURCE_ADDRESS",
    "The body must be {\"url\": \"https://...\"}: an http or https URL without a "
    "user name or password."};

static const struct refusal private_address = {
    400, "SOURCE_PRIVATE",
    "The host is on this machine or in a private network. The operator can "
    "allow it with http.sign_in.source_networks."};
static const struct refusal no_audience = {
    400, "SOURCE_AUDIENCE",
    "The URL has an API key in it. Say who may read what the key shows, with for=GROUP or "
    "public=true."};
static const struct refusal no_group = {400, "SOURCE_GROUP",
                                        "\"for\" must be the name of one of your groups."};
static const struct refusal duplicate_url = {409, "SOURCE_KNOWN",
                                             "This URL is already one of your sources."};
static const struct refusal too_many = {409, "SOURCE_LIMIT",
                                        "You have reached the limit of sources; remove one first."};
static const struct refusal no_key = {403, "NO_KEY", "This node does not hold your feed key."};
static const struct refusal managed_by_operator = {403, "SOURCE_OPERATOR",
                                                   "The operator manages this source."};

static const struct refusal busy = {
    409, "SOURCE_BUSY",
    "The source is being read, or was read less than a minute ago. Try again later."};

struct job {
    void (*action)(struct job *job); /* runs on the job thread, with `sources` loaded */
    const struct fc_home *home;
    struct fc_hash participant;
    struct fc_key feed_key;
    uint64_t now_ms;
    bool may_read;             /* the caller may read the participant's restricted offers */
    bool is_public;            /* the request says "public=true" */
    struct fc_span name, body; /* the source's name from the path, and the request's body */
    struct fc_feed_sources sources;
    struct fc_source added; /* the new source, when one is being added */
    struct fc_json *json;
    const struct refusal *refusal; /* if set, this error is sent instead of `json` */
    enum fc_err err;
};

/* Held while the sources are read and changed, so that two requests cannot both pass a limit. */
static pthread_mutex_t sources_mutex = PTHREAD_MUTEX_INITIALIZER; /* guards the files in sources/ */

static void destroy_job(void *arg)
{
    struct job *job = arg;
    fc_feed_sources_finish(&job->sources);
    fc_json_destroy(job->json);
    free(job);
}

/* Returns the source named in the path. If there is none, sets the job's refusal and returns
 * NULL. */
static struct fc_source *find_source(struct job *job)
{
    for (size_t i = 0; i < job->sources.count; i++)
        if (fc_span_eq(job->name, fc_span_str(job->sources.list[i].name)))
            return &job->sources.list[i];
    job->refusal = &no_such_source;
    return nullptr;
}

/* Whether to hide a source's URL from the caller. The URL of a restricted source reveals what it
 * offers, and so do its error messages, which quote it. */
static bool is_secret(const struct job *job, const struct fc_source *source)
{
    return source->access == FC_SOURCE_RESTRICTED && !job->may_read;
}

static void write_source(const struct job *job, const char *key, const struct fc_source *source)
{
    struct fc_source redacted = *source;
    if (is_secret(job, source))
        /* `catalogue` is the URL that was discovered from `url`, and `text` is the last error. */
        redacted.url[0] = redacted.catalogue[0] = redacted.text[0] = '\0';
    fc_source_json_own(job->json, key, &redacted);
}

static void list_sources(struct job *job)
{
    fc_json_array(job->json, "sources");
    for (size_t i = 0; i < job->sources.count; i++)
        write_source(job, nullptr, &job->sources.list[i]);
    fc_json_end(job->json);
}

static void show_source(struct job *job)
{
    const struct fc_source *source = find_source(job);
    struct fc_buf report = {};
    if (!source)
        return;
    write_source(job, "source", source);
    if (!is_secret(job, source) && fc_source_read_report(job->home, source->name, &report) == FC_OK)
        fc_json_embed(job->json, "report", fc_buf_span(&report));
    else
        fc_json_null(job->json, "report");
    fc_buf_finish(&report);
}

/* Reads "url" from the JSON body, and returns whether it is acceptable. A pasted URL may have
 * blanks around it and lack its scheme. */
static bool read_url(struct fc_span body, char url[FC_SOURCE_URL_BYTES_MAX + 1])
{
    struct fc_json_value *value = nullptr;
    const char *text = nullptr;
    if (fc_json_parse(body, &value, nullptr) == FC_OK)
        text = fc_json_get_text(value, "url");
    const struct fc_span typed = fc_ascii_strip(fc_span_str(text ? text : ""));
    const int written = snprintf(url, FC_SOURCE_URL_BYTES_MAX + 1, "%s%.*s",
                                 fc_span_contains(typed, "://") ? "" : "https://", (int)typed.len,
                                 (const char *)typed.data);
    fc_json_free(value);

    for (const char *at = url; *at; at++)
        if ((uint8_t)*at <= ' ' || *at == '\\')
            return false;
    return written <= FC_SOURCE_URL_BYTES_MAX && fc_url_split_typed(url).host.len > 0 &&
           !fc_url_credentials_find(url).data && fc_url_is_web(fc_span_str(url));
}

/* Whether the URL's host is on this machine, or in a private network, and the operator has not
 * allowed it. This only gives the user an early error, because every connection of the harvest is
 * checked again. */
static bool is_refused_host(const struct fc_home *home, const char *url)
{
    struct fc_config *config = nullptr;
    if (fc_config_load(home, &config, nullptr) != FC_OK)
        return false;
    const struct fc_config_sign_in *sign_in = &config->http.sign_in;
    const struct fc_confinement confinement = {.networks = sign_in->source_networks,
                                               .network_count = sign_in->source_networks_count};
    const bool refused = fc_confinement_refuses_host(&confinement, fc_url_split_typed(url).host);
    fc_config_free(config);
    return refused;
}

/* Reads the new source's URL. Returns why it cannot be added, or NULL. */
static const struct refusal *check_new_source(struct job *job)
{
    size_t provider_added_count = 0;
    if (!read_url(job->body, job->added.url))
        return &bad_address;
    fc_url_key_extract(job->added.url, job->added.url_key);
    if (is_refused_host(job->home, job->added.url))
        return &private_address;
    if (job->added.url_key[0] && !job->added.group[0] && !job->is_public)
        return &no_audience;
    for (size_t i = 0; i < job->sources.count; i++) {
        const struct fc_source *source = &job->sources.list[i];
        const bool is_same_url = strcmp(source->url, job->added.url) == 0 ||
                                 strcmp(source->catalogue, job->added.url) == 0;
        if (is_same_url && strcmp(source->url_key, job->added.url_key) == 0)
            return &duplicate_url;
        /* Only the sources that the participant added itself count towards the limit, not the
         * operator's. */
        if (source->provider_added)
            provider_added_count++;
    }
    if (provider_added_count >= FC_OFFERS_SOURCES_MAX)
        return &too_many;
    /* The key has no name if this node does not hold it. */
    return job->sources.key_name[0] ? nullptr : &no_key;
}

static void add_source(struct job *job)
{
    struct fc_source *source = &job->added;
    job->refusal = check_new_source(job);
    if (job->refusal)
        return;
    source->provider_added = true;
    source->every_ms = HARVEST_INTERVAL_MS;
    source->access = source->url_key[0] ? FC_SOURCE_PUBLIC : FC_SOURCE_ANONYMOUS;
    if (source->group[0])
        source->access = FC_SOURCE_RESTRICTED;
    memcpy(source->catalogue, source->url, sizeof source->catalogue);
    /* `as` names the feed key with which the source's entries are published. */
    memcpy(source->as, job->sources.key_name, sizeof source->as);
    /* A source is normally named after its URL. A restricted one is not, because its name is shown
     * even to callers from whom the URL is hidden. */
    job->err = fc_source_choose_name(job->home, source->group[0] ? FC_SOURCE_UNNAMED : source->url,
                                     source->name);
    if (job->err == FC_OK)
        /* With `true`, the source must be new: an existing one of this name is not overwritten. */
        job->err = fc_source_write(job->home, source, true);
    write_source(job, "source", source);
}

/* Makes the source's next harvest due at once. If it is due already, its state file is left alone,
 * because the harvest may be starting. */
static void schedule_harvest(struct job *job)
{
    struct fc_source *source = find_source(job);
    if (!source)
        return;
    const bool started_recently = source->started_ms <= job->now_ms &&
                                  job->now_ms - source->started_ms < FC_SOURCE_EVERY_MS_MIN;
    if (source->paused) {
        job->refusal = &managed_by_operator;
    } else if (source->is_harvesting || started_recently) {
        job->refusal = &busy;
    } else if (source->next_ms > job->now_ms) {
        source->next_ms = 0;
        job->err = fc_source_write_state(job->home, source);
    }
    write_source(job, "source", source);
}

static void remove_source(struct job *job)
{
    const struct fc_source *source = find_source(job);
    if (!source)
        return;
    if (!source->provider_added || source->paused) {
        job->refusal = &managed_by_operator;
    } else if (source->is_harvesting) {
        job->refusal = &busy;
    } else {
        job->err = fc_source_remove(job->home, source->name);
        fc_json_text(job->json, "removed", source->name);
    }
}

static void run_job(void *arg)
{
    struct job *job = arg;
    pthread_mutex_lock(&sources_mutex);
    job->err = fc_feed_sources_read(job->home, &job->feed_key, false, &job->sources);
    if (job->err == FC_OK) {
        fc_json_object(job->json, nullptr);
        job->action(job);
        fc_json_end(job->json);
    }
    pthread_mutex_unlock(&sources_mutex);
}

static void reply_with_result(struct fc_http_call *call)
{
    struct job *job = fc_http_kept(call);
    struct fc_json *json = job->json;
    if (job->refusal) {
        fc_http_fail(call, job->refusal->status, job->refusal->code, "%s", job->refusal->text);
    } else if (job->err != FC_OK) {
        fc_http_fail_err(call, job->err, "sources");
    } else {
        /* Note a new source in the audit log, by the hash of its URL, unless it is restricted. */
        if (job->added.name[0] && !job->added.group[0])
            fc_http_audit(call, nullptr, fc_span_str(job->added.url));
        /* Add a warning header if some members of the new source's group have no reading key. */
        (void)fc_http_warn_of_keyless(call, &job->participant, job->added.group);
        job->json = nullptr;
        fc_http_reply_json(call, 200, json);
    }
}

/* The action that precedes reply_violations. It only checks that the source exists; find_source
 * sets the job's refusal if it does not. */
static void require_source(struct job *job)
{
    (void)find_source(job);
}

static void reply_violations(struct fc_http_call *call)
{
    struct job *job = fc_http_kept(call);
    struct fc_buf body = {};
    if (job->refusal || job->err != FC_OK) {
        reply_with_result(call);
        return;
    }
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica)
        return;
    enum fc_err err = fc_verdicts_report_source(replica, job->home, find_source(job),
                                                FC_VERDICT_REPORT_ROWS, false, &body);
    if (err == FC_OK)
        fc_http_reply(call, 200, "application/json", &body);
    else
        fc_http_fail_err(call, err, "the verdicts cannot be read");
    fc_buf_finish(&body);
}

struct group_search {
    const char *wanted;
    struct fc_source *source;
};

/* Called for each of the participant's groups. Sets the source's group if this is the wanted
 * one. */
static void match_group(void *ctx, struct fc_span name)
{
    const struct group_search *search = ctx;
    if (fc_span_eq(name, fc_span_str(search->wanted)))
        (void)snprintf(search->source->group, sizeof search->source->group, "%s", search->wanted);
}

/* Converts a member of the JSON body to the text that it would have as a query parameter. Returns
 * "" for a value that has no such form. */
static const char *parameter_text(const struct fc_json_value *value)
{
    if (fc_json_kind(value) == FC_JSON_BOOL)
        return fc_json_as_bool(value) ? "true" : "false";
    if (fc_json_kind(value) == FC_JSON_INT)
        return fc_json_as_int(value) != 0 ? "1" : "0";
    return fc_json_kind(value) == FC_JSON_TEXT ? fc_json_as_text(value) : "";
}

/* Only the parameter "for" makes a source restricted. A request that tries something else, such as
 * "public=false", would get a public source by accident, and is therefore refused. Returns true if
 * it has answered the call. */
static bool refuse_mistaken_restriction(struct fc_http_call *call, const struct fc_json_value *body)
{
    const struct fc_json_value *value;
    const char *name;
    for (void *at = nullptr; (name = fc_json_next(body, &at, &value));)
        if (fc_http_refuse_mistake_for_group(call, fc_span_str(name),
                                             fc_span_str(parameter_text(value))))
            return true;
    return fc_http_refuse_public_false(call);
}

/* Sets the group of a new source from "for" in the body or the query. Returns false if it has
 * answered the call with an error. */
static bool read_group(struct fc_http_call *call, const struct fc_hash *participant,
                       struct job *job)
{
    const struct fc_api_audience *audience = fc_http_audience(call);
    struct fc_own_feed feed;
    struct fc_json_value *body = nullptr;
    if (!fc_own_feed_open(call, participant, &feed))
        return false;

    /* A malformed body is reported later, when the URL is read. */
    job->err = fc_json_parse(job->body, &body, nullptr) == FC_E_NOMEM ? FC_E_NOMEM : FC_OK;
    const struct fc_json_value *for_member = fc_json_get(body, "for");
    if (!for_member && !audience->group[0] && refuse_mistaken_restriction(call, body)) {
        fc_json_free(body);
        return false;
    }

    /* "for" in the body takes precedence over "for" in the query, which is in `audience`. If either
     * is given, it must name one of the participant's groups. `wanted` is NULL if the body's value
     * is not a string. */
    struct group_search search = {for_member ? fc_json_as_text(for_member) : audience->group,
                                  &job->added};
    if (job->err == FC_OK && (for_member || audience->group[0])) {
        if (search.wanted)
            job->err = fc_own_feed_groups(&feed, match_group, &search);
        job->refusal = job->err == FC_OK && !job->added.group[0] ? &no_group : nullptr;
    }
    fc_json_free(body);
    if (job->err != FC_OK || job->refusal) {
        reply_with_result(call);
        return false;
    }
    return true;
}

/* Runs `action` on a job thread, and then replies. `has_name` says that the path names a source.
 * Two actions have a step that needs the replica, which a job cannot read: add_source has its group
 * checked beforehand, and require_source is followed by the report of violations. */
static void start_job(struct fc_http_call *call, void (*action)(struct job *job), bool has_name)
{
    const struct fc_certificate *certificate = fc_offers_certificate(call);
    if (!certificate)
        return;
    struct job *job = fc_http_keep_new(call, sizeof *job, destroy_job);
    if (!job)
        return;
    job->action = action;
    job->home = fc_http_home(call);
    job->participant = certificate->participant;
    job->feed_key = certificate->feed_key;
    job->now_ms = fc_http_now_ms(call);
    job->may_read = fc_caller_reads(fc_http_caller(call), &certificate->participant);
    job->name = has_name ? fc_http_param(call, "name") : fc_span_str("");
    job->body = fc_http_body(call);
    job->is_public = action == add_source && fc_http_audience(call)->is_public;
    job->json = fc_json_create();

    if (action == add_source && !read_group(call, &certificate->participant, job))
        return;
    fc_http_work(call, run_job, action == require_source ? reply_violations : reply_with_result);
}

void fc_offers_get_sources(struct fc_http_call *call)
{
    start_job(call, list_sources, false);
}

void fc_offers_get_source(struct fc_http_call *call)
{
    start_job(call, show_source, true);
}

void fc_offers_get_source_violations(struct fc_http_call *call)
{
    start_job(call, require_source, true);
}

void fc_offers_add_source(struct fc_http_call *call)
{
    start_job(call, add_source, false);
}

void fc_offers_run_source(struct fc_http_call *call)
{
    start_job(call, schedule_harvest, true);
}

void fc_offers_remove_source(struct fc_http_call *call)
{
    start_job(call, remove_source, true);
}
