/* Search subscription: the new and changed entries that match a query, for `search --follow`. */
#include <stdio.h>

#include "node/control/rpc/call.h"
#include "store/core/record/part.h"
#include "store/core/record/restricted.h"
#include "store/core/replica/news.h"
#include "store/derived/offers/lookup.h"
#include "store/index/postings/observer.h"
#include "store/search/run/query.h"

enum {
    AT_ONCE = 24,                /* entries tested per search: their keys must fit in the query */
    LOOKED_AT = 10 * AT_ONCE,    /* entries per request */
    CONTENT_WAIT_MS = 60 * 1000, /* wait for a new entry's content, then skip it */
};

struct news {
    struct fc_call *call;
    struct fc_query query; /* what is searched for */
    struct fc_news_mark mark;
    struct fc_offer_changes_position changes;
    struct {
        struct fc_hash participant, key_hash;
    } entries[AT_ONCE];
    uint32_t count, looked_at, found;
    struct fc_buf matches;
    bool more, has_pending_offers;
};

static bool is_found(const struct fc_query_result *result, const struct fc_hash *participant,
                     const struct fc_hash *key_hash)
{
    for (uint32_t i = 0; i < result->hit_count; i++) {
        if (!result->hits[i].partial && fc_hash_eq(&result->hits[i].participant, participant) &&
            fc_hash_eq(&result->hits[i].key_hash, key_hash)) {
            return true;
        }
    }
    return false;
}

/* Finds which of the collected entries match the query. */
static enum fc_err match(struct news *news)
{
    struct fc_query query = news->query;
    struct fc_query_result *result = NULL;
    enum fc_err err = news->count > 0 ? fc_query_clause(&query, false) : FC_OK;
    for (uint32_t i = 0; i < news->count && err == FC_OK; i++) {
        err = fc_query_term(&query, FC_QUERY_KEY, FC_QUERY_EQUAL,
                            fc_span_str(fc_hex_of(&news->entries[i].key_hash)));
    }
    if (err == FC_OK && news->count > 0)
        err = fc_query_run(news->call->replica, &query, &result);
    for (uint32_t i = 0; err == FC_OK && i < news->count; i++) {
        const struct fc_hash *participant = &news->entries[i].participant;
        const struct fc_hash *key_hash = &news->entries[i].key_hash;
        if (is_found(result, participant, key_hash)) {
            fc_pack_array(&news->matches, 2);
            fc_pack_bin(&news->matches, fc_span(participant->b, 32));
            fc_pack_bin(&news->matches, fc_span(key_hash->b, 32));
            news->found++;
        }
    }
    fc_query_result_destroy(result);
    news->count = 0;
    return err;
}

static bool awaits_verdict(const struct news *news, const struct fc_news *one)
{
    enum fc_verdict verdict;
    return fc_query_has_field(&news->query, FC_QUERY_CONFORMS) && !fc_part_is(one->entry.key) &&
           fc_verdict_of(news->call->replica, &one->participant, &one->entry.key_hash, &verdict) ==
               FC_OK &&
           verdict == FC_VERDICT_PENDING;
}

/* Whether a search lists the entry as pending. Entries that no search finds are never judged. */
static bool will_be_judged(const struct news *news, const struct fc_news *one)
{
    struct fc_query query;
    struct fc_query_fault fault;
    struct fc_query_result *result = NULL;
    char text[192];
    (void)snprintf(text, sizeof text, "conforms:pending key:%s participant:%s",
                   fc_hex_of(&one->entry.key_hash), fc_hex_of(&one->participant));
    fc_query_init(&query);
    query.limit = 1;
    query.snippets = false;
    const bool listed = fc_query_parse(&query, fc_span_str(text), &fault) == FC_OK &&
                        fc_query_run(news->call->replica, &query, &result) == FC_OK &&
                        is_found(result, &one->participant, &one->entry.key_hash);
    fc_query_result_destroy(result);
    return listed;
}

static bool awaits_assembly(const struct news *news, const struct fc_news *one)
{
    bool pending;
    return news->has_pending_offers &&
           fc_offer_is_pending(news->call->replica, &one->participant, &one->entry.key_hash,
                               &pending) == FC_OK &&
           pending;
}

/* Content may never come, but a verdict and the linked entries' facts do, however long a large
 * import delays them. */
static bool must_wait(const struct news *news, const struct fc_news *one)
{
    const bool recent = one->accepted_ms + CONTENT_WAIT_MS > news->call->now_ms;
    if (one->entry.state == FC_CONTENT_MISSING)
        return recent;
    return awaits_assembly(news, one) ||
           (awaits_verdict(news, one) && (recent || will_be_judged(news, one)));
}

static bool asks_for_pending(const struct fc_query *query)
{
    for (uint16_t i = 0; i < query->clause_count; i++) {
        const struct fc_query_clause *clause = &query->clauses[i];
        for (uint16_t k = 0; !clause->negated && k < clause->count; k++) {
            const struct fc_query_term *term = &query->terms[clause->first + k];
            if (term->field == FC_QUERY_CONFORMS &&
                fc_verdict_find(fc_span(query->text + term->at, term->len)) == FC_VERDICT_PENDING) {
                return true;
            }
        }
    }
    return false;
}

static enum fc_err add_candidate(struct news *news, const struct fc_hash *participant,
                                 const struct fc_hash *key_hash)
{
    for (uint32_t i = 0; i < news->count; i++)
        if (fc_hash_eq(&news->entries[i].participant, participant) &&
            fc_hash_eq(&news->entries[i].key_hash, key_hash))
            return FC_OK;
    news->entries[news->count].participant = *participant;
    news->entries[news->count++].key_hash = *key_hash;
    return news->count == AT_ONCE ? match(news) : FC_OK;
}

static enum fc_err look_at(void *ctx, const struct fc_news *one)
{
    struct news *news = ctx;
    if (!fc_restricted_is(one->entry.key) && must_wait(news, one))
        return FC_E_CLOSED; /* stop here until it has its content and its verdict */
    if (news->looked_at++ == LOOKED_AT) {
        news->more = true;
        return FC_E_CLOSED;
    }
    news->mark = (struct fc_news_mark){one->index, one->entry.version, one->entry.key_hash};
    return add_candidate(news, &one->participant, &one->entry.key_hash);
}

/* An offer also changes when an entry that it links does, or when it is attested. */
static enum fc_err look_at_changes(struct news *news)
{
    struct fc_buf changed = {0};
    bool more = false;
    enum fc_err err =
        fc_offer_changes(news->call->replica, &news->changes, LOOKED_AT, &changed, &more);
    const struct fc_hash *hashes = (const struct fc_hash *)(const void *)changed.data;
    for (size_t i = 0; err == FC_OK && i < changed.len / sizeof *hashes; i += 2)
        err = add_candidate(news, &hashes[i], &hashes[i + 1]);
    news->more = news->more || more;
    fc_buf_finish(&changed);
    return err;
}

static enum fc_err look_at_arrivals(struct news *news)
{
    struct fc_offers_state offers;
    enum fc_err err = fc_offers_state(news->call->replica, &offers);
    news->has_pending_offers = offers.pending > 0;
    if (err == FC_OK)
        err = fc_replica_news(news->call->replica, &news->mark, look_at, news);
    return err == FC_E_CLOSED ? FC_OK : err;
}

static enum fc_err read_question(struct news *news, uint64_t *epoch)
{
    struct fc_call *call = news->call;
    struct fc_query_fault fault;
    fc_query_init(&news->query);
    news->query.limit = FC_QUERY_LIMIT_MAX;
    news->query.now_ms = call->now_ms;
    struct fc_span text = fc_unpack_str(&call->in, FC_REQUEST_BYTES_MAX);
    *epoch = fc_unpack_uint(&call->in, UINT64_MAX);
    news->mark.index = fc_unpack_uint(&call->in, UINT64_MAX);
    news->mark.version = fc_unpack_uint(&call->in, UINT64_MAX);
    news->mark.key_hash = fc_message_get_hash(&call->in);
    if (call->arguments > 5) {
        fc_unpack_array(&call->in, 3, 3);
        news->changes.epoch = fc_unpack_uint(&call->in, UINT64_MAX);
        news->changes.serial = (uint32_t)fc_unpack_uint(&call->in, UINT32_MAX);
        news->changes.index = (uint32_t)fc_unpack_uint(&call->in, UINT32_MAX);
    }
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK && fc_query_parse(&news->query, text, &fault) != FC_OK) {
        fc_call_say(call, "%s", fault.text);
        err = FC_E_ARG;
    }
    if (err == FC_OK && asks_for_pending(&news->query)) {
        fc_call_say(call, "--follow waits for each entry's verdict, so it cannot follow "
                          "conforms:pending: search for that without --follow");
        err = FC_E_ARG;
    }
    news->query.snippets = false;
    return err;
}

enum fc_err fc_service_news(struct fc_call *call)
{
    struct news news = {.call = call};
    struct fc_arrival_mark now = fc_replica_arrival_mark(call->replica);
    uint64_t epoch;
    enum fc_err err = read_question(&news, &epoch);
    if (err != FC_OK)
        return err;
    const bool with_changes = call->arguments > 5;
    /* While the index is being rebuilt, arrivals wait until they are searchable. */
    if (epoch != now.epoch) /* start from now */
        news.mark = (struct fc_news_mark){.index = now.index, .version = UINT64_MAX};
    else if (fc_replica_index_state(call->replica) == FC_INDEX_READY)
        err = look_at_arrivals(&news);
    if (err == FC_OK && with_changes)
        err = look_at_changes(&news);
    if (err == FC_OK)
        err = match(&news);
    fc_pack_array(&call->body, 6 + with_changes);
    fc_pack_uint(&call->body, now.epoch);
    fc_pack_uint(&call->body, news.mark.index);
    fc_pack_uint(&call->body, news.mark.version);
    fc_pack_bin(&call->body, fc_span(news.mark.key_hash.b, 32));
    fc_pack_uint(&call->body, news.more);
    fc_pack_array(&call->body, news.found);
    fc_buf_append(&call->body, news.matches.data, news.matches.len);
    if (with_changes) {
        fc_pack_array(&call->body, 3);
        fc_pack_uint(&call->body, news.changes.epoch);
        fc_pack_uint(&call->body, news.changes.serial);
        fc_pack_uint(&call->body, news.changes.index);
    }
    err = err == FC_OK ? fc_buf_check(&news.matches) : err;
    fc_buf_finish(&news.matches);
    return err;
}
