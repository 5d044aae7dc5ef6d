/* The tables of facets, by which entries are counted and filtered, and of the other filters. One
 * row defines a filter for the index, the query syntax, the API, MCP, help and completion. Each
 * layer expands only the columns that it needs. tests/unit/node/http/v1/test_facets.c checks
 * openapi.json against the rows, and tests/filters/page.py checks docs/reference/filters.md. Both
 * rewrite their file with FEDCAT_GOLDEN_WRITE=1. */
#ifndef FC_STORE_INDEX_ANALYSER_FACETS_H
#define FC_STORE_INDEX_ANALYSER_FACETS_H

#include "store/model/codes/codes.h"
#include "store/model/description/attributes.h"

struct fc_facet_definition {
    /* The form in which the facet's values are stored and counted. */
    enum {
        FC_FACET_AS_NAMED,  /* counted by code, or else as written */
        FC_FACET_AS_FOLDED, /* counted in lower case, without accents */
        FC_FACET_AS_SET,    /* a filter is a set that must contain all of an entry's countries */
    } form;
    /* Set by CODES(list) in the table: the facet's values are looked up in that code list. */
    bool has_codes;
    enum fc_code_list codes;
    /* Set by FROM(member): the offset of the facet's values in struct fc_description. If it is 0,
     * filter_terms.c has special code to add them. */
    size_t source;
    bool nested; /* also counted under the broader codes of its codes */
    bool closed; /* every value is a code, or "other" */
};

#define FC_SCHEME_EXAMPLES "gaia-x, gaia-x-l1, gaia-x-l2, iso-27001, secnumcloud, c5, hds, ..."

/* Each row is X(id, name, alias, description, SYNTAX(...), ...). The description of the values
 * appears in `fedcat help filters`. SYNTAX initialises a struct fc_filter_syntax
 * (store/search/parse/filter_syntax.h), and the remaining arguments a struct fc_facet_definition.
 * A facet's name on the page is `facet.name.NAME` in node/web/i18n. The values of CONFORMS and the
 * facets after it are not taken from an entry's document, so the analyser makes no terms for
 * them. */
/* clang-format off */
#define FC_FACET_TABLE(X)                                                                          \
    X(KIND, "kind", "type",                                                                        \
      "`service`, `data-service`, `dataset`, `participant`, `resource`, `compliance`, "            \
      "`credential`, `did` or `other`",                                                            \
      SYNTAX(.example = "service", .read = read_kind,                                              \
             .values = "service, data-service, dataset, participant, resource, compliance, "       \
               "credential, did, other"),                                                          \
      .form = FC_FACET_AS_FOLDED)                                                                  \
    X(COUNTRY, "country", "",                                                                      \
      "**the provider's** country: a code or a name in any European language (`FR`, `France`, "    \
      "`Frankreich`); `EU` is any member state",                                                   \
      SYNTAX(.example = "FR,DE", .read = read_country, .values = "FR, DE, ..., Italia, Polska"),   \
      .form = FC_FACET_AS_FOLDED)                                                                  \
    X(THEME, "theme", "domain",                                                                    \
      "as written in documents (for an IRI, its last segment); the EU data themes also match "     \
      "in any of their languages",                                                                 \
      SYNTAX(.example = "TECH"),                                                                   \
      .form = FC_FACET_AS_FOLDED)                                                                  \
    X(LANGUAGE, "language", "lang",                                                                \
      "a code, or the name in any European language; any of the languages that the entry "         \
      "declares or, if it declares none, those of its titles",                                     \
      SYNTAX(.example = "de", .read = read_language),                                              \
      .form = FC_FACET_AS_FOLDED, CODES(LANGUAGE))                                                 \
    X(LABEL, "label", "certification",                                                             \
      "any label or certification that the entry names, in any spelling and even if it has "       \
      "ended, or that is attested; a standard that it conforms to matches `keyword` instead",      \
      SYNTAX(.example = "HDS"),                                                                    \
      .form = FC_FACET_AS_FOLDED)                                                                  \
    X(STATE, "state", "status", "`active`, `deprecated`, `ended`, `revoked` or `contested`",       \
      SYNTAX(.example = "active", .read = read_state,                                              \
             .values = "active, deprecated, ended, revoked, contested"),                           \
      .form = FC_FACET_AS_FOLDED)                                                                  \
    X(PROVIDER, "provider", "", "the full IRI or name, or words of these",                         \
      SYNTAX(.example = "nimbus"),                                                                 \
      .form = FC_FACET_AS_FOLDED)                                                                  \
    X(PARTICIPANT, "participant", "",                                                              \
      "an ID, a prefix of at least eight digits, or words of the legal name",                      \
      SYNTAX(.example = "nimbus"),                                                                 \
      .form = FC_FACET_AS_FOLDED)                                                                  \
    X(LICENSE, "license", "licence",                                                               \
      "a code (`CC-BY-4.0`), a family (`cc-by`), a name or a URL, of the entry or any of its "     \
      "files; `license:open` is `open:yes`",                                                       \
      SYNTAX(.example = "cc-by", .read = read_license),                                            \
      CODES(LICENSE), FROM(licenses))                                                              \
    X(OPEN, "open", "",                                                                            \
      "`yes` if all of the entry's licences are open, `partly` if some are, `no` if none is",      \
      SYNTAX(.example = "yes", .read = read_listed, .values = "yes, partly, no"))                  \
    X(FORMAT, "format", "", "the format of any of its files: `csv`, `text/csv` or an IRI",         \
      SYNTAX(.example = "csv,json"),                                                               \
      CODES(FORMAT), FROM(formats))                                                                \
    X(ACCESS, "access", "access-rights",                                                           \
      "`public`, `restricted`, `non-public`, another of the EU's access rights, or `other`",       \
      SYNTAX(.example = "public", .read = read_code,                                               \
             .values = "public, restricted, non-public, other"),                                   \
      CODES(ACCESS), FROM(access_rights), .closed = true)                                          \
    X(LEGISLATION, "legislation", "",                                                              \
      "an EU act by year and number (`2023/138`), or any act by its IRI",                          \
      SYNTAX(.example = "2023/138"),                                                               \
      CODES(LEGISLATION), FROM(legislation))                                                       \
    X(HVD, "hvd", "hvd-category",                                                                  \
      "the category of a high-value dataset, such as `geospatial` or `mobility`",                  \
      SYNTAX(.example = "mobility", .read = read_code,                                             \
             .values = "geospatial, environment, meteorological, statistics, companies, "          \
               "mobility, other"),                                                                 \
      CODES(HVD_CATEGORY), FROM(hvd_categories), .closed = true)                                   \
    X(PLACE, "place", "spatial",                                                                   \
      "a place that the data covers, or where a service is offered: a country as above, words "    \
      "of a place's name, or its IRI",                                                             \
      SYNTAX(.example = "ES"))                                                                     \
    X(HOSTING, "hosting", "hosted",                                                                \
      "any of the places where the data is stored: a country as above, `EU`, or a name",           \
      SYNTAX(.example = "DE", .counts_unstated = true))                                            \
    X(HOSTING_ONLY, "hosting-only", "",                                                            \
      "countries, `EU` or `EEA`; every storage location must be known, and be in one of them",     \
      SYNTAX(.example = "EU", .read = read_countries, .is_strict = true, .counts_unstated = true,  \
             .values = "EU, EEA, FR, DE, ..., Italia, Polska"),                                    \
      .form = FC_FACET_AS_SET)                                                                     \
    X(JURISDICTION, "jurisdiction", "",                                                            \
      "any country whose law the offer says it is under, `EU` or `EEA`",                           \
      SYNTAX(.example = "US", .counts_unstated = true))                                            \
    X(JURISDICTION_ONLY, "jurisdiction-only", "",                                                  \
      "countries, `EU` or `EEA`; it must have no known legal tie to another country, and the "     \
      "provider's seat and headquarters must be stated",                                           \
      SYNTAX(.example = "EEA", .read = read_countries, .is_strict = true, .counts_unstated = true, \
             .values = "EU, EEA, FR, DE, ..., Italia, Polska"),                                    \
      .form = FC_FACET_AS_SET)                                                                     \
    X(CERTIFIED, "certified", "",                                                                  \
      "a certificate, claimed or attested, that has not ended: a scheme such as `iso-27001` or "   \
      "`secnumcloud`, an edition or level (`c5:2020:type-2`), or an unlisted scheme's name",       \
      SYNTAX(.example = "iso-27001", .read = read_certificate, .is_strict = true,                  \
             .values = "iso-27001, secnumcloud, c5:2020:type-2",                                   \
             .advice = "a scheme with a listed edition or level, or with none"),                   \
      CODES(SCHEME))                                                                               \
    X(EXIT, "exit", "", "`stated`: it gives terms for leaving, such as how data is exported",      \
      SYNTAX(.example = "stated", .read = read_listed, .values = "stated"))                        \
    X(CATEGORY, "category", "",                                                                    \
      "the category of a service, such as `object-storage`, `storage` or `database`",              \
      SYNTAX(.example = "object-storage", .read = read_code,                                       \
             .values = "compute, storage, object-storage, connectivity, database, ai, software, "  \
               "edge, backup, security, ..."),                                                     \
      CODES(CATEGORY), FROM(categories), .nested = true, .closed = true)                           \
    X(LIFECYCLE, "lifecycle", "",                                                                  \
      "`current` if the offer can be bought today; else what its document says, such as "          \
      "`retired`, or `unavailable` if it or its service has ended, or its service is missing",     \
      SYNTAX(.example = "current", .read = read_listed,                                            \
             .values = "current, retired, withdrawn, obsolete, deprecated, discontinued, "         \
               "unavailable, unknown"))                                                            \
    X(PRICE, "price", "",                                                                          \
      "`free`, `paid`, `on-request`, `interruptible`, "                                            \
      "or a range such as `<100EUR`, `10..50CHF` or `<10EUR/month`",                               \
      SYNTAX(.example = "<10EUR/month", .read = read_price, .is_single = true,                     \
             .values = "free, paid, on-request, interruptible, <9.99EUR, 10..50CHF, <10EUR/month", \
             .advice = "free, paid, on-request, interruptible, or a range in one currency such "   \
               "as <9.99EUR, 10..50CHF or <10EUR/month (or /hour, /year, /GB-month)"))             \
    X(CONFORMS, "conforms", "",                                                                    \
      "the verdict under the federation's rules: `yes`, `no`, "                                    \
      "`no_rule`, `unchecked` or `pending`",                                                       \
      SYNTAX(.example = "yes", .read = read_verdict,                                               \
             .values = "yes, no, no_rule, unchecked, pending"))                                    \
    X(ATTESTED, "attested", "",                                                                    \
      "a scheme, such as `gaia-x-l2` or `secnumcloud`, that a trusted issuer attests for this "    \
      "offer now",                                                                                 \
      SYNTAX(.example = "gaia-x-l2", .read = read_scheme, .is_strict = true,                       \
             .values = FC_SCHEME_EXAMPLES),                                                        \
      CODES(SCHEME))                                                                               \
    X(ATTESTED_STRICT, "attested-strict", "",                                                      \
      "as `attested`, but only without a caveat, such as an edit or a silent issuer",              \
      SYNTAX(.example = "secnumcloud", .read = read_scheme, .is_strict = true,                     \
             .values = FC_SCHEME_EXAMPLES),                                                        \
      CODES(SCHEME))                                                                               \
    X(PROVIDER_ATTESTED, "provider-attested", "",                                                  \
      "a scheme that a trusted register lists for the offer's provider as a whole",                \
      SYNTAX(.example = "iso-27001", .read = read_scheme, .is_strict = true,                       \
             .values = FC_SCHEME_EXAMPLES),                                                        \
      CODES(SCHEME))                                                                               \
    X(RESTRICTED, "restricted", "",                                                                \
      "`yes` for the restricted offers that you are signed in to read, `no` for "                  \
      "public entries",                                                                            \
      SYNTAX(.example = "no", .read = read_listed, .values = "yes, no"))

/* clang-format on */

enum fc_facet {
#define FC_FACET_ENUM(id, ...) FC_FACET_##id,
    FC_FACET_TABLE(FC_FACET_ENUM)
#undef FC_FACET_ENUM
};

/* FC_FACETS is the number of facets, and FC_FACETS_ALL is a mask with a bit for each. The analyser
 * makes terms for the first FC_FACETS_INDEXED of them. */
enum {
    FC_FACETS_INDEXED = FC_FACET_CONFORMS,
    FC_FACETS = FC_FACET_RESTRICTED + 1,
};

static_assert(FC_FACETS <= 30, "a mask of facets must fit an int: make an attribute instead");
enum { FC_FACETS_ALL = (1 << FC_FACETS) - 1 };

extern const struct fc_facet_definition fc_facets[FC_FACETS];

/* Whether the facet's values come from attestations. */
static inline bool fc_facet_is_attested(enum fc_facet facet)
{
    return facet >= FC_FACET_ATTESTED && facet <= FC_FACET_PROVIDER_ATTESTED;
}

/* The tables of the filters that are not counted. Each row is X(id, name, alias, description,
 * SYNTAX(...), matcher). The matcher is the function that store/search/run/filters/filters.c calls
 * for a term, or NULL for a field that is looked up among the words and keys. */
/* clang-format off */

/* Fields that only a query has: the API has no parameters for them. */
#define FC_FIELD_TABLE(X)                                                                          \
    X(NAME, "name", "title", "words of the entry's name",                                          \
      SYNTAX(.message = "field.name", .example = "storage"),                                       \
      nullptr)                                                                                        \
    X(KEYWORD, "keyword", "", "words of its keywords and themes",                                  \
      SYNTAX(.message = "field.keywords", .example = "energy"),                                    \
      nullptr)                                                                                        \
    X(DESCRIPTION, "description", "text", "words of its description and other text",               \
      SYNTAX(.message = "field.description", .example = "backup"),                                 \
      nullptr)                                                                                        \
    X(VALID_FROM, "valid-from", "", "the first day on which it is valid",                          \
      SYNTAX(.message = "field.valid_from", .example = "<=2027-01-01"),                            \
      add_by_narrowing)                                                                            \
    X(VALID_UNTIL, "valid-until", "", "the last day on which it is valid",                         \
      SYNTAX(.message = "field.valid_until", .example = ">=2027-01-01"),                           \
      add_by_narrowing)                                                                            \
    X(KEY, "key", "id", "the entry's exact key, or its hash in 64 digits",                         \
      SYNTAX(.message = "provenance.key", .example = "https://example.org/offer",                  \
             .is_single = true),                                                                   \
      nullptr)

/* Dates. In the API, each also has the parameters NAME_from and NAME_to. */
#define FC_FILTER_DATE_TABLE(X)                                                                    \
    X(MODIFIED, "modified", "updated", "when the data was last changed",                           \
      SYNTAX(.message = "field.modified", .example = ">=2024", DATES),                             \
      add_by_narrowing)                                                                            \
    X(ISSUED, "issued", "published", "when it was first published",                                \
      SYNTAX(.message = "field.published", .example = "2024-06", DATES),                           \
      add_by_narrowing)                                                                            \
    X(TIME, "time", "temporal", "the time that it covers: any of its periods overlaps the range",  \
      SYNTAX(.message = "field.period", .example = "2020..2024", DATES),                           \
      add_by_narrowing)

/* The other filters. The rows of attributes.h have other columns, and go to ATTRIBUTE. */
#define FC_FILTER_VALUE_TABLE(X, ATTRIBUTE)                                                        \
    X(MONTHLY, "monthly", "",                                                                      \
      "what a month of continuous use costs: a range such as `<50EUR` or `10..50CHF`",             \
      SYNTAX(.message = "field.monthly", .example = "<50EUR", .read = read_monthly,                \
             .is_strict = true, .is_single = true, .counts_unstated = true,                        \
             .values = "<50EUR, 10..50CHF, >=99.99USD",                                            \
             .advice = "a range in one European or other major currency, such as <50EUR or "       \
               "10..49.99CHF"),                                                                    \
      fc_run_price_filter)                                                                         \
    X(MIN_TERM, "min-term", "",                                                                    \
      "the minimum term in months of the plan with that cost; `<=1` means no commitment",          \
      SYNTAX(.message = "field.min-term", .example = "<=1", .read = read_months,                   \
             .is_strict = true, .values = "<=1, 12, 12..36",                                       \
             .advice = "a range of months, such as <=1 or 12..36"),                                \
      fc_run_price_filter)                                                                         \
    X(NEAR, "near", "",                                                                            \
      "a site within 50 km of a town, or as in `Leipzig+100km` or `51.34/12.37+10km`",             \
      SYNTAX(.note = FC_QUERY_NOTE_INVALID,                                                        \
             .message = "filter.near", .example = "Leipzig+100km", .read = read_circle,            \
             .is_strict = true, .counts_unstated = true,                                           \
             .values = "Leipzig, Leipzig+100km, 51.34/12.37+10km",                                 \
             .advice = "a town or coordinates, optionally with a radius, such as Leipzig+100km "   \
               "or 51.34/12.37+10km"),                                                             \
      fc_run_machine_filter)                                                                       \
    X(VARIANT_OF, "variant-of", "", "the sizes of the service with this IRI",                      \
      SYNTAX(.message = "field.variant_of", .example = "https://example.org/servers",              \
             .is_strict = true, .is_single = true),                                                \
      fc_run_machine_filter)                                                                       \
    FC_ATTRIBUTE_TABLE(ATTRIBUTE)                                                                  \
    X(ORIGIN, "origin", "",                                                                        \
      "`own` if its provider has signed it, or `copy` if it names another provider",               \
      SYNTAX(.note = FC_QUERY_NOTE_INVALID,                                                        \
             .message = "field.origin", .example = "own", .read = read_listed, .is_strict = true,  \
             .values = "own, copy", .advice = "own or copy"),                                      \
      fc_run_origin_filter)                                                                        \
    X(LIST, "list", "",                                                                            \
      "`current` if it is from a price list that was checked lately, or `stale` if not",           \
      SYNTAX(.note = FC_QUERY_NOTE_INVALID,                                                        \
             .message = "field.list", .example = "current", .read = read_listed,                   \
             .is_strict = true, .values = "current, stale", .advice = "current or stale"),         \
      fc_run_list_filter)                                                                          \
    X(BBOX, "bbox", "",                                                                            \
      "an area that intersects one of the entry's: `west,south,east,north` in degrees",            \
      SYNTAX(.message = "field.bbox", .example = "5.9,47.3,15.0,55.1", .read = read_bbox,          \
             .is_single = true, .values = "5.9,47.3,15.0,55.1",                                    \
             .advice = "west,south,east,north in degrees, such as 5.9,47.3,15.0,55.1"),            \
      add_by_narrowing)
/* clang-format on */

/* All uncounted filters of the API, for an X that reads no more than the first four columns. */
#define FC_FILTER_TABLE(X) FC_FILTER_DATE_TABLE(X) FC_FILTER_VALUE_TABLE(X, X)

/* Expand a table to its names: as an array initialiser, or as one string that ends in ", ". */
#define FC_FACET_NAME(id, name, ...)       name,
#define FC_FACET_NAME_COMMA(id, name, ...) name ", "
#define FC_FACET_NAMES                     FC_FACET_TABLE(FC_FACET_NAME_COMMA)

#endif
