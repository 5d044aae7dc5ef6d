/* Latency matrices, with or without names for the columns and the rows. Each cell with a value is
 * an edge from the node of its row to the node of its column. */
#include <stdio.h>
#include <string.h>

#include "sim/import/builder.h"
#include "sim/import/delimited_text.h"
#include "store/util/formula_sign.h"

struct shape {
    size_t rows, columns; /* not counting the header and the row names */
    /* Whether the first row names the columns, and whether the first column names the rows. */
    bool header, row_names;
    bool corner; /* the header has a cell above the row names */
};

/* The index of the first field that holds a value, in a row below the header. */
static size_t first_value_field(const struct shape *shape)
{
    return shape->row_names ? 1 : 0;
}

/* The index of the first field of the header that names a column. */
static size_t first_name_field(const struct shape *shape)
{
    return shape->corner ? 1 : 0;
}

/* Returns false unless the cell is a latency or a missing value, for which `*value` is 0. */
static bool parse_cell(const struct fc_delimited_reader *table, size_t column, double *value)
{
    char scratch[64];
    double unit;
    *value = 0;
    return fc_attribute_is_missing(table->fields[column]) ||
           fc_attribute_parse_measure(
               FC_ROLE_LATENCY, fc_delimited_decimal_field(table, column, scratch), value, &unit);
}

/* Guesses the layout. A cell that is not a number shows a header if it is in the first row, and row
 * names if it is in the first column. For example, with all of header, corner and row names:
 *
 * ms,Bonn,Lyon
 * Bonn,0,9
 * Lyon,9,0 */
static struct shape find_shape(struct fc_span text, const char *separator)
{
    /* `first_row` stays on the first row, while `table` goes on to read the others. */
    struct fc_delimited_reader first_row = {text, separator}, table = {text, separator};
    struct shape shape = {};
    /* `widest` is the largest number of fields in any row after the first. */
    size_t first_row_fields = 0, widest = 0;
    if (fc_delimited_next_row(&first_row) && fc_delimited_next_row(&table))
        first_row_fields = first_row.count;

    /* `first_row_label` is the number in the first field of the second row. If the first row turns
     * out to be a header, that is the label of the first row of values. */
    double value, first_row_label = 0;
    for (size_t i = 1; i < first_row_fields; i++)
        shape.header |= !parse_cell(&first_row, i, &value);

    bool column_repeats_row = first_row_fields > 0; /* the first column repeats the first row */
    while (first_row_fields > 0 && fc_delimited_next_row(&table)) {
        shape.rows++;
        shape.row_names |= !parse_cell(&table, 0, &value);
        column_repeats_row &= shape.rows < first_row_fields &&
                              fc_span_eq(table.fields[0], first_row.fields[shape.rows]);
        if (table.count > widest)
            widest = table.count;
        if (shape.rows == 1)
            first_row_label = value;
    }

    bool square = shape.rows + 1 == first_row_fields;
    /* Detect a header whose names are all numbers, as in these three rows: ",0,1", "0,0,9" and
     * "1,9,0". Its first column repeats its first row, but that is also true of a symmetric matrix
     * without a header. So the corner must also hold a word, or else be empty while the labels
     * start at 0 or 1. */
    if (square && column_repeats_row &&
        (!parse_cell(&first_row, 0, &value) ||
         (first_row.fields[0].len == 0 && first_row_label <= 1)))
        shape.header = true;

    if (shape.header) {
        /* The rows have names too if the table is square, counting its header, or if they have one
         * more field than the header. In the second case there is no corner cell. */
        if (square || widest == first_row_fields + 1)
            shape.row_names = true;
        shape.corner = shape.row_names && widest <= first_row_fields;
        shape.columns = first_row_fields - first_name_field(&shape);
    } else {
        shape.columns =
            (widest > first_row_fields ? widest : first_row_fields) - first_value_field(&shape);
        if (first_row_fields > 0)
            shape.rows++; /* the first row holds values too */
    }
    fc_delimited_finish(&first_row);
    fc_delimited_finish(&table);
    return shape;
}

static bool has_field(const struct fc_delimited_reader *row, size_t from, struct fc_span wanted)
{
    for (size_t i = from; i < row->count; i++)
        if (fc_span_eq(row->fields[i], wanted))
            return true;
    return false;
}

/* Tells a matrix from an edge list.
 *
 * If both rows and columns have names, the two sets of names must overlap. They must share at least
 * two names, and at least half of the smaller set.
 *
 * Otherwise the table must be square, and too large to be square by chance: at least 3 by 3 if its
 * diagonal is zero, or else at least 5 by 5. */
bool fc_import_is_matrix(struct fc_span text, const char *separator)
{
    struct shape shape = find_shape(text, separator);
    struct fc_delimited_reader header = {text, separator}, table = {text, separator};
    size_t rows = 0, shared_names = 0;
    bool numeric = true, zero_diagonal = true;
    bool has_names = shape.header && shape.row_names;
    bool is_candidate = shape.columns >= 2;
    if (is_candidate && shape.header) /* read the header, and skip it in `table` */
        is_candidate = fc_delimited_next_row(&header) && fc_delimited_next_row(&table);

    for (; is_candidate && rows < FC_SAMPLE_ROWS && fc_delimited_next_row(&table); rows++) {
        if (has_field(&header, first_name_field(&shape), table.fields[0]))
            shared_names++;
        for (size_t i = first_value_field(&shape); i < table.count; i++) {
            double value;
            /* A cell that is not a number speaks against a matrix. If rows and columns have names,
             * only field 1 is checked, where an edge list would have its second node. read_row
             * reports any bad cells further right. */
            bool tolerated = has_names && i > 1;
            if (!parse_cell(&table, i, &value) && !tolerated)
                numeric = false;
            if (i - first_value_field(&shape) == rows && value != 0)
                zero_diagonal = false;
        }
    }
    fc_delimited_finish(&header);
    fc_delimited_finish(&table);

    if (!is_candidate || !numeric)
        return false;
    if (has_names && shape.columns == 2)
        return rows == 2 && shared_names == 2;
    if (has_names)
        return shared_names >= 2 &&
               2 * shared_names >= (rows < shape.columns ? rows : shape.columns);
    return shape.rows == shape.columns && shape.columns >= (zero_diagonal ? 3 : 5);
}

/* -- reading ---------------------------------------------------------------------------------- */

/* Finds or adds a node. Drops the apostrophe that keeps a spreadsheet from taking the name for a
 * formula. */
static uint32_t find_or_add_node(struct fc_builder *builder, struct fc_span name)
{
    if (name.len > 1 && name.data[0] == '\'' &&
        (name.data[1] == '\'' || fc_formula_sign_begins(fc_span_from(name, 1))))
        name = fc_span(name.data + 1, name.len - 1);
    return fc_builder_find_or_add_node(builder, name);
}

static const char *latency_unit_name(double unit_us)
{
    if (unit_us < 1)
        return "ns";
    if (unit_us < 1e3)
        return "us";
    return unit_us < 1e6 ? "ms" : "s";
}

/* Adds the attribute under which the cells are passed to the builder, and returns its number. The
 * corner cell, or else the file's name, may give the unit and say that the values are round-trip
 * times. */
static uint16_t add_latency_attribute(struct fc_builder *builder, struct fc_span corner)
{
    uint16_t attribute_id =
        fc_builder_find_or_add_attribute(builder, FC_GRAPH_EDGES, fc_span_str("the matrix"));
    const char *slash = strrchr(builder->file, '/');
    char text[100];
    if (builder->err != FC_OK)
        return 0;

    struct fc_attribute *attribute = &builder->attributes[attribute_id];
    attribute->role = FC_ROLE_LATENCY;
    snprintf(text, sizeof text, "%.*s", corner.len < 99 ? (int)corner.len : 99,
             (const char *)corner.data);
    fc_attribute_infer_unit(attribute, text);
    if (strcmp(text, "latency_us") == 0) /* written by this program */
        return attribute_id;

    bool had_unit = attribute->unit > 0;
    fc_attribute_infer_unit(attribute, slash ? slash + 1 : builder->file);
    if (!had_unit && attribute->unit > 0 && builder->settings.unit[FC_ROLE_LATENCY] == 0)
        fc_builder_note(builder, "latency-unit", 1,
                        "the unit of the matrix is assumed to be %s, as in the file's name; "
                        "state it with --latency-unit (latency_unit in a scenario)",
                        latency_unit_name(attribute->unit));
    if (!attribute->round_trip && builder->settings.round_trip == FC_UNSTATED)
        fc_builder_note(builder, "round-trip", 1,
                        "the matrix is assumed to hold one-way latencies; if they are round-trip "
                        "times, use --round-trip (round_trip in a scenario)");
    return attribute_id;
}

static void read_row(struct fc_builder *builder, const struct fc_delimited_reader *row,
                     const struct shape *shape, uint32_t from, uint16_t attribute)
{
    for (size_t i = first_value_field(shape); i < row->count && builder->err == FC_OK; i++) {
        size_t column = i - first_value_field(shape);
        struct fc_span cell = row->fields[i];
        char scratch[64];
        double value;
        if (!parse_cell(row, i, &value))
            fc_builder_fail(builder, FC_E_FORMAT, "'%.*s' in column %zu is not a latency",
                            cell.len < 30 ? (int)cell.len : 30, (const char *)cell.data, i + 1);
        else if (value > 0 && column >= shape->columns)
            fc_builder_fail(builder, FC_E_FORMAT, "the row has more columns than the header");
        else if (value > 0) /* 0 and -1 are common marks for a missing measurement */
            fc_builder_set_text(builder, attribute,
                                fc_builder_add_edge(builder, from, (uint32_t)column),
                                fc_delimited_decimal_field(row, i, scratch));
    }
}

/* Adds a node for each column, so that column i is node i. */
static void add_columns(struct fc_builder *builder, const struct fc_delimited_reader *header,
                        struct shape *shape)
{
    size_t first = first_name_field(shape);
    while (shape->header && shape->columns > 0 &&
           header->fields[first + shape->columns - 1].len == 0)
        shape->columns--; /* the line ends in a separator */
    for (size_t i = 0; i < shape->columns && builder->err == FC_OK; i++)
        if (!shape->header)
            fc_builder_add_node(builder);
        else if (find_or_add_node(builder, header->fields[first + i]) != i)
            fc_builder_fail(builder, FC_E_FORMAT, "column %zu has the name of an earlier one",
                            first + i + 1);
}

void fc_import_read_matrix(struct fc_builder *builder, struct fc_span text, const char *separator)
{
    struct shape shape = find_shape(text, separator);
    struct fc_delimited_reader table = {text, separator};
    bool by_name = shape.header && shape.row_names;
    builder->directed = FC_YES;
    if (!by_name && shape.rows != shape.columns)
        fc_builder_fail(builder, FC_E_FORMAT,
                        "a matrix without names for both rows and columns must be square, but "
                        "this has %zu rows and %zu columns",
                        shape.rows, shape.columns);
    /* find_shape has already read the header once, so reading it can only fail for lack of
     * memory. */
    if (shape.header && !fc_builder_check_alloc(builder, fc_delimited_next_row(&table))) {
        fc_delimited_finish(&table);
        return;
    }

    builder->line = table.line;
    add_columns(builder, &table, &shape);
    struct fc_span corner = shape.corner && table.count > 0 ? table.fields[0] : fc_span_str("");
    uint16_t latency_attribute = add_latency_attribute(builder, corner);
    uint16_t name_attribute =
        fc_builder_find_or_add_attribute(builder, FC_GRAPH_NODES, fc_span_str("name"));

    for (uint32_t row = 0; builder->err == FC_OK && fc_delimited_next_row(&table); row++) {
        builder->line = table.line;
        if (!by_name && row >= builder->node_count)
            fc_builder_fail(builder, FC_E_FORMAT, "the matrix has more rows than columns");
        if (shape.row_names && !by_name)
            fc_builder_set_text(builder, name_attribute, row, table.fields[0]);
        read_row(builder, &table, &shape,
                 by_name ? find_or_add_node(builder, table.fields[0]) : row, latency_attribute);
    }
    builder->line = 0;
    fc_builder_check_alloc(builder, !table.failed);
    fc_delimited_finish(&table);
}
