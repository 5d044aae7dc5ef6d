/* JSON-LD 1.1 processor (https://www.w3.org/TR/json-ld11-api/, "API" below): expands documents,
 * compacts them, and converts them to RDF statements, in processing mode 1.1 or 1.0. It does no
 * I/O: remote contexts come from a callback and are compiled once for the reader's lifetime. Not
 * thread-safe.
 *
 * In strict mode, the specification's errors abort a document. In lenient mode, most of them become
 * warnings, and only the malformed value is skipped. */
#ifndef FC_STORE_RDF_JSONLD_JSONLD_H
#define FC_STORE_RDF_JSONLD_JSONLD_H

#include "store/rdf/graph/rdf.h"
#include "store/util/json/view.h"

/* Hard limits, enforced even in lenient mode, that keep time and memory proportional to the input
 * size. */
enum {
    FC_LD_DEPTH_MAX = FC_JSON_VIEW_DEPTH_MAX, /* nesting of arrays and objects */
    FC_LD_CONTEXTS_MAX = 64,                  /* in one list, and in a chain of remote contexts */
    FC_LD_TERM_BYTES_MAX = 4096,              /* a term's expansion */
    /* A step is a lookup, a definition or an IRI concatenation. A document gets FC_LD_STEPS, plus
     * FC_LD_STEPS_EACH for each of its bytes. */
    FC_LD_STEPS = 4 * 1024 * 1024,
    FC_LD_STEPS_EACH = 8,
    /* A document may use FC_LD_MEMORY bytes of memory, plus FC_LD_MEMORY_EACH for each of its
     * bytes. The input that needs the most for each byte is an array such as [0,0,0]. */
    FC_LD_MEMORY = 64 * 1024 * 1024,
    FC_LD_MEMORY_EACH = 160,
};

/* The specification's error codes (API, 9.6.1). The last three are our own, for cases that it
 * ignores silently: PREFIX for a term that is used as a prefix without being declared as one, KEY
 * for an undefined key, and ALONE for a value or list outside any property. */
#define FC_LD_CODE_TABLE(X)                                                                        \
    X(COLLIDING_KEYWORDS, "colliding keywords")                                                    \
    X(CONTEXT_OVERFLOW, "context overflow")                                                        \
    X(CYCLIC_IRI_MAPPING, "cyclic IRI mapping")                                                    \
    X(ID_VALUE, "invalid @id value")                                                               \
    X(IMPORT_VALUE, "invalid @import value")                                                       \
    X(INCLUDED_VALUE, "invalid @included value")                                                   \
    X(INDEX_VALUE, "invalid @index value")                                                         \
    X(NEST_VALUE, "invalid @nest value")                                                           \
    X(PREFIX_VALUE, "invalid @prefix value")                                                       \
    X(PROPAGATE_VALUE, "invalid @propagate value")                                                 \
    X(PROTECTED_VALUE, "invalid @protected value")                                                 \
    X(REVERSE_VALUE, "invalid @reverse value")                                                     \
    X(VERSION_VALUE, "invalid @version value")                                                     \
    X(BASE_DIRECTION, "invalid base direction")                                                    \
    X(BASE_IRI, "invalid base IRI")                                                                \
    X(CONTAINER_MAPPING, "invalid container mapping")                                              \
    X(CONTEXT_ENTRY, "invalid context entry")                                                      \
    X(CONTEXT_NULLIFICATION, "invalid context nullification")                                      \
    X(DEFAULT_LANGUAGE, "invalid default language")                                                \
    X(IRI_MAPPING, "invalid IRI mapping")                                                          \
    X(JSON_LITERAL, "invalid JSON literal")                                                        \
    X(KEYWORD_ALIAS, "invalid keyword alias")                                                      \
    X(LANGUAGE_MAP_VALUE, "invalid language map value")                                            \
    X(LANGUAGE_MAPPING, "invalid language mapping")                                                \
    X(LANGUAGE_TAGGED_STRING, "invalid language-tagged string")                                    \
    X(LANGUAGE_TAGGED_VALUE, "invalid language-tagged value")                                      \
    X(LOCAL_CONTEXT, "invalid local context")                                                      \
    X(REMOTE_CONTEXT, "invalid remote context")                                                    \
    X(REVERSE_PROPERTY, "invalid reverse property")                                                \
    X(REVERSE_PROPERTY_MAP, "invalid reverse property map")                                        \
    X(REVERSE_PROPERTY_VALUE, "invalid reverse property value")                                    \
    X(SCOPED_CONTEXT, "invalid scoped context")                                                    \
    X(SET_OR_LIST_OBJECT, "invalid set or list object")                                            \
    X(TERM_DEFINITION, "invalid term definition")                                                  \
    X(TYPE_MAPPING, "invalid type mapping")                                                        \
    X(TYPE_VALUE, "invalid type value")                                                            \
    X(TYPED_VALUE, "invalid typed value")                                                          \
    X(VALUE_OBJECT, "invalid value object")                                                        \
    X(VALUE_OBJECT_VALUE, "invalid value object value")                                            \
    X(VOCAB_MAPPING, "invalid vocab mapping")                                                      \
    X(KEYWORD_REDEFINITION, "keyword redefinition")                                                \
    X(LIST_OF_LISTS, "list of lists")                                                              \
    X(LOADING_DOCUMENT, "loading document failed")                                                 \
    X(LOADING_CONTEXT, "loading remote context failed")                                            \
    X(IRI_CONFUSED, "IRI confused with prefix")                                                    \
    X(PROCESSING_MODE, "processing mode conflict")                                                 \
    X(PROTECTED_REDEFINITION, "protected term redefinition")                                       \
    X(RECURSIVE_CONTEXT, "recursive context inclusion")                                            \
    X(PREFIX, "a prefix that is not said to be one")                                               \
    X(KEY, "a key that means nothing")                                                             \
    X(ALONE, "a value that belongs to nothing")

enum fc_ld_code {
    FC_LD_NO_CODE,
#define FC_LD_CODE_ENUM(name, text) FC_LD_##name,
    FC_LD_CODE_TABLE(FC_LD_CODE_ENUM)
#undef FC_LD_CODE_ENUM
};

/* A warning about a malformed key or value. Its strings are valid only during the callback. */
struct fc_ld_odd {
    enum fc_ld_code code;
    struct fc_span name;    /* as it is written */
    const uint8_t *at;      /* position in the document, or NULL in a remote context */
    const char *text;       /* what is wrong with it, and what was done about it */
    struct fc_span instead; /* with FC_LD_PREFIX, the prefix's IRI */
};

/* The error that made a document fail. */
struct fc_ld_fault {
    enum fc_ld_code code;  /* FC_LD_NO_CODE for invalid JSON or an exceeded limit */
    unsigned line, column; /* 0 if the error is not in this document */
    char text[200];        /* what is wrong and what to do */
};

enum fc_ld_direction { FC_LD_NO_DIRECTION, FC_LD_LTR, FC_LD_RTL };

/* How a string's @direction appears in statements. It is dropped, or is encoded in the literal's
 * datatype, or becomes a property of a blank node that replaces the literal. The last two are the
 * values of the option rdfDirection (API, 8.2). */
enum fc_ld_direction_mode { FC_LD_DROPPED, FC_LD_I18N_DATATYPE, FC_LD_COMPOUND_LITERAL };

/* A zeroed struct selects strict mode without remote contexts. The reader borrows the strings for
 * its lifetime. */
struct fc_ld_options {
    struct fc_span base; /* the document's base IRI; may be empty */
    /* The initial context as JSON, alone or under "@context". May be empty. */
    struct fc_span context;
    bool mode_1_0; /* process as JSON-LD 1.0, not 1.1 */
    bool utf8;     /* the caller has already validated all input as UTF-8 */
    enum fc_ld_direction_mode direction;
    void *ctx; /* passed to the callbacks */
    /* Appends the context document for a URL. Returns FC_E_MISSING if it is unknown, which causes a
     * warning, or FC_E_NOMEM. Without this callback, every context is unknown. */
    enum fc_err (*load)(void *ctx, struct fc_span address, struct fc_buf *text);
    /* The warning callback. It returns FC_OK to skip the value and continue, or an error to abort
     * with. Setting it selects lenient mode; in strict mode, exactly the specification's errors
     * abort.
     *
     * Lenient mode also reads two things that the specification does not. A term such as "ex":
     * {"@id": "http://example.org/"} works as a prefix without "@prefix": true, as in JSON-LD 1.0.
     * An object with its own "@context" is read even if it stands under an undefined key. */
    enum fc_err (*odd)(void *ctx, const struct fc_ld_odd *odd);
    /* Appends the resolution of a relative reference in an @id or @type. `base` is empty if there
     * is none. Without this callback, RFC 3986 section 5.2 applies, and a reference without a base
     * stays as it is. */
    enum fc_err (*resolve)(void *ctx, struct fc_span base, struct fc_span reference,
                           const uint8_t *at, struct fc_buf *out);
};

/* -- expanded form ----------------------------------------------------------------------------- */

/* A list of IRIs or blank node ids, such as a node's types. */
struct fc_ld_name {
    struct fc_ld_name *next;
    struct fc_span iri;
    const uint8_t *at; /* its position in the document */
};

struct fc_ld_items {
    struct fc_ld_item *first, *last;
};

/* One property of a node, with all its values. */
struct fc_ld_property {
    struct fc_ld_property *next;
    struct fc_span iri; /* or a blank node */
    uint32_t hash;      /* fc_json_view_hash of `iri` */
    const uint8_t *at;  /* where it first occurs in the document */
    /* The `note` of struct fc_ld_part, which all nodes with this key share. May be NULL. */
    uint32_t *cache_slot;
    struct fc_ld_items items;
};

struct fc_ld_properties {
    struct fc_ld_property *first, *last;
    uint32_t count;
    struct fc_ld_table *table; /* an index by IRI, once there are many */
};

enum fc_ld_kind { FC_LD_NODE, FC_LD_VALUE, FC_LD_LIST };

/* A node, value or list of a document in expanded form (JSON-LD 1.1, 9). A span whose data is NULL
 * is absent; all strings live as long as the document. */
struct fc_ld_item {
    struct fc_ld_item *next; /* next sibling */
    const uint8_t *at;       /* where it begins in the document */
    struct fc_span index;    /* @index */
    enum fc_ld_kind kind;
    union {
        struct { /* a value */
            const struct fc_json_view *value;
            struct fc_span type; /* an IRI, or "@json" */
            struct fc_span language;
            enum fc_ld_direction direction;
        };
        struct fc_ld_items list;
        struct { /* a node */
            struct fc_span id;
            /* Whether the node has @id and @graph. If the @id expands to null, `has_id` is set but
             * `id` is absent. */
            bool has_id, has_graph;
            struct fc_ld_name *types;
            struct fc_ld_properties properties;
            struct fc_ld_properties *reverse; /* may be NULL */
            struct fc_ld_items graph, included;
        };
    };
};

/* The reader. It processes one document at a time, and owns the results. */
struct fc_ld;
enum fc_err fc_ld_create(const struct fc_ld_options *options, struct fc_ld **ld);
void fc_ld_destroy(struct fc_ld *ld); /* NULL is fine */

/* Expands the document at the start of a text. The text must outlive the result, which is valid
 * until the next document. `*used` receives the document's length; if `used` is NULL, nothing may
 * follow it. Returns FC_E_FORMAT or FC_E_BOUND with details in fc_ld_fault, FC_E_NOMEM, or a
 * callback's error. */
enum fc_err fc_ld_expand(struct fc_ld *ld, struct fc_span text, size_t *used,
                         const struct fc_ld_items **items);
const struct fc_ld_fault *fc_ld_fault(const struct fc_ld *ld);

/* -- compacted --------------------------------------------------------------------------------- */

/* Compacts the items (API, 6), and appends them to `out` as JSON. `context` is JSON text: either a
 * context, or an object that has one under "@context". It becomes the first member of the output.
 * IRIs that it cannot shorten stay absolute. Returns the errors of fc_ld_expand. */
enum fc_err fc_ld_compact(struct fc_ld *ld, const struct fc_ld_items *items, struct fc_span context,
                          struct fc_buf *out);

/* -- statements -------------------------------------------------------------------------------- */

/* The indexes of a statement's `parts`, and their number. */
enum { FC_LD_SUBJECT, FC_LD_PREDICATE, FC_LD_OBJECT, FC_LD_GRAPH, FC_LD_TERMS };

/* One term of a statement. */
struct fc_ld_part {
    struct fc_rdf_term term;
    const uint8_t *at; /* its position in the document */
    /* A cache slot, initially 0, in which the consumer may store its id for the term, for later
     * statements with the same subject or property. May be NULL. */
    uint32_t *note;
};

/* A statement is valid only during the callback, but its strings live as long as the document. */
struct fc_ld_statement {
    /* Blank node labels start with a colon if they are from the document, else with a digit. The
     * graph's text is empty for the default graph. */
    const struct fc_ld_part *parts[FC_LD_TERMS];
};

typedef enum fc_err (*fc_ld_statement_fn)(void *ctx, const struct fc_ld_statement *statement);

/* Emits the document's statements (API, 8.1) unfiltered, including those with malformed terms.
 * The callback's notes stay with the items, so only one consumer may write them. Returns
 * FC_E_FORMAT with details in fc_ld_fault, FC_E_BOUND, FC_E_NOMEM, or the callback's error. */
enum fc_err fc_ld_to_rdf(struct fc_ld *ld, const struct fc_ld_items *items,
                         fc_ld_statement_fn callback, void *ctx);

/* Starts converting a document to statements, which fc_ld_next then emits. This is fc_ld_expand
 * with fc_ld_to_rdf, but a long list of nodes is expanded in batches, to save memory. `used` is as
 * for fc_ld_expand, and is valid after the first fc_ld_next. */
void fc_ld_open(struct fc_ld *ld, struct fc_span text, size_t *used);

/* Emits the statements of the next batch of top-level nodes. Their strings are valid until the next
 * call. Only a document that is a list of nodes has more than one batch. Sets `*more` to false if
 * no batch was left. Returns the errors of fc_ld_expand and fc_ld_to_rdf. */
enum fc_err fc_ld_next(struct fc_ld *ld, fc_ld_statement_fn callback, void *ctx, bool *more);

/* Whether a statement is valid RDF; the specification drops all others. `generalized` allows blank
 * nodes as properties. */
bool fc_ld_well_formed(const struct fc_ld_statement *statement, bool generalized);

#endif
