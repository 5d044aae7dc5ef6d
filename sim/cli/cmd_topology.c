#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/cli/cli.h"
#include "sim/import/import.h"
#include "store/util/json/json.h"

enum { SETTINGS_MAX = 64 };

struct input {
    const char *kind, *file, *output;
    enum fc_topology_format format;
    struct fc_import_options import;
    uint64_t seed, sources;
    bool json;
    struct {
        const char *name, *value;
    } settings[SETTINGS_MAX];
    unsigned setting_count;
};

static int fail(const struct fc_topology_fault *fault)
{
    fprintf(stderr, "fedcat-sim topology: %s\n", fault->text);
    return EXIT_FAILURE;
}

static void set_format(const struct fc_option *option, const char *arg, struct argp_state *state)
{
    struct input *options = state->input;
    static const char *const names[] = {"graphml", "edges", "sites", "matrix", NULL};
    int index = fc_span_index(fc_span_str(arg), names); /* in the order of the enum */
    if (index < 0)
        argp_error(state, "--%s must be graphml, edges, sites or matrix, not '%s'", option->name,
                   arg);
    options->format = (enum fc_topology_format)(FC_TOPOLOGY_GRAPHML + index);
}

/* Settings are applied later, when the kind of topology is known. */
static void add_setting(const struct fc_option *option, const char *arg, struct argp_state *state)
{
    struct input *options = state->input;
    if (options->setting_count == SETTINGS_MAX)
        argp_error(state, "too many options");
    options->settings[options->setting_count].name = option->name;
    options->settings[options->setting_count++].value = arg ? arg : "yes";
}

static const char format_doc[] =
    "Output format: graphml, edges, sites or matrix (default: by file extension)";

/* "t.graphml: 100 nodes, 291 edges, digest 0123456789abcdef" */
static void say_what(const struct fc_topology *topology, const char *path)
{
    struct fc_hash digest = fc_topology_digest(topology);
    if (strcmp(path, "-") == 0)
        return;
    printf("%s: %u nodes, ", path, topology->node_count);
    if (topology->whole)
        printf("whole");
    else
        printf("%" PRIu64 " edges", topology->edge_count);
    printf(", digest %.16s\n", fc_hex_of(&digest));
}

static int save(const struct fc_topology *topology, const char *path,
                enum fc_topology_format format)
{
    struct fc_topology_fault fault = {{0}};
    if (fc_topology_save(topology, path, format, &fault) != FC_OK)
        return fail(&fault);
    say_what(topology, path);
    return EXIT_SUCCESS;
}

/* -- generate --------------------------------------------------------------------------------- */

static const char generate_doc[] =
    "Generates a topology and writes it as GraphML, an edge list or CSV. The same parameters and "
    "seed give the same topology on every machine.";
static const char generate_examples[] =
    "Random graphs are drawn until one is connected. Latencies are one-way, in whole "
    "microseconds, and stored in the file.\n\n"
    "Examples:\n"
    "  fedcat-sim topology generate map --nodes 1000 -o europe.graphml\n"
    "  fedcat-sim topology generate two-tier --countries DE,FR -o tiers.graphml\n"
    "  fedcat-sim topology generate barabasi-albert --latency map -o ba.graphml\n"
    "  fedcat-sim topology generate erdos-renyi --latency 5ms..80ms -o er.edges\n"
    "  fedcat-sim topology generate regular --degree 5 --seed 7 -o r5.graphml\n"
    "  fedcat-sim topology generate map --format matrix -o latencies.csv\n";

/* The help text with the list of kinds; on the heap, or NULL. */
static char *generate_help(void)
{
    char *out = NULL;
    size_t len = 0;
    FILE *file = open_memstream(&out, &len);
    if (!file)
        return NULL;
    fprintf(file, "%s\vKinds, with their options besides --nodes and --latency:\n", generate_doc);
    for (int kind = 0; kind < FC_TOPOLOGY_KINDS; kind++) {
        fprintf(file, "  %-16s %s", fc_topology_kind_name((enum fc_topology_kind)kind),
                fc_topology_kind_summary((enum fc_topology_kind)kind));
        const char *before = "\n                   ";
        for (const struct fc_topology_param *param = fc_topology_params; param->name; param++)
            if (param->kinds != (1u << FC_TOPOLOGY_KINDS) - 1 && param->kinds >> kind & 1) {
                fprintf(file, "%s--%s", before, param->name);
                before = " ";
            }
        fprintf(file, "\n");
    }
    fprintf(file, "\n%s", generate_examples);
    fclose(file);
    return out;
}

/* What does not fit together is a matter of usage. */
static int make(const struct input *options, struct fc_topology *out)
{
    struct fc_topology_spec spec;
    struct fc_topology_fault fault = {{0}};
    enum fc_topology_kind kind;
    enum fc_err err = fc_topology_kind_find(options->kind, &kind);
    if (err != FC_OK) {
        fprintf(stderr, "fedcat-sim topology: unknown kind '%s'; valid kinds:", options->kind);
        for (int i = 0; i < FC_TOPOLOGY_KINDS; i++)
            fprintf(stderr, "%s %s", i ? "," : "", fc_topology_kind_name((enum fc_topology_kind)i));
        fprintf(stderr, "\n");
        return FC_EXIT_USAGE;
    }
    fc_topology_spec_init(&spec, kind);
    for (unsigned i = 0; i < options->setting_count && err == FC_OK; i++)
        err = fc_topology_spec_set(&spec, options->settings[i].name, options->settings[i].value,
                                   &fault);
    if (err == FC_OK)
        err = fc_topology_generate(&spec, options->seed, out, &fault);
    if (err == FC_OK)
        return EXIT_SUCCESS;
    fail(&fault);
    return err == FC_E_NOMEM || err == FC_E_AGAIN ? EXIT_FAILURE : FC_EXIT_USAGE;
}

static int generate(int argc, char **argv)
{
    struct fc_option table[SETTINGS_MAX] = {
        FC_ARGUMENT(kind, "missing kind of topology, such as map or barabasi-albert"),
        {"seed", 's', "S", "Random seed (default: 1)", FC_NUMBER(seed, UINT64_MAX)},
        {"output", 'o', "FILE", "Write to FILE (default: standard output)", FC_TEXT(output)},
        {"format", 0, "F", format_doc, FC_CALL(set_format)}};
    struct fc_option *row = &table[4];
    for (const struct fc_topology_param *param = fc_topology_params; param->name; param++)
        *row++ =
            (struct fc_option){param->name,
                               0,
                               param->value,
                               param->summary,
                               FC_CALL(add_setting),
                               .flags = param->type == FC_TOPOLOGY_FLAG ? OPTION_ARG_OPTIONAL : 0};
    struct input options = {.output = "-", .seed = 1};
    struct fc_topology topology;
    char *doc = generate_help();
    error_t error =
        fc_options_read(&(struct fc_options){"KIND", doc, table, .input = &options}, argc, argv);
    free(doc);
    if (error)
        return EXIT_FAILURE;
    int status = make(&options, &topology);
    if (status == EXIT_SUCCESS) {
        status = save(&topology, options.output, options.format);
        fc_topology_finish(&topology);
    }
    return status;
}

/* -- reading files ---------------------------------------------------------------------------- */

static void set_import(const struct fc_option *option, const char *arg, struct argp_state *state)
{
    struct input *options = state->input;
    struct fc_topology_fault fault;
    for (enum fc_import_option i = 0; i < FC_IMPORT_OPTIONS; i++)
        if (strcmp(option->name, fc_import_params[i].option) == 0 &&
            fc_import_set(&options->import, i, arg ? arg : "yes", &fault) != FC_OK)
            argp_error(state, "--%s: %s", option->name, fault.text);
}

/* Parses the command line, with the options for reading a file, and reads the file. */
static int load(const char *arguments, const char *doc, const struct fc_option *own, int argc,
                char **argv, struct input *options, struct fc_topology *out)
{
    struct fc_option table[FC_IMPORT_OPTIONS + 2] = {
        {"seed", 's', "S", "Random seed for a range of latencies (default: 1)",
         FC_NUMBER(seed, UINT64_MAX)}};
    struct fc_options syntax = {arguments, doc, own, table, "Input options:", options, options};
    struct fc_topology_fault fault = {{0}};
    for (int i = 0; i < FC_IMPORT_OPTIONS; i++) {
        const struct fc_import_param *param = &fc_import_params[i];
        table[i + 1] = (struct fc_option){
            param->option,       0,
            param->value,        param->summary,
            FC_CALL(set_import), .flags = i == FC_IMPORT_ROUND_TRIP ? OPTION_ARG_OPTIONAL : 0};
    }
    if (fc_options_read(&syntax, argc, argv) != 0)
        return EXIT_FAILURE;
    if (fc_import_file(options->file, &options->import, options->seed, out, &fault) != FC_OK)
        return fail(&fault);
    return EXIT_SUCCESS;
}

static uint64_t count_speeds(const struct fc_topology *topology, uint64_t *min_bps,
                             uint64_t *max_bps)
{
    uint64_t count = 0;
    *min_bps = *max_bps = 0;
    for (uint64_t i = 0; i < topology->edge_count; i++) {
        uint64_t bps = topology->edges[i].bandwidth_bps;
        if (bps == 0)
            continue;
        *min_bps = count++ == 0 || bps < *min_bps ? bps : *min_bps;
        *max_bps = bps > *max_bps ? bps : *max_bps;
    }
    return count;
}

/* -- convert ---------------------------------------------------------------------------------- */

static const char convert_doc[] =
    "Checks a topology and writes it in another format, with its latencies stored in "
    "whole microseconds.\v"
    "What was guessed, defaulted or dropped is reported on standard error. GraphML keeps "
    "everything. An edge list keeps names, latencies and link speeds, 'matrix' names and "
    "latencies, and 'sites' only the nodes.\n\n"
    "Examples:\n"
    "  fedcat-sim topology convert zoo.graphml zoo.edges\n"
    "  fedcat-sim topology convert pings.csv p.xml --round-trip --latency-unit ms\n"
    "  fedcat-sim topology convert links.txt l.graphml --latency 5ms..80ms --seed 7\n"
    "  fedcat-sim topology convert europe.graphml europe.csv --format matrix\n";
static const struct fc_option convert_options[] = {
    {"format", 0, "F", format_doc, FC_CALL(set_format)},
    FC_ARGUMENT(file, "missing input and output files"),
    FC_ARGUMENT(output, "missing output file"),
    {0}};

static void print_losses(const struct fc_topology *topology, enum fc_topology_format format)
{
    uint64_t min_bps, max_bps;
    if (format != FC_TOPOLOGY_EDGES && format != FC_TOPOLOGY_MATRIX)
        return;
    if (topology->region_count > 0 || topology->place_count > 0)
        fprintf(stderr, "fedcat-sim topology: note: the output format drops countries, "
                        "coordinates and hubs; GraphML keeps them\n");
    if (format == FC_TOPOLOGY_MATRIX && count_speeds(topology, &min_bps, &max_bps) > 0)
        fprintf(stderr, "fedcat-sim topology: note: a matrix drops link speeds; GraphML keeps "
                        "them\n");
}

static int convert(int argc, char **argv)
{
    struct input options = {.seed = 1};
    struct fc_topology topology;
    int status = load("FROM TO", convert_doc, convert_options, argc, argv, &options, &topology);
    if (status != EXIT_SUCCESS)
        return status;
    for (uint32_t i = 0; i < topology.note_count; i++)
        fprintf(stderr, "fedcat-sim topology: note: %s\n", topology.notes[i].text);
    topology.note_count = 0; /* they are about the input, not about the new file */
    status = save(&topology, options.output, options.format);
    if (status == EXIT_SUCCESS)
        print_losses(&topology, fc_topology_format_of(options.output, options.format));
    fc_topology_finish(&topology);
    return status;
}

/* -- describe --------------------------------------------------------------------------------- */

static const char describe_doc[] =
    "Describes a topology: size, degrees, diameter, paths, clustering and latencies, with notes on "
    "what was guessed, defaulted or dropped when the file was read.\v"
    "Paths are measured from every node, or in a large graph from evenly spaced ones; the diameter "
    "is then the longest path that was seen.\n\n"
    "Examples:\n"
    "  fedcat-sim topology describe Geant2012.gml\n"
    "  fedcat-sim topology describe links.csv --latency-attribute 4\n"
    "  fedcat-sim topology describe links.txt --latency 20ms --json\n";
static const struct fc_option describe_options[] = {
    {"sources", 0, "N",
     "Measure paths from at most N nodes (default: as many as take a few seconds)",
     FC_NUMBER(sources, FC_TOPOLOGY_NODES_MAX), .min = 1},
    {"json", 0, NULL, "Print one JSON object", FC_FLAG(json)},
    FC_ARGUMENT(file, "missing topology file"),
    {0}};

static bool print_notes_json(const struct fc_topology *topology)
{
    struct fc_json *json = fc_json_create();
    struct fc_buf text = {0};
    fc_json_array(json, NULL);
    for (uint32_t i = 0; i < topology->note_count; i++) {
        fc_json_object(json, NULL);
        fc_json_text(json, "kind", topology->notes[i].kind);
        fc_json_uint(json, "count", topology->notes[i].count);
        fc_json_text(json, "text", topology->notes[i].text);
        fc_json_end(json);
    }
    fc_json_end(json);
    bool written = fc_json_write(json, &text) == FC_OK;
    if (written)
        fwrite(text.data, 1, text.len, stdout);
    fc_buf_finish(&text);
    fc_json_destroy(json);
    return written;
}

/* False: out of memory. */
static bool print_json(const struct fc_topology *topology, const struct fc_topology_shape *shape,
                       const char *digest)
{
    const char *before = "";
    printf("{\"nodes\":%u,\"whole\":%s,\"edges\":%" PRIu64 ",\"countries\":%u,\"components\":%u,"
           "\"largest_component\":%u,\"degree_min\":%u,\"degree_mean\":%.6f,\"degree_max\":%u,"
           "\"clustering\":%.6f,\"sources\":%u,\"diameter_hops\":%u,\"path_hops_mean\":%.6f,"
           "\"path_us_mean\":%.1f,\"path_us_max\":%" PRIu64 ",\"link_us_min\":%u,"
           "\"link_us_median\":%u,\"link_us_mean\":%.1f,\"link_us_p99\":%u,\"link_us_max\":%u,"
           "\"degrees\":[",
           topology->node_count, topology->whole ? "true" : "false", topology->edge_count,
           topology->region_count, shape->components, shape->largest, shape->degree_min,
           shape->degree_mean, shape->degree_max, shape->clustering, shape->sources,
           shape->diameter_hops, shape->path_hops_mean, shape->path_us_mean, shape->path_us_max,
           shape->link_us_min, shape->link_us_median, shape->link_us_mean, shape->link_us_p99,
           shape->link_us_max);
    for (uint32_t i = 0; i <= shape->degree_max; i++)
        if (shape->degree_counts[i]) {
            printf("%s[%u,%u]", before, i, shape->degree_counts[i]);
            before = ",";
        }
    uint64_t min_bps, max_bps, speeds = count_speeds(topology, &min_bps, &max_bps);
    printf("],\"digest\":\"%s\",\"format\":\"%s\",\"edges_with_bandwidth\":%" PRIu64
           ",\"link_bps_min\":%" PRIu64 ",\"link_bps_max\":%" PRIu64 ",\"notes\":",
           digest, topology->format, speeds, min_bps, max_bps);
    bool written = print_notes_json(topology);
    printf("}\n");
    return written;
}

/* Up to twelve degrees one by one; more in steps that double. */
static void print_degrees(const struct fc_topology_shape *shape)
{
    uint32_t different = 0;
    for (uint32_t i = 0; i <= shape->degree_max; i++)
        different += shape->degree_counts[i] > 0;
    for (uint64_t from = 0; from <= shape->degree_max;) {
        uint64_t to = different <= 12 || from < 2 ? from : 2 * from - 1;
        uint64_t nodes = 0;
        for (uint64_t i = from; i <= to && i <= shape->degree_max; i++)
            nodes += shape->degree_counts[i];
        if (nodes > 0 && from == to)
            printf("    %" PRIu64 " links: %" PRIu64 " nodes\n", from, nodes);
        else if (nodes > 0)
            printf("    %" PRIu64 " to %" PRIu64 " links: %" PRIu64 " nodes\n", from, to, nodes);
        from = to + 1;
    }
}

static void print_text(const struct fc_topology *topology, const struct fc_topology_shape *shape,
                       const char *path, const char *digest)
{
    uint64_t min_bps, max_bps, speeds = count_speeds(topology, &min_bps, &max_bps);
    printf("%s\n", path);
    printf("  format       %s\n", topology->format);
    printf("  nodes        %u", topology->node_count);
    if (topology->region_count > 0)
        printf(" in %u %s", topology->region_count,
               topology->region_count == 1 ? "country" : "countries");
    printf("\n");
    if (topology->whole)
        printf("  links        any pair can connect\n");
    else
        printf("  links        %" PRIu64 ", in %u %s\n", topology->edge_count, shape->components,
               shape->components == 1 ? "part" : "parts");
    printf("  one way      %.3f ms at least, median %.3f, 99th percentile %.3f, at most %.3f\n",
           shape->link_us_min / 1e3, shape->link_us_median / 1e3, shape->link_us_p99 / 1e3,
           shape->link_us_max / 1e3);
    if (speeds > 0)
        printf("  speed        %g to %g Mbit/s, known for %" PRIu64 " links\n",
               (double)min_bps / 1e6, (double)max_bps / 1e6, speeds);
    if (!topology->whole) {
        printf("  degree       %u to %u, mean %.2f\n", shape->degree_min, shape->degree_max,
               shape->degree_mean);
        print_degrees(shape);
        printf("  clustering   %.4f\n", shape->clustering);
        printf("  paths        %.2f hops on average, %u at most%s\n", shape->path_hops_mean,
               shape->diameter_hops, shape->sources < topology->node_count ? " of those seen" : "");
        printf("  quickest     %.3f ms on average, %.3f at most (a run prefers a direct link)\n",
               shape->path_us_mean / 1e3, (double)shape->path_us_max / 1e3);
    }
    if (shape->sources < topology->node_count)
        printf("  measured     from %u of the nodes\n", shape->sources);
    printf("  digest       %s\n", digest);
    for (uint32_t i = 0; i < topology->note_count; i++)
        printf("  note         %s\n", topology->notes[i].text);
}

static int describe(int argc, char **argv)
{
    struct input options = {.seed = 1};
    struct fc_topology topology;
    struct fc_topology_shape shape;
    int status = load("FILE", describe_doc, describe_options, argc, argv, &options, &topology);
    if (status != EXIT_SUCCESS)
        return status;
    enum fc_err err = fc_topology_describe(&topology, (uint32_t)options.sources, &shape);
    if (err != FC_OK) {
        fprintf(stderr, "fedcat-sim topology: %s: %s\n", options.file, fc_err_text(err));
        fc_topology_finish(&topology);
        return EXIT_FAILURE;
    }
    struct fc_hash hash = fc_topology_digest(&topology);
    const char *digest = fc_hex_of(&hash);
    if (options.json)
        status = print_json(&topology, &shape, digest) ? EXIT_SUCCESS : EXIT_FAILURE;
    else
        print_text(&topology, &shape, options.file, digest);
    fc_topology_shape_finish(&shape);
    fc_topology_finish(&topology);
    return status;
}

int fc_cmd_topology(int argc, char **argv)
{
    static const struct fc_cli_command commands[] = {
        {"generate", "Generate a topology from a seed", generate},
        {"describe", "Print the statistics of a topology file", describe},
        {"convert", "Check a file and write it in another format", convert},
        {0}};
    return fc_cli_dispatch("fedcat-sim topology",
                           "A topology defines the nodes' locations, links and latencies.",
                           "  fedcat-sim topology generate map --nodes 1000 -o europe.graphml\n"
                           "  fedcat-sim topology describe europe.graphml\n",
                           commands, argc, argv);
}
