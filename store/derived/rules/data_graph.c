#include "store/derived/rules/data_graph.h"

#include <inttypes.h>
#include <stdio.h>

#include "store/rdf/graph/names.h"
#include "store/rdf/jsonld/number.h"

struct converter {
    struct fc_rdf *graph;
    uint32_t document;
    uint32_t blanks;                   /* numbers in use, for the cells of lists */
    const struct fc_stmt_node **queue; /* nodes whose statements are to be added */
    uint32_t queued;
    bool *seen; /* by node number */
    enum fc_err err;
};

/* Returns FC_RDF_NONE for a malformed term, whose statement is then dropped. */
static fc_rdf_id intern(struct converter *c, struct fc_rdf_term term)
{
    fc_rdf_id id = FC_RDF_NONE;
    enum fc_err err = c->err == FC_OK ? fc_rdf_intern(c->graph, &term, &id) : c->err;
    c->err = err == FC_E_FORMAT ? FC_OK : err;
    return err == FC_OK ? id : FC_RDF_NONE;
}

static fc_rdf_id iri(struct converter *c, const char *text)
{
    return text ? intern(c, fc_rdf_iri(text)) : FC_RDF_NONE;
}

static fc_rdf_id blank(struct converter *c, uint32_t number)
{
    char label[32];
    (void)snprintf(label, sizeof label, "d%" PRIu32 "n%" PRIu32, c->document, number);
    return intern(c, fc_rdf_blank(label));
}

static void add(struct converter *c, fc_rdf_id s, fc_rdf_id p, fc_rdf_id o)
{
    if (c->err == FC_OK && s != FC_RDF_NONE && p != FC_RDF_NONE && o != FC_RDF_NONE)
        c->err = fc_rdf_add_ids(c->graph, s, p, o);
}

/* There is no base IRI, so a node with a relative id is a blank node. */
static fc_rdf_id node_term(struct converter *c, const struct fc_stmt_node *node)
{
    const fc_rdf_id id = iri(c, node->id);
    return id != FC_RDF_NONE ? id : blank(c, node->number);
}

static void enqueue(struct converter *c, const struct fc_stmt_node *node)
{
    if (!c->seen[node->number])
        c->queue[c->queued++] = node;
    c->seen[node->number] = true;
}

static fc_rdf_id literal(struct converter *c, const struct fc_stmt_value *value)
{
    char number[FC_LD_NUMBER_BYTES];
    const char *text = value->text, *datatype = value->datatype, *native = "";
    if (value->kind == FC_STMT_NUMBER) {
        native = fc_ld_number(fc_span_str(text), datatype && strcmp(datatype, FC_XSD "double") == 0,
                              number);
        text = number;
    } else if (value->kind != FC_STMT_STRING) {
        native = value->kind == FC_STMT_BOOLEAN ? FC_XSD "boolean" : FC_RDF_NS "JSON";
    }
    if (!text)
        return FC_RDF_NONE;
    struct fc_rdf_term term = {.kind = FC_RDF_LITERAL,
                               .text = fc_span_str(text),
                               .datatype = fc_span_str(native),
                               .language = fc_span_str("")};
    if (datatype && fc_rdf_iri_ok(fc_span_str(datatype)))
        term.datatype = fc_span_str(datatype);
    if (term.datatype.len == 0 && value->language &&
        fc_rdf_language_ok(fc_span_str(value->language)))
        term.language = fc_span_str(value->language);
    return intern(c, term);
}

static fc_rdf_id value_term(struct converter *c, const struct fc_stmt_value *value);

static fc_rdf_id list(struct converter *c, const struct fc_stmt_value *items)
{
    const fc_rdf_id nil = iri(c, FC_RDF_NS "nil"), head = items ? blank(c, c->blanks++) : nil;
    for (fc_rdf_id cell = head; items; items = items->next) {
        const fc_rdf_id item = value_term(c, items);
        const fc_rdf_id next = items->next ? blank(c, c->blanks++) : nil;
        add(c, cell, iri(c, FC_RDF_NS "first"), item);
        add(c, cell, iri(c, FC_RDF_NS "rest"), next);
        cell = next;
    }
    return head;
}

static fc_rdf_id value_term(struct converter *c, const struct fc_stmt_value *value)
{
    if (value->kind == FC_STMT_LIST)
        return list(c, value->items);
    if (value->kind != FC_STMT_NODE)
        return literal(c, value);
    enqueue(c, value->node);
    return node_term(c, value->node);
}

/* `type` is that of a credential: the classes of the W3C data model are not passed on. */
static bool is_credential_class(const char *type)
{
    return type &&
           fc_span_begins(fc_span_str(type), fc_span_str("https://www.w3.org/2018/credentials#"));
}

static void add_node(struct converter *c, const struct fc_stmt_node *node, fc_rdf_id type)
{
    const fc_rdf_id subject = node_term(c, node);
    for (uint32_t i = 0; i < node->type_count; i++)
        add(c, subject, type, iri(c, node->types[i].iri));
    for (const struct fc_stmt_property *p = node->properties; p; p = p->next) {
        const fc_rdf_id predicate = iri(c, p->name.iri);
        for (const struct fc_stmt_value *v = p->values; v && predicate != FC_RDF_NONE; v = v->next)
            add(c, subject, predicate, value_term(c, v));
    }
}

/* Gaia-X puts the class on the credential and leaves its subject without one. */
static void add_subjects(struct converter *c, const struct fc_statements *statements,
                         fc_rdf_id type)
{
    enum { INHERITED_TYPES = 16 };
    for (uint32_t i = 0; i < statements->subject_count; i++) {
        const struct fc_stmt_node *node = statements->subjects[i].node;
        const struct fc_stmt_node *credential = statements->subjects[i].credential;
        const uint32_t count = credential && node->type_count == 0 ? credential->type_count : 0;
        enqueue(c, node);
        for (uint32_t j = 0; j < count && j < INHERITED_TYPES; j++) {
            if (is_credential_class(credential->types[j].iri))
                continue;
            const fc_rdf_id subject = node_term(c, node);
            add(c, subject, type, iri(c, credential->types[j].iri));
        }
    }
    /* A reference to a credential does not make its issuer and proof part of the claims. */
    for (uint32_t i = 0; i < statements->credential_count; i++)
        c->seen[statements->credentials[i]->number] = true;
    if (statements->presentation)
        c->seen[statements->presentation->number] = true;
}

enum fc_err fc_data_graph_add(struct fc_rdf *graph, const struct fc_statements *statements,
                              uint32_t document, struct fc_arena *arena)
{
    const size_t count = (size_t)statements->node_count + 1;
    struct converter c = {.graph = graph, .document = document, .blanks = statements->node_count};
    c.queue = (const struct fc_stmt_node **)fc_arena_take(arena, count * sizeof(void *));
    c.seen = fc_arena_take(arena, count * sizeof *c.seen);
    if (!c.queue || !c.seen)
        return FC_E_NOMEM;
    memset(c.seen, 0, count * sizeof *c.seen);
    const fc_rdf_id type = iri(&c, FC_RDF_TYPE);
    if (statements->credential_count > 0 || statements->presentation)
        add_subjects(&c, statements, type);
    else
        for (uint32_t i = 0; i < statements->node_count; i++)
            enqueue(&c, statements->nodes[i]);
    for (uint32_t i = 0; i < c.queued && c.err == FC_OK; i++)
        add_node(&c, c.queue[i], type);
    return c.err;
}
