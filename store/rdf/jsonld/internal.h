/* JSON-LD processor internals, in dependency order: spelling, reader, table, words, iri,
 * definition, term, remote_context, settings, context, context_cache, property, values, the files
 * in store/rdf/jsonld/object.h, expand; literal, to_rdf; fast_path, parts; lossless, plain. */
#ifndef FC_STORE_RDF_JSONLD_INTERNAL_H
#define FC_STORE_RDF_JSONLD_INTERNAL_H

#include <string.h>

#include "store/rdf/jsonld/jsonld.h"
#include "store/util/hash_table.h"

/* -- lexical.c --------------------------------------------------------------------------------- */

#define FC_LD_KEYWORD_TABLE(X)                                                                     \
    X(BASE, "@base")                                                                               \
    X(CONTAINER, "@container")                                                                     \
    X(CONTEXT, "@context")                                                                         \
    X(DIRECTION, "@direction")                                                                     \
    X(GRAPH, "@graph")                                                                             \
    X(ID, "@id")                                                                                   \
    X(IMPORT, "@import")                                                                           \
    X(INCLUDED, "@included")                                                                       \
    X(INDEX, "@index")                                                                             \
    X(JSON, "@json")                                                                               \
    X(LANGUAGE, "@language")                                                                       \
    X(LIST, "@list")                                                                               \
    X(NEST, "@nest")                                                                               \
    X(NONE, "@none")                                                                               \
    X(PREFIX, "@prefix")                                                                           \
    X(PROPAGATE, "@propagate")                                                                     \
    X(PROTECTED, "@protected")                                                                     \
    X(REVERSE, "@reverse")                                                                         \
    X(SET, "@set")                                                                                 \
    X(TYPE, "@type")                                                                               \
    X(VALUE, "@value")                                                                             \
    X(VERSION, "@version")                                                                         \
    X(VOCAB, "@vocab")

enum fc_ld_keyword {
    FC_LD_NO_KEYWORD,
#define FC_LD_KEYWORD_ENUM(name, text) FC_LD_AT_##name,
    FC_LD_KEYWORD_TABLE(FC_LD_KEYWORD_ENUM)
#undef FC_LD_KEYWORD_ENUM
        FC_LD_KEYWORDS
};
#define FC_LD_BIT(keyword) (1u << (keyword))

enum fc_ld_keyword fc_ld_keyword(struct fc_span text);
struct fc_span fc_ld_keyword_text(enum fc_ld_keyword keyword);
bool fc_ld_like_keyword(struct fc_span text); /* "@" and letters: reserved for future keywords */
/* A scheme, a colon, and no white space. */
bool fc_ld_is_iri(struct fc_span text);
bool fc_ld_is_blank(struct fc_span text); /* "_:" */
/* The end of a compact IRI's prefix: a colon after the first character; 0: none. */
size_t fc_ld_prefix_len(struct fc_span text);

/* -- reader.c ---------------------------------------------------------------------------------- */

struct fc_ld_context;
struct fc_ld_document { /* a remote context */
    struct fc_ld_document *next;
    struct fc_span address;
    const struct fc_json_view *context; /* the value of its "@context"; NULL: it has none */
    bool missing;                       /* unknown and already reported: it has no effect */
};

struct fc_ld_rest { /* state of a document that is read in parts */
    size_t *used;
    bool parts, done;       /* it has parts; otherwise it was read whole */
    struct fc_span context; /* the value of its "@context"; data NULL: none */
    const uint8_t *at;      /* the next node */
};

struct fc_ld {
    struct fc_ld_options options;
    struct fc_arena shared;        /* remote contexts, for the reader's lifetime */
    struct fc_arena arena;         /* the current document */
    struct fc_arena *into;         /* the arena in use */
    struct fc_ld_document *loaded; /* in `shared` */
    struct fc_ld_context *nothing; /* no context at all; in `shared` */
    struct fc_span text;           /* of the document */
    struct fc_ld_items items;      /* its result */
    struct fc_ld_rest rest;
    uint64_t steps;    /* remaining */
    uint32_t blanks;   /* blank node labels issued */
    struct fc_buf buf; /* scratch buffer */
    struct fc_ld_fault fault;
    unsigned defining;                     /* term definitions that wait for one another */
    const struct fc_ld_lossless *lossless; /* NULL: not in that mode */
    struct {
        uint64_t steps;             /* that were spent on its contents */
        uint32_t contexts;          /* in it */
        struct fc_ld_name *unknown; /* remote contexts that the one being added lacks */
    } cache;                        /* of lossless mode, in `shared` */
};

/* In lossless mode, what is allocated between these two calls belongs to the cache. */
struct fc_ld_outside {
    struct fc_arena *into;
    uint64_t steps;
};
static inline struct fc_ld_outside fc_ld_cache_enter(struct fc_ld *ld)
{
    const struct fc_ld_outside outside = {ld->into, ld->steps};
    if (ld->lossless)
        ld->into = &ld->shared;
    return outside;
}
static inline void fc_ld_cache_leave(struct fc_ld *ld, struct fc_ld_outside outside)
{
    if (ld->into != outside.into)
        ld->cache.steps += outside.steps - ld->steps;
    ld->into = outside.into;
}

/* Begins a document. */
void fc_ld_start(struct fc_ld *ld, struct fc_span text);
/* Parses a part of the document like fc_json_view_read, reporting errors at their position in the
 * document. */
FC_MUST_USE enum fc_err fc_ld_view(struct fc_ld *ld, struct fc_span text, size_t *used,
                                   const struct fc_json_view **view);
/* Allocates zeroed memory from `into`. NULL: fc_ld_no_memory gives the reason. */
static inline void *fc_ld_new(struct fc_ld *ld, size_t size)
{
    void *taken = fc_arena_take(ld->into, size);
    return taken ? memset(taken, 0, size) : NULL;
}
FC_MUST_USE enum fc_err fc_ld_join(struct fc_ld *ld, struct fc_span a, struct fc_span b,
                                   struct fc_span *out);
/* Reports a warning; FC_OK: continue without the value. */
FC_MUST_USE enum fc_err fc_ld_odd(struct fc_ld *ld, enum fc_ld_code code, struct fc_span name,
                                  const uint8_t *at, const char *text);
/* Fails with FC_E_FORMAT, even in lenient mode. */
FC_MUST_USE enum fc_err fc_ld_refuse(struct fc_ld *ld, enum fc_ld_code code, struct fc_span name,
                                     const uint8_t *at, const char *text);
/* A member's key or a value's text, for messages. */
struct fc_span fc_ld_named(const struct fc_json_view *value);
/* A value as a list: the items of an array, or `*one`, set to the single value. */
const struct fc_json_view *fc_ld_listed(const struct fc_json_view *value, struct fc_json_view *one);

/* -- hash_table.c ------------------------------------------------------------------------------ */

struct fc_ld_table { /* all zero is empty */
    struct fc_hash_table
        index;    /* of positions in `items`. In the arena: never reserve or finish it */
    void **items; /* in the order in which they were added */
};
/* Errors as from fc_ld_no_memory. */
FC_MUST_USE enum fc_err fc_ld_table_add(struct fc_ld *ld, struct fc_ld_table *table, uint32_t hash,
                                        void *item);
/* The slots that a probe has passed over. They count as steps, because input can be crafted to
 * cause hash collisions. */
static inline uint32_t fc_ld_table_skipped(const struct fc_hash_probe *probe)
{
    return probe->table->cap > 0 ? probe->at - probe->hash - 1 : 0;
}

/* -- term_table.c ------------------------------------------------------------------------------ */

struct fc_ld_iri { /* neither: undefined */
    enum fc_ld_keyword keyword;
    struct fc_span text;
};
struct fc_ld_term { /* a term definition (API, 4.1) */
    struct fc_ld_iri iri;
    struct fc_ld_iri type; /* @id, @vocab, @json, @none or a datatype */
    struct fc_span language, index, nest;
    enum fc_ld_direction direction;
    bool has_language, has_direction, prefix, protect, reverse;
    bool namespace;     /* not a prefix, although it ends like one and @prefix is not false */
    unsigned container; /* a bit for each keyword */
    const struct fc_json_view *context; /* its scoped context */
    struct fc_span base_url;            /* the base URL of that context */
};

enum fc_ld_state { FC_LD_KNOWN, FC_LD_PENDING, FC_LD_AT_WORK };
struct fc_ld_word { /* a string that was looked up or defined in a context */
    struct fc_span name;
    enum fc_ld_state state;
    const struct fc_json_view *entry; /* its definition in the current context */
    const struct fc_ld_term *term;    /* NULL: none */
    bool expanded, relative;          /* `iri` is known; it equals the name itself */
    bool property;                    /* it is the name of a property */
    enum fc_ld_keyword likely;        /* of an undefined "id" or "type" */
    uint32_t iri_hash;
    uint32_t note;        /* for the consumer of statements with this property */
    struct fc_ld_iri iri; /* its expansion as a property */
};
struct fc_ld_made { /* cached result of applying another context to this one */
    struct fc_ld_made *next;
    const struct fc_json_view *local;
    unsigned how;
    struct fc_ld_context *context;
};
struct fc_ld_context {                /* an active context; immutable once built */
    struct fc_ld_context *outer;      /* has the terms that are not defined here */
    struct fc_ld_context *previous;   /* restored in the next nested node; may be NULL */
    struct fc_ld_context *stands_for; /* the equal shared context; may be NULL */
    struct fc_ld_table words;
    struct fc_span base, vocab, language; /* data NULL: none */
    enum fc_ld_direction direction;
    uint32_t protected_count;
    bool ready;     /* complete: lookups are cached */
    bool scoped;    /* some term has a scoped context */
    size_t aliases; /* length of the longest keyword alias */
    uint32_t depth; /* the number of outer contexts */
    struct fc_ld_made *made;
    struct fc_ld_cached *cached;         /* the same in lossless mode */
    const struct fc_ld_choices *choices; /* for compaction: store/rdf/jsonld/compact.h */
};

/* A new context that inherits from `outer`; NULL: out of memory. */
struct fc_ld_context *fc_ld_context_derive(struct fc_ld *ld, struct fc_ld_context *outer);
/* Finds a word, or adds it with its definition from outer contexts. */
FC_MUST_USE enum fc_err fc_ld_word(struct fc_ld *ld, struct fc_ld_context *context,
                                   struct fc_span name, uint32_t hash, struct fc_ld_word **word);
/* A word in this context itself, or NULL. */
struct fc_ld_word *fc_ld_word_here(const struct fc_ld_context *context, struct fc_span name,
                                   uint32_t hash);
/* The definition in force; NULL: there is none. */
const struct fc_ld_term *fc_ld_term_find(struct fc_ld *ld, const struct fc_ld_context *context,
                                         struct fc_span name, uint32_t hash);

/* -- iri.c ------------------------------------------------------------------------------------- */

/* IRI expansion (API, 5.2) with `vocab`; `*relative`: the result is just the input. */
FC_MUST_USE enum fc_err fc_ld_expand_name(struct fc_ld *ld, struct fc_ld_context *context,
                                          struct fc_span name, uint32_t hash, struct fc_ld_iri *iri,
                                          bool *relative);
/* The word for a member's key, with its expansion. */
FC_MUST_USE enum fc_err fc_ld_expand_key(struct fc_ld *ld, struct fc_ld_context *context,
                                         struct fc_span name, uint32_t hash,
                                         struct fc_ld_word **word);
enum { FC_LD_AS_WORD = 1 }; /* with `vocab` */
/* The same with `document relative`: for an id, a type, or a term used as a value. */
FC_MUST_USE enum fc_err fc_ld_expand_id(struct fc_ld *ld, struct fc_ld_context *context,
                                        struct fc_span text, const uint8_t *at, unsigned how,
                                        struct fc_ld_iri *iri);
/* Resolves a reference against `base`. */
FC_MUST_USE enum fc_err fc_ld_resolve(struct fc_ld *ld, struct fc_span base, struct fc_span text,
                                      const uint8_t *at, struct fc_span *out);

/* -- term_definition.c ------------------------------------------------------------------------- */

struct fc_ld_local { /* a context being processed */
    struct fc_ld_context *context;
    struct fc_span base_url;
    bool protect, override;
};
/* Create Term Definition (API, 4.2). */
FC_MUST_USE enum fc_err fc_ld_define(struct fc_ld *ld, const struct fc_ld_local *local,
                                     struct fc_ld_word *word);

/* -- remote_context.c -------------------------------------------------------------------------- */

/* Loads the document at a URL; `at` is the value that refers to it. */
FC_MUST_USE enum fc_err fc_ld_load(struct fc_ld *ld, struct fc_span address,
                                   const struct fc_json_view *at, struct fc_ld_document **document);

/* In lossless mode, notes a remote context that cannot be loaded. */
FC_MUST_USE enum fc_err fc_ld_note_unknown(struct fc_ld *ld, struct fc_span address);

/* -- context.c --------------------------------------------------------------------------------- */

enum {
    FC_LD_OVERRIDE = 1,
    FC_LD_NO_PROPAGATE = 2
}; /* protected terms may be overridden; type-scoped */
/* Context Processing (API, 4.1). */
FC_MUST_USE enum fc_err fc_ld_context_apply(struct fc_ld *ld, struct fc_ld_context *active,
                                            const struct fc_json_view *local,
                                            struct fc_span base_url, unsigned how,
                                            struct fc_ld_context **result);
/* The same for a term's scoped context; cached, since many values use it. */
FC_MUST_USE enum fc_err fc_ld_context_scope(struct fc_ld *ld, struct fc_ld_context *active,
                                            const struct fc_ld_term *term, unsigned how,
                                            struct fc_ld_context **result);
/* Processes a context given as JSON text, alone or under "@context", on an empty context; `*read`
 * is its value. */
FC_MUST_USE enum fc_err fc_ld_context_given(struct fc_ld *ld, struct fc_span text,
                                            struct fc_ld_context **result,
                                            const struct fc_json_view **read);
/* The initial context of a document. */
FC_MUST_USE enum fc_err fc_ld_context_begin(struct fc_ld *ld, struct fc_ld_context **result);

/* -- context_cache.c --------------------------------------------------------------------------- */

/* In lossless mode, apply a term's scoped context, or an object's own, to `*context`. */
FC_MUST_USE enum fc_err fc_ld_cache_scope(struct fc_ld *ld, const struct fc_ld_term *term,
                                          unsigned how, struct fc_ld_context **context);
FC_MUST_USE enum fc_err fc_ld_cache_embedded(struct fc_ld *ld, const struct fc_json_view *local,
                                             struct fc_ld_context **context);

/* -- property.c -------------------------------------------------------------------------------- */

void fc_ld_append(struct fc_ld_items *items, struct fc_ld_item *item);
void fc_ld_append_all(struct fc_ld_items *items, struct fc_ld_items more);
struct fc_ld_item *fc_ld_item(struct fc_ld *ld, enum fc_ld_kind kind, const uint8_t *at);
/* Finds or adds the property with this name. */
FC_MUST_USE enum fc_err fc_ld_property(struct fc_ld *ld, struct fc_ld_properties *properties,
                                       struct fc_span iri, uint32_t hash, const uint8_t *at,
                                       struct fc_ld_property **property);

/* -- values.c ---------------------------------------------------------------------------------- */

/* Value Expansion (API, 5.3). */
FC_MUST_USE enum fc_err fc_ld_value(struct fc_ld *ld, struct fc_ld_context *context,
                                    const struct fc_ld_term *term, const struct fc_json_view *value,
                                    struct fc_ld_item **item);
/* Its two cases: under some terms a string is a node id, */
bool fc_ld_names_node(const struct fc_ld_term *term, const struct fc_json_view *value);
FC_MUST_USE enum fc_err fc_ld_reference(struct fc_ld *ld, struct fc_ld_context *context,
                                        const struct fc_ld_term *term,
                                        const struct fc_json_view *value, struct fc_span *id);
/* ... and anything else is a value, whose fields are set except for its sibling link. */
void fc_ld_literal_value(const struct fc_ld_context *context, const struct fc_ld_term *term,
                         const struct fc_json_view *value, struct fc_ld_item *item);
/* Whether an object under a term with @container @language is a language map. */
bool fc_ld_is_language_map(const struct fc_ld *ld, const struct fc_json_view *map);
FC_MUST_USE enum fc_err fc_ld_language_map(struct fc_ld *ld, struct fc_ld_context *context,
                                           const struct fc_ld_term *term,
                                           const struct fc_json_view *map,
                                           struct fc_ld_items *items);
/* Applies a map key to the item under it. */
FC_MUST_USE enum fc_err fc_ld_take_key(struct fc_ld *ld, struct fc_ld_context *context,
                                       const struct fc_ld_term *term,
                                       const struct fc_json_view *key, struct fc_ld_item **item);

/* -- literal.c --------------------------------------------------------------------------------- */

/* The text of `*term` is NULL if there is none. */
FC_MUST_USE enum fc_err fc_ld_literal(struct fc_ld *ld, const struct fc_ld_item *item,
                                      struct fc_rdf_term *term);

/* -- to_rdf.c ---------------------------------------------------------------------------------- */

struct fc_ld_handing { /* the consumer of statements, and their graph */
    struct fc_ld *ld;
    fc_ld_take take;
    void *ctx;
    struct fc_ld_part graph;
};
struct fc_ld_handing fc_ld_handing(struct fc_ld *ld, fc_ld_take take, void *ctx);
FC_MUST_USE enum fc_err fc_ld_say(const struct fc_ld_handing *h, const struct fc_ld_part *s,
                                  const struct fc_ld_part *p, const struct fc_ld_part *o);
/* The term for an expanded id: an IRI or a blank node. */
void fc_ld_resource(struct fc_ld_part *part, struct fc_span iri, const uint8_t *at, uint32_t *note);
/* A node as a term; a node without an id is given a blank node label. */
FC_MUST_USE enum fc_err fc_ld_subject(struct fc_ld *ld, struct fc_ld_item *node, uint32_t *note,
                                      struct fc_ld_part *subject);
FC_MUST_USE enum fc_err fc_ld_hand_types(const struct fc_ld_handing *h,
                                         const struct fc_ld_part *subject,
                                         const struct fc_ld_item *node);
FC_MUST_USE enum fc_err fc_ld_hand_literal(const struct fc_ld_handing *h,
                                           const struct fc_ld_part *s, const struct fc_ld_part *p,
                                           const struct fc_ld_item *value);
/* Emits the values of a property, with their own statements. */
FC_MUST_USE enum fc_err fc_ld_hand_values(const struct fc_ld_handing *h, const struct fc_ld_part *s,
                                          const struct fc_ld_part *p,
                                          const struct fc_ld_items *values);
/* Emits the statements of top-level nodes. */
FC_MUST_USE enum fc_err fc_ld_hand_nodes(const struct fc_ld_handing *h,
                                         const struct fc_ld_items *nodes);

#endif
