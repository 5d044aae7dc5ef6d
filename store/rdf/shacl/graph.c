#include "store/rdf/shacl/graph.h"

#include "store/rdf/graph/names.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

/* A subject's statements are sorted by the text of their predicates, not by id. Up to this many, a
 * scan that compares ids beats a binary search that compares texts. */
enum { LINEAR_SCAN_STATEMENTS = 64 };

static void free_object_index(struct fc_shacl_graph *graph)
{
    free(graph->by_object);
    free(graph->object_starts);
    graph->by_object = nullptr;
    graph->object_starts = nullptr;
}

enum fc_err fc_shacl_graph_index(struct fc_shacl_graph *graph, const struct fc_rdf *rdf)
{
    size_t terms = fc_rdf_term_count(rdf), at = 0;
    free_object_index(graph);
    if (!fc_reserve(graph->starts, graph->starts_cap, terms + 1, 256))
        return FC_E_NOMEM;

    graph->rdf = rdf;
    graph->term_count = (uint32_t)terms;
    graph->all.triples = fc_rdf_all(rdf, &graph->all.count);
    graph->type = fc_rdf_find_iri(rdf, FC_RDF_TYPE);
    graph->subclass_of = fc_rdf_find_iri(rdf, FC_SHACL_RDFS "subClassOf");

    for (size_t id = 0; id <= terms; id++) {
        while (at < graph->all.count && graph->all.triples[at].s < id)
            at++;
        graph->starts[id] = at;
    }
    return FC_OK;
}

/* Copies the statements to `to`, stably sorted by the id of their object or of their predicate.
 * Afterwards, starts[id] is the position of the first statement with that id. `starts` needs two
 * more slots than there are terms. */
static void counting_sort(const struct fc_shacl_graph *graph, const struct fc_rdf_triple *from,
                          bool by_object, struct fc_rdf_triple *to, size_t *starts)
{
    size_t slots = (size_t)graph->term_count + 2;
    memset(starts, 0, slots * sizeof *starts);
    /* Count each id in starts[id + 2]. */
    for (size_t i = 0; i < graph->all.count; i++)
        starts[(size_t)(by_object ? from[i].o : from[i].p) + 2]++;
    /* After summing, starts[id + 1] is where the statements for `id` begin. */
    for (size_t i = 1; i < slots; i++)
        starts[i] += starts[i - 1];
    /* Use that slot as the write position. It ends up where the statements for id + 1 begin. */
    for (size_t i = 0; i < graph->all.count; i++)
        to[starts[(size_t)(by_object ? from[i].o : from[i].p) + 1]++] = from[i];
}

enum fc_err fc_shacl_graph_index_objects(struct fc_shacl_graph *graph)
{
    if (graph->by_object)
        return FC_OK;
    struct fc_rdf_triple *by_predicate = calloc(graph->all.count + 1, sizeof *by_predicate);
    graph->by_object = calloc(graph->all.count + 1, sizeof *graph->by_object);
    graph->object_starts = calloc((size_t)graph->term_count + 2, sizeof *graph->object_starts);
    bool allocated = by_predicate && graph->by_object && graph->object_starts;
    if (allocated) {
        /* Two stable sorts, by predicate and then by object, give the order by object and
         * predicate. */
        counting_sort(graph, graph->all.triples, false, by_predicate, graph->object_starts);
        counting_sort(graph, by_predicate, true, graph->by_object, graph->object_starts);
    } else {
        free_object_index(graph);
    }
    free(by_predicate);
    return allocated ? FC_OK : FC_E_NOMEM;
}

void fc_shacl_graph_finish(struct fc_shacl_graph *graph)
{
    free_object_index(graph);
    free(graph->starts);
    *graph = (struct fc_shacl_graph){};
}

struct fc_shacl_range fc_shacl_graph_about(const struct fc_shacl_graph *graph, fc_rdf_id s)
{
    if (s >= graph->term_count || graph->starts[s] == graph->starts[s + 1])
        return (struct fc_shacl_range){};
    return (struct fc_shacl_range){graph->all.triples + graph->starts[s],
                                   graph->starts[s + 1] - graph->starts[s]};
}

static bool sorts_before(const struct fc_rdf *rdf, fc_rdf_id a, fc_rdf_id b)
{
    return a != b && fc_span_cmp(fc_rdf_term(rdf, a).text, fc_rdf_term(rdf, b).text) < 0;
}

struct fc_shacl_range fc_shacl_graph_outgoing(const struct fc_shacl_graph *graph, fc_rdf_id s,
                                              fc_rdf_id p)
{
    struct fc_shacl_range about = fc_shacl_graph_about(graph, s);
    size_t first = 0;
    if (p == FC_RDF_NONE || about.count == 0)
        return (struct fc_shacl_range){};

    if (about.count > LINEAR_SCAN_STATEMENTS)
        first = fc_lower_bound(i, about.count, sorts_before(graph->rdf, about.triples[i].p, p));
    else
        while (first < about.count && about.triples[first].p != p)
            first++;

    size_t end = first;
    while (end < about.count && about.triples[end].p == p)
        end++;
    return (struct fc_shacl_range){about.triples + first, end - first};
}

struct fc_shacl_range fc_shacl_graph_incoming(const struct fc_shacl_graph *graph, fc_rdf_id o,
                                              fc_rdf_id p)
{
    if (o >= graph->term_count || p == FC_RDF_NONE)
        return (struct fc_shacl_range){};
    const struct fc_rdf_triple *at = graph->by_object + graph->object_starts[o];
    size_t count = graph->object_starts[o + 1] - graph->object_starts[o];
    size_t first = fc_lower_bound(i, count, at[i].p < p);
    return (struct fc_shacl_range){at + first, fc_lower_bound(i, count, at[i].p <= p) - first};
}

enum fc_err fc_shacl_graph_classes(const struct fc_shacl_graph *graph, fc_rdf_id start,
                                   bool subclasses, fc_rdf_id **classes, size_t *count)
{
    bool *seen = calloc((size_t)graph->term_count + 1, sizeof *seen);
    fc_rdf_id *found = seen ? malloc(((size_t)graph->term_count + 1) * sizeof *found) : nullptr;
    size_t end = 0;
    if (found && start != FC_RDF_NONE) {
        found[end++] = start;
        seen[start] = true;
    }

    /* Breadth-first search, with `found` as the queue. */
    for (size_t i = 0; i < end; i++) {
        struct fc_shacl_range links =
            subclasses ? fc_shacl_graph_incoming(graph, found[i], graph->subclass_of)
                       : fc_shacl_graph_outgoing(graph, found[i], graph->subclass_of);
        for (size_t k = 0; k < links.count; k++) {
            fc_rdf_id next = subclasses ? links.triples[k].s : links.triples[k].o;
            if (!seen[next]) {
                seen[next] = true;
                found[end++] = next;
            }
        }
    }

    free(seen);
    *classes = found;
    *count = end;
    return found ? FC_OK : FC_E_NOMEM;
}
