/* The facet `conforms`. Its values are not index terms, but the stored verdicts of validation
 * (store/derived/rules).
 *
 * A search has a "part" for each replica that it reads. A part's `view` is 0 for the public
 * replica, and above 0 for a private view of restricted offers. Its `seen` is the set of visible
 * documents, and `found` that of the matches. */
#include "store/search/run/priv.h"

#include "store/search/read/joint_search.h"

/* The verdict of every document in a private view: restricted offers are not validated. */
static enum fc_verdict view_verdict(const struct fc_search_run *run)
{
    return fc_run_public(run)->verdicts.has_rules ? FC_VERDICT_UNCHECKED : FC_VERDICT_NONE;
}

/* Opens the stored verdicts for this search. If the query filters by verdict, the result also
 * reports how many visible documents await validation. */
enum fc_err fc_run_verdicts_open(struct fc_search_run *run)
{
    struct fc_query_result *result = run->result;
    uint64_t counts[FC_VERDICTS] = {};
    enum fc_err err = fc_verdict_sets_open_in_txn(&run->verdicts, run->replica, run->txn);
    result->by_verdict = fc_query_has_field(run->query, FC_QUERY_CONFORMS);
    result->has_rules = run->verdicts.has_rules;
    if (err == FC_OK && result->by_verdict && result->has_rules)
        err = fc_verdict_sets_count(&run->verdicts, run->seen, counts);
    result->pending_verdicts = counts[FC_VERDICT_PENDING];
    return err;
}

/* Adds to `docs` the visible documents of one part that have the named verdict. Returns FC_E_ARG if
 * there is no such verdict. */
enum fc_err fc_run_verdict_docs(struct fc_search_run *run, struct fc_span name,
                                struct fc_docs *docs)
{
    enum fc_verdict verdict = fc_verdict_find(name);
    if (verdict == FC_VERDICT_NONE)
        return FC_E_ARG;
    if (run->view > 0) {
        if (verdict == view_verdict(run))
            fc_docs_or(docs, run->seen);
        return FC_OK;
    }
    struct fc_docs *kept = fc_docs_copy(run->seen);
    if (!kept)
        return FC_E_NOMEM;
    enum fc_err err = fc_verdict_sets_keep(&run->verdicts, verdict, kept);
    fc_docs_or(docs, kept);
    fc_docs_destroy(kept);
    return err;
}

/* Gets one document's verdict. fc_run_locate finds the document's part, and converts `doc` to that
 * part's numbering. */
enum fc_err fc_run_verdict_of(const struct fc_search_run *run, uint32_t doc,
                              enum fc_verdict *verdict)
{
    const struct fc_search_run *part = fc_run_locate(run, &doc);
    *verdict = view_verdict(run);
    if (part->view > 0)
        return FC_OK;
    return fc_verdict_sets_get(&part->verdicts, doc, verdict);
}

/* Counts the matches by verdict. The public ones are looked up, and all others have the views'
 * verdict. */
enum fc_err fc_run_verdict_counts(const struct fc_search_run *run, uint64_t counts[FC_VERDICTS])
{
    struct fc_search_run *public = fc_run_public(run);
    /* Set `public->found` to the public replica's share of the matches. */
    enum fc_err err = fc_part_share_found(public);
    if (err == FC_OK)
        err = fc_verdict_sets_count(&public->verdicts, public->found, counts);
    if (err == FC_OK)
        counts[view_verdict(run)] += fc_docs_count(run->found) - fc_docs_count(public->found);
    return err;
}
