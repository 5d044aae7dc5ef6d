#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/blank.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/strict.h"
#include "store/rdf/write/write.h"
#include "store/util/os/spill.h"

#define CONTEXT_MEMBER(prefix, ns) ",\"" prefix "\":\"" ns "\""
static const char members[] = FC_RDF_PREFIX_TABLE(CONTEXT_MEMBER); /* and a comma before them */

void fc_rdf_json_context(struct fc_json *json)
{
    char object[sizeof members + 1]; /* braces in the place of the first comma and the end */
    memcpy(object, members, sizeof members);
    object[0] = '{';
    object[sizeof members - 1] = '}';
    fc_json_made(json, "@context", fc_span(object, sizeof members));
}

static const struct {
    const char *text;
    size_t len;
} head[] = {
#define HEAD_PART(text) {text, sizeof(text) - 1}
    HEAD_PART("{\"@context\":{"),
    {members + 1, sizeof members - 2},
    HEAD_PART("},\"@graph\":["),
};

enum fc_err fc_rdf_json_head(struct fc_buf *out)
{
    for (size_t i = 0; i < sizeof head / sizeof head[0]; i++)
        fc_buf_append(out, head[i].text, head[i].len);
    return fc_buf_check(out);
}

bool fc_rdf_json_begins(struct fc_span text, size_t *len)
{
    *len = 0;
    for (size_t i = 0; i < sizeof head / sizeof head[0]; i++) {
        if (text.len - *len < head[i].len ||
            memcmp(text.data + *len, head[i].text, head[i].len) != 0)
            return false;
        *len += head[i].len;
    }
    return true;
}

enum place { UNNAMED, NAMED_ONCE, NAMED_OFTEN, WRITTEN };
enum { NESTING_MAX = 6 };

struct writing {
    struct fc_json *json;
    const struct fc_rdf *rdf;
    const char *label;
    uint32_t *names;
    fc_rdf_id first, type;
    const struct fc_rdf_triple *triples; /* of the graph at hand, sorted */
    size_t triple_count;
    uint32_t hidden; /* prefixes that the node at hand takes back, a bit for each */
    FILE *out;       /* where each node goes once it is written; NULL: all stay in `json` */
    unsigned indent; /* there: spaces before it, */
    bool beside;     /* and it has one before it */
    uint8_t *places; /* by term: an enum place. NULL if no node is nested */
    unsigned depth;  /* of nested nodes around the one being written */
    enum fc_err err; /* of a nested node */
};
_Static_assert(FC_RDF_PREFIXES <= 32, "a bit for each prefix");

static uint32_t bit_of(const struct fc_rdf_prefix *prefix)
{
    return 1u << (prefix - fc_rdf_prefixes());
}

/* "dcat:Dataset" for an IRI in one of our namespaces, else the IRI; `room` holds the former. */
static const char *compact(const struct writing *w, struct fc_span iri, char room[128])
{
    enum { LOCAL_BYTES_MAX = 64 };
    size_t at;
    const struct fc_rdf_prefix *prefix = fc_rdf_prefix_of(iri, &at);
    if (!prefix || iri.len - at > LOCAL_BYTES_MAX || (w->hidden & bit_of(prefix)) ||
        strncmp((const char *)iri.data + at, "//", 2) == 0)
        return (const char *)iri.data;
    size_t len = strlen(prefix->prefix);
    memcpy(room, prefix->prefix, len);
    room[len] = ':';
    memcpy(room + len + 1, iri.data + at, iri.len - at + 1);
    return room;
}

/* An IRI whose scheme is one of our prefixes, <dcat:Dataset>, would be read as another: where it
 * stands the prefix must be taken back. Its bit; 0 for any other. */
static uint32_t taken_back(struct fc_span iri)
{
    const struct fc_rdf_prefix *prefixes = fc_rdf_prefixes();
    if (fc_span_begins(iri, fc_span_str("http"))) /* nearly all */
        return 0;
    for (size_t i = 0; prefixes[i].prefix; i++) {
        size_t len = strlen(prefixes[i].prefix);
        if (iri.len > len && iri.data[len] == ':' &&
            memcmp(iri.data, prefixes[i].prefix, len) == 0 &&
            strncmp((const char *)iri.data + len, "://", 3) != 0)
            return 1u << i;
    }
    return 0;
}

/* In an object that has just begun; returns what was in force around it. */
static uint32_t hide(struct writing *w, uint32_t prefixes)
{
    uint32_t before = w->hidden, fresh = prefixes & ~before;
    if (fresh) {
        fc_json_object(w->json, "@context");
        for (size_t i = 0; fc_rdf_prefixes()[i].prefix; i++)
            if (fresh & (1u << i))
                fc_json_null(w->json, fc_rdf_prefixes()[i].prefix);
        fc_json_end(w->json);
    }
    w->hidden |= fresh;
    return before;
}

static void put_id(struct writing *w, fc_rdf_id id)
{
    struct fc_rdf_term term = fc_rdf_term(w->rdf, id);
    char name[64];
    if (term.kind == FC_RDF_BLANK) {
        snprintf(name, sizeof name, "_:%s%u", w->label, w->names[id]);
        fc_json_text(w->json, "@id", name);
    } else {
        fc_json_span(w->json, "@id", term.text);
    }
}

static enum fc_err put_node(struct writing *w, const char *key, const struct fc_rdf_triple *of);

static bool is_nestable(const struct writing *w, fc_rdf_id id)
{
    return w->places && w->places[id] == NAMED_ONCE && fc_rdf_kind(w->rdf, id) == FC_RDF_BLANK;
}

/* Writes a node in the place that names it, and returns whether that was possible. */
static bool nest_node(struct writing *w, const char *key, fc_rdf_id id)
{
    size_t count = 0;
    const struct fc_rdf_triple *of =
        is_nestable(w, id) && w->depth < NESTING_MAX ? fc_rdf_of(w->rdf, id, &count) : NULL;
    if (count == 0)
        return false;
    w->depth++;
    const enum fc_err err = put_node(w, key, of);
    w->depth--;
    if (err != FC_OK)
        w->err = err;
    return true;
}

static void put_value(struct writing *w, const char *key, fc_rdf_id id)
{
    if (nest_node(w, key, id))
        return;
    struct fc_rdf_term term = fc_rdf_term(w->rdf, id);
    char room[128];
    if (term.kind == FC_RDF_LITERAL && term.datatype.len + term.language.len == 0) {
        fc_json_span(w->json, key, term.text);
        return;
    }
    fc_json_object(w->json, key);
    uint32_t before =
        hide(w, term.kind == FC_RDF_IRI ? taken_back(term.text) : taken_back(term.datatype));
    if (term.kind != FC_RDF_LITERAL) {
        put_id(w, id);
    } else {
        fc_json_span(w->json, "@value", term.text);
        if (term.language.len)
            fc_json_span(w->json, "@language", term.language);
        else
            fc_json_text(w->json, "@type", compact(w, term.datatype, room));
    }
    w->hidden = before;
    fc_json_end(w->json);
}

static int by_value(const void *a, const void *b, void *ctx)
{
    const struct writing *w = ctx;
    fc_rdf_id x = *(const fc_rdf_id *)a, y = *(const fc_rdf_id *)b;
    struct fc_rdf_term left = fc_rdf_term(w->rdf, x), right = fc_rdf_term(w->rdf, y);
    if (left.kind == FC_RDF_BLANK && right.kind == FC_RDF_BLANK)
        return (w->names[x] > w->names[y]) - (w->names[x] < w->names[y]);
    return fc_rdf_term_cmp(&left, &right);
}

static void put_types(struct writing *w, const fc_rdf_id *types, size_t count)
{
    char room[128];
    if (count > 1)
        fc_json_array(w->json, "@type");
    for (size_t i = 0; i < count; i++)
        fc_json_text(w->json, count > 1 ? NULL : "@type",
                     compact(w, fc_rdf_term(w->rdf, types[i]).text, room));
    if (count > 1)
        fc_json_end(w->json);
}

static void put_values(struct writing *w, fc_rdf_id predicate, fc_rdf_id *values, size_t count)
{
    char room[128];
    const char *key = compact(w, fc_rdf_term(w->rdf, predicate).text, room);
    size_t types = 0;
    if (count > 1)
        qsort_r(values, count, sizeof *values, by_value, w);
    if (predicate == w->type) {            /* IRIs stand in front */
        for (size_t i = 0; i < count; i++) /* those that need no context of their own */
            if (fc_rdf_kind(w->rdf, values[i]) == FC_RDF_IRI &&
                !(taken_back(fc_rdf_term(w->rdf, values[i]).text) & ~w->hidden)) {
                fc_rdf_id plain = values[i];
                memmove(&values[types + 1], &values[types], (i - types) * sizeof *values);
                values[types++] = plain;
            }
        if (types > 0)
            put_types(w, values, types);
    }
    if (count - types > 1)
        fc_json_array(w->json, key);
    for (size_t i = types; i < count; i++)
        put_value(w, count - types > 1 ? NULL : key, values[i]);
    if (count - types > 1)
        fc_json_end(w->json);
}

/* The node whose first statement is `of`. */
static enum fc_err put_node(struct writing *w, const char *key, const struct fc_rdf_triple *of)
{
    size_t count = 1, run;
    while (of + count < w->triples + w->triple_count && of[count].s == of->s)
        count++;
    struct fc_rdf_term term = fc_rdf_term(w->rdf, of->s);
    uint32_t odd = term.kind == FC_RDF_IRI ? taken_back(term.text) : 0;
    fc_rdf_id few[64], *values = count > 64 ? calloc(count, sizeof *values) : few;
    if (!values)
        return FC_E_NOMEM;
    for (size_t i = 0; i < count; i++)
        odd |= taken_back(fc_rdf_term(w->rdf, of[i].p).text);
    fc_json_object(w->json, key);
    uint32_t before = hide(w, odd);
    if (w->depth == 0)
        put_id(w, of->s);
    if (w->places)
        w->places[of->s] = WRITTEN;
    for (size_t i = 0; i < count; i += run) {
        for (run = 0; i + run < count && of[i + run].p == of[i].p; run++)
            values[run] = of[i + run].o;
        put_values(w, of[i].p, values, run);
    }
    w->hidden = before;
    fc_json_end(w->json);
    if (values != few)
        free(values);
    return FC_OK;
}

static int by_place(const void *a, const void *b, void *ctx)
{
    const struct writing *w = ctx;
    fc_rdf_id x = (*(const struct fc_rdf_triple *const *)a)->s;
    fc_rdf_id y = (*(const struct fc_rdf_triple *const *)b)->s;
    if (x == w->first || y == w->first)
        return (y == w->first) - (x == w->first);
    return by_value(&x, &y, ctx);
}

/* -- a document that goes out node by node ----------------------------------------------------- */

enum { STEP = 2 }; /* spaces, as fc_json_print has them */

/* Puts the builder's value out, without its last `cut` bytes, as one of the list that is open. */
static enum fc_err put_out(struct writing *w, size_t cut)
{
    char *text = NULL;
    size_t len = 0;
    FILE *memory = open_memstream(&text, &len);
    enum fc_err err = memory ? fc_json_print(w->json, memory, true) : FC_E_NOMEM;
    if (memory && fclose(memory) != 0)
        err = FC_E_NOMEM;
    if (w->indent > 0)
        (void)fputs(w->beside ? ",\n" : "\n", w->out);
    for (size_t at = 0, end; at + cut < len && err == FC_OK; at = end) {
        const char *line = memchr(text + at, '\n', len - cut - at);
        end = line ? (size_t)(line - text) + 1 : len - cut;
        (void)fprintf(w->out, "%*s", (int)w->indent, "");
        if (fwrite(text + at, 1, end - at, w->out) != end - at)
            err = FC_E_IO;
    }
    free(text);
    w->beside = true;
    return err;
}

/* The builder has an object whose last member is an empty list: what comes next stands in it. */
static enum fc_err open_list(struct writing *w)
{
    enum fc_err err = put_out(w, strlen("]\n}\n"));
    w->indent += 2 * STEP;
    w->beside = false;
    return err;
}

static enum fc_err close_list(struct writing *w)
{
    w->indent -= 2 * STEP;
    if (w->beside)
        (void)fprintf(w->out, "\n%*s", (int)w->indent + STEP, "");
    w->beside = true;
    return fprintf(w->out, "]\n%*s}", (int)w->indent, "") < 0 ? FC_E_IO : FC_OK;
}

static bool is_written(const struct writing *w, fc_rdf_id id)
{
    return w->places && w->places[id] == WRITTEN;
}

static enum fc_err put_nodes(struct writing *w, const struct fc_rdf_triple *triples, size_t count)
{
    size_t order_bytes = (count + 1) * sizeof(const struct fc_rdf_triple *);
    const struct fc_rdf_triple **order = fc_spill_alloc(order_bytes);
    enum fc_err err = order ? FC_OK : FC_E_NOMEM;
    w->type = fc_rdf_find_iri(w->rdf, FC_RDF_TYPE);
    size_t subjects = 0;
    w->triples = triples;
    w->triple_count = count;
    for (size_t i = 0; i < count && err == FC_OK; i++)
        if (i == 0 || triples[i].s != triples[i - 1].s)
            order[subjects++] = &triples[i];
    if (subjects > 0)
        qsort_r(order, subjects, sizeof *order, by_place, w);
    for (size_t i = 0; i < subjects && err == FC_OK; i++) {
        if (!is_nestable(w, order[i]->s) && !is_written(w, order[i]->s))
            err = put_node(w, NULL, order[i]);
        if (err == FC_OK && w->out)
            err = put_out(w, strlen("\n"));
    }
    /* Nodes in a cycle, or too deep to be nested, are left. */
    for (size_t i = 0; i < subjects && err == FC_OK && w->places; i++)
        if (!is_written(w, order[i]->s))
            err = put_node(w, NULL, order[i]);
    fc_spill_free(order, order_bytes);
    return err;
}

enum fc_err fc_rdf_json_nodes(struct fc_json *json, const struct fc_rdf *rdf, fc_rdf_id first,
                              const char *label, uint64_t *work)
{
    struct writing w = {.json = json, .rdf = rdf, .label = label, .first = first};
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    enum fc_err err = fc_rdf_blank_names(rdf, &w.names, work);
    if (err == FC_OK)
        err = put_nodes(&w, all, count);
    free(w.names);
    return err;
}

static uint32_t prefix_bit(struct fc_span iri)
{
    size_t at;
    const struct fc_rdf_prefix *prefix = fc_rdf_prefix_of(iri, &at);
    return prefix ? bit_of(prefix) : 0;
}

/* The prefixes of a statement's property, class and datatype. */
static uint32_t prefixes_of(const struct fc_rdf *rdf, const struct fc_rdf_triple *triple)
{
    const struct fc_span property = fc_rdf_term(rdf, triple->p).text;
    const struct fc_rdf_term object = fc_rdf_term(rdf, triple->o);
    if (object.kind == FC_RDF_IRI && fc_span_eq(property, fc_span_str(FC_RDF_TYPE)))
        return prefix_bit(object.text);
    return prefix_bit(property) | (object.datatype.len ? prefix_bit(object.datatype) : 0);
}

enum fc_err fc_rdf_json_compact(struct fc_json *json, const struct fc_rdf *rdf, fc_rdf_id first)
{
    struct writing w = {.json = json, .rdf = rdf, .label = "b", .first = first};
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    uint32_t used = 0;
    w.places = calloc(fc_rdf_term_count(rdf) + 1, 1);
    enum fc_err err = w.places ? fc_rdf_blank_names(rdf, &w.names, NULL) : FC_E_NOMEM;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        used |= prefixes_of(rdf, &all[i]);
        w.places[all[i].o] = w.places[all[i].o] == UNNAMED ? NAMED_ONCE : NAMED_OFTEN;
    }
    w.hidden = ~used;

    fc_json_object(json, "@context");
    for (const struct fc_rdf_prefix *each = fc_rdf_prefixes(); each->prefix; each++)
        if (used & bit_of(each))
            fc_json_text(json, each->prefix, each->ns);
    fc_json_end(json);
    fc_json_array(json, "@graph");
    if (err == FC_OK)
        err = put_nodes(&w, all, count);
    fc_json_end(json);
    free(w.names);
    free(w.places);
    return err == FC_OK ? w.err : err;
}

static enum fc_err put_graph(struct writing *w, const struct fc_rdf_quad *quads, size_t count)
{
    struct fc_rdf_term name = fc_rdf_term(w->rdf, quads->graph);
    struct fc_rdf_triple *triples = fc_spill_alloc(count * sizeof *triples);
    if (!triples)
        return FC_E_NOMEM;
    for (size_t i = 0; i < count; i++)
        triples[i] = quads[i].triple;
    fc_json_object(w->json, NULL);
    uint32_t before = hide(w, name.kind == FC_RDF_IRI ? taken_back(name.text) : 0);
    put_id(w, quads->graph);
    fc_json_array(w->json, "@graph");
    enum fc_err err = open_list(w);
    if (err == FC_OK)
        err = put_nodes(w, triples, count);
    if (err == FC_OK)
        err = close_list(w);
    w->hidden = before;
    fc_spill_free(triples, count * sizeof *triples);
    return err;
}

static enum fc_err put_graphs(struct writing *w)
{
    size_t count, end;
    const struct fc_rdf_triple *all = fc_rdf_all(w->rdf, &count);
    enum fc_err err = put_nodes(w, all, count);
    const struct fc_rdf_quad *named = fc_rdf_named(w->rdf, &count);
    for (size_t i = 0; i < count && err == FC_OK; i = end) {
        for (end = i + 1; end < count && named[end].graph == named[i].graph;)
            end++;
        err = put_graph(w, named + i, end - i);
    }
    return err;
}

enum fc_err fc_rdf_json_print(struct fc_rdf *rdf, FILE *out)
{
    struct writing w = {
        .json = fc_json_create(), .rdf = rdf, .label = "b", .first = FC_RDF_NONE, .out = out};
    fc_json_object(w.json, NULL);
    fc_rdf_json_context(w.json);
    fc_json_array(w.json, "@graph");
    enum fc_err err = fc_rdf_strict(rdf, NULL);
    if (err == FC_OK)
        err = fc_rdf_blank_names(rdf, &w.names, NULL);
    if (err == FC_OK)
        err = open_list(&w);
    if (err == FC_OK)
        err = put_graphs(&w);
    if (err == FC_OK)
        err = close_list(&w);
    if (err == FC_OK && fputc('\n', out) == EOF)
        err = FC_E_IO;
    free(w.names);
    fc_json_destroy(w.json);
    return err;
}

void fc_rdf_json_iri(struct fc_json *json, const char *key, const char *iri)
{
    struct fc_buf hold = {0};
    fc_json_text(json, key, iri ? (const char *)fc_iri_strict(fc_span_str(iri), &hold).data : NULL);
    fc_buf_finish(&hold);
}

void fc_rdf_json_language(struct fc_json *json, const char *tag)
{
    const struct fc_span strict = fc_language_strict(fc_span_str(tag));
    if (strict.len > 0)
        fc_json_span(json, "@language", strict);
}
