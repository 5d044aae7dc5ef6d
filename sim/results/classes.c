/* Results per class of nodes. A class is a named group of nodes in the scenario, such as the hubs.
 * Deliveries are counted for each class during the run, and the other measures are summed from its
 * nodes at the end. */
#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/results/csv.h"
#include "sim/results/priv.h"
#include "sim/results/wording.h"

static const struct fc_measure_info measures[FC_CLASS_MEASURE_COUNT] = {
#define INFO(id, name, unit, text) {name, unit, text},
    FC_CLASS_MEASURE_TABLE(INFO)
#undef INFO
};

const struct fc_measure_info *fc_class_measure_info(enum fc_class_measure measure)
{
    return &measures[measure];
}

/* -- recording -------------------------------------------------------------------------------- */

void fc_results_add_class(struct fc_results *results, const char *name)
{
    assert(results->class_count < FC_SUMMARY_CLASSES_MAX);
    struct fc_result_class *class = calloc(1, sizeof *class);
    if (!class) {
        results->failed = true;
        return;
    }
    snprintf(class->summary.name, sizeof class->summary.name, "%s", name);
    class->index = results->class_count;
    results->classes[results->class_count++] = class;
}

/* Records a node's class, its bandwidths, and the time that it takes to verify a message. */
void fc_results_member(struct fc_results *results, uint32_t node,
                       const struct fc_results_member *member)
{
    struct fc_result_node *state = &results->nodes[node];
    state->class = member->class < results->class_count ? results->classes[member->class] : nullptr;
    state->up_bps = member->up_bps;
    state->down_bps = member->down_bps;
    state->verify_us = member->verify_us;
}

/* Counts a delivery to a node. Its latency counts only if it is `timed`, which means that the node
 * was up ever since the publication. */
void fc_results_class_arrival(struct fc_results *results, uint32_t node, bool timed,
                              uint64_t after_us)
{
    struct fc_result_class *class = results->nodes[node].class;
    if (!class)
        return;
    class->reached++;
    if (timed)
        fc_histogram_add(&class->latency, after_us);
}

/* At the end of the run, counts the running, honest nodes that should have got this delta but did
 * not. The three bitmaps have a bit per node. */
void fc_results_class_missing(struct fc_results *results, const struct fc_result_delta *delta)
{
    const struct fc_result_flight *flight = &delta->flight;
    for (uint32_t i = 0; results->class_count > 0 && i < results->words; i++) {
        uint64_t bits = flight->wanted[i] & ~flight->have[i] & results->up_honest[i];
        for (; bits != 0; bits &= bits - 1) {
            struct fc_result_class *class =
                results->nodes[64 * i + (uint32_t)__builtin_ctzll(bits)].class;
            if (class)
                class->missing++;
        }
    }
}

/* -- summing up ------------------------------------------------------------------------------- */

static void add_node_to_class(const struct fc_result_node *node)
{
    double *value = node->class->summary.value;
    value[FC_CLASS_MEASURE_NODES]++;
    value[FC_CLASS_MEASURE_STORE_BYTES] += (double)node->store_bytes;
    if (node->store_bytes > 0)
        node->class->stores++;
    value[FC_CLASS_MEASURE_DEGREE_MEAN] += node->degree;
    double sent = 0;
    for (int i = 0; i < FC_TRAFFIC_COUNT; i++) {
        sent += (double)node->bytes_out[i];
        value[FC_CLASS_MEASURE_BYTES_DOWN] += (double)node->bytes_in[i];
    }
    value[FC_CLASS_MEASURE_BYTES_UP] += sent;
    value[FC_CLASS_MEASURE_BYTES_UP_MAX] = fmax(value[FC_CLASS_MEASURE_BYTES_UP_MAX], sent);
}

static double ratio(double sum, double count)
{
    return count > 0 ? sum / count : NAN;
}

static void finish_class(struct fc_result_class *class)
{
    static const double quantiles[] = {0.5, 0.95, 0.99};
    const struct fc_histogram *latency = &class->latency;
    double *value = class->summary.value;
    value[FC_CLASS_MEASURE_DELIVERIES] = (double)class->reached;
    value[FC_CLASS_MEASURE_DELIVERY] =
        ratio((double)class->reached, (double)(class->reached + class->missing));
    value[FC_CLASS_MEASURE_LATENCY_MEAN_US] = ratio((double)latency->sum, (double)latency->count);
    /* The measures for the three quantiles are consecutive. */
    for (int i = 0; i < 3; i++)
        value[FC_CLASS_MEASURE_LATENCY_P50_US + i] =
            latency->count > 0 ? (double)fc_histogram_quantile(latency, quantiles[i]) : NAN;
    value[FC_CLASS_MEASURE_LATENCY_MAX_US] = latency->count > 0 ? (double)latency->max : NAN;

    /* The measures in this range (bytes sent, bytes received and degree) were sums, and become
     * means per node. The store size is averaged only over the nodes that have a store. */
    for (int i = FC_CLASS_MEASURE_BYTES_UP; i <= FC_CLASS_MEASURE_DEGREE_MEAN; i++)
        value[i] = ratio(value[i], value[FC_CLASS_MEASURE_NODES]);
    value[FC_CLASS_MEASURE_STORE_BYTES] = ratio(value[FC_CLASS_MEASURE_STORE_BYTES], class->stores);
}

void fc_results_finish_classes(struct fc_results *results, struct fc_summary *summary)
{
    /* `here` is false for numbers that no node ever had. */
    for (uint32_t i = 0; i < results->config.nodes; i++)
        if (results->nodes[i].here && results->nodes[i].class)
            add_node_to_class(&results->nodes[i]);
    for (uint32_t i = 0; i < results->delta_count; i++) {
        struct fc_result_class *class = results->nodes[results->deltas[i].node].class;
        if (class && results->deltas[i].measured)
            class->summary.value[FC_CLASS_MEASURE_PUBLISHED]++;
    }
    for (uint32_t i = 0; i < results->class_count; i++) {
        finish_class(results->classes[i]);
        summary->classes[i] = results->classes[i]->summary;
    }
    summary->class_count = results->class_count;
}

/* -- writing ---------------------------------------------------------------------------------- */

/* Appends a CSV row for each class from `*next` on, and advances `*next`. */
void fc_results_class_rows(const struct fc_results *results, uint32_t *next, struct fc_buf *out)
{
    for (; *next < results->class_count; ++*next) {
        const struct fc_class_summary *class = &results->classes[*next]->summary;
        fc_csv_text(out, class->name);
        for (int i = 0; i < FC_CLASS_MEASURE_COUNT; i++)
            /* Ratios, whose unit is "1", get six decimals. */
            fc_csv_real(out, class->value[i], strcmp(measures[i].unit, "1") == 0 ? 6 : 0);
        fc_csv_end(out);
    }
}

/* Appends the values from fc_results_member to a node's CSV row. An unlimited bandwidth (0) is left
 * empty. */
void fc_results_class_columns(const struct fc_result_node *node, struct fc_buf *out)
{
    fc_csv_text(out, node->class ? node->class->summary.name : "");
    fc_csv_real(out, node->up_bps != 0 ? (double)node->up_bps : NAN, 0);
    fc_csv_real(out, node->down_bps != 0 ? (double)node->down_bps : NAN, 0);
    fc_csv_uint(out, node->verify_us);
}

void fc_summary_print_classes(const struct fc_summary *summary, FILE *out)
{
    static const struct {
        const char *title, *unit;
        enum fc_class_measure measure;
    } columns[] = {
        {"nodes", "", FC_CLASS_MEASURE_NODES},
        {"delivered", "share", FC_CLASS_MEASURE_DELIVERY},
        {"latency p50", "us", FC_CLASS_MEASURE_LATENCY_P50_US},
        {"p99", "us", FC_CLASS_MEASURE_LATENCY_P99_US},
        {"up/node", "B", FC_CLASS_MEASURE_BYTES_UP},
        {"busiest up", "B", FC_CLASS_MEASURE_BYTES_UP_MAX},
        {"down/node", "B", FC_CLASS_MEASURE_BYTES_DOWN},
        {"store/node", "B", FC_CLASS_MEASURE_STORE_BYTES},
    };
    int width = (int)strlen("class");
    for (uint32_t i = 0; i < summary->class_count; i++)
        if ((int)strlen(summary->classes[i].name) > width)
            width = (int)strlen(summary->classes[i].name);
    if (summary->class_count == 0)
        return;

    const size_t column_count = sizeof columns / sizeof columns[0];
    fprintf(out, "  %-*s", width, "class");
    for (size_t i = 0; i < column_count; i++)
        fprintf(out, " %11s", columns[i].title);
    fprintf(out, "\n");

    for (uint32_t row = 0; row < summary->class_count; row++) {
        const struct fc_class_summary *class = &summary->classes[row];
        fprintf(out, "  %-*s", width, class->name);
        for (size_t i = 0; i < column_count; i++) {
            char text[FC_WORDING_MAX];
            fc_wording_value(columns[i].unit, class->value[columns[i].measure], text);
            fprintf(out, " %11s", text);
        }
        fprintf(out, "\n");
    }
}
