/* Validates against the federation's rules. The input is divided into the entries that `publish` or
 * `import` would make of it, and each is judged as a node would judge it. */
#ifndef FC_NODE_CMD_VALIDATE_WITH_RULES_H
#define FC_NODE_CMD_VALIDATE_WITH_RULES_H

#include "node/cmd/validate/data.h"
#include "store/derived/rules/judge.h"

/* `judge` belongs to the calling thread. */
void fc_validate_unit_with_rules(struct fc_judge *judge, const struct fc_validate_reading *reading,
                                 const struct fc_validate_unit *unit,
                                 struct fc_validate_outcome *outcome);
/* The same for a catalogue that was read already. */
void fc_validate_with_rules(struct fc_judge *judge, struct fc_validate_data *data,
                            struct fc_validate_outcome *outcome);

#endif
