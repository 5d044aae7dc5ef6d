/* Sitemaps (sitemaps.org): an index, and lists of each participant's page and entries.
 *
 * A feed is partitioned by the first bits of its key hashes, so that each list can be read without
 * reading the earlier ones. For example, "<participant>-2-3.xml" has the entries whose first two
 * bits are 11. The callbacks return FC_E_BOUND to end a list, which is not an error. */
#include <string.h>

#include "node/http/html/entry_times.h"
#include "node/http/html/pages.h"
#include "store/util/date.h"

enum {
    ADDRESSES_MAX = 50000, /* URLs per list, and lists in the index */
    PART_ENTRIES = 4096,   /* the approximate size of a list: quick enough for one handler run */
    BITS_MAX = 24,         /* the longest hash prefix */
};

static const char xml[] = "application/xml; charset=utf-8";
#define BEGIN(element)                                                                             \
    "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<" element                                        \
    " xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n"

/* A list or the index, while it is written. */
struct sitemap {
    struct fc_http_call *call;
    const char *catalogue; /* the base URL of the links */
    struct fc_replica *replica;
    struct fc_buf body;
    size_t count; /* URLs so far; starts at 1, for the fixed URL that comes first */
    struct fc_hash participant;
    struct fc_entry_times times;
    uint32_t part; /* the prefix, `bits` bits long, that this list's key hashes share */
    unsigned bits;
};

static void put_time(struct fc_buf *out, uint64_t time_ms)
{
    char text[FC_DATE_TEXT_BYTES];
    if (time_ms > 0)
        fc_markup(out, nullptr, "<lastmod>%s</lastmod>", fc_date_text(time_ms, text));
}

/* The length in bits of the hash prefix that partitions a feed into lists. */
static unsigned prefix_bits(uint64_t entries)
{
    unsigned bits = 0;
    while (bits < BITS_MAX && entries >> bits > PART_ENTRIES)
        bits++;
    return bits;
}

/* -- the index --------------------------------------------------------------------------------- */

/* Adds to the index one link for each list of the feed. */
static enum fc_err put_feed_sitemaps(void *ctx, const struct fc_feed *feed)
{
    struct sitemap *sitemap = ctx;
    unsigned bits = prefix_bits(feed->entries);
    const char *id = fc_hex_of(&feed->participant);
    for (uint32_t part = 0; feed->entries > 0 && part < 1u << bits; part++) {
        char name[96];
        if (sitemap->count == ADDRESSES_MAX)
            return FC_E_BOUND;
        sitemap->count++;
        snprintf(name, sizeof name, "%s-%u-%u", id, bits, (unsigned)part);
        fc_markup(&sitemap->body, nullptr, "<sitemap><loc>%s/sitemaps/%s.xml</loc>",
                  sitemap->catalogue, name);
        put_time(&sitemap->body, feed->time_ms);
        fc_markup(&sitemap->body, nullptr, "</sitemap>\n");
    }
    return FC_OK;
}

static void reply(struct fc_http_call *call, struct fc_buf *body)
{
    char etag[33];
    fc_hex(fc_hash("fedcat.asset.1", fc_buf_span(body)).b, 16, etag);
    fc_http_set(call, "Cache-Control", "public, max-age=600");
    fc_http_etag(call, etag);
    fc_http_reply(call, 200, xml, body);
}

static void get_index(struct fc_http_call *call)
{
    char base[FC_HTTP_BASE_BYTES];
    struct sitemap sitemap = {
        .call = call, .catalogue = fc_page_catalogue_url(call, base), .count = 1};
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica)
        return;
    fc_markup(&sitemap.body, nullptr,
              BEGIN("sitemapindex") "<sitemap><loc>%s/sitemaps/pages.xml</loc></sitemap>\n",
              sitemap.catalogue);
    enum fc_err err = fc_replica_feeds(replica, put_feed_sitemaps, &sitemap);
    fc_markup(&sitemap.body, nullptr, "</sitemapindex>\n");
    if (err == FC_OK || err == FC_E_BOUND) {
        reply(call, &sitemap.body);
    } else {
        fc_buf_finish(&sitemap.body);
        fc_http_fail_err(call, err, "the feeds cannot be read");
    }
}

/* -- lists ------------------------------------------------------------------------------------- */

static void get_pages(struct fc_http_call *call)
{
    static const char *const paths[] = {"/", "/participants", "/federation", "/help"};
    char base[FC_HTTP_BASE_BYTES];
    struct fc_buf body = {};
    fc_markup(&body, nullptr, BEGIN("urlset"));
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        fc_markup(&body, nullptr, "<url><loc>%s%s</loc></url>\n", fc_page_catalogue_url(call, base),
                  paths[i]);
    }
    fc_markup(&body, nullptr, "</urlset>\n");
    reply(call, &body);
}

/* Appends an entry's URL. Stops the listing with FC_E_BOUND at the first entry with another hash
 * prefix, or when the list is full. */
static enum fc_err put_entry(void *ctx, const struct fc_entry *entry)
{
    struct sitemap *sitemap = ctx;
    char path[FC_API_PAGE_PATH_BYTES];
    if (sitemap->bits > 0 &&
        fc_get_be32(entry->key_hash.b) >> (32 - sitemap->bits) != sitemap->part)
        return FC_E_BOUND;
    if (entry->status != FC_STATUS_ACTIVE || entry->state != FC_CONTENT_PRESENT ||
        fc_replica_hidden(sitemap->replica, &sitemap->participant, entry->version)) {
        return FC_OK;
    }
    if (sitemap->count == ADDRESSES_MAX)
        return FC_E_BOUND;
    sitemap->count++;
    fc_markup(&sitemap->body, nullptr, "<url><loc>%s%s</loc>", sitemap->catalogue,
              fc_api_page_path(&sitemap->participant, &entry->key_hash, path));
    put_time(&sitemap->body, fc_entry_times_changed_ms(&sitemap->times, sitemap->replica,
                                                       &sitemap->participant, entry->version));
    fc_markup(&sitemap->body, nullptr, "</url>\n");
    return FC_OK;
}

/* Parses "<participant in hex>-<bits>-<part>.xml". Returns false if the name is invalid. */
static bool parse_sitemap_name(struct fc_span name, struct sitemap *sitemap)
{
    enum { ID_DIGITS = 64, SHORTEST_NAME = ID_DIGITS + sizeof "-0-0.xml" - 1 };
    char text[96] = "", ending[5] = "";
    unsigned part;
    int end = 0;
    if (name.len < SHORTEST_NAME || name.len >= sizeof text)
        return false;
    memcpy(text, name.data, name.len);

    const char *suffix = text + ID_DIGITS;
    if (sscanf(suffix, "-%2u-%8u%4s%n", &sitemap->bits, &part, ending, &end) != 3)
        return false;
    if (suffix[end] != '\0' || strcmp(ending, ".xml") != 0)
        return false;
    if (sitemap->bits > BITS_MAX || part >> sitemap->bits != 0)
        return false;

    sitemap->part = part;
    text[ID_DIGITS] = '\0';
    return fc_unhex(text, sitemap->participant.b, 32) == FC_OK;
}

static void get_entries(struct fc_http_call *call)
{
    char base[FC_HTTP_BASE_BYTES];
    struct sitemap sitemap = {
        .call = call, .catalogue = fc_page_catalogue_url(call, base), .count = 1};
    struct fc_hash after;
    if (!parse_sitemap_name(fc_http_param(call, "name"), &sitemap)) {
        fc_http_fail(call, 404, "PATH", "No such sitemap; see /sitemap.xml for the list.");
        return;
    }
    sitemap.replica = fc_http_replica(call);
    if (!sitemap.replica)
        return;

    /* Start after the largest hash that has the previous prefix. */
    memset(after.b, 0xff, sizeof after.b);
    if (sitemap.part > 0)
        fc_put_be32(after.b, (sitemap.part << (32 - sitemap.bits)) - 1);

    fc_markup(&sitemap.body, nullptr, BEGIN("urlset") "<url><loc>%s/participants/%s</loc></url>\n",
              sitemap.catalogue, fc_hex_of(&sitemap.participant));
    enum fc_err err = fc_replica_entries(sitemap.replica, &sitemap.participant,
                                         sitemap.part > 0 ? &after : nullptr, put_entry, &sitemap);
    fc_markup(&sitemap.body, nullptr, "</urlset>\n");
    if (err == FC_OK || err == FC_E_BOUND || err == FC_E_MISSING) {
        reply(call, &sitemap.body);
    } else {
        fc_buf_finish(&sitemap.body);
        fc_http_fail_err(call, err, "the entries cannot be read");
    }
}

static void get_robots(struct fc_http_call *call)
{
    char base[FC_HTTP_BASE_BYTES];
    struct fc_buf body = {};
    fc_markup(&body, nullptr, "User-agent: *\nDisallow:\n\nSitemap: %s/sitemap.xml\n",
              fc_page_catalogue_url(call, base));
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
