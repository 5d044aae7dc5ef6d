#include "node/formats/input/split.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/input/document_boundaries.h"
#include "store/model/document/json_members.h"
#include "store/model/document/text.h"
#include "store/util/bytes.h"
#include "store/util/limits.h"
#include "store/util/sorted.h"

/* -- positions --------------------------------------------------------------------------------- */

struct splitter {
    const struct fc_split *split;
    struct fc_span text;
    const uint8_t *at; /* the byte that `line` and `column` refer to */
    unsigned line, column;
};

/* Advances line and column; columns count characters, not bytes. */
static void advance_position(struct splitter *splitter, const uint8_t *to)
{
    if (to < splitter->at) {
        splitter->at = splitter->text.data;
        splitter->line = splitter->column = 1;
    }
    for (; splitter->at < to; splitter->at++) {
        if (*splitter->at == '\n') {
            splitter->line++;
            splitter->column = 1;
        } else if ((*splitter->at & 0xc0) != 0x80) { /* not a UTF-8 continuation byte */
            splitter->column++;
        }
    }
}

static void report_error(struct splitter *splitter, const uint8_t *at, const char *text)
{
    advance_position(splitter, at);
    splitter->split->fault(splitter->split->ctx, splitter->line, splitter->column, text);
}

/* -- documents --------------------------------------------------------------------------------- */

/* Services return a JWT as a JSON string: strip the quotes. */
static struct fc_span unquoted(struct fc_span document)
{
    struct fc_jwt jwt;
    if (document.len == 0)
        return document;
    size_t start = fc_elements_skip_blanks(document, 0);
    struct fc_span text = fc_elements_trim(fc_span(document.data + start, document.len - start));
    if (text.len < 2 || text.data[0] != '"' || text.data[text.len - 1] != '"')
        return document;
    struct fc_span inside = fc_span(text.data + 1, text.len - 2);
    return fc_jwt_split(inside, &jwt) ? inside : document;
}

/* Passes a document on, with the position of `begins`, or with line 0 if it is the whole text. */
static enum fc_err emit_document(struct splitter *splitter, const uint8_t *begins,
                                 struct fc_span document)
{
    if (document.data == splitter->text.data && document.len == splitter->text.len)
        return splitter->split->each(splitter->split->ctx, 0, 0, unquoted(document));
    advance_position(splitter, begins);
    return splitter->split->each(splitter->split->ctx, splitter->line, splitter->column,
                                 unquoted(document));
}

/* -- expanded JSON-LD -------------------------------------------------------------------------- */

enum { STEPS_MAX = 1 << 20 }; /* references followed, over all subjects */

/* One element of an array of expanded JSON-LD. */
struct node {
    struct fc_span text;
    const struct fc_json_view *tree;
    const char *id;         /* NULL: it has none */
    uint32_t reached_by;    /* number of the last subject that reached it */
    bool referred, emitted; /* referenced by another node; already emitted */
};

/* Expanded JSON-LD is an array of nodes that refer to one another. Each unreferenced node is the
 * subject of a document that includes the nodes it reaches. For example, [dataset A, dataset B,
 * their publisher P] becomes the documents [A, P] and [B, P]. Subjects are numbered from 1 as they
 * are emitted. */
struct graph {
    /* `nodes` has all `count` nodes in input order. `by_id` points to the `id_count` nodes that
     * have an id, sorted by it. */
    struct node *nodes, **by_id;
    size_t count, id_count;
    struct node **found; /* the nodes of the current subject */
    size_t found_count;
    uint32_t subject, steps; /* the current subject's number; references followed so far */
};

/* Whether all member names are keywords or IRIs; any other would need a context. */
static bool is_expanded(const struct fc_json_view *node)
{
    if (!fc_json_view_is_object(node) || fc_json_view_get(node, "@context"))
        return false;
    for (const struct fc_json_view *member = node->first; member; member = member->next) {
        const char *name = (const char *)member->name.data;
        if (name[0] != '@' && !strchr(name, ':'))
            return false;
    }
    return true;
}

static int by_id(const void *a, const void *b)
{
    const struct node *left = *(struct node *const *)a, *right = *(struct node *const *)b;
    return strcmp(left->id, right->id);
}

/* Indexes the array's nodes. Returns false if one of them is not expanded JSON-LD. */
static bool read_nodes(struct graph *graph, struct fc_span array, const struct fc_json_view *root)
{
    struct fc_elements elements = fc_elements_of(array);
    struct node *node = graph->nodes;
    for (const struct fc_json_view *item = fc_json_view_first(root); item;
         item = fc_json_view_after(root, item), node++) {
        node->tree = item;
        node->id = fc_member_id(node->tree);
        if (!is_expanded(node->tree) || !fc_elements_next(&elements, &node->text))
            return false;
        if (node->id)
            graph->by_id[graph->id_count++] = node;
    }
    qsort(graph->by_id, graph->id_count, sizeof(struct node *), by_id);
    return true;
}

typedef void reference_visitor(struct graph *graph, const struct node *from, struct node *to);

static void visit_nodes_with_id(struct graph *graph, const struct node *from, const char *id,
                                reference_visitor *each)
{
    /* The macro declares `i`, and finds the first index for which the condition is false. */
    size_t low = fc_lower_bound(i, graph->id_count, strcmp(graph->by_id[i]->id, id) < 0);
    for (; low < graph->id_count && strcmp(graph->by_id[low]->id, id) == 0; low++)
        each(graph, from, graph->by_id[low]);
}

/* Calls `each` for every node whose id is that of an object in `value`, at any depth. `value` is
 * part of the node `from`. */
static void visit_references(struct graph *graph, const struct node *from,
                             const struct fc_json_view *value, reference_visitor *each)
{
    const bool nested = fc_json_view_is_object(value) || fc_json_view_is_array(value);
    const char *id = fc_json_view_is_object(value) ? fc_member_id(value) : nullptr;
    if (id)
        visit_nodes_with_id(graph, from, id, each);
    for (const struct fc_json_view *part = nested ? value->first : nullptr; part; part = part->next)
        visit_references(graph, from, part, each);
}

/* A reference_visitor that marks `to` as referenced. A node's mention of its own id does not
 * count. */
static void mark_referred(struct graph *graph, const struct node *from, struct node *to)
{
    (void)graph;
    to->referred = to->referred || to != from;
}

/* Adds `to` to the current subject's nodes, unless it is among them already. */
static void collect_node(struct graph *graph, const struct node *from, struct node *to)
{
    (void)from;
    graph->steps++;
    if (to->reached_by != graph->subject) {
        to->reached_by = graph->subject;
        graph->found[graph->found_count++] = to;
    }
}

static int by_position(const void *a, const void *b)
{
    const struct node *left = *(struct node *const *)a, *right = *(struct node *const *)b;
    return (left > right) - (left < right);
}

/* Joins a subject's nodes in their order; a single node needs no array. */
static enum fc_err join_nodes(struct graph *graph, struct fc_buf *out)
{
    const bool needs_array = graph->found_count > 1;
    fc_buf_clear(out);
    qsort(graph->found, graph->found_count, sizeof(struct node *), by_position);
    for (size_t i = 0; i < graph->found_count; i++) {
        if (needs_array)
            fc_buf_append(out, i ? "," : "[", 1);
        fc_buf_append(out, graph->found[i]->text.data, graph->found[i]->text.len);
        graph->found[i]->emitted = true;
    }
    if (needs_array)
        fc_buf_append(out, "]", 1);
    return fc_buf_check(out);
}

/* Emits the subject and all nodes that it reaches as one document. `found` is also the queue of
 * this breadth-first search. */
static enum fc_err emit_subject(struct graph *graph, struct node *subject, struct fc_span array,
                                struct splitter *splitter)
{
    struct fc_buf joined = {};
    graph->subject++;
    graph->found_count = 0;
    collect_node(graph, subject, subject);
    for (size_t i = 0; i < graph->found_count && graph->steps < STEPS_MAX; i++)
        visit_references(graph, graph->found[i], graph->found[i]->tree, collect_node);
    if (graph->steps >= STEPS_MAX)
        return FC_E_BOUND;
    bool has_all_nodes = graph->found_count == graph->count;
    enum fc_err err = join_nodes(graph, &joined);
    if (err == FC_OK)
        err = emit_document(splitter, subject->text.data,
                            has_all_nodes ? array : fc_buf_span(&joined));
    fc_buf_finish(&joined);
    return err;
}

static enum fc_err emit_subjects(struct graph *graph, struct fc_span array,
                                 struct splitter *splitter)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < graph->count; i++)
        visit_references(graph, &graph->nodes[i], graph->nodes[i].tree, mark_referred);
    /* The first pass emits the unreferenced nodes. Any node that remains is reachable only from a
     * cycle of references, so the second pass makes subjects of those nodes in input order. */
    for (unsigned pass = 0; pass < 2; pass++) {
        for (size_t i = 0; i < graph->count && err == FC_OK; i++) {
            struct node *node = &graph->nodes[i];
            if (!node->emitted && (pass == 1 || !node->referred))
                err = emit_subject(graph, node, array, splitter);
        }
    }
    return err;
}

/* If all elements are nodes of expanded JSON-LD, sets `*is_graph` and emits a document per subject.
 * Returns FC_E_BOUND if there are too many references to follow, FC_E_NOMEM, or the error from
 * `each`. */
static enum fc_err split_graph(struct fc_span array, struct splitter *splitter, bool *is_graph)
{
    struct fc_arena arena = {};
    const struct fc_json_view *root = nullptr;
    *is_graph = false;
    if (array.len > FC_CONTENT_BYTES_MAX)
        return FC_OK;
    enum fc_err err = fc_json_view_load(&arena, array, true, &root, nullptr);
    if (err != FC_OK || fc_json_view_count(root) == 0) { /* the caller splits the array instead */
        fc_arena_finish(&arena);
        return err == FC_E_NOMEM ? err : FC_OK;
    }

    struct graph graph = {.count = fc_json_view_count(root)};
    graph.nodes = calloc(graph.count, sizeof *graph.nodes);
    graph.by_id = calloc(graph.count, sizeof(struct node *));
    graph.found = calloc(graph.count, sizeof(struct node *));
    if (!graph.nodes || !graph.by_id || !graph.found) {
        err = FC_E_NOMEM;
    } else if (read_nodes(&graph, array, root)) {
        *is_graph = true;
        err = emit_subjects(&graph, array, splitter);
    }
    free(graph.nodes);
    free(graph.by_id);
    free(graph.found);
    fc_arena_finish(&arena);
    return err;
}

/* -- arrays and concatenated values ------------------------------------------------------------ */

static enum fc_err split_array(struct splitter *splitter, struct fc_span array)
{
    struct fc_elements elements = fc_elements_of(array);
    struct fc_span element;
    bool is_graph = false;
    enum fc_err err = split_graph(array, splitter, &is_graph);
    if (err == FC_E_BOUND && is_graph) {
        report_error(splitter, array.data,
                     "its nodes refer to one another too often (the limit is 1,048,576 references "
                     "followed): see fedcat import");
        return FC_OK;
    }
    if (err != FC_OK || is_graph)
        return err;

    while (err == FC_OK && fc_elements_next(&elements, &element))
        if (element.len > 0)
            err = emit_document(splitter, element.data, element);
        else
            report_error(splitter, element.data, "extra comma or missing document");

    size_t trailing = fc_elements_skip_blanks(array, elements.pos + 1);
    if (err == FC_OK && !elements.ended)
        report_error(splitter, array.data + array.len,
                     "the array is not closed: the file may be truncated");
    else if (err == FC_OK && trailing < array.len)
        report_error(splitter, array.data + trailing, "unexpected data after the end of the array");
    return err;
}

static bool opens_container(struct fc_span text, size_t pos)
{
    return pos < text.len && (text.data[pos] == '{' || text.data[pos] == '[');
}

enum fc_err fc_split_text(const struct fc_split *split, struct fc_span text)
{
    struct splitter splitter = {
        .split = split, .text = text, .at = text.data, .line = 1, .column = 1};
    /* `pos` is the start of the first value, and `next` that of whatever follows it. */
    size_t pos = fc_elements_skip_blanks(text, 0);
    size_t next = opens_container(text, pos)
                      ? fc_elements_skip_blanks(text, fc_elements_value_end(text, pos))
                      : text.len;
    enum fc_err err = FC_OK;
    /* Unless a second object or array follows, the whole text is treated as one value. */
    if (next == text.len || !opens_container(text, next)) {
        if (pos < text.len && text.data[pos] == '[')
            return split_array(&splitter, text);
        return emit_document(&splitter, text.data, text);
    }

    while (err == FC_OK && pos < text.len) {
        size_t end = opens_container(text, pos) ? fc_elements_value_end(text, pos) : text.len;
        struct fc_span value = fc_span(text.data + pos, end - pos);
        if (value.data[0] == '[')
            err = split_array(&splitter, value);
        else
            err = emit_document(&splitter, value.data, value);
        pos = fc_elements_skip_blanks(text, end);
    }
    return err;
}
