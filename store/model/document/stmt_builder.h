/* The builder of a document's statements, shared by the files that implement statements.h. A
 * document has one or more JSON texts: itself, and the payload of each JWT. They are expanded and
 * added one by one. All memory comes from the document's arena. */
#ifndef FC_STORE_MODEL_DOCUMENT_STMT_BUILDER_H
#define FC_STORE_MODEL_DOCUMENT_STMT_BUILDER_H

#include "store/model/document/envelope.h"
#include "store/model/document/stmt_table.h"
#include "store/rdf/jsonld/jsonld.h"

/* This many prefixes and URLs are kept without a hash table, which suffices for most documents. */
enum { FC_STMT_FEW_TERMS = 48 };

/* The lookup tables that outlive the builder. */
struct fc_stmt_tables {
    /* Nodes by id, in scope 0. Blank node labels, and the ids in a wrapper, are local to their JSON
     * text, and have its number as their scope. */
    struct fc_stmt_table nodes;
    const struct fc_json_view *first_prefixes[FC_STMT_FEW_TERMS];
    uint32_t first_prefix_count;
    struct fc_stmt_table prefixes; /* those that did not fit into `first_prefixes` */
};

struct fc_stmt_list { /* a growable array in an arena; all zero is empty */
    const void **items;
    uint32_t count, cap;
};

/* A node under construction. Every struct fc_stmt_node is the first member of one of these. */
struct fc_stmt_draft {
    struct fc_stmt_node node;
    struct fc_stmt_property *last_property; /* the end of its list of properties */
    uint32_t property_count, type_cap;
    uint32_t issuer_bit;            /* if it is a credential */
    bool is_subject, is_credential; /* it is already listed as one */
};

struct fc_stmt_builder {
    struct fc_arena *arena;
    struct fc_stmt_tables *tables;
    struct fc_stmt_table names; /* the properties and types of nodes that have many */
    /* Maps the envelope's objects, by their position in the text, to the nodes that they become.
     * `part_bits` is a 64-bit Bloom filter of those positions. */
    struct fc_stmt_table parts;
    uint64_t part_bits;
    struct fc_stmt_table urls; /* removes duplicates from the next two lists */
    struct fc_stmt_list context_urls, unknown_contexts;
    struct fc_stmt_list nodes, top_nodes, issuers;
    uint32_t issuer_bit; /* of the credential being added */
    /* How much text may still be copied. It is limited because a short term can stand for a long
     * IRI. */
    size_t copy_bytes_left;
    uint32_t text_number; /* the number of the JSON text being added, from 1 */
    bool in_wrapper;      /* that text holds JWTs, so its nodes are not merged with theirs */
    enum fc_err err;      /* the first failure; functions return NULL after one */
};

static inline void *fc_stmt_alloc(struct fc_stmt_builder *builder, size_t size)
{
    void *memory = builder->err == FC_OK ? fc_arena_alloc(builder->arena, size) : NULL;
    if (!memory && builder->err == FC_OK)
        builder->err = FC_E_NOMEM;
    return memory;
}

/* Returns a NUL-terminated copy, which is charged to `copy_bytes_left`. */
char *fc_stmt_copy(struct fc_stmt_builder *builder, struct fc_span text);
void fc_stmt_append(struct fc_stmt_builder *builder, struct fc_stmt_list *list, const void *item);

/* Like fc_stmt_table_put, but records a failure in the builder. */
struct fc_stmt_slot *fc_stmt_put(struct fc_stmt_builder *builder, struct fc_stmt_table *table,
                                 uint32_t scope, struct fc_span text);

/* Finds or adds the node with an id. An empty id makes a new blank node. An id that is neither an
 * IRI nor a blank node label also makes a new node, unless `global` is set. */
struct fc_stmt_draft *fc_stmt_node(struct fc_stmt_builder *builder, struct fc_span id, bool global);

/* Adds the top-level items of an expanded JSON text. */
void fc_stmt_add_text(struct fc_stmt_builder *builder, const struct fc_ld_items *items);

/* Returns the key in `parts` for an object: the bytes of its pointer into the text. */
static inline struct fc_span fc_stmt_position(const uint8_t *const *at)
{
    return fc_span((const void *)at, sizeof *at);
}

static inline uint64_t fc_stmt_position_bit(const uint8_t *at)
{
    return (uint64_t)1 << (uintptr_t)at % 64;
}

/* Registers the envelope's objects in `parts`. Call it before the texts are added. */
void fc_stmt_expect_parts(struct fc_stmt_builder *builder, const struct fc_envelope *envelope);

/* Sets the subjects, credentials and presentation. Call it after the texts are added. */
void fc_stmt_list_subjects(struct fc_stmt_builder *builder, const struct fc_envelope *envelope,
                           struct fc_statements *out);

/* Makes a statement that the document repeats count once, with all its issuers. Lists are never
 * equal, as in RDF. */
void fc_stmt_merge_duplicates(struct fc_stmt_builder *builder);

#endif
