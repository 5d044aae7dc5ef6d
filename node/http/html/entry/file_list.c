#include "node/http/html/entry/file_list.h"

#include "node/http/html/page_facts.h"
#include "store/util/text.h"
#include "store/util/url.h"

enum { FILES_AT_FIRST = 10, FILES_PER_PAGE = 100, ABSTRACT_BYTES = 600 };

/* Returns the last segment of the URL's path, or its host if the path is empty. */
static const char *last_segment(struct fc_html_page *page, const char *url)
{
    struct fc_buf decoded = {};
    const char *end = url + strcspn(url, "?#");
    while (end[-1] == '/')
        end--;
    const char *start = end;
    while (start > url && start[-1] != '/')
        start--;
    const struct fc_span segment = fc_span(start, (size_t)(end - start));
    const bool is_text = fc_percent_decode(segment, false, &decoded) == FC_OK &&
                         fc_utf8_valid(fc_buf_span(&decoded));
    const char *text = fc_page_take(page, &decoded);
    return is_text ? text : fc_page_copy(page, segment);
}

static struct fc_desc_text name_of(const struct fc_shown_entry *shown,
                                   const struct fc_desc_distribution *file)
{
    bool is_download;
    const struct fc_desc_text title = fc_shown_entry_text(shown, file->titles);
    const char *url = fc_files_url(file, &is_download);
    if (title.text)
        return title;
    return (struct fc_desc_text){.text = url ? last_segment(shown->page, url)
                                             : fc_word(shown->page->words, "files.file")};
}

/* Leaves the link open. */
static void begin_button(struct fc_html_page *page, const char *classes, const char *url,
                         bool is_download)
{
    fc_page_put(page,
                "<a class=\"%s\" href=\"%s\"" FC_ELSEWHERE " data-elsewhere>" FC_ICON("%s") "%s",
                classes, url, is_download ? "down" : "away",
                fc_word(page->words, is_download ? "document.download" : "files.open"));
}

/* -- the list ---------------------------------------------------------------------------------- */

struct file_list {
    const struct fc_shown_entry *shown;
    size_t count;
    size_t first_end; /* where in the page the first few end */
};

/* Appends one line with the file's formats, size, licences and the like. */
static void put_details(const struct fc_shown_entry *shown, const struct fc_desc_distribution *file)
{
    struct fc_html_page *page = shown->page;
    struct fc_fact_rows rows;
    page->main.failed |=
        fc_fact_rows_of_file(file, shown->document.about.language, &shown->reader, &rows) != FC_OK;
    fc_page_put(page, "<p class=\"file-facts\">");
    for (uint32_t i = 0; i < rows.count; i++)
        if (rows.list[i].layout == FC_ROW_TAGS)
            fc_page_inline_row(page, &rows.list[i]);
    if (file->service)
        fc_page_put(page, "<span>{kind.data_service}</span> ");
    if (file->bytes > 0)
        fc_page_put(page, "<span>%s</span> ", fc_page_bytes(page, file->bytes));
    for (uint32_t i = 0; i < rows.count; i++)
        if (rows.list[i].layout != FC_ROW_TAGS)
            fc_page_inline_row(page, &rows.list[i]);
    fc_page_put(page, "</p>");
    fc_fact_rows_finish(&rows);
}

static void put_file(void *ctx, const struct fc_desc_distribution *file)
{
    struct file_list *list = ctx;
    struct fc_html_page *page = list->shown->page;
    const struct fc_desc_text name = name_of(list->shown, file);
    const struct fc_desc_text description = fc_shown_entry_text(list->shown, file->descriptions);
    const struct fc_desc_strings urls =
        file->download_urls.count > 0 ? file->download_urls : file->access_urls;
    bool is_download, is_cut;
    const char *url = fc_files_url(file, &is_download);
    fc_page_put(page, "<li><div><h3");
    fc_markup_language(&page->main, name.language);
    fc_page_put(page, "><bdi>%s</bdi></h3>", name.text);
    if (description.text && strcmp(description.text, name.text) != 0) {
        const struct fc_span excerpt =
            fc_markup_excerpt(fc_span_str(description.text), ABSTRACT_BYTES, &is_cut);
        fc_page_put(page, "<p class=\"small muted snippet\"");
        fc_markup_language(&page->main, description.language);
        fc_page_put(page, ">%.*s%s</p>", FC_SPAN_ARGS(excerpt), is_cut ? "…" : "");
    }
    if (!url && urls.count > 0) /* its scheme is not linked, such as s3: */
        fc_page_put(page, "<p class=\"hash\">%s</p>", urls.items[0]);
    put_details(list->shown, file);
    fc_page_put(page, "</div>");
    if (url) {
        begin_button(page, "button", url, is_download);
        fc_page_put(page, "<span class=\"unseen\">: %s</span></a>", name.text);
    }
    fc_page_put(page, "</li>\n");
    if (++list->count == FILES_AT_FIRST)
        list->first_end = page->main.len;
}

void fc_page_file_list(const struct fc_shown_entry *shown)
{
    struct fc_html_page *page = shown->page;
    struct fc_files files = shown->files;
    struct file_list list = {.shown = shown};
    const size_t start = page->main.len;
    char cursor[FC_FILES_CURSOR_BYTES];
    struct fc_span after;
    /* An invalid cursor restarts the list at the first file. */
    const bool continues =
        fc_http_query(page->call, "files", &after) && fc_files_cursor_parse(after, &files.at);
    if (!continues)
        files.at = (struct fc_files_position){};
    files.limit = FILES_PER_PAGE;
    const bool is_incomplete = fc_files_list(&files, put_file, &list) != FC_OK || files.missing > 0;
    /* The heading has the count, so the items are moved behind it. One or two are not worth a
     * click. */
    const bool is_folded = !continues && list.count > FILES_AT_FIRST + 2;
    const struct fc_span items =
        fc_span_str(fc_page_copy(page, fc_span_from(fc_buf_span(&page->main), start)));
    const size_t first_len = is_folded && !page->main.failed ? list.first_end - start : items.len;
    page->main.len = start;
    if (list.count == 0 && !files.more && !is_incomplete)
        return;
    fc_page_put(page, "<section class=\"card stack\" aria-labelledby=\"files\">"
                      "<h2 id=\"files\" tabindex=\"-1\">{files.title}");
    if (!continues)
        fc_page_put(page, " <span class=\"muted\">%s%s</span>", fc_page_number(page, list.count),
                    files.more ? "+" : "");
    fc_page_put(page, "</h2>\n<div><ul class=\"files\">\n");
    fc_buf_put(&page->main, fc_span_head(items, first_len));
    if (is_folded)
        fc_page_put(page, "</ul><details class=\"unfolding\"><summary "
                          "class=\"button\">{participant.more}</summary>"
                          "<ul class=\"files\">\n");
    fc_buf_put(&page->main, fc_span_from(items, first_len));
    fc_page_put(page, "</ul>\n");
    if (files.more)
        fc_page_put(page,
                    "<p class=\"more\"><a class=\"button\" rel=\"next\" "
                    "href=\"?lang=%s&amp;files=%s#files\">"
                    "{plain.next}</a></p>\n",
                    fc_words_language(page->words), fc_files_cursor(files.at, cursor));
    fc_page_put(page, is_folded ? "</details></div>" : "</div>");
    if (is_incomplete)
        fc_page_put(page, "<p>{files.incomplete}</p>\n");
    fc_page_put(page, "</section>\n");
}

/* -- the main button --------------------------------------------------------------------------- */

/* A distribution's own IRI is only its name, and often leads nowhere. */
static bool is_reachable(const struct fc_desc_distribution *file)
{
    bool is_download;
    const char *url = fc_files_url(file, &is_download);
    return url && url != file->iri && !file->lifecycle;
}

static bool is_document(const struct fc_desc_distribution *file)
{
    static const char *const formats[] = {"PDF",   "DOC",  "DOCX", "ODT", "RTF",  "PPT",  "PPTX",
                                          "ODP",   "EPUB", "JPEG", "PNG", "GIF",  "SVG",  "MP3",
                                          "MPEG4", "WMV",  "AVI",  "MOV", "WEBM", nullptr};
    return file->formats.count > 0 && file->formats.items[0].code &&
           fc_span_is_one_of(fc_span_str(file->formats.items[0].code->code), formats);
}

/* The description lists data files first. */
static const struct fc_desc_distribution *main_file(const struct fc_description *about)
{
    const struct fc_desc_distribution *first = nullptr;
    for (uint32_t i = 0; i < about->distribution_count; i++) {
        const struct fc_desc_distribution *file = &about->distributions[i];
        if (!is_reachable(file))
            continue;
        if (file->service || (!first && !is_document(file)))
            return file;
        first = first ? first : file;
    }
    return first;
}

/* Appends " (CSV, 2 MB)". */
static void put_format_and_size(const struct fc_shown_entry *shown,
                                const struct fc_desc_distribution *file)
{
    struct fc_html_page *page = shown->page;
    struct fc_fact_rows rows;
    page->main.failed |=
        fc_fact_rows_of_file(file, shown->document.about.language, &shown->reader, &rows) != FC_OK;
    const struct fc_fact_row *formats = fc_fact_row_named(&rows, "formats");
    const struct fc_page_block brackets = fc_page_block_begin(page, " (");
    if (formats)
        fc_page_put(page, "%s", formats->items[0].text);
    if (file->bytes > 0)
        fc_page_put(page, "%s%s", formats ? ", " : "", fc_page_bytes(page, file->bytes));
    (void)fc_page_block_end(page, brackets, ")");
    fc_fact_rows_finish(&rows);
}

static void count_file(void *ctx, const struct fc_desc_distribution *)
{
    (*(size_t *)ctx)++;
}

static void put_way_to_other_files(const struct fc_shown_entry *shown,
                                   const struct fc_desc_distribution *file)
{
    struct fc_html_page *page = shown->page;
    const struct fc_desc_text name = name_of(shown, file);
    struct fc_files files = shown->files;
    size_t count = 0;
    files.read = nullptr; /* the entry's own files are enough to know that there are several */
    if (fc_files_list(&files, count_file, &count) != FC_OK || (count < 2 && !files.more))
        return;
    fc_page_put(page, "<bdi class=\"small muted snippet\"");
    fc_markup_language(&page->main, name.language);
    fc_page_put(page,
                ">%s</bdi><a class=\"button quiet unfold\" href=\"#files\">{files.all} (%s%s)</a>",
                name.text, fc_page_number(page, count), files.more ? "+" : "");
}

void fc_page_main_action(const struct fc_shown_entry *shown)
{
    struct fc_html_page *page = shown->page;
    const struct fc_description *about = &shown->document.about;
    const struct fc_desc_distribution *file = main_file(about);
    const struct fc_page_block row = fc_page_block_begin(page, "<div class=\"row actions\">");
    if (file) {
        bool is_download;
        const char *url = fc_files_url(file, &is_download);
        begin_button(page, "button main", url, is_download);
        put_format_and_size(shown, file);
        fc_page_put(page, "</a>");
        put_way_to_other_files(shown, file);
    }
    for (uint32_t i = 0; i < about->homepages.count && fc_page_block_is_empty(page, row); i++)
        if (fc_files_is_link(about->homepages.items[i]))
            fc_page_put(page,
                        "<a class=\"button main\" href=\"%s\"" FC_ELSEWHERE
                        " data-elsewhere>" FC_ICON("away") "{field.homepage}</a>",
                        about->homepages.items[i]);
    (void)fc_page_block_end(page, row, "</div>\n");
}
