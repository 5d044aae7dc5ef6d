/* Heuristics on URLs. Each URL is used in two forms. As a "folder", it has no query and ends in a
 * slash. As a "site", it also lacks a trailing language or start page: the site of
 * https://data.example/de/index.html is https://data.example/. A "collection" is a path segment
 * such as /dataset/ or /organization/, below which a portal has one page for each item. */
#include "node/ingest/harvest/front_page.h"

#include <ctype.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "node/os/fetch.h"
#include "store/util/url.h"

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
        bool is_geonetwork_start = strcmp(last, "catalog.search/") == 0;
        if (!last[0] || (!is_geonetwork_start && !is_language(last) &&
                         !is_among(start_pages, last, strcspn(last, "./"))))
            return;
        folder[last - folder] = 0;
    }
}

/* Whether the URL has query parameters that may select a part of the site. */
static bool has_filter(const char *url)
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

void fc_front_page_find_scope(const char *start_url, const char *final, bool exists,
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

    bool filtered = has_filter(start_url);
    front->count = 0;
    /* A publisher's own domain may redirect to its page in a larger portal, such as
     * /organization/NAME/. Such a page is not a front page. It is recognised by a collection that
     * is not the path's last segment. */
    char collection[FC_FETCH_URL_BYTES];
    bool is_collection_item = find_collection(final_site, collection) &&
                              last_segment(final_site) != strstr(final_site, collection) + 1;
    front->is_root = !filtered && !is_collection_item && !last_segment(given_site)[0];
    /* The redirect has left the given address if the final path no longer contains the given
     * path. */
    front->redirected_away = !strcasestr(fc_url_path(final_site), fc_url_path(given_site));
    /* A catalogue at a conventional path would ignore the filter, so no folder is searched. */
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

/* Whether the link contains the segment's name as a whole path segment, file name or parameter
 * value. For "trees/", that is true of /trees/rdf, /trees.ttl and ?id=trees. The name may also end
 * the link, since strchr matches the NUL. */
static bool link_mentions_segment(const char *link, const char *segment)
{
    size_t len = strcspn(segment, is_file(segment) ? "." : "/");
    for (const char *at = fc_url_path(link); len > 0 && *at; at++)
        if (strchr("/=:", *at) && strncmp(at + 1, segment, len) == 0 && strchr("/.?&", at[len + 1]))
            return true;
    return false;
}

/* Guesses from the two URLs whether the catalogue at `link` is about this page alone. The first of
 * four tests that applies decides. They look at the page's query, its name, its collection, and the
 * catalogue's folder. */
enum fc_front_page_link fc_front_page_classify_link(const char *page, const char *link)
{
    char folder[FC_FETCH_URL_BYTES], other[FC_FETCH_URL_BYTES];
    /* The link of a filtered page is its own only if it repeats the page's query. */
    if (has_filter(page))
        return strstr(link, page + strcspn(page, "?") + 1) ? FC_FRONT_PAGE_LINK_OWN
                                                           : FC_FRONT_PAGE_LINK_WIDER;

    as_folder(page, folder);
    strip_start_page(folder);
    /* For example, /dataset/trees links to /dataset/trees.ttl. */
    if (link_mentions_segment(link, last_segment(folder)))
        return FC_FRONT_PAGE_LINK_OWN;
    /* The link may have an id where the page has a name, so it is enough that both are in the same
     * collection. `other` receives that collection. */
    if (find_collection(folder, other))
        return strstr(link, other) ? FC_FRONT_PAGE_LINK_OWN : FC_FRONT_PAGE_LINK_WIDER;

    /* Now `other` receives the folder that holds the catalogue. If the page is in or below that
     * folder, the catalogue covers more than the page. The exception is a page that is a file
     * directly beside the catalogue, outside the root, like /trees/about.html and
     * /trees/dcat.ttl. */
    bool above = fc_fetch_resolve(link, ".", other) && strncmp(folder, other, strlen(other)) == 0;
    bool beside = above && is_file(last_segment(folder)) && strlen(fc_url_path(other)) > 1 &&
                  folder + strlen(other) == last_segment(folder);
    return above && !beside ? FC_FRONT_PAGE_LINK_WIDER : FC_FRONT_PAGE_LINK_UNKNOWN;
}
