/* XML and JSON that are not RDF. The parsers of RDF/XML and JSON-LD accept almost any such file,
 * and an import would take it for a catalogue that has lost all its entries. */
#ifndef FC_NODE_FORMATS_INPUT_NOT_RDF_H
#define FC_NODE_FORMATS_INPUT_NOT_RDF_H

#include "node/formats/dcat_import/catalogue.h"

/* Whether a decoded file is XML without RDF's namespace, or JSON without JSON-LD's keywords. If so,
 * `error` says that. */
bool fc_not_rdf_detect(struct fc_span text, struct fc_error *error);

/* Whether it is a web page or an error response, which a server sent in place of the real file. */
bool fc_not_rdf_is_failed_download(struct fc_span text);

#endif
