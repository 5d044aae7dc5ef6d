/* Returns an entry as the offer editor needs it: its text, the positions of the values in that text
 * (the "outline"), and whether it may be edited. The handler copies the entry from the replica, and
 * a job thread then parses it.
 *
 * The response's member "locked" is null if the entry may be edited. Otherwise it gives the reason:
 * "unreadable"; "signed", if the document has a signature of its own; or "source", if the next
 * harvest would overwrite the change. */
#include <stdlib.h>

#include "node/control/render/record_text.h"
#include "node/http/offers/offers.h"
#include "node/http/offers/outline.h"
#include "node/http/server/rules.h"
#include "node/http/v1/own_offers.h"
#include "node/http/v1/v1.h"
#include "node/state/sources/feed_sources.h"
#include "store/core/record/part.h"
#include "store/rdf/contexts/contexts.h"
#include "store/util/json/json.h"

struct job {
    const struct fc_home *home;
    struct fc_ruleset *rules;
    struct fc_key feed_key;
    struct fc_buf entry_buf, content;
    struct fc_entry entry; /* points into `entry_buf` */
    struct fc_span group;  /* also in `entry_buf`; empty for a public entry */
    struct fc_json *json;
    enum fc_err err;
};

static void destroy_job(void *arg)
{
    struct job *job = arg;
    fc_ruleset_release(job->rules);
    fc_buf_finish(&job->entry_buf);
    fc_buf_finish(&job->content);
    fc_json_destroy(job->json);
    free(job);
}

/* Resolves a JSON-LD context from the rule set in `ctx`, which may be NULL. */
static enum fc_err context_of_rules(void *ctx, const struct fc_hash *publisher, struct fc_span url,
                                    struct fc_buf *content)
{
    (void)publisher;
    if (!ctx)
        return FC_E_MISSING;
    return fc_ruleset_context(ctx, url, content);
}

/* Writes the text and its outline. Returns why it cannot be edited, or NULL. */
static const char *document_json(struct job *job)
{
    const struct fc_span content = fc_buf_span(&job->content);
    const struct fc_contexts contexts = {.entry = context_of_rules, .ctx = job->rules};
    struct fc_document document;
    struct fc_buf outline = {};
    if (content.len == 0 || fc_document_show(content, &document, nullptr, nullptr) != FC_OK)
        return "unreadable";
    const bool is_signed = strcmp(document.proof, "none") != 0;
    fc_json_text(job->json, "kind", document.kind);
    fc_json_text(job->json, "name", document.name);
    fc_json_text(job->json, "subject", document.subject);
    fc_document_finish(&document);
    if (is_signed)
        return "signed";

    const bool has_outline = fc_outline_write(content, &contexts, &outline) == FC_OK;
    if (has_outline) {
        fc_json_span(job->json, "text", content);
        fc_json_made(job->json, "outline", fc_buf_span(&outline)); /* inserted as ready-made JSON */
        fc_json_bool(job->json, "has_parts", fc_part_has(job->entry.key, content));
    }
    fc_buf_finish(&outline);
    return has_outline ? nullptr : "unreadable";
}

/* Runs on a job thread, and completes the response's JSON. */
static void describe_entry(void *arg)
{
    struct job *job = arg;
    struct fc_feed_sources sources;
    char tag[FC_API_TAG_BYTES], version[FC_VERSION_TEXT_BYTES];
    /* Read the feed's sources together with the keys of their entries, to find out whether one of
     * them published this entry. */
    job->err = fc_feed_sources_read(job->home, &job->feed_key, true, &sources);
    if (job->err != FC_OK)
        return;

    const struct fc_source *source = fc_feed_sources_owner(&sources, &job->entry.key_hash);
    fc_json_span(job->json, "key", job->entry.key);
    fc_json_span(job->json, "media_type", job->entry.media_type);
    fc_json_text(job->json, "version", fc_version_text(job->entry.version, version));
    fc_json_text(job->json, "etag", fc_api_entry_tag(&job->entry, tag));
    fc_json_text(job->json, "source", source ? source->name : nullptr);
    if (job->group.len > 0)
        fc_json_span(job->json, "group", job->group);
    const char *lock_reason = document_json(job);
    if (!lock_reason && source)
        lock_reason = "source";
    fc_json_text(job->json, "locked", lock_reason);
    fc_json_end(job->json);
    fc_feed_sources_finish(&sources);
}

static void reply_with_entry(struct fc_http_call *call)
{
    struct job *job = fc_http_kept(call);
    fc_api_reply_json(call, job->json, job->err, "the entry cannot be read");
    job->json = nullptr;
}

/* Loads one of the participant's restricted offers into the job, decrypted. */
static enum fc_err read_restricted(const struct fc_own_feed *feed, const struct fc_hash *key_hash,
                                   struct job *job)
{
    struct fc_own_offer offer;
    enum fc_err err = fc_own_feed_offer(feed, key_hash, &job->entry_buf, &offer);
    if (err != FC_OK)
        return err;
    job->entry = offer.entry.entry;
    job->group = offer.group;
    if (!offer.entry.hidden)
        fc_buf_append(&job->content, offer.document.data, offer.document.len);
    return fc_buf_check(&job->content);
}

/* Loads the entry into the job. A key that no public entry has is looked up among the restricted
 * offers, if the caller may read those. The content stays empty if it is withheld, hidden or
 * missing. Returns false if it has answered the call with an error. */
static bool read_entry(struct fc_http_call *call, const struct fc_hash *participant,
                       struct job *job)
{
    struct fc_hash key_hash;
    struct fc_own_feed feed;
    if (!fc_own_feed_open(call, participant, &feed) || !fc_http_param_hash(call, "key", &key_hash))
        return false;

    struct fc_replica *replica = feed.replica;
    enum fc_err err =
        fc_replica_entry(replica, participant, &key_hash, &job->entry_buf, &job->entry);
    if (err == FC_OK && job->entry.state == FC_CONTENT_PRESENT &&
        !fc_replica_hidden(replica, participant, job->entry.version)) {
        err = fc_replica_content(replica, participant, &key_hash, &job->content);
        if (err == FC_E_WITHHELD)
            err = FC_OK;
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
    struct job *job = fc_http_keep_new(call, sizeof *job, destroy_job);
    if (!job)
        return;
    job->home = fc_http_home(call);
    job->feed_key = certificate->feed_key;
    job->json = fc_json_create();
    if (!read_entry(call, &certificate->participant, job) || !fc_http_ruleset(call, &job->rules))
        return;

    /* Tell the editor which certification labels would stop counting if the entry were deleted. */
    const struct fc_planned_change change = {.kind = FC_OP_DELETE, .key_hash = job->entry.key_hash};
    fc_json_object(job->json, nullptr);
    fc_offers_label_losses_json(call, &certificate->participant, change, job->json,
                                "deleting_ends_labels");
    fc_http_work(call, describe_entry, reply_with_entry);
}
