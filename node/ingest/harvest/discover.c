/* Discovery requests one candidate URL after another, until a harvester recognises the response.
 * The order is:
 *
 * 1. the given URL itself;
 * 2. the catalogue that its web page links to;
 * 3. the URLs that known portal software derives from such a page's address;
 * 4. the harvesters' conventional paths, such as "data.json", below the URL;
 * 5. if the URL is not a page, a dataspace connector's version document above it;
 * 6. as a last resort, the data embedded in the web page.
 *
 * Each candidate is built in `discovery->found_url`, so that holds the result when a probe
 * succeeds. */
#include "node/ingest/harvest/discover.h"

#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/lists/detect.h"
#include "node/ingest/crawl/bot_check.h"
#include "node/ingest/crawl/crawl.h"
#include "node/ingest/crawl/credential.h"
#include "node/ingest/crawl/media_type.h"
#include "node/ingest/harvest/discover_paths.h"
#include "node/ingest/harvest/front_page.h"
#include "node/ingest/harvesters/harvesters.h"
#include "node/ingest/harvesters/portal_addresses.h"
#include "node/os/fetch.h"
#include "node/state/sources/source.h"

enum {
    TIMEOUT_MS = 10 * 60 * 1000,
    STALL_MS = 60 * 1000,
    BYTES_MAX = 16 * 1024 * 1024, /* enough to identify the format */
    UNANSWERED_PROBES_MAX = 3,    /* requests in a row without a response that end the search */
};

struct search {
    struct fc_discovery *discovery;
    char *start_url; /* the given URL, with "https://" added if it had no scheme */
    struct fc_fetch *fetch;
    struct fc_fetch_head *head;         /* the headers and final URL of the last response */
    struct fc_buf body;                 /* of the last response */
    unsigned status;                    /* of the last response, or 0 if there was none */
    unsigned unanswered;                /* requests in a row without a response */
    char wider_url[FC_FETCH_URL_BYTES]; /* a linked catalogue that covers more than the page */
    /* The harvester that can read the data embedded in the last web page, or NULL. */
    const struct fc_harvester *embedded_harvester;
    bool saw_plain_json;                  /* the given URL has JSON that nothing recognises */
    bool saw_login;                       /* a probed URL demanded a credential */
    char refused_url[FC_FETCH_URL_BYTES]; /* the first URL to which access was denied */
    const char *refusal;                  /* how the last response denied access; else NULL */
    bool denied; /* the catalogue itself denied access, so the search stops */
};

/* Copies the address into the buffer `ctx`, unless that already holds one. */
static void store_if_first(void *ctx, const char *address)
{
    char *first = ctx;
    if (!first[0])
        snprintf(first, FC_FETCH_URL_BYTES, "%s", address);
}

/* For harvesters that use POST: sends the first request for contents, and returns FC_E_DENIED if it
 * is refused. A client that can discover a catalogue may still be denied its contents, which is
 * better reported now than at the first harvest. Other errors are left to the harvest. */
static enum fc_err check_access(struct search *search, const struct fc_source_page *page)
{
    struct fc_discovery *discovery = search->discovery;
    char first[FC_FETCH_URL_BYTES] = "";
    const struct fc_source_link_sink link_sink = {first, store_if_first};
    struct fc_buf body = {}, response = {};
    struct fc_fetch_head *head = calloc(1, sizeof *head);
    unsigned status = 0;
    enum fc_err err = head ? FC_OK : FC_E_NOMEM;
    if (discovery->harvester->find_next_pages)
        discovery->harvester->find_next_pages(nullptr, page, &link_sink);
    if (err == FC_OK && first[0])
        err = discovery->harvester->build_post_body(first, &body);

    const struct fc_fetch_request request = {
        .url = first, .type = "application/json", .body = fc_buf_span(&body)};
    if (err == FC_OK && body.len > 0)
        err = fc_credential_fetch(discovery->credential, search->start_url, search->fetch, &request,
                                  &response, head, &status, nullptr);

    search->denied = status == 401 || status == 403;
    if (search->denied)
        search->status = status;
    fc_buf_finish(&body);
    fc_buf_finish(&response);
    free(head);
    if (search->denied)
        return FC_E_DENIED;
    return err == FC_E_NOMEM ? err : FC_OK;
}

static enum fc_err detect_price_list(struct fc_discovery *discovery, struct fc_span body)
{
    struct fc_list_format format;
    const enum fc_err err = fc_list_detect(body, &format, &discovery->error);
    discovery->mapping = format.mapping;
    if (format.is_list)
        discovery->harvester = format.mapping ? &fc_mapped_harvester : &fc_offers_harvester;
    return err;
}

/* Requests a URL. If a catalogue is there, sets `discovery->harvester` and returns FC_OK. Returns
 * FC_E_MISSING if something else is there, such as a web page, and leaves it in `search->body`.
 * Returns FC_E_AGAIN if the server failed, and FC_E_DENIED if the catalogue refuses access. */
static enum fc_err probe_url(struct search *search, const char *url)
{
    struct fc_discovery *discovery = search->discovery;
    const struct fc_fetch_request request = {.url = url};
    unsigned status;
    if (search->denied)
        return FC_E_DENIED;

    search->body.len = 0;
    enum fc_err err =
        fc_credential_fetch(discovery->credential, search->start_url, search->fetch, &request,
                            &search->body, search->head, &status, &discovery->error);
    const struct fc_fetch_head *head = search->head;
    const struct fc_source_page page = {
        url,     head->url,        head->type, head->next, fc_buf_span(&search->body),
        nullptr, search->start_url};

    search->status = status;
    search->unanswered = status == 0 ? search->unanswered + 1 : 0;
    /* Note whether the response is a bot protection's challenge page, or has a status that denies
     * access. Each function returns an explanation, or NULL. */
    search->refusal = fc_bot_check_explain(page.body);
    if (!search->refusal)
        search->refusal = fc_credential_explain_refusal(discovery->credential, status);
    if (search->refusal)
        store_if_first(search->refused_url, url);

    if (err == FC_E_AGAIN && status == 200 && fc_harvester_of(&page))
        err = FC_OK; /* it is slow, but its beginning shows what it is */
    /* FC_E_BOUND means that the response was cut at BYTES_MAX, which is enough to recognise it. */
    if (err != FC_OK && err != FC_E_BOUND)
        return err == FC_E_IO ? FC_E_AGAIN : err;
    /* Invenio answers its base URL, which lacks a verb, with an OAI-PMH error and status 422. */
    bool oai = (status == 400 || status == 422) && fc_harvester_of(&page) == &fc_oai_harvester;
    if (status != 200 && !oai) {
        search->saw_login = search->saw_login || status == 401;
        return fc_error_set(&discovery->error,
                            status >= 500 || status == 429 ? FC_E_AGAIN : FC_E_MISSING,
                            "the server responded with status %u", status);
    }

    discovery->harvester = discovery->mapping ? &fc_mapped_harvester : fc_harvester_of(&page);
    if (discovery->mapping)
        return FC_OK;
    if (url == search->start_url &&
        (!discovery->harvester || discovery->harvester == &fc_dcat_harvester))
        err = detect_price_list(discovery, page.body);
    if (err == FC_E_FORMAT || err == FC_E_MISSING) /* jq has failed */
        return FC_E_FORMAT;
    /* A web page may embed only a few of the datasets, so it is kept as the last resort. */
    if (fc_media_is_html("", page.body)) {
        search->embedded_harvester = discovery->harvester;
        return FC_E_MISSING;
    }
    if (!discovery->harvester)
        return FC_E_MISSING;
    if (discovery->harvester->build_post_body)
        return check_access(search, &page);
    return FC_OK;
}

static bool may_continue(const struct search *search)
{
    return !search->denied && search->unanswered < UNANSWERED_PROBES_MAX;
}

/* Adds a conventional path that is only a query, such as "?verb=Identify", to a service's own
 * URL. */
static bool add_query(const char *url, const char *path, char out[FC_FETCH_URL_BYTES])
{
    size_t len = strcspn(url, "#");
    return snprintf(out, FC_FETCH_URL_BYTES, "%.*s%c%s", (int)len, url,
                    memchr(url, '?', len) ? '&' : '?', path + 1) < FC_FETCH_URL_BYTES;
}

/* Tries the URLs that known portal software would use for the given page's datasets. `page_exists`
 * says whether that page answered with status 200. */
static bool probe_portal_urls(struct search *search, bool page_exists)
{
    char *found = search->discovery->found_url;
    size_t cursor = 0;
    while (may_continue(search) &&
           fc_portal_address_next(search->start_url, page_exists, &cursor, found))
        if (probe_url(search, found) == FC_OK)
            return true;
    return false;
}

/* Tries the conventional paths in `front->folders`, the base URLs that lie within the given URL.
 * Each path is tried in all folders before the next path, so that the best endpoint wins. */
static bool probe_conventional_paths(struct search *search, const struct fc_front_page *front)
{
    char *found = search->discovery->found_url;
    for (size_t i = 0; may_continue(search); i++) {
        const char *path = fc_discover_path_at(i);
        if (!path)
            break;
        if (path[0] == '?') {
            if (add_query(search->start_url, path, found) && probe_url(search, found) == FC_OK)
                return true;
            continue;
        }
        /* A path that leads out of the folder is allowed only if the user named the whole site. */
        bool in_scope = front->is_root || (path[0] != '/' && strncmp(path, "../", 3) != 0);
        for (size_t k = 0; k < front->count && may_continue(search); k++)
            if (fc_fetch_resolve(front->folders[k], path, found) && in_scope &&
                probe_url(search, found) == FC_OK)
                return true;
    }
    return false;
}

/* A dataspace connector lists its endpoints, one per protocol version, in a version document. Users
 * often give one of those endpoints, so this looks for the document in each parent folder of the
 * URL, the nearest first. A document counts only if it lists this very endpoint. */
static bool probe_above_endpoint(struct search *search)
{
    const char *url = search->start_url;
    const char *host = strstr(url, "://") + 3;
    char *found = search->discovery->found_url;
    bool saw_login = search->saw_login;
    size_t len = strcspn(url, "?#");
    for (const char *end = url + len - 1; end > host && may_continue(search);) {
        end--;
        if (*end != '/')
            continue;
        if (snprintf(found, FC_FETCH_URL_BYTES, "%.*s/.well-known/dspace-version", (int)(end - url),
                     url) >= FC_FETCH_URL_BYTES)
            continue;
        enum fc_err err = probe_url(search, found);
        if (search->status == 200 &&
            fc_dataspace_lists_endpoint(search->head->url, fc_buf_span(&search->body), url))
            return err == FC_OK;
        /* This is not the endpoint's document, so forget any refusal that the probe met. */
        search->denied = false;
        search->saw_login = saw_login;
    }
    return false;
}

/* Fetches the front page of the host of `page`, and returns whether it also links to the catalogue
 * `link`. A front page that redirects to `page` does not count. FC_E_MISSING is the normal result
 * of probing a web page. */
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

/* Tries the catalogue that the web page in `search->body` links to. `page` is that page's URL. A
 * catalogue that covers more than the page, such as the whole portal's on the page of one dataset,
 * is not tried. It is only kept for the error message. */
static bool probe_page_link(struct search *search, const struct fc_front_page *front,
                            const char *page)
{
    char *found = search->discovery->found_url;
    if (!fc_discover_in_page(page, fc_buf_span(&search->body), found))
        return false;
    enum fc_front_page_link link;
    if (front->is_root)
        link = FC_FRONT_PAGE_LINK_OWN;
    else if (front->redirected_away)
        link = FC_FRONT_PAGE_LINK_WIDER;
    else
        link = fc_front_page_classify_link(page, found);

    if (link == FC_FRONT_PAGE_LINK_OWN ||
        (link == FC_FRONT_PAGE_LINK_UNKNOWN && !is_site_wide(search, page, found)))
        return probe_url(search, found) == FC_OK;
    (void)fc_source_display_url(found, search->wider_url);
    return false;
}

static void explain_missing(struct search *search, const struct fc_front_page *front,
                            const char *page, unsigned status)
{
    struct fc_error *error = &search->discovery->error;
    char shown[FC_SOURCE_URL_BYTES_MAX + 1];
    if (status != 200)
        (void)fc_error_set(
            error, FC_E_MISSING,
            "no catalogue was found there (status %u): check the URL for typing errors", status);
    else if (search->saw_plain_json)
        (void)fc_error_set(
            error, FC_E_MISSING,
            "no catalogue was found there, and no shipped mapping recognises its JSON. If "
            "it is a price list, write a mapping and name it with --map");
    else if (front->redirected_away)
        (void)fc_error_set(
            error, FC_E_MISSING,
            "no catalogue was found there: it redirects to %.200s. Check the URL for typing "
            "errors, or specify that one if you mean it",
            fc_source_display_url(page, shown));
    else if (search->wider_url[0])
        (void)fc_error_set(
            error, FC_E_MISSING,
            "no catalogue was found for this page. It links to %.200s, which may cover the "
            "whole portal: specify that URL if you want all of it",
            search->wider_url);
    else if (search->refused_url[0])
        (void)fc_error_set(
            error, FC_E_MISSING,
            "no catalogue was found there, but the server refused access to %.200s: ask "
            "its operator, or specify the URL of the DCAT file itself",
            fc_source_display_url(search->refused_url, shown));
    else
        (void)fc_error_set(
            error, FC_E_MISSING,
            "no catalogue was found there: specify the URL of the DCAT file itself (portals "
            "label it \"DCAT-AP\", \"RDF\" or \"catalog.ttl\") or of a connector%s. A price list "
            "needs --map",
            front->is_root ? "" : ", or the portal's front page if you want all of its datasets");
}

/* Runs steps 2 to 6, after the given URL has turned out not to be a catalogue. */
static enum fc_err probe_alternatives(struct search *search)
{
    char page[FC_FETCH_URL_BYTES];
    struct fc_front_page front;
    unsigned status = search->status;
    const struct fc_harvester *embedded_harvester = search->embedded_harvester;
    snprintf(page, sizeof page, "%s", search->head->url[0] ? search->head->url : search->start_url);
    /* Work out the scope of the search: whether the URL is its host's front page (`is_root`), and
     * whether it redirects to an unrelated page (`redirected_away`). */
    fc_front_page_find_scope(search->start_url, page, status == 200, &front);

    bool page_exists = status == 200;
    if (page_exists && probe_page_link(search, &front, page))
        return FC_OK;
    if (!front.redirected_away && probe_portal_urls(search, page_exists))
        return FC_OK;
    if (probe_conventional_paths(search, &front))
        return FC_OK;
    if (!page_exists && probe_above_endpoint(search))
        return FC_OK;

    if (embedded_harvester && !front.redirected_away && !search->denied) {
        search->discovery->harvester = embedded_harvester;
        snprintf(search->discovery->found_url, sizeof search->discovery->found_url, "%s",
                 search->start_url);
        return FC_OK;
    }
    if (search->unanswered >= UNANSWERED_PROBES_MAX)
        return FC_E_AGAIN;
    explain_missing(search, &front, page, status);
    return FC_E_MISSING;
}

/* Runs all steps, and chooses the message for a failure. `refusal` and `status` start as those of
 * the given URL. They are copied because later probes overwrite them in `search`. */
static enum fc_err run_search(struct search *search)
{
    struct fc_discovery *discovery = search->discovery;
    enum fc_err err = probe_url(search, search->start_url);
    const char *refusal = search->refusal;
    unsigned status = search->status;
    search->saw_plain_json = strcmp(search->head->type, "application/json") == 0;
    if (err == FC_E_MISSING &&
        !discovery->mapping) /* a site that turns programs away may still let them use its API */
        err = probe_alternatives(search);

    /* Report the most telling refusal: the catalogue's own, else a demand for a login at any probed
     * URL, else that of the given URL. */
    if (search->denied || (err == FC_E_MISSING && search->saw_login)) {
        status = search->denied ? search->status : 401;
        refusal = fc_credential_explain_refusal(discovery->credential, status);
    }
    if (refusal && (err == FC_E_MISSING || err == FC_E_DENIED || err == FC_E_AGAIN)) {
        return fc_error_set(&discovery->error,
                            fc_fetch_status_is_temporary(status) ? err : FC_E_DENIED,
                            "%s (status %u)", refusal, status);
    }
    if (err != FC_OK && !strstr(discovery->url, "://") &&
        strstr(discovery->error.text, "TLS handshake failed")) {
        (void)fc_error_set(&discovery->error, err,
                           "%s. If the server has no HTTPS, put http:// before the address",
                           discovery->error.text);
    }
    return err;
}

enum fc_err fc_discover_catalogue(struct fc_discovery *discovery)
{
    const struct fc_fetch_setup setup = {.timeout_ms = TIMEOUT_MS,
                                         .stall_ms = STALL_MS,
                                         .bytes_max = BYTES_MAX,
                                         .accept = fc_crawl_accept_header,
                                         .public_only = !discovery->any_address};
    struct search search = {.discovery = discovery};
    const char *url = discovery->url;
    int len = snprintf(discovery->found_url, sizeof discovery->found_url, "%s%s",
                       strstr(url, "://") ? "" : "https://", url);
    fc_error_clear(&discovery->error);
    if (len > FC_SOURCE_URL_BYTES_MAX) {
        return fc_error_set(&discovery->error, FC_E_ARG,
                            "the URL is longer than the limit of %d bytes",
                            FC_SOURCE_URL_BYTES_MAX);
    }
    if (len < 0 || (size_t)len >= sizeof discovery->found_url || strchr(url, ' ')) {
        return fc_error_set(
            &discovery->error, FC_E_ARG,
            "not a valid URL: expected one such as https://data.example/catalog.ttl");
    }

    search.start_url = strdup(discovery->found_url);
    search.head = calloc(1, sizeof *search.head);
    enum fc_err err = FC_E_NOMEM;
    if (search.start_url && search.head)
        err = fc_fetch_create(&setup, &search.fetch);
    if (err == FC_OK)
        err = run_search(&search);
    fc_fetch_destroy(search.fetch);
    fc_buf_finish(&search.body);
    free(search.head);
    free(search.start_url);
    return err;
}
