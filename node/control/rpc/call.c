/* Helpers for request handlers: the end of the arguments, the error message, and paged
 * responses. */
#include "node/control/rpc/call.h"

#include <stdarg.h>
#include <stdio.h>

/* Checks that the handler has read all arguments, and that they were well-formed. */
enum fc_err fc_call_ready(struct fc_call *call)
{
    return fc_unpack_end(&call->in);
}

struct fc_json *fc_call_json(struct fc_call *call)
{
    if (!call->json) {
        call->json = fc_json_create();
        call->body.failed |= !call->json;
        fc_json_object(call->json, nullptr);
    }
    return call->json;
}

/* Sets the message that is sent with the response's error code. */
void fc_call_say(struct fc_call *call, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(call->text, sizeof call->text, format, arguments);
    va_end(arguments);
}

/* Whether the page has space for another item. If not, notes that more pages follow. */
bool fc_page_room(struct fc_page *page)
{
    if (page->count < page->max && page->items.len < FC_SERVICE_PAGE_BYTES)
        return true;
    page->more = true;
    return false;
}

/* Writes [[item...], more] as the response's body, and frees the items. `err` is the result of the
 * iteration, where FC_E_AGAIN only means that the page was full. */
enum fc_err fc_page_end(struct fc_page *page, enum fc_err err)
{
    struct fc_buf *body = &page->call->body;
    if (err == FC_OK || err == FC_E_AGAIN)
        err = fc_buf_check(&page->items);
    if (err == FC_OK) {
        fc_pack_array(body, 2);
        fc_pack_array(body, page->count);
        fc_buf_append(body, page->items.data, page->items.len);
        fc_pack_uint(body, page->more);
    }
    fc_buf_finish(&page->items);
    return err;
}
