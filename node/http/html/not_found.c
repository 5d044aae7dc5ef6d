/* "Not found" and "try again later" pages, with links to continue from. */
#include "node/http/html/pages.h"
#include "node/http/html/search_notes.h"
#include "store/util/append.h"

void fc_page_not_found(struct fc_http_call *call)
{
    struct fc_html_page page;
    fc_page_begin(call, &page);
    fc_buf_text(&page.title, fc_word(page.words, "fault.404.title"));
    page.noindex = true;
    fc_markup(&page.main, page.words,
              "<h1>{fault.404.title}</h1>\n<p>{fault.404.text}</p>\n"
              "<p><a href=\"%s/\">{search.title}</a></p>\n",
              page.root);
    fc_page_reply(&page, 404);
}

void fc_page_unavailable(struct fc_http_call *call, struct fc_replica *replica)
{
    struct fc_html_page page;
    fc_page_begin(call, &page);
    fc_buf_text(&page.title, fc_word(page.words, "fault.INDEX.title"));
    fc_markup(&page.main, page.words, "<h1>{fault.INDEX.title}</h1>\n");
    fc_page_index_progress(&page, replica);
    fc_page_reply(&page, 503);
}
