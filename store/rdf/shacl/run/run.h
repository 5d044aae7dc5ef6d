/* The state of one SHACL validation, a "run": its nodes, its work budget in steps, its table of
 * memoised answers ("memos") and its results.
 *
 * Three graphs take part, each with its own term ids: the data being validated, the background
 * (vocabularies that count as part of the data), and the shapes. */
#ifndef FC_STORE_RDF_SHACL_RUN_RUN_H
#define FC_STORE_RDF_SHACL_RUN_RUN_H

#include "store/rdf/shacl/compiled.h"
#include "store/rdf/shacl/validator.h"
#include "store/util/hash_table.h"

/* A node identifies a term of any of the three graphs. The upper 32 bits say which graph (enum
 * fc_shacl_origin), and the lower 32 bits are the term's id there. If several graphs have the term,
 * the first in the enum is used, so that equal terms are always equal nodes. FC_SHACL_IN_DATA is 0,
 * so an id of the data graph can be used as a node without conversion. */
typedef uint64_t fc_shacl_node;
enum fc_shacl_origin { FC_SHACL_IN_DATA, FC_SHACL_IN_BACKGROUND, FC_SHACL_IN_SHAPES };
static constexpr uint64_t FC_SHACL_NO_NODE = UINT64_MAX;

/* A growable array of nodes. It is also used for indexes of memos and shapes. */
struct fc_shacl_nodes {
    fc_shacl_node *items;
    size_t count, cap;
};

/* A set of nodes, stored as a range of the run's `stack`. It holds positions and not pointers,
 * because the stack moves when it grows. */
struct fc_shacl_set {
    size_t first, count;
};

/* A term's numbers in the data and background graphs; FC_RDF_NONE where it is absent. */
struct fc_shacl_ids {
    fc_rdf_id data, background;
};

/* Constraints name classes and predicates by their ids in the shapes graph. A binding caches the
 * ids that one such term has in the other two graphs. A run is reused for many data graphs, so the
 * binding is valid only while its `serial` equals the run's. */
struct fc_shacl_binding {
    uint64_t serial;
    struct fc_shacl_ids ids;
};

enum fc_shacl_memo_kind {
    FC_SHACL_MEMO_CONFORMS, /* does the node conform to this shape? */
    FC_SHACL_MEMO_SUBCLASS, /* is the node a subclass of this term? */
    FC_SHACL_MEMO_TARGETS,  /* the node is a class: which shapes target its instances? */
};

/* A memoised answer about one node. Its key is `node`, `operand` and `kind`. */
struct fc_shacl_memo {
    fc_shacl_node node;
    /* For CONFORMS, the index of the shape. For SUBCLASS, the id of the superclass in the shapes
     * graph. For TARGETS, 0. */
    uint32_t operand;
    uint8_t kind; /* an enum fc_shacl_memo_kind */
    bool holds;   /* the answer, for CONFORMS and SUBCLASS */
    /* The state of the solver for recursive shapes (evaluate.c). `started` means that the
     * evaluation has begun, and `settled` that it has ended. `queued` means that it must be
     * repeated, because it assumed that another node conforms, and that node has since failed. */
    bool started, settled, queued;
    /* For TARGETS, these are the answer: a range of the array `class_shapes` (tasks.h). For
     * CONFORMS with a recursive shape, `first` is instead the head of the list of memos that relied
     * on this answer (`dependents` in internal.h). */
    size_t first, count;
    /* The number of the last call of fc_shacl_evaluate that reported this node for this shape. */
    uint64_t reported;
};

static constexpr uint32_t FC_SHACL_NO_MEMO = UINT32_MAX;

struct fc_shacl_results {
    struct fc_shacl_result *items;
    size_t count, cap;
    struct fc_shacl_nodes values; /* the value node of each */
    size_t count_max;             /* further results are only counted */
    uint64_t counts[3];           /* by enum fc_shacl_severity */
};

struct fc_shacl_run {
    const struct fc_shacl_shapes *shapes;
    struct fc_shacl_graph data;
    const struct fc_shacl_graph *background; /* NULL if there is none, or it is the data graph */
    struct fc_shacl_binding *bindings;       /* by term of the shapes graph */
    struct fc_regex **regexes;               /* this thread's copies, made on first use */
    size_t regex_count;
    uint64_t serial; /* incremented for each validation */

    /* What is left of the work budget, and how often a constraint or target that cannot be checked,
     * such as one in SPARQL, applied or may have applied. */
    uint64_t steps_left, unchecked;
    bool stopped, out_of_memory; /* both are sticky; running out of memory also stops the run */
    const char *limit;           /* the limit that stopped the run, or NULL */

    struct fc_shacl_nodes stack; /* holds the sets of value nodes */
    struct fc_shacl_memo *memos;
    size_t memo_count, memo_cap;
    struct fc_hash_table memo_table; /* maps a memo's key to its index in `memos` */
    struct fc_arena arena;           /* for the report */
};

/* Stops the run because of a limit, which the constant string `limit` describes. */
void fc_shacl_run_stop(struct fc_shacl_run *run, const char *limit);

/* Stops the run as out of memory unless `allocated` is true. Returns `allocated`. */
bool fc_shacl_run_check_alloc(struct fc_shacl_run *run, bool allocated);

/* Charges steps to the work limit. Returns false if the run has stopped; nothing computed after
 * that may be reported. */
static inline bool fc_shacl_run_spend(struct fc_shacl_run *run, uint64_t steps)
{
    if (steps > run->steps_left) {
        run->steps_left = 0;
        fc_shacl_run_stop(run, "the work limit was reached");
    } else {
        run->steps_left -= steps;
    }
    return !run->stopped;
}

/* Spends the steps for reading a text. */
static inline bool fc_shacl_run_spend_bytes(struct fc_shacl_run *run, size_t bytes)
{
    return fc_shacl_run_spend(run, 1 + (bytes / 32));
}

/* Stops the run if memory runs out. */
void fc_shacl_nodes_push(struct fc_shacl_run *run, struct fc_shacl_nodes *nodes, uint64_t node);

struct fc_rdf_term fc_shacl_node_term(const struct fc_shacl_run *run, fc_shacl_node node);

/* The next three functions return the node's id in one graph, or FC_RDF_NONE. */
static inline fc_rdf_id fc_shacl_node_in_data(fc_shacl_node node)
{
    return node >> 32 == FC_SHACL_IN_DATA ? (fc_rdf_id)node : FC_RDF_NONE;
}

fc_rdf_id fc_shacl_node_in_background(struct fc_shacl_run *run, fc_shacl_node node);
fc_rdf_id fc_shacl_node_in_shapes(struct fc_shacl_run *run, fc_shacl_node node);

/* Returns the node for an id of the background graph. */
fc_shacl_node fc_shacl_node_of_background(struct fc_shacl_run *run, fc_rdf_id id);

/* Looks up a term of the shapes graph in the other two, once per validation. */
struct fc_shacl_ids fc_shacl_run_resolve_term(struct fc_shacl_run *run, fc_rdf_id term);

/* Returns the node for an id of the shapes graph. */
fc_shacl_node fc_shacl_node_of_shapes(struct fc_shacl_run *run, fc_rdf_id term);

/* These return an index into `memos`, or FC_SHACL_NO_MEMO if there is no such memo, or none can be
 * added because the run has stopped. */
uint32_t fc_shacl_memo_find(const struct fc_shacl_run *run, enum fc_shacl_memo_kind kind,
                            fc_shacl_node node, uint32_t operand);
uint32_t fc_shacl_memo_add(struct fc_shacl_run *run, enum fc_shacl_memo_kind kind,
                           fc_shacl_node node, uint32_t operand, bool holds);

#endif
