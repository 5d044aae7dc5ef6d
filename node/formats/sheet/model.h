/* An entry as an RDF graph that can be edited statement by statement and written back. The model
 * owns all nodes and statements, which last until it loads the next entry. Strings that are passed
 * in are borrowed, and must last as long. Running out of memory sets `err`, and the functions then
 * return harmless values. */
#ifndef FC_NODE_FORMATS_SHEET_MODEL_H
#define FC_NODE_FORMATS_SHEET_MODEL_H

#include "node/formats/sheet/fields.h"
#include "store/rdf/graph/rdf.h"
#include "store/util/arena.h"

struct fc_sheet_statement {
    struct fc_sheet_statement *next;
    const char *predicate, *local_name;     /* set them with fc_sheet_set_predicate */
    struct fc_sheet_node *node;             /* the object, or NULL if that is a literal */
    const char *text, *datatype, *language; /* of a literal; "" if it has none */
};

struct fc_sheet_node {
    const char *iri;                  /* NULL for a blank node */
    struct fc_sheet_statement *first; /* the statements that it is the subject of */
    struct fc_sheet_node *next;       /* in the list of all nodes */
    struct fc_sheet_node *queued;     /* the next node to visit during a traversal */
    uint64_t name_filter;             /* a Bloom filter of its statements' local names */
    uint32_t number;                  /* unique; used in a blank node's label */
    uint32_t references;              /* links to it in the document as it was loaded */
    bool reached;                     /* the last traversal found it, so it is written */
    bool has_price_column;            /* it is a plan that "Other plans" does not list */
    bool detached;                    /* it was unreachable when loaded, and is kept regardless */
};

/* What produced the entry's document. */
enum fc_sheet_origin {
    FC_ORIGIN_SHEET,  /* the import of a sheet; also any new entry */
    FC_ORIGIN_IMPORT, /* the import of a catalogue */
    FC_ORIGIN_OTHER,  /* anything else that can be edited */
    /* The document is signed, or cannot be parsed without loss, so it must not be rewritten. The
     * model holds only the DCAT description that is derived from it. */
    FC_ORIGIN_READ_ONLY,
};

/* A zeroed model is empty and ready to use. */
struct fc_sheet_model {
    struct fc_arena arena;
    struct fc_rdf *loaded, *written; /* the graphs that are read and written, kept for reuse */
    struct fc_sheet_node *subject;   /* the offer itself */
    struct fc_sheet_node *nodes;     /* the list of all nodes */
    struct fc_sheet_node spare;      /* returned in place of a node that cannot be allocated */
    /* The plan under "Price", whose currency is the default for the others; or NULL. */
    const struct fc_sheet_node *main_plan;
    uint32_t node_count;
    enum fc_sheet_origin origin;
    /* The dataset is so large that it keeps distributions in further entries, called parts. The
     * graph lacks those distributions. */
    bool has_parts;
    bool is_listed; /* see fc_sheet_listed_document */
    enum fc_err err;
};

void fc_sheet_model_finish(struct fc_sheet_model *model);

/* Starts the next entry, which is new if `document` is NULL. Frees all memory of the previous one.
 */
void fc_sheet_model_load(struct fc_sheet_model *model, const char *key,
                         const struct fc_span *document);

/* Replaces `out` with the entry as JSON-LD. Returns FC_E_FORMAT or FC_E_BOUND if a value is not
 * valid RDF. */
enum fc_err fc_sheet_model_write(struct fc_sheet_model *model, struct fc_buf *out);

/* Returns zeroed memory that the model owns, or NULL if memory ran out. */
void *fc_sheet_alloc(struct fc_sheet_model *model, size_t size);

/* Returns a NUL-terminated copy that the model owns, or "" if memory ran out. */
const char *fc_sheet_copy_text(struct fc_sheet_model *model, struct fc_span text);

/* Creates a node. `iri` and `type` may be NULL. */
struct fc_sheet_node *fc_sheet_node(struct fc_sheet_model *model, const char *iri,
                                    const char *type);

/* These two make the object of a statement, to be passed to fc_sheet_add_statement. */
struct fc_sheet_statement fc_sheet_literal(const char *text, const char *datatype,
                                           const char *language);
struct fc_sheet_statement fc_sheet_link_to(struct fc_sheet_node *node);
void fc_sheet_add_statement(struct fc_sheet_model *model, struct fc_sheet_node *node,
                            const char *predicate, struct fc_sheet_statement value);

/* Changes the predicate of one of the node's statements. */
void fc_sheet_set_predicate(struct fc_sheet_node *node, struct fc_sheet_statement *statement,
                            const char *predicate);

/* Returns false if none of the node's predicates has a local name in `names`, a list such as
 * " name title ". True is only likely. Most searches are for properties that a node lacks, and this
 * spares them its statements. */
bool fc_sheet_may_have(const struct fc_sheet_node *node, const char *names);

/* Unlinks a statement. Its `next` stays valid, so a loop may remove its current statement. */
void fc_sheet_remove_statement(struct fc_sheet_node *node,
                               const struct fc_sheet_statement *statement);

/* Returns the predicate under which the node has a property, which may be an alias. Defaults to the
 * property's own IRI. */
const char *fc_sheet_predicate(const struct fc_sheet_node *node,
                               const struct fc_sheet_property *property);

/* Returns the first statement with the predicate, starting at `from`, or NULL. */
struct fc_sheet_statement *fc_sheet_find_statement(struct fc_sheet_statement *from,
                                                   const char *predicate);

/* Like fc_sheet_find_statement, but skips literals. */
struct fc_sheet_statement *fc_sheet_find_link(struct fc_sheet_statement *from,
                                              const char *predicate);

/* Returns the first statement that links `node` to another node by the property or an alias, or
 * NULL. */
struct fc_sheet_statement *fc_sheet_first_link(const struct fc_sheet_node *node,
                                               const struct fc_sheet_property *property);

/* Returns the literal that names a node, such as its foaf:name, or NULL. */
struct fc_sheet_statement *fc_sheet_label(const struct fc_sheet_node *node);

/* Copies a buffer into the model as a string, and frees the buffer. */
const char *fc_sheet_adopt_buf(struct fc_sheet_model *model, struct fc_buf *text);

#endif
