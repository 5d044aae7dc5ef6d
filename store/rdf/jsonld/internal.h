/* What the steps of JSON-LD have of one another, in the order in which they build on each other:
 * spelling, reader, words, iri, definition, term, elsewhere, settings, context, property, values,
 * what store/rdf/jsonld/object.h names, expand; literal, to_rdf; straight, parts. */
#ifndef FC_STORE_RDF_JSONLD_INTERNAL_H
#define FC_STORE_RDF_JSONLD_INTERNAL_H

#include <string.h>

#include "store/rdf/jsonld/jsonld.h"

/* -- spelling.c -------------------------------------------------------------------------------- */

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
bool fc_ld_like_keyword(struct fc_span text); /* "@" and letters: kept for keywords to come */
/* A scheme, a colon, and no white space. */
bool fc_ld_is_iri(struct fc_span text);
bool fc_ld_is_blank(struct fc_span text); /* "_:" */
/* Where the prefix of a name ends: a colon that is not its first character; 0: it has none. */
size_t fc_ld_prefix_len(struct fc_span text);

/* -- reader.c ---------------------------------------------------------------------------------- */

struct fc_ld_context;
struct fc_ld_document { /* a context from elsewhere */
    struct fc_ld_document *next;
    struct fc_span address;
    const struct fc_json_view *context; /* the value of its "@context"; NULL: it has none */
    bool missing;                       /* it is not known, and was told: nothing follows from it */
};

struct fc_ld_rest { /* of a document that is read part by part */
    size_t *used;
    bool parts, done;       /* it has parts; else it is one, which was read */
    struct fc_span context; /* the value of its "@context"; data NULL: none */
    const uint8_t *at;      /* the next node */
};

struct fc_ld {
    struct fc_ld_options options;
    struct fc_arena shared;        /* contexts from elsewhere, as long as the reader lives */
    struct fc_arena arena;         /* the document at hand */
    struct fc_arena *into;         /* which of them is being filled */
    struct fc_ld_document *loaded; /* in `shared` */
    struct fc_ld_context *nothing; /* no context at all; in `shared` */
    struct fc_span text;           /* of the document */
    struct fc_ld_items items;      /* what it comes to */
    struct fc_ld_rest rest;
    uint64_t steps;    /* that are left */
    uint32_t blanks;   /* nodes that were given a name */
    struct fc_buf buf; /* for a moment */
    struct fc_ld_fault fault;
};

/* Begins a document. */
void fc_ld_start(struct fc_ld *ld, struct fc_span text);
/* Reads a part of the document's text as fc_json_view_read does, a fault told in its place. */
FC_MUST_USE enum fc_err fc_ld_view(struct fc_ld *ld, struct fc_span text, size_t *used,
                                   const struct fc_json_view **view);
void fc_ld_say_bound(struct fc_ld *ld); /* that it stands for more than is read */
/* A part of `into`, all zero. NULL: fc_ld_no_memory says why. */
void *fc_ld_new(struct fc_ld *ld, size_t size);
FC_MUST_USE static inline enum fc_err fc_ld_no_memory(struct fc_ld *ld)
{
    if (ld->into->full)
        fc_ld_say_bound(ld);
    return fc_arena_fault(ld->into);
}
/* FC_E_BOUND, with the fault, once the steps are used up. */
FC_MUST_USE static inline enum fc_err fc_ld_spend(struct fc_ld *ld, uint64_t steps)
{
    if (steps > ld->steps) {
        fc_ld_say_bound(ld);
        return FC_E_BOUND;
    }
    ld->steps -= steps;
    return FC_OK;
}
FC_MUST_USE enum fc_err fc_ld_join(struct fc_ld *ld, struct fc_span a, struct fc_span b,
                                   struct fc_span *out);
/* Tells what is odd; FC_OK: go on without it. */
FC_MUST_USE enum fc_err fc_ld_odd(struct fc_ld *ld, enum fc_ld_code code, struct fc_span name,
                                  const uint8_t *at, const char *text);
/* Ends the reading, whoever is told: FC_E_FORMAT. */
FC_MUST_USE enum fc_err fc_ld_refuse(struct fc_ld *ld, enum fc_ld_code code, struct fc_span name,
                                     const uint8_t *at, const char *text);
/* The name of a member or the text of a value, for telling. */
struct fc_span fc_ld_named(const struct fc_json_view *value);
/* A value as a list: the items of an array, or `*one`, which becomes the value alone. */
const struct fc_json_view *fc_ld_listed(const struct fc_json_view *value, struct fc_json_view *one);

/* -- words.c ----------------------------------------------------------------------------------- */

struct fc_ld_iri { /* neither: it means nothing */
    enum fc_ld_keyword keyword;
    struct fc_span text;
};
struct fc_ld_term { /* a term definition (API, 4.1) */
    struct fc_ld_iri iri;
    struct fc_ld_iri type; /* @id, @vocab, @json, @none or a datatype */
    struct fc_span language, index, nest;
    enum fc_ld_direction direction;
    bool has_language, has_direction, prefix, protect, reverse;
    bool namespace;     /* no prefix, although it ends like one and nothing says that it is none */
    unsigned container; /* a bit for each keyword */
    const struct fc_json_view *context; /* for what stands in it */
    struct fc_span base_url;            /* where that context is from */
};

enum fc_ld_state { FC_LD_KNOWN, FC_LD_PENDING, FC_LD_AT_WORK };
struct fc_ld_word { /* a text in a context, once it was asked for or defined */
    struct fc_ld_word *next;
    struct fc_span name;
    uint32_t hash;
    enum fc_ld_state state;
    const struct fc_json_view *entry; /* what the context at hand says of it */
    const struct fc_ld_term *term;    /* NULL: none */
    bool expanded, relative;          /* `iri` is known; it is no more than the name itself */
    bool property;                    /* it is the name of one */
    uint32_t iri_hash;
    uint32_t note;        /* of whoever takes statements with this property */
    struct fc_ld_iri iri; /* what it means as a property */
};
struct fc_ld_made { /* the context that another one comes to within this one */
    struct fc_ld_made *next;
    const struct fc_json_view *local;
    unsigned how;
    struct fc_ld_context *context;
};
struct fc_ld_context {                /* an active context; never changed once it is made */
    struct fc_ld_context *outer;      /* has the words that are not defined here */
    struct fc_ld_context *previous;   /* in force again within the next node; NULL */
    struct fc_ld_context *stands_for; /* the shared one that it is; NULL */
    struct fc_ld_word **slots;
    uint32_t count, cap;
    struct fc_span base, vocab, language; /* data NULL: none */
    enum fc_ld_direction direction;
    uint32_t protected_count;
    bool ready;     /* made: what is asked for is remembered */
    bool scoped;    /* some term has a context of its own */
    size_t aliases; /* how long the longest term is that stands for a keyword */
    struct fc_ld_made *made;
    const struct fc_ld_choices *choices; /* for compaction: store/rdf/jsonld/compact.h */
};

/* One that says what `outer` does; NULL: no memory. */
struct fc_ld_context *fc_ld_context_derive(struct fc_ld *ld, struct fc_ld_context *outer);
/* Finds a word, or enters it with what is known of it further out. */
FC_MUST_USE enum fc_err fc_ld_word(struct fc_ld *ld, struct fc_ld_context *context,
                                   struct fc_span name, uint32_t hash, struct fc_ld_word **word);
/* One that the context has itself; NULL. */
struct fc_ld_word *fc_ld_word_here(const struct fc_ld_context *context, struct fc_span name,
                                   uint32_t hash);
/* The definition in force; NULL: there is none. */
const struct fc_ld_term *fc_ld_term_find(struct fc_ld *ld, const struct fc_ld_context *context,
                                         struct fc_span name, uint32_t hash);

/* -- iri.c ------------------------------------------------------------------------------------- */

/* IRI expansion (API, 5.2) with `vocab`; `*relative`: it is no more than the text itself. */
FC_MUST_USE enum fc_err fc_ld_expand_name(struct fc_ld *ld, struct fc_ld_context *context,
                                          struct fc_span name, uint32_t hash, struct fc_ld_iri *iri,
                                          bool *relative);
/* The word for the name of a member, with what it means. */
FC_MUST_USE enum fc_err fc_ld_expand_key(struct fc_ld *ld, struct fc_ld_context *context,
                                         struct fc_span name, uint32_t hash,
                                         struct fc_ld_word **word);
enum { FC_LD_AS_WORD = 1 }; /* with `vocab` */
/* The same with `document relative`: an id, a type, a word among values. */
FC_MUST_USE enum fc_err fc_ld_expand_id(struct fc_ld *ld, struct fc_ld_context *context,
                                        struct fc_span text, const uint8_t *at, unsigned how,
                                        struct fc_ld_iri *iri);
/* What a reference means at `base`. */
FC_MUST_USE enum fc_err fc_ld_resolve(struct fc_ld *ld, struct fc_span base, struct fc_span text,
                                      const uint8_t *at, struct fc_span *out);

/* -- definition.c ------------------------------------------------------------------------------ */

/* The members of a definition, by keyword. */
struct fc_ld_parts {
    const struct fc_json_view *is[FC_LD_KEYWORDS];
    const struct fc_json_view *other; /* one that belongs in no definition */
    bool simple;                      /* a text, not an object */
};
void fc_ld_read_parts(const struct fc_json_view *value, struct fc_ld_parts *parts);
bool fc_ld_is_container(unsigned bits); /* keywords that go together as @container */
/* Whether two definitions are the same but for their protection. */
bool fc_ld_same_term(const struct fc_ld_term *a, const struct fc_ld_term *b);
/* "@type" may be said to be a set, or protected, and no more. */
bool fc_ld_is_type_definition(const struct fc_ld_parts *parts, const struct fc_json_view *value);

/* -- term.c ------------------------------------------------------------------------------------ */

struct fc_ld_local { /* a context that is being taken in */
    struct fc_ld_context *context;
    struct fc_span base_url;
    bool protect, override;
};
/* Create Term Definition (API, 4.2). */
FC_MUST_USE enum fc_err fc_ld_define(struct fc_ld *ld, const struct fc_ld_local *local,
                                     struct fc_ld_word *word);

/* -- elsewhere.c ------------------------------------------------------------------------------- */

/* The document at an address; `at` names it. */
FC_MUST_USE enum fc_err fc_ld_load(struct fc_ld *ld, struct fc_span address,
                                   const struct fc_json_view *at, struct fc_ld_document **document);

/* -- settings.c -------------------------------------------------------------------------------- */

struct fc_ld_entries { /* of a context, by keyword; those of @import count where it has none itself
                        */
    const struct fc_json_view *is[FC_LD_KEYWORDS];
    const struct fc_json_view *imported; /* NULL: nothing is */
};
/* Sets what the entries say of everything. */
FC_MUST_USE enum fc_err fc_ld_set(struct fc_ld *ld, struct fc_ld_context *context,
                                  const struct fc_ld_entries *entries);

/* -- context.c --------------------------------------------------------------------------------- */

enum {
    FC_LD_OVERRIDE = 1,
    FC_LD_NO_PROPAGATE = 2
}; /* protected terms may be changed; type-scoped */
/* Context Processing (API, 4.1). */
FC_MUST_USE enum fc_err fc_ld_context_apply(struct fc_ld *ld, struct fc_ld_context *active,
                                            const struct fc_json_view *local,
                                            struct fc_span base_url, unsigned how,
                                            struct fc_ld_context **result);
/* The same for the context of a term, remembered: many values have it. */
FC_MUST_USE enum fc_err fc_ld_context_scope(struct fc_ld *ld, struct fc_ld_context *active,
                                            const struct fc_ld_term *term, unsigned how,
                                            struct fc_ld_context **result);
/* A context as a text of JSON, alone or under "@context", on top of nothing; `*read` is its value.
 */
FC_MUST_USE enum fc_err fc_ld_context_given(struct fc_ld *ld, struct fc_span text,
                                            struct fc_ld_context **result,
                                            const struct fc_json_view **read);
/* What holds at the start of a document. */
FC_MUST_USE enum fc_err fc_ld_context_begin(struct fc_ld *ld, struct fc_ld_context **result);

/* -- property.c -------------------------------------------------------------------------------- */

void fc_ld_append(struct fc_ld_items *items, struct fc_ld_item *item);
void fc_ld_append_all(struct fc_ld_items *items, struct fc_ld_items more);
struct fc_ld_item *fc_ld_item(struct fc_ld *ld, enum fc_ld_kind kind, const uint8_t *at);
/* The property of that name, which is added when it is not there. */
FC_MUST_USE enum fc_err fc_ld_property(struct fc_ld *ld, struct fc_ld_properties *properties,
                                       struct fc_span iri, uint32_t hash, const uint8_t *at,
                                       struct fc_ld_property **property);

/* -- values.c ---------------------------------------------------------------------------------- */

/* Value Expansion (API, 5.3). */
FC_MUST_USE enum fc_err fc_ld_value(struct fc_ld *ld, struct fc_ld_context *context,
                                    const struct fc_ld_term *term, const struct fc_json_view *value,
                                    struct fc_ld_item **item);
/* What it is made of: under some terms a text is the name of a node, */
bool fc_ld_names_node(const struct fc_ld_term *term, const struct fc_json_view *value);
FC_MUST_USE enum fc_err fc_ld_reference(struct fc_ld *ld, struct fc_ld_context *context,
                                        const struct fc_ld_term *term,
                                        const struct fc_json_view *value, struct fc_span *id);
/* ... and all else a value, of which all is set but what is beside it. */
void fc_ld_literal_value(const struct fc_ld_context *context, const struct fc_ld_term *term,
                         const struct fc_json_view *value, struct fc_ld_item *item);
/* Whether an object under a term with @container @language has texts by their languages. */
bool fc_ld_is_language_map(const struct fc_ld *ld, const struct fc_json_view *map);
FC_MUST_USE enum fc_err fc_ld_language_map(struct fc_ld *ld, struct fc_ld_context *context,
                                           const struct fc_ld_term *term,
                                           const struct fc_json_view *map,
                                           struct fc_ld_items *items);
/* An item out of a map takes in the key that it stood under. */
FC_MUST_USE enum fc_err fc_ld_take_key(struct fc_ld *ld, struct fc_ld_context *context,
                                       const struct fc_ld_term *term,
                                       const struct fc_json_view *key, struct fc_ld_item **item);

/* -- literal.c --------------------------------------------------------------------------------- */

/* The text of `*term` is NULL when there is none. */
FC_MUST_USE enum fc_err fc_ld_literal(struct fc_ld *ld, const struct fc_ld_item *item,
                                      struct fc_rdf_term *term);

/* -- to_rdf.c ---------------------------------------------------------------------------------- */

struct fc_ld_handing { /* to whom statements go, and in which graph they are */
    struct fc_ld *ld;
    fc_ld_take take;
    void *ctx;
    struct fc_ld_part graph;
};
struct fc_ld_handing fc_ld_handing(struct fc_ld *ld, fc_ld_take take, void *ctx);
FC_MUST_USE enum fc_err fc_ld_say(const struct fc_ld_handing *h, const struct fc_ld_part *s,
                                  const struct fc_ld_part *p, const struct fc_ld_part *o);
/* What an expanded text names: an IRI, or a blank node. */
void fc_ld_resource(struct fc_ld_part *part, struct fc_span iri, const uint8_t *at, uint32_t *note);
/* A node as a term; one without an id gets a name, and keeps it. */
FC_MUST_USE enum fc_err fc_ld_subject(struct fc_ld *ld, struct fc_ld_item *node, uint32_t *note,
                                      struct fc_ld_part *subject);
FC_MUST_USE enum fc_err fc_ld_hand_types(const struct fc_ld_handing *h,
                                         const struct fc_ld_part *subject,
                                         const struct fc_ld_item *node);
FC_MUST_USE enum fc_err fc_ld_hand_literal(const struct fc_ld_handing *h,
                                           const struct fc_ld_part *s, const struct fc_ld_part *p,
                                           const struct fc_ld_item *value);
/* Values of a property, with all that they say themselves. */
FC_MUST_USE enum fc_err fc_ld_hand_values(const struct fc_ld_handing *h, const struct fc_ld_part *s,
                                          const struct fc_ld_part *p,
                                          const struct fc_ld_items *values);
/* What nodes say that stand alone. */
FC_MUST_USE enum fc_err fc_ld_hand_nodes(const struct fc_ld_handing *h,
                                         const struct fc_ld_items *nodes);

#endif
