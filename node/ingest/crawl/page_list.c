#include "node/ingest/crawl/page_list.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "store/util/json/json.h"
#include "store/util/list.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"

enum { LIST_BYTES_MAX = 256 * 1024 * 1024 };

/* -- one page ---------------------------------------------------------------------------------- */

static void free_page(struct fc_crawl_page *page)
{
    free(page->url);
    free(page->redirected_url);
    free(page->type);
    free(page->problem);
    free(page->etag);
    free(page->modified);
    for (size_t i = 0; i < page->link_count; i++)
        free(page->links[i]);
    free(page->links);
}

void fc_page_list_free(struct fc_crawl_page *pages, size_t count)
{
    for (size_t i = 0; i < count; i++)
        free_page(&pages[i]);
    free(pages);
}

static enum fc_err set_text(char **field, const char *text)
{
    char *copy = strdup(text ? text : "");
    free(*field);
    *field = copy;
    return copy ? FC_OK : FC_E_NOMEM;
}

enum fc_err fc_page_set_headers(struct fc_crawl_page *page, const char *type, const char *etag,
                                const char *modified)
{
    enum fc_err err = set_text(&page->type, type);
    if (err == FC_OK)
        err = set_text(&page->etag, etag);
    if (err != FC_OK)
        return err;
    return set_text(&page->modified, modified);
}

enum fc_err fc_page_set_redirect(struct fc_crawl_page *page, const char *url)
{
    if (url && url[0] && strcmp(url, page->url) != 0)
        return set_text(&page->redirected_url, url);
    free(page->redirected_url);
    page->redirected_url = nullptr;
    return FC_OK;
}

enum fc_err fc_page_add_link(struct fc_crawl_page *page, const char *url)
{
    /* Only the first links are compared: a page may list thousands, and the crawl drops repeats
     * anyway. */
    enum { LINKS_COMPARED = 16 };
    for (size_t i = 0; i < page->link_count && i < LINKS_COMPARED; i++)
        if (strcmp(page->links[i], url) == 0)
            return FC_OK;
    if (!fc_list_room_of(page->links, page->link_count))
        return FC_E_NOMEM;
    page->links[page->link_count] = strdup(url);
    if (!page->links[page->link_count])
        return FC_E_NOMEM;
    page->link_count++;
    return FC_OK;
}

enum fc_err fc_page_list_add(struct fc_crawl_page **pages, size_t *count, size_t *cap,
                             const char *url)
{
    struct fc_crawl_page page = {.file = 0};
    enum fc_err err = set_text(&page.url, url);
    if (err == FC_OK)
        err = fc_page_set_headers(&page, "", "", "");
    if (err == FC_OK && !fc_list_room(*pages, *count, *cap))
        err = FC_E_NOMEM;
    if (err != FC_OK) {
        free_page(&page);
        return err;
    }
    (*pages)[(*count)++] = page;
    return FC_OK;
}

/* -- reading ----------------------------------------------------------------------------------- */

static enum fc_err read_line(struct fc_page_list *list, struct fc_span line)
{
    struct fc_json_value *value;
    uint64_t file = 0, waste = 0;
    enum fc_err err = fc_json_parse(line, &value, nullptr);
    const char *url = err == FC_OK ? fc_json_get_text(value, "url") : nullptr;
    if (err == FC_OK && url)
        err = fc_page_list_add(&list->pages, &list->count, &list->cap, url);
    else if (err == FC_E_JSON) /* truncated by a crash */
        err = FC_OK;
    if (err == FC_OK && url) {
        struct fc_crawl_page *page = &list->pages[list->count - 1];
        const struct fc_json_value *links = fc_json_get(value, "links");
        err = fc_page_set_headers(page, fc_json_get_text(value, "type"),
                                  fc_json_get_text(value, "etag"),
                                  fc_json_get_text(value, "modified"));
        for (size_t i = 0; i < fc_json_count(links) && err == FC_OK; i++) {
            const char *link = fc_json_as_text(fc_json_at(links, i));
            err = link ? fc_page_add_link(page, link) : FC_OK;
        }
        if (fc_json_get_uint(value, "file", &file) == FC_OK && file < UINT32_MAX)
            page->file = (unsigned)file;
        if (fc_json_get_uint(value, "waste", &waste) == FC_OK && waste <= FC_CRAWL_EMPTY_PAGES_MAX)
            page->waste = (unsigned)waste;
        if (err == FC_OK)
            err = fc_page_set_redirect(page, fc_json_get_text(value, "from"));
        page->final = fc_json_as_bool(fc_json_get(value, "final"));
        page->erased = fc_json_as_bool(fc_json_get(value, "erased"));
    }
    fc_json_free(value);
    return err;
}

static int by_url(const void *a, const void *b)
{
    return strcmp(((const struct fc_crawl_page *)a)->url, ((const struct fc_crawl_page *)b)->url);
}

enum fc_err fc_page_list_read(const char *folder, const char *file, struct fc_page_list *list)
{
    struct fc_buf text = {};
    char *path = fc_path_join(folder, file);
    *list = (struct fc_page_list){.count = 0};
    enum fc_err err = path ? fc_file_read(path, LIST_BYTES_MAX, &text) : FC_E_NOMEM;
    struct fc_span rest = fc_buf_span(&text);
    while (err == FC_OK && rest.len > 0)
        err = read_line(list, fc_span_take(&rest, '\n'));
    if (list->count > 1)
        qsort(list->pages, list->count, sizeof *list->pages, by_url);
    fc_buf_finish(&text);
    free(path);
    /* The list is only a cache, so an oversized one reads as empty, like a missing one. */
    return err == FC_E_MISSING || err == FC_E_BOUND ? FC_OK : err;
}

void fc_page_list_finish(struct fc_page_list *list)
{
    fc_page_list_free(list->pages, list->count);
    *list = (struct fc_page_list){.count = 0};
}

const struct fc_crawl_page *fc_page_list_find(const struct fc_page_list *list, const char *url)
{
    const struct fc_crawl_page key = {.url = (char *)(uintptr_t)url};
    if (list->count == 0)
        return nullptr;
    return bsearch(&key, list->pages, list->count, sizeof *list->pages, by_url);
}

/* -- writing ----------------------------------------------------------------------------------- */

static enum fc_err put_line(const struct fc_crawl_page *page, struct fc_buf *out)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "url", page->url);
    fc_json_text(json, "type", page->type);
    fc_json_text(json, "etag", page->etag);
    fc_json_text(json, "modified", page->modified);
    fc_json_uint(json, "file", page->file);
    fc_json_bool(json, "final", page->final);
    if (page->redirected_url)
        fc_json_text(json, "from", page->redirected_url);
    if (page->waste > 0)
        fc_json_uint(json, "waste", page->waste);
    if (page->erased)
        fc_json_bool(json, "erased", true);
    fc_json_array(json, "links");
    for (size_t i = 0; i < page->link_count; i++)
        fc_json_text(json, nullptr, page->links[i]);
    fc_json_end(json);
    fc_json_end(json);
    enum fc_err err = fc_json_write(json, out);
    fc_json_destroy(json);
    fc_buf_append(out, "\n", 1);
    return err;
}

enum fc_err fc_page_list_append(const char *folder, const char *file,
                                const struct fc_crawl_page *page)
{
    struct fc_buf line = {};
    char *path = fc_path_join(folder, file);
    enum fc_err err = path ? put_line(page, &line) : FC_E_NOMEM;
    int fd = err == FC_OK ? open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600) : -1;
    if (err == FC_OK)
        err = fd < 0 ? fc_file_error(errno) : fc_file_write_all(fd, fc_buf_span(&line));
    if (fd >= 0)
        close(fd);
    fc_buf_finish(&line);
    free(path);
    return err;
}

enum fc_err fc_page_list_write(const char *folder, const char *file,
                               const struct fc_crawl_page *pages, size_t count)
{
    struct fc_buf text = {};
    char *path = fc_path_join(folder, file);
    enum fc_err err = path ? FC_OK : FC_E_NOMEM;
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = put_line(&pages[i], &text);
    if (err == FC_OK)
        err = fc_file_write(path, fc_buf_span(&text), 0600, false);
    fc_buf_finish(&text);
    free(path);
    return err;
}
