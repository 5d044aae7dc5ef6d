/* Tests whether a statement from the JSON-LD processor is valid RDF (JSON-LD 1.1 API, 8.1). The
 * processor emits malformed statements too, and leaves it to its caller to drop or repair them. */
#include <string.h>

#include "store/rdf/jsonld/jsonld.h"

/* A stricter test than fc_rdf_iri_ok alone: it also refuses a second "#", and the characters that
 * RFC 3987 excludes. */
static bool is_iri(struct fc_span text)
{
    unsigned fragments = 0;
    for (size_t i = 0; i < text.len; i++) {
        if (text.data[i] == '#')
            fragments++;
        if (text.data[i] <= ' ' || strchr("<>\"{}|\\^`", text.data[i]))
            return false;
    }
    return fragments < 2 && fc_rdf_iri_ok(text);
}

bool fc_ld_well_formed(const struct fc_ld_statement *statement, bool generalized)
{
    for (size_t i = 0; i < FC_LD_TERMS; i++) {
        const struct fc_rdf_term *term = &statement->parts[i]->term;
        bool is_default_graph = i == FC_LD_GRAPH && term->text.len == 0;
        if (term->kind == FC_RDF_IRI && !is_default_graph && !is_iri(term->text))
            return false;
        if (term->kind != FC_RDF_LITERAL)
            continue;
        if (term->datatype.len > 0 && !fc_rdf_iri_ok(term->datatype))
            return false;
        if (term->language.len > 0 && !fc_rdf_language_ok(term->language))
            return false;
    }
    return generalized || statement->parts[FC_LD_PREDICATE]->term.kind == FC_RDF_IRI;
}
