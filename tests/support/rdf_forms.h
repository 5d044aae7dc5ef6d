/* Statements written in each form and read again. */
#ifndef FC_TEST_RDF_FORMS_H
#define FC_TEST_RDF_FORMS_H

#include "store/rdf/graph/rdf.h"

/* The name of the first form that says something else then; NULL: none does, or the blank nodes are
 * too much alike to tell. */
const char *fc_test_rdf_forms(struct fc_rdf *rdf);

#endif
