#include "node/http/server/subrequest.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "node/http/server/inside.h"

void fc_http_subrequest_add(struct fc_http_subrequest *request, const char *name, const char *value)
{
    fc_buf_append(&request->query, name, strlen(name) + 1);
    fc_buf_append(&request->query, value, strlen(value) + 1);
}

/* Finds the GET route for the subrequest's path, and sets the subrequest's path parameters. */
static const struct fc_http_route *find_route(struct fc_http_call *sub)
{
    for (const struct fc_http_group *const *group = sub->server->setup.groups; *group; group++) {
        for (size_t i = 0; i < (*group)->count; i++) {
            const struct fc_http_route *route = &(*group)->routes[i];
            if (route->method == FC_HTTP_GET &&
                fc_pattern_match(route->pattern, sub->path, sub->params, &sub->param_count))
                return route;
        }
    }
    return nullptr;
}

/* Points the subrequest's query fields into `query`. Returns false if it has answered `sub` with an
 * error. */
static bool set_fields(struct fc_http_call *sub, const struct fc_buf *query)
{
    if (query->failed) {
        fc_http_fail_err(sub, FC_E_NOMEM, nullptr);
        return false;
    }
    for (size_t at = 0; at < query->len;) {
        if (sub->field_count == FC_HTTP_FIELDS_MAX) {
            fc_http_fail(sub, 400, "URI",
                         "The request has more values than the limit of %d. Send fewer.",
                         FC_HTTP_FIELDS_MAX);
            return false;
        }
        struct fc_span name = fc_span_str((const char *)query->data + at);
        struct fc_span value = fc_span_str((const char *)name.data + name.len + 1);
        sub->fields[sub->field_count++] = (struct fc_pattern_param){name, value};
        at += name.len + value.len + 2;
    }
    return true;
}

/* Hands over the store reader (`tools`), and the open snapshots of the public replica and of the
 * caller's restricted offers (`views`). Only one of the two calls uses them at a time. */
static void pass_snapshots(const struct fc_http_call *from, struct fc_http_call *to)
{
    to->tools = from->tools;
    to->replica = from->replica;
    to->views = from->views;
    to->has_views = from->has_views;
    to->touched_views = from->touched_views;
}

unsigned fc_http_subrequest_run(struct fc_http_call *call, struct fc_http_subrequest *request,
                                struct fc_buf *body)
{
    struct fc_http_call sub = {.server = call->server,
                               .link = call->link,
                               .now_ms = call->now_ms,
                               .method = FC_HTTP_GET,
                               .is_subrequest = true,
                               .authority = call->authority,
                               .path = fc_span_str(request->path),
                               .identity = call->identity};
    memcpy(sub.root, call->root, sizeof sub.root);
    sub.route = find_route(&sub);
    /* The subrequest gets no access check of its own, so its route must need nothing that the outer
     * route lacks. */
    assert(sub.route && (sub.route->flags & ~call->route->flags) == 0 &&
           (call->route->flags & FC_HTTP_ACCESS_MASK) == FC_HTTP_READER);

    pass_snapshots(call, &sub);
    if (set_fields(&sub, &request->query))
        sub.route->handle(&sub);
    assert(sub.outcome == FC_HTTP_REPLY);
    pass_snapshots(&sub, call);

    fc_buf_finish(body);
    *body = sub.answer;
    if (sub.still.data) /* the handler replied with static bytes */
        fc_buf_append(body, sub.still.data, sub.still.len);
    for (size_t i = 0; i < sub.header_count; i++)
        free(sub.headers[i].value);
    free(sub.media_copy);
    fc_buf_finish(&request->query);
    return sub.status;
}
