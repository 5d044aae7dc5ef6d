#include "sim/topology/graph.h"

#include <igraph.h>
#include <inttypes.h>
#include <math.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/topology/construction.h"
#include "sim/topology/priv.h"

/* -- igraph and its process-wide state -------------------------------------------------------- */

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER; /* guards igraph */
static char first_reason[200]; /* of the error under way; under the lock */

static void note_error(const char *reason, const char *file, int line, igraph_error_t code)
{
    (void)file;
    (void)line;
    (void)code;
    if (first_reason[0] == 0)
        snprintf(first_reason, sizeof first_reason, "%s", reason);
    IGRAPH_FINALLY_FREE();
}

static igraph_uint_t rng_get(void *state)
{
    return fc_rng_next(state);
}

/* Failures before the first success. The binary digits of such a number are independent: digit i
 * is 1 with q^(2^i) / (1 + q^(2^i)), where q = 1 - p. No logarithm, which libraries round each in
 * their own way. */
static igraph_real_t rng_get_geom(void *state, igraph_real_t p)
{
    double power = 1 - p, digit = 1, value = 0;
    while (power > 0x1p-64 && digit < 0x1p52) {
        double draw = (double)(fc_rng_next(state) >> 11) * 0x1p-53;
        if (draw < power / (1 + power))
            value += digit;
        power *= power;
        digit *= 2;
    }
    return value;
}

/* begin() supplies the state, so igraph never creates, seeds or destroys one. */
static const igraph_rng_type_t rng_type = {
    .name = "fedcat",
    .bits = 64,
    .get = rng_get,
    .get_geom = rng_get_geom,
};

struct session {
    igraph_error_handler_t *errors;
    igraph_warning_handler_t *warnings;
    igraph_attribute_table_t *attributes;
    igraph_rng_t *generator, own;
    struct fc_rng unused;
};

/* `rng` may be NULL where nothing is drawn. */
static void begin(struct session *session, struct fc_rng *rng)
{
    pthread_mutex_lock(&lock);
    first_reason[0] = 0;
    *session = (struct session){
        .errors = igraph_set_error_handler(note_error),
        .warnings = igraph_set_warning_handler(igraph_warning_handler_ignore),
        .attributes = igraph_set_attribute_table(&igraph_cattribute_table),
        .generator = igraph_rng_default(),
        .own = {.type = &rng_type, .state = rng ? rng : &session->unused, .is_seeded = true}};
    igraph_rng_set_default(&session->own);
}

/* Returns igraph's outcome as ours, with its first words for it. */
static enum fc_err end(struct session *session, igraph_error_t code,
                       struct fc_topology_fault *fault)
{
    enum fc_err err = FC_OK;
    size_t len = strlen(first_reason);
    if (len > 0 && first_reason[len - 1] == '.')
        first_reason[len - 1] = 0;
    if (code != IGRAPH_SUCCESS)
        err = fc_topology_fail(fault, code == IGRAPH_ENOMEM ? FC_E_NOMEM : FC_E_ARG, "%s",
                               first_reason[0] ? first_reason : "igraph failed");
    igraph_rng_set_default(session->generator);
    igraph_set_attribute_table(session->attributes);
    igraph_set_warning_handler(session->warnings);
    igraph_set_error_handler(session->errors);
    pthread_mutex_unlock(&lock);
    return err;
}

/* -- generators ------------------------------------------------------------------------------- */

static igraph_error_t make_torus(const struct fc_topology_spec *spec, igraph_t *graph)
{
    const igraph_integer_t lengths[] = {spec->nodes / spec->rows, spec->rows}; /* row by row */
    const igraph_bool_t wraps[] = {true, true};
    igraph_vector_int_t sides = {0};
    igraph_vector_bool_t closed = {0};
    return igraph_square_lattice(graph, igraph_vector_int_view(&sides, lengths, 2), 1, false, false,
                                 igraph_vector_bool_view(&closed, wraps, 2));
}

/* Grows from a clique of edges_per_node + 1, so that nobody begins without a link. */
static igraph_error_t make_barabasi(const struct fc_topology_spec *spec, igraph_t *graph)
{
    igraph_t clique;
    igraph_error_t code = igraph_full(&clique, spec->edges_per_node + 1, false, false);
    if (code != IGRAPH_SUCCESS)
        return code;
    code = igraph_barabasi_game(graph, spec->nodes, 1, spec->edges_per_node, NULL, true, 0, false,
                                IGRAPH_BARABASI_PSUMTREE, &clique);
    igraph_destroy(&clique);
    return code;
}

static igraph_error_t make(const struct fc_topology_spec *spec, igraph_t *graph)
{
    igraph_integer_t nodes = spec->nodes;
    switch (spec->kind) {
    case FC_TOPOLOGY_RING:
        return igraph_ring(graph, nodes, false, false, true);
    case FC_TOPOLOGY_TORUS:
        return make_torus(spec, graph);
    case FC_TOPOLOGY_STAR:
        return igraph_star(graph, nodes, IGRAPH_STAR_UNDIRECTED, 0);
    case FC_TOPOLOGY_ERDOS_RENYI:
        return igraph_erdos_renyi_game_gnp(graph, nodes, spec->probability, false, false);
    case FC_TOPOLOGY_REGULAR:
        return igraph_k_regular_game(graph, nodes, spec->degree, false, false);
    case FC_TOPOLOGY_BARABASI_ALBERT:
        return make_barabasi(spec, graph);
    case FC_TOPOLOGY_WATTS_STROGATZ:
        return igraph_watts_strogatz_game(graph, 1, nodes, spec->degree / 2, spec->probability,
                                          false, false);
    case FC_TOPOLOGY_WHOLE:
    case FC_TOPOLOGY_MAP:
    case FC_TOPOLOGY_TWO_TIER:
    case FC_TOPOLOGY_KINDS:
        break;
    }
    return IGRAPH_EINVAL;
}

/* Loops and second edges, as a ring of two has them, are left out. */
static igraph_error_t take_edges(const igraph_t *graph, struct fc_graph *out)
{
    uint64_t count = (uint64_t)igraph_ecount(graph), kept = 0;
    struct fc_edge *edges = malloc((count + 1) * sizeof *edges);
    if (!edges)
        return IGRAPH_ENOMEM;
    for (uint64_t i = 0; i < count; i++) {
        uint32_t from = (uint32_t)IGRAPH_FROM(graph, (igraph_integer_t)i);
        uint32_t to = (uint32_t)IGRAPH_TO(graph, (igraph_integer_t)i);
        edges[i] = (struct fc_edge){from < to ? from : to, from < to ? to : from, FC_TOPOLOGY_NONE};
    }
    qsort(edges, count, sizeof *edges, fc_edge_cmp);
    for (uint64_t i = 0; i < count; i++)
        if (edges[i].a != edges[i].b &&
            (kept == 0 || fc_edge_cmp(&edges[kept - 1], &edges[i]) != 0))
            edges[kept++] = edges[i];
    *out = (struct fc_graph){(uint32_t)igraph_vcount(graph), kept, edges};
    return IGRAPH_SUCCESS;
}

enum fc_err fc_graph_make(const struct fc_topology_spec *spec, struct fc_rng *rng,
                          struct fc_graph *out, struct fc_topology_fault *fault)
{
    struct session session;
    igraph_t graph;
    *out = (struct fc_graph){0};
    begin(&session, rng);
    igraph_error_t code = make(spec, &graph);
    if (code == IGRAPH_SUCCESS) {
        code = take_edges(&graph, out);
        igraph_destroy(&graph);
    }
    return end(&session, code, fault);
}

/* -- measures --------------------------------------------------------------------------------- */

static igraph_error_t build(igraph_t *graph, uint32_t node_count, const struct fc_edge *edges,
                            uint64_t edge_count)
{
    igraph_vector_int_t ends;
    igraph_error_t code = igraph_vector_int_init(&ends, (igraph_integer_t)(2 * edge_count));
    if (code != IGRAPH_SUCCESS)
        return code;
    for (uint64_t i = 0; i < edge_count; i++) {
        VECTOR(ends)[2 * i] = edges[i].a;
        VECTOR(ends)[2 * i + 1] = edges[i].b;
    }
    code = igraph_create(graph, &ends, node_count, false);
    igraph_vector_int_destroy(&ends);
    return code;
}

static igraph_error_t find_parts(const igraph_t *graph, uint32_t *parts, bool *in_largest,
                                 uint32_t *largest)
{
    igraph_vector_int_t membership, sizes;
    igraph_integer_t count = 0, best = 0;
    igraph_error_t code = igraph_vector_int_init(&membership, 0);
    if (code != IGRAPH_SUCCESS)
        return code;
    code = igraph_vector_int_init(&sizes, 0);
    if (code == IGRAPH_SUCCESS) {
        code = igraph_connected_components(graph, &membership, &sizes, &count, IGRAPH_WEAK);
        for (igraph_integer_t i = 1; code == IGRAPH_SUCCESS && i < count; i++)
            if (VECTOR(sizes)[i] > VECTOR(sizes)[best])
                best = i;
        if (code == IGRAPH_SUCCESS) {
            *parts = (uint32_t)count;
            *largest = count > 0 ? (uint32_t)VECTOR(sizes)[best] : 0;
            for (igraph_integer_t i = 0; in_largest && i < igraph_vcount(graph); i++)
                in_largest[i] = VECTOR(membership)[i] == best;
        }
        igraph_vector_int_destroy(&sizes);
    }
    igraph_vector_int_destroy(&membership);
    return code;
}

enum fc_err fc_graph_parts(uint32_t node_count, const struct fc_edge *edges, uint64_t edge_count,
                           uint32_t *parts, bool **in_largest, uint32_t *largest)
{
    struct session session;
    igraph_t graph;
    bool *flags = calloc((size_t)node_count + 1, sizeof *flags);
    *in_largest = NULL;
    if (!flags)
        return FC_E_NOMEM;
    begin(&session, NULL);
    igraph_error_t code = build(&graph, node_count, edges, edge_count);
    if (code == IGRAPH_SUCCESS) {
        code = find_parts(&graph, parts, flags, largest);
        igraph_destroy(&graph);
    }
    enum fc_err err = end(&session, code, NULL);
    if (err == FC_OK)
        *in_largest = flags;
    else
        free(flags);
    return err;
}

struct sums {
    double hops, us;
    uint64_t pairs;
};

static void add_paths(const igraph_matrix_t *hops, const igraph_matrix_t *us, uint32_t from,
                      struct sums *sums, struct fc_topology_shape *shape)
{
    for (igraph_integer_t to = 0; to < igraph_matrix_ncol(hops); to++) {
        double steps = MATRIX(*hops, 0, to), time = MATRIX(*us, 0, to);
        if (to == from || !isfinite(steps))
            continue;
        sums->hops += steps;
        sums->us += time;
        sums->pairs++;
        if (steps > shape->diameter_hops)
            shape->diameter_hops = (uint32_t)steps;
        if (time > (double)shape->path_us_max)
            shape->path_us_max = (uint64_t)time;
    }
}

/* One source at a time, so that memory stays that of one row. */
static igraph_error_t measure_paths(const igraph_t *graph, const igraph_vector_t *weights,
                                    struct fc_topology_shape *shape)
{
    igraph_matrix_t hops, us;
    struct sums sums = {0};
    uint64_t nodes = (uint64_t)igraph_vcount(graph);
    igraph_error_t code = igraph_matrix_init(&hops, 0, 0);
    if (code != IGRAPH_SUCCESS)
        return code;
    code = igraph_matrix_init(&us, 0, 0);
    if (code != IGRAPH_SUCCESS) {
        igraph_matrix_destroy(&hops);
        return code;
    }
    for (uint64_t i = 0; i < shape->sources && code == IGRAPH_SUCCESS; i++) {
        igraph_integer_t from = (igraph_integer_t)(i * nodes / shape->sources);
        code = igraph_distances(graph, &hops, igraph_vss_1(from), igraph_vss_all(), IGRAPH_ALL);
        if (code == IGRAPH_SUCCESS)
            code = igraph_distances_dijkstra(graph, &us, igraph_vss_1(from), igraph_vss_all(),
                                             weights, IGRAPH_ALL);
        if (code == IGRAPH_SUCCESS)
            add_paths(&hops, &us, (uint32_t)from, &sums, shape);
    }
    if (sums.pairs > 0) {
        shape->path_hops_mean = sums.hops / (double)sums.pairs;
        shape->path_us_mean = sums.us / (double)sums.pairs;
    }
    igraph_matrix_destroy(&us);
    igraph_matrix_destroy(&hops);
    return code;
}

static igraph_error_t measure(const igraph_t *graph, const struct fc_topology *topology,
                              struct fc_topology_shape *shape)
{
    igraph_vector_t weights;
    igraph_real_t clustering = 0;
    igraph_error_t code = find_parts(graph, &shape->components, NULL, &shape->largest);
    if (code == IGRAPH_SUCCESS)
        code = igraph_transitivity_undirected(graph, &clustering, IGRAPH_TRANSITIVITY_ZERO);
    shape->clustering = clustering;
    if (code == IGRAPH_SUCCESS)
        code = igraph_vector_init(&weights, (igraph_integer_t)topology->edge_count);
    if (code != IGRAPH_SUCCESS)
        return code;
    for (uint64_t i = 0; i < topology->edge_count; i++)
        VECTOR(weights)[i] = topology->edges[i].latency_us;
    code = measure_paths(graph, &weights, shape);
    igraph_vector_destroy(&weights);
    return code;
}

enum fc_err fc_graph_measure(const struct fc_topology *topology, uint32_t sources_max,
                             struct fc_topology_shape *shape)
{
    struct session session;
    igraph_t graph;
    shape->sources = sources_max < topology->node_count ? sources_max : topology->node_count;
    begin(&session, NULL);
    igraph_error_t code =
        build(&graph, topology->node_count, topology->edges, topology->edge_count);
    if (code == IGRAPH_SUCCESS) {
        code = measure(&graph, topology, shape);
        igraph_destroy(&graph);
    }
    return end(&session, code, NULL);
}

/* -- reading GraphML and GML ------------------------------------------------------------------ */

/* igraph's getters do not check types, so each is only called for an attribute of its own. */
static void read_values(const igraph_t *graph, enum fc_graph_element element, const char *name,
                        igraph_integer_t type, const struct fc_graph_reader *reader)
{
    bool own = element == FC_GRAPH_ITSELF, nodes = element == FC_GRAPH_NODES;
    igraph_integer_t count = own ? 1 : nodes ? igraph_vcount(graph) : igraph_ecount(graph);
    for (igraph_integer_t i = 0; i < count; i++) {
        struct fc_graph_value value = {element, name, (uint32_t)i, .number = NAN};
        if (type == IGRAPH_ATTRIBUTE_STRING)
            value.text = own ? GAS(graph, name) : nodes ? VAS(graph, name, i) : EAS(graph, name, i);
        else if (type == IGRAPH_ATTRIBUTE_NUMERIC)
            value.number =
                own ? GAN(graph, name) : nodes ? VAN(graph, name, i) : EAN(graph, name, i);
        else if (type == IGRAPH_ATTRIBUTE_BOOLEAN && own)
            value.number = GAB(graph, name);
        else
            value.unsupported = true;
        reader->value(reader->ctx, &value);
    }
}

static igraph_error_t read_attributes(const igraph_t *graph, enum fc_graph_element element,
                                      const struct fc_graph_reader *reader)
{
    igraph_strvector_t names, *names_of[3] = {0};
    igraph_vector_int_t types, *types_of[3] = {0};
    igraph_error_t code = igraph_strvector_init(&names, 0);
    if (code != IGRAPH_SUCCESS)
        return code;
    code = igraph_vector_int_init(&types, 0);
    if (code == IGRAPH_SUCCESS) {
        names_of[element] = &names;
        types_of[element] = &types;
        code = igraph_cattribute_list(graph, names_of[0], types_of[0], names_of[1], types_of[1],
                                      names_of[2], types_of[2]);
        for (int i = 0; code == IGRAPH_SUCCESS && i < igraph_strvector_size(&names); i++)
            read_values(graph, element, igraph_strvector_get(&names, i), VECTOR(types)[i], reader);
        igraph_vector_int_destroy(&types);
    }
    igraph_strvector_destroy(&names);
    return code;
}

static igraph_error_t read_graph(const igraph_t *graph, const struct fc_graph_reader *reader)
{
    igraph_error_t code = IGRAPH_SUCCESS;
    reader->nodes(reader->ctx, (uint64_t)igraph_vcount(graph), igraph_is_directed(graph));
    for (igraph_integer_t i = 0; i < igraph_ecount(graph); i++)
        reader->edge(reader->ctx, (uint32_t)IGRAPH_FROM(graph, i), (uint32_t)IGRAPH_TO(graph, i));
    for (enum fc_graph_element i = 0; i <= FC_GRAPH_EDGES && code == IGRAPH_SUCCESS; i++)
        code = read_attributes(graph, i, reader);
    return code;
}

enum fc_err fc_graph_read(struct fc_span text, bool gml, const struct fc_graph_reader *reader,
                          struct fc_topology_fault *fault)
{
    struct session session;
    igraph_t graph;
    union {
        const uint8_t *read;
        void *write;
    } bytes = {text.data}; /* opened for reading only */
    FILE *file = fmemopen(bytes.write, text.len, "r");
    if (!file)
        return fc_topology_fail(fault, FC_E_NOMEM, "out of memory");
    begin(&session, NULL);
    igraph_error_t code =
        gml ? igraph_read_graph_gml(&graph, file) : igraph_read_graph_graphml(&graph, file, 0);
    fclose(file);
    if (code == IGRAPH_SUCCESS) {
        code = read_graph(&graph, reader);
        igraph_destroy(&graph);
    }
    enum fc_err err = end(&session, code, fault);
    if (code == IGRAPH_EINVAL && !gml)
        return fc_topology_fail(fault, FC_E_FORMAT, "the file contains no GraphML graph");
    return err == FC_E_ARG ? FC_E_FORMAT : err;
}

/* -- writing GraphML, the format that keeps everything about a topology ----------------------- */

static igraph_error_t set_site(igraph_t *graph, const struct fc_site *sites, uint32_t node)
{
    const struct fc_site *site = &sites[node];
    igraph_error_t code = SETVAS(graph, "name", node, site->name);
    if (code == IGRAPH_SUCCESS && site->country[0])
        code = SETVAS(graph, "country", node, site->country);
    if (code == IGRAPH_SUCCESS && site->placed)
        code = SETVAN(graph, "lat", node, (double)site->latitude_udeg / FC_UDEG);
    if (code == IGRAPH_SUCCESS && site->placed)
        code = SETVAN(graph, "lon", node, (double)site->longitude_udeg / FC_UDEG);
    if (code == IGRAPH_SUCCESS && site->hub != FC_TOPOLOGY_NONE)
        code = SETVAS(graph, "hub", node, sites[site->hub].name);
    return code;
}

static igraph_error_t set_edge(igraph_t *graph, const struct fc_edge *edges, uint32_t edge)
{
    igraph_error_t code = SETEAN(graph, "latency_us", edge, edges[edge].latency_us);
    if (code == IGRAPH_SUCCESS && edges[edge].bandwidth_bps > 0)
        code = SETEAN(graph, "bandwidth_bps", edge, (double)edges[edge].bandwidth_bps);
    return code;
}

/* With its notes, the copy in a results folder gives the same warnings as the original. */
static igraph_error_t set_note(igraph_t *graph, const struct fc_topology_note *note)
{
    char name[sizeof note->kind + 8], text[sizeof note->text + 24];
    snprintf(name, sizeof name, "note_%s", note->kind);
    snprintf(text, sizeof text, "%" PRIu64 " %s", note->count, note->text);
    return SETGAS(graph, name, text);
}

static igraph_error_t set_whole(igraph_t *graph, const struct fc_latency *latency)
{
    igraph_error_t code = SETGAB(graph, "whole", true);
    if (code != IGRAPH_SUCCESS)
        return code;
    if (latency->kind != FC_LATENCY_MAP)
        return SETGAN(graph, "latency_us", latency->min_us);
    code = SETGAN(graph, "inflation_permille", latency->inflation_permille);
    return code == IGRAPH_SUCCESS ? SETGAN(graph, "hop_us", latency->hop_us) : code;
}

static igraph_error_t write_graph(const struct fc_topology *topology, FILE *file)
{
    igraph_t graph;
    igraph_error_t code =
        build(&graph, topology->node_count, topology->edges, topology->edge_count);
    if (code != IGRAPH_SUCCESS)
        return code;
    for (uint32_t i = 0; i < topology->node_count && code == IGRAPH_SUCCESS; i++)
        code = set_site(&graph, topology->sites, i);
    for (uint32_t i = 0; i < topology->edge_count && code == IGRAPH_SUCCESS; i++)
        code = set_edge(&graph, topology->edges, i);
    for (uint32_t i = 0; i < topology->note_count && code == IGRAPH_SUCCESS; i++)
        code = set_note(&graph, &topology->notes[i]);
    if (code == IGRAPH_SUCCESS && topology->whole)
        code = set_whole(&graph, &topology->latency);
    if (code == IGRAPH_SUCCESS)
        code = igraph_write_graph_graphml(&graph, file, true);
    igraph_destroy(&graph);
    return code;
}

enum fc_err fc_graphml_write(const struct fc_topology *topology, struct fc_buf *out,
                             struct fc_topology_fault *fault)
{
    struct session session;
    char *text = NULL;
    size_t len = 0;
    FILE *file = open_memstream(&text, &len);
    if (!file)
        return fc_topology_fail(fault, FC_E_NOMEM, "out of memory");
    begin(&session, NULL);
    enum fc_err err = end(&session, write_graph(topology, file), fault);
    if (fclose(file) != 0 && err == FC_OK)
        err = fc_topology_fail(fault, FC_E_NOMEM, "out of memory");
    if (err == FC_OK) {
        fc_buf_append(out, text, len);
        err = fc_buf_check(out);
    }
    free(text);
    return err;
}
