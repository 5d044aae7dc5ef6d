/* XML repair: fixes an unescaped "&", HTML entity names, and characters that XML forbids. */
#ifndef FC_STORE_RDF_PARSE_XML_REPAIR_H
#define FC_STORE_RDF_PARSE_XML_REPAIR_H

#include "store/rdf/parse/term_builder.h"
#include "store/util/os/spill.h"

/* Writes a repaired copy of `text` to `out`, with the same number of lines. If no repair is needed,
 * nothing is written, and the caller uses the original. Each repair is reported as a warning
 * through `reader`. This overwrites the reader's line callback (`line_of` and `ctx`), so set that
 * afterwards. Returns FC_E_NOMEM on failure. */
enum fc_err fc_xml_text_mend(struct fc_rdf_reader *reader, struct fc_span text,
                             struct fc_spill_text *out);

/* If the XML declaration names ISO-8859-1 or Windows-1252, appends the text to `out` as UTF-8, with
 * its encoding="..." replaced by spaces. Appends nothing for other encodings. Returns FC_E_NOMEM on
 * failure. */
enum fc_err fc_xml_text_from_latin(struct fc_span text, struct fc_spill_text *out);

#endif
