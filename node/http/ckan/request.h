/* One call of a CKAN action: its parameters, from the query, a form or JSON, and its response.
 *
 * Three actions can be slow. They are run repeatedly, one time slice at a time, and each has its
 * own members in the request:
 * - package_search reads documents to check quoted phrases.
 * - package_list collects the ids of all packages, which are CKAN's datasets.
 * - resource_show waits for a background task to index the ids of resources, the packages'
 *   files. */
#ifndef FC_NODE_HTTP_CKAN_REQUEST_H
#define FC_NODE_HTTP_CKAN_REQUEST_H

#include "node/http/ckan/category.h"
#include "node/http/ckan/package.h"
#include "node/http/server/http.h"
#include "store/search/run/subset.h"

enum { FC_CKAN_PARAMETERS_MAX = 128, FC_CKAN_ROWS_MAX = 1000 };

/* The kinds of refusal. Each has its own HTTP status and error "__type" (routes.c). */
enum fc_ckan_error { FC_CKAN_VALIDATION, FC_CKAN_SEARCH, FC_CKAN_NOT_FOUND, FC_CKAN_BAD_REQUEST };

/* Lives as long as the HTTP call. It owns what it points to, except for the call, the action and
 * the replica. */
struct fc_ckan_request {
    struct fc_http_call *call;
    const struct fc_ckan_action *action;
    struct {
        const char *name, *value; /* a list has one such pair for each item */
    } parameters[FC_CKAN_PARAMETERS_MAX];
    size_t parameter_count;
    struct fc_arena arena; /* owns the parameters' strings */

    struct fc_replica *replica; /* valid for the current time slice */
    /* If the action has `needs_index`, this set starts with all packages (CKAN's datasets), and the
     * action narrows it. */
    struct fc_docs *packages;
    struct fc_json *json; /* the open response; the action adds "result" */
    unsigned term_count;  /* Solr terms in the filters so far */
    /* Limits how many bytes of documents may be read in this time slice to check quoted phrases.
     * Only package_search sets it. */
    struct fc_phrase_slice phrase_budget;

    /* The state of a package_list with more than FC_CKAN_ROWS_MAX results. Its ids are collected
     * over several time slices, and then written on a job thread. */
    struct fc_ckan_id *ids;
    size_t id_count, id_cap;
    /* The search index numbers its documents. This is the number at which collecting continues. */
    uint32_t next_doc;
    /* Identifies the build of the search index that `next_doc` refers to. A rebuilt index has
     * another epoch and other numbers. */
    uint64_t index_epoch;
    uint64_t offset, limit; /* the part of the list that the client asked for */

    /* The background task that indexes resource ids for resource_show, or NULL. */
    struct fc_scanner_task *indexing_task;

    /* Set by fc_ckan_refuse. */
    bool refused;
    enum fc_ckan_error error;
    const char *bad_parameter; /* may be NULL */
    char message[512];
};

/* One action of the API, such as package_search. */
struct fc_ckan_action {
    const char *name;
    enum fc_err (*run)(struct fc_ckan_request *request);
    bool needs_index; /* it cannot run until the search index is ready */
    /* The accepted parameters, separated by spaces, as in "q fq* include_drafts?". A name may have
     * a suffix: "*" if it may be a list, "?" for a flag that has no effect, or "!" for a flag that
     * must be false. */
    const char *parameters;
    enum fc_ckan_facet facet; /* only for the actions on organisations, groups and tags */
};

/* Records the error to respond with, and returns FC_E_ARG. `parameter` names the parameter that is
 * wrong, or is NULL; it is not copied. */
enum fc_err fc_ckan_refuse(struct fc_ckan_request *request, enum fc_ckan_error error,
                           const char *parameter, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* Reads the parameters and checks them against the action's. Returns FC_E_ARG if the request is
 * refused, or FC_E_NOMEM. */
enum fc_err fc_ckan_request_read(struct fc_ckan_request *request);

/* Returns the value of a parameter, or NULL if it is absent. `index` selects an item of a list, and
 * is otherwise 0. */
const char *fc_ckan_param_text(const struct fc_ckan_request *request, const char *name,
                               size_t index);

/* These two leave `*out` unchanged if the parameter is absent. For an invalid value they record a
 * refusal and return false. */
bool fc_ckan_param_bool(struct fc_ckan_request *request, const char *name, bool *out);
bool fc_ckan_param_uint(struct fc_ckan_request *request, const char *name, uint64_t max,
                        uint64_t *out);

#endif
