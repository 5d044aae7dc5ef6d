#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "sim/output/rule.h"
#include "sim/topology/construction.h"
#include "sim/topology/priv.h"
#include "store/util/append.h"
#include "store/util/formula_sign.h"

enum { MATRIX_NODES_MAX = 5000 };

enum fc_topology_format fc_topology_format_of(const char *path, enum fc_topology_format format)
{
    static const struct {
        const char *ending;
        enum fc_topology_format format;
    } endings[] = {{".graphml", FC_TOPOLOGY_GRAPHML}, {".xml", FC_TOPOLOGY_GRAPHML},
                   {".edges", FC_TOPOLOGY_EDGES},     {".el", FC_TOPOLOGY_EDGES},
                   {".txt", FC_TOPOLOGY_EDGES},       {".csv", FC_TOPOLOGY_SITES}};
    const char *dot = strrchr(path, '.');
    if (format != FC_TOPOLOGY_BY_NAME)
        return format;
    for (size_t i = 0; dot && i < sizeof endings / sizeof endings[0]; i++)
        if (strcmp(dot, endings[i].ending) == 0)
            return endings[i].format;
    return strcmp(path, "-") == 0 ? FC_TOPOLOGY_GRAPHML : FC_TOPOLOGY_BY_NAME;
}

/* RFC 4180: a field in quotes, with quotes in it doubled. */
static void print_quoted(struct fc_buf *out, const char *prefix, const char *text)
{
    fc_buf_format(out, "\"%s", prefix);
    for (; *text; text++)
        fc_buf_append(out, *text == '"' ? "\"\"" : text, *text == '"' ? 2 : 1);
    fc_buf_text(out, "\"");
}

/* In an edge list. */
static void print_name(struct fc_buf *out, const char *name)
{
    if (strchr("#%\"{<[?*", name[0]) || strchr(name, ' '))
        print_quoted(out, "", name);
    else
        fc_buf_text(out, name);
}

/* In CSV. An apostrophe keeps spreadsheets from taking a name for a formula. */
static void print_field(struct fc_buf *out, const char *text)
{
    bool formula = (*text == '\'' || fc_formula_sign_begins(fc_span_str(text))) &&
                   text[1 + strspn(text + 1, "0123456789")];
    if (formula || strpbrk(text, "\",#%{|;"))
        print_quoted(out, formula ? "'" : "", text);
    else
        fc_buf_text(out, text);
}

/* First each node's name, which fixes their order, then the edges. */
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
        print_name(out, topology->sites[i].name);
        fc_buf_text(out, "\n");
    }
    for (uint64_t i = 0; i < topology->edge_count; i++) {
        const struct fc_edge *edge = &topology->edges[i];
        print_name(out, topology->sites[edge->a].name);
        fc_buf_text(out, " ");
        print_name(out, topology->sites[edge->b].name);
        fc_buf_format(out, " %u", edge->latency_us);
        if (edge->bandwidth_bps > 0)
            fc_buf_format(out, " %" PRIu64, edge->bandwidth_bps);
        fc_buf_text(out, "\n");
    }
    return fc_buf_check(out);
}

static void print_degrees(struct fc_buf *out, int32_t udeg)
{
    uint32_t size = (uint32_t)(udeg < 0 ? -udeg : udeg);
    fc_buf_format(out, "%s%u.%06u", udeg < 0 ? "-" : "", size / FC_UDEG, size % FC_UDEG);
}

static enum fc_err write_sites(const struct fc_topology *topology, struct fc_buf *out)
{
    fc_buf_text(out, "node,name,country,latitude,longitude,hub\n");
    for (uint32_t i = 0; i < topology->node_count; i++) {
        const struct fc_site *site = &topology->sites[i];
        fc_buf_format(out, "%u,", i);
        print_field(out, site->name);
        fc_buf_text(out, ",");
        fc_buf_text(out, site->country);
        fc_buf_text(out, ",");
        if (site->placed)
            print_degrees(out, site->latitude_udeg);
        fc_buf_text(out, ",");
        if (site->placed)
            print_degrees(out, site->longitude_udeg);
        fc_buf_text(out, ",");
        if (site->hub != FC_TOPOLOGY_NONE)
            print_field(out, topology->sites[site->hub].name);
        fc_buf_text(out, "\n");
    }
    return fc_buf_check(out);
}

/* Pairs that have no link are empty. */
static enum fc_err write_matrix(const struct fc_topology *topology, struct fc_buf *out,
                                struct fc_topology_fault *fault)
{
    if (topology->node_count > MATRIX_NODES_MAX)
        return fc_topology_fail(fault, FC_E_BOUND, "a matrix can be written for at most %d nodes",
                                MATRIX_NODES_MAX);
    fc_buf_text(out, "latency_us");
    for (uint32_t i = 0; i < topology->node_count; i++) {
        fc_buf_text(out, ",");
        print_field(out, topology->sites[i].name);
    }
    fc_buf_text(out, "\n");
    for (uint32_t a = 0; a < topology->node_count; a++) {
        print_field(out, topology->sites[a].name);
        for (uint32_t b = 0; b < topology->node_count; b++) {
            char text[16] = ",";
            uint32_t us = fc_topology_latency_us(topology, a, b);
            if (us != FC_TOPOLOGY_NONE)
                snprintf(text, sizeof text, ",%u", us);
            fc_buf_text(out, text);
        }
        fc_buf_text(out, "\n");
    }
    return fc_buf_check(out);
}

static enum fc_err render(const struct fc_topology *topology, enum fc_topology_format format,
                          struct fc_buf *out, struct fc_topology_fault *fault)
{
    switch (format) {
    case FC_TOPOLOGY_GRAPHML:
        return fc_graphml_write(topology, out, fault);
    case FC_TOPOLOGY_EDGES:
        return fc_edge_list_write(topology, out, fault);
    case FC_TOPOLOGY_SITES:
        return write_sites(topology, out);
    case FC_TOPOLOGY_MATRIX:
        return write_matrix(topology, out, fault);
    case FC_TOPOLOGY_BY_NAME:
        break;
    }
    return fc_topology_fail(fault, FC_E_ARG,
                            "unknown format: the file name must end in .graphml, .edges or .csv");
}

static enum fc_err put(const char *path, struct fc_span bytes, struct fc_topology_fault *fault)
{
    if (fc_output_file_write(path, fc_sim_output_rule("topology"), bytes) == FC_OK)
        return FC_OK;
    return fc_topology_fail(fault, errno == ENOSPC ? FC_E_FULL : FC_E_IO, "%.200s: %s", path,
                            strerror(errno));
}

enum fc_err fc_topology_save(const struct fc_topology *topology, const char *path,
                             enum fc_topology_format format, struct fc_topology_fault *fault)
{
    struct fc_buf text = {0};
    struct fc_topology_fault inner = {{0}};
    enum fc_err err = render(topology, fc_topology_format_of(path, format), &text, &inner);
    if (err != FC_OK)
        (void)fc_topology_fail(fault, err, "%.100s: %.200s", path,
                               inner.text[0] ? inner.text : fc_err_text(err));
    else
        err = put(path, fc_buf_span(&text), fault);
    fc_buf_finish(&text);
    return err;
}
