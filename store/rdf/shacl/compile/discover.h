/* Finds the shapes, classes and custom constraint components of a shapes graph (SHACL 2.1). */
#ifndef FC_STORE_RDF_SHACL_COMPILE_DISCOVER_H
#define FC_STORE_RDF_SHACL_COMPILE_DISCOVER_H

#include "store/rdf/shacl/compile/reader.h"

/* Records in `reader->terms` which nodes are shapes, classes or parameters of custom components.
 * Then allocates the list of shapes, in the order of their ids, for the caller to fill in. Sets
 * `reader->failed` if memory runs out. */
void fc_shacl_discover(struct fc_shacl_reader *reader);

#endif
