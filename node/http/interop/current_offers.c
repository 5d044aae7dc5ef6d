#include "node/http/interop/current_offers.h"

/* Adds a clause that requires `field` to equal one of `values`, a NULL-terminated list. */
static enum fc_err add_any_of_clause(struct fc_query *query, enum fc_query_field field,
                                     const char *const values[])
{
    /* The argument `false` means that the clause is not negated. */
    enum fc_err err = fc_query_clause(query, false);
    for (size_t i = 0; values[i] && err == FC_OK; i++)
        err = fc_query_term(query, field, FC_QUERY_EQUAL, fc_span_str(values[i]));
    return err;
}

enum fc_err fc_current_offers_query(struct fc_query *query)
{
    static const char *const kinds[] = {"dataset", "data service", "service", "resource", nullptr};
    static const char *const states[] = {"active", "deprecated", nullptr};
    fc_query_init(query);
    query->limit = 0; /* only the set of matches is wanted, not a page of hits */
    const enum fc_err err = add_any_of_clause(query, FC_QUERY_KIND, kinds);
    return err == FC_OK ? add_any_of_clause(query, FC_QUERY_STATE, states) : err;
}
