/* The builder of a document's RDF graph, shared by the files that implement statements.h. All
 * memory comes from the document's arena.
 *
 * A document has one or more JSON texts: the document itself, and the payload of each JWT in it.
 * They are expanded as JSON-LD and added one by one. A text that only surrounds JWTs is called a
 * wrapper. Its nodes are not merged with those in the JWTs, so that it cannot add to what they have
 * signed.
 *
 * The envelope (envelope.h) lists the JSON objects that are the document's presentation,
 * credentials and subjects. These objects are called its parts. */
#ifndef FC_STORE_MODEL_DOCUMENT_STMT_BUILDER_H
#define FC_STORE_MODEL_DOCUMENT_STMT_BUILDER_H

#include "store/model/document/envelope.h"
#include "store/model/document/stmt_table.h"
#include "store/rdf/jsonld/jsonld.h"

/* This many prefixes and URLs are kept without a hash table, which suffices for most documents. */
enum { FC_STMT_FEW_TERMS = 48 };

/* The lookup tables that outlive the builder. */
struct fc_stmt_tables {
    /* The nodes by id. Each key of a table is qualified by a number, its scope. Ids that are valid
     * in the whole document have scope 0. Blank node labels, and the ids in a wrapper, are local to
     * their JSON text, and have that text's number as their scope. */
    struct fc_stmt_table nodes;
    /* The prefix definitions in the document's inline contexts, such as "ex":
     * "https://example.org/". */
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
    uint32_t property_count, type_cap;      /* `type_cap` is the capacity of `node.types` */
    uint32_t issuer_bit; /* for a credential, its issuer's bit (statements.h); else 0 */
    /* whether it has been put on the list of subjects or credentials */
    bool is_subject, is_credential;
};

/* The state while one graph is built. Besides the nodes, the builder collects three things for
 * struct fc_statements: which node each part of the envelope becomes, the URLs of the JSON-LD
 * contexts, and the issuers of the credentials. Each issuer gets a bit, with which the values in
 * its credentials are tagged. */
struct fc_stmt_builder {
    struct fc_arena *arena;
    struct fc_stmt_tables *tables;
    /* An index of the properties and types of those nodes that have too many for a linear
     * search. */
    struct fc_stmt_table names;
    /* Records which node each part of the envelope becomes. The key is the address at which the
     * part begins in the JSON text, and the value points to a struct fc_stmt_draft pointer. */
    struct fc_stmt_table parts;
    /* A Bloom filter of the addresses in `parts`, which saves the lookup for most other objects. */
    uint64_t part_bits;
    struct fc_stmt_table urls; /* removes duplicates from the next two lists */
    /* The URLs of the contexts and namespaces that the document names, and of the contexts that
     * could not be loaded. */
    struct fc_stmt_list context_urls, unknown_contexts;
    /* The drafts of all nodes, the drafts of the top-level nodes, and the ids of the issuers. */
    struct fc_stmt_list nodes, top_nodes, issuers;
    uint32_t issuer_bit; /* the issuer of the credential being added; 0 outside credentials */
    /* How much text may still be copied. It is limited because a short term can stand for a long
     * IRI. */
    size_t copy_bytes_left;
    uint32_t text_number; /* the number of the JSON text being added, from 1 */
    bool in_wrapper;      /* that text is a wrapper */
    enum fc_err err;      /* the first failure; functions return NULL after one */
};

static inline void *fc_stmt_alloc(struct fc_stmt_builder *builder, size_t size)
{
    void *memory = builder->err == FC_OK ? fc_arena_alloc(builder->arena, size) : nullptr;
    if (!memory && builder->err == FC_OK)
        builder->err = FC_E_NOMEM;
    return memory;
}

/* Returns a NUL-terminated copy, which is charged to `copy_bytes_left`. */
char *fc_stmt_copy(struct fc_stmt_builder *builder, struct fc_span text);
void fc_stmt_append(struct fc_stmt_builder *builder, struct fc_stmt_list *list, const void *item);

/* Like fc_stmt_table_put, but records a failure in the builder. */
struct fc_stmt_slot *fc_stmt_find_or_add_slot(struct fc_stmt_builder *builder,
                                              struct fc_stmt_table *table, uint32_t scope,
                                              struct fc_span text);

/* Finds or adds the node with an id. Objects with the same IRI or blank node label share one node.
 * Any other id, such as "42" in plain JSON, is shared only if `global` is set, and otherwise makes
 * a new node each time. An empty id always makes a new blank node. */
struct fc_stmt_draft *fc_stmt_node(struct fc_stmt_builder *builder, struct fc_span id, bool global);

/* Adds the top-level items of an expanded JSON text. */
void fc_stmt_add_top_level_items(struct fc_stmt_builder *builder, const struct fc_ld_items *items);

/* Returns the key in `parts` for the JSON object that begins at the address `*at`. The key consists
 * of the bytes of that pointer, and so borrows the variable that holds it. */
static inline struct fc_span fc_stmt_position_key(const uint8_t *const *at)
{
    return fc_span((const void *)at, sizeof *at);
}

/* Returns the bit in `part_bits` for the JSON object that begins at `at`. */
static inline uint64_t fc_stmt_position_bit(const uint8_t *at)
{
    return (uint64_t)1 << (uintptr_t)at % 64;
}

/* Registers the envelope's objects in `parts`. Call it before the texts are added. */
void fc_stmt_register_envelope_parts(struct fc_stmt_builder *builder,
                                     const struct fc_envelope *envelope);

/* Sets the written subjects, credentials and presentation. Call it after the texts are added. */
void fc_stmt_list_subjects(struct fc_stmt_builder *builder, const struct fc_envelope *envelope,
                           struct fc_statements *out);

/* Sets the subjects. Call it once the key is known. Fails with FC_E_NOMEM. */
enum fc_err fc_stmt_select_subjects(struct fc_statements *statements, struct fc_arena *arena);

/* Removes repeated values from each property. The value that stays gets the issuers of all its
 * copies. Lists are never equal, as in RDF. */
void fc_stmt_merge_duplicates(struct fc_stmt_builder *builder);

#endif
