/* Serving from the response cache, which http.h calls "again". A handler first calls fc_http_again
 * to look for a cached response. After a miss, the server calls fc_http_again_keep to store the
 * finished one. Responses are stored compressed, even if they were sent uncompressed, so that many
 * more fit.
 *
 * `server->answers` is the cache, and `call->answer` is the response's body. `call->again` is the
 * call's cache state:
 * - `question` is the cache key;
 * - `given` means that the response came from the cache;
 * - `keeps` means that the response is to be stored. */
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

/* Hashes everything that the response depends on. That includes the store's commit number, so no
 * cached response is served after the next commit. */
static struct fc_hash cache_key(const struct fc_http_call *call)
{
    const char *language = fc_http_header(call, "Accept-Language");
    struct fc_hasher hasher;
    uint8_t head[9]; /* the commit number and the content coding */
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

/* Whether the handler or the access check has identified the caller, so that the response may be
 * specific to them. */
static bool is_personal(const struct fc_http_call *call)
{
    return call->identity.caller.method != FC_CALLER_ANONYMOUS;
}

/* Fills `body` from the cache, and sets the call's content coding. A gzip or zstd response is
 * stored as it was sent. One without a coding was compressed only for the cache, and is unpacked
 * here. Returns false on a miss. */
static bool load_cached(struct fc_http_call *call, struct fc_buf *body)
{
    struct fc_buf cached = {};
    unsigned coding = FC_CODING_NONE;
    bool found = fc_response_cache_find(call->server->answers, &call->again.question,
                                        fc_clock_mono_us(), &cached, &coding);
    call->coding = (enum fc_coding)coding;
    if (found && coding != FC_CODING_NONE) {
        *body = cached;
        return true;
    }
    found = found && fc_block_unpack(call->tools->codec, fc_buf_span(&cached), FC_ANSWER_BYTES_MAX,
                                     body) == FC_OK;
    fc_buf_finish(&cached);
    return found;
}

/* Answers the call from the cache if possible. Returns true if the call has been answered. */
bool fc_http_again(struct fc_http_call *call, const char *media_type)
{
    const char *control = fc_http_header(call, "Cache-Control");
    struct fc_buf body = {};
    if (!fc_http_replica(call))
        return true;
    if ((control && strcasestr(control, "no-cache")) || is_personal(call) || call->is_subrequest)
        return false;

    call->again.question = cache_key(call);
    call->again.given = load_cached(call, &body);
    /* After a miss, the cache decides whether this response is worth storing. */
    call->again.keeps = !call->again.given &&
                        fc_response_cache_record_miss(call->server->answers, &call->again.question);
    if (call->again.given)
        fc_http_reply(call, 200, media_type, &body);
    fc_buf_finish(&body);
    return call->again.given;
}

/* Prevents caching if the response could still be in the cache when it changes at `until_ms`. */
void fc_http_again_until(struct fc_http_call *call, uint64_t until_ms)
{
    /* FC_ANSWER_KEPT_US is the lifetime of a cached response. It is doubled as a margin, because
     * the response is stored some time after the request began. */
    if (until_ms < fc_http_now_ms(call) + (2ULL * FC_ANSWER_KEPT_US / 1000))
        call->again.keeps = false;
}

/* Stores the finished response, if fc_http_again has marked it for that. */
void fc_http_again_keep(const struct fc_http_call *call)
{
    struct fc_buf packed = {};
    bool is_uncompressed = call->coding == FC_CODING_NONE;
    if (!call->again.keeps || is_personal(call) || call->status != 200 ||
        call->answer.len > FC_ANSWER_BYTES_MAX)
        return;

    if (!is_uncompressed ||
        fc_block_pack(call->tools->codec, fc_buf_span(&call->answer), &packed) == FC_OK)
        fc_response_cache_store(call->server->answers, &call->again.question, fc_clock_mono_us(),
                                fc_buf_span(is_uncompressed ? &packed : &call->answer),
                                call->coding);
    fc_buf_finish(&packed);
}
