/* Facet table: the attributes that entries are counted and filtered by. It defines the index, the
 * search fields, `--facets`, the API and the page, whose label is `facet.name.NAME` in
 * node/web/i18n. tests/unit/node/http/v1/test_facets.c checks openapi.json and docs/ against it,
 * and rewrites them with FEDCAT_GOLDEN_WRITE=1. */
#ifndef FC_STORE_INDEX_ANALYSER_FACETS_H
#define FC_STORE_INDEX_ANALYSER_FACETS_H

/* X(id, name, alias, member of struct fc_document, description for docs/searching.md). These facets
 * come from the document itself: ONE string, or MANY. */
#define FC_FACET_DOCUMENT_TABLE(X)                                                                 \
    X(KIND, "kind", "type", ONE(kind),                                                             \
      "`service`, `data-service`, `dataset`, `participant`, `resource`, `compliance`, "            \
      "`credential`, `did` or `other`")                                                            \
    X(COUNTRY, "country", "", ONE(country),                                                        \
      "a two-letter code, or the name in any European language: `FR`, `France`, `Frankreich`")     \
    X(THEME, "theme", "domain", MANY(theme),                                                       \
      "as written in documents (for an IRI, its last segment); the EU data themes also match "     \
      "in any of their languages")                                                                 \
    X(LANGUAGE, "language", "lang", ONE(language),                                                 \
      "as written in documents (for an IRI, its last segment), or the name in any European "       \
      "language")                                                                                  \
    X(LABEL, "label", "certification", MANY(label),                                                \
      "labels and certifications; a standard that an entry claims to conform to matches "          \
      "`keyword`, not `label`")

/* Facets from other sources, which have their own columns in the index. */
#define FC_FACET_TABLE(X)                                                                          \
    FC_FACET_DOCUMENT_TABLE(X)                                                                     \
    X(STATE, "state", "status", NONE, "`active`, `deprecated`, `ended`, `revoked` or `contested`") \
    X(PROVIDER, "provider", "", NONE, "the full IRI or name, or words as above")                   \
    X(PARTICIPANT, "participant", "", NONE,                                                        \
      "an ID, a prefix of at least eight digits, or words of the legal name")

/* For lists of names, and for sentences that continue with "state, provider, participant". */
#define FC_FACET_NAME(id, name, ...)       name,
#define FC_FACET_NAME_COMMA(id, name, ...) name ", "
#define FC_FACET_DOCUMENT_NAMES            FC_FACET_DOCUMENT_TABLE(FC_FACET_NAME_COMMA)

#endif
