/* Routes of the web page. Views that depend on streamed updates or the reader's own files only
 * describe themselves and ask for JavaScript. */
#include <stdio.h>

#include "node/http/html/layout.h"
#include "node/http/html/pages.h"
#include "node/http/i18n/locale.h"
#include "store/util/append.h"

/* Sends a view that only describes itself and asks for JavaScript. */
static void reply_script_only_page(struct fc_http_call *call, const char *path, const char *title,
                                   const char *lead)
{
    struct fc_html_page page;
    fc_page_begin(call, &page);
    fc_page_view(&page, path, title, lead);
    fc_markup(&page.main, page.words, "<noscript><p>{plain.script}</p></noscript>\n");
    fc_page_reply(&page, 200);
}

static void get_changes(struct fc_http_call *call)
{
    reply_script_only_page(call, "/changes", "changes.title", "changes.lead");
}

static void get_check(struct fc_http_call *call)
{
    reply_script_only_page(call, "/check", "check.title", "check.lead");
}

static void get_help(struct fc_http_call *call)
{
    reply_script_only_page(call, "/help", "help.title", "help.lead");
}

static void get_compare(struct fc_http_call *call)
{
    reply_script_only_page(call, "/compare", "compare.title", "compare.lead");
}

/* The same empty frame for everyone; what it shows comes from routes that need a sign-in. */
static void get_account(struct fc_http_call *call)
{
    struct fc_html_page page;
    fc_page_begin(call, &page);
    page.unlisted = true;
    fc_buf_text(&page.title, fc_word(page.words, "nav.account"));
    fc_markup(&page.main, page.words,
              "<h1>{nav.account}</h1>\n<noscript><p>{plain.script}</p></noscript>\n");
    fc_page_reply(&page, 200);
}

static void put_governors(struct fc_html_page *page, const struct fc_charter *charter)
{
    fc_markup(&page->main, page->words, "<dt>{charter.governors}</dt><dd>");
    for (uint32_t i = 0; i < charter->governor_count; i++) {
        const struct fc_governor *governor = &charter->governors[i];
        fc_markup(&page->main, NULL, "%s%.*s, %.*s", i > 0 ? "; " : "", TEXT(governor->name),
                  TEXT(fc_name_of_country(page->words, governor->country)));
    }
    fc_markup(&page->main, NULL, "</dd>\n");
}

static void put_facts(struct fc_html_page *page, struct fc_replica *replica)
{
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    const struct fc_held *record = fc_ledger_charter(ledger, NULL);
    struct fc_hash federation = fc_replica_federation(replica);
    char count[24];
    snprintf(count, sizeof count, "%zu", fc_ledger_participant_count(ledger));
    fc_markup(&page->main, page->words, "<dl class=\"facts\">\n");
    if (record) {
        fc_markup(&page->main, page->words, "<dt>{charter.name}</dt><dd>%.*s</dd>\n",
                  TEXT(record->charter.name));
        put_governors(page, &record->charter);
    }
    fc_markup(&page->main, page->words,
              "<dt>{nav.participants}</dt><dd><a href=\"%s/participants\">%s</a></dd>\n"
              "<dt>{charter.id}</dt><dd class=\"hash\">%s</dd>\n</dl>\n",
              page->root, count, fc_hex_of(&federation));
}

static void page_federation(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_html_page page;
    if (!replica)
        return;
    fc_page_begin(call, &page);
    fc_page_view(&page, "/federation", "federation.title", "federation.lead");
    put_facts(&page, replica);
    fc_page_reply(&page, 200);
}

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
    fc_markup(&page->main, NULL, "</section>\n");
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
    fc_markup(&page->main, NULL, "</section>\n");
}

static void page_take_part(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_html_page page;
    if (!replica)
        return;
    struct fc_hash federation = fc_replica_federation(replica);
    fc_page_begin(call, &page);
    fc_page_view(&page, "/take-part", "nav.part", "part.lead");
    put_hosted(&page, fc_http_sign_in(call));
    put_own_node(&page, &federation);
    put_publishing(&page, fc_http_sign_in(call));
    fc_page_reply(&page, 200);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/", fc_page_search, 0, FC_HTTP_VIEWS},
    {FC_HTTP_GET, "/search", fc_page_search, 0, FC_HTTP_VIEWS},
    {FC_HTTP_GET, "/entry/{participant}/{key}", fc_page_entry, 0, FC_HTTP_VIEWS},
    {FC_HTTP_GET, "/participants", fc_page_participants, 0, 0},
    {FC_HTTP_GET, "/participants/{participant}", fc_page_participant, 0, 0},
    {FC_HTTP_GET, "/sources", fc_page_sources, 0, 0},
    {FC_HTTP_GET, "/sources/{name}", fc_page_source, 0, 0},
    {FC_HTTP_GET, "/federation", page_federation, 0, 0},
    {FC_HTTP_GET, "/changes", get_changes, 0, 0},
    {FC_HTTP_GET, "/check", get_check, 0, 0},
    {FC_HTTP_GET, "/help", get_help, 0, 0},
    {FC_HTTP_GET, "/take-part", page_take_part, 0, 0},
    {FC_HTTP_GET, "/provider", fc_page_provider, 0, FC_HTTP_VIEWS},
    {FC_HTTP_GET, "/logo", fc_page_logo, 0, FC_HTTP_OPEN},
    {FC_HTTP_GET, "/compare", get_compare, 0, 0},
    {FC_HTTP_GET, "/account", get_account, 0, FC_HTTP_OPEN | FC_HTTP_IF_SIGN_IN},
    {FC_HTTP_GET, "/account/{rest*}", get_account, 0, FC_HTTP_OPEN | FC_HTTP_IF_SIGN_IN},
};
static const struct fc_http_route not_found_route = {FC_HTTP_GET, "/{rest*}", fc_page_nowhere, 0,
                                                     0};
const struct fc_http_group fc_page_routes = {"page", routes, sizeof routes / sizeof routes[0],
                                             &not_found_route};
