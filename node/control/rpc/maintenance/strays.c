/* Handlers for STRAYS and STRAY_COUNT, which list and count a feed's stray entries. Each page of
 * the list comes with a cursor (struct fc_strays_cursor). The client sends it back unchanged to get
 * the next page. */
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

static struct fc_strays_cursor get_cursor(struct fc_unpack *in)
{
    struct fc_strays_cursor cursor = {};
    if (fc_unpack_nil(in))
        return cursor;
    fc_unpack_array(in, 3, 3);
    cursor.order = (enum fc_strays_order)fc_unpack_uint(in, FC_STRAYS_BY_ENTRY);
    cursor.main_entry = fc_message_get_hash(in);
    cursor.part = fc_message_get_hash(in);
    return cursor;
}

static void put_cursor(struct fc_buf *out, const struct fc_strays_cursor *cursor)
{
    fc_pack_array(out, 3);
    fc_pack_uint(out, cursor->order);
    fc_message_put_hash(out, &cursor->main_entry);
    fc_message_put_hash(out, &cursor->part);
}

enum fc_err fc_service_strays(struct fc_call *call)
{
    struct listing listing = {.page.call = call, .participant = fc_message_get_hash(&call->in)};
    struct fc_strays_cursor cursor = get_cursor(&call->in);
    listing.page.max = (uint32_t)fc_unpack_uint(&call->in, UINT16_MAX);
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    err = fc_strays_next(call->replica, &listing.participant, &cursor, add_to_page, &listing);
    listing.page.more = err == FC_E_AGAIN;
    fc_pack_array(&call->body, 2);
    err = fc_page_end(&listing.page, err);
    put_cursor(&call->body, &cursor);
    return err;
}

/* The count is null if counting would take too much work. */
enum fc_err fc_service_stray_count(struct fc_call *call)
{
    const struct fc_hash participant = fc_message_get_hash(&call->in);
    struct fc_strays_budget budget = fc_strays_full_budget();
    uint64_t count = 0;
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_strays_count(call->replica, &participant, &budget, &count);
    if (err != FC_OK && err != FC_E_AGAIN)
        return err;
    if (err == FC_OK)
        fc_json_uint(fc_call_json(call), "count", count);
    else
        fc_json_null(fc_call_json(call), "count");
    return FC_OK;
}
