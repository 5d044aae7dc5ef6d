/* Looks at the first element names of a text without parsing it, to recognise its format. */
#ifndef FC_NODE_FORMATS_CONVERT_XML_MAP_XML_SNIFF_H
#define FC_NODE_FORMATS_CONVERT_XML_MAP_XML_SNIFF_H

#include "store/util/bytes.h"

enum { FC_XML_NAME_BYTES = 64 };

/* Whether the text begins as XML does, and not as Turtle's "<http://...>". */
bool fc_xml_begins(struct fc_span text);

/* Moves past the next start tag's name and writes it without its prefix. Returns false at the
 * end. */
bool fc_xml_next_name(struct fc_span *text, char name[FC_XML_NAME_BYTES]);

#endif
