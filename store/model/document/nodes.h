/* The builder of a document's statements, shared by the files behind statements.h. */
#ifndef FC_STORE_MODEL_DOCUMENT_NODES_H
#define FC_STORE_MODEL_DOCUMENT_NODES_H

#include "store/model/document/envelope.h"
#include "store/rdf/jsonld/jsonld.h"

/* A hash table in an arena (stmt_table.c). A key is a text within a scope. All zero is empty. */
struct fc_stmt_slot {
    const uint8_t *text; /* NULL: the slot is free */
    uint32_t len, scope, hash;
    void *value;
};
struct fc_stmt_table {
    struct fc_stmt_slot *slots;
    uint32_t count, cap;
};
void *fc_stmt_table_get(const struct fc_stmt_table *table, uint32_t scope, struct fc_span text);
/* Finds the key, or adds it with a NULL value; its text must outlive all lookups. FC_E_BOUND: the
 * keys were crafted to collide; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_stmt_table_put(struct fc_stmt_table *table, struct fc_arena *arena,
                                          uint32_t scope, struct fc_span text,
                                          struct fc_stmt_slot **slot);

enum { FC_STMT_FEW_TERMS = 48 }; /* most documents have fewer, and need no table of them */
struct fc_stmt_tables {
    struct fc_stmt_table nodes; /* by id in scope 0, and by blank node label in that of a text */
    const struct fc_json_view *first_prefixes[FC_STMT_FEW_TERMS];
    uint32_t first_prefix_count;
    struct fc_stmt_table prefixes; /* the others */
};

struct fc_stmt_list { /* a growable array in an arena; all zero is empty */
    const void **items;
    uint32_t count, cap;
};

struct fc_stmt_draft { /* a node under construction */
    struct fc_stmt_node node;
    struct fc_stmt_property *last;
    uint32_t property_count, type_cap;
    uint32_t issuer_bit;      /* if it is a credential */
    bool subject, credential; /* it is already listed as one */
};

struct fc_stmt_builder {
    struct fc_arena *arena;
    struct fc_stmt_tables *tables;
    struct fc_stmt_table names; /* the properties and types of nodes that have many */
    struct fc_stmt_table parts; /* the nodes of the envelope's parts, by position in the text */
    uint64_t part_bits;         /* the union of fc_stmt_position_bit for those */
    struct fc_stmt_table urls;  /* those in the next two lists */
    struct fc_stmt_list context_urls, unknown_contexts;
    struct fc_stmt_list nodes, top_nodes, issuers;
    uint32_t issuer_bit; /* of the credential being added */
    size_t copy_bytes;   /* that may still be copied: a short term can stand for a long IRI */
    uint32_t text;       /* the number of the JSON text being added, from 1 */
    bool wrapper;        /* that text holds JWTs, so its nodes are not merged with theirs */
    enum fc_err err;     /* the first failure; functions return NULL after one */
};

static inline void *fc_stmt_take(struct fc_stmt_builder *b, size_t size)
{
    void *memory = b->err == FC_OK ? fc_arena_take(b->arena, size) : NULL;
    if (!memory && b->err == FC_OK)
        b->err = FC_E_NOMEM;
    return memory;
}

/* nodes.c */
char *fc_stmt_copy(struct fc_stmt_builder *b, struct fc_span text);
void fc_stmt_append(struct fc_stmt_builder *b, struct fc_stmt_list *list, const void *item);
struct fc_stmt_slot *fc_stmt_put(struct fc_stmt_builder *b, struct fc_stmt_table *table,
                                 uint32_t scope, struct fc_span text);
/* Finds or adds the node with an id. Data NULL: a new blank node. `global`: the id identifies the
 * node even if it is not an IRI. */
struct fc_stmt_draft *fc_stmt_node(struct fc_stmt_builder *b, struct fc_span id, bool global);
/* Adds the top-level items of an expanded JSON text. */
void fc_stmt_add_text(struct fc_stmt_builder *b, const struct fc_ld_items *items);
/* The key in `parts` for an object at this position. */
static inline struct fc_span fc_stmt_position(const uint8_t *const *at)
{
    return fc_span((const void *)at, sizeof *at);
}
static inline uint64_t fc_stmt_position_bit(const uint8_t *at)
{
    return (uint64_t)1 << (uintptr_t)at % 64;
}

/* subjects.c: before the texts are added, and after. */
void fc_stmt_expect_parts(struct fc_stmt_builder *b, const struct fc_envelope *envelope);
void fc_stmt_list_subjects(struct fc_stmt_builder *b, const struct fc_envelope *envelope,
                           struct fc_statements *out);

#endif
