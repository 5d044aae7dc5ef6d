/* The handlers for ISSUERS, which lists the issuers that the governors' rules currently trust, and
 * for KEPT_LIST, which returns one of their status lists. */
#include "store/derived/offers/issuers/issuers.h"
#include "node/control/rpc/call.h"
#include "store/derived/offers/kept_lists.h"

enum fc_err fc_service_issuers(struct fc_call *call)
{
    struct fc_issuers issuers = {};
    struct fc_buf data = {};
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_issuers_in_force(call->replica, &issuers);
    if (err == FC_OK) {
        fc_issuers_write(issuers.items, issuers.count, &data);
        err = fc_buf_check(&data);
    }
    if (err == FC_OK) {
        fc_pack_array(&call->body, 2);
        fc_pack_uint(&call->body, issuers.state);
        fc_pack_bin(&call->body, fc_buf_span(&data));
    }
    fc_buf_finish(&data);
    fc_issuers_finish(&issuers);
    return err;
}

enum fc_err fc_service_kept_list(struct fc_call *call)
{
    const uint64_t index = fc_unpack_uint(&call->in, UINT32_MAX);
    struct fc_buf credential = {};
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_kept_list_at(call->replica, index, &credential);
    if (err == FC_OK) {
        fc_pack_array(&call->body, 1);
        fc_pack_bin(&call->body, fc_buf_span(&credential));
    }
    fc_buf_finish(&credential);
    return err;
}
