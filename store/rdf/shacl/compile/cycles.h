/* Finds recursive shapes: the strongly connected components of the references between shapes. */
#ifndef FC_STORE_RDF_SHACL_COMPILE_CYCLES_H
#define FC_STORE_RDF_SHACL_COMPILE_CYCLES_H

#include "store/rdf/shacl/compiled.h"

/* Sets `cycle` and `partial` in the traits of all shapes. Can fail with FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_shacl_find_cycles(struct fc_shacl_shapes *shapes);

#endif
