/* XML as people write it, made well formed: an "&" that begins no reference, the names that HTML
 * has for characters, and characters that no XML may have. */
#ifndef FC_STORE_RDF_PARSE_XML_TEXT_H
#define FC_STORE_RDF_PARSE_XML_TEXT_H

#include "store/os/spill.h"
#include "store/rdf/parse/take.h"

/* Appends the text as it should be, with as many lines; nothing when it is right. What was wrong is
 * told. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_xml_text_mend(struct fc_rdf_reader *reader, struct fc_span text,
                                         struct fc_spill_text *out);

/* Appends a text that says that it is in Western European letters (ISO-8859-1, Windows-1252) as
 * UTF-8 that no longer says so; nothing when it says something else. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_xml_text_from_latin(struct fc_span text, struct fc_spill_text *out);

#endif
