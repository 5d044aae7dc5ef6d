/* Finds recursive shapes: the strongly connected components of the references between shapes. */
#ifndef FC_STORE_RDF_SHACL_COMPILE_CYCLES_H
#define FC_STORE_RDF_SHACL_COMPILE_CYCLES_H

#include "store/rdf/shacl/compiled.h"

/* Sets two members of each shape's struct fc_shacl_traits. `cycle` is a number shared by shapes
 * that refer to each other, or 0. `partial` says that constraints are ignored in the shape, or in
 * one that it refers to directly or indirectly. Can fail with FC_E_NOMEM. */
enum fc_err fc_shacl_find_cycles(struct fc_shacl_shapes *shapes);

#endif
