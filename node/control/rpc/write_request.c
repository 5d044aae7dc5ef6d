#include "node/control/rpc/write_request.h"

/* The options are packed into one number:
 * - Bit 0 is `puts_set_status`.
 * - Bits 1 and 2 encode `audience.otherwise`. If neither is set, it is FC_AUDIENCE_PUBLIC_IF_NEW.
 * - Bits 3 and 4 hold the requester's rights (enum fc_asker), XORed with FC_ASKER_OWNER.
 * - Bit 5 is `is_unattended`.
 *
 * The XOR makes the number 0 for an operator's ordinary request, as in earlier releases. A new
 * command therefore still works with a node that has not been restarted. */
enum {
    SETS_STATUS = 1,
    UNCHANGED = 2,
    NOT_STATED = 4,
    ASKER_SHIFT = 3,
    ASKER_MASK = 3,
    UNATTENDED = 32,
    OPTIONS_MAX = 63,
};

static unsigned options_of(const struct fc_write *write)
{
    const struct fc_audience *audience = &write->audience;
    const bool lacks_audience = write->content_count > 0 && !fc_audience_is_set(audience) &&
                                audience->otherwise == FC_AUDIENCE_NOT_STATED;
    /* The XOR encodes the default, FC_ASKER_OWNER, as 0. */
    unsigned options = (write->asker ^ FC_ASKER_OWNER) << ASKER_SHIFT;
    if (write->puts_set_status)
        options |= SETS_STATUS;
    if (audience->otherwise == FC_AUDIENCE_UNCHANGED)
        options |= UNCHANGED;
    if (lacks_audience)
        options |= NOT_STATED;
    if (write->is_unattended)
        options |= UNATTENDED;
    return options;
}

void fc_write_get_options(struct fc_unpack *in, struct fc_write *write)
{
    const unsigned options = in ? (unsigned)fc_unpack_uint(in, OPTIONS_MAX) : 0;
    write->puts_set_status = options & SETS_STATUS;
    write->is_unattended = options & UNATTENDED;
    if (options & NOT_STATED)
        write->audience.otherwise = FC_AUDIENCE_NOT_STATED;
    else if (options & UNCHANGED)
        write->audience.otherwise = FC_AUDIENCE_UNCHANGED;
    else
        write->audience.otherwise = FC_AUDIENCE_PUBLIC_IF_NEW;
    write->asker = (enum fc_asker)(((options >> ASKER_SHIFT) & ASKER_MASK) ^ FC_ASKER_OWNER);
}

/* The arguments are [participant, operations, contents, condition, options, audience]. The last
 * one, or the last three, are left out if they are not needed. */
enum fc_verb fc_write_pack(const struct fc_write *write, struct fc_buf *arguments)
{
    const unsigned options = options_of(write);
    const bool has_audience = fc_audience_is_set(&write->audience);
    const bool has_options = has_audience || options != 0 || write->condition;

    if (has_audience)
        fc_pack_array(arguments, 6);
    else
        fc_pack_array(arguments, has_options ? 5 : 3);
    fc_message_put_hash(arguments, &write->participant);
    fc_pack_array(arguments, write->op_count);
    for (uint32_t i = 0; i < write->op_count; i++)
        fc_message_put_op(arguments, &write->ops[i]);
    fc_message_put_contents(arguments, write->contents, write->content_count);

    if (write->condition)
        fc_message_put_condition(arguments, write->condition);
    else if (has_options)
        fc_pack_nil(arguments);
    if (has_options)
        fc_pack_uint(arguments, options);

    if (!has_audience)
        return write->prepares ? FC_VERB_PREPARE : FC_VERB_AUTHOR;
    fc_audience_put(arguments, &write->audience);
    return write->prepares ? FC_VERB_PREPARE_FOR : FC_VERB_AUTHOR_FOR;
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
