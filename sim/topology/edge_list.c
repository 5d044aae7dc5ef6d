/* Writes an edge list: first each node's name, which fixes their order, then the edges. */
#include <inttypes.h>
#include <string.h>

#include "sim/topology/priv.h"
#include "store/util/append.h"

static void put_name(struct fc_buf *out, const char *name)
{
    if (!strchr("#%\"{<[?*", name[0]) && !strchr(name, ' ')) {
        fc_buf_text(out, name);
        return;
    }
    fc_buf_text(out, "\"");
    for (; *name; name++)
        fc_buf_append(out, *name == '"' ? "\"\"" : name, *name == '"' ? 2 : 1);
    fc_buf_text(out, "\"");
}

enum fc_err fc_edge_list_write(const struct fc_topology *topology, struct fc_buf *out,
                               struct fc_topology_fault *fault)
{
    bool speeds = false;
    if (topology->whole)
        return fc_topology_fail(
            fault, FC_E_ARG,
            "a whole topology has no edges to list: write GraphML or a latency matrix");
    for (uint64_t i = 0; i < topology->edge_count; i++)
        speeds |= topology->edges[i].bandwidth_bps > 0;
    fc_buf_text(out, FC_EDGE_LIST_START ", then the edges: a b latency_us");
    fc_buf_text(out, speeds ? " bandwidth_bps\n" : "\n");
    for (uint32_t i = 0; i < topology->node_count; i++) {
        put_name(out, topology->sites[i].name);
        fc_buf_text(out, "\n");
    }
    for (uint64_t i = 0; i < topology->edge_count; i++) {
        const struct fc_edge *edge = &topology->edges[i];
        put_name(out, topology->sites[edge->a].name);
        fc_buf_text(out, " ");
        put_name(out, topology->sites[edge->b].name);
        fc_buf_format(out, " %u", edge->latency_us);
        if (edge->bandwidth_bps > 0)
            fc_buf_format(out, " %" PRIu64, edge->bandwidth_bps);
        fc_buf_text(out, "\n");
    }
    return fc_buf_check(out);
}
