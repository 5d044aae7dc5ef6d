/* An entry as a graph that can be edited statement by statement and written again. Running out of
 * memory sets `err`; the functions then return harmless values. */
#ifndef FC_NODE_FORMATS_SHEET_MODEL_H
#define FC_NODE_FORMATS_SHEET_MODEL_H

#include "node/formats/sheet/fields.h"
#include "store/rdf/graph/rdf.h"
#include "store/util/arena.h"

struct fc_sheet_statement {
    struct fc_sheet_statement *next;
    const char *predicate;
    struct fc_sheet_node *node;             /* the object; NULL: it is a literal */
    const char *text, *datatype, *language; /* of a literal; "" if it has none */
};
struct fc_sheet_node {
    const char *iri; /* NULL: a blank node */
    struct fc_sheet_statement *first;
    struct fc_sheet_node *next, *queued;
    uint32_t number;
    uint32_t references;    /* in the document as it was loaded */
    bool reached, detached; /* from the subject: now; not even when it was loaded */
};
enum fc_sheet_origin {
    FC_ORIGIN_SHEET,
    FC_ORIGIN_IMPORT,
    FC_ORIGIN_OTHER,
    FC_ORIGIN_READ_ONLY, /* signed, or not fully understood: only its description was loaded */
};
struct fc_sheet_model { /* all zero is empty */
    struct fc_arena arena;
    struct fc_rdf *loaded, *written;
    struct fc_sheet_node *subject, *nodes, spare;
    const struct fc_sheet_node *main_plan; /* under "Price", not under "Other plans"; or NULL */
    uint32_t node_count;
    enum fc_sheet_origin origin;
    bool has_parts; /* then the graph has only some of its files */
    enum fc_err err;
};
void fc_sheet_model_finish(struct fc_sheet_model *model);
/* Starts the next entry, which is new if `document` is NULL. Frees all memory of the previous one.
 */
void fc_sheet_model_load(struct fc_sheet_model *model, const char *key,
                         const struct fc_span *document);
/* Replaces `out` with the entry as JSON-LD. FC_E_FORMAT and FC_E_BOUND: a value is not valid RDF.
 */
FC_MUST_USE enum fc_err fc_sheet_model_write(struct fc_sheet_model *model, struct fc_buf *out);

void *fc_sheet_alloc(struct fc_sheet_model *model, size_t size); /* zeroed; NULL: out of memory */
const char *fc_sheet_copy(struct fc_sheet_model *model, struct fc_span text);
/* A new node; `iri` and `type` may be NULL, and are borrowed like all strings here. */
struct fc_sheet_node *fc_sheet_node(struct fc_sheet_model *model, const char *iri,
                                    const char *type);
struct fc_sheet_statement fc_sheet_literal(const char *text, const char *datatype,
                                           const char *language);
struct fc_sheet_statement fc_sheet_link(struct fc_sheet_node *node);
void fc_sheet_add(struct fc_sheet_model *model, struct fc_sheet_node *node, const char *predicate,
                  struct fc_sheet_statement value);
/* The statement's `next` stays valid. */
void fc_sheet_remove(struct fc_sheet_node *node, const struct fc_sheet_statement *statement);

/* The predicate under which a node has a property, or would get it. */
const char *fc_sheet_predicate(const struct fc_sheet_node *node,
                               const struct fc_sheet_property *property);
/* The first statement from `from` on that has the predicate; NULL. */
struct fc_sheet_statement *fc_sheet_find(struct fc_sheet_statement *from, const char *predicate);
/* The first statement from `from` on that has the predicate and leads to a node; NULL. */
struct fc_sheet_statement *fc_sheet_find_link(struct fc_sheet_statement *from,
                                              const char *predicate);
/* The first statement of `node` that has the property and leads to a node; NULL. */
struct fc_sheet_statement *fc_sheet_first_link(const struct fc_sheet_node *node,
                                               const struct fc_sheet_property *property);
/* The statement that names a node; NULL. */
struct fc_sheet_statement *fc_sheet_label(const struct fc_sheet_node *node);
/* Moves the text into the model. */
const char *fc_sheet_keep(struct fc_sheet_model *model, struct fc_buf *text);

#endif
