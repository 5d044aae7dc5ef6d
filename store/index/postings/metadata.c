/* The INFO row, which stores an index's metadata. The table can hold two indexes (see state.h), and
 * their INFO rows also say which of them is active. */
#include "store/index/postings/priv.h"

enum { ARRIVALS_AT = 33, INFO_BYTES = 41, INFO_FILLING_BYTES = 49 };
enum build_state { STALE, COMPLETE, FILLING }; /* as stored in the row; other values mean stale */
enum { STATE_AT = 28, ROLE_SHIFT = 4 };        /* the byte that holds that and the index's role */

static const uint8_t prefixed_key[] = {FC_INDEX_OTHER_SIDE, FC_INDEX_INFO};

static struct fc_span info_key(bool other_side)
{
    return other_side ? fc_span(prefixed_key, 2) : fc_span(prefixed_key + 1, 1);
}

/* Records the position that the replica's arrival log will have after this commit. */
void fc_index_reach(struct fc_index *index, uint64_t arrivals)
{
    if (!index || index->arrivals == arrivals)
        return;
    index->arrivals = arrivals;
    index->changed = true;
}

enum fc_err fc_index_write(struct fc_index *index)
{
    uint8_t row[INFO_FILLING_BYTES];
    enum build_state state = index->stale ? STALE : index->filling ? FILLING : COMPLETE;
    fc_put_be32(row, index->version);
    fc_put_be64(row + 4, index->epoch);
    fc_put_be32(row + 12, index->next_doc);
    fc_put_be32(row + 16, index->pending);
    fc_put_be32(row + 20, index->staged);
    fc_put_be32(row + 24, index->purges);
    row[STATE_AT] = (uint8_t)(state | index->role << ROLE_SHIFT);
    fc_put_be32(row + 29, index->languages);
    fc_put_be64(row + ARRIVALS_AT, index->arrivals);
    fc_put_be32(row + INFO_BYTES, index->held_from);
    fc_put_be32(row + INFO_BYTES + 4, index->held_to);
    return fc_kv_put(index->whole, FC_TABLE_INDEX, info_key(index->other_side),
                     fc_span(row, index->filling ? INFO_FILLING_BYTES : INFO_BYTES));
}

/* Also returns FC_E_MISSING if the row's version or arrival position differs from that of
 * `index`. */
static enum fc_err get_info_row(const struct fc_index *index, struct fc_txn *txn, bool other_side,
                                struct fc_span *row)
{
    enum fc_err err = fc_kv_get(txn, FC_TABLE_INDEX, info_key(other_side), row);
    if (err != FC_OK)
        return err;
    bool is_current = (row->len == INFO_BYTES || row->len == INFO_FILLING_BYTES) &&
                      fc_get_be32(row->data) == index->version &&
                      fc_get_be64(row->data + ARRIVALS_AT) == index->arrivals;
    return is_current ? FC_OK : FC_E_MISSING;
}

static unsigned role_of(struct fc_span row)
{
    return row.data[STATE_AT] >> ROLE_SHIFT;
}

/* Sets the index's state from its INFO row. An empty `row` leaves the index stale. */
static void load_info_row(struct fc_index *index, bool other_side, struct fc_span row)
{
    static const uint8_t zero_row[INFO_BYTES];
    row = row.len > 0 ? row : fc_span(zero_row, sizeof zero_row);
    unsigned state = row.data[STATE_AT] & ((1u << ROLE_SHIFT) - 1);
    if (index->filler_ahead || index->other_side != other_side)
        fc_index_drop_filler(index);
    fc_purge_forget(index);

    index->other_side = other_side;
    index->role = (enum fc_index_role)role_of(row);
    index->changed = false;
    index->epoch = fc_get_be64(row.data + 4);
    index->next_doc = fc_get_be32(row.data + 12);
    index->pending = fc_get_be32(row.data + 16);
    index->staged = fc_get_be32(row.data + 20);
    index->purges = fc_get_be32(row.data + 24);
    index->stale = state != COMPLETE && state != FILLING;
    index->filling = state == FILLING;
    index->languages = fc_get_be32(row.data + 29);
    index->filled_below = index->held_from = index->held_to = 0;
    if (row.len == INFO_FILLING_BYTES) {
        index->held_from = fc_get_be32(row.data + INFO_BYTES);
        index->held_to = fc_get_be32(row.data + INFO_BYTES + 4);
    }
}

enum fc_err fc_index_open(struct fc_index *index, struct fc_txn *txn, uint64_t arrivals)
{
    struct fc_span row;
    index->arrivals = arrivals;
    /* The other side is active only if its index is complete and has the role FC_INDEX_ASKED
     * (0). */
    enum fc_err err = get_info_row(index, txn, true, &row);
    bool other_side = err == FC_OK && row.data[STATE_AT] == COMPLETE;
    if (!other_side && (err == FC_OK || err == FC_E_MISSING))
        err = get_info_row(index, txn, false, &row);
    bool is_active = err == FC_OK && role_of(row) == FC_INDEX_ASKED;
    load_info_row(index, other_side, is_active ? row : (struct fc_span){0});
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_index_open_second(struct fc_index *second, const struct fc_index *asked,
                                 struct fc_txn *txn)
{
    struct fc_span row;
    if (asked->stale || asked->filling)
        return FC_E_MISSING; /* the whole table is cleared */
    enum fc_err err = get_info_row(asked, txn, !asked->other_side, &row);
    if (err == FC_OK && role_of(row) != FC_INDEX_NEXT && role_of(row) != FC_INDEX_RETIRED)
        return FC_E_MISSING;
    if (err == FC_OK && second) {
        load_info_row(second, !asked->other_side, row);
        second->arrivals = asked->arrivals;
    }
    return err;
}
