#include "node/ingest/crawl/links.h"

#include <string.h>

#include "node/ingest/crawl/page_list.h"
#include "store/util/url.h"

static bool is_same_path(const char *a, const char *b)
{
    size_t len = strcspn(a, "?#");
    return len == strcspn(b, "?#") && memcmp(a, b, len) == 0;
}

enum fc_err fc_links_add(struct fc_crawl_page *page, const char *page_url, const char *link)
{
    char resolved[FC_FETCH_URL_BYTES];
    const char *page_path = fc_url_path(page_url);
    if (!fc_fetch_resolve(page_url, link, resolved))
        return FC_OK; /* not a URL: no next page */
    const char *path = fc_url_path(resolved);
    bool other_origin = path - resolved != page_path - page_url ||
                        memcmp(resolved, page_url, (size_t)(page_path - page_url)) != 0;
    if (other_origin && is_same_path(path, page_path) &&
        (size_t)(page_path - page_url) + strlen(path) < sizeof resolved) {
        char rewritten[FC_FETCH_URL_BYTES];
        memcpy(rewritten, page_url, (size_t)(page_path - page_url));
        memcpy(rewritten + (page_path - page_url), path, strlen(path) + 1);
        return fc_page_list_link(page, rewritten);
    }
    return fc_page_list_link(page, resolved);
}
