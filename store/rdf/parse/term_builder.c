/* In struct fc_rdf_reader, `odds` is the list of warnings, which is NULL in strict mode, and
 * `fault` is the fatal error. fc_rdf_say sets that error, with a line and column, unless it is
 * already set.
 *
 * The labels of blank nodes have three forms: a label from the document, ":7" for a node without
 * one, and "?text" for a node whose IRI could not be resolved. After the first document, each also
 * gets the document's number as a prefix, as in "2/?text". */
#include "store/rdf/parse/term_builder.h"

#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/characters.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"
#include "store/util/date.h"

/* Label prefix of blank nodes that replace a node whose IRI is unknown; labels in a document never
 * have it. */
#define UNRESOLVED_PREFIX "?"

enum fc_err fc_rdf_diagnostic(struct fc_rdf_reader *reader, enum fc_rdf_diagnostic_kind kind,
                              struct fc_span text, struct fc_span detail)
{
    if (!fc_rdf_is_strict(reader)) {
        struct fc_rdf_diagnostic *diagnostic =
            fc_rdf_diagnostics_add(reader->odds, kind, text, detail);
        /* If the input is parsed in chunks, `lines_before` counts the lines of the earlier ones. */
        if (diagnostic)
            diagnostic->line = reader->odds->lines_before + reader->line_of(reader->ctx, text);
        return FC_OK;
    }
    char message[200];
    fc_rdf_diagnostic_format(kind, text, detail, message, sizeof message);
    fc_rdf_say(reader->fault, reader->line_of(reader->ctx, text), 0, "%s", message);
    return FC_E_FORMAT;
}

static struct fc_span empty_span(void)
{
    return fc_span("", 0);
}

/* Explains FC_E_BOUND from the graph: either this term is too long, or all terms together are. */
static void report_limit(struct fc_rdf_reader *reader, const struct fc_rdf_term *term)
{
    unsigned line = reader->line_of(reader->ctx, term->text);
    if (term->text.len > FC_RDF_TERM_BYTES_MAX || term->datatype.len > FC_RDF_TERM_BYTES_MAX ||
        term->language.len > FC_RDF_TERM_BYTES_MAX)
        fc_rdf_say(reader->fault, line, 0, "a value or IRI is longer than the limit of %d bytes",
                   FC_RDF_TERM_BYTES_MAX);
    else
        fc_rdf_say(reader->fault, line, 0,
                   "its prefixes and prefixed names expand to too much text: the limit is %d MiB "
                   "plus %d times the file's size",
                   FC_RDF_EXPANDED_BYTES_MAX >> 20, FC_RDF_EXPANSION_MAX);
}

static enum fc_err intern(struct fc_rdf_reader *reader, const struct fc_rdf_term *term,
                          fc_rdf_id *id)
{
    enum fc_err err = fc_rdf_intern(reader->rdf, term, id);
    if (err == FC_E_BOUND)
        report_limit(reader, term);
    return err;
}

/* Fast path: whether the text begins with "scheme://" and has only characters that never need
 * repair, as most IRIs do. */
static bool is_plain_iri(struct fc_span text)
{
    const uint8_t *colon = text.len ? memchr(text.data, ':', text.len) : nullptr;
    size_t at = colon ? (size_t)(colon - text.data) + 1 : 0;
    if (at == 0 || text.len - at < 3 || memcmp(text.data + at, "//", 2) != 0 ||
        !fc_iri_is_absolute(text))
        return false;
    return fc_char_run_length(FC_BYTE_PLAIN, text) == text.len;
}

/* In lenient mode, expands a prefixed name such as "dct:title" that was written where an IRI is
 * expected. That is safe because no registered scheme has the name of a well-known prefix. */
static enum fc_err expand_known_prefix(struct fc_rdf_reader *reader, struct fc_buf *iri)
{
    struct fc_span text = fc_buf_span(iri);
    const uint8_t *colon = memchr(text.data, ':', text.len);
    size_t len = colon ? (size_t)(colon - text.data) : 0;
    const char *ns = colon ? fc_rdf_namespace((const char *)text.data, len) : nullptr;
    struct fc_span local = fc_span(text.data + len + 1, text.len - len - 1);
    struct fc_buf full = {};
    if (fc_rdf_is_strict(reader) || !ns || (local.len >= 2 && memcmp(local.data, "//", 2) == 0))
        return FC_OK;

    fc_buf_append(&full, ns, strlen(ns));
    fc_buf_append(&full, local.data, local.len);
    enum fc_err err = fc_buf_check(&full);
    if (err == FC_OK)
        err = fc_rdf_diagnostic(reader, FC_RDF_DIAGNOSTIC_NAME, text, fc_buf_span(&full));
    fc_buf_finish(iri);
    *iri = full;
    return err;
}

/* Turns `text` into an absolute IRI in `iri`, which stays empty if the text is relative and there
 * is no base. Lenient mode tries three repairs, each with a warning: it adds a missing scheme, it
 * fixes characters that an IRI must not contain, and it expands a well-known prefix such as
 * "dct:". */
enum fc_err fc_rdf_make_iri(struct fc_rdf_reader *reader, struct fc_span text, struct fc_buf *iri)
{
    struct fc_buf repaired = {};
    if (!fc_rdf_is_strict(reader) && fc_iri_add_missing_scheme(text, iri)) {
        if (iri->failed)
            return fc_buf_check(iri);
        return fc_rdf_diagnostic(reader, FC_RDF_DIAGNOSTIC_NAME, text, fc_buf_span(iri));
    }

    if (!fc_rdf_is_strict(reader))
        fc_iri_repair(text, &repaired);
    else
        fc_buf_append(&repaired, text.data, text.len);
    enum fc_err err = fc_buf_check(&repaired);
    struct fc_span reference = fc_buf_span(&repaired);
    if (err == FC_OK && (fc_iri_is_absolute(reference) || reader->base.len > 0))
        fc_iri_resolve(reader->base, reference, iri);
    /* Warn if the repair changed the text. `iri` is empty if it could not be resolved. */
    if (err == FC_OK && iri->len > 0 && !fc_span_eq(reference, text))
        err = fc_rdf_diagnostic(reader, FC_RDF_DIAGNOSTIC_IRI, text, fc_buf_span(iri));
    fc_buf_finish(&repaired);
    if (err == FC_OK && iri->len > 0)
        err = expand_known_prefix(reader, iri);
    if (err != FC_OK)
        return err;
    return fc_buf_check(iri);
}

/* Interns an IRI that needs neither resolution nor repair. Returns false, without reporting
 * anything, if the caller must use the slow path. */
bool fc_rdf_take_plain(struct fc_rdf_reader *reader, struct fc_span iri, fc_rdf_id *id)
{
    const struct fc_rdf_term term = {.kind = FC_RDF_IRI, .text = iri};
    if (fc_rdf_recall(reader->rdf, iri, id)) /* a recently interned IRI is known to be valid */
        return true;
    return is_plain_iri(iri) && fc_rdf_intern(reader->rdf, &term, id) == FC_OK;
}

/* Sets `*relative`, and interns nothing, if the IRI is relative and there is no base. */
static enum fc_err intern_iri(struct fc_rdf_reader *reader, struct fc_span text, fc_rdf_id *id,
                              bool *relative)
{
    struct fc_rdf_term term = {.kind = FC_RDF_IRI, .text = text};
    struct fc_buf iri = {};
    *relative = false;
    if (fc_rdf_take_plain(reader, text, id))
        return FC_OK;
    *id = FC_RDF_NONE;
    if (is_plain_iri(text)) /* the fast path failed to intern it: repeat that to get the error */
        return intern(reader, &term, id);

    enum fc_err err = fc_rdf_make_iri(reader, text, &iri);
    term.text = fc_buf_span(&iri);
    if (err == FC_OK && iri.len == 0) {
        *relative = true;
        err = fc_rdf_diagnostic(reader, FC_RDF_DIAGNOSTIC_RELATIVE, text, empty_span());
    } else if (err == FC_OK) {
        err = intern(reader, &term, id);
        if (err == FC_E_FORMAT)
            err = fc_rdf_diagnostic(reader, FC_RDF_DIAGNOSTIC_TEXT, text,
                                    fc_span_str("is not a valid IRI"));
    }
    fc_buf_finish(&iri);
    return err;
}

/* Interns the IRI of a subject or object. A relative IRI without a base becomes a blank node. */
enum fc_err fc_rdf_take_node(struct fc_rdf_reader *reader, struct fc_span iri, fc_rdf_id *id)
{
    bool relative;
    enum fc_err err = intern_iri(reader, iri, id, &relative);
    if (err == FC_OK && relative)
        err = fc_rdf_take_unresolved(reader, iri, id);
    return err;
}

/* Whether the text is a single word such as "CSV", which is more likely a file type than a relative
 * reference. */
static bool is_word(struct fc_span text)
{
    return text.len > 0 && fc_span_is_made_of(text, FC_ASCII_ALNUM "-_+");
}

static bool expects_file_type(const struct fc_rdf_reader *reader, fc_rdf_id property)
{
    static const char *const names[] = {FC_DCT "format", FC_DCAT "mediaType",
                                        FC_DCAT "compressFormat", FC_DCAT "packageFormat", nullptr};
    return property != FC_RDF_NONE &&
           fc_span_is_one_of(fc_rdf_term(reader->rdf, property).text, names);
}

/* Interns the IRI of an object. In lenient mode, the word in "dct:format <CSV>" becomes a literal
 * instead. */
enum fc_err fc_rdf_take_object(struct fc_rdf_reader *reader, fc_rdf_id property, struct fc_span iri,
                               fc_rdf_id *id)
{
    if (fc_rdf_take_plain(reader, iri, id))
        return FC_OK;
    *id = FC_RDF_NONE;
    if (fc_rdf_is_strict(reader) || !is_word(iri) || !expects_file_type(reader, property))
        return fc_rdf_take_node(reader, iri, id);
    enum fc_err err = fc_rdf_diagnostic(reader, FC_RDF_DIAGNOSTIC_WORD, iri, empty_span());
    if (err != FC_OK)
        return err;
    return fc_rdf_take_literal(reader, iri, empty_span(), empty_span(), id);
}

enum fc_err fc_rdf_take_property(struct fc_rdf_reader *reader, struct fc_span iri, fc_rdf_id *id)
{
    bool relative;
    return intern_iri(reader, iri, id, &relative);
}

enum fc_err fc_rdf_take_unresolved(struct fc_rdf_reader *reader, struct fc_span label,
                                   fc_rdf_id *id)
{
    struct fc_buf marked = {};
    fc_buf_append(&marked, UNRESOLVED_PREFIX, strlen(UNRESOLVED_PREFIX));
    fc_buf_append(&marked, label.data, label.len);
    enum fc_err err = fc_buf_check(&marked);
    if (err == FC_OK)
        err = fc_rdf_take_blank(reader, fc_buf_span(&marked), id);
    reader->has_unresolved = true;
    fc_buf_finish(&marked);
    return err;
}

enum fc_err fc_rdf_take_blank(struct fc_rdf_reader *reader, struct fc_span label, fc_rdf_id *id)
{
    struct fc_rdf_term term = {.kind = FC_RDF_BLANK, .text = label};
    struct fc_buf full = {};
    if (reader->document > 0) {
        char number[16];
        fc_rdf_snprintf(number, sizeof number, "%u/", reader->document);
        fc_buf_append(&full, number, strlen(number));
        fc_buf_append(&full, label.data, label.len);
        term.text = fc_buf_span(&full);
    }
    enum fc_err err = fc_buf_check(&full);
    if (err == FC_OK)
        err = intern(reader, &term, id);
    fc_buf_finish(&full);
    return err;
}

enum fc_err fc_rdf_take_unlabelled(struct fc_rdf_reader *reader, fc_rdf_id *id)
{
    char label[16];
    fc_rdf_snprintf(label, sizeof label, ":%u", reader->unlabelled_count++);
    return fc_rdf_take_blank(reader, fc_span_str(label), id);
}

/* Repairs a language tag; the most common mistake is "de_DE". */
static enum fc_err repair_language(struct fc_rdf_reader *reader, struct fc_span given,
                                   struct fc_buf *language)
{
    for (size_t i = 0; i < given.len; i++)
        fc_buf_append(language, given.data[i] == '_' ? "-" : (const char *)&given.data[i], 1);
    if (language->failed)
        return FC_E_NOMEM;
    if (!fc_rdf_language_ok(fc_buf_span(language))) {
        fc_buf_clear(language);
        return fc_rdf_diagnostic(reader, FC_RDF_DIAGNOSTIC_LANGUAGE, given,
                                 fc_span_str("the literal is kept without it"));
    }
    char detail[96];
    fc_rdf_snprintf(detail, sizeof detail, "read as \"%.*s\"", (int)language->len,
                    (const char *)language->data);
    return fc_rdf_diagnostic(reader, FC_RDF_DIAGNOSTIC_LANGUAGE, given, fc_span_str(detail));
}

static enum fc_err repair_datatype(struct fc_rdf_reader *reader, struct fc_span given,
                                   struct fc_buf *datatype)
{
    enum fc_err err = fc_rdf_make_iri(reader, given, datatype);
    if (err != FC_OK || (datatype->len > 0 && fc_rdf_iri_ok(fc_buf_span(datatype))))
        return err;
    fc_buf_clear(datatype);
    return fc_rdf_diagnostic(reader, FC_RDF_DIAGNOSTIC_DATATYPE, given, empty_span());
}

/* Warns about an invalid xsd:date or xsd:dateTime, which is kept as it is: any repair would be a
 * guess. Every form of ISO 8601 passes under either datatype, because searches understand them
 * all. */
static enum fc_err check_date(struct fc_rdf_reader *reader, const struct fc_rdf_term *literal)
{
    static const char date[] = FC_XSD "date", time[] = FC_XSD "dateTime";
    struct fc_date parsed;
    bool is_time = fc_span_eq(literal->datatype, fc_span(time, sizeof time - 1));
    if (!is_time && !fc_span_eq(literal->datatype, fc_span(date, sizeof date - 1)))
        return FC_OK;
    if (fc_date_parse(literal->text, FC_DATE_XSD, &parsed) ||
        fc_date_parse(literal->text, FC_DATE_ISO8601, &parsed))
        return FC_OK;
    /* The last argument is an example of the right form, for the message. */
    return fc_rdf_diagnostic(reader, FC_RDF_DIAGNOSTIC_DATE, literal->text,
                             fc_span_str(is_time ? "2026-03-31T10:00:00Z" : "2026-03-31"));
}

enum fc_err fc_rdf_take_literal(struct fc_rdf_reader *reader, struct fc_span text,
                                struct fc_span datatype, struct fc_span language, fc_rdf_id *id)
{
    struct fc_rdf_term term = {FC_RDF_LITERAL, text, datatype, language};
    struct fc_buf repaired = {};
    enum fc_err err = FC_OK;
    *id = FC_RDF_NONE;
    if (text.len > FC_RDF_TERM_BYTES_MAX && !fc_rdf_is_strict(reader))
        return fc_rdf_diagnostic(reader, FC_RDF_DIAGNOSTIC_TEXT, text,
                                 fc_span_str("is longer than 1 MiB: skipped"));

    if (language.len > 0 && !fc_rdf_language_ok(language)) {
        err = repair_language(reader, language, &repaired);
        term.language = fc_buf_span(&repaired);
    } else if (language.len == 0 && datatype.len > 0 && !is_plain_iri(datatype)) {
        err = repair_datatype(reader, datatype, &repaired);
        term.datatype = fc_buf_span(&repaired);
    }
    if (err == FC_OK && !fc_rdf_is_strict(reader) && term.datatype.len > 0)
        err = check_date(reader, &term);

    if (err == FC_OK)
        err = intern(reader, &term, id);
    /* FC_E_FORMAT without a message comes from the graph, which refused the text. */
    if (err == FC_E_FORMAT && !reader->fault->text[0]) {
        bool has_nul = text.len > 0 && memchr(text.data, 0, text.len);
        err = fc_rdf_diagnostic(
            reader, FC_RDF_DIAGNOSTIC_TEXT, text,
            fc_span_str(has_nul ? "contains a zero byte: skipped" : "is not valid text: skipped"));
    }
    fc_buf_finish(&repaired);
    return err;
}

enum fc_err fc_rdf_take_triple(struct fc_rdf_reader *reader, fc_rdf_id s, fc_rdf_id p, fc_rdf_id o)
{
    if (s == FC_RDF_NONE || p == FC_RDF_NONE || o == FC_RDF_NONE)
        return FC_OK;
    enum fc_err err = fc_rdf_add_in(reader->rdf, reader->graph, s, p, o);
    if (reader->lines && err == FC_OK) {
        unsigned line = reader->line;
        if (line == 0)
            line = reader->line_of(reader->ctx, empty_span());
        fc_rdf_lines_add(reader->lines, (struct fc_rdf_triple){s, p, o}, line);
    }
    /* The graph returns FC_E_FORMAT for a term that is not allowed in its position. */
    if (err != FC_E_FORMAT)
        return err;
    return fc_rdf_diagnostic(
        reader, FC_RDF_DIAGNOSTIC_PLACE, fc_rdf_term(reader->rdf, p).text,
        fc_span_str("a statement has a literal where a node is required: skipped"));
}

/* The terms that are the subject of some statement. */
struct subject_set {
    const struct fc_rdf *rdf;
    uint8_t *subjects; /* a bit for each term */
};

/* A statement is dangling if its object is an unresolved node that is never a subject. */
static bool is_not_dangling(void *ctx, const struct fc_rdf_triple *triple)
{
    const struct subject_set *set = ctx;
    struct fc_rdf_term o = fc_rdf_term(set->rdf, triple->o);
    const char *label = (const char *)o.text.data;
    size_t digits = strspn(label, "0123456789");
    if (digits > 0 && label[digits] == '/') /* the document's number */
        label += digits + 1;
    if (o.kind != FC_RDF_BLANK || strncmp(label, UNRESOLVED_PREFIX, strlen(UNRESOLVED_PREFIX)) != 0)
        return true;
    return set->subjects[triple->o / 8] & (1u << (triple->o % 8));
}

/* Ends a document by dropping its dangling statements. An unresolved IRI became a blank node only
 * so that its description would be kept. If nothing describes the node, a link to it carries no
 * information. */
enum fc_err fc_rdf_take_end(struct fc_rdf_reader *reader)
{
    size_t count, named_count;
    const struct fc_rdf_triple *triples = fc_rdf_all(reader->rdf, &count);
    const struct fc_rdf_quad *named = fc_rdf_named(reader->rdf, &named_count);
    struct subject_set set = {.rdf = reader->rdf};
    if (!reader->has_unresolved)
        return FC_OK;

    set.subjects = calloc(fc_rdf_term_count(reader->rdf) / 8 + 1, 1);
    if (!set.subjects)
        return FC_E_NOMEM;
    for (size_t i = 0; i < count; i++)
        set.subjects[triples[i].s / 8] |= (uint8_t)(1u << (triples[i].s % 8));
    for (size_t i = 0; i < named_count; i++)
        set.subjects[named[i].triple.s / 8] |= (uint8_t)(1u << (named[i].triple.s % 8));
    fc_rdf_filter(reader->rdf, is_not_dangling, &set);
    free(set.subjects);
    return FC_OK;
}
