#include "node/http/v1/own_offers.h"

#include <string.h>

#include "node/http/views/views.h"

enum { PAGE_OFFERS = 64 };

bool fc_api_read_audience(struct fc_http_call *call, struct fc_api_audience *out)
{
    struct fc_span group = fc_http_param(call, "group"), other;
    const bool in_path = group.len > 0;
    const bool has_group = in_path || fc_http_query(call, "for", &group);
    const char *problem = NULL;
    *out = (struct fc_api_audience){.is_public = false};
    if (!fc_http_query_bool(call, "public", &out->is_public)) {
        return false;
    }
    if (has_group &&
        (group.len == 0 || group.len >= sizeof out->group || memchr(group.data, 0, group.len) ||
         fc_http_query_at(call, "for", in_path ? 0 : 1, &other))) {
        problem = in_path ? "The path must name one group, without \"for\"."
                          : "\"for\" must be the name of one group.";
    } else if (out->is_public && has_group) {
        problem = "\"public\" cannot be combined with a group.";
    } else if (!has_group && fc_http_query(call, "group", &other)) {
        problem = "To publish to a group, use \"for\".";
    } else if (has_group) {
        memcpy(out->group, group.data, group.len);
    }
    if (problem) {
        fc_http_fail(call, 400, "QUERY", "%s", problem);
    }
    return !problem;
}

struct fc_audience fc_api_audience_of(const struct fc_api_audience *audience)
{
    return (struct fc_audience){.group = audience->group[0] ? audience->group : NULL,
                                .is_public = audience->is_public};
}

static bool is_set(const struct fc_api_audience *audience)
{
    return audience->group[0] || audience->is_public;
}

uint32_t fc_api_author_arguments(const struct fc_api_audience *audience, bool conditional)
{
    return is_set(audience) ? 6 : conditional ? 4 : 3;
}

enum fc_verb fc_api_author_verb(const struct fc_api_audience *audience)
{
    return is_set(audience) ? FC_VERB_AUTHOR_FOR : FC_VERB_AUTHOR;
}

void fc_api_put_audience(struct fc_buf *arguments, const struct fc_api_audience *audience,
                         const struct fc_message_condition *condition)
{
    const struct fc_audience plain = fc_api_audience_of(audience);
    if (condition) {
        fc_message_put_condition(arguments, condition);
    } else if (is_set(audience)) {
        fc_pack_nil(arguments);
    }
    if (is_set(audience)) {
        fc_pack_uint(arguments, 0); /* a put keeps the entry's status */
        fc_audience_put(arguments, &plain);
    }
}

bool fc_own_feed_open(struct fc_http_call *call, const struct fc_hash *participant,
                      struct fc_own_feed *feed)
{
    *feed = (struct fc_own_feed){.replica = fc_http_replica(call),
                                 .home = fc_http_home(call),
                                 .now_ms = fc_http_now_ms(call),
                                 .participant = *participant,
                                 .readable = fc_caller_reads(fc_http_caller(call), participant)};
    if (feed->readable) {
        fc_http_mark_decrypted(call);
    }
    return feed->replica != NULL;
}

/* Frees `arguments`. `in` reads the response's body from `hold`. */
static enum fc_err look(const struct fc_own_feed *feed, enum fc_verb verb, struct fc_buf *arguments,
                        struct fc_buf *hold, struct fc_unpack *in)
{
    struct fc_service service = {.replica = feed->replica, .home = feed->home};
    struct fc_buf request = {0};
    struct fc_span text, body = {0};
    enum fc_err code = FC_OK, err = feed->home ? fc_buf_check(arguments) : FC_E_MISSING;
    fc_buf_clear(hold);
    if (err == FC_OK) {
        fc_service_request(verb, fc_buf_span(arguments), &request);
        err = fc_buf_check(&request);
    }
    if (err == FC_OK) {
        err = fc_service_look(&service, fc_buf_span(&request), feed->now_ms, hold);
    }
    if (err == FC_OK) {
        err = fc_service_read(fc_buf_span(hold), &code, &text, &body);
    }
    fc_unpack_init(in, body);
    fc_buf_finish(&request);
    fc_buf_finish(arguments);
    if (code == FC_E_AGAIN) { /* an entry has not arrived; callers use this code for slices */
        code = FC_E_CLOSED;
    }
    return err != FC_OK ? err : code == FC_E_DENIED ? FC_E_MISSING : code;
}

enum fc_err fc_own_feed_offer(const struct fc_own_feed *feed, const struct fc_hash *key_hash,
                              struct fc_buf *hold, struct fc_own_offer *offer)
{
    struct fc_buf arguments = {0};
    struct fc_unpack in;
    fc_pack_array(&arguments, 2);
    fc_message_put_hash(&arguments, &feed->participant);
    fc_message_put_hash(&arguments, key_hash);
    enum fc_err err = look(feed, FC_VERB_OWN_OFFER, &arguments, hold, &in);
    if (err == FC_OK) {
        fc_own_offer_get(&in, offer);
        err = fc_unpack_end(&in);
    }
    return err;
}

enum fc_err fc_own_feed_offers(const struct fc_own_feed *feed, const struct fc_hash *after,
                               fc_own_offer_visit *each, void *ctx)
{
    struct fc_buf page = {0};
    struct fc_hash last;
    enum fc_err err = FC_OK;
    for (bool more = true; more && err == FC_OK;) {
        struct fc_buf arguments = {0};
        struct fc_unpack in;
        fc_pack_array(&arguments, 3);
        fc_message_put_hash(&arguments, &feed->participant);
        fc_message_put_hash_or_nil(&arguments, after);
        fc_pack_uint(&arguments, PAGE_OFFERS);
        err = look(feed, FC_VERB_OWN_OFFERS, &arguments, &page, &in);
        fc_unpack_array(&in, 2, 2);
        const uint32_t count = fc_unpack_array(&in, 0, UINT16_MAX);
        for (uint32_t i = 0; i < count && err == FC_OK; i++) {
            struct fc_own_offer offer;
            fc_own_offer_get(&in, &offer);
            last = offer.stored;
            after = &last;
            err = in.err == FC_OK ? each(ctx, &offer) : in.err;
        }
        more = fc_unpack_uint(&in, 1) == 1 && count > 0;
    }
    fc_buf_finish(&page);
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_own_feed_export(const struct fc_own_feed *feed, struct fc_own_export *export,
                               struct fc_buf *hold)
{
    struct fc_buf arguments = {0};
    struct fc_unpack in;
    fc_own_export_ask(export, &arguments);
    enum fc_err err = look(feed, FC_VERB_OWN_EXPORT, &arguments, hold, &in);
    return err == FC_OK ? fc_own_export_take(export, &in) : err;
}

enum fc_err fc_own_feed_groups(const struct fc_own_feed *feed,
                               void (*each)(void *ctx, struct fc_span name), void *ctx)
{
    const struct fc_span built_in = fc_span_str(FC_GROUP_OF_MEMBERS);
    struct fc_buf arguments = {0}, hold = {0};
    struct fc_unpack in;
    fc_pack_array(&arguments, 1);
    fc_message_put_hash(&arguments, &feed->participant);
    enum fc_err err = look(feed, FC_VERB_GROUPS, &arguments, &hold, &in);
    each(ctx, built_in);
    fc_unpack_array(&in, 1, 1);
    const uint32_t count = fc_unpack_array(&in, 0, UINT32_MAX);
    for (uint32_t i = 0; i < count && err == FC_OK; i++) {
        const struct fc_span name = fc_unpack_str(&in, FC_TEXT_BYTES_MAX);
        err = in.err;
        if (err == FC_OK && !fc_span_eq(name, built_in)) {
            each(ctx, name);
        }
    }
    fc_buf_finish(&hold);
    return err == FC_E_MISSING ? FC_OK : err;
}
