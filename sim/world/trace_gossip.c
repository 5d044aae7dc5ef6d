#include "net/spread/message.h"
#include "net/view/message.h"
#include "sim/world/trace.h"

static void print_owner(const struct fc_trace_names *names, uint32_t begin, struct fc_buf *out)
{
    char name[FC_TRACE_NAME_MAX] = "?";
    names->owner(names->ctx, begin, name);
    fc_buf_format(out, "%s", name);
}

static void print_group(const struct fc_trace_names *names, uint32_t group, struct fc_buf *out)
{
    if (group == 1)
        fc_buf_format(out, "records");
    else
        print_owner(names, group, out);
}

static void print_item(const struct fc_trace_names *names, const struct fc_spread_item *item,
                       struct fc_buf *out)
{
    if (item->version == 0) {
        fc_buf_format(out, " record %08x", (unsigned)(item->id >> 32));
        return;
    }
    fc_buf_format(out, " head of ");
    print_owner(names, (uint32_t)(item->id >> 32), out);
    fc_buf_format(out, " %u.%llu", fc_version_incarnation(item->version),
                  (unsigned long long)fc_version_seq(item->version));
}

void fc_trace_news(const struct fc_trace_names *names, struct fc_span bytes, struct fc_buf *out)
{
    struct fc_spread_list list;
    struct fc_unpack at;
    if (fc_spread_decode_news(bytes, &list) != FC_OK) {
        fc_buf_format(out, " %zu bytes", bytes.len);
        return;
    }
    fc_unpack_init(&at, list.bytes);
    for (uint32_t i = 0; i < list.count; i++) {
        struct fc_spread_news news;
        fc_spread_get_news(&at, &news);
        fc_buf_format(out, "%s", i ? "," : "");
        print_item(names, &news.item, out);
    }
}

static void print_distances(const struct fc_trace_names *names, struct fc_span distances,
                            struct fc_buf *out)
{
    for (size_t i = 0; i < distances.len / FC_SPREAD_FAR_BYTES; i++) {
        uint16_t far;
        uint32_t group = fc_spread_get_far(distances, i, &far);
        fc_buf_format(out, "%s ", i ? "," : "");
        print_group(names, group, out);
        if (far == FC_SPREAD_FAR_UNKNOWN)
            fc_buf_format(out, " ?");
        else
            fc_buf_format(out, " %u.%u ms", far / 10, far % 10);
    }
}

void fc_trace_spread(const struct fc_trace_names *names, struct fc_span bytes, struct fc_buf *out)
{
    static const char *const kinds[] = {"", "graft", "prune", "want", "far"};
    struct fc_spread_message message;
    struct fc_unpack at;
    if (fc_spread_decode(bytes, &message) != FC_OK) {
        fc_buf_format(out, "%zu bytes", bytes.len);
        return;
    }
    fc_buf_format(out, "%s%s", kinds[message.kind], message.rest ? " all but" : "");
    fc_unpack_init(&at, message.groups.bytes);
    for (uint32_t i = 0; i < message.groups.count; i++) {
        fc_buf_format(out, " ");
        print_group(names, fc_spread_get_group(&at), out);
    }
    fc_unpack_init(&at, message.items.bytes);
    for (uint32_t i = 0; i < message.items.count; i++) {
        struct fc_spread_item item;
        fc_spread_get_item(&at, &item);
        print_item(names, &item, out);
    }
    print_distances(names, message.distances, out);
}

static void print_node(const struct fc_trace_names *names, const struct fc_key *key,
                       struct fc_buf *out)
{
    char name[FC_TRACE_NAME_MAX] = "?";
    names->node(names->ctx, key, name);
    fc_buf_format(out, " %s", name);
}

/* By the names of docs/reference/protocol.md. */
void fc_trace_view(const struct fc_trace_names *names, struct fc_span bytes, struct fc_buf *out)
{
    static const char *const priorities[] = {
        [FC_VIEW_LOW] = "low", [FC_VIEW_HIGH] = "high", [FC_VIEW_SWAP] = "swap"};
    struct fc_view_message message;
    if (fc_view_decode(bytes, &message) != FC_OK) {
        fc_buf_format(out, "%zu bytes", bytes.len);
        return;
    }
    switch (message.kind) {
    case FC_VIEW_NEIGHBOR:
        fc_buf_format(out, "NEIGHBOR %s", priorities[message.priority]);
        break;
    case FC_VIEW_REPLY:
        fc_buf_format(out, "REPLY %s", message.accepted ? "yes" : "no");
        break;
    case FC_VIEW_DISCONNECT:
        fc_buf_format(out, "DISCONNECT");
        break;
    case FC_VIEW_JOIN:
        fc_buf_format(out, "JOIN");
        break;
    case FC_VIEW_FORWARD_JOIN:
        fc_buf_format(out, "FORWARDJOIN of");
        print_node(names, &message.node, out);
        fc_buf_format(out, ", %u steps", message.walk);
        break;
    case FC_VIEW_SHUFFLE:
        fc_buf_format(out, "SHUFFLE of");
        print_node(names, &message.node, out);
        fc_buf_format(out, ", %u steps:", message.walk);
        break;
    case FC_VIEW_SHUFFLE_REPLY:
        fc_buf_format(out, "SHUFFLEREPLY:");
        break;
    }
    for (uint32_t i = 0; i < message.count; i++)
        print_node(names, &message.keys[i], out);
}
