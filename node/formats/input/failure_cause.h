/* Explains why a file yields no datasets: says what it is instead, and what to do with it. */
#ifndef FC_NODE_FORMATS_INPUT_FAILURE_CAUSE_H
#define FC_NODE_FORMATS_INPUT_FAILURE_CAUSE_H

#include "node/formats/dcat_import/catalogue.h"

/* Whether a decoded file that no converter recognises is certainly not RDF either: a web page, an
 * error response, a binary file, YAML, other XML or JSON. If so, `error` is replaced with the
 * explanation. */
bool fc_cause_not_rdf(struct fc_span text, struct fc_error *error);

/* Call this after parsing has failed. Returns true if the file looks like a CSV table or plain
 * text, and then replaces `error` with the explanation. */
bool fc_cause_unparsed(struct fc_span text, struct fc_error *error);

/* Whether it is a web page or an error response. */
bool fc_cause_is_failed_download(struct fc_span text);

/* The explanation for a page with which a firewall turns programs away; NULL for any other text. */
const char *fc_cause_bot_check(struct fc_span text);

/* Writes why the catalogue has no entries, and returns `out`. Call it after fc_catalogue_close. */
char *fc_cause_no_entries(const struct fc_catalogue *catalogue, char *out, size_t size);

#endif
