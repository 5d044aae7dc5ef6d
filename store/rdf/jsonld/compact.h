/* What the steps of compaction have of one another: inverse.c, shorten.c, compact.c; out.c holds
 * what comes of it. */
#ifndef FC_STORE_RDF_JSONLD_COMPACT_H
#define FC_STORE_RDF_JSONLD_COMPACT_H

#include "store/rdf/jsonld/internal.h"

/* -- out.c ------------------------------------------------------------------------------------- */

/* JSON that is being put together. */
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
/* NULL: no memory. */
struct fc_ld_out *fc_ld_out_new(struct fc_ld *ld, enum fc_ld_out_kind kind);
struct fc_ld_out *fc_ld_out_text(struct fc_ld *ld, struct fc_span text);
struct fc_ld_out *fc_ld_out_get(const struct fc_ld_out *object, struct fc_span name); /* NULL */
void fc_ld_out_append(struct fc_ld_out *array, struct fc_ld_out *item);
void fc_ld_out_set(struct fc_ld_out *object, struct fc_span name, struct fc_ld_out *value);
void fc_ld_out_remove(struct fc_ld_out *object, struct fc_span name);
/* Add Value (API, "add value"): beside those that are there. `array`: as one, if only of one. */
FC_MUST_USE enum fc_err fc_ld_out_add(struct fc_ld *ld, struct fc_ld_out *object,
                                      struct fc_span name, struct fc_ld_out *value, bool array);
void fc_ld_out_write(const struct fc_ld_out *value, struct fc_buf *out);

/* -- inverse.c --------------------------------------------------------------------------------- */

struct fc_ld_choice { /* a term that stands for something */
    struct fc_ld_choice *next;
    struct fc_span name;
    const struct fc_ld_term *term;
};
struct fc_ld_choices { /* all terms of a context, the preferred ones first */
    struct fc_ld_choice *list;
    size_t count;
    struct fc_ld_choice **slots; /* by what they stand for */
    size_t cap;
};
FC_MUST_USE enum fc_err fc_ld_choices(struct fc_ld *ld, struct fc_ld_context *context,
                                      const struct fc_ld_choices **choices);

enum fc_ld_by { FC_LD_BY_LANGUAGE, FC_LD_BY_TYPE, FC_LD_BY_ANY };
enum { FC_LD_KEY_BYTES = 80, FC_LD_WANTED_MAX = 24 };
struct fc_ld_wanted { /* of a term, what is best first */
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

/* -- shorten.c --------------------------------------------------------------------------------- */

enum { FC_LD_FOR_REVERSE = 2 }; /* beside FC_LD_AS_WORD */
/* IRI Compaction (API, 6.2): an IRI or keyword as it is best written for a value; NULL: for none.
 */
FC_MUST_USE enum fc_err fc_ld_shorten(struct fc_ld *ld, struct fc_ld_context *context,
                                      struct fc_span iri, const struct fc_ld_item *value,
                                      unsigned how, struct fc_span *out);
FC_MUST_USE enum fc_err fc_ld_alias(struct fc_ld *ld, struct fc_ld_context *context,
                                    enum fc_ld_keyword keyword, struct fc_span *out);
/* A node that is no more than a graph, and perhaps its name and index. */
bool fc_ld_is_graph(const struct fc_ld_item *item);
/* A node of which no more is said than which it is. */
bool fc_ld_is_reference(const struct fc_ld_item *item);

/* -- brief.c ----------------------------------------------------------------------------------- */

/* What a value stands under, which the specification calls the active property. */
struct fc_ld_under {
    struct fc_span name; /* data NULL: nothing */
    const struct fc_ld_term *term;
    bool whole; /* @graph, @list: always an array */
};
struct fc_ld_under fc_ld_under(struct fc_ld *ld, const struct fc_ld_context *context,
                               struct fc_span name);
unsigned fc_ld_container(const struct fc_ld_under *under); /* a bit for each keyword */

FC_MUST_USE enum fc_err fc_ld_brief_value(struct fc_ld *ld, struct fc_ld_context *context,
                                          const struct fc_ld_under *under,
                                          const struct fc_ld_item *item, struct fc_ld_out **out);
/* A reference as a text, where the term says that its texts are ids; else `*out` is NULL. */
FC_MUST_USE enum fc_err fc_ld_brief_reference(struct fc_ld *ld, struct fc_ld_context *context,
                                              const struct fc_ld_under *under,
                                              const struct fc_ld_item *item,
                                              struct fc_ld_out **out);
/* A member for a keyword. */
FC_MUST_USE enum fc_err fc_ld_put_text(struct fc_ld *ld, struct fc_ld_context *context,
                                       struct fc_ld_out *to, enum fc_ld_keyword keyword,
                                       struct fc_span text);
/* An object that has the value under a keyword, instead of it. */
FC_MUST_USE enum fc_err fc_ld_wrap(struct fc_ld *ld, struct fc_ld_context *context,
                                   enum fc_ld_keyword keyword, struct fc_ld_out **value);
/* Takes the first value of a member out of an object; `*key` is NULL when there is none. */
void fc_ld_take_first(struct fc_ld_out *object, struct fc_span name, struct fc_span *key);
/* Beside the others that a term has in a map; `key` NULL: under @none. */
FC_MUST_USE enum fc_err fc_ld_add_to_map(struct fc_ld *ld, struct fc_ld_context *context,
                                         struct fc_ld_out *to, const struct fc_ld_under *under,
                                         struct fc_span key, struct fc_ld_out *value);
/* Where a term's values stand: in the node itself, or in what it is nested in. */
FC_MUST_USE enum fc_err fc_ld_nest(struct fc_ld *ld, struct fc_ld_context *context,
                                   struct fc_ld_out *node, const struct fc_ld_under *under,
                                   struct fc_ld_out **to);

#endif
