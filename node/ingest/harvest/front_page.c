#include "node/ingest/harvest/front_page.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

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

static const char *path_of(const char *url)
{
    const char *mark = strstr(url, "://");
    return mark ? mark + 3 + strcspn(mark + 3, "/?#") : url;
}

/* The last segment of a folder's path, with its slash; "" for the root. */
static const char *last_segment(const char *folder)
{
    const char *path = path_of(folder);
    const char *slash = memrchr(path, '/', strlen(path) - 1);
    return slash ? slash + 1 : path + 1;
}

/* The URL as a folder: without query and fragment, and with one trailing slash. */
static void as_folder(const char *url, char out[FC_FETCH_URL_BYTES])
{
    size_t len = strcspn(url, "?#"), origin = (size_t)(path_of(url) - url);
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

bool fc_front_page_has_filter(const char *url)
{
    const char *at = url + strcspn(url, "?#");
    for (; *at == '?' || *at == '&'; at += 1 + strcspn(at + 1, "&#")) {
        size_t len = strcspn(at + 1, "=&#");
        if (len > 0 && !is_among(neutral_parameters, at + 1, len))
            return true;
    }
    return false;
}

/* The segment of the path that names a collection, with both its slashes; false: none. */
static bool find_collection(const char *folder, char out[FC_FETCH_URL_BYTES])
{
    for (const char *at = path_of(folder); at[1]; at += 1 + strcspn(at + 1, "/")) {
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

void fc_front_page_read(const char *asked, const char *final, bool exists,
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
    bool filtered = fc_front_page_has_filter(asked);
    front->count = 0;
    /* A publisher's own domain may lead to its page in a larger portal. */
    char collection[FC_FETCH_URL_BYTES];
    bool hosted =
        find_collection(site, collection) && last_segment(site) != strstr(site, collection) + 1;
    front->root = !filtered && !hosted && !last_segment(given)[0];
    front->strayed = !strcasestr(path_of(site), path_of(given));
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
    for (const char *at = path_of(link); len > 0 && *at; at++)
        if (strchr("/=:", *at) && strncmp(at + 1, segment, len) == 0 && strchr("/.?&", at[len + 1]))
            return true;
    return false;
}

enum fc_front_page_link fc_front_page_link(const char *page, const char *link)
{
    char folder[FC_FETCH_URL_BYTES], other[FC_FETCH_URL_BYTES];
    if (fc_front_page_has_filter(page))
        return strstr(link, page + strcspn(page, "?") + 1) ? FC_FRONT_PAGE_LINK_OWN
                                                           : FC_FRONT_PAGE_LINK_WIDER;
    as_folder(page, folder);
    strip_start_page(folder);
    if (mentions(link, last_segment(folder)))
        return FC_FRONT_PAGE_LINK_OWN;
    if (find_collection(folder, other)) /* the link may have an id where the page has a name */
        return strstr(link, other) ? FC_FRONT_PAGE_LINK_OWN : FC_FRONT_PAGE_LINK_WIDER;
    bool above = fc_fetch_resolve(link, ".", other) && strncmp(folder, other, strlen(other)) == 0;
    bool beside = above && is_file(last_segment(folder)) && strlen(path_of(other)) > 1 &&
                  folder + strlen(other) == last_segment(folder);
    return above && !beside ? FC_FRONT_PAGE_LINK_WIDER : FC_FRONT_PAGE_LINK_UNKNOWN;
}
