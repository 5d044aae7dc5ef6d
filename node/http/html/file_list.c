#include "node/http/html/file_list.h"

#include <string.h>

#include "node/http/html/values.h"

#define TEXT(span) (int)(span).len, (const char *)(span).data

enum { FILES_PER_PAGE = 100, ABSTRACT_BYTES = 300 };

/* The last segment of the URL's path, else its host. */
static struct fc_span file_name(const char *url)
{
    const char *end = url + strcspn(url, "?#");
    while (end[-1] == '/')
        end--;
    const char *start = end;
    while (start > url && start[-1] != '/')
        start--;
    return fc_span(start, (size_t)(end - start));
}

static void put_details(const struct fc_value_writer *to, const struct fc_desc_distribution *file)
{
    fc_markup(to->out, to->words, "<p class=\"file-facts\">");
    if (file->formats.count > 0) {
        fc_markup(to->out, NULL, "<span class=\"format\">");
        fc_html_values(to, file->formats, FC_VALUE_NAME, NULL);
        fc_markup(to->out, NULL, "</span> ");
    }
    if (file->service)
        fc_markup(to->out, to->words, "<span>{kind.data_service}</span> ");
    if (file->bytes > 0) {
        fc_markup(to->out, NULL, "<span>");
        fc_html_size(to, file->bytes);
        fc_markup(to->out, NULL, "</span> ");
    }
    if (file->licenses.count > 0) {
        fc_markup(to->out, NULL, "<span>");
        fc_html_values(to, file->licenses, FC_VALUE_LINK, NULL);
        fc_markup(to->out, NULL, "</span> ");
    }
    if (file->modified) {
        fc_markup(to->out, NULL, "<span>");
        fc_html_updated(to, file->modified);
        fc_markup(to->out, NULL, "</span> ");
    }
    fc_html_rules(to, file->conditions);
    fc_markup(to->out, NULL, "</p>");
}

static void put_file(void *ctx, const struct fc_desc_distribution *file)
{
    const struct fc_value_writer *to = ctx;
    const char *reader = fc_words_language(to->words);
    const struct fc_desc_text *title = fc_desc_text_for(file->titles, reader, to->language);
    const struct fc_desc_text *text = fc_desc_text_for(file->descriptions, reader, to->language);
    bool download, cut;
    const char *url = fc_files_url(file, &download);
    struct fc_span name = title ? fc_span_str(title->text)
                          : url ? file_name(url)
                                : fc_span_str(fc_word(to->words, "files.file"));
    fc_markup(to->out, NULL, "<li><div><h3");
    fc_markup_language(to->out, title ? title->language : NULL);
    fc_markup(to->out, NULL, "><bdi>%.*s</bdi></h3>", TEXT(name));
    if (text && !fc_span_eq(name, fc_span_str(text->text))) {
        struct fc_span begin = fc_text_begin(fc_span_str(text->text), ABSTRACT_BYTES, &cut);
        fc_markup(to->out, NULL, "<p class=\"small muted\"");
        fc_markup_language(to->out, text->language);
        fc_markup(to->out, NULL, ">%.*s%s</p>", TEXT(begin), cut ? "…" : "");
    }
    put_details(to, file);
    fc_markup(to->out, NULL, "</div>");
    if (url)
        fc_markup(to->out, NULL,
                  "<a class=\"button\" rel=\"nofollow ugc noreferrer noopener\" href=\"%s\">%s"
                  "<span class=\"unseen\">: %.*s</span></a>",
                  url, fc_word(to->words, download ? "document.download" : "files.open"),
                  TEXT(name));
    fc_markup(to->out, NULL, "</li>\n");
}

void fc_page_file_list(struct fc_page *page, struct fc_files files)
{
    char cursor[FC_FILES_CURSOR_BYTES];
    struct fc_buf items = {0}, *out = &page->main;
    struct fc_value_writer to = {&items, page->words, files.about->language};
    struct fc_span after;
    if (fc_http_query(page->call, "files", &after) && !fc_files_cursor_parse(after, &files.at))
        files.at = (struct fc_files_position){0};
    files.limit = FILES_PER_PAGE;
    bool incomplete = fc_files_list(&files, put_file, &to) != FC_OK || files.missing > 0;
    if (items.len > 0 || files.more || incomplete) {
        fc_markup(out, page->words,
                  "<section class=\"card stack\" aria-labelledby=\"files\"><h2 "
                  "id=\"files\">{files.title}</h2>\n<ul class=\"files\">\n");
        fc_buf_append(out, items.data, items.len);
        fc_markup(out, NULL, "</ul>\n");
        if (incomplete)
            fc_markup(out, page->words, "<p>{files.incomplete}</p>\n");
        if (files.more)
            fc_markup(out, page->words,
                      "<p><a class=\"button\" rel=\"next\" "
                      "href=\"?lang=%s&amp;files=%s#files\">{plain.next}</a></p>\n",
                      fc_words_language(page->words), fc_files_cursor(files.at, cursor));
        fc_markup(out, NULL, "</section>\n");
    }
    out->failed |= items.failed;
    fc_buf_finish(&items);
}
