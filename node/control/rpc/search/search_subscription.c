/* The handler for NEWS, which `search --follow` polls for new and changed entries that match a
 * query.
 *
 * The node keeps no state between polls. The client sends its position in the arrival log, which
 * lists entries (struct fc_news) in the order in which this node received them. The entries after
 * that position are tested in batches, by running the query restricted to their keys. The response
 * has the matches and the new position.
 *
 * An entry is tested only once, so the position stops before one that is not ready: its document
 * has not arrived, it awaits assembly (the copying of facts from the entries that it links to), or
 * the query needs its verdict. The client also sends a second position, in the list of offers that
 * assembly has changed since. */
#include <stdio.h>

#include "node/control/rpc/call.h"
#include "store/core/record/part.h"
#include "store/core/record/restricted.h"
#include "store/core/replica/arrival_tags.h"
#include "store/core/replica/news.h"
#include "store/derived/offers/lookup.h"
#include "store/index/postings/observer.h"
#include "store/search/run/query.h"
#include "store/util/field_table.h"

enum {
    BATCH_ENTRIES = 24, /* entries tested per search: their keys must fit in the query */
    REQUEST_ENTRIES_MAX = 10 * BATCH_ENTRIES, /* entries per request */
    CURSOR_BYTES = 96,
    CONTENT_WAIT_MS = 60 * 1000, /* wait for a new entry's content, then skip it */
};

struct subscription {
    struct fc_call *call;
    struct fc_query query;                    /* what is searched for */
    uint64_t epoch;                           /* of the arrivals, with the tag of arrival_tags.h */
    struct fc_news_mark mark;                 /* the position in the arrivals */
    struct fc_offer_changes_position changes; /* the position in the changes of assembled offers */
    /* The entries of the current batch, which have yet to be tested. */
    struct {
        struct fc_hash participant, key_hash;
    } candidates[BATCH_ENTRIES];
    uint32_t count, examined_count; /* of `candidates`, and of the arrivals in this request */
    struct fc_json *matches;        /* the answer's open array */
    /* `more` tells the client that further entries are ready. `has_pending_offers` is set if any
     * offer awaits assembly. */
    bool more, has_pending_offers;
};

/* The client's cursor is these members, packed and in hexadecimal. */
#define MEMBER(kind, member, max) FC_MEMBER_OF(kind, struct subscription, member, max)
static const struct fc_member cursor_members[] = {
    MEMBER(FC_MEMBER_UINT, epoch, UINT64_MAX),
    MEMBER(FC_MEMBER_UINT, mark.index, UINT64_MAX),
    MEMBER(FC_MEMBER_UINT, mark.version, UINT64_MAX),
    MEMBER(FC_MEMBER_FIXED, mark.key_hash, 0),
    MEMBER(FC_MEMBER_UINT, changes.epoch, UINT64_MAX),
    MEMBER(FC_MEMBER_UINT, changes.serial, UINT32_MAX),
    MEMBER(FC_MEMBER_UINT, changes.index, UINT32_MAX),
    {},
};

/* Whether the entry is among the hits. A partial hit matches only some of the query's words, and
 * does not count. */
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
static enum fc_err match_candidates(struct subscription *subscription)
{
    if (subscription->count == 0)
        return FC_OK;

    struct fc_query query = subscription->query;
    struct fc_query_result *result = nullptr;
    /* Add the clause "and the key is one of the candidates' keys". `false` means that the clause is
     * not negated. */
    enum fc_err err = fc_query_clause(&query, false);
    for (uint32_t i = 0; i < subscription->count && err == FC_OK; i++) {
        err = fc_query_term(&query, FC_QUERY_KEY, FC_QUERY_EQUAL,
                            fc_span_str(fc_hex_of(&subscription->candidates[i].key_hash)));
    }
    if (err == FC_OK)
        err = fc_query_run(subscription->call->replica, &query, &result);

    for (uint32_t i = 0; err == FC_OK && i < subscription->count; i++) {
        const struct fc_hash *participant = &subscription->candidates[i].participant;
        const struct fc_hash *key_hash = &subscription->candidates[i].key_hash;
        if (is_found(result, participant, key_hash)) {
            fc_json_object(subscription->matches, nullptr);
            fc_json_hash(subscription->matches, "participant", participant);
            fc_json_hash(subscription->matches, "key_hash", key_hash);
            fc_json_end(subscription->matches);
        }
    }
    fc_query_result_destroy(result);
    subscription->count = 0;
    return err;
}

/* Whether the query filters by verdict and the entry has none yet. Parts of large datasets are not
 * waited for. */
static bool awaits_verdict(const struct subscription *subscription, const struct fc_news *arrival)
{
    enum fc_verdict verdict;
    if (!fc_query_has_field(&subscription->query, FC_QUERY_CONFORMS) ||
        fc_part_is(arrival->entry.key))
        return false;
    const enum fc_err err = fc_verdict_of(subscription->call->replica, &arrival->participant,
                                          &arrival->entry.key_hash, &verdict);
    return err == FC_OK && verdict == FC_VERDICT_PENDING;
}

/* Whether the entry is certain to get a verdict. Only entries that a search can find are validated,
 * so this searches for the entry among the pending ones. */
static bool will_be_validated(const struct subscription *subscription,
                              const struct fc_news *arrival)
{
    struct fc_query query;
    struct fc_query_fault error;
    struct fc_query_result *result = nullptr;
    char text[192];
    (void)snprintf(text, sizeof text, "conforms:pending key:%s participant:%s",
                   fc_hex_of(&arrival->entry.key_hash), fc_hex_of(&arrival->participant));
    fc_query_init(&query);
    query.limit = 1;
    query.snippets = false;
    const bool listed = fc_query_parse(&query, fc_span_str(text), &error) == FC_OK &&
                        fc_query_run(subscription->call->replica, &query, &result) == FC_OK &&
                        is_found(result, &arrival->participant, &arrival->entry.key_hash);
    fc_query_result_destroy(result);
    return listed;
}

static bool awaits_assembly(const struct subscription *subscription, const struct fc_news *arrival)
{
    bool pending;
    return subscription->has_pending_offers &&
           fc_offer_is_pending(subscription->call->replica, &arrival->participant,
                               &arrival->entry.key_hash, &pending) == FC_OK &&
           pending;
}

/* Whether it is too early to test the entry. Waiting holds up all later entries, so only what is
 * certain to come is awaited without a time limit:
 * - A missing document may never arrive, so it is awaited for at most CONTENT_WAIT_MS.
 * - Assembly is awaited however long a large import delays it.
 * - A verdict is awaited for CONTENT_WAIT_MS, and longer only if the entry is certain to be
 *   validated. */
static bool must_wait(const struct subscription *subscription, const struct fc_news *arrival)
{
    const bool recent = arrival->accepted_ms + CONTENT_WAIT_MS > subscription->call->now_ms;
    if (arrival->entry.state == FC_CONTENT_MISSING)
        return recent;
    return awaits_assembly(subscription, arrival) ||
           (awaits_verdict(subscription, arrival) &&
            (recent || will_be_validated(subscription, arrival)));
}

/* Whether the query has the term conforms:pending, and does not negate it. */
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

/* Adds an entry to the batch unless it is there already, and tests the batch once it is full. */
static enum fc_err add_candidate(struct subscription *subscription,
                                 const struct fc_hash *participant, const struct fc_hash *key_hash)
{
    for (uint32_t i = 0; i < subscription->count; i++)
        if (fc_hash_eq(&subscription->candidates[i].participant, participant) &&
            fc_hash_eq(&subscription->candidates[i].key_hash, key_hash))
            return FC_OK;
    subscription->candidates[subscription->count].participant = *participant;
    subscription->candidates[subscription->count++].key_hash = *key_hash;
    if (subscription->count == BATCH_ENTRIES)
        return match_candidates(subscription);
    return FC_OK;
}

/* Makes an arrival a candidate and moves the position past it. Returns FC_E_CLOSED to end the scan.
 * Encrypted entries are never waited for. */
static enum fc_err examine_arrival(void *ctx, const struct fc_news *arrival)
{
    struct subscription *subscription = ctx;
    if (!fc_restricted_is(arrival->entry.key) && must_wait(subscription, arrival))
        return FC_E_CLOSED; /* stop here until it has its content and its verdict */
    if (subscription->examined_count++ == REQUEST_ENTRIES_MAX) {
        subscription->more = true;
        return FC_E_CLOSED;
    }
    subscription->mark =
        (struct fc_news_mark){arrival->index, arrival->entry.version, arrival->entry.key_hash};
    return add_candidate(subscription, &arrival->participant, &arrival->entry.key_hash);
}

/* An offer also changes when an entry that it links does, or when it is attested. */
static enum fc_err examine_changed_offers(struct subscription *subscription)
{
    struct fc_buf changed = {};
    bool more = false;
    enum fc_err err = fc_offer_read_changes(subscription->call->replica, &subscription->changes,
                                            REQUEST_ENTRIES_MAX, &changed, &more);
    /* The buffer holds pairs of participant and key hash. */
    const struct fc_hash *hashes = (const struct fc_hash *)(const void *)changed.data;
    for (size_t i = 0; err == FC_OK && i < changed.len / sizeof *hashes; i += 2)
        err = add_candidate(subscription, &hashes[i], &hashes[i + 1]);
    subscription->more = subscription->more || more;
    fc_buf_finish(&changed);
    return err;
}

static enum fc_err examine_arrivals(struct subscription *subscription)
{
    struct fc_offers_state offers;
    enum fc_err err = fc_offers_state(subscription->call->replica, &offers);
    subscription->has_pending_offers = offers.pending > 0;
    if (err == FC_OK)
        err = fc_replica_news(subscription->call->replica, &subscription->mark, examine_arrival,
                              subscription);
    return err == FC_E_CLOSED ? FC_OK : err;
}

/* An empty cursor leaves the positions at zero, which means "from now on". */
static enum fc_err read_cursor(struct subscription *subscription, struct fc_span hex)
{
    uint8_t packed[CURSOR_BYTES];
    struct fc_unpack in;
    if (hex.len == 0)
        return FC_OK;
    if (!fc_span_unhex(hex, packed, hex.len / 2))
        return FC_E_FORMAT;
    fc_unpack_init(&in, fc_span(packed, hex.len / 2));
    fc_fields_unpack(&in, cursor_members, subscription);
    return fc_unpack_end(&in);
}

static enum fc_err write_cursor(const struct subscription *subscription, struct fc_json *json)
{
    struct fc_buf packed = {};
    fc_fields_pack(&packed, cursor_members, subscription);
    fc_json_hex(json, "cursor", packed.data, packed.len);
    const enum fc_err err = fc_buf_check(&packed);
    fc_buf_finish(&packed);
    return err;
}

static enum fc_err read_request(struct subscription *subscription)
{
    struct fc_call *call = subscription->call;
    struct fc_query_fault error;
    fc_query_init(&subscription->query);
    subscription->query.limit = FC_QUERY_LIMIT_MAX;
    subscription->query.now_ms = call->now_ms;

    struct fc_span text = fc_unpack_str(&call->in, FC_REQUEST_BYTES_MAX);
    const struct fc_span cursor = fc_unpack_str(&call->in, 2 * (size_t)CURSOR_BYTES);
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = read_cursor(subscription, cursor);
    if (err == FC_OK && fc_query_parse(&subscription->query, text, &error) != FC_OK) {
        fc_call_say(call, "%s", error.text);
        err = FC_E_ARG;
    }
    if (err == FC_OK && asks_for_pending(&subscription->query)) {
        fc_call_say(call, "--follow waits for each entry's verdict, so it cannot follow "
                          "conforms:pending: search for that without --follow");
        err = FC_E_ARG;
    }
    subscription->query.snippets = false;
    return err;
}

/* Moves the client's position if it is not one in this arrival log.
 * - The log gets a new epoch whenever it is renumbered, so a position from another epoch is
 *   meaningless. In that case, which includes a first poll, start after the latest arrival.
 * - After a rollback, it is unknown which arrivals the client has seen. Start from the first, so
 *   that no match is missed. */
static enum fc_err correct_position(struct subscription *subscription, uint64_t tagged_epoch)
{
    struct fc_replica *replica = subscription->call->replica;
    const enum fc_err err =
        fc_arrival_position_check(replica, tagged_epoch, subscription->mark.index);
    if (err == FC_E_UNKNOWN) {
        subscription->mark = (struct fc_news_mark){.index = fc_replica_arrival_mark(replica).index,
                                                   .version = UINT64_MAX};
    } else if (err == FC_E_STALE) {
        subscription->mark = (struct fc_news_mark){};
        subscription->changes = (struct fc_offer_changes_position){};
    } else {
        return err;
    }
    return FC_OK;
}

enum fc_err fc_service_news(struct fc_call *call)
{
    struct fc_json *json = fc_call_json(call);
    struct subscription subscription = {.call = call, .matches = json};
    enum fc_err err = read_request(&subscription);
    if (err == FC_OK)
        err = correct_position(&subscription, subscription.epoch);
    if (err != FC_OK)
        return err;

    fc_json_array(json, "matches");
    /* While the search index is being rebuilt, the position stays where it is. */
    if (fc_replica_index_state(call->replica) == FC_INDEX_READY)
        err = examine_arrivals(&subscription);
    if (err == FC_OK)
        err = examine_changed_offers(&subscription);
    if (err == FC_OK)
        err = match_candidates(&subscription);
    fc_json_end(json);
    fc_json_bool(json, "more", subscription.more);
    if (err == FC_OK)
        err = fc_arrival_tagged_epoch(call->replica, subscription.mark.index, &subscription.epoch);
    return err == FC_OK ? write_cursor(&subscription, json) : err;
}
