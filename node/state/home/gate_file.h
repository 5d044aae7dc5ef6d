/* HOME/gate.json: what the signing gate (net/core/signing_gate.h) remembers across restarts. */
#ifndef FC_NODE_STATE_HOME_GATE_FILE_H
#define FC_NODE_STATE_HOME_GATE_FILE_H

#include "net/core/signing_gate.h"
#include "node/state/home/home.h"

/* Returns false if the file is missing or damaged. */
bool fc_gate_file_read(const struct fc_home *home, struct fc_gate_memory *out);

/* Returns the errors of fc_file_write. */
enum fc_err fc_gate_file_write(const struct fc_home *home, const struct fc_gate_memory *memory);

#endif
