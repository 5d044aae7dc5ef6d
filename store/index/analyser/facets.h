/* Facet table: the attributes that entries are counted and filtered by. It defines the index, the
 * search fields, `--facets`, the API and the page, whose label is `facet.name.NAME` in
 * node/web/i18n. tests/unit/node/http/v1/test_facets.c checks openapi.json and docs/ against it,
 * and rewrites them with FEDCAT_GOLDEN_WRITE=1. */
#ifndef FC_STORE_INDEX_ANALYSER_FACETS_H
#define FC_STORE_INDEX_ANALYSER_FACETS_H

/* X(id, name, alias, values for docs/use/searching.md). The values of these facets come from the
 * document's summary, and are counted in folded form. */
#define FC_FACET_DOCUMENT_TABLE(X)                                                                 \
    X(KIND, "kind", "type",                                                                        \
      "`service`, `data-service`, `dataset`, `participant`, `resource`, `compliance`, "            \
      "`credential`, `did` or `other`")                                                            \
    X(COUNTRY, "country", "",                                                                      \
      "**the provider's** country: a code or a name in any European language (`FR`, `France`, "    \
      "`Frankreich`); `EU` is any member state")                                                   \
    X(THEME, "theme", "domain",                                                                    \
      "as written in documents (for an IRI, its last segment); the EU data themes also match "     \
      "in any of their languages")                                                                 \
    X(LANGUAGE, "language", "lang",                                                                \
      "a code, or the name in any European language; any of the languages that the entry "         \
      "declares or, if it declares none, those of its titles")                                     \
    X(LABEL, "label", "certification",                                                             \
      "labels and certifications; a standard that an entry claims to conform to matches "          \
      "`keyword`, not `label`")

/* These come from the description, and are counted by code or else as written. */
#define FC_FACET_DESCRIPTION_TABLE(X)                                                              \
    X(LICENSE, "license", "licence",                                                               \
      "a code (`CC-BY-4.0`), a family (`cc-by`), a name or a URL, of the entry or any of its "     \
      "files; `license:open` is `open:yes`")                                                       \
    X(OPEN, "open", "",                                                                            \
      "`yes` if all of the entry's licences are open, `partly` if some are, `no` if none is")      \
    X(FORMAT, "format", "", "the format of any of its files: `csv`, `text/csv` or an IRI")         \
    X(ACCESS, "access", "access-rights",                                                           \
      "`public`, `restricted`, `non-public`, another of the EU's access rights, or `other`")       \
    X(LEGISLATION, "legislation", "",                                                              \
      "an EU act by year and number (`2023/138`), or any act by its IRI")                          \
    X(HVD, "hvd", "hvd-category",                                                                  \
      "the category of a high-value dataset, such as `geospatial` or `mobility`")                  \
    X(PLACE, "place", "spatial",                                                                   \
      "a place that the data covers: a country as above, words of a place's name, or its IRI")     \
    X(HOSTING, "hosting", "hosted",                                                                \
      "any of the places where the data is stored: a country as above, `EU`, or a name")           \
    X(PRICE, "price", "", "`free`, `paid`, or a range such as `<100EUR` or `10..50CHF`")

/* A facet's position is its number in the control protocol: new ones go at the end. */
#define FC_FACET_TABLE(X)                                                                          \
    FC_FACET_DOCUMENT_TABLE(X)                                                                     \
    X(STATE, "state", "status", "`active`, `deprecated`, `ended`, `revoked` or `contested`")       \
    X(PROVIDER, "provider", "", "the full IRI or name, or words as above")                         \
    X(PARTICIPANT, "participant", "",                                                              \
      "an ID, a prefix of at least eight digits, or words of the legal name")                      \
    FC_FACET_DESCRIPTION_TABLE(X)                                                                  \
    X(CONFORMS, "conforms", "",                                                                    \
      "the verdict under the federation's rules: `yes`, `no`, "                                    \
      "`no_rule`, `unchecked` or `pending`")                                                       \
    X(RESTRICTED, "restricted", "",                                                                \
      "`yes` for the restricted offers that you are signed in to read, `no` for "                  \
      "public entries")

/* Filters that are not counted. */
#define FC_FILTER_DATE_TABLE(X)                                                                    \
    X(MODIFIED, "modified", "updated", "when the data was last changed")                           \
    X(ISSUED, "issued", "published", "when it was first published")                                \
    X(TIME, "time", "temporal", "the time that it covers: any of its periods overlaps the range")
#define FC_FILTER_TABLE(X)                                                                         \
    FC_FILTER_DATE_TABLE(X)                                                                        \
    X(BBOX, "bbox", "",                                                                            \
      "`west,south,east,north` in degrees: one of the entry's areas intersects it")

/* For lists of names, and for sentences that continue after a comma. */
#define FC_FACET_NAME(id, name, ...)       name,
#define FC_FACET_NAME_COMMA(id, name, ...) name ", "
#define FC_FACET_NAMES                     FC_FACET_TABLE(FC_FACET_NAME_COMMA)

#endif
