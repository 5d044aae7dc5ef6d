/* The one way to ask for a change of a feed. The node decides on each request with fc_write_decide,
 * and tests/check-source keeps other code from building such requests. */
#ifndef FC_NODE_CONTROL_RPC_WRITE_REQUEST_H
#define FC_NODE_CONTROL_RPC_WRITE_REQUEST_H

#include "node/control/restricted/audience.h"
#include "node/control/rpc/message.h"
#include "node/control/rpc/service.h"

/* A write request. All pointers are borrowed. */
struct fc_write {
    enum fc_asker asker; /* the requester's rights */
    struct fc_hash participant;
    struct fc_audience audience;
    const struct fc_op *ops; /* a request without operations or an audience is a heartbeat */
    uint32_t op_count;
    const struct fc_content *contents;
    uint32_t content_count;
    /* The state that an entry must be in for the write to go ahead, or NULL. */
    const struct fc_message_condition *condition;
    /* Whether a put also sets the status of an existing entry, which otherwise keeps its own. */
    bool puts_set_status;
    bool is_unattended;       /* nobody asked for it just now, so it waits for the signing gate */
    bool accepts_unconfirmed; /* it is signed although no peer has confirmed the feed */
    bool prepares;            /* the delta is returned, to be signed elsewhere */
};

/* Appends the request's arguments, and returns its verb. They are [participant, [OP...],
 * [CONTENT...], CONDITION or nil, asker, puts set status, is unattended, accepts unconfirmed,
 * audience]. */
enum fc_verb fc_write_pack(const struct fc_write *write, struct fc_buf *arguments);

/* Runs a request that one of the node's own tasks makes, on the event loop. It always counts as
 * unattended. Returns an error of the store; `*code` is the request's own result. */
enum fc_err fc_write_run(struct fc_service *service, const struct fc_write *write, uint64_t now_ms,
                         enum fc_err *code);

/* Returns the number of changed entries from the body of the response. */
uint32_t fc_write_changed(struct fc_span body);

#endif
