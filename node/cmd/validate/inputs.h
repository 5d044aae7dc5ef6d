/* The inputs of `fedcat validate`: files and folders, divided into what is validated on its own. */
#ifndef FC_NODE_CMD_VALIDATE_INPUTS_H
#define FC_NODE_CMD_VALIDATE_INPUTS_H

#include "store/util/bytes.h"

struct fc_validate_unit { /* borrowed for the call */
    const char *file;
    struct fc_span bytes;
    /* A credential, a JWT or a line of NDJSON, as `publish` reads them, begins on this line.
     * 0: the unit is a whole file for the readers of `import`. */
    unsigned line;
};
struct fc_validate_inputs {
    void *ctx;
    bool detect; /* look for credentials and NDJSON; false if the format was named */
    enum fc_err (*each)(void *ctx, const struct fc_validate_unit *unit);
    enum fc_err (*fault)(void *ctx, const char *place, const char *text); /* reading goes on */
    uint64_t files, skipped; /* read; left out of folders because of their names */
};

/* "-" is standard input. FC_E_NOMEM, and errors of the callbacks. */
FC_MUST_USE enum fc_err fc_validate_inputs_read(struct fc_validate_inputs *inputs,
                                                const char *path);
/* Passes on each JSON document or JWT in a file, as `publish` divides it. The same errors. */
FC_MUST_USE enum fc_err fc_validate_inputs_split(struct fc_validate_inputs *inputs,
                                                 const struct fc_validate_unit *file);

#endif
