/* The facets `attested`, `attested-strict` and `provider-attested`, whose values are certification
 * schemes. Whether an attestation holds depends on the time of the search, so they are not index
 * terms, but are computed from stored periods of validity (store/derived/offers/tables/periods.h).
 * The result's `next_change_ms` records when the next of those periods starts or ends. */
#include "store/derived/offers/standing.h"
#include "store/derived/offers/tables/periods.h"
#include "store/model/codes/schemes.h"
#include "store/search/run/priv.h"

/* Reads how many offers of one replica are yet to be checked for attestations, and whether there
 * are trusted issuers. A search has one `part` for each replica that it reads: view 0 is the public
 * replica, and higher views hold restricted offers.
 *
 * The answer is cached in `part->memory`, which outlives the search, under the number of the
 * replica's commit. Commit 0 means "do not cache". It is used for the private views, because their
 * state also depends on the public replica. */
static enum fc_err read_state(struct fc_search_run *part, struct fc_offers_state *out)
{
    struct fc_query_memory *memory = part->memory;
    const uint64_t commit = part->view == 0 ? part->number : 0;
    enum fc_err err = FC_OK;
    if (commit == 0 || memory->offers_number != commit)
        err = fc_offers_state(part->replica, &memory->offers);
    memory->offers_number = err == FC_OK ? commit : 0;
    *out = memory->offers;
    return err;
}

/* Records in the result whether the query filters by attestation, how many offers are still
 * unchecked, and whether there are trusted issuers. Also loads the members' identities. */
enum fc_err fc_run_offers_open(struct fc_search_run *run)
{
    struct fc_query_result *result = run->result;
    struct fc_search_run *public = fc_run_public(run);
    enum fc_err err = fc_identities_refresh(public->replica, &public->memory->identities);
    result->by_attestation = fc_query_has_field(run->query, FC_QUERY_ATTESTED) ||
                             fc_query_has_field(run->query, FC_QUERY_ATTESTED_STRICT) ||
                             fc_query_has_field(run->query, FC_QUERY_PROVIDER_ATTESTED);
    for (uint32_t i = 0; i < run->part_count && err == FC_OK; i++) {
        struct fc_offers_state state;
        err = read_state(run->parts[i], &state);
        result->pending_offers += state.pending;
        result->issuers = state.issuers;
    }
    return err;
}

enum fc_err fc_run_periods_query(struct fc_search_run *run, enum fc_facet facet,
                                 struct fc_buf *doubtful, struct fc_periods_query *out)
{
    enum fc_err err = FC_OK;
    if (!run->has_periods)
        fc_cache_enter(&run->memory->periods, run->number);
    run->has_periods = true;
    *out = (struct fc_periods_query){.txn = run->txn,
                                     .cache = &run->memory->periods,
                                     .of_provider = facet == FC_FACET_PROVIDER_ATTESTED,
                                     .is_strict = facet == FC_FACET_ATTESTED_STRICT,
                                     .now_ms = run->query->now_ms,
                                     .next_change_ms = &run->result->next_change_ms};
    if (out->is_strict)
        err = fc_standing_list_doubtful(fc_run_public(run)->replica, out->now_ms,
                                        out->next_change_ms, doubtful);
    out->doubtful = fc_buf_span(doubtful);
    return err;
}

/* Adds to `docs` the documents that are attested now for the scheme that `text` names. An unknown
 * scheme, edition or level matches nothing. */
enum fc_err fc_run_attested(struct fc_search_run *run, enum fc_facet facet, struct fc_span text,
                            struct fc_docs *docs)
{
    const struct fc_code *scheme = fc_scheme_find_exact(text);
    struct fc_periods_query query;
    struct fc_buf doubtful = {};
    if (!scheme)
        return FC_OK;
    enum fc_err err = fc_run_periods_query(run, facet, &doubtful, &query);
    if (err == FC_OK)
        err = fc_periods_find_attested(&query, scheme, docs);
    fc_buf_finish(&doubtful);
    return err;
}

/* Copies a hit's attestations into the result's memory (fc_run_keep), and notes when the next one
 * changes. An error is stored in `run->err`. */
void fc_run_take_attestations(struct fc_search_run *run, struct fc_span packed,
                              struct fc_query_hit *hit)
{
    struct fc_arena arena = {};
    struct fc_attestations all;
    if (packed.len == 0)
        return;
    hit->attestations = fc_run_keep(run, packed);
    const enum fc_err err = fc_attestations_unpack(packed, &arena, &all);
    for (uint32_t i = 0; i < all.count; i++)
        fc_attestation_next_change(&all.items[i], run->query->now_ms, &run->result->next_change_ms);
    if (run->err == FC_OK)
        run->err = err;
    fc_arena_finish(&arena);
}
