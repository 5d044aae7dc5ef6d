#include "node/http/interop/entry_count.h"

#include <stdlib.h>
#include <string.h>

#include "store/core/record/restricted.h"
#include "store/search/run/query.h"
#include "store/util/sorted.h"

static bool has_status(unsigned statuses, unsigned status)
{
    return ((statuses >> status) & 1) != 0;
}

enum fc_err fc_entry_count_query(struct fc_query *query, unsigned statuses)
{
    fc_query_init(query);
    query->limit = 0;
    query->snippets = false;
    enum fc_err err = statuses ? fc_query_clause(query, false) : FC_OK;
    for (unsigned status = 0; (statuses >> status) != 0 && err == FC_OK; status++) {
        if (!has_status(statuses, status))
            continue;
        const char *name = fc_status_name((enum fc_status)status);
        if (name)
            err = fc_query_term(query, FC_QUERY_STATE, FC_QUERY_EQUAL, fc_span_str(name));
    }
    return err;
}

enum fc_err fc_entry_count(struct fc_replica *replica, unsigned statuses, uint64_t *count)
{
    struct fc_query *query = malloc(sizeof *query);
    struct fc_query_result *result = nullptr;
    *count = 0;
    enum fc_err err = query ? fc_entry_count_query(query, statuses) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_query_run(replica, query, &result);
    if (err == FC_OK)
        *count = result->total;
    fc_query_result_destroy(result);
    free(query);
    return err;
}

static enum fc_err require_all_contents(void *ctx, const struct fc_feed *feed)
{
    (void)ctx;
    return feed->missing > 0 ? FC_E_MISSING : FC_OK;
}

/* The entries that the index counts although their content was taken down. */
struct withheld {
    struct fc_replica *replica;
    unsigned statuses;
    struct fc_buf ids; /* (participant, H(key)) pairs; an entry appears once for each takedown */
};

enum { ENTRY_ID_BYTES = 2 * sizeof(struct fc_hash) };

static enum fc_err collect_withheld(void *ctx, const struct fc_hash *participant,
                                    const struct fc_entry *entry)
{
    struct withheld *withheld = ctx;
    bool selected = withheld->statuses == 0 || has_status(withheld->statuses, entry->status);
    if (selected && !fc_restricted_is(entry->key) &&
        !fc_replica_hidden(withheld->replica, participant, entry->version)) {
        fc_buf_append(&withheld->ids, participant->b, sizeof participant->b);
        fc_buf_append(&withheld->ids, entry->key_hash.b, sizeof entry->key_hash.b);
    }
    return fc_buf_check(&withheld->ids);
}

static int compare_ids(const void *a, const void *b)
{
    return memcmp(a, b, ENTRY_ID_BYTES);
}

/* Counts the entries whose content can be served. The index also counts entries that were taken
 * down, so those are listed separately and subtracted. */
enum fc_err fc_entry_count_whole(struct fc_replica *replica, unsigned statuses, uint64_t *count)
{
    struct withheld withheld = {.replica = replica, .statuses = statuses};
    enum fc_err err = fc_replica_feeds(replica, require_all_contents, nullptr);
    if (err == FC_OK)
        err = fc_entry_count(replica, statuses, count);
    if (err == FC_OK)
        err = fc_replica_taken_down(replica, collect_withheld, &withheld);
    if (err == FC_OK) {
        const size_t distinct = fc_sort_unique(withheld.ids.data, withheld.ids.len / ENTRY_ID_BYTES,
                                               ENTRY_ID_BYTES, compare_ids);
        *count -= distinct < *count ? distinct : *count;
    }
    fc_buf_finish(&withheld.ids);
    return err;
}
