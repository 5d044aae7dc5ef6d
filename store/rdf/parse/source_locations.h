/* Source locations of statements, for reports that point into the input. A parser records them only
 * if it is given this table (struct fc_rdf_from). */
#ifndef FC_STORE_RDF_PARSE_SOURCE_LOCATIONS_H
#define FC_STORE_RDF_PARSE_SOURCE_LOCATIONS_H

#include "store/rdf/graph/rdf.h"

struct fc_rdf_line {
    struct fc_rdf_triple triple; /* p and o are FC_RDF_NONE where a node's description begins */
    uint32_t line;               /* 0: unknown */
};
struct fc_rdf_source {
    const char *name; /* borrowed */
    size_t first;     /* its first item */
    bool rows;        /* its lines are the rows of a table */
};
struct fc_rdf_lines { /* all zero is empty */
    struct fc_rdf_line *items;
    size_t count, cap;
    struct fc_rdf_source *sources;
    size_t source_count;
    size_t marked; /* statements of the graph that fc_rdf_lines_mark has seen */
    uint32_t row;
    bool failed;    /* out of memory; sticky */
    size_t *order;  /* the items that fc_rdf_lines_select chose */
    size_t *starts; /* the first item of each of their subjects; in the same allocation */
    size_t order_count, start_count;
};
void fc_rdf_lines_finish(struct fc_rdf_lines *lines);

/* In these three, `lines` may be NULL. Starts a file whose statements are added to `rdf`. */
void fc_rdf_lines_begin(struct fc_rdf_lines *lines, const struct fc_rdf *rdf, const char *name);
/* For parsers. */
void fc_rdf_lines_add(struct fc_rdf_lines *lines, struct fc_rdf_triple triple, uint32_t line);
/* For converters: the statements that are added to `rdf` from now on come from this row of a table.
 * Row 0: from nowhere in particular; that must also follow the last statement. */
void fc_rdf_lines_mark(struct fc_rdf_lines *lines, const struct fc_rdf *rdf, uint32_t row);

/* Prepares lookups for the subjects whose bit is set in `subjects`, which has a bit for each term.
 * NULL: for all. FC_E_NOMEM, also if recording failed. */
FC_MUST_USE enum fc_err fc_rdf_lines_select(struct fc_rdf_lines *lines, const uint8_t *subjects);

struct fc_rdf_location {
    const char *file; /* NULL: unknown */
    uint32_t line;    /* 0: unknown */
    bool row;
};
/* Where a statement is. Without an object (FC_RDF_NONE), where the property's last value is.
 * Without a property, or if there is no such statement, where the subject's description begins. */
struct fc_rdf_location fc_rdf_lines_find(const struct fc_rdf_lines *lines,
                                         struct fc_rdf_triple triple);

#endif
