#include "store/rdf/parse/read.h"

#include <string.h>
#include <strings.h>

#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/term_builder.h"
#include "store/rdf/parse/xml_repair.h"
#include "store/util/ascii.h"
#include "store/util/pack.h"
#include "store/util/text_encoding.h"

static const struct {
    const char *name;
    const char *ending;
    enum fc_rdf_syntax syntax;
} names[] = {
    {"turtle", ".ttl", FC_RDF_TURTLE},     {"ntriples", ".nt", FC_RDF_NTRIPLES},
    {"rdfxml", ".rdf", FC_RDF_XML},        {"rdfxml", ".xml", FC_RDF_XML},
    {"jsonld", ".jsonld", FC_RDF_JSON_LD}, {"jsonld", ".json", FC_RDF_JSON_LD},
    {"turtle", ".n3", FC_RDF_TURTLE},      {"nquads", ".nq", FC_RDF_NQUADS},
    {"trig", ".trig", FC_RDF_TRIG},
};

enum fc_rdf_syntax fc_rdf_syntax(const char *name)
{
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        if (strcasecmp(names[i].name, name) == 0)
            return names[i].syntax;
    return 0;
}

enum fc_rdf_syntax fc_rdf_guess(const char *path, struct fc_span bytes)
{
    size_t len = strlen(path);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        size_t ending = strlen(names[i].ending);
        if (len > ending && strcasecmp(path + len - ending, names[i].ending) == 0)
            return names[i].syntax;
    }
    if (fc_ascii_begins(bytes, "\xef\xbb\xbf"))
        bytes = fc_span(bytes.data + 3, bytes.len - 3);
    while (bytes.len > 0 && strchr(" \t\r\n", bytes.data[0]) && bytes.data[0])
        bytes = fc_span(bytes.data + 1, bytes.len - 1);
    if (fc_ascii_begins(bytes, "<?xml") || fc_ascii_begins(bytes, "<rdf:RDF") ||
        fc_ascii_begins(bytes, "<!"))
        return FC_RDF_XML;
    if (fc_ascii_begins(bytes, "{") || fc_ascii_begins(bytes, "["))
        return FC_RDF_JSON_LD;
    if (fc_ascii_begins(bytes, "@prefix") || fc_ascii_begins(bytes, "@base") ||
        fc_ascii_begins(bytes, "PREFIX") || fc_ascii_begins(bytes, "BASE") ||
        fc_ascii_begins(bytes, "<") || fc_ascii_begins(bytes, "_:") || fc_ascii_begins(bytes, "#"))
        return FC_RDF_TURTLE; /* N-Triples are Turtle */
    return 0;
}

static unsigned line_of(struct fc_span bytes, size_t at)
{
    unsigned line = 1;
    for (size_t i = 0; i < at && i < bytes.len; i++)
        line += bytes.data[i] == '\n';
    return line;
}

/* How many bytes are UTF-8 from the start on, by lines. */
static unsigned bad_line(struct fc_span bytes)
{
    size_t start = 0;
    while (start < bytes.len) {
        const uint8_t *end = memchr(bytes.data + start, '\n', bytes.len - start);
        size_t len = end ? (size_t)(end - bytes.data) - start : bytes.len - start;
        if (!fc_utf8_valid(fc_span(bytes.data + start, len)))
            break;
        start += len + 1;
    }
    return line_of(bytes, start);
}

static enum fc_err read_syntax(struct fc_rdf_reader *reader, enum fc_rdf_syntax syntax,
                               struct fc_span bytes)
{
    switch (syntax) {
    case FC_RDF_TURTLE:
    case FC_RDF_NTRIPLES:
    case FC_RDF_NQUADS:
    case FC_RDF_TRIG:
        return fc_rdf_read_turtle(reader, syntax, bytes);
    case FC_RDF_XML:
        return fc_rdf_read_xml(reader, bytes);
    case FC_RDF_JSON_LD:
        return fc_rdf_read_json(reader, bytes);
    }
    return FC_E_ARG;
}

/* Whether it is a text that can be read at all. */
static enum fc_err check_text(struct fc_span bytes, struct fc_error *fault)
{
    if (fc_utf8_valid(bytes))
        return FC_OK;
    const uint8_t *nul = memchr(bytes.data, 0, bytes.len);
    fc_rdf_say(fault, nul ? line_of(bytes, (size_t)(nul - bytes.data)) : bad_line(bytes), 0,
               nul ? "zero byte: this is not a text file" : "not UTF-8: convert the file");
    return FC_E_FORMAT;
}

struct decoded { /* a text that was in another encoding */
    struct fc_buf utf16;
    struct fc_spill_text latin;
};

/* XML may be in another encoding, and say so. All else is UTF-8, but for what editors of Windows
 * save as UTF-16. *text is then in `hold`. */
static enum fc_err decode(enum fc_rdf_syntax syntax, bool written, struct decoded *hold,
                          struct fc_span *text)
{
    if (syntax != FC_RDF_XML && !written)
        return FC_OK;
    enum fc_err err = fc_decode(*text, &hold->utf16, text);
    if (err != FC_OK || hold->utf16.len > 0 || syntax != FC_RDF_XML || fc_utf8_valid(*text))
        return err;
    err = fc_xml_text_from_latin(*text, &hold->latin);
    if (hold->latin.len > 0)
        *text = fc_spill_text_span(&hold->latin);
    return err;
}

enum fc_err fc_rdf_read_from(struct fc_rdf *rdf, enum fc_rdf_syntax syntax, struct fc_span bytes,
                             const struct fc_rdf_from *from, struct fc_rdf_diagnostics *odds,
                             struct fc_error *fault)
{
    struct fc_rdf_reader reader = {.rdf = rdf,
                                   .fault = fault,
                                   .odds = odds,
                                   .contexts = from->contexts,
                                   .lines = from->lines,
                                   .graph = FC_RDF_NONE,
                                   .document_base = fc_span_str(from->base ? from->base : "")};
    struct decoded hold = {.utf16 = {0}};
    enum fc_err err = decode(syntax, odds != NULL, &hold, &bytes);
    reader.base = reader.document_base;
    fc_error_clear(fault);
    if (err == FC_OK)
        err = check_text(bytes, fault);
    if (fc_ascii_begins(bytes, "\xef\xbb\xbf"))
        bytes = fc_span(bytes.data + 3, bytes.len - 3);
    fc_rdf_bound_text(rdf, FC_RDF_EXPANDED_BYTES_MAX + (uint64_t)FC_RDF_EXPANSION_MAX * bytes.len);
    if (err == FC_OK) {
        fc_rdf_trust_text(rdf, bytes);
        fc_rdf_expect(rdf, bytes.len);
    }
    if (err == FC_OK)
        err = read_syntax(&reader, syntax, bytes);
    fc_rdf_trust_text(rdf, fc_span(NULL, 0));
    if (err == FC_OK)
        err = fc_rdf_take_end(&reader);
    fc_rdf_bound_text(rdf, UINT64_MAX);
    fc_buf_finish(&hold.utf16);
    fc_spill_text_finish(&hold.latin);
    return err;
}

enum fc_err fc_rdf_read(struct fc_rdf *rdf, enum fc_rdf_syntax syntax, struct fc_span bytes,
                        const char *base, struct fc_rdf_diagnostics *odds, struct fc_error *fault)
{
    const struct fc_rdf_from from = {.base = base};
    return fc_rdf_read_from(rdf, syntax, bytes, &from, odds, fault);
}

/* What a forgiving reading takes without a word, as it is plain what it means. */
static enum fc_err check_grammar(enum fc_rdf_syntax syntax, struct fc_span bytes,
                                 const struct fc_rdf_from *from, struct fc_error *fault)
{
    const struct fc_rdf_from again = {.base = from->base, .contexts = from->contexts};
    struct fc_rdf *rdf;
    enum fc_err err = fc_rdf_create(&rdf);
    if (err == FC_OK)
        err = fc_rdf_read_from(rdf, syntax, bytes, &again, NULL, fault);
    fc_rdf_destroy(rdf);
    return err;
}

enum fc_err fc_rdf_read_strictly(struct fc_rdf *rdf, enum fc_rdf_syntax syntax,
                                 struct fc_span bytes, const struct fc_rdf_from *from,
                                 struct fc_rdf_diagnostics *odds, struct fc_error *fault)
{
    enum fc_err err = fc_rdf_read_from(rdf, syntax, bytes, from, odds, fault);
    if (err != FC_OK)
        return err;
    if (fc_rdf_diagnostics_any(odds))
        return FC_E_FORMAT;
    return syntax == FC_RDF_JSON_LD ? FC_OK : check_grammar(syntax, bytes, from, fault);
}
