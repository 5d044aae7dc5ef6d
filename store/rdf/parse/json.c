/* JSON-LD as catalogues write it: store/rdf/jsonld reads it, and what it says goes through the same
 * mending as all other syntaxes. */
#include <stdlib.h>
#include <string.h>

#include "store/rdf/contexts/contexts.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/jsonld/jsonld.h"
#include "store/rdf/parse/term_builder.h"
#include "store/util/hash_table.h"
#include "store/util/list.h"
#include "store/util/quick_hash.h"

/* Terms that something may be odd about, by where their text lies: the same node or word is told
 * once. */
struct taken {
    const uint8_t *text;
    size_t len;
    bool node;
    fc_rdf_id id;
};

/* A statement with a literal waits for a few others: where the literal belongs among all terms
 * takes longer to come from memory than to find. */
struct waiting {
    fc_rdf_id s, p, graph;
    struct fc_rdf_term literal;
    const uint8_t *at;
};
enum { WAITING = 4, STRIDE = 128 };

struct reading {
    struct fc_rdf_reader *reader;
    struct fc_ld *ld;
    struct fc_span bytes;  /* of this document */
    unsigned lines_before; /* in documents before it */
    bool strict; /* what is malformed is left out without a word, as the specification has it */
    const uint8_t *at; /* where what is taken stands, when its text does not say so */
    struct taken *taken;
    size_t taken_cap;
    struct fc_hash_table taken_table; /* of positions in `taken`; its count is theirs */
    struct waiting waiting[WAITING];  /* a ring */
    unsigned next, waiting_count;
    /* Only if lines are recorded: */
    struct fc_span whole; /* all documents */
    uint32_t *breaks;     /* the line breaks before each STRIDE bytes of them */
    fc_rdf_id subject;    /* of the last statement */
};

static unsigned line_of(void *ctx, struct fc_span text)
{
    const struct reading *r = ctx;
    const uint8_t *end = r->bytes.data + r->bytes.len;
    const uint8_t *at = text.data >= r->bytes.data && text.data <= end ? text.data : r->at;
    unsigned line, column;
    if (!at || at < r->bytes.data || at > end)
        return 0;
    fc_json_view_place(r->bytes, at, &line, &column);
    return line + r->lines_before;
}

/* Statements do not come in the order of the text, so their lines are looked up in a table. */
static enum fc_err count_breaks(struct reading *r, struct fc_span bytes)
{
    uint32_t count = 0;
    r->whole = bytes;
    r->breaks = calloc(bytes.len / STRIDE + 1, sizeof *r->breaks);
    for (size_t i = 0; r->breaks && i < bytes.len; i++) {
        count += bytes.data[i] == '\n';
        if ((i + 1) % STRIDE == 0)
            r->breaks[(i + 1) / STRIDE] = count;
    }
    return r->breaks ? FC_OK : FC_E_NOMEM;
}

/* For a position outside the text, the line of the last statement. */
static unsigned line_at(const struct reading *r, const uint8_t *at)
{
    if (!at || at < r->whole.data || at > r->whole.data + r->whole.len)
        return r->reader->line ? r->reader->line : 1;
    const size_t offset = (size_t)(at - r->whole.data);
    unsigned line = r->breaks[offset / STRIDE] + 1;
    for (size_t i = offset - offset % STRIDE; i < offset; i++)
        line += r->whole.data[i] == '\n';
    return line;
}

static inline enum fc_err take_triple(struct reading *r, struct fc_rdf_triple triple,
                                      const uint8_t *at)
{
    if (r->breaks)
        r->reader->line = line_at(r, at);
    return fc_rdf_take_triple(r->reader, triple.s, triple.p, triple.o);
}

/* -- terms ------------------------------------------------------------------------------------- */

static uint32_t hash_of(struct fc_span text, bool node)
{
    return (uint32_t)fc_quick_hash(2 * text.len + node, fc_span(&text.data, sizeof text.data));
}

static const struct taken *find(const struct reading *r, struct fc_span text, bool node)
{
    struct fc_hash_probe probe = fc_hash_table_probe(&r->taken_table, hash_of(text, node));
    while (fc_hash_probe_next(&probe)) {
        const struct taken *taken = &r->taken[probe.value];
        if (taken->text == text.data && taken->len == text.len && taken->node == node)
            return taken;
    }
    return NULL;
}

static enum fc_err take_new(struct reading *r, const struct fc_rdf_term *term, bool node,
                            fc_rdf_id *id)
{
    if (term->kind == FC_RDF_IRI && fc_rdf_take_plain(r->reader, term->text, id))
        return FC_OK;
    const struct taken *taken = find(r, term->text, node);
    *id = taken ? taken->id : FC_RDF_NONE;
    if (taken)
        return FC_OK;
    uint32_t position = r->taken_table.count;
    if (!fc_list_room(r->taken, position, r->taken_cap) ||
        fc_hash_table_reserve(&r->taken_table, 1) != FC_OK)
        return FC_E_NOMEM;
    enum fc_err err;
    bool word = !node && !memchr(term->text.data, ':', term->text.len);
    if (term->kind == FC_RDF_BLANK)
        err = fc_rdf_take_blank(r->reader, term->text, id);
    else if (node)
        err = fc_rdf_take_node(r->reader, term->text, id);
    else if (!word)
        err = fc_rdf_take_property(r->reader, term->text, id);
    else
        err = fc_rdf_diagnostic(r->reader, FC_RDF_DIAGNOSTIC_KEY, term->text, fc_span("", 0));
    if (word)
        *id = FC_RDF_NONE;
    r->taken[position] = (struct taken){term->text.data, term->text.len, node, *id};
    fc_hash_table_add(&r->taken_table, hash_of(term->text, node), position);
    return err;
}

/* `node`: one that things are said of, and not a property or class. */
static inline enum fc_err take_resource(struct reading *r, const struct fc_ld_part *part, bool node,
                                        fc_rdf_id *id)
{
    *id = part->note ? *part->note - 1 : FC_RDF_NONE; /* it has the number and 1 */
    if (*id != FC_RDF_NONE && fc_rdf_again(r->reader->rdf, *id))
        return FC_OK;
    r->at = part->at;
    enum fc_err err = take_new(r, &part->term, node, id);
    if (part->note)
        *part->note = err == FC_OK ? *id + 1 : 0;
    return err;
}

/* Takes the statement that has waited the longest. */
static enum fc_err take_waiting(struct reading *r)
{
    const struct waiting *w = &r->waiting[(r->next - r->waiting_count--) % WAITING];
    const struct fc_rdf_term *literal = &w->literal;
    fc_rdf_id o = FC_RDF_NONE;
    r->at = w->at;
    r->reader->graph = w->graph;
    enum fc_err err =
        fc_rdf_take_literal(r->reader, literal->text, literal->datatype, literal->language, &o);
    return err == FC_OK ? take_triple(r, (struct fc_rdf_triple){w->s, w->p, o}, w->at) : err;
}

static enum fc_err let_wait(struct reading *r, fc_rdf_id s, fc_rdf_id p, fc_rdf_id graph,
                            const struct fc_ld_part *literal)
{
    enum fc_err err = r->waiting_count == WAITING ? take_waiting(r) : FC_OK;
    if (err != FC_OK)
        return err;
    r->waiting[r->next++ % WAITING] = (struct waiting){s, p, graph, literal->term, literal->at};
    r->waiting_count++;
    fc_rdf_foresee(r->reader->rdf, &literal->term);
    return FC_OK;
}

static enum fc_err take(void *ctx, const struct fc_ld_statement *statement)
{
    static const char is_a[] = FC_RDF_TYPE;
    struct reading *r = ctx;
    const struct fc_ld_part *const *parts = statement->parts;
    const struct fc_rdf_term *by = &parts[FC_LD_PREDICATE]->term;
    fc_rdf_id s = FC_RDF_NONE, p = FC_RDF_NONE, o = FC_RDF_NONE, graph = FC_RDF_NONE;
    if (by->kind == FC_RDF_BLANK) /* a property without a name says nothing */
        return FC_OK;
    if (r->strict && !fc_ld_well_formed(statement, false))
        return FC_OK;
    enum fc_err err = take_resource(r, parts[FC_LD_SUBJECT], true, &s);
    if (r->breaks && s != r->subject) {
        r->subject = s;
        fc_rdf_take_start(r->reader, s, line_at(r, parts[FC_LD_SUBJECT]->at));
    }
    if (err == FC_OK)
        err = take_resource(r, parts[FC_LD_PREDICATE], false, &p);
    if (err == FC_OK && parts[FC_LD_GRAPH]->term.text.len > 0)
        err = take_resource(r, parts[FC_LD_GRAPH], true, &graph);
    if (err == FC_OK && parts[FC_LD_OBJECT]->term.kind == FC_RDF_LITERAL)
        return let_wait(r, s, p, graph, parts[FC_LD_OBJECT]);
    bool class =
        fc_span_eq(by->text, fc_span(is_a, sizeof is_a - 1)); /* a word, as properties are */
    if (err == FC_OK)
        err = take_resource(r, parts[FC_LD_OBJECT], !class, &o);
    r->reader->graph = graph;
    return err == FC_OK ? take_triple(r, (struct fc_rdf_triple){s, p, o}, parts[FC_LD_OBJECT]->at)
                        : err;
}

/* -- what store/rdf/jsonld asks
 * --------------------------------------------------------------------- */

static enum fc_err tell(void *ctx, const struct fc_ld_odd *odd)
{
    struct reading *r = ctx;
    r->at = odd->at;
    if (!r->reader->odds && odd->code >= FC_LD_PREFIX) /* no fault by the specification */
        return FC_OK;
    if (odd->code == FC_LD_PREFIX)
        return fc_rdf_diagnostic(r->reader, FC_RDF_DIAGNOSTIC_KNOWN_PREFIX, odd->name,
                                 odd->instead);
    if (odd->code == FC_LD_TYPED_VALUE)
        return fc_rdf_diagnostic(r->reader, FC_RDF_DIAGNOSTIC_DATATYPE, odd->name, fc_span("", 0));
    if (odd->code == FC_LD_LOADING_CONTEXT)
        return fc_rdf_diagnostic(r->reader, FC_RDF_DIAGNOSTIC_CONTEXT, odd->name, fc_span("", 0));
    return odd->code == FC_LD_KEY
               ? fc_rdf_diagnostic(r->reader, FC_RDF_DIAGNOSTIC_KEY, odd->name, fc_span("", 0))
               : fc_rdf_diagnostic(r->reader, FC_RDF_DIAGNOSTIC_PLACE, odd->name,
                                   fc_span_str(odd->text));
}

/* A reference as people write it; one that is relative to nothing stays as it is. */
static enum fc_err resolve(void *ctx, struct fc_span base, struct fc_span reference,
                           const uint8_t *at, struct fc_buf *out)
{
    struct reading *r = ctx;
    r->at = at;
    r->reader->base = base;
    enum fc_err err = fc_rdf_make_iri(r->reader, reference, out);
    r->reader->base = fc_span("", 0);
    if (err == FC_OK && out->len == 0)
        fc_buf_append(out, reference.data, reference.len);
    return err;
}

static enum fc_err load(void *ctx, struct fc_span address, struct fc_buf *text)
{
    const struct reading *r = ctx;
    return fc_contexts_find(r->reader->contexts, address, text);
}

/* -- documents --------------------------------------------------------------------------------- */

static enum fc_err read_document(struct reading *r, size_t *used)
{
    bool more = true;
    enum fc_err err = FC_OK;
    fc_ld_open(r->ld, r->bytes, used);
    while (err == FC_OK && more) {
        if (r->taken_table.count > 0)
            fc_hash_table_clear(&r->taken_table);
        err = fc_ld_next(r->ld, take, r, &more);
        while (err == FC_OK && r->waiting_count > 0)
            err = take_waiting(r);
    }
    const struct fc_ld_fault *fault = fc_ld_fault(r->ld);
    if (err != FC_OK && fault->text[0])
        fc_rdf_say(r->reader->fault, fault->line ? fault->line + r->lines_before : 0, fault->column,
                   "%s", fault->text);
    return err;
}

/* Past white space and the marks that files which were joined have between them. */
static size_t skip_marks(struct fc_span bytes, size_t at)
{
    while (at < bytes.len && bytes.data[at] && strchr(" \t\r\n\x1a\xef\xbb\xbf", bytes.data[at]))
        at++;
    return at;
}

static enum fc_err read_documents(struct reading *r, struct fc_span bytes)
{
    bool many = r->reader->odds != NULL;
    size_t at = 0;
    enum fc_err err = FC_OK;
    do {
        size_t used = bytes.len - at;
        r->bytes = fc_span(bytes.data + at, used);
        r->reader->document = fc_rdf_next_document(r->reader->rdf);
        err = read_document(r, many ? &used : NULL);
        used = skip_marks(r->bytes, used);
        at += used;
        for (size_t i = 0; i < used && at < bytes.len; i++) /* another one follows */
            r->lines_before += r->bytes.data[i] == '\n';
    } while (err == FC_OK && at < bytes.len);
    return err;
}

enum fc_err fc_rdf_read_json(struct fc_rdf_reader *reader, struct fc_span bytes)
{
    struct reading r = {.reader = reader, .strict = !reader->odds && reader->base.len > 0};
    const struct fc_ld_options options = {.base = reader->base,
                                          .utf8 = true,
                                          .ctx = &r,
                                          .load = load,
                                          .odd = tell,
                                          .resolve = resolve};
    reader->ctx = &r;
    reader->line_of = line_of;
    reader->base = fc_span("", 0);
    r.subject = FC_RDF_NONE;
    enum fc_err err = reader->lines ? count_breaks(&r, bytes) : FC_OK;
    if (err == FC_OK)
        err = fc_ld_create(&options, &r.ld);
    if (err == FC_OK)
        err = read_documents(&r, bytes);
    reader->graph = FC_RDF_NONE;
    fc_ld_destroy(r.ld);
    free(r.taken);
    free(r.breaks);
    fc_hash_table_finish(&r.taken_table);
    return err;
}
