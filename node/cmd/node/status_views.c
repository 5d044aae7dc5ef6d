#include "node/cmd/node/status_views.h"

#include <inttypes.h>
#include <string.h>

#include "node/os/terminal.h"

struct view {
    struct fc_span key, name, failure;
    struct fc_hash participant;
    uint64_t entries, damaged, waiting, backlog;
    bool ready;
};

/* Returns the number of views. */
static uint32_t fetch(struct fc_client *client, struct fc_unpack *in)
{
    if (fc_client_call(client, FC_VERB_VIEWS, NULL, in) != FC_OK)
        return 0;
    fc_unpack_array(in, 2, 2);
    return fc_unpack_array(in, 0, UINT32_MAX);
}

static bool read_view(struct fc_unpack *in, struct view *view)
{
    fc_unpack_array(in, 9, 9);
    view->key = fc_unpack_str(in, FC_TEXT_BYTES_MAX);
    view->participant = fc_message_get_hash(in);
    view->name = fc_unpack_str(in, FC_TEXT_BYTES_MAX);
    view->entries = fc_unpack_uint(in, UINT64_MAX);
    view->damaged = fc_unpack_uint(in, UINT64_MAX);
    view->waiting = fc_unpack_uint(in, UINT64_MAX);
    view->backlog = fc_unpack_uint(in, UINT64_MAX);
    view->ready = fc_unpack_uint(in, 1) == 1;
    view->failure = fc_unpack_str(in, FC_TEXT_BYTES_MAX);
    return in->err == FC_OK;
}

static void print_view(const struct view *view, bool running)
{
    fc_terminal_put(stdout, view->name.len > 0 ? view->name : view->key, 60, false);
    printf(" reads %" PRIu64 " %s", view->entries, fc_cli_entries(view->entries));
    const uint8_t *dash = view->key.len > 0 ? memchr(view->key.data, '-', view->key.len) : NULL;
    if (dash && view->name.len > 0)
        printf(" with key %.*s", (int)(view->key.data + view->key.len - dash - 1),
               (const char *)dash + 1);
    if (view->waiting > 0)
        printf(", %" PRIu64 " not received yet", view->waiting);
    if (view->damaged > 0)
        printf(", %" PRIu64 " damaged", view->damaged);
    if (view->failure.len > 0)
        printf("; not available: %.*s", (int)view->failure.len, (const char *)view->failure.data);
    else if (running && view->backlog > 0)
        printf("; %" PRIu64 " %s behind", view->backlog, view->backlog == 1 ? "feed" : "feeds");
    putchar('\n');
}

void fc_status_views_print(struct fc_client *client)
{
    struct fc_unpack in;
    struct view view;
    for (uint32_t i = 0, count = fetch(client, &in); i < count && read_view(&in, &view); i++) {
        printf("%-12s", i == 0 ? "restricted" : "");
        print_view(&view, fc_client_running(client));
    }
}

void fc_status_views_json(struct fc_json *json, struct fc_client *client)
{
    struct fc_unpack in;
    struct view view;
    fc_json_array(json, "private_views");
    for (uint32_t i = 0, count = fetch(client, &in); i < count && read_view(&in, &view); i++) {
        fc_json_object(json, NULL);
        fc_json_span(json, "name", view.key);
        fc_json_hash(json, "participant", &view.participant);
        fc_json_uint(json, "entries", view.entries);
        fc_json_uint(json, "damaged", view.damaged);
        fc_json_uint(json, "waiting", view.waiting);
        if (fc_client_running(client))
            fc_json_uint(json, "backlog_feeds", view.backlog);
        else
            fc_json_null(json, "backlog_feeds");
        fc_json_bool(json, "ready", view.ready);
        if (view.failure.len > 0)
            fc_json_span(json, "problem", view.failure);
        else
            fc_json_null(json, "problem");
        fc_json_end(json);
    }
    fc_json_end(json);
}
