/* Compiles the constraints of a shape (SHACL section 4). */
#ifndef FC_STORE_RDF_SHACL_COMPILE_CONSTRAINTS_H
#define FC_STORE_RDF_SHACL_COMPILE_CONSTRAINTS_H

#include "store/rdf/shacl/compile/reader.h"

/* Sets the constraints of a shape whose path has been read. Each value of a parameter is one
 * constraint. Problems are recorded in the reader. */
void fc_shacl_read_constraints(struct fc_shacl_reader *reader, struct fc_shacl_shape *shape);

#endif
