/* Writes GraphML, the format that keeps everything about a topology. */
#include <inttypes.h>
#include <stdio.h>

#include "sim/topology/graph.h"
#include "sim/topology/priv.h"

static enum fc_err write_site(struct fc_graph_document *document,
                              const struct fc_topology *topology, uint32_t node)
{
    const struct fc_site *site = &topology->sites[node];
    const enum fc_graph_element nodes = FC_GRAPH_NODES;
    enum fc_err err = fc_graph_set_text(document, "name", node, site->name);
    if (err == FC_OK && site->country[0])
        err = fc_graph_set_text(document, "country", node, site->country);
    if (err == FC_OK && site->placed)
        err = fc_graph_set(document, nodes, "lat", node, (double)site->latitude_udeg / FC_UDEG);
    if (err == FC_OK && site->placed)
        err = fc_graph_set(document, nodes, "lon", node, (double)site->longitude_udeg / FC_UDEG);
    if (err == FC_OK && site->hub != FC_TOPOLOGY_NONE)
        err = fc_graph_set_text(document, "hub", node, topology->sites[site->hub].name);
    return err;
}

static enum fc_err write_whole(struct fc_graph_document *document, const struct fc_latency *latency)
{
    enum fc_err err = fc_graph_set_true(document, "whole");
    if (err != FC_OK)
        return err;
    if (latency->kind != FC_LATENCY_MAP)
        return fc_graph_set(document, FC_GRAPH_ITSELF, "latency_us", 0, latency->min_us);
    err = fc_graph_set(document, FC_GRAPH_ITSELF, "inflation_permille", 0,
                       latency->inflation_permille);
    if (err == FC_OK)
        err = fc_graph_set(document, FC_GRAPH_ITSELF, "hop_us", 0, latency->hop_us);
    return err;
}

/* With its notes, the copy in a results folder gives the same warnings as the original. */
static enum fc_err write_note(struct fc_graph_document *document,
                              const struct fc_topology_note *note)
{
    char name[sizeof note->kind + 8], text[sizeof note->text + 24];
    snprintf(name, sizeof name, "note_%s", note->kind);
    snprintf(text, sizeof text, "%" PRIu64 " %s", note->count, note->text);
    return fc_graph_set_own_text(document, name, text);
}

enum fc_err fc_graphml_write(const struct fc_topology *topology, struct fc_buf *out,
                             struct fc_topology_fault *fault)
{
    struct fc_graph_document *document;
    enum fc_err err = fc_graph_open(topology->node_count, topology->edges, topology->edge_count,
                                    &document, fault);
    for (uint32_t i = 0; i < topology->node_count && err == FC_OK; i++)
        err = write_site(document, topology, i);
    for (uint64_t i = 0; i < topology->edge_count && err == FC_OK; i++)
        err =
            fc_graph_set(document, FC_GRAPH_EDGES, "latency_us", i, topology->edges[i].latency_us);
    for (uint64_t i = 0; i < topology->edge_count && err == FC_OK; i++)
        if (topology->edges[i].bandwidth_bps > 0)
            err = fc_graph_set(document, FC_GRAPH_EDGES, "bandwidth_bps", i,
                               (double)topology->edges[i].bandwidth_bps);
    for (uint32_t i = 0; i < topology->note_count && err == FC_OK; i++)
        err = write_note(document, &topology->notes[i]);
    if (err == FC_OK && topology->whole)
        err = write_whole(document, &topology->latency);
    if (err == FC_OK)
        err = fc_graph_write(document, out, fault);
    fc_graph_close(document);
    return err;
}
