/* Rendering of an offer's key facts (store/model/description/facts.h) as JSON and as text. A fact
 * is one value of one field, such as the price or a label; a field with several values has one fact
 * for each. */
#ifndef FC_NODE_CONTROL_RENDER_FACTS_H
#define FC_NODE_CONTROL_RENDER_FACTS_H

#include <stdio.h>

#include "store/model/description/document.h"
#include "store/util/json/json.h"

/* Writes members of an open JSON object: "price": "49", "labels": ["..."], "free": true, "names":
 * {"de": "..."}. Those of a field that hold at `now_ms` must be adjacent, and only they count. */
void fc_facts_json(struct fc_json *json, const struct fc_document_fact *facts, uint32_t count,
                   uint64_t now_ms);

/* Prints the facts as lines of text, except for names and descriptions. */
void fc_facts_print(const struct fc_document_fact *facts, uint32_t count, uint64_t now_ms,
                    FILE *out);

#endif
