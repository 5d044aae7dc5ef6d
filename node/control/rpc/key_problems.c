/* The handler for KEY_PROBLEMS, which lists the feed keys that cannot sign. */
#include "node/state/home/key_problems.h"
#include "node/control/rpc/call.h"

struct problem_list {
    struct fc_buf items;
    uint32_t count;
};

static void put_problem(void *ctx, const struct fc_key_problem *problem)
{
    struct problem_list *list = ctx;
    fc_pack_array(&list->items, 5);
    fc_pack_uint(&list->items, problem->reason);
    fc_pack_bin(&list->items, fc_span_str(problem->key_name));
    fc_message_put_hash(&list->items, &problem->participant);
    fc_pack_bin(&list->items, problem->name);
    fc_message_put_hash(&list->items, &problem->certificate);
    list->count++;
}

enum fc_err fc_service_key_problems(struct fc_call *call)
{
    struct problem_list list = {};
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_key_problems_each(call->service->home, call->replica, put_problem, &list);
    if (err == FC_OK)
        err = fc_buf_check(&list.items);
    if (err == FC_OK) {
        fc_pack_array(&call->body, list.count);
        fc_buf_append(&call->body, list.items.data, list.items.len);
    }
    fc_buf_finish(&list.items);
    return err;
}
