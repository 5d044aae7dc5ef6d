/* Sitemaps (sitemaps.org): an index, and lists of each participant's page and entries. A feed is
 * partitioned by key hash, so that each list can be read without reading the earlier ones. */
#include <string.h>

#include "node/http/html/pages.h"
#include "node/http/html/values.h"
#include "store/util/date.h"

enum {
    ADDRESSES_MAX = 50000, /* URLs per list, and lists in the index */
    PART_ENTRIES = 4096,   /* approximate; small enough to write in one go */
    BITS_MAX = 24,
};
static const char xml[] = "application/xml; charset=utf-8";
#define BEGIN(element)                                                                             \
    "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<" element                                        \
    " xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n"

struct list {
    struct fc_http_call *call;
    const char *catalogue;
    struct fc_replica *replica;
    struct fc_buf body;
    size_t count;
    struct fc_hash participant;
    struct fc_entry_times times;
    uint32_t part; /* the hash prefix, `bits` bits long */
    unsigned bits;
};

static void put_time(struct fc_buf *out, uint64_t time_ms)
{
    char text[FC_DATE_TEXT_BYTES];
    if (time_ms > 0)
        fc_markup(out, NULL, "<lastmod>%s</lastmod>", fc_date_text(time_ms, text));
}

/* The length in bits of the hash prefix that partitions a feed into lists. */
static unsigned bits_of(uint64_t entries)
{
    unsigned bits = 0;
    while (bits < BITS_MAX && entries >> bits > PART_ENTRIES)
        bits++;
    return bits;
}

/* -- the index --------------------------------------------------------------------------------- */

static enum fc_err put_feed(void *ctx, const struct fc_feed *feed)
{
    struct list *list = ctx;
    unsigned bits = bits_of(feed->entries);
    const char *id = fc_hex_of(&feed->participant);
    for (uint32_t part = 0; feed->entries > 0 && part < 1u << bits; part++) {
        char name[96];
        if (list->count++ == ADDRESSES_MAX)
            return FC_E_BOUND;
        snprintf(name, sizeof name, "%s-%u-%u", id, bits, (unsigned)part);
        fc_markup(&list->body, NULL, "<sitemap><loc>%s/sitemaps/%s.xml</loc>", list->catalogue,
                  name);
        put_time(&list->body, feed->time_ms);
        fc_markup(&list->body, NULL, "</sitemap>\n");
    }
    return FC_OK;
}

static void reply(struct fc_http_call *call, struct fc_buf *body)
{
    char tag[33];
    fc_hex(fc_hash("fedcat.asset.1", fc_buf_span(body)).b, 16, tag);
    fc_http_set(call, "Cache-Control", "public, max-age=600");
    fc_http_etag(call, tag);
    fc_http_reply(call, 200, xml, body);
}

static void get_index(struct fc_http_call *call)
{
    char base[FC_HTTP_BASE_BYTES];
    struct list list = {.call = call, .catalogue = fc_page_catalogue(call, base), .count = 1};
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica)
        return;
    fc_markup(&list.body, NULL,
              BEGIN("sitemapindex") "<sitemap><loc>%s/sitemaps/pages.xml</loc></sitemap>\n",
              list.catalogue);
    enum fc_err err = fc_replica_feeds(replica, put_feed, &list);
    fc_markup(&list.body, NULL, "</sitemapindex>\n");
    if (err == FC_OK || err == FC_E_BOUND) {
        reply(call, &list.body);
    } else {
        fc_buf_finish(&list.body);
        fc_http_fail_err(call, err, "the feeds cannot be read");
    }
}

/* -- lists ------------------------------------------------------------------------------------- */

static void get_pages(struct fc_http_call *call)
{
    static const char *const own[] = {"/", "/participants", "/federation", "/help"};
    char base[FC_HTTP_BASE_BYTES];
    struct fc_buf body = {0};
    fc_markup(&body, NULL, BEGIN("urlset"));
    for (size_t i = 0; i < sizeof own / sizeof own[0]; i++) {
        fc_markup(&body, NULL, "<url><loc>%s%s</loc></url>\n", fc_page_catalogue(call, base),
                  own[i]);
    }
    fc_markup(&body, NULL, "</urlset>\n");
    reply(call, &body);
}

static enum fc_err put_entry(void *ctx, const struct fc_entry *entry)
{
    struct list *list = ctx;
    char path[FC_API_PAGE_PATH_BYTES];
    if (list->bits > 0 && fc_get_be32(entry->key_hash.b) >> (32 - list->bits) != list->part)
        return FC_E_BOUND;
    if (entry->status != FC_STATUS_ACTIVE || entry->state != FC_CONTENT_PRESENT ||
        fc_replica_hidden(list->replica, &list->participant, entry->version)) {
        return FC_OK;
    }
    if (list->count++ == ADDRESSES_MAX)
        return FC_E_BOUND;
    fc_markup(&list->body, NULL, "<url><loc>%s%s</loc>", list->catalogue,
              fc_api_page_path(&list->participant, &entry->key_hash, path));
    put_time(&list->body,
             fc_entry_changed_ms(&list->times, list->replica, &list->participant, entry->version));
    fc_markup(&list->body, NULL, "</url>\n");
    return FC_OK;
}

/* "<64 digits>-3-7.xml" */
static bool read_name(struct fc_span name, struct list *list)
{
    char text[96] = "", ending[5] = "";
    unsigned part;
    int end = 0;
    if (name.len < 72 || name.len >= sizeof text)
        return false;
    memcpy(text, name.data, name.len);
    if (sscanf(text + 64, "-%2u-%8u%4s%n", &list->bits, &part, ending, &end) != 3 ||
        text[64 + end] != 0 || strcmp(ending, ".xml") != 0 || list->bits > BITS_MAX ||
        part >> list->bits != 0) {
        return false;
    }
    list->part = part;
    text[64] = 0;
    return fc_unhex(text, list->participant.b, 32) == FC_OK;
}

static void get_entries(struct fc_http_call *call)
{
    char base[FC_HTTP_BASE_BYTES];
    struct list list = {.call = call, .catalogue = fc_page_catalogue(call, base), .count = 1};
    struct fc_hash after;
    if (!read_name(fc_http_param(call, "name"), &list)) {
        fc_http_fail(call, 404, "PATH", "No such sitemap; see /sitemap.xml for the list.");
        return;
    }
    list.replica = fc_http_replica(call);
    if (!list.replica)
        return;
    memset(after.b, 0xff, sizeof after.b);
    if (list.part > 0)
        fc_put_be32(after.b, (list.part << (32 - list.bits)) - 1);
    fc_markup(&list.body, NULL, BEGIN("urlset") "<url><loc>%s/participants/%s</loc></url>\n",
              list.catalogue, fc_hex_of(&list.participant));
    enum fc_err err = fc_replica_entries(list.replica, &list.participant,
                                         list.part > 0 ? &after : NULL, put_entry, &list);
    fc_markup(&list.body, NULL, "</urlset>\n");
    if (err == FC_OK || err == FC_E_BOUND || err == FC_E_MISSING) {
        reply(call, &list.body);
    } else {
        fc_buf_finish(&list.body);
        fc_http_fail_err(call, err, "the entries cannot be read");
    }
}

static void get_robots(struct fc_http_call *call)
{
    char base[FC_HTTP_BASE_BYTES];
    struct fc_buf body = {0};
    fc_markup(&body, NULL, "User-agent: *\nDisallow:\n\nSitemap: %s/sitemap.xml\n",
              fc_page_catalogue(call, base));
    fc_http_reply(call, 200, "text/plain; charset=utf-8", &body);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/robots.txt", get_robots, 0, 0},
    {FC_HTTP_GET, "/sitemap.xml", get_index, 0, 0},
    {FC_HTTP_GET, "/sitemaps/pages.xml", get_pages, 0, 0},
    {FC_HTTP_GET, "/sitemaps/{name}", get_entries, 0, 0},
};
const struct fc_http_group fc_page_sitemaps = {"sitemaps", routes,
                                               sizeof routes / sizeof routes[0]};
