/* Object expansion state (API, 5.1.2), shared by scopes.c (which contexts apply), keywords.c and
 * expand.c (the members) and object.c (the result). */
#ifndef FC_STORE_RDF_JSONLD_OBJECT_H
#define FC_STORE_RDF_JSONLD_OBJECT_H

#include "store/rdf/jsonld/internal.h"

/* The active property. */
enum fc_ld_under { FC_LD_UNDER_NOTHING, FC_LD_UNDER_GRAPH, FC_LD_UNDER_REVERSE, FC_LD_UNDER_KEY };
struct fc_ld_place {
    enum fc_ld_under under;
    struct fc_ld_context *context;
    const struct fc_json_view *key;
    const struct fc_ld_term *term; /* the key's definition in that context; may be NULL */
    bool in_list, from_map;
};
struct fc_ld_result {
    struct fc_ld_items items;
    bool none, array; /* null; an array, even of one item */
};

/* An object that is being expanded. */
struct fc_ld_object {
    struct fc_ld *ld;
    const struct fc_json_view *element, *key; /* key: the member that holds it; NULL: none */
    struct fc_ld_context *context,
        *type_context;      /* the context before type-scoped contexts were applied */
    unsigned has;           /* keywords, a bit for each */
    struct fc_ld_item node; /* the result as a node */
    struct fc_ld_name *last_type;
    const struct fc_json_view *value; /* ... as a value */
    struct fc_span language, index;
    enum fc_ld_direction direction;
    struct fc_ld_result within; /* of @list and @set */
};

/* Reports a warning about one of its members or values. */
FC_MUST_USE enum fc_err fc_ld_object_odd(const struct fc_ld_object *o, enum fc_ld_code code,
                                         const struct fc_json_view *at, const char *text);

/* -- scopes.c ---------------------------------------------------------------------------------- */

/* The same position with another active context. */
FC_MUST_USE enum fc_err fc_ld_place_move(struct fc_ld *ld, const struct fc_ld_place *from,
                                         struct fc_ld_context *context, struct fc_ld_place *to);
/* Applies a term's scoped context, in any mode. */
FC_MUST_USE enum fc_err fc_ld_scope(struct fc_ld *ld, struct fc_ld_context *active,
                                    const struct fc_ld_term *term, unsigned how,
                                    struct fc_ld_context **result);
/* Applies the contexts of an object. */
FC_MUST_USE enum fc_err fc_ld_object_enter(struct fc_ld_object *o, const struct fc_ld_place *place);

/* -- keywords.c -------------------------------------------------------------------------------- */

FC_MUST_USE enum fc_err fc_ld_object_is_json(const struct fc_ld_object *o, bool *json);
/* Processes a keyword whose value contains no nodes; `*taken`: it was such a keyword. */
FC_MUST_USE enum fc_err fc_ld_object_take(struct fc_ld_object *o, enum fc_ld_keyword keyword,
                                          const struct fc_json_view *member, bool *taken);

/* -- guess.c ----------------------------------------------------------------------------------- */

/* The keyword that a member is in lossless mode; none: it is a property. */
enum fc_ld_keyword fc_ld_guess_keyword(const struct fc_ld_object *o,
                                       const struct fc_json_view *member,
                                       const struct fc_ld_word *word);
/* Whether an object maps languages to strings. `declared`: its term says so. */
bool fc_ld_guess_language_map(struct fc_ld *ld, const struct fc_ld_context *context,
                              const struct fc_json_view *object, bool declared);

/* -- object.c ---------------------------------------------------------------------------------- */

/* A JSON literal. */
FC_MUST_USE enum fc_err fc_ld_result_json(struct fc_ld *ld, const struct fc_json_view *value,
                                          struct fc_ld_result *out);
/* All items as one list, or each as a graph of its own. */
FC_MUST_USE enum fc_err fc_ld_result_wrap(struct fc_ld *ld, enum fc_ld_kind kind, const uint8_t *at,
                                          struct fc_ld_result *result);
/* Reverse properties: nodes whose property points to the object. */
FC_MUST_USE enum fc_err fc_ld_object_reverse(struct fc_ld_object *o, struct fc_span iri,
                                             uint32_t hash, const uint8_t *at,
                                             struct fc_ld_items items);
FC_MUST_USE enum fc_err fc_ld_object_finish(struct fc_ld_object *o, const struct fc_ld_place *place,
                                            struct fc_ld_result *out);

/* -- expand.c ---------------------------------------------------------------------------------- */

/* Most objects in catalogues are {"@id": ...} or {"@value": ..., "@language": ...}. If the term of
 * their property has no scoped context, they need none of the general steps. */
static inline bool fc_ld_is_simple_reference(const struct fc_ld_term *term,
                                             const struct fc_json_view *object)
{
    const struct fc_json_view *id = object->first;
    return object->count == 1 && id->kind == FC_JSON_TEXT &&
           fc_span_eq(id->name, fc_span_str("@id")) && !(term && term->context);
}
static inline bool fc_ld_is_simple_string(const struct fc_ld_term *term,
                                          const struct fc_json_view *object)
{
    const struct fc_json_view *value = object->first;
    return object->count == 2 && value->kind == FC_JSON_TEXT && value->next->kind == FC_JSON_TEXT &&
           fc_span_eq(value->name, fc_span_str("@value")) &&
           fc_span_eq(value->next->name, fc_span_str("@language")) && !(term && term->context);
}

/* Expands a member's value according to its term. */
FC_MUST_USE enum fc_err fc_ld_object_member(struct fc_ld_object *o,
                                            const struct fc_json_view *member,
                                            const struct fc_ld_term *term,
                                            struct fc_ld_result *out);
/* Reports an undefined key, and reads any documents nested under it. */
FC_MUST_USE enum fc_err fc_ld_object_unknown(struct fc_ld_object *o,
                                             const struct fc_json_view *member);
/* Expands an object whose contexts have been applied. */
FC_MUST_USE enum fc_err fc_ld_object_expand(struct fc_ld_object *o, const struct fc_ld_place *place,
                                            struct fc_ld_result *out);
/* Any value (API, 5.1). */
FC_MUST_USE enum fc_err fc_ld_element(struct fc_ld *ld, const struct fc_ld_place *place,
                                      const struct fc_json_view *element, struct fc_ld_result *out);

/* Expands a document; if it is only a graph, the result is the graph's contents. */
struct fc_ld_items fc_ld_opened(const struct fc_ld_result *result);

/* -- fast_path.c ------------------------------------------------------------------------------- */

/* Emits the statements of a top-level value, as fc_ld_element would expand it. */
FC_MUST_USE enum fc_err fc_ld_straight(const struct fc_ld_handing *h,
                                       const struct fc_ld_place *place,
                                       const struct fc_json_view *value);

#endif
