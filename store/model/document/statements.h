/* Reads a document into an RDF graph: a list of nodes, each with its types and properties. Here a
 * "node" is always a node of that graph.
 *
 * All entries are read through this interface. It opens JWTs, verifiable credentials and
 * presentations, and passes their JSON to the JSON-LD processor. How a document is spelled
 * (aliases, @nest, maps, nested or flattened) does not show in the result.
 *
 * Unlike strict JSON-LD it drops nothing: a member that no context defines becomes a property
 * without an IRI, so plain JSON is read too. Named graphs are merged.
 *
 * All strings are NUL-terminated UTF-8. Everything lives in the arena given to the reader, and
 * lists are in document order. */
#ifndef FC_STORE_MODEL_DOCUMENT_STATEMENTS_H
#define FC_STORE_MODEL_DOCUMENT_STATEMENTS_H

#include "store/rdf/contexts/contexts.h"
#include "store/util/arena.h"

struct fc_stmt_name {  /* of a property or a class */
    const char *iri;   /* NULL if no context defines the name or its prefix */
    const char *local; /* the end of the IRI, or the name as written without its prefix */
};

enum fc_stmt_kind {
    FC_STMT_STRING,
    FC_STMT_NUMBER,  /* `text` is the JSON number as written */
    FC_STMT_BOOLEAN, /* `text` is "true" or "false" */
    FC_STMT_JSON,    /* a JSON literal (@json); `text` is its JSON */
    FC_STMT_NODE,
    FC_STMT_LIST,
};

struct fc_stmt_value {
    const struct fc_stmt_value *next;
    enum fc_stmt_kind kind;
    uint32_t issuers;                  /* bit i is set if the document's issuers[i] states it */
    const char *text;                  /* of a literal; else NULL */
    const char *language;              /* NULL if untagged */
    const char *datatype;              /* an IRI; may be NULL */
    const struct fc_stmt_node *node;   /* of FC_STMT_NODE; nodes may form cycles */
    const struct fc_stmt_value *items; /* of FC_STMT_LIST */
};

struct fc_stmt_property { /* one for each name */
    const struct fc_stmt_property *next;
    struct fc_stmt_name name;
    const struct fc_stmt_value *values; /* at least one */
};

struct fc_stmt_node {  /* everything that the document states about one subject */
    const char *id;    /* an IRI or any other string; NULL for a blank node */
    const char *label; /* of a blank node, as written after "_:"; may be NULL */
    const struct fc_stmt_name *types;
    uint32_t type_count;
    uint32_t number; /* its position in `nodes`, for tables of visited nodes */
    const struct fc_stmt_property *properties; /* NULL if the node is only referred to */
};

/* A node that the document may be about: a credential's subject, the node whose id is the entry's
 * key, a node that nothing refers to, or a dataset or service that such a catalogue lists. */
struct fc_stmt_subject {
    const struct fc_stmt_node *node;
    const struct fc_stmt_node *credential; /* the credential that it is a subject of, or NULL */
};

/* A document may hold credentials from several issuers, so each value has a bit mask of the issuers
 * that state it. This is the number of bits. Any further issuers share the last one. */
enum { FC_STMT_ISSUERS = 32 };
/* The mask of a value that was copied in from another entry (graft.h). */
static constexpr uint32_t FC_STMT_GRAFTED = UINT32_MAX;

struct fc_statements {
    const struct fc_stmt_node *const *nodes;
    const struct fc_stmt_subject *subjects;
    /* The subjects, and every other node that is written at the top level, as all nodes of a
     * flattened graph are. The governors' rules judge by this list, because all releases must reach
     * the same verdicts. */
    const struct fc_stmt_subject *written_subjects;
    /* If a credential came in a JWT, its missing id, issuer and dates are filled in from the JWT's
     * claims (jti, iss, nbf, exp). */
    const struct fc_stmt_node *const *credentials;
    /* the ids of the credentials' issuers; "" stands for a missing one */
    const char *const *issuers;
    uint32_t node_count, subject_count, written_subject_count, credential_count, issuer_count;
    const struct fc_stmt_node *root;         /* the only top-level node; else NULL */
    const struct fc_stmt_node *presentation; /* the outermost one; may be NULL */

    /* The next members describe the document's form rather than its graph. */
    const char *media_type;   /* application/ld+json, application/vc+jwt, ... */
    const char *proof;        /* "none", "jwt", "enveloped", "jws-2020" or "data-integrity" */
    bool is_did_document;     /* it is a DID document */
    bool is_product_offering; /* its subject has the members of TM Forum's ProductOffering */
    const char *const *context_urls;     /* the remote contexts and the namespaces that it names */
    const char *const *unknown_contexts; /* those remote contexts that could not be loaded */
    uint32_t context_url_count, unknown_context_count;

    /* The key for the document's entry: the credential's own id, else its subject's, else NULL. It
     * is taken from the JSON as written, so no context changes it. It may be longer than
     * FC_KEY_BYTES_MAX. */
    const char *key;
    /* If no id was usable as the key, this names what was used instead, such as "URL". Otherwise it
     * is NULL. */
    const char *key_substitute;
    /* If the id was too long, so that `key` has its hash instead, this is the id's length.
     * Otherwise it is 0. */
    size_t overlong_id_bytes;

    const struct fc_stmt_tables *tables; /* for the lookups below */
};

/* Use all zeros for an entry that is already stored. */
struct fc_statements_options {
    bool strict;                        /* for a new document: reject duplicate names and U+0000 */
    const struct fc_contexts *contexts; /* besides the built-in ones; may be NULL */
};

/* Reads a document. Valid JSON is never rejected for being invalid JSON-LD: what the processor
 * cannot expand is read by its member names. Fails with FC_E_JSON, FC_E_BOUND or FC_E_NOMEM, and
 * gives details in `error` unless that is NULL. Thread-safe. */
enum fc_err fc_statements_read(struct fc_span document, const struct fc_statements_options *options,
                               struct fc_arena *arena, struct fc_statements *out,
                               struct fc_error *error);

/* Returns the bit that stands for a credential's issuer in the values' masks. Returns 0 if
 * `credential` is NULL. */
uint32_t fc_stmt_issuer_bit(const struct fc_stmt_node *credential);

/* Returns the mask of all issuers that state a value of this node. */
uint32_t fc_stmt_issuers_of(const struct fc_stmt_node *node);

/* Removes from a node every value that this issuer does not state. Its types stay. */
void fc_stmt_keep_issuer(const struct fc_stmt_node *node, uint32_t bit);

/* Returns the node with this id, or NULL if the document states nothing about it. Use it to follow
 * a reference that is written as a string. Compact IRIs are not expanded. */
const struct fc_stmt_node *fc_statements_find(const struct fc_statements *statements,
                                              const char *id);

/* Expands a string such as "ex:terms" with the document's prefixes. Returns an absolute IRI as it
 * is, and NULL for any other text or when out of memory. */
const char *fc_statements_iri(const struct fc_statements *statements, struct fc_arena *arena,
                              const char *text);

/* The values of a property, by its IRI or by its local name in any namespace. `node` may be NULL.
 */
const struct fc_stmt_value *fc_stmt_values(const struct fc_stmt_node *node, const char *iri);
const struct fc_stmt_value *fc_stmt_values_named(const struct fc_stmt_node *node,
                                                 const char *local);
bool fc_stmt_has_type_named(const struct fc_stmt_node *node, const char *local);

/* A literal's text or a node's id. NULL for NULL, a list or a blank node. */
const char *fc_stmt_text(const struct fc_stmt_value *value);

#endif
