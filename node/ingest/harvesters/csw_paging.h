/* The state machine of a CSW harvest: decides the next request from the last one and its response.
 * The steps are those of enum fc_csw_step, in order. */
#ifndef FC_NODE_INGEST_HARVESTERS_CSW_PAGING_H
#define FC_NODE_INGEST_HARVESTERS_CSW_PAGING_H

#include "node/ingest/harvesters/csw_request.h"
#include "node/ingest/harvesters/csw_response.h"

struct fc_csw_transition {
    enum { FC_CSW_CONTINUE, FC_CSW_DONE, FC_CSW_GIVE_UP } outcome;
    /* The first record of the last request cannot be read, and `next` skips it. */
    bool skips;
    struct fc_csw_request next; /* valid with FC_CSW_CONTINUE */
};

/* Returns what follows the request for `url`, given its response. */
struct fc_csw_transition fc_csw_paging_next(const char *url,
                                            const struct fc_csw_response *response);

#endif
