/* What the tree's files share: rows, nodes, and the log of what a transaction changes. */
#ifndef FC_STORE_KV_CORE_INTERNAL_H
#define FC_STORE_KV_CORE_INTERNAL_H

#include <stdlib.h>
#include <string.h>

#include "store/kv/core/btree.h"

/* `head` is how a key begins: most are told apart by it, and the row need not be looked at. */
struct fc_leaf {
    uint64_t head;
    struct fc_row *row;
};
struct fc_branch {
    uint64_t head;
    struct fc_row *least; /* no key of the child is less; NULL in the first slot */
    struct fc_btree_node *child;
};

struct fc_btree_node {
    uint64_t stamp; /* of the log that can put it back as it was */
    uint32_t refs;
    uint8_t count;
    uint8_t cap;
    uint8_t height; /* 0: a leaf; the slots follow */
};

static inline struct fc_leaf *fc_btree_leaves(const struct fc_btree_node *node)
{
    return (struct fc_leaf *)(uintptr_t)(node + 1);
}
static inline struct fc_branch *fc_btree_branches(const struct fc_btree_node *node)
{
    return (struct fc_branch *)(uintptr_t)(node + 1);
}
_Static_assert(sizeof(struct fc_btree_node) % _Alignof(struct fc_branch) == 0, "slots follow it");
static inline size_t fc_btree_slot_bytes(const struct fc_btree_node *node)
{
    return node->height ? sizeof(struct fc_branch) : sizeof(struct fc_leaf);
}

static inline struct fc_span fc_row_key(const struct fc_row *row)
{
    return fc_span(row->bytes, row->key_len);
}
/* A row apart holds its value in a row of the pool's that has no key. */
static inline struct fc_row *fc_row_apart(const struct fc_row *row)
{
    struct fc_row *apart;
    memcpy(&apart, row->bytes + row->key_len, sizeof apart);
    return apart;
}
static inline struct fc_span fc_row_value(const struct fc_row *row)
{
    switch ((enum fc_row_kind)row->kind) {
    case FC_ROW_POOL:
        return fc_pool_value(row);
    case FC_ROW_APART:
        return fc_pool_value(fc_row_apart(row));
    case FC_ROW_OWN:
        break;
    }
    return fc_span(row->bytes + row->key_len, row->value_len);
}
/* `alone`: not one of the pool's. NULL without memory. */
struct fc_row *fc_row_create(struct fc_pool *pool, bool alone, struct fc_span key,
                             struct fc_span value);
/* One of a tree alone; `held` follows the key. NULL without memory. */
struct fc_row *fc_row_own(enum fc_row_kind kind, struct fc_span key, struct fc_span held);
void fc_row_release(struct fc_row *row); /* NULL is fine */

struct fc_btree_node *fc_btree_node_alloc(unsigned height, unsigned cap); /* NULL without memory */
/* Drops a reference, and with the last one those that its slots are. NULL is fine. */
void fc_btree_node_release(struct fc_btree_node *node);

/* -- the log ----------------------------------------------------------------------------------- */

enum fc_change_kind {
    FC_CHANGE_NODE,    /* a node's slots as they were lie at `at` */
    FC_CHANGE_COPIED,  /* `node` was made of `other`, which trees of others share */
    FC_CHANGE_MADE,    /* a node; what is in its slots came from elsewhere */
    FC_CHANGE_LEFT,    /* a node that is in the tree no longer, nor are its slots its own */
    FC_CHANGE_IN,      /* a row that was put */
    FC_CHANGE_OUT,     /* a row that was replaced or deleted */
    FC_CHANGE_LIMIT,   /* a row that bounds a child */
    FC_CHANGE_NO_LIMIT /* does so no longer */
};
struct fc_change_note {
    uint8_t kind, tag;
    uint8_t count; /* of slots that are kept */
    struct fc_btree_node *node;
    union {
        struct fc_btree_node *other;
        struct fc_row *row;
        size_t at;
    } of;
};

struct fc_btree_log {
    struct fc_pool *pool;
    uint64_t stamp; /* nodes that have it can be put back already; no other log has it */
    struct fc_change_note *notes;
    uint32_t count, cap;
    uint8_t tag;
    struct fc_buf slots; /* of nodes, as they were */
};

/* Room for what one change can come to; after that none of these fails but fc_btree_log_touch, for
 * which a node's slots are copied. */
enum fc_err fc_btree_log_reserve(struct fc_btree_log *log, unsigned height);
enum fc_err fc_btree_log_touch(struct fc_btree_log *log, struct fc_btree_node *node);
void fc_btree_log_made(struct fc_btree_log *log, struct fc_btree_node *node);
void fc_btree_log_copied(struct fc_btree_log *log, struct fc_btree_node *node,
                         struct fc_btree_node *of);
void fc_btree_log_left(struct fc_btree_log *log, struct fc_btree_node *node);
void fc_btree_log_row(struct fc_btree_log *log, enum fc_change_kind kind, struct fc_row *row);

#endif
