/* How a JSON tree lies in memory: for what reads texts into one. */
#ifndef FC_STORE_DOCUMENT_TREE_PRIV_H
#define FC_STORE_DOCUMENT_TREE_PRIV_H

#include "store/base/arena.h"
#include "store/document/tree.h"

enum {
    FC_TREE_DEPTH_MAX = 64,
    FC_TREE_VALUES_MAX = 1024 * 1024, /* as many as a document has bytes: any document fits */
};

enum fc_tree_kind {
    FC_TREE_OTHER,
    FC_TREE_BOOL,
    FC_TREE_INTEGER,
    FC_TREE_REAL,
    FC_TREE_TEXT,
    FC_TREE_ARRAY,
    FC_TREE_OBJECT,
};

struct fc_tree {
    enum fc_tree_kind kind;
    unsigned count;                /* of an array or object */
    const char *key, *local;       /* of a member, and what remains without its namespace */
    uint32_t key_mark, local_mark; /* as of struct fc_name */
    struct fc_tree *next;          /* beside it */
    struct fc_arena *arena;        /* that it lies in */
    union {
        const char *text;
        int64_t integer;
        double real;
        struct {
            uint64_t names;               /* of an object: a bit for each mark in it */
            struct fc_tree *first, *last; /* within it */
            union {
                const struct fc_tree **items; /* of an array */
                struct {
                    uint32_t from, to; /* of an object: where it stands */
                };
            };
        };
    };
};
struct fc_tree_root { /* in the arena that it holds */
    struct fc_arena arena;
    struct fc_tree *top;
};

/* With room for so many bytes behind it; NULL without memory. */
static inline struct fc_tree_root *fc_tree_root_create(size_t more)
{
    struct fc_arena arena = {0};
    struct fc_tree_root *root = fc_arena_take(&arena, sizeof *root + more);
    if (root)
        *root = (struct fc_tree_root){.arena = arena};
    return root;
}

/* Objects are asked for many names that they do not have: most of these need no look at their
 * members. */
static inline uint64_t fc_tree_bit(uint32_t mark)
{
    return 1ull << (mark * 0x9e3779b1u >> 26);
}

static inline void fc_tree_set_name(struct fc_tree *member, const char *key, size_t len,
                                    const char *local)
{
    member->key = key;
    member->local = local;
    member->key_mark = member->local_mark = fc_name_mark(key, len);
    if (local != key)
        member->local_mark = fc_name_mark(local, len - (size_t)(local - key));
}

/* Puts a value behind the last one of an array or object. */
static inline void fc_tree_put(struct fc_tree *within, struct fc_tree *value)
{
    if (within->kind == FC_TREE_OBJECT)
        within->names |= fc_tree_bit(value->key_mark) | fc_tree_bit(value->local_mark);
    if (within->last)
        within->last->next = value;
    else
        within->first = value;
    within->last = value;
    within->count++;
}

#endif
