/* Edge lists, including those of CAIDA (AS relationships) and SNAP. A row is an edge, or one name
 * that declares a node. Nodes are numbered in the order in which they appear. */
#include <stdio.h>

#include "sim/import/builder.h"
#include "sim/import/delimited_text.h"
#include "store/util/ascii.h"
#include "store/util/list.h"

struct columns {
    size_t from, to;      /* the columns of an edge's ends */
    uint16_t *attributes; /* the builder's attribute number for each column */
    size_t count, cap;
    bool named; /* a header has named the columns */
};

/* Whether the field is a number, with or without a unit of time or speed. */
static bool is_number(struct fc_span field)
{
    double number, unit;
    return fc_attribute_parse_measure(FC_ROLE_LATENCY, field, &number, &unit) ||
           fc_attribute_parse_measure(FC_ROLE_BANDWIDTH, field, &number, &unit);
}

static bool is_numeric_column(const struct fc_delimited_reader *table, size_t column)
{
    char scratch[64];
    return column < table->count && is_number(fc_delimited_decimal_field(table, column, scratch));
}

/* -- detection -------------------------------------------------------------------------------- */

/* The comments before the first row. */
static struct fc_span preamble(struct fc_span text)
{
    struct fc_delimited_reader table = {text, " "};
    if (fc_delimited_next_row(&table))
        text.len = (size_t)(table.raw.data - text.data);
    fc_delimited_finish(&table);
    return text;
}

/* Whether the rows are CAIDA's relationships between autonomous systems (AS):
 * "provider|customer|-1" and "peer|peer|0". Older files also use 1 and 2. */
static bool has_relationships(struct fc_span text, const char *separator)
{
    struct fc_delimited_reader table = {text, separator};
    bool fits = true, negative = false;
    unsigned rows = 0;
    for (; fits && rows < FC_SAMPLE_ROWS && fc_delimited_next_row(&table); rows++) {
        double as_number, kind = 0;
        fits = table.count >= 3 && fc_attribute_parse_number(table.fields[0], &as_number) &&
               fc_attribute_parse_number(table.fields[2], &kind) &&
               (kind == -1 || kind == 0 || kind == 1 || kind == 2);
        negative |= kind < 0;
    }
    fc_delimited_finish(&table);
    /* The values 0, 1 and 2 could be weights, so require a -1 or CAIDA's separator as well. */
    return fits && rows > 0 && (negative || strcmp(separator, "|") == 0);
}

enum fc_format fc_edge_list_format(struct fc_span text, const char *separator)
{
    struct fc_span comments = preamble(text);
    if (fc_span_contains(comments, "FromNodeId") ||
        (fc_span_contains(comments, "Nodes: ") && fc_span_contains(comments, "Edges: ")))
        return FC_FORMAT_SNAP;
    return has_relationships(text, separator) ? FC_FORMAT_CAIDA : FC_FORMAT_EDGES;
}

/* -- the header ------------------------------------------------------------------------------- */

/* Finds the ends of an edge by their usual column names. */
static bool find_endpoint_columns(const struct fc_delimited_reader *row, struct columns *columns)
{
    static const char *const pairs[][2] = {{"source", "target"}, {"source", "destination"},
                                           {"source", "dest"},   {"src", "dst"},
                                           {"src", "dest"},      {"from", "to"},
                                           {"node_a", "node_b"}, {"origin", "destination"},
                                           {"node_1", "node_2"}, {"from_node_id", "to_node_id"},
                                           {"id_1", "id_2"},     {"source_id", "target_id"},
                                           {"as1", "as2"},       {"from_node", "to_node"}};
    for (size_t i = 2; i < row->count; i++)
        if (is_numeric_column(row, i))
            return false; /* "src dst 500" is an edge */

    for (size_t pair = 0; pair < sizeof pairs / sizeof pairs[0]; pair++) {
        size_t from = SIZE_MAX, to = SIZE_MAX;
        for (size_t i = 0; i < row->count; i++) {
            char words[32];
            fc_attribute_snake_case(row->fields[i], words, sizeof words);
            if (strcmp(words, pairs[pair][0]) == 0)
                from = i;
            if (strcmp(words, pairs[pair][1]) == 0)
                to = i;
        }
        if (from != SIZE_MAX && to != SIZE_MAX) {
            columns->from = from;
            columns->to = to;
            return true;
        }
    }
    return false;
}

/* Guesses whether the first row is a header. Either of two signs is enough:
 * - Its first two fields are words, while all sampled rows below it have numeric node identifiers
 *   there.
 * - It starts with a word, and one of its later fields is a word above a number in the second
 *   row. */
static bool looks_like_header(const struct fc_delimited_reader *first)
{
    struct fc_delimited_reader next = {first->rest, first->separator};
    bool words_over_ids =
        first->count >= 2 && !is_number(first->fields[0]) && !is_number(first->fields[1]);
    bool words_over_values = false;
    unsigned rows = 0;
    for (; rows < FC_SAMPLE_ROWS && fc_delimited_next_row(&next); rows++) {
        words_over_ids &= is_numeric_column(&next, 0) && is_numeric_column(&next, 1);
        for (size_t i = 2; rows == 0 && i < first->count; i++)
            words_over_values |= is_numeric_column(&next, i) && !is_numeric_column(first, i) &&
                                 !fc_attribute_is_missing(first->fields[i]);
    }
    fc_delimited_finish(&next);
    return (words_over_values && !is_number(first->fields[0])) || (words_over_ids && rows > 0);
}

static void add_column(struct fc_builder *builder, struct columns *columns, struct fc_span name)
{
    uint16_t attribute = fc_builder_find_or_add_attribute(builder, FC_GRAPH_EDGES, name);
    if (fc_builder_check_alloc(builder,
                               fc_list_room(columns->attributes, columns->count, columns->cap)))
        columns->attributes[columns->count++] = attribute;
}

/* Creates an attribute for each column of the header. The attribute's role follows from its name.
 * If the user chose a column for a measure by its number, counted from 1, that choice overrides the
 * name. */
static void name_columns(struct fc_builder *builder, const struct fc_delimited_reader *header,
                         struct columns *columns)
{
    columns->named = true;
    for (size_t i = 0; i < header->count; i++) {
        add_column(builder, columns, header->fields[i]);
        for (int role = 0; role < FC_MEASURES && builder->err == FC_OK; role++) {
            const char *choice = builder->settings.attribute[role];
            struct fc_attribute *attribute = &builder->attributes[columns->attributes[i]];
            double number;
            if (choice && fc_attribute_parse_number(fc_span_str(choice), &number) &&
                number == (double)i + 1) {
                attribute->role = (enum fc_role)role;
                fc_attribute_infer_unit(attribute, attribute->name);
            }
        }
    }
}

/* Whether a comment is a header. It is if it starts with "a b" and has a third word. It also is if
 * it has one word for each column, and the first two are usual names for the ends of an edge. */
static bool is_comment_header(const struct fc_delimited_reader *header, size_t column_count)
{
    struct columns ends = {};
    if (header->count < 3)
        return false;
    if (fc_ascii_eq(header->fields[0], "a") && fc_ascii_eq(header->fields[1], "b"))
        return true;
    return header->count == column_count && find_endpoint_columns(header, &ends) && ends.from < 2 &&
           ends.to < 2;
}

/* A header in a comment: "# source target delay_ms", or "# text: a b latency_us". */
static void read_comment_header(struct fc_builder *builder, const struct fc_delimited_reader *first,
                                struct columns *columns)
{
    struct fc_delimited_reader header = {first->comment, first->separator};
    const uint8_t *colon =
        header.rest.len > 0 ? memrchr(header.rest.data, ':', header.rest.len) : nullptr;
    if (colon)
        header.rest = fc_span(colon + 1, header.rest.len - (size_t)(colon + 1 - header.rest.data));
    if (fc_delimited_next_row(&header) && is_comment_header(&header, first->count))
        name_columns(builder, &header, columns);
    fc_delimited_finish(&header);
}

/* Some edge lists begin with a row that holds the numbers of nodes and edges, such as "100 250".
 * Returns true, and adds a note, if the second number equals the number of rows that follow.
 * Numbers below 10 are not considered, because a real edge could match by chance. Fails the builder
 * if the file turns out to be in the Inet format. */
static bool check_for_counts_row(struct fc_builder *builder,
                                 const struct fc_delimited_reader *first)
{
    struct fc_delimited_reader next = {first->rest, first->separator};
    double nodes, edges, rows = 0;
    if (first->count != 2 || !fc_attribute_parse_number(first->fields[0], &nodes) ||
        !fc_attribute_parse_number(first->fields[1], &edges) || nodes < 10 || edges < 10)
        return false;
    while (fc_delimited_next_row(&next))
        rows++;
    fc_delimited_finish(&next);
    /* An Inet file starts with the same two numbers, but then has a row per node before its
     * edges. */
    if (rows == nodes + edges)
        fc_builder_fail(builder, FC_E_FORMAT,
                        "the Inet format is not supported; remove the first %g lines to get an "
                        "edge list",
                        nodes + 1);
    /* The note is added only if the comparison holds, since a count of 0 adds none. */
    fc_builder_note(builder, "header-row", rows == edges,
                    "line %u is assumed to hold the numbers of nodes and edges", first->line);
    return rows == edges;
}

/* Names the columns after the first row or the comment above it. Returns true if the first row is a
 * header, not data. */
static bool read_header(struct fc_builder *builder, const struct fc_delimited_reader *first,
                        struct columns *columns)
{
    if (fc_ascii_begins(first->raw, "node,name,country,latitude"))
        fc_builder_fail(builder, FC_E_FORMAT,
                        "this is a list of sites, which has no edges; convert to GraphML instead");
    if (builder->format == FC_FORMAT_EDGES && check_for_counts_row(builder, first))
        return true;

    read_comment_header(builder, first, columns);
    /* A single name below a header in a comment declares a node. */
    if (columns->named && first->count == 1)
        return false;
    /* A row with the usual names for an edge's ends is always a header. Other headers have to be
     * guessed, which is done only if no comment has named the columns. */
    if (!find_endpoint_columns(first, columns)) {
        if (columns->named || !looks_like_header(first))
            return false;
        fc_builder_note(builder, "header-row", 1,
                        "line %u is assumed to be a header, and its first two columns to be the "
                        "ends of the edges",
                        first->line);
    }
    /* A header row replaces any names that came from the comment. */
    columns->count = 0;
    name_columns(builder, first, columns);
    return true;
}

/* -- rows ------------------------------------------------------------------------------------- */

/* Adds the next column under a made-up name, because no header has named it. */
static void add_unnamed_column(struct fc_builder *builder, struct columns *columns)
{
    char name[32];
    size_t column = columns->count;
    if (builder->format == FC_FORMAT_CAIDA && (column == 2 || column == 3))
        snprintf(name, sizeof name, "%s", column == 2 ? "AS relationship" : "inference source");
    else
        snprintf(name, sizeof name, "column %zu", column + 1);
    add_column(builder, columns, fc_span_str(name));
    if (builder->err != FC_OK || column != 2)
        return;

    /* fc_attribute_classify takes "column 3" to be the latency, unless the user chose otherwise. */
    struct fc_attribute *third = &builder->attributes[columns->attributes[column]];
    third->integers_are_us = true;
    /* SNAP's further columns are times, signs or ratings. */
    if (builder->format == FC_FORMAT_SNAP && !builder->settings.attribute[FC_ROLE_LATENCY] &&
        third->role == FC_ROLE_LATENCY)
        third->role = FC_ROLE_UNUSED;
}

static struct fc_span strip_quotes_and_braces(struct fc_span text)
{
    while (text.len > 0 && strchr(" '\"{", text.data[0]))
        text = fc_span_from(text, 1);
    while (text.len > 0 && strchr(" '\"}", text.data[text.len - 1]))
        text.len--;
    return text;
}

/* Reads attributes as NetworkX writes them: {'weight': 3, 'delay': '5 ms'}. */
static void read_dictionary(struct fc_builder *builder, uint32_t edge, struct fc_span text)
{
    while (text.len > 0) {
        struct fc_span item = fc_span_take(&text, ',');
        if (!fc_span_contains(item, ":"))
            continue;
        struct fc_span name = strip_quotes_and_braces(fc_span_take(&item, ':'));
        fc_builder_set_text(builder,
                            fc_builder_find_or_add_attribute(builder, FC_GRAPH_EDGES, name), edge,
                            strip_quotes_and_braces(item));
    }
}

static void read_row(struct fc_builder *builder, const struct fc_delimited_reader *row,
                     struct columns *columns)
{
    size_t count = row->count;
    /* Drop empty fields from the end. The loop stops, because the reader returns no row that is all
     * empty. */
    while (row->fields[count - 1].len == 0)
        count--;
    if (count == 1 && columns->from == 0) {
        /* A row with one field declares a node. But a field with spaces is probably an edge that
         * was written with the wrong separator, and must not silently become a node. */
        if (strcmp(row->separator, " ") != 0 && !columns->named &&
            fc_span_contains(row->fields[0], " "))
            fc_builder_fail(builder, FC_E_FORMAT, "the line lacks the separator '%s'",
                            row->separator);
        fc_builder_find_or_add_node(builder, row->fields[0]);
        return;
    }
    if (count <= columns->from || count <= columns->to) {
        fc_builder_fail(builder, FC_E_FORMAT, "too few columns: an edge needs two nodes");
        return;
    }

    uint32_t from = fc_builder_find_or_add_node(builder, row->fields[columns->from]);
    uint32_t edge = fc_builder_add_edge(
        builder, from, fc_builder_find_or_add_node(builder, row->fields[columns->to]));
    while (columns->count < count && builder->err == FC_OK)
        add_unnamed_column(builder, columns);
    for (size_t i = 0; i < count && builder->err == FC_OK; i++) {
        char scratch[64];
        if (i == columns->from || i == columns->to)
            continue;
        if (fc_ascii_begins(row->fields[i], "{"))
            read_dictionary(builder, edge, row->fields[i]);
        else
            fc_builder_set_text(builder, columns->attributes[i], edge,
                                fc_delimited_decimal_field(row, i, scratch));
    }
}

void fc_import_read_edge_list(struct fc_builder *builder, struct fc_span text,
                              const char *separator)
{
    struct fc_delimited_reader table = {text, separator};
    struct columns columns = {.from = 0, .to = 1};
    if (fc_span_contains(preamble(text), "# Directed graph"))
        builder->directed = FC_YES;
    for (bool first = true; builder->err == FC_OK && fc_delimited_next_row(&table); first = false) {
        builder->line = table.line;
        if (!first || !read_header(builder, &table, &columns))
            read_row(builder, &table, &columns);
    }
    builder->line = 0;
    fc_builder_check_alloc(builder, !table.failed);

    if (builder->node_count == 0)
        fc_builder_fail(builder, FC_E_FORMAT, "the file contains no edges");
    else if (builder->edge_count == 0 && !columns.named)
        fc_builder_fail(builder, FC_E_FORMAT,
                        "the file contains no edges: no line has two columns; state the separator "
                        "with --separator (separator in a scenario)");
    free(columns.attributes);
    fc_delimited_finish(&table);
}
