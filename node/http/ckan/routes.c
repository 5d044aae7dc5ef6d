/* CKAN's read API: the routes, the table of actions and the response envelope. */
#include <stdlib.h>

#include "node/http/ckan/actions.h"
#include "node/http/ckan/filter.h"
#include "node/http/interop/scanner.h"
#include "node/os/clock.h"
#include "store/index/postings/observer.h"

enum { BODY_BYTES = 64 * 1024, INDEXING_POLL_MS = 20, SLOW_ACTION_MS = 20 * 1000 };

static enum fc_err status_show(struct fc_ckan_request *request)
{
    char base[FC_HTTP_BASE_BYTES];
    bool disputed;
    const struct fc_held *charter =
        fc_ledger_charter(fc_replica_ledger(request->replica), &disputed);
    struct fc_json *json = request->json;
    fc_json_object(json, "result");
    fc_json_span(json, "site_title", charter ? charter->charter.name : fc_span_str(""));
    fc_json_text(json, "site_description", "The read API of CKAN on a fedcat node");
    fc_json_text(json, "site_url", fc_http_base(request->call, base));
    fc_json_text(json, "ckan_version", "2.10.0"); /* whose API this follows */
    fc_json_text(json, "fedcat_version", FEDCAT_VERSION);
    fc_json_text(json, "locale_default", "en");
    fc_json_null(json, "error_emails_to");
    fc_json_array(json, "extensions");
    fc_json_end(json);
    fc_json_end(json);
    return FC_OK;
}

static enum fc_err site_read(struct fc_ckan_request *request)
{
    fc_json_bool(request->json, "result", true);
    return FC_OK;
}

/* Lists of parameters that several actions accept. After a name, "*" marks a list, "?" a flag that
 * is accepted but ignored, and "!" a flag that must be false. VISIBILITY_FLAGS are ignored because
 * a node has no drafts, and no private or deleted packages to include. */
#define VISIBILITY_FLAGS " include_private? include_drafts? include_deleted?"
#define DETAIL_FLAGS                                                                               \
    " include_dataset_count? include_extras? include_users? include_groups? include_tags? "        \
    "include_followers? include_member_count? include_password_hash?"
#define SHOW_PARAMETERS "id include_datasets" DETAIL_FLAGS
#define LIST_PARAMETERS "all_fields sort q limit offset" DETAIL_FLAGS

/* Each row has the name, the function, whether it needs the search index, the accepted parameters,
 * and for some the facet. */
static const struct fc_ckan_action actions[] = {
    {"package_search", fc_ckan_package_search, true,
     "q fq* fq_list* sort rows start fl* facet facet.field* facet.limit facet.mincount ext_bbox "
     "use_default_schema?" VISIBILITY_FLAGS},
    {"package_show", fc_ckan_package_show, true,
     "id name_or_id use_default_schema? include_tracking! include_plugin_data? include_datasets? "
     "include_users? include_password_hash?"},
    {"resource_show", fc_ckan_resource_show, true, "id include_tracking!"},
    {"package_list", fc_ckan_package_list, true, "limit offset" VISIBILITY_FLAGS},
    {"current_package_list_with_resources", fc_ckan_recent_packages, true, "limit offset"},
    {"organization_list", fc_ckan_facet_list, true, LIST_PARAMETERS, FC_CKAN_ORGANIZATION},
    {"organization_show", fc_ckan_facet_show, true, SHOW_PARAMETERS, FC_CKAN_ORGANIZATION},
    {"group_list", fc_ckan_facet_list, true, LIST_PARAMETERS, FC_CKAN_GROUPS},
    {"group_show", fc_ckan_facet_show, true, SHOW_PARAMETERS, FC_CKAN_GROUPS},
    {"tag_list", fc_ckan_facet_list, true, "query q all_fields limit offset", FC_CKAN_TAGS},
    {"tag_show", fc_ckan_facet_show, true, "id include_datasets", FC_CKAN_TAGS},
    {"license_list", fc_ckan_license_list, false, ""},
    {"status_show", status_show, false, ""},
    {"site_read", site_read, false, ""},
};

/* The message goes under the name of the parameter that is wrong, if there is one and it does not
 * collide with the member "__type". */
static void write_error(struct fc_json *json, const char *type, const char *parameter,
                        const char *message)
{
    fc_json_bool(json, "success", false);
    fc_json_object(json, "error");
    fc_json_text(json, "__type", type);
    if (parameter && strcmp(parameter, "__type") != 0) {
        fc_json_array(json, parameter);
        fc_json_text(json, nullptr, message);
        fc_json_end(json);
    } else {
        fc_json_text(json, "message", message);
    }
    fc_json_end(json);
}

static struct fc_json *open_response(struct fc_http_call *call)
{
    char base[FC_HTTP_BASE_BYTES], help[FC_HTTP_BASE_BYTES + 8];
    struct fc_json *json = fc_json_create();
    (void)snprintf(help, sizeof help, "%s/api/3", fc_http_base(call, base));
    fc_json_object(json, nullptr);
    fc_json_text(json, "help", help);
    return json;
}

static void reply_error(struct fc_http_call *call, unsigned status, const char *type,
                        const char *parameter, const char *message)
{
    struct fc_json *json = open_response(call);
    write_error(json, type, parameter, message);
    fc_json_end(json);
    fc_http_reply_json(call, status, json);
}

static void write_server_error(struct fc_json *json, const char *detail)
{
    write_error(json, "Request Error", nullptr, detail);
}

static void refuse_access(struct fc_http_call *call, unsigned status, const char *detail)
{
    reply_error(call, status, "Authorization Error", nullptr, detail);
}

/* Whether an error must be sent as plain text instead of JSON. CKAN's harvester ignores the HTTP
 * status, and takes any JSON object without results for the last page. An error in JSON would thus
 * silently cut its harvest short, whereas plain text makes the harvest fail.
 * - Errors 429 and 5xx are plain text for every client.
 * - Error 400 stays JSON. It would occur in the very first harvest, which fails if it finds
 *   nothing.
 * - Other errors, such as for a revoked token, are plain text only for the harvester. */
static bool must_send_error_as_text(const struct fc_http_call *call, unsigned status)
{
    struct fc_span value;
    if (status == 429 || status >= 500)
        return true;
    if (status == 400)
        return false;
    /* The harvester is recognised by the way it pages. */
    return fc_http_query(call, "start", &value) && fc_http_query(call, "sort", &value) &&
           fc_span_eq(value, fc_span_str("id asc"));
}

static void reply_failure(const struct fc_ckan_request *request, enum fc_err err)
{
    static const struct {
        unsigned status;
        const char *type;
    } errors[] = {[FC_CKAN_VALIDATION] = {409, "Validation Error"},
                  [FC_CKAN_SEARCH] = {400, "Search Query Error"},
                  [FC_CKAN_NOT_FOUND] = {404, "Not Found Error"},
                  [FC_CKAN_BAD_REQUEST] = {400, "Bad Request"}};
    if (request->refused) {
        reply_error(request->call, errors[request->error].status, errors[request->error].type,
                    request->bad_parameter, request->message);
    } else {
        reply_error(request->call, 500, "Internal Server Error", nullptr, fc_err_text(err));
    }
}

static void reply_result(struct fc_http_call *call)
{
    struct fc_ckan_request *request = fc_http_kept(call);
    struct fc_json *json = request->json;
    request->json = nullptr;
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
}

static void run_action(struct fc_http_call *call);

/* Schedules the next step of an action that returned FC_E_AGAIN. There are two such cases:
 * - resource_show waits for a background task that indexes resource ids. This function polls the
 *   task, and runs the action again once it has finished.
 * - package_search has more quoted phrases to check. It yields for 1 ms and then runs again.
 *
 * Once the request is SLOW_ACTION_MS old, it is answered with 503. */
static void continue_later(struct fc_http_call *call)
{
    const struct fc_ckan_request *request = fc_http_kept(call);
    bool checks_phrases = request->phrase_budget.checks != nullptr;
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica)
        return;
    /* fc_http_now_ms is the request's time, not the present. fc_http_wait serves as a timer here;
     * it also wakes up early if the replica changes after the given mark. */
    if (request->indexing_task && fc_scanner_result(request->indexing_task) != FC_E_AGAIN) {
        run_action(call);
    } else if (fc_clock_wall_ms() < fc_http_now_ms(call) + SLOW_ACTION_MS &&
               !fc_http_stopping(call)) {
        fc_http_wait(call, fc_replica_arrival_mark(replica), checks_phrases ? 1 : INDEXING_POLL_MS,
                     request->indexing_task ? continue_later : run_action);
    } else {
        fc_http_set(call, "Retry-After", "10");
        fc_http_fail(
            call, 503, "AGAIN", "%s",
            checks_phrases
                ? "Too many packages have the words of the phrases to check them in time. Try "
                  "again, use fewer phrases, or put a filter before them in fq."
                : "The ids of resources are still being indexed. Try again, or use package_show.");
    }
}

/* Runs the action for one time slice, so that a slow one does not block the HTTP thread. An action
 * that is not finished returns FC_E_AGAIN. Its partial response is then discarded, and the next
 * slice starts a new one. */
static void run_action(struct fc_http_call *call)
{
    struct fc_ckan_request *request = fc_http_kept(call);
    bool needs_index = request->action->needs_index;
    request->replica = fc_http_replica(call);
    if (!request->replica)
        return;
    if (needs_index && fc_replica_index_state(request->replica) != FC_INDEX_READY) {
        fc_http_fail_index(call, request->replica);
        return;
    }

    fc_json_destroy(request->json);
    fc_docs_destroy(request->packages);
    request->packages = nullptr;
    request->json = open_response(call);
    fc_json_bool(request->json, "success", true);

    enum fc_err err =
        needs_index ? fc_ckan_find_all_packages(request->replica, &request->packages) : FC_OK;
    if (err == FC_OK)
        err = request->action->run(request);

    /* `ids` is set only by a long package_list: it is collected in slices, and then written on a
     * job thread. */
    if (err == FC_E_AGAIN && request->ids)
        fc_http_pause(call, run_action);
    else if (err == FC_E_AGAIN)
        continue_later(call);
    else if (err != FC_OK)
        reply_failure(request, err);
    else if (request->ids)
        fc_http_work(call, fc_ckan_write_long_list, reply_result);
    else
        reply_result(call);
}

static void request_destroy(void *kept)
{
    struct fc_ckan_request *request = kept;
    fc_json_destroy(request->json);
    fc_arena_finish(&request->arena);
    fc_docs_destroy(request->packages);
    fc_scanner_release(request->indexing_task);
    free(request->ids);
    free(request);
}

static void handle_action(struct fc_http_call *call)
{
    struct fc_ckan_request *request = fc_http_keep_new(call, sizeof *request, request_destroy);
    if (!request)
        return;
    request->call = call;
    for (size_t i = 0; i < sizeof actions / sizeof actions[0]; i++)
        if (fc_span_eq(fc_http_param(call, "action"), fc_span_str(actions[i].name)))
            request->action = &actions[i];

    enum fc_err err;
    if (request->action) {
        err = fc_ckan_request_read(request);
    } else {
        err = fc_ckan_refuse(request, FC_CKAN_BAD_REQUEST, nullptr,
                             "Action name not known. This node has only the read "
                             "actions that /api/3 lists.");
    }
    if (err == FC_OK)
        run_action(call);
    else
        reply_failure(request, err);
}

static void get_version(struct fc_http_call *call)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_uint(json, "version", 3);
    fc_json_array(json, "actions");
    for (size_t i = 0; i < sizeof actions / sizeof actions[0]; i++)
        fc_json_text(json, nullptr, actions[i].name);
    fc_json_end(json);
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/api/3", get_version, 0, FC_HTTP_READER},
    {FC_HTTP_GET, "/api/3/action/{action}", handle_action, 0, FC_HTTP_READER},
    {FC_HTTP_POST, "/api/3/action/{action}", handle_action, BODY_BYTES, FC_HTTP_READER},
    {FC_HTTP_GET, "/api/action/{action}", handle_action, 0, FC_HTTP_READER},
    {FC_HTTP_POST, "/api/action/{action}", handle_action, BODY_BYTES, FC_HTTP_READER},
};

const struct fc_http_group fc_ckan_group = {.name = "ckan",
                                            .routes = routes,
                                            .count = sizeof routes / sizeof routes[0],
                                            .below = "/api/",
                                            /* formats the server's own errors below /api/ */
                                            .fault = write_server_error,
                                            /* omit the members of an RFC 9457 problem, except its
                                             * code */
                                            .own_faults = true,
                                            .refuse = refuse_access,
                                            /* the clients are harvesters, which rarely retry */
                                            .harvested = true,
                                            .misreads = must_send_error_as_text};
