/* RDF/XML grammar (RDF 1.1 XML Syntax, section 7), driven by XML parser events.
 *
 * Node elements and property elements alternate: in <dcat:Dataset><dct:publisher><foaf:Agent>, the
 * middle one is a property that links two nodes. The grammar keeps a stack of the open elements.
 * The state of an element's parent decides how its start tag is read (start_element), and its own
 * state what its end tag adds (end_element).
 *
 * The fc_rdf_take_* functions (term_builder.h) add terms and statements to the graph. `pairs` is a
 * tag's attributes: alternating names and values, ending with NULL. */
#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/characters.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/parse/xml_internal.h"

enum { DEPTH_MAX = 512 };

#define CSW_NAMESPACE "http://www.opengis.net/cat/csw/"

/* What an open element contains. */
enum state {
    OUTSIDE,        /* outside the root element */
    NODES,          /* in rdf:RDF: nodes follow each other */
    NODE,           /* in a node: its properties */
    PROPERTY,       /* in a property: a literal or a node */
    COLLECTION,     /* in a property of rdf:parseType="Collection" */
    XML_LITERAL,    /* in one of rdf:parseType="Literal", and below */
    EMPTY_PROPERTY, /* in a property whose attributes give its value */
    MARKUP,         /* in unescaped HTML inside a literal */
    SKIPPED,        /* in a skipped element */
};

struct element {
    enum state state;
    /* In a NODE, the node itself. In a property element, the node that has the property. */
    fc_rdf_id subject;
    fc_rdf_id property; /* unused in a NODE */
    /* An rdf:ID on a property element names the statement itself. This is that IRI, or
     * FC_RDF_NONE. */
    fc_rdf_id reification;
    fc_rdf_id cell;    /* the last cell of a COLLECTION, or FC_RDF_NONE */
    bool has_node;     /* the value of a PROPERTY was a node */
    uint32_t li_count; /* how many rdf:li a NODE has had */
    unsigned line;
    char *datatype;     /* owned; may be NULL */
    char *language;     /* owned; NULL if inherited */
    struct fc_buf base; /* empty if inherited */
};

struct fc_xml_grammar {
    struct fc_rdf_reader *reader;
    struct element *elements; /* the stack; [0] is OUTSIDE and [depth] is the innermost */
    unsigned depth;
    struct fc_xml_names names;     /* the namespace declarations in scope */
    struct fc_xml_literal literal; /* collects the content of an XML_LITERAL */
    struct fc_buf text, name;      /* the current literal, and the result of join_name */
    uint8_t *used_ids;             /* a bitmap by term id, to find repeated rdf:IDs */
    size_t used_ids_len;
    fc_rdf_id type; /* rdf:type */
    unsigned line;
};

static struct fc_span empty_span(void)
{
    return fc_span("", 0);
}

/* Warns and returns FC_OK in lenient mode. In strict mode, fails with FC_E_FORMAT. */
static enum fc_err report_problem(struct fc_xml_grammar *grammar, const char *name,
                                  const char *message)
{
    return fc_xml_warn(grammar->reader, name, message);
}

/* Builds the IRI of an XML name. `*full` is valid until the next call. */
static enum fc_err join_name(struct fc_xml_grammar *grammar, const char *ns, struct fc_span local,
                             struct fc_span *full)
{
    fc_buf_clear(&grammar->name);
    fc_buf_append(&grammar->name, ns, strlen(ns));
    fc_buf_append(&grammar->name, local.data, local.len);
    *full = fc_buf_span(&grammar->name);
    return fc_buf_check(&grammar->name);
}

/* An NCName: an XML name without a colon. */
static bool is_ncname(const char *text)
{
    struct fc_span rest = fc_span_str(text);
    unsigned len;
    uint32_t code = fc_char_decode(rest, &len);
    bool valid = code == '_' || fc_char_is_name_start(code);
    while (valid && rest.len > 0) {
        valid = code == '.' || fc_char_is_name_part(code);
        rest = fc_span(rest.data + len, rest.len - len);
        code = fc_char_decode(rest, &len);
    }
    return valid;
}

static const char *language_of(const struct fc_xml_grammar *grammar)
{
    for (unsigned i = grammar->depth; i > 0; i--)
        if (grammar->elements[i].language)
            return grammar->elements[i].language;
    return "";
}

/* Adds a statement about `node` for each property attribute. */
static enum fc_err emit_attributes(struct fc_xml_grammar *grammar, fc_rdf_id node,
                                   const struct fc_xml_attributes *attributes)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < attributes->count && err == FC_OK; i++) {
        const struct fc_xml_attribute *attribute = &attributes->properties[i];
        struct fc_span name, value = fc_span_str(attribute->value);
        fc_rdf_id property = FC_RDF_NONE, object = FC_RDF_NONE;
        bool is_type = fc_xml_is_rdf(attribute->ns, attribute->local, "type");
        err = join_name(grammar, attribute->ns, attribute->local, &name);
        if (err == FC_OK)
            err = fc_rdf_take_property(grammar->reader, name, &property);
        if (err == FC_OK && is_type)
            err = fc_rdf_take_node(grammar->reader, value, &object);
        else if (err == FC_OK)
            err = fc_rdf_take_literal(grammar->reader, value, empty_span(),
                                      fc_span_str(language_of(grammar)), &object);
        if (err == FC_OK)
            err = fc_rdf_take_triple(grammar->reader, node, property, object);
    }
    return err;
}

/* Interns the IRI "#name" for an rdf:ID. In strict mode it must be unique. */
static enum fc_err intern_rdf_id(struct fc_xml_grammar *grammar, const char *name, fc_rdf_id *id)
{
    struct fc_buf iri = {};
    enum fc_err err = FC_OK;
    *id = FC_RDF_NONE;
    if (!is_ncname(name) && fc_rdf_is_strict(grammar->reader))
        return report_problem(grammar, name, "rdf:ID must be a name without a colon or slash");

    fc_buf_append(&iri, "#", 1);
    fc_buf_append(&iri, name, strlen(name));
    err = fc_buf_check(&iri);
    if (err == FC_OK)
        err = fc_rdf_take_node(grammar->reader, fc_buf_span(&iri), id);
    fc_buf_finish(&iri);
    if (err != FC_OK || !fc_rdf_is_strict(grammar->reader) || *id == FC_RDF_NONE)
        return err;

    /* Grow the bitmap of used ids to cover this one, then test and set its bit. */
    if (*id / 8 >= grammar->used_ids_len) {
        size_t len = *id / 8 * 2 + 64;
        uint8_t *grown = realloc(grammar->used_ids, len);
        if (!grown)
            return FC_E_NOMEM;
        for (size_t i = grammar->used_ids_len; i < len; i++)
            grown[i] = 0;
        grammar->used_ids = grown;
        grammar->used_ids_len = len;
    }
    if (grammar->used_ids[*id / 8] & (1u << (*id % 8)))
        return report_problem(grammar, name, "two elements have this rdf:ID");
    grammar->used_ids[*id / 8] |= (uint8_t)(1u << (*id % 8));
    return FC_OK;
}

static enum fc_err intern_node_id(struct fc_xml_grammar *grammar, const char *name, fc_rdf_id *id)
{
    if (!is_ncname(name) && fc_rdf_is_strict(grammar->reader))
        return report_problem(grammar, name, "rdf:nodeID must be a name without a colon or slash");
    if (*name == '\0')
        return fc_rdf_take_unlabelled(grammar->reader, id);
    return fc_rdf_take_blank(grammar->reader, fc_span_str(name), id);
}

/* Gives a node element its term, from rdf:about, rdf:ID or rdf:nodeID. Without any of them, it is a
 * new blank node. */
static enum fc_err identify_node(struct fc_xml_grammar *grammar,
                                 const struct fc_xml_attributes *attributes, fc_rdf_id *id)
{
    const int identifier_count = (attributes->about != nullptr) + (attributes->id != nullptr) +
                                 (attributes->node_id != nullptr);
    if (identifier_count > 1 && fc_rdf_is_strict(grammar->reader))
        return report_problem(grammar, "rdf:about",
                              "a node can have only one of rdf:about, rdf:ID and rdf:nodeID");
    if (attributes->about)
        return fc_rdf_take_node(grammar->reader, fc_span_str(attributes->about), id);
    if (attributes->id)
        return intern_rdf_id(grammar, attributes->id, id);
    if (attributes->node_id)
        return intern_node_id(grammar, attributes->node_id, id);
    return fc_rdf_take_unlabelled(grammar->reader, id);
}

/* Starts a node element. `*id` is its term, or FC_RDF_NONE if it is skipped. */
static enum fc_err start_node(struct fc_xml_grammar *grammar, struct element *element,
                              const char *name, const char **pairs, fc_rdf_id *id)
{
    struct fc_xml_attributes attributes = {};
    struct fc_span local, class;
    fc_rdf_id type = FC_RDF_NONE;
    const char *ns;
    *id = FC_RDF_NONE;
    element->state = SKIPPED;
    enum fc_err err =
        fc_xml_resolve_name(grammar->reader, &grammar->names, name, true, &ns, &local);
    if (err != FC_OK || !ns)
        return err;
    if (fc_xml_is_syntax_term(ns, local) || fc_xml_is_rdf(ns, local, "li"))
        return report_problem(grammar, name, "not allowed as a node element: skipped");

    err = fc_xml_attributes_classify(grammar->reader, &grammar->names, pairs, &attributes);
    if (err == FC_OK && (attributes.resource || attributes.datatype || attributes.parse_type))
        err = report_problem(
            grammar, name,
            "a node cannot have rdf:resource, rdf:datatype or rdf:parseType: ignored");
    if (err == FC_OK)
        err = identify_node(grammar, &attributes, id);
    if (err == FC_OK)
        fc_rdf_take_start(grammar->reader, *id, grammar->line); /* records its line */

    /* Any element name but rdf:Description also gives the node's type. */
    if (err == FC_OK && !fc_xml_is_rdf(ns, local, "Description")) {
        err = join_name(grammar, ns, local, &class);
        if (err == FC_OK)
            err = fc_rdf_take_node(grammar->reader, class, &type);
        if (err == FC_OK)
            err = fc_rdf_take_triple(grammar->reader, *id, grammar->type, type);
    }
    if (err == FC_OK)
        err = emit_attributes(grammar, *id, &attributes);

    element->state = NODE;
    element->subject = *id;
    free(attributes.properties);
    return err;
}

static enum fc_err emit_triple(struct fc_xml_grammar *grammar, fc_rdf_id s, const char *name,
                               fc_rdf_id o)
{
    fc_rdf_id p;
    enum fc_err err = fc_rdf_intern_iri(grammar->reader->rdf, name, &p);
    if (err != FC_OK)
        return err;
    return fc_rdf_take_triple(grammar->reader, s, p, o);
}

/* Adds the statement of a property element, and its reification if it has an rdf:ID. */
static enum fc_err emit_property(struct fc_xml_grammar *grammar, const struct element *property,
                                 fc_rdf_id object)
{
    fc_rdf_id class;
    enum fc_err err =
        fc_rdf_take_triple(grammar->reader, property->subject, property->property, object);
    if (err != FC_OK || property->reification == FC_RDF_NONE)
        return err;

    err = fc_rdf_intern_iri(grammar->reader->rdf, FC_RDF_NS "Statement", &class);
    if (err == FC_OK)
        err = fc_rdf_take_triple(grammar->reader, property->reification, grammar->type, class);
    if (err == FC_OK)
        err = emit_triple(grammar, property->reification, FC_RDF_NS "subject", property->subject);
    if (err == FC_OK)
        err =
            emit_triple(grammar, property->reification, FC_RDF_NS "predicate", property->property);
    if (err != FC_OK)
        return err;
    return emit_triple(grammar, property->reification, FC_RDF_NS "object", object);
}

/* Interns the name of a property element. Each rdf:li becomes the node's next rdf:_1, rdf:_2 and so
 * on. */
static enum fc_err intern_property(struct fc_xml_grammar *grammar, struct element *node,
                                   const char *ns, struct fc_span local, fc_rdf_id *id)
{
    struct fc_span full;
    char member[16];
    if (fc_xml_is_rdf(ns, local, "li")) {
        fc_rdf_snprintf(member, sizeof member, "_%u", ++node->li_count);
        local = fc_span_str(member);
    }
    enum fc_err err = join_name(grammar, ns, local, &full);
    if (err != FC_OK)
        return err;
    return fc_rdf_take_property(grammar->reader, full, id);
}

/* Starts a property with rdf:parseType. Its content is the properties of a new blank node
 * ("Resource"), a list of nodes ("Collection"), or else an XML literal. */
static enum fc_err start_parse_type(struct fc_xml_grammar *grammar, struct element *element,
                                    const struct fc_xml_attributes *attributes)
{
    fc_rdf_id node;
    enum fc_err err = FC_OK;
    const bool has_other_attributes = attributes->resource || attributes->node_id ||
                                      attributes->datatype || attributes->count > 0;
    if (has_other_attributes && fc_rdf_is_strict(grammar->reader))
        return report_problem(grammar, "rdf:parseType", "can only be combined with rdf:ID");

    if (strcmp(attributes->parse_type, "Resource") == 0) {
        err = fc_rdf_take_unlabelled(grammar->reader, &node);
        if (err == FC_OK) {
            fc_rdf_take_start(grammar->reader, node, grammar->line);
            err = emit_property(grammar, element, node);
        }
        element->state = NODE;
        element->subject = node;
    } else if (strcmp(attributes->parse_type, "Collection") == 0) {
        element->state = COLLECTION;
    } else {
        element->state = XML_LITERAL;
        fc_xml_literal_finish(&grammar->literal); /* discards the previous literal */
    }
    return err;
}

/* Starts a property element whose value is a node that is given by attributes, as in <dct:publisher
 * rdf:resource="..."/>. Any property attributes describe that node. */
static enum fc_err start_empty_property(struct fc_xml_grammar *grammar, struct element *element,
                                        const struct fc_xml_attributes *attributes)
{
    fc_rdf_id object = FC_RDF_NONE;
    enum fc_err err;
    element->state = EMPTY_PROPERTY;
    if ((attributes->datatype || (attributes->resource && attributes->node_id)) &&
        fc_rdf_is_strict(grammar->reader))
        return report_problem(grammar, "rdf:resource",
                              "cannot be combined with rdf:datatype or rdf:nodeID");

    if (attributes->resource)
        err = fc_rdf_take_object(grammar->reader, element->property,
                                 fc_span_str(attributes->resource), &object);
    else if (attributes->node_id)
        err = intern_node_id(grammar, attributes->node_id, &object);
    else
        err = fc_rdf_take_unlabelled(grammar->reader, &object);
    if (err == FC_OK)
        err = emit_property(grammar, element, object);
    if (err != FC_OK)
        return err;
    return emit_attributes(grammar, object, attributes);
}

/* Starts `element` as a property of the enclosing `node`. If the element has rdf:parseType, or
 * attributes that give its value, a helper chooses its state. Otherwise it stays in the state
 * PROPERTY, and its statement is added later: by start_element if it contains a node, or by
 * end_element if it contains text. */
static enum fc_err start_property(struct fc_xml_grammar *grammar, struct element *node,
                                  struct element *element, const char *name, const char **pairs)
{
    struct fc_xml_attributes attributes = {};
    struct fc_span local;
    const char *ns;
    element->state = SKIPPED;
    enum fc_err err =
        fc_xml_resolve_name(grammar->reader, &grammar->names, name, true, &ns, &local);
    if (err != FC_OK || !ns)
        return err;
    if (fc_xml_is_syntax_term(ns, local) || fc_xml_is_rdf(ns, local, "Description"))
        return report_problem(grammar, name, "not allowed as a property: skipped");

    element->state = PROPERTY;
    element->subject = node->subject;
    err = intern_property(grammar, node, ns, local, &element->property);
    if (err == FC_OK)
        err = fc_xml_attributes_classify(grammar->reader, &grammar->names, pairs, &attributes);
    if (err == FC_OK && attributes.about)
        err = report_problem(grammar, "rdf:about", "not allowed on a property: ignored");
    if (err == FC_OK && attributes.id)
        err = intern_rdf_id(grammar, attributes.id, &element->reification);
    if (err == FC_OK && attributes.datatype) {
        element->datatype = strdup(attributes.datatype);
        if (!element->datatype)
            err = FC_E_NOMEM;
    }

    fc_buf_clear(&grammar->text);
    if (err == FC_OK && attributes.parse_type)
        err = start_parse_type(grammar, element, &attributes);
    else if (err == FC_OK && (attributes.resource || attributes.node_id || attributes.count > 0))
        err = start_empty_property(grammar, element, &attributes);
    free(attributes.properties);
    return err;
}

/* Applies xml:lang, xml:base and namespace declarations. */
static enum fc_err apply_xml_attributes(struct fc_xml_grammar *grammar, struct element *element,
                                        const char **pairs)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; pairs[i] && err == FC_OK; i += 2) {
        const char *name = pairs[i], *value = pairs[i + 1];
        if (strcmp(name, "xmlns") == 0) {
            err = fc_xml_names_declare(&grammar->names, empty_span(), value, grammar->depth);
        } else if (strncmp(name, "xmlns:", 6) == 0) {
            err =
                fc_xml_names_declare(&grammar->names, fc_span_str(name + 6), value, grammar->depth);
        } else if (strcmp(name, "xml:lang") == 0) {
            free(element->language);
            element->language = strdup(value);
            err = element->language ? FC_OK : FC_E_NOMEM;
        } else if (strcmp(name, "xml:base") == 0) {
            /* The fragment is dropped. A base that does not resolve to an absolute IRI is
             * ignored. */
            const struct fc_span base = fc_span(value, strcspn(value, "#"));
            fc_iri_resolve(grammar->reader->base, base, &element->base);
            err = fc_buf_check(&element->base);
            if (fc_iri_is_absolute(fc_buf_span(&element->base)))
                grammar->reader->base = fc_buf_span(&element->base);
            else
                fc_buf_finish(&element->base);
        }
    }
    if (err == FC_E_BOUND)
        fc_rdf_say(grammar->reader->fault, grammar->line, 0, "more than 4,096 namespaces in scope");
    return err;
}

/* Appends a cell or rdf:nil to a collection, which is a chain of blank nodes ("cells") linked by
 * rdf:rest. The first one is the property's value. */
static enum fc_err link_cell(struct fc_xml_grammar *grammar, const struct element *list,
                             fc_rdf_id cell)
{
    if (list->cell == FC_RDF_NONE)
        return emit_property(grammar, list, cell);
    return emit_triple(grammar, list->cell, FC_RDF_NS "rest", cell);
}

static enum fc_err add_to_list(struct fc_xml_grammar *grammar, struct element *list, fc_rdf_id item)
{
    fc_rdf_id cell;
    enum fc_err err = fc_rdf_take_unlabelled(grammar->reader, &cell);
    if (err == FC_OK)
        err = link_cell(grammar, list, cell);
    list->cell = cell;
    if (err != FC_OK)
        return err;
    return emit_triple(grammar, cell, FC_RDF_NS "first", item);
}

/* Whether an element is text markup rather than a node: it has no namespace or HTML's, or is in the
 * middle of text. */
static bool is_markup(struct fc_xml_grammar *grammar, const char *name)
{
    struct fc_span prefix;
    (void)fc_xml_split_name(name, &prefix);
    const char *ns = fc_xml_names_find(&grammar->names, prefix);
    if (!fc_span_is_made_of(fc_buf_span(&grammar->text), " \t\r\n"))
        return true;
    if (!ns)
        return prefix.len == 0;
    return strcmp(ns, "http://www.w3.org/1999/xhtml") == 0;
}

/* Whether an element in property position has an identifier, which only nodes have. */
static bool has_rdf_about(const struct fc_xml_grammar *grammar, const char **pairs)
{
    for (size_t i = 0; pairs[i]; i += 2) {
        struct fc_span prefix, local = fc_xml_split_name(pairs[i], &prefix);
        const char *ns = fc_xml_names_find(&grammar->names, prefix);
        if (ns && fc_xml_is_rdf(ns, local, "about"))
            return true;
    }
    return false;
}

/* A catalogue service (CSW) wraps the RDF in an envelope that gives the number of records. That
 * number becomes the hydra:totalItems of a new collection. */
static enum fc_err open_envelope(struct fc_xml_grammar *grammar, const char **pairs)
{
    fc_rdf_id node, class, total;
    enum fc_err err = FC_OK;
    for (size_t i = 0; pairs[i] && err == FC_OK; i += 2) {
        if (strcmp(pairs[i], "numberOfRecordsMatched") != 0)
            continue;
        err = fc_rdf_take_unlabelled(grammar->reader, &node);
        if (err == FC_OK)
            err = fc_rdf_take_node(grammar->reader, fc_span_str(FC_HYDRA "Collection"), &class);
        if (err == FC_OK)
            err = fc_rdf_take_triple(grammar->reader, node, grammar->type, class);
        if (err == FC_OK)
            err = fc_rdf_take_literal(grammar->reader, fc_span_str(pairs[i + 1]), empty_span(),
                                      empty_span(), &total);
        if (err == FC_OK)
            err = emit_triple(grammar, node, FC_HYDRA "totalItems", total);
    }
    return err;
}

/* Keeps the words of adjacent HTML paragraphs apart. */
static void separate_blocks(struct fc_xml_grammar *grammar, const char *name)
{
    static const char *const blocks[] = {"p", "br", "div", "li", "td", nullptr};
    struct fc_span prefix, local = fc_xml_split_name(name, &prefix);
    if (fc_span_is_one_of(local, blocks))
        fc_buf_append(&grammar->text, " ", 1);
}

/* Handles a start tag according to the parent's state, and sets the state of the new element, which
 * is OUTSIDE on entry. The root may be rdf:RDF, a single node or, in lenient mode, a CSW
 * envelope. */
static enum fc_err start_element(struct fc_xml_grammar *grammar, struct element *parent,
                                 struct element *element, const char *name, const char **pairs)
{
    struct fc_span prefix, local;
    fc_rdf_id node;
    const char *ns = nullptr;
    enum fc_err err = FC_OK;
    switch (parent->state) {
    case OUTSIDE:
        local = fc_xml_split_name(name, &prefix);
        ns = fc_xml_names_find(&grammar->names, prefix);
        if (ns && strncmp(ns, CSW_NAMESPACE, strlen(CSW_NAMESPACE)) == 0 &&
            !fc_rdf_is_strict(grammar->reader))
            return open_envelope(grammar, pairs); /* still outside */
        if (!fc_span_eq(local, fc_span_str("RDF")))
            return start_node(grammar, element, name, pairs, &node);
        err = fc_xml_resolve_name(grammar->reader, &grammar->names, name, true, &ns, &local);
        element->state = ns && fc_xml_is_rdf(ns, local, "RDF") ? NODES : SKIPPED;
        return err;
    case NODES:
        return start_node(grammar, element, name, pairs, &node);
    case NODE:
        if (fc_rdf_is_strict(grammar->reader) || !has_rdf_about(grammar, pairs))
            return start_property(grammar, parent, element, name, pairs);
        err = report_problem(grammar, name,
                             "expected a property but found a node: read as a separate node");
        if (err != FC_OK)
            return err;
        return start_node(grammar, element, name, pairs, &node);
    case PROPERTY:
        element->state = SKIPPED;
        if (parent->has_node)
            return report_problem(grammar, name, "a property can contain only one node: skipped");
        if (is_markup(grammar, name)) {
            element->state = MARKUP;
            return report_problem(grammar, name, "markup inside a literal: only its text is kept");
        }
        parent->has_node = true;
        err = start_node(grammar, element, name, pairs, &node);
        if (err != FC_OK)
            return err;
        return emit_property(grammar, parent, node);
    case COLLECTION:
        err = start_node(grammar, element, name, pairs, &node);
        if (err == FC_OK && node != FC_RDF_NONE)
            err = add_to_list(grammar, parent, node);
        return err;
    case XML_LITERAL:
        element->state = XML_LITERAL;
        return fc_xml_literal_start(&grammar->literal, &grammar->names, name, pairs,
                                    grammar->depth);
    case EMPTY_PROPERTY:
        element->state = SKIPPED;
        return report_problem(grammar, name, "the enclosing property already has a value: skipped");
    case MARKUP:
    case SKIPPED:
        element->state = parent->state;
        return FC_OK;
    }
    return err;
}

/* Handles an end tag. A literal or a collection is complete only now, so its last statement is
 * added here. */
static enum fc_err end_element(struct fc_xml_grammar *grammar, const struct element *parent,
                               const struct element *element, const char *name)
{
    struct fc_span text = fc_buf_span(&grammar->text), datatype = empty_span();
    fc_rdf_id object;
    enum fc_err err;
    switch (element->state) {
    case XML_LITERAL:
        /* Only the end of the property element itself ends the literal. */
        if (parent->state == XML_LITERAL) {
            fc_xml_literal_end(&grammar->literal, name, grammar->depth);
            return fc_buf_check(&grammar->literal.text);
        }
        err = fc_rdf_take_literal(grammar->reader, fc_buf_span(&grammar->literal.text),
                                  fc_span_str(FC_RDF_NS "XMLLiteral"), empty_span(), &object);
        if (err != FC_OK)
            return err;
        return emit_property(grammar, element, object);
    case PROPERTY:
        if (element->has_node)
            return FC_OK;
        if (element->datatype)
            datatype = fc_span_str(element->datatype);
        err = fc_buf_check(&grammar->text);
        if (err == FC_OK)
            err = fc_rdf_take_literal(grammar->reader, text, datatype,
                                      fc_span_str(element->datatype ? "" : language_of(grammar)),
                                      &object);
        if (err != FC_OK)
            return err;
        return emit_property(grammar, element, object);
    case COLLECTION:
        err = fc_rdf_intern_iri(grammar->reader->rdf, FC_RDF_NS "nil", &object);
        if (err != FC_OK)
            return err;
        return link_cell(grammar, element, object);
    case MARKUP:
        separate_blocks(grammar, name);
        return fc_buf_check(&grammar->text);
    case OUTSIDE:
    case NODES:
    case NODE:
    case EMPTY_PROPERTY:
    case SKIPPED:
        break;
    }
    return FC_OK;
}

/* Frees the innermost element, and restores its parent's namespaces and base IRI. */
static void pop_element(struct fc_xml_grammar *grammar)
{
    struct element *element = &grammar->elements[grammar->depth];
    free(element->datatype);
    free(element->language);
    fc_buf_finish(&element->base);
    fc_xml_names_leave(&grammar->names, grammar->depth--);
    grammar->reader->base = grammar->reader->document_base;
    for (unsigned i = grammar->depth; i > 0; i--)
        if (grammar->elements[i].base.len > 0) {
            grammar->reader->base = fc_buf_span(&grammar->elements[i].base);
            break;
        }
}

enum fc_err fc_xml_grammar_create(struct fc_rdf_reader *reader, struct fc_xml_grammar **out)
{
    struct fc_xml_grammar *grammar = calloc(1, sizeof *grammar);
    *out = grammar;
    if (!grammar)
        return FC_E_NOMEM;
    grammar->reader = reader;
    grammar->elements = calloc(DEPTH_MAX + 1, sizeof *grammar->elements);
    if (!grammar->elements)
        return FC_E_NOMEM;
    return fc_rdf_intern_iri(reader->rdf, FC_RDF_TYPE, &grammar->type);
}

void fc_xml_grammar_destroy(struct fc_xml_grammar *grammar)
{
    if (!grammar)
        return;
    while (grammar->depth > 0)
        pop_element(grammar);
    free(grammar->elements);
    free(grammar->used_ids);
    fc_xml_names_finish(&grammar->names);
    fc_xml_literal_finish(&grammar->literal);
    fc_buf_finish(&grammar->text);
    fc_buf_finish(&grammar->name);
    free(grammar);
}

enum fc_err fc_xml_grammar_start(struct fc_xml_grammar *grammar, unsigned line, const char *name,
                                 const char **attributes)
{
    grammar->line = line;
    if (grammar->depth + 1 == DEPTH_MAX) {
        fc_rdf_say(grammar->reader->fault, line, 0, "nested more than %d levels deep",
                   DEPTH_MAX - 1);
        return FC_E_FORMAT;
    }

    struct element *parent = &grammar->elements[grammar->depth++], *element = parent + 1;
    *element = (struct element){
        .line = line, .property = FC_RDF_NONE, .reification = FC_RDF_NONE, .cell = FC_RDF_NONE};
    enum fc_err err = apply_xml_attributes(grammar, element, attributes);
    if (err != FC_OK)
        return err;
    return start_element(grammar, parent, element, name, attributes);
}

enum fc_err fc_xml_grammar_end(struct fc_xml_grammar *grammar, const char *name)
{
    grammar->line = grammar->elements[grammar->depth].line;
    enum fc_err err = end_element(grammar, &grammar->elements[grammar->depth - 1],
                                  &grammar->elements[grammar->depth], name);
    pop_element(grammar);
    return err;
}

enum fc_err fc_xml_grammar_text(struct fc_xml_grammar *grammar, unsigned line, struct fc_span text)
{
    const struct element *element = &grammar->elements[grammar->depth];
    if (element->state == SKIPPED)
        return FC_OK;
    if (element->state == XML_LITERAL) {
        fc_xml_literal_text(&grammar->literal, text);
    } else if (element->state == MARKUP || (element->state == PROPERTY && !element->has_node)) {
        if (grammar->text.len <= FC_RDF_TERM_BYTES_MAX) /* anything longer is rejected anyway */
            fc_buf_append(&grammar->text, text.data, text.len);
    } else if (!fc_span_is_made_of(text, " \t\r\n")) {
        grammar->line = line;
        return fc_rdf_diagnostic(grammar->reader, FC_RDF_DIAGNOSTIC_PLACE, text,
                                 fc_span_str("text is not allowed here: skipped"));
    }
    return FC_OK;
}

void fc_xml_grammar_comment(struct fc_xml_grammar *grammar, const char *text)
{
    if (grammar->elements[grammar->depth].state == XML_LITERAL)
        fc_xml_literal_comment(&grammar->literal, text);
}

void fc_xml_grammar_instruction(struct fc_xml_grammar *grammar, const char *target,
                                const char *data)
{
    if (grammar->elements[grammar->depth].state == XML_LITERAL)
        fc_xml_literal_instruction(&grammar->literal, target, data);
}

bool fc_xml_grammar_is_outside(const struct fc_xml_grammar *grammar)
{
    return grammar->depth == 0;
}

unsigned fc_xml_grammar_line(const struct fc_xml_grammar *grammar)
{
    return grammar->line;
}
