/* Returns an entry as the offer editor needs it: its text, its outline, and whether it may be
 * edited. */
#include <stdlib.h>

#include "node/control/render/record_text.h"
#include "node/control/render/show.h"
#include "node/formats/input/documents.h"
#include "node/http/offers/offers.h"
#include "node/http/rows/sources.h"
#include "node/http/server/keyless_members.h"
#include "node/http/server/rules.h"
#include "node/http/v1/label_losses.h"
#include "node/http/v1/own_offers.h"
#include "node/http/v1/v1.h"
#include "node/state/sources/feed_sources.h"
#include "store/core/record/part.h"
#include "store/model/document/jsonld_processor.h"
#include "store/rdf/contexts/contexts.h"
#include "store/util/json/json.h"
#include "store/util/json/view_load.h"
#include "store/util/list.h"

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
    return ctx ? fc_ruleset_context(ctx, url, content) : FC_E_MISSING;
}

struct outline {
    struct fc_json *json;
    uintptr_t start; /* of the loaded copy of the text */
    size_t bytes;
    uint32_t count; /* nodes written */
};

/* Writes the offset of `at` in the text, unless it points elsewhere. */
static void position_json(const struct outline *outline, const char *key, const uint8_t *at)
{
    if ((uintptr_t)at >= outline->start && (uintptr_t)at - outline->start < outline->bytes)
        fc_json_uint(outline->json, key, (uintptr_t)at - outline->start);
}

static void literal_json(const struct outline *outline, const struct fc_ld_item *item)
{
    const struct fc_json_view *value = item->value;
    if (value->kind == FC_JSON_BOOL) {
        fc_json_text(outline->json, "text", value->truth ? "true" : "false");
    } else if (value->kind == FC_JSON_TEXT || value->kind == FC_JSON_INT ||
               value->kind == FC_JSON_REAL) {
        fc_json_span(outline->json, "text", value->text);
    }
    position_json(outline, "text_at", value->at);
    if (item->language.len > 0)
        fc_json_span(outline->json, "language", item->language);
    if (item->type.len > 0)
        fc_json_span(outline->json, "datatype", item->type);
}

/* `children` has the indexes of the nodes among its values, in order. */
static void node_json(const struct outline *outline, const struct fc_ld_item *node,
                      const uint32_t *children)
{
    struct fc_json *json = outline->json;
    fc_json_object(json, NULL);
    position_json(outline, "at", node->at);
    if (node->id.len > 0)
        fc_json_span(json, "id", node->id);
    fc_json_array(json, "types");
    for (const struct fc_ld_name *type = node->types; type; type = type->next)
        fc_json_span(json, NULL, type->iri);
    fc_json_end(json);
    fc_json_array(json, "values");
    for (const struct fc_ld_property *property = node->properties.first; property;
         property = property->next) {
        for (const struct fc_ld_item *item = property->items.first; item; item = item->next) {
            fc_json_object(json, NULL);
            fc_json_span(json, "property", property->iri);
            position_json(outline, "at", item->at);
            if (item->kind == FC_LD_NODE && children)
                fc_json_uint(json, "node", *children++);
            else if (item->kind == FC_LD_VALUE && !fc_span_eq(item->type, fc_span_str("@json")))
                literal_json(outline, item);
            fc_json_end(json);
        }
    }
    fc_json_end(json);
    fc_json_end(json);
}

struct indexes {
    uint32_t *list;
    size_t count, cap;
};

static enum fc_err write_node(struct outline *outline, const struct fc_ld_item *node);

/* Writes the nodes among `items`, and appends their indexes to `written` unless that is NULL. The
 * recursion is as deep as the JSON, which FC_JSON_LOAD_DEPTH_MAX limits. */
static enum fc_err write_items(struct outline *outline, const struct fc_ld_items *items,
                               struct indexes *written)
{
    enum fc_err err = FC_OK;
    for (const struct fc_ld_item *item = items->first; item && err == FC_OK; item = item->next) {
        if (item->kind == FC_LD_LIST) {
            err = write_items(outline, &item->list, NULL);
        } else if (item->kind == FC_LD_NODE) {
            err = write_node(outline, item);
            if (!written)
                continue;
            if (!fc_list_room(written->list, written->count, written->cap))
                return FC_E_NOMEM;
            written->list[written->count++] = outline->count - 1;
        }
    }
    return err;
}

static enum fc_err write_node(struct outline *outline, const struct fc_ld_item *node)
{
    struct indexes children = {NULL, 0, 0};
    enum fc_err err = write_items(outline, &node->graph, NULL);
    if (err == FC_OK)
        err = write_items(outline, &node->included, NULL);
    for (const struct fc_ld_property *property = node->reverse ? node->reverse->first : NULL;
         property && err == FC_OK; property = property->next) {
        err = write_items(outline, &property->items, NULL);
    }
    for (const struct fc_ld_property *property = node->properties.first; property && err == FC_OK;
         property = property->next)
        err = write_items(outline, &property->items, &children);
    if (err == FC_OK) {
        node_json(outline, node, children.list);
        outline->count++;
    }
    free(children.list);
    return err;
}

static enum fc_err ignore_context(void *ctx, const struct fc_json_view *context)
{
    (void)ctx;
    (void)context;
    return FC_OK;
}

static enum fc_err ignore_unknown(void *ctx, struct fc_span url)
{
    (void)ctx;
    (void)url;
    return FC_OK;
}

/* Appends a JSON array with one object per occurrence of a node, inner nodes first:
 *   {"at", "id", "types": [IRI], "values": [VALUE]}
 * A VALUE is {"property", "at"} with "node" (an index in the array), or with "text", "text_at",
 * "language" and "datatype", or with neither (a list or a JSON literal). Positions count bytes from
 * the first bracket, and are absent for what the context generated.
 * Returns FC_E_JSON, FC_E_BOUND or FC_E_NOMEM on failure. */
static enum fc_err outline_write(struct fc_span document, const struct fc_contexts *contexts,
                                 struct fc_buf *out)
{
    const struct fc_ld_lossless mode = {.context = ignore_context, .unknown = ignore_unknown};
    struct fc_arena arena = {0};
    const struct fc_json_view *root = NULL;
    struct fc_ld *ld = NULL;
    struct fc_ld_items items;
    struct outline outline = {.json = fc_json_create(), .bytes = document.len};
    enum fc_err err = fc_json_view_load(&arena, document, false, &root, NULL);
    if (err == FC_OK)
        err = fc_processor_create(contexts, &ld);
    if (err == FC_OK) {
        outline.start = (uintptr_t)root->at;
        fc_ld_lossless_begin(ld, &mode, document.len);
        err = fc_ld_lossless_expand(ld, root, &items);
    }
    if (err == FC_OK) {
        fc_json_array(outline.json, NULL);
        err = write_items(&outline, &items, NULL);
        fc_json_end(outline.json);
    }
    if (err == FC_OK)
        err = fc_json_write(outline.json, out);
    fc_json_destroy(outline.json);
    fc_ld_destroy(ld);
    fc_arena_finish(&arena);
    return err;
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

    const bool has_outline = outline_write(content, &contexts, &outline) == FC_OK;
    if (has_outline) {
        fc_json_span(job->json, "text", content);
        fc_json_made(job->json, "outline", fc_buf_span(&outline));
        fc_json_bool(job->json, "has_parts", fc_part_has(job->entry.key, content));
    }
    fc_buf_finish(&outline);
    return has_outline ? NULL : "unreadable";
}

/* Runs on a job thread, and completes the response's JSON. */
static void describe_entry(void *arg)
{
    struct job *job = arg;
    struct fc_feed_sources sources;
    char tag[FC_API_TAG_BYTES], version[FC_VERSION_TEXT_BYTES];
    job->err = fc_feed_sources_read(job->home, &job->feed_key, true, &sources);
    if (job->err != FC_OK)
        return;

    const struct fc_source *source = fc_feed_sources_owner(&sources, &job->entry.key_hash);
    fc_json_span(job->json, "key", job->entry.key);
    fc_json_span(job->json, "media_type", job->entry.media_type);
    fc_json_text(job->json, "version", fc_version_text(job->entry.version, version));
    fc_json_text(job->json, "etag", fc_api_entry_tag(&job->entry, tag));
    fc_json_text(job->json, "source", source ? source->name : NULL);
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
    job->json = NULL;
}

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

/* Loads the entry into the job. Its content stays empty if it is withheld, hidden or missing.
 * Returns false if it has answered the call with an error. */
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
    struct job *job = fc_http_keep_new(call, sizeof *job, destroy_job);
    if (!job)
        return;
    job->home = fc_http_home(call);
    job->feed_key = certificate->feed_key;
    job->json = fc_json_create();
    if (!read_entry(call, &certificate->participant, job) || !fc_http_ruleset(call, &job->rules))
        return;

    const struct fc_planned_change change = {.kind = FC_OP_DELETE, .key_hash = job->entry.key_hash};
    fc_json_object(job->json, NULL);
    fc_api_label_losses_json(call, &certificate->participant, change, job->json,
                             "deleting_ends_labels");
    fc_http_work(call, describe_entry, reply_with_entry);
}

static void add_group(void *json, struct fc_span name)
{
    fc_json_span(json, NULL, name);
}

struct member_counts {
    struct fc_http_call *call;
    const struct fc_hash *provider;
    struct fc_json *json;
    enum fc_reader_state state;
};

static void add_member_count(void *ctx, struct fc_span name)
{
    const struct member_counts *counts = ctx;
    fc_json_uint(counts->json, NULL,
                 fc_http_count_members(counts->call, counts->provider, name, counts->state));
}

/* Writes an array with each group's number of members in that state. */
static enum fc_err put_member_counts(struct fc_http_call *call, struct fc_own_feed *feed,
                                     struct fc_json *json, const char *name,
                                     enum fc_reader_state state)
{
    fc_json_array(json, name);
    const enum fc_err err = fc_own_feed_groups(
        feed, add_member_count, &(struct member_counts){call, &feed->participant, json, state});
    fc_json_end(json);
    return err;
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
    if (err == FC_OK)
        err = put_member_counts(call, &feed, json, FC_GROUP_KEYLESS_FIELD, FC_READER_NO_KEY);
    if (err == FC_OK)
        err = put_member_counts(call, &feed, json, "members_unconfirmed", FC_READER_UNCONFIRMED);
    fc_json_end(json);
    fc_api_reply_json(call, json, err, "the groups cannot be read");
}

/* Describes the document again, with the entries that its published version links to. Returns false
 * if that fails, and `document` is then unusable. */
static bool add_linked(struct fc_http_call *call, const struct fc_hash *participant,
                       struct fc_offer_extras *extras, struct fc_files *files,
                       struct fc_document *document)
{
    if (!document->about.has_links || !document->key)
        return true;
    struct fc_replica *replica = fc_http_replica_if_readable(call);
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(document->key));
    if (!replica || fc_offer_extras_get(replica, participant, &key_hash, extras) != FC_OK)
        return true;
    files->extras.supplement = fc_buf_span(&extras->supplement);
    fc_document_finish(document);
    return fc_show_describe(files, document);
}

void fc_offers_post_preview(struct fc_http_call *call)
{
    struct fc_files files = {.key = fc_span_str(""), .now_ms = fc_http_now_ms(call)};
    struct fc_buf decoded = {0};
    struct fc_error fault;
    struct fc_request_reader reader;
    struct fc_document document = {0};
    struct fc_offer_extras extras = {0};
    struct fc_hash participant;
    if (!fc_http_param_hash(call, "participant", &participant))
        return;
    /* The body is read as publishing would read it, for example without a byte order mark. */
    const bool readable =
        fc_documents_single(fc_http_body(call), &decoded, &files.content, &fault) == FC_OK &&
        fc_show_describe(&files, &document) &&
        add_linked(call, &participant, &extras, &files, &document);

    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    enum fc_err err = fc_description_with_rows_json(json, readable ? &document : NULL, NULL, files,
                                                    fc_request_reader(call, &reader));
    if (readable && document.key) {
        const struct fc_planned_change change = {.kind = FC_OP_PUT,
                                                 .key_hash = fc_key_hash(fc_span_str(document.key)),
                                                 .document = files.content};
        fc_api_label_losses_json(call, &participant, change, json, "ends_labels");
    }

    fc_document_finish(&document);
    fc_offer_extras_finish(&extras);
    fc_buf_finish(&decoded);
    fc_json_end(json);
    fc_api_reply_json(call, json, err, "the document cannot be described");
}
