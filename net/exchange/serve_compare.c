/* The responder's side of set reconciliation (compare.h). Each stored record or head is represented
 * by a 16-byte item, and the set of them is the node's holding (net/session/holding.h).
 *
 * COMPARE is answered with coded symbols (net/wire/riblt.h), from which the peer decodes the
 * difference between the two sets; it asks for more until that succeeds. A request may include a
 * tally, a summary from which the size of the difference is estimated. If that is large, the items
 * are simply listed. The peer then sends FETCH with the items that it lacks, and gets their
 * records. */
#include "net/exchange/serve.h"

#include <stdlib.h>
#include <string.h>

#include "net/exchange/compare.h"
#include "net/session/holding.h"
#include "net/session/state_digest.h"
#include "store/util/sorted.h"

/* Returns how many symbols to send for an estimated number of differing items. Decoding needs about
 * 1.35 symbols per item, or 1.75 if there are few. The result adds a margin, since the estimate may
 * be off by a quarter. */
static uint64_t symbols_for(uint64_t differing)
{
    return differing + differing / 2 + 8;
}

/* Sends the next part of the endless stream of symbols. `symbols` is how many the peer should have
 * in total afterwards. */
static void send_symbols(struct fc_core *core, struct fc_session *session,
                         const struct fc_wire_compare *request, const struct fc_holding *holding,
                         uint64_t symbols)
{
    struct fc_arrival_mark mark = fc_replica_arrival_mark(core->config.replica);
    struct fc_wire message = {.kind = FC_WIRE_SKETCH,
                              .sketch = {.epoch = mark.epoch, .index = mark.index}};
    struct fc_buf coded = {};

    /* The peer already has `request->from` symbols. They remain valid only if this node has
     * accepted no record since, that is, if the number of its newest record (`mark.index`) is
     * unchanged. Otherwise the stream starts again. Each round extends it by at least half, and by
     * at least 8 symbols. */
    uint64_t from = request->index == mark.index ? request->from : 0;
    uint64_t batch_min = from / 2 > 8 ? from / 2 : 8;
    uint64_t to = symbols > from + batch_min ? symbols : from + batch_min;
    if (to - from > FC_SKETCH_SYMBOLS)
        to = from + FC_SKETCH_SYMBOLS;

    message.sketch.count = holding->count;
    message.sketch.from = from;
    fc_riblt_encode(&request->key, holding->items, holding->count, (uint32_t)from, (uint32_t)to,
                    &coded);
    if (coded.failed)
        core->err = FC_E_NOMEM;
    message.sketch.symbols = fc_buf_span(&coded);
    fc_session_send(core, session, &message);
    fc_buf_finish(&coded);
}

/* Sends the next page of the sorted items: those above `request->after`. */
static void send_items(struct fc_core *core, struct fc_session *session,
                       const struct fc_wire_compare *request, struct fc_holding *holding)
{
    struct fc_arrival_mark mark = fc_replica_arrival_mark(core->config.replica);
    struct fc_wire message = {
        .kind = FC_WIRE_SKETCH,
        .sketch = {.epoch = mark.epoch, .index = mark.index, .count = holding->count}};
    uint32_t start = 0, count;
    if (holding->count != 0)
        qsort(holding->items, holding->count, sizeof *holding->items, fc_holding_compare);
    while (request->after.len != 0 && start < holding->count &&
           memcmp(holding->items[start].b, request->after.data, request->after.len) <= 0)
        start++;
    count = holding->count - start < FC_SKETCH_ITEMS ? holding->count - start : FC_SKETCH_ITEMS;
    message.sketch.more = count < holding->count - start;
    if (count != 0)
        message.sketch.items = fc_span(holding->items + start, count * sizeof *holding->items);
    fc_session_send(core, session, &message);
}

/* Sends symbols, unless the expected difference is so large that listing all items is shorter. */
static void send_sketch(struct fc_core *core, struct fc_session *session,
                        const struct fc_wire_compare *request, struct fc_holding *holding)
{
    uint64_t symbols = request->want;
    if (request->tallied) {
        struct fc_riblt_tally tally;
        fc_riblt_count(&request->key, holding->items, holding->count, &tally);
        symbols = symbols_for(fc_riblt_estimate(&request->tally, &tally));
    }
    bool list_is_shorter =
        symbols * FC_RIBLT_SYMBOL_BYTES > (uint64_t)holding->count * FC_RIBLT_ITEM_BYTES;
    /* A request with `after` asks for the next page of a list. */
    if (request->after.len != 0 || holding->count == 0 || (request->tallied && list_is_shorter))
        send_items(core, session, request, holding);
    else
        send_symbols(core, session, request, holding, symbols);
}

void fc_serve_compare(struct fc_core *core, struct fc_session *session,
                      const struct fc_wire_compare *request)
{
    struct fc_holding holding;
    uint64_t since;
    /* The first request of a comparison may have a short answer. If its digests match a current or
     * past state of this node, the peer lacks only the records that have arrived here since. */
    if (request->from == 0 && request->after.len == 0 &&
        fc_state_of(core, &request->heads, &request->records, &since) != FC_STATE_UNKNOWN) {
        fc_serve_page(core, session, since);
        return;
    }

    enum fc_err err = fc_holding_make(core->config.replica, &request->key, &holding);
    if (!fc_core_store_failed(core, err) && err == FC_OK)
        send_sketch(core, session, request, &holding);
    fc_holding_finish(&holding);
    /* The peer's comparison does not tell this node what it lacks itself. So schedule a comparison
     * in the other direction, unless there was one recently. */
    if (core->now_us - session->sync.compared_us > FC_AUDIT_REST_US)
        session->sync.audit = true;
}

struct wanted {
    struct fc_riblt_item item;
    uint32_t position; /* in the request */
};

/* The search for the items of one FETCH request. */
struct lookup {
    struct wanted *wanted; /* ascending by item */
    uint32_t count;
    struct found {
        bool is_head;
        struct fc_hash hash; /* the record's hash, or for a head its participant */
    } *found;                /* in the order of the request */
    bool *is_found;          /* which elements of `found` are set */
};

static int compare_wanted(const void *a, const void *b)
{
    return fc_holding_compare(&((const struct wanted *)a)->item, &((const struct wanted *)b)->item);
}

/* Is called for each stored item, and marks the requested items that it satisfies. A request for a
 * head is also satisfied by a newer head of the same feed (fc_holding_covers). The items of one
 * feed's heads share their first FC_HOLDING_TAG_BYTES, so all requested items with that prefix are
 * examined. `held->feed` is NULL unless the item is a head. */
static enum fc_err find_wanted(void *ctx, const struct fc_held_item *held)
{
    struct lookup *lookup = ctx;
    uint32_t low = (uint32_t)fc_lower_bound(
        i, lookup->count, memcmp(lookup->wanted[i].item.b, held->item.b, FC_HOLDING_TAG_BYTES) < 0);
    for (; low < lookup->count; low++) {
        const struct wanted *wanted = &lookup->wanted[low];
        bool same = fc_holding_compare(&wanted->item, &held->item) == 0;
        if (memcmp(wanted->item.b, held->item.b, FC_HOLDING_TAG_BYTES) != 0)
            break;
        if (!same && !(held->feed && fc_holding_covers(&held->item, &wanted->item)))
            continue;
        lookup->is_found[wanted->position] = true;
        lookup->found[wanted->position] =
            (struct found){held->feed != nullptr,
                           held->feed ? held->feed->participant : held->record->record.hash};
    }
    return FC_OK;
}

/* Appends the stored bytes of a record or head to `records`, and increments `*count`. Does nothing
 * if the record cannot be read. */
static void append_found(struct fc_core *core, const struct found *found, struct fc_buf *records,
                         uint32_t *count)
{
    if (!found->is_head) {
        const struct fc_held *held =
            fc_ledger_find(fc_replica_ledger(core->config.replica), &found->hash);
        if (held) {
            fc_pack_bin(records, held->record.bytes);
            (*count)++;
        }
        return;
    }
    struct fc_buf record = {};
    bool has_ops;
    enum fc_err err =
        fc_replica_head(core->config.replica, &found->hash, &record, nullptr, &has_ops);
    if (!fc_core_store_failed(core, err) && err == FC_OK) {
        fc_pack_bin(records, fc_buf_span(&record));
        (*count)++;
    }
    fc_buf_finish(&record);
}

/* Sends the found records in the order of the request, until the message has reached
 * FC_PAGE_BYTES. */
static void send_found(struct fc_core *core, struct fc_session *session,
                       const struct lookup *lookup)
{
    struct fc_wire message = {.kind = FC_WIRE_RECORDS};
    struct fc_buf records = {};
    uint32_t count = 0, position = 0;
    for (; position < lookup->count && records.len < FC_PAGE_BYTES && core->err == FC_OK;
         position++)
        if (lookup->is_found[position])
            append_found(core, &lookup->found[position], &records, &count);
    if (records.failed)
        core->err = FC_E_NOMEM;
    message.records.looked = position; /* how many of the requested items this answers */
    message.records.records = (struct fc_wire_list){count, fc_buf_span(&records)};
    fc_session_send(core, session, &message);
    fc_buf_finish(&records);
}

void fc_serve_fetch(struct fc_core *core, struct fc_session *session,
                    const struct fc_wire_fetch *fetch)
{
    struct wanted wanted[FC_FETCH_MAX];
    struct found found[FC_FETCH_MAX];
    bool is_found[FC_FETCH_MAX] = {false};
    struct lookup lookup = {wanted, (uint32_t)(fetch->items.len / FC_RIBLT_ITEM_BYTES), found,
                            is_found};
    for (uint32_t i = 0; i < lookup.count; i++) {
        memcpy(wanted[i].item.b, fetch->items.data + (size_t)i * FC_RIBLT_ITEM_BYTES,
               FC_RIBLT_ITEM_BYTES);
        wanted[i].position = i;
    }
    qsort(wanted, lookup.count, sizeof *wanted, compare_wanted);
    enum fc_err err = fc_holding_each(core->config.replica, &fetch->key, find_wanted, &lookup);
    if (!fc_core_store_failed(core, err) && err == FC_OK)
        send_found(core, session, &lookup);
}
