#include "node/http/v1/receipts.h"

#include <stdlib.h>
#include <string.h>

#include "node/control/proofs/receipt_client.h"
#include "node/control/render/record_text.h"
#include "node/http/v1/v1.h"
#include "node/state/config/config.h"
#include "node/state/home/keyfile.h"
#include "store/core/local/witness.h"
#include "store/core/record/record.h"

enum { ASK_TIMEOUT_MS = 5000, URL_BYTES = 200 };

/* -- this node as a witness -------------------------------------------------------------------- */

/* Opens the operator's feed key, which signs receipts. This fails if the key file is protected by a
 * passphrase ("sealed"), because the server has none. */
static enum fc_err open_operator_key(const struct fc_http_call *call, struct fc_keyfile *key)
{
    const char *name = fc_http_operator_name(call);
    char *path = nullptr;
    const bool is_open = name &&
                         fc_home_key_path(fc_http_home(call), "feed", name, &path) == FC_OK &&
                         fc_keyfile_open(path, fc_span(nullptr, 0), key) == FC_OK;
    free(path);
    return is_open ? FC_OK : FC_E_NO_KEY;
}

/* Answers a request for a head that is not this node's current head of the feed. */
static void refuse_other_head(struct fc_http_call *call, struct fc_replica *replica,
                              const struct fc_hash *participant)
{
    char version[FC_VERSION_TEXT_BYTES];
    struct fc_feed feed;
    if (fc_replica_feed(replica, participant, &feed) == FC_OK && feed.version && !feed.damaged)
        fc_http_fail(call, 409, "OTHER_HEAD",
                     "The node holds another head of this feed, of version %s.",
                     fc_version_text(feed.version, version));
    else
        fc_http_fail(call, 409, "OTHER_HEAD", "The node does not hold this feed.");
}

/* Sends the response for an error of open_operator_key or fc_witness_sign. */
static void refuse_receipt(struct fc_http_call *call, struct fc_replica *replica,
                           const struct fc_hash *participant, enum fc_err err)
{
    if (err == FC_E_STALE || err == FC_E_MISSING)
        refuse_other_head(call, replica, participant);
    else if (err == FC_E_ARG)
        fc_http_fail(call, 409, "OWN_FEED",
                     "The feed is that of the node's own operator; ask another member's node.");
    else if (err == FC_E_NO_KEY)
        fc_http_fail(call, 409, "NO_KEY",
                     "The node cannot sign receipts: its operator's feed key is absent, sealed or "
                     "not valid.");
    else if (err == FC_E_REVOKED || err == FC_E_CONTESTED || err == FC_E_DISPUTED ||
             err == FC_E_UNKNOWN)
        fc_http_fail(call, 409, fc_err_name(err), "The node does not confirm this feed: %s.",
                     fc_err_text(err));
    else
        fc_http_fail_err(call, err, "the receipt cannot be created");
}

void fc_api_get_receipt(struct fc_http_call *call)
{
    struct fc_keyfile key = {};
    struct fc_witness_request request = {.key = &key.sign, .now_ms = fc_http_now_ms(call)};
    struct fc_span head;
    if (!fc_http_param_hash(call, "participant", &request.participant))
        return;
    if (!fc_http_query(call, "head", &head) ||
        !fc_span_unhex(head, request.head.b, sizeof request.head.b)) {
        fc_http_fail(call, 400, "QUERY", "\"head\" must be a head's hash: 64 hexadecimal digits.");
        return;
    }

    if (!fc_http_trusts_clock(call)) {
        fc_http_set(call, "Retry-After", "30");
        fc_http_fail(call, 503, "CLOCK", "The node signs no receipts while its clock is in doubt.");
        return;
    }
    if (fc_http_again(call, FC_RECEIPT_MEDIA_TYPE))
        return; /* answered from the response cache */
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica)
        return;

    struct fc_buf receipt = {};
    enum fc_err err = open_operator_key(call, &key);
    if (err == FC_OK)
        err = fc_witness_sign(replica, &request, &receipt);
    fc_keyfile_wipe(&key);
    if (err == FC_OK)
        fc_http_reply(call, 200, FC_RECEIPT_MEDIA_TYPE, &receipt);
    else
        refuse_receipt(call, replica, &request.participant, err);
    fc_buf_finish(&receipt);
}

/* -- other nodes as witnesses ------------------------------------------------------------------ */

/* The state of a request that collects receipts on a job thread. */
struct collection {
    struct fc_receipt_query query;
    char urls[FC_RECEIPTS_MAX][URL_BYTES + 1]; /* storage for the sources of `query` */
    struct fc_buf proof, witnessed_proof;      /* without and with the receipts */
    enum fc_err err;
};

static void collection_destroy(void *kept)
{
    struct collection *collection = kept;
    fc_buf_finish(&collection->proof);
    fc_buf_finish(&collection->witnessed_proof);
    free(collection);
}

static bool is_configured_witness(const struct fc_http_call *call, const char *url)
{
    uint32_t count = 0;
    char *const *witnesses = fc_http_witnesses(call, &count);
    for (uint32_t i = 0; i < count; i++)
        if (strcmp(witnesses[i], url) == 0)
            return true;
    return false;
}

/* Adds a node to ask. Returns false after sending an error response. */
static bool add_source(struct fc_http_call *call, struct collection *collection, struct fc_span url)
{
    struct fc_receipt_query *query = &collection->query;
    if (query->source_count == FC_RECEIPTS_MAX) {
        fc_http_fail(call, 400, "QUERY", "\"ask\" can be given at most %d times.", FC_RECEIPTS_MAX);
        return false;
    }

    char *text = collection->urls[query->source_count];
    /* An invalid URL leaves `text` empty, which the next check refuses. */
    if (fc_text_valid(url, 1, URL_BYTES))
        memcpy(text, url.data, url.len);
    if (!fc_config_url_fits(text)) {
        fc_http_fail(call, 400, "QUERY",
                     "\"ask\" must be a node's URL, such as https://node.example, of at most %d "
                     "bytes.",
                     URL_BYTES);
        return false;
    }

    /* Only the operator may direct this node to a private address. */
    query->sources[query->source_count++] =
        (struct fc_receipt_source){.url = text, .public_only = !is_configured_witness(call, text)};
    return true;
}

/* Chooses the nodes that the "ask" parameters name, or else the configured witnesses. Returns false
 * after sending an error response. */
static bool choose_sources(struct fc_http_call *call, struct collection *collection)
{
    struct fc_span url;
    uint32_t count = 0;
    char *const *witnesses = fc_http_witnesses(call, &count);
    for (size_t i = 0; fc_http_query_at(call, "ask", i, &url); i++)
        if (!add_source(call, collection, url))
            return false;
    if (collection->query.source_count > 0)
        return true;

    for (uint32_t i = 0; i < count; i++)
        if (!add_source(call, collection, fc_span_str(witnesses[i])))
            return false;
    if (count == 0)
        fc_http_fail(call, 409, "NO_WITNESSES",
                     "This node's operator has named no witnesses; give other members' nodes with "
                     "\"ask\".");
    return count > 0;
}

/* Runs on a job thread. */
static void collect_receipts(void *kept)
{
    struct collection *collection = kept;
    collection->err = fc_receipts_collect(&collection->query, &collection->witnessed_proof);
}

static void refuse_unconfirmed(struct fc_http_call *call, const struct fc_receipt_query *query)
{
    struct fc_buf reasons = {};
    for (uint32_t i = 0; i < query->source_count; i++)
        fc_buf_format(&reasons, "%sNo receipt from %s: %s", i > 0 ? " " : "", query->sources[i].url,
                      query->sources[i].error.text);
    fc_http_fail(call, 409, "NO_RECEIPTS", "%.*s", (int)reasons.len,
                 reasons.len > 0 ? (const char *)reasons.data : "");
    fc_buf_finish(&reasons);
}

static void reply_collected(struct fc_http_call *call)
{
    struct collection *collection = fc_http_kept(call);
    const struct fc_receipt_query *query = &collection->query;
    char counts[64];
    if (collection->err != FC_OK) {
        fc_http_fail_err(call, collection->err, "the proof cannot be created");
    } else if (query->receipt_count == 0) {
        refuse_unconfirmed(call, query);
    } else {
        (void)snprintf(counts, sizeof counts, "received=%u, asked=%u", query->receipt_count,
                       query->source_count);
        fc_http_set(call, "Fedcat-Receipts", counts);
        fc_http_reply(call, 200, fc_api_proof_type, &collection->witnessed_proof);
    }
}

/* Starts the job that asks other nodes, subject to the client's rate limit (fc_http_may_relay). If
 * it starts, it takes over the contents of `proof` and leaves it empty. */
static void start_collecting(struct fc_http_call *call, struct fc_replica *replica,
                             struct fc_buf *proof)
{
    struct collection *collection = fc_http_keep_new(call, sizeof *collection, collection_destroy);
    if (!collection || !choose_sources(call, collection) || !fc_http_may_relay(call))
        return;

    collection->proof = *proof;
    *proof = (struct fc_buf){};
    collection->query.proof = fc_buf_span(&collection->proof);
    collection->query.federation = fc_replica_federation(replica);
    collection->query.timeout_ms = ASK_TIMEOUT_MS;
    fc_http_work(call, collect_receipts, reply_collected);
}

void fc_api_reply_proof(struct fc_http_call *call, struct fc_replica *replica,
                        const struct fc_hash *participant, struct fc_span key)
{
    struct fc_buf proof = {};
    struct fc_span url;
    bool wants_receipts = false;
    if (!fc_http_query_bool(call, "receipts", &wants_receipts))
        return;
    const enum fc_err err = fc_proof_write(replica, participant, key, &proof);
    if (err == FC_E_UNKNOWN)
        fc_http_fail(call, fc_http_status_of(err), fc_err_name(err),
                     "No proof can be made yet: " FC_PROOF_UNKNOWN_TEXT ".");
    else if (err != FC_OK)
        fc_http_fail_err(call, err, "the proof cannot be created");
    else if (wants_receipts || fc_http_query(call, "ask", &url))
        start_collecting(call, replica, &proof);
    else
        fc_http_reply(call, 200, fc_api_proof_type, &proof);
    fc_buf_finish(&proof);
}
