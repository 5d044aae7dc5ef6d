/* Runs a mapping with the jq program, under limits (docs/publish/mappings.md). The program that jq
 * gets is prelude.jq, the mapping's definitions, and a "driver", which calls them. */
#ifndef FC_NODE_FORMATS_LISTS_JQ_H
#define FC_NODE_FORMATS_LISTS_JQ_H

#include "store/util/json/json.h"

enum {
    FC_JQ_TIMEOUT_MS = 60 * 1000,
    FC_JQ_MEMORY_BYTES = 1024 * 1024 * 1024,
    FC_JQ_OUTPUT_BYTES_MAX = 256 * 1024 * 1024,
    FC_MAPPING_BYTES_MAX = 100 * 1024, /* it is passed as an argument */
};

struct fc_jq_run {
    const char *mapping;
    const char *driver; /* an expression whose results are arrays that begin with a tag */
    struct fc_span input;
    const char *url; /* `$url`; may be NULL */
    bool is_saved;   /* `$saved`: the input is from files, so nothing more is requested */
    void *ctx;
    /* Called for each result, but only if the driver has run to its end. */
    enum fc_err (*each)(void *ctx, const char *tag, const struct fc_json_value *result);
};

/* Returns FC_E_FORMAT with a message if jq fails, stops early or exceeds a limit, and FC_E_MISSING
 * if it is not installed. Also returns FC_E_NOMEM and the errors of `each`. */
enum fc_err fc_jq_run(const struct fc_jq_run *run, struct fc_error *error);

#endif
