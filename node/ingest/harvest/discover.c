#include "node/ingest/harvest/discover.h"

#include <ctype.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/formats/input/diagnostics.h"
#include "node/ingest/crawl/crawl.h"
#include "node/ingest/crawl/credential.h"
#include "node/ingest/crawl/media_type.h"
#include "node/ingest/harvesters/harvesters.h"
#include "node/ingest/harvesters/portal_addresses.h"
#include "node/os/fetch.h"
#include "node/state/sources/source.h"
#include "store/util/ascii.h"
#include "store/util/url.h"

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
    char refused[FC_FETCH_URL_BYTES];    /* the first URL to which access was denied */
    const char *refusal;                 /* how the last response denied access; else NULL */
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
    char first[FC_FETCH_URL_BYTES] = "";
    const struct fc_source_leads leads = {first, keep_first};
    struct fc_buf body = {0}, answer = {0};
    struct fc_fetch_head *head = calloc(1, sizeof *head);
    unsigned status = 0;
    enum fc_err err = head ? FC_OK : FC_E_NOMEM;
    if (find->kind->next)
        find->kind->next(NULL, page, &leads);
    if (err == FC_OK && first[0])
        err = find->kind->ask(first, &body);
    const struct fc_fetch_request request = {
        .url = first, .type = "application/json", .body = fc_buf_span(&body)};
    if (err == FC_OK && body.len > 0)
        err = fc_credential_fetch(find->credential, looking->asked, looking->fetch, &request,
                                  &answer, head, &status, NULL);
    looking->closed = status == 401 || status == 403;
    if (looking->closed)
        looking->status = status;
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
    enum fc_err err =
        fc_credential_fetch(find->credential, looking->asked, looking->fetch, &request,
                            &looking->body, looking->head, &status, &find->fault);
    const struct fc_fetch_head *head = looking->head;
    const struct fc_source_page page = {
        url, head->url, head->type, head->next, fc_buf_span(&looking->body), NULL, looking->asked};
    looking->status = status;
    looking->silent = status == 0 ? looking->silent + 1 : 0;
    looking->refusal = fc_cause_bot_check(page.body);
    if (!looking->refusal)
        looking->refusal = fc_credential_refusal(find->credential, status);
    if (looking->refusal)
        keep_first(looking->refused, url);
    if (err == FC_E_AGAIN && status == 200 && fc_harvester_of(&page))
        err = FC_OK; /* it is slow, but its beginning shows what it is */
    if (err != FC_OK && err != FC_E_BOUND)
        return err == FC_E_IO ? FC_E_AGAIN : err;
    /* Invenio answers its base URL, which lacks a verb, with an OAI-PMH error and status 422. */
    bool oai = (status == 400 || status == 422) && fc_harvester_of(&page) == &fc_oai_harvester;
    if (status != 200 && !oai) {
        looking->locked = looking->locked || status == 401;
        return fc_error_set(&find->fault,
                            status >= 500 || status == 429 ? FC_E_AGAIN : FC_E_MISSING,
                            "the server responded with status %u", status);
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

/* The order in which discovery tries the harvesters' conventional paths. */

/* The portal's own DCAT needs no conversion, and its native API has more than its exports for
 * other catalogues. "" stands for the harvesters that are not listed, and a path overrides the
 * rank of its harvester. */
static const char *const preference[] = {"dcat", "ckan",    "csw",    "data.json", FC_DKAN_PACKAGES,
                                         "",     "oai-pmh", "events", "dataspace"};
enum { RANKS = sizeof preference / sizeof preference[0] };

static size_t position_of(const char *name)
{
    size_t i = 0;
    while (i < RANKS && strcmp(preference[i], name) != 0)
        i++;
    return i;
}

static size_t rank_of(const struct fc_harvester *kind, const char *place)
{
    size_t rank = position_of(place[0] ? place : kind->name);
    if (rank == RANKS)
        rank = position_of(kind->name);
    return rank < RANKS ? rank : position_of("");
}

static bool is_listed_earlier(const struct fc_harvester *const *kind, const char *place)
{
    size_t rank = rank_of(*kind, place);
    for (const struct fc_harvester *const *other = fc_harvesters; *other; other++) {
        size_t its = rank_of(*other, place);
        bool earlier = its < rank || (its == rank && other < kind);
        for (const char *const *at = (*other)->places; earlier && *at; at++)
            if (strcmp(*at, place) == 0)
                return true;
    }
    return false;
}

/* The path at this position, a portal's best endpoint first; NULL after the last. Each path occurs
 * once, even if several harvesters list it. */
static const char *places_at(size_t index)
{
    for (size_t rank = 0; rank < RANKS; rank++) {
        for (const struct fc_harvester *const *kind = fc_harvesters; *kind; kind++)
            for (const char *const *at = (*kind)->places; *at; at++)
                if (rank_of(*kind, *at) == rank && !is_listed_earlier(kind, *at) && index-- == 0)
                    return *at;
    }
    return NULL;
}

/* The scope of discovery. A catalogue is looked for only below the address that the operator gave,
 * so a mistyped address, or the page of one dataset or organisation, never leads to the whole
 * portal. All URLs are absolute. */

enum { FC_FRONT_PAGE_FOLDERS = 4 };
struct fc_front_page {
    char folders[FC_FRONT_PAGE_FOLDERS][FC_FETCH_URL_BYTES]; /* to look in; each ends in a slash */
    size_t count;
    bool root;    /* the address is the front page of its host */
    bool strayed; /* it redirects to a page outside itself, as sites do with unknown addresses */
};

enum fc_front_page_link {
    FC_FRONT_PAGE_LINK_OWN,     /* it describes this page's subject */
    FC_FRONT_PAGE_LINK_WIDER,   /* it covers more than this page does */
    FC_FRONT_PAGE_LINK_UNKNOWN, /* its own, unless the host's front page has the same link */
};

/* Lists of words; each word is followed by a space. */
static const char languages[] = "ar be bg bs ca cs cy da de el en es et eu fi fo fr fy ga gl he hr "
                                "hu is it ja ka ko lb lt lv mk mt nb nl nn no pl pt rm ro ru sk sl "
                                "sq sr sv tr uk zh ";
static const char start_pages[] = "index default home start startseite accueil inicio ";
static const char neutral_parameters[] = "lang language locale hl utm_source utm_medium "
                                         "utm_campaign utm_term utm_content fbclid gclid ";
static const char collections[] = "dataset datasets organization organizations organisation "
                                  "organisations group groups publisher publishers ";

static bool is_among(const char *words, const char *text, size_t len)
{
    for (; *words; words += strcspn(words, " ") + 1)
        if (strcspn(words, " ") == len && strncasecmp(words, text, len) == 0)
            return true;
    return false;
}

/* The last segment of a folder's path, with its slash; "" for the root. */
static const char *last_segment(const char *folder)
{
    const char *path = fc_url_path(folder);
    const char *slash = memrchr(path, '/', strlen(path) - 1);
    return slash ? slash + 1 : path + 1;
}

/* The URL as a folder: without query and fragment, and with one trailing slash. */
static void as_folder(const char *url, char out[FC_FETCH_URL_BYTES])
{
    size_t len = strcspn(url, "?#"), origin = (size_t)(fc_url_path(url) - url);
    while (len > origin && url[len - 1] == '/')
        len--;
    len = len < FC_FETCH_URL_BYTES - 2 ? len : FC_FETCH_URL_BYTES - 2;
    memcpy(out, url, len);
    memcpy(out + len, "/", 2);
}

/* "de/", "pt_BR/", "en-gb/", "sr_Latn/". */
static bool is_language(const char *segment)
{
    size_t len = strcspn(segment, "/");
    return is_among(languages, segment, strcspn(segment, "-_/")) &&
           (len == 2 || len == 5 || (len == 7 && isupper((unsigned char)segment[3])));
}

static bool is_file(const char *segment)
{
    static const char extensions[] = "html htm php asp aspx jsp cgi py xml json jsonld ttl rdf n3 "
                                     "nt nq trig gz zip csv ";
    const char *dot = strrchr(segment, '.');
    return dot && is_among(extensions, dot + 1, strcspn(dot + 1, "/"));
}

/* Removes trailing segments that name only a start page or a language. */
static void strip_start_page(char *folder)
{
    for (;;) {
        const char *last = last_segment(folder);
        bool geonetwork = strcmp(last, "catalog.search/") == 0;
        if (!last[0] || (!geonetwork && !is_language(last) &&
                         !is_among(start_pages, last, strcspn(last, "./"))))
            return;
        folder[last - folder] = 0;
    }
}

/* Whether the URL has query parameters that may select a part of the site. */
static bool front_page_has_filter(const char *url)
{
    struct fc_url_parameter it;
    for (struct fc_span query = fc_url_query(url); fc_url_next_parameter(&query, &it);)
        if (it.name.len > 0 &&
            !is_among(neutral_parameters, (const char *)it.name.data, it.name.len))
            return true;
    return false;
}

/* The segment of the path that names a collection, with both its slashes; false: none. */
static bool find_collection(const char *folder, char out[FC_FETCH_URL_BYTES])
{
    for (const char *at = fc_url_path(folder); at[1]; at += 1 + strcspn(at + 1, "/")) {
        size_t len = strcspn(at + 1, "/");
        if (is_among(collections, at + 1, len)) {
            (void)snprintf(out, FC_FETCH_URL_BYTES, "%.*s", (int)len + 2, at);
            return true;
        }
    }
    return false;
}

static void add_folder(struct fc_front_page *front, const char *folder)
{
    for (size_t i = 0; i < front->count; i++)
        if (strcmp(front->folders[i], folder) == 0)
            return;
    if (front->count < FC_FRONT_PAGE_FOLDERS && !is_file(last_segment(folder)))
        memcpy(front->folders[front->count++], folder, strlen(folder) + 1);
}

/* `final` is the URL after redirects; `exists`: it answered with status 200. */
static void front_page_read(const char *asked, const char *final, bool exists,
                            struct fc_front_page *front)
{
    char given[FC_FETCH_URL_BYTES], reached[FC_FETCH_URL_BYTES], site[FC_FETCH_URL_BYTES];
    char literal[FC_FETCH_URL_BYTES];
    as_folder(asked, given);
    as_folder(asked, literal);
    as_folder(final, reached);
    as_folder(final, site);
    if (exists) {
        strip_start_page(given);
        strip_start_page(site);
    }
    bool filtered = front_page_has_filter(asked);
    front->count = 0;
    /* A publisher's own domain may lead to its page in a larger portal. */
    char collection[FC_FETCH_URL_BYTES];
    bool hosted =
        find_collection(site, collection) && last_segment(site) != strstr(site, collection) + 1;
    front->root = !filtered && !hosted && !last_segment(given)[0];
    front->strayed = !strcasestr(fc_url_path(site), fc_url_path(given));
    if (filtered)
        return;
    /* "/it/" may be a portal of its own, so it is tried before the folder above it. */
    if (!front->strayed) {
        add_folder(front, reached);
        add_folder(front, site);
    }
    add_folder(front, literal);
    add_folder(front, given);
}

/* Whether the link's path has the segment, alone or with an extension, or a parameter has it. */
static bool mentions(const char *link, const char *segment)
{
    size_t len = strcspn(segment, is_file(segment) ? "." : "/");
    for (const char *at = fc_url_path(link); len > 0 && *at; at++)
        if (strchr("/=:", *at) && strncmp(at + 1, segment, len) == 0 && strchr("/.?&", at[len + 1]))
            return true;
    return false;
}

/* Classifies the catalogue that a page other than the host's front page links to. */
static enum fc_front_page_link front_page_link(const char *page, const char *link)
{
    char folder[FC_FETCH_URL_BYTES], other[FC_FETCH_URL_BYTES];
    if (front_page_has_filter(page))
        return strstr(link, page + strcspn(page, "?") + 1) ? FC_FRONT_PAGE_LINK_OWN
                                                           : FC_FRONT_PAGE_LINK_WIDER;
    as_folder(page, folder);
    strip_start_page(folder);
    if (mentions(link, last_segment(folder)))
        return FC_FRONT_PAGE_LINK_OWN;
    if (find_collection(folder, other)) /* the link may have an id where the page has a name */
        return strstr(link, other) ? FC_FRONT_PAGE_LINK_OWN : FC_FRONT_PAGE_LINK_WIDER;
    bool above = fc_fetch_resolve(link, ".", other) && strncmp(folder, other, strlen(other)) == 0;
    bool beside = above && is_file(last_segment(folder)) && strlen(fc_url_path(other)) > 1 &&
                  folder + strlen(other) == last_segment(folder);
    return above && !beside ? FC_FRONT_PAGE_LINK_WIDER : FC_FRONT_PAGE_LINK_UNKNOWN;
}

/* Probes each conventional path in all folders before the next, so that the best endpoint wins. */
static bool look_at_places(struct looking *looking, const struct fc_front_page *front)
{
    char *found = looking->find->found;
    const char *place;
    for (size_t i = 0; may_go_on(looking) && (place = places_at(i)); i++) {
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
                                                    : front_page_link(page, found);
    if (link == FC_FRONT_PAGE_LINK_OWN ||
        (link == FC_FRONT_PAGE_LINK_UNKNOWN && !is_site_wide(looking, page, found)))
        return look(looking, found) == FC_OK;
    (void)fc_source_url(found, looking->wider);
    return false;
}

static void explain_missing(struct looking *looking, const struct fc_front_page *front,
                            const char *page, unsigned status)
{
    struct fc_error *fault = &looking->find->fault;
    char shown[FC_SOURCE_URL_BYTES_MAX + 1];
    if (status != 200)
        fc_error_set(fault, FC_E_MISSING,
                     "no catalogue was found there (status %u): check the URL for typing errors",
                     status);
    else if (front->strayed)
        fc_error_set(
            fault, FC_E_MISSING,
            "no catalogue was found there: it redirects to %.200s. Check the URL for typing "
            "errors, or specify that one if you mean it",
            fc_source_url(page, shown));
    else if (looking->wider[0])
        fc_error_set(
            fault, FC_E_MISSING,
            "no catalogue was found for this page. It links to %.200s, which may cover the "
            "whole portal: specify that URL if you want all of it",
            looking->wider);
    else if (looking->refused[0])
        fc_error_set(fault, FC_E_MISSING,
                     "no catalogue was found there, but the server refused access to %.200s: ask "
                     "its operator, or specify the URL of the DCAT file itself",
                     fc_source_url(looking->refused, shown));
    else
        fc_error_set(
            fault, FC_E_MISSING,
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
    front_page_read(looking->asked, page, status == 200, &front);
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
    const char *refusal = looking->refusal;
    unsigned status = looking->status;
    if (err == FC_E_MISSING) /* a site that turns programs away may still let them use its API */
        err = look_around(looking);
    if (looking->closed || (err == FC_E_MISSING && looking->locked)) {
        status = looking->closed ? looking->status : 401;
        refusal = fc_credential_refusal(find->credential, status);
    }
    if (refusal && (err == FC_E_MISSING || err == FC_E_DENIED || err == FC_E_AGAIN)) {
        return fc_error_set(&find->fault, fc_fetch_status_is_temporary(status) ? err : FC_E_DENIED,
                            "%s (status %u)", refusal, status);
    }
    if (err != FC_OK && !strstr(find->url, "://") &&
        strstr(find->fault.text, "TLS handshake failed")) {
        fc_error_set(&find->fault, err,
                     "%s. If the server has no HTTPS, put http:// before the address",
                     find->fault.text);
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
    fc_error_clear(&find->fault);
    if (len > FC_SOURCE_URL_BYTES_MAX) {
        return fc_error_set(&find->fault, FC_E_ARG, "the URL is longer than the limit of %d bytes",
                            FC_SOURCE_URL_BYTES_MAX);
    }
    if (len < 0 || (size_t)len >= sizeof find->found || strchr(url, ' ')) {
        return fc_error_set(
            &find->fault, FC_E_ARG,
            "not a valid URL: expected one such as https://data.example/catalog.ttl");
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
