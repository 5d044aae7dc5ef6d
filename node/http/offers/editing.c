/* An entry as the editor needs it, and the preview of a document that is not published yet. */
#include <stdlib.h>

#include "node/control/render/record_text.h"
#include "node/control/render/show.h"
#include "node/http/offers/offers.h"
#include "node/http/offers/outline.h"
#include "node/http/server/rules.h"
#include "node/http/v1/own_offers.h"
#include "node/http/v1/v1.h"
#include "node/state/sources/feed_sources.h"
#include "store/core/record/part.h"

struct job {
    const struct fc_home *home;
    struct fc_ruleset *rules;
    struct fc_key feed_key;
    struct fc_buf hold, content;
    struct fc_entry entry; /* backed by `hold` */
    struct fc_span group;  /* likewise; empty: it is public */
    struct fc_json *json;
    enum fc_err err;
};

static void destroy(void *kept)
{
    struct job *job = kept;
    fc_ruleset_release(job->rules);
    fc_buf_finish(&job->hold);
    fc_buf_finish(&job->content);
    fc_json_destroy(job->json);
    free(job);
}

static enum fc_err context_of_rules(void *ctx, const struct fc_hash *publisher, struct fc_span url,
                                    struct fc_buf *content)
{
    (void)publisher;
    return ctx ? fc_ruleset_context(ctx, url, content) : FC_E_MISSING;
}

/* Writes the text and its outline. Returns why it cannot be edited, or NULL. */
static const char *document_json(struct job *job)
{
    const struct fc_span content = fc_buf_span(&job->content);
    const struct fc_contexts contexts = {.entry = context_of_rules, .ctx = job->rules};
    struct fc_document document;
    struct fc_buf outline = {0};
    if (content.len == 0 || fc_document_show(content, &document, NULL, NULL) != FC_OK)
        return "unreadable";
    const bool is_signed = strcmp(document.proof, "none") != 0;
    fc_json_text(job->json, "kind", document.kind);
    fc_json_text(job->json, "name", document.name);
    fc_json_text(job->json, "subject", document.subject);
    fc_document_finish(&document);
    if (is_signed)
        return "signed";
    const bool outlined = fc_outline_write(content, &contexts, &outline) == FC_OK;
    if (outlined) {
        fc_json_span(job->json, "text", content);
        fc_json_made(job->json, "outline", fc_buf_span(&outline));
        fc_json_bool(job->json, "has_parts", fc_part_has(job->entry.key, content));
    }
    fc_buf_finish(&outline);
    return outlined ? NULL : "unreadable";
}

static void describe(void *kept)
{
    struct job *job = kept;
    struct fc_feed_sources sources;
    char tag[FC_API_TAG_BYTES], version[FC_VERSION_TEXT_BYTES];
    job->err = fc_feed_sources_read(job->home, &job->feed_key, true, &sources);
    if (job->err != FC_OK)
        return;
    const struct fc_source *source = fc_feed_sources_owner(&sources, &job->entry.key_hash);
    fc_json_object(job->json, NULL);
    fc_json_span(job->json, "key", job->entry.key);
    fc_json_span(job->json, "media_type", job->entry.media_type);
    fc_json_text(job->json, "version", fc_version_text(job->entry.version, version));
    fc_json_text(job->json, "etag", fc_api_entry_tag(&job->entry, tag));
    fc_json_text(job->json, "source", source ? source->name : NULL);
    if (job->group.len > 0)
        fc_json_span(job->json, "group", job->group);
    const char *locked = document_json(job);
    fc_json_text(job->json, "locked", !locked && source ? "source" : locked);
    fc_json_end(job->json);
    fc_feed_sources_finish(&sources);
}

static void reply(struct fc_http_call *call)
{
    struct job *job = fc_http_kept(call);
    struct fc_json *json = job->json;
    if (job->err != FC_OK) {
        fc_http_fail_err(call, job->err, "the entry cannot be read");
        return;
    }
    job->json = NULL;
    fc_http_reply_json(call, 200, json);
}

static enum fc_err read_restricted(const struct fc_own_feed *feed, const struct fc_hash *key_hash,
                                   struct job *job)
{
    struct fc_own_offer offer;
    enum fc_err err = fc_own_feed_offer(feed, key_hash, &job->hold, &offer);
    if (err != FC_OK)
        return err;
    job->entry = offer.entry.entry;
    job->group = offer.group;
    if (!offer.entry.hidden)
        fc_buf_append(&job->content, offer.document.data, offer.document.len);
    return fc_buf_check(&job->content);
}

/* Content that is withheld, hidden or not here stays empty. False: answered. */
static bool read_entry(struct fc_http_call *call, const struct fc_hash *participant,
                       struct job *job)
{
    struct fc_hash key_hash;
    struct fc_own_feed feed;
    if (!fc_own_feed_open(call, participant, &feed) || !fc_http_param_hash(call, "key", &key_hash))
        return false;
    struct fc_replica *replica = feed.replica;
    enum fc_err err = fc_replica_entry(replica, participant, &key_hash, &job->hold, &job->entry);
    if (err == FC_OK && job->entry.state == FC_CONTENT_PRESENT &&
        !fc_replica_hidden(replica, participant, job->entry.version)) {
        err = fc_replica_content(replica, participant, &key_hash, &job->content);
        err = err == FC_E_WITHHELD ? FC_OK : err;
    } else if (err == FC_E_MISSING && feed.readable) {
        err = read_restricted(&feed, &key_hash, job);
    }
    if (err != FC_OK)
        fc_http_fail_err(call, err, "the entry cannot be read");
    return err == FC_OK;
}

void fc_offers_get_entry(struct fc_http_call *call)
{
    const struct fc_certificate *certificate = fc_offers_certificate(call);
    if (!certificate)
        return;
    struct job *job = calloc(1, sizeof *job);
    if (!job) {
        fc_http_fail_err(call, FC_E_NOMEM, NULL);
        return;
    }
    job->home = fc_http_home(call);
    job->feed_key = certificate->feed_key;
    job->json = fc_json_create();
    fc_http_keep(call, job, destroy);
    if (read_entry(call, &certificate->participant, job) && fc_http_ruleset(call, &job->rules))
        fc_http_work(call, describe, reply);
}

static void add_group(void *json, struct fc_span name)
{
    fc_json_span(json, NULL, name);
}

void fc_offers_get_groups(struct fc_http_call *call)
{
    struct fc_own_feed feed;
    const struct fc_certificate *certificate = fc_offers_certificate(call);
    if (!certificate || !fc_own_feed_open(call, &certificate->participant, &feed))
        return;
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_array(json, "groups");
    enum fc_err err = fc_own_feed_groups(&feed, add_group, json);
    fc_json_end(json);
    fc_json_end(json);
    if (err == FC_OK) {
        fc_http_reply_json(call, 200, json);
    } else {
        fc_json_destroy(json);
        fc_http_fail_err(call, err, "the groups cannot be read");
    }
}

void fc_offers_post_preview(struct fc_http_call *call)
{
    const struct fc_files files = {.key = fc_span_str(""), .content = fc_http_body(call)};
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    enum fc_err err = fc_show_description_json(json, files);
    fc_json_end(json);
    if (err == FC_OK) {
        fc_http_reply_json(call, 200, json);
    } else {
        fc_json_destroy(json);
        fc_http_fail_err(call, err, "the document cannot be described");
    }
}
