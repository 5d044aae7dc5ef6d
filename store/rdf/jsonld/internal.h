/* Internals of the JSON-LD processor, grouped by the file that implements them, lowest layer first.
 * "API" is https://www.w3.org/TR/json-ld11-api/. As there, a "term" is a short name that a context
 * defines, a "local" context is the JSON value of an "@context", and the "active" context is the
 * sum of the local contexts in force. A "scoped" context is a local context inside a term's
 * definition, which applies only where that term is used.
 *
 * A reader (struct fc_ld) works in one of three modes. Strict mode fails on the specification's
 * errors. Lenient mode warns and skips the malformed value. Lossless mode (lossless.h) is lenient,
 * and also keeps what the specification would drop, such as undefined keys. In every mode, work is
 * counted in "steps" against a budget for each document (reader.h).
 *
 * Everything is allocated from the reader's two arenas, and nothing is freed singly. A span with
 * NULL data is absent. A struct fc_json_view is a parsed JSON value. `at` is a position in the
 * input, for messages, and `hash` is fc_json_view_hash of the name beside it. */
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

/* A keyword's bit in a set of keywords. */
#define FC_LD_BIT(keyword) (1u << (keyword))

/* Returns FC_LD_NO_KEYWORD, which is 0, if the text is not a keyword. */
enum fc_ld_keyword fc_ld_keyword(struct fc_span text);
struct fc_span fc_ld_keyword_text(enum fc_ld_keyword keyword);

/* Whether the text is "@" followed by letters, a form that is reserved for future keywords. */
bool fc_ld_has_keyword_form(struct fc_span text);

/* Whether the text starts with a scheme and a colon, and has no white space. */
bool fc_ld_is_iri(struct fc_span text);

/* Whether the text starts with "_:". */
bool fc_ld_is_blank(struct fc_span text);

/* Returns the length of a compact IRI's prefix, up to the first colon, or 0 if it has none. */
size_t fc_ld_prefix_len(struct fc_span text);

/* -- thread_context.c -------------------------------------------------------------------------- */

struct fc_ld_context;

/* An inline "@context", compiled by inline_context.c. */
struct fc_ld_inline_context {
    struct fc_arena arena;         /* holds `context` */
    struct fc_ld_context *context; /* NULL if it cannot be cached */
    uint64_t steps;                /* that compiling it took */
    size_t len;
    uint8_t text[]; /* its JSON */
};

void fc_ld_inline_context_destroy(struct fc_ld_inline_context *cached); /* NULL is fine */

/* Takes ownership of the thread's context. Returns NULL if there is none. */
struct fc_ld_inline_context *fc_ld_thread_context_take(void);

/* Gives a context to the thread, in place of any other. NULL has no effect. */
void fc_ld_thread_context_put(struct fc_ld_inline_context *cached);

/* -- reader.c ---------------------------------------------------------------------------------- */

/* A loaded remote context document. */
struct fc_ld_document {
    struct fc_ld_document *next;
    struct fc_span url;
    const struct fc_json_view *context; /* the value of its "@context", or NULL */
    bool missing;                       /* unknown and already reported: it has no effect */
};

/* The progress of fc_ld_next through a document. A document that is a list of nodes is read in
 * parts, each of which is a run of consecutive nodes. Any other document is read at once. */
struct fc_ld_progress {
    size_t *used;           /* receives the document's length; may be NULL */
    bool has_parts;         /* the document can be read in parts */
    bool done;              /* a document without parts has been read */
    struct fc_span context; /* the JSON text of its "@context", if any */
    const uint8_t *at;      /* the next node */
};

/* The reader. One reader processes many documents in turn, and keeps the remote contexts that it
 * has compiled. A remote context is one that a document names by URL. */
struct fc_ld {
    struct fc_ld_options options;
    struct fc_arena shared;              /* remote contexts, for the reader's lifetime */
    struct fc_arena arena;               /* the current document */
    struct fc_arena *current_arena;      /* the one of the two that allocations now come from */
    struct fc_ld_document *loaded;       /* the list of remote contexts; in `shared` */
    struct fc_ld_context *empty_context; /* the context that all others derive from; in `shared` */
    struct fc_span text;                 /* of the document */
    struct fc_ld_items items;            /* the result of fc_ld_expand */
    struct fc_ld_progress progress;
    struct fc_ld_inline_context *inline_context; /* taken from the thread's cache; may be NULL */
    uint64_t steps_left;                         /* the remaining work budget */
    uint32_t blank_count;                        /* blank node labels issued */
    struct fc_buf buf;                           /* scratch buffer */
    struct fc_ld_fault error;
    unsigned definition_depth; /* nesting of term definitions that depend on one another */
    const struct fc_ld_lossless *lossless; /* NULL except in lossless mode */
    /* Lossless mode keeps every processed context in `shared`, for later documents.
     * fc_ld_lossless_end uses `steps` and `contexts` to decide whether this cache has grown too
     * large for the reader to be reused. */
    struct {
        uint64_t steps;             /* spent on building its contents */
        uint32_t contexts;          /* how many it holds */
        struct fc_ld_name *unknown; /* URLs that failed to load for the context being added */
    } cache;
};

/* The warning callback, `options.odd`, selects lenient mode. */
static inline bool fc_ld_is_lenient(const struct fc_ld *ld)
{
    return ld->options.odd != nullptr;
}

/* What fc_ld_cache_leave needs to undo fc_ld_cache_enter. */
struct fc_ld_cache_mark {
    struct fc_arena *arena;
    uint64_t steps_left;
};

/* In lossless mode, redirects allocations to the shared arena, so that they outlive the document.
 * Has no effect in other modes. The caller must pass the result to fc_ld_cache_leave. */
static inline struct fc_ld_cache_mark fc_ld_cache_enter(struct fc_ld *ld)
{
    const struct fc_ld_cache_mark saved = {ld->current_arena, ld->steps_left};
    if (ld->lossless)
        ld->current_arena = &ld->shared;
    return saved;
}

/* Restores the previous arena, and adds the steps spent since fc_ld_cache_enter to the cache's
 * total. */
static inline void fc_ld_cache_leave(struct fc_ld *ld, struct fc_ld_cache_mark saved)
{
    if (ld->current_arena != saved.arena)
        ld->cache.steps += saved.steps_left - ld->steps_left;
    ld->current_arena = saved.arena;
}

/* Frees the previous document, and resets the limits and the error for a new one. */
void fc_ld_begin_document(struct fc_ld *ld, struct fc_span text);

/* Parses a part of the document like fc_json_view_read, reporting errors at their position in the
 * document. */
enum fc_err fc_ld_parse_json(struct fc_ld *ld, struct fc_span text, size_t *used,
                             const struct fc_json_view **view);

/* Allocates zeroed memory from the current arena. If it returns NULL, fc_ld_no_memory gives the
 * error. */
static inline void *fc_ld_alloc(struct fc_ld *ld, size_t size)
{
    void *memory = fc_arena_alloc(ld->current_arena, size);
    return memory ? memset(memory, 0, size) : nullptr;
}

/* Concatenates two strings in the current arena. With an empty `b`, this copies `a`. */
enum fc_err fc_ld_concat(struct fc_ld *ld, struct fc_span a, struct fc_span b, struct fc_span *out);

/* Reports a malformed key or value. FC_OK means that the caller continues without it. In strict
 * mode it fails with FC_E_FORMAT, unless the specification ignores the case. */
enum fc_err fc_ld_warn(struct fc_ld *ld, enum fc_ld_code code, struct fc_span name,
                       const uint8_t *at, const char *message);

/* Fails with FC_E_FORMAT, even in lenient mode. */
enum fc_err fc_ld_fail(struct fc_ld *ld, enum fc_ld_code code, struct fc_span name,
                       const uint8_t *at, const char *message);

/* Returns a member's key, or else a string's text, for messages. */
struct fc_span fc_ld_display_name(const struct fc_json_view *value);

/* Returns the first item for a loop over a value that may or may not be an array. Any other value
 * is copied to `*single` as a list of one. */
const struct fc_json_view *fc_ld_as_list(const struct fc_json_view *value,
                                         struct fc_json_view *single);

/* -- hash_table.c ------------------------------------------------------------------------------ */

/* A hash table of pointers. A zeroed struct is an empty table. */
struct fc_ld_table {
    /* Maps hashes to positions in `items`. The arena owns the slots, so the hash table's own
     * functions must never grow or free them. */
    struct fc_hash_table index;
    void **items; /* in the order in which they were added */
};

/* Adds an item, growing the table if needed. Fails with the errors of fc_ld_no_memory. */
enum fc_err fc_ld_table_add(struct fc_ld *ld, struct fc_ld_table *table, uint32_t hash, void *item);

/* Returns how many slots a lookup has examined beyond the first. (`probe->at` starts at the hash,
 * and grows by one for each slot.) Callers count these slots as steps, because input can be crafted
 * to cause hash collisions. */
static inline uint32_t fc_ld_table_skipped(const struct fc_hash_probe *probe)
{
    return probe->table->cap > 0 ? probe->at - probe->hash - 1 : 0;
}

/* -- term_table.c ------------------------------------------------------------------------------ */

/* The result of IRI expansion: a keyword or an IRI. If neither is set, it is null. */
struct fc_ld_iri {
    enum fc_ld_keyword keyword;
    struct fc_span text;
};

/* A term definition (API, 4.1). */
struct fc_ld_term {
    struct fc_ld_iri iri;  /* what the term expands to */
    struct fc_ld_iri type; /* @id, @vocab, @json, @none or a datatype */
    /* The strings under @language, @index and @nest in the definition. Each may be absent. */
    struct fc_span language, index, nest;
    enum fc_ld_direction direction;
    /* `has_language` and `has_direction` are set if the definition has that keyword, even as null.
     * It then overrides the context's default. `prefix` allows the term as the prefix of a compact
     * IRI. `protect` and `reverse` stand for @protected and @reverse. */
    bool has_language, has_direction, prefix, protect, reverse;
    /* The IRI ends like a namespace ("/", "#"), but the definition is an object without @prefix.
     * Only lenient mode uses such a term as a prefix. */
    bool namespace;
    unsigned container;                 /* a set of FC_LD_BIT */
    const struct fc_json_view *context; /* its scoped context, or NULL */
    struct fc_span base_url;            /* the base URL of that context */
};

/* How far a term's definition has been processed. This detects circular definitions. */
enum fc_ld_state { FC_LD_DEFINED, FC_LD_PENDING, FC_LD_IN_PROGRESS };

/* An entry in a context's symbol table, which has two jobs. First, it holds the names that the
 * context defines; only these symbols have an `entry`. Second, it caches lookups: any other name
 * that a document uses gets a symbol with the inherited definition, if any. fc_ld_expand_key fills
 * in the members from `expanded` onwards, when the name is first used. */
struct fc_ld_symbol {
    struct fc_span name;
    enum fc_ld_state state;
    const struct fc_json_view *entry; /* its definition as JSON, if this context has one */
    const struct fc_ld_term *term;    /* the definition in force, or NULL */
    bool expanded;                    /* the members below have been computed */
    bool relative;                    /* nothing expands the name, so `iri` is the name itself */
    bool is_property;                 /* `iri` is usable as a property */
    /* @id or @type if the name is an undefined "id" or "type". Lossless mode may read it as that
     * keyword. */
    enum fc_ld_keyword guessed_keyword;
    uint32_t iri_hash;
    /* The statement callback may store its own id for this property here, to save later lookups. */
    uint32_t cache_slot;
    struct fc_ld_iri iri; /* its expansion as a property */
};

/* A cached result of applying the context `local` to an active context. */
struct fc_ld_applied {
    struct fc_ld_applied *next;
    const struct fc_json_view *local;
    unsigned flags;                /* FC_LD_OVERRIDE, FC_LD_NO_PROPAGATE */
    struct fc_ld_context *context; /* the result */
};

/* An active context. Once it is built, only its caches change. */
struct fc_ld_context {
    struct fc_ld_context *outer; /* has the terms that are not defined here */
    /* If this context must not propagate into nested nodes, they revert to `previous`. Otherwise it
     * is NULL. */
    struct fc_ld_context *previous;
    /* Many documents start with the same remote contexts, which should be compiled only once. So a
     * document's context that has the same definitions as one in the `shared` arena points to that
     * "twin". The next remote context is applied to the twin, where later documents find the
     * result. This is NULL if there is no twin. */
    struct fc_ld_context *shared_twin;
    struct fc_ld_table symbols;           /* of struct fc_ld_symbol */
    struct fc_span base, vocab, language; /* each may be absent */
    enum fc_ld_direction direction;
    uint32_t protected_count; /* how many protected terms are in force */
    bool ready;               /* fully built, so expansions may be cached */
    bool has_scoped_terms;    /* some term has a scoped context */
    /* The length of the longest term that stands for a keyword, as in "id": "@id". A longer name
     * cannot be such an alias, which saves a lookup. */
    size_t alias_len_max;
    uint32_t depth; /* the number of outer contexts */
    /* Two caches of the contexts that result from applying a local context to this one. `applied`
     * is used by context.c. `cached` is used only in lossless mode, by context_cache.c. */
    struct fc_ld_applied *applied;
    struct fc_ld_cached *cached;
    const struct fc_ld_inverse *inverse; /* built on demand for compaction (compact.h) */
};

/* Returns a new context that inherits from `outer`, or NULL if memory runs out. */
struct fc_ld_context *fc_ld_context_derive(struct fc_ld *ld, struct fc_ld_context *outer);

/* Finds a name's symbol, or adds one with the definition from the outer contexts, if any. */
enum fc_err fc_ld_ensure_symbol(struct fc_ld *ld, struct fc_ld_context *context,
                                struct fc_span name, uint32_t hash, struct fc_ld_symbol **symbol);

/* Finds a symbol without looking in outer contexts. Returns NULL if there is none. */
struct fc_ld_symbol *fc_ld_find_own_symbol(const struct fc_ld_context *context, struct fc_span name,
                                           uint32_t hash);

/* Returns the definition in force for a name, or NULL. */
const struct fc_ld_term *fc_ld_term_find(struct fc_ld *ld, const struct fc_ld_context *context,
                                         struct fc_span name, uint32_t hash);

/* -- iri.c ------------------------------------------------------------------------------------- */

/* IRI Expansion (API, 5.2) with the specification's "vocab" flag: terms and @vocab apply. Sets
 * `*relative` if the name is a relative reference, which is returned unchanged. */
enum fc_err fc_ld_expand_name(struct fc_ld *ld, struct fc_ld_context *context, struct fc_span name,
                              uint32_t hash, struct fc_ld_iri *iri, bool *relative);

/* Finds or adds the symbol for a member's key, and makes sure that it has its expansion. */
enum fc_err fc_ld_expand_key(struct fc_ld *ld, struct fc_ld_context *context, struct fc_span name,
                             uint32_t hash, struct fc_ld_symbol **symbol);

/* The specification's "vocab" flag. */
enum { FC_LD_USE_VOCAB = 1 };

/* IRI Expansion for an id, a type, or a term used as a value. A relative result is resolved against
 * the base IRI. `flags` is 0 or FC_LD_USE_VOCAB. */
enum fc_err fc_ld_expand_id(struct fc_ld *ld, struct fc_ld_context *context, struct fc_span text,
                            const uint8_t *at, unsigned flags, struct fc_ld_iri *iri);

/* Resolves a reference against `base`. */
enum fc_err fc_ld_resolve(struct fc_ld *ld, struct fc_span base, struct fc_span text,
                          const uint8_t *at, struct fc_span *out);

/* -- term_definition.c ------------------------------------------------------------------------- */

/* A local context whose terms are being defined. */
struct fc_ld_local {
    struct fc_ld_context *context; /* receives the definitions */
    struct fc_span base_url;       /* for resolving the URLs of scoped contexts */
    bool protect;                  /* its terms are protected by default */
    bool override;                 /* it may redefine protected terms */
};

/* Create Term Definition (API, 4.2). */
enum fc_err fc_ld_define_term(struct fc_ld *ld, const struct fc_ld_local *local,
                              struct fc_ld_symbol *symbol);

/* -- remote_context.c -------------------------------------------------------------------------- */

/* Loads the document at a URL, or finds it in the cache. `reference` is the value that names it. */
enum fc_err fc_ld_load_remote(struct fc_ld *ld, struct fc_span url,
                              const struct fc_json_view *reference,
                              struct fc_ld_document **document);

/* In lossless mode, adds the URL of a remote context that cannot be loaded to `ld->cache.unknown`.
 * Has no effect in other modes. */
enum fc_err fc_ld_record_unknown_context(struct fc_ld *ld, struct fc_span url);

/* -- context.c --------------------------------------------------------------------------------- */

/* Flags for context processing. */
enum {
    FC_LD_OVERRIDE = 1, /* protected terms may be overridden */
    /* nested nodes revert to the previous context, as for type-scoped ones */
    FC_LD_NO_PROPAGATE = 2
};

/* Context Processing (API, 4.1). */
enum fc_err fc_ld_context_apply(struct fc_ld *ld, struct fc_ld_context *active,
                                const struct fc_json_view *local, struct fc_span base_url,
                                unsigned flags, struct fc_ld_context **result);

/* Applies a term's scoped context. The result is cached, since many values use it. */
enum fc_err fc_ld_context_apply_scoped(struct fc_ld *ld, struct fc_ld_context *active,
                                       const struct fc_ld_term *term, unsigned flags,
                                       struct fc_ld_context **result);

/* Applies a context given as JSON text, alone or under "@context", to the empty context. Unless the
 * text is empty, `*parsed` receives the context's JSON value. */
enum fc_err fc_ld_context_from_text(struct fc_ld *ld, struct fc_span text,
                                    struct fc_ld_context **result,
                                    const struct fc_json_view **parsed);

/* Builds the initial context of a document from the reader's options. */
enum fc_err fc_ld_context_initial(struct fc_ld *ld, struct fc_ld_context **result);

/* -- context_cache.c --------------------------------------------------------------------------- */

/* In lossless mode, applies a term's scoped context to `*context`. */
enum fc_err fc_ld_cache_apply_scoped(struct fc_ld *ld, const struct fc_ld_term *term,
                                     unsigned flags, struct fc_ld_context **context);

/* In lossless mode, applies an object's own "@context" to `*context`. */
enum fc_err fc_ld_cache_apply_embedded(struct fc_ld *ld, const struct fc_json_view *local,
                                       struct fc_ld_context **context);

/* -- inline_context.c -------------------------------------------------------------------------- */

/* Sets `*context` to the initial context with the "@context" `text` applied to it, using the
 * thread's cache. It is valid until the next call. Sets it to NULL if that context cannot be
 * cached, and the caller must apply it. */
enum fc_err fc_ld_inline_context_find(struct fc_ld *ld, struct fc_span text,
                                      struct fc_ld_context **context);

/* -- property.c -------------------------------------------------------------------------------- */

void fc_ld_append(struct fc_ld_items *items, struct fc_ld_item *item);
void fc_ld_append_all(struct fc_ld_items *items, struct fc_ld_items more);

/* Returns a new, empty item, or NULL if memory runs out. */
struct fc_ld_item *fc_ld_new_item(struct fc_ld *ld, enum fc_ld_kind kind, const uint8_t *at);

/* Finds or adds the property with this name. */
enum fc_err fc_ld_ensure_property(struct fc_ld *ld, struct fc_ld_properties *properties,
                                  struct fc_span iri, uint32_t hash, const uint8_t *at,
                                  struct fc_ld_property **property);

/* -- values.c ---------------------------------------------------------------------------------- */

/* Value Expansion (API, 5.3). */
enum fc_err fc_ld_expand_value(struct fc_ld *ld, struct fc_ld_context *context,
                               const struct fc_ld_term *term, const struct fc_json_view *value,
                               struct fc_ld_item **item);

/* Whether an object under a term with @container @language is a language map. */
bool fc_ld_is_language_map(const struct fc_ld *ld, const struct fc_json_view *map);

/* Appends a value to `items` for each string in a language map. */
enum fc_err fc_ld_expand_language_map(struct fc_ld *ld, struct fc_ld_context *context,
                                      const struct fc_ld_term *term, const struct fc_json_view *map,
                                      struct fc_ld_items *items);

/* Applies the key of an index, id or type map to an item under it. In a graph container, `*item`
 * may be replaced by a graph that contains it. */
enum fc_err fc_ld_apply_map_key(struct fc_ld *ld, struct fc_ld_context *context,
                                const struct fc_ld_term *term, const struct fc_json_view *key,
                                struct fc_ld_item **item);

/* -- literal.c --------------------------------------------------------------------------------- */

/* Converts a value to an RDF literal. If it has no literal form, the term's text is absent. */
enum fc_err fc_ld_value_to_literal(struct fc_ld *ld, const struct fc_ld_item *item,
                                   struct fc_rdf_term *term);

#endif
