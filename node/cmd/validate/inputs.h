/* The inputs of `fedcat validate`: files and folders, divided into what is validated on its own. */
#ifndef FC_NODE_CMD_VALIDATE_INPUTS_H
#define FC_NODE_CMD_VALIDATE_INPUTS_H

#include "store/util/bytes.h"

/* A piece of input that is validated on its own. It is borrowed for the duration of the
 * callback. */
struct fc_validate_unit {
    const char *file;
    struct fc_span bytes;
    /* The line on which it begins, if it is a credential, a JWT or a line of NDJSON, as `publish`
     * reads them. It is 0 for a whole file, which goes to the readers of `import`. */
    unsigned line;
};

/* The callbacks that receive the input, and counters. Set the first four members and zero the
 * rest. */
struct fc_validate_inputs {
    void *ctx;
    bool detect; /* look for credentials and NDJSON; false if the format was named */
    enum fc_err (*each)(void *ctx, const struct fc_validate_unit *unit);
    /* Called for input that cannot be read. Reading goes on if it returns FC_OK. */
    enum fc_err (*on_unreadable)(void *ctx, const char *place, const char *text);
    /* How many files were read, and how many in folders were skipped because of their names. */
    uint64_t files, skipped;
};

/* Calls `each` for every unit in a file or folder; "-" is standard input. Returns FC_E_NOMEM or a
 * callback's error. */
enum fc_err fc_validate_inputs_read(struct fc_validate_inputs *inputs, const char *path);

/* Calls `each` for every JSON document or JWT in a file, divided as `publish` would divide it.
 * Returns FC_E_NOMEM or a callback's error. */
enum fc_err fc_validate_inputs_split(struct fc_validate_inputs *inputs,
                                     const struct fc_validate_unit *file);

#endif
