#include "store/rdf/shacl/run/run.h"

#include "store/util/list.h"
#include "store/util/quick_hash.h"

/* The cost of a memo, so that the work limit also bounds memory. */
enum { MEMO_STEPS = 16 };

void fc_shacl_run_stop(struct fc_shacl_run *run, const char *limit)
{
    if (!run->stopped) {
        run->stopped = true;
        run->limit = limit;
    }
}

bool fc_shacl_run_check_alloc(struct fc_shacl_run *run, bool allocated)
{
    if (!allocated)
        run->stopped = run->out_of_memory = true;
    return allocated;
}

void fc_shacl_nodes_push(struct fc_shacl_run *run, struct fc_shacl_nodes *nodes, uint64_t node)
{
    if (fc_list_room(nodes->items, nodes->count, nodes->cap))
        nodes->items[nodes->count++] = node;
    else
        fc_shacl_run_check_alloc(run, false);
}

static fc_shacl_node make_node(enum fc_shacl_origin origin, fc_rdf_id id)
{
    return (uint64_t)origin << 32 | id;
}

static bool has_origin(fc_shacl_node node, enum fc_shacl_origin origin)
{
    return node >> 32 == origin;
}

static const struct fc_rdf *graph_of(const struct fc_shacl_run *run, fc_shacl_node node)
{
    if (has_origin(node, FC_SHACL_IN_DATA))
        return run->data.rdf;
    return has_origin(node, FC_SHACL_IN_SHAPES) ? run->shapes->graph : run->shapes->background.rdf;
}

struct fc_rdf_term fc_shacl_node_term(const struct fc_shacl_run *run, fc_shacl_node node)
{
    return fc_rdf_term(graph_of(run, node), (fc_rdf_id)node);
}

/* Returns the id in `to` of a term of `from`, or FC_RDF_NONE. Blank nodes of different graphs are
 * different, unless `by_label` is set. */
static fc_rdf_id translate_id(struct fc_shacl_run *run, const struct fc_rdf *from, fc_rdf_id id,
                              const struct fc_rdf *to, bool by_label)
{
    if (from == to)
        return id;
    struct fc_rdf_term term = fc_rdf_term(from, id);
    fc_shacl_run_spend_bytes(run, term.text.len + term.datatype.len);
    return term.kind != FC_RDF_BLANK || by_label ? fc_rdf_find(to, &term) : FC_RDF_NONE;
}

fc_rdf_id fc_shacl_node_in_background(struct fc_shacl_run *run, fc_shacl_node node)
{
    if (!run->background || has_origin(node, FC_SHACL_IN_SHAPES))
        return FC_RDF_NONE;
    return translate_id(run, graph_of(run, node), (fc_rdf_id)node, run->background->rdf, false);
}

fc_rdf_id fc_shacl_node_in_shapes(struct fc_shacl_run *run, fc_shacl_node node)
{
    return translate_id(run, graph_of(run, node), (fc_rdf_id)node, run->shapes->graph, false);
}

fc_shacl_node fc_shacl_node_of_background(struct fc_shacl_run *run, fc_rdf_id id)
{
    fc_rdf_id data_id = translate_id(run, run->background->rdf, id, run->data.rdf, false);
    return data_id != FC_RDF_NONE ? data_id : make_node(FC_SHACL_IN_BACKGROUND, id);
}

/* A blank node of the shapes is matched with one of the data by its label, so that a blank
 * sh:targetNode works. Such a target only makes sense if one file is read as both shapes and data,
 * and the node then has the same label in both graphs. */
struct fc_shacl_ids fc_shacl_run_resolve_term(struct fc_shacl_run *run, fc_rdf_id term)
{
    struct fc_shacl_binding *binding = &run->bindings[term];
    const struct fc_rdf *shapes = run->shapes->graph;
    if (binding->serial != run->serial) {
        binding->serial = run->serial;
        binding->ids.data = translate_id(run, shapes, term, run->data.rdf, true);
        binding->ids.background = FC_RDF_NONE;
        if (run->background)
            binding->ids.background = translate_id(run, shapes, term, run->background->rdf, false);
    }
    return binding->ids;
}

fc_shacl_node fc_shacl_node_of_shapes(struct fc_shacl_run *run, fc_rdf_id term)
{
    struct fc_shacl_ids ids = fc_shacl_run_resolve_term(run, term);
    if (ids.data != FC_RDF_NONE)
        return ids.data;
    if (ids.background != FC_RDF_NONE)
        return make_node(FC_SHACL_IN_BACKGROUND, ids.background);
    return make_node(FC_SHACL_IN_SHAPES, term);
}

static uint32_t memo_hash(enum fc_shacl_memo_kind kind, fc_shacl_node node, uint32_t operand)
{
    return (uint32_t)fc_quick_hash((uint64_t)kind << 32 | operand, fc_span(&node, sizeof node));
}

uint32_t fc_shacl_memo_find(const struct fc_shacl_run *run, enum fc_shacl_memo_kind kind,
                            fc_shacl_node node, uint32_t operand)
{
    struct fc_hash_probe probe =
        fc_hash_table_probe(&run->memo_table, memo_hash(kind, node, operand));
    while (fc_hash_probe_next(&probe)) {
        const struct fc_shacl_memo *memo = &run->memos[probe.value];
        if (memo->node == node && memo->operand == operand && memo->kind == kind)
            return probe.value;
    }
    return FC_SHACL_NO_MEMO;
}

uint32_t fc_shacl_memo_add(struct fc_shacl_run *run, enum fc_shacl_memo_kind kind,
                           fc_shacl_node node, uint32_t operand, bool holds)
{
    if (!fc_shacl_run_spend(run, MEMO_STEPS))
        return FC_SHACL_NO_MEMO;
    if (!fc_list_room(run->memos, run->memo_count, run->memo_cap) ||
        fc_hash_table_reserve(&run->memo_table, 1) != FC_OK) {
        fc_shacl_run_check_alloc(run, false);
        return FC_SHACL_NO_MEMO;
    }
    uint32_t index = (uint32_t)run->memo_count++;
    run->memos[index] = (struct fc_shacl_memo){
        .node = node, .operand = operand, .kind = (uint8_t)kind, .holds = holds};
    fc_hash_table_add(&run->memo_table, memo_hash(kind, node, operand), index);
    return index;
}
