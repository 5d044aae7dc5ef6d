/* Finds the documents that have a filter term: an index term that is used for filtering, but is not
 * counted in a facet. It consists of a byte for its kind and a value
 * (store/index/analyser/filter_values.h). Each function adds its matches to `docs`. */
#include "store/index/analyser/filter_values.h"
#include "store/search/run/priv.h"

/* Finds the documents with exactly this term. The index calls a term an "item", and files it under
 * a tag for its type. */
enum fc_err fc_run_filter_term(struct fc_search_run *run, unsigned kind, struct fc_span value,
                               struct fc_docs *docs)
{
    struct fc_filter_item item = fc_filter_item(kind, value);
    return fc_run_item(run, FC_TAG_FILTER, fc_span(item.bytes, item.len), docs);
}

/* Finds the documents that have `text` as a value of the facet, or as another name for one. Other
 * names are filter terms whose kind is the facet. */
enum fc_err fc_run_named_value(struct fc_search_run *run, enum fc_facet facet, struct fc_span text,
                               struct fc_docs *docs)
{
    char key[FC_INDEX_VALUE_BYTES];
    struct fc_span value = fc_span(key, fc_index_facet_value(facet, text, key));
    if (value.len == 0)
        return FC_OK;
    enum fc_err err = fc_run_item(run, (uint8_t)(FC_TAG_FACET + facet), value, docs);
    if (err != FC_OK)
        return err;
    return fc_run_filter_term(run, facet, value, docs);
}

/* Finds the documents with a term of this kind whose value passes `test`. */
enum fc_err fc_run_tested_terms(struct fc_search_run *run, uint8_t kind,
                                bool (*test)(struct fc_span value, const void *ctx),
                                const void *ctx, struct fc_docs *docs)
{
    enum fc_err err = FC_OK;
    /* The index divides document numbers into ranges, called chunks. Within a chunk, each term has
     * a row whose key ends in the term's value, and which holds its documents. */
    for (size_t at = 0; at < run->merged_count && err == FC_OK; at++) {
        const uint32_t chunk = run->merged_chunks[at];
        struct fc_index_key from = fc_index_key_item(FC_TAG_FILTER, chunk, fc_span(&kind, 1));
        struct fc_kv_scan scan = fc_kv_scan_with(run->cursor, fc_index_span(&from));
        while (fc_kv_scan_next(&scan))
            if (test(fc_span(scan.key.data + from.len, scan.key.len - from.len), ctx))
                scan.err = fc_docs_unpack(docs, chunk, scan.value);
        err = fc_kv_scan_end(&scan);
    }

    /* Recent documents are not merged into those rows yet. Each carries its own list of terms. */
    for (uint32_t i = 0; i < run->pending_count; i++) {
        struct fc_span items = run->pending[i].terms.items, bytes;
        uint8_t tag;
        while (fc_terms_next(&items, &tag, &bytes))
            if (tag == FC_TAG_FILTER && bytes.len > 0 && bytes.data[0] == kind &&
                test(fc_span(bytes.data + 1, bytes.len - 1), ctx))
                fc_docs_add(docs, run->pending[i].doc);
    }
    return err;
}

enum fc_err fc_run_cached_filter(struct fc_search_run *part, struct fc_span key,
                                 fc_part_finder *find, const void *ctx, struct fc_docs *docs)
{
    struct fc_cache *cache = &part->memory->filters;
    if (part->number == 0)
        return find(part, ctx, docs);
    fc_cache_enter(cache, part->number);
    const struct fc_cached_postings *cached = fc_cache_find(cache, key);
    if (cached) {
        fc_docs_or(docs, cached->tiers[0]);
        return FC_OK;
    }
    struct fc_docs *found[FC_TIERS] = {fc_docs_create()};
    const enum fc_err err = found[0] ? find(part, ctx, found[0]) : FC_E_NOMEM;
    if (err == FC_OK) {
        fc_postings_cache_copy(cache, key, found);
        fc_docs_or(docs, found[0]);
    }
    fc_docs_destroy(found[0]);
    return err;
}

static enum fc_err add_contested(struct fc_search_run *run, struct fc_docs *docs)
{
    const uint8_t prefix[2] = {FC_INDEX_SET, FC_SET_CONTESTED};
    for (uint32_t i = 0; i < run->pending_count; i++)
        if (run->pending[i].contested)
            fc_docs_add(docs, run->pending[i].doc);
    return fc_index_docs_all(run->txn, fc_span(prefix, sizeof prefix), docs);
}

enum fc_err fc_run_state(struct fc_search_run *run, struct fc_span state, struct fc_docs *docs)
{
    if (fc_span_eq(state, fc_span_str("contested")))
        return add_contested(run, docs);
    for (uint32_t i = 0; i < run->pending_count; i++) {
        const char *name = fc_status_name(run->pending[i].terms.status);
        if (name && fc_span_eq(state, fc_span_str(name)))
            fc_docs_add(docs, run->pending[i].doc);
    }
    return fc_run_item(run, FC_TAG_FACET + FC_FACET_STATE, state, docs);
}
