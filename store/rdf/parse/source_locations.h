/* Source locations of RDF statements, for reports that point into the input. A parser records them
 * only if it is given this table (struct fc_rdf_from).
 *
 * Call fc_rdf_lines_begin for each input file, and then read the file. Afterwards, call
 * fc_rdf_lines_select once to build an index, and fc_rdf_lines_find for each lookup. */
#ifndef FC_STORE_RDF_PARSE_SOURCE_LOCATIONS_H
#define FC_STORE_RDF_PARSE_SOURCE_LOCATIONS_H

#include "store/rdf/graph/rdf.h"

/* The line of one statement. If the triple's `p` and `o` are FC_RDF_NONE, it is instead the line on
 * which the description of the subject begins. */
struct fc_rdf_line {
    struct fc_rdf_triple triple;
    uint32_t line; /* 0 if unknown */
};

/* An input file. */
struct fc_rdf_source {
    const char *name;  /* borrowed */
    size_t first_item; /* the index in `items` of its first location */
    bool is_table;     /* it is a spreadsheet, so line numbers are row numbers */
};

/* The table of locations. Start with a zeroed struct, and free it with fc_rdf_lines_finish. */
struct fc_rdf_lines {
    struct fc_rdf_line *items; /* in the order of recording */
    size_t count, cap;
    struct fc_rdf_source *sources;
    size_t source_count;
    /* For fc_rdf_lines_mark: how many statements the graph had at the last call, and the row that
     * was given then. */
    size_t marked;
    uint32_t row;
    bool failed; /* out of memory; sticky */
    /* The index that fc_rdf_lines_select builds. Both arrays hold positions in `items`, and share
     * one allocation. `order` has all selected items, sorted by statement. `starts` has the
     * earliest item of each selected subject. */
    size_t *order;
    size_t *starts;
    size_t order_count, start_count;
};

void fc_rdf_lines_finish(struct fc_rdf_lines *lines);

/* Starts a file whose statements are added to `rdf`. This and the next two functions do nothing if
 * `lines` is NULL. */
void fc_rdf_lines_begin(struct fc_rdf_lines *lines, const struct fc_rdf *rdf, const char *name);

/* Records the line of a statement, for parsers. */
void fc_rdf_lines_add(struct fc_rdf_lines *lines, struct fc_rdf_triple triple, uint32_t line);

/* For converters of spreadsheets, which add statements to `rdf` directly. Call this before each
 * row, with its number, or with 0 for statements that come from no row. Each call records the
 * statements that were added since the previous one, so end with a call for row 0. */
void fc_rdf_lines_mark(struct fc_rdf_lines *lines, const struct fc_rdf *rdf, uint32_t row);

/* Prepares lookups for the subjects in `subjects`, a bitmap indexed by term id, or for all if it is
 * NULL. Returns FC_E_NOMEM if memory runs out now or ran out while recording. */
enum fc_err fc_rdf_lines_select(struct fc_rdf_lines *lines, const uint8_t *subjects);

struct fc_rdf_location {
    const char *file; /* NULL if unknown */
    uint32_t line;    /* 0 if unknown */
    bool is_row;      /* `line` is a row of a table */
};

/* Returns where a statement is. If the object is FC_RDF_NONE, returns where the property's last
 * value is. If the property is FC_RDF_NONE too, or there is no such statement, returns where the
 * subject's description begins. Call fc_rdf_lines_select first. */
struct fc_rdf_location fc_rdf_lines_find(const struct fc_rdf_lines *lines,
                                         struct fc_rdf_triple triple);

#endif
