#include "store/rdf/shacl/compile/reader.h"

#include <stdlib.h>

#include "store/rdf/graph/names.h"
#include "store/util/append.h"

enum { BASE_WORK = 1000 * 1000, WORK_PER_STATEMENT = 8 };

#define COMPONENT_ROW(name, label, parameter) FC_SHACL_NS parameter,
#define WORD_ROW(name, text)                  FC_SHACL_NS text,
static const char *const keyword_iris[FC_SH_KEYWORD_COUNT] = {
    FC_SHACL_COMPONENT_TABLE(COMPONENT_ROW) FC_SHACL_KEYWORD_TABLE(WORD_ROW)};

enum fc_err fc_shacl_reader_init(struct fc_shacl_reader *reader, struct fc_shacl_shapes *shapes)
{
    const struct fc_rdf *rdf = shapes->graph;
    size_t terms = fc_rdf_term_count(rdf);
    *reader = (struct fc_shacl_reader){.shapes = shapes,
                                       .terms = calloc(terms + 1, sizeof *reader->terms),
                                       .rdf_first = fc_rdf_find_iri(rdf, FC_RDF_NS "first"),
                                       .rdf_rest = fc_rdf_find_iri(rdf, FC_RDF_NS "rest"),
                                       .rdf_nil = fc_rdf_find_iri(rdf, FC_RDF_NS "nil")};
    if (!reader->terms || fc_shacl_graph_index(&reader->graph, rdf) != FC_OK)
        return FC_E_NOMEM;
    for (size_t i = 0; i < terms; i++)
        reader->terms[i].parent = reader->terms[i].component = FC_RDF_NONE;
    for (size_t i = 0; i < FC_SH_KEYWORD_COUNT; i++)
        reader->keywords[i] = fc_rdf_find_iri(rdf, keyword_iris[i]);
    reader->work_left = BASE_WORK + WORK_PER_STATEMENT * reader->graph.all.count;
    return fc_shacl_graph_index_objects(&reader->graph);
}

void fc_shacl_reader_finish(struct fc_shacl_reader *reader)
{
    fc_shacl_graph_finish(&reader->graph);
    fc_buf_finish(&reader->problem);
    free(reader->terms);
}

void *fc_shacl_reader_alloc(struct fc_shacl_reader *reader, size_t count, size_t item_bytes)
{
    void *memory = fc_arena_alloc(&reader->shapes->arena, count * item_bytes);
    if (!memory) {
        reader->failed = true;
        return nullptr;
    }
    return memset(memory, 0, count * item_bytes);
}

bool fc_shacl_reader_reject(struct fc_shacl_reader *reader, int keyword, const char *problem,
                            fc_rdf_id value)
{
    struct fc_buf *out = &reader->problem;
    if (out->len > 0)
        return false;
    fc_buf_format(out, "sh:%s %s", keyword_iris[keyword] + strlen(FC_SHACL_NS), problem);
    if (value != FC_RDF_NONE) {
        struct fc_rdf_term term = fc_rdf_term(reader->graph.rdf, value);
        fc_buf_text(out, term.kind == FC_RDF_BLANK ? ", not a blank node" : ", not ");
        if (term.kind != FC_RDF_BLANK)
            fc_shacl_term_put(out, &term);
    }
    reader->failed |= out->failed;
    return false;
}

bool fc_shacl_reader_spend(struct fc_shacl_reader *reader, int keyword, uint64_t items)
{
    if (items > reader->work_left) {
        return fc_shacl_reader_reject(
            reader, keyword, "exceeds the work limit for compiling one set of shapes", FC_RDF_NONE);
    }
    reader->work_left -= items;
    return true;
}

struct fc_shacl_range fc_shacl_read_all(const struct fc_shacl_reader *reader, fc_rdf_id subject,
                                        int keyword)
{
    return fc_shacl_graph_outgoing(&reader->graph, subject, reader->keywords[keyword]);
}

fc_rdf_id fc_shacl_read_one(struct fc_shacl_reader *reader, fc_rdf_id subject, int keyword)
{
    struct fc_shacl_range values = fc_shacl_read_all(reader, subject, keyword);
    if (values.count > 1)
        fc_shacl_reader_reject(reader, keyword, "must not have several values", FC_RDF_NONE);
    return values.count == 1 ? values.triples[0].o : FC_RDF_NONE;
}

/* "1"^^xsd:boolean is a valid boolean, but counts as false here. SHACL speaks only of the literal
 * true, and W3C's tests require that reading. */
bool fc_shacl_read_flag(struct fc_shacl_reader *reader, int keyword, fc_rdf_id value)
{
    struct fc_xsd_value parsed;
    if (value == FC_RDF_NONE)
        return false;
    struct fc_rdf_term term = fc_rdf_term(reader->graph.rdf, value);
    if (!fc_xsd_parse(&term, &parsed) || parsed.kind != FC_XSD_BOOLEAN)
        return fc_shacl_reader_reject(reader, keyword, "must be true or false without quotes",
                                      value);
    return term.text.data[0] == 't';
}

/* Returns the rest of a list, or FC_RDF_NONE if `cell` is not a well-formed list cell. */
static fc_rdf_id list_rest(const struct fc_shacl_reader *reader, fc_rdf_id cell)
{
    struct fc_shacl_range first = fc_shacl_graph_outgoing(&reader->graph, cell, reader->rdf_first);
    struct fc_shacl_range rest = fc_shacl_graph_outgoing(&reader->graph, cell, reader->rdf_rest);
    return first.count == 1 && rest.count == 1 ? rest.triples[0].o : FC_RDF_NONE;
}

bool fc_shacl_read_list(struct fc_shacl_reader *reader, int keyword, fc_rdf_id head,
                        struct fc_shacl_list *list)
{
    size_t count = 0;
    /* Count the cells. To detect a cycle (Brent's method), remember a cell at doubling intervals
     * and watch for it to come round again. */
    fc_rdf_id checkpoint = head;
    *list = (struct fc_shacl_list){};
    for (fc_rdf_id cell = head; cell != reader->rdf_nil; count++) {
        if ((count & (count - 1)) == 0) /* 0 or a power of two */
            checkpoint = cell;
        cell = list_rest(reader, cell);
        if (cell == FC_RDF_NONE || cell == checkpoint) {
            /* The message quotes the value only if it is an IRI or a literal that is not a list at
             * all. */
            bool quote = count == 0 && cell == FC_RDF_NONE &&
                         fc_rdf_kind(reader->graph.rdf, head) != FC_RDF_BLANK;
            return fc_shacl_reader_reject(reader, keyword, "must be a well-formed RDF list",
                                          quote ? head : FC_RDF_NONE);
        }
        if (!fc_shacl_reader_spend(reader, keyword, 1))
            return false;
    }

    fc_rdf_id *ids = fc_shacl_reader_alloc(reader, count, sizeof *ids);
    if (!ids)
        return false;
    for (size_t i = 0; i < count; i++) {
        ids[i] = fc_shacl_graph_outgoing(&reader->graph, head, reader->rdf_first).triples[0].o;
        head = list_rest(reader, head);
    }
    *list = (struct fc_shacl_list){ids, count};
    return true;
}

/* Finds the kind of a path that is a blank node, and the nodes of its parts. An RDF list is a
 * sequence. Any other node must have exactly one operator, as in [ sh:inversePath ex:parent ]. */
static bool read_operator(struct fc_shacl_reader *reader, fc_rdf_id node,
                          enum fc_shacl_path_kind *kind, struct fc_shacl_list *parts)
{
    static const struct {
        int keyword;
        enum fc_shacl_path_kind kind;
    } operators[] = {{FC_SH_ALTERNATIVE_PATH, FC_SHACL_PATH_ALTERNATIVE},
                     {FC_SH_INVERSE_PATH, FC_SHACL_PATH_INVERSE},
                     {FC_SH_ZERO_OR_MORE_PATH, FC_SHACL_PATH_ZERO_OR_MORE},
                     {FC_SH_ONE_OR_MORE_PATH, FC_SHACL_PATH_ONE_OR_MORE},
                     {FC_SH_ZERO_OR_ONE_PATH, FC_SHACL_PATH_ZERO_OR_ONE}};
    size_t found = 0;
    if (fc_shacl_graph_outgoing(&reader->graph, node, reader->rdf_first).count > 0) {
        *kind = FC_SHACL_PATH_SEQUENCE;
        return fc_shacl_read_list(reader, FC_SH_PATH, node, parts);
    }

    for (size_t i = 0; i < sizeof operators / sizeof *operators; i++) {
        struct fc_shacl_range values = fc_shacl_read_all(reader, node, operators[i].keyword);
        found += values.count;
        if (values.count > 0) {
            *kind = operators[i].kind;
            *parts = (struct fc_shacl_list){&values.triples[0].o, 1};
        }
    }

    if (found != 1) {
        return fc_shacl_reader_reject(
            reader, FC_SH_PATH, "has a blank node that is not a list or exactly one path operator",
            FC_RDF_NONE);
    }
    /* The operand of sh:alternativePath is a list, whose members are the real parts. */
    if (*kind == FC_SHACL_PATH_ALTERNATIVE)
        return fc_shacl_read_list(reader, FC_SH_ALTERNATIVE_PATH, parts->ids[0], parts);
    return true;
}

/* Reads a path recursively. `*total_parts` counts the parts of the whole path. A path that contains
 * itself runs into the limit on depth or on parts. */
static bool read_subpath(struct fc_shacl_reader *reader, fc_rdf_id node, unsigned depth,
                         size_t *total_parts, struct fc_shacl_path *path)
{
    struct fc_rdf_term term = fc_rdf_term(reader->graph.rdf, node);
    struct fc_shacl_list parts = {};
    *path = (struct fc_shacl_path){.kind = FC_SHACL_PATH_PREDICATE, .id = node};
    if (term.kind == FC_RDF_LITERAL || node == reader->rdf_nil)
        return fc_shacl_reader_reject(reader, FC_SH_PATH, "must be an IRI or a path", node);
    if (term.kind == FC_RDF_IRI) {
        path->predicate = term;
        return true;
    }

    if (!read_operator(reader, node, &path->kind, &parts) ||
        !fc_shacl_reader_spend(reader, FC_SH_PATH, parts.count)) {
        return false;
    }
    *total_parts += parts.count;
    static_assert(FC_SHACL_PATH_DEPTH_MAX == 32 && FC_SHACL_PATH_PARTS_MAX == 1024,
                  "the message states the limits");
    if (depth >= FC_SHACL_PATH_DEPTH_MAX || *total_parts > FC_SHACL_PATH_PARTS_MAX) {
        return fc_shacl_reader_reject(reader, FC_SH_PATH,
                                      "contains itself, or has over 32 levels or 1,024 parts",
                                      FC_RDF_NONE);
    }
    if (parts.count == 0)
        return fc_shacl_reader_reject(reader, FC_SH_PATH, "has an empty list", FC_RDF_NONE);

    struct fc_shacl_path *children = fc_shacl_reader_alloc(reader, parts.count, sizeof *children);
    for (size_t i = 0; children && i < parts.count; i++)
        if (!read_subpath(reader, parts.ids[i], depth + 1, total_parts, &children[i]))
            return false;
    path->parts = children;
    path->part_count = parts.count;
    return children != nullptr;
}

bool fc_shacl_read_path(struct fc_shacl_reader *reader, fc_rdf_id node, struct fc_shacl_path *path)
{
    size_t total_parts = 0;
    return read_subpath(reader, node, 0, &total_parts, path);
}

const struct fc_shacl_shape *fc_shacl_read_reference(struct fc_shacl_reader *reader, int keyword,
                                                     fc_rdf_id value)
{
    if (!reader->terms[value].is_shape) {
        fc_shacl_reader_reject(reader, keyword, "must refer to a shape", value);
        return nullptr;
    }
    return &reader->shapes->list[reader->terms[value].shape];
}
