#include "sim/underlay/loads.h"

#include <math.h>
#include <stdlib.h>

#include "sim/results/csv.h"
#include "sim/underlay/internal.h"
#include "store/util/list.h"

enum {
    EDGE_LOAD_ROWS_MAX = 1000000,
    /* Each interval costs a walk along every route in use. On a larger graph, that is worth its
     * time only if edges have speeds, and so can be overloaded. */
    EDGES_WITHOUT_SPEEDS_MAX = 2000,
};

struct fc_edge_load_row {
    uint64_t at_us, edge;
    uint64_t bytes_ab, bytes_ba;
};

enum fc_err fc_underlay_record_loads(struct fc_underlay *underlay, uint64_t interval_us)
{
    struct fc_edge_loads *loads = &underlay->loads;
    const uint64_t edges = underlay->config.topology->edge_count;
    if (edges == 0 || (edges > EDGES_WITHOUT_SPEEDS_MAX && !fc_underlay_has_speeds(underlay)))
        return FC_OK;
    loads->interval_us = interval_us;
    loads->peaks = calloc(edges, sizeof *loads->peaks);
    loads->recorded_bytes = calloc(2 * edges, sizeof *loads->recorded_bytes);
    if (!loads->peaks || !loads->recorded_bytes)
        return FC_E_NOMEM;
    return FC_OK;
}

double fc_edge_loads_bps(const struct fc_edge_loads *loads, uint64_t bytes)
{
    return (double)bytes * 8e6 / (double)loads->interval_us;
}

double fc_edge_loads_utilization(const struct fc_underlay *underlay, uint64_t edge, uint64_t bytes)
{
    const uint64_t speed_bps = underlay->config.topology->edges[edge].bandwidth_bps;
    if (speed_bps == 0)
        return NAN;
    return fc_edge_loads_bps(&underlay->loads, bytes) / (double)speed_bps;
}

static uint64_t busier_direction(const struct fc_edge_load_row *row)
{
    if (row->bytes_ab > row->bytes_ba)
        return row->bytes_ab;
    return row->bytes_ba;
}

/* Returns the arc's traffic since the last call. */
static uint64_t take_bytes(struct fc_underlay *underlay, uint64_t arc)
{
    const uint64_t bytes = underlay->edges[arc].bytes - underlay->loads.recorded_bytes[arc];
    underlay->loads.recorded_bytes[arc] = underlay->edges[arc].bytes;
    return bytes;
}

static void record_edge(struct fc_underlay *underlay, uint64_t edge)
{
    struct fc_edge_loads *loads = &underlay->loads;
    struct fc_edge_peak *peak = &loads->peaks[edge];
    const struct fc_edge_load_row row = {.at_us = loads->interval_end_us,
                                         .edge = edge,
                                         .bytes_ab = take_bytes(underlay, 2 * edge),
                                         .bytes_ba = take_bytes(underlay, (2 * edge) + 1)};
    const uint64_t bytes = busier_direction(&row);
    if (bytes == 0)
        return;

    if (bytes > peak->bytes) {
        peak->bytes = bytes;
        peak->at_us = row.at_us;
    }
    if (fc_edge_loads_utilization(underlay, edge, bytes) > 1)
        peak->overloaded_us += loads->interval_us;
    if (loads->row_count < EDGE_LOAD_ROWS_MAX &&
        fc_list_room(loads->rows, loads->row_count, loads->row_cap))
        loads->rows[loads->row_count++] = row;
    else
        loads->dropped_rows++;
}

static void record_interval(struct fc_underlay *underlay)
{
    fc_underlay_flush(underlay);
    for (uint64_t edge = 0; edge < underlay->config.topology->edge_count; edge++)
        record_edge(underlay, edge);
}

void fc_edge_loads_advance(struct fc_underlay *underlay, uint64_t now_us)
{
    struct fc_edge_loads *loads = &underlay->loads;
    if (!loads->peaks || now_us < loads->interval_end_us)
        return;
    record_interval(underlay);
    loads->interval_end_us = ((now_us / loads->interval_us) + 1) * loads->interval_us;
}

void fc_edge_loads_conclude(struct fc_underlay *underlay, struct fc_warnings *warnings)
{
    if (!underlay->loads.peaks)
        return;
    record_interval(underlay);
    fc_warn(warnings, "edge-load-row-limit", underlay->loads.dropped_rows,
            "edge_loads.csv has reached its limit of %d rows, and lacks the later ones; the peaks "
            "in edges.csv cover the whole run",
            EDGE_LOAD_ROWS_MAX);
}

void fc_edge_loads_put_row(const struct fc_underlay *underlay, uint64_t index, struct fc_buf *out)
{
    const struct fc_topology *topology = underlay->config.topology;
    const struct fc_edge_load_row *row = &underlay->loads.rows[index];
    fc_csv_uint(out, row->at_us);
    fc_csv_text(out, topology->sites[topology->edges[row->edge].a].name);
    fc_csv_text(out, topology->sites[topology->edges[row->edge].b].name);
    fc_csv_uint(out, row->bytes_ab);
    fc_csv_uint(out, row->bytes_ba);
    fc_csv_real(out, fc_edge_loads_bps(&underlay->loads, busier_direction(row)), 0);
    fc_csv_real(out, fc_edge_loads_utilization(underlay, row->edge, busier_direction(row)), 9);
    fc_csv_end(out);
}
