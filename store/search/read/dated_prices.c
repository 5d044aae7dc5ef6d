#include "store/search/read/dated_prices.h"

#include <stdlib.h>

#include "store/util/list.h"

struct reader {
    struct fc_dated_prices *prices;
    int32_t today;
    struct fc_docs *row; /* scratch space for the documents of one row */
};

static enum fc_err add_price(struct fc_dated_prices *prices, uint32_t doc,
                             const struct fc_price_values *values)
{
    fc_docs_add(prices->docs, doc);
    if (values->classes == 0)
        return FC_OK;
    if (!fc_list_room(prices->items, prices->count, prices->capacity))
        return FC_E_NOMEM;
    prices->items[prices->count++] = (struct fc_dated_price){doc, *values};
    return FC_OK;
}

static enum fc_err add_row(struct reader *reader, uint32_t chunk, struct fc_span row,
                           const struct fc_price_values *values)
{
    enum { BATCH = 256 };
    uint32_t docs[BATCH], next = 0;
    if (values->classes == 0)
        return fc_docs_unpack(reader->prices->docs, chunk, row);
    enum fc_err err = fc_docs_unpack(reader->row, chunk, row);
    for (size_t count = BATCH; err == FC_OK && count == BATCH;) {
        count = fc_docs_up(reader->row, next, docs, BATCH);
        for (size_t i = 0; i < count && err == FC_OK; i++) {
            err = add_price(reader->prices, docs[i], values);
            fc_docs_remove(reader->row, docs[i]);
            next = docs[i] + 1;
        }
    }
    return err;
}

/* Scans the items of one kind in one chunk. Their order lets it stop at the first that is over, or
 * at the first end that is still to come. */
static enum fc_err scan_items(struct reader *reader, struct fc_search_run *part, uint32_t chunk,
                              uint8_t kind)
{
    const struct fc_index_key from = fc_index_key_item(FC_TAG_FILTER, chunk, fc_span(&kind, 1));
    struct fc_kv_scan scan = fc_kv_scan_with(part->cursor, fc_index_span(&from));
    struct fc_price_values values;
    struct fc_days days;
    while (fc_kv_scan_next(&scan) &&
           fc_price_item_read(fc_span_from(scan.key, from.len - 1), &days, &values)) {
        if (kind == FC_FILTER_PRICE_ENDED ? days.first > reader->today : days.last < reader->today)
            break;
        if (fc_days_have(days, reader->today))
            scan.err = add_row(reader, chunk, scan.value, &values);
    }
    return fc_kv_scan_end(&scan);
}

static enum fc_err read_pending(struct reader *reader, const struct fc_unmerged *pending)
{
    struct fc_span items = pending->terms.items, bytes;
    struct fc_price_values values;
    struct fc_days days;
    uint8_t tag;
    while (fc_terms_next(&items, &tag, &bytes))
        if (tag == FC_TAG_FILTER && fc_price_item_read(bytes, &days, &values) &&
            fc_days_have(days, reader->today))
            return add_price(reader->prices, pending->doc, &values);
    return FC_OK;
}

static enum fc_err read_prices(struct fc_search_run *part, struct fc_dated_prices *prices)
{
    struct reader reader = {prices, fc_day_of(part->query->now_ms), fc_docs_create()};
    prices->docs = fc_docs_create();
    enum fc_err err = reader.row && prices->docs ? FC_OK : FC_E_NOMEM;
    for (size_t at = 0; at < part->merged_count && err == FC_OK; at++) {
        err = scan_items(&reader, part, part->merged_chunks[at], FC_FILTER_EARLIER_PRICE);
        if (err == FC_OK)
            err = scan_items(&reader, part, part->merged_chunks[at], FC_FILTER_PRICE_ENDED);
    }
    for (uint32_t i = 0; i < part->pending_count && err == FC_OK; i++)
        err = read_pending(&reader, &part->pending[i]);
    fc_docs_destroy(reader.row);
    return err;
}

static int compare_docs(const void *a, const void *b)
{
    return FC_PRICE_ORDER(((const struct fc_dated_price *)a)->doc,
                          ((const struct fc_dated_price *)b)->doc);
}

void fc_dated_prices_sort(struct fc_dated_prices *prices)
{
    if (prices->count > 1)
        qsort(prices->items, prices->count, sizeof *prices->items, compare_docs);
}

const struct fc_price_values *fc_dated_prices_find(const struct fc_dated_prices *prices,
                                                   uint32_t doc)
{
    if (prices->count == 0)
        return nullptr;
    const struct fc_dated_price wanted = {.doc = doc};
    const struct fc_dated_price *found =
        bsearch(&wanted, prices->items, prices->count, sizeof wanted, compare_docs);
    return found ? &found->values : nullptr;
}

enum fc_err fc_dated_prices_get(struct fc_search_run *part, const struct fc_dated_prices **out)
{
    if (!part->dated_prices) {
        struct fc_dated_prices *prices = calloc(1, sizeof *prices);
        const enum fc_err err = prices ? read_prices(part, prices) : FC_E_NOMEM;
        if (err != FC_OK) {
            fc_dated_prices_destroy(prices);
            return err;
        }
        part->dated_prices = prices;
    }
    *out = part->dated_prices;
    return FC_OK;
}

void fc_dated_prices_destroy(struct fc_dated_prices *prices)
{
    if (!prices)
        return;
    fc_docs_destroy(prices->docs);
    free(prices->items);
    free(prices);
}

enum fc_err fc_dated_prices_correct(struct fc_search_run *part,
                                    bool (*test)(const struct fc_price_values *values,
                                                 const void *ctx),
                                    const void *ctx, struct fc_docs *matches)
{
    const struct fc_dated_prices *prices;
    const enum fc_err err = fc_dated_prices_get(part, &prices);
    if (err != FC_OK)
        return err;
    fc_docs_minus(matches, prices->docs);
    for (size_t i = 0; i < prices->count; i++)
        if (test(&prices->items[i].values, ctx))
            fc_docs_add(matches, prices->items[i].doc);
    return FC_OK;
}
