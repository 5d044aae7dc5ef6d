#include "node/http/v1/v1.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/cli/rules/signature.h"
#include "node/control/render/record_text.h"
#include "node/control/render/show.h"
#include "node/control/rows/sources.h"
#include "node/control/rpc/entry_warnings.h"
#include "node/control/rpc/feed_times.h"
#include "node/control/rpc/signature.h"
#include "node/control/rpc/withheld.h"
#include "node/http/dsp/negotiation_details.h"
#include "node/http/server/paging.h"
#include "store/core/record/restricted.h"
#include "store/core/replica/news.h"
#include "store/derived/offers/lookup.h"
#include "store/derived/rules/verdict.h"
#include "store/util/date.h"

void fc_api_note_feed(struct fc_http_call *call, struct fc_replica *replica,
                      const struct fc_feed *feed)
{
    char text[128], version[FC_VERSION_TEXT_BYTES], signed_at[FC_DATE_TEXT_BYTES];
    struct fc_participant participant;
    bool contested = fc_ledger_participant(fc_replica_ledger(replica), &feed->participant,
                                           &participant) == FC_OK &&
                     participant.contested;
    snprintf(text, sizeof text, "version=%s, signed=%s%s", fc_version_text(feed->version, version),
             fc_date_text(feed->time_ms, signed_at), contested ? ", contested" : "");
    fc_http_set(call, "Fedcat-Feed", text);
}

void fc_api_href_json(struct fc_json *json, const struct fc_http_call *call, const char *path)
{
    char href[FC_API_ENTRY_PATH_BYTES];
    snprintf(href, sizeof href, "%s%s", fc_http_root(call), path);
    fc_json_text(json, "href", href);
}

void fc_api_reply_json(struct fc_http_call *call, struct fc_json *json, enum fc_err err,
                       const char *what)
{
    if (err == FC_OK) {
        fc_http_reply_json(call, 200, json);
    } else {
        fc_json_destroy(json);
        fc_http_fail_err(call, err, what);
    }
}

char *fc_api_entry_tag(const struct fc_entry *entry, char out[FC_API_TAG_BYTES])
{
    char hash[33];
    fc_hex(entry->commitment.b, 16, hash);
    snprintf(out, FC_API_TAG_BYTES, "%s-%u%u", hash, (unsigned)entry->status,
             (unsigned)entry->state);
    return out;
}

/* `files` has the content; NULL: it is not here. */
static void meta_json(struct fc_json *json, struct fc_replica *replica,
                      const struct fc_message_entry *message, const struct fc_files *files,
                      const struct fc_api_about *about)
{
    const struct fc_signature_setup setup = {.now_ms = about->now_ms, .roots = about->roots, .with_issuers = true};
    struct fc_credential credential;
    struct fc_document document = {0};
    const bool readable = files && fc_show_describe(files, &document);
    enum fc_err err = fc_description_with_rows_json(json, readable ? &document : NULL, &message->participant,
                                                    files ? *files : (struct fc_files){0}, about->reader);
    const bool checked = files && err == FC_OK &&
                         fc_signature_check_held(replica, files->content, &setup, &credential) == FC_OK;
    if (checked)
        fc_signature_json(json, &credential);
    else
        fc_json_null(json, "signature");
    fc_warnings_json(json, fc_warnings_of_entry(replica, &message->participant, &message->entry.key_hash,
                                                message->entry.status, message->entry.state, message->hidden) |
                           fc_warnings_of_description(&document.about, about->now_ms) |
                           (checked ? fc_warnings_of_credential(&credential) : 0));
    fc_document_finish(&document);
}

static void about_json(struct fc_json *json, struct fc_replica *replica, struct fc_replica *from,
                       const struct fc_message_entry *message, const struct fc_api_about *about)
{
    struct fc_buf content = {0};
    struct fc_offer_extras extras = {0};
    bool here = !message->hidden && message->entry.state == FC_CONTENT_PRESENT &&
                !fc_restricted_is(message->entry.key) &&
                fc_replica_content(from, &message->participant, &message->entry.key_hash,
                                   &content) == FC_OK &&
                fc_offer_extras_get(from, &message->participant, &message->entry.key_hash,
                                    &extras) == FC_OK &&
                fc_offer_provenance_get(from, &message->participant, fc_buf_span(&content), &extras) == FC_OK;
    const struct fc_files files = {.key = message->entry.key,
                                   .content = fc_buf_span(&content),
                                   .status = message->entry.status,
                                   .extras = fc_offer_extras_view(&extras),
                                   .now_ms = about->now_ms};
    if (about->signature)
        meta_json(json, replica, message, here ? &files : NULL, about);
    else if (here)
        fc_show_document_json(json, "about", &files);
    else
        fc_json_null(json, "about");
    fc_offer_extras_finish(&extras);
    fc_buf_finish(&content);
}

/* When the version that an entry has was signed, and when this node took it in. */
static void times_json(struct fc_json *json, struct fc_replica *replica,
                       const struct fc_hash *participant, fc_version version)
{
    struct fc_feed_times times = {.count = 0};
    struct fc_news news;
    bool known = false;
    if (fc_feed_times_read(&times, replica, participant) != FC_OK)
        times.count = 0;
    for (uint32_t i = 0; i < times.count; i++)
        known = known || times.versions[i] == version;
    fc_json_time(json, "signed", fc_feed_times_of(&times, version));
    fc_json_bool(json, "signed_exact", known);
    enum fc_err err = fc_replica_news_arrival(replica, participant, version, &news);
    fc_json_time(json, "accepted", err == FC_OK ? news.accepted_ms : 0);
}

/* What a connector needs to negotiate for it; null where there is nothing to negotiate. */
static void negotiation_json(struct fc_json *json, struct fc_interop *interop,
                             const struct fc_readable *readable, struct fc_replica *from,
                             const struct fc_hash *participant, const struct fc_entry *entry)
{
    struct fc_buf text = {0};
    if (fc_dsp_negotiation(interop, readable, from, participant, entry, &text) == FC_OK &&
        text.len > 0) {
        fc_json_made(json, "negotiation", fc_buf_span(&text));
    } else {
        fc_json_null(json, "negotiation");
    }
    fc_buf_finish(&text);
}

/* Who took the content down, and why; null after a lift, or where that is no longer known here. */
static void withheld_json(struct fc_json *json, struct fc_replica *replica,
                          const struct fc_hash *participant, const struct fc_entry *entry)
{
    struct fc_withheld withheld;
    fc_withheld_read(replica, participant, entry, &withheld);
    if (!withheld.known) {
        fc_json_null(json, "withheld");
        return;
    }
    bool own = fc_hash_is_zero(&withheld.record);
    fc_json_object(json, "withheld");
    fc_json_text(json, "by", own ? "node" : "governors");
    fc_json_text(json, "reason", withheld.reason);
    fc_show_id_json(json, "record", own ? NULL : withheld.record.b);
    fc_json_end(json);
}

static void verdict_json(struct fc_json *json, struct fc_replica *replica,
                         const struct fc_hash *participant, const struct fc_entry *entry)
{
    enum fc_verdict verdict;
    if (fc_verdict_of(replica, participant, &entry->key_hash, &verdict) == FC_OK &&
        verdict != FC_VERDICT_NONE) {
        fc_json_text(json, "conforms", fc_verdict_name(verdict));
    }
}

/* Refers from a decrypted offer to its encrypted entry, or the other way round. */
static void counterpart_json(struct fc_json *json, const char *name, const char *root,
                             const struct fc_hash *participant, const struct fc_entry *entry)
{
    char path[FC_API_ENTRY_PATH_BYTES];
    fc_json_object(json, name);
    fc_json_span(json, "key", entry->key);
    fc_json_hash(json, "key_hash", &entry->key_hash);
    fc_json_text(json, "href", fc_api_entry_path(root, participant, &entry->key_hash, path));
    fc_json_end(json);
}

static void decrypted_json(struct fc_json *json, const char *root,
                           const struct fc_readable *readable, const struct fc_hash *participant,
                           const struct fc_entry *encrypted)
{
    struct fc_buf hold = {0};
    struct fc_entry entry;
    struct fc_replica *from;
    struct fc_hash key_hash;
    if (fc_readable_decrypted(readable, participant, &encrypted->key_hash, &key_hash) &&
        fc_readable_entry(readable, participant, &key_hash, &hold, &entry, &from) == FC_OK &&
        from != readable->replica) {
        counterpart_json(json, "decrypted", root, participant, &entry);
    }
    fc_buf_finish(&hold);
}

void fc_api_entry_members(struct fc_json *json, const char *root,
                          const struct fc_readable *readable, struct fc_replica *from,
                          const struct fc_hash *participant, const struct fc_entry *entry,
                          const struct fc_api_about *about)
{
    char path[FC_API_ENTRY_PATH_BYTES];
    struct fc_replica *replica = readable->replica;
    struct fc_buf hold = {0};
    struct fc_entry encrypted;
    struct fc_message_entry message = {
        .participant = *participant,
        .entry = *entry,
        .hidden = fc_replica_hidden(replica, participant, entry->version),
        .lifted = entry->state == FC_CONTENT_REFUSED &&
                  fc_withheld_is_lifted(replica, participant, &entry->key_hash),
    };
    bool linked =
        from != replica && fc_readable_encrypted(readable, from, participant, &entry->key_hash,
                                                 &hold, &encrypted) == FC_OK;
    if (linked) /* only this one is signed */
        message.entry.commitment = encrypted.commitment;
    fc_show_entry_json(json, &message);
    fc_json_hash(json, "key_hash", &entry->key_hash);
    fc_json_text(json, "href", fc_api_entry_path(root, participant, &entry->key_hash, path));
    if (from == replica)
        decrypted_json(json, root, readable, participant, entry);
    else
        fc_json_bool(json, "restricted", true);
    if (linked)
        counterpart_json(json, "encrypted", root, participant, &encrypted);
    fc_buf_finish(&hold);
    if (!message.hidden && from == replica && !fc_restricted_is(entry->key))
        verdict_json(json, replica, participant, entry);
    if (about && about->signature)
        times_json(json, replica, participant, entry->version);
    if (about && about->signature && entry->state == FC_CONTENT_REFUSED)
        withheld_json(json, replica, participant, entry);
    if (about)
        about_json(json, replica, from, &message, about);
    if (about && about->signature)
        negotiation_json(json, about->interop, readable, from, participant, entry);
}

void fc_api_entry_json(struct fc_json *json, const char *root, const struct fc_readable *readable,
                       struct fc_replica *from, const struct fc_hash *participant,
                       const struct fc_entry *entry, const struct fc_api_about *about)
{
    fc_json_object(json, NULL);
    fc_api_entry_members(json, root, readable, from, participant, entry, about);
    fc_json_end(json);
}

bool fc_api_page(struct fc_http_call *call, uint64_t *limit, struct fc_hash *after, bool *resumed)
{
    struct fc_span text;
    *limit = FC_API_PAGE_DEFAULT;
    *resumed = fc_http_query(call, fc_paging_parameter(call), &text);
    if (!fc_http_query_count(call, "limit", FC_API_PAGE_MAX, limit))
        return false;
    if (*resumed && !fc_span_unhex(text, after->b, 32)) {
        fc_http_fail(call, 400, "QUERY",
                     "\"after\" must be the \"next\" value of the previous page.");
        return false;
    }
    return true;
}

bool fc_api_participant(struct fc_http_call *call, struct fc_replica *replica, struct fc_hash *id,
                        struct fc_message_participant *out)
{
    struct fc_participant participant;
    if (!fc_http_param_hash(call, "participant", id))
        return false;
    if (fc_ledger_participant(fc_replica_ledger(replica), id, &participant) != FC_OK) {
        fc_http_fail(call, 404, "PARTICIPANT", "No participant has this id.");
        return false;
    }
    enum fc_err err = fc_message_participant_of(replica, &participant, out);
    if (err != FC_OK)
        fc_http_fail_err(call, err, "the feed cannot be read");
    return err == FC_OK;
}

void fc_api_refuse(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                   const char *what)
{
    if (code == FC_E_AGAIN)
        fc_http_set(call, "Retry-After", "3");
    if (text.len > 0) {
        fc_http_fail(call, fc_http_status_of(code), fc_err_name(code), "%.*s.", (int)text.len,
                     (const char *)text.data);
    } else {
        fc_http_fail_err(call, code, what);
    }
}
