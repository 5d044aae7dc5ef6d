/* RDF/XML grammar (RDF 1.1 XML Syntax, section 7), driven by XML parser events. */
#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/characters.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/parse/xml_internal.h"

enum { DEPTH_MAX = 512 };

#define CSW "http://www.opengis.net/cat/csw/"

enum place {
    OUTSIDE,  /* outside the root element */
    NODES,    /* in rdf:RDF: nodes follow each other */
    NODE,     /* in a node: its properties */
    PROPERTY, /* in a property: a literal or a node */
    LIST,     /* in a property of rdf:parseType="Collection" */
    XML,      /* in one of rdf:parseType="Literal", and below */
    SAID,     /* in a property whose attributes give its value */
    MARKUP,   /* in unescaped HTML inside a literal */
    LEFT_OUT, /* in a skipped element */
};
struct element {
    enum place place;
    fc_rdf_id subject;   /* NODE: the node; else: the property's subject */
    fc_rdf_id property;  /* except for NODE */
    fc_rdf_id statement; /* the statement's rdf:ID, or FC_RDF_NONE */
    fc_rdf_id cell;      /* LIST: the last cell, or FC_RDF_NONE */
    bool has_node;       /* PROPERTY: its value was a node */
    uint32_t members;    /* NODE: how many rdf:li there were */
    unsigned line;
    char *datatype;     /* owned; NULL */
    char *language;     /* owned; NULL: inherited */
    struct fc_buf base; /* empty: inherited */
};
struct fc_xml_grammar {
    struct fc_rdf_reader *reader;
    struct element *elements; /* [0] is OUTSIDE */
    unsigned depth;
    struct fc_xml_names names;
    struct fc_xml_literal literal;
    struct fc_buf text, name;
    uint8_t *ids; /* a bit for each term that an rdf:ID made */
    size_t ids_len;
    fc_rdf_id type;
    unsigned line;
};

static struct fc_span nothing(void)
{
    return fc_span("", 0);
}

static enum fc_err odd(struct fc_xml_grammar *r, const char *name, const char *what)
{
    return fc_xml_odd(r->reader, name, what);
}

/* Names. */

static enum fc_err full_name(struct fc_xml_grammar *r, const char *ns, struct fc_span local,
                             struct fc_span *full)
{
    fc_buf_clear(&r->name);
    fc_buf_append(&r->name, ns, strlen(ns));
    fc_buf_append(&r->name, local.data, local.len);
    *full = fc_buf_span(&r->name);
    return fc_buf_check(&r->name);
}

/* An NCName: an XML name without a colon. */
static bool is_id(const char *text)
{
    struct fc_span rest = fc_span_str(text);
    unsigned len;
    uint32_t code = fc_rdf_code(rest, &len);
    bool good = code == '_' || fc_rdf_begins_name(code);
    while (good && rest.len > 0) {
        good = code == '.' || fc_rdf_in_name(code);
        rest = fc_span(rest.data + len, rest.len - len);
        code = fc_rdf_code(rest, &len);
    }
    return good;
}

static const char *language_of(const struct fc_xml_grammar *r)
{
    for (unsigned i = r->depth; i > 0; i--)
        if (r->elements[i].language)
            return r->elements[i].language;
    return "";
}

/* Property attributes of a node. */
static enum fc_err say_attributes(struct fc_xml_grammar *r, fc_rdf_id node,
                                  const struct fc_xml_attributes *a)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < a->count && err == FC_OK; i++) {
        const struct fc_xml_attribute *one = &a->said[i];
        struct fc_span name, value = fc_span_str(one->value);
        fc_rdf_id property = FC_RDF_NONE, object = FC_RDF_NONE;
        bool type = fc_xml_is_rdf(one->ns, one->local, "type");
        err = full_name(r, one->ns, one->local, &name);
        if (err == FC_OK)
            err = fc_rdf_take_property(r->reader, name, &property);
        if (err == FC_OK)
            err = type ? fc_rdf_take_node(r->reader, value, &object)
                       : fc_rdf_take_literal(r->reader, value, nothing(),
                                             fc_span_str(language_of(r)), &object);
        if (err == FC_OK)
            err = fc_rdf_take_triple(r->reader, node, property, object);
    }
    return err;
}

/* Nodes. */

/* "#name" in the document; in strict mode it must be unique. */
static enum fc_err take_id(struct fc_xml_grammar *r, const char *name, fc_rdf_id *id)
{
    struct fc_buf iri = {0};
    enum fc_err err = FC_OK;
    *id = FC_RDF_NONE;
    if (!is_id(name) && !r->reader->odds)
        return odd(r, name, "rdf:ID must be a name without a colon or slash");
    fc_buf_append(&iri, "#", 1);
    fc_buf_append(&iri, name, strlen(name));
    err = fc_buf_check(&iri);
    if (err == FC_OK)
        err = fc_rdf_take_node(r->reader, fc_buf_span(&iri), id);
    fc_buf_finish(&iri);
    if (err != FC_OK || r->reader->odds || *id == FC_RDF_NONE)
        return err;
    if (*id / 8 >= r->ids_len) {
        size_t len = *id / 8 * 2 + 64;
        uint8_t *grown = realloc(r->ids, len);
        if (!grown)
            return FC_E_NOMEM;
        for (size_t i = r->ids_len; i < len; i++)
            grown[i] = 0;
        r->ids = grown;
        r->ids_len = len;
    }
    if (r->ids[*id / 8] & (1u << (*id % 8)))
        return odd(r, name, "two elements have this rdf:ID");
    r->ids[*id / 8] |= (uint8_t)(1u << (*id % 8));
    return FC_OK;
}

static enum fc_err take_node_id(struct fc_xml_grammar *r, const char *name, fc_rdf_id *id)
{
    if (!is_id(name) && !r->reader->odds)
        return odd(r, name, "rdf:nodeID must be a name without a colon or slash");
    return *name ? fc_rdf_take_blank(r->reader, fc_span_str(name), id)
                 : fc_rdf_take_unlabelled(r->reader, id);
}

static enum fc_err name_node(struct fc_xml_grammar *r, const struct fc_xml_attributes *a,
                             fc_rdf_id *id)
{
    if ((a->about != NULL) + (a->id != NULL) + (a->node_id != NULL) > 1 && !r->reader->odds)
        return odd(r, "rdf:about", "a node can have only one of rdf:about, rdf:ID and rdf:nodeID");
    if (a->about)
        return fc_rdf_take_node(r->reader, fc_span_str(a->about), id);
    if (a->id)
        return take_id(r, a->id, id);
    return a->node_id ? take_node_id(r, a->node_id, id) : fc_rdf_take_unlabelled(r->reader, id);
}

/* The element becomes a node; *id is FC_RDF_NONE when it is left out. */
static enum fc_err start_node(struct fc_xml_grammar *r, struct element *element, const char *name,
                              const char **given, fc_rdf_id *id)
{
    struct fc_xml_attributes a = {0};
    struct fc_span local, class;
    fc_rdf_id type = FC_RDF_NONE;
    const char *ns;
    *id = FC_RDF_NONE;
    element->place = LEFT_OUT;
    enum fc_err err = fc_xml_namespace(r->reader, &r->names, name, true, &ns, &local);
    if (err != FC_OK || !ns)
        return err;
    if (fc_xml_is_grammar(ns, local) || fc_xml_is_rdf(ns, local, "li"))
        return odd(r, name, "not allowed as a node element: skipped");
    err = fc_xml_attributes_sort(r->reader, &r->names, given, &a);
    if (err == FC_OK && (a.resource || a.datatype || a.parse_type))
        err =
            odd(r, name, "a node cannot have rdf:resource, rdf:datatype or rdf:parseType: ignored");
    if (err == FC_OK)
        err = name_node(r, &a, id);
    if (err == FC_OK)
        fc_rdf_take_start(r->reader, *id, r->line);
    if (err == FC_OK && !fc_xml_is_rdf(ns, local, "Description")) {
        err = full_name(r, ns, local, &class);
        if (err == FC_OK)
            err = fc_rdf_take_node(r->reader, class, &type);
        if (err == FC_OK)
            err = fc_rdf_take_triple(r->reader, *id, r->type, type);
    }
    if (err == FC_OK)
        err = say_attributes(r, *id, &a);
    element->place = NODE;
    element->subject = *id;
    free(a.said);
    return err;
}

/* Properties. */

static enum fc_err say_rdf(struct fc_xml_grammar *r, fc_rdf_id s, const char *name, fc_rdf_id o)
{
    fc_rdf_id p;
    enum fc_err err = fc_rdf_intern_iri(r->reader->rdf, name, &p);
    return err == FC_OK ? fc_rdf_take_triple(r->reader, s, p, o) : err;
}

/* Adds the statement of a property element, and its reification if it has an rdf:ID. */
static enum fc_err say(struct fc_xml_grammar *r, const struct element *property, fc_rdf_id object)
{
    fc_rdf_id class;
    enum fc_err err = fc_rdf_take_triple(r->reader, property->subject, property->property, object);
    if (err != FC_OK || property->statement == FC_RDF_NONE)
        return err;
    err = fc_rdf_intern_iri(r->reader->rdf, FC_RDF_NS "Statement", &class);
    if (err == FC_OK)
        err = fc_rdf_take_triple(r->reader, property->statement, r->type, class);
    if (err == FC_OK)
        err = say_rdf(r, property->statement, FC_RDF_NS "subject", property->subject);
    if (err == FC_OK)
        err = say_rdf(r, property->statement, FC_RDF_NS "predicate", property->property);
    return err == FC_OK ? say_rdf(r, property->statement, FC_RDF_NS "object", object) : err;
}

static enum fc_err take_name(struct fc_xml_grammar *r, struct element *node, const char *ns,
                             struct fc_span local, fc_rdf_id *id)
{
    struct fc_span full;
    char member[16];
    if (fc_xml_is_rdf(ns, local, "li")) {
        fc_rdf_format(member, sizeof member, "_%u", ++node->members);
        local = fc_span_str(member);
    }
    enum fc_err err = full_name(r, ns, local, &full);
    return err == FC_OK ? fc_rdf_take_property(r->reader, full, id) : err;
}

/* rdf:parseType specifies the element's content. */
static enum fc_err start_typed(struct fc_xml_grammar *r, struct element *element,
                               const struct fc_xml_attributes *a)
{
    fc_rdf_id node;
    enum fc_err err = FC_OK;
    if ((a->resource || a->node_id || a->datatype || a->count > 0) && !r->reader->odds)
        return odd(r, "rdf:parseType", "can only be combined with rdf:ID");
    if (strcmp(a->parse_type, "Resource") == 0) {
        err = fc_rdf_take_unlabelled(r->reader, &node);
        if (err == FC_OK) {
            fc_rdf_take_start(r->reader, node, r->line);
            err = say(r, element, node);
        }
        element->place = NODE;
        element->subject = node;
    } else if (strcmp(a->parse_type, "Collection") == 0) {
        element->place = LIST;
    } else {
        element->place = XML;
        fc_xml_literal_finish(&r->literal);
    }
    return err;
}

/* An empty property: attributes identify or describe its value. */
static enum fc_err start_said(struct fc_xml_grammar *r, struct element *element,
                              const struct fc_xml_attributes *a)
{
    fc_rdf_id object = FC_RDF_NONE;
    enum fc_err err;
    element->place = SAID;
    if ((a->datatype || (a->resource && a->node_id)) && !r->reader->odds)
        return odd(r, "rdf:resource", "cannot be combined with rdf:datatype or rdf:nodeID");
    err = a->resource
              ? fc_rdf_take_object(r->reader, element->property, fc_span_str(a->resource), &object)
          : a->node_id ? take_node_id(r, a->node_id, &object)
                       : fc_rdf_take_unlabelled(r->reader, &object);
    if (err == FC_OK)
        err = say(r, element, object);
    return err == FC_OK ? say_attributes(r, object, a) : err;
}

static enum fc_err start_property(struct fc_xml_grammar *r, struct element *node,
                                  struct element *element, const char *name, const char **given)
{
    struct fc_xml_attributes a = {0};
    struct fc_span local;
    const char *ns;
    element->place = LEFT_OUT;
    enum fc_err err = fc_xml_namespace(r->reader, &r->names, name, true, &ns, &local);
    if (err != FC_OK || !ns)
        return err;
    if (fc_xml_is_grammar(ns, local) || fc_xml_is_rdf(ns, local, "Description"))
        return odd(r, name, "not allowed as a property: skipped");
    element->place = PROPERTY;
    element->subject = node->subject;
    err = take_name(r, node, ns, local, &element->property);
    if (err == FC_OK)
        err = fc_xml_attributes_sort(r->reader, &r->names, given, &a);
    if (err == FC_OK && a.about)
        err = odd(r, "rdf:about", "not allowed on a property: ignored");
    if (err == FC_OK && a.id)
        err = take_id(r, a.id, &element->statement);
    if (err == FC_OK && a.datatype && !(element->datatype = strdup(a.datatype)))
        err = FC_E_NOMEM;
    fc_buf_clear(&r->text);
    if (err == FC_OK && a.parse_type)
        err = start_typed(r, element, &a);
    else if (err == FC_OK && (a.resource || a.node_id || a.count > 0))
        err = start_said(r, element, &a);
    free(a.said);
    return err;
}

/* Elements. */

/* Applies xml:lang, xml:base and namespace declarations. */
static enum fc_err read_frame(struct fc_xml_grammar *r, struct element *element, const char **given)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; given[i] && err == FC_OK; i += 2) {
        const char *name = given[i], *value = given[i + 1];
        if (strcmp(name, "xmlns") == 0) {
            err = fc_xml_names_declare(&r->names, nothing(), value, r->depth);
        } else if (strncmp(name, "xmlns:", 6) == 0) {
            err = fc_xml_names_declare(&r->names, fc_span_str(name + 6), value, r->depth);
        } else if (strcmp(name, "xml:lang") == 0) {
            free(element->language);
            element->language = strdup(value);
            err = element->language ? FC_OK : FC_E_NOMEM;
        } else if (strcmp(name, "xml:base") == 0) {
            const struct fc_span base = fc_span(value, strcspn(value, "#"));
            fc_iri_resolve(r->reader->base, base, &element->base);
            err = fc_buf_check(&element->base);
            if (fc_iri_is_absolute(fc_buf_span(&element->base)))
                r->reader->base = fc_buf_span(&element->base);
            else
                fc_buf_finish(&element->base);
        }
    }
    if (err == FC_E_BOUND)
        fc_rdf_say(r->reader->fault, r->line, 0, "more than 4,096 namespaces in scope");
    return err;
}

static enum fc_err add_to_list(struct fc_xml_grammar *r, struct element *list, fc_rdf_id item)
{
    fc_rdf_id cell;
    enum fc_err err = fc_rdf_take_unlabelled(r->reader, &cell);
    if (err == FC_OK)
        err = list->cell == FC_RDF_NONE ? say(r, list, cell)
                                        : say_rdf(r, list->cell, FC_RDF_NS "rest", cell);
    list->cell = cell;
    return err == FC_OK ? say_rdf(r, cell, FC_RDF_NS "first", item) : err;
}

/* Whether an element is text markup rather than a node: it has no namespace or HTML's, or is in the
 * middle of text. */
static bool is_markup(struct fc_xml_grammar *r, const char *name)
{
    struct fc_span prefix;
    (void)fc_xml_local(name, &prefix);
    const char *ns = fc_xml_names_find(&r->names, prefix);
    return !fc_span_is_made_of(fc_buf_span(&r->text), " \t\r\n") || (!ns && prefix.len == 0) ||
           (ns && strcmp(ns, "http://www.w3.org/1999/xhtml") == 0);
}

/* Whether an element in property position has an identifier, which only nodes have. */
static bool is_named(const struct fc_xml_grammar *r, const char **given)
{
    for (size_t i = 0; given[i]; i += 2) {
        struct fc_span prefix, local = fc_xml_local(given[i], &prefix);
        const char *ns = fc_xml_names_find(&r->names, prefix);
        if (ns && fc_xml_is_rdf(ns, local, "about"))
            return true;
    }
    return false;
}

/* A catalogue service (CSW) wraps the RDF in an envelope that gives the number of records. */
static enum fc_err open_envelope(struct fc_xml_grammar *r, const char **given)
{
    fc_rdf_id node, class, total;
    enum fc_err err = FC_OK;
    for (size_t i = 0; given[i] && err == FC_OK; i += 2) {
        if (strcmp(given[i], "numberOfRecordsMatched") != 0)
            continue;
        err = fc_rdf_take_unlabelled(r->reader, &node);
        if (err == FC_OK)
            err = fc_rdf_take_node(r->reader, fc_span_str(FC_HYDRA "Collection"), &class);
        if (err == FC_OK)
            err = fc_rdf_take_triple(r->reader, node, r->type, class);
        if (err == FC_OK)
            err = fc_rdf_take_literal(r->reader, fc_span_str(given[i + 1]), nothing(), nothing(),
                                      &total);
        if (err == FC_OK)
            err = say_rdf(r, node, FC_HYDRA "totalItems", total);
    }
    return err;
}

/* Keep the words of adjacent paragraphs apart. */
static void part_words(struct fc_xml_grammar *r, const char *name)
{
    static const char *const blocks[] = {"p", "br", "div", "li", "td", NULL};
    struct fc_span prefix, local = fc_xml_local(name, &prefix);
    if (fc_span_is_one_of(local, blocks))
        fc_buf_append(&r->text, " ", 1);
}

static enum fc_err start_element(struct fc_xml_grammar *r, struct element *outer,
                                 struct element *element, const char *name, const char **given)
{
    struct fc_span prefix, local;
    fc_rdf_id node;
    const char *ns = NULL;
    enum fc_err err = FC_OK;
    switch (outer->place) {
    case OUTSIDE:
        local = fc_xml_local(name, &prefix);
        ns = fc_xml_names_find(&r->names, prefix);
        if (ns && strncmp(ns, CSW, strlen(CSW)) == 0 && r->reader->odds)
            return open_envelope(r, given); /* still outside */
        if (!fc_span_eq(local, fc_span_str("RDF")))
            return start_node(r, element, name, given, &node);
        err = fc_xml_namespace(r->reader, &r->names, name, true, &ns, &local);
        element->place = ns && fc_xml_is_rdf(ns, local, "RDF") ? NODES : LEFT_OUT;
        return err;
    case NODES:
        return start_node(r, element, name, given, &node);
    case NODE:
        if (!r->reader->odds || !is_named(r, given))
            return start_property(r, outer, element, name, given);
        err = odd(r, name, "expected a property but found a node: read as a separate node");
        return err == FC_OK ? start_node(r, element, name, given, &node) : err;
    case PROPERTY:
        element->place = LEFT_OUT;
        if (outer->has_node)
            return odd(r, name, "a property can contain only one node: skipped");
        if (is_markup(r, name)) {
            element->place = MARKUP;
            return odd(r, name, "markup inside a literal: only its text is kept");
        }
        outer->has_node = true;
        err = start_node(r, element, name, given, &node);
        return err == FC_OK ? say(r, outer, node) : err;
    case LIST:
        err = start_node(r, element, name, given, &node);
        return err == FC_OK && node != FC_RDF_NONE ? add_to_list(r, outer, node) : err;
    case XML:
        element->place = XML;
        return fc_xml_literal_start(&r->literal, &r->names, name, given, r->depth);
    case SAID:
        element->place = LEFT_OUT;
        return odd(r, name, "the enclosing property already has a value: skipped");
    case MARKUP:
    case LEFT_OUT:
        element->place = outer->place;
        return FC_OK;
    }
    return err;
}

static enum fc_err end_element(struct fc_xml_grammar *r, const struct element *outer,
                               const struct element *element, const char *name)
{
    struct fc_span text = fc_buf_span(&r->text), datatype = nothing();
    fc_rdf_id object;
    enum fc_err err;
    switch (element->place) {
    case XML:
        if (outer->place == XML) {
            fc_xml_literal_end(&r->literal, name, r->depth);
            return fc_buf_check(&r->literal.text);
        }
        err = fc_rdf_take_literal(r->reader, fc_buf_span(&r->literal.text),
                                  fc_span_str(FC_RDF_NS "XMLLiteral"), nothing(), &object);
        return err == FC_OK ? say(r, element, object) : err;
    case PROPERTY:
        if (element->has_node)
            return FC_OK;
        if (element->datatype)
            datatype = fc_span_str(element->datatype);
        err = fc_buf_check(&r->text);
        if (err == FC_OK)
            err =
                fc_rdf_take_literal(r->reader, text, datatype,
                                    fc_span_str(element->datatype ? "" : language_of(r)), &object);
        return err == FC_OK ? say(r, element, object) : err;
    case LIST:
        err = fc_rdf_intern_iri(r->reader->rdf, FC_RDF_NS "nil", &object);
        if (err != FC_OK)
            return err;
        return element->cell == FC_RDF_NONE ? say(r, element, object)
                                            : say_rdf(r, element->cell, FC_RDF_NS "rest", object);
    case MARKUP:
        part_words(r, name);
        return fc_buf_check(&r->text);
    case OUTSIDE:
    case NODES:
    case NODE:
    case SAID:
    case LEFT_OUT:
        break;
    }
    return FC_OK;
}

static void leave(struct fc_xml_grammar *r)
{
    struct element *element = &r->elements[r->depth];
    free(element->datatype);
    free(element->language);
    fc_buf_finish(&element->base);
    fc_xml_names_leave(&r->names, r->depth--);
    r->reader->base = r->reader->document_base;
    for (unsigned i = r->depth; i > 0; i--)
        if (r->elements[i].base.len > 0) {
            r->reader->base = fc_buf_span(&r->elements[i].base);
            break;
        }
}

/* Events. */

enum fc_err fc_xml_grammar_create(struct fc_rdf_reader *reader, struct fc_xml_grammar **grammar)
{
    struct fc_xml_grammar *r = calloc(1, sizeof *r);
    *grammar = r;
    if (!r)
        return FC_E_NOMEM;
    r->reader = reader;
    r->elements = calloc(DEPTH_MAX + 1, sizeof *r->elements);
    return r->elements ? fc_rdf_intern_iri(reader->rdf, FC_RDF_TYPE, &r->type) : FC_E_NOMEM;
}

void fc_xml_grammar_destroy(struct fc_xml_grammar *r)
{
    if (!r)
        return;
    while (r->depth > 0)
        leave(r);
    free(r->elements);
    free(r->ids);
    fc_xml_names_finish(&r->names);
    fc_xml_literal_finish(&r->literal);
    fc_buf_finish(&r->text);
    fc_buf_finish(&r->name);
    free(r);
}

enum fc_err fc_xml_grammar_start(struct fc_xml_grammar *r, unsigned line, const char *name,
                                 const char **attributes)
{
    r->line = line;
    if (r->depth + 1 == DEPTH_MAX) {
        fc_rdf_say(r->reader->fault, line, 0, "nested more than %d levels deep", DEPTH_MAX - 1);
        return FC_E_FORMAT;
    }
    struct element *outer = &r->elements[r->depth++], *element = outer + 1;
    *element = (struct element){
        .line = line, .property = FC_RDF_NONE, .statement = FC_RDF_NONE, .cell = FC_RDF_NONE};
    enum fc_err err = read_frame(r, element, attributes);
    return err == FC_OK ? start_element(r, outer, element, name, attributes) : err;
}

enum fc_err fc_xml_grammar_end(struct fc_xml_grammar *r, const char *name)
{
    r->line = r->elements[r->depth].line;
    enum fc_err err = end_element(r, &r->elements[r->depth - 1], &r->elements[r->depth], name);
    leave(r);
    return err;
}

enum fc_err fc_xml_grammar_text(struct fc_xml_grammar *r, unsigned line, struct fc_span text)
{
    const struct element *element = &r->elements[r->depth];
    if (element->place == LEFT_OUT)
        return FC_OK;
    if (element->place == XML) {
        fc_xml_literal_text(&r->literal, text);
    } else if (element->place == MARKUP || (element->place == PROPERTY && !element->has_node)) {
        if (r->text.len <= FC_RDF_TERM_BYTES_MAX) /* anything longer is rejected anyway */
            fc_buf_append(&r->text, text.data, text.len);
    } else if (!fc_span_is_made_of(text, " \t\r\n")) {
        r->line = line;
        return fc_rdf_diagnostic(r->reader, FC_RDF_DIAGNOSTIC_PLACE, text,
                                 fc_span_str("text is not allowed here: skipped"));
    }
    return FC_OK;
}

void fc_xml_grammar_comment(struct fc_xml_grammar *r, const char *text)
{
    if (r->elements[r->depth].place == XML)
        fc_xml_literal_comment(&r->literal, text);
}

void fc_xml_grammar_instruction(struct fc_xml_grammar *r, const char *target, const char *data)
{
    if (r->elements[r->depth].place == XML)
        fc_xml_literal_instruction(&r->literal, target, data);
}

bool fc_xml_grammar_is_outside(const struct fc_xml_grammar *r)
{
    return r->depth == 0;
}

unsigned fc_xml_grammar_line(const struct fc_xml_grammar *r)
{
    return r->line;
}
