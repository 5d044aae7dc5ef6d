/* Inside the service: one request being answered. */
#ifndef FC_NODE_CONTROL_RPC_CALL_H
#define FC_NODE_CONTROL_RPC_CALL_H

#include "node/control/restricted/context.h"
#include "node/control/rpc/message.h"
#include "node/control/rpc/service.h"

struct fc_call {
    struct fc_service *service;
    struct fc_replica *replica;
    struct fc_replica *const *views; /* the private ones of AS_READER */
    size_t view_count;
    uint64_t now_ms;
    struct fc_unpack in; /* the arguments, past their array header */
    struct fc_buf body;
    struct fc_json *json; /* see fc_call_json */
    char text[640]; /* what to say beside the code */
    bool is_store_sound; /* the error is not the store's, whatever its code */
};

/* A pointer to the call's fc_group_context, valid until the end of the block. */
#define FC_CALL_GROUP_CONTEXT(call)                                                                \
    (&(struct fc_group_context){(call)->replica, (call)->service->home, (call)->service->board,    \
                                (call)->service->group_checks, (call)->now_ms, (call)->text,       \
                                sizeof(call)->text})

/* Handlers, by verb: read the arguments, call fc_call_ready, append the body. */
#define FC_HANDLER(name, handler, number, writes)                                                  \
    enum fc_err fc_service_##handler(struct fc_call *call);
FC_VERB_TABLE(FC_HANDLER)
#undef FC_HANDLER

/* Whether no node runs, and a handler may do a node's background work in transactions of its own. */
bool fc_service_is_offline(const struct fc_service *service);

/* The open object that becomes the body. What is open is closed when the handler returns. */
struct fc_json *fc_call_json(struct fc_call *call);

/* FC_OK when the arguments were whole and well-formed. */
enum fc_err fc_call_ready(struct fc_call *call);
void fc_call_say(struct fc_call *call, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Rolls back the transaction of a verb that writes, and returns `err` unless that fails. */
enum fc_err fc_call_undo(struct fc_call *call, enum fc_err err);

/* A page of an answer: items until it is full. */
struct fc_page {
    struct fc_call *call;
    struct fc_buf items;
    uint32_t count, max;
    bool more; /* stopped before the end */
};
/* True when one more item may go in; else marks the page as having more. */
bool fc_page_room(struct fc_page *page);
/* Writes [[items...], more] as the body, and frees the items. `err` of FC_E_AGAIN is how a callback
 * says that the page is full, and counts as FC_OK. */
enum fc_err fc_page_end(struct fc_page *page, enum fc_err err);

#endif
