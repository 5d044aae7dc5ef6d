/* Finds the documents whose certificates, such as ISO 27001, are not valid at the time of a search.
 *
 * The index cannot know that time. So it lists a document under every scheme that it claims, and
 * has an extra term for each "lapse": a range of days in which it has no valid certificate of that
 * scheme (store/index/analyser/certificate_terms.c). A certificate for 2025 gives two: one from
 * INT32_MIN to the end of 2024, and one from 2026 to INT32_MAX. A search subtracts the documents
 * with a lapse that includes today, and those whose certificates an issuer has withdrawn. */
#include "store/derived/offers/tables/withdrawn_claims.h"
#include "store/index/analyser/filter_values.h"
#include "store/model/codes/schemes.h"
#include "store/search/run/priv.h"

/* A current lapse of a pending document: one that is not merged into the index's rows yet. */
struct pending_lapse {
    uint64_t scheme; /* from fc_lapse_scheme */
    uint32_t doc;
};

/* Lists the current lapses of the documents that are not merged yet. */
static enum fc_err list_pending_lapses(const struct fc_search_run *run, struct fc_buf *list)
{
    const int32_t today = fc_day_of(run->query->now_ms);
    for (uint32_t i = 0; i < run->pending_count; i++) {
        struct fc_span items = run->pending[i].terms.items, bytes;
        struct fc_lapse lapse;
        uint8_t tag;
        while (fc_terms_next(&items, &tag, &bytes)) {
            if (tag == FC_TAG_FILTER && fc_lapse_read(bytes, &lapse) && lapse.first <= today &&
                today <= lapse.last) {
                const struct pending_lapse current = {lapse.scheme, run->pending[i].doc};
                fc_buf_append(list, &current, sizeof current);
            }
        }
    }
    return fc_buf_check(list);
}

/* Adds to `bits` the documents of one chunk (a range of document numbers) that have a lapse which
 * includes today.
 *
 * A scheme's rows form two groups, with different key prefixes, and one call scans one group. If
 * `example->first` is INT32_MIN, it scans the lapses with an open start. Otherwise it scans all the
 * others. `example->scheme` selects the scheme. */
static enum fc_err add_merged_lapses(struct fc_search_run *run, uint32_t chunk,
                                     const struct fc_lapse *example, struct fc_docs_bits *bits)
{
    const int32_t today = fc_day_of(run->query->now_ms);
    const struct fc_filter_item item = fc_lapse_item(example);
    const struct fc_index_key from =
        fc_index_key_item(FC_TAG_FILTER, chunk, fc_span(item.bytes, FC_LAPSE_PREFIX_BYTES));
    const size_t item_offset = from.len - FC_LAPSE_PREFIX_BYTES;
    struct fc_kv_scan scan = fc_kv_scan_with(run->cursor, fc_index_span(&from));
    struct fc_lapse lapse;
    while (
        fc_kv_scan_next(&scan) &&
        fc_lapse_read(fc_span(scan.key.data + item_offset, scan.key.len - item_offset), &lapse)) {
        /* Lapses with an open start are sorted by their last day, descending, and the others by
         * their first day. So after either of these cases, no later row includes today. */
        if (lapse.first > today || (lapse.first == INT32_MIN && lapse.last < today))
            break;
        if (today <= lapse.last)
            scan.err = fc_docs_bits_add(bits, scan.value);
    }
    return fc_kv_scan_end(&scan);
}

/* A withdrawal that names only the provider does not count beside a current attestation of it, as
 * in fc_attestations_find_withdrawal. An offer that is attested itself passes the filter anyway. */
static enum fc_err add_withdrawn(struct fc_search_run *run, struct fc_span name,
                                 struct fc_docs *docs)
{
    const struct fc_code *scheme = fc_scheme_find_exact(name);
    if (!scheme)
        return FC_OK;
    struct fc_docs *of_provider = fc_docs_create();
    struct fc_docs *confirmed = fc_docs_create();
    enum fc_err err = FC_E_NOMEM;
    if (of_provider && confirmed)
        err = fc_withdrawn_claims_find(run->txn, scheme, docs, of_provider);
    if (err == FC_OK && fc_docs_count(of_provider) > 0) {
        err = fc_run_attested(run, FC_FACET_PROVIDER_ATTESTED, name, confirmed);
        fc_docs_minus(of_provider, confirmed);
        fc_docs_or(docs, of_provider);
    }
    fc_docs_destroy(of_provider);
    fc_docs_destroy(confirmed);
    return err;
}

/* Adds the documents whose certificates of this name are all invalid now. `pending` comes from
 * list_pending_lapses. */
static enum fc_err add_lapsed(struct fc_search_run *run, struct fc_span name,
                              struct fc_span pending, struct fc_docs *docs)
{
    char key[FC_INDEX_VALUE_BYTES];
    const uint64_t scheme =
        fc_lapse_scheme(fc_span(key, fc_index_facet_value(FC_FACET_CERTIFIED, name, key)));
    const struct pending_lapse *list = (const struct pending_lapse *)(const void *)pending.data;
    enum fc_err err = FC_OK;
    for (size_t at = 0; at < run->merged_count && err == FC_OK; at++) {
        const uint32_t chunk = run->merged_chunks[at];
        struct fc_docs_bits bits = {}; /* combines many short rows, one for each day */
        /* First the certificates that have not started yet, then those that have ended. */
        err = add_merged_lapses(run, chunk,
                                &(struct fc_lapse){.scheme = scheme, .first = INT32_MIN}, &bits);
        if (err == FC_OK)
            err = add_merged_lapses(run, chunk, &(struct fc_lapse){.scheme = scheme}, &bits);
        if (err == FC_OK)
            err = fc_docs_take(docs, chunk, &bits);
    }
    for (size_t i = 0; i < pending.len / sizeof *list; i++)
        if (list[i].scheme == scheme)
            fc_docs_add(docs, list[i].doc);
    if (err != FC_OK)
        return err;
    return add_withdrawn(run, name, docs);
}

/* Removes from `docs` those that have no certificate of this name that is valid now. */
enum fc_err fc_run_drop_lapsed(struct fc_search_run *run, struct fc_span name, struct fc_docs *docs)
{
    struct fc_buf pending = {};
    struct fc_docs *lapsed = fc_docs_create();
    if (!lapsed)
        return FC_E_NOMEM;
    enum fc_err err = list_pending_lapses(run, &pending);
    if (err == FC_OK)
        err = add_lapsed(run, name, fc_buf_span(&pending), lapsed);
    if (err == FC_OK)
        fc_docs_minus(docs, lapsed);
    fc_docs_destroy(lapsed);
    fc_buf_finish(&pending);
    return err;
}

/* Counts the lapsed matches that are counted under exactly this name. Lapses are stored by folded
 * name, so they also cover documents that are counted under another spelling. */
static enum fc_err count_lapsed(struct fc_search_run *run, struct fc_span name,
                                struct fc_span pending, uint64_t *count)
{
    struct fc_docs *lapsed = fc_docs_create(), *counted = fc_docs_create();
    enum fc_err err = FC_E_NOMEM;
    if (lapsed && counted)
        err = add_lapsed(run, name, pending, lapsed);
    if (err == FC_OK)
        fc_docs_and(lapsed, run->found);
    if (err == FC_OK && fc_docs_count(lapsed) > 0)
        err = fc_run_item(run, FC_TAG_FACET + FC_FACET_CERTIFIED, name, counted);
    *count = err == FC_OK ? fc_docs_count_and(lapsed, counted) : 0;
    fc_docs_destroy(lapsed);
    fc_docs_destroy(counted);
    return err;
}

/* Subtracts the lapsed matches from the counts of the facet `certified`, and drops the values that
 * have none left. */
enum fc_err fc_run_uncount_lapsed(struct fc_search_run *run, struct fc_tally *tally)
{
    struct fc_buf pending = {};
    enum fc_err err = FC_OK;
    if (tally->count > 0)
        err = list_pending_lapses(run, &pending);

    uint32_t kept = 0;
    for (uint32_t i = 0; i < tally->count && err == FC_OK; i++) {
        struct fc_counted value = tally->list[i];
        uint64_t lapsed;
        err = count_lapsed(run, value.text, fc_buf_span(&pending), &lapsed);
        if (lapsed < value.count) {
            value.count -= (uint32_t)lapsed;
            tally->list[kept++] = value;
        }
    }

    /* The values have moved, so also reset what the tally uses to find them: its last position and
     * its hash table. */
    tally->count = kept;
    tally->last = 0;
    fc_hash_table_clear(&tally->table);
    fc_buf_finish(&pending);
    return err;
}
