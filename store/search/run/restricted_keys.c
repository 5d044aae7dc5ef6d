#include "store/search/run/restricted_keys.h"

#include "store/core/record/restricted.h"

static struct fc_span only_value(const struct fc_query *query, const struct fc_query_clause *clause)
{
    const struct fc_query_term *term = &query->terms[clause->first];
    return clause->negated || clause->count != 1 ? (struct fc_span){0}
                                                 : fc_span(query->text + term->at, term->len);
}

/* The key in "key:KEY", or in KEY typed on its own, which the parser offers as a title in a last,
 * alternative clause. Empty if other clauses narrow the query. */
static struct fc_span key_asked_for(const struct fc_query *query)
{
    if (query->clause_count == 0)
        return (struct fc_span){0};
    const struct fc_query_clause *first = query->clauses, *last = first + query->clause_count - 1;
    if (query->clause_count == 1 + last->instead && first->count == 1 &&
        query->terms[first->first].field == FC_QUERY_KEY)
        return only_value(query, first);
    return last->instead ? only_value(query, last) : (struct fc_span){0};
}

struct finding {
    struct fc_run *run;
    struct fc_query_hit *hits;
    uint32_t count;
    uint64_t total, as_of_ms;
};

static enum fc_err add_holder(void *ctx, const struct fc_hash *participant,
                              const struct fc_entry *entry)
{
    struct finding *finding = ctx;
    struct fc_run *run = finding->run;
    struct fc_participant member;
    struct fc_feed feed;
    if (fc_replica_hidden(run->replica, participant, entry->version) ||
        fc_ledger_participant(run->replica->ledger, participant, &member) != FC_OK)
        return FC_OK;
    if (finding->total++ < run->query->offset || finding->count == run->query->limit)
        return FC_OK;
    enum fc_err err = fc_replica_feed(run->replica, participant, &feed);
    if (err != FC_OK)
        return err;
    finding->hits[finding->count++] =
        (struct fc_query_hit){.participant = *participant,
                              .key_hash = entry->key_hash,
                              .member = fc_run_keep(run, member.certificate->certificate.name),
                              .key = fc_run_keep(run, entry->key),
                              .version = entry->version,
                              .status = entry->status,
                              .content = entry->state,
                              .contested = member.contested,
                              .time_ms = feed.time_ms,
                              .accepted_ms = feed.accepted_ms};
    if (finding->as_of_ms == 0 || feed.time_ms < finding->as_of_ms)
        finding->as_of_ms = feed.time_ms;
    return run->err;
}

enum fc_err fc_run_restricted_keys(struct fc_run *run)
{
    struct fc_query_result *result = run->result;
    struct fc_span key = key_asked_for(run->query);
    if (result->total > 0 || run->query->cursor.len > 0 || !fc_restricted_is(key))
        return FC_OK;
    struct finding finding = {
        .run = run, .hits = fc_run_take(run, (run->query->limit + 1) * sizeof *finding.hits)};
    struct fc_hash key_hash = fc_key_hash(key);
    enum fc_err err = finding.hits
                          ? fc_replica_holders(run->replica, &key_hash, add_holder, &finding)
                          : FC_E_NOMEM;
    if (err != FC_OK || finding.total == 0)
        return err;
    result->hits = finding.hits;
    result->hit_count = finding.count;
    result->total = finding.total;
    result->as_of_ms = finding.as_of_ms;
    result->next = (struct fc_span){0};
    return FC_OK;
}
