/* "Not found" and "try again later" pages, with links to continue from. */
#include <string.h>

#include "node/http/html/pages.h"

/* `title` and `text` are message keys. */
static void reply_error_page(struct fc_http_call *call, unsigned status, const char *title,
                             const char *text)
{
    struct fc_html_page page;
    fc_page_begin(call, &page);
    title = fc_word(page.words, title);
    fc_buf_append(&page.title, title, strlen(title));
    page.noindex = status == 404;
    fc_markup(&page.main, page.words,
              "<h1>%s</h1>\n<p>%s</p>\n<p><a href=\"%s/\">{search.title}</a></p>\n", title,
              fc_word(page.words, text), page.root);
    fc_page_reply(&page, status);
}

void fc_page_not_found(struct fc_http_call *call)
{
    reply_error_page(call, 404, "fault.404.title", "fault.404.text");
}

void fc_page_unavailable(struct fc_http_call *call)
{
    fc_http_set(call, "Retry-After", "30");
    reply_error_page(call, 503, "fault.INDEX.title", "fault.INDEX.text");
}
