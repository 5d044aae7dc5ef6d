#include "node/control/rpc/write_request.h"

enum fc_verb fc_write_pack(const struct fc_write *write, struct fc_buf *arguments)
{
    /* Only a request with documents has to state an audience. */
    struct fc_audience audience = write->audience;
    if (audience.otherwise == FC_AUDIENCE_NOT_STATED &&
        (write->content_count == 0 || fc_audience_is_set(&audience)))
        audience.otherwise = FC_AUDIENCE_PUBLIC_IF_NEW;

    fc_pack_array(arguments, 9);
    fc_message_put_hash(arguments, &write->participant);
    fc_pack_array(arguments, write->op_count);
    for (uint32_t i = 0; i < write->op_count; i++)
        fc_message_put_op(arguments, &write->ops[i]);
    fc_message_put_contents(arguments, write->contents, write->content_count);

    if (write->condition)
        fc_message_put_condition(arguments, write->condition);
    else
        fc_pack_nil(arguments);
    fc_pack_uint(arguments, write->asker);
    fc_pack_uint(arguments, write->puts_set_status);
    fc_pack_uint(arguments, write->is_unattended);
    fc_pack_uint(arguments, write->accepts_unconfirmed);
    fc_audience_put(arguments, &audience);
    return write->prepares ? FC_VERB_PREPARE : FC_VERB_AUTHOR;
}

enum fc_err fc_write_run(struct fc_service *service, const struct fc_write *write, uint64_t now_ms,
                         enum fc_err *code)
{
    struct fc_buf arguments = {};
    struct fc_write unattended = *write;
    unattended.is_unattended = true;
    const enum fc_verb verb = fc_write_pack(&unattended, &arguments);
    return fc_service_call(service, verb, &arguments, now_ms, code);
}

uint32_t fc_write_changed(struct fc_span body)
{
    struct fc_unpack in;
    fc_unpack_init(&in, body);
    fc_unpack_array(&in, 2, 2);
    (void)fc_unpack_uint(&in, UINT64_MAX); /* the feed's version */
    return (uint32_t)fc_unpack_uint(&in, FC_OPS_MAX);
}
