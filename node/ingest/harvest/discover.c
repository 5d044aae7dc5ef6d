#include "node/ingest/harvest/discover.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/ingest/crawl/crawl.h"
#include "node/ingest/crawl/credential.h"
#include "node/ingest/crawl/media.h"
#include "node/ingest/harvest/front_page.h"
#include "node/ingest/harvest/places.h"
#include "node/ingest/harvesters/portal_addresses.h"
#include "node/state/sources/source.h"
#include "store/util/ascii.h"

enum {
    TIMEOUT_MS = 10 * 60 * 1000,
    STALL_MS = 60 * 1000,
    BYTES_MAX = 16 * 1024 * 1024, /* enough to identify the format */
    SILENT_PROBES = 3,            /* requests in a row without a response that end the search */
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
    unsigned status;                     /* of the last response; 0: none */
    unsigned silent;                     /* requests in a row without a response */
    char wider[FC_FETCH_URL_BYTES];      /* a linked catalogue that covers more than the page */
    const struct fc_harvester *embedded; /* reads the data in the last web page; NULL: none */
    bool locked;                         /* a probed URL demanded a credential */
    bool closed;                         /* the catalogue demands one: stop searching */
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
    looking->status = status;
    looking->silent = status == 0 ? looking->silent + 1 : 0;
    if (err == FC_E_AGAIN && status == 200 && fc_harvester_of(&page))
        err = FC_OK; /* it is slow, but its beginning shows what it is */
    if (err != FC_OK && err != FC_E_BOUND)
        return err == FC_E_IO ? FC_E_AGAIN : err;
    /* Invenio answers its base URL, which lacks a verb, with an OAI-PMH error and status 422. */
    bool oai = (status == 400 || status == 422) && fc_harvester_of(&page) == &fc_oai_harvester;
    if (status != 200 && !oai) {
        looking->locked = looking->locked || status == 401;
        snprintf(find->fault, sizeof find->fault, "the server responded with status %u", status);
        return status >= 500 || status == 429 ? FC_E_AGAIN : FC_E_MISSING;
    }
    find->kind = fc_harvester_of(&page);
    if (fc_media_is_html("", page.body)) { /* the last choice: it may show only a few datasets */
        looking->embedded = find->kind;
        return FC_E_MISSING;
    }
    return !find->kind ? FC_E_MISSING : find->kind->ask ? knock(looking, &page) : FC_OK;
}

static bool may_go_on(const struct looking *looking)
{
    return !looking->closed && looking->silent < SILENT_PROBES;
}

/* Adds a place that is only a query, such as "?verb=Identify", to a service's own URL. */
static bool add_query(const char *url, const char *place, char out[FC_FETCH_URL_BYTES])
{
    size_t len = strcspn(url, "#");
    return snprintf(out, FC_FETCH_URL_BYTES, "%.*s%c%s", (int)len, url,
                    memchr(url, '?', len) ? '&' : '?', place + 1) < FC_FETCH_URL_BYTES;
}

/* Tries the catalogues that portal software has for a page with such an address. */
static bool look_at_portal(struct looking *looking, bool exists)
{
    char *found = looking->find->found;
    size_t cursor = 0;
    while (may_go_on(looking) && fc_portal_address_next(looking->asked, exists, &cursor, found))
        if (look(looking, found) == FC_OK)
            return true;
    return false;
}

/* Probes each conventional path in all folders before the next, so that the best endpoint wins. */
static bool look_at_places(struct looking *looking, const struct fc_front_page *front)
{
    char *found = looking->find->found;
    const char *place;
    for (size_t i = 0; may_go_on(looking) && (place = fc_places_at(i)); i++) {
        if (place[0] == '?') {
            if (add_query(looking->asked, place, found) && look(looking, found) == FC_OK)
                return true;
            continue;
        }
        for (size_t k = 0; k < front->count && may_go_on(looking); k++)
            if (fc_fetch_resolve(front->folders[k], place, found) &&
                (front->root || (place[0] != '/' && strncmp(place, "../", 3) != 0)) &&
                look(looking, found) == FC_OK)
                return true;
    }
    return false;
}

/* A connector is often given by the endpoint of one protocol version, with the version document in
 * a folder above. That document counts only if it lists this very endpoint. */
static bool look_above_endpoint(struct looking *looking)
{
    const char *url = looking->asked;
    const char *host = strstr(url, "://") + 3;
    char *found = looking->find->found;
    bool locked = looking->locked;
    size_t len = strcspn(url, "?#");
    for (const char *end = url + len - 1; end > host && may_go_on(looking);) {
        if (*--end != '/' || snprintf(found, FC_FETCH_URL_BYTES, "%.*s/.well-known/dspace-version",
                                      (int)(end - url), url) >= FC_FETCH_URL_BYTES)
            continue;
        enum fc_err err = look(looking, found);
        if (looking->status == 200 &&
            fc_dataspace_lists_endpoint(looking->head->url, fc_buf_span(&looking->body), url))
            return err == FC_OK;
        looking->closed = false;
        looking->locked = locked;
    }
    return false;
}

/* Whether the front page of the page's host links to the same catalogue. */
static bool is_site_wide(struct looking *looking, const char *page, const char *link)
{
    char root[FC_FETCH_URL_BYTES], other[FC_FETCH_URL_BYTES];
    if (!fc_fetch_resolve(page, "/", root) || look(looking, root) != FC_E_MISSING)
        return false;
    const char *reached = looking->head->url;
    return strncmp(reached, page, strlen(page)) != 0 &&
           fc_discover_in_page(reached, fc_buf_span(&looking->body), other) &&
           strcmp(other, link) == 0;
}

/* Follows the catalogue link of the page in `body`, unless it covers more than that page. */
static bool look_at_link(struct looking *looking, const struct fc_front_page *front,
                         const char *page)
{
    char *found = looking->find->found;
    if (!fc_discover_in_page(page, fc_buf_span(&looking->body), found))
        return false;
    enum fc_front_page_link link = front->root      ? FC_FRONT_PAGE_LINK_OWN
                                   : front->strayed ? FC_FRONT_PAGE_LINK_WIDER
                                                    : fc_front_page_link(page, found);
    if (link == FC_FRONT_PAGE_LINK_OWN ||
        (link == FC_FRONT_PAGE_LINK_UNKNOWN && !is_site_wide(looking, page, found)))
        return look(looking, found) == FC_OK;
    (void)fc_source_url(found, looking->wider);
    return false;
}

static void explain_missing(struct looking *looking, const struct fc_front_page *front,
                            const char *page, unsigned status)
{
    char *fault = looking->find->fault, shown[FC_SOURCE_URL_BYTES_MAX + 1];
    size_t bytes = sizeof looking->find->fault;
    if (status != 200)
        snprintf(fault, bytes,
                 "no catalogue was found there (status %u): check the URL for typing errors",
                 status);
    else if (front->strayed)
        snprintf(fault, bytes,
                 "no catalogue was found there: it redirects to %.200s. Check the URL for typing "
                 "errors, or specify that one if you mean it",
                 fc_source_url(page, shown));
    else if (looking->wider[0])
        snprintf(fault, bytes,
                 "no catalogue was found for this page. It links to %.200s, which may cover the "
                 "whole portal: specify that URL if you want all of it",
                 looking->wider);
    else
        snprintf(fault, bytes,
                 "no catalogue was found there: specify the URL of the DCAT file itself (portals "
                 "label it \"DCAT-AP\", \"RDF\" or \"catalog.ttl\") or of a connector%s",
                 front->root ? "" : ", or the portal's front page if you want all of its datasets");
}

/* Tries the link in the page, then the conventional paths below the URL. */
static enum fc_err look_around(struct looking *looking)
{
    char page[FC_FETCH_URL_BYTES];
    struct fc_front_page front;
    unsigned status = looking->status;
    const struct fc_harvester *embedded = looking->embedded;
    snprintf(page, sizeof page, "%s", looking->head->url[0] ? looking->head->url : looking->asked);
    fc_front_page_read(looking->asked, page, status == 200, &front);
    if ((status == 200 && look_at_link(looking, &front, page)) ||
        (!front.strayed && look_at_portal(looking, status == 200)) ||
        look_at_places(looking, &front) || (status != 200 && look_above_endpoint(looking)))
        return FC_OK;
    if (embedded && !front.strayed && !looking->closed) {
        looking->find->kind = embedded;
        snprintf(looking->find->found, sizeof looking->find->found, "%s", looking->asked);
        return FC_OK;
    }
    if (looking->silent >= SILENT_PROBES)
        return FC_E_AGAIN;
    explain_missing(looking, &front, page, status);
    return FC_E_MISSING;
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
    if (err != FC_OK && !strstr(find->url, "://") && strstr(find->fault, "TLS handshake failed")) {
        size_t len = strlen(find->fault);
        snprintf(find->fault + len, sizeof find->fault - len,
                 ". If the server has no HTTPS, put http:// before the address");
    }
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
