/* B+tree rows and nodes: allocation and reference counting. */
#include "store/kv/core/internal.h"

struct fc_row *fc_row_own(enum fc_row_kind kind, struct fc_span key, struct fc_span held)
{
    struct fc_row *row = malloc(sizeof *row + key.len + held.len);
    if (!row)
        return NULL;
    *row = (struct fc_row){.refs = 1,
                           .kind = (uint8_t)kind,
                           .key_len = (uint8_t)key.len,
                           .value_len = (uint16_t)held.len};
    fc_row_copy(row->bytes, key);
    fc_row_copy(row->bytes + key.len, held);
    return row;
}

struct fc_row *fc_row_create(struct fc_pool *pool, bool alone, struct fc_span key,
                             struct fc_span value)
{
    if (!alone)
        return fc_pool_take(pool, key, value);
    if (value.len <= FC_BTREE_INLINE_BYTES_MAX)
        return fc_row_own(FC_ROW_OWN, key, value);
    struct fc_row *apart = fc_pool_take(pool, fc_span(NULL, 0), value);
    if (!apart)
        return NULL;
    struct fc_row *row = fc_row_own(FC_ROW_APART, key, fc_span(&apart, sizeof(struct fc_row *)));
    if (!row)
        fc_pool_row_release(apart);
    return row;
}

void fc_row_release(struct fc_row *row)
{
    if (row && row->kind == FC_ROW_POOL) {
        fc_pool_row_release(row);
        return;
    }
    if (!row || --row->refs)
        return;
    if (row->kind == FC_ROW_APART)
        fc_pool_row_release(fc_row_apart(row));
    free(row);
}

struct fc_btree_node *fc_btree_node_alloc(unsigned height, unsigned cap)
{
    size_t slot = height ? sizeof(struct fc_branch) : sizeof(struct fc_leaf);
    struct fc_btree_node *made = malloc(sizeof *made + cap * slot);
    if (!made)
        return NULL;
    made->stamp = 0;
    made->refs = 1;
    made->count = 0;
    made->cap = (uint8_t)cap;
    made->height = (uint8_t)height;
    return made;
}

void fc_btree_node_release(struct fc_btree_node *at)
{
    if (!at || --at->refs)
        return;
    for (unsigned i = 0; i < at->count; i++) {
        if (at->height == 0) {
            fc_row_release(fc_btree_leaves(at)[i].row);
        } else {
            fc_row_release(fc_btree_branches(at)[i].least);
            fc_btree_node_release(fc_btree_branches(at)[i].child);
        }
    }
    free(at);
}
