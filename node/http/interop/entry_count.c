#include "node/http/interop/entry_count.h"

#include <stdlib.h>

#include "store/search/run/query.h"

static enum fc_err ask_for(struct fc_query *query, unsigned statuses)
{
    fc_query_init(query);
    query->limit = 0;
    query->snippets = false;
    enum fc_err err = statuses ? fc_query_clause(query, false) : FC_OK;
    for (unsigned status = 0; statuses >> status && err == FC_OK; status++) {
        const char *name = statuses >> status & 1 ? fc_status_name((enum fc_status)status) : NULL;
        if (name)
            err = fc_query_term(query, FC_QUERY_STATE, FC_QUERY_EQUAL, fc_span_str(name));
    }
    return err;
}

enum fc_err fc_entry_count(struct fc_replica *replica, unsigned statuses, uint64_t *count)
{
    struct fc_query *query = malloc(sizeof *query);
    struct fc_query_result *result = NULL;
    *count = 0;
    enum fc_err err = query ? ask_for(query, statuses) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_query_run(replica, query, &result);
    if (err == FC_OK)
        *count = result->total;
    fc_query_result_destroy(result);
    free(query);
    return err;
}

static enum fc_err look_for_gaps(void *ctx, const struct fc_feed *feed)
{
    (void)ctx;
    return feed->missing > 0 ? FC_E_MISSING : FC_OK;
}

enum fc_err fc_entry_count_whole(struct fc_replica *replica, unsigned statuses, uint64_t *count)
{
    if (fc_replica_withholds(replica))
        return FC_E_MISSING;
    enum fc_err err = fc_replica_feeds(replica, look_for_gaps, NULL);
    return err == FC_OK ? fc_entry_count(replica, statuses, count) : err;
}
