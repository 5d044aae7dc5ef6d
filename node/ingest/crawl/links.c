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

    /* The origin is everything before the path. */
    const char *path = fc_url_path(resolved);
    size_t origin_len = (size_t)(page_path - page_url);
    bool other_origin =
        (size_t)(path - resolved) != origin_len || memcmp(resolved, page_url, origin_len) != 0;
    if (other_origin && is_same_path(path, page_path) &&
        origin_len + strlen(path) < sizeof resolved) {
        char rewritten[FC_FETCH_URL_BYTES];
        memcpy(rewritten, page_url, origin_len);
        memcpy(rewritten + origin_len, path, strlen(path) + 1);
        return fc_page_add_link(page, rewritten);
    }
    return fc_page_add_link(page, resolved);
}
