/* The typed description of an entry. It is computed from the entry's statements alone, whatever
 * their vocabulary and order, and from those of the entries that it links. It is what the index,
 * the pages, the API and the exports show.
 *
 * Everything belongs to the struct fc_document (document.h), and is valid until that is finished.
 * Strings are NUL-terminated plain text (HTML is converted); NULL or a count of 0 means that the
 * document does not say. Lists have no duplicates, and all but one are complete. A blank node's
 * label never appears. */
#ifndef FC_STORE_MODEL_DESCRIPTION_DESCRIPTION_H
#define FC_STORE_MODEL_DESCRIPTION_DESCRIPTION_H

#include "store/model/codes/bbox.h"
#include "store/model/codes/towns.h"
#include "store/model/description/attestation.h"
#include "store/model/description/attributes.h"
#include "store/model/description/offer_terms.h"
#include "store/model/description/service_status.h"
#include "store/model/document/statements.h"
#include "store/model/price/periods.h"

struct fc_desc_agent { /* an organisation, a person or a contact point */
    const char *iri;
    const char *member; /* its identifier as a member of a federation (origin.h), or NULL */
    struct fc_desc_texts names;
    struct fc_desc_texts aliases;    /* find it in searches, but never decide whose offer it is */
    const char *country;             /* ISO 3166-1 alpha-2 */
    const char *email, *phone, *url; /* safe to link to (store/model/document/contact.h) */
    const struct fc_stmt_node *node; /* its statements, or NULL if it is only named */
};

struct fc_desc_agents {
    const struct fc_desc_agent *items;
    uint32_t count;
};

struct fc_desc_distribution { /* a file, or a service that gives access to the data */
    bool service;             /* it is a service, not a file */
    /* Its position before the distributions were sorted for display. Ids are derived from it, so it
     * must not change. */
    uint32_t number;
    const char *iri;
    struct fc_desc_texts titles, descriptions;
    struct fc_desc_strings download_urls;
    struct fc_desc_strings access_urls; /* of a service: its endpoints */
    struct fc_desc_strings documentation;
    struct fc_desc_values formats;
    struct fc_desc_values licenses;    /* its own, without those of the dataset */
    struct fc_desc_policies policies;  /* its own */
    struct fc_desc_strings conditions; /* the rules of those policies, as short texts */
    const struct fc_code *lifecycle;   /* NULL unless it is withdrawn or the like */
    uint64_t bytes;                    /* 0 if unknown */
    const char *modified;
    const struct fc_stmt_node *node; /* its statements */
};

struct fc_desc_period { /* either end may be open */
    const char *start, *end;
};

struct fc_desc_site { /* where data is stored. It has a town, or a point, or both. */
    const char *country, *town;
    bool has_point;
    struct fc_point point; /* as stated, or else that of the town */
};

struct fc_desc_flavour { /* one of several sizes of a machine that one document lists */
    const char *name;
    struct fc_attribute_values values;
};

enum fc_desc_flag { FC_DESC_UNKNOWN, FC_DESC_NO, FC_DESC_YES };

/* Dates are ISO 8601, as precise as the document gives them: "2020", "2020-03-01T10:00:00Z". */
struct fc_description {
    const char *kind; /* service, data service, dataset, resource, participant, compliance,
                         credential, did or other */
    const struct fc_stmt_node *node;       /* the main subject, or NULL if there is none */
    const struct fc_stmt_node *credential; /* the one that states `node`; may be NULL */
    bool is_supporting;   /* an address, a price, a label or the like, which belongs to an offer */
    bool has_evidence;    /* it may contain a signed label or a status list */
    const char *language; /* the document's own, which untagged texts are taken to have */

    struct fc_desc_texts titles, alternative_titles, descriptions, keywords;
    struct fc_desc_strings identifiers;
    struct fc_desc_strings sources; /* IRIs of what it was derived from */
    const char *list;               /* the key of the list entry that it names (list_entry.h) */
    const struct fc_provenance
        *provenance; /* of a stored entry, if its extras have it (origin.h) */

    struct fc_desc_agents providers; /* who offers it; the publishers unless it names others */
    struct fc_desc_agent provider;   /* `providers` merged, if they are a single party */
    bool several_providers;          /* if true, `provider` has no name */
    struct fc_desc_agent publisher;  /* the first, if there are several */
    struct fc_desc_agents creators, contacts;

    const struct fc_desc_distribution *distributions; /* files first, then services */
    uint32_t distribution_count;
    struct fc_desc_strings endpoints, homepages, documentation;
    const char *connector; /* the URL of a Dataspace Protocol connector */

    struct fc_desc_values licenses;     /* its own and those of all its distributions */
    struct fc_desc_values formats;      /* its own and those of all its distributions */
    struct fc_desc_values own_licenses; /* without those of its distributions */
    struct fc_desc_values access_rights;
    struct fc_desc_values rights; /* other statements about rights */
    struct fc_desc_strings terms; /* terms and conditions: URLs or text */
    struct fc_desc_policies policies;
    struct fc_desc_strings conditions; /* the rules of all policies: "prohibition sell" */
    const char *offer_id;              /* of the first policy */
    struct fc_price_plans plans;       /* those of all times */
    struct fc_price_periods prices;
    const char *pricing; /* information about prices: a URL, or free text */
    bool has_cost;       /* at some time, one of its charges is above zero */
    enum fc_desc_flag free, personal_data;
    bool is_partly_free; /* some distributions are free, and others need a fee */

    struct fc_desc_values languages, themes, legislation, hvd_categories, frequencies;
    struct fc_desc_values certifications, standards, audiences, data_protection;
    struct fc_desc_certificates certificates; /* the certifications in detail */
    struct fc_desc_values categories;         /* of a service; each has a code */
    struct fc_desc_jurisdictions jurisdictions;
    /* the terms for leaving the service, by kind */
    struct fc_desc_strings exit_terms[FC_EXIT_TERMS];
    struct fc_attribute_values *attributes; /* of a service; NULL if it has none */
    const struct fc_desc_flavour *flavours; /* none, or at least two */
    uint32_t flavour_count;
    const char *variant_of;   /* the IRI of the service that it is a size of (inheritance.h) */
    const char *service_name; /* of that service, once it is found */
    bool has_inherited;       /* that service's statements were added */
    enum fc_service_status service_status; /* of that service; active if there is none */
    const struct fc_code *lifecycle;       /* NULL if it is current */
    struct fc_desc_unreads not_understood; /* the first FC_UNREAD_LISTED_MAX */
    /* The countries that the set of a filter `hosting-only` or `jurisdiction-only` must contain,
     * leftovers included. A list is empty if the offer passes no such filter. */
    struct fc_desc_strings hosting_only, jurisdiction_only;

    /* The places that it covers. A country has its code as the first label. */
    struct fc_desc_values places;
    const struct fc_bbox *areas; /* a box for each polygon, line or point that it covers */
    uint32_t area_count;
    const struct fc_bbox *bbox; /* around all of them */
    /* Where the data is stored: country codes, EEA or place names. */
    struct fc_desc_strings hosting;
    struct fc_desc_strings site_codes; /* of sites whose place is not stated: "fsn1" */
    bool hosting_incomplete;           /* the country of one of its sites is unknown */
    const struct fc_desc_site *sites;  /* its own, without those of backups and dependencies */
    uint32_t site_count;
    const struct fc_desc_period *periods; /* the time that it covers */
    uint32_t period_count;
    const char *issued, *modified, *version;
    const char *valid_from, *valid_until; /* of its credential, else its own */

    /* Issuers besides its own, whose credentials describe what it refers to. */
    struct fc_desc_strings other_issuers;

    /* The next members report on the other entries that this one links to by IRI, such as its
     * provider's. Their statements are merged into this description (supplement.h). */
    bool has_links;
    struct fc_desc_strings links;          /* all IRIs that were looked up */
    struct fc_desc_strings assembled_from; /* the keys of the entries that added statements */
    struct fc_desc_strings unresolved;     /* the IRIs that added no statements */
    bool links_cut;                        /* a limit kept some links from being followed */
    bool links_service_twice;              /* `variant_of` is also linked in another way */
    bool law_unresolved;                   /* an unresolved link may name a governing law */
    /* Whether the provider's name and country come from the provider's own entry. */
    bool name_is_linked, country_is_linked;

    struct fc_attestations attestations;

    /* A participant's address and registration. */
    const char *country, *street, *postcode, *locality;
    struct fc_desc_strings registration_numbers;

    struct fc_desc_texts other_texts; /* all remaining text, which is searched but not shown */
    struct fc_desc_strings warnings;  /* for the publisher: misspelt properties and the like */
};

/* Returns how well a text in `language` suits a reader; lower is better. `reader` lists the
 * reader's language tags, the preferred one first: "fr-CH,de". `own` is the document's language.
 * Any argument may be NULL.
 *
 * The order is: the reader's languages, English, the document's language, untagged texts, all
 * others. If `reader` names no language, English comes after the untagged texts instead. */
unsigned fc_desc_language_rank(const char *language, const char *reader, const char *own);

/* The first text of the best rank. Returns NULL if there are no texts. */
const struct fc_desc_text *fc_desc_text_for(struct fc_desc_texts texts, const char *reader,
                                            const char *own);

/* What to show for a value: the name of its code, else a label as above, else its IRI. */
const char *fc_desc_value_name(const struct fc_desc_value *value, const char *reader,
                               const char *own);

/* The EU data theme that a theme's IRI or label names, as "envi" for ".../sector/medio-ambiente";
 * else NULL. */
const char *fc_desc_data_theme(const struct fc_desc_value *theme);

/* Whether a warning should be dropped if an offer links to the entry. */
bool fc_desc_warning_is_void_if_linked(const char *warning);

/* Whether it states any of the terms for leaving. */
bool fc_desc_has_exit_terms(const struct fc_description *about);

/* Where to get a distribution: its download URL, else its access URL, else its own IRI if that is
 * a web address. May be NULL. */
const char *fc_desc_distribution_url(const struct fc_desc_distribution *distribution);

#endif
