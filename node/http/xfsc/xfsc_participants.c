/* The participant routes of the XFSC Federated Catalogue API.
 *
 * A participant's "XFSC id" is the DID or URL in its certificate or, without either, a URN. Its
 * "self-description" is a credential of the kind "participant" that it publishes about itself in
 * its own feed. Only governors can admit and revoke participants, so PUT and DELETE here change
 * just the self-description. */
#include <stdlib.h>
#include <string.h>

#include "node/http/interop/interop_publish.h"
#include "node/http/xfsc/xfsc.h"
#include "store/derived/changelog/precedence.h"
#include "store/search/run/query.h"

enum {
    PAGE_DEFAULT = 100,
    PAGE_MAX = 1000,
    CANDIDATES_MAX = 100, /* newest participant credentials examined */
};

/* -- self-descriptions ------------------------------------------------------------------------- */

/* A participant's self-description, while it is being searched for and afterwards. */
struct self_description {
    struct fc_replica *replica;
    struct fc_buf credential, key; /* both are empty if there is none */
    fc_version version;            /* the feed version at which `credential` was published */
    struct fc_span subject;        /* the subject that a candidate must have; empty accepts any */
};

static void description_finish(struct self_description *description)
{
    fc_buf_finish(&description->credential);
    fc_buf_finish(&description->key);
}

/* Takes over the contents of `credential`. */
static enum fc_err set_description(struct self_description *description,
                                   const struct fc_entry *entry, struct fc_buf *credential)
{
    description_finish(description);
    description->credential = *credential;
    *credential = (struct fc_buf){};
    description->version = entry->version;
    fc_buf_append(&description->key, entry->key.data, entry->key.len);
    return fc_buf_check(&description->key);
}

/* Keeps the entry if it is a participant credential, and newer than the best one so far. */
static enum fc_err consider_credential(void *ctx, const struct fc_hash *participant,
                                       const struct fc_entry *entry)
{
    struct self_description *description = ctx;
    struct fc_document document;
    struct fc_buf credential = {};
    enum fc_err err = FC_OK;
    if (entry->version > description->version &&
        fc_replica_content(description->replica, participant, &entry->key_hash, &credential) ==
            FC_OK &&
        fc_document_index(fc_buf_span(&credential), &document, nullptr, nullptr) == FC_OK) {
        const char *about = document.subject ? document.subject : "";
        bool describes_participant =
            document.kind && strcmp(document.kind, "participant") == 0 &&
            (description->subject.len == 0 || fc_span_eq(description->subject, fc_span_str(about)));
        fc_document_finish(&document);
        if (describes_participant)
            err = set_description(description, entry, &credential);
    }
    fc_buf_finish(&credential);
    return err;
}

/* Uses the search index to find the participant's credentials about itself. Returns FC_E_MISSING if
 * there is no index. */
static enum fc_err search_credentials(struct self_description *description,
                                      const struct fc_hash *participant, struct fc_span subject)
{
    struct fc_query *query = malloc(sizeof *query);
    struct fc_query_result *result = nullptr;
    if (!query)
        return FC_E_NOMEM;

    fc_query_init(query);
    query->snippets = false;
    query->sort = FC_QUERY_NEWEST;
    query->limit = CANDIDATES_MAX;
    /* Search for entries of the kind "participant" in this participant's feed. */
    enum fc_err err = fc_query_clause(query, false);
    if (err == FC_OK)
        err = fc_query_term(query, FC_QUERY_KIND, FC_QUERY_EQUAL, fc_span_str("participant"));
    if (err == FC_OK)
        err = fc_query_clause(query, false);
    if (err == FC_OK)
        err = fc_query_term(query, FC_QUERY_PARTICIPANT, FC_QUERY_EQUAL,
                            fc_span_str(fc_hex_of(participant)));
    if (err == FC_OK)
        err = fc_query_run(description->replica, query, &result);

    for (uint32_t i = 0; err == FC_OK && i < result->hit_count; i++) {
        const struct fc_entry entry = {.key_hash = result->hits[i].key_hash,
                                       .key = result->hits[i].key,
                                       .version = result->hits[i].version};
        description->subject = subject;
        err = consider_credential(description, participant, &entry);
    }
    fc_query_result_destroy(result);
    free(query);
    return err;
}

/* Finds a participant's self-description in its own feed. In order of preference, that is:
 * 1. A participant credential whose key is the participant's XFSC id (its DID, URL or URN).
 * 2. The newest participant credential whose subject is that id.
 * 3. Any other entry with that key, except a DID document. */
static void load_description(const struct fc_participant *participant,
                             struct self_description *description)
{
    char id_buf[FC_XFSC_URN_BYTES];
    struct fc_span id = fc_xfsc_participant_id(participant, id_buf);
    struct fc_hash key_hash = fc_key_hash(id);
    struct fc_buf entry_buf = {}, credential = {};
    struct fc_entry entry;
    /* fc_xfsc_is_identity tests for a DID document. */
    bool has_entry = fc_replica_entry(description->replica, &participant->id, &key_hash, &entry_buf,
                                      &entry) == FC_OK &&
                     !fc_xfsc_is_identity(entry.media_type) &&
                     !fc_replica_hidden(description->replica, &participant->id, entry.version);

    enum fc_err err = FC_OK;
    if (has_entry)
        err = consider_credential(description, &participant->id, &entry);
    if (err == FC_OK && description->key.len == 0)
        err = search_credentials(description, &participant->id, id);
    if (description->key.len == 0 && has_entry &&
        fc_replica_content(description->replica, &participant->id, &key_hash, &credential) ==
            FC_OK) {
        err = set_description(description, &entry, &credential);
    }

    (void)err; /* after an error, the participant is shown without a self-description */
    fc_buf_finish(&entry_buf);
    fc_buf_finish(&credential);
}

/* -- reading ----------------------------------------------------------------------------------- */

static void write_member(struct fc_json *json, struct fc_replica *replica,
                         const struct fc_participant *participant)
{
    struct self_description description = {.replica = replica};
    load_description(participant, &description);
    fc_xfsc_participant(json, participant, fc_buf_span(&description.credential));
    description_finish(&description);
}

/* A revoked participant is still listed, unless the revocation removed it. */
static bool is_member(const struct fc_participant *participant)
{
    return !participant->revocation || participant->revocation->revocation.mode != FC_REVOKE_REMOVE;
}

static bool read_pagination(struct fc_http_call *call, uint64_t *offset, uint64_t *limit)
{
    *offset = 0;
    *limit = PAGE_DEFAULT;
    if (fc_http_query_uint(call, "offset", UINT32_MAX, offset) &&
        fc_http_query_uint(call, "limit", PAGE_MAX, limit) && *limit > 0) {
        return true;
    }
    fc_xfsc_refuse(call, 400, "client_error",
                   "offset must be a non-negative integer, and limit an integer from 1 to %d.",
                   PAGE_MAX);
    return false;
}

/* GET /xfsc/participants. Self-descriptions are found through the search index. While that is being
 * rebuilt, fc_xfsc_ready returns false and runs the handler again later. */
void fc_xfsc_members(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_participant participant;
    uint64_t offset, limit, total = 0;
    if (!replica || !read_pagination(call, &offset, &limit) ||
        !fc_xfsc_ready(call, replica, fc_xfsc_members)) {
        return;
    }

    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_array(json, "items");
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        fc_ledger_participant_at(ledger, i, &participant);
        if (is_member(&participant)) {
            if (total >= offset && total - offset < limit)
                write_member(json, replica, &participant);
            total++;
        }
    }
    fc_json_end(json);
    fc_json_uint(json, "totalCount", total);
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
}

/* -- one participant --------------------------------------------------------------------------- */

/* Whether `id` is the participant's XFSC id, its URN, or its id in hexadecimal. */
static bool has_id(const struct fc_participant *participant, struct fc_span id)
{
    static const char urn_prefix[] = "urn:fedcat:participant:";
    char id_buf[FC_XFSC_URN_BYTES], urn[FC_XFSC_URN_BYTES];
    size_t prefix_len = sizeof urn_prefix - 1;
    memcpy(urn, urn_prefix, sizeof urn_prefix);
    fc_hex(participant->id.b, 32, urn + prefix_len);
    return fc_span_eq(id, fc_xfsc_participant_id(participant, id_buf)) ||
           fc_span_eq(id, fc_span_str(urn)) || fc_span_eq(id, fc_span_str(urn + prefix_len));
}

/* The search for the participant whose self-description has a given key. */
struct participant_search {
    struct fc_replica *replica;
    struct fc_participant *out;
};

/* Stops the search with FC_E_CLOSED if the entry is the self-description of participant `id`. */
static enum fc_err stop_at_self_description(void *ctx, const struct fc_hash *id,
                                            const struct fc_entry *entry)
{
    const struct participant_search *search = ctx;
    struct self_description description = {.replica = search->replica};
    if (fc_ledger_participant(fc_replica_ledger(search->replica), id, search->out) != FC_OK ||
        !is_member(search->out)) {
        return FC_OK;
    }
    load_description(search->out, &description);
    bool same = fc_span_eq(fc_buf_span(&description.key), entry->key);
    description_finish(&description);
    return same ? FC_E_CLOSED : FC_OK;
}

/* Finds the participant that the path names: by DID or URL or, as XFSC's web clients do, by the id
 * of its self-description. Returns false after sending 404. */
static bool find_member(struct fc_http_call *call, struct fc_replica *replica,
                        struct fc_participant *out)
{
    struct fc_span id = fc_http_param(call, "id");
    struct participant_search search = {replica, out};
    struct fc_hash key_hash = fc_key_hash(id);
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        fc_ledger_participant_at(ledger, i, out);
        if (is_member(out) && has_id(out, id))
            return true;
    }
    if (fc_precedence_holders(replica, &key_hash, stop_at_self_description, &search) == FC_E_CLOSED)
        return true;
    fc_xfsc_refuse(call, 404, "not_found_error", "No participant has this id.");
    return false;
}

/* GET /xfsc/participants/{id} */
void fc_xfsc_member(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_participant participant;
    if (replica && fc_xfsc_ready(call, replica, fc_xfsc_member) &&
        find_member(call, replica, &participant)) {
        struct fc_json *json = fc_json_create();
        write_member(json, replica, &participant);
        fc_http_reply_json(call, 200, json);
    }
}

/* There are no users, only tokens, so XFSC's web clients get an empty list. */
void fc_xfsc_users(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_participant participant;
    if (!replica)
        return;
    if (fc_http_param(call, "id").len > 0) {
        if (!fc_xfsc_ready(call, replica, fc_xfsc_users) ||
            !find_member(call, replica, &participant))
            return;
    }

    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_array(json, "items");
    fc_json_end(json);
    fc_json_uint(json, "totalCount", 0);
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
}

/* -- updating a self-description --------------------------------------------------------------- */

/* Finds the participant that the path names, and checks that the caller may write for it. Returns
 * false if the request was refused, or is suspended until `resume` runs. */
static bool authorise_write(struct fc_http_call *call, struct fc_replica *replica,
                            fc_http_handler *resume, struct fc_participant *participant)
{
    struct fc_hash caller;
    if (!replica || !fc_xfsc_authorize(call, replica, &caller) ||
        !fc_xfsc_ready(call, replica, resume) || !find_member(call, replica, participant)) {
        return false;
    }
    if (!fc_http_may(call, &participant->id)) {
        fc_xfsc_refuse(call, 403, "forbidden_error",
                       "The token is not valid for this participant's feed.");
        return false;
    }
    return true;
}

/* Runs when the daemon has answered the write. */
static void on_replaced(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                        struct fc_span body)
{
    (void)body;
    if (code == FC_OK)
        fc_xfsc_member(call);
    else
        fc_xfsc_refuse_answer(call, code, text);
}

/* Checks that the document is a credential about this participant. Returns false after sending an
 * error response. */
static bool check_subject(struct fc_http_call *call, const struct fc_participant *participant,
                          const struct self_description *description,
                          const struct fc_document *document)
{
    struct fc_span key = fc_span_str(document->key);
    struct fc_span subject = fc_span_str(document->subject ? document->subject : "");
    if (!document->kind || strcmp(document->kind, "participant") != 0) {
        fc_xfsc_refuse(call, 400, "client_error", "The document is not a participant credential.");
        return false;
    }
    if (has_id(participant, subject) || has_id(participant, key) ||
        fc_span_eq(key, fc_buf_span(&description->key))) {
        return true;
    }
    fc_xfsc_refuse(call, 400, "client_error",
                   "A participant's id cannot change, but this credential is about \"%.200s\".",
                   document->subject ? document->subject : document->key);
    return false;
}

static bool has_did_document(struct fc_replica *replica, const struct fc_hash *participant,
                             const char *key)
{
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    struct fc_buf entry_buf = {};
    struct fc_entry entry;
    bool found = fc_replica_entry(replica, participant, &key_hash, &entry_buf, &entry) == FC_OK &&
                 fc_xfsc_is_identity(entry.media_type);
    fc_buf_finish(&entry_buf);
    return found;
}

/* Publishes the document as the new self-description. If the old one has a different key, it is
 * deleted in the same change. */
static void replace_description(struct fc_http_call *call, struct fc_replica *replica,
                                const struct fc_participant *participant,
                                const struct fc_document *document, struct fc_span content)
{
    struct self_description description = {.replica = replica};
    load_description(participant, &description);
    if (has_did_document(replica, &participant->id, document->key)) {
        fc_xfsc_refuse(
            call, 409, "conflict_error",
            "The participant's DID document has this id: give the credential an id of its own.");
    } else if (check_subject(call, participant, &description, document)) {
        struct fc_span old_key = fc_buf_span(&description.key),
                       new_key = fc_span_str(document->key);
        bool deletes_old = old_key.len > 0 && !fc_span_eq(old_key, new_key);
        struct fc_op ops[2] = {{.kind = FC_OP_PUT,
                                .key = new_key,
                                .media_type = fc_span_str(document->media_type),
                                .size = content.len,
                                .status = FC_STATUS_ACTIVE},
                               {.kind = FC_OP_DELETE, .key = old_key}};
        const struct fc_write write = {.participant = participant->id,
                                       .audience.otherwise = FC_AUDIENCE_PUBLIC_IF_NEW,
                                       .ops = ops,
                                       .op_count = deletes_old ? 2 : 1,
                                       .puts_set_status = true};
        fc_interop_put(call, write, content, on_replaced);
    }
    description_finish(&description);
}

/* PUT /xfsc/participants/{id}. Each check sends its own error response. */
void fc_xfsc_member_renew(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_participant participant;
    struct fc_document document = {.key = nullptr};
    struct fc_buf body_buf = {};
    struct fc_span content;
    if (authorise_write(call, replica, fc_xfsc_member_renew, &participant) &&
        fc_xfsc_document(call, true, &body_buf, &content, &document) &&
        fc_xfsc_is_acceptable(call, &document, content) &&
        fc_xfsc_check_schema(call, content, nullptr)) {
        replace_description(call, replica, &participant, &document, content);
    }
    fc_document_finish(&document);
    fc_buf_finish(&body_buf);
}

/* -- deleting a self-description --------------------------------------------------------------- */

static void on_deleted(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                       struct fc_span body)
{
    struct fc_buf *response = fc_http_kept(call);
    (void)body;
    if (code == FC_OK)
        fc_http_reply(call, 200, "application/json", response);
    else
        fc_xfsc_refuse_answer(call, code, text);
}

static void destroy_response(void *kept)
{
    struct fc_buf *response = kept;
    if (response)
        fc_buf_finish(response);
    free(response);
}

/* DELETE /xfsc/participants/{id}. The response shows the participant as it was, so it is prepared
 * first, and sent once the deletion has succeeded. */
void fc_xfsc_member_withdraw(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_participant participant;
    struct self_description description = {.replica = replica};
    if (!authorise_write(call, replica, fc_xfsc_member_withdraw, &participant))
        return;

    load_description(&participant, &description);
    struct fc_buf *response = calloc(1, sizeof *response);
    struct fc_json *json = fc_json_create();
    fc_xfsc_participant(json, &participant,
                        fc_buf_span(&description.credential)); /* before deletion */

    if (!response || fc_json_write(json, response) != FC_OK) {
        destroy_response(response);
        fc_xfsc_refuse_err(call, FC_E_NOMEM, "The request cannot be processed");
    } else if (description.key.len == 0) {
        destroy_response(response);
        fc_xfsc_refuse(call, 404, "not_found_error",
                       "This participant has not published a description of itself. Only governors "
                       "can remove a participant.");
    } else {
        const struct fc_op op = {.kind = FC_OP_DELETE, .key = fc_buf_span(&description.key)};
        fc_http_keep(call, response, destroy_response);
        fc_interop_change(call, &participant.id, &op, 1, on_deleted);
    }
    fc_json_destroy(json);
    description_finish(&description);
}
