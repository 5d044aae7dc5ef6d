/* Handler of LOOKUP, which finds a feed's public entries by one of the index's columns. The values
 * are hashes, so the caller must check what it gets. It fails with FC_E_AGAIN while the index is
 * being built. */
#include <stdlib.h>

#include "node/control/rpc/call.h"
#include "store/index/postings/observer.h"
#include "store/search/run/identifiers.h"
#include "store/search/run/query.h"

enum { PAGE_ENTRIES = 8192 };

static enum fc_err put_page(const struct fc_query_matches *matches, uint32_t from,
                            struct fc_buf *out)
{
    struct fc_query_document found;
    struct fc_buf hashes = {};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < PAGE_ENTRIES && err == FC_OK; i++) {
        err = fc_query_matches_from(matches, from, &found);
        if (err == FC_OK)
            fc_buf_append(&hashes, &found.key_hash, sizeof found.key_hash);
        from = err == FC_OK ? found.number + 1 : 0;
    }
    if (err == FC_OK || err == FC_E_MISSING)
        err = fc_buf_check(&hashes);
    fc_pack_array(out, 2);
    fc_pack_bin(out, fc_buf_span(&hashes));
    fc_pack_uint(out, from);
    fc_buf_finish(&hashes);
    return err;
}

enum fc_err fc_service_lookup(struct fc_call *call)
{
    const struct fc_hash participant = fc_message_get_hash(&call->in);
    const uint64_t lookup = fc_unpack_uint(&call->in, FC_LOOKUPS - 1);
    const struct fc_span packed = fc_unpack_bin(&call->in, FC_REQUEST_BYTES_MAX);
    const uint32_t from = (uint32_t)fc_unpack_uint(&call->in, UINT32_MAX);
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    if (fc_replica_index_state(call->replica) != FC_INDEX_READY)
        return FC_E_STALE; /* a client would wait after FC_E_AGAIN */

    uint32_t *values = (uint32_t *)(void *)fc_span_dup(packed); /* the copy is aligned */
    struct fc_query_matches matches = {};
    struct fc_query query;
    fc_query_init(&query);
    err = values ? fc_query_clause(&query, false) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_query_term(&query, FC_QUERY_PARTICIPANT, FC_QUERY_EQUAL,
                            fc_span_str(fc_hex_of(&participant)));
    if (err == FC_OK)
        err = fc_query_matches_open(call->replica, &query, &matches);
    if (err == FC_OK)
        err = fc_identifiers_keep(&matches, fc_lookup_columns[lookup], values,
                                  packed.len / sizeof *values);
    if (err == FC_OK)
        err = put_page(&matches, from, &call->body);
    fc_query_matches_close(&matches);
    free(values);
    return err;
}
