/* Finds the shapes, classes and custom constraint components of a shapes graph (SHACL 2.1). */
#ifndef FC_STORE_RDF_SHACL_COMPILE_DISCOVER_H
#define FC_STORE_RDF_SHACL_COMPILE_DISCOVER_H

#include "store/rdf/shacl/compile/reader.h"

/* Fills the reader's `terms`, and allocates the shapes in the order of their terms. */
void fc_shacl_discover(struct fc_shacl_reader *reader);

#endif
