/* Searching the catalogue. */
#include <inttypes.h>
#include <string.h>

#include "node/control/rpc/call.h"
#include "node/control/rpc/offers.h"
#include "node/control/rpc/search/search_reasons.h"
#include "node/control/rpc/search/search_request.h"
#include "node/control/rpc/search/unjudged_json.h"
#include "node/control/rpc/signature.h"
#include "node/control/rpc/verdicts.h"
#include "node/state/restricted/private_views.h"
#include "store/index/postings/rebuild.h"
#include "store/search/run/query.h"

static void put_text(struct fc_buf *out, const struct fc_query_text *text)
{
    fc_pack_array(out, 2);
    fc_pack_str(out, text->text);
    fc_pack_array(out, 2 * text->mark_count);
    for (uint32_t i = 0; i < text->mark_count; i++) {
        fc_pack_uint(out, text->marks[i].at);
        fc_pack_uint(out, text->marks[i].len);
    }
}

/* Bounded, so that no document can make a full page of hits too large to send. */
static void put_card(struct fc_buf *out, struct fc_span card)
{
    uint8_t copy[FC_RESPONSE_CARD_BYTES_MAX];
    fc_pack_bin(out, fc_span(copy, fc_card_copy(card, copy, sizeof copy)));
}

static void put_hit(struct fc_buf *out, const struct fc_query_hit *hit,
                    const struct fc_hit_check *standing)
{
    fc_pack_array(out, FC_SEARCH_HIT_FIELDS);
    fc_pack_bin(out, fc_span(hit->participant.b, sizeof hit->participant.b));
    fc_pack_bin(out, fc_span(hit->key_hash.b, sizeof hit->key_hash.b));
    fc_pack_str(out, hit->key);
    fc_pack_uint(out, hit->version);
    fc_pack_uint(out, (uint64_t)hit->status);
    fc_pack_uint(out, (uint64_t)hit->content);
    fc_pack_uint(out, hit->contested);
    fc_pack_uint(out, hit->time_ms);
    fc_pack_uint(out, hit->accepted_ms);
    fc_pack_uint(out, hit->score);
    put_text(out, &hit->name);
    put_text(out, &hit->snippet);
    fc_pack_str(out, hit->kind);
    fc_pack_str(out, hit->provider);
    fc_pack_str(out, hit->country);
    fc_pack_uint(out, (uint64_t)hit->provider_from);
    fc_pack_uint(out, (uint64_t)hit->country_from);
    fc_pack_str(out, hit->member);
    fc_pack_uint(out, hit->partial);
    fc_pack_array(out, hit->other_count);
    for (uint32_t i = 0; i < hit->other_count; i++) {
        fc_pack_array(out, 5);
        fc_message_put_hash(out, &hit->others[i].participant);
        fc_message_put_hash(out, &hit->others[i].key_hash);
        fc_pack_str(out, hit->others[i].key);
        fc_pack_str(out, hit->others[i].member);
        fc_pack_uint(out, hit->others[i].view);
    }
    fc_pack_uint(out, hit->valid_until_ms);
    fc_pack_uint(out, (uint64_t)standing->standing);
    fc_reasons_pack(out, hit->reasons, hit->reason_count);
    fc_pack_uint(out, hit->verdict);
    fc_pack_uint(out, hit->view);
    fc_pack_uint(out, standing->has_signature ? 1 + (uint64_t)standing->signature : 0);
    fc_pack_uint(out, standing->warnings);
    put_card(out, hit->card);
    fc_pack_bin(out, hit->attestations);
    fc_pack_str(out, hit->monthly);
    fc_pack_str(out, hit->machine);
    fc_pack_uint(out, hit->has_distance ? 1 + (uint64_t)hit->distance_km : 0);
    fc_pack_uint(out, hit->more);
    fc_pack_uint(out, hit->origin);
    fc_pack_str(out, hit->list);
}

/* `number` is that of the facet, or FC_FACETS plus that of the attribute that it counts. */
static void put_facet(struct fc_buf *out, const struct fc_query_facet *facet, unsigned number)
{
    fc_pack_array(out, 3);
    fc_pack_uint(out, number);
    fc_pack_array(out, facet->value_count);
    for (uint32_t i = 0; i < facet->value_count; i++) {
        fc_pack_array(out, 3);
        fc_pack_str(out, facet->values[i].value);
        fc_pack_str(out, facet->values[i].name);
        fc_pack_uint(out, facet->values[i].count);
    }
    fc_pack_uint(out, facet->others);
}

static void put_unjudged(struct fc_buf *out, const struct fc_query *query,
                         const struct fc_query_result *result)
{
    struct fc_buf text = {0};
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_search_unjudged_json(json, query, result);
    fc_search_note_json(json, &result->note);
    fc_json_end(json);
    out->failed |= fc_json_write(json, &text) != FC_OK;
    fc_pack_str(out, fc_buf_span(&text));
    fc_json_destroy(json);
    fc_buf_finish(&text);
}

/* `standings`: one for each hit. */
static void put_result(struct fc_buf *out, const struct fc_query *query, const struct fc_query_result *result,
                       const struct fc_hit_check *standings)
{
    fc_pack_array(out, FC_SEARCH_RESPONSE_FIELDS);
    fc_pack_uint(out, result->total);
    fc_pack_uint(out, result->at_most);
    fc_pack_uint(out, result->entries);
    fc_pack_uint(out, result->as_of_ms);
    fc_pack_array(out, result->hit_count);
    for (uint32_t i = 0; i < result->hit_count; i++)
        put_hit(out, &result->hits[i], &standings[i]);
    uint32_t counted = result->facet_count;
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++)
        counted += result->attributes[i].value_count > 0;
    fc_pack_array(out, counted);
    for (uint32_t i = 0; i < result->facet_count; i++)
        put_facet(out, &result->facets[i], result->facets[i].facet);
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        const struct fc_attribute_counts *of = &result->attributes[i];
        if (of->value_count > 0)
            put_facet(out, &(struct fc_query_facet){0, of->values, of->value_count, of->others},
                      FC_FACETS + i);
    }
    fc_pack_str(out, result->next);
    fc_pack_array(out, result->also_count);
    for (uint32_t i = 0; i < result->also_count; i++) {
        fc_pack_array(out, 3);
        fc_pack_str(out, result->also[i].typed);
        fc_pack_str(out, result->also[i].word);
        fc_pack_str(out, fc_span_str(result->also[i].language));
    }
    fc_filters_pack(out, result->filters, result->filter_count);
    fc_pack_uint(out, result->truncated);
    fc_pack_uint(out, result->loose);
    fc_pack_uint(out, result->by_verdict);
    fc_pack_uint(out, result->has_rules);
    fc_pack_uint(out, result->pending_verdicts);
    fc_pack_uint(out, result->pending_offers);
    fc_pack_uint(out, result->by_attestation);
    fc_pack_uint(out, result->issuers);
    fc_pack_uint(out, result->other_currencies);
    fc_pack_uint(out, result->caveats);
    put_unjudged(out, query, result);
}

/* A running node makes it by itself. */
static enum fc_err explain_index(struct fc_call *call)
{
    struct fc_index_progress at;
    enum fc_err err = fc_replica_index_progress(call->replica, &at);
    if (err != FC_OK || !call->service->core)
        return err == FC_OK ? FC_E_MISSING : err;
    fc_call_say(call,
                "the search index is being rebuilt, %" PRIu64 " of %" PRIu64
                " entries so far: try again in %" PRIu64 " s",
                at.done, at.total, at.seconds_left);
    return FC_E_AGAIN;
}

static void explain(struct fc_call *call, enum fc_err err)
{
    if (err == FC_E_MISSING)
        fc_call_say(
            call,
            "the search index is incomplete or in another format: rebuild it with fedcat reindex");
    else if (err == FC_E_STALE)
        fc_call_say(call,
                    "the cursor belongs to another search, or the index was rebuilt: start over");
    else if (err == FC_E_FORMAT)
        fc_call_say(call, "invalid search cursor");
}

static enum fc_err run(struct fc_call *call, const struct fc_query *query)
{
    struct fc_query_result *result = NULL;
    struct fc_hit_check standings[FC_QUERY_LIMIT_MAX];
    if (call->view_count == 0) /* else it was done before the views were updated */
        fc_service_refresh_offers(call->service);
    enum fc_err err = fc_query_has_field(query, FC_QUERY_CONFORMS)
                          ? fc_service_judge_pending(call->service)
                          : FC_OK;
    if (err == FC_OK)
        err = fc_query_run_with(call->replica, call->views, call->view_count, query, &result);
    if (err == FC_E_MISSING)
        err = explain_index(call);
    if (err != FC_OK) {
        explain(call, err);
        return err;
    }
    err = fc_signature_of_hits(call->replica, call->views, result, call->now_ms, standings);
    if (err == FC_OK)
        put_result(&call->body, query, result, standings);
    fc_query_result_destroy(result);
    return err;
}

static enum fc_err parse(struct fc_call *call, struct fc_query *query, struct fc_span text)
{
    struct fc_query_fault fault;
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK && fc_query_parse(query, text, &fault) != FC_OK) {
        fc_call_say(call, "%s", fault.text);
        err = FC_E_ARG;
    }
    return err;
}

/* Reads what fc_search_request_pack wrote. */
enum fc_err fc_service_search(struct fc_call *call)
{
    struct fc_query query;
    fc_query_init(&query);
    query.now_ms = call->now_ms;
    struct fc_span text = fc_unpack_str(&call->in, FC_REQUEST_BYTES_MAX);
    query.limit = (uint32_t)fc_unpack_uint(&call->in, FC_QUERY_LIMIT_MAX);
    query.facets = (uint32_t)fc_unpack_uint(&call->in, FC_FACETS_ALL);
    query.attributes = (uint32_t)fc_unpack_uint(&call->in, FC_ATTRIBUTES_ALL);
    query.cursor = fc_unpack_str(&call->in, FC_QUERY_CURSOR_BYTES_MAX);
    struct fc_span language = fc_unpack_str(&call->in, sizeof query.language - 1);
    bool demanded = fc_unpack_uint(&call->in, 1) == 1;
    query.together = fc_unpack_uint(&call->in, 1) == 1;
    query.hide_supporting = fc_unpack_uint(&call->in, 1) == 1;
    query.collapse = (enum fc_collapse)fc_unpack_uint(&call->in, FC_COLLAPSE_AUTO);
    uint32_t declined = fc_unpack_array(&call->in, 0, FC_QUERY_DECLINED_MAX);
    enum fc_err err = call->in.err;
    for (uint32_t i = 0; i < declined && err == FC_OK; i++)
        err = fc_query_decline(&query, fc_unpack_str(&call->in, FC_QUERY_TEXT_BYTES_MAX));
    if (err == FC_OK)
        err = parse(call, &query, text);
    if (err != FC_OK)
        return err;
    if (language.len > 0)
        memcpy(query.language, language.data, language.len);
    if (demanded)
        fc_query_demand(&query);
    return run(call, &query);
}

static void show_progress(void *ctx, const struct fc_index_progress *at)
{
    const struct fc_service *service = ctx;
    if (service->progress)
        service->progress(service->progress_ctx, at->done, at->total);
}

/* A running node is told to make it, and does so a part at a time. */
static enum fc_err make_index(struct fc_call *call)
{
    struct fc_private_views *views = call->service->private_views;
    bool running = call->service->core != NULL;
    enum fc_err err = running ? fc_replica_index_renew(call->replica)
                              : fc_replica_reindex(call->replica, show_progress, call->service);
    if (err == FC_OK)
        err = fc_service_catch_up_offers(call->service);
    if (err == FC_OK && views)
        err = fc_private_views_reindex(views);
    return err == FC_OK && views && !running ? fc_private_views_catch_up(views) : err;
}

enum fc_err fc_service_index_renewal(struct fc_call *call)
{
    const struct fc_service *service = call->service;
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    const bool filling = fc_replica_index_renewal(call->replica) == FC_RENEWAL_FILLING;
    err = service->index_fault != FC_OK ? service->index_fault : service->store_fault;
    if (err != FC_OK && (filling || fc_replica_index_state(call->replica) != FC_INDEX_READY)) {
        fc_call_say(call,
                    "the node cannot write the index now; it will go on by itself when it can");
        return err;
    }
    struct fc_index_progress at;
    err = fc_replica_renewal_progress(call->replica, &at);
    fc_pack_array(&call->body, 3);
    fc_pack_uint(&call->body, filling);
    fc_pack_uint(&call->body, at.done);
    fc_pack_uint(&call->body, at.total);
    return err;
}

/* In transactions of its own: none is open while a verb that does not write is answered. */
enum fc_err fc_service_reindex(struct fc_call *call)
{
    struct fc_digest digest;
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    if (fc_replica_writing(call->replica))
        return FC_E_AGAIN;
    call->service->index_fault = FC_OK; /* it may be older than the remedy */
    err = make_index(call);
    if (err == FC_OK)
        err = fc_replica_digest(call->replica, &digest);
    if (err == FC_OK) {
        fc_pack_array(&call->body, 1);
        fc_pack_uint(&call->body, digest.entries);
    }
    return err;
}
