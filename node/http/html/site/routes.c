/* Routes of the web pages. Some pages need streamed updates, the reader's own files or a session.
 * The server sends their heading, and the place that a script fills. */

#include "node/http/html/pages.h"
#include "node/http/html/text.h"

static void put_mount(struct fc_html_page *page, const char *name)
{
    fc_page_put(page,
                "<div class=\"stack\" data-mount=\"%s\"><p "
                "class=\"without-script\">{plain.script}</p></div>\n",
                name);
}

static void get_changes(struct fc_http_call *call)
{
    struct fc_html_page page;
    fc_page_begin(call, &page);
    fc_page_put_heading(&page, "/changes", "changes.title", "changes.lead");
    fc_page_put(&page, "<p class=\"small muted\">{changes.checking}</p>\n");
    put_mount(&page, "changes");
    fc_page_reply(&page, 200);
}

static void get_check(struct fc_http_call *call)
{
    struct fc_html_page page;
    fc_page_begin(call, &page);
    fc_page_describe(&page, "/check", "check.title", "check.lead");
    fc_page_put(
        &page,
        "<div class=\"stack loose narrow-page\"><header class=\"stack\"><h1>{check.title}</h1>"
        "<p class=\"lead\">{check.lead}</p></header>\n");
    put_mount(&page, "check");
    fc_page_put(&page, "</div>\n");
    fc_page_reply(&page, 200);
}

/* The same empty frame for everyone; what it shows comes from routes that need a sign-in. */
static void get_account(struct fc_http_call *call)
{
    struct fc_html_page page;
    fc_page_begin(call, &page);
    page.noindex = true;
    page.section = "/account";
    fc_buf_text(&page.title, fc_word(page.words, "nav.account"));
    fc_page_put(&page, "<div data-mount=\"account\"><div class=\"stack without-script\">"
                       "<h1>{nav.account}</h1><p>{plain.script}</p></div></div>\n");
    fc_page_reply(&page, 200);
}

/* The columns are method, path, handler, largest body and flags. Without FC_HTTP_OPEN, a route is
 * for whoever may read the catalogue. FC_HTTP_VIEWS lets it show restricted offers. */
static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/", fc_page_search, 0, FC_HTTP_VIEWS},
    {FC_HTTP_GET, "/search", fc_page_search, 0, FC_HTTP_VIEWS},
    {FC_HTTP_GET, "/search.csv", fc_page_machine_csv, 0, FC_HTTP_VIEWS},
    {FC_HTTP_GET, "/search/table.csv", fc_page_table_csv, 0, FC_HTTP_VIEWS},
    {FC_HTTP_GET, "/search/all.csv", fc_page_export_csv, 0, FC_HTTP_VIEWS},
    {FC_HTTP_GET, "/search/all.json", fc_page_export_json, 0, FC_HTTP_VIEWS},
    {FC_HTTP_GET, "/entry/{participant}/{key}", fc_page_entry, 0, FC_HTTP_VIEWS},
    {FC_HTTP_GET, "/participants", fc_page_participants, 0, 0},
    {FC_HTTP_GET, "/participants/{participant}", fc_page_participant, 0, 0},
    {FC_HTTP_GET, "/sources", fc_page_sources, 0, 0},
    {FC_HTTP_GET, "/sources/{name}", fc_page_source, 0, 0},
    {FC_HTTP_GET, "/federation", fc_page_federation, 0, 0},
    {FC_HTTP_GET, "/changes", get_changes, 0, 0},
    {FC_HTTP_GET, "/check", get_check, 0, 0},
    {FC_HTTP_GET, "/help", fc_page_help, 0, 0},
    {FC_HTTP_GET, "/take-part", fc_page_take_part, 0, 0},
    {FC_HTTP_GET, "/provider", fc_page_provider, 0, FC_HTTP_VIEWS},
    {FC_HTTP_GET, "/logo", fc_page_logo, 0, FC_HTTP_OPEN},
    {FC_HTTP_GET, "/compare", fc_page_compare, 0, FC_HTTP_VIEWS},
    {FC_HTTP_GET, "/compare.csv", fc_page_compare_csv, 0, FC_HTTP_VIEWS},
    /* With the access of /v1/openapi.json. Other paths below /api/ are CKAN's. */
    {FC_HTTP_GET, "/api", fc_page_api, 0, FC_HTTP_MONITORING},
    {FC_HTTP_GET, "/api/tags/{name}", fc_page_api_tag, 0, FC_HTTP_MONITORING},
    {FC_HTTP_GET, "/api/operations/{name}", fc_page_api_operation, 0, FC_HTTP_MONITORING},
    {FC_HTTP_GET, "/api/schemas", fc_page_api_schemas, 0, FC_HTTP_MONITORING},
    {FC_HTTP_GET, "/api/schemas/{name}", fc_page_api_schema, 0, FC_HTTP_MONITORING},
    {FC_HTTP_GET, "/account", get_account, 0, FC_HTTP_OPEN | FC_HTTP_IF_SIGN_IN},
    {FC_HTTP_GET, "/account/{rest*}", get_account, 0, FC_HTTP_OPEN | FC_HTTP_IF_SIGN_IN},
};

static const struct fc_http_route not_found_route = {FC_HTTP_GET, "/{rest*}", fc_page_not_found, 0,
                                                     0};
const struct fc_http_group fc_page_routes = {"page", routes, sizeof routes / sizeof routes[0],
                                             &not_found_route};
