/* Writing documents, by those who hold a token. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/control/cli/cli.h"
#include "node/control/render/label_text.h"
#include "node/control/render/record_text.h"
#include "node/control/render/show.h"
#include "node/formats/input/documents.h"
#include "node/http/server/keyless_members.h"
#include "node/http/server/review.h"
#include "node/http/server/rules.h"
#include "node/http/syntax/text.h"
#include "node/http/v1/own_offers.h"
#include "node/http/v1/v1.h"
#include "store/model/description/compose/one_offer.h"
#include "store/util/ascii.h"
#include "store/util/pack.h"

/* -- one operation in a participant's feed ----------------------------------------------------- */

/* What was asked to be written, and how the entry had to be. */
struct writing {
    struct fc_hash participant, key_hash;
    char group[FC_RESTRICTED_NAME_BYTES_MAX + 1]; /* for the response */
    bool conditional;
    struct fc_message_condition condition;
};

static void refuse_condition(struct fc_http_call *call)
{
    fc_http_fail(call, 412, "CONDITION",
                 "The entry does not satisfy the request's If-Match or If-None-Match header; "
                 "nothing was changed.");
}

/* Whether the entry is already as the operation would leave it, as it is for a retry. */
static bool has_result(const struct fc_own_feed *feed, const struct fc_own_offer *found,
                       const struct writing *writing, const struct fc_op *op,
                       const struct fc_content *content)
{
    const struct fc_entry *entry = &found->entry.entry;
    struct fc_buf published = {};
    if (!content)
        return op->kind == FC_OP_STATUS && op->status == entry->status;
    if (!fc_span_eq(found->group, fc_span_str(writing->group)) ||
        !fc_span_eq(entry->media_type, op->media_type))
        return false;
    if (found->group.len > 0)
        return fc_span_eq(found->document, content->bytes);
    const bool is_same =
        fc_replica_content(feed->replica, &feed->participant, &op->key_hash, &published) == FC_OK &&
        fc_span_eq(fc_buf_span(&published), content->bytes);
    fc_buf_finish(&published);
    return is_same;
}

/* If-Match and If-None-Match (RFC 9110, 13.1), looked at here and, since others write meanwhile,
 * once more by the daemon, which is asked for the entry that was seen. False: answered. */
static bool meets_condition(struct fc_http_call *call, struct writing *writing,
 const struct fc_op *op, const struct fc_content *content)
{
    const char *match = fc_http_header(call, "If-Match");
    const char *none = fc_http_header(call, "If-None-Match");
    struct fc_message_condition *condition = &writing->condition;
    char tag[FC_API_TAG_BYTES] = "?"; /* of a restricted offer that the caller may not read */
    struct fc_buf hold = {0};
    struct fc_own_offer found;
    struct fc_own_feed feed;
    if (!match && !none) {
        return true;
    }
    if (!fc_own_feed_open(call, &writing->participant, &feed)) {
        return false;
    }
    enum fc_err err = fc_own_feed_entry(&feed, &writing->key_hash, &hold, &found);
    const bool is_shown = err == FC_OK;
    if (err == FC_E_MISSING && !feed.readable) {
        err = fc_own_feed_offer(&feed, &writing->key_hash, &hold, &found);
    }
    const struct fc_entry entry = found.entry.entry;
    condition->there = err == FC_OK;
    condition->key_hash = writing->key_hash;
    writing->conditional = true;
    bool met = !match;
    if (condition->there) {
        condition->commitment = entry.commitment;
        condition->status = entry.status;
        if (is_shown) {
            fc_api_entry_tag(&entry, tag);
        }
        met = (!match || fc_etag_listed_strongly(match, tag)) && !fc_etag_listed(none, tag);
        met = met || (is_shown && has_result(&feed, &found, writing, op, content));
    }
    fc_buf_finish(&hold);
    if (err != FC_OK && err != FC_E_MISSING) {
        fc_http_fail_err(call, err, "the entry cannot be read");
    } else if (!met) {
        refuse_condition(call);
    }
    return met && (err == FC_OK || err == FC_E_MISSING);
}

static void then_authored(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                          struct fc_span body)
{
    char version[FC_VERSION_TEXT_BYTES], path[FC_API_ENTRY_PATH_BYTES];
    struct writing *writing = fc_http_kept(call);
    struct fc_unpack in;
    if (code == FC_E_STALE && writing->conditional) {
        refuse_condition(call);
        return;
    }
    if (code != FC_OK) {
        fc_api_refuse(call, code, text, "the change was not added to the feed");
        return;
    }
    fc_unpack_init(&in, body);
    fc_unpack_array(&in, 2, 2);
    fc_version made = fc_unpack_uint(&in, UINT64_MAX);
    uint64_t count = fc_unpack_uint(&in, FC_OPS_MAX);
    fc_api_entry_path("", &writing->participant, &writing->key_hash, path);
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_hash(json, "participant", &writing->participant);
    fc_json_text(json, "version", fc_version_text(made, version));
    fc_json_bool(json, "changed", count > 0);
    fc_json_hash(json, "key_hash", &writing->key_hash);
    fc_api_href_json(json, call, path);
    if (writing->group[0]) {
        fc_json_text(json, "group", writing->group);
        fc_group_members_keyless_json(
            json, fc_http_warn_of_keyless(call, &writing->participant, writing->group));
    }
    fc_label_losses_json(json, "ends_labels", fc_http_label_losses(call));
    fc_http_hazards_json(json, call);
    if (fc_http_sizes_written(call) > 0) {
        fc_json_uint(json, "sizes", fc_http_sizes_written(call));
    }
    if (text.len > 0) {
        fc_json_span(json, "note", text);
    }
    fc_json_end(json);
    fc_http_set(call, "Location", path);
    fc_http_reply_json(call, 200, json);
}

/* Where a request writes. */
struct target {
    struct fc_hash participant;
    enum fc_audience_otherwise otherwise;
    struct fc_span group; /* of the restricted offer that the path names */
};

static void author(struct fc_http_call *call, const struct target *target, const struct fc_op *op,
                   const struct fc_content *content)
{
    struct writing *writing = fc_http_keep_new(call, sizeof *writing, free);
    if (!writing) {
        return;
    }
    *writing = (struct writing){.participant = target->participant, .key_hash = op->key_hash};
    if (content) {
        fc_http_resulting_group(call, target->group, writing->group);
    }
    if (meets_condition(call, writing, op, content)) {
        const struct fc_write write = {.participant = target->participant,
                                       .audience.otherwise = target->otherwise,
                                       .ops = op,
                                       .op_count = 1,
                                       .contents = content,
                                       .content_count = content ? 1 : 0,
                                       .condition =
                                           writing->conditional ? &writing->condition : NULL};
        fc_http_write(call, write, then_authored);
    }
}

/* Types that say nothing of what is in a body, as clients send them by themselves (curl's forms,
 * and text from fetch): what is found there counts. */
static bool says_nothing(struct fc_span type)
{
    static const char *const rows[] = {"application/json", "application/octet-stream",
                                       "application/x-www-form-urlencoded", "text/plain", NULL};
    return type.len == 0 || fc_ascii_is_one_of(type, rows);
}

/* The type that was given, or that of what was found. False: answered. */
static bool media_type_of(struct fc_http_call *call, const struct fc_document *document,
                          struct fc_span *type)
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                                "!#$&^_.+-/";
    const char *given = fc_http_header(call, "Content-Type");
    struct fc_span found = fc_span_str(document->media_type);
    *type = fc_span(given, given ? strcspn(given, "; \t") : 0);
    if (says_nothing(*type)) {
        *type = found;
        return true;
    }
    bool fits = type->len <= FC_MEDIA_TYPE_BYTES_MAX && strspn(given, plain) >= type->len &&
                fc_syntax_of(*type) == fc_syntax_of(found);
    if (!fits) {
        fc_http_fail(call, 415, "MEDIA_TYPE",
                     "The body is %s, which does not match its Content-Type. Use %s/%s or another "
                     "type that ends in +%s, or omit the header.",
                     fc_syntax_of(found) == FC_SYNTAX_JWT ? "a JWT" : "JSON", "application",
                     fc_syntax_of(found) == FC_SYNTAX_JWT ? "vc+jwt" : "ld+json",
                     fc_syntax_of(found) == FC_SYNTAX_JWT ? "jwt" : "json");
    }
    return fits;
}

static void refuse_document(struct fc_http_call *call, enum fc_err err,
                            const struct fc_error *fault)
{
    const char *text = fault->text[0] ? fault->text : fc_err_text(err);
    if (fault->line > 0) {
        fc_http_fail(call, fc_http_status_of(err), fc_err_name(err), "line %u, column %u: %s",
                     fault->line, fault->column, text);
    } else {
        fc_http_fail(call, fc_http_status_of(err), fc_err_name(err), "%s", text);
    }
}

/* False: answered. */
static bool is_no_form(struct fc_http_call *call)
{
    const char *type = fc_http_header(call, "Content-Type");
    bool form = type && strncasecmp(type, "multipart/", 10) == 0;
    if (form) {
        fc_http_fail(call, 415, "MEDIA_TYPE",
                     "Send the document itself as the body, not a form: curl --data-binary @FILE.");
    }
    return !form;
}

/* An empty `key`: the document's own. */
static void put_document(struct fc_http_call *call, const struct target *target, struct fc_span key)
{
    struct fc_document document = {0};
    struct fc_error fault = {0};
    struct fc_buf hold = {0};
    struct fc_span bytes;
    if (!is_no_form(call)) {
        return;
    }
    enum fc_err err = fc_documents_single(fc_http_body(call), &hold, &bytes, &fault);
    struct fc_op op = {.kind = FC_OP_PUT, .size = bytes.len, .status = FC_STATUS_ACTIVE};
    if (err == FC_OK) {
        err = fc_document_identify(bytes, &document, &fault);
    }
    if (err == FC_OK) {
        err = fc_one_offer_check(NULL, bytes, &document, &fault);
    }
    if (err != FC_OK) {
        refuse_document(call, err, &fault);
    } else if (media_type_of(call, &document, &op.media_type) &&
               fc_http_conforms_if_strict(call, bytes)) {
        op.key = key.len > 0 ? key : fc_span_str(document.key);
        op.key_hash = fc_key_hash(op.key);
        struct fc_content content = {.key_hash = op.key_hash, .bytes = bytes};
        author(call, target, &op, &content);
    }
    fc_document_finish(&document);
    fc_buf_finish(&hold);
}

static void post_entry(struct fc_http_call *call)
{
    struct target target = {.otherwise = FC_AUDIENCE_PUBLIC_IF_NEW};
    if (fc_http_param_hash(call, "participant", &target.participant)) {
        put_document(call, &target, fc_span_str(""));
    }
}

/* The key behind H(key) in a path: operations name keys. False: answered. */
static bool find_key(struct fc_http_call *call, struct target *target, struct fc_buf *hold,
                     struct fc_op *op)
{
    struct fc_own_offer found;
    struct fc_own_feed feed;
    if (!fc_http_param_hash(call, "key", &op->key_hash) ||
        !fc_own_feed_open(call, &target->participant, &feed)) {
        return false;
    }
    enum fc_err err = fc_own_feed_entry(&feed, &op->key_hash, hold, &found);
    if (err == FC_E_MISSING) {
        fc_http_fail(call, 404, "MISSING", "This feed has no such entry.");
    } else if (err != FC_OK) {
        fc_http_fail_err(call, err, "the entry cannot be read");
    }
    op->key = found.entry.entry.key;
    target->group = found.group;
    return err == FC_OK;
}

static void replace_entry(struct fc_http_call *call)
{
    struct target target = {.otherwise = FC_AUDIENCE_UNCHANGED};
    struct fc_buf hold = {0};
    struct fc_op found = {.kind = FC_OP_PUT};
    if (fc_http_param_hash(call, "participant", &target.participant) &&
        find_key(call, &target, &hold, &found)) {
        put_document(call, &target, found.key);
    }
    fc_buf_finish(&hold);
}

static void delete_entry(struct fc_http_call *call)
{
    struct target target = {.otherwise = FC_AUDIENCE_UNCHANGED};
    struct fc_buf hold = {0};
    struct fc_op op = {.kind = FC_OP_DELETE};
    if (fc_http_param_hash(call, "participant", &target.participant) &&
        find_key(call, &target, &hold, &op)) {
        author(call, &target, &op, NULL);
    }
    fc_buf_finish(&hold);
}

static void put_status(struct fc_http_call *call)
{
    struct target target = {.otherwise = FC_AUDIENCE_UNCHANGED};
    struct fc_buf hold = {0};
    struct fc_op op = {.kind = FC_OP_STATUS};
    struct fc_json_value *value = NULL;
    const char *word = NULL;
    if (!fc_http_param_hash(call, "participant", &target.participant)) {
        return;
    }
    if (fc_json_parse(fc_http_body(call), &value, NULL) == FC_OK) {
        word = fc_json_get_text(value, "status");
    }
    if (!word || !(op.status = fc_status_of(fc_span_str(word)))) {
        fc_http_fail(
            call, 400, "STATUS",
            "The body must be {\"status\": \"active\", \"deprecated\", \"ended\" or \"revoked\"}.");
    } else if (find_key(call, &target, &hold, &op)) {
        author(call, &target, &op, NULL);
    }
    fc_json_free(value);
    fc_buf_finish(&hold);
}

static const char *const put_parameters[] = {"strict", "for",        "public", "review",
                                             "force",  "with_sizes", NULL};
static const char *const delete_parameters[] = {"review", "force", "with_sizes", NULL};

static const struct fc_http_route routes[] = {
    {FC_HTTP_POST, "/v1/participants/{participant}/entries", post_entry, FC_CONTENT_BYTES_MAX,
     FC_HTTP_PUBLISHER, put_parameters},
    {FC_HTTP_POST, "/v1/participants/{participant}/groups/{group}/entries", post_entry,
     FC_CONTENT_BYTES_MAX, FC_HTTP_PUBLISHER, put_parameters},
    {FC_HTTP_PUT, "/v1/participants/{participant}/entries/{key}", replace_entry,
     FC_CONTENT_BYTES_MAX, FC_HTTP_PUBLISHER, put_parameters},
    {FC_HTTP_DELETE, "/v1/participants/{participant}/entries/{key}", delete_entry, 0,
     FC_HTTP_PUBLISHER, delete_parameters},
    {FC_HTTP_PUT, "/v1/participants/{participant}/entries/{key}/status", put_status, 1024,
     FC_HTTP_PUBLISHER},
};
const struct fc_http_group fc_api_v1_write = {"write", routes, sizeof routes / sizeof routes[0]};
