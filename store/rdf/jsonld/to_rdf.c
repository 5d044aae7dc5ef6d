/* Deserialize JSON-LD to RDF (JSON-LD 1.1 API, 8.1 to 8.3), directly from the expanded form:
 * statements are emitted in document order and may be repeated.
 *
 * A "part" is one term of a statement, with its position in the input. It may point to a "cache
 * slot", initially 0, where the consumer keeps its own id for the term, so that it looks up a
 * repeated subject or property only once. */

#include "store/rdf/graph/names.h"
#include "store/rdf/jsonld/reader.h"

/* Where the statements go: to the "consumer", which is the caller's callback. */
struct emitter {
    struct fc_ld *ld;
    fc_ld_statement_fn callback;
    void *ctx;
    struct fc_ld_part graph;
};

static enum fc_err emit_node(const struct emitter *emitter, const struct fc_ld_part *subject,
                             const struct fc_ld_item *node);
static enum fc_err emit_value(const struct emitter *emitter, const struct fc_ld_part *s,
                              const struct fc_ld_part *p, struct fc_ld_item *item);

static enum fc_err emit(const struct emitter *emitter, const struct fc_ld_part *s,
                        const struct fc_ld_part *p, const struct fc_ld_part *o)
{
    /* A term without text, such as an @id that expanded to null, drops the statement. */
    if (!s->term.text.data || !p->term.text.data || !o->term.text.data ||
        !emitter->graph.term.text.data)
        return FC_OK;
    const struct fc_ld_statement statement = {{s, p, o, &emitter->graph}};
    return emitter->callback(emitter->ctx, &statement);
}

/* Filled in place: copying a struct that was just written field by field is ten times slower. */
static void fill_part(struct fc_ld_part *part, enum fc_rdf_kind kind, struct fc_span text,
                      const uint8_t *at, uint32_t *cache_slot)
{
    part->term.kind = kind;
    part->term.text = text;
    part->term.datatype = fc_span(nullptr, 0);
    part->term.language = fc_span(nullptr, 0);
    part->at = at;
    part->note = cache_slot;
}

static void part_from_id(struct fc_ld_part *part, struct fc_span iri, const uint8_t *at,
                         uint32_t *cache_slot)
{
    /* A document's label "_:x" becomes ":x", which cannot clash with a generated one. */
    if (fc_ld_is_blank(iri))
        fill_part(part, FC_RDF_BLANK, fc_span(iri.data + 1, iri.len - 1), at, cache_slot);
    else
        fill_part(part, FC_RDF_IRI, iri, at, cache_slot);
}

static struct fc_ld_part iri_part(const char *iri, const uint8_t *at)
{
    return (struct fc_ld_part){fc_rdf_iri(iri), at, nullptr};
}

/* Creates a blank node whose label is the next number, in decimal. */
static enum fc_err make_blank(struct fc_ld *ld, const uint8_t *at, uint32_t *cache_slot,
                              struct fc_ld_part *out)
{
    enum { LABEL_BYTES = 10 }; /* the digits of a 32-bit number */
    uint8_t *label = fc_arena_alloc(ld->current_arena, LABEL_BYTES), *first = label + LABEL_BYTES;
    if (!label)
        return fc_ld_no_memory(ld);
    uint32_t number = ld->blank_count++;
    do {
        *--first = (uint8_t)('0' + number % 10);
        number /= 10;
    } while (number > 0);
    fill_part(out, FC_RDF_BLANK, fc_span(first, (size_t)(label + LABEL_BYTES - first)), at,
              cache_slot);
    return FC_OK;
}

/* Fills `*out` with the node's IRI or blank node, and clears `*cache_slot`. A node without @id gets
 * a new label. */
static enum fc_err part_from_node(struct fc_ld *ld, const struct fc_ld_item *node,
                                  uint32_t *cache_slot, struct fc_ld_part *out)
{
    *cache_slot = 0;
    if (!node->has_id)
        return make_blank(ld, node->at, cache_slot, out);
    part_from_id(out, node->id, node->at, cache_slot);
    return FC_OK;
}

/* Emits a list as a chain of blank nodes with rdf:first and rdf:rest, which ends in rdf:nil. */
static enum fc_err emit_list(const struct emitter *emitter, const struct fc_ld_part *s,
                             const struct fc_ld_part *p, const struct fc_ld_item *list)
{
    const struct fc_ld_part first = iri_part(FC_RDF_NS "first", list->at);
    const struct fc_ld_part rest = iri_part(FC_RDF_NS "rest", list->at);
    const struct fc_ld_part nil = iri_part(FC_RDF_NS "nil", list->at);
    struct fc_ld_part subject = *s, predicate = *p, cell;
    enum fc_err err = FC_OK;
    for (struct fc_ld_item *item = list->list.first; item && err == FC_OK; item = item->next) {
        err = make_blank(emitter->ld, item->at, nullptr, &cell);
        if (err == FC_OK)
            err = emit(emitter, &subject, &predicate, &cell);
        if (err == FC_OK)
            err = emit_value(emitter, &cell, &first, item);
        subject = cell;
        predicate = rest;
    }
    if (err != FC_OK)
        return err;
    return emit(emitter, &subject, &predicate, &nil);
}

static struct fc_span direction_text(const struct fc_ld_item *item)
{
    return fc_span_str(item->direction == FC_LD_LTR ? "ltr" : "rtl");
}

static enum fc_err copy_lower_case(struct fc_ld *ld, struct fc_span text, struct fc_span *out)
{
    uint8_t *copy = fc_arena_alloc(ld->current_arena, text.len + 1);
    if (!copy)
        return fc_ld_no_memory(ld);
    for (size_t i = 0; i < text.len; i++)
        copy[i] =
            text.data[i] >= 'A' && text.data[i] <= 'Z' ? text.data[i] - 'A' + 'a' : text.data[i];
    *out = fc_span(copy, text.len);
    return FC_OK;
}

/* A compound literal: a node with the string, its language and its direction. */
static enum fc_err emit_compound_literal(const struct emitter *emitter, const struct fc_ld_part *s,
                                         const struct fc_ld_part *p, const struct fc_ld_item *item)
{
    const struct fc_ld_part value = iri_part(FC_RDF_NS "value", item->at);
    const struct fc_ld_part language = iri_part(FC_RDF_NS "language", item->at);
    const struct fc_ld_part direction = iri_part(FC_RDF_NS "direction", item->at);
    struct fc_ld_part node;
    struct fc_ld_part text = {
        {.kind = FC_RDF_LITERAL, .text = item->value->text}, item->at, nullptr};

    enum fc_err err = make_blank(emitter->ld, item->at, nullptr, &node);
    if (err == FC_OK)
        err = emit(emitter, s, p, &node);
    if (err == FC_OK)
        err = emit(emitter, &node, &value, &text);
    if (err == FC_OK && item->language.data) {
        err = copy_lower_case(emitter->ld, item->language, &text.term.text);
        if (err == FC_OK)
            err = emit(emitter, &node, &language, &text);
    }
    text.term.text = direction_text(item);
    if (err != FC_OK)
        return err;
    return emit(emitter, &node, &direction, &text);
}

/* Encodes the language and the direction in the datatype, such as i18n:ar_rtl. */
static enum fc_err set_i18n_datatype(struct fc_ld *ld, const struct fc_ld_item *item,
                                     struct fc_rdf_term *term)
{
    struct fc_span tag;
    enum fc_err err = copy_lower_case(ld, item->language, &tag);
    if (err == FC_OK)
        err = fc_ld_concat(ld, fc_span_str("https://www.w3.org/ns/i18n#"), tag, &tag);
    if (err == FC_OK)
        err = fc_ld_concat(ld, tag, fc_span_str("_"), &tag);
    term->language = fc_span("", 0);
    if (err != FC_OK)
        return err;
    return fc_ld_concat(ld, tag, direction_text(item), &term->datatype);
}

static enum fc_err emit_literal(const struct emitter *emitter, const struct fc_ld_part *s,
                                const struct fc_ld_part *p, const struct fc_ld_item *item)
{
    /* Only a string with a @direction needs the reader's option for encoding directions.
     * FC_LD_DROPPED gives an ordinary literal. */
    enum fc_ld_direction_mode mode =
        item->direction ? emitter->ld->options.direction : FC_LD_DROPPED;
    struct fc_ld_part literal = {.at = item->at};
    if (item->value->kind != FC_JSON_TEXT)
        mode = FC_LD_DROPPED;
    if (mode == FC_LD_COMPOUND_LITERAL)
        return emit_compound_literal(emitter, s, p, item);
    enum fc_err err = fc_ld_value_to_literal(emitter->ld, item, &literal.term);
    if (err == FC_OK && mode == FC_LD_I18N_DATATYPE)
        err = set_i18n_datatype(emitter->ld, item, &literal.term);
    if (err != FC_OK)
        return err;
    return emit(emitter, s, p, &literal);
}

static enum fc_err emit_value(const struct emitter *emitter, const struct fc_ld_part *s,
                              const struct fc_ld_part *p, struct fc_ld_item *item)
{
    struct fc_ld_part object;
    uint32_t cache_slot;
    if (item->kind == FC_LD_VALUE)
        return emit_literal(emitter, s, p, item);
    if (item->kind == FC_LD_LIST)
        return emit_list(emitter, s, p, item);
    enum fc_err err = part_from_node(emitter->ld, item, &cache_slot, &object);
    if (err == FC_OK)
        err = emit(emitter, s, p, &object);
    if (err != FC_OK)
        return err;
    return emit_node(emitter, &object, item);
}

static enum fc_err emit_values(const struct emitter *emitter, const struct fc_ld_part *s,
                               const struct fc_ld_part *p, const struct fc_ld_items *values)
{
    enum fc_err err = FC_OK;
    for (struct fc_ld_item *item = values->first; item && err == FC_OK; item = item->next)
        err = emit_value(emitter, s, p, item);
    return err;
}

static enum fc_err emit_nodes(const struct emitter *emitter, const struct fc_ld_items *nodes)
{
    enum fc_err err = FC_OK;
    for (struct fc_ld_item *item = nodes->first; item && err == FC_OK; item = item->next) {
        struct fc_ld_part subject;
        uint32_t cache_slot;
        if (item->kind != FC_LD_NODE)
            continue;
        err = part_from_node(emitter->ld, item, &cache_slot, &subject);
        if (err == FC_OK)
            err = emit_node(emitter, &subject, item);
    }
    return err;
}

/* Emits a reverse property: each of its values is the subject of a statement about `object`. */
static enum fc_err emit_reverse(const struct emitter *emitter, const struct fc_ld_part *object,
                                const struct fc_ld_property *property)
{
    struct fc_ld_part p;
    uint32_t predicate_slot = 0, referrer_slot;
    enum fc_err err = FC_OK;
    part_from_id(&p, property->iri, property->at, &predicate_slot);
    for (struct fc_ld_item *item = property->items.first; item && err == FC_OK; item = item->next) {
        struct fc_ld_part referrer = {};
        err = part_from_node(emitter->ld, item, &referrer_slot, &referrer);
        if (err == FC_OK)
            err = emit(emitter, &referrer, &p, object);
        if (err == FC_OK)
            err = emit_node(emitter, &referrer, item);
    }
    return err;
}

static enum fc_err emit_types(const struct emitter *emitter, const struct fc_ld_part *subject,
                              const struct fc_ld_item *node)
{
    struct fc_ld_part predicate, type;
    enum fc_err err = FC_OK;
    fill_part(&predicate, FC_RDF_IRI, fc_span(FC_RDF_TYPE, sizeof FC_RDF_TYPE - 1), node->at,
              nullptr);
    for (const struct fc_ld_name *name = node->types; name && err == FC_OK; name = name->next) {
        part_from_id(&type, name->iri, name->at, nullptr);
        err = emit(emitter, subject, &predicate, &type);
    }
    return err;
}

/* Emits the statements of a node, whose own term is `subject`. */
static enum fc_err emit_node(const struct emitter *emitter, const struct fc_ld_part *subject,
                             const struct fc_ld_item *node)
{
    enum fc_err err = emit_types(emitter, subject, node);
    for (const struct fc_ld_property *property = node->properties.first; property && err == FC_OK;
         property = property->next) {
        struct fc_ld_part predicate;
        part_from_id(&predicate, property->iri, property->at, property->cache_slot);
        err = emit_values(emitter, subject, &predicate, &property->items);
    }
    for (const struct fc_ld_property *property = node->reverse ? node->reverse->first : nullptr;
         property && err == FC_OK; property = property->next)
        err = emit_reverse(emitter, subject, property);
    if (err == FC_OK && node->included.first)
        err = emit_nodes(emitter, &node->included);
    if (err != FC_OK || !node->graph.first)
        return err;

    /* The contents of the node's @graph go into the graph that is named after the node. */
    struct emitter inner = *emitter;
    inner.graph = *subject;
    return emit_nodes(&inner, &node->graph);
}

enum fc_err fc_ld_to_rdf(struct fc_ld *ld, const struct fc_ld_items *items,
                         fc_ld_statement_fn callback, void *ctx)
{
    /* The empty IRI stands for the default graph. */
    const struct emitter emitter = {ld, callback, ctx, iri_part("", nullptr)};
    return emit_nodes(&emitter, items);
}
