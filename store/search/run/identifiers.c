/* A column has one big-endian 32-bit value per document, and is stored in pages of FC_COLUMN_PAGE
 * documents. Those in `run->pending` are not merged into the pages yet, and are checked separately.
 * `run->found` is the set of matches. */
#include "store/search/run/identifiers.h"

#include <string.h>

#include "store/index/postings/column_pages.h"
#include "store/search/read/search_run.h"
#include "store/search/run/columns.h"
#include "store/util/sorted.h"

/* Whether any document of the page has the value. The loop has no early exit and swaps no bytes, so
 * that compilers vectorise it. */
static bool page_has(const uint8_t *page, uint32_t value)
{
    uint8_t bytes[4];
    uint32_t wanted, found = 0;
    fc_put_be32(bytes, value);
    memcpy(&wanted, bytes, sizeof wanted);
    for (size_t i = 0; i < FC_COLUMN_PAGE; i++) {
        uint32_t stored;
        memcpy(&stored, page + 4 * i, sizeof stored);
        found |= -(uint32_t)(stored == wanted); /* all ones if equal, as in a vector comparison */
    }
    return found != 0;
}

/* Adds the page's documents that have the value. `first` is the number of the page's first
 * document. */
static void find_in_page(const uint8_t *page, uint32_t first, uint32_t value, struct fc_docs *docs)
{
    if (!page_has(page, value))
        return;
    for (uint32_t i = 0; i < FC_COLUMN_PAGE; i++)
        if (fc_get_be32(page + (size_t)4 * i) == value)
            fc_docs_add(docs, first + i);
}

enum fc_err fc_identifiers_find(const struct fc_query_matches *matches, enum fc_column column,
                                const uint32_t *values, size_t count, struct fc_docs *const *docs)
{
    struct fc_search_run *run = matches->run;
    /* The keys of a column's rows differ only in the page number, which is their last four
     * bytes. */
    const struct fc_index_key key = fc_index_key_column(column, 0);
    struct fc_kv_scan scan = fc_kv_scan_with(run->cursor, fc_span(key.b, key.len - 4));
    while (fc_kv_scan_next(&scan)) {
        uint8_t scratch[FC_COLUMN_PAGE_BYTES];
        const uint8_t *page = fc_column_page_values(scan.value, scratch);
        if (scan.key.len != key.len || !page) {
            scan.err = FC_E_CORRUPT;
            break;
        }
        uint32_t first = fc_get_be32(scan.key.data + key.len - 4) * FC_COLUMN_PAGE;
        for (size_t i = 0; i < count; i++)
            find_in_page(page, first, values[i], docs[i]);
    }

    for (uint32_t k = 0; k < run->pending_count; k++) {
        uint32_t columns[FC_COLUMNS];
        fc_terms_columns(&run->pending[k].terms, columns);
        for (size_t i = 0; i < count; i++)
            if (columns[column] == values[i])
                fc_docs_add(docs[i], run->pending[k].doc);
    }

    for (size_t i = 0; i < count; i++)
        fc_docs_and(docs[i], run->found);
    return fc_kv_scan_end(&scan);
}

static bool is_among(uint32_t value, const uint32_t *values, size_t count)
{
    const size_t at = fc_lower_bound(i, count, values[i] < value);
    return at < count && values[at] == value;
}

enum fc_err fc_identifiers_keep(struct fc_query_matches *matches, enum fc_column column,
                                const uint32_t *values, size_t count)
{
    struct fc_search_run *run = matches->run;
    struct fc_docs *docs = fc_docs_create();
    if (!docs)
        return FC_E_NOMEM;
    struct fc_column_walk walk = {.run = run, .column = column, .docs = run->found};
    while (fc_column_walk_next(&walk))
        for (uint32_t slot = 0; slot < FC_COLUMN_PAGE && walk.values; slot++)
            if (is_among(fc_column_walk_value(&walk, slot), values, count))
                fc_docs_add(docs, (walk.page * FC_COLUMN_PAGE) + slot);
    for (uint32_t k = 0; k < run->pending_count; k++)
        if (is_among(fc_column_pending_value(&run->pending[k], column), values, count))
            fc_docs_add(docs, run->pending[k].doc);
    fc_docs_and(run->found, docs);
    matches->count = fc_docs_count(run->found);
    fc_docs_destroy(docs);
    return fc_column_walk_end(&walk);
}

enum fc_err fc_identifiers_issued(const struct fc_query_matches *matches, struct fc_span issuer,
                                  struct fc_docs *docs)
{
    const struct fc_filter_item item = fc_issuer_item(issuer);
    enum fc_err err = fc_run_item(matches->run, FC_TAG_FILTER, fc_span(item.bytes, item.len), docs);
    fc_docs_and(docs, matches->run->found);
    return err;
}

enum fc_err fc_identifiers_published(const struct fc_query_matches *matches,
                                     const struct fc_feed *feed, struct fc_docs *docs)
{
    /* The index files a feed's documents under the feed's generation number. */
    enum fc_err err = fc_run_generation(matches->run, feed->generation, docs);
    fc_docs_and(docs, matches->run->found);
    return err;
}

enum fc_err fc_identifiers_keep_gaia_x(struct fc_query_matches *matches, bool gaia_x)
{
    const uint8_t item = FC_FILTER_GAIA_X;
    struct fc_docs *docs = fc_docs_create();
    if (!docs)
        return FC_E_NOMEM;
    enum fc_err err = fc_run_item(matches->run, FC_TAG_FILTER, fc_span(&item, 1), docs);
    if (err == FC_OK) {
        if (gaia_x)
            fc_docs_and(matches->run->found, docs);
        else
            fc_docs_minus(matches->run->found, docs);
        matches->count = fc_docs_count(matches->run->found);
    }
    fc_docs_destroy(docs);
    return err;
}

/* Adds the page's documents that have a value. To avoid a branch, every number is written, but only
 * theirs are counted. */
static void add_nonzero(const uint8_t *page, uint32_t first, struct fc_docs *docs)
{
    uint32_t found[FC_COLUMN_PAGE];
    size_t count = 0;
    for (uint32_t i = 0; i < FC_COLUMN_PAGE; i++) {
        found[count] = first + i;
        count += fc_get_be32(page + (size_t)4 * i) != 0;
    }
    fc_docs_add_many(docs, found, count);
}

/* Stops the iteration over the feeds at the first one that lacks some content. */
static enum fc_err check_complete(void *ctx, const struct fc_feed *feed)
{
    (void)ctx;
    return feed->missing > 0 ? FC_E_MISSING : FC_OK;
}

/* An entry has a value in FC_COLUMN_SHA256 only if its content is present. */
enum fc_err fc_identifiers_with_content(const struct fc_query_matches *matches,
                                        struct fc_docs **docs)
{
    struct fc_search_run *run = matches->run;
    bool all_have_content = !fc_replica_withholds(run->replica) &&
                            fc_replica_feeds(run->replica, check_complete, nullptr) == FC_OK;
    *docs = all_have_content ? fc_docs_copy(run->found) : fc_docs_create();
    if (!*docs)
        return FC_E_NOMEM;
    if (all_have_content)
        return FC_OK;

    const struct fc_index_key key = fc_index_key_column(FC_COLUMN_SHA256, 0);
    struct fc_kv_scan scan = fc_kv_scan_with(run->cursor, fc_span(key.b, key.len - 4));
    while (fc_kv_scan_next(&scan)) {
        uint8_t scratch[FC_COLUMN_PAGE_BYTES];
        const uint8_t *page = fc_column_page_values(scan.value, scratch);
        if (scan.key.len != key.len || !page)
            scan.err = FC_E_CORRUPT;
        else
            add_nonzero(page, fc_get_be32(scan.key.data + key.len - 4) * FC_COLUMN_PAGE, *docs);
    }

    for (uint32_t k = 0; k < run->pending_count; k++) {
        uint32_t columns[FC_COLUMNS];
        fc_terms_columns(&run->pending[k].terms, columns);
        if (columns[FC_COLUMN_SHA256] != 0)
            fc_docs_add(*docs, run->pending[k].doc);
    }
    fc_docs_and(*docs, run->found);
    return fc_kv_scan_end(&scan);
}
