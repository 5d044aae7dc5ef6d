/* The index holds a document in one of two ways. A recent one has a pending row of its own, with
 * all its terms. Later it is merged into the bitmaps, which include one set of all visible
 * documents (FC_SET_SEEN) and one set for each generation, that is, each stored copy of a feed. A
 * count adds up both kinds. */
#include "store/search/read/entry_counts.h"

#include <stdlib.h>

#include "store/index/postings/observer.h"
#include "store/search/read/search_run.h"
#include "store/util/list.h"

struct fc_search_counts {
    struct fc_replica *replica;
    struct fc_replica_read read;
    struct fc_kv_prefix_view prefix_view;
    struct fc_txn *txn;     /* `read`, as the index sees it */
    struct fc_docs *merged; /* the visible documents, except those that are not merged yet */
    uint32_t *unmerged;     /* the generation of each visible document that is not merged yet */
    size_t unmerged_count, unmerged_cap;
};

/* Parses a pending row. If its document is visible to searches (fc_index_seen), appends the
 * document's generation to `unmerged`. */
static enum fc_err add_unmerged(struct fc_search_counts *counts, struct fc_span row)
{
    struct fc_index_generation generation;
    struct fc_terms terms;
    enum fc_err err = fc_terms_parse(row, &terms);
    if (err == FC_OK)
        err = fc_index_generation_get(counts->txn, terms.generation, &generation);
    if (err != FC_OK || !fc_index_seen(&generation, terms.version))
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    if (!fc_list_room(counts->unmerged, counts->unmerged_count, counts->unmerged_cap))
        return FC_E_NOMEM;
    counts->unmerged[counts->unmerged_count++] = terms.generation;
    return FC_OK;
}

/* Fills in `merged` and `unmerged`. */
static enum fc_err read_visible(struct fc_search_counts *counts)
{
    static const uint8_t seen[2] = {FC_INDEX_SET, FC_SET_SEEN}, pending = FC_INDEX_PENDING;
    counts->merged = fc_docs_create();
    if (!counts->merged)
        return FC_E_NOMEM;
    enum fc_err err = fc_index_docs_all(counts->txn, fc_span(seen, sizeof seen), counts->merged);
    if (err != FC_OK)
        return err;

    struct fc_kv_scan scan = fc_kv_scan(counts->txn, FC_TABLE_INDEX, fc_span(&pending, 1));
    /* The key of a pending row is its kind and a document number. */
    while (fc_kv_scan_next(&scan) && scan.key.len == sizeof pending + sizeof(uint32_t))
        scan.err = add_unmerged(counts, scan.value);
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_search_counts_create(struct fc_replica *replica, struct fc_search_counts **out)
{
    *out = nullptr;
    if (fc_replica_index_state(replica) != FC_INDEX_READY)
        return FC_E_MISSING;
    struct fc_search_counts *counts = calloc(1, sizeof *counts);
    if (!counts)
        return FC_E_NOMEM;
    enum fc_err err = fc_replica_read_begin(replica, &counts->read);
    if (err != FC_OK) {
        free(counts);
        return err;
    }

    counts->replica = replica;
    counts->txn = fc_index_view(replica->index, counts->read.txn, &counts->prefix_view);
    err = read_visible(counts);
    if (err == FC_OK)
        *out = counts;
    else
        fc_search_counts_destroy(counts);
    return err;
}

void fc_search_counts_destroy(struct fc_search_counts *counts)
{
    if (!counts)
        return;
    fc_replica_read_end(&counts->read);
    fc_docs_destroy(counts->merged);
    free(counts->unmerged);
    free(counts);
}

uint64_t fc_search_counts_total(const struct fc_search_counts *counts)
{
    return fc_docs_count(counts->merged) + counts->unmerged_count;
}

enum fc_err fc_search_counts_of(const struct fc_search_counts *counts,
                                const struct fc_hash *participant, uint64_t *out)
{
    struct fc_feed feed;
    *out = 0;
    enum fc_err err = fc_replica_feed(counts->replica, participant, &feed);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;

    /* The FC_INDEX_MERGED rows of the feed's generation list its merged documents, visible or
     * not. */
    struct fc_index_key prefix = fc_index_key_doc(FC_INDEX_MERGED, feed.generation);
    struct fc_docs *feed_docs = fc_docs_create();
    if (!feed_docs)
        return FC_E_NOMEM;
    err = fc_index_docs_all(counts->txn, fc_index_span(&prefix), feed_docs);
    if (err == FC_OK)
        *out = fc_docs_count_and(feed_docs, counts->merged);
    for (size_t i = 0; i < counts->unmerged_count; i++)
        if (counts->unmerged[i] == feed.generation)
            (*out)++;
    fc_docs_destroy(feed_docs);
    return err;
}
