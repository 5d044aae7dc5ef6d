#include "store/search/thesaurus/skos.h"

#define SKOS    "http://www.w3.org/2004/02/skos/core#"
#define SKOS_XL "http://www.w3.org/2008/05/skos-xl#"

/* In this order: label properties, the preferred ones first; rdf:type; types of non-concepts. */
static const char *const iris[] = {
    SKOS "prefLabel",         SKOS_XL "prefLabel",
    SKOS "altLabel",          SKOS_XL "altLabel",
    SKOS "hiddenLabel",       SKOS_XL "hiddenLabel",
    SKOS_XL "literalForm",    "http://www.w3.org/1999/02/22-rdf-syntax-ns#type",
    SKOS "ConceptScheme",     SKOS "Collection",
    SKOS "OrderedCollection",
};

/* Positions in `iris`. */
enum {
    FIRST_ALTERNATIVE = 2, /* the properties before it give preferred labels */
    LITERAL_FORM = 6,      /* the properties before it link a concept to a label */
    TYPE = 7,              /* the entries after it are the types of non-concepts */
    IRI_COUNT = sizeof iris / sizeof iris[0]
};

struct reader {
    struct fc_rdf *rdf;
    fc_rdf_id ids[IRI_COUNT]; /* of `iris` in this graph */
    size_t label_statements;
    struct fc_stemmer *stemmer;
    struct fc_thesaurus *thesaurus;
};

static struct reader make_reader(struct fc_rdf *rdf)
{
    struct reader reader = {.rdf = rdf};
    for (size_t i = 0; i < IRI_COUNT; i++)
        reader.ids[i] = fc_rdf_find_iri(rdf, iris[i]);
    return reader;
}

/* A term's position in `iris`, or IRI_COUNT if it is not there. */
static size_t position_of(const struct reader *reader, fc_rdf_id id)
{
    size_t at = 0;
    while (at < IRI_COUNT && reader->ids[at] != id)
        at++;
    return at;
}

/* Whether the triple says that its subject is a scheme or a collection. */
static bool rules_out_concept(const struct reader *reader, const struct fc_rdf_triple *triple)
{
    size_t type = triple->p == reader->ids[TYPE] ? position_of(reader, triple->o) : IRI_COUNT;
    return type > TYPE && type < IRI_COUNT;
}

/* Whether fc_skos_prune keeps the triple. It also counts the label statements. */
static bool is_needed(void *ctx, const struct fc_rdf_triple *triple)
{
    struct reader *reader = ctx;
    bool is_label = position_of(reader, triple->p) <= LITERAL_FORM;
    if (is_label)
        reader->label_statements++;
    return is_label || rules_out_concept(reader, triple);
}

size_t fc_skos_prune(struct fc_rdf *rdf)
{
    struct reader reader = make_reader(rdf);
    fc_rdf_filter(rdf, is_needed, &reader);
    return reader.label_statements;
}

static bool is_space(uint8_t c)
{
    return c <= ' ';
}

/* Collapses white space, and joins the optional parts of a word as GEMET writes them: "(rooi)lijn"
 * becomes "rooilijn". A separate qualifier, as in "Art (Spezies)", stays part of the label: the
 * word alone is ambiguous. A result that fills `out` is too long for a label. */
static struct fc_span normalise(struct fc_span text, uint8_t *out, size_t size)
{
    size_t len = 0;
    size_t open = SIZE_MAX; /* the position in `out` of the current word's unclosed '(' */
    for (size_t i = 0; i < text.len && len < size; i++) {
        const uint8_t c = is_space(text.data[i]) ? ' ' : text.data[i];
        bool closes_optional_part = false;
        if (c == ')' && open != SIZE_MAX) {
            const bool joins_before = open > 0 && out[open - 1] != ' ';
            const bool joins_after = i + 1 < text.len && !is_space(text.data[i + 1]);
            closes_optional_part = joins_before || joins_after;
        }
        const bool is_extra_space = c == ' ' && (len == 0 || out[len - 1] == ' ');

        if (closes_optional_part) {
            len--;
            memmove(out + open, out + open + 1, len - open); /* removes the '(' */
        } else if (!is_extra_space) {
            out[len++] = c;
        }
        if (c == '(')
            open = len - 1;
        else if (c == ')' || c == ' ')
            open = SIZE_MAX;
    }
    if (len > 0 && len < size && out[len - 1] == ' ')
        len--;
    return fc_span(out, len);
}

static enum fc_err add_literal(struct reader *reader, fc_rdf_id id, bool preferred)
{
    uint8_t text[FC_PHRASE_BYTES_MAX + 1];
    struct fc_rdf_term term = fc_rdf_term(reader->rdf, id);
    if (term.kind != FC_RDF_LITERAL)
        return FC_OK;
    return fc_thesaurus_add_label(
        reader->thesaurus, reader->stemmer, normalise(term.text, text, sizeof text),
        term.language.len ? (const char *)term.language.data : nullptr, preferred);
}

/* Adds a label. `id` is either a literal, or a SKOS-XL label resource whose literalForm has the
 * text. */
static enum fc_err add_label(struct reader *reader, fc_rdf_id id, bool preferred)
{
    if (fc_rdf_kind(reader->rdf, id) == FC_RDF_LITERAL)
        return add_literal(reader, id, preferred);
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_of(reader->rdf, id, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++)
        if (triples[i].p == reader->ids[LITERAL_FORM])
            err = add_literal(reader, triples[i].o, preferred);
    return err;
}

/* Returns a concept's IRI without its last segment. That namespace identifies the vocabulary,
 * because language files need not have skos:inScheme. It is empty for a blank node. */
static struct fc_span namespace_of(struct fc_rdf_term term)
{
    /* Start before the last character, so that a trailing separator is ignored. */
    size_t len = term.kind == FC_RDF_IRI ? term.text.len - 1 : 0;
    while (len > 0 && !strchr("/#:", term.text.data[len - 1]))
        len--;
    return fc_span(term.text.data, len);
}

/* Adds one subject as a concept, with its preferred labels first. `triples` are all of that
 * subject's statements. */
static enum fc_err add_concept(struct reader *reader, const struct fc_rdf_triple *triples,
                               size_t count)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count; i++)
        if (rules_out_concept(reader, &triples[i]))
            return FC_OK;
    fc_thesaurus_begin_concept(reader->thesaurus,
                               namespace_of(fc_rdf_term(reader->rdf, triples[0].s)));
    for (size_t property = 0; property < LITERAL_FORM; property++) {
        for (size_t i = 0; i < count && err == FC_OK; i++)
            if (triples[i].p == reader->ids[property])
                err = add_label(reader, triples[i].o, property < FIRST_ALTERNATIVE);
    }
    return err;
}

enum fc_err fc_skos_read(struct fc_rdf *rdf, struct fc_thesaurus **thesaurus)
{
    struct reader reader = make_reader(rdf);
    size_t count;
    fc_rdf_sort(rdf);
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    enum fc_err err = fc_thesaurus_create(&reader.thesaurus);
    if (err == FC_OK)
        err = fc_stemmer_create(&reader.stemmer);

    for (size_t first = 0, end = 0; first < count && err == FC_OK; first = end) {
        while (end < count && triples[end].s == triples[first].s)
            end++;
        err = add_concept(&reader, triples + first, end - first);
    }

    fc_stemmer_destroy(reader.stemmer);
    if (err != FC_OK)
        fc_thesaurus_destroy(reader.thesaurus);
    *thesaurus = err == FC_OK ? reader.thesaurus : nullptr;
    return err;
}
