#include "node/http/html/frame.h"

#include "node/control/i18n/locale.h"
#include "node/control/rows/machine_columns.h"
#include "node/http/html/parts.h"
#include "node/http/html/table_view.h"
#include "node/http/server/privacy.h"
#include "node/http/server/site_branding.h"

/* -- the header -------------------------------------------------------------------------------- */

static void put_brand(struct fc_buf *out, const struct fc_html_page *page)
{
    struct fc_span name = fc_site_name(page->call);
    if (fc_site_logo(page->call)->media_type)
        fc_markup(out, nullptr, "<img src=\"%s/logo\" height=\"32\" alt=\"\">", page->root);
    fc_markup(out, nullptr, "<bdi>%.*s</bdi>", (int)name.len, (const char *)name.data);
}

/* Leaves the link open. */
static void begin_item(struct fc_buf *out, const struct fc_html_page *page, const char *path,
                       const char *key)
{
    fc_markup(out, nullptr, "<li><a href=\"%s%s\"", page->root, path);
    if (page->section && strcmp(page->section, path) == 0)
        fc_markup(out, nullptr, " aria-current=\"page\"");
    fc_markup(out, nullptr, ">%s", fc_word(page->words, key));
}

static void put_item(struct fc_buf *out, const struct fc_html_page *page, const char *path,
                     const char *key)
{
    begin_item(out, page, path, key);
    fc_markup(out, nullptr, "</a></li>\n");
}

/* The session's cookie is strict, so a link from another site arrives without it. */
static bool may_lack_cookie(const struct fc_http_call *call)
{
    const char *site = fc_http_header(call, "Sec-Fetch-Site");
    return !site || strcmp(site, "cross-site") == 0;
}

static void put_account_item(struct fc_buf *out, const struct fc_html_page *page)
{
    const struct fc_caller *caller = fc_http_caller(page->call);
    begin_item(out, page, "/account", "nav.account");
    fc_markup(out, nullptr, " <bdi class=\"user\"%s>%s</bdi></a></li>\n",
              !caller->session && may_lack_cookie(page->call) ? " data-unknown" : "",
              caller->session ? caller->name : "");
}

static void put_menu(struct fc_buf *out, const struct fc_html_page *page)
{
    fc_markup(out, page->words, "<nav aria-label=\"{nav.label}\"><ul>\n");
    put_item(out, page, "/", "nav.search");
    put_item(out, page, "/participants", "nav.participants");
    put_item(out, page, "/federation", "nav.federation");
    put_item(out, page, "/take-part", "nav.part");
    if (fc_http_offers_sign_in(page->call))
        put_account_item(out, page);
    fc_markup(out, page->words,
              "<li><details class=\"menu\"><summary>{nav.technical}</summary><ul>\n");
    put_item(out, page, "/changes", "nav.changes");
    put_item(out, page, "/check", "nav.check");
    fc_markup(out, nullptr, "</ul></details></li>\n</ul></nav>\n");
}

static void put_tools(struct fc_buf *out, struct fc_html_page *page)
{
    static const char *const looks[] = {"auto", "light", "dark"};
    fc_markup(
        out, page->words,
        "<div class=\"tools needs-script\"><select id=\"language\" aria-label=\"{language}\">");
    for (size_t i = 0; fc_words_at(i); i++) {
        const struct fc_words *words = fc_words_at(i);
        fc_markup(out, nullptr, "<option value=\"%s\" lang=\"%s\"%s>%s</option>",
                  fc_words_language(words), fc_words_language(words),
                  words == page->words ? " selected" : "", fc_locale_own_name(words));
    }
    fc_markup(out, nullptr, "</select><button id=\"look\" class=\"button quiet\" type=\"button\"");
    for (size_t i = 0; i < sizeof looks / sizeof looks[0]; i++)
        fc_markup(out, nullptr, " data-%s=\"%s\"", looks[i],
                  fc_page_message(page, "look.now", "look", fc_page_word(page, "look", looks[i]),
                                  nullptr));
    fc_markup(out, nullptr, ">" FC_ICON("theme") "<span class=\"unseen\"></span></button></div>\n");
}

void fc_frame_header(struct fc_buf *out, struct fc_html_page *page)
{
    fc_markup(out, nullptr,
              "<a class=\"skip\" href=\"#%s\">%s</a>\n"
              "<div class=\"wide bar\"><a class=\"brand\" href=\"%s/\">",
              page->has_results ? "results" : "main",
              fc_word(page->words, page->has_results ? "skip_results" : "skip"), page->root);
    put_brand(out, page);
    fc_markup(out, nullptr, "</a>\n");
    put_menu(out, page);
    put_tools(out, page);
    fc_markup(out, nullptr, "</div>");
}

/* -- the footer -------------------------------------------------------------------------------- */

static void put_hidden(struct fc_buf *out, const char *name, const char *value)
{
    fc_markup(out, nullptr, "<input type=\"hidden\" name=\"%s\" value=\"%s\">", name, value);
}

/* The comparison opens with the currency, the period and the columns of this page. */
static void put_view_fields(struct fc_buf *out, const struct fc_html_page *page)
{
    struct fc_table_view view;
    fc_table_view_read(page->call, &view);
    if (page->currency && strcmp(page->currency, "EUR") != 0)
        put_hidden(out, "currency", page->currency);
    if (view.is_hourly)
        put_hidden(out, "per", "hour");
    for (unsigned i = 0; i < FC_MACHINE_CELLS; i++)
        if (view.is_added[i])
            put_hidden(out, "column", fc_machine_column_name(i));
}

static void put_comparison_bar(struct fc_buf *out, struct fc_html_page *page)
{
    fc_markup(out, page->words,
              "<form id=\"comparing\" action=\"%s/compare\" aria-label=\"{compare.bar}\">"
              "<div class=\"wide row\">",
              page->root);
    for (uint64_t count = 0; count <= FC_COMPARED_MAX; count++)
        fc_markup(out, nullptr, "<span class=\"chosen\" hidden>%s</span>",
                  fc_page_counted(page, "compare.chosen", count, nullptr));
    put_view_fields(out, page);
    fc_markup(
        out, page->words,
        "<span class=\"badge warn\" hidden>%s</span>"
        "<button class=\"button main\">{compare.go}</button>"
        "<span class=\"muted small one-more\" hidden>{compare.one_more}</span>"
        "<button class=\"button quiet\" type=\"reset\">{compare.clear}</button></div></form>\n",
        fc_page_counted(page, "compare.full", FC_COMPARED_MAX, nullptr));
}

static void put_state(struct fc_buf *out, struct fc_html_page *page)
{
    struct fc_replica *replica = fc_http_replica_if_readable(page->call);
    const char *sync = fc_http_sync(page->call);
    if (!replica || !fc_http_may_read(page->call))
        return;
    const struct fc_held *held = fc_ledger_charter(fc_replica_ledger(replica), nullptr);
    fc_markup(out, nullptr, "<span class=\"row\">");
    if (sync)
        fc_page_sync_badge(out, page, sync);
    if (held)
        fc_markup(out, nullptr, "<span>%s</span>",
                  fc_page_counted(page, "foot.holds", fc_page_public_entries(replica), "charter",
                                  fc_page_copy(page, held->charter.name), nullptr));
    fc_markup(out, nullptr, "</span>");
}

static void put_site_links(struct fc_buf *out, const struct fc_html_page *page)
{
    const struct fc_config_site *site = fc_site_config(page->call);
    const struct {
        const char *message, *url;
    } links[] = {{"site.about", site->about_url},
                 {"site.imprint", site->imprint_url},
                 {"site.privacy", site->privacy_url},
                 {"site.accessibility", site->accessibility_url}};
    for (size_t i = 0; i < sizeof links / sizeof links[0]; i++)
        if (links[i].url && links[i].url[0])
            fc_markup(out, nullptr, "<a href=\"%s\">%s</a> ", links[i].url,
                      fc_word(page->words, links[i].message));
}

void fc_frame_footer(struct fc_buf *out, struct fc_html_page *page)
{
    if (!page->is_comparison)
        put_comparison_bar(out, page);
    fc_markup(out, nullptr, "<footer id=\"foot\"><div class=\"wide\">");
    put_state(out, page);
    put_site_links(out, page);
    fc_markup(out, page->words,
              "<a href=\"%s/help\">{nav.help}</a> <a href=\"%s/api\">{foot.api}</a></div></footer>",
              page->root, page->root);
}
