/* Counts the matches that are attested, for the facets of attestations.c and for `certified`. */
#include "store/derived/offers/tables/periods.h"
#include "store/search/run/priv.h"

struct counter {
    struct fc_search_run *run;
    enum fc_facet facet;
    struct fc_tally *tally;
};

/* Removes the documents that are already counted for their own valid claim to the scheme. A claim
 * is a certificate that the offer itself states. fc_run_item looks up the documents with such a
 * claim, and fc_run_drop_lapsed removes those whose claim is not valid now. */
static enum fc_err drop_claimed(struct fc_search_run *run, struct fc_span code,
                                struct fc_docs *docs)
{
    struct fc_docs *claimed = fc_docs_create();
    if (!claimed)
        return FC_E_NOMEM;
    enum fc_err err = fc_run_item(run, FC_TAG_FACET + FC_FACET_CERTIFIED, code, claimed);
    if (err == FC_OK && fc_docs_count_and(claimed, docs) > 0)
        err = fc_run_drop_lapsed(run, code, claimed);
    fc_docs_minus(docs, claimed);
    fc_docs_destroy(claimed);
    return err;
}

/* Counts the matches among `docs`, which are attested for the scheme. The facet `certified` covers
 * both claims and attestations, and must not count a document twice. */
static enum fc_err count_scheme(void *ctx, const struct fc_code *scheme, const struct fc_docs *docs)
{
    const struct counter *counter = ctx;
    const struct fc_span code = fc_span_str(scheme->code);
    struct fc_docs *matches = fc_docs_and_of(docs, counter->run->found);
    if (!matches)
        return FC_E_NOMEM;
    enum fc_err err = FC_OK;
    if (counter->facet == FC_FACET_CERTIFIED && fc_docs_count(matches) > 0)
        err = drop_claimed(counter->run, code, matches);
    if (err == FC_OK)
        err = fc_tally_text(counter->tally, code, fc_docs_count(matches));
    fc_docs_destroy(matches);
    return err;
}

/* Adds to `tally`, for each scheme, the number of matches (`run->found`) that are attested for
 * it. */
enum fc_err fc_run_count_attested(struct fc_search_run *run, enum fc_facet facet,
                                  struct fc_tally *tally)
{
    struct fc_periods_query query;
    struct fc_buf doubtful_issuers = {};
    struct counter counter = {.run = run, .facet = facet, .tally = tally};
    enum fc_err err = fc_run_periods_query(run, facet, &doubtful_issuers, &query);
    if (err == FC_OK)
        err = fc_periods_each(&query, count_scheme, &counter);
    fc_buf_finish(&doubtful_issuers);
    return err;
}
