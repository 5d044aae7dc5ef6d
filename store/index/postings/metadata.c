/* The INFO row: index metadata, including which of the table's two indexes is queried. */
#include "store/index/postings/priv.h"

enum { ARRIVALS_AT = 33, INFO_BYTES = 41, INFO_FILLING_BYTES = 49 };
enum wholeness { STALE, WHOLE, FILLING };  /* as stored in the row; other values mean stale */
enum { STANDING_AT = 28, ROLE_SHIFT = 4 }; /* the byte that holds that and the index's role */

static const uint8_t other_key[] = {FC_INDEX_OTHER_SIDE, FC_INDEX_INFO};

static struct fc_span key_of(bool other_side)
{
    return other_side ? fc_span(other_key, 2) : fc_span(other_key + 1, 1);
}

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
    enum wholeness wholeness = index->stale ? STALE : index->filling ? FILLING : WHOLE;
    fc_put_be32(row, index->version);
    fc_put_be64(row + 4, index->epoch);
    fc_put_be32(row + 12, index->next_doc);
    fc_put_be32(row + 16, index->pending);
    fc_put_be32(row + 20, index->staged);
    fc_put_be32(row + 24, index->purges);
    row[STANDING_AT] = (uint8_t)(wholeness | index->role << ROLE_SHIFT);
    fc_put_be32(row + 29, index->languages);
    fc_put_be64(row + ARRIVALS_AT, index->arrivals);
    fc_put_be32(row + INFO_BYTES, index->held_from);
    fc_put_be32(row + INFO_BYTES + 4, index->held_to);
    return fc_kv_put(index->whole, FC_TABLE_INDEX, key_of(index->other_side),
                     fc_span(row, index->filling ? INFO_FILLING_BYTES : INFO_BYTES));
}

/* FC_E_MISSING also if its version differs from `index`, or it is for other arrivals. */
static enum fc_err get_row(const struct fc_index *index, struct fc_txn *txn, bool other_side,
                           struct fc_span *row)
{
    enum fc_err err = fc_kv_get(txn, FC_TABLE_INDEX, key_of(other_side), row);
    if (err != FC_OK)
        return err;
    bool known = (row->len == INFO_BYTES || row->len == INFO_FILLING_BYTES) &&
                 fc_get_be32(row->data) == index->version &&
                 fc_get_be64(row->data + ARRIVALS_AT) == index->arrivals;
    return known ? FC_OK : FC_E_MISSING;
}

static unsigned role_of(struct fc_span row)
{
    return row.data[STANDING_AT] >> ROLE_SHIFT;
}

/* Without a row it is stale. */
static void take_row(struct fc_index *index, bool other_side, struct fc_span row)
{
    static const uint8_t none[INFO_BYTES];
    row = row.len > 0 ? row : fc_span(none, sizeof none);
    unsigned wholeness = row.data[STANDING_AT] & ((1u << ROLE_SHIFT) - 1);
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
    index->stale = wholeness != WHOLE && wholeness != FILLING;
    index->filling = wholeness == FILLING;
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
    enum fc_err err = get_row(index, txn, true, &row);
    bool other_side = err == FC_OK && row.data[STANDING_AT] == WHOLE;
    if (!other_side && (err == FC_OK || err == FC_E_MISSING))
        err = get_row(index, txn, false, &row);
    bool asked = err == FC_OK && role_of(row) == FC_INDEX_ASKED;
    take_row(index, other_side, asked ? row : (struct fc_span){0});
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_index_open_second(struct fc_index *second, const struct fc_index *asked,
                                 struct fc_txn *txn)
{
    struct fc_span row;
    if (asked->stale || asked->filling)
        return FC_E_MISSING; /* the whole table is cleared */
    enum fc_err err = get_row(asked, txn, !asked->other_side, &row);
    if (err == FC_OK && role_of(row) != FC_INDEX_NEXT && role_of(row) != FC_INDEX_RETIRED)
        return FC_E_MISSING;
    if (err == FC_OK && second) {
        take_row(second, !asked->other_side, row);
        second->arrivals = asked->arrivals;
    }
    return err;
}
