/* XML repair: fixes an unescaped "&", HTML entity names, and characters that XML forbids. */
#ifndef FC_STORE_RDF_PARSE_XML_REPAIR_H
#define FC_STORE_RDF_PARSE_XML_REPAIR_H

#include "store/rdf/parse/term_builder.h"
#include "store/util/os/spill.h"

/* Appends the repaired text, which has the same number of lines, or nothing if it needs no repair.
 * Each repair is reported through `reader`, whose `ctx` and `line_of` are overwritten. Returns
 * FC_E_NOMEM on failure. */
FC_MUST_USE enum fc_err fc_xml_text_mend(struct fc_rdf_reader *reader, struct fc_span text,
                                         struct fc_spill_text *out);

/* Converts a text that declares ISO-8859-1 or Windows-1252 to UTF-8, and blanks that declaration.
 * Appends nothing for other encodings. Returns FC_E_NOMEM on failure. */
FC_MUST_USE enum fc_err fc_xml_text_from_latin(struct fc_span text, struct fc_spill_text *out);

#endif
