/* Converters for the files with schema.org datasets that need more than a JSON-LD parser. They only
 * add the statements; node/formats/convert/schema_org.h converts those. */
#ifndef FC_NODE_FORMATS_CONVERT_SCHEMA_ORG_DOCUMENTS_H
#define FC_NODE_FORMATS_CONVERT_SCHEMA_ORG_DOCUMENTS_H

#include "node/formats/convert/converter.h"

/* HTML with <script type="application/ld+json">. */
extern const struct fc_converter fc_web_page_converter;

/* Croissant, in which "@id" is a name that is local to the dataset. */
extern const struct fc_converter fc_croissant_converter;

#endif
