/* Serving from the response cache. Responses are stored compressed, even if they were sent
 * uncompressed, so that many more fit. */
#include <string.h>

#include "node/http/server/inside.h"
#include "node/os/clock.h"

static void add_part(struct fc_hasher *hasher, struct fc_span part)
{
    uint8_t len[4];
    fc_put_be32(len, (uint32_t)part.len);
    fc_hasher_add(hasher, fc_span(len, sizeof len));
    fc_hasher_add(hasher, part);
}

static struct fc_hash question_of(const struct fc_http_call *call)
{
    const char *language = fc_http_header(call, "Accept-Language");
    struct fc_hasher hasher;
    uint8_t head[9];
    fc_put_be64(head, fc_replica_commit_number(call->replica));
    head[8] = (uint8_t)fc_coding_choose(fc_http_header(call, "Accept-Encoding"));
    fc_hasher_init(&hasher, "fedcat.asked.1");
    fc_hasher_add(&hasher, fc_span(head, sizeof head));
    add_part(&hasher, fc_span_str(fc_http_root(call)));
    add_part(&hasher, call->path);
    add_part(&hasher, call->query);
    add_part(&hasher, fc_span_str(language ? language : ""));
    return fc_hasher_end(&hasher);
}

/* The handler, or the access check, knows who asks. */
static bool is_personal(const struct fc_http_call *call)
{
    return call->identity.caller.method != FC_CALLER_ANONYMOUS;
}

static bool find(struct fc_http_call *call, struct fc_buf *body)
{
    struct fc_buf kept = {0};
    unsigned coding = FC_CODING_NONE;
    bool found = fc_response_cache_find(call->server->answers, &call->again.question,
                                        fc_clock_mono_us(), &kept, &coding);
    call->coding = (enum fc_coding)coding;
    if (found && coding != FC_CODING_NONE) {
        *body = kept;
        return true;
    }
    found = found && fc_block_unpack(call->tools->codec, fc_buf_span(&kept), FC_ANSWER_BYTES_MAX,
                                     body) == FC_OK;
    fc_buf_finish(&kept);
    return found;
}

bool fc_http_again(struct fc_http_call *call, const char *media_type)
{
    const char *control = fc_http_header(call, "Cache-Control");
    struct fc_buf body = {0};
    if (!fc_http_replica(call))
        return true;
    if ((control && strcasestr(control, "no-cache")) || is_personal(call) || call->is_subrequest)
        return false;
    call->again.question = question_of(call);
    call->again.given = find(call, &body);
    call->again.keeps =
        !call->again.given && fc_response_cache_asked(call->server->answers, &call->again.question);
    if (call->again.given)
        fc_http_reply(call, 200, media_type, &body);
    fc_buf_finish(&body);
    return call->again.given;
}

void fc_http_again_until(struct fc_http_call *call, uint64_t until_ms)
{
    /* Twice the lifetime, because the answer is not cached at once. */
    if (until_ms < fc_http_now_ms(call) + (2ULL * FC_ANSWER_KEPT_US / 1000))
        call->again.keeps = false;
}

void fc_http_again_keep(const struct fc_http_call *call)
{
    struct fc_buf packed = {0};
    bool plain = call->coding == FC_CODING_NONE;
    if (!call->again.keeps || is_personal(call) || call->status != 200 ||
        call->answer.len > FC_ANSWER_BYTES_MAX)
        return;
    if (!plain || fc_block_pack(call->tools->codec, fc_buf_span(&call->answer), &packed) == FC_OK)
        fc_response_cache_keep(call->server->answers, &call->again.question, fc_clock_mono_us(),
                               fc_buf_span(plain ? &packed : &call->answer), call->coding);
    fc_buf_finish(&packed);
}
