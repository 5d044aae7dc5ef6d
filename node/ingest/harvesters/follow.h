/* Polls a Credentials Events Service for the events after a saved position, for `fedcat follow`.
 * Unlike a source, it keeps no pages and never reads the whole list again. The caller publishes. */
#ifndef FC_NODE_INGEST_HARVESTERS_FOLLOW_H
#define FC_NODE_INGEST_HARVESTERS_FOLLOW_H

#include "node/ingest/crawl/credential.h"
#include "node/ingest/harvesters/event_list.h"
#include "node/ingest/harvesters/follow_position.h"

enum {
    FC_FOLLOW_PAGE = 20, /* events per request */
    FC_FOLLOW_PAGE_BYTES_MAX = 32 * 1024 * 1024,
    FC_FOLLOW_URL_BYTES_MAX = 2048,
    FC_FOLLOW_PATIENCE_MS = 24 * 60 * 60 * 1000, /* the retry period for an unavailable document */
};

struct fc_follow_setup {
    const struct fc_home *home;
    const char *url;                        /* of the service, or of its list of events */
    const char *type;                       /* NULL: events of any type */
    const struct fc_hash *participant;      /* whose feed receives the documents */
    struct fc_crawl_credential *credential; /* for the list of events; NULL: none */
    bool pointers;                          /* fetch the documents that v1 events refer to */
    bool any_address;                       /* also from this machine and private networks */
    /* How long to retry a temporarily unavailable document before skipping it. The position does
     * not advance meanwhile. */
    uint64_t patience_ms;
    void *ctx;
    /* Receives a document. `place` names its event, for messages. After an error, the page is read
     * again. */
    enum fc_err (*document)(void *ctx, const char *place, struct fc_span bytes);
    /* Reports an event or a reference that is skipped. */
    void (*skip)(void *ctx, const char *place, const char *text);
    /* Called at the end of each page. It must return FC_OK only once all of the page's documents
     * are stored durably, because the position is then saved. */
    enum fc_err (*page)(void *ctx);
};

struct fc_follow;

/* Copies `setup`, whose pointers must outlive the result. Returns FC_E_ARG if the URL is too long
 * or is not http or https, and the errors of fc_follow_position_load. */
enum fc_err fc_follow_create(const struct fc_follow_setup *setup, struct fc_follow **follow);
void fc_follow_destroy(struct fc_follow *follow); /* NULL is fine */

/* Reads the next page and saves the position. `*events` is 0 if nothing is new. Returns the errors
 * of the setup's callbacks, or one of these with a message in `error`:
 * - FC_E_STALE if the service no longer knows the last event. The next call starts over.
 * - FC_E_AGAIN if the service or a document is temporarily unavailable.
 * - FC_E_DENIED, FC_E_IO, FC_E_BOUND or FC_E_FORMAT. */
enum fc_err fc_follow_step(struct fc_follow *follow, size_t *events, struct fc_error *error);

/* The wait after consecutive failures: it doubles from 1 s to 5 min. */
uint64_t fc_follow_backoff_ms(unsigned failures);

/* Like fc_event_list_url, but `url` may also be the service's base URL. Exposed for tests. */
void fc_follow_url(const char *url, const char *type, const char *last, struct fc_buf *out);

#endif
