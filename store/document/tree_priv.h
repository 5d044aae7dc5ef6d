/* In-memory layout of a JSON tree, for the code that builds one. */
#ifndef FC_STORE_DOCUMENT_TREE_PRIV_H
#define FC_STORE_DOCUMENT_TREE_PRIV_H

#include "store/base/arena.h"
#include "store/document/tree.h"

enum {
    FC_TREE_DEPTH_MAX = 64,
    FC_TREE_VALUES_MAX = 1024 * 1024, /* one per byte of a document, so that any document fits */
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
    const char *key, *local;       /* of a member, and its local name without the namespace */
    uint32_t key_mark, local_mark; /* as in struct fc_name */
    struct fc_tree *next;          /* next sibling */
    struct fc_arena *arena;        /* the arena that holds it */
    union {
        const char *text;
        int64_t integer;
        double real;
        struct {
            uint64_t names;               /* of an object: a bit for each mark in it */
            struct fc_tree *first, *last; /* its children */
            union {
                const struct fc_tree **items; /* of an array */
                struct {
                    uint32_t from, to; /* of an object: its position in the text */
                };
            };
        };
    };
};
struct fc_tree_root { /* allocated in its own arena */
    struct fc_arena arena;
    struct fc_tree *top;
};

/* Allocates a tree with this many extra bytes after it; NULL: out of memory. */
static inline struct fc_tree_root *fc_tree_root_create(size_t more)
{
    struct fc_arena arena = {0};
    struct fc_tree_root *root = fc_arena_take(&arena, sizeof *root + more);
    if (root)
        *root = (struct fc_tree_root){.arena = arena};
    return root;
}

/* Bit filter on member names: most lookups are for absent names and need not scan the members. */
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

/* Appends a value to an array or object. */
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
