#include "node/http/html/page_layout.h"

#include <stdio.h>
#include <string.h>

#include "node/control/i18n/files.h"
#include "node/http/html/frame.h"
#include "node/http/server/site_branding.h"
#include "store/util/append.h"
#include "store/util/crypto.h"

enum { SUMMARY_BYTES = 300 }; /* for the description; previews show less */

/* Content Security Policy: no external resources, and only our scripts. The one policy of
 * Trusted Types is for markup that this server has written (node/web/js/dom.js). */
static const char policy[] =
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
    "base-uri 'none'; form-action 'self'; frame-ancestors 'none'; "
    "require-trusted-types-for 'script'; trusted-types served";

const char *fc_page_catalogue_url(const struct fc_http_call *call, char base[FC_HTTP_BASE_BYTES])
{
    const char *main_url = fc_http_catalogue(call);
    return main_url[0] ? main_url : fc_http_base(call, base);
}

void fc_page_begin(struct fc_http_call *call, struct fc_html_page *page)
{
    struct fc_span requested = fc_span(nullptr, 0);
    *page = (struct fc_html_page){.call = call, .root = fc_http_root(call)};
    page->catalogue = fc_page_catalogue_url(call, page->base);
    (void)fc_http_query(call, "lang", &requested);
    fc_languages_read(requested, fc_http_header(call, "Accept-Language"), page->languages);
    page->words = fc_words_choose(page->languages);
}

void fc_page_describe(struct fc_html_page *page, const char *path, const char *title,
                      const char *lead)
{
    fc_buf_text(&page->path, path);
    fc_buf_text(&page->title, fc_word(page->words, title));
    fc_buf_text(&page->summary, fc_word(page->words, lead));
    page->is_translated = true;
    page->section = path;
}

void fc_page_put_heading(struct fc_html_page *page, const char *path, const char *title,
                         const char *lead)
{
    fc_page_describe(page, path, title, lead);
    fc_markup(&page->main, nullptr, "<h1>%s</h1>\n<p class=\"lead\">%s</p>\n",
              fc_word(page->words, title), fc_word(page->words, lead));
}

void fc_page_finish(struct fc_html_page *page)
{
    struct fc_buf *texts[] = {&page->title,      &page->summary, &page->path,
                              &page->feed_query, &page->head,    &page->main};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        fc_buf_finish(texts[i]);
    fc_arena_finish(&page->texts);
}

/* -- the head ---------------------------------------------------------------------------------- */

/* Links to the page in each language, which has its own URL. */
static void put_languages(struct fc_buf *out, const struct fc_html_page *page)
{
    const char *separator = memchr(page->path.data, '?', page->path.len) ? "&" : "?";
    for (size_t i = 0; fc_words_at(i); i++) {
        const char *language = fc_words_language(fc_words_at(i));
        fc_markup(out, nullptr,
                  "<link rel=\"alternate\" hreflang=\"%s\" href=\"%s%.*s%slang=%s\" data-here>\n",
                  language, page->catalogue, FC_SPAN_ARGS(page->path), separator, language);
    }
    fc_markup(out, nullptr,
              "<link rel=\"alternate\" hreflang=\"x-default\" href=\"%s%.*s\" data-here>\n",
              page->catalogue, FC_SPAN_ARGS(page->path));
}

/* Writes the canonical URL. If a translated page was requested with a supported "lang" parameter,
 * the canonical URL keeps that parameter. */
static void put_canonical(struct fc_buf *out, const struct fc_html_page *page)
{
    struct fc_span requested;
    const char *separator = memchr(page->path.data, '?', page->path.len) ? "&lang=" : "?lang=";
    bool has_language = page->is_translated && fc_http_query(page->call, "lang", &requested) &&
                        fc_span_eq(requested, fc_span_str(fc_words_language(page->words)));
    const char *language = has_language ? fc_words_language(page->words) : "";
    fc_markup(out, nullptr, "<link rel=\"canonical\" href=\"%s%.*s%s%s\" data-here>\n",
              page->catalogue, FC_SPAN_ARGS(page->path), has_language ? separator : "", language);
    fc_markup(out, nullptr, "<meta property=\"og:url\" content=\"%s%.*s%s%s\" data-here>\n",
              page->catalogue, FC_SPAN_ARGS(page->path), has_language ? separator : "", language);
}

static void put_feeds(struct fc_buf *out, const struct fc_html_page *page)
{
    static const struct {
        const char *type, *path;
    } feeds[] = {{"application/atom+xml", "/v1/search.atom"},
                 {"application/feed+json", "/v1/search.json-feed"}};
    if (!page->has_feed)
        return;
    for (size_t i = 0; i < sizeof feeds / sizeof feeds[0]; i++) {
        fc_markup(
            out, nullptr,
            "<link rel=\"alternate\" type=\"%s\" title=\"%.*s\" href=\"%s%s%s%.*s\" data-here>\n",
            feeds[i].type, FC_SPAN_ARGS(page->title), page->root, feeds[i].path,
            page->feed_query.len ? "?" : "", FC_SPAN_ARGS(page->feed_query));
    }
}

/* Elements marked "data-here" describe only this page: the script replaces them in a swap. */
static void put_head(struct fc_buf *out, const struct fc_html_page *page)
{
    bool truncated;
    struct fc_span summary =
        fc_markup_excerpt(fc_buf_span(&page->summary), SUMMARY_BYTES, &truncated);
    struct fc_span site = fc_site_name(page->call);
    const char *ellipsis = truncated ? "…" : "";
    if (page->restricted) {
        fc_markup(out, nullptr,
                  "<title>%.*s</title>\n<meta name=\"robots\" content=\"noindex\" data-here>\n",
                  FC_SPAN_ARGS(site));
        return;
    }

    fc_markup(out, nullptr,
              "<title>%.*s · %.*s</title>\n"
              "<meta property=\"og:title\" content=\"%.*s\" data-here>\n"
              "<meta property=\"og:type\" content=\"website\" data-here>\n"
              "<meta property=\"og:site_name\" content=\"%.*s\">\n"
              "<meta name=\"twitter:card\" content=\"summary_large_image\">\n",
              FC_SPAN_ARGS(page->title), FC_SPAN_ARGS(site), FC_SPAN_ARGS(page->title),
              FC_SPAN_ARGS(site));
    if (summary.len > 0) {
        fc_markup(out, nullptr,
                  "<meta name=\"description\" content=\"%.*s%s\" data-here>\n"
                  "<meta property=\"og:description\" content=\"%.*s%s\" data-here>\n",
                  FC_SPAN_ARGS(summary), ellipsis, FC_SPAN_ARGS(summary), ellipsis);
    }
    if (page->noindex)
        fc_markup(out, nullptr, "<meta name=\"robots\" content=\"noindex\" data-here>\n");
    if (page->path.len > 0)
        put_canonical(out, page);
    if (page->path.len > 0 && page->is_translated)
        put_languages(out, page);
    put_feeds(out, page);
    fc_buf_append(out, page->head.data, page->head.len);
}

/* -- the document ------------------------------------------------------------------------------ */

/* Expands a "{key}" placeholder of node/web/index.html: a part of the page, else a message. */
static void expand_placeholder(struct fc_buf *out, struct fc_html_page *page, struct fc_span key)
{
    char name[64], base[FC_HTTP_BASE_BYTES];
    snprintf(name, sizeof name, "%.*s", FC_SPAN_ARGS(key));
    if (strcmp(name, "root") == 0) {
        fc_markup(out, nullptr, "%s", page->root);
    } else if (strcmp(name, "base") == 0) { /* previews need absolute URLs */
        fc_markup(out, nullptr, "%s", fc_http_base(page->call, base));
    } else if (strcmp(name, "tag") == 0) {
        fc_markup(out, nullptr, "%s", fc_words_language(page->words));
    } else if (strcmp(name, "head") == 0) {
        put_head(out, page);
    } else if (strcmp(name, "header") == 0) {
        fc_frame_header(out, page);
    } else if (strcmp(name, "main") == 0) {
        fc_markup(out, nullptr, "<div class=\"wide view %s\">\n",
                  page->classes ? page->classes : "stack");
        fc_buf_put(out, fc_buf_span(&page->main));
        fc_markup(out, nullptr, "</div>");
    } else if (strcmp(name, "footer") == 0) {
        fc_frame_footer(out, page);
    } else {
        const char *text = fc_word(page->words, name);
        fc_markup(out, nullptr, "%s", text ? text : name);
    }
}

/* Copies the HTML template of all pages to `out`, and expands its "{key}" placeholders. */
static void put_document(struct fc_buf *out, struct fc_html_page *page)
{
    struct fc_span rest = fc_page_document();
    for (;;) {
        const uint8_t *open = memchr(rest.data, '{', rest.len);
        if (!open)
            break;
        const size_t literal_len = (size_t)(open - rest.data);
        const uint8_t *close = memchr(open, '}', rest.len - literal_len);
        if (!close)
            break;
        fc_buf_append(out, rest.data, literal_len);
        expand_placeholder(out, page, fc_span(open + 1, (size_t)(close - open) - 1));
        rest = fc_span(close + 1, rest.len - (size_t)(close + 1 - rest.data));
    }
    fc_buf_append(out, rest.data, rest.len);
}

void fc_page_reply(struct fc_html_page *page, unsigned status)
{
    struct fc_http_call *call = page->call;
    struct fc_buf body = {};
    char etag[33];
    put_document(&body, page);
    bool failed = page->title.failed || page->summary.failed || page->path.failed ||
                  page->feed_query.failed || page->head.failed || page->main.failed;
    body.failed = body.failed || failed;
    fc_page_finish(page);

    fc_http_set(call, "Content-Security-Policy", policy);
    fc_http_set(call, "Referrer-Policy", "no-referrer");
    fc_http_set(call, "Cross-Origin-Opener-Policy", "same-origin");
    fc_http_set(call, "Cache-Control", "no-cache");
    fc_http_set(call, "Vary", "Accept-Language");
    fc_hex(fc_hash("fedcat.asset.1", fc_buf_span(&body)).b, 16, etag);
    if (status == 200)
        fc_http_etag(call, etag);
    fc_http_reply(call, status, "text/html; charset=utf-8", &body);
}

/* -- branding ---------------------------------------------------------------------------------- */

void fc_page_logo(struct fc_http_call *call)
{
    const struct fc_logo *logo = fc_site_logo(call);
    char etag[33];
    if (!logo->media_type) {
        fc_http_fail(call, 404, "MISSING", "This node has no logo.");
        return;
    }
    /* An SVG file may contain scripts, which must not run if it is opened as a page. */
    fc_http_set(call, "Content-Security-Policy",
                "default-src 'none'; style-src 'unsafe-inline'; img-src data:; sandbox");
    fc_http_set(call, "Cache-Control", "max-age=600");
    fc_hex(fc_hash("fedcat.asset.1", fc_buf_span(&logo->bytes)).b, 16, etag);
    fc_http_etag(call, etag);
    fc_http_reply_static(call, 200, logo->media_type, fc_buf_span(&logo->bytes));
}
