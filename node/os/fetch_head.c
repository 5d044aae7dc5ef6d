#include "node/os/fetch_head.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

/* Resolves `address` against `base` and drops its fragment. The curl_url_* calls return 0 on
 * success. */
bool fc_fetch_resolve(const char *base, const char *address, char out[FC_FETCH_URL_BYTES])
{
    CURLU *url = curl_url();
    char *absolute = nullptr;
    bool resolved = url && !curl_url_set(url, CURLUPART_URL, base, 0) &&
                    !curl_url_set(url, CURLUPART_URL, address, CURLU_URLENCODE) &&
                    !curl_url_set(url, CURLUPART_FRAGMENT, nullptr, 0) &&
                    !curl_url_get(url, CURLUPART_URL, &absolute, 0) &&
                    strlen(absolute) < FC_FETCH_URL_BYTES;
    out[0] = 0;
    if (resolved)
        memcpy(out, absolute, strlen(absolute) + 1);
    curl_free(absolute);
    curl_url_cleanup(url);
    return resolved;
}

/* Copies `text`, or "" if it is NULL or too long. */
static void copy_if_it_fits(char *out, size_t size, const char *text)
{
    size_t len = text ? strlen(text) : 0;
    len = len < size ? len : 0;
    memcpy(out, text ? text : "", len);
    out[len] = 0;
}

static void read_header(CURL *curl, const char *name, char *out, size_t size)
{
    struct curl_header *header;
    bool found = curl_easy_header(curl, name, 0, CURLH_HEADER, -1, &header) == CURLHE_OK;
    copy_if_it_fits(out, size, found ? header->value : nullptr);
}

/* Whether a link's parameters, from `at` to `end`, have a `rel` whose value includes "next". */
static bool has_rel_next(const char *at, const char *end)
{
    for (; at < end; at++) {
        if (at[0] != ';')
            continue;
        const char *parameter = at + 1 + strspn(at + 1, " \t");
        if (strncasecmp(parameter, "rel=", 4) != 0)
            continue;
        const char *value = parameter + 4;
        size_t len = value[0] == '"' ? strcspn(value + 1, "\"") + 1 : strcspn(value, ";, ");
        const char *found = memmem(value, len, "next", 4);
        /* "next" must be a whole word. found[-1] exists, because "rel=" precedes the value. */
        return found && !isalnum((unsigned char)found[4]) && !isalnum((unsigned char)found[-1]);
    }
    return false;
}

/* Sets head->next from a Link header, such as: <page?n=2>; rel="next", <page?n=9>; rel="last" */
static void read_links(const char *value, struct fc_fetch_head *head)
{
    const char *open = strchr(value, '<');
    while (open && !head->next[0]) {
        const char *close = strchr(open, '>'), *end = close ? strchr(close, '<') : nullptr;
        char address[FC_FETCH_URL_BYTES];
        if (!close)
            return;
        if (!end)
            end = close + strlen(close);
        if (has_rel_next(close, end) && (size_t)(close - open) < sizeof address) {
            memcpy(address, open + 1, (size_t)(close - open) - 1);
            address[close - open - 1] = 0;
            (void)fc_fetch_resolve(head->url, address, head->next);
        }
        open = strchr(close, '<');
    }
}

/* Whether the headers show an exhausted rate limit, or that Cloudflare's or AWS's firewall stepped
 * in. */
static bool is_throttled(CURL *curl)
{
    static const char *const remaining[] = {"X-RateLimit-Remaining", "X-Rate-Limit-Remaining",
                                            "RateLimit-Remaining"};
    static const char *const throttle_headers[] = {"Retry-After", "cf-mitigated",
                                                   "x-amzn-waf-action"};
    char value[64];
    for (size_t i = 0; i < sizeof remaining / sizeof remaining[0]; i++) {
        read_header(curl, remaining[i], value, sizeof value);
        if (strcmp(value, "0") == 0)
            return true;
    }
    for (size_t i = 0; i < sizeof throttle_headers / sizeof throttle_headers[0]; i++) {
        read_header(curl, throttle_headers[i], value, sizeof value);
        if (value[0])
            return true;
    }
    return false;
}

/* Returns the delay that Retry-After asks for, or 0. Some versions of libcurl cap their own value
 * at six hours, so the header is parsed here. A date counts from the server's clock (RFC 9110,
 * 10.2.3). */
static uint64_t read_retry_ms(CURL *curl)
{
    char value[64], date[64];
    read_header(curl, "Retry-After", value, sizeof value);
    read_header(curl, "Date", date, sizeof date);
    char *end;
    const unsigned long long seconds = strtoull(value, &end, 10);
    if (isdigit((unsigned char)value[0]) && (*end == 0 || *end == '.'))
        return (seconds < UINT32_MAX ? seconds : UINT32_MAX) * 1000;
    const time_t until = curl_getdate(value, nullptr), stated_now = curl_getdate(date, nullptr);
    const time_t now = stated_now > 0 ? stated_now : time(nullptr);
    return until > now ? (uint64_t)(until - now) * 1000 : 0;
}

bool fc_fetch_head_wants_auth_token(CURL *curl)
{
    char challenge[FC_FETCH_URL_BYTES];
    long status = 0;
    curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
    if (status != 401)
        return false;
    read_header(curl, "WWW-Authenticate", challenge, sizeof challenge);
    return strncasecmp(challenge, "Keystone", strlen("Keystone")) == 0;
}

void fc_fetch_head_read(CURL *curl, struct fc_fetch_head *head)
{
    const char *url = nullptr, *type = nullptr;
    char caching[256];
    struct curl_header *link;
    curl_easy_getinfo(curl, CURLINFO_EFFECTIVE_URL, &url);
    curl_easy_getinfo(curl, CURLINFO_CONTENT_TYPE, &type);
    copy_if_it_fits(head->url, sizeof head->url, url);
    copy_if_it_fits(head->type, sizeof head->type, type);
    head->type[strcspn(head->type, "; \t")] = 0;
    for (char *at = head->type; *at; at++)
        *at = (char)tolower((unsigned char)*at);

    char total[32];
    read_header(curl, "X-Total-Count", total, sizeof total);
    head->total_count = isdigit((unsigned char)total[0]) ? strtoull(total, nullptr, 10) : 0;
    read_header(curl, "ETag", head->etag, sizeof head->etag);
    read_header(curl, "Last-Modified", head->modified, sizeof head->modified);
    read_header(curl, "Cache-Control", caching, sizeof caching);
    head->final = strcasestr(caching, "immutable") != nullptr;
    head->throttled = is_throttled(curl);
    head->wants_auth_token = fc_fetch_head_wants_auth_token(curl);
    head->retry_ms = read_retry_ms(curl);

    for (size_t i = 0;
         !head->next[0] && curl_easy_header(curl, "Link", i, CURLH_HEADER, -1, &link) == CURLHE_OK;
         i++) {
        read_links(link->value, head);
    }
}
