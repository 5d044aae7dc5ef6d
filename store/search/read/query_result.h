/* Search results. Everything that a result points to stays valid until fc_query_result_destroy. */
#ifndef FC_STORE_SEARCH_READ_QUERY_RESULT_H
#define FC_STORE_SEARCH_READ_QUERY_RESULT_H

#include "store/core/replica/replica.h"
#include "store/derived/offers/issuers/issuers.h"
#include "store/derived/rules/verdict.h"
#include "store/model/description/description.h"
#include "store/model/description/document.h"
#include "store/model/description/origin.h"
#include "store/search/parse/query_types.h"
#include "store/search/read/card.h"
#include "store/search/read/conversion.h"

/* A byte range of a hit's text that matched, for highlighting. */
struct fc_query_mark {
    uint16_t at, len;
};

struct fc_query_text {
    struct fc_span text; /* UTF-8, one line, no control or bidirectional characters */
    char language[FC_DOCUMENT_LANGUAGE_BYTES]; /* a tag, or empty if not specified */
    struct fc_query_mark marks[FC_QUERY_MARKS_MAX];
    uint32_t mark_count;
};

/* Where a hit's provider or country was stated. */
enum fc_query_source {
    FC_SAID_NOWHERE,
    FC_SAID_DOCUMENT, /* the entry's own document */
    FC_SAID_PROVIDER, /* the provider's own entry, or certificate */
    FC_SAID_MEMBER,   /* the certificate of the participant that published it */
};

/* Returns NULL for FC_SAID_NOWHERE. */
const char *fc_query_source_name(enum fc_query_source source);

/* How a query word led to a word of a hit. */
enum fc_query_via {
    FC_VIA_WORD,     /* the word itself, in any inflection */
    FC_VIA_PART,     /* as a part of a compound, or through one of its own parts */
    FC_VIA_SPELLING, /* a spelling correction */
    FC_VIA_SYNONYM,  /* or a translation */
    FC_VIA_RELATED,  /* a related or ambiguous word; only in partial hits */
    FC_VIA_PROPERTY, /* the query word names a filter's value, which the hit has */
    FC_VIA_NARROWER, /* the hit's word is a narrower term for the query word */
};

const char *fc_query_via_name(enum fc_query_via via);
/* The most reasons that a hit has, and the most filters that a result suggests. */
enum { FC_QUERY_REASONS = 8, FC_QUERY_FILTERS = 12 };
struct fc_query_reason {  /* why a hit matches a query word */
    struct fc_span typed; /* the query word */
    /* name, keyword, provider, description, other, key, or a filter's field */
    struct fc_span field;
    struct fc_span word; /* as in the entry; for a property, its value or empty for any */
    enum fc_query_via via;
    struct fc_span expansion; /* what was searched for instead of `typed`; may be empty */
};

struct fc_query_filter {  /* a filter that a query word suggests */
    struct fc_span typed; /* the query word */
    enum fc_query_field field;
    struct fc_span value;
    uint64_t count; /* how many hits would remain with this filter */
};

/* The most duplicates that are listed with a hit. */
enum { FC_QUERY_OTHERS_MAX = 31 };
struct fc_query_origin { /* an entry, and who published it */
    struct fc_hash participant, key_hash;
    struct fc_span key, member; /* `member` is the participant's legal name */
    uint32_t view;              /* as in a hit */
};

struct fc_query_hit {
    struct fc_hash participant, key_hash;
    struct fc_span member; /* the participant's legal name */
    struct fc_span key;
    /* 0 for a public entry. A search may also cover private views, which are replicas with the
     * restricted offers that the reader may open. For a hit from one of those, this is the view's
     * number, from 1. */
    uint32_t view;
    fc_version version;
    enum fc_status status;
    enum fc_content_state content; /* whether this node has the entry's document */
    bool contested;
    enum fc_verdict verdict;
    uint64_t time_ms;     /* the time that the participant signed in its feed's head */
    uint64_t accepted_ms; /* when this node received that head, by its own clock */
    uint32_t score;       /* comparable within one result */
    bool partial;         /* matches only some of the typed words: not counted in the total */
    /* The members that come from the document are set only if the query asks for `snippets`. They
     * are empty if the document lacks them. */
    struct fc_query_text name, snippet;
    struct fc_span kind, provider, country; /* `provider` is its name, or else its identifier */
    enum fc_query_source provider_from, country_from;
    /* The entry that describes the provider. The key hash is zero if a participant's certificate
     * does, and both are zero if the provider is unknown. */
    struct fc_hash provider_participant, provider_key_hash;
    uint64_t valid_until_ms; /* from the document or its credential, or 0 if neither has it */
    const struct fc_document_fact *facts; /* key facts (store/model/description/facts.h) */
    uint32_t fact_count;
    struct fc_span card;         /* dates, licences and formats (store/search/read/card.h) */
    struct fc_span attestations; /* encoded by fc_attestation_pack */
    struct fc_span monthly;      /* today's monthly cost, as fc_monthly_json writes it */
    struct fc_span machine; /* a JSON object with the members of fc_machine_json; may be empty */
    bool has_distance;      /* the query has `near:`, and the entry a site with coordinates */
    uint32_t distance_km;
    enum fc_offer_origin origin;
    bool is_listed_copy; /* see FC_ORIGIN_MARK_LISTED */
    struct fc_span list; /* as fc_list_json writes it; empty if the entry is from no list */
    uint32_t more;       /* the other matches of its group, if the query collapses */
    uint32_t doc;        /* its number within this search */
    /* Duplicates from other participants; only if the query has `together`. */
    const struct fc_query_origin *others;
    uint32_t other_count;
    const struct fc_query_reason *reasons; /* only with snippets */
    uint32_t reason_count;
};

/* One value of a facet, with the number of hits that have it. */
struct fc_query_value {
    struct fc_span value; /* what to filter by, with FC_QUERY_EQUAL */
    struct fc_span name;  /* for display; a participant's legal name */
    uint64_t count;
    /* Set if a theme or label is known only by its IRI. `name` is then the IRI's last segment. */
    struct fc_span iri;
};

struct fc_query_facet {
    enum fc_facet facet;
    /* The most frequent first, then by value. Providers and participants with equal counts are in
     * the order of their numbers in this index, which can differ between nodes. */
    struct fc_query_value *values;
    uint32_t value_count;
    uint64_t others; /* distinct values that are not listed */
};

/* The hits with each code of an attribute, or those that state a quantity. */
struct fc_attribute_counts {
    struct fc_query_value *values; /* as in a facet */
    uint32_t value_count;
    uint64_t others;
};

/* A word that was also searched for, such as a synonym of the query word `typed`, and that had
 * matches. */
struct fc_query_also {
    struct fc_span typed, word;
    const char *language; /* ISO 639-1 of `word`; "" for a spelling correction */
};

/* What a search could not do within its limits. */
enum fc_query_caveat {
    FC_QUERY_INEXACT_COUNTS = 1, /* of facets, attributes and suggested filters */
    FC_QUERY_SHORT_PAGE = 2,     /* checking phrases took too long to fill it; `next` goes on */
    FC_QUERY_UNGROUPED = 4,      /* `collapse` was ignored, because the total is `at_most` */
    FC_QUERY_FOLDED_ORDER = 8,   /* names are sorted by their first letters, without accents */
};

/* The services that state nothing about a filter's fact, and pass the other filters or state
 * nothing about those either. */
struct fc_query_unstated {
    enum fc_query_field field;
    bool
        is_included; /* the filter is negated, so they are among the hits; else they are left out */
    uint64_t count;
};

/* Each attribute, and the six other filters with `counts_unstated`, may also be negated. */
enum { FC_QUERY_UNSTATED_ROWS = 2 * (FC_ATTRIBUTES + 6) };

struct fc_query_result {
    uint64_t total; /* entries that match, exact unless `at_most` */
    /* `total` is only an upper bound, because too many texts have a phrase's words to check them
     * all for the phrase. */
    bool at_most;
    uint32_t caveats; /* enum fc_query_caveat */
    /* The number of loose matches that were left out. Such an entry has none of the typed words,
     * and has their synonyms only outside its title and keywords. */
    uint64_t loose;
    /* Offers that match but for a filter `monthly`, which is in another currency than theirs. */
    uint64_t other_currencies;
    struct fc_query_unstated unstated[FC_QUERY_UNSTATED_ROWS];
    uint32_t unstated_count;
    /* Only if the query has a currency: the rates, and the conversion to that currency. */
    struct fc_exchange exchange;
    struct fc_conversion conversion;
    struct fc_query_fault note; /* a warning that depends on the matches; may be empty */
    uint64_t entries;           /* searchable entries */
    /* Searchable entries with more words than are indexed; 0 for a query without words. */
    uint64_t truncated;
    uint64_t as_of_ms; /* the oldest signed time among the hits' feeds; 0 without hits */
    bool by_verdict;   /* the query filters by `conforms` */
    bool has_rules;    /* the federation has validation rules */
    /* If `by_verdict` and `has_rules` are both set, the number of entries that are not validated
     * yet. They may be missing from the result. */
    uint64_t pending_verdicts;
    /* Roughly how many offers are still waiting to be combined with the entries that they link to,
     * or to be checked. A value of 0 is exact. */
    uint64_t pending_offers;
    bool by_attestation;           /* the query filters by `attested` or `provider-attested` */
    enum fc_issuers_state issuers; /* whether the list of trusted issuers is available */
    /* The next time at which a price, certificate or attestation that the result depends on may
     * start or end, or UINT64_MAX. */
    uint64_t next_change_ms;
    struct fc_query_hit *hits;
    uint32_t hit_count;
    struct fc_query_facet facets[FC_FACETS];
    uint32_t facet_count;
    struct fc_attribute_counts attributes[FC_ATTRIBUTES]; /* of those that the query names */
    struct fc_query_also *also;
    uint32_t also_count;
    struct fc_query_filter filters[FC_QUERY_FILTERS];
    uint32_t filter_count;
    struct fc_span next; /* the cursor of the next page, or empty on the last */
};

/* Chooses between the parser's note and the search's. A reminder of the currency matters least. */
static inline const struct fc_query_fault *fc_query_note_to_show(
    const struct fc_query_fault *parsed, const struct fc_query_fault *found)
{
    const bool is_minor = !parsed->text[0] || parsed->note == FC_QUERY_NOTE_CURRENCY;
    return is_minor && found->text[0] ? found : parsed;
}

void fc_query_result_destroy(struct fc_query_result *result); /* NULL is fine */

#endif
