/* Participants, their histories, records, the charter. */
#include <string.h>

#include "node/control/i18n/control_sentence.h"
#include "node/control/render/attestations.h"
#include "node/control/render/record_text.h"
#include "node/control/render/show.h"
#include "node/control/rows/sources.h"
#include "node/control/rpc/withheld.h"
#include "node/http/server/privacy.h"
#include "node/http/server/request_options.h"
#include "node/http/syntax/text.h"
#include "node/http/v1/v1.h"
#include "store/core/ledger/decisions/preview.h"
#include "store/core/ledger/pins.h"
#include "store/derived/offers/issuers/identities.h"
#include "store/derived/strays/strays.h"
#include "store/search/read/entry_counts.h"

/* NULL if the index cannot tell at the moment. */
static struct fc_search_counts *counts_of(struct fc_replica *replica)
{
    struct fc_search_counts *counts;
    return fc_search_counts_create(replica, &counts) == FC_OK ? counts : NULL;
}

struct blocks {
    struct fc_json *json;
    struct fc_replica *replica;
};

static enum fc_err block_json(void *ctx, const struct fc_ruling *ruling)
{
    const struct blocks *blocks = ctx;
    const struct fc_takedown *of = &ruling->held->takedown;
    const enum fc_rule_kind kind =
        fc_withheld_block_of(blocks->replica, &of->participant, &of->key);
    const char *word = kind == FC_RULE_LIFT ? "lifted" : "blocked";
    if (kind)
        fc_json_text(blocks->json, fc_hex_of(&of->key), word);
    return FC_OK;
}

/* Writes the members of an open object. With a replica, it adds what the governors have decided. */
static void participant_json(struct fc_json *json, const struct fc_message_participant *message,
                             const struct fc_search_counts *counts, struct fc_replica *replica)
{
    struct fc_show_participant participant;
    struct fc_participant known;
    const struct fc_ledger *ledger = replica ? fc_replica_ledger(replica) : NULL;
    fc_show_participant_read(message, &participant);
    fc_show_participant_json(json, &participant);
    uint64_t count;
    if (counts && fc_search_counts_of(counts, &message->id, &count) == FC_OK) {
        fc_json_uint(json, "public_entries", count);
    } else {
        fc_json_null(json, "public_entries");
    }
    if (ledger && fc_ledger_participant(ledger, &message->id, &known) == FC_OK) {
        if (known.revocation)
            fc_json_span(json, "revoked_because", known.revocation->revocation.reason);
        fc_json_object(json, "blocks");
        (void)!fc_ledger_rulings(ledger, &known.id, block_json, &(struct blocks){json, replica});
        fc_json_end(json);
    }
}

static void stray_count_json(struct fc_json *json, struct fc_replica *replica,
                             const struct fc_hash *participant, struct fc_strays_budget *budget)
{
    uint64_t count;
    if (fc_strays_count(replica, participant, budget, &count) == FC_OK) {
        fc_json_uint(json, "stray_entries", count);
    } else {
        fc_json_null(json, "stray_entries");
    }
}

static void get_participants(struct fc_http_call *call)
{
    struct fc_hash after, last = {{0}};
    uint64_t left;
    bool resumed, more = false, good = true;
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica || !fc_api_page(call, &left, &after, &resumed)) {
        return;
    }
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_array(json, "participants");
    struct fc_search_counts *counts = counts_of(replica);
    struct fc_strays_budget budget = fc_strays_full_budget();
    for (size_t i = 0; i < fc_ledger_participant_count(ledger) && good && !more; i++) {
        struct fc_participant participant;
        struct fc_message_participant message;
        fc_ledger_participant_at(ledger, i, &participant);
        if (resumed && fc_hash_cmp(&participant.id, &after) <= 0) {
            continue;
        }
        more = left == 0;
        if (!more) {
            left--;
            last = participant.id;
            good = fc_message_participant_of(replica, &participant, &message) == FC_OK;
            fc_json_object(json, NULL);
            participant_json(json, &message, counts, NULL);
            stray_count_json(json, replica, &participant.id, &budget);
            fc_json_end(json);
        }
    }
    fc_search_counts_destroy(counts);
    fc_json_end(json);
    fc_show_id_json(json, "next", more ? last.b : NULL);
    fc_json_end(json);
    fc_api_reply_json(call, json, good ? FC_OK : FC_E_IO, "the feeds cannot be read");
}

static enum fc_err holder_json(struct fc_json *json, struct fc_http_call *call,
                               struct fc_replica *replica, const struct fc_hash *id, bool with_rows)
{
    struct fc_request_reader reader;
    struct fc_holder_rows holder;
    const enum fc_err err = fc_holder_rows_read(
        replica, id, with_rows ? fc_request_reader(call, &reader) : NULL, &holder);
    if (err == FC_OK)
        fc_attestations_json(json, holder.attestations, fc_http_now_ms(call));
    if (with_rows) {
        fc_fact_rows_json(json, &holder.rows);
        fc_http_set(call, "Vary", "Accept-Language");
    }
    fc_holder_rows_finish(&holder);
    return err;
}

/* Writes what the governors have recorded, also where another member has the same value. */
static enum fc_err identities_json(struct fc_json *json, struct fc_replica *replica,
                                   const struct fc_hash *id)
{
    struct fc_identities identities = {0};
    const enum fc_err err = fc_identities_refresh(replica, &identities);
    const struct fc_member_identity *identity = fc_identities_of(&identities, id);
    if (identity) {
        fc_json_object(json, "identities");
        for (enum fc_identity_kind kind = FC_IDENTITY_NUMBER; kind <= FC_IDENTITY_DID; kind++) {
            fc_json_array(json, fc_identity_kind_name(kind));
            for (uint32_t i = 0; i < identity->values[kind].count; i++)
                fc_json_text(json, NULL, identity->values[kind].items[i]);
            fc_json_end(json);
        }
        fc_json_end(json);
    }
    fc_identities_finish(&identities);
    return err;
}

static void get_participant(struct fc_http_call *call)
{
    bool with_rows = false;
    struct fc_hash id;
    struct fc_message_participant participant;
    struct fc_replica *replica = fc_http_replica(call);
    if (replica && fc_api_participant(call, replica, &id, &participant) &&
        fc_http_query_bool(call, "rows", &with_rows)) {
        struct fc_json *json = fc_json_create();
        struct fc_search_counts *counts = counts_of(replica);
        fc_json_object(json, NULL);
        participant_json(json, &participant, counts, replica);
        struct fc_strays_budget budget = fc_strays_full_budget();
        stray_count_json(json, replica, &id, &budget);
        fc_search_counts_destroy(counts);
        enum fc_err err = identities_json(json, replica, &id);
        if (err == FC_OK)
            err = holder_json(json, call, replica, &id, with_rows);
        fc_json_end(json);
        fc_api_reply_json(call, json, err, "the attestations cannot be read");
    }
}

/* -- history ----------------------------------------------------------------------------------- */

/* A page ends with the head whose ops pass this size. */
enum { HISTORY_OPS_BYTES_MAX = 2 * 1024 * 1024 };

struct heads {
    struct fc_json *json;
    uint64_t left, ops_bytes, ops_max;
    fc_version last;
    bool more;
};

static enum fc_err add_head(void *ctx, struct fc_span head_record, struct fc_span ops_bytes)
{
    struct heads *heads = ctx;
    struct fc_record record;
    struct fc_head head;
    struct fc_ops ops;
    if (heads->left == 0 || heads->ops_bytes >= HISTORY_OPS_BYTES_MAX) {
        heads->more = true;
        return FC_E_AGAIN;
    }
    if (fc_record_parse(head_record, &record) != FC_OK || fc_head_parse(&record, &head) != FC_OK) {
        return FC_E_CORRUPT;
    }
    heads->left--;
    heads->ops_bytes += ops_bytes.len;
    heads->last = head.version;
    bool known = ops_bytes.data && fc_ops_init(&ops, ops_bytes) == FC_OK;
    fc_show_head_json(heads->json, NULL, &record, &head, known ? &ops : NULL, heads->ops_max);
    return FC_OK;
}

/* "1.42" as a version; false when it is none. */
static bool read_version(struct fc_span text, fc_version *version)
{
    char digits[32];
    unsigned long long seq;
    unsigned incarnation;
    int used = 0;
    if (text.len == 0 || text.len >= sizeof digits) {
        return false;
    }
    memcpy(digits, text.data, text.len);
    digits[text.len] = 0;
    if (sscanf(digits, "%5u.%15llu%n", &incarnation, &seq, &used) != 2 ||
        (size_t)used != text.len || incarnation > UINT16_MAX || seq > FC_SEQ_MAX) {
        return false;
    }
    *version = fc_version_make((uint16_t)incarnation, seq);
    return true;
}

static void get_history(struct fc_http_call *call)
{
    struct fc_hash id;
    struct fc_span text;
    struct fc_message_participant participant;
    struct heads heads = {.left = 20, .ops_max = FC_SHOW_ALL_OPS};
    fc_version below = 0;
    char version[FC_VERSION_TEXT_BYTES];
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica || !fc_api_participant(call, replica, &id, &participant) ||
        !fc_http_query_uint(call, "ops", FC_OPS_MAX, &heads.ops_max) ||
        !fc_http_query_count(call, "limit", FC_HEADS_KEPT, &heads.left)) {
        return;
    }
    if (fc_http_query(call, "below", &text) && !read_version(text, &below)) {
        fc_http_fail(call, 400, "QUERY", "\"below\" must be a version such as 1.42.");
        return;
    }
    heads.json = fc_json_create();
    fc_json_object(heads.json, NULL);
    fc_json_array(heads.json, "heads");
    enum fc_err err = fc_replica_history(replica, &id, below, add_head, &heads);
    fc_json_end(heads.json);
    fc_json_text(heads.json, "next", heads.more ? fc_version_text(heads.last, version) : NULL);
    fc_json_end(heads.json);
    err = err == FC_E_AGAIN || err == FC_E_MISSING ? FC_OK : err;
    fc_api_reply_json(call, heads.json, err, "the history cannot be read");
}

/* -- records ----------------------------------------------------------------------------------- */

static void reply_record(struct fc_http_call *call, struct fc_span record)
{
    struct fc_buf copy = {0};
    fc_buf_append(&copy, record.data, record.len);
    fc_http_reply(call, 200, fc_api_record_type, &copy);
}

static void get_record(struct fc_http_call *call)
{
    struct fc_hash hash;
    struct fc_replica *replica;
    if (!fc_http_param_hash(call, "hash", &hash) || !(replica = fc_http_replica(call))) {
        return;
    }
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    const struct fc_held *held = fc_ledger_find(ledger, &hash);
    const struct fc_hash federation = fc_replica_federation(replica);
    if (!fc_hash_eq(&hash, &federation) && !fc_http_may_read(call)) {
        fc_http_refuse_reader(call); /* joining needs only the first charter */
        return;
    }
    const char *accept = fc_http_header(call, "Accept");
    if (!held) {
        fc_http_fail(call, 404, "MISSING",
                     "This node has no such record. Heads are listed in a participant's history.");
        return;
    }
    fc_http_set(call, "Vary", "Accept");
    if (fc_accept_weight(accept, "application/json") >
        fc_accept_weight(accept, fc_api_record_type)) {
        struct fc_json *json = fc_json_create();
        fc_record_json(json, NULL, &held->record, ledger);
        fc_http_reply_json(call, 200, json);
        return;
    }
    const char *tag = fc_hex_of(&hash);
    fc_http_etag(call, tag);
    reply_record(call, held->record.bytes);
}

static void control_json(struct fc_http_call *call, struct fc_json *json,
                         const struct fc_charter *charter)
{
    struct fc_request_reader request;
    char sentence[FC_CONTROL_SENTENCE_BYTES];
    const struct fc_row_reader *reader = fc_request_reader(call, &request);
    fc_http_set(call, "Vary", "Accept-Language");
    fc_json_text(json, "control", fc_control_sentence(charter, reader->words, sentence));
}

static void get_charter(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    bool disputed = false;
    if (!replica) {
        return;
    }
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    const struct fc_held *held = fc_ledger_charter(ledger, &disputed);
    struct fc_hash federation = fc_replica_federation(replica);
    if (!held) {
        fc_http_fail(call, 404, "MISSING", "This node has no charter yet.");
        return;
    }
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_hash(json, "federation", &federation);
    if (fc_http_may_read(call)) {
        fc_json_hash(json, "hash", &held->record.hash);
        fc_json_bool(json, "disputed", disputed);
        const struct fc_held *settled =
            fc_ledger_charter_version(ledger, fc_ledger_settled_version(ledger));
        fc_json_hash(json, "settled", &settled->record.hash);
        control_json(call, json, &held->charter);
        fc_record_json(json, "charter", &held->record, ledger);
    } else {
        fc_http_set(call, "Cache-Control", "no-store");
    }
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/v1/participants", get_participants, 0, 0},
    {FC_HTTP_GET, "/v1/participants/{participant}", get_participant, 0, 0},
    {FC_HTTP_GET, "/v1/participants/{participant}/history", get_history, 0, 0},
    {FC_HTTP_GET, "/v1/records/{hash}", get_record, 0, FC_HTTP_JOINING},
    {FC_HTTP_GET, "/v1/charter", get_charter, 0, FC_HTTP_JOINING},
};
const struct fc_http_group fc_api_v1_participants = {"participants", routes,
                                                     sizeof routes / sizeof routes[0]};
