/* Internals of JSON-LD compaction, which rewrites an expanded document with the short names
 * ("terms") that a context defines. compact.c walks the document, compact_iri.c and inverse.c
 * choose a name for each IRI, and compact_output.c builds the JSON. "API" is
 * https://www.w3.org/TR/json-ld11-api/. */
#ifndef FC_STORE_RDF_JSONLD_COMPACT_H
#define FC_STORE_RDF_JSONLD_COMPACT_H

#include "store/rdf/jsonld/internal.h"

/* -- compact_output.c -------------------------------------------------------------------------- */

/* TEXT is a new string. VIEW is a parsed JSON value from the input, which is written unchanged. */
enum fc_ld_out_kind { FC_LD_OUT_TEXT, FC_LD_OUT_VIEW, FC_LD_OUT_ARRAY, FC_LD_OUT_OBJECT };

/* A JSON value under construction, in the reader's arena. It borrows its strings. */
struct fc_ld_out {
    struct fc_ld_out *next; /* the next item or member of its parent */
    struct fc_span name;    /* of a member */
    enum fc_ld_out_kind kind;
    struct fc_span text;             /* of a string */
    const struct fc_json_view *view; /* any JSON, as it was read */
    struct fc_ld_out *first, *last;  /* the items or members of an array or object */
    uint32_t count;
};

/* Returns a new, empty value, or NULL if memory runs out. */
struct fc_ld_out *fc_ld_out_new(struct fc_ld *ld, enum fc_ld_out_kind kind);

/* Returns a new string, or NULL if memory runs out. */
struct fc_ld_out *fc_ld_out_text(struct fc_ld *ld, struct fc_span text);

/* Returns an object's member, or NULL. */
struct fc_ld_out *fc_ld_out_get(const struct fc_ld_out *object, struct fc_span name);
void fc_ld_out_append(struct fc_ld_out *array, struct fc_ld_out *item);

/* Appends a member, removing any other with that name. */
void fc_ld_out_set(struct fc_ld_out *object, struct fc_span name, struct fc_ld_out *value);
void fc_ld_out_remove(struct fc_ld_out *object, struct fc_span name);

/* The specification's "add value": adds a value, or the items of an array, to those that the member
 * already has. With `as_array`, even a single value is put into an array. */
enum fc_err fc_ld_out_add(struct fc_ld *ld, struct fc_ld_out *object, struct fc_span name,
                          struct fc_ld_out *value, bool as_array);
/* Appends the value to `out` as JSON text. */
void fc_ld_out_write(const struct fc_ld_out *value, struct fc_buf *out);

/* -- inverse.c --------------------------------------------------------------------------------- */

/* A term that an IRI could be compacted to. */
struct fc_ld_candidate {
    struct fc_ld_candidate *next; /* the next one whose IRI has the same hash */
    struct fc_ld_candidate *last; /* the end of that chain; set only in its first entry */
    struct fc_span name;
    const struct fc_ld_term *term;
};

/* An inverse context maps IRIs back to the terms that expand to them. */
struct fc_ld_inverse {
    struct fc_ld_candidate *list; /* all terms with an IRI, shortest first */
    size_t count;
    struct fc_ld_table by_iri; /* the first candidate for each hash of an IRI */
};

/* Gets a context's inverse context, building it on first use. */
enum fc_err fc_ld_get_inverse(struct fc_ld *ld, struct fc_ld_context *context,
                              const struct fc_ld_inverse **inverse);

/* Whether a term is chosen by its @language or by its @type. FC_LD_BY_ANY ignores both, and is used
 * for an empty list. */
enum fc_ld_select_by { FC_LD_BY_LANGUAGE, FC_LD_BY_TYPE, FC_LD_BY_ANY };
/* The buffer size for fc_ld_language_key, and the capacity of `containers` below. */
enum { FC_LD_KEY_BYTES = 80, FC_LD_CONTAINERS_MAX = 24 };

/* Several terms may expand to one IRI, and differ in their @container and in their @type or
 * @language. This lists those that suit the value to be written, each in order of preference. */
struct fc_ld_preferences {
    unsigned containers[FC_LD_CONTAINERS_MAX]; /* sets of FC_LD_BIT; 0 is no container */
    size_t container_count;
    enum fc_ld_select_by by;
    struct fc_span values[8]; /* types, or languages */
    size_t value_count;
};

/* Term Selection (API, 4.4). Returns NULL if no term fits. */
const struct fc_ld_candidate *fc_ld_select_term(const struct fc_ld_context *context,
                                                const struct fc_ld_inverse *inverse,
                                                struct fc_span iri,
                                                const struct fc_ld_preferences *preferences);

/* Writes a language and a direction as one string, such as "de", "de_rtl", "_rtl" or "". */
void fc_ld_language_key(struct fc_span language, enum fc_ld_direction direction,
                        char key[FC_LD_KEY_BYTES]);

/* -- compact_iri.c ----------------------------------------------------------------------------- */

/* A flag for a reverse property. It can be combined with FC_LD_USE_VOCAB. */
enum { FC_LD_FOR_REVERSE = 2 };

/* IRI Compaction (API, 6.2): sets `*out` to the best name for an IRI or keyword. If the IRI is a
 * property, `value` is the item to be written under it, which affects the choice. Otherwise `value`
 * is NULL. Terms and @vocab are used only with the flag FC_LD_USE_VOCAB; prefixes are always
 * used. */
enum fc_err fc_ld_compact_iri(struct fc_ld *ld, struct fc_ld_context *context, struct fc_span iri,
                              const struct fc_ld_item *value, unsigned flags, struct fc_span *out);

/* Gets the context's alias for a keyword, or else the keyword itself. */
enum fc_err fc_ld_compact_keyword(struct fc_ld *ld, struct fc_ld_context *context,
                                  enum fc_ld_keyword keyword, struct fc_span *out);

/* Whether the item is a graph object: it has only a graph, and perhaps an id and an index. */
bool fc_ld_is_graph(const struct fc_ld_item *item);

/* Whether the item is a node reference: it has only an id, and perhaps an index. */
bool fc_ld_is_reference(const struct fc_ld_item *item);

#endif
