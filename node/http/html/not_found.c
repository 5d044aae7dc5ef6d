/* "Not found" and "try again later" pages, with links to continue from. */
#include <inttypes.h>

#include "node/http/html/pages.h"
#include "node/http/html/parts.h"
#include "store/index/postings/rebuild.h"

static void begin_error_page(struct fc_http_call *call, struct fc_html_page *page,
                             const char *title)
{
    fc_page_begin(call, page);
    fc_buf_text(&page->title, fc_word(page->words, title));
    page->noindex = true;
    fc_page_put(page, "<h1 class=\"unseen\">{fault.heading}</h1>\n");
}

void fc_page_not_found(struct fc_http_call *call)
{
    struct fc_html_page page;
    begin_error_page(call, &page, "fault.404.title");
    fc_page_empty_begin(&page, "warn", "fault.404.title", "fault.404.text");
    fc_page_put(&page, "<a class=\"button\" href=\"%s/\">{search.title}</a></div>\n", page.root);
    fc_page_reply(&page, 404);
}

void fc_page_index_progress(struct fc_html_page *page, struct fc_replica *replica)
{
    enum { SECONDS_SHOWN_BELOW = 120, RETRY_SECONDS = 5 };
    const struct fc_index_progress at = fc_http_retry_after_index(page->call, replica);
    const char *seconds = fc_page_format(page, "%" PRIu64, at.seconds_left);
    const char *left = fc_page_format(page, "%s s", seconds);
    if (at.seconds_left >= SECONDS_SHOWN_BELOW)
        left = fc_page_format(page, "%" PRIu64 " min", (at.seconds_left + 30) / 60);
    fc_markup(&page->head, nullptr,
              "<noscript><meta http-equiv=\"refresh\" content=\"%s\"></noscript>\n", seconds);
    fc_page_empty_begin(page, "warn", "fault.INDEX.title", "fault.INDEX.text");
    fc_page_put(page,
                "<progress value=\"%s\" max=\"%s\" aria-label=\"{fault.INDEX.title}\" "
                "data-refresh=\"%s\"></progress>\n"
                "<p>{fault.INDEX.done} %s / %s. {fault.INDEX.left} %s</p></div>\n",
                fc_page_format(page, "%" PRIu64, at.done),
                fc_page_format(page, "%" PRIu64, at.total),
                at.seconds_left < RETRY_SECONDS ? seconds : fc_page_number(page, RETRY_SECONDS),
                fc_page_number(page, at.done), fc_page_number(page, at.total), left);
}

void fc_page_unavailable(struct fc_http_call *call, struct fc_replica *replica)
{
    struct fc_html_page page;
    begin_error_page(call, &page, "fault.INDEX.title");
    fc_page_index_progress(&page, replica);
    fc_page_reply(&page, 503);
}
