/* The list of converters. */
#ifndef FC_NODE_FORMATS_INPUT_CONVERTERS_H
#define FC_NODE_FORMATS_INPUT_CONVERTERS_H

#include "node/formats/dcat_import/converter.h"

/* NULL-terminated. A file belongs to the first converter that recognises it; if none does, it is
 * read as RDF. */
extern const struct fc_converter *const fc_converters[];

#endif
