/* Handlers for STRAYS and STRAY_COUNT: a feed's stray entries. */
#include "store/derived/strays/strays.h"

#include "node/control/rpc/call.h"

struct listing {
    struct fc_page page;
    struct fc_hash participant;
};

static enum fc_err add_to_page(void *ctx, const struct fc_entry *entry)
{
    struct listing *listing = ctx;
    struct fc_page *page = &listing->page;
    if (!fc_page_room(page))
        return FC_E_AGAIN;
    const struct fc_message_entry item = {
        .participant = listing->participant,
        .entry = *entry,
        .hidden = fc_replica_hidden(page->call->replica, &listing->participant, entry->version)};
    fc_message_put_entry(&page->items, &item);
    page->count++;
    return FC_OK;
}

enum fc_err fc_service_strays(struct fc_call *call)
{
    struct listing listing = {.page.call = call, .participant = fc_message_get_hash(&call->in)};
    const struct fc_span after = fc_unpack_str(&call->in, FC_KEY_BYTES_MAX);
    listing.page.max = (uint32_t)fc_unpack_uint(&call->in, UINT16_MAX);
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_strays_each(call->replica, &listing.participant, after, add_to_page, &listing);
    return fc_page_end(&listing.page, err);
}

enum fc_err fc_service_stray_count(struct fc_call *call)
{
    const struct fc_hash participant = fc_message_get_hash(&call->in);
    uint64_t count = 0;
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_strays_count(call->replica, &participant, &count);
    if (err != FC_OK && err != FC_E_AGAIN)
        return err;
    fc_pack_array(&call->body, 1);
    if (err == FC_OK)
        fc_pack_uint(&call->body, count);
    else
        fc_pack_nil(&call->body);
    return FC_OK;
}
