#include "store/derived/rules/data_graph.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "store/model/document/statements.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/rdf.h"
#include "store/rdf/jsonld/number.h"

struct converter {
    struct fc_rdf *graph;
    uint32_t document;
    uint32_t next_blank;               /* the next free blank node number, for the cells of lists */
    const struct fc_stmt_node **queue; /* nodes whose statements are to be added */
    uint32_t queued;
    bool *seen;      /* by node number */
    enum fc_err err; /* the first error, after which nothing is added */
};

/* Returns FC_RDF_NONE for a malformed term, whose statement is then dropped. */
static fc_rdf_id intern(struct converter *converter, struct fc_rdf_term term)
{
    fc_rdf_id id = FC_RDF_NONE;
    enum fc_err err =
        converter->err == FC_OK ? fc_rdf_intern(converter->graph, &term, &id) : converter->err;
    converter->err = err == FC_E_FORMAT ? FC_OK : err;
    return err == FC_OK ? id : FC_RDF_NONE;
}

static fc_rdf_id iri_term(struct converter *converter, const char *text)
{
    return text ? intern(converter, fc_rdf_iri(text)) : FC_RDF_NONE;
}

static fc_rdf_id blank_term(struct converter *converter, uint32_t number)
{
    char label[32];
    (void)snprintf(label, sizeof label, "d%" PRIu32 "n%" PRIu32, converter->document, number);
    return intern(converter, fc_rdf_blank(label));
}

static void add_triple(struct converter *converter, fc_rdf_id subject, fc_rdf_id predicate,
                       fc_rdf_id object)
{
    if (converter->err == FC_OK && subject != FC_RDF_NONE && predicate != FC_RDF_NONE &&
        object != FC_RDF_NONE)
        converter->err = fc_rdf_add_ids(converter->graph, subject, predicate, object);
}

/* There is no base IRI, so a node with a relative id is a blank node. */
static fc_rdf_id node_term(struct converter *converter, const struct fc_stmt_node *node)
{
    const fc_rdf_id id = iri_term(converter, node->id);
    return id != FC_RDF_NONE ? id : blank_term(converter, node->number);
}

static void enqueue(struct converter *converter, const struct fc_stmt_node *node)
{
    if (!converter->seen[node->number])
        converter->queue[converter->queued++] = node;
    converter->seen[node->number] = true;
}

static fc_rdf_id literal_term(struct converter *converter, const struct fc_stmt_value *value)
{
    char number[FC_LD_NUMBER_BYTES];
    const char *text = value->text, *datatype = value->datatype, *implied_datatype = "";
    if (value->kind == FC_STMT_NUMBER) {
        implied_datatype = fc_ld_format_number(
            fc_span_str(text), datatype && strcmp(datatype, FC_XSD "double") == 0, number);
        text = number;
    } else if (value->kind != FC_STMT_STRING) {
        implied_datatype = value->kind == FC_STMT_BOOLEAN ? FC_XSD "boolean" : FC_RDF_NS "JSON";
    }
    if (!text)
        return FC_RDF_NONE;

    struct fc_rdf_term term = {.kind = FC_RDF_LITERAL,
                               .text = fc_span_str(text),
                               .datatype = fc_span_str(implied_datatype),
                               .language = fc_span_str("")};
    if (datatype && fc_rdf_iri_ok(fc_span_str(datatype)))
        term.datatype = fc_span_str(datatype);
    if (term.datatype.len == 0 && value->language &&
        fc_rdf_language_ok(fc_span_str(value->language)))
        term.language = fc_span_str(value->language);
    return intern(converter, term);
}

static fc_rdf_id value_term(struct converter *converter, const struct fc_stmt_value *value);

static fc_rdf_id list_term(struct converter *converter, const struct fc_stmt_value *items)
{
    const fc_rdf_id nil = iri_term(converter, FC_RDF_NS "nil");
    if (!items)
        return nil;

    const fc_rdf_id head = blank_term(converter, converter->next_blank++);
    for (fc_rdf_id cell = head; items; items = items->next) {
        const fc_rdf_id item = value_term(converter, items);
        fc_rdf_id next = nil;
        if (items->next)
            next = blank_term(converter, converter->next_blank++);
        add_triple(converter, cell, iri_term(converter, FC_RDF_NS "first"), item);
        add_triple(converter, cell, iri_term(converter, FC_RDF_NS "rest"), next);
        cell = next;
    }
    return head;
}

static fc_rdf_id value_term(struct converter *converter, const struct fc_stmt_value *value)
{
    if (value->kind == FC_STMT_LIST)
        return list_term(converter, value->items);
    if (value->kind != FC_STMT_NODE)
        return literal_term(converter, value);
    enqueue(converter, value->node);
    return node_term(converter, value->node);
}

/* Whether a class is from the W3C credentials data model. A subject does not inherit those. */
static bool is_credential_class(const char *type)
{
    return type &&
           fc_span_begins(fc_span_str(type), fc_span_str("https://www.w3.org/2018/credentials#"));
}

static void add_node(struct converter *converter, const struct fc_stmt_node *node, fc_rdf_id type)
{
    const fc_rdf_id subject = node_term(converter, node);
    for (uint32_t i = 0; i < node->type_count; i++)
        add_triple(converter, subject, type, iri_term(converter, node->types[i].iri));
    for (const struct fc_stmt_property *property = node->properties; property;
         property = property->next) {
        const fc_rdf_id predicate = iri_term(converter, property->name.iri);
        for (const struct fc_stmt_value *value = property->values;
             value && predicate != FC_RDF_NONE; value = value->next)
            add_triple(converter, subject, predicate, value_term(converter, value));
    }
}

/* Queues the credentials' subjects. One without a class inherits its credential's, which is where
 * Gaia-X puts it. `type` is the id of rdf:type. */
static void add_subjects(struct converter *converter, const struct fc_statements *statements,
                         fc_rdf_id type)
{
    enum { INHERITED_TYPES = 16 };
    for (uint32_t i = 0; i < statements->written_subject_count; i++) {
        const struct fc_stmt_node *node = statements->written_subjects[i].node;
        const struct fc_stmt_node *credential = statements->written_subjects[i].credential;
        const uint32_t count = credential && node->type_count == 0 ? credential->type_count : 0;
        enqueue(converter, node);
        for (uint32_t j = 0; j < count && j < INHERITED_TYPES; j++) {
            if (is_credential_class(credential->types[j].iri))
                continue;
            const fc_rdf_id subject = node_term(converter, node);
            add_triple(converter, subject, type, iri_term(converter, credential->types[j].iri));
        }
    }
    /* A reference to a credential does not make its issuer and proof part of the claims. Marking
     * the credentials and the presentation as seen keeps them out of the queue. */
    for (uint32_t i = 0; i < statements->credential_count; i++)
        converter->seen[statements->credentials[i]->number] = true;
    if (statements->presentation)
        converter->seen[statements->presentation->number] = true;
}

enum fc_err fc_data_graph_add(struct fc_rdf *graph, const struct fc_statements *statements,
                              uint32_t document, struct fc_arena *arena)
{
    const size_t count = (size_t)statements->node_count + 1;
    struct converter converter = {
        .graph = graph, .document = document, .next_blank = statements->node_count};
    converter.queue = (const struct fc_stmt_node **)fc_arena_alloc(arena, count * sizeof(void *));
    converter.seen = fc_arena_alloc(arena, count * sizeof *converter.seen);
    if (!converter.queue || !converter.seen)
        return FC_E_NOMEM;
    memset(converter.seen, 0, count * sizeof *converter.seen);

    const fc_rdf_id type = iri_term(&converter, FC_RDF_TYPE);
    if (statements->credential_count > 0 || statements->presentation)
        add_subjects(&converter, statements, type);
    else
        for (uint32_t i = 0; i < statements->node_count; i++)
            enqueue(&converter, statements->nodes[i]);
    /* The queue grows during this loop, as add_node finds references to further nodes. */
    for (uint32_t i = 0; i < converter.queued && converter.err == FC_OK; i++)
        add_node(&converter, converter.queue[i], type);
    return converter.err;
}
