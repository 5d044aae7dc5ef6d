/* XFSC participant routes. A participant's identity comes from its certificate, and its
 * self-description from a credential that it publishes. Governors admit and revoke participants; a
 * participant can only change that credential. */
#include <stdlib.h>
#include <string.h>

#include "node/control/rpc/precedence.h"
#include "node/http/interop/interop_publish.h"
#include "node/http/xfsc/xfsc.h"
#include "store/search/run/query.h"

enum {
    PAGE_MAX = 1000,
    FOUND_MAX = 100, /* newest participant credentials examined */
};

/* -- self-descriptions ------------------------------------------------------------------------- */

struct self {
    struct fc_replica *replica;
    struct fc_buf credential, key; /* empty: no self-description */
    fc_version version;
    struct fc_span subject; /* required subject; empty: the caller checked */
};

static void self_finish(struct self *self)
{
    fc_buf_finish(&self->credential);
    fc_buf_finish(&self->key);
}

static enum fc_err keep(struct self *self, const struct fc_entry *entry, struct fc_buf *credential)
{
    self_finish(self);
    self->credential = *credential;
    *credential = (struct fc_buf){0};
    self->version = entry->version;
    fc_buf_append(&self->key, entry->key.data, entry->key.len);
    return fc_buf_check(&self->key);
}

/* Keeps the newest participant credential. */
static enum fc_err take_self(void *ctx, const struct fc_hash *participant,
                             const struct fc_entry *entry)
{
    struct self *self = ctx;
    struct fc_document document;
    struct fc_buf credential = {0};
    enum fc_err err = FC_OK;
    if (entry->version > self->version &&
        fc_replica_content(self->replica, participant, &entry->key_hash, &credential) == FC_OK &&
        fc_document_index(fc_buf_span(&credential), &document, NULL, NULL) == FC_OK) {
        const char *about = document.subject ? document.subject : "";
        bool fits = document.kind && strcmp(document.kind, "participant") == 0 &&
                    (self->subject.len == 0 || fc_span_eq(self->subject, fc_span_str(about)));
        fc_document_finish(&document);
        err = fits ? keep(self, entry, &credential) : FC_OK;
    }
    fc_buf_finish(&credential);
    return err;
}

/* Uses the search index to find the participant's credentials about itself. FC_E_MISSING: there is
 * no index. */
static enum fc_err take_found(struct self *self, const struct fc_hash *participant,
                              struct fc_span subject)
{
    struct fc_query *query = malloc(sizeof *query);
    struct fc_query_result *result = NULL;
    if (!query)
        return FC_E_NOMEM;
    fc_query_init(query);
    query->snippets = false;
    query->sort = FC_QUERY_NEWEST;
    query->limit = FOUND_MAX;
    enum fc_err err = fc_query_clause(query, false);
    if (err == FC_OK)
        err = fc_query_term(query, FC_QUERY_KIND, FC_QUERY_EQUAL, fc_span_str("participant"));
    if (err == FC_OK)
        err = fc_query_clause(query, false);
    if (err == FC_OK)
        err = fc_query_term(query, FC_QUERY_PARTICIPANT, FC_QUERY_EQUAL,
                            fc_span_str(fc_hex_of(participant)));
    if (err == FC_OK)
        err = fc_query_run(self->replica, query, &result);
    for (uint32_t i = 0; err == FC_OK && i < result->hit_count; i++) {
        const struct fc_entry entry = {.key_hash = result->hits[i].key_hash,
                                       .key = result->hits[i].key,
                                       .version = result->hits[i].version};
        self->subject = subject;
        err = take_self(self, participant, &entry);
    }
    fc_query_result_destroy(result);
    free(query);
    return err;
}

/* Prefers a credential under the participant's own id, then one about it, then any entry with that
 * id. */
static void read_self(const struct fc_participant *participant, struct self *self)
{
    char own[FC_XFSC_URN_BYTES];
    struct fc_span id = fc_xfsc_participant_id(participant, own);
    struct fc_hash key_hash = fc_key_hash(id);
    struct fc_buf hold = {0}, credential = {0};
    struct fc_entry entry;
    bool held =
        fc_replica_entry(self->replica, &participant->id, &key_hash, &hold, &entry) == FC_OK;
    enum fc_err err = held ? take_self(self, &participant->id, &entry) : FC_OK;
    if (err == FC_OK && self->key.len == 0)
        err = take_found(self, &participant->id, id);
    if (self->key.len == 0 && held &&
        fc_replica_content(self->replica, &participant->id, &key_hash, &credential) == FC_OK) {
        err = keep(self, &entry, &credential);
    }
    (void)err; /* the participant is shown without it */
    fc_buf_finish(&hold);
    fc_buf_finish(&credential);
}

/* -- reading ----------------------------------------------------------------------------------- */

static void write_member(struct fc_json *json, struct fc_replica *replica,
                         const struct fc_participant *participant)
{
    struct self self = {.replica = replica};
    read_self(participant, &self);
    fc_xfsc_participant(json, participant, fc_buf_span(&self.credential));
    self_finish(&self);
}

static bool is_member(const struct fc_participant *participant)
{
    return !participant->revocation || participant->revocation->revocation.mode != FC_REVOKE_REMOVE;
}

static bool read_page(struct fc_http_call *call, uint64_t *offset, uint64_t *limit)
{
    *offset = 0;
    *limit = 100;
    if (fc_http_query_uint(call, "offset", UINT32_MAX, offset) &&
        fc_http_query_uint(call, "limit", PAGE_MAX, limit) && *limit > 0) {
        return true;
    }
    fc_xfsc_refuse(call, 400, "client_error",
                   "offset must be a non-negative integer, and limit an integer from 1 to %d.",
                   PAGE_MAX);
    return false;
}

void fc_xfsc_members(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_participant participant;
    uint64_t offset, limit, total = 0;
    if (!replica || !read_page(call, &offset, &limit) ||
        !fc_xfsc_ready(call, replica, fc_xfsc_members)) {
        return;
    }
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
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

static bool is_called(const struct fc_participant *participant, struct fc_span id)
{
    static const char urn[] = "urn:fedcat:participant:";
    char own[FC_XFSC_URN_BYTES], text[FC_XFSC_URN_BYTES];
    size_t lead = sizeof urn - 1;
    memcpy(text, urn, sizeof urn);
    fc_hex(participant->id.b, 32, text + lead);
    return fc_span_eq(id, fc_xfsc_participant_id(participant, own)) ||
           fc_span_eq(id, fc_span_str(text)) || fc_span_eq(id, fc_span_str(text + lead));
}

struct holder {
    struct fc_replica *replica;
    struct fc_participant *out;
};

/* Checks whether the entry with that id is a participant's self-description. */
static enum fc_err take_describer(void *ctx, const struct fc_hash *id, const struct fc_entry *entry)
{
    const struct holder *holder = ctx;
    struct self self = {.replica = holder->replica};
    if (fc_ledger_participant(fc_replica_ledger(holder->replica), id, holder->out) != FC_OK ||
        !is_member(holder->out)) {
        return FC_OK;
    }
    read_self(holder->out, &self);
    bool same = fc_span_eq(fc_buf_span(&self.key), entry->key);
    self_finish(&self);
    return same ? FC_E_CLOSED : FC_OK;
}

/* Finds the participant that the path names: by DID or URL or, as XFSC's web clients do, by the id
 * of its self-description. False: 404 has been sent. */
static bool find_member(struct fc_http_call *call, struct fc_replica *replica,
                        struct fc_participant *out)
{
    struct fc_span id = fc_http_param(call, "id");
    struct holder holder = {replica, out};
    struct fc_hash key_hash = fc_key_hash(id);
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        fc_ledger_participant_at(ledger, i, out);
        if (is_member(out) && is_called(out, id))
            return true;
    }
    if (fc_precedence_holders(replica, &key_hash, take_describer, &holder) == FC_E_CLOSED)
        return true;
    fc_xfsc_refuse(call, 404, "not_found_error", "No participant has this id.");
    return false;
}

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
    if (!replica ||
        (fc_http_param(call, "id").len > 0 && (!fc_xfsc_ready(call, replica, fc_xfsc_users) ||
                                               !find_member(call, replica, &participant)))) {
        return;
    }
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_array(json, "items");
    fc_json_end(json);
    fc_json_uint(json, "totalCount", 0);
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
}

/* -- updating a self-description --------------------------------------------------------------- */

/* Finds the participant that the path names and checks that the caller may write for it. False: the
 * request is waiting or was refused. */
static bool begin(struct fc_http_call *call, struct fc_replica *replica, fc_http_handler *again,
                  struct fc_participant *participant)
{
    struct fc_hash caller;
    if (!replica || !fc_xfsc_authorize(call, replica, &caller) ||
        !fc_xfsc_ready(call, replica, again) || !find_member(call, replica, participant)) {
        return false;
    }
    if (!fc_http_may(call, &participant->id)) {
        fc_xfsc_refuse(call, 403, "forbidden_error",
                       "The token is not valid for this participant's feed.");
        return false;
    }
    return true;
}

static void renewed(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                    struct fc_span body)
{
    (void)body;
    if (code == FC_OK)
        fc_xfsc_member(call);
    else
        fc_xfsc_refuse_answer(call, code, text);
}

/* False: the credential is not about that participant, and was refused. */
static bool describes(struct fc_http_call *call, const struct fc_participant *participant,
                      const struct self *self, const struct fc_document *document)
{
    struct fc_span key = fc_span_str(document->key);
    struct fc_span subject = fc_span_str(document->subject ? document->subject : "");
    if (!document->kind || strcmp(document->kind, "participant") != 0) {
        fc_xfsc_refuse(call, 400, "client_error", "The document is not a participant credential.");
        return false;
    }
    if (is_called(participant, subject) || is_called(participant, key) ||
        fc_span_eq(key, fc_buf_span(&self->key))) {
        return true;
    }
    fc_xfsc_refuse(call, 400, "client_error",
                   "A participant's id cannot change, but this credential is about \"%.200s\".",
                   document->subject ? document->subject : document->key);
    return false;
}

/* The new credential replaces the old one, whatever its own id is. */
static void renew(struct fc_http_call *call, struct fc_replica *replica,
                  const struct fc_participant *participant, const struct fc_document *document,
                  struct fc_span content)
{
    struct self self = {.replica = replica};
    read_self(participant, &self);
    if (describes(call, participant, &self, document)) {
        struct fc_span old = fc_buf_span(&self.key), new = fc_span_str(document->key);
        struct fc_op ops[2] = {{.kind = FC_OP_PUT,
                                .key = new,
                                .media_type = fc_span_str(document->media_type),
                                .size = content.len,
                                .status = FC_STATUS_ACTIVE},
                               {.kind = FC_OP_DELETE, .key = old}};
        const struct fc_write write = {.participant = participant->id,
                                       .audience.otherwise = FC_AUDIENCE_PUBLIC_IF_NEW,
                                       .ops = ops,
                                       .op_count = old.len > 0 && !fc_span_eq(old, new) ? 2 : 1,
                                       .puts_set_status = true};
        fc_interop_put(call, write, content, renewed);
    }
    self_finish(&self);
}

void fc_xfsc_member_renew(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_participant participant;
    struct fc_document document = {.key = NULL};
    struct fc_buf hold = {0};
    struct fc_span content;
    if (begin(call, replica, fc_xfsc_member_renew, &participant) &&
        fc_xfsc_document(call, true, &hold, &content, &document) &&
        fc_xfsc_is_acceptable(call, &document, content) &&
        fc_xfsc_check_schema(call, content, NULL)) {
        renew(call, replica, &participant, &document, content);
    }
    fc_document_finish(&document);
    fc_buf_finish(&hold);
}

/* -- deleting a self-description --------------------------------------------------------------- */

static void withdrawn(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                      struct fc_span body)
{
    struct fc_buf *answer = fc_http_kept(call);
    (void)body;
    if (code == FC_OK)
        fc_http_reply(call, 200, "application/json", answer);
    else
        fc_xfsc_refuse_answer(call, code, text);
}

static void destroy_answer(void *kept)
{
    struct fc_buf *answer = kept;
    if (answer)
        fc_buf_finish(answer);
    free(answer);
}

void fc_xfsc_member_withdraw(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_participant participant;
    struct self self = {.replica = replica};
    if (!begin(call, replica, fc_xfsc_member_withdraw, &participant))
        return;
    read_self(&participant, &self);
    struct fc_buf *answer = calloc(1, sizeof *answer);
    struct fc_json *json = fc_json_create();
    fc_xfsc_participant(json, &participant, fc_buf_span(&self.credential)); /* before deletion */
    if (!answer || fc_json_write(json, answer) != FC_OK) {
        destroy_answer(answer);
        fc_xfsc_refuse_err(call, FC_E_NOMEM, "The request cannot be processed");
    } else if (self.key.len == 0) {
        destroy_answer(answer);
        fc_xfsc_refuse(call, 404, "not_found_error",
                       "This participant has not published a description of itself. Only governors "
                       "can remove a participant.");
    } else {
        const struct fc_op op = {.kind = FC_OP_DELETE, .key = fc_buf_span(&self.key)};
        fc_http_keep(call, answer, destroy_answer);
        fc_interop_change(call, &participant.id, &op, 1, withdrawn);
    }
    fc_json_destroy(json);
    self_finish(&self);
}
