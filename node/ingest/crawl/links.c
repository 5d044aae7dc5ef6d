#include "node/ingest/crawl/links.h"

#include <string.h>

#include "node/ingest/crawl/page_list.h"
#include "store/util/url.h"

static bool is_same_path(const char *a, const char *b)
{
    size_t len = strcspn(a, "?#");
    return len == strcspn(b, "?#") && memcmp(a, b, len) == 0;
}

enum fc_err fc_links_add(struct fc_crawl_page *page, const char *from, const char *address)
{
    char whole[FC_FETCH_URL_BYTES];
    const char *here = fc_url_path(from);
    if (!fc_fetch_resolve(from, address, whole))
        return FC_OK; /* not a URL: no next page */
    const char *path = fc_url_path(whole);
    bool other = path - whole != here - from || memcmp(whole, from, (size_t)(here - from)) != 0;
    if (other && is_same_path(path, here) && (size_t)(here - from) + strlen(path) < sizeof whole) {
        char same[FC_FETCH_URL_BYTES];
        memcpy(same, from, (size_t)(here - from));
        memcpy(same + (here - from), path, strlen(path) + 1);
        return fc_page_list_link(page, same);
    }
    return fc_page_list_link(page, whole);
}
