#include "node/http/server/keyless_members.h"

#include "node/control/rpc/service.h"
#include "node/http/server/inside.h"

uint32_t fc_http_count_members(struct fc_http_call *call, const struct fc_hash *provider,
                               struct fc_span group, enum fc_reader_state state)
{
    if (group.len == 0)
        return 0;
    struct fc_service service = {.replica = fc_http_replica_if_readable(call),
                                 .home = fc_http_home(call)};
    struct fc_buf arguments = {}, request = {}, response = {};
    struct fc_span text, body;
    struct fc_json_value *answer = nullptr;
    enum fc_err code = FC_OK;
    uint32_t count = 0;
    fc_group_members_pack_request(provider, group, &arguments);
    fc_service_request(FC_VERB_GROUP, fc_buf_span(&arguments), &request);

    /* The request only reads, so it runs on this thread instead of going to the daemon. */
    const bool is_ready = service.replica && service.home && !arguments.failed && !request.failed;
    const bool has_response = is_ready && fc_service_look(&service, fc_buf_span(&request),
                                                          fc_http_now_ms(call), &response) == FC_OK;
    if (has_response && fc_service_read(fc_buf_span(&response), &code, &text, &body) == FC_OK &&
        code == FC_OK && fc_json_load(body, &answer) == FC_OK)
        count = fc_group_members_count(answer, state);
    fc_json_free(answer);
    fc_buf_finish(&arguments);
    fc_buf_finish(&request);
    fc_buf_finish(&response);
    return count;
}

uint32_t fc_http_warn_of_keyless(struct fc_http_call *call, const struct fc_hash *provider,
                                 const char *group)
{
    char text[FC_GROUP_KEYLESS_TEXT_BYTES];
    const uint32_t unconfirmed =
        fc_http_count_members(call, provider, fc_span_str(group), FC_READER_UNCONFIRMED);
    if (unconfirmed > 0)
        fc_http_prepend_note(call,
                             fc_span_str(fc_group_members_unconfirmed_text(unconfirmed, text)));

    const uint32_t behind =
        fc_http_count_members(call, provider, fc_span_str(group), FC_READER_BEHIND);
    if (behind > 0)
        fc_http_prepend_note(call, fc_span_str(fc_group_members_behind_text(behind, text)));

    const uint32_t count =
        fc_http_count_members(call, provider, fc_span_str(group), FC_READER_NO_KEY);
    if (count > 0)
        fc_http_prepend_note(call, fc_span_str(fc_group_members_keyless_text(count, text)));
    return count;
}
