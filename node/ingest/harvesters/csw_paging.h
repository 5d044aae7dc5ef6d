/* Decides the next request of a CSW harvest from the last one and its response. */
#ifndef FC_NODE_INGEST_HARVESTERS_CSW_PAGING_H
#define FC_NODE_INGEST_HARVESTERS_CSW_PAGING_H

#include "node/ingest/harvesters/csw_request.h"
#include "node/ingest/harvesters/csw_response.h"

struct fc_csw_move {
    enum { FC_CSW_GO_ON, FC_CSW_DONE, FC_CSW_GIVE_UP } outcome;
    bool skips; /* the record at the last request's start cannot be read */
    struct fc_csw_request next;
};
struct fc_csw_move fc_csw_move_after(const char *url, const struct fc_csw_response *response);

#endif
