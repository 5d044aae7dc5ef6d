#include "node/http/html/file_list.h"

#include <string.h>

#include "node/control/render/dataset_files.h"
#include "node/http/html/page_facts.h"
#include "node/http/html/page_layout.h"
#include "node/http/html/values.h"

enum { FILES_PER_PAGE = 100, ABSTRACT_BYTES = 300 };

/* Returns the last segment of the URL's path, or its host if the path is empty. */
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

struct file_list {
    const struct fc_html_page *page;
    struct fc_value_writer writer;
};

/* Appends one line with the file's status, formats, licences, size and the like. */
static void put_file_details(const struct file_list *list, const struct fc_desc_distribution *file)
{
    const struct fc_value_writer *writer = &list->writer;
    const struct fc_row_reader reader = fc_page_row_reader(list->page);
    struct fc_fact_rows rows;
    if (fc_fact_rows_of_file(file, writer->language, &reader, &rows) != FC_OK)
        writer->out->failed = true;
    fc_markup(writer->out, writer->words, "<p class=\"file-facts\">");
    fc_page_file_rows(list->page, &rows, writer->out);
    fc_fact_rows_finish(&rows);
    if (file->service)
        fc_markup(writer->out, writer->words, "<span>{kind.data_service}</span> ");
    if (file->bytes > 0) {
        fc_markup(writer->out, nullptr, "<span>");
        fc_html_size(writer, file->bytes);
        fc_markup(writer->out, nullptr, "</span> ");
    }
    fc_markup(writer->out, nullptr, "</p>");
}

static void put_file(void *ctx, const struct fc_desc_distribution *file)
{
    const struct file_list *list = ctx;
    const struct fc_value_writer *writer = &list->writer;
    const struct fc_desc_text *title =
        fc_desc_text_for(file->titles, writer->languages, writer->language);
    const struct fc_desc_text *description =
        fc_desc_text_for(file->descriptions, writer->languages, writer->language);
    bool is_download, truncated;
    const char *url = fc_files_url(file, &is_download);
    struct fc_span name;
    if (title)
        name = fc_span_str(title->text);
    else if (url)
        name = file_name(url);
    else
        name = fc_span_str(fc_word(writer->words, "files.file"));

    fc_markup(writer->out, nullptr, "<li><div><h3");
    fc_markup_language(writer->out, title ? title->language : nullptr);
    fc_markup(writer->out, nullptr, "><bdi>%.*s</bdi></h3>", FC_SPAN_ARGS(name));
    if (description && !fc_span_eq(name, fc_span_str(description->text))) {
        struct fc_span excerpt =
            fc_markup_excerpt(fc_span_str(description->text), ABSTRACT_BYTES, &truncated);
        fc_markup(writer->out, nullptr, "<p class=\"small muted\"");
        fc_markup_language(writer->out, description->language);
        fc_markup(writer->out, nullptr, ">%.*s%s</p>", FC_SPAN_ARGS(excerpt), truncated ? "…" : "");
    }
    put_file_details(list, file);
    fc_markup(writer->out, nullptr, "</div>");

    if (url)
        fc_markup(writer->out, nullptr,
                  "<a class=\"button%s\" rel=\"nofollow ugc noreferrer noopener\" href=\"%s\">%s"
                  "<span class=\"unseen\">: %.*s</span></a>",
                  is_download ? " main" : "", url,
                  fc_word(writer->words, is_download ? "document.download" : "files.open"),
                  FC_SPAN_ARGS(name));
    fc_markup(writer->out, nullptr, "</li>\n");
}

void fc_page_file_list(struct fc_html_page *page, struct fc_files files)
{
    char cursor[FC_FILES_CURSOR_BYTES];
    struct fc_buf items = {}, *out = &page->main;
    struct file_list list = {page, {&items, page->words, page->languages, files.about->language}};
    struct fc_span after;
    /* An invalid cursor restarts the list at the first file. */
    if (fc_http_query(page->call, "files", &after) && !fc_files_cursor_parse(after, &files.at))
        files.at = (struct fc_files_position){};
    files.limit = FILES_PER_PAGE;
    bool incomplete = fc_files_list(&files, put_file, &list) != FC_OK || files.missing > 0;

    if (items.len > 0 || files.more || incomplete) {
        fc_markup(out, page->words,
                  "<section class=\"card stack\" aria-labelledby=\"files\"><h2 "
                  "id=\"files\">{files.title}</h2>\n<ul class=\"files\">\n");
        fc_buf_append(out, items.data, items.len);
        fc_markup(out, nullptr, "</ul>\n");
        if (incomplete)
            fc_markup(out, page->words, "<p>{files.incomplete}</p>\n");
        if (files.more)
            fc_markup(out, page->words,
                      "<p><a class=\"button\" rel=\"next\" "
                      "href=\"?lang=%s&amp;files=%s#files\">{plain.next}</a></p>\n",
                      fc_words_language(page->words), fc_files_cursor(files.at, cursor));
        fc_markup(out, nullptr, "</section>\n");
    }
    out->failed |= items.failed;
    fc_buf_finish(&items);
}
