#include "sim/report/labels.h"

#include <fnmatch.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

struct label_rule {
    const char *pattern, *text;
};

/* Measures whose description in the measure table does not suit an axis. */
static const struct label_rule measures[] = {
    {"nodes", "Nodes"},
    {"run_us", "Simulated time"},
    {"deliveries", "Deliveries"},
    {"delivery", "Delivery ratio"},
    {"delivery_min", "Delivery ratio of the worst delta"},
    {"atomic", "Deltas that reached every node"},
    {"latency_mean_us", "Latency, mean"},
    {"latency_p50_us", "Latency, median"},
    {"latency_p95_us", "Latency, 95th percentile"},
    {"latency_p99_us", "Latency, 99th percentile"},
    {"latency_max_us", "Latency, maximum"},
    {"last_mean_us", "Time to last node, mean"},
    {"last_p50_us", "Time to last node, median"},
    {"last_p95_us", "Time to last node, 95th percentile"},
    {"last_p99_us", "Time to last node, 99th percentile"},
    {"last_max_us", "Time to last node, maximum"},
    {"last_ratio_p99", "Latency stretch, 99th percentile"},
    {"rmr", "Relative message redundancy"},
    {"ldh_mean", "Last delivery hop, mean"},
    {"ldh_max", "Last delivery hop, maximum"},
    {"control", "Control messages per delta"},
    {"bytes", "Total traffic"},
    {"bytes_payload_per_node", "Payload sent per node"},
    {"bytes_control_per_node", "Control traffic per node"},
    {"bytes_membership_per_node", "Membership traffic per node"},
    {"bytes_sync_per_node", "Catch-up traffic per node"},
    {"bytes_other_per_node", "Other traffic per node"},
    {"bytes_up_per_node", "Traffic sent per node"},
    {"bytes_down_per_node", "Traffic received per node"},
    {"published", "Published deltas"},
    {"bytes_floor", "Minimum possible traffic"},
    {"bytes_ratio", "Traffic / minimum possible"},
    {"degree_mean", "Links per node, mean"},
    {"degree_max", "Links per node, maximum"},
    {"path_mean", "Path length in hops, mean"},
    {"diameter", "Overlay diameter in hops"},
    {"clustering", "Clustering coefficient"},
    {"components", "Connected components"},
    {"converge_max_us", "Convergence time, maximum"},
    {"decision_max_us", "Spread of a governors' decision, maximum"},
    {"heal_bytes", "Recovery traffic"},
    {"heal_missing", "Data missing after faults"},
    {"heal_ratio", "Recovery traffic / missing data"},
    {"rss_bytes_per_node", "Peak memory per node"},
    {"startup_us", "Start-up time"},
    {"catch_ups", "Completed catch-ups"},
    {"catch_up_mean_us", "Catch-up time, mean"},
    {"catch_up_max_us", "Catch-up time, maximum"},
    {"catch_up_bytes", "Catch-up traffic, mean"},
    {"cross_border", "Share of traffic that crosses a border"},
    {"cross_border_bytes", "Traffic that crosses a border"},
    {"edge_bytes", "Traffic on all edges"},
    {"edge_utilization_max", "Utilization of the busiest edge"},
    {"edge_utilization_peak", "Peak utilization of the busiest edge"},
    {"newcomers", "Newcomers"},
    {"newcomers_judged", "Newcomers observed long enough"},
    {"eclipsed", "Eclipsed newcomers"},
    {"eclipsed_share", "Eclipsed newcomers"},
    {"eclipsed_with_honest_peer", "Eclipsed despite an honest peer"},
    {"first_head_mean_us", "Time to first honest head, mean"},
    {"store_bytes", "Store size per node"},
    {"freshness", "Freshness"},
    {"freshness_domestic", "Freshness within a country"},
    {"age_max_us", "Age of a copy, maximum"},
    {"age_domestic_max_us", "Age within a country, maximum"},
    {"rows_growth", "Growth factor of replicas"},
    {0}};

/* Keys that do not read well by themselves. The first match counts. */
static const struct label_rule keys[] = {
    {"federation.nodes", "Number of nodes"},
    {"federation.kind", "Kind of node"},
    {"federation.join_over", "Joining period"},
    {"federation.feeds", "Number of feeds"},
    {"federation.entries", "Entries at the start"},
    {"*.view", "Membership protocol"},
    {"*.active", "Active view size"},
    {"*.spread", "Broadcast protocol"},
    {"*.dials_only", "Dial-only nodes"},
    {"topology", "Topology"},
    {"topology.kind", "Topology"},
    {"topology.file", "Topology"},
    {"topology.latency", "Link latency"},
    {"topology.degree", "Node degree"},
    {"topology.probability", "Edge probability"},
    {"topology.hubs", "Hubs per country"},
    {"links.bandwidth", "Link bandwidth"},
    {"links.access", "Access bandwidth"},
    {"links.loss", "Message loss"},
    {"links.duplicate", "Duplicated messages"},
    {"links.reorder", "Reordered messages"},
    {"links.queue", "Queue length"},
    {"links.silence", "Time to detect a silent link"},
    {"workload.*.rate", "Publication rate"},
    {"workload.*.content", "Message size"},
    {"workload.*.count", "Number of deltas"},
    {"workload.*.zipf", "Zipf exponent"},
    {"workload.*.burst", "Burst size"},
    {"workload.*.ops", "Operations per delta"},
    {"faults.*.what", "Fault"},
    {"faults.*.at", "Start of the fault"},
    {"faults.*.for", "Duration of the fault"},
    {"faults.*.every", "Interval between faults"},
    {"faults.*.share", "Affected nodes"},
    {"faults.*.count", "Affected nodes"},
    {"faults.*.rate", "Fault rate"},
    {"faults.*.down", "Downtime"},
    {"faults.*.skew", "Clock skew"},
    {"dishonest.*.what", "Dishonest behaviour"},
    {"dishonest.*.share", "Dishonest nodes"},
    {"dishonest.*.count", "Dishonest nodes"},
    {"faults.*.session", "Session length, mean"},
    {"bootstrap.class", "Class of the bootstrap peers"},
    {"bootstrap.peers", "Peers in the bootstrap list"},
    {"bootstrap.honest", "Honest peers in the bootstrap list"},
    {"bootstrap.dishonest", "Dishonest peers in the bootstrap list"},
    {"links.downlink", "Downlink bandwidth"},
    {"run.for", "Simulated time"},
    {"measure.from", "Warm-up time"},
    {"classes.*.up", "Uplink bandwidth"},
    {"classes.*.down", "Downlink bandwidth"},
    {"classes.*.verify", "Verification time"},
    {"classes.*.count", "Nodes"},
    {"classes.*.each", "Nodes per site or country"},
    {"classes.*.dial_only_max", "Capacity for dial-only nodes"},
    {"classes.*.place", "Placement"},
    {"classes.*.publishes", "Publishing"},
    {0}};

/* Returns the text of the first matching pattern, or NULL. */
static const char *look_up(const struct label_rule *table, const char *name)
{
    while (table->pattern && fnmatch(table->pattern, name, 0) != 0)
        table++;
    return table->text;
}

/* Appends a name with spaces for its dots and underscores, and without list indices. */
static void append_words(struct fc_measure_label *label, const char *name, size_t len)
{
    size_t end = strlen(label->text);
    for (size_t i = 0; i < len && end + 1 < sizeof label->text; i++) {
        size_t digits = name[i] == '.' ? strspn(name + i + 1, "0123456789") : 0;
        bool at_index = digits > 0 && (i + 1 + digits == len || name[i + 1 + digits] == '.');
        if (at_index)
            i += digits;
        else
            label->text[end++] = (char)(name[i] == '.' || name[i] == '_' ? ' ' : name[i]);
    }
    label->text[end] = 0;
}

static void capitalise(struct fc_measure_label *label)
{
    if (label->text[0] >= 'a' && label->text[0] <= 'z')
        label->text[0] = (char)(label->text[0] - 'a' + 'A');
}

static const struct fc_measure_info *find_info(const char *name, bool of_class)
{
    for (int i = 0; of_class && i < FC_CLASS_MEASURE_COUNT; i++)
        if (strcmp(fc_class_measure_info((enum fc_class_measure)i)->name, name) == 0)
            return fc_class_measure_info((enum fc_class_measure)i);
    for (int i = 0; i < FC_MEASURE_COUNT; i++)
        if (strcmp(fc_measure_info((enum fc_measure)i)->name, name) == 0)
            return fc_measure_info((enum fc_measure)i);
    return nullptr;
}

struct fc_measure_label fc_label_of_measure(const char *name)
{
    struct fc_measure_label label = {};
    /* A class's measure is named "classes.CLASS.MEASURE". */
    bool of_class = fnmatch("classes.*.*", name, 0) == 0;
    const char *base_name = of_class ? strrchr(name, '.') + 1 : name;
    const struct fc_measure_info *info = find_info(base_name, of_class);

    if (info) {
        const char *text = look_up(measures, base_name);
        bool is_share =
            strncmp(info->text, "share of", 8) == 0 || fnmatch("delivery*", base_name, 0) == 0;
        snprintf(label.text, sizeof label.text, "%s", text ? text : info->text);
        label.unit = is_share ? "share" : info->unit;
        label.traffic =
            fnmatch("@(bytes*|catch_up_bytes|heal_*|cross_*|edge_*)", base_name, FNM_EXTMATCH) == 0;
    } else {
        /* Any other measure is a protocol module's counter, named "MODULE.COUNTER". */
        bool is_time = fnmatch("*_us", base_name, 0) == 0;
        const char *dot = strchr(base_name, '.'), *counter = dot ? dot + 1 : base_name;
        if (dot)
            snprintf(label.text, sizeof label.text, "Counter of %.*s: ", (int)(dot - base_name),
                     base_name);
        append_words(&label, counter, strlen(counter) - (is_time ? 3 : 0)); /* without "_us" */
        if (is_time)
            label.unit = "us";
        else
            label.unit = strstr(base_name, "bytes") ? "B" : "1";
    }

    if (of_class) {
        const char *class = name + strlen("classes."), *class_end = base_name - 1;
        size_t len = strlen(label.text);
        snprintf(label.text + len, sizeof label.text - len, ": %.*s", (int)(class_end - class),
                 class);
    }
    capitalise(&label);
    return label;
}

void fc_class_names_add(struct fc_class_names *names, const struct fc_summary *run)
{
    for (uint32_t i = 0; i < run->class_count; i++)
        if (names->list[i][0] == 0)
            memcpy(names->list[i], run->classes[i].name, sizeof names->list[i]);
        else if (strcmp(names->list[i], run->classes[i].name) != 0)
            snprintf(names->list[i], sizeof names->list[i], "%u", i);
}

void fc_label_name_class(const char *key, const struct fc_class_names *names,
                         char out[FC_LABEL_SIZE])
{
    char *rest = nullptr;
    unsigned long index = FC_SUMMARY_CLASSES_MAX;
    if (fnmatch("classes.[0-9]*", key, 0) == 0)
        index = strtoul(strchr(key, '.') + 1, &rest, 10);
    if (index < FC_SUMMARY_CLASSES_MAX && names->list[index][0] != 0)
        snprintf(out, FC_LABEL_SIZE, "classes.%s%s", names->list[index], rest);
    else
        snprintf(out, FC_LABEL_SIZE, "%s", key);
}

struct fc_measure_label fc_label_of_key(const char *key, const struct fc_class_names *names)
{
    struct fc_measure_label label = {.unit = ""};
    char named[FC_LABEL_SIZE], class[FC_SUMMARY_CLASS_NAME_SIZE], field[64] = "settings";
    fc_label_name_class(key, names, named);
    /* The key is "classes.CLASS.FIELD", or just "classes.CLASS", which keeps the default of
     * `field`. */
    bool of_class = sscanf(named, "classes.%31[^.].%63s", class, field) >= 1;
    /* A module names its own parameters, so a pattern such as "*.view" must not apply to them. */
    const char *text = fnmatch("modules.*", key, 0) == 0 ? nullptr : look_up(keys, key);
    /* These section names are left out of labels. */
    if (fnmatch("@(federation|links|modules).*", key, FNM_EXTMATCH) == 0)
        key = strchr(key, '.') + 1;

    if (of_class)
        snprintf(label.text, sizeof label.text, "%s of class %s", text ? text : field, class);
    else if (text)
        snprintf(label.text, sizeof label.text, "%s", text);
    else
        append_words(&label, key, strlen(key));
    capitalise(&label);
    return label;
}

/* A summary does not name the kind of its nodes, but only full nodes have replicas to sync. */
const char *fc_label_traffic_note(const struct fc_summary *run)
{
    bool light = isnan(run->value[FC_MEASURE_ROWS]) && run->value[FC_MEASURE_BYTES_SYNC] == 0;
    if (light)
        return "Light nodes omit the signatures, handshakes, pings and catch-up traffic of "
               "full nodes.";
    return nullptr;
}
