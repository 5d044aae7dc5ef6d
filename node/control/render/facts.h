/* What a buyer asks (store/document/facts.h), told to programs and people. */
#ifndef FC_NODE_CONTROL_RENDER_FACTS_H
#define FC_NODE_CONTROL_RENDER_FACTS_H

#include <stdio.h>

#include "store/document/document.h"
#include "store/json/json.h"

/* Members of an open JSON object: "price": "49", "labels": ["..."], "free": true,
 * "names": {"de": "..."}. Facts of one field stand together. */
void fc_facts_json(struct fc_json *json, const struct fc_document_fact *facts, uint32_t count);
/* In lines, without names and descriptions. */
void fc_facts_print(const struct fc_document_fact *facts, uint32_t count, FILE *out);

#endif
