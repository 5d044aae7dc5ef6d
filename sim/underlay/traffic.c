/* Counts the traffic on each edge of the topology and across each national border, and reports it
 * as measures and CSV files. A "region" is a country. `underlay->edges` has two counters for edge
 * i: 2 * i for the direction from a to b, and 2 * i + 1 for the opposite one. */
#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/results/csv.h"
#include "sim/results/result_file.h"
#include "sim/results/results.h"
#include "sim/scenario/text.h"
#include "sim/underlay/internal.h"

enum { CHUNK_BYTES = 1 << 16 };

/* -- counting --------------------------------------------------------------------------------- */

void fc_underlay_count(struct fc_underlay *underlay, uint64_t now_us, uint32_t from, uint32_t to,
                       uint64_t bytes)
{
    const struct fc_volume message = {bytes, 1};
    uint32_t origin = underlay->region_of[from], destination = underlay->region_of[to];
    bool abroad = fc_underlay_is_border(origin, destination);
    if (!fc_underlay_connected(underlay, from, to))
        return;

    fc_edge_loads_advance(underlay, now_us);
    underlay->bytes += bytes;
    if (origin == FC_TOPOLOGY_NONE || destination == FC_TOPOLOGY_NONE)
        underlay->unlocated_bytes += bytes;
    if (abroad)
        fc_underlay_border(underlay, origin, destination)->end_to_end_bytes += bytes;

    /* A `whole` topology is a complete graph without listed edges, so messages go directly. */
    if (!underlay->config.topology->whole) {
        uint32_t from_site = underlay->config.site_of[from], to_site = underlay->config.site_of[to];
        if (from_site != to_site)
            fc_volume_add(fc_underlay_pending(underlay, from_site, to_site), message);
    } else if (abroad) {
        fc_volume_add(&fc_underlay_border(underlay, origin, destination)->crossing, message);
        underlay->cross_border_bytes += bytes;
    }
}

/* -- measures --------------------------------------------------------------------------------- */

/* The mean load of the busier direction, as a share of the speed. NAN if that is unknown. */
static double utilization_of(const struct fc_underlay *underlay, uint64_t edge)
{
    uint64_t bps = underlay->config.topology->edges[edge].bandwidth_bps;
    uint64_t forward = underlay->edges[2 * edge].bytes,
             backward = underlay->edges[2 * edge + 1].bytes;
    if (bps == 0 || underlay->period_us == 0)
        return NAN;
    /* The factor 8e6 converts bytes per microsecond to bits per second. */
    return (double)(forward > backward ? forward : backward) * 8e6 / (double)underlay->period_us /
           (double)bps;
}

/* The same in the edge's busiest interval. The first and last intervals may be only partly
 * measured, which can leave their load below the mean; the peak never is. */
static double peak_utilization_of(const struct fc_underlay *underlay, uint64_t edge)
{
    const double mean = utilization_of(underlay, edge);
    if (isnan(mean) || !underlay->loads.peaks)
        return mean;
    return fmax(mean, fc_edge_loads_utilization(underlay, edge, underlay->loads.peaks[edge].bytes));
}

static void warn_of_overload(const struct fc_underlay *underlay, uint64_t worst, uint64_t count,
                             struct fc_warnings *warnings)
{
    const struct fc_topology *topology = underlay->config.topology;
    const struct fc_edge_peak *peak = &underlay->loads.peaks[worst];
    fc_warn(warnings, "edge-overloaded", count,
            "the edge between %s and %s was overloaded for %g s in all, and at %g s was offered "
            "%.2f times the traffic that it can carry; messages queue only at the slowest edge of "
            "their route, so latencies may be too low: see edge_loads.csv",
            topology->sites[topology->edges[worst].a].name,
            topology->sites[topology->edges[worst].b].name, (double)peak->overloaded_us / 1e6,
            (double)peak->at_us / 1e6, peak_utilization_of(underlay, worst));
}

static void summarize_edges(const struct fc_underlay *underlay, struct fc_summary *summary)
{
    double *busiest = &summary->value[FC_MEASURE_EDGE_UTILIZATION_MAX];
    double *highest_peak = &summary->value[FC_MEASURE_EDGE_UTILIZATION_PEAK];
    uint64_t bytes = 0, overloaded = 0, worst = 0;
    for (uint64_t i = 0; i < underlay->config.topology->edge_count; i++) {
        const double peak = peak_utilization_of(underlay, i);
        bytes += underlay->edges[2 * i].bytes + underlay->edges[2 * i + 1].bytes;
        if (peak > 1)
            overloaded++;
        if (peak > 1 && !(*highest_peak >= peak))
            worst = i;
        /* fmax ignores NAN, which stands for an unknown speed. */
        *busiest = fmax(*busiest, utilization_of(underlay, i));
        *highest_peak = fmax(*highest_peak, peak);
    }
    summary->value[FC_MEASURE_EDGE_BYTES] = (double)bytes;
    if (overloaded > 0 && underlay->loads.peaks)
        warn_of_overload(underlay, worst, overloaded, &summary->warnings);
}

void fc_underlay_summarize(struct fc_underlay *underlay, uint64_t period_us,
                           struct fc_summary *summary)
{
    fc_underlay_flush(underlay);
    fc_edge_loads_conclude(underlay, &summary->warnings);
    underlay->period_us = period_us;
    if (!underlay->config.topology->whole)
        summarize_edges(underlay, summary);
    if (underlay->config.topology->region_count == 0 || underlay->bytes == 0)
        return;
    summary->value[FC_MEASURE_CROSS_BORDER_BYTES] = (double)underlay->cross_border_bytes;
    summary->value[FC_MEASURE_CROSS_BORDER] =
        (double)underlay->cross_border_bytes / (double)underlay->bytes;
    /* The third argument is the number of occurrences, so there is no warning if it is 0. */
    fc_warn(&summary->warnings, "traffic-without-country", underlay->unlocated_bytes > 0,
            "%.1f %% of the bytes were sent from or to a site without a country, so cross_border "
            "and borders.csv may be too low; give every site a country",
            100 * (double)underlay->unlocated_bytes / (double)underlay->bytes);
}

/* -- files ------------------------------------------------------------------------------------ */

static void put_volumes(struct fc_buf *out, struct fc_volume forward, struct fc_volume backward)
{
    fc_csv_uint(out, forward.bytes);
    fc_csv_uint(out, backward.bytes);
    fc_csv_uint(out, forward.messages);
    fc_csv_uint(out, backward.messages);
}

static void put_coordinates(struct fc_buf *out, const struct fc_site *site)
{
    if (site->placed) {
        fc_csv_micro(out, site->latitude_udeg);
        fc_csv_micro(out, site->longitude_udeg);
    } else {
        fc_csv_text(out, "");
        fc_csv_text(out, "");
    }
}

static void put_peak(const struct fc_underlay *underlay, uint64_t edge, struct fc_buf *out)
{
    struct fc_edge_peak peak = {};
    double peak_bps = NAN;
    if (underlay->loads.peaks) {
        peak = underlay->loads.peaks[edge];
        peak_bps = fc_edge_loads_bps(&underlay->loads, peak.bytes);
    }
    fc_csv_real(out, peak_bps, 0);
    fc_csv_real(out, peak_utilization_of(underlay, edge), 9);
    fc_csv_uint_if(out, peak.bytes > 0, peak.at_us);
    fc_csv_uint_if(out, !isnan(utilization_of(underlay, edge)), peak.overloaded_us);
}

static void put_edge_row(const struct fc_underlay *underlay, uint64_t index, struct fc_buf *out)
{
    const struct fc_topology *topology = underlay->config.topology;
    const struct fc_edge *edge = &topology->edges[index];
    fc_csv_text(out, topology->sites[edge->a].name);
    fc_csv_text(out, topology->sites[edge->b].name);
    fc_csv_text(out, topology->sites[edge->a].country);
    fc_csv_text(out, topology->sites[edge->b].country);
    fc_csv_uint(out, edge->latency_us);
    if (edge->bandwidth_bps != 0)
        fc_csv_uint(out, edge->bandwidth_bps);
    else
        fc_csv_text(out, "");
    put_volumes(out, underlay->edges[2 * index], underlay->edges[2 * index + 1]);
    fc_csv_real(out, utilization_of(underlay, index), 9);
    put_peak(underlay, index, out);
    put_coordinates(out, &topology->sites[edge->a]);
    put_coordinates(out, &topology->sites[edge->b]);
    fc_csv_end(out);
}

/* `index` runs over all ordered pairs of countries. A pair gets one row, and only if it had
 * traffic. */
static void put_border_row(const struct fc_underlay *underlay, uint64_t index, struct fc_buf *out)
{
    const struct fc_topology *topology = underlay->config.topology;
    uint32_t a = (uint32_t)(index / topology->region_count);
    uint32_t b = (uint32_t)(index % topology->region_count);
    const struct fc_border *forward = fc_underlay_border(underlay, a, b),
                           *backward = fc_underlay_border(underlay, b, a);
    bool has_traffic = forward->crossing.messages > 0 || backward->crossing.messages > 0 ||
                       forward->end_to_end_bytes > 0 || backward->end_to_end_bytes > 0;
    if (a >= b || !has_traffic)
        return;
    fc_csv_text(out, topology->regions[a]);
    fc_csv_text(out, topology->regions[b]);
    put_volumes(out, forward->crossing, backward->crossing);
    fc_csv_uint(out, forward->end_to_end_bytes);
    fc_csv_uint(out, backward->end_to_end_bytes);
    fc_csv_end(out);
}

struct table {
    const char *name, *header;
    uint64_t count; /* how often to call `row`; with 0, no file is written */
    void (*row)(const struct fc_underlay *underlay, uint64_t index, struct fc_buf *out);
};

static enum fc_err write_rows(const struct fc_underlay *underlay, const struct table *table,
                              FILE *file)
{
    struct fc_buf text = {};
    enum fc_err err = FC_OK;
    uint64_t next = 0;
    fc_buf_text(&text, table->header);
    do {
        while (next < table->count && text.len < CHUNK_BYTES)
            table->row(underlay, next++, &text);
        err = fc_buf_check(&text);
        if (err == FC_OK && fwrite(text.data, 1, text.len, file) != text.len)
            err = fc_results_failure(errno);
        fc_buf_clear(&text);
    } while (err == FC_OK && next < table->count);
    fc_buf_finish(&text);
    return err;
}

static enum fc_err write_table(const struct fc_underlay *underlay, const struct table *table,
                               const char *dir)
{
    struct fc_output_file file;
    if (table->count == 0)
        return fc_result_file_remove(dir, table->name);
    const enum fc_err err = fc_result_file_open(dir, table->name, &file);
    if (err != FC_OK)
        return err;
    return fc_result_file_close(&file, write_rows(underlay, table, file.draft.stream));
}

enum fc_err fc_underlay_write(const struct fc_underlay *underlay, const char *dir)
{
    const struct fc_topology *topology = underlay->config.topology;
    uint64_t regions = underlay->cross_border_bytes > 0 ? topology->region_count : 0;
    const struct table edges = {"edges.csv", FC_EDGE_COLUMNS "\n", topology->edge_count,
                                put_edge_row};
    const struct table loads = {"edge_loads.csv", FC_EDGE_LOAD_COLUMNS "\n",
                                underlay->loads.row_count, fc_edge_loads_put_row};
    const struct table borders = {"borders.csv",
                                  "a,b,bytes_ab,bytes_ba,messages_ab,messages_ba,"
                                  "end_to_end_bytes_ab,end_to_end_bytes_ba\n",
                                  regions * regions, put_border_row};
    enum fc_err err = write_table(underlay, &edges, dir);
    if (err == FC_OK)
        err = write_table(underlay, &loads, dir);
    if (err != FC_OK)
        return err;
    return write_table(underlay, &borders, dir);
}
