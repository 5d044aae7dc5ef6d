/* The state of a validation: its nodes, its work budget, its memo table and its results. */
#ifndef FC_STORE_RDF_SHACL_RUN_RUN_H
#define FC_STORE_RDF_SHACL_RUN_RUN_H

#include "store/rdf/shacl/compiled.h"
#include "store/rdf/shacl/validator.h"
#include "store/util/hash_table.h"

/* A term's graph in the upper half, and its number there in the lower. A term belongs to the first
 * of these graphs that has it, so equal terms are equal nodes. */
typedef uint64_t fc_shacl_node;
enum fc_shacl_origin { FC_SHACL_IN_DATA, FC_SHACL_IN_BACKGROUND, FC_SHACL_IN_SHAPES };
#define FC_SHACL_NO_NODE UINT64_MAX

struct fc_shacl_nodes {
    fc_shacl_node *at;
    size_t count, cap;
};
/* A part of the node stack. It holds positions because the stack moves when it grows. */
struct fc_shacl_set {
    size_t first, count;
};
/* A term's numbers in the data and background graphs; FC_RDF_NONE where it is absent. */
struct fc_shacl_ids {
    fc_rdf_id data, background;
};
struct fc_shacl_binding { /* of a term of the shapes graph */
    uint64_t serial;      /* of the validation for which the rest is valid */
    struct fc_shacl_ids ids;
};

enum fc_shacl_question {
    FC_SHACL_ASK_CONFORMS, /* does the node conform to this shape? */
    FC_SHACL_ASK_SUBCLASS, /* is the node a subclass of this term? */
    FC_SHACL_ASK_TARGETS,  /* which shapes target the instances of the node? */
};
struct fc_shacl_memo {
    fc_shacl_node node;
    uint32_t about; /* the shape or term */
    uint8_t question;
    bool holds;
    bool started, settled, queued; /* for recursive shapes: see evaluate.c */
    size_t first, count;           /* of the targeting shapes; `first` also heads the dependents */
    uint64_t reported;             /* the last target whose results included this one's */
};
#define FC_SHACL_NO_MEMO UINT32_MAX

struct fc_shacl_results {
    struct fc_shacl_result *at;
    size_t count, cap;
    struct fc_shacl_nodes values; /* the value node of each */
    size_t most;                  /* further ones are only counted */
    uint64_t counts[3];
};

struct fc_shacl_run {
    const struct fc_shacl_shapes *shapes;
    struct fc_shacl_graph data;
    const struct fc_shacl_graph *background; /* NULL: none */
    struct fc_shacl_binding *bindings;
    struct fc_regex **regexes; /* this thread's copies, made on first use */
    size_t regex_count;
    uint64_t serial;

    uint64_t steps_left, unchecked;
    bool stopped, failed; /* sticky; `failed`: because memory ran out */
    const char *limit;    /* else why it stopped */

    struct fc_shacl_nodes stack;
    struct fc_shacl_memo *memos;
    size_t memo_count, memo_cap;
    struct fc_hash_table memo_table;
    struct fc_arena arena; /* for the report */
};

void fc_shacl_run_stop(struct fc_shacl_run *run, const char *limit);
/* Stops the run unless `allocated`, which it returns. */
bool fc_shacl_run_allocated(struct fc_shacl_run *run, bool allocated);
/* False: the run has stopped. Nothing computed after that may be reported. */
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
static inline bool fc_shacl_run_scan(struct fc_shacl_run *run, size_t bytes)
{
    return fc_shacl_run_spend(run, 1 + (bytes / 32));
}

void fc_shacl_nodes_push(struct fc_shacl_run *run, struct fc_shacl_nodes *nodes, uint64_t node);

struct fc_rdf_term fc_shacl_node_term(const struct fc_shacl_run *run, fc_shacl_node node);
static inline fc_rdf_id fc_shacl_node_in_data(fc_shacl_node node)
{
    return node >> 32 == FC_SHACL_IN_DATA ? (fc_rdf_id)node : FC_RDF_NONE;
}
/* The node's number in another graph; FC_RDF_NONE. */
fc_rdf_id fc_shacl_node_in_background(struct fc_shacl_run *run, fc_shacl_node node);
fc_rdf_id fc_shacl_node_in_shapes(struct fc_shacl_run *run, fc_shacl_node node);
fc_shacl_node fc_shacl_node_of_background(struct fc_shacl_run *run, fc_rdf_id id);
/* These take a term of the shapes graph. */
struct fc_shacl_ids fc_shacl_run_bind(struct fc_shacl_run *run, fc_rdf_id term);
fc_shacl_node fc_shacl_node_of_shapes(struct fc_shacl_run *run, fc_rdf_id term);

/* These return an index into `memos`, or FC_SHACL_NO_MEMO. */
uint32_t fc_shacl_memo_find(const struct fc_shacl_run *run, enum fc_shacl_question question,
                            fc_shacl_node node, uint32_t about);
uint32_t fc_shacl_memo_add(struct fc_shacl_run *run, enum fc_shacl_question question,
                           fc_shacl_node node, uint32_t about, bool holds);

#endif
