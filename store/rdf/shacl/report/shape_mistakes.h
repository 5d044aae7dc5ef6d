/* Finds mistakes in shapes that SHACL ignores, so that wrong data would pass unnoticed: a misspelt
 * term, a misspelt namespace, and a reference to a shape that is not defined. */
#ifndef FC_STORE_RDF_SHACL_REPORT_SHAPE_MISTAKES_H
#define FC_STORE_RDF_SHACL_REPORT_SHAPE_MISTAKES_H

#include "store/rdf/graph/rdf.h"

/* Calls `report` with a one-line message for each mistaken term of a sorted graph. `graph` may be
 * NULL. Can fail with FC_E_NOMEM. */
enum fc_err fc_shape_mistakes_report(const struct fc_rdf *graph,
                                     void (*report)(void *ctx, const char *text), void *ctx);

/* The same without the undefined shapes, which another file may define. The graph need not be
 * sorted. */
enum fc_err fc_shape_mistakes_report_misspelt(const struct fc_rdf *graph,
                                              void (*report)(void *ctx, const char *text),
                                              void *ctx);

#endif
