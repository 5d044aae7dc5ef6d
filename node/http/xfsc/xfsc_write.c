/* Assets put, deleted and revoked, in the feed of the participant whose token the caller has. */
#include <stdlib.h>
#include <string.h>

#include "node/http/interop/interop_publish.h"
#include "node/http/server/keyless_members.h"
#include "node/http/server/views.h"
#include "node/http/v1/own_offers.h"
#include "node/http/xfsc/xfsc.h"
#include "store/util/append.h"
#include "store/util/pack.h"
#include "store/util/url.h"

enum what { ADD, UPDATE, JOIN, DELETE_HASH, DELETE_ID, REVOKE };

struct writing {
    enum what what;
    struct fc_hash participant, key_hash, sha;
    bool found, elsewhere; /* what was looked for: in the caller's feed, in another's */
    struct fc_buf others;  /* packed: own ids of the caller's entries that go with this change */
    uint32_t other_count;
    enum fc_audience_otherwise otherwise;
    char group[FC_RESTRICTED_NAME_BYTES_MAX + 1]; /* that the document goes to */
    struct fc_buf sent;                           /* packed: its key, media type and text */
    struct fc_buf warning;                        /* for the response, with a NUL */
};

static void writing_destroy(void *kept)
{
    struct writing *writing = kept;
    fc_buf_finish(&writing->others);
    fc_buf_finish(&writing->sent);
    fc_buf_finish(&writing->warning);
    free(writing);
}

static fc_http_handler update, delete_by_id;

static struct writing *begin(struct fc_http_call *call, enum what what, struct fc_replica **replica)
{
    *replica = fc_http_replica(call);
    struct writing *writing =
        *replica ? fc_xfsc_keep_new(call, sizeof *writing, writing_destroy) : NULL;
    if (!writing)
        return NULL;
    writing->what = what;
    writing->otherwise = FC_AUDIENCE_PUBLIC_IF_NEW;
    return fc_xfsc_authorize(call, *replica, &writing->participant) ? writing : NULL;
}

/* -- the answer -------------------------------------------------------------------------------- */

static void set_location(struct fc_http_call *call, struct fc_span id)
{
    struct fc_buf location = {0};
    static const char path[] = "/xfsc/assets/";
    fc_buf_append(&location, path, sizeof path - 1);
    fc_percent_encode(id, &location);
    fc_buf_append(&location, "", 1);
    if (!location.failed)
        fc_http_set(call, "Location", (const char *)location.data);
    fc_buf_finish(&location);
}

static void reply_asset(struct fc_http_call *call, struct fc_replica *replica,
                        const struct writing *writing, const struct fc_entry *entry,
                        struct fc_span restricted)
{
    struct fc_buf hold = {0};
    struct fc_xfsc_asset asset;
    struct fc_participant participant;
    struct fc_json *json = fc_json_create();
    enum fc_err err =
        fc_xfsc_asset_load(replica, &writing->participant, entry, true, &hold, &asset);
    if (restricted.len > 0) {
        asset.content = restricted;
        strcpy(asset.lack, "The asset is restricted, so this interface does not list or serve it.");
    }
    if (err == FC_OK && writing->what == JOIN) {
        err =
            fc_ledger_participant(fc_replica_ledger(replica), &writing->participant, &participant);
    }
    if (err != FC_OK) {
        fc_json_destroy(json);
        fc_xfsc_refuse_err(call, err, "The change was made, but cannot be read back");
    } else {
        if (writing->what == JOIN) {
            fc_xfsc_participant(json, &participant, asset.content);
        } else {
            fc_json_object(json, NULL);
            asset.asked = writing->what == UPDATE ? fc_http_param(call, "id") : fc_span(NULL, 0);
            if (restricted.len > 0)
                asset.asked = entry->key; /* it cannot be found by its subject */
            fc_xfsc_asset_members(json, &asset);
            fc_xfsc_warnings(json, asset.lack, (const char *)writing->warning.data);
            fc_json_end(json);
        }
        set_location(call, entry->key);
        bool created = writing->what == ADD || writing->what == JOIN;
        fc_http_reply_json(call, created ? 201 : 200, json);
    }
    fc_buf_finish(&hold);
}

/* A restricted asset is described from the request, since the caller may not be able to read it. */
static void reply_restricted(struct fc_http_call *call, struct fc_replica *replica,
                             const struct writing *writing)
{
    struct fc_entry entry = {.key_hash = writing->key_hash, .status = FC_STATUS_ACTIVE};
    struct fc_unpack in;
    fc_unpack_init(&in, fc_buf_span(&writing->sent));
    entry.key = fc_unpack_str(&in, FC_KEY_BYTES_MAX);
    entry.media_type = fc_unpack_str(&in, FC_MEDIA_TYPE_BYTES_MAX);
    const struct fc_span content = fc_unpack_bin(&in, FC_CONTENT_BYTES_MAX);
    entry.size = content.len;
    fc_http_mark_decrypted(call);
    (void)fc_http_warn_of_keyless(call, &writing->participant, writing->group);
    reply_asset(call, replica, writing, &entry, content);
}

static void refuse_held(struct fc_http_call *call)
{
    fc_xfsc_refuse(call, 409, "conflict_error", "The feed already contains this exact document.");
}

static void refuse_others(struct fc_http_call *call)
{
    fc_xfsc_refuse(call, 403, "forbidden_error",
                   "This asset is in another participant's feed. With a token for all feeds, "
                   "specify \"participant\".");
}

static void refuse_revoked(struct fc_http_call *call)
{
    fc_xfsc_refuse(call, 409, "conflict_error", "Only an active asset can be revoked.");
}

/* `note` is the node's, and names the hazards that the review has found. */
static void keep_warning(struct fc_http_call *call, struct writing *writing, struct fc_span note)
{
    struct fc_span comment;
    struct fc_buf *warning = &writing->warning;
    if (fc_http_query(call, "changeComment", &comment))
        fc_buf_text(warning, "changeComment is not stored by this node.");
    if (note.len > 0)
        fc_buf_format(warning, "%sNote: %.*s.", warning->len > 0 ? " " : "", (int)note.len,
                      (const char *)note.data);
    fc_buf_append(warning, "", 1);
    if (warning->failed)
        fc_buf_finish(warning);
}

static void written(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                    struct fc_span body)
{
    struct writing *writing = fc_http_kept(call);
    struct fc_replica *replica = NULL;
    struct fc_buf hold = {0}, none = {0};
    struct fc_entry entry;
    bool nothing = code == FC_OK && fc_write_changed(body) == 0;
    if (code == FC_OK)
        keep_warning(call, writing, text);
    if (writing->what == DELETE_ID && code == FC_E_MISSING) {
        fc_buf_clear(&writing->others); /* one went meanwhile, and so none was deleted */
        writing->other_count = 0;
        delete_by_id(call);
    } else if (writing->what == DELETE_ID && code == FC_OK) {
        fc_http_reply_empty(call, 204);
    } else if (nothing && writing->what == REVOKE) {
        refuse_revoked(call);
    } else if (nothing && (writing->what == ADD || writing->what == JOIN)) {
        refuse_held(call);
    } else if (code != FC_OK) {
        fc_xfsc_refuse_answer(call, code, text);
    } else if (writing->what == DELETE_HASH) {
        fc_http_reply(call, 200, "application/json", &none);
    } else if ((replica = fc_http_replica(call)) && writing->group[0]) {
        reply_restricted(call, replica, writing);
    } else if (replica) {
        enum fc_err err =
            fc_replica_entry(replica, &writing->participant, &writing->key_hash, &hold, &entry);
        if (err == FC_OK)
            reply_asset(call, replica, writing, &entry, fc_span(NULL, 0));
        else
            fc_xfsc_refuse_err(call, err, "The change was made, but cannot be read back");
    }
    fc_buf_finish(&hold);
}

/* -- putting ----------------------------------------------------------------------------------- */

/* Entries of the caller's are gathered, of others it is noted that there are some. A DID document
 * is not what a credential about that DID takes the place of. */
static enum fc_err note(void *ctx, const struct fc_hash *participant, const struct fc_entry *entry)
{
    struct writing *writing = ctx;
    if (writing->what == UPDATE && fc_xfsc_is_identity(entry->media_type))
        return FC_OK;
    if (fc_hash_eq(participant, &writing->participant)) {
        fc_pack_str(&writing->others, entry->key);
        writing->other_count++;
    } else {
        writing->elsewhere = true;
    }
    return FC_OK;
}

/* Every entry of that id: its own, or that of what it is about. False: not yet, or refused. */
static bool look_up(struct fc_http_call *call, struct fc_replica *replica, struct writing *writing,
                    struct fc_span id, fc_http_handler *again)
{
    if (!fc_xfsc_ready(call, replica, again))
        return false;
    enum fc_err err = fc_xfsc_by_id(replica, id, &writing->participant, note, writing);
    if (err == FC_OK)
        err = fc_xfsc_about(replica, id, &writing->participant, note, writing);
    if (err == FC_E_BOUND && writing->other_count < FC_ASSETS_FOUND_MAX)
        err = FC_OK; /* the caller's own were all found */
    if (err == FC_OK)
        err = fc_buf_check(&writing->others);
    if (err == FC_E_BOUND) {
        fc_xfsc_refuse(call, 400, "client_error",
                       "More than %d assets have this subject: address them by their own ids.",
                       FC_ASSETS_FOUND_MAX);
    } else if (err != FC_OK) {
        fc_xfsc_refuse_err(call, err, "The assets cannot be read");
    }
    return err == FC_OK;
}

/* Signs `put`, if not NULL, and deletes what was looked up. */
static void author(struct fc_http_call *call, struct writing *writing, const struct fc_op *put,
                   struct fc_span content)
{
    struct fc_op *ops = calloc(writing->other_count + 1, sizeof *ops);
    struct fc_unpack in;
    uint32_t count = 0;
    if (put && writing->group[0]) {
        fc_pack_str(&writing->sent, put->key);
        fc_pack_str(&writing->sent, put->media_type);
        fc_pack_bin(&writing->sent, content);
    }
    if (!ops || writing->sent.failed) {
        free(ops);
        fc_xfsc_refuse_err(call, FC_E_NOMEM, "The request cannot be processed");
        return;
    }
    if (put)
        ops[count++] = *put;
    fc_unpack_init(&in, fc_buf_span(&writing->others));
    for (uint32_t i = 0; i < writing->other_count; i++) {
        ops[count++] =
            (struct fc_op){.kind = FC_OP_DELETE, .key = fc_unpack_str(&in, FC_KEY_BYTES_MAX)};
    }
    /* A status is of one version there: the next begins as active. */
    const struct fc_write write = {.participant = writing->participant,
                                   .audience.otherwise = writing->otherwise,
                                   .ops = ops,
                                   .op_count = count,
                                   .puts_set_status = true};
    if (put)
        fc_interop_put(call, write, content, written);
    else
        fc_interop_change(call, &writing->participant, ops, count, written);
    free(ops);
}

static enum fc_err stop_at_first(void *ctx, const struct fc_own_offer *offer)
{
    (void)ctx, (void)offer;
    return FC_E_KNOWN;
}

/* Restricted offers cannot be found by their subjects, so the document may be a renewal of one. */
static bool may_renew_restricted(struct fc_http_call *call, const struct fc_own_feed *feed)
{
    const struct fc_api_audience *named = fc_http_audience(call);
    if (named->group[0] || named->is_public ||
        fc_own_feed_offers(feed, NULL, stop_at_first, NULL) == FC_OK) {
        return false;
    }
    fc_xfsc_refuse(
        call, 409, "conflict_error",
        "No public asset has this subject, but a restricted one may. Add \"for=GROUP\" or "
        "\"public=true\" to publish the document as a new asset.");
    return true;
}

/* What a document that was put to an id takes the place of. False: not yet, or refused. */
static bool check_update(struct fc_http_call *call, struct fc_replica *replica,
                         struct writing *writing, const struct fc_document *document)
{
    struct fc_span id = fc_http_param(call, "id");
    struct fc_buf hold = {0};
    struct fc_own_offer own;
    struct fc_own_feed feed;
    if (!fc_span_eq(id, fc_span_str(document->key)) &&
        !(document->subject && fc_span_eq(id, fc_span_str(document->subject)))) {
        fc_xfsc_refuse(call, 400, "client_error", "The document's own id is \"%.200s\".",
                       document->key);
        return false;
    }
    if (!fc_own_feed_open(call, &writing->participant, &feed))
        return false;
    enum fc_err err = fc_own_feed_entry(&feed, &writing->key_hash, &hold, &own);
    fc_http_resulting_group(call, own.group, writing->group);
    fc_buf_finish(&hold);
    if (err == FC_OK) {
        writing->otherwise = FC_AUDIENCE_UNCHANGED;
        return true; /* it is that one, whatever else there is about the same */
    }
    if (err != FC_E_MISSING) {
        fc_xfsc_refuse_err(call, err, "The asset cannot be read");
        return false;
    }
    if (fc_xfsc_is_identity(fc_span_str(document->media_type)))
        return true; /* it says a DID's keys, and takes the place of no credential about that DID */
    if (!look_up(call, replica, writing, id, update))
        return false;
    if (writing->other_count > 1) {
        fc_xfsc_refuse(call, 409, "conflict_error",
                       "%u of your assets have this subject: PUT to the id of the asset that you "
                       "want to change.",
                       writing->other_count);
    } else if (writing->other_count == 0 && writing->elsewhere) {
        fc_xfsc_refuse(call, 403, "forbidden_error",
                       "This asset is in another participant's feed; POST one of your own.");
    } else if (writing->other_count == 0 && !fc_span_eq(id, fc_span_str(document->key))) {
        return !may_renew_restricted(call, &feed);
    }
    return writing->other_count == 1 || (writing->other_count == 0 && !writing->elsewhere);
}

/* A credential whose subject has no known type may be about a participant too. */
static bool may_describe_participant(const struct fc_document *document)
{
    return document->kind && (strcmp(document->kind, "participant") == 0 ||
                              strcmp(document->kind, "credential") == 0);
}

/* What the document must be for this route. False: refused, or not known yet. */
static bool check_document(struct fc_http_call *call, struct fc_replica *replica,
                           struct writing *writing, const struct fc_document *document,
                           struct fc_span content)
{
    writing->key_hash = fc_key_hash(fc_span_str(document->key));
    if (writing->what == UPDATE)
        return check_update(call, replica, writing, document);
    fc_http_resulting_group(call, fc_span(NULL, 0), writing->group);
    if (writing->what == JOIN && !may_describe_participant(document)) {
        fc_xfsc_refuse(call, 400, "client_error", "The document is not a participant credential.");
        return false;
    }
    if (fc_interop_holds(call, replica, &writing->participant, &writing->key_hash, content)) {
        refuse_held(call);
        return false;
    }
    return true;
}

static void put(struct fc_http_call *call, struct fc_replica *replica, struct writing *writing)
{
    struct fc_document document = {.key = NULL};
    struct fc_buf hold = {0};
    struct fc_span content;
    if (fc_xfsc_document(call, true, &hold, &content, &document) &&
        fc_xfsc_is_acceptable(call, &document, content) &&
        check_document(call, replica, writing, &document, content) &&
        fc_xfsc_check_schema(call, content, NULL)) {
        struct fc_op op = {.kind = FC_OP_PUT,
                           .key = fc_span_str(document.key),
                           .media_type = fc_span_str(document.media_type),
                           .size = content.len,
                           .status = FC_STATUS_ACTIVE};
        author(call, writing, &op, content);
    }
    fc_document_finish(&document);
    fc_buf_finish(&hold);
}

static void update(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    if (replica)
        put(call, replica, fc_http_kept(call));
}

static void begin_put(struct fc_http_call *call, enum what what)
{
    struct fc_replica *replica;
    struct writing *writing = begin(call, what, &replica);
    if (writing)
        put(call, replica, writing);
}

void fc_xfsc_add(struct fc_http_call *call)
{
    begin_put(call, ADD);
}

void fc_xfsc_update(struct fc_http_call *call)
{
    begin_put(call, UPDATE);
}

/* A participant is admitted by governors; what it can do here is publish what it says of itself. */
void fc_xfsc_join(struct fc_http_call *call)
{
    begin_put(call, JOIN);
}

/* -- by hash ----------------------------------------------------------------------------------- */

static void change(struct fc_http_call *call, struct writing *writing, const struct fc_entry *entry)
{
    if (writing->what == REVOKE && entry->status != FC_STATUS_ACTIVE) {
        refuse_revoked(call);
        return;
    }
    struct fc_op op = {.kind = writing->what == REVOKE ? FC_OP_STATUS : FC_OP_DELETE,
                       .key = entry->key,
                       .status = writing->what == REVOKE ? FC_STATUS_REVOKED : 0};
    fc_interop_change(call, &writing->participant, &op, 1, written);
}

static enum fc_err found(void *ctx, const struct fc_hash *participant, const struct fc_entry *entry)
{
    struct writing *writing = ctx;
    if (fc_hash_eq(participant, &writing->participant)) {
        writing->key_hash = entry->key_hash;
        writing->found = true;
    } else {
        writing->elsewhere = true;
    }
    return FC_OK;
}

static void change_found(struct fc_http_call *call, struct fc_replica *replica,
                         struct writing *writing)
{
    struct fc_buf hold = {0};
    struct fc_entry entry;
    enum fc_err err =
        fc_replica_entry(replica, &writing->participant, &writing->key_hash, &hold, &entry);
    if (err == FC_OK)
        change(call, writing, &entry);
    else
        fc_xfsc_refuse_err(call, err, "The asset cannot be read");
    fc_buf_finish(&hold);
}

static void find(struct fc_http_call *call)
{
    struct writing *writing = fc_http_kept(call);
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica || !fc_xfsc_ready(call, replica, find))
        return;
    enum fc_err err =
        fc_asset_index_hashes(replica, &writing->sha, 1, &writing->participant, found, writing);
    if (err == FC_OK && !writing->found)
        err = fc_asset_index_hashes(replica, &writing->sha, 1, NULL, found, writing);
    if (err != FC_OK && err != FC_E_BOUND)
        fc_xfsc_refuse_err(call, err, "The hash cannot be looked up");
    else if (writing->found)
        change_found(call, replica, writing);
    else if (writing->elsewhere)
        refuse_others(call);
    else
        fc_xfsc_refuse(call, 404, "not_found_error", "No asset has this hash.");
}

static void by_hash(struct fc_http_call *call, enum what what)
{
    struct fc_replica *replica;
    struct writing *writing = begin(call, what, &replica);
    if (!writing)
        return;
    if (!fc_span_unhex(fc_http_param(call, "hash"), writing->sha.b, 32)) {
        fc_xfsc_refuse(call, 400, "client_error",
                       "An asset hash must be a SHA-256 hash of 64 hexadecimal digits.");
        return;
    }
    find(call);
}

void fc_xfsc_delete(struct fc_http_call *call)
{
    by_hash(call, DELETE_HASH);
}

void fc_xfsc_revoke(struct fc_http_call *call)
{
    by_hash(call, REVOKE);
}

/* -- by id ------------------------------------------------------------------------------------- */

/* The entry whose own id it is, else all that are about it: afterwards none is left. */
static void delete_by_id(struct fc_http_call *call)
{
    struct writing *writing = fc_http_kept(call);
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_buf hold = {0};
    struct fc_own_offer own;
    struct fc_own_feed feed;
    if (!replica || !fc_own_feed_open(call, &writing->participant, &feed))
        return;
    enum fc_err err = fc_own_feed_entry(&feed, &writing->key_hash, &hold, &own);
    if (err == FC_OK) {
        change(call, writing, &own.entry.entry);
    } else if (err != FC_E_MISSING) {
        fc_xfsc_refuse_err(call, err, "The asset cannot be read");
    } else if (!feed.readable &&
               fc_own_feed_offer(&feed, &writing->key_hash, &hold, &own) == FC_OK) {
        fc_xfsc_refuse(call, 403, "forbidden_error",
                       "Deleting a restricted offer needs the right to read.");
    } else if (look_up(call, replica, writing, fc_http_param(call, "id"), delete_by_id)) {
        if (writing->other_count > 0)
            author(call, writing, NULL, fc_span(NULL, 0));
        else if (writing->elsewhere)
            refuse_others(call);
        else
            fc_http_reply_empty(call, 204); /* as often as it is asked for */
    }
    fc_buf_finish(&hold);
}

void fc_xfsc_delete_by_id(struct fc_http_call *call)
{
    struct fc_replica *replica;
    struct writing *writing = begin(call, DELETE_ID, &replica);
    if (writing) {
        writing->key_hash = fc_key_hash(fc_http_param(call, "id"));
        delete_by_id(call);
    }
}
