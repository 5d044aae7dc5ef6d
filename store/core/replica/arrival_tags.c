/* The tags are one row of table META. It is an array of `struct
 * stored_tag`, ordered by index. */
#include "store/core/replica/arrival_tags.h"

#include "store/core/replica/state.h"
#include "store/util/sorted.h"

static const char key_tags[] = "tags";

struct stored_tag {
    uint8_t first_index[8], tag[4];
};

struct tag_list {
    const struct stored_tag *items; /* borrowed from the store */
    size_t count;
};

/* A row of the wrong size counts as empty, which only makes positions invalid. */
static enum fc_err read_list(struct fc_txn *txn, struct tag_list *list)
{
    struct fc_span row;
    const enum fc_err err = fc_kv_get(txn, FC_TABLE_META, fc_span_str(key_tags), &row);
    *list = (struct tag_list){};
    if (err == FC_OK && row.len % sizeof *list->items == 0)
        *list = (struct tag_list){(const void *)row.data, row.len / sizeof *list->items};
    return err == FC_E_MISSING ? FC_OK : err;
}

static uint32_t find_tag(const struct tag_list *list, uint64_t index)
{
    const size_t begun =
        fc_lower_bound(i, list->count, fc_get_be64(list->items[i].first_index) <= index);
    return begun > 0 ? fc_get_be32(list->items[begun - 1].tag) % FC_ARRIVAL_TAG_RANGE : 0;
}

void fc_arrival_tag_renew(struct fc_replica *replica, uint64_t random)
{
    replica->state.tag = 1 + (uint32_t)(random % (FC_ARRIVAL_TAG_RANGE - 1));
}

uint32_t fc_arrival_tag_current(const struct fc_replica *replica)
{
    return replica->state.tag;
}

/* The row itself says whether the tag has been stored, so an aborted transaction needs no care. */
enum fc_err fc_arrival_tag_store(struct fc_replica *replica, uint64_t index)
{
    if (replica->state.tag == 0)
        return FC_OK;
    struct tag_list list;
    enum fc_err err = read_list(replica->txn, &list);
    if (err != FC_OK || find_tag(&list, index) == replica->state.tag)
        return err;

    struct stored_tag added;
    fc_put_be64(added.first_index, index);
    fc_put_be32(added.tag, replica->state.tag);
    const size_t dropped = list.count >= FC_ARRIVAL_TAGS_MAX ? 1 : 0;
    struct fc_buf row = {};
    if (list.count > 0)
        fc_buf_append(&row, list.items + dropped, (list.count - dropped) * sizeof added);
    fc_buf_append(&row, &added, sizeof added);
    err = fc_buf_check(&row);
    if (err == FC_OK)
        err = fc_kv_put(replica->txn, FC_TABLE_META, fc_span_str(key_tags), fc_buf_span(&row));
    fc_buf_finish(&row);
    return err;
}

enum fc_err fc_arrival_tag_at(struct fc_replica *replica, uint64_t index, uint32_t *tag)
{
    struct fc_replica_read read;
    struct tag_list list;
    *tag = 0;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = read_list(read.txn, &list);
    *tag = find_tag(&list, index);
    fc_replica_read_end(&read);
    return err;
}

enum fc_err fc_arrival_tagged_epoch(struct fc_replica *replica, uint64_t index,
                                    uint64_t *tagged_epoch)
{
    uint32_t tag;
    const enum fc_err err = fc_arrival_tag_at(replica, index, &tag);
    *tagged_epoch = replica->state.epoch ^ tag;
    return err;
}

enum fc_err fc_arrival_position_check(struct fc_replica *replica, uint64_t tagged_epoch,
                                      uint64_t index)
{
    const uint64_t given_tag = tagged_epoch ^ replica->state.epoch;
    if (given_tag >= FC_ARRIVAL_TAG_RANGE)
        return FC_E_UNKNOWN;
    if (index > replica->state.index)
        return FC_E_STALE;
    if (given_tag == 0)
        return FC_OK;
    uint32_t tag;
    const enum fc_err err = fc_arrival_tag_at(replica, index, &tag);
    return err == FC_OK && tag != given_tag ? FC_E_STALE : err;
}
