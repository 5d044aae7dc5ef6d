#include "node/cmd/node/clock_dissenters.h"

#include "net/core/clock_votes.h"
#include "node/os/terminal.h"
#include "store/util/date.h"

struct dissenter {
    struct fc_hash operator_id;
    struct fc_key node_key;
    struct fc_span name;
    uint64_t time_ms;
};

static struct dissenter read_dissenter(struct fc_unpack *in)
{
    struct dissenter dissenter;
    fc_unpack_array(in, 4, 4);
    dissenter.operator_id = fc_message_get_hash(in);
    fc_unpack_fixed(in, dissenter.node_key.b, sizeof dissenter.node_key.b);
    dissenter.name = fc_unpack_str(in, FC_TEXT_BYTES_MAX);
    dissenter.time_ms = fc_unpack_uint(in, UINT64_MAX);
    return dissenter;
}

static void print_dissenter(const struct dissenter *dissenter)
{
    char date[FC_DATE_TEXT_BYTES];
    (void)fputs("differs     ", stdout);
    fc_terminal_put(stdout, dissenter->name, FC_TEXT_BYTES_MAX, false);
    printf(" (node %.12s) has the time %s\n", fc_hex_of(&dissenter->node_key),
           fc_date_text(dissenter->time_ms, date));
}

static void add_dissenter(const struct dissenter *dissenter, struct fc_json *json)
{
    fc_json_object(json, nullptr);
    fc_json_hash(json, "participant", &dissenter->operator_id);
    fc_json_span(json, "name", dissenter->name);
    fc_json_key(json, "node_key", &dissenter->node_key);
    fc_json_time(json, "time", dissenter->time_ms);
    fc_json_end(json);
}

void fc_clock_dissenters_report(struct fc_client *client, struct fc_json *json, const char *member)
{
    struct fc_buf arguments = {};
    struct fc_unpack in;
    uint32_t count = 0;
    fc_pack_array(&arguments, 0);
    if (fc_client_call(client, FC_VERB_DISSENTERS, &arguments, &in) == FC_OK)
        count = fc_unpack_array(&in, 0, FC_CLOCK_DISSENTERS_MAX);

    if (json)
        fc_json_array(json, member);
    for (uint32_t i = 0; i < count; i++) {
        const struct dissenter dissenter = read_dissenter(&in);
        if (in.err != FC_OK)
            break;
        if (json)
            add_dissenter(&dissenter, json);
        else
            print_dissenter(&dissenter);
    }
    if (json)
        fc_json_end(json);
}
