/* Entries: their original bytes, what is known of them, proofs. */
#include <string.h>

#include "node/control/render/show.h"
#include "node/control/rows/sources.h"
#include "node/control/rpc/withheld.h"
#include "node/http/server/request_options.h"
#include "node/http/server/views.h"
#include "node/http/v1/receipts.h"
#include "node/http/v1/v1.h"
#include "store/core/record/part.h"
#include "store/core/record/restricted.h"
#include "store/derived/strays/listing.h"

/* -- one entry --------------------------------------------------------------------------------- */

static void refuse_withheld(struct fc_http_call *call, struct fc_replica *replica,
                            const struct fc_hash *participant, const struct fc_entry *entry)
{
    struct fc_hash record;
    char link[FC_HTTP_BASE_BYTES + 128], hash[65], text[FC_WITHHELD_BYTES];
    fc_withheld_text(replica, participant, entry, text, &record);
    if (!fc_hash_is_zero(&record)) {
        fc_hex(record.b, 32, hash);
        snprintf(link, sizeof link, "<%s/v1/records/%s>; rel=\"describedby\"", fc_http_root(call),
                 hash);
        fc_http_set(call, "Link", link);
    }
    fc_http_fail(call, 451, "WITHHELD", "%s", text);
}

static void reply_bytes(struct fc_http_call *call, struct fc_replica *replica,
                        const struct fc_hash *participant, const struct fc_entry *entry)
{
    struct fc_buf content = {0};
    enum fc_err err = fc_replica_content(replica, participant, &entry->key_hash, &content);
    if (err == FC_OK) {
        /* Its publisher chose the type: a page among documents must not act as one of ours. */
        fc_http_set(call, "Content-Security-Policy", "default-src 'none'; sandbox");
        fc_http_reply_as(call, 200, entry->media_type, &content);
        return;
    }
    fc_buf_finish(&content);
    if (err == FC_E_WITHHELD) {
        refuse_withheld(call, replica, participant, entry);
    } else if (err == FC_E_MISSING) {
        fc_http_set(call, "Retry-After", "30");
        fc_http_fail(call, 404, "CONTENT_MISSING",
                     "The entry is known, but its content has not reached this node yet.");
    } else {
        fc_http_fail_err(call, err, "the content cannot be read");
    }
}

static void note_entry(struct fc_http_call *call, const struct fc_hash *participant,
                       const struct fc_entry *entry)
{
    char tag[FC_API_TAG_BYTES], link[FC_API_ENTRY_PATH_BYTES + 48], path[FC_API_ENTRY_PATH_BYTES];
    snprintf(link, sizeof link, "<%s/proof>; rel=\"describedby\"; type=\"%s\"",
             fc_api_entry_path(fc_http_root(call), participant, &entry->key_hash, path),
             fc_api_proof_type);
    fc_http_set(call, "Link", link);
    if (entry->state == FC_CONTENT_PRESENT) {
        fc_http_etag(call, fc_api_entry_tag(entry, tag));
    }
}

struct found {
    struct fc_hash participant, key_hash;
    struct fc_readable readable;
    struct fc_replica *from; /* one of `readable` */
    struct fc_entry entry;
    struct fc_buf hold; /* backs the entry */
};

/* Finds the entry with this participant and key hash. False: answered. */
static bool find_entry(struct fc_http_call *call, struct found *found)
{
    struct fc_feed feed;
    if (!fc_http_readable_for(call, &found->participant, &found->key_hash, &found->readable)) {
        return false;
    }
    enum fc_err err = fc_replica_feed(found->readable.replica, &found->participant, &feed);
    if (err == FC_OK) {
        fc_api_note_feed(call, found->readable.replica, &feed);
        err = fc_readable_entry(&found->readable, &found->participant, &found->key_hash,
                                &found->hold, &found->entry, &found->from);
    }
    if (err == FC_E_MISSING) {
        fc_http_fail(call, 404, "MISSING", "This feed has no such entry.");
    } else if (err != FC_OK) {
        fc_http_fail_err(call, err, "the entry cannot be read");
    }
    return err == FC_OK;
}

/* The same for the entry that the path names. */
static bool find_named(struct fc_http_call *call, struct found *found)
{
    return fc_http_param_hash(call, "participant", &found->participant) &&
           fc_http_param_hash(call, "key", &found->key_hash) && find_entry(call, found);
}

static void reply_entry(struct fc_http_call *call, const struct found *found)
{
    if (fc_replica_hidden(found->readable.replica, &found->participant, found->entry.version)) {
        fc_http_fail(call, 404, "HIDDEN",
                     "Governors froze the feed before this entry was published.");
        return;
    }
    if (found->from != found->readable.replica) {
        fc_http_set(call, "Fedcat-Restricted", "true");
    }
    note_entry(call, &found->participant, &found->entry);
    reply_bytes(call, found->from, &found->participant, &found->entry);
}

static void get_entry(struct fc_http_call *call)
{
    struct found found = {0};
    if (find_named(call, &found)) {
        reply_entry(call, &found);
    }
    fc_buf_finish(&found.hold);
}

static void get_meta(struct fc_http_call *call)
{
    struct found found = {0};
    struct fc_request_reader reader;
    struct fc_request_rates rates;
    bool with_rows = false;
    if (!fc_http_query_bool(call, "rows", &with_rows))
        return;
    /* An encrypted entry refers its readers to the offer. */
    if (find_named(call, &found) && (fc_restricted_kind(found.entry.key) != FC_RESTRICTED_OFFER ||
                                     fc_http_readable(call, &found.readable))) {
        struct fc_json *json = fc_json_create();
        struct fc_api_about about = {.signature = true,
                                     .now_ms = fc_http_now_ms(call),
                                     .roots = fc_http_roots(call),
                                     .interop = fc_http_interop(call),
                                     .reader = with_rows ? fc_request_reader(call, &reader) : NULL};
        if (with_rows) {
            fc_http_set(call, "Vary", "Accept-Language");
            fc_request_convert(call, found.readable.replica, fc_request_currency(call, 0), &rates,
                               &reader.reader);
        }
        fc_api_entry_json(json, fc_http_root(call), &found.readable, found.from, &found.participant,
                          &found.entry, &about);
        fc_http_reply_json(call, 200, json);
    }
    fc_buf_finish(&found.hold);
}

/* -- by key, wherever it is -------------------------------------------------------------------- */

enum { HOLDERS_MAX = 100 };
struct holders {
    const char *root;
    struct fc_readable readable;
    struct fc_json *json;
    struct fc_hash first;
    unsigned count;
    bool more; /* than HOLDERS_MAX */
};

static enum fc_err add_holder(void *ctx, struct fc_replica *from, const struct fc_hash *participant,
                              const struct fc_entry *entry)
{
    struct holders *holders = ctx;
    if (holders->count == HOLDERS_MAX) {
        holders->more = true;
        return FC_E_BOUND;
    }
    if (holders->count++ == 0) {
        holders->first = *participant;
    }
    fc_api_entry_json(holders->json, holders->root, &holders->readable, from, participant, entry,
                      NULL);
    return FC_OK;
}

static void reply_choices(struct fc_http_call *call, struct holders *holders, bool as_list)
{
    fc_json_end(holders->json);
    if (holders->more) {
        fc_json_bool(holders->json, "truncated", true);
    }
    fc_json_end(holders->json);
    fc_http_reply_json(call, as_list ? 200 : 300, holders->json);
    holders->json = NULL;
}

/* One holder: its bytes. More: a list of them to choose from, under 300. With list=1: always. */
static void get_by_key(struct fc_http_call *call)
{
    struct fc_span key;
    bool as_list = false;
    struct holders holders = {.root = fc_http_root(call)};
    if (!fc_http_query(call, "key", &key) || key.len == 0 || key.len > FC_KEY_BYTES_MAX) {
        fc_http_fail(call, 400, "QUERY",
                     "\"key\" must be an entry's IRI, percent-encoded and at most %d bytes long.",
                     FC_KEY_BYTES_MAX);
        return;
    }
    if (!fc_http_query_bool(call, "list", &as_list) || !fc_http_readable(call, &holders.readable)) {
        return;
    }
    struct fc_hash key_hash = fc_key_hash(key);
    holders.json = fc_json_create();
    fc_json_object(holders.json, NULL);
    fc_json_array(holders.json, "entries");
    enum fc_err err = fc_readable_holders(&holders.readable, &key_hash, add_holder, &holders);
    if (err != FC_OK && err != FC_E_BOUND) {
        fc_http_fail_err(call, err, "the entry cannot be looked up");
    } else if (holders.count == 0 && !as_list) {
        fc_http_fail(call, 404, "MISSING", "No feed has an entry with this key.");
    } else if (holders.count == 1 && !as_list) {
        struct found found = {.participant = holders.first, .key_hash = key_hash};
        if (find_entry(call, &found)) {
            reply_entry(call, &found);
        }
        fc_buf_finish(&found.hold);
    } else {
        reply_choices(call, &holders, as_list);
    }
    fc_json_destroy(holders.json);
}

/* -- lists ------------------------------------------------------------------------------------- */

struct page {
    const char *root;
    struct fc_replica *replica;
    const struct fc_hash *participant;
    struct fc_json *json;
    uint64_t left;
    struct fc_hash last;
    struct fc_api_about document;
    const struct fc_api_about *about;
};

static enum fc_err list_one(void *ctx, const struct fc_entry *entry)
{
    struct page *page = ctx;
    if (page->left == 0) {
        return FC_E_AGAIN;
    }
    page->left--;
    const struct fc_readable readable = {.replica = page->replica};
    fc_json_object(page->json, NULL);
    fc_api_entry_members(page->json, page->root, &readable, page->replica, page->participant, entry,
                         page->about);
    if (fc_part_is(entry->key)) {
        fc_json_bool(page->json, "stray", true);
    }
    fc_json_end(page->json);
    return FC_OK;
}

static void get_entries(struct fc_http_call *call)
{
    struct fc_hash id, after;
    struct fc_message_participant participant;
    struct page page = {.root = fc_http_root(call), .participant = &id};
    bool resumed, about = false;
    page.replica = fc_http_replica(call);
    if (!page.replica || !fc_api_participant(call, page.replica, &id, &participant) ||
        !fc_api_page(call, &page.left, &after, &resumed) ||
        !fc_http_query_bool(call, "about", &about)) {
        return;
    }
    if (about) {
        page.about = &page.document;
    }
    page.json = fc_json_create();
    fc_json_object(page.json, NULL);
    fc_json_array(page.json, "entries");
    enum fc_err err = FC_OK;
    if (participant.feed.version) {
        fc_api_note_feed(call, page.replica, &participant.feed);
        err = fc_listing_entries(page.replica, &id, resumed ? &after : NULL, &page.last,
                                 list_one, &page);
    }
    fc_json_end(page.json);
    fc_show_id_json(page.json, "next", err == FC_E_AGAIN ? page.last.b : NULL);
    fc_json_end(page.json);
    fc_api_reply_json(call, page.json, err == FC_E_AGAIN ? FC_OK : err,
                      "the entries cannot be read");
}

/* -- proofs ------------------------------------------------------------------------------------ */

/* The proof of a restricted offer is that of its encrypted entry. */
static void get_entry_proof(struct fc_http_call *call)
{
    struct found found = {0};
    if (find_named(call, &found)) {
        enum fc_err err = FC_OK;
        if (found.from != found.readable.replica) {
            fc_buf_clear(&found.hold);
            err = fc_readable_encrypted(&found.readable, found.from, &found.participant,
                                        &found.key_hash, &found.hold, &found.entry);
        }
        if (err == FC_OK) {
            fc_api_reply_proof(call, found.readable.replica, &found.participant, found.entry.key);
        } else {
            fc_http_fail_err(call, err, "the proof cannot be created");
        }
    }
    fc_buf_finish(&found.hold);
}

/* Of any key: that it is in the feed, or that it is not. */
static void get_proof(struct fc_http_call *call)
{
    struct fc_hash id;
    struct fc_span key;
    struct fc_message_participant participant;
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica || !fc_api_participant(call, replica, &id, &participant)) {
        return;
    }
    if (!fc_http_query(call, "key", &key) || key.len == 0 || key.len > FC_KEY_BYTES_MAX) {
        fc_http_fail(call, 400, "QUERY",
                     "\"key\" must be the IRI whose presence or absence is to be proved.");
    } else if (!participant.feed.version) {
        fc_http_fail(call, 404, "MISSING", "This node has not received any of this feed yet.");
    } else {
        fc_api_note_feed(call, replica, &participant.feed);
        fc_api_reply_proof(call, replica, &id, key);
    }
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/v1/participants/{participant}/entries/{key}", get_entry, 0, FC_HTTP_VIEWS},
    {FC_HTTP_GET, "/v1/participants/{participant}/entries/{key}/meta", get_meta, 0, FC_HTTP_VIEWS},
    {FC_HTTP_GET, "/v1/participants/{participant}/entries/{key}/proof", get_entry_proof, 0,
     FC_HTTP_VIEWS},
    {FC_HTTP_GET, "/v1/participants/{participant}/entries", get_entries, 0, 0},
    {FC_HTTP_GET, "/v1/participants/{participant}/proof", get_proof, 0, 0},
    {FC_HTTP_GET, "/v1/participants/{participant}/receipt", fc_api_get_receipt, 0, 0},
    {FC_HTTP_GET, "/v1/entries", get_by_key, 0, FC_HTTP_VIEWS},
};
const struct fc_http_group fc_api_v1_entries = {"entries", routes,
                                                sizeof routes / sizeof routes[0]};
