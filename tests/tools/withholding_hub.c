/* A build of the daemon that passes on no feed's head, and claims that it has none. It forwards all
 * other records, so that its peers still learn who the members are. */
#include "net/session/session.h"

void __real_fc_session_send(struct fc_core *core, struct fc_session *session,
                            const struct fc_wire *message);
void __wrap_fc_session_send(struct fc_core *core, struct fc_session *session,
                            const struct fc_wire *message);
void __wrap_fc_session_send_bytes(struct fc_core *core, struct fc_session *session,
                                  struct fc_buf *bytes);

static bool is_head(struct fc_span bytes)
{
    struct fc_record record;
    return fc_record_parse(bytes, &record) == FC_OK && record.type == FC_RECORD_HEAD;
}

static void remove_heads(struct fc_wire_list *list, bool are_rows, struct fc_buf *kept)
{
    struct fc_unpack at;
    uint32_t count = 0;
    for (fc_wire_items(&at, list); fc_wire_more_items(&at);) {
        struct fc_wire_row row = {};
        if (are_rows)
            fc_wire_get_row(&at, &row);
        else
            row.record = fc_wire_get_record(&at);
        if (is_head(row.record))
            continue;
        if (are_rows)
            fc_wire_put_row(kept, &row);
        else
            fc_pack_bin(kept, row.record);
        count++;
    }
    *list = (struct fc_wire_list){count, fc_buf_span(kept)};
}

void __wrap_fc_session_send(struct fc_core *core, struct fc_session *session,
                            const struct fc_wire *message)
{
    struct fc_wire censored = *message;
    struct fc_buf kept = {};
    if (message->kind == FC_WIRE_DELTA || message->kind == FC_WIRE_ANNOUNCE ||
        (message->kind == FC_WIRE_RECORD && is_head(message->record.record)))
        return;
    if (message->kind == FC_WIRE_PAGE)
        remove_heads(&censored.page.rows, true, &kept);
    if (message->kind == FC_WIRE_RECORDS)
        remove_heads(&censored.records.records, false, &kept);
    __real_fc_session_send(core, session, &censored);
    fc_buf_finish(&kept);
}

void __wrap_fc_session_send_bytes(struct fc_core *core, struct fc_session *session,
                                  struct fc_buf *bytes)
{
    struct fc_wire message;
    if (fc_wire_decode(fc_buf_span(bytes), &message) == FC_OK)
        __wrap_fc_session_send(core, session, &message);
    fc_buf_finish(bytes);
}
