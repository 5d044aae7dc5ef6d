#include "net/exchange/serve.h"

#include <stdlib.h>
#include <string.h>

#include "net/exchange/compare.h"
#include "net/session/holding.h"
#include "net/session/state_digest.h"
#include "store/util/sorted.h"

/* About 1.35 symbols per differing item, 1.75 if there are few, plus a margin for an estimate that
 * is off by a quarter. */
static uint64_t symbols_for(uint64_t differing)
{
    return differing + differing / 2 + 8;
}

static void send_symbols(struct fc_core *core, struct fc_session *session,
                         const struct fc_wire_compare *asked, const struct fc_holding *own,
                         uint64_t symbols)
{
    struct fc_arrival_mark mark = fc_replica_arrival_mark(core->config.replica);
    struct fc_wire message = {.kind = FC_WIRE_SKETCH,
                              .sketch = {.epoch = mark.epoch, .index = mark.index}};
    struct fc_buf coded = {0};
    uint64_t from = asked->index == mark.index ? asked->from : 0;
    uint64_t least = from / 2 > 8 ? from / 2 : 8;
    uint64_t to = symbols > from + least ? symbols : from + least;
    if (to - from > FC_SKETCH_SYMBOLS)
        to = from + FC_SKETCH_SYMBOLS;
    message.sketch.count = own->count;
    message.sketch.from = from;
    fc_riblt_encode(&asked->key, own->items, own->count, (uint32_t)from, (uint32_t)to, &coded);
    if (coded.failed)
        core->err = FC_E_NOMEM;
    message.sketch.symbols = fc_buf_span(&coded);
    fc_session_send(core, session, &message);
    fc_buf_finish(&coded);
}

static void send_items(struct fc_core *core, struct fc_session *session,
                       const struct fc_wire_compare *asked, struct fc_holding *own)
{
    struct fc_arrival_mark mark = fc_replica_arrival_mark(core->config.replica);
    struct fc_wire message = {
        .kind = FC_WIRE_SKETCH,
        .sketch = {.epoch = mark.epoch, .index = mark.index, .count = own->count}};
    uint32_t start = 0, count;
    if (own->count != 0)
        qsort(own->items, own->count, sizeof *own->items, fc_holding_compare);
    while (asked->after.len != 0 && start < own->count &&
           memcmp(own->items[start].b, asked->after.data, asked->after.len) <= 0)
        start++;
    count = own->count - start < FC_SKETCH_ITEMS ? own->count - start : FC_SKETCH_ITEMS;
    message.sketch.more = count < own->count - start;
    if (count != 0)
        message.sketch.items = fc_span(own->items + start, count * sizeof *own->items);
    fc_session_send(core, session, &message);
}

/* Sends symbols, unless the expected difference is so large that listing all items is shorter. */
static void answer(struct fc_core *core, struct fc_session *session,
                   const struct fc_wire_compare *asked, struct fc_holding *own)
{
    uint64_t symbols = asked->want;
    if (asked->tallied) {
        struct fc_riblt_tally tally;
        fc_riblt_count(&asked->key, own->items, own->count, &tally);
        symbols = symbols_for(fc_riblt_estimate(&asked->tally, &tally));
    }
    bool dear = symbols * FC_RIBLT_SYMBOL_BYTES > (uint64_t)own->count * FC_RIBLT_ITEM_BYTES;
    if (asked->after.len != 0 || own->count == 0 || (asked->tallied && dear))
        send_items(core, session, asked, own);
    else
        send_symbols(core, session, asked, own, symbols);
}

void fc_serve_compare(struct fc_core *core, struct fc_session *session,
                      const struct fc_wire_compare *asked)
{
    struct fc_holding own;
    uint64_t since;
    if (asked->from == 0 && asked->after.len == 0 &&
        fc_state_of(core, &asked->heads, &asked->records, &since) != FC_STATE_UNKNOWN) {
        fc_serve_page(core, session, since);
        return;
    }
    enum fc_err err = fc_holding_make(core->config.replica, &asked->key, &own);
    if (!fc_core_store_failed(core, err) && err == FC_OK)
        answer(core, session, asked, &own);
    fc_holding_finish(&own);
    /* The peer may have records that we lack, which only our own comparison reveals. */
    if (core->now_us - session->sync.compared_us > FC_AUDIT_REST_US)
        session->sync.audit = true;
}

struct wanted {
    struct fc_riblt_item item;
    uint32_t place;
};
struct finding {
    struct wanted *wanted; /* ascending by item */
    uint32_t count;
    struct found {
        bool head;
        struct fc_hash hash; /* a head's participant */
    } *found;                /* by place */
    bool *is_found;
};

static int compare_wanted(const void *a, const void *b)
{
    return fc_holding_compare(&((const struct wanted *)a)->item, &((const struct wanted *)b)->item);
}

/* For a requested head, the current one is sent instead if it is newer. */
static enum fc_err find_wanted(void *ctx, const struct fc_held_item *held)
{
    struct finding *finding = ctx;
    uint32_t low = (uint32_t)fc_lower_bound(
        i, finding->count,
        memcmp(finding->wanted[i].item.b, held->item.b, FC_HOLDING_TAG_BYTES) < 0);
    for (; low < finding->count; low++) {
        const struct wanted *wanted = &finding->wanted[low];
        bool same = fc_holding_compare(&wanted->item, &held->item) == 0;
        if (memcmp(wanted->item.b, held->item.b, FC_HOLDING_TAG_BYTES) != 0)
            break;
        if (!same && !(held->feed && fc_holding_covers(&held->item, &wanted->item)))
            continue;
        finding->is_found[wanted->place] = true;
        finding->found[wanted->place] = (struct found){
            held->feed != NULL, held->feed ? held->feed->participant : held->record->record.hash};
    }
    return FC_OK;
}

static void put_found(struct fc_core *core, const struct found *found, struct fc_buf *records,
                      uint32_t *count)
{
    if (!found->head) {
        const struct fc_held *held =
            fc_ledger_find(fc_replica_ledger(core->config.replica), &found->hash);
        if (held) {
            fc_pack_bin(records, held->record.bytes);
            (*count)++;
        }
        return;
    }
    struct fc_buf record = {0};
    bool has_ops;
    enum fc_err err = fc_replica_head(core->config.replica, &found->hash, &record, NULL, &has_ops);
    if (!fc_core_store_failed(core, err) && err == FC_OK) {
        fc_pack_bin(records, fc_buf_span(&record));
        (*count)++;
    }
    fc_buf_finish(&record);
}

static void send_found(struct fc_core *core, struct fc_session *session,
                       const struct finding *finding)
{
    struct fc_wire message = {.kind = FC_WIRE_RECORDS};
    struct fc_buf records = {0};
    uint32_t count = 0, place = 0;
    for (; place < finding->count && records.len < FC_PAGE_BYTES && core->err == FC_OK; place++)
        if (finding->is_found[place])
            put_found(core, &finding->found[place], &records, &count);
    if (records.failed)
        core->err = FC_E_NOMEM;
    message.records.looked = place;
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
    struct finding finding = {wanted, (uint32_t)(fetch->items.len / FC_RIBLT_ITEM_BYTES), found,
                              is_found};
    for (uint32_t i = 0; i < finding.count; i++) {
        memcpy(wanted[i].item.b, fetch->items.data + (size_t)i * FC_RIBLT_ITEM_BYTES,
               FC_RIBLT_ITEM_BYTES);
        wanted[i].place = i;
    }
    qsort(wanted, finding.count, sizeof *wanted, compare_wanted);
    enum fc_err err = fc_holding_each(core->config.replica, &fetch->key, find_wanted, &finding);
    if (!fc_core_store_failed(core, err) && err == FC_OK)
        send_found(core, session, &finding);
}
