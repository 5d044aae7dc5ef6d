#include "store/search/run/subset.h"

#include "store/index/analyser/filter_values.h"
#include "store/search/read/facet_tally.h"
#include "store/search/run/priv.h"

/* How the index stores a value: as an item under a tag. A facet has its own tag, and the item is
 * just the value. A keyword has the tag FC_TAG_FILTER, and its item starts with a byte for that
 * kind of term. */
struct term {
    uint8_t tag;
    size_t value_offset; /* in the item */
    struct fc_filter_item item;
};

static struct term term_of(unsigned facet, struct fc_span value)
{
    char shortened[FC_INDEX_VALUE_BYTES];
    value = fc_facet_shorten(value, shortened);
    if (facet == FC_SUBSET_KEYWORDS)
        return (struct term){.tag = FC_TAG_FILTER,
                             .value_offset = 1,
                             .item = fc_filter_item(FC_FILTER_KEYWORD, value)};

    struct term term = {.tag = (uint8_t)(FC_TAG_FACET + facet), .item.len = value.len};
    if (value.len > 0)
        memcpy(term.item.bytes, value.data, value.len);
    return term;
}

enum fc_err fc_subset_keep_value(struct fc_replica *replica, unsigned facet, struct fc_span value,
                                 bool prefix, struct fc_docs *docs)
{
    const struct term term = term_of(facet, value);
    const struct fc_span item = fc_span(term.item.bytes, term.item.len);
    struct fc_query query;
    struct fc_query_matches all = {};
    struct fc_docs *with_value = fc_docs_create();

    /* An empty query is opened only to get access to the index. */
    fc_query_init(&query);
    enum fc_err err = FC_E_NOMEM;
    if (with_value)
        err = fc_query_matches_open(replica, &query, &all);
    /* fc_run_item finds all documents with an exact value. A prefix takes two steps: the documents
     * that are not merged yet, and then each chunk of merged ones. */
    if (err == FC_OK && prefix)
        fc_run_pending(all.run, term.tag, item, true, with_value);
    else if (err == FC_OK)
        err = fc_run_item(all.run, term.tag, item, with_value);
    for (size_t at = 0; err == FC_OK && prefix && at < all.run->merged_count; at++) {
        const uint32_t chunk = all.run->merged_chunks[at];
        err = fc_run_prefix_chunk(all.run, chunk, fc_index_key_item(term.tag, chunk, item),
                                  with_value);
    }

    fc_docs_and(docs, with_value);
    fc_docs_destroy(with_value);
    fc_query_matches_close(&all);
    return err;
}

struct counting {
    struct fc_search_run *run;
    const struct fc_docs *docs;
    struct fc_tally tally;
};

/* Counts the documents of one feed under its participant's id. The index files them under the
 * feed's generation number. */
static enum fc_err count_feed(void *ctx, const struct fc_replica_row *row)
{
    struct counting *counting = ctx;
    struct fc_docs *feed_docs = fc_docs_create();
    if (!feed_docs)
        return FC_E_NOMEM;
    enum fc_err err = fc_run_generation(counting->run, row->feed.generation, feed_docs);
    if (err == FC_OK)
        err = fc_run_tally(counting->run, &counting->tally,
                           fc_span(row->feed.participant.b, sizeof row->feed.participant),
                           fc_docs_count_and(feed_docs, counting->docs));
    fc_docs_destroy(feed_docs);
    return err;
}

/* Counts within one chunk of document numbers. Each value has a row there, whose key ends in the
 * value and which holds its documents. */
static enum fc_err count_chunk(struct counting *counting, const struct term *term, uint32_t chunk)
{
    const struct fc_index_key from =
        fc_index_key_item(term->tag, chunk, fc_span(term->item.bytes, term->value_offset));
    struct fc_docs_bits bits;
    uint32_t count;
    /* Expand this chunk of the set into a bitmap. fc_docs_common then counts the documents that
     * each row shares with it. */
    fc_docs_open(counting->docs, chunk, &bits);
    struct fc_kv_scan scan = fc_kv_scan_with(counting->run->cursor, fc_index_span(&from));
    while (fc_kv_scan_next(&scan)) {
        scan.err = fc_docs_common(&bits, scan.value, &count);
        if (scan.err == FC_OK)
            scan.err =
                fc_run_tally(counting->run, &counting->tally,
                             fc_span(scan.key.data + from.len, scan.key.len - from.len), count);
    }
    return fc_kv_scan_end(&scan);
}

static enum fc_err count_values(struct counting *counting, unsigned facet)
{
    const struct fc_search_run *run = counting->run;
    const struct term term = term_of(facet, fc_span_str(""));
    enum fc_err err = FC_OK;
    for (size_t at = 0; at < run->merged_count && err == FC_OK; at++)
        if (fc_docs_count_chunk(counting->docs, run->merged_chunks[at]) > 0)
            err = count_chunk(counting, &term, run->merged_chunks[at]);

    /* Pending documents are not merged into the chunks yet. Each carries its own list of terms. */
    for (uint32_t i = 0; i < run->pending_count; i++) {
        struct fc_span items = run->pending[i].terms.items, bytes;
        uint8_t tag;
        if (!fc_docs_has(counting->docs, run->pending[i].doc))
            continue;
        while (err == FC_OK && fc_terms_next(&items, &tag, &bytes))
            if (tag == term.tag &&
                fc_span_begins(bytes, fc_span(term.item.bytes, term.value_offset)))
                err = fc_run_tally(
                    counting->run, &counting->tally,
                    fc_span(bytes.data + term.value_offset, bytes.len - term.value_offset), 1);
    }
    return err;
}

enum fc_err fc_subset_count(struct fc_replica *replica, unsigned facet, const struct fc_docs *docs,
                            fc_subset_count_fn *each, void *ctx)
{
    struct fc_query query;
    struct fc_query_matches all;
    fc_query_init(&query);
    enum fc_err err = fc_query_matches_open(replica, &query, &all);
    if (err != FC_OK)
        return err;
    struct counting counting = {.run = all.run, .docs = docs};
    if (facet == FC_FACET_PARTICIPANT)
        err = fc_replica_rows_each(replica, count_feed, &counting);
    else
        err = count_values(&counting, facet);
    for (uint32_t i = 0; err == FC_OK && i < counting.tally.count; i++)
        err = each(ctx, counting.tally.list[i].text, counting.tally.list[i].count);
    fc_tally_finish(&counting.tally);
    fc_query_matches_close(&all);
    return err;
}
