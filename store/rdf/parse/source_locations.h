/* Source locations of statements, for reports that point into the input. A parser records them only
 * if it is given this table (struct fc_rdf_from). */
#ifndef FC_STORE_RDF_PARSE_SOURCE_LOCATIONS_H
#define FC_STORE_RDF_PARSE_SOURCE_LOCATIONS_H

#include "store/rdf/graph/rdf.h"

/* The location of one statement. */
struct fc_rdf_line {
    struct fc_rdf_triple triple; /* p and o are FC_RDF_NONE where a node's description begins */
    uint32_t line;               /* 0 if unknown */
};

/* An input file. */
struct fc_rdf_source {
    const char *name; /* borrowed */
    size_t first;     /* the index of its first item */
    bool rows;        /* its lines are the rows of a table */
};

/* The table of locations. Start with a zeroed struct, and free it with fc_rdf_lines_finish. */
struct fc_rdf_lines {
    struct fc_rdf_line *items; /* in the order of recording */
    size_t count, cap;
    struct fc_rdf_source *sources;
    size_t source_count;
    size_t marked;  /* statements of the graph that fc_rdf_lines_mark has seen */
    uint32_t row;   /* the row that later statements come from */
    bool failed;    /* out of memory; sticky */
    size_t *order;  /* indexes of the items that fc_rdf_lines_select chose, sorted by statement */
    size_t *starts; /* the first item of each of their subjects; in the same allocation */
    size_t order_count, start_count;
};

void fc_rdf_lines_finish(struct fc_rdf_lines *lines);

/* Starts a file whose statements are added to `rdf`. This and the next two functions do nothing if
 * `lines` is NULL. */
void fc_rdf_lines_begin(struct fc_rdf_lines *lines, const struct fc_rdf *rdf, const char *name);

/* Records the line of a statement, for parsers. */
void fc_rdf_lines_add(struct fc_rdf_lines *lines, struct fc_rdf_triple triple, uint32_t line);

/* For converters: the statements that are added to `rdf` from now on come from this row of a table,
 * or from none if it is 0. They are recorded by the next call, so end with a call for row 0. */
void fc_rdf_lines_mark(struct fc_rdf_lines *lines, const struct fc_rdf *rdf, uint32_t row);

/* Prepares lookups for the subjects in `subjects`, a bitmap indexed by term id, or for all if it is
 * NULL. Returns FC_E_NOMEM if memory runs out now or ran out while recording. */
FC_MUST_USE enum fc_err fc_rdf_lines_select(struct fc_rdf_lines *lines, const uint8_t *subjects);

struct fc_rdf_location {
    const char *file; /* NULL if unknown */
    uint32_t line;    /* 0 if unknown */
    bool row;         /* `line` is a row of a table */
};

/* Returns where a statement is. If the object is FC_RDF_NONE, returns where the property's last
 * value is. If the property is FC_RDF_NONE too, or there is no such statement, returns where the
 * subject's description begins. Call fc_rdf_lines_select first. */
struct fc_rdf_location fc_rdf_lines_find(const struct fc_rdf_lines *lines,
                                         struct fc_rdf_triple triple);

#endif
