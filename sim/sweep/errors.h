/* Error messages of the commands that work on sweeps, figures and archives. All three functions
 * return false, so that a caller can write `return fc_fail(...)` or `ok = condition ||
 * fc_fail(...)`. */
#ifndef FC_SIM_SWEEP_ERRORS_H
#define FC_SIM_SWEEP_ERRORS_H

#include "store/util/bytes.h"

/* Prints "fedcat-sim: " and the message as a line on stderr. Returns false. */
bool fc_fail(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* The same for a failed operation on a file; FC_E_IO is explained by errno. */
bool fc_fail_file(const char *path, enum fc_err err);
bool fc_fail_memory(void);

#endif
