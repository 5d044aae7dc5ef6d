/* The mappings that ship with fedcat: the files in mappings/. */
#ifndef FC_NODE_FORMATS_LISTS_MAPPINGS_H
#define FC_NODE_FORMATS_LISTS_MAPPINGS_H

#include "store/util/bytes.h"

struct fc_mapping {
    const char *name;
    const char *program; /* its first line is a comment that says what it reads */
};

extern const struct fc_mapping fc_mappings[]; /* by name; ends with a NULL name */

const struct fc_mapping *fc_mapping_find(const char *name); /* NULL if there is none */

/* Finds the first mapping that recognises a response. `*out` is NULL if none does, or if it is not
 * JSON. Errors are those of fc_jq_run. */
enum fc_err fc_mapping_recognise(struct fc_span bytes, const struct fc_mapping **out,
                                 struct fc_error *error);

#endif
