/* An object of a document while it is expanded (API, 5.1.2), between the files that do so:
 * scopes.c says which contexts hold in it, keywords.c and expand.c what its members say, and
 * object.c what it comes to. */
#ifndef FC_STORE_RDF_JSONLD_OBJECT_H
#define FC_STORE_RDF_JSONLD_OBJECT_H

#include "store/rdf/jsonld/internal.h"

/* What a value stands under, which the specification calls the active property. */
enum fc_ld_under { FC_LD_UNDER_NOTHING, FC_LD_UNDER_GRAPH, FC_LD_UNDER_REVERSE, FC_LD_UNDER_KEY };
struct fc_ld_place {
    enum fc_ld_under under;
    struct fc_ld_context *context;
    const struct fc_json_view *key;
    const struct fc_ld_term *term; /* of the key in that context; NULL */
    bool in_list, from_map;
};
struct fc_ld_result {
    struct fc_ld_items items;
    bool none, array; /* null; an array, and be it of one */
};

/* An object that is being expanded. */
struct fc_ld_object {
    struct fc_ld *ld;
    const struct fc_json_view *element, *key; /* key: of the member that it is; NULL: it is none */
    struct fc_ld_context *context, *type_context; /* the latter as it was before its types' own */
    unsigned has;                                 /* keywords, a bit for each */
    struct fc_ld_item node;                       /* what it comes to as a node */
    struct fc_ld_name *last_type;
    const struct fc_json_view *value; /* ... as a value */
    struct fc_span language, index;
    enum fc_ld_direction direction;
    struct fc_ld_result within; /* of @list and @set */
};

/* Tells what is odd about a member or value of it. */
FC_MUST_USE enum fc_err fc_ld_object_odd(const struct fc_ld_object *o, enum fc_ld_code code,
                                         const struct fc_json_view *at, const char *text);

/* -- scopes.c ---------------------------------------------------------------------------------- */

/* The same place where another context holds. */
FC_MUST_USE enum fc_err fc_ld_place_move(struct fc_ld *ld, const struct fc_ld_place *from,
                                         struct fc_ld_context *context, struct fc_ld_place *to);
/* Finds the contexts that hold in an object. */
FC_MUST_USE enum fc_err fc_ld_object_enter(struct fc_ld_object *o, const struct fc_ld_place *place);

/* -- keywords.c -------------------------------------------------------------------------------- */

/* Takes in a keyword whose value holds no nodes; `*taken`: it is one. */
FC_MUST_USE enum fc_err fc_ld_object_take(struct fc_ld_object *o, enum fc_ld_keyword keyword,
                                          const struct fc_json_view *member, bool *taken);

/* -- object.c ---------------------------------------------------------------------------------- */

/* Any JSON as a value. */
FC_MUST_USE enum fc_err fc_ld_result_json(struct fc_ld *ld, const struct fc_json_view *value,
                                          struct fc_ld_result *out);
/* All items as one list, or each as a graph of its own. */
FC_MUST_USE enum fc_err fc_ld_result_wrap(struct fc_ld *ld, enum fc_ld_kind kind, const uint8_t *at,
                                          struct fc_ld_result *result);
/* Nodes whose property leads to the object. */
FC_MUST_USE enum fc_err fc_ld_object_reverse(struct fc_ld_object *o, struct fc_span iri,
                                             uint32_t hash, const uint8_t *at,
                                             struct fc_ld_items items);
FC_MUST_USE enum fc_err fc_ld_object_finish(struct fc_ld_object *o, const struct fc_ld_place *place,
                                            struct fc_ld_result *out);

/* -- expand.c ---------------------------------------------------------------------------------- */

/* What the value of a member comes to under its term. */
FC_MUST_USE enum fc_err fc_ld_object_member(struct fc_ld_object *o,
                                            const struct fc_json_view *member,
                                            const struct fc_ld_term *term,
                                            struct fc_ld_result *out);
/* Tells of a member whose name means nothing, and takes in the documents that it holds. */
FC_MUST_USE enum fc_err fc_ld_object_unknown(struct fc_ld_object *o,
                                             const struct fc_json_view *member);
/* An object that was entered. */
FC_MUST_USE enum fc_err fc_ld_object_expand(struct fc_ld_object *o, const struct fc_ld_place *place,
                                            struct fc_ld_result *out);
/* Any value (API, 5.1). */
FC_MUST_USE enum fc_err fc_ld_element(struct fc_ld *ld, const struct fc_ld_place *place,
                                      const struct fc_json_view *element, struct fc_ld_result *out);

/* What a document comes to: where it is no more than a graph, what is in it. */
struct fc_ld_items fc_ld_opened(const struct fc_ld_result *result);

/* -- straight.c -------------------------------------------------------------------------------- */

/* Hands out what a value says that stands alone: what it does as fc_ld_element expands it. */
FC_MUST_USE enum fc_err fc_ld_straight(const struct fc_ld_handing *h,
                                       const struct fc_ld_place *place,
                                       const struct fc_json_view *value);

#endif
