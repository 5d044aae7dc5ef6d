/* SHACL Core validator. Each thread needs its own; reuse it, because it keeps its memory. */
#ifndef FC_STORE_RDF_SHACL_VALIDATOR_H
#define FC_STORE_RDF_SHACL_VALIDATOR_H

#include "store/rdf/shacl/shapes.h"

/* Validation counts its work in steps, and stops at a limit. The default limit is
 * FC_SHACL_STEPS_MAX, plus FC_SHACL_STATEMENT_STEPS_MAX for each statement of the data graph. */
enum { FC_SHACL_STEPS_MAX = 5 * 1000 * 1000, FC_SHACL_STATEMENT_STEPS_MAX = 1000 };

/* A "detail" is a nested result that explains another. These limit how many details a result has,
 * and how deeply they nest. Details only help the person who reads a report, and may be incomplete:
 * none are added once a limit has been reached. */
enum { FC_SHACL_DETAILS_KEPT = 64, FC_SHACL_DETAIL_LEVELS = 4 };

/* One failed constraint (sh:ValidationResult). */
struct fc_shacl_result {
    const struct fc_shacl_shape *shape;           /* sh:sourceShape; has severity and messages */
    const struct fc_shacl_constraint *constraint; /* the component and its parameters */
    const struct fc_shacl_path *path;             /* sh:resultPath, or NULL */
    /* The node that was validated, and its offending value. `value.kind` is 0 if there is no
     * sh:value. */
    struct fc_rdf_term focus, value;
    /* Their ids in the data graph, or FC_RDF_NONE for a term that is not in it. */
    fc_rdf_id focus_id, value_id;
    /* For the count constraints and sh:uniqueLang, the number of values found. For sh:xone, the
     * number of shapes that matched. */
    uint64_t found;
    struct fc_span language; /* the repeated tag, for sh:uniqueLang */
    /* For sh:node, sh:and, sh:or and sh:xone: why the value fails the shapes that the constraint
     * lists (sh:detail). */
    const struct fc_shacl_result *details;
    size_t detail_count;
    /* In a detail, which of those shapes it belongs to, as an index into the parent's
     * `constraint->shapes`. */
    uint32_t member;
};

enum fc_shacl_outcome {
    FC_SHACL_CONFORMS,   /* no result of any severity: sh:conforms is true */
    FC_SHACL_FAILS,      /* there are results, perhaps only warnings: see `counts` */
    FC_SHACL_INCOMPLETE, /* a limit was reached: the results are right, but there may be more */
};

struct fc_shacl_report {
    enum fc_shacl_outcome outcome;
    const struct fc_shacl_result *results; /* grouped by the target's focus node, in data order */
    size_t result_count;
    uint64_t counts[3];   /* by enum fc_shacl_severity, including results that were not kept */
    uint64_t focus_count; /* nodes that a target selected; 0: no shape applies to this data */
    /* Non-zero if some of the data may have escaped checking, because a shape is malformed or uses
     * features outside SHACL Core. fc_shacl_notices lists such shapes. */
    uint64_t unchecked;
    uint64_t work; /* steps taken */
    /* If incomplete: which limit was reached, and in which shape, which may be NULL. */
    const char *limit;
    const struct fc_shacl_shape *limit_shape;
};

struct fc_shacl_options { /* all zero is the default */
    uint64_t work_max;    /* in steps; 0: the default limit */
    size_t results_max;   /* further results are only counted; 0: keep all */
    bool no_details;
    /* Lets several threads share one large graph. The nodes to validate are split into `parts`
     * slices, and this call validates only slice number `part`, counted from 0. The reports of all
     * slices add up to the whole report, in order. Each slice has the whole work limit. */
    uint32_t part, parts;
};

struct fc_shacl_validator;

/* The shapes must outlive the validator. Can fail with FC_E_NOMEM. */
enum fc_err fc_shacl_validator_create(const struct fc_shacl_shapes *shapes,
                                      struct fc_shacl_validator **validator);
void fc_shacl_validator_destroy(struct fc_shacl_validator *validator); /* NULL is fine */

/* Validates the default graph of `data`, which is sorted (fc_rdf_sort) and is only read. `options`
 * may be NULL. The report is valid until the next call, and while `data` is unchanged. It depends
 * only on the arguments and the shapes, never on earlier calls or a clock. Can fail with
 * FC_E_NOMEM. */
enum fc_err fc_shacl_validate(struct fc_shacl_validator *validator, const struct fc_rdf *data,
                              const struct fc_shacl_options *options,
                              struct fc_shacl_report *report);

#endif
