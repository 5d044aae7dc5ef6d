/* The internals of JSON-LD expansion (JSON-LD 1.1 API, 5.1.2), which turns JSON into "items":
 * nodes, values and lists with full IRIs. For each JSON object, scopes.c first determines the
 * active context. keywords.c and expand.c then collect its members in a struct fc_ld_object, and
 * object.c turns that into the result.
 *
 * A "term" is a name that a context defines. Its definition may carry a "scoped" context, which
 * applies where the term is used as a property or as a type. An "embedded" context is an object's
 * own "@context". Lossless mode is described in lossless.h. */
#ifndef FC_STORE_RDF_JSONLD_OBJECT_H
#define FC_STORE_RDF_JSONLD_OBJECT_H

#include "store/rdf/jsonld/internal.h"

/* What a value stands under, which the specification calls its active property: nothing (at the top
 * level and in @included), @graph, @reverse, or an ordinary key. */
enum fc_ld_under { FC_LD_UNDER_NOTHING, FC_LD_UNDER_GRAPH, FC_LD_UNDER_REVERSE, FC_LD_UNDER_KEY };

/* Where a value stands in the document: its active property and active context. */
struct fc_ld_place {
    enum fc_ld_under under;
    struct fc_ld_context *context;
    const struct fc_json_view *key; /* the member that holds the value, with FC_LD_UNDER_KEY */
    const struct fc_ld_term *term;  /* the key's definition in that context; may be NULL */
    /* `in_list` is set directly inside @list. `from_map` is set for the values of an index, id or
     * type map. */
    bool in_list, from_map;
};

/* The expansion of one JSON value. */
struct fc_ld_result {
    struct fc_ld_items items;
    bool is_null;  /* it expanded to null */
    bool is_array; /* it expanded to an array, even if of one item */
};

/* An object that is being expanded. Only after its last member is it known whether it is a node, a
 * value, a list or a set. */
struct fc_ld_object {
    struct fc_ld *ld;
    const struct fc_json_view *element; /* the JSON object */
    const struct fc_json_view *key;     /* the member that holds it, or NULL */
    struct fc_ld_context *context;
    struct fc_ld_context *type_context; /* `context` before type-scoped contexts were applied */
    unsigned keywords;                  /* those seen so far, as a set of FC_LD_BIT */

    struct fc_ld_item node;           /* its id, types, properties and graph */
    struct fc_ld_name *last_type;     /* the end of `node.types` */
    const struct fc_json_view *value; /* its @value member, or NULL */
    /* The values of its @language, @index and @direction, if any. */
    struct fc_span language, index;
    enum fc_ld_direction direction;
    struct fc_ld_result contents; /* of its @list or @set */
};

/* Reports a problem with one of the object's members or values, through fc_ld_warn. FC_OK means
 * that the caller continues without that value. */
enum fc_err fc_ld_object_warn(const struct fc_ld_object *object, enum fc_ld_code code,
                              const struct fc_json_view *value, const char *message);

/* -- scopes.c ---------------------------------------------------------------------------------- */

/* Copies a place with another active context, in which its key is looked up again. */
enum fc_err fc_ld_place_with_context(struct fc_ld *ld, const struct fc_ld_place *from,
                                     struct fc_ld_context *context, struct fc_ld_place *to);

/* Applies a term's scoped context to `active`, using the cache that belongs to the reader's mode.
 * `flags` is FC_LD_OVERRIDE for a property, and FC_LD_NO_PROPAGATE for a type. */
enum fc_err fc_ld_apply_scope(struct fc_ld *ld, struct fc_ld_context *active,
                              const struct fc_ld_term *term, unsigned flags,
                              struct fc_ld_context **result);

/* Sets the object's contexts, applying the property-scoped, embedded and type-scoped ones in that
 * order. */
enum fc_err fc_ld_object_apply_contexts(struct fc_ld_object *object,
                                        const struct fc_ld_place *place);

/* -- keywords.c -------------------------------------------------------------------------------- */

/* Finds out whether the object has the type @json, even before its types are expanded. */
enum fc_err fc_ld_object_is_json(const struct fc_ld_object *object, bool *is_json);

/* Stores the value of @id, @type, @value, @language, @direction or @index in `object`. For any
 * other keyword, it only sets `*handled` to false. */
enum fc_err fc_ld_object_expand_keyword(struct fc_ld_object *object, enum fc_ld_keyword keyword,
                                        const struct fc_json_view *member, bool *handled);

/* -- guess.c ----------------------------------------------------------------------------------- */

/* Returns the keyword that a member stands for in lossless mode, or FC_LD_NO_KEYWORD for a
 * property. */
enum fc_ld_keyword fc_ld_guess_keyword(const struct fc_ld_object *object,
                                       const struct fc_json_view *member,
                                       const struct fc_ld_symbol *symbol);

/* Whether an object maps languages to strings. `declared` is true if its term has @container
 * @language. */
bool fc_ld_guess_language_map(struct fc_ld *ld, const struct fc_ld_context *context,
                              const struct fc_json_view *object, bool declared);

/* -- object.c ---------------------------------------------------------------------------------- */

/* Sets `*out` to a JSON literal. */
enum fc_err fc_ld_result_json(struct fc_ld *ld, const struct fc_json_view *value,
                              struct fc_ld_result *out);

/* With FC_LD_LIST, wraps all items in one list. With FC_LD_NODE, wraps each in a graph of its
 * own. */
enum fc_err fc_ld_result_wrap(struct fc_ld *ld, enum fc_ld_kind kind, const uint8_t *at,
                              struct fc_ld_result *result);

/* Adds values of a reverse property: nodes whose property `iri` points to the object. */
enum fc_err fc_ld_object_add_reverse(struct fc_ld_object *object, struct fc_span iri, uint32_t hash,
                                     const uint8_t *at, struct fc_ld_items items);

/* Turns an object whose members are all expanded into its result. */
enum fc_err fc_ld_object_finish(struct fc_ld_object *object, const struct fc_ld_place *place,
                                struct fc_ld_result *out);

/* -- expand.c ---------------------------------------------------------------------------------- */

/* Expands any JSON value (API, 5.1). */
enum fc_err fc_ld_expand_element(struct fc_ld *ld, const struct fc_ld_place *place,
                                 const struct fc_json_view *element, struct fc_ld_result *out);

#endif
