#include "node/http/v1/own_offers.h"

#include "node/http/server/views.h"

enum { PAGE_OFFERS = 64 };

bool fc_own_feed_open(struct fc_http_call *call, const struct fc_hash *participant,
                      struct fc_own_feed *feed)
{
    *feed = (struct fc_own_feed){.replica = fc_http_replica(call),
                                 .home = fc_http_home(call),
                                 .now_ms = fc_http_now_ms(call),
                                 .participant = *participant,
                                 .readable = fc_caller_reads(fc_http_caller(call), participant)};
    if (feed->readable)
        fc_http_mark_decrypted(call); /* makes the response private */
    return feed->replica != nullptr;
}

/* Runs a read-only request of the control protocol on this thread, and frees `arguments`. `in` is
 * set up to unpack the response's body, which is kept in `storage`.
 *
 * The service answers FC_E_DENIED if this node has no usable reading key. That becomes
 * FC_E_MISSING, which the functions that list offers or groups treat as an empty list. */
static enum fc_err query_service(const struct fc_own_feed *feed, enum fc_verb verb,
                                 struct fc_buf *arguments, struct fc_buf *storage,
                                 struct fc_unpack *in)
{
    struct fc_service service = {.replica = feed->replica, .home = feed->home};
    struct fc_buf request = {};
    struct fc_span text, body = {};
    enum fc_err response_code = FC_OK;
    enum fc_err err = feed->home ? fc_buf_check(arguments) : FC_E_MISSING;
    fc_buf_clear(storage);
    if (err == FC_OK) {
        fc_service_request(verb, fc_buf_span(arguments), &request);
        err = fc_buf_check(&request);
    }
    if (err == FC_OK)
        err = fc_service_look(&service, fc_buf_span(&request), feed->now_ms, storage);
    if (err == FC_OK)
        err = fc_service_read(fc_buf_span(storage), &response_code, &text, &body);
    fc_unpack_init(in, body);
    fc_buf_finish(&request);
    fc_buf_finish(arguments);

    /* From the service, FC_E_AGAIN means that an entry has not reached this node yet. But our
     * callers use that code to pause a long listing and resume it, so it is replaced with
     * another. */
    if (response_code == FC_E_AGAIN)
        response_code = FC_E_CLOSED;
    if (err != FC_OK)
        return err;
    return response_code == FC_E_DENIED ? FC_E_MISSING : response_code;
}

enum fc_err fc_own_feed_offer(const struct fc_own_feed *feed, const struct fc_hash *key_hash,
                              struct fc_buf *storage, struct fc_own_offer *offer)
{
    struct fc_buf arguments = {};
    struct fc_unpack in;
    fc_pack_array(&arguments, 2);
    fc_message_put_hash(&arguments, &feed->participant);
    fc_message_put_hash(&arguments, key_hash);
    enum fc_err err = query_service(feed, FC_VERB_OWN_OFFER, &arguments, storage, &in);
    if (err == FC_OK) {
        fc_own_offer_get(&in, offer);
        err = fc_unpack_end(&in);
    }
    return err;
}

enum fc_err fc_own_feed_entry(const struct fc_own_feed *feed, const struct fc_hash *key_hash,
                              struct fc_buf *storage, struct fc_own_offer *found)
{
    *found = (struct fc_own_offer){.encrypted_key_hash = *key_hash};
    enum fc_err err =
        fc_replica_entry(feed->replica, &feed->participant, key_hash, storage, &found->entry.entry);
    if (err == FC_E_MISSING && feed->readable)
        return fc_own_feed_offer(feed, key_hash, storage, found);
    return err;
}

enum fc_err fc_own_feed_offers(const struct fc_own_feed *feed, const struct fc_hash *after,
                               fc_own_offer_visit *each, void *ctx)
{
    struct fc_buf page = {};
    struct fc_hash last;
    enum fc_err err = FC_OK;
    bool more = true;
    while (more && err == FC_OK) {
        struct fc_buf arguments = {};
        struct fc_unpack in;
        fc_pack_array(&arguments, 3);
        fc_message_put_hash(&arguments, &feed->participant);
        fc_message_put_hash_or_nil(&arguments, after);
        fc_pack_uint(&arguments, PAGE_OFFERS);
        err = query_service(feed, FC_VERB_OWN_OFFERS, &arguments, &page, &in);

        /* The response is [[offer, ...], more]. */
        fc_unpack_array(&in, 2, 2);
        const uint32_t count = fc_unpack_array(&in, 0, UINT16_MAX);
        for (uint32_t i = 0; i < count && err == FC_OK; i++) {
            struct fc_own_offer offer;
            fc_own_offer_get(&in, &offer);
            last = offer.encrypted_key_hash;
            after = &last;
            err = in.err == FC_OK ? each(ctx, &offer) : in.err;
        }
        more = fc_unpack_uint(&in, 1) == 1 && count > 0;
    }
    fc_buf_finish(&page);
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_own_feed_export(const struct fc_own_feed *feed, struct fc_own_export *export,
                               struct fc_buf *storage)
{
    struct fc_buf arguments = {};
    struct fc_unpack in;
    fc_own_export_ask(export, &arguments);
    enum fc_err err = query_service(feed, FC_VERB_OWN_EXPORT, &arguments, storage, &in);
    if (err != FC_OK)
        return err;
    return fc_own_export_take(export, &in);
}

enum fc_err fc_own_feed_groups(const struct fc_own_feed *feed,
                               void (*each)(void *ctx, struct fc_span name), void *ctx)
{
    const struct fc_span built_in = fc_span_str(FC_GROUP_OF_MEMBERS);
    struct fc_buf arguments = {}, storage = {};
    struct fc_unpack in;
    fc_pack_array(&arguments, 1);
    fc_message_put_hash(&arguments, &feed->participant);
    enum fc_err err = query_service(feed, FC_VERB_GROUPS, &arguments, &storage, &in);

    struct fc_json_value *answer = nullptr;
    if (err == FC_OK)
        err = fc_json_load(fc_span(in.data, in.len), &answer);
    const struct fc_json_value *names = fc_json_get(answer, "groups");
    each(ctx, built_in);
    for (size_t i = 0; i < fc_json_count(names); i++) {
        const struct fc_span name = fc_span_str(fc_json_as_text(fc_json_at(names, i)));
        if (!fc_span_eq(name, built_in))
            each(ctx, name);
    }
    fc_json_free(answer);
    fc_buf_finish(&storage);
    return err == FC_E_MISSING ? FC_OK : err;
}
