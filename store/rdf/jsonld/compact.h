/* Compaction internals, shared by inverse.c, compact_iri.c and compact.c; compact_output.c builds
 * the output. */
#ifndef FC_STORE_RDF_JSONLD_COMPACT_H
#define FC_STORE_RDF_JSONLD_COMPACT_H

#include "store/rdf/jsonld/internal.h"

/* -- compact_output.c -------------------------------------------------------------------------- */

/* A JSON value under construction. */
enum fc_ld_out_kind { FC_LD_OUT_TEXT, FC_LD_OUT_VIEW, FC_LD_OUT_ARRAY, FC_LD_OUT_OBJECT };
struct fc_ld_out {
    struct fc_ld_out *next;
    struct fc_span name; /* of a member */
    enum fc_ld_out_kind kind;
    struct fc_span text;
    const struct fc_json_view *view; /* any JSON, as it was read */
    struct fc_ld_out *first, *last;
    uint32_t count;
};
/* NULL: out of memory. */
struct fc_ld_out *fc_ld_out_new(struct fc_ld *ld, enum fc_ld_out_kind kind);
struct fc_ld_out *fc_ld_out_text(struct fc_ld *ld, struct fc_span text);
struct fc_ld_out *fc_ld_out_get(const struct fc_ld_out *object,
                                struct fc_span name); /* NULL if absent */
void fc_ld_out_append(struct fc_ld_out *array, struct fc_ld_out *item);
void fc_ld_out_set(struct fc_ld_out *object, struct fc_span name, struct fc_ld_out *value);
void fc_ld_out_remove(struct fc_ld_out *object, struct fc_span name);
/* Add Value (API, "add value"): appends to existing values. `array`: use an array even for one
 * value. */
FC_MUST_USE enum fc_err fc_ld_out_add(struct fc_ld *ld, struct fc_ld_out *object,
                                      struct fc_span name, struct fc_ld_out *value, bool array);
void fc_ld_out_write(const struct fc_ld_out *value, struct fc_buf *out);

/* -- inverse.c --------------------------------------------------------------------------------- */

struct fc_ld_choice {          /* a term with an IRI mapping */
    struct fc_ld_choice *next; /* with the same hash of its IRI mapping */
    struct fc_ld_choice *last; /* of those; set in the first */
    struct fc_span name;
    const struct fc_ld_term *term;
};
struct fc_ld_choices { /* all terms of a context, the preferred ones first */
    struct fc_ld_choice *list;
    size_t count;
    struct fc_ld_table firsts; /* by IRI mapping */
};
FC_MUST_USE enum fc_err fc_ld_choices(struct fc_ld *ld, struct fc_ld_context *context,
                                      const struct fc_ld_choices **choices);

enum fc_ld_by { FC_LD_BY_LANGUAGE, FC_LD_BY_TYPE, FC_LD_BY_ANY };
enum { FC_LD_KEY_BYTES = 80, FC_LD_WANTED_MAX = 24 };
struct fc_ld_wanted { /* acceptable for a term, in order of preference */
    unsigned containers[FC_LD_WANTED_MAX];
    size_t container_count;
    enum fc_ld_by by;
    struct fc_span values[8]; /* types, or languages */
    size_t value_count;
};
/* NULL: no term fits. */
const struct fc_ld_choice *fc_ld_choose(const struct fc_ld_context *context,
                                        const struct fc_ld_choices *choices, struct fc_span iri,
                                        const struct fc_ld_wanted *wanted);
/* "de", "de_rtl", "_rtl" or "". */
void fc_ld_language_key(struct fc_span language, enum fc_ld_direction direction,
                        char key[FC_LD_KEY_BYTES]);

/* -- compact_iri.c ----------------------------------------------------------------------------- */

enum { FC_LD_FOR_REVERSE = 2 }; /* in addition to FC_LD_AS_WORD */
/* IRI Compaction (API, 6.2): the best form of an IRI or keyword for a value, which may be NULL. */
FC_MUST_USE enum fc_err fc_ld_shorten(struct fc_ld *ld, struct fc_ld_context *context,
                                      struct fc_span iri, const struct fc_ld_item *value,
                                      unsigned how, struct fc_span *out);
FC_MUST_USE enum fc_err fc_ld_alias(struct fc_ld *ld, struct fc_ld_context *context,
                                    enum fc_ld_keyword keyword, struct fc_span *out);
/* A graph object: only a graph, and perhaps an id and an index. */
bool fc_ld_is_graph(const struct fc_ld_item *item);
/* A node reference: only an id. */
bool fc_ld_is_reference(const struct fc_ld_item *item);

#endif
