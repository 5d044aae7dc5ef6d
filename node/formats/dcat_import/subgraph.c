#include "node/formats/dcat_import/subgraph.h"

#include <stdlib.h>

#include "store/core/record/part.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/write/write.h"
#include "store/util/list.h"

enum {
    STEPS_MAX = 2,        /* depth for nodes with an IRI */
    NODES_MAX = 65536,    /* per document */
    STATEMENT_BYTES = 24, /* overhead beyond its strings */
};

/* The limit on the work for all documents together. Its unit is one copied statement. */
enum {
    WORK_BASE = 8 * 1024 * 1024,
    WORK_PER_STATEMENT = 256, /* extra budget per statement in the graph */
    WORK_TEXT_BYTES = 64,     /* string bytes that count as one statement */
};

enum fc_err fc_dcat_cut_init(struct fc_dcat_cut *cut, const struct fc_rdf *from,
                             const uint8_t *kinds, const struct fc_dcat_backlinks *backlinks)
{
    size_t bitmap_bytes = fc_rdf_term_count(from) / 8 + 1, statements;
    *cut = (struct fc_dcat_cut){.from = from,
                                .kinds = kinds,
                                .backlinks = backlinks,
                                .topic_of = fc_rdf_find_iri(from, FC_FOAF "isPrimaryTopicOf"),
                                .seen = calloc(bitmap_bytes, 1),
                                .held = calloc(bitmap_bytes, 1)};
    fc_dcat_names_find(from, &cut->names);
    fc_rdf_all(from, &statements);
    cut->work_max = WORK_BASE + (uint64_t)WORK_PER_STATEMENT * statements;
    return cut->seen && cut->held ? FC_OK : FC_E_NOMEM;
}

void fc_dcat_cut_finish(struct fc_dcat_cut *cut)
{
    free(cut->queue);
    free(cut->seen);
    free(cut->held);
}

/* Whether extraction stops at this node. Among nodes with an IRI, it stops at entries, catalogues
 * and records. Among blank nodes, it stops only at a catalogue that lists something. */
static bool is_border(const struct fc_dcat_cut *cut, fc_rdf_id id)
{
    enum { BORDER_KINDS = FC_DCAT_IS_ENTRY | FC_DCAT_IS_CATALOGUE | FC_DCAT_IS_RECORD };
    bool blank = fc_rdf_kind(cut->from, id) == FC_RDF_BLANK;
    return cut->kinds[id] & (blank ? FC_DCAT_IS_LISTING_CATALOGUE : BORDER_KINDS);
}

static bool is_seen(const struct fc_dcat_cut *cut, fc_rdf_id node)
{
    return cut->seen[node / 8] & (1u << (node % 8));
}

static enum fc_err enqueue(struct fc_dcat_cut *cut, fc_rdf_id node, unsigned steps)
{
    if (is_seen(cut, node))
        return FC_OK;
    if (cut->count == NODES_MAX)
        return FC_E_BOUND;
    if (!fc_list_room(cut->queue, cut->count, cut->cap))
        return FC_E_NOMEM;
    cut->seen[node / 8] |= (uint8_t)(1u << (node % 8));
    fc_dcat_cut_hold(cut, node);
    cut->queue[cut->count++] = (struct fc_dcat_step){node, steps};
    return FC_OK;
}

/* Queues a statement's object, so that its own statements are copied too. An object is skipped if
 * it has no statements, is a class or is a border. A blank node is otherwise always queued. A node
 * with an IRI is queued unless `stop_at_iris` is set or `steps`, the number of such nodes on the
 * path so far, has reached STEPS_MAX. */
static enum fc_err enqueue_object(struct fc_dcat_cut *cut, const struct fc_rdf_triple *triple,
                                  unsigned steps, bool stop_at_iris)
{
    if (!(cut->kinds[triple->o] & FC_DCAT_IS_DESCRIBED) || triple->p == cut->names.type ||
        is_border(cut, triple->o))
        return FC_OK;
    if (fc_rdf_kind(cut->from, triple->o) == FC_RDF_BLANK)
        return enqueue(cut, triple->o, steps);
    if (stop_at_iris || steps == STEPS_MAX)
        return FC_OK;
    return enqueue(cut, triple->o, steps + 1);
}

/* A catalogue record belongs to the catalogue, not to the entry. */
static bool is_record_link(const struct fc_dcat_cut *cut, const struct fc_rdf_triple *triple)
{
    return triple->p == cut->topic_of &&
           fc_rdf_object(cut->from, triple->o, FC_FOAF "primaryTopic") == triple->s;
}

/* Copies a statement and queues its object. Links to the entry's catalogue record, to a blank
 * catalogue and to the parts of an earlier split (parts.h) are dropped. */
static enum fc_err copy_statement(struct fc_dcat_cut *cut, const struct fc_rdf_triple *triple,
                                  unsigned steps, bool stop_at_iris)
{
    struct fc_rdf_term o = fc_rdf_term(cut->from, triple->o);
    cut->work++;
    if (is_record_link(cut, triple) ||
        (o.kind == FC_RDF_BLANK && (cut->kinds[triple->o] & FC_DCAT_IS_LISTING_CATALOGUE)) ||
        (o.kind == FC_RDF_IRI && fc_part_is(o.text))) /* parts are regenerated */
        return FC_OK;
    cut->bytes += o.text.len + STATEMENT_BYTES;
    enum fc_err err = cut->to ? fc_rdf_borrow(cut->to, cut->from, triple) : FC_OK;
    if (err != FC_OK)
        return err;
    return enqueue_object(cut, triple, steps, stop_at_iris);
}

/* `run` holds back links, such as a publisher's list of all its datasets. This copies only those
 * that point to this document's entry or distributions. It iterates over the run or over the
 * document's nodes, whichever is shorter. */
static enum fc_err copy_backlinks(struct fc_dcat_cut *cut, struct fc_dcat_backlink_run run,
                                  unsigned steps)
{
    enum fc_err err = FC_OK;
    bool run_is_shorter = run.count <= cut->count;
    for (size_t i = 0, count = run_is_shorter ? run.count : cut->count; i < count && err == FC_OK;
         i++) {
        fc_rdf_id node = run_is_shorter ? run.first[i].o : cut->queue[i].node;
        const struct fc_rdf_triple *link =
            is_seen(cut, node) ? fc_dcat_backlink_to(cut->backlinks, cut->from, run, node)
                               : nullptr;
        if (link)
            err = copy_statement(cut, link, steps, true);
    }
    cut->work++;
    return err;
}

/* Copies the statements of each queued node, which may queue further nodes, until none is left. Of
 * a run of back links, only the links to this document's nodes are copied. */
static enum fc_err drain_queue(struct fc_dcat_cut *cut)
{
    enum fc_err err = FC_OK;
    for (; cut->done < cut->count && err == FC_OK; cut->done++) {
        size_t count;
        struct fc_dcat_step step = cut->queue[cut->done];
        const struct fc_rdf_triple *triples = fc_rdf_of(cut->from, step.node, &count);
        /* Following a concept's links would pull in its whole vocabulary. */
        bool stop_at_iris = cut->kinds[step.node] & FC_DCAT_IS_CONCEPT;
        cut->bytes += fc_rdf_term(cut->from, step.node).text.len;
        for (size_t i = 0; i < count && err == FC_OK;) {
            const struct fc_dcat_backlink_run run = {
                &triples[i], fc_dcat_backlinks_at(cut->backlinks, &triples[i])};
            if (run.count > 0) {
                err = copy_backlinks(cut, run, step.steps);
                i += run.count;
            } else {
                err = copy_statement(cut, &triples[i], step.steps, stop_at_iris);
                i++;
            }
        }
    }
    return err;
}

enum fc_err fc_dcat_cut_node(struct fc_dcat_cut *cut, fc_rdf_id node)
{
    enum fc_err err = enqueue(cut, node, 0);
    if (err != FC_OK)
        return err;
    return drain_queue(cut);
}

enum fc_err fc_dcat_cut_statement(struct fc_dcat_cut *cut, const struct fc_rdf_triple *triple)
{
    enum fc_err err = copy_statement(cut, triple, 0, false);
    if (err != FC_OK)
        return err;
    return drain_queue(cut);
}

void fc_dcat_cut_next(struct fc_dcat_cut *cut)
{
    /* Whole bytes can be cleared, since every set bit belongs to a queued node. */
    for (size_t i = 0; i < cut->count; i++)
        cut->seen[cut->queue[i].node / 8] = 0;
    cut->count = cut->done = 0;
    cut->bytes = 0;
}

enum fc_err fc_dcat_cut_write(struct fc_dcat_cut *cut, struct fc_rdf *rdf, const char *iri,
                              char **text, size_t *len)
{
    *text = nullptr;
    *len = 0;
    fc_rdf_sort(rdf);

    struct fc_buf out = {};
    struct fc_json *json = fc_json_create();
    enum fc_err err = json ? FC_OK : FC_E_NOMEM;
    fc_json_object(json, nullptr);
    fc_rdf_json_context(json);
    fc_json_array(json, "@graph");
    /* Blank nodes are labelled "b" and a number. */
    if (err == FC_OK)
        err = fc_rdf_json_nodes(json, rdf, fc_rdf_find_iri(rdf, iri), "b", &cut->work);
    fc_json_end(json);
    fc_json_end(json);
    if (err == FC_OK)
        err = fc_json_write(json, &out);
    fc_json_destroy(json);

    fc_buf_append(&out, "\n", 2); /* plus an uncounted NUL */
    if (err == FC_OK)
        err = fc_buf_check(&out);
    if (err != FC_OK) {
        fc_buf_finish(&out);
        return err;
    }
    *text = (char *)out.data;
    *len = out.len - 1;
    cut->work += *len / WORK_TEXT_BYTES;
    return FC_OK;
}
