/* Allocation and reference counting for the rows and nodes of the in-memory B+tree (internal.h). A
 * row is stored in one of three ways:
 *
 * - FC_ROW_POOL: in the pool, where equal rows are shared.
 * - FC_ROW_OWN: in an allocation of its own, with its key and value.
 * - FC_ROW_APART: like that, but with a pointer to a large value in the pool. */
#include "store/kv/core/internal.h"

/* Allocates a row outside the pool. `held` is what follows the key: the value, or a pointer to
 * it. */
struct fc_row *fc_row_own(enum fc_row_kind kind, struct fc_span key, struct fc_span held)
{
    struct fc_row *row = malloc(sizeof *row + key.len + held.len);
    if (!row)
        return nullptr;
    *row = (struct fc_row){.refs = 1,
                           .kind = (uint8_t)kind,
                           .key_len = (uint8_t)key.len,
                           .value_len = (uint16_t)held.len};
    fc_row_copy(row->bytes, key);
    fc_row_copy(row->bytes + key.len, held);
    return row;
}

/* `alone` asks for a row of its own, in place of a shared one from the pool. */
struct fc_row *fc_row_create(struct fc_pool *pool, bool alone, struct fc_span key,
                             struct fc_span value)
{
    if (!alone)
        return fc_pool_take(pool, key, value);
    if (value.len <= FC_BTREE_INLINE_BYTES_MAX)
        return fc_row_own(FC_ROW_OWN, key, value);

    struct fc_row *pooled_value = fc_pool_take(pool, fc_span(nullptr, 0), value);
    if (!pooled_value)
        return nullptr;
    struct fc_row *row =
        fc_row_own(FC_ROW_APART, key, fc_span(&pooled_value, sizeof(struct fc_row *)));
    if (!row)
        fc_pool_row_release(pooled_value);
    return row;
}

void fc_row_release(struct fc_row *row)
{
    if (!row)
        return;
    if (row->kind == FC_ROW_POOL) {
        fc_pool_row_release(row);
        return;
    }
    if (--row->refs > 0)
        return;
    if (row->kind == FC_ROW_APART)
        fc_pool_row_release(fc_row_apart(row));
    free(row);
}

/* Allocates an empty node with `cap` slots. A node of height 0 is a leaf. */
struct fc_btree_node *fc_btree_node_alloc(unsigned height, unsigned cap)
{
    size_t slot_bytes = height ? sizeof(struct fc_branch) : sizeof(struct fc_leaf);
    struct fc_btree_node *node = malloc(sizeof *node + cap * slot_bytes);
    if (!node)
        return nullptr;
    node->stamp = 0;
    node->refs = 1;
    node->count = 0;
    node->cap = (uint8_t)cap;
    node->height = (uint8_t)height;
    return node;
}

void fc_btree_node_release(struct fc_btree_node *node)
{
    if (!node || --node->refs > 0)
        return;
    for (unsigned i = 0; i < node->count; i++) {
        if (node->height == 0) {
            fc_row_release(fc_btree_leaves(node)[i].row);
        } else {
            fc_row_release(fc_btree_branches(node)[i].least);
            fc_btree_node_release(fc_btree_branches(node)[i].child);
        }
    }
    free(node);
}
