/* Rendering of classified decisions as text and as JSON. */
#ifndef FC_NODE_CONTROL_OVERSIGHT_DECISION_TEXT_H
#define FC_NODE_CONTROL_OVERSIGHT_DECISION_TEXT_H

#include <stdio.h>

#include "node/control/oversight/decision.h"
#include "node/control/oversight/decision_details.h"
#include "store/util/json/json.h"

/* Prints one line of `fedcat log`, without its date: "freeze of Acme (0123456789abcdef) signed by
 * Alice reason: spam". */
void fc_decision_print(const struct fc_decision *decision,
                       const struct fc_decision_details *details, FILE *out);

/* Adds the member "decision" to an open object, following the schema Decision of openapi.json. */
void fc_decision_json(struct fc_json *json, const struct fc_decision *decision,
                      const struct fc_decision_details *details);

#endif
