#include "node/ingest/harvest/discover.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/ingest/crawl/crawl.h"
#include "node/ingest/crawl/credential.h"
#include "node/ingest/crawl/media.h"
#include "node/state/sources/source.h"
#include "store/base/ascii.h"

enum {
    TIMEOUT_MS = 10 * 60 * 1000,
    STALL_MS = 60 * 1000,
    BYTES_MAX = 16 * 1024 * 1024, /* enough to identify the format */
};

/* -- web pages --------------------------------------------------------------------------------- */

/* The value of an attribute; `tag` spans exactly one tag. */
static struct fc_span attribute(struct fc_span tag, const char *name)
{
    size_t len = strlen(name), at = 0;
    while (at < tag.len) {
        while (at < tag.len && memchr(" \t\r\n/", tag.data[at], 5))
            at++;
        size_t start = at;
        while (at < tag.len && !memchr(" \t\r\n=/", tag.data[at], 6))
            at++;
        bool is = at - start == len && strncasecmp((const char *)tag.data + start, name, len) == 0;
        struct fc_span value = {NULL, 0};
        if (at < tag.len && tag.data[at] == '=') {
            uint8_t quote = at + 1 < tag.len ? tag.data[at + 1] : 0;
            bool quoted = quote == '"' || quote == '\'';
            start = at + 1 + quoted;
            for (at = start; at < tag.len && (quoted ? tag.data[at] != quote
                                                     : !memchr(" \t\r\n", tag.data[at], 4));)
                at++;
            value = fc_span(tag.data + start, at - start);
            at += quoted;
        }
        if (is)
            return value;
        at += at == start;
    }
    return fc_span(NULL, 0);
}

static bool is_catalogue(struct fc_span tag)
{
    char type[64] = "";
    struct fc_span value = attribute(tag, "type");
    if (!fc_ascii_eq(attribute(tag, "rel"), "alternate") || value.len == 0 ||
        value.len >= sizeof type)
        return false;
    for (size_t i = 0; i < value.len; i++)
        type[i] = (char)(value.data[i] | (value.data[i] >= 'A' && value.data[i] <= 'Z' ? 32 : 0));
    return fc_media_type(type) != 0;
}

bool fc_discover_in_page(const char *url, struct fc_span page, char found[FC_FETCH_URL_BYTES])
{
    if (page.len == 0)
        return false;
    const uint8_t *at = page.data, *end = page.data + page.len;
    while ((at = memmem(at, (size_t)(end - at), "<link", 5))) {
        const uint8_t *close = memchr(at, '>', (size_t)(end - at));
        struct fc_span tag = fc_span(at + 5, (size_t)((close ? close : end) - at - 5));
        struct fc_span address = attribute(tag, "href");
        char text[FC_FETCH_URL_BYTES];
        if (is_catalogue(tag) && address.len > 0 && address.len < sizeof text) {
            memcpy(text, address.data, address.len);
            text[address.len] = 0;
            if (fc_fetch_resolve(url, text, found))
                return true;
        }
        at += 5;
    }
    return false;
}

/* -- probing ----------------------------------------------------------------------------------- */

struct looking {
    struct fc_find *find;
    char *asked; /* the complete URL */
    struct fc_fetch *fetch;
    struct fc_fetch_head *head;
    struct fc_buf body;
    bool locked; /* a probed URL demanded a credential */
    bool closed; /* the catalogue demands one: stop searching */
};

static void keep_first(void *ctx, const char *address)
{
    char *first = ctx;
    if (!first[0])
        snprintf(first, FC_FETCH_URL_BYTES, "%s", address);
}

/* A client that can discover a catalogue may still be denied its contents, which is better reported
 * now than at the first harvest. Other errors are left to the harvest. */
static enum fc_err knock(struct looking *looking, const struct fc_source_page *page)
{
    struct fc_find *find = looking->find;
    char first[FC_FETCH_URL_BYTES] = "", fault[200];
    const struct fc_source_leads leads = {first, keep_first};
    struct fc_buf body = {0}, answer = {0};
    struct fc_fetch_head *head = calloc(1, sizeof *head);
    unsigned status = 0;
    enum fc_err err = head ? FC_OK : FC_E_NOMEM;
    find->kind->next(NULL, page, &leads);
    if (err == FC_OK && first[0])
        err = find->kind->ask(first, &body);
    const struct fc_fetch_request request = {
        .url = first, .type = "application/json", .body = fc_buf_span(&body)};
    if (err == FC_OK && body.len > 0)
        err = fc_credential_fetch(find->credential, looking->asked, looking->fetch, &request,
                                  &answer, head, &status, fault, sizeof fault);
    looking->closed = status == 401 || status == 403;
    fc_buf_finish(&body);
    fc_buf_finish(&answer);
    free(head);
    return looking->closed ? FC_E_DENIED : err == FC_E_NOMEM ? err : FC_OK;
}

/* Checks for a catalogue at a URL. FC_E_MISSING: something else is there, and is left in `body`. */
static enum fc_err look(struct looking *looking, const char *url)
{
    struct fc_find *find = looking->find;
    const struct fc_fetch_request request = {.url = url};
    unsigned status;
    if (looking->closed)
        return FC_E_DENIED;
    looking->body.len = 0;
    enum fc_err err = fc_credential_fetch(find->credential, looking->asked, looking->fetch,
                                          &request, &looking->body, looking->head, &status,
                                          find->fault, sizeof find->fault);
    const struct fc_fetch_head *head = looking->head;
    const struct fc_source_page page = {url, head->url, head->type, head->next,
                                        fc_buf_span(&looking->body)};
    if (err != FC_OK && err != FC_E_BOUND)
        return err == FC_E_IO ? FC_E_AGAIN : err;
    if (status != 200) {
        looking->locked = looking->locked || status == 401;
        snprintf(find->fault, sizeof find->fault, "the server responded with status %u", status);
        return status >= 500 || status == 429 ? FC_E_AGAIN : FC_E_MISSING;
    }
    find->kind = fc_harvester_of(&page);
    return !find->kind ? FC_E_MISSING : find->kind->ask ? knock(looking, &page) : FC_OK;
}

/* Probes the conventional paths below a base URL, starting with the last and most common harvester.
 */
static bool look_from(struct looking *looking, const char *folder)
{
    char *found = looking->find->found;
    size_t kinds = 0;
    while (fc_harvesters[kinds])
        kinds++;
    while (kinds-- > 0)
        for (const char *const *place = fc_harvesters[kinds]->places; *place; place++)
            if (fc_fetch_resolve(folder, *place, found) && look(looking, found) == FC_OK)
                return true;
    return false;
}

/* A connector's URL is a base URL, although it is written without a trailing slash. */
static bool look_below(struct looking *looking, const char *url)
{
    char below[FC_FETCH_URL_BYTES + 1];
    size_t len = strcspn(url, "?#");
    snprintf(below, sizeof below, "%.*s/", (int)len, url);
    const char *name = memrchr(url, '/', len);
    return url[len - 1] != '/' && !memchr(name, '.', (size_t)(url + len - name)) &&
           look_from(looking, below);
}

/* Tries the link in the page, then the conventional paths below the URL, next to it, and at the
 * host's root. */
static enum fc_err look_around(struct looking *looking)
{
    char base[FC_FETCH_URL_BYTES], root[FC_FETCH_URL_BYTES], beside[FC_FETCH_URL_BYTES];
    char *found = looking->find->found;
    snprintf(base, sizeof base, "%s", looking->head->url[0] ? looking->head->url : looking->asked);
    if (fc_discover_in_page(base, fc_buf_span(&looking->body), found) &&
        look(looking, found) == FC_OK)
        return FC_OK;
    bool is = look_below(looking, base) ||
              (fc_fetch_resolve(base, ".", beside) && look_from(looking, beside));
    if (!is && fc_fetch_resolve(base, "/", root) && strcmp(root, beside) != 0)
        is = look_from(looking, root);
    return is ? FC_OK : FC_E_MISSING;
}

static enum fc_err look_everywhere(struct looking *looking)
{
    struct fc_find *find = looking->find;
    enum fc_err err = look(looking, looking->asked);
    if (err == FC_E_MISSING)
        err = look_around(looking);
    if (looking->closed || (err == FC_E_MISSING && looking->locked)) {
        snprintf(find->fault, sizeof find->fault, "%s", fc_credential_wanted(find->credential));
        return FC_E_DENIED;
    }
    if (err == FC_E_MISSING)
        snprintf(find->fault, sizeof find->fault,
                 "no catalogue was found there: specify the URL of the DCAT file itself (portals "
                 "label it \"DCAT-AP\", \"RDF\" or \"catalog.ttl\") or of a connector");
    return err;
}

enum fc_err fc_discover_catalogue(struct fc_find *find)
{
    const struct fc_fetch_setup setup = {.timeout_ms = TIMEOUT_MS,
                                         .stall_ms = STALL_MS,
                                         .bytes_max = BYTES_MAX,
                                         .accept = fc_crawl_accepted,
                                         .public_only = !find->any_address};
    struct looking looking = {.find = find};
    const char *url = find->url;
    int len = snprintf(find->found, sizeof find->found, "%s%s",
                       strstr(url, "://") ? "" : "https://", url);
    find->fault[0] = 0;
    if (len > FC_SOURCE_URL_BYTES_MAX) {
        snprintf(find->fault, sizeof find->fault, "the URL is longer than the limit of %d bytes",
                 FC_SOURCE_URL_BYTES_MAX);
        return FC_E_ARG;
    }
    if (len < 0 || (size_t)len >= sizeof find->found || strchr(url, ' ')) {
        snprintf(find->fault, sizeof find->fault,
                 "not a valid URL: expected one such as https://data.example/catalog.ttl");
        return FC_E_ARG;
    }
    looking.asked = strdup(find->found);
    looking.head = calloc(1, sizeof *looking.head);
    enum fc_err err =
        looking.asked && looking.head ? fc_fetch_create(&setup, &looking.fetch) : FC_E_NOMEM;
    if (err == FC_OK)
        err = look_everywhere(&looking);
    fc_fetch_destroy(looking.fetch);
    fc_buf_finish(&looking.body);
    free(looking.head);
    free(looking.asked);
    return err;
}
