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

struct splitting {
    const struct fc_split *split;
    struct fc_span text;
    const uint8_t *at; /* the position of line and column */
    unsigned line, column;
};

/* Advances line and column; columns count characters, not bytes. */
static void count_to(struct splitting *s, const uint8_t *to)
{
    if (to < s->at) {
        s->at = s->text.data;
        s->line = s->column = 1;
    }
    for (; s->at < to; s->at++) {
        if (*s->at == '\n') {
            s->line++;
            s->column = 1;
        } else {
            s->column += (*s->at & 0xc0) != 0x80;
        }
    }
}

static void tell(struct splitting *s, const uint8_t *at, const char *text)
{
    count_to(s, at);
    s->split->fault(s->split->ctx, s->line, s->column, text);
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

static enum fc_err give(struct splitting *s, const uint8_t *begins, struct fc_span document)
{
    if (document.data == s->text.data && document.len == s->text.len)
        return s->split->each(s->split->ctx, 0, 0, unquoted(document));
    count_to(s, begins);
    return s->split->each(s->split->ctx, s->line, s->column, unquoted(document));
}

/* Splitter for expanded JSON-LD: an array of nodes that refer to one another. Each unreferenced
 * node is the subject of a document that includes the nodes it reaches. */

enum { STEPS_MAX = 1 << 20 }; /* references followed, over all subjects */

struct node {
    struct fc_span text;
    const struct fc_json_view *tree;
    const char *id;       /* NULL: it has none */
    uint32_t mark;        /* number of the last subject that reached it */
    bool referred, given; /* referenced by another node; already emitted */
};
struct graph {
    struct node *nodes, **by_id;
    size_t count, id_count;
    struct node **found; /* the nodes of the current subject */
    size_t found_count;
    uint32_t subject, steps;
};

/* Whether all member names are keywords or IRIs; any other would need a context. */
static bool is_expanded(const struct fc_json_view *node)
{
    bool expanded = fc_json_view_is_object(node) && !fc_json_view_get(node, "@context");
    for (const struct fc_json_view *m = expanded ? node->first : NULL; m && expanded; m = m->next) {
        const char *name = (const char *)m->name.data;
        expanded = name[0] == '@' || strchr(name, ':');
    }
    return expanded;
}

static int by_id(const void *a, const void *b)
{
    const struct node *left = *(struct node *const *)a, *right = *(struct node *const *)b;
    return strcmp(left->id, right->id);
}

static bool read_nodes(struct graph *graph, struct fc_span array, const struct fc_json_view *root)
{
    struct fc_elements elements = fc_elements_of(array);
    struct node *node = graph->nodes;
    for (const struct fc_json_view *v = fc_json_view_first(root); v;
         v = fc_json_view_after(root, v), node++) {
        node->tree = v;
        node->id = fc_member_id(node->tree);
        if (!is_expanded(node->tree) || !fc_elements_next(&elements, &node->text))
            return false;
        if (node->id)
            graph->by_id[graph->id_count++] = node;
    }
    qsort(graph->by_id, graph->id_count, sizeof(struct node *), by_id);
    return true;
}

/* -- references -------------------------------------------------------------------------------- */

typedef void step(struct graph *graph, const struct node *from, struct node *to);

static void refer(struct graph *graph, const struct node *from, const char *id, step *each)
{
    size_t low = fc_lower_bound(i, graph->id_count, strcmp(graph->by_id[i]->id, id) < 0);
    for (; low < graph->id_count && strcmp(graph->by_id[low]->id, id) == 0; low++)
        each(graph, from, graph->by_id[low]);
}

static void walk(struct graph *graph, const struct node *from, const struct fc_json_view *value,
                 step *each)
{
    const bool nested = fc_json_view_is_object(value) || fc_json_view_is_array(value);
    const char *id = fc_json_view_is_object(value) ? fc_member_id(value) : NULL;
    if (id)
        refer(graph, from, id, each);
    for (const struct fc_json_view *part = nested ? value->first : NULL; part; part = part->next)
        walk(graph, from, part, each);
}

static void note(struct graph *graph, const struct node *from, struct node *to)
{
    (void)graph;
    to->referred = to->referred || to != from;
}

static void gather(struct graph *graph, const struct node *from, struct node *to)
{
    (void)from;
    graph->steps++;
    if (to->mark != graph->subject) {
        to->mark = graph->subject;
        graph->found[graph->found_count++] = to;
    }
}

/* -- documents --------------------------------------------------------------------------------- */

static int by_place(const void *a, const void *b)
{
    const struct node *left = *(struct node *const *)a, *right = *(struct node *const *)b;
    return (left > right) - (left < right);
}

/* Joins a subject's nodes in their order; a single node needs no array. */
static enum fc_err join(struct graph *graph, struct fc_buf *out)
{
    size_t bracket = graph->found_count > 1;
    fc_buf_clear(out);
    qsort(graph->found, graph->found_count, sizeof(struct node *), by_place);
    for (size_t i = 0; i < graph->found_count; i++) {
        fc_buf_append(out, i ? "," : "[", bracket);
        fc_buf_append(out, graph->found[i]->text.data, graph->found[i]->text.len);
        graph->found[i]->given = true;
    }
    fc_buf_append(out, "]", bracket);
    return fc_buf_check(out);
}

static enum fc_err give_subject(struct graph *graph, struct node *subject, struct fc_span array,
                                struct splitting *s)
{
    struct fc_buf joined = {0};
    graph->subject++;
    graph->found_count = 0;
    gather(graph, subject, subject);
    for (size_t i = 0; i < graph->found_count && graph->steps < STEPS_MAX; i++)
        walk(graph, graph->found[i], graph->found[i]->tree, gather);
    if (graph->steps >= STEPS_MAX)
        return FC_E_BOUND;
    bool whole = graph->found_count == graph->count;
    enum fc_err err = join(graph, &joined);
    if (err == FC_OK)
        err = give(s, subject->text.data, whole ? array : fc_buf_span(&joined));
    fc_buf_finish(&joined);
    return err;
}

static enum fc_err give_subjects(struct graph *graph, struct fc_span array, struct splitting *s)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < graph->count; i++)
        walk(graph, &graph->nodes[i], graph->nodes[i].tree, note);
    /* In a reference cycle, the first node becomes the subject. */
    for (unsigned circles = 0; circles < 2; circles++) {
        for (size_t i = 0; i < graph->count && err == FC_OK; i++) {
            struct node *node = &graph->nodes[i];
            if (!node->given && (circles || !node->referred))
                err = give_subject(graph, node, array, s);
        }
    }
    return err;
}

/* If all elements are nodes of expanded JSON-LD, emits a document per subject; otherwise `*taken`
 * is false. FC_E_BOUND: too many references to follow; FC_E_NOMEM, or the error from `each`. */
static enum fc_err split_graph(struct fc_span array, struct splitting *s, bool *taken)
{
    struct fc_arena arena = {0};
    const struct fc_json_view *root = NULL;
    *taken = false;
    if (array.len > FC_CONTENT_BYTES_MAX)
        return FC_OK;
    enum fc_err err = fc_json_view_load(&arena, array, true, &root, NULL);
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
        *taken = true;
        err = give_subjects(&graph, array, s);
    }
    free(graph.nodes);
    free(graph.by_id);
    free(graph.found);
    fc_arena_finish(&arena);
    return err;
}

static enum fc_err split_array(struct splitting *s, struct fc_span array)
{
    struct fc_elements elements = fc_elements_of(array);
    struct fc_span element;
    bool graph = false;
    enum fc_err err = split_graph(array, s, &graph);
    if (err == FC_E_BOUND && graph) {
        tell(s, array.data,
             "its nodes refer to one another too often (the limit is 1,048,576 references "
             "followed): see fedcat import");
        return FC_OK;
    }
    if (err != FC_OK || graph)
        return err;
    while (err == FC_OK && fc_elements_next(&elements, &element))
        if (element.len > 0)
            err = give(s, element.data, element);
        else
            tell(s, element.data, "extra comma or missing document");
    size_t behind = fc_elements_skip_blanks(array, elements.pos + 1);
    if (err == FC_OK && !elements.ended)
        tell(s, array.data + array.len, "the array is not closed: the file may be truncated");
    else if (err == FC_OK && behind < array.len)
        tell(s, array.data + behind, "unexpected data after the end of the array");
    return err;
}

static bool opens(struct fc_span text, size_t pos)
{
    return pos < text.len && (text.data[pos] == '{' || text.data[pos] == '[');
}

enum fc_err fc_split_text(const struct fc_split *split, struct fc_span text)
{
    struct splitting s = {.split = split, .text = text, .at = text.data, .line = 1, .column = 1};
    size_t pos = fc_elements_skip_blanks(text, 0);
    size_t next = opens(text, pos) ? fc_elements_skip_blanks(text, fc_elements_value_end(text, pos))
                                   : text.len;
    enum fc_err err = FC_OK;
    if (next == text.len || !opens(text, next)) { /* a single value: keep the whole text */
        return pos < text.len && text.data[pos] == '[' ? split_array(&s, text)
                                                       : give(&s, text.data, text);
    }
    while (err == FC_OK && pos < text.len) {
        size_t end = opens(text, pos) ? fc_elements_value_end(text, pos) : text.len;
        struct fc_span value = fc_span(text.data + pos, end - pos);
        err = value.data[0] == '[' ? split_array(&s, value) : give(&s, value.data, value);
        pos = fc_elements_skip_blanks(text, end);
    }
    return err;
}
