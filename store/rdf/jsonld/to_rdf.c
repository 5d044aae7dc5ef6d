/* Deserialize JSON-LD to RDF (API, 8.1 to 8.3), directly from the expanded form: statements are
 * emitted in document order and may be repeated. */
#include <string.h>

#include "store/rdf/graph/names.h"
#include "store/rdf/jsonld/reader.h"

static enum fc_err hand_node(const struct fc_ld_handing *h, struct fc_ld_item *node);
static enum fc_err hand_value(const struct fc_ld_handing *h, const struct fc_ld_part *s,
                              const struct fc_ld_part *p, struct fc_ld_item *item);

/* Statements with an undefined term are dropped. */
enum fc_err fc_ld_say(const struct fc_ld_handing *h, const struct fc_ld_part *s,
                      const struct fc_ld_part *p, const struct fc_ld_part *o)
{
    if (!s->term.text.data || !p->term.text.data || !o->term.text.data || !h->graph.term.text.data)
        return FC_OK;
    const struct fc_ld_statement statement = {{s, p, o, &h->graph}};
    return h->take(h->ctx, &statement);
}

/* -- terms ------------------------------------------------------------------------------------- */

/* Filled in place: copying a struct that was just written field by field is ten times slower. */
static void fill(struct fc_ld_part *part, enum fc_rdf_kind kind, struct fc_span text,
                 const uint8_t *at, uint32_t *note)
{
    part->term.kind = kind;
    part->term.text = text;
    part->term.datatype = fc_span(NULL, 0);
    part->term.language = fc_span(NULL, 0);
    part->at = at;
    part->note = note;
}

void fc_ld_resource(struct fc_ld_part *part, struct fc_span iri, const uint8_t *at, uint32_t *note)
{
    if (fc_ld_is_blank(iri))
        fill(part, FC_RDF_BLANK, fc_span(iri.data + 1, iri.len - 1), at, note);
    else
        fill(part, FC_RDF_IRI, iri, at, note);
}

static struct fc_ld_part named(const char *iri, const uint8_t *at)
{
    return (struct fc_ld_part){fc_rdf_iri(iri), at, NULL};
}

static enum fc_err make_blank(struct fc_ld *ld, const uint8_t *at, uint32_t *note,
                              struct fc_ld_part *out)
{
    enum { LABEL_BYTES = 10 }; /* 32 bits in digits */
    uint8_t *label = fc_arena_take(ld->into, LABEL_BYTES), *first = label + LABEL_BYTES;
    if (!label)
        return fc_ld_no_memory(ld);
    uint32_t number = ld->blanks++;
    do
        *--first = (uint8_t)('0' + number % 10);
    while ((number /= 10) > 0);
    fill(out, FC_RDF_BLANK, fc_span(first, (size_t)(label + LABEL_BYTES - first)), at, note);
    return FC_OK;
}

/* A node without an id is given a blank node label. */
enum fc_err fc_ld_subject(struct fc_ld *ld, struct fc_ld_item *node, uint32_t *note,
                          struct fc_ld_part *out)
{
    enum fc_err err = FC_OK;
    *note = 0;
    if (node->has_id)
        fc_ld_resource(out, node->id, node->at, note);
    else if (node->id.data)
        fill(out, FC_RDF_BLANK, node->id, node->at, note);
    else
        err = make_blank(ld, node->at, note, out);
    if (err == FC_OK && !node->has_id)
        node->id = out->term.text;
    return err;
}

/* -- values ------------------------------------------------------------------------------------ */

static enum fc_err hand_list(const struct fc_ld_handing *h, const struct fc_ld_part *s,
                             const struct fc_ld_part *p, const struct fc_ld_item *list)
{
    const struct fc_ld_part first = named(FC_RDF_NS "first", list->at);
    const struct fc_ld_part rest = named(FC_RDF_NS "rest", list->at);
    const struct fc_ld_part nil = named(FC_RDF_NS "nil", list->at);
    struct fc_ld_part from = *s, by = *p, cell;
    enum fc_err err = FC_OK;
    for (struct fc_ld_item *item = list->list.first; item && err == FC_OK; item = item->next) {
        err = make_blank(h->ld, item->at, NULL, &cell);
        if (err == FC_OK)
            err = fc_ld_say(h, &from, &by, &cell);
        if (err == FC_OK)
            err = hand_value(h, &cell, &first, item);
        from = cell;
        by = rest;
    }
    return err == FC_OK ? fc_ld_say(h, &from, &by, &nil) : err;
}

static struct fc_span direction_text(const struct fc_ld_item *item)
{
    return fc_span_str(item->direction == FC_LD_LTR ? "ltr" : "rtl");
}

static enum fc_err lower(struct fc_ld *ld, struct fc_span text, struct fc_span *out)
{
    uint8_t *copy = fc_arena_take(ld->into, text.len + 1);
    if (!copy)
        return fc_ld_no_memory(ld);
    for (size_t i = 0; i < text.len; i++)
        copy[i] = text.data[i] >= 'A' && text.data[i] <= 'Z' ? text.data[i] + 32 : text.data[i];
    *out = fc_span(copy, text.len);
    return FC_OK;
}

/* A compound literal: a node with the string, its language and its direction. */
static enum fc_err hand_compound(const struct fc_ld_handing *h, const struct fc_ld_part *s,
                                 const struct fc_ld_part *p, const struct fc_ld_item *item)
{
    const struct fc_ld_part value = named(FC_RDF_NS "value", item->at);
    const struct fc_ld_part by_language = named(FC_RDF_NS "language", item->at);
    const struct fc_ld_part by_direction = named(FC_RDF_NS "direction", item->at);
    struct fc_ld_part node;
    struct fc_ld_part text = {{.kind = FC_RDF_LITERAL, .text = item->value->text}, item->at, NULL};
    enum fc_err err = make_blank(h->ld, item->at, NULL, &node);
    if (err == FC_OK)
        err = fc_ld_say(h, s, p, &node);
    if (err == FC_OK)
        err = fc_ld_say(h, &node, &value, &text);
    if (err == FC_OK && item->language.data) {
        err = lower(h->ld, item->language, &text.term.text);
        if (err == FC_OK)
            err = fc_ld_say(h, &node, &by_language, &text);
    }
    text.term.text = direction_text(item);
    return err == FC_OK ? fc_ld_say(h, &node, &by_direction, &text) : err;
}

/* The language and the direction as a datatype. */
static enum fc_err make_datatype(struct fc_ld *ld, const struct fc_ld_item *item,
                                 struct fc_rdf_term *term)
{
    struct fc_span tag;
    enum fc_err err = lower(ld, item->language, &tag);
    if (err == FC_OK)
        err = fc_ld_join(ld, fc_span_str("https://www.w3.org/ns/i18n#"), tag, &tag);
    if (err == FC_OK)
        err = fc_ld_join(ld, tag, fc_span_str("_"), &tag);
    term->language = fc_span("", 0);
    return err == FC_OK ? fc_ld_join(ld, tag, direction_text(item), &term->datatype) : err;
}

enum fc_err fc_ld_hand_literal(const struct fc_ld_handing *h, const struct fc_ld_part *s,
                               const struct fc_ld_part *p, const struct fc_ld_item *item)
{
    enum fc_ld_direction_as as = item->direction ? h->ld->options.direction : FC_LD_DROPPED;
    struct fc_ld_part literal = {.at = item->at};
    if (item->value->kind != FC_JSON_TEXT)
        as = FC_LD_DROPPED;
    if (as == FC_LD_COMPOUND_LITERAL)
        return hand_compound(h, s, p, item);
    enum fc_err err = fc_ld_literal(h->ld, item, &literal.term);
    if (err == FC_OK && as == FC_LD_I18N_DATATYPE)
        err = make_datatype(h->ld, item, &literal.term);
    return err == FC_OK ? fc_ld_say(h, s, p, &literal) : err;
}

static enum fc_err hand_value(const struct fc_ld_handing *h, const struct fc_ld_part *s,
                              const struct fc_ld_part *p, struct fc_ld_item *item)
{
    struct fc_ld_part object;
    uint32_t note;
    if (item->kind == FC_LD_VALUE)
        return fc_ld_hand_literal(h, s, p, item);
    if (item->kind == FC_LD_LIST)
        return hand_list(h, s, p, item);
    enum fc_err err = fc_ld_subject(h->ld, item, &note, &object);
    if (err == FC_OK)
        err = fc_ld_say(h, s, p, &object);
    return err == FC_OK ? hand_node(h, item) : err;
}

enum fc_err fc_ld_hand_values(const struct fc_ld_handing *h, const struct fc_ld_part *s,
                              const struct fc_ld_part *p, const struct fc_ld_items *values)
{
    enum fc_err err = FC_OK;
    for (struct fc_ld_item *item = values->first; item && err == FC_OK; item = item->next)
        err = hand_value(h, s, p, item);
    return err;
}

/* -- nodes ------------------------------------------------------------------------------------- */

enum fc_err fc_ld_hand_nodes(const struct fc_ld_handing *h, const struct fc_ld_items *nodes)
{
    enum fc_err err = FC_OK;
    for (struct fc_ld_item *item = nodes->first; item && err == FC_OK; item = item->next)
        if (item->kind == FC_LD_NODE)
            err = hand_node(h, item);
    return err;
}

static enum fc_err hand_reverse(const struct fc_ld_handing *h, const struct fc_ld_part *subject,
                                const struct fc_ld_property *property)
{
    struct fc_ld_part p;
    uint32_t note = 0, other_note;
    enum fc_err err = FC_OK;
    fc_ld_resource(&p, property->iri, property->at, &note);
    for (struct fc_ld_item *item = property->items.first; item && err == FC_OK; item = item->next) {
        struct fc_ld_part other = {0};
        err = fc_ld_subject(h->ld, item, &other_note, &other);
        if (err == FC_OK)
            err = fc_ld_say(h, &other, &p, subject);
        if (err == FC_OK)
            err = hand_node(h, item);
    }
    return err;
}

enum fc_err fc_ld_hand_types(const struct fc_ld_handing *h, const struct fc_ld_part *subject,
                             const struct fc_ld_item *node)
{
    struct fc_ld_part by, type;
    enum fc_err err = FC_OK;
    fill(&by, FC_RDF_IRI, fc_span(FC_RDF_TYPE, sizeof FC_RDF_TYPE - 1), node->at, NULL);
    for (const struct fc_ld_name *t = node->types; t && err == FC_OK; t = t->next) {
        fc_ld_resource(&type, t->iri, t->at, NULL);
        err = fc_ld_say(h, subject, &by, &type);
    }
    return err;
}

static enum fc_err hand_node(const struct fc_ld_handing *h, struct fc_ld_item *node)
{
    struct fc_ld_part subject, by;
    uint32_t note, by_note;
    enum fc_err err = fc_ld_subject(h->ld, node, &note, &subject);
    if (err == FC_OK)
        err = fc_ld_hand_types(h, &subject, node);
    for (const struct fc_ld_property *p = node->properties.first; p && err == FC_OK; p = p->next) {
        by_note = 0;
        fc_ld_resource(&by, p->iri, p->at, &by_note);
        err = fc_ld_hand_values(h, &subject, &by, &p->items);
    }
    for (const struct fc_ld_property *p = node->reverse ? node->reverse->first : NULL;
         p && err == FC_OK; p = p->next)
        err = hand_reverse(h, &subject, p);
    if (err == FC_OK && node->included.first)
        err = fc_ld_hand_nodes(h, &node->included);
    if (err != FC_OK || !node->graph.first)
        return err;
    struct fc_ld_handing inner = *h;
    inner.graph = subject;
    return fc_ld_hand_nodes(&inner, &node->graph);
}

struct fc_ld_handing fc_ld_handing(struct fc_ld *ld, fc_ld_take take, void *ctx)
{
    return (struct fc_ld_handing){ld, take, ctx, named("", NULL)};
}

enum fc_err fc_ld_to_rdf(struct fc_ld *ld, const struct fc_ld_items *items, fc_ld_take take,
                         void *ctx)
{
    const struct fc_ld_handing h = fc_ld_handing(ld, take, ctx);
    return fc_ld_hand_nodes(&h, items);
}

/* Checks the characters against RFC 3987; lenient readers accept more. */
static bool is_iri(struct fc_span text)
{
    unsigned fragments = 0;
    for (size_t i = 0; i < text.len; i++) {
        fragments += text.data[i] == '#';
        if (text.data[i] <= ' ' || strchr("<>\"{}|\\^`", text.data[i]))
            return false;
    }
    return fragments < 2 && fc_rdf_iri_ok(text);
}

bool fc_ld_well_formed(const struct fc_ld_statement *statement, bool generalized)
{
    for (size_t i = 0; i < FC_LD_TERMS; i++) {
        const struct fc_rdf_term *term = &statement->parts[i]->term;
        bool none = i == FC_LD_GRAPH && term->text.len == 0;
        if (term->kind == FC_RDF_IRI && !none && !is_iri(term->text))
            return false;
        if (term->kind == FC_RDF_LITERAL &&
            ((term->datatype.len && !fc_rdf_iri_ok(term->datatype)) ||
             (term->language.len && !fc_rdf_language_ok(term->language))))
            return false;
    }
    return generalized || statement->parts[FC_LD_PREDICATE]->term.kind == FC_RDF_IRI;
}
