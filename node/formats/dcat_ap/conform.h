/* Statements of others as DCAT-AP 3.0.1 wants them, without inventing any: a date, a number or a
 * file type gets the form it must have, and a text that is an IRI becomes one where one must stand.
 * For what a class must have and the node lacks, something else it says stands in, its abstract for
 * its description. */
#ifndef FC_NODE_FORMATS_DCAT_AP_CONFORM_H
#define FC_NODE_FORMATS_DCAT_AP_CONFORM_H

#include "store/rdf/graph/rdf.h"

struct fc_dcat_conformed {
    uint64_t retyped, dropped, demoted, stood_in;
};
/* A sorted graph, in place; adds to `done`. The graph is sorted after. No statement goes that does
 * not come back as another that says the same. FC_E_NOMEM, FC_E_BOUND. */
enum fc_err fc_dcat_tidy(struct fc_rdf *rdf, struct fc_dcat_conformed *done);
/* The same, and leaves out what the shapes do not allow; a node that still lacks what its class
 * must have loses that class. */
enum fc_err fc_dcat_conform(struct fc_rdf *rdf, struct fc_dcat_conformed *done);

#endif
