/* Kinds of sources: how an answer tells which kind it is, how its pages are read, and what comes
 * next. A kind is a constant in the folder that knows its format;
 * node/ingest/protocols/harvesters.c lists them.
 */
#ifndef FC_NODE_STATE_SOURCES_HARVESTER_H
#define FC_NODE_STATE_SOURCES_HARVESTER_H

#include "node/os/fetch.h"

struct fc_catalogue; /* node/formats/dcat_import/catalogue.h */

/* An answer. */
struct fc_source_page {
    const char *url;  /* as it was asked for */
    const char *from; /* that answered, behind redirects; what is in the page is relative to it */
    const char *type; /* its media type in small letters, without parameters; "": it does not say */
    const char *next; /* where its Link header leads; "": nowhere */
    struct fc_span body;
};
/* Takes the addresses of pages that come next: in full, or as they stand in the page. */
struct fc_source_leads {
    void *ctx;
    void (*add)(void *ctx, const char *address);
};

enum fc_source_lack {
    FC_SOURCE_LACKS_ALL,  /* there is no catalogue without it */
    FC_SOURCE_LACKS_PART, /* the rest is good */
    FC_SOURCE_LACKS_NONE, /* it was only a guess that there is one */
    /* It is one document among others: once it is gone it is gone, and while it cannot be had, or
     * is not what it should be, it is as it was. */
    FC_SOURCE_LACKS_ITSELF,
};

struct fc_harvester {
    const char *name; /* in source.json */
    /* Where a catalogue may be from an address that is not its own, relative; ends with NULL. */
    const char *const *places;
    /* Whether an answer is of this kind. */
    bool (*is)(const struct fc_source_page *page);
    /* Adds what the page says to a catalogue, which is empty or has what other pages said. Pages
     * that change nothing are read all the same where others have changed: a catalogue is put
     * together from all of them, in the order in which they were led to. FC_E_FORMAT: it is no page
     * of this kind, with a sentence in `fault`; FC_E_STALE: there is no way on from what was had
     * before, all of it has to be got anew; errors of fc_catalogue_add. */
    enum fc_err (*read)(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                        char *fault, size_t fault_bytes);
    /* Names the pages that come next. `catalogue` has what was read from this page alone. */
    void (*next)(const struct fc_catalogue *catalogue, const struct fc_source_page *page,
                 const struct fc_source_leads *leads);
    /* All pages are in it, and their graphs not yet joined: makes of it what is there now, where
     * the pages are a history. NULL: they are a catalogue as they are. FC_E_BOUND, FC_E_NOMEM. */
    enum fc_err (*settle)(struct fc_catalogue *catalogue);

    /* -- of some kinds alone; NULL: the kind has no need of it -- */

    /* The bodies of its pages stay in the source's folder: only those that changed are got again,
     * and those that say "immutable" are never asked for. For histories, which grow. */
    bool keeps_pages;
    /* Whether a page will never change, though its server does not say so. */
    bool (*is_finished)(const struct fc_source_page *page);
    /* What it has are documents that are published as they are (node/ingest/protocols/signed.h),
     * and no statements. */
    bool documents;
    /* Appends what is posted to the address of a page; nothing: the page is got. Addresses that
     * `next` names are then taken as they are, with their fragment, which is not sent: it tells
     * pages apart that one address has. */
    enum fc_err (*ask)(const char *url, struct fc_buf *body);
    /* What it means when a page behind the first cannot be had. NULL: that a part is missing. */
    enum fc_source_lack (*without)(const char *url);
    /* Puts in what the source's folder remembers; remembers it before entries are published, and
     * `whole` when all of the catalogue is. */
    enum fc_err (*recall)(struct fc_catalogue *catalogue, const char *folder);
    enum fc_err (*remember)(const struct fc_catalogue *catalogue, const char *folder, bool whole);
};

#endif
