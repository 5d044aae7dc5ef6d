#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/blank.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/write/write.h"
#include "store/util/append.h"
#include "store/util/ascii.h"

struct fc_rdf_turtle {
    FILE *out;
    struct fc_buf text;               /* of the current graph */
    struct fc_buf subject, predicate; /* of the last statement, which the next may continue */
    bool open;                        /* there is such a statement */
    bool ended;                       /* the last one has its full stop */
    uint32_t graphs;
    bool trig;
};

/* Writer state for one graph. */
struct writing {
    struct fc_buf *out;
    const struct fc_rdf *rdf;
    const uint32_t *names; /* of blank nodes */
    uint32_t graph;
};

/* -- terms ------------------------------------------------------------------------------------- */

static bool is_word(struct fc_span text)
{
    size_t i = 0;
    while (i < text.len && fc_ascii_alnum(text.data[i]))
        i++;
    return i == text.len;
}

/* Its prefix, also for a namespace itself: "dct:". */
static const struct fc_rdf_prefix *prefix_of(struct fc_span iri, size_t *local)
{
    const struct fc_rdf_prefix *prefix = fc_rdf_prefix_of(iri, local);
    if (prefix || (iri.data[iri.len - 1] != '/' && iri.data[iri.len - 1] != '#'))
        return prefix;
    *local = iri.len;
    for (prefix = fc_rdf_prefixes(); prefix->prefix; prefix++)
        if (fc_span_eq(iri, fc_span_str(prefix->ns)))
            return prefix;
    return NULL;
}

/* No IRI has a character that needs to be escaped. */
static void put_iri(struct fc_buf *out, struct fc_span iri)
{
    size_t local;
    const struct fc_rdf_prefix *prefix = prefix_of(iri, &local);
    struct fc_span name = prefix ? fc_span(iri.data + local, iri.len - local) : iri;
    if (prefix && is_word(name)) {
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

/* An IRI, or a blank node by its name. */
static struct fc_span name_of(const struct writing *w, fc_rdf_id id, char label[LABEL_BYTES])
{
    if (fc_rdf_kind(w->rdf, id) != FC_RDF_BLANK)
        return fc_rdf_term(w->rdf, id).text;
    snprintf(label, LABEL_BYTES, "_:g%ub%u", w->graph, w->names[id]);
    return fc_span_str(label);
}

/* rdf:nil is written as an empty list where a node is allowed. */
static void put_node(const struct writing *w, fc_rdf_id id)
{
    static const char nil[] = FC_RDF_NS "nil";
    char label[LABEL_BYTES];
    struct fc_span name = name_of(w, id, label);
    if (fc_span_eq(name, fc_span(nil, sizeof nil - 1)))
        fc_buf_text(w->out, "()");
    else if (name.data[0] == '_')
        fc_buf_put(w->out, name);
    else
        put_iri(w->out, name);
}

/* -- literals ---------------------------------------------------------------------------------- */

static size_t digits(const char *text)
{
    return strspn(text, "0123456789");
}

/* Whether Turtle allows a value of this type without quotes. */
static bool reads_bare(const char *text, struct fc_span datatype)
{
    const char *type = (const char *)datatype.data + sizeof FC_XSD - 1;
    const char *number = text + (*text == '+' || *text == '-');
    if (datatype.len < sizeof FC_XSD || memcmp(datatype.data, FC_XSD, sizeof FC_XSD - 1) != 0)
        return false;
    if (strcmp(type, "boolean") == 0)
        return strcmp(text, "true") == 0 || strcmp(text, "false") == 0;
    bool integer = strcmp(type, "integer") == 0;
    if (!integer && strcmp(type, "decimal") != 0)
        return false;
    size_t whole = digits(number);
    if (integer)
        return whole > 0 && number[whole] == '\0';
    size_t rest = number[whole] == '.' ? digits(number + whole + 1) : 0;
    return rest > 0 && number[whole + 1 + rest] == '\0';
}

/* Appends a character as an escape; a multi-line string keeps line breaks and tabs as they are. */
static void put_escaped(struct fc_buf *out, uint8_t character, bool lines)
{
    if (lines && character && strchr("\n\r\t\f", character))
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

/* A triple-quoted string may contain two quotes in a row, but not at its end. */
static void put_text(struct fc_buf *out, struct fc_span text, bool lines)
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
        uint8_t character = text.data[i++];
        quotes = character != '"' ? 0 : i - 1 > from ? 1 : quotes + 1;
        if (character == '"')
            fc_buf_text(out, quotes >= 3 || i == text.len ? "\\\"" : "\"");
        else
            put_escaped(out, character, lines);
    }
}

static void put_literal(struct fc_buf *out, const struct fc_rdf_term *literal)
{
    struct fc_span text = literal->text;
    bool lines =
        text.len > 0 && (memchr(text.data, '"', text.len) || memchr(text.data, '\n', text.len) ||
                         memchr(text.data, '\r', text.len));
    if (literal->datatype.len > 0 && reads_bare((const char *)text.data, literal->datatype)) {
        fc_buf_put(out, text);
        return;
    }
    fc_buf_text(out, lines ? "\"\"\"" : "\"");
    put_text(out, text, lines);
    fc_buf_text(out, lines ? "\"\"\"" : "\"");
    if (literal->language.len > 0) {
        fc_buf_text(out, "@");
        fc_buf_put(out, literal->language);
    } else if (literal->datatype.len > 0) {
        fc_buf_text(out, "^^");
        put_iri(out, literal->datatype);
    }
}

/* -- statements -------------------------------------------------------------------------------- */

static void put_object(const struct writing *w, fc_rdf_id id)
{
    struct fc_rdf_term term = fc_rdf_term(w->rdf, id);
    if (term.kind == FC_RDF_LITERAL)
        put_literal(w->out, &term);
    else
        put_node(w, id);
}

/* Writes a statement, abbreviating the terms that it shares with the previous one. */
static void put_statement(const struct writing *w, const struct fc_rdf_triple *triple, bool subject,
                          bool predicate)
{
    if (!subject) {
        put_node(w, triple->s);
        fc_buf_text(w->out, "\n\t");
    } else {
        fc_buf_text(w->out, predicate ? " ,\n\t\t" : " ;\n\t");
    }
    if (!subject || !predicate) {
        put_predicate(w->out, fc_rdf_term(w->rdf, triple->p).text);
        fc_buf_text(w->out, " ");
    }
    put_object(w, triple->o);
}

static void put_statements(const struct writing *w, const struct fc_rdf_triple *triples,
                           size_t count)
{
    for (size_t i = 1; i < count; i++) {
        bool subject = triples[i].s == triples[i - 1].s;
        if (!subject)
            fc_buf_text(w->out, " .\n\n");
        put_statement(w, &triples[i], subject, triples[i].p == triples[i - 1].p);
    }
}

/* -- graphs ------------------------------------------------------------------------------------ */

static enum fc_err hand_on(struct fc_rdf_turtle *turtle)
{
    struct fc_span text = fc_buf_span(&turtle->text);
    enum fc_err err = fc_buf_check(&turtle->text);
    if (err == FC_OK && text.len > 0 && fwrite(text.data, 1, text.len, turtle->out) != text.len)
        err = FC_E_IO;
    fc_buf_clear(&turtle->text);
    return err;
}

static bool goes_on(const struct writing *w, const struct fc_buf *last, fc_rdf_id id)
{
    char label[LABEL_BYTES];
    return fc_span_eq(fc_buf_span(last), name_of(w, id, label));
}

static void remember(const struct writing *w, struct fc_buf *last, fc_rdf_id id)
{
    char label[LABEL_BYTES];
    fc_buf_clear(last);
    fc_buf_put(last, name_of(w, id, label));
}

static void put_run(struct fc_rdf_turtle *turtle, const struct writing *w,
                    const struct fc_rdf_triple *triples, size_t count)
{
    if (count == 0)
        return;
    const struct fc_rdf_triple *last = &triples[count - 1];
    bool subject = turtle->open && goes_on(w, &turtle->subject, triples->s);
    if (!subject)
        fc_buf_text(w->out, turtle->open ? " .\n\n" : turtle->ended ? " " : "\n");
    put_statement(w, triples, subject, subject && goes_on(w, &turtle->predicate, triples->p));
    put_statements(w, triples, count);
    remember(w, &turtle->subject, last->s);
    remember(w, &turtle->predicate, last->p);
    turtle->open = true;
}

static void end_statement(struct fc_rdf_turtle *turtle)
{
    if (turtle->open)
        fc_buf_text(&turtle->text, " .\n\n");
    turtle->ended = turtle->ended || turtle->open;
    turtle->open = false;
}

static void put_graph(struct fc_rdf_turtle *turtle, const struct writing *w,
                      const struct fc_rdf_quad *quads, size_t count)
{
    char label[LABEL_BYTES];
    struct fc_span name = name_of(w, quads->graph, label);
    bool blank = name.data[0] == '_';
    end_statement(turtle);
    fc_buf_text(w->out, blank ? "\n" : "\n<");
    fc_buf_put(w->out, name);
    fc_buf_text(w->out, blank ? " {\n" : "> {\n");
    for (size_t i = 0; i < count; i++)
        put_run(turtle, w, &quads[i].triple, 1);
    end_statement(turtle);
    fc_buf_text(w->out, "}\n");
}

enum fc_err fc_rdf_turtle_add(struct fc_rdf_turtle *turtle, struct fc_rdf *rdf)
{
    size_t count;
    uint32_t *names = NULL;
    enum fc_err err = fc_rdf_strict(rdf, NULL);
    err = err == FC_OK ? fc_rdf_blank_names(rdf, &names, NULL) : err;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    if (err != FC_OK)
        return err;
    const struct writing w = {&turtle->text, rdf, names, turtle->graphs++};
    put_run(turtle, &w, all, count);
    const struct fc_rdf_quad *named = fc_rdf_named(rdf, &count);
    for (size_t i = 0, end; i < count && turtle->trig; i = end) {
        for (end = i + 1; end < count && named[end].graph == named[i].graph;)
            end++;
        put_graph(turtle, &w, named + i, end - i);
    }
    free(names);
    return hand_on(turtle);
}

enum fc_err fc_rdf_turtle_write(struct fc_rdf *rdf, uint32_t number, struct fc_buf *text)
{
    size_t count;
    uint32_t *names = NULL;
    enum fc_err err = fc_rdf_strict(rdf, NULL);
    err = err == FC_OK ? fc_rdf_blank_names(rdf, &names, NULL) : err;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    const struct writing w = {text, rdf, names, number};
    if (err == FC_OK && count > 0) {
        put_statement(&w, all, false, false);
        put_statements(&w, all, count);
    }
    free(names);
    return err == FC_OK ? fc_buf_check(text) : err;
}

/* Only an IRI is kept; blank node identity does not carry over to another graph. */
static void remember_term(struct fc_buf *last, const struct fc_rdf *rdf, fc_rdf_id id)
{
    struct fc_rdf_term term = fc_rdf_term(rdf, id);
    fc_buf_clear(last);
    fc_buf_put(last, term.kind == FC_RDF_BLANK ? fc_span_str("_:") : term.text);
}

enum fc_err fc_rdf_turtle_add_written(struct fc_rdf_turtle *turtle, struct fc_rdf *rdf,
                                      struct fc_span text)
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    if (count == 0 || !turtle->open ||
        fc_span_eq(fc_buf_span(&turtle->subject), fc_rdf_term(rdf, all->s).text))
        return fc_rdf_turtle_add(turtle, rdf); /* it continues the last statement */
    fc_buf_text(&turtle->text, " .\n\n");
    enum fc_err err = hand_on(turtle);
    if (err == FC_OK && fwrite(text.data, 1, text.len, turtle->out) != text.len)
        err = FC_E_IO;
    remember_term(&turtle->subject, rdf, all[count - 1].s);
    remember_term(&turtle->predicate, rdf, all[count - 1].p);
    turtle->graphs++;
    return err;
}

enum fc_err fc_rdf_turtle_end(struct fc_rdf_turtle *turtle)
{
    end_statement(turtle);
    return hand_on(turtle);
}

/* -- beginning --------------------------------------------------------------------------------- */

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
