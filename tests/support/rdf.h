/* Terms for tests. */
#ifndef FC_TEST_RDF_H
#define FC_TEST_RDF_H

#include "store/rdf/graph/rdf.h"

static inline struct fc_rdf_term fc_test_literal(const char *text)
{
    return (struct fc_rdf_term){.kind = FC_RDF_LITERAL, .text = fc_span_str(text)};
}

#endif
