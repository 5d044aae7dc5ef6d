/* Builds and parses the URLs of OAI-PMH requests. The crawler knows a page only by its URL. So the
 * state of the harvest is kept in the URL's fragment, which is not sent to the server:
 *
 * #MODE,FORMAT,NEXT_FROM,FROM[,SELECTION,QUIRKS,FALLBACK_FORMATS]
 *
 * The fields are those of struct fc_oai_request. MODE is "history" if `history` is set, and
 * otherwise "whole". QUIRKS has "r" for `repeats_arguments`, and "s" for `needs_time`. */
#ifndef FC_NODE_INGEST_HARVESTERS_OAI_REQUEST_H
#define FC_NODE_INGEST_HARVESTERS_OAI_REQUEST_H

#include "node/ingest/harvesters/oai/response.h"
#include "node/os/fetch.h"

enum { FC_OAI_DAY_BYTES = 11, FC_OAI_SELECTION_BYTES = 1024 };

struct fc_oai_request {
    /* The URL is borrowed. Any parameters in it that OAI-PMH does not define are copied to later
     * requests. */
    const char *url;
    bool is_source_url; /* `url` is the one that the operator gave, without a state */
    bool history;       /* the repository keeps deletions, so only changes are requested */
    char format[FC_OAI_TEXT_BYTES]; /* the metadataPrefix, or "" until one is chosen */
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
bool fc_oai_request_has_verb(const struct fc_oai_request *request, const char *verb);

/* Writes the URL of a request, including the fragment. `token` is the resumption token, or "" for
 * the start of a list. Returns false if the URL is too long. */
bool fc_oai_request_url(const struct fc_oai_request *request, const char *verb, const char *token,
                        char out[FC_FETCH_URL_BYTES]);
/* Writes the GetRecord URL for the record `id` of the repository at `url`. Returns false if it is
 * too long. */
bool fc_oai_record_url(const char *url, const char *format, const char *id,
                       char out[FC_FETCH_URL_BYTES]);

#endif
