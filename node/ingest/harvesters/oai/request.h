/* OAI-PMH requests. The crawler knows a page only by its URL, so what later requests need is kept
 * in the fragment, which is not sent:
 *
 * #history|whole,FORMAT,NEXT_FROM,FROM[,SELECTION,QUIRKS,FALLBACK_FORMATS]
 *
 * QUIRKS has "r" if the server wants its arguments repeated, and "s" if it wants a time in
 * seconds. */
#ifndef FC_NODE_INGEST_HARVESTERS_OAI_REQUEST_H
#define FC_NODE_INGEST_HARVESTERS_OAI_REQUEST_H

#include "node/ingest/harvesters/oai/response.h"
#include "node/os/fetch.h"

enum { FC_OAI_DAY_BYTES = 11, FC_OAI_SELECTION_BYTES = 1024 };

struct fc_oai_request {
    const char *url;    /* borrowed; its other parameters belong to the base URL */
    bool is_source_url; /* it is the operator's URL, which has no state */
    bool history;       /* the repository keeps deletions, so only changes are requested */
    char format[FC_OAI_TEXT_BYTES];
    /* `from` is the day from which this list has changes, such as 2026-12-24, or "" for the
     * complete list. `next_from` is that day for the list that will follow, or "" until the first
     * page has arrived. */
    char next_from[FC_OAI_DAY_BYTES], from[FC_OAI_DAY_BYTES];
    char selection[FC_OAI_SELECTION_BYTES]; /* the operator's "&set=...&from=...&until=..." */
    bool repeats_arguments;                 /* the server wants all arguments beside a token */
    bool needs_time;                        /* the server refuses a day without a time */
    /* The formats to try if `format` proves useless, separated by ";". */
    char fallback_formats[FC_OAI_FALLBACK_FORMATS_BYTES];
};

void fc_oai_request_read(const char *url, struct fc_oai_request *request);

/* The value of a parameter as it is written in a URL or a selection; empty if it is absent. */
struct fc_span fc_oai_parameter(const char *url, const char *name);
bool fc_oai_request_is(const struct fc_oai_request *request, const char *verb);

/* These write a URL; false if it is too long. `token` is "" for the start of a list. */
bool fc_oai_request_url(const struct fc_oai_request *request, const char *verb, const char *token,
                        char out[FC_FETCH_URL_BYTES]);
bool fc_oai_record_url(const char *url, const char *format, const char *id,
                       char out[FC_FETCH_URL_BYTES]);

#endif
