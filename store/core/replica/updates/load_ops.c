/* Rebuilds the operations of a version that arrived by catch-up, so that the feed's history is as
 * complete as if the delta had been pushed.
 *
 * A peer sends entries, not operations. If the new head directly follows the stored one, the
 * differences between the two states are that head's operations. Nothing is taken on trust: the
 * result is used only if it has the hash that the head was signed with. */
#include <stdlib.h>
#include <string.h>

#include "store/core/replica/load_priv.h"

/* The operations' text is borrowed from the load and the store, so nothing may be written while the
 * list is in use. */
struct op_list {
    struct fc_op *ops;
    uint32_t count, max;
};

static enum fc_err append(struct op_list *list, struct fc_op op)
{
    if (list->count == list->max)
        return FC_E_BOUND;
    list->ops[list->count++] = op;
    return FC_OK;
}

static struct fc_op put_of_entry(const struct fc_entry *entry)
{
    return (struct fc_op){.kind = FC_OP_PUT,
                          .key = entry->key,
                          .media_type = entry->media_type,
                          .size = entry->size,
                          .status = entry->status,
                          .commitment = entry->commitment};
}

static struct fc_op put_of_item(const struct fc_load *load, const struct fc_load_item *item)
{
    const uint8_t *text = load->bytes.data + item->offset;
    return (struct fc_op){.kind = FC_OP_PUT,
                          .key = fc_span(text, item->key_len),
                          .media_type = fc_span(text + item->key_len, item->media_type_len),
                          .size = item->size,
                          .status = (enum fc_status)item->status,
                          .commitment = item->commitment};
}

/* Appends the operation that turns the stored entry `old`, which may be NULL, into the item. */
static enum fc_err append_difference(const struct fc_load *load, const struct fc_entry *old,
                                     const struct fc_load_item *item, struct op_list *list)
{
    if (item->deleted && !old)
        return FC_OK;
    if (item->deleted)
        return append(list, (struct fc_op){.kind = FC_OP_DELETE, .key = old->key});
    if (old && old->version == item->version)
        return FC_OK; /* a walk also brings the unchanged entries of a bucket */

    struct fc_op op = put_of_item(load, item);
    if (old && fc_hash_eq(&old->commitment, &op.commitment) &&
        fc_span_eq(old->media_type, op.media_type))
        op = (struct fc_op){.kind = FC_OP_STATUS, .key = op.key, .status = op.status};
    return append(list, op);
}

static enum fc_err list_differences(const struct fc_load *load, uint32_t generation,
                                    struct op_list *list)
{
    for (size_t i = 0; i < load->item_count; i++) {
        const struct fc_load_item *item = &load->items[i];
        struct fc_entry_key key = fc_entry_key(generation, &item->key_hash);
        struct fc_span value;
        struct fc_entry old;
        enum fc_err err =
            fc_kv_get(load->replica->txn, FC_TABLE_ENTRY, fc_span(key.b, sizeof key.b), &value);
        if (err == FC_OK)
            err = fc_entry_parse(&item->key_hash, value, &old);
        if (err == FC_OK)
            err = append_difference(load, &old, item, list);
        else if (err == FC_E_MISSING)
            err = append_difference(load, nullptr, item, list);
        if (err != FC_OK)
            return err;
    }
    return FC_OK;
}

static enum fc_err list_staged_entries(const struct fc_load *load, uint32_t generation,
                                       struct op_list *list)
{
    static const struct fc_hash first;
    struct fc_entry_key from = fc_entry_key(generation, &first);
    struct fc_kv_scan scan =
        fc_kv_scan_from(load->replica->txn, FC_TABLE_ENTRY, fc_span(from.b, sizeof from.b), 4);
    while (fc_kv_scan_next(&scan)) {
        struct fc_hash key_hash;
        struct fc_entry entry;
        memcpy(key_hash.b, scan.key.data + 4, sizeof key_hash.b);
        scan.err = fc_entry_parse(&key_hash, scan.value, &entry);
        if (scan.err == FC_OK)
            scan.err = append(list, put_of_entry(&entry));
    }
    return fc_kv_scan_end(&scan);
}

/* Returns how many operations the head's delta may have had. */
static uint32_t most_ops(const struct fc_replica *replica, const struct fc_head *head)
{
    const struct fc_held *held = fc_ledger_find(replica->ledger, &head->certificate);
    if (!held || held->record.type != FC_RECORD_CERTIFICATE)
        return 0;
    if (held->certificate.quota_ops < FC_OPS_MAX)
        return (uint32_t)held->certificate.quota_ops;
    return FC_OPS_MAX;
}

static bool write_if_signed(struct op_list *list, const struct fc_head *head, struct fc_buf *out)
{
    if (fc_ops_write(list->ops, list->count, out) != FC_OK)
        return false;
    const struct fc_hash hash = fc_ops_hash(fc_buf_span(out));
    return fc_hash_eq(&hash, &head->ops);
}

bool fc_load_rebuild_ops(const struct fc_load *load, const struct fc_feed *feed,
                         const struct fc_head *head, struct fc_buf *out)
{
    /* A full sync stages the whole state, which equals the operations only in a first version. */
    const bool is_first = load->staged && fc_hash_is_zero(&head->previous);
    const bool is_next = !load->staged && fc_hash_eq(&head->previous, &feed->head_hash);
    if (!is_first && !is_next)
        return false;

    struct op_list list = {.max = most_ops(load->replica, head)};
    const uint64_t candidates = is_first ? feed->entries : load->item_count;
    if (candidates < list.max)
        list.max = (uint32_t)candidates;
    list.ops = malloc(((size_t)list.max + 1) * sizeof *list.ops);
    if (!list.ops)
        return false;

    enum fc_err err;
    if (is_first)
        err = list_staged_entries(load, feed->generation, &list);
    else
        err = list_differences(load, feed->generation, &list);
    const bool is_rebuilt = err == FC_OK && write_if_signed(&list, head, out);
    free(list.ops);
    return is_rebuilt;
}
