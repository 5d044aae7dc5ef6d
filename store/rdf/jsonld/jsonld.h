/* JSON-LD 1.1 (https://www.w3.org/TR/json-ld11-api/, "API" below): documents expanded and read into
 * statements, in processing mode 1.1 or 1.0. It opens nothing and fetches nothing: contexts that
 * are elsewhere come from a function that is handed in, and are compiled once for as long as the
 * reader lives. One thread at a time. */
#ifndef FC_STORE_RDF_JSONLD_JSONLD_H
#define FC_STORE_RDF_JSONLD_JSONLD_H

#include "store/json/view.h"
#include "store/rdf/graph/rdf.h"

/* What is refused whatever else is forgiven, so that no text takes more time or memory than its
 * size explains. */
enum {
    FC_LD_DEPTH_MAX = FC_JSON_VIEW_DEPTH_MAX, /* arrays and objects within one another */
    FC_LD_CONTEXTS_MAX = 64,       /* in one list, and of those elsewhere that lead to others */
    FC_LD_TERM_BYTES_MAX = 4096,   /* what a term stands for */
    FC_LD_STEPS = 4 * 1024 * 1024, /* words looked up, terms defined, IRIs put together: so many, */
    FC_LD_STEPS_EACH = 8,          /* and for each byte of the document so many more */
    FC_LD_MEMORY = 64 * 1024 * 1024, /* bytes, */
    FC_LD_MEMORY_EACH = 160,         /* and for each of the document: "0," takes most */
};

/* The specification's names of errors (API, 9.6.1), and from PREFIX on ours for what it passes
 * over. */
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
    FC_LD_NO_FAULT,
#define FC_LD_CODE_ENUM(name, text) FC_LD_##name,
    FC_LD_CODE_TABLE(FC_LD_CODE_ENUM)
#undef FC_LD_CODE_ENUM
};
const char *fc_ld_code_text(enum fc_ld_code code); /* as the specification writes it */

/* A key or a value that is not what it should be. */
struct fc_ld_odd {
    enum fc_ld_code code;
    struct fc_span name;    /* as it is written */
    const uint8_t *at;      /* where in the document; NULL: in a context from elsewhere */
    const char *text;       /* what is wrong with it, and what was done about it */
    struct fc_span instead; /* of a prefix: what it stands for */
};
struct fc_ld_fault {
    enum fc_ld_code code;  /* FC_LD_NO_FAULT: it is no JSON, or goes beyond a bound */
    unsigned line, column; /* 0: not in this document */
    char text[200];        /* what is wrong and what to do */
};

enum fc_ld_direction { FC_LD_UNSAID, FC_LD_LTR, FC_LD_RTL };
/* What becomes of directions in statements: nothing, or what API 8.2 calls so. */
enum fc_ld_direction_as { FC_LD_DROPPED, FC_LD_I18N_DATATYPE, FC_LD_COMPOUND_LITERAL };

struct fc_ld_options {      /* all zero: strict, and no context from elsewhere */
    struct fc_span base;    /* where the document is from; empty: nobody said */
    struct fc_span context; /* one to begin with, as JSON, alone or under "@context"; empty: none */
    bool mode_1_0;
    bool utf8; /* all texts are: it was made sure of */
    enum fc_ld_direction_as direction;
    void *ctx;
    /* Appends the document of a context, by its address. FC_E_MISSING: it is not known, which is
     * odd; FC_E_NOMEM. NULL: none is known. */
    enum fc_err (*load)(void *ctx, struct fc_span address, struct fc_buf *text);
    /* Told what is odd. FC_OK: it is left out, and the rest is read; another error ends the reading
     * with it. NULL: what the specification calls an error does, and nothing else. To whom it is
     * told a term for a namespace is a prefix also where its definition is an object that does not
     * say so, as in JSON-LD 1.0; and what has a context of its own is read also where its key means
     * nothing. */
    enum fc_err (*odd)(void *ctx, const struct fc_ld_odd *odd);
    /* Appends what a reference means that is no absolute IRI, as it is found in an @id or @type.
     * `base`: empty: there is none. NULL: RFC 3986, 5.2, or the reference itself without a base. */
    enum fc_err (*resolve)(void *ctx, struct fc_span base, struct fc_span reference,
                           const uint8_t *at, struct fc_buf *out);
};

/* -- expanded ---------------------------------------------------------------------------------- */

/* A document in expanded form (JSON-LD 1.1, 9): nodes, values and lists. A span whose data is NULL
 * is absent; all texts live as long as the document. */
struct fc_ld_name { /* an IRI or blank node that a node is typed with */
    struct fc_ld_name *next;
    struct fc_span iri;
    const uint8_t *at;
};
struct fc_ld_items {
    struct fc_ld_item *first, *last;
};
struct fc_ld_property {
    struct fc_ld_property *next;
    struct fc_span iri; /* or a blank node */
    uint32_t hash;
    const uint8_t *at; /* its first key */
    struct fc_ld_items items;
};
struct fc_ld_properties {
    struct fc_ld_property *first, *last;
    uint32_t count, cap;
    struct fc_ld_property **slots; /* a hash table, once there are many */
};
enum fc_ld_kind { FC_LD_NODE, FC_LD_VALUE, FC_LD_LIST };
struct fc_ld_item {
    struct fc_ld_item *next; /* beside it */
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
            bool has_id, has_graph; /* has_id without an id: it has one that means nothing */
            struct fc_ld_name *types;
            struct fc_ld_properties properties;
            struct fc_ld_properties *reverse; /* NULL: none */
            struct fc_ld_items graph, included;
        };
    };
};

struct fc_ld;
FC_MUST_USE enum fc_err fc_ld_create(const struct fc_ld_options *options, struct fc_ld **ld);
void fc_ld_destroy(struct fc_ld *ld); /* NULL is fine */

/* Expands the document that a text begins with, which must stay as long as what comes out of it:
 * until the next one. `*used`: where it ends; NULL: nothing may follow it. FC_E_FORMAT and
 * FC_E_BOUND with the fault; FC_E_NOMEM; what `odd` and `load` end it with. */
FC_MUST_USE enum fc_err fc_ld_expand(struct fc_ld *ld, struct fc_span text, size_t *used,
                                     const struct fc_ld_items **items);
const struct fc_ld_fault *fc_ld_fault(const struct fc_ld *ld);

/* -- compacted --------------------------------------------------------------------------------- */

/* Appends what the items say as JSON under a context (API, 6), which is given as JSON itself, alone
 * or under "@context", and is written in front of it. IRIs that the context cannot shorten stay
 * absolute. Errors as fc_ld_expand. */
FC_MUST_USE enum fc_err fc_ld_compact(struct fc_ld *ld, const struct fc_ld_items *items,
                                      struct fc_span context, struct fc_buf *out);

/* -- statements -------------------------------------------------------------------------------- */

enum { FC_LD_SUBJECT, FC_LD_PREDICATE, FC_LD_OBJECT, FC_LD_GRAPH, FC_LD_TERMS };
struct fc_ld_part {
    struct fc_rdf_term term;
    const uint8_t *at; /* where it is from */
    /* Whoever takes the statement may note here what it made of the term, for others with the same
     * subject or property: 0 at first. NULL: there are none. */
    uint32_t *note;
};
struct fc_ld_statement { /* borrowed for the call; texts stay as long as what was read */
    /* Labels of blank nodes begin with a colon when the document gave them, else with a digit. The
     * graph has an empty text in the default graph. */
    const struct fc_ld_part *parts[FC_LD_TERMS];
};
typedef enum fc_err (*fc_ld_take)(void *ctx, const struct fc_ld_statement *statement);

/* Hands out what the document says (API, 8.1) as it says it, also where a term is no well-formed
 * one. FC_E_FORMAT with the fault; FC_E_BOUND, FC_E_NOMEM; what `take` ends it with. */
FC_MUST_USE enum fc_err fc_ld_to_rdf(struct fc_ld *ld, const struct fc_ld_items *items,
                                     fc_ld_take take, void *ctx);
/* Reads a document into statements: what it says expanded, and in that order, at a fraction of the
 * time. `used` as fc_ld_expand has it, and right once a part was read. */
void fc_ld_open(struct fc_ld *ld, struct fc_span text, size_t *used);
/* Hands out what the next part of it says, whose texts stay until the one after it: a document that
 * is a list of nodes has many. `*more`: false: there was none. Errors of both functions above. */
FC_MUST_USE enum fc_err fc_ld_next(struct fc_ld *ld, fc_ld_take take, void *ctx, bool *more);
/* Whether RDF has such a statement; the specification leaves out any other. `generalized`: with
 * blank nodes for properties. */
bool fc_ld_well_formed(const struct fc_ld_statement *statement, bool generalized);

#endif
