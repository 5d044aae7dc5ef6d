#include "store/derived/offers/evidence.h"
#include "store/kv/core/scan.h"

/* A row's key is a 2-byte prefix, the name (12 bytes), the digest (32) and the document (4). Its
 * value is the kind (1), the problem (1), from_ms (8), until_ms (8) and `listed` (4). An item of a
 * job's list is the name, the digest and the value. */
enum { NAME_BYTES = 12, KEY_BYTES = NAME_BYTES + 32, VALUE_BYTES = 22 };
enum { ITEM_BYTES = KEY_BYTES + VALUE_BYTES, ROW_KEY_BYTES = 2 + KEY_BYTES + 4 };

static void put_name(uint8_t out[NAME_BYTES], struct fc_offer_name name)
{
    fc_put_be64(out, name.scope);
    fc_put_be32(out + 8, name.id);
}

void fc_evidence_append(struct fc_buf *list, const struct fc_evidence_row *row)
{
    uint8_t item[ITEM_BYTES], *value = item + KEY_BYTES;
    put_name(item, row->name);
    memcpy(item + NAME_BYTES, row->digest.b, sizeof row->digest.b);
    value[0] = (uint8_t)row->kind;
    value[1] = (uint8_t)row->problem;
    fc_put_be64(value + 2, row->from_ms);
    fc_put_be64(value + 10, row->until_ms);
    fc_put_be32(value + 18, row->listed);
    fc_buf_append(list, item, sizeof item);
}

static struct fc_evidence_row decode_row(const uint8_t *key, const uint8_t *value)
{
    struct fc_evidence_row row = {.name = {fc_get_be64(key), fc_get_be32(key + 8)},
                                  .kind = (enum fc_evidence_kind)value[0],
                                  .problem = (enum fc_attestation_problem)value[1],
                                  .from_ms = fc_get_be64(value + 2),
                                  .until_ms = fc_get_be64(value + 10),
                                  .listed = fc_get_be32(value + 18)};
    memcpy(row.digest.b, key + NAME_BYTES, sizeof row.digest.b);
    return row;
}

bool fc_evidence_next(struct fc_span *rest, struct fc_evidence_row *out)
{
    if (rest->len < ITEM_BYTES)
        return false;
    *out = decode_row(rest->data, rest->data + KEY_BYTES);
    *rest = fc_span_from(*rest, ITEM_BYTES);
    return true;
}

enum fc_err fc_evidence_write(struct fc_index *index, uint32_t doc, struct fc_span list,
                              bool remove)
{
    enum fc_err err = FC_OK;
    uint8_t number[4];
    fc_put_be32(number, doc);
    for (size_t at = 0; at + ITEM_BYTES <= list.len && err == FC_OK; at += ITEM_BYTES) {
        struct fc_index_key key = fc_offer_key(FC_OFFER_ROW_EVIDENCE);
        fc_offer_key_append(&key, list.data + at, KEY_BYTES);
        fc_offer_key_append(&key, number, sizeof number);
        /* Putting an empty value deletes the row. */
        err = fc_offer_row_put(index, key,
                               fc_span(list.data + at + KEY_BYTES, remove ? 0 : VALUE_BYTES));
    }
    return err;
}

static struct fc_index_key prefix_of(const struct fc_offer_name *name)
{
    struct fc_index_key key = fc_offer_key(FC_OFFER_ROW_EVIDENCE);
    if (name) {
        put_name(key.b + key.len, *name);
        key.len += NAME_BYTES;
    }
    return key;
}

enum fc_err fc_evidence_exists(struct fc_offer_run *run, const struct fc_offer_name *name,
                               bool *exists)
{
    enum fc_err err = FC_OK;
    *exists = false;
    for (uint32_t i = 0; i < run->layer_count && err == FC_OK && !*exists; i++)
        err = fc_offer_rows_exist(run->layers[i].txn, prefix_of(name), exists);
    return err;
}

/* Chooses between two entries that carry the same credential, and leaves the winner in `*kept`. The
 * one in the feed of `preferred` wins, then the lower participant id, and then the lower key
 * hash. */
static enum fc_err choose_carrier(struct fc_evidence_row *kept, const struct fc_evidence_row *other,
                                  const struct fc_hash *preferred)
{
    struct fc_stored_entry first, second;
    enum fc_err err = fc_layer_locate(kept->layer, kept->doc, &first);
    if (err == FC_OK)
        err = fc_layer_locate(other->layer, other->doc, &second);
    if (err != FC_OK)
        return err;

    /* A positive order means that `other` wins. */
    int order = (int)fc_hash_eq(&second.participant, preferred) -
                (int)fc_hash_eq(&first.participant, preferred);
    if (order == 0)
        order = fc_hash_cmp(&first.participant, &second.participant);
    if (order == 0)
        order = fc_hash_cmp(&first.entry.key_hash, &second.entry.key_hash);
    if (order > 0)
        *kept = *other;
    return FC_OK;
}

static enum fc_err find_in_layer(struct fc_offer_layer *layer, struct fc_offer_name name,
                                 const struct fc_hash *preferred, size_t max, struct fc_buf *out)
{
    const struct fc_index_key prefix = prefix_of(&name);
    struct fc_kv_scan scan = fc_kv_scan(layer->txn, FC_TABLE_INDEX, fc_index_span(&prefix));
    struct fc_evidence_row *last = nullptr;
    for (size_t count = 0; fc_kv_scan_next(&scan);) {
        if (scan.key.len != ROW_KEY_BYTES || scan.value.len != VALUE_BYTES ||
            scan.value.data[1] >= FC_ATTESTATION_PROBLEMS) {
            scan.err = FC_E_CORRUPT;
            break;
        }

        struct fc_evidence_row row = decode_row(scan.key.data + 2, scan.value.data);
        row.layer = layer;
        row.doc = fc_get_be32(scan.key.data + ROW_KEY_BYTES - 4);
        if (!fc_docs_has(layer->visible, row.doc))
            continue;
        /* The key order puts all carriers of one credential next to each other. */
        if (last && fc_hash_eq(&last->digest, &row.digest)) {
            scan.err = choose_carrier(last, &row, preferred);
            continue;
        }

        if (count++ == max)
            break;
        last = (struct fc_evidence_row *)(void *)fc_buf_extend(out, sizeof row);
        if (last)
            *last = row;
        else
            scan.err = FC_E_NOMEM;
    }
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_evidence_find(struct fc_offer_run *run, struct fc_offer_name name,
                             const struct fc_hash *preferred, size_t max, struct fc_buf *out)
{
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < run->layer_count && err == FC_OK; i++)
        err = find_in_layer(&run->layers[i], name, preferred, max, out);
    return err;
}
