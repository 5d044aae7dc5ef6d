/* What entries are counted and filtered by, a row each. From it follow the index, the fields of
 * searches, `--facets`, the API and the page, whose name for it is `facet.name.NAME` in
 * node/web/i18n. openapi.json and docs/ are held to it by tests/unit/node/http/v1/test_facets.c,
 * which writes them when FEDCAT_GOLDEN_WRITE=1. */
#ifndef FC_STORE_INDEX_ANALYSER_FACETS_H
#define FC_STORE_INDEX_ANALYSER_FACETS_H

/* X(id, name, other name, where struct fc_document has it, its values for docs/searching.md). What
 * documents say themselves: ONE text, or MANY. */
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

/* What is known of entries otherwise: the index has columns of their own for these. */
#define FC_FACET_TABLE(X)                                                                          \
    FC_FACET_DOCUMENT_TABLE(X)                                                                     \
    X(STATE, "state", "status", NONE, "`active`, `deprecated`, `ended`, `revoked` or `contested`") \
    X(PROVIDER, "provider", "", NONE, "the full IRI or name, or words as above")                   \
    X(PARTICIPANT, "participant", "", NONE,                                                        \
      "an ID, a prefix of at least eight digits, or words of the legal name")

/* For lists of names, and for sentences that go on with "state, provider, participant". */
#define FC_FACET_NAME(id, name, ...)       name,
#define FC_FACET_NAME_COMMA(id, name, ...) name ", "
#define FC_FACET_DOCUMENT_NAMES            FC_FACET_DOCUMENT_TABLE(FC_FACET_NAME_COMMA)

#endif
