/* SNDlib networks (Orlowski et al., 2010), native and XML. A link's speed is its pre-installed
 * capacity. Demands, costs and the modules that could be installed are not used. */
#include <expat.h>
#include <string.h>

#include "sim/import/builder.h"
#include "sim/import/delimited_text.h"
#include "store/util/ascii.h"

static void set_attribute(struct fc_builder *builder, enum fc_graph_element element,
                          const char *name, uint32_t index, struct fc_span text)
{
    fc_builder_set_text(builder,
                        fc_builder_find_or_add_attribute(builder, element, fc_span_str(name)),
                        index, text);
}

/* A capacity of 0 means that none is installed, so the speed stays unknown. */
static void set_capacity(struct fc_builder *builder, uint32_t edge, struct fc_span text)
{
    double capacity;
    if (!fc_attribute_parse_number(text, &capacity) || capacity != 0)
        set_attribute(builder, FC_GRAPH_EDGES, "capacity", edge, text);
}

static void note_unused(struct fc_builder *builder)
{
    fc_builder_note(builder, "unused-sections", 1,
                    "SNDlib's demands, costs and installable modules are not used");
}

/* -- native ----------------------------------------------------------------------------------- */

enum section { OUTSIDE, META, NODES, LINKS, OTHER };

static enum section section_named(struct fc_span name)
{
    if (fc_ascii_eq(name, "META"))
        return META;
    if (fc_ascii_eq(name, "NODES"))
        return NODES;
    return fc_ascii_eq(name, "LINKS") ? LINKS : OTHER;
}

/* Stores up to four words from the start of a line, and returns their number. Parentheses separate
 * words as spaces do. */
static size_t split_words(struct fc_span line, struct fc_span words[4])
{
    size_t count = 0;
    for (size_t at = 0; at < line.len && line.data[at] != '#' && count < 4; at++) {
        size_t from = at;
        while (at < line.len && !strchr(" \t()", line.data[at]))
            at++;
        if (at > from)
            words[count++] = fc_span(line.data + from, at - from);
    }
    return count;
}

/* Reads one line of a section. The lines that are used look like this:
 *
 * META: unit = MBITPERSEC
 * NODES: name ( longitude latitude ), or just the name
 * LINKS: name ( source target ) capacity ... */
static void read_entry(struct fc_builder *builder, enum section section,
                       const struct fc_span *words, size_t count)
{
    if (section == META && count == 3 && fc_ascii_eq(words[0], "unit") &&
        fc_ascii_eq(words[2], "MBITPERSEC")) {
        builder->file_unit[FC_ROLE_BANDWIDTH] = 1e6;
    } else if (section == NODES && (count == 1 || count == 3)) {
        uint32_t node = fc_builder_find_or_add_node(builder, words[0]);
        if (count == 3) {
            set_attribute(builder, FC_GRAPH_NODES, "longitude", node, words[1]);
            set_attribute(builder, FC_GRAPH_NODES, "latitude", node, words[2]);
        }
    } else if (section == LINKS && count >= 3) {
        uint32_t from = fc_builder_find_or_add_node(builder, words[1]);
        uint32_t edge =
            fc_builder_add_edge(builder, from, fc_builder_find_or_add_node(builder, words[2]));
        if (count > 3)
            set_capacity(builder, edge, words[3]);
    } else if (section == NODES || section == LINKS) {
        fc_builder_fail(builder, FC_E_FORMAT, "expected '%s'",
                        section == NODES ? "name ( longitude latitude )"
                                         : "name ( source target ) capacity ...");
    }
}

void fc_import_read_sndlib_native(struct fc_builder *builder, struct fc_span text)
{
    struct fc_delimited_reader table = {text, " "};
    enum section section = OUTSIDE;
    builder->directed = FC_NO;
    builder->maybe_drawing = true;
    while (builder->err == FC_OK && fc_delimited_next_row(&table)) {
        struct fc_span words[4];
        size_t count = split_words(table.raw, words);
        builder->line = table.line;
        /* A section opens with "NAME (" and closes with ")", which has no words. "?" starts the
         * file's header. */
        if (count == 0 || fc_ascii_begins(words[0], "?"))
            section = OUTSIDE;
        else if (section != OUTSIDE)
            read_entry(builder, section, words, count);
        else if (!fc_span_contains(table.raw, ")"))
            section = section_named(words[0]);
    }

    fc_builder_check_alloc(builder, !table.failed);
    if (section == NODES || section == LINKS)
        fc_builder_fail(builder, FC_E_FORMAT, "the file ends inside a section: missing ')'");
    builder->line = 0;
    note_unused(builder);
    fc_delimited_finish(&table);
}

/* -- XML -------------------------------------------------------------------------------------- */

struct reader {
    struct fc_builder *builder;
    XML_Parser parser;
    struct fc_buf text; /* the character data since the last tag */
    /* Whether the parser is inside <node>, <link> and <preInstalledModule>, and whether the file's
     * coordinates are pixels instead of degrees. */
    bool in_node, in_link, in_installed, pixels;
    /* The builder's indexes for the current node, and for the current link's ends and edge. The
     * link's are FC_TOPOLOGY_NONE until they have been read. */
    uint32_t node, ends[2], edge;
};

static const char *xml_attribute(const char **attributes, const char *name)
{
    for (; *attributes; attributes += 2)
        if (strcmp(attributes[0], name) == 0)
            return attributes[1];
    return "";
}

static void on_start(void *ctx, const char *name, const char **attributes)
{
    struct reader *reader = ctx;
    reader->builder->line = (unsigned)XML_GetCurrentLineNumber(reader->parser);
    fc_buf_clear(&reader->text);
    if (strcmp(name, "nodes") == 0) {
        reader->pixels = strcmp(xml_attribute(attributes, "coordinatesType"), "pixel") == 0;
    } else if (strcmp(name, "node") == 0) {
        reader->in_node = true;
        reader->node = fc_builder_find_or_add_node(reader->builder,
                                                   fc_span_str(xml_attribute(attributes, "id")));
    } else if (strcmp(name, "link") == 0) {
        reader->in_link = true;
        reader->ends[0] = reader->ends[1] = reader->edge = FC_TOPOLOGY_NONE;
    } else if (strcmp(name, "preInstalledModule") == 0) {
        reader->in_installed = true;
    }
}

/* Handles the end tag of a <link>, or of an element inside it. */
static void on_end_in_link(struct reader *reader, const char *name, struct fc_span text)
{
    struct fc_builder *builder = reader->builder;
    bool is_capacity = reader->in_installed && strcmp(name, "capacity") == 0;
    if (strcmp(name, "source") == 0)
        reader->ends[0] = fc_builder_find_or_add_node(builder, text);
    else if (strcmp(name, "target") == 0)
        reader->ends[1] = fc_builder_find_or_add_node(builder, text);
    /* Add the edge as soon as both its ends are known. */
    if (reader->edge == FC_TOPOLOGY_NONE && reader->ends[0] != FC_TOPOLOGY_NONE &&
        reader->ends[1] != FC_TOPOLOGY_NONE)
        reader->edge = fc_builder_add_edge(builder, reader->ends[0], reader->ends[1]);

    reader->in_link = strcmp(name, "link") != 0;
    if (strcmp(name, "preInstalledModule") == 0)
        reader->in_installed = false;
    if ((is_capacity || !reader->in_link) && reader->edge == FC_TOPOLOGY_NONE)
        fc_builder_fail(builder, FC_E_FORMAT, "a link must start with its source and target");
    else if (is_capacity)
        set_capacity(builder, reader->edge, text);
}

static const char *coordinate_name(const struct reader *reader, const char *axis)
{
    if (reader->pixels)
        return "pixel coordinates"; /* reported as an unused attribute */
    return axis[0] == 'x' ? "longitude" : "latitude";
}

static void on_end(void *ctx, const char *name)
{
    struct reader *reader = ctx;
    struct fc_builder *builder = reader->builder;
    struct fc_span text = fc_ascii_trim(fc_buf_span(&reader->text));
    fc_builder_check_alloc(builder, fc_buf_check(&reader->text) == FC_OK);
    if (reader->in_link)
        on_end_in_link(reader, name, text);
    else if (reader->in_node && (strcmp(name, "x") == 0 || strcmp(name, "y") == 0))
        set_attribute(builder, FC_GRAPH_NODES, coordinate_name(reader, name), reader->node, text);
    else if (strcmp(name, "unit") == 0 && fc_ascii_eq(text, "MBITPERSEC"))
        builder->file_unit[FC_ROLE_BANDWIDTH] = 1e6;
    if (strcmp(name, "node") == 0)
        reader->in_node = false;
    fc_buf_clear(&reader->text);
}

static void on_text(void *ctx, const char *text, int len)
{
    struct reader *reader = ctx;
    for (int i = 0; i < len; i++)
        fc_buf_append(&reader->text, fc_ascii_space((uint8_t)text[i]) ? " " : text + i, 1);
}

void fc_import_read_sndlib_xml(struct fc_builder *builder, struct fc_span text)
{
    struct reader reader = {builder, XML_ParserCreate(nullptr)};
    if (!fc_builder_check_alloc(builder, reader.parser != nullptr))
        return;
    builder->directed = FC_NO;
    XML_SetUserData(reader.parser, &reader);
    XML_SetElementHandler(reader.parser, on_start, on_end);
    XML_SetCharacterDataHandler(reader.parser, on_text);
    if (XML_Parse(reader.parser, (const char *)text.data, (int)text.len, true) != XML_STATUS_OK) {
        builder->line = (unsigned)XML_GetCurrentLineNumber(reader.parser);
        fc_builder_fail(builder, FC_E_FORMAT, "invalid XML: %s",
                        XML_ErrorString(XML_GetErrorCode(reader.parser)));
    }
    builder->line = 0;
    note_unused(builder);
    XML_ParserFree(reader.parser);
    fc_buf_finish(&reader.text);
}
