/* Latency matrices, with or without names for the columns and the rows. Each cell with a value is
 * an edge from the node of its row to the node of its column. */
#include <stdio.h>
#include <string.h>

#include "sim/import/builder.h"
#include "sim/import/delimited_text.h"

struct shape {
    size_t rows, columns; /* of values */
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
    struct fc_delimited_reader top = {text, separator}, table = {text, separator};
    struct shape shape = {0};
    size_t top_count = 0, widest = 0; /* the fields of the first row, and of the longest other */
    if (fc_delimited_next_row(&top) && fc_delimited_next_row(&table))
        top_count = top.count;
    double value, first_number = 0;
    for (size_t i = 1; i < top_count; i++)
        shape.header |= !parse_cell(&top, i, &value);

    bool repeats = top_count > 0; /* the first column repeats the first row */
    while (top_count > 0 && fc_delimited_next_row(&table)) {
        shape.rows++;
        shape.row_names |= !parse_cell(&table, 0, &value);
        repeats &= shape.rows < top_count && fc_span_eq(table.fields[0], top.fields[shape.rows]);
        if (table.count > widest)
            widest = table.count;
        if (shape.rows == 1)
            first_number = value;
    }

    bool square = shape.rows + 1 == top_count;
    /* If the nodes' names are numbers, a header is recognised by a word in the corner, or by an
     * empty corner and numbers that start at 0 or 1. */
    if (square && repeats &&
        (!parse_cell(&top, 0, &value) || (top.fields[0].len == 0 && first_number <= 1)))
        shape.header = true;

    if (shape.header) {
        /* The rows have names too if the table is square, counting its header, or if they have one
         * more field than the header. In the second case there is no corner cell. */
        if (square || widest == top_count + 1)
            shape.row_names = true;
        shape.corner = shape.row_names && widest <= top_count;
        shape.columns = top_count - first_name_field(&shape);
    } else {
        shape.columns = (widest > top_count ? widest : top_count) - first_value_field(&shape);
        if (top_count > 0)
            shape.rows++; /* the first row holds values too */
    }
    fc_delimited_finish(&top);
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

/* Tells a matrix from an edge list. If both rows and columns have names, at least two names, and
 * half of those on the shorter side, must appear on both sides. Otherwise the table must be square,
 * and too large to be so by chance: 3 by 3 if its diagonal is zero, or else 5 by 5. */
bool fc_import_is_matrix(struct fc_span text, const char *separator)
{
    struct shape shape = find_shape(text, separator);
    struct fc_delimited_reader header = {text, separator}, table = {text, separator};
    size_t rows = 0, matches = 0;
    bool numeric = true, zero_diagonal = true;
    bool has_names = shape.header && shape.row_names;
    bool is_candidate = shape.columns >= 2;
    if (is_candidate && shape.header) /* read the header, and skip it in `table` */
        is_candidate = fc_delimited_next_row(&header) && fc_delimited_next_row(&table);

    for (; is_candidate && rows < FC_SAMPLE_ROWS && fc_delimited_next_row(&table); rows++) {
        if (has_field(&header, first_name_field(&shape), table.fields[0]))
            matches++;
        for (size_t i = first_value_field(&shape); i < table.count; i++) {
            double value;
            /* Field 1 must be a number, since that is where an edge list has its second name. Where
             * names identify the matrix, bad cells further right are left for read_row to
             * report. */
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
        return rows == 2 && matches == 2;
    if (has_names)
        return matches >= 2 && 2 * matches >= (rows < shape.columns ? rows : shape.columns);
    return shape.rows == shape.columns && shape.columns >= (zero_diagonal ? 3 : 5);
}

/* -- reading ---------------------------------------------------------------------------------- */

/* Finds or adds a node. Drops the apostrophe that keeps a spreadsheet from taking the name for a
 * formula. */
static uint32_t find_or_add_node(struct fc_builder *builder, struct fc_span name)
{
    if (name.len > 1 && name.data[0] == '\'' && strchr("=+-@'", name.data[1]))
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

/* The corner cell and the name of the file may tell the unit and the kind of latency. */
static uint16_t add_latency_attribute(struct fc_builder *builder, struct fc_span corner)
{
    uint16_t attribute_id =
        fc_builder_attribute(builder, FC_GRAPH_EDGES, fc_span_str("the matrix"));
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
    if (shape.header && !fc_builder_check_alloc(builder, fc_delimited_next_row(&table))) {
        fc_delimited_finish(&table);
        return;
    }

    builder->line = table.line;
    add_columns(builder, &table, &shape);
    struct fc_span corner = shape.corner && table.count > 0 ? table.fields[0] : fc_span_str("");
    uint16_t values = add_latency_attribute(builder, corner);
    uint16_t name = fc_builder_attribute(builder, FC_GRAPH_NODES, fc_span_str("name"));

    for (uint32_t row = 0; builder->err == FC_OK && fc_delimited_next_row(&table); row++) {
        builder->line = table.line;
        if (!by_name && row >= builder->node_count)
            fc_builder_fail(builder, FC_E_FORMAT, "the matrix has more rows than columns");
        if (shape.row_names && !by_name)
            fc_builder_set_text(builder, name, row, table.fields[0]);
        read_row(builder, &table, &shape,
                 by_name ? find_or_add_node(builder, table.fields[0]) : row, values);
    }
    builder->line = 0;
    fc_builder_check_alloc(builder, !table.failed);
    fc_delimited_finish(&table);
}
