/* Reads ordinary node objects in lossless mode (store/rdf/jsonld/lossless.h) without building their
 * expanded form. The caller walks the JSON, and has only the unusual values expanded. Errors and
 * lifetimes are those of fc_ld_lossless_expand. */
#ifndef FC_STORE_RDF_JSONLD_PLAIN_H
#define FC_STORE_RDF_JSONLD_PLAIN_H

#include "store/rdf/jsonld/jsonld.h"

enum { FC_LD_PLAIN_MEMBERS = 40, FC_LD_PLAIN_TYPES = 4 }; /* larger objects are expanded */

/* What the caller has computed about an IRI. It is kept with the context, and is zero at first.
 */
struct fc_ld_memo {
    uint64_t serial;
    uint32_t local_at;
    bool is_iri;
};

struct fc_ld_member { /* a property of a plain node, or the top level if `json` is NULL */
    struct fc_ld_context *context;
    const struct fc_json_view *json;
    const struct fc_ld_term *term;
    struct fc_span iri;
    struct fc_ld_memo *memo; /* may be NULL */
    uint32_t hash;
    bool whole; /* a list, map, graph or JSON literal, whose values cannot be read one by one */
};

struct fc_ld_plain {
    enum {
        FC_LD_PLAIN_NODE,  /* it has only an id, types and properties that all differ */
        FC_LD_PLAIN_GRAPH, /* it is at the top level and has only "@graph" */
        FC_LD_PLAIN_OTHER, /* it was expanded to `items` */
    } kind;
    bool has_id; /* as in struct fc_ld_item */
    uint32_t type_count, member_count;
    struct fc_span id, types[FC_LD_PLAIN_TYPES];
    struct fc_ld_memo *type_memos[FC_LD_PLAIN_TYPES];
    struct fc_ld_context *context;
    const struct fc_json_view *graph;
    struct fc_ld_items items;
    struct fc_ld_member members[FC_LD_PLAIN_MEMBERS];
};

/* The top level of a JSON text. */
struct fc_ld_member fc_ld_plain_top(const struct fc_ld *ld);
/* Reads one value of a member that is not `whole`. It must not be an array. */
FC_MUST_USE enum fc_err fc_ld_plain_open(struct fc_ld *ld, const struct fc_ld_member *member,
                                         const struct fc_json_view *value, struct fc_ld_plain *out);
/* Sets `value`, `type` and `language` in `item` if such a value is an ordinary literal; else false.
 */
bool fc_ld_plain_literal(const struct fc_ld_member *member, const struct fc_json_view *value,
                         struct fc_ld_item *item);
/* Expands all values of a property. */
FC_MUST_USE enum fc_err fc_ld_plain_expand(struct fc_ld *ld, const struct fc_ld_member *member,
                                           struct fc_ld_items *items);

#endif
