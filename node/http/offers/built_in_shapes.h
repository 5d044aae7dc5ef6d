/* The shapes behind the built-in forms for a dataset, an API and a service. They are never used for
 * validation. A warning's sh:minCount marks a field as recommended. */
#ifndef FC_NODE_HTTP_OFFERS_BUILT_IN_SHAPES_H
#define FC_NODE_HTTP_OFFERS_BUILT_IN_SHAPES_H

#include "store/rdf/shacl/shapes.h"

struct fc_built_in_shapes {
    struct fc_rdf *graph;
    struct fc_shacl_shapes *shapes;
};
/* Call fc_built_in_shapes_finish even after an error. FC_E_NOMEM, FC_E_IO. */
FC_MUST_USE enum fc_err fc_built_in_shapes_init(struct fc_built_in_shapes *built_in);
void fc_built_in_shapes_finish(struct fc_built_in_shapes *built_in);

/* The class of the built-in form for a kind of entry; NULL: there is none. */
const char *fc_built_in_class(const char *kind);

#endif
