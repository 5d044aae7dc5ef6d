/* Reads the list of a Gaia-X Credentials Events Service, which announces new credentials. In
 * version 2 of that service, an event contains the credential. In version 1, it has "pointers": the
 * URLs and hashes of credentials. Both the harvester (node/ingest/harvesters/events.c) and `fedcat
 * follow` use this file. */
#ifndef FC_NODE_INGEST_HARVESTERS_EVENT_LIST_H
#define FC_NODE_INGEST_HARVESTERS_EVENT_LIST_H

#include "node/formats/input/ces_event.h"

/* Appends the NUL-terminated URL of one page of the list at `url`. The page has up to `size`
 * events. It starts after the event with the id `last`, or at the beginning if that is "". `type`
 * selects one type of event, and may be NULL. Other parameters of `url` are kept. */
void fc_event_list_url(const char *url, unsigned size, const char *type, const char *last,
                       struct fc_buf *out);

struct fc_event_list {
    struct fc_json_value *events; /* free it with fc_json_free, also after an error */
    size_t count;
    const char *last; /* the last event's id; NULL if there is none */
};

/* Parses a page of the list. Fails with FC_E_FORMAT and a message in `error`, or with FC_E_BOUND or
 * FC_E_NOMEM. */
enum fc_err fc_event_list_parse(struct fc_span body, struct fc_event_list *list,
                                struct fc_error *error);

/* Any function may be NULL. `id` is the event's, or NULL. An error ends the walk. */
struct fc_event_visitor {
    void *ctx;
    /* A document that an event contains (v2). */
    enum fc_err (*document)(void *ctx, const char *id, struct fc_span bytes);
    /* Asked once for each event that refers to credentials (v1); false skips them all. */
    bool (*wants_pointers)(void *ctx, const char *id);
    /* Receives each valid pointer of such an event. */
    enum fc_err (*pointer)(void *ctx, const char *id, const struct fc_ces_pointer *pointer);
    /* An event that is invalid, or one of its references; `iri` is that reference's, or NULL. */
    void (*invalid)(void *ctx, const char *id, const char *iri, const char *why);
};

/* Visits the events in order. Errors: the visitor's, or FC_E_NOMEM. */
enum fc_err fc_event_list_walk(const struct fc_event_list *list,
                               const struct fc_event_visitor *visitor);

#endif
