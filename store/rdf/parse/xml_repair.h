/* XML repair: fixes an unescaped "&", HTML entity names, and characters that XML forbids. */
#ifndef FC_STORE_RDF_PARSE_XML_REPAIR_H
#define FC_STORE_RDF_PARSE_XML_REPAIR_H

#include "store/rdf/parse/term_builder.h"
#include "store/util/os/spill.h"

/* Appends the repaired text, with the same line count; nothing if it needs no repair. Each repair
 * is reported. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_xml_text_mend(struct fc_rdf_reader *reader, struct fc_span text,
                                         struct fc_spill_text *out);

/* Converts a text that declares ISO-8859-1 or Windows-1252 to UTF-8 and removes that declaration;
 * appends nothing for other encodings. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_xml_text_from_latin(struct fc_span text, struct fc_spill_text *out);

#endif
