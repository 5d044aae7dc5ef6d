/* XFSC Federated Catalogue 1.0: the routes its clients use, below /xfsc. */
#include "node/http/xfsc/xfsc.h"

#include <stdio.h>
#include <string.h>

enum {
    BODY_BYTES_MAX = FC_CONTENT_BYTES_MAX,
    QUERY_BYTES_MAX = 64 * 1024,
};

/* -- queries ----------------------------------------------------------------------------------- */

static void get_query_info(struct fc_http_call *call)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_text(json, "backend", "FEDCAT");
    fc_json_bool(json, "enabled", false);
    fc_json_text(json, "documentation",
                 "This node supports neither SPARQL nor openCypher. Search it through /v1, or list "
                 "assets by id, hash, issuer, status and time.");
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
}

static void post_query(struct fc_http_call *call)
{
    const char *type = fc_http_header(call, "Content-Type");
    fc_xfsc_refuse(call, 415, "unsupported_query_language",
                   "Query language \"%.100s\" is not supported; see /query/info.",
                   type ? type : "");
}

static void post_search(struct fc_http_call *call)
{
    fc_xfsc_refuse(call, 422, "unsupported_query_language",
                   "This node does not support graph query languages; see /query/info. It holds "
                   "the entries of the whole federation, so there is no other server to query.");
}

/* What its clients wait for before they ask for anything. */
static void get_health(struct fc_http_call *call)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_text(json, "status", "UP");
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
}

/* -- users ------------------------------------------------------------------------------------- */

static void get_roles(struct fc_http_call *call)
{
    struct fc_json *json = fc_json_create();
    fc_json_array(json, NULL);
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
}

/* Whose token a client has. */
static void get_session(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_hash participant;
    if (!replica || !fc_xfsc_authorize(call, replica, &participant))
        return;
    const struct fc_caller *caller = fc_http_caller(call);
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_text(json, "userId", caller->subject);
    fc_json_time(json, "creationDatetime", caller->token_created_ms);
    fc_json_text(json, "status", "ACTIVE");
    fc_json_array(json, "roleIds");
    fc_json_end(json);
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
}

static void refuse_access(struct fc_http_call *call, unsigned status, const char *detail)
{
    fc_xfsc_refuse(call, status, status == 401 ? "unauthorized" : "forbidden_error", "%s", detail);
}

/* GET /assets/{id}: an asset's metadata and document. */

/* Several entries may have the same id: the first is the response, and the rest are listed as
 * alternatives. An entry whose content was taken down is never returned on its own. */
struct holders {
    struct fc_replica *replica;
    struct fc_json *json;
    struct fc_span id;
    struct fc_buf hold;
    unsigned count, shown;
    char lack[FC_WITHHELD_BYTES]; /* why the first has no content */
};
enum { HOLDERS_MAX = 100 };

static enum fc_err add_holder(void *ctx, const struct fc_hash *participant,
                              const struct fc_entry *entry)
{
    struct holders *holders = ctx;
    struct fc_xfsc_asset asset;
    if (holders->count == HOLDERS_MAX)
        return FC_E_BOUND;
    enum fc_err err =
        fc_xfsc_asset_load(holders->replica, participant, entry, true, &holders->hold, &asset);
    if (err != FC_OK)
        return err;
    asset.asked = holders->id;
    if (holders->count == 1)
        fc_json_array(holders->json, "alternatives");
    if (holders->count > 0)
        fc_json_object(holders->json, NULL);
    else
        memcpy(holders->lack, asset.lack, sizeof asset.lack);
    fc_xfsc_asset_members(holders->json, &asset);
    if (holders->count > 0) {
        fc_xfsc_warnings(holders->json, asset.lack, NULL);
        fc_json_end(holders->json);
    } else if (asset.content.len > 0) {
        fc_json_span(holders->json, "rawContent", asset.content);
    }
    holders->shown += entry->state != FC_CONTENT_REFUSED;
    holders->count++;
    return FC_OK;
}

static void reply_holders(struct fc_http_call *call, struct holders *holders,
                          const struct fc_xfsc_found *found)
{
    bool about = found->about;
    char several[160] = "";
    if (holders->count > 1) {
        fc_json_end(holders->json);
        (void)snprintf(several, sizeof several,
                       "%s%u %s; the others%s are in alternatives%s, and in /assets?ids=",
                       found->truncated ? "More than " : "", holders->count,
                       about ? "assets have this subject" : "participants publish this id",
                       about ? "" : "'", found->truncated ? " up to that limit" : "");
    }
    fc_xfsc_warnings(holders->json, several, holders->lack);
    fc_json_end(holders->json);
    fc_http_reply_json(call, 200, holders->json);
    holders->json = NULL;
}

static void xfsc_get(struct fc_http_call *call)
{
    struct holders holders = {.replica = fc_http_replica(call), .id = fc_http_param(call, "id")};
    struct fc_xfsc_found found;
    if (!holders.replica || !fc_xfsc_is_current(call, xfsc_get))
        return;
    holders.json = fc_json_create();
    fc_json_object(holders.json, NULL);
    if (fc_xfsc_find(call, holders.replica, xfsc_get, add_holder, &holders, &found)) {
        if (holders.count == 0)
            fc_xfsc_refuse(call, 404, "not_found_error", "No feed has an asset with this id.");
        else if (holders.shown == 0)
            fc_xfsc_refuse(call, 451, "withheld", "%s", holders.lack);
        else
            reply_holders(call, &holders, &found);
    }
    fc_json_destroy(holders.json);
    fc_buf_finish(&holders.hold);
}

/* Of these parameters of writes, XFSC's own API has only changeComment. */
static const char *const put_parameters[] = {"participant", "changeComment", "verifySchema",
                                             "strict", "for", "public", NULL};
static const char *const feed_only[] = {"participant", NULL};

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/xfsc/assets", fc_xfsc_list, 0, 0},
    {FC_HTTP_POST, "/xfsc/assets", fc_xfsc_add, BODY_BYTES_MAX, FC_HTTP_PUBLISHER, put_parameters},
    {FC_HTTP_POST, "/xfsc/assets/validate", fc_xfsc_validate, QUERY_BYTES_MAX, FC_HTTP_NO_CHANGE},
    {FC_HTTP_DELETE, "/xfsc/assets/by-id/{id*}", fc_xfsc_delete_by_id, 0, FC_HTTP_PUBLISHER,
     feed_only},
    {FC_HTTP_GET, "/xfsc/assets/{id}/versions", fc_xfsc_versions, 0, 0},
    {FC_HTTP_POST, "/xfsc/assets/{id}/versions/{version}/revoke", fc_xfsc_revoke_version,
     QUERY_BYTES_MAX, FC_HTTP_PUBLISHER, feed_only},
    {FC_HTTP_GET, "/xfsc/assets/{id}/provenance", fc_xfsc_provenance, 0, 0},
    {FC_HTTP_POST, "/xfsc/assets/{hash}/revoke", fc_xfsc_revoke, QUERY_BYTES_MAX,
     FC_HTTP_PUBLISHER, feed_only},
    {FC_HTTP_DELETE, "/xfsc/assets/{hash}", fc_xfsc_delete, 0, FC_HTTP_PUBLISHER, feed_only},
    {FC_HTTP_GET, "/xfsc/assets/{id*}", xfsc_get, 0, 0},
    {FC_HTTP_PUT, "/xfsc/assets/{id*}", fc_xfsc_update, BODY_BYTES_MAX, FC_HTTP_PUBLISHER,
     put_parameters},
    {FC_HTTP_GET, "/xfsc/participants", fc_xfsc_members, 0, 0},
    {FC_HTTP_POST, "/xfsc/participants", fc_xfsc_join, BODY_BYTES_MAX, FC_HTTP_PUBLISHER,
     put_parameters},
    {FC_HTTP_GET, "/xfsc/participants/{id}/users", fc_xfsc_users, 0, 0},
    {FC_HTTP_GET, "/xfsc/participants/{id*}", fc_xfsc_member, 0, 0},
    {FC_HTTP_PUT, "/xfsc/participants/{id*}", fc_xfsc_member_renew, BODY_BYTES_MAX,
     FC_HTTP_PUBLISHER, put_parameters},
    {FC_HTTP_DELETE, "/xfsc/participants/{id*}", fc_xfsc_member_withdraw, 0, FC_HTTP_PUBLISHER,
     feed_only},
    {FC_HTTP_GET, "/xfsc/schemas", fc_xfsc_schemas, 0, 0},
    {FC_HTTP_POST, "/xfsc/schemas", fc_xfsc_schema_change, BODY_BYTES_MAX, FC_HTTP_NO_CHANGE},
    {FC_HTTP_GET, "/xfsc/schemas/latest", fc_xfsc_schema_latest, 0, 0},
    {FC_HTTP_GET, "/xfsc/schemas/{id}", fc_xfsc_schema, 0, 0},
    {FC_HTTP_PUT, "/xfsc/schemas/{id}", fc_xfsc_schema_change, BODY_BYTES_MAX, FC_HTTP_NO_CHANGE},
    {FC_HTTP_DELETE, "/xfsc/schemas/{id}", fc_xfsc_schema_change, 0, FC_HTTP_NO_CHANGE},
    {FC_HTTP_GET, "/xfsc/users", fc_xfsc_users, 0, 0},
    {FC_HTTP_GET, "/xfsc/roles", get_roles, 0, 0},
    {FC_HTTP_GET, "/xfsc/session", get_session, 0, FC_HTTP_PUBLISHER},
    {FC_HTTP_POST, "/xfsc/verification", fc_xfsc_verify, BODY_BYTES_MAX, 0},
    {FC_HTTP_GET, "/xfsc/actuator/health", get_health, 0, FC_HTTP_OPEN},
    {FC_HTTP_GET, "/xfsc/query/info", get_query_info, 0, 0},
    {FC_HTTP_POST, "/xfsc/query/search", post_search, QUERY_BYTES_MAX, 0},
    {FC_HTTP_POST, "/xfsc/query", post_query, QUERY_BYTES_MAX, 0},
};
const struct fc_http_group fc_xfsc_group = {.name = "xfsc",
                                            .routes = routes,
                                            .count = sizeof routes / sizeof routes[0],
                                            .below = "/xfsc/",
                                            .fault = fc_xfsc_fault,
                                            .refuse = refuse_access};
