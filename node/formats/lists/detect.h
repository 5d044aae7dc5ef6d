/* Tells a price list from the other things that a file or a response may be. */
#ifndef FC_NODE_FORMATS_LISTS_DETECT_H
#define FC_NODE_FORMATS_LISTS_DETECT_H

#include "store/util/bytes.h"

struct fc_list_format {
    bool is_list;
    const char *mapping; /* the name of the shipped mapping that reads it; NULL if it needs none */
};

/* What has a converter or is other JSON-LD is no list. Errors are those of fc_jq_run. */
enum fc_err fc_list_detect(struct fc_span bytes, struct fc_list_format *out,
                           struct fc_error *error);

#endif
