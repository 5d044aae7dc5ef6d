/* Documents are grouped at three levels. take_items takes as many from the spool as fit into one
 * delta. send_items sends them at once, or in smaller deltas while other writers are waiting
 * (pace.h). send_range halves a rejected delta until the invalid documents are alone. */
#include "node/ingest/publish/upload.h"

#include <stdlib.h>
#include <string.h>

#include "node/ingest/publish/pace.h"
#include "node/os/clock.h"
#include "store/core/record/part.h"
#include "store/util/os/resident_budget.h"

enum {
    /* The size of operations is only estimated, so this leaves a margin below the protocol's
     * limit. */
    DELTA_OPS_BYTES_MAX = FC_OPS_BYTES_MAX * 9 / 10,
    COPIES_BYTES = FC_BATCH_DELTA_BYTES + DELTA_OPS_BYTES_MAX,
    OP_OVERHEAD = 64, /* bytes per op beyond its strings */
    /* The most plain text in a delta of restricted offers. Padding and Base64 may almost triple
     * it. */
    RESTRICTED_DELTA_BYTES = 2 * 1024 * 1024,
    RESTRICTED_PADDED_BYTES = 1024, /* the allowance for padding, per document */
};

struct fc_shipment {
    const struct fc_batch_config *config;
    const struct fc_shipment_faults *faults;
    struct fc_batch_counts *counts;
    enum fc_err stop; /* the error that has ended the sending */
    /* Arrays for the current delta, each with capacity ops_max: */
    struct fc_spooled *items;
    struct fc_op *ops;
    struct fc_content *contents;
    uint32_t count;
    /* A buffer of COPIES_BYTES for copy_item, of which `copied` bytes are used. It is NULL unless
     * memory is tight. */
    uint8_t *copies;
    size_t copied;
    /* Set once the documents need more than one full delta. Only then are deltas paced. */
    bool is_bulk;
    struct fc_pace pace;
};

enum fc_err fc_shipment_create(const struct fc_batch_config *config, struct fc_shipment **out)
{
    struct fc_shipment *shipment = calloc(1, sizeof *shipment);
    *out = shipment;
    if (!shipment)
        return FC_E_NOMEM;
    shipment->config = config;
    shipment->items = calloc(config->ops_max, sizeof *shipment->items);
    shipment->ops = calloc(config->ops_max, sizeof *shipment->ops);
    shipment->contents = calloc(config->ops_max, sizeof *shipment->contents);
    if (shipment->items && shipment->ops && shipment->contents)
        return FC_OK;
    fc_shipment_destroy(shipment);
    *out = nullptr;
    return FC_E_NOMEM;
}

void fc_shipment_destroy(struct fc_shipment *shipment)
{
    if (!shipment)
        return;
    free(shipment->items);
    free(shipment->ops);
    free(shipment->contents);
    free(shipment->copies);
    free(shipment);
}

/* Whether the documents caused the error, rather than the node, the disk or the connection. */
static bool is_document_error(enum fc_err err)
{
    return err == FC_E_QUOTA || err == FC_E_BOUND || err == FC_E_FORMAT || err == FC_E_ARG;
}

static enum fc_err send_delta(const struct fc_shipment *shipment, uint32_t from, uint32_t count,
                              uint32_t *changed)
{
    const struct fc_batch_config *config = shipment->config;
    const struct fc_op *ops = shipment->ops + from;
    const struct fc_content *contents = shipment->contents + from;
    if (config->send)
        return config->send(config->ctx, ops, count, contents, count, changed);
    return fc_publisher_send(config->publisher, ops, count, contents, count, changed);
}

static const char *explain_error(const struct fc_shipment *shipment, enum fc_err err)
{
    const struct fc_batch_config *config = shipment->config;
    return config->explain ? config->explain(config->ctx, err)
                           : fc_publisher_explain(config->publisher, err);
}

static void count_stored(struct fc_shipment *shipment, uint32_t from, uint32_t to, uint32_t changed)
{
    struct fc_batch_counts *counts = shipment->counts;
    counts->published += changed;
    counts->unchanged += changed < to - from ? to - from - changed : 0;
    for (uint32_t i = from; i < to; i++)
        fc_batch_count_effects(counts, shipment->items[i].effects);
}

static void count_failed(struct fc_shipment *shipment, uint32_t from, uint32_t to, enum fc_err err)
{
    const struct fc_shipment_faults *faults = shipment->faults;
    shipment->counts->failed += to - from;
    for (uint32_t i = from; i < to; i++)
        if (shipment->stop != FC_OK)
            faults->abandon(faults->ctx, shipment->items[i].place);
        else
            faults->tell(faults->ctx, shipment->items[i].place, explain_error(shipment, err));
}

/* Sends the items in [from, to) as one delta. If the node rejects the delta, each half is sent in
 * turn, until the invalid items are alone and can be reported.
 *
 * `*quota_full` is set once a single item exceeds the quota. After that, or after the sending has
 * stopped, ranges fail without being sent. */
static void send_range(struct fc_shipment *shipment, uint32_t from, uint32_t to, bool *quota_full)
{
    uint32_t changed = 0, count = to - from;
    enum fc_err err = shipment->stop;
    if (err == FC_OK)
        err = *quota_full ? FC_E_QUOTA : send_delta(shipment, from, count, &changed);

    if (err == FC_OK) {
        count_stored(shipment, from, to, changed);
    } else if (!is_document_error(err)) {
        shipment->stop = err;
        count_failed(shipment, from, to, err);
    } else if (count == 1 || *quota_full) {
        *quota_full = *quota_full || err == FC_E_QUOTA;
        count_failed(shipment, from, to, err);
    } else {
        send_range(shipment, from, from + count / 2, quota_full);
        send_range(shipment, from + count / 2, to, quota_full);
    }
}

static int compare_input_positions(const void *a, const void *b)
{
    const struct fc_spooled *left = a, *right = b;
    if (left->stage != right->stage) /* the delta may yet be halved */
        return left->stage < right->stage ? -1 : 1;
    return left->number < right->number ? -1 : left->number > right->number;
}

/* Returns a copy, or `bytes` itself if there is no room. */
static const void *copy_bytes(struct fc_shipment *shipment, const void *bytes, size_t len)
{
    if (!shipment->copies || len > COPIES_BYTES - shipment->copied)
        return bytes;
    shipment->copied += len;
    return memcpy(shipment->copies + shipment->copied - len, bytes, len);
}

/* Copies an item into one compact buffer, if memory is tight. A delta's documents are scattered
 * over the file-backed spool, so each further pass over them would map most of it again. */
static void copy_item(struct fc_shipment *shipment, struct fc_spooled *item)
{
    item->key = copy_bytes(shipment, item->key, strlen(item->key) + 1);
    item->media_type = copy_bytes(shipment, item->media_type, strlen(item->media_type) + 1);
    item->bytes.data = copy_bytes(shipment, item->bytes.data, item->bytes.len);
}

/* Returns whether one more item fits into the delta, allowing for what the node adds if the
 * publisher has stated an audience (a group, or the public). Each offer may need a second
 * operation, which deletes its version for the old audience. Two more such pairs are reserved for
 * the group's own entries. For a group, encryption also pads each document. */
static bool fits_restricted(const struct fc_shipment *shipment, size_t content_bytes)
{
    const struct fc_publisher *publisher = shipment->config->publisher;
    const size_t count = (size_t)shipment->count + 1;
    if (!publisher || !fc_audience_is_set(&publisher->audience))
        return true;
    return 2 * (count + 2) <= shipment->config->ops_max &&
           (!publisher->audience.group ||
            content_bytes + count * RESTRICTED_PADDED_BYTES <= RESTRICTED_DELTA_BYTES);
}

static bool is_part(const struct fc_spooled *item)
{
    return fc_part_is(fc_span_str(item->key));
}

/* A large dataset comes directly after its parts. If a full delta ends with parts, they are
 * returned to the spool, to be sent with their dataset. Otherwise other nodes would list them as
 * stray entries until the next delta. */
static void put_back_parts(struct fc_shipment *shipment, struct fc_spool *spool)
{
    uint32_t kept = shipment->count;
    while (kept > 0 && is_part(&shipment->items[kept - 1]))
        kept--;
    if (kept == 0) /* the dataset needs several deltas */
        return;
    fc_spool_put_back(spool, shipment->count - kept);
    shipment->count = kept;
}

/* Takes adjacent entries for a full delta. */
static void take_items(struct fc_shipment *shipment, struct fc_spool *spool)
{
    struct fc_spooled *item = shipment->items;
    size_t content_bytes = 0, op_bytes = 0;
    shipment->count = 0;
    shipment->copied = 0;
    if (!shipment->copies && fc_resident_is_tight())
        shipment->copies = malloc(COPIES_BYTES);

    for (; shipment->count < shipment->config->ops_max && fc_spool_front(spool, item); item++) {
        content_bytes += item->bytes.len;
        op_bytes += strlen(item->key) + strlen(item->media_type) + OP_OVERHEAD;
        if (shipment->count > 0 &&
            (content_bytes > FC_BATCH_DELTA_BYTES || op_bytes > DELTA_OPS_BYTES_MAX ||
             !fits_restricted(shipment, content_bytes))) {
            break;
        }
        copy_item(shipment, item);
        fc_spool_take(spool);
        shipment->count++;
    }

    /* More documents follow, so this delta is full. */
    if (fc_spool_front(spool, &(struct fc_spooled){})) {
        shipment->is_bulk = true;
        put_back_parts(shipment, spool);
    }
}

/* Builds the operations and contents for the items in [from, to). The items are first sorted back
 * into input order, so that failures are reported in that order. */
static void make_ops(struct fc_shipment *shipment, uint32_t from, uint32_t to)
{
    qsort(shipment->items + from, to - from, sizeof *shipment->items, compare_input_positions);
    for (uint32_t i = from; i < to; i++) {
        const struct fc_spooled *item = &shipment->items[i];
        shipment->ops[i] = (struct fc_op){
            .kind = FC_OP_PUT,
            .key = fc_span_str(item->key),
            .key_hash = item->key_hash,
            .media_type = fc_span_str(item->media_type),
            .size = item->bytes.len,
            .status = item->status,
        };
        shipment->contents[i] =
            (struct fc_content){.key_hash = item->key_hash, .bytes = item->bytes};
    }
}

static size_t next_delta_bytes(struct fc_shipment *shipment)
{
    struct fc_publisher *publisher = shipment->config->publisher;
    if (!publisher || !publisher->client || !shipment->is_bulk || shipment->stop != FC_OK)
        return SIZE_MAX;
    uint64_t changes = fc_publisher_other_changes(publisher);
    return fc_pace_next(&shipment->pace, changes, fc_clock_mono_us());
}

/* Sends the items as one delta, or as several while others write. Parts stay with their dataset. */
static void send_items(struct fc_shipment *shipment)
{
    bool quota_full = false;
    for (uint32_t from = 0, to = 0; from < shipment->count; from = to) {
        size_t bytes = 0, wanted = next_delta_bytes(shipment);
        /* Extend the range to the wanted size, and then further while it ends with a part. */
        while (to < shipment->count && (bytes < wanted || is_part(&shipment->items[to - 1])))
            bytes += shipment->items[to++].bytes.len + FC_PACE_ENTRY_BYTES;
        make_ops(shipment, from, to);
        send_range(shipment, from, to, &quota_full);
    }
}

enum fc_err fc_shipment_send(struct fc_shipment *shipment, struct fc_spool *spool,
                             const struct fc_shipment_faults *faults,
                             struct fc_batch_counts *counts)
{
    shipment->faults = faults;
    shipment->counts = counts;
    shipment->stop = FC_OK;
    for (take_items(shipment, spool); shipment->count > 0; take_items(shipment, spool))
        send_items(shipment);
    return shipment->stop;
}
