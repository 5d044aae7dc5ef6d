/* "Take part" page: the ways to join the federation and to publish in it. */

#include "node/http/html/page_layout.h"
#include "node/http/html/pages.h"

/* Appends the section on becoming a hosted participant. It links to the application form if the
 * operator has enabled that form (`apply`). */
static void put_hosted(struct fc_html_page *page, const struct fc_config_sign_in *config)
{
    fc_markup(
        &page->main, page->words,
        "<section class=\"card stack\">\n<h2>{part.hosted}</h2>\n<p>{part.hosted.text}</p>\n");
    if (config->apply)
        fc_markup(&page->main, page->words,
                  "<p><a class=\"button main\" href=\"%s/account/apply\">{part.apply}</a></p>\n",
                  page->root);
    else
        fc_markup(&page->main, page->words, "<p>{part.hosted.ask}</p>\n");
    fc_markup(&page->main, nullptr, "</section>\n");
}

static void put_own_node(struct fc_html_page *page, const struct fc_hash *federation)
{
    char base[FC_HTTP_BASE_BYTES];
    fc_markup(&page->main, page->words,
              "<section class=\"card stack\">\n<h2>{part.own}</h2>\n<p>{part.own.text}</p>\n"
              "<div class=\"command\"><pre class=\"code\">fedcat join %s</pre></div>\n"
              "<p>{part.own.compare}</p>\n<p class=\"hash\">%s</p>\n</section>\n",
              fc_http_base(page->call, base), fc_hex_of(federation));
}

/* Appends the section on publishing. It links to the browser's editor of offers if the operator has
 * enabled that editor (`offers`). */
static void put_publishing(struct fc_html_page *page, const struct fc_config_sign_in *config)
{
    fc_markup(
        &page->main, page->words,
        "<section class=\"card stack\">\n<h2>{part.publish}</h2>\n<p>{part.publish.text}</p>\n"
        "<div class=\"command\"><pre class=\"code\">fedcat import offers.xlsx\n"
        "fedcat publish offers/</pre></div>\n");
    if (config->offers)
        fc_markup(&page->main, page->words,
                  "<p><a href=\"%s/account/offers\">{part.publish.browser}</a></p>\n", page->root);
    fc_markup(&page->main, nullptr, "</section>\n");
}

void fc_page_take_part(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_html_page page;
    if (!replica)
        return;
    struct fc_hash federation = fc_replica_federation(replica);
    fc_page_begin(call, &page);
    fc_page_put_heading(&page, "/take-part", "nav.part", "part.lead");
    put_hosted(&page, fc_http_sign_in(call));
    put_own_node(&page, &federation);
    put_publishing(&page, fc_http_sign_in(call));
    fc_page_reply(&page, 200);
}
