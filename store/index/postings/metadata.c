/* Reads and writes the INFO row, which stores the members of struct fc_index (state.h) that must
 * survive a restart.
 *
 * The table can hold two indexes, so that one serves queries while its replacement is built. One
 * has plain keys. The other, said to be on the "other side", has a prefix byte before each key.
 * Each has an INFO row with its role: active (FC_INDEX_ACTIVE), being built (FC_INDEX_NEXT) or
 * being cleared (FC_INDEX_RETIRED).
 *
 * Two checks decide whether a stored index can be trusted. Its version must be this program's, or
 * else it has another format. Its `arrivals` must equal the position of the replica's arrival log,
 * a counter that rises as the replica accepts changes, or else it has missed some. An index that
 * fails either check is stale, and must be rebuilt. */
#include "store/index/postings/priv.h"

/* Offsets in the row. The numbers are big-endian, and the first is the index's version. */
enum {
    EPOCH_AT = 4,
    NEXT_DOC_AT = 12,
    PENDING_AT = 16,
    STAGED_AT = 20,
    PURGES_AT = 24,
    STATE_AT = 28, /* the role in the high four bits, the build_state in the low four */
    LANGUAGES_AT = 29,
    ARRIVALS_AT = 33,
    INFO_BYTES = 41,
    /* During a rebuild, `held_from` and `held_to` follow. They are the range of documents whose
     * words are still buffered in memory. */
    INFO_FILLING_BYTES = 49,
};

enum { ROLE_SHIFT = 4 };
enum build_state { STALE, COMPLETE, FILLING }; /* any other stored value also means stale */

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

/* Writes the index's INFO row. */
enum fc_err fc_index_write(struct fc_index *index)
{
    uint8_t row[INFO_FILLING_BYTES];
    enum build_state state = COMPLETE;
    if (index->stale)
        state = STALE;
    else if (index->filling)
        state = FILLING;

    fc_put_be32(row, index->version);
    fc_put_be64(row + EPOCH_AT, index->epoch);
    fc_put_be32(row + NEXT_DOC_AT, index->next_doc);
    fc_put_be32(row + PENDING_AT, index->pending);
    fc_put_be32(row + STAGED_AT, index->staged);
    fc_put_be32(row + PURGES_AT, index->purges);
    row[STATE_AT] = (uint8_t)(state | index->role << ROLE_SHIFT);
    fc_put_be32(row + LANGUAGES_AT, index->languages);
    fc_put_be64(row + ARRIVALS_AT, index->arrivals);
    fc_put_be32(row + INFO_BYTES, index->held_from);
    fc_put_be32(row + INFO_BYTES + 4, index->held_to);
    /* `whole` is the transaction without this side's key prefix, which info_key adds itself. */
    return fc_kv_put(index->whole, FC_TABLE_INDEX, info_key(index->other_side),
                     fc_span(row, index->filling ? INFO_FILLING_BYTES : INFO_BYTES));
}

/* Reads the INFO row of one side. Returns FC_E_MISSING if there is none, or if its version or
 * arrival position differs from that of `index`. */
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
    /* Discard the work in memory that may not match the row. The filler, which holds a rebuild's
     * buffers, is invalid if it contains uncommitted work (`filler_ahead`) or belongs to the other
     * index. A purge in progress always starts again. */
    if (index->filler_ahead || index->other_side != other_side)
        fc_index_drop_filler(index);
    fc_purge_forget(index);

    index->other_side = other_side;
    index->role = (enum fc_index_role)role_of(row);
    index->changed = false;
    index->epoch = fc_get_be64(row.data + EPOCH_AT);
    index->next_doc = fc_get_be32(row.data + NEXT_DOC_AT);
    index->pending = fc_get_be32(row.data + PENDING_AT);
    index->staged = fc_get_be32(row.data + STAGED_AT);
    index->purges = fc_get_be32(row.data + PURGES_AT);
    index->stale = state != COMPLETE && state != FILLING;
    index->filling = state == FILLING;
    index->languages = fc_get_be32(row.data + LANGUAGES_AT);
    index->filled_below = index->held_from = index->held_to = 0;
    if (row.len == INFO_FILLING_BYTES) {
        index->held_from = fc_get_be32(row.data + INFO_BYTES);
        index->held_to = fc_get_be32(row.data + INFO_BYTES + 4);
    }
}

/* Finds out which side holds the active index, and loads its state. The side with prefixed keys is
 * tried first, and then the one with plain keys. If neither has a usable active index, `index` is
 * marked as stale, which is not an error. `arrivals` is the current position of the replica's
 * arrival log. */
enum fc_err fc_index_open(struct fc_index *index, struct fc_txn *txn, uint64_t arrivals)
{
    struct fc_span row;
    index->arrivals = arrivals;
    /* The other side is active only if its index is complete and has the role FC_INDEX_ACTIVE. That
     * role is 0, so comparing the whole byte tests both. */
    enum fc_err err = get_info_row(index, txn, true, &row);
    bool other_side = err == FC_OK && row.data[STATE_AT] == COMPLETE;
    if (!other_side && (err == FC_OK || err == FC_E_MISSING))
        err = get_info_row(index, txn, false, &row);
    bool is_active = err == FC_OK && role_of(row) == FC_INDEX_ACTIVE;
    load_info_row(index, other_side, is_active ? row : (struct fc_span){});
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Loads the index that is stored beside `asked`, the active one. Returns FC_E_MISSING if there is
 * none. If `second` is NULL, it only checks for one. */
enum fc_err fc_index_open_second(struct fc_index *second, const struct fc_index *asked,
                                 struct fc_txn *txn)
{
    struct fc_span row;
    if (asked->stale || asked->filling)
        return FC_E_MISSING; /* rebuilding the active index clears the whole table */
    enum fc_err err = get_info_row(asked, txn, !asked->other_side, &row);
    if (err == FC_OK && role_of(row) != FC_INDEX_NEXT && role_of(row) != FC_INDEX_RETIRED)
        return FC_E_MISSING;
    if (err == FC_OK && second) {
        load_info_row(second, !asked->other_side, row);
        second->arrivals = asked->arrivals;
    }
    return err;
}
