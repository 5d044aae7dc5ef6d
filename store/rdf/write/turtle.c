/* Turtle and TriG writer (declared in write.h). It writes a series of sorted graphs as one
 * document. A statement's full stop is held back until the next statement is known, because that
 * may continue it with ";" or ",", even from the next graph. */
#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/blank.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/strict.h"
#include "store/rdf/write/write.h"
#include "store/util/append.h"
#include "store/util/ascii.h"

/* Each struct fc_rdf that is added is one "graph" of the series. In TriG, it may also contain named
 * graphs. */
struct fc_rdf_turtle {
    FILE *out;
    struct fc_buf text;               /* not yet written to `out` */
    struct fc_buf subject, predicate; /* of the last statement, which the next may continue */
    bool statement_open;              /* the last statement still lacks its full stop */
    bool any_statement_ended;         /* end_statement has closed a statement before */
    uint32_t graph_count;             /* graphs added so far, and so the number of the next one */
    bool trig;                        /* named graphs are written too */
};

/* Writer state for one graph. */
struct writer {
    struct fc_buf *out;
    const struct fc_rdf *rdf;
    const uint32_t *labels; /* of blank nodes, indexed by term id */
    uint32_t graph;         /* its number, which keeps the labels of different graphs apart */
};

static bool is_alphanumeric(struct fc_span text)
{
    size_t i = 0;
    while (i < text.len && fc_ascii_alnum(text.data[i]))
        i++;
    return i == text.len;
}

/* Returns the well-known prefix of an IRI or NULL, and sets `*local` to the offset of the rest.
 * Unlike fc_rdf_prefix_of, it also matches a bare namespace, which is written like "dct:". */
static const struct fc_rdf_prefix *prefix_of(struct fc_span iri, size_t *local)
{
    const struct fc_rdf_prefix *prefix = fc_rdf_prefix_of(iri, local);
    if (prefix || (iri.data[iri.len - 1] != '/' && iri.data[iri.len - 1] != '#'))
        return prefix;
    *local = iri.len;
    for (prefix = fc_rdf_prefixes(); prefix->prefix; prefix++)
        if (fc_span_eq(iri, fc_span_str(prefix->ns)))
            return prefix;
    return nullptr;
}

/* Writes an IRI, as a prefixed name if possible. A graph accepts no IRI with a character that would
 * need an escape. */
static void put_iri(struct fc_buf *out, struct fc_span iri)
{
    size_t local;
    const struct fc_rdf_prefix *prefix = prefix_of(iri, &local);
    struct fc_span name = prefix ? fc_span(iri.data + local, iri.len - local) : iri;
    if (prefix && is_alphanumeric(name)) {
        fc_buf_text(out, prefix->prefix);
        fc_buf_text(out, ":");
        fc_buf_put(out, name);
    } else {
        fc_buf_text(out, "<");
        fc_buf_put(out, iri);
        fc_buf_text(out, ">");
    }
}

static void put_predicate(struct fc_buf *out, struct fc_span iri)
{
    static const char type[] = FC_RDF_TYPE;
    if (fc_span_eq(iri, fc_span(type, sizeof type - 1)))
        fc_buf_text(out, "a");
    else
        put_iri(out, iri);
}

enum { LABEL_BYTES = 32 };

/* Returns a node's IRI, or a blank node's label, which is written to `label`. */
static struct fc_span name_of(const struct writer *writer, fc_rdf_id id, char label[LABEL_BYTES])
{
    if (fc_rdf_kind(writer->rdf, id) != FC_RDF_BLANK)
        return fc_rdf_term(writer->rdf, id).text;
    snprintf(label, LABEL_BYTES, "_:g%ub%u", writer->graph, writer->labels[id]);
    return fc_span_str(label);
}

/* Writes an IRI or a blank node. rdf:nil is written as the empty list, "()". Only a blank node's
 * name can begin with "_". */
static void put_node(const struct writer *writer, fc_rdf_id id)
{
    static const char nil[] = FC_RDF_NS "nil";
    char label[LABEL_BYTES];
    struct fc_span name = name_of(writer, id, label);
    if (fc_span_eq(name, fc_span(nil, sizeof nil - 1)))
        fc_buf_text(writer->out, "()");
    else if (name.data[0] == '_')
        fc_buf_put(writer->out, name);
    else
        put_iri(writer->out, name);
}

static size_t count_digits(const char *text)
{
    return strspn(text, "0123456789");
}

/* Whether Turtle allows a value of this type without quotes. */
static bool can_omit_quotes(const char *text, struct fc_span datatype)
{
    const char *type = (const char *)datatype.data + sizeof FC_XSD - 1;
    const char *number = *text == '+' || *text == '-' ? text + 1 : text;
    if (datatype.len < sizeof FC_XSD || memcmp(datatype.data, FC_XSD, sizeof FC_XSD - 1) != 0)
        return false;
    if (strcmp(type, "boolean") == 0)
        return strcmp(text, "true") == 0 || strcmp(text, "false") == 0;
    bool integer = strcmp(type, "integer") == 0;
    if (!integer && strcmp(type, "decimal") != 0)
        return false;
    size_t integer_digits = count_digits(number);
    if (integer)
        return integer_digits > 0 && number[integer_digits] == '\0';
    size_t fraction_digits =
        number[integer_digits] == '.' ? count_digits(number + integer_digits + 1) : 0;
    return fraction_digits > 0 && number[integer_digits + 1 + fraction_digits] == '\0';
}

/* Appends a character as an escape; a multi-line string keeps line breaks and tabs as they are. */
static void put_escaped(struct fc_buf *out, uint8_t character, bool triple_quoted)
{
    if (triple_quoted && character && strchr("\n\r\t\f", character))
        fc_buf_append(out, &character, 1);
    else if (character == '\\')
        fc_buf_text(out, "\\\\");
    else if (character == '\b')
        fc_buf_text(out, "\\b");
    else if (character == '\t')
        fc_buf_text(out, "\\t");
    else if (character == '\f')
        fc_buf_text(out, "\\f");
    else
        fc_buf_format(out, "\\u%04X", character);
}

/* Writes the content of a string. Text that has quotes is always triple-quoted. There, a quote
 * needs an escape only if it is the third or later in a row, or is the last character. */
static void put_string(struct fc_buf *out, struct fc_span text, bool triple_quoted)
{
    size_t quotes = 0, i = 0;
    while (i < text.len) {
        size_t from = i;
        while (i < text.len && text.data[i] >= ' ' && text.data[i] != '"' && text.data[i] != '\\' &&
               text.data[i] != 0x7f)
            i++;
        fc_buf_put(out, fc_span(text.data + from, i - from));
        if (i == text.len)
            break;
        if (i > from)
            quotes = 0;

        uint8_t character = text.data[i++];
        if (character == '"') {
            quotes++;
            fc_buf_text(out, quotes >= 3 || i == text.len ? "\\\"" : "\"");
        } else {
            quotes = 0;
            put_escaped(out, character, triple_quoted);
        }
    }
}

static void put_literal(struct fc_buf *out, const struct fc_rdf_term *literal)
{
    struct fc_span text = literal->text;
    bool triple_quoted =
        text.len > 0 && (memchr(text.data, '"', text.len) || memchr(text.data, '\n', text.len) ||
                         memchr(text.data, '\r', text.len));
    if (literal->datatype.len > 0 && can_omit_quotes((const char *)text.data, literal->datatype)) {
        fc_buf_put(out, text);
        return;
    }

    fc_buf_text(out, triple_quoted ? "\"\"\"" : "\"");
    put_string(out, text, triple_quoted);
    fc_buf_text(out, triple_quoted ? "\"\"\"" : "\"");
    if (literal->language.len > 0) {
        fc_buf_text(out, "@");
        fc_buf_put(out, literal->language);
    } else if (literal->datatype.len > 0) {
        fc_buf_text(out, "^^");
        put_iri(out, literal->datatype);
    }
}

static void put_object(const struct writer *writer, fc_rdf_id id)
{
    struct fc_rdf_term term = fc_rdf_term(writer->rdf, id);
    if (term.kind == FC_RDF_LITERAL)
        put_literal(writer->out, &term);
    else
        put_node(writer, id);
}

/* Writes a statement, abbreviating the terms that it shares with the previous one. */
static void put_statement(const struct writer *writer, const struct fc_rdf_triple *triple,
                          bool same_subject, bool same_predicate)
{
    if (!same_subject) {
        put_node(writer, triple->s);
        fc_buf_text(writer->out, "\n\t");
    } else {
        fc_buf_text(writer->out, same_predicate ? " ,\n\t\t" : " ;\n\t");
    }
    if (!same_subject || !same_predicate) {
        put_predicate(writer->out, fc_rdf_term(writer->rdf, triple->p).text);
        fc_buf_text(writer->out, " ");
    }
    put_object(writer, triple->o);
}

/* Writes all statements but the first, which the caller has written. */
static void put_remaining_statements(const struct writer *writer,
                                     const struct fc_rdf_triple *triples, size_t count)
{
    for (size_t i = 1; i < count; i++) {
        bool same_subject = triples[i].s == triples[i - 1].s;
        if (!same_subject)
            fc_buf_text(writer->out, " .\n\n");
        put_statement(writer, &triples[i], same_subject, triples[i].p == triples[i - 1].p);
    }
}

static enum fc_err flush_text(struct fc_rdf_turtle *turtle)
{
    struct fc_span text = fc_buf_span(&turtle->text);
    enum fc_err err = fc_buf_check(&turtle->text);
    if (err == FC_OK && text.len > 0 && fwrite(text.data, 1, text.len, turtle->out) != text.len)
        err = FC_E_IO;
    fc_buf_clear(&turtle->text);
    return err;
}

static bool is_same_as_last(const struct writer *writer, const struct fc_buf *last, fc_rdf_id id)
{
    char label[LABEL_BYTES];
    return fc_span_eq(fc_buf_span(last), name_of(writer, id, label));
}

static void remember_name(const struct writer *writer, struct fc_buf *last, fc_rdf_id id)
{
    char label[LABEL_BYTES];
    fc_buf_clear(last);
    fc_buf_put(last, name_of(writer, id, label));
}

/* Writes statements, continuing the open one if the first has the same subject. */
static void put_triples(struct fc_rdf_turtle *turtle, const struct writer *writer,
                        const struct fc_rdf_triple *triples, size_t count)
{
    if (count == 0)
        return;
    const struct fc_rdf_triple *last = &triples[count - 1];
    bool same_subject =
        turtle->statement_open && is_same_as_last(writer, &turtle->subject, triples->s);
    bool same_predicate = same_subject && is_same_as_last(writer, &turtle->predicate, triples->p);
    /* Separate the statement from what precedes it. With none open, the document's first statement
     * gets a new line, and any later one a space. */
    if (!turtle->statement_open)
        fc_buf_text(writer->out, turtle->any_statement_ended ? " " : "\n");
    else if (!same_subject)
        fc_buf_text(writer->out, " .\n\n");

    put_statement(writer, triples, same_subject, same_predicate);
    put_remaining_statements(writer, triples, count);
    remember_name(writer, &turtle->subject, last->s);
    remember_name(writer, &turtle->predicate, last->p);
    turtle->statement_open = true;
}

static void end_statement(struct fc_rdf_turtle *turtle)
{
    if (turtle->statement_open)
        fc_buf_text(&turtle->text, " .\n\n");
    turtle->any_statement_ended = turtle->any_statement_ended || turtle->statement_open;
    turtle->statement_open = false;
}

static void put_named_graph(struct fc_rdf_turtle *turtle, const struct writer *writer,
                            const struct fc_rdf_quad *quads, size_t count)
{
    char label[LABEL_BYTES];
    struct fc_span name = name_of(writer, quads->graph, label);
    bool blank = name.data[0] == '_';
    end_statement(turtle);
    fc_buf_text(writer->out, blank ? "\n" : "\n<");
    fc_buf_put(writer->out, name);
    fc_buf_text(writer->out, blank ? " {\n" : "> {\n");
    for (size_t i = 0; i < count; i++)
        put_triples(turtle, writer, &quads[i].triple, 1);
    end_statement(turtle);
    fc_buf_text(writer->out, "}\n");
}

enum fc_err fc_rdf_turtle_add(struct fc_rdf_turtle *turtle, struct fc_rdf *rdf)
{
    size_t count;
    uint32_t *labels = nullptr;
    /* Repair the terms that strict parsers would refuse, and give the blank nodes stable labels. */
    enum fc_err err = fc_rdf_strict(rdf, nullptr);
    if (err == FC_OK)
        err = fc_rdf_blank_names(rdf, &labels, nullptr);
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    if (err != FC_OK)
        return err;

    const struct writer writer = {&turtle->text, rdf, labels, turtle->graph_count++};
    put_triples(turtle, &writer, triples, count);
    const struct fc_rdf_quad *named = fc_rdf_named(rdf, &count);
    for (size_t i = 0, end; i < count && turtle->trig; i = end) {
        end = i + 1;
        while (end < count && named[end].graph == named[i].graph)
            end++;
        put_named_graph(turtle, &writer, named + i, end - i);
    }
    free(labels);
    return flush_text(turtle);
}

/* Formats a graph into `text` without its last full stop, for fc_rdf_turtle_add_written. It needs
 * no shared state, so threads can format graphs in parallel. `number` is the graph's position in
 * the document. */
enum fc_err fc_rdf_turtle_write(struct fc_rdf *rdf, uint32_t number, struct fc_buf *text)
{
    size_t count;
    uint32_t *labels = nullptr;
    enum fc_err err = fc_rdf_strict(rdf, nullptr);
    if (err == FC_OK)
        err = fc_rdf_blank_names(rdf, &labels, nullptr);
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    const struct writer writer = {text, rdf, labels, number};
    if (err == FC_OK && count > 0) {
        put_statement(&writer, triples, false, false);
        put_remaining_statements(&writer, triples, count);
    }
    free(labels);
    if (err != FC_OK)
        return err;
    return fc_buf_check(text);
}

/* Like remember_name, for a graph whose blank node labels are not at hand. A blank node is stored
 * as "_:", which equals no name. That is right, because the next graph cannot continue a blank node
 * of this one. */
static void remember_term(struct fc_buf *last, const struct fc_rdf *rdf, fc_rdf_id id)
{
    struct fc_rdf_term term = fc_rdf_term(rdf, id);
    fc_buf_clear(last);
    fc_buf_put(last, term.kind == FC_RDF_BLANK ? fc_span_str("_:") : term.text);
}

/* Adds a graph that fc_rdf_turtle_write has already formatted as `text`. That text fits only after
 * an open statement with another subject; otherwise the graph is formatted again. */
enum fc_err fc_rdf_turtle_add_written(struct fc_rdf_turtle *turtle, struct fc_rdf *rdf,
                                      struct fc_span text)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    if (count == 0 || !turtle->statement_open ||
        fc_span_eq(fc_buf_span(&turtle->subject), fc_rdf_term(rdf, triples->s).text))
        return fc_rdf_turtle_add(turtle, rdf);

    fc_buf_text(&turtle->text, " .\n\n");
    enum fc_err err = flush_text(turtle);
    if (err == FC_OK && fwrite(text.data, 1, text.len, turtle->out) != text.len)
        err = FC_E_IO;
    remember_term(&turtle->subject, rdf, triples[count - 1].s);
    remember_term(&turtle->predicate, rdf, triples[count - 1].p);
    turtle->graph_count++;
    return err;
}

enum fc_err fc_rdf_turtle_end(struct fc_rdf_turtle *turtle)
{
    end_statement(turtle);
    return flush_text(turtle);
}

enum fc_err fc_rdf_turtle_create(FILE *out, struct fc_rdf_turtle **turtle)
{
    *turtle = calloc(1, sizeof **turtle);
    if (!*turtle)
        return FC_E_NOMEM;
    (*turtle)->out = out;
    for (const struct fc_rdf_prefix *prefix = fc_rdf_prefixes(); prefix->prefix; prefix++)
        fc_buf_format(&(*turtle)->text, "@prefix %s: <%s> .\n", prefix->prefix, prefix->ns);
    return FC_OK;
}

enum fc_err fc_rdf_trig_create(FILE *out, struct fc_rdf_turtle **turtle)
{
    enum fc_err err = fc_rdf_turtle_create(out, turtle);
    if (err == FC_OK)
        (*turtle)->trig = true;
    return err;
}

void fc_rdf_turtle_destroy(struct fc_rdf_turtle *turtle)
{
    if (!turtle)
        return;
    fc_buf_finish(&turtle->text);
    fc_buf_finish(&turtle->subject);
    fc_buf_finish(&turtle->predicate);
    free(turtle);
}
