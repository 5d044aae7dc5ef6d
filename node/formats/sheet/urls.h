/* Turns the text that people type into valid IRIs. */
#ifndef FC_NODE_FORMATS_SHEET_URLS_H
#define FC_NODE_FORMATS_SHEET_URLS_H

#include "node/formats/sheet/model.h"

/* Returns `start` followed by `rest`, in which the characters that an IRI may not contain are
 * percent-encoded. The model owns the result. */
const char *fc_sheet_make_iri(struct fc_sheet_model *model, const char *start, const char *rest);

/* Returns the mailto: IRI for "a@example.org" or "Name <a@example.org>", or NULL. */
const char *fc_sheet_parse_email(struct fc_sheet_model *model, const char *text);

#endif
