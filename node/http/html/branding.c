#include "node/http/html/branding.h"

#include "node/http/server/site.h"

void fc_page_brand(struct fc_buf *out, const struct fc_page *page)
{
    struct fc_span name = fc_site_name(page->call);
    if (fc_site_logo(page->call)->media_type)
        fc_markup(out, NULL, "<img src=\"%s/logo\" height=\"32\" alt=\"\">", page->root);
    fc_markup(out, NULL, "<bdi>%.*s</bdi>", (int)name.len, (const char *)name.data);
}

void fc_page_site_links(struct fc_buf *out, const struct fc_page *page)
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
            fc_markup(out, NULL, "<a href=\"%s\" data-message=\"%s\">%s</a> ", links[i].url,
                      links[i].message, fc_word(page->words, links[i].message));
}

void fc_page_logo(struct fc_http_call *call)
{
    const struct fc_logo *logo = fc_site_logo(call);
    char tag[33];
    if (!logo->media_type) {
        fc_http_fail(call, 404, "MISSING", "This node has no logo.");
        return;
    }
    /* An SVG file may contain scripts, which must not run if it is opened as a page. */
    fc_http_set(call, "Content-Security-Policy",
                "default-src 'none'; style-src 'unsafe-inline'; img-src data:; sandbox");
    fc_http_set(call, "Cache-Control", "max-age=600");
    fc_hex(fc_hash("fedcat.asset.1", fc_buf_span(&logo->bytes)).b, 16, tag);
    fc_http_etag(call, tag);
    fc_http_reply_static(call, 200, logo->media_type, fc_buf_span(&logo->bytes));
}
