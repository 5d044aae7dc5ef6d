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
    UNANSWERED_MAX = 3,           /* requests in a row without a response that end the search */
};

/* -- web pages --------------------------------------------------------------------------------- */

/* The value of an attribute; `tag` spans exactly one tag. */
static struct fc_span attribute_value(struct fc_span tag, const char *name)
{
    size_t len = strlen(name), at = 0;
    while (at < tag.len) {
        while (at < tag.len && memchr(" \t\r\n/", tag.data[at], 5))
            at++;
        size_t start = at;
        while (at < tag.len && !memchr(" \t\r\n=/", tag.data[at], 6))
            at++;
        bool matches =
            at - start == len && strncasecmp((const char *)tag.data + start, name, len) == 0;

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
        if (matches)
            return value;
        at += at == start;
    }
    return fc_span(NULL, 0);
}

static bool is_catalogue_link(struct fc_span tag)
{
    char type[64] = "";
    struct fc_span value = attribute_value(tag, "type");
    if (!fc_ascii_eq(attribute_value(tag, "rel"), "alternate") || value.len == 0 ||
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
        struct fc_span address = attribute_value(tag, "href");
        char text[FC_FETCH_URL_BYTES];
        if (is_catalogue_link(tag) && address.len > 0 && address.len < sizeof text) {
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

struct search {
    struct fc_find *discovery;
    char *start_url; /* the complete URL */
    struct fc_fetch *fetch;
    struct fc_fetch_head *head;
    struct fc_buf body;
    unsigned status;                      /* of the last response, or 0 if there was none */
    unsigned unanswered;                  /* requests in a row without a response */
    char wider_url[FC_FETCH_URL_BYTES];   /* a linked catalogue that covers more than the page */
    const struct fc_harvester *embedded;  /* reads the data in the last web page; NULL: none */
    bool saw_login;                       /* a probed URL demanded a credential */
    char refused_url[FC_FETCH_URL_BYTES]; /* the first URL to which access was denied */
    const char *refusal;                  /* how the last response denied access; else NULL */
    bool denied; /* the catalogue itself denied access, so the search stops */
};

static void store_if_first(void *ctx, const char *address)
{
    char *first = ctx;
    if (!first[0])
        snprintf(first, FC_FETCH_URL_BYTES, "%s", address);
}

/* A client that can discover a catalogue may still be denied its contents, which is better reported
 * now than at the first harvest. Other errors are left to the harvest. */
static enum fc_err check_access(struct search *search, const struct fc_source_page *page)
{
    struct fc_find *discovery = search->discovery;
    char first[FC_FETCH_URL_BYTES] = "";
    const struct fc_source_leads leads = {first, store_if_first};
    struct fc_buf body = {0}, response = {0};
    struct fc_fetch_head *head = calloc(1, sizeof *head);
    unsigned status = 0;
    enum fc_err err = head ? FC_OK : FC_E_NOMEM;
    if (discovery->kind->next)
        discovery->kind->next(NULL, page, &leads);
    if (err == FC_OK && first[0])
        err = discovery->kind->ask(first, &body);

    const struct fc_fetch_request request = {
        .url = first, .type = "application/json", .body = fc_buf_span(&body)};
    if (err == FC_OK && body.len > 0)
        err = fc_credential_fetch(discovery->credential, search->start_url, search->fetch, &request,
                                  &response, head, &status, NULL);

    search->denied = status == 401 || status == 403;
    if (search->denied)
        search->status = status;
    fc_buf_finish(&body);
    fc_buf_finish(&response);
    free(head);
    return search->denied ? FC_E_DENIED : err == FC_E_NOMEM ? err : FC_OK;
}

/* Checks for a catalogue at a URL. Returns FC_E_MISSING if something else is there, and leaves it
 * in `search->body`. */
static enum fc_err probe_url(struct search *search, const char *url)
{
    struct fc_find *discovery = search->discovery;
    const struct fc_fetch_request request = {.url = url};
    unsigned status;
    if (search->denied)
        return FC_E_DENIED;

    search->body.len = 0;
    enum fc_err err =
        fc_credential_fetch(discovery->credential, search->start_url, search->fetch, &request,
                            &search->body, search->head, &status, &discovery->fault);
    const struct fc_fetch_head *head = search->head;
    const struct fc_source_page page = {
        url,  head->url,        head->type, head->next, fc_buf_span(&search->body),
        NULL, search->start_url};

    search->status = status;
    search->unanswered = status == 0 ? search->unanswered + 1 : 0;
    search->refusal = fc_cause_bot_check(page.body);
    if (!search->refusal)
        search->refusal = fc_credential_refusal(discovery->credential, status);
    if (search->refusal)
        store_if_first(search->refused_url, url);

    if (err == FC_E_AGAIN && status == 200 && fc_harvester_of(&page))
        err = FC_OK; /* it is slow, but its beginning shows what it is */
    if (err != FC_OK && err != FC_E_BOUND)
        return err == FC_E_IO ? FC_E_AGAIN : err;
    /* Invenio answers its base URL, which lacks a verb, with an OAI-PMH error and status 422. */
    bool oai = (status == 400 || status == 422) && fc_harvester_of(&page) == &fc_oai_harvester;
    if (status != 200 && !oai) {
        search->saw_login = search->saw_login || status == 401;
        return fc_error_set(&discovery->fault,
                            status >= 500 || status == 429 ? FC_E_AGAIN : FC_E_MISSING,
                            "the server responded with status %u", status);
    }

    discovery->kind = fc_harvester_of(&page);
    if (fc_media_is_html("", page.body)) { /* the last choice: it may show only a few datasets */
        search->embedded = discovery->kind;
        return FC_E_MISSING;
    }
    return !discovery->kind       ? FC_E_MISSING
           : discovery->kind->ask ? check_access(search, &page)
                                  : FC_OK;
}

static bool may_continue(const struct search *search)
{
    return !search->denied && search->unanswered < UNANSWERED_MAX;
}

/* Adds a conventional path that is only a query, such as "?verb=Identify", to a service's own
 * URL. */
static bool add_query(const char *url, const char *path, char out[FC_FETCH_URL_BYTES])
{
    size_t len = strcspn(url, "#");
    return snprintf(out, FC_FETCH_URL_BYTES, "%.*s%c%s", (int)len, url,
                    memchr(url, '?', len) ? '&' : '?', path + 1) < FC_FETCH_URL_BYTES;
}

/* Tries the catalogues that portal software has for a page with such an address. */
static bool probe_portal_urls(struct search *search, bool exists)
{
    char *found = search->discovery->found;
    size_t cursor = 0;
    while (may_continue(search) &&
           fc_portal_address_next(search->start_url, exists, &cursor, found))
        if (probe_url(search, found) == FC_OK)
            return true;
    return false;
}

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

static size_t rank_of(const struct fc_harvester *harvester, const char *path)
{
    size_t rank = position_of(path[0] ? path : harvester->name);
    if (rank == RANKS)
        rank = position_of(harvester->name);
    return rank < RANKS ? rank : position_of("");
}

static bool is_listed_earlier(const struct fc_harvester *const *harvester, const char *path)
{
    size_t rank = rank_of(*harvester, path);
    for (const struct fc_harvester *const *other = fc_harvesters; *other; other++) {
        size_t other_rank = rank_of(*other, path);
        bool earlier = other_rank < rank || (other_rank == rank && other < harvester);
        for (const char *const *at = (*other)->places; earlier && *at; at++)
            if (strcmp(*at, path) == 0)
                return true;
    }
    return false;
}

/* Returns the path at this position, a portal's best endpoint first, or NULL after the last. Each
 * path occurs once, even if several harvesters list it. */
static const char *places_at(size_t index)
{
    for (size_t rank = 0; rank < RANKS; rank++) {
        for (const struct fc_harvester *const *harvester = fc_harvesters; *harvester; harvester++)
            for (const char *const *at = (*harvester)->places; *at; at++)
                if (rank_of(*harvester, *at) == rank && !is_listed_earlier(harvester, *at) &&
                    index-- == 0)
                    return *at;
    }
    return NULL;
}

enum { FC_FRONT_PAGE_FOLDERS = 4 };
struct fc_front_page {
    char folders[FC_FRONT_PAGE_FOLDERS][FC_FETCH_URL_BYTES]; /* to look in; each ends in a slash */
    size_t count;
    bool is_root;         /* the address is the front page of its host */
    bool redirected_away; /* it redirects to a page outside itself, as sites do with unknown
                             addresses */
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

/* Whether a path segment names a language, like "de/", "pt_BR/", "en-gb/" or "sr_Latn/". */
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
    struct fc_url_parameter parameter;
    for (struct fc_span query = fc_url_query(url); fc_url_next_parameter(&query, &parameter);)
        if (parameter.name.len > 0 &&
            !is_among(neutral_parameters, (const char *)parameter.name.data, parameter.name.len))
            return true;
    return false;
}

/* Copies the segment of the path that names a collection, with both its slashes. Returns false if
 * there is none. */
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

/* Works out which folders to search. `final` is the URL after redirects, and `exists` says whether
 * it answered with status 200. */
static void front_page_read(const char *start_url, const char *final, bool exists,
                            struct fc_front_page *front)
{
    /* Each URL as a folder, and as a site: without a trailing start page or language. */
    char given_site[FC_FETCH_URL_BYTES], final_folder[FC_FETCH_URL_BYTES],
        final_site[FC_FETCH_URL_BYTES];
    char given_folder[FC_FETCH_URL_BYTES];
    as_folder(start_url, given_site);
    as_folder(start_url, given_folder);
    as_folder(final, final_folder);
    as_folder(final, final_site);
    if (exists) {
        strip_start_page(given_site);
        strip_start_page(final_site);
    }

    bool filtered = front_page_has_filter(start_url);
    front->count = 0;
    /* A publisher's own domain may lead to its page in a larger portal. */
    char collection[FC_FETCH_URL_BYTES];
    bool hosted = find_collection(final_site, collection) &&
                  last_segment(final_site) != strstr(final_site, collection) + 1;
    front->is_root = !filtered && !hosted && !last_segment(given_site)[0];
    front->redirected_away = !strcasestr(fc_url_path(final_site), fc_url_path(given_site));
    if (filtered)
        return;

    /* "/it/" may be a portal of its own, so it is tried before the folder above it. */
    if (!front->redirected_away) {
        add_folder(front, final_folder);
        add_folder(front, final_site);
    }
    add_folder(front, given_folder);
    add_folder(front, given_site);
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

    /* A catalogue in the page's folder or above it covers more than the page, unless both are files
     * in the same folder below the root. */
    bool above = fc_fetch_resolve(link, ".", other) && strncmp(folder, other, strlen(other)) == 0;
    bool beside = above && is_file(last_segment(folder)) && strlen(fc_url_path(other)) > 1 &&
                  folder + strlen(other) == last_segment(folder);
    return above && !beside ? FC_FRONT_PAGE_LINK_WIDER : FC_FRONT_PAGE_LINK_UNKNOWN;
}

/* Probes each conventional path in all folders before the next, so that the best endpoint wins. */
static bool probe_conventional_paths(struct search *search, const struct fc_front_page *front)
{
    char *found = search->discovery->found;
    const char *path;
    for (size_t i = 0; may_continue(search) && (path = places_at(i)); i++) {
        if (path[0] == '?') {
            if (add_query(search->start_url, path, found) && probe_url(search, found) == FC_OK)
                return true;
            continue;
        }
        for (size_t k = 0; k < front->count && may_continue(search); k++)
            if (fc_fetch_resolve(front->folders[k], path, found) &&
                (front->is_root || (path[0] != '/' && strncmp(path, "../", 3) != 0)) &&
                probe_url(search, found) == FC_OK)
                return true;
    }
    return false;
}

/* A connector is often given by the endpoint of one protocol version, with the version document in
 * a folder above. That document counts only if it lists this very endpoint. */
static bool probe_above_endpoint(struct search *search)
{
    const char *url = search->start_url;
    const char *host = strstr(url, "://") + 3;
    char *found = search->discovery->found;
    bool saw_login = search->saw_login;
    size_t len = strcspn(url, "?#");
    for (const char *end = url + len - 1; end > host && may_continue(search);) {
        if (*--end != '/' || snprintf(found, FC_FETCH_URL_BYTES, "%.*s/.well-known/dspace-version",
                                      (int)(end - url), url) >= FC_FETCH_URL_BYTES)
            continue;
        enum fc_err err = probe_url(search, found);
        if (search->status == 200 &&
            fc_dataspace_lists_endpoint(search->head->url, fc_buf_span(&search->body), url))
            return err == FC_OK;
        search->denied = false;
        search->saw_login = saw_login;
    }
    return false;
}

/* Whether the front page of the page's host links to the same catalogue. */
static bool is_site_wide(struct search *search, const char *page, const char *link)
{
    char root_url[FC_FETCH_URL_BYTES], other[FC_FETCH_URL_BYTES];
    if (!fc_fetch_resolve(page, "/", root_url) || probe_url(search, root_url) != FC_E_MISSING)
        return false;
    const char *reached = search->head->url;
    return strncmp(reached, page, strlen(page)) != 0 &&
           fc_discover_in_page(reached, fc_buf_span(&search->body), other) &&
           strcmp(other, link) == 0;
}

/* Follows the catalogue link of the page in `body`, unless it covers more than that page. */
static bool probe_page_link(struct search *search, const struct fc_front_page *front,
                            const char *page)
{
    char *found = search->discovery->found;
    if (!fc_discover_in_page(page, fc_buf_span(&search->body), found))
        return false;
    enum fc_front_page_link link = front->is_root           ? FC_FRONT_PAGE_LINK_OWN
                                   : front->redirected_away ? FC_FRONT_PAGE_LINK_WIDER
                                                            : front_page_link(page, found);
    if (link == FC_FRONT_PAGE_LINK_OWN ||
        (link == FC_FRONT_PAGE_LINK_UNKNOWN && !is_site_wide(search, page, found)))
        return probe_url(search, found) == FC_OK;
    (void)fc_source_url(found, search->wider_url);
    return false;
}

static void explain_missing(struct search *search, const struct fc_front_page *front,
                            const char *page, unsigned status)
{
    struct fc_error *fault = &search->discovery->fault;
    char shown[FC_SOURCE_URL_BYTES_MAX + 1];
    if (status != 200)
        fc_error_set(fault, FC_E_MISSING,
                     "no catalogue was found there (status %u): check the URL for typing errors",
                     status);
    else if (front->redirected_away)
        fc_error_set(
            fault, FC_E_MISSING,
            "no catalogue was found there: it redirects to %.200s. Check the URL for typing "
            "errors, or specify that one if you mean it",
            fc_source_url(page, shown));
    else if (search->wider_url[0])
        fc_error_set(
            fault, FC_E_MISSING,
            "no catalogue was found for this page. It links to %.200s, which may cover the "
            "whole portal: specify that URL if you want all of it",
            search->wider_url);
    else if (search->refused_url[0])
        fc_error_set(fault, FC_E_MISSING,
                     "no catalogue was found there, but the server refused access to %.200s: ask "
                     "its operator, or specify the URL of the DCAT file itself",
                     fc_source_url(search->refused_url, shown));
    else
        fc_error_set(
            fault, FC_E_MISSING,
            "no catalogue was found there: specify the URL of the DCAT file itself (portals "
            "label it \"DCAT-AP\", \"RDF\" or \"catalog.ttl\") or of a connector%s",
            front->is_root ? "" : ", or the portal's front page if you want all of its datasets");
}

/* Tries the link in the page, then the conventional paths below the URL. */
static enum fc_err probe_alternatives(struct search *search)
{
    char page[FC_FETCH_URL_BYTES];
    struct fc_front_page front;
    unsigned status = search->status;
    const struct fc_harvester *embedded = search->embedded;
    snprintf(page, sizeof page, "%s", search->head->url[0] ? search->head->url : search->start_url);
    front_page_read(search->start_url, page, status == 200, &front);
    if ((status == 200 && probe_page_link(search, &front, page)) ||
        (!front.redirected_away && probe_portal_urls(search, status == 200)) ||
        probe_conventional_paths(search, &front) || (status != 200 && probe_above_endpoint(search)))
        return FC_OK;

    if (embedded && !front.redirected_away && !search->denied) {
        search->discovery->kind = embedded;
        snprintf(search->discovery->found, sizeof search->discovery->found, "%s",
                 search->start_url);
        return FC_OK;
    }
    if (search->unanswered >= UNANSWERED_MAX)
        return FC_E_AGAIN;
    explain_missing(search, &front, page, status);
    return FC_E_MISSING;
}

static enum fc_err run_search(struct search *search)
{
    struct fc_find *discovery = search->discovery;
    enum fc_err err = probe_url(search, search->start_url);
    const char *refusal = search->refusal;
    unsigned status = search->status;
    if (err == FC_E_MISSING) /* a site that turns programs away may still let them use its API */
        err = probe_alternatives(search);

    if (search->denied || (err == FC_E_MISSING && search->saw_login)) {
        status = search->denied ? search->status : 401;
        refusal = fc_credential_refusal(discovery->credential, status);
    }
    if (refusal && (err == FC_E_MISSING || err == FC_E_DENIED || err == FC_E_AGAIN)) {
        return fc_error_set(&discovery->fault,
                            fc_fetch_status_is_temporary(status) ? err : FC_E_DENIED,
                            "%s (status %u)", refusal, status);
    }
    if (err != FC_OK && !strstr(discovery->url, "://") &&
        strstr(discovery->fault.text, "TLS handshake failed")) {
        fc_error_set(&discovery->fault, err,
                     "%s. If the server has no HTTPS, put http:// before the address",
                     discovery->fault.text);
    }
    return err;
}

enum fc_err fc_discover_catalogue(struct fc_find *discovery)
{
    const struct fc_fetch_setup setup = {.timeout_ms = TIMEOUT_MS,
                                         .stall_ms = STALL_MS,
                                         .bytes_max = BYTES_MAX,
                                         .accept = fc_crawl_accepted,
                                         .public_only = !discovery->any_address};
    struct search search = {.discovery = discovery};
    const char *url = discovery->url;
    int len = snprintf(discovery->found, sizeof discovery->found, "%s%s",
                       strstr(url, "://") ? "" : "https://", url);
    fc_error_clear(&discovery->fault);
    if (len > FC_SOURCE_URL_BYTES_MAX) {
        return fc_error_set(&discovery->fault, FC_E_ARG,
                            "the URL is longer than the limit of %d bytes",
                            FC_SOURCE_URL_BYTES_MAX);
    }
    if (len < 0 || (size_t)len >= sizeof discovery->found || strchr(url, ' ')) {
        return fc_error_set(
            &discovery->fault, FC_E_ARG,
            "not a valid URL: expected one such as https://data.example/catalog.ttl");
    }

    search.start_url = strdup(discovery->found);
    search.head = calloc(1, sizeof *search.head);
    enum fc_err err =
        search.start_url && search.head ? fc_fetch_create(&setup, &search.fetch) : FC_E_NOMEM;
    if (err == FC_OK)
        err = run_search(&search);
    fc_fetch_destroy(search.fetch);
    fc_buf_finish(&search.body);
    free(search.head);
    free(search.start_url);
    return err;
}
