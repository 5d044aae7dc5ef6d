#include "store/derived/offers/evidence.h"

/* An item of a list is a row's key, without the document, and then its value. */
enum { NAME_BYTES = 12, KEY_BYTES = NAME_BYTES + 32, VALUE_BYTES = 22 };
enum { ITEM_BYTES = KEY_BYTES + VALUE_BYTES, ROW_KEY_BYTES = 2 + KEY_BYTES + 4 };

static void put_name(uint8_t out[NAME_BYTES], struct fc_offer_name name)
{
    fc_put_be64(out, name.scope);
    fc_put_be32(out + 8, name.id);
}

void fc_evidence_append(struct fc_buf *list, const struct fc_evidence_row *one)
{
    uint8_t item[ITEM_BYTES], *value = item + KEY_BYTES;
    put_name(item, one->name);
    memcpy(item + NAME_BYTES, one->digest.b, sizeof one->digest.b);
    value[0] = (uint8_t)one->kind;
    value[1] = (uint8_t)one->problem;
    fc_put_be64(value + 2, one->from_ms);
    fc_put_be64(value + 10, one->until_ms);
    fc_put_be32(value + 18, one->listed);
    fc_buf_append(list, item, sizeof item);
}

static struct fc_evidence_row decode(const uint8_t *key, const uint8_t *value)
{
    struct fc_evidence_row one = {.name = {fc_get_be64(key), fc_get_be32(key + 8)},
                                  .kind = (enum fc_evidence_kind)value[0],
                                  .problem = (enum fc_attestation_problem)value[1],
                                  .from_ms = fc_get_be64(value + 2),
                                  .until_ms = fc_get_be64(value + 10),
                                  .listed = fc_get_be32(value + 18)};
    memcpy(one.digest.b, key + NAME_BYTES, sizeof one.digest.b);
    return one;
}

bool fc_evidence_next(struct fc_span *rest, struct fc_evidence_row *out)
{
    if (rest->len < ITEM_BYTES)
        return false;
    *out = decode(rest->data, rest->data + KEY_BYTES);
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

/* Makes `kept` the other carrier if that comes first. */
static enum fc_err choose_carrier(struct fc_evidence_row *kept, const struct fc_evidence_row *other,
                                  const struct fc_hash *preferred)
{
    struct fc_stored_entry first, second;
    enum fc_err err = fc_layer_locate(kept->layer, kept->doc, &first);
    if (err == FC_OK)
        err = fc_layer_locate(other->layer, other->doc, &second);
    if (err != FC_OK)
        return err;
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
    struct fc_evidence_row *last = NULL;
    for (size_t count = 0; fc_kv_scan_next(&scan);) {
        if (scan.key.len != ROW_KEY_BYTES || scan.value.len != VALUE_BYTES ||
            scan.value.data[1] >= FC_ATTESTATION_PROBLEMS) {
            scan.err = FC_E_CORRUPT;
            break;
        }
        struct fc_evidence_row one = decode(scan.key.data + 2, scan.value.data);
        one.layer = layer;
        one.doc = fc_get_be32(scan.key.data + ROW_KEY_BYTES - 4);
        if (!fc_docs_has(layer->seen, one.doc))
            continue;
        if (last && fc_hash_eq(&last->digest, &one.digest)) {
            scan.err = choose_carrier(last, &one, preferred);
            continue;
        }
        if (count++ == max)
            break;
        last = (struct fc_evidence_row *)(void *)fc_buf_extend(out, sizeof one);
        if (last)
            *last = one;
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
