/* OAI-PMH 2.0 requests: arguments, identifiers and resumption tokens.
 * https://www.openarchives.org/OAI/openarchivesprotocol.html */
#ifndef FC_NODE_HTTP_OAI_REQUEST_H
#define FC_NODE_HTTP_OAI_REQUEST_H

#include "store/util/crypto.h"

enum fc_pmh_verb {
    FC_PMH_IDENTIFY,
    FC_PMH_LIST_FORMATS,
    FC_PMH_GET_RECORD,
    FC_PMH_LIST_SETS,
    FC_PMH_LIST_IDENTIFIERS,
    FC_PMH_LIST_RECORDS,
};

enum fc_pmh_argument {
    FC_PMH_VERB,
    FC_PMH_IDENTIFIER,
    FC_PMH_PREFIX,
    FC_PMH_FROM,
    FC_PMH_UNTIL,
    FC_PMH_SET,
    FC_PMH_TOKEN,
};

enum { FC_PMH_ARGUMENTS = FC_PMH_TOKEN + 1, FC_PMH_TOKEN_BYTES = 192 };
enum fc_pmh_format { FC_PMH_DUBLIN_CORE, FC_PMH_DCAT_AP };

/* Which items a list request selects, and how far the listing has come. A resumption token encodes
 * all of this, so the server keeps no state between pages. */
struct fc_pmh_list {
    enum fc_pmh_format format;
    uint64_t from_s, to_s; /* from_s <= datestamp < to_s, Unix time */
    bool has_set;
    /* A participant's id, if `has_set`. In a list of records, only that participant's entries are
     * selected. In ListSets it is the position instead: the last participant that was listed. */
    struct fc_hash set;
    uint64_t after_us; /* the changelog's time of the last record listed */
    uint64_t cursor;   /* items on earlier pages */
    uint64_t size;     /* the number of items on all pages, as estimated for the first page */
};

struct fc_pmh_request {
    char *arguments[FC_PMH_ARGUMENTS]; /* decoded UTF-8, or NULL if absent; owned by the request */
    enum fc_pmh_verb verb;
    struct fc_pmh_list list;
    const char *error; /* the protocol's error code, or NULL if there is no error */
    char message[200];
};

/* Parses the form-encoded arguments of a URL and a body. An invalid request sets `error`, but still
 * returns FC_OK; the only failure is FC_E_NOMEM. Call fc_pmh_request_finish in any case. */
enum fc_err fc_pmh_request_parse(struct fc_pmh_request *request, struct fc_span query,
                                 struct fc_span body);
void fc_pmh_request_finish(struct fc_pmh_request *request);

/* Sets the error, unless there is one already. */
void fc_pmh_request_fail(struct fc_pmh_request *request, const char *code, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Appends the valid arguments as XML attributes. */
void fc_pmh_request_echo(const struct fc_pmh_request *request, struct fc_buf *out);

/* Writes the resumption token that continues a list, and returns `out`. */
char *fc_pmh_token_write(enum fc_pmh_verb verb, const struct fc_pmh_list *list,
                         char out[FC_PMH_TOKEN_BYTES]);

/* Appends an entry's identifier, escaped for XML: its key, or "urn:fedcat:key:" and the key's hash
 * if the key is not a URI. */
void fc_pmh_identifier_write(struct fc_span key, struct fc_buf *out);

/* Returns the key hash of the entry that an identifier of either form names. */
struct fc_hash fc_pmh_identifier_hash(const char *identifier);

#endif
