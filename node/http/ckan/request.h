/* One call of a CKAN action: its parameters, from the query, a form or JSON, and its response. */
#ifndef FC_NODE_HTTP_CKAN_REQUEST_H
#define FC_NODE_HTTP_CKAN_REQUEST_H

#include "node/http/ckan/package.h"
#include "node/http/server/http.h"
#include "store/search/run/subset.h"

enum { FC_CKAN_PARAMETERS_MAX = 128, FC_CKAN_ROWS_MAX = 1000 };

enum fc_ckan_error { FC_CKAN_VALIDATION, FC_CKAN_SEARCH, FC_CKAN_NOT_FOUND, FC_CKAN_BAD_REQUEST };

struct fc_ckan_request {
    struct fc_http_call *call;
    const struct fc_ckan_action *action;
    struct {
        const char *name, *value; /* a list is one of these for each item */
    } parameters[FC_CKAN_PARAMETERS_MAX];
    size_t parameter_count;
    struct fc_arena texts;

    struct fc_replica *replica;
    struct fc_docs *packages;     /* all of them, if the action needs the index */
    struct fc_json *json;         /* the open response; the action adds "result" */
    unsigned terms;               /* in the filters so far */
    struct fc_phrase_slice slice; /* set by package_search */

    struct fc_ckan_id *ids; /* a long package_list, which is finished on a job thread */
    size_t id_count, id_cap;
    uint32_t next_doc; /* where collecting them continues, in the index of `epoch` */
    uint64_t epoch;
    uint64_t offset, limit;

    struct fc_scanner_task *indexing; /* of resource ids, for resource_show */

    bool refused;
    enum fc_ckan_error error;
    const char *culprit; /* the parameter that is wrong */
    char message[512];
};

struct fc_ckan_action {
    const char *name;
    enum fc_err (*run)(struct fc_ckan_request *request);
    bool needs_index;
    /* Names between spaces. A flag is marked "?" if it has no effect, "!" if it must be false, and
     * a parameter that may be a list is marked "*". */
    const char *parameters;
    enum fc_ckan_facet facet; /* whose values it lists or shows, if any */
};

/* Records the error to respond with, and returns FC_E_ARG. */
enum fc_err fc_ckan_refuse(struct fc_ckan_request *request, enum fc_ckan_error error,
                           const char *culprit, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* Reads the parameters and checks them against the action's. FC_E_ARG: refused; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_ckan_request_read(struct fc_ckan_request *request);
/* The value at `index`; NULL: there are no more. */
const char *fc_ckan_text(const struct fc_ckan_request *request, const char *name, size_t index);
/* These leave `*out` as it is if the parameter is absent. False: refused. */
bool fc_ckan_flag(struct fc_ckan_request *request, const char *name, bool *out);
bool fc_ckan_number(struct fc_ckan_request *request, const char *name, uint64_t max, uint64_t *out);

#endif
