/* The interface of a harvester, which implements one source protocol. Each harvester is a constant
 * defined next to its format, and node/ingest/harvesters/harvesters.c lists them.
 *
 * In this file, a "page" is one HTTP response of the source, and a "record" is the source's
 * description of one dataset or service. A harvest first crawls: it downloads pages, and the
 * harvester finds the URLs of further ones. The harvester then reads all pages into the
 * "catalogue", a collection of RDF statements from which the entries are made.
 *
 * A harvester never deletes entries. It only reports the source's totals, records and deletions in
 * the catalogue's "inventory" (node/formats/dcat_import/inventory.h), which is used to tell deleted
 * entries from missed ones. */
#ifndef FC_NODE_STATE_SOURCES_HARVESTER_H
#define FC_NODE_STATE_SOURCES_HARVESTER_H

#include "node/os/fetch.h"

struct fc_catalogue; /* node/formats/dcat_import/catalogue.h */

/* Receives the URLs of the next pages, absolute or as written in the page. */
struct fc_source_link_sink {
    void *ctx;
    void (*add)(void *ctx, const char *address);
};

/* An HTTP response. */
struct fc_source_page {
    const char *url;        /* the requested URL */
    const char *final_url;  /* the URL after redirects: the base for relative references */
    const char *media_type; /* media type in lower case, without parameters; may be empty */
    const char *next_link;  /* target of the Link header; may be empty */
    struct fc_span body;
    const struct fc_source_link_sink *link_sink; /* set during the crawl; see `find_next_pages` */
    const char *discovery_url; /* the URL from which the source was discovered, or NULL */
    uint64_t total_count;      /* during the crawl: the header X-Total-Count, or 0 */
};

/* What it means for a harvest if a page is unavailable. */
enum fc_source_page_impact {
    FC_SOURCE_PAGE_REQUIRED, /* the harvest fails without it */
    FC_SOURCE_PAGE_PARTIAL,  /* the rest of the catalogue is usable */
    FC_SOURCE_PAGE_OPTIONAL, /* nothing is missing: the page's existence was only a guess */
    /* The page is the document of one entry. If the page is gone, the entry is deleted. While it is
     * unavailable or invalid, the entry is left unchanged. */
    FC_SOURCE_PAGE_DOCUMENT,
    /* A document that the catalogue lists: after any failure its last copy is used, so a source
     * with such pages keeps all bodies. Its URL is not rewritten. */
    FC_SOURCE_PAGE_LISTED,
};

/* The default result window of Elasticsearch, which GeoNetwork and pygeoapi pass on. */
enum { FC_HARVESTER_CAPPED_TOTAL = 10000 };

struct fc_harvester {
    const char *name; /* in source.json */
    /* Relative URLs at which to look for the catalogue from a site's URL; NULL-terminated. */
    const char *const *discovery_urls;
    /* Whether this harvester handles the response. */
    bool (*recognises)(const struct fc_source_page *page);
    /* Adds the page's statements to the catalogue, which may contain earlier pages. If any page has
     * changed, unchanged pages are read too: the catalogue is assembled from all of them, in the
     * order of discovery. Errors: FC_E_FORMAT if the page is not in this format, with a message in
     * `fault`; FC_E_STALE if the harvest cannot resume from the saved state and must fetch
     * everything again; those of fc_catalogue_add. */
    enum fc_err (*read)(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                        struct fc_error *fault);
    /* Reports the URLs of the next pages. `catalogue` contains only this page's statements.
     *
     * If this is NULL, `read` is called twice for each page. During the crawl, the page's
     * `link_sink` is set: `read` reports the next pages to it, validates the page, and may list
     * records in the inventory. After the crawl it is called again to convert them. */
    void (*find_next_pages)(const struct fc_catalogue *catalogue, const struct fc_source_page *page,
                            const struct fc_source_link_sink *leads);
    /* For sources whose pages are a history of changes: reduces the history to the current state.
     * It is called after all pages were read, and before their graphs are merged. NULL for other
     * sources. Fails with FC_E_BOUND or FC_E_NOMEM. */
    enum fc_err (*reduce_history)(struct fc_catalogue *catalogue);

    /* The remaining members are optional. */

    /* Cache page bodies in the source's folder: only changed pages are downloaded again, and those
     * marked "immutable" are never requested again. For histories, which only grow. */
    bool keeps_pages;
    /* A later page that answers 410 was removed by a retention policy, and is not missing. */
    bool pages_expire;
    /* Records leave the list when they are old, so absence from it is no evidence of deletion. The
     * harvester identifies a record that is an FC_SOURCE_PAGE_DOCUMENT by its URL without the
     * fragment. */
    bool records_expire;
    /* A response with status 400, 404 or 422 that the harvester recognises is read as a page,
     * because its body explains the error. */
    bool reads_errors;
    /* Some of its servers count and list at most FC_HARVESTER_CAPPED_TOTAL records. */
    bool may_cap_total;
    /* The text that precedes a response's timestamp. The timestamp differs each time, and does not
     * count as a change. */
    const char *timestamp_prefix;
    /* Whether a page is immutable even though its server does not mark it so. */
    bool (*is_immutable)(const struct fc_source_page *page);
    /* The source has documents to publish unchanged (node/ingest/harvesters/signed_documents.h),
     * not statements. */
    bool publishes_documents;
    /* The source is a price list: `read` collects its responses in `catalogue->list`, and this
     * turns them all into documents. Fails like `read`. */
    enum fc_err (*convert_list)(struct fc_catalogue *catalogue, struct fc_error *fault);
    /* Appends the POST body for a page's URL; if it appends nothing, the page is fetched with GET.
     * With this function, the URLs of next pages keep their fragment, which is not sent but
     * distinguishes pages that share a URL. */
    enum fc_err (*build_post_body)(const char *url, struct fc_buf *body);
    /* Says what it means if a page after the first is unavailable. By default, part of the
     * catalogue is missing and the rest is usable. */
    enum fc_source_page_impact (*missing_page_impact)(const char *url);
    /* Loads the harvester's state from the source's folder. */
    enum fc_err (*load_state)(struct fc_catalogue *catalogue, const char *folder);
    /* Saves that state before entries are published, and again with `is_complete` once the whole
     * catalogue is published. */
    enum fc_err (*save_state)(const struct fc_catalogue *catalogue, const char *folder,
                              bool is_complete);
    /* For incremental harvests: given the source's URL, writes the first URL of a harvest of only
     * the records changed since `since_ms` (Unix time, with an hour of overlap). Returns false if
     * there is no such URL. Such a harvest must announce the source's size, or report deletions, in
     * the inventory. A full harvest still runs the first time, once a day, and while entries are
     * missing. Cannot be combined with `keeps_pages`. */
    bool (*changes_url)(const char *url, uint64_t since_ms, char out[FC_FETCH_URL_BYTES]);
    /* The last four members serve to check whether a record that a harvest did not find was really
     * deleted.
     *
     * Given the source's `url` and an entry's `key`, this writes the URL of the entry's record.
     * That URL answers a GET with 200, or with 404 or 410 once the record is gone. Returns false if
     * there is none. The URL is used only if it is on the source's own host. By default, it is the
     * entry's key. */
    bool (*record_url)(const char *url, const char *key, char out[FC_FETCH_URL_BYTES]);
    /* Whether the response from a record's URL says that it is gone. Replaces the check of the
     * status. */
    bool (*is_gone)(const struct fc_source_page *page);
    /* Whether a successful response from a record's URL holds the live record. A web page never
     * does. */
    bool (*is_live)(const struct fc_source_page *page);
    /* Required with `is_live`. Whether the source's URL selects only some of the server's records.
     * If so, a record that still exists may no longer belong to the source. */
    bool (*is_filtered)(const char *url);
};

#endif
