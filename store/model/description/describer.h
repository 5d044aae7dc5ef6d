/* The interface between the files that build a description (description.h).
 *
 * The terms are RDF's. A document is a graph of nodes, and a statement gives a node a property with
 * a value, its "object". The main subject is the node that the entry is about.
 *
 * First each node is mapped to a struct fc_desc_node, in which synonyms such as dct:title and
 * schema:name have one meaning (enum fc_property). Then the fc_describe_* steps each fill in a part
 * of the description, using the readers below.
 *
 * All results live in the document's arena. Nothing returns an error: running out of memory sets
 * `failed` and gives NULL or a shorter list. Readers accept a NULL node, and return NULL or an
 * empty list for what the document does not say. */
#ifndef FC_STORE_MODEL_DESCRIPTION_DESCRIBER_H
#define FC_STORE_MODEL_DESCRIPTION_DESCRIBER_H

#include "store/model/description/cache.h"
#include "store/model/description/document.h"
#include "store/model/vocabulary/vocabulary.h"

struct fc_desc_node;

/* The object of a statement. Lists and plain JSON's language maps are flattened. */
struct fc_desc_object {
    const char *text; /* of a literal, else NULL */
    const char *language;
    struct fc_desc_node *node;       /* NULL for a literal */
    const struct fc_stmt_name *name; /* of its property, as written */
    uint32_t position;               /* from 1 in a list or plain JSON array; 0 if unordered */
    uint32_t len;                    /* of the text or the node's id, as written */
    uint16_t synonym_rank;           /* among synonyms of the property, the lowest is preferred */
    uint8_t property;                /* enum fc_property */
    /* Set when a field of the description has taken this text. The texts that remain unused are
     * collected in `other_texts` for the full-text search. */
    bool is_used;
    bool is_plain_text; /* `text` has been converted to plain text */
    bool names_no_node; /* fc_desc_node_of has looked `text` up in vain */
    /* hosting.c has taken it as a site, or jurisdictions.c as a country whose law applies. */
    bool is_placed;
    uint8_t unread; /* enum fc_unread_fact: a step could not read it, and leftovers.c lists it */
};

struct fc_desc_objects {
    struct fc_desc_object *items;
    uint32_t count;
};

enum { FC_DESC_FINGERPRINT_LEVELS = 4, FC_DESC_PROPERTY_WORDS = (FC_PROP_COUNT + 63) / 64 };

/* One RDF node, as the steps see it. Besides its objects, it holds marks and cached results that
 * individual steps leave on it. */
struct fc_desc_node {
    const struct fc_stmt_node *source; /* the node as parsed, with its original property names */
    struct fc_desc_objects objects;    /* by property, then by rank, then in canonical order */
    uint64_t properties[FC_DESC_PROPERTY_WORDS]; /* a bit for each enum fc_property that it has */
    /* A blank node has no id, so nodes.c sorts it by a hash of its content. Element n covers its
     * statements and n further levels of nested blank nodes. It is 0 until computed. */
    uint64_t fingerprints[FC_DESC_FINGERPRINT_LEVELS];
    enum fc_term_class class;
    uint32_t visit_mark; /* equals the describer's once the current traversal has reached it */
    uint8_t walked;      /* a bit for each enum fc_walk_context in which the walk has reached it */
    /* hosting.c has found a location on this node or behind its links. */
    bool located;
    bool is_site; /* hosting.c has reached it, and it is a place or states one */
    /* The node is one of the things that the document describes, though not necessarily the main
     * subject. */
    bool is_subject;
    /* The node is technical data, such as a proof, so other_texts.c keeps its texts out of the
     * search. */
    bool is_hidden;
    /* distributions.c has already listed the node as a file or service. */
    bool is_listed;

    /* Some nodes only wrap values: a language map such as {"en": "Water", "de": "Wasser"}, or
     * NGSI-LD's {"type": "Property", "value": 5}. The first reference to such a node is replaced by
     * those values. */
    bool is_language_map;
    const struct fc_stmt_value *wrapped;    /* a wrapper's values; else NULL */
    const struct fc_stmt_value *inlined_at; /* the reference that was replaced; else NULL */

    /* Many statements may refer to one node, so two results are cached, and are NULL until then.
     * `cached_value` is the node as fc_desc_value read it, using the code list `cached_value_list`.
     * `cached_policy` is the node read as an ODRL policy. */
    const struct fc_desc_value *cached_value;
    int cached_value_list;
    const struct fc_desc_policy *cached_policy;
};

/* A growing array of items of any one type. Initialise it with zeros. */
struct fc_desc_list {
    void *items;
    uint32_t count, capacity;
};

/* The state while one document is being described. */
struct fc_describer {
    bool omits_warnings; /* nobody will read them */
    bool is_mapped;      /* a price list's mapping made the document (list_entry.h) */
    struct fc_arena *arena;
    struct fc_desc_cache *cache; /* may be NULL */
    const struct fc_statements *statements;
    const struct fc_document_extras *extras; /* linked entries; may be NULL */
    struct fc_description *result;           /* the description being filled in */
    struct fc_desc_node *nodes;              /* indexed by the `number` of the parsed node */
    /* The subject that the entry is about, and the credential that states it. Either may be
     * NULL. */
    struct fc_desc_node *subject, *credential;
    enum fc_term_class class;            /* the main subject's class */
    const struct fc_vocabulary *dialect; /* a format with its own names, such as Ocean's; or NULL */
    struct fc_desc_list warnings;        /* strings */
    /* Nodes can be shared in ways that make the description far larger than the document. So
     * reading an object spends budget, which starts in proportion to the document's size. Once it
     * is used up, readers find no more objects. */
    int64_t budget;
    uint32_t visit_mark; /* increment it to start a traversal with no node visited */
    /* A restriction found in the wording of a licence or of rights, or NULL. */
    const struct fc_code *restriction;
    /* The nodes of the offer's innermost sites, from hosting.c. NULL stands for one without a node.
     */
    struct fc_desc_list site_nodes;
    bool has_unknown_site;   /* hosting.c has found a site of the offer, but not its country */
    uint32_t own_attributes; /* a bit for each that a size states itself, and so does not inherit */
    bool has_unknown_service; /* it is a size of a service that could not be found */
    bool failed;              /* out of memory */
};

enum { FC_DESC_BYTES_PER_COST = 32 }; /* reading this much text spends one unit of the budget */

static inline int64_t fc_desc_object_cost(const struct fc_desc_object *object)
{
    return 1 + (object->len / FC_DESC_BYTES_PER_COST);
}

/* Spends one unit of the budget. Returns false if none was left. */
static inline bool fc_desc_spend_budget(struct fc_describer *describer)
{
    return describer->budget-- > 0;
}

/* -- memory and lists (lists.c) ---------------------------------------------------------------- */

void *fc_desc_alloc(struct fc_describer *describer, size_t bytes);
char *fc_desc_copy(struct fc_describer *describer, const char *text, size_t len);
char *fc_desc_printf(struct fc_describer *describer, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* `bytes` is the size of one item. */
void fc_desc_append(struct fc_describer *describer, struct fc_desc_list *list, const void *item,
                    size_t bytes);

/* Appends the pointer, not a copy. Skips NULL. */
void fc_desc_add_string(struct fc_describer *describer, struct fc_desc_list *list,
                        const char *text);

/* Removes duplicates; the first of each keeps its place. */
void fc_desc_dedup(struct fc_describer *describer, struct fc_desc_list *list, size_t bytes,
                   int (*compare)(const void *, const void *));
int fc_desc_compare(const char *a, const char *b); /* strcmp, with NULL last */

/* Compares two struct fc_desc_text. */
int fc_desc_compare_texts(const void *a, const void *b);

/* Returns NULL if there are no strings. */
const char *fc_desc_join(struct fc_describer *describer, struct fc_desc_strings strings,
                         const char *separator);

/* These remove duplicates from a list, and return its items with their type. */
struct fc_desc_strings fc_desc_dedup_strings(struct fc_describer *describer,
                                             struct fc_desc_list *list);
struct fc_desc_texts fc_desc_dedup_texts(struct fc_describer *describer, struct fc_desc_list *list);
struct fc_desc_values fc_desc_dedup_values(struct fc_describer *describer,
                                           struct fc_desc_list *list);

/* -- nodes (nodes.c, node_lookup.c) ------------------------------------------------------------ */

/* Builds `nodes` from the statements, and sets the budget. */
void fc_desc_map_nodes(struct fc_describer *describer);

/* The same after the statements have changed. On failure there is no main subject. */
void fc_desc_remap_nodes(struct fc_describer *describer);

/* Adds to a node the objects of its sections: nested nodes whose members count as its own. */
void fc_desc_merge_sections(struct fc_describer *describer, struct fc_desc_node *node);

/* Adds the objects of the `others` to those of `node`. */
void fc_desc_absorb_nodes(struct fc_describer *describer, struct fc_desc_node *node,
                          struct fc_desc_node *const *others, uint32_t count);

enum { FC_CHAIN_HOPS_MAX = 6 }; /* of parents' parents and subcontractors' subcontractors */

/* Returns the identifier that a company has as a member (origin.h), or NULL. `node` may be NULL. */
const char *fc_desc_member_identifier(struct fc_describer *describer,
                                      const struct fc_desc_node *node);

/* Makes all mentions of one company lead to one node, which has all their statements
 * (companies.c). */
void fc_desc_merge_companies(struct fc_describer *describer);

/* Whether the node's statements were copied from another entry that this one links to. Such values
 * have FC_STMT_GRAFTED in place of their issuers. */
static inline bool fc_desc_is_from_linked_entry(const struct fc_stmt_node *node)
{
    return node && node->properties && node->properties->values->issuers == FC_STMT_GRAFTED;
}

static inline bool fc_desc_has(const struct fc_desc_node *node, enum fc_property property)
{
    return node && (node->properties[property / 64] >> (property % 64) & 1);
}

/* Returns the node's objects with this meaning, those of the preferred synonym first. */
struct fc_desc_objects fc_desc_objects_of(struct fc_describer *describer,
                                          const struct fc_desc_node *node,
                                          enum fc_property property);

/* Returns only the objects of the most preferred synonym that is not empty. */
struct fc_desc_objects fc_desc_preferred_objects(struct fc_describer *describer,
                                                 const struct fc_desc_node *node,
                                                 enum fc_property property);

/* The node that an object is, or that its text is the id of. NULL if nothing is stated about it. */
struct fc_desc_node *fc_desc_node_of(struct fc_describer *describer, struct fc_desc_object *object);

/* An array of properties that ends with FC_PROP_OTHER, which is 0. */
#define FC_PROPS(...) ((const enum fc_property[]){__VA_ARGS__, FC_PROP_OTHER})

/* A depth-first search through the graph. `read` is called once for each node reached, and returns
 * true if it found what it wanted there. Otherwise the search follows the node's properties in
 * `via` (made with FC_PROPS), up to `hops` links from the start. The first success ends the search,
 * unless `find_all` is set, in which case the other branches are searched too. */
struct fc_desc_search {
    const enum fc_property *via;
    bool (*read)(struct fc_describer *describer, struct fc_desc_node *node, void *ctx);
    void *ctx;
    unsigned hops;
    bool find_all;
};

/* Returns whether `read` returned true for any node. */
bool fc_desc_search(struct fc_describer *describer, struct fc_desc_node *node,
                    const struct fc_desc_search *search);

/* Searches from the main subject, else from the resources that its issuer states beside it: before
 * 2024, a Gaia-X offering did not refer to its resources. */
void fc_desc_search_resources(struct fc_describer *describer, const struct fc_desc_search *search);

/* -- texts (texts.c). Reading a literal marks it as used. -------------------------------------- */

/* Returns a literal as trimmed plain text, or NULL if it is empty or the object is a node. */
const char *fc_desc_text(struct fc_describer *describer, struct fc_desc_object *object);

/* Returns a literal's text, else a node's value (such as rdf:value), else its id. */
const char *fc_desc_scalar(struct fc_describer *describer, struct fc_desc_object *object);

/* Returns the first scalar that the property has. */
const char *fc_desc_first_scalar(struct fc_describer *describer, const struct fc_desc_node *node,
                                 enum fc_property property);
const char *fc_desc_id(const struct fc_desc_node *node); /* NULL for a blank node */

/* Returns the object as an IRI, with any prefix expanded, or NULL if it is not one. */
const char *fc_desc_iri(struct fc_describer *describer, struct fc_desc_object *object);
bool fc_desc_is_web_url(const char *text);

/* Normalises a language tag: "DEU" becomes "de", and "PT-br" becomes "pt-BR". At most one subtag is
 * kept. Returns NULL for NULL, "und" or an invalid tag. */
const char *fc_desc_language_tag(struct fc_describer *describer, const char *tag);

/* Appends a struct fc_desc_text for each text in the objects. */
void fc_desc_add_texts(struct fc_describer *describer, struct fc_desc_list *texts,
                       struct fc_desc_objects objects);

/* Returns the node's legal names, else its titles, else its labels. */
struct fc_desc_texts fc_desc_names(struct fc_describer *describer, const struct fc_desc_node *node);
struct fc_desc_texts fc_desc_descriptions(struct fc_describer *describer,
                                          const struct fc_desc_node *node);

/* Appends the URL or other address that each object of the properties is or contains. */
void fc_desc_add_addresses(struct fc_describer *describer, struct fc_desc_list *strings,
                           const struct fc_desc_node *node, const enum fc_property *properties,
                           bool web_only);

/* Whether the URL of one of the document's contexts or namespaces contains `part`. */
bool fc_desc_uses_context(const struct fc_statements *statements, const char *part);

/* Parses "true", "yes", "1" and their opposites. `text` may be NULL. */
enum fc_desc_flag fc_desc_flag(const char *text);

/* -- coded values (coded_values.c) ------------------------------------------------------------- */

/* Below, `list` is an enum fc_code_list or this. */
enum { FC_DESC_NO_CODES = -1 };

/* Reads an object's code, IRI and labels. Returns false if it has none of them. */
bool fc_desc_value(struct fc_describer *describer, struct fc_desc_object *object, int list,
                   struct fc_desc_value *out);
void fc_desc_add_values(struct fc_describer *describer, struct fc_desc_list *values,
                        struct fc_desc_objects objects, int list);

/* Appends only the values that are in the code list. */
void fc_desc_add_coded(struct fc_describer *describer, struct fc_desc_list *values,
                       struct fc_desc_objects objects, int list);
struct fc_desc_values fc_desc_read_values(struct fc_describer *describer,
                                          const struct fc_desc_node *node,
                                          enum fc_property property, int list);
struct fc_desc_values fc_desc_licenses(struct fc_describer *describer,
                                       const struct fc_desc_node *node);
struct fc_desc_values fc_desc_formats(struct fc_describer *describer,
                                      const struct fc_desc_node *node);

/* -- readers that several steps share ---------------------------------------------------------- */

/* Returns the earliest or the latest date of the preferred synonym. Warns of values that are not
 * dates. */
const char *fc_desc_read_date(struct fc_describer *describer, const struct fc_desc_node *node,
                              enum fc_property property, bool latest);

/* Converts a date to ISO 8601. Returns NULL if the text is not a date. */
const char *fc_desc_iso_date(struct fc_describer *describer, const char *text);

struct fc_desc_policies fc_desc_read_policies(struct fc_describer *describer,
                                              const struct fc_desc_node *node);

/* The rules of all the policies, as one list of short texts. */
struct fc_desc_strings fc_desc_conditions(struct fc_describer *describer,
                                          struct fc_desc_policies policies);

/* Returns the country code of the node's address. */
const char *fc_desc_country(struct fc_describer *describer, const struct fc_desc_node *node);

/* Appends every country in the country fields of a node, which may be NULL, and of its addresses.
 * Returns false if one of them is "Europe", which fc_desc_country would take for the EU. */
bool fc_desc_all_countries(struct fc_describer *describer, const struct fc_desc_node *node,
                           struct fc_desc_list *countries);

/* Completes a site from its `place`, such as an address, and from the data centre that is there.
 * Either may be NULL (site.c). */
struct fc_desc_site fc_desc_read_site(struct fc_describer *describer,
                                      const struct fc_desc_node *place,
                                      const struct fc_desc_node *holder, struct fc_desc_site site);

/* Returns the country code of an object that is an address or a country's name. */
const char *fc_desc_country_of(struct fc_describer *describer, struct fc_desc_object *object);

/* Returns the country that a text names, or in which the place with that IRI lies; else NULL.
 * "Europe" is none. Three letters or digits are a code only in a field that is meant for countries,
 * because site codes look the same: "BHS" is both a data centre and the Bahamas. */
const char *fc_desc_country_of_text(const char *text, bool is_country_field);

/* Returns the node's status if it is one of FC_CODES_LIFECYCLE, such as "withdrawn", else NULL. */
const struct fc_code *fc_desc_lifecycle(struct fc_describer *describer,
                                        const struct fc_desc_node *node);

/* Returns NULL if every status of the node is a good one. Otherwise it returns one of
 * FC_CODES_LIFECYCLE, "unavailable" or "unknown". An unknown status is marked as unread. */
const struct fc_code *fc_desc_status(struct fc_describer *describer,
                                     const struct fc_desc_node *node, enum fc_unread_fact fact);
bool fc_desc_status_is_unknown(const struct fc_code *status); /* accepts NULL */

/* Whether the main subject is an address, a price or the like. */
bool fc_desc_is_part_of_offer(const struct fc_describer *describer);

/* -- the steps, mostly in files of the same names ---------------------------------------------- */

/* Makes the first choice of the main subject, and sets the entry's kind, such as "service"
 * (subject.c). The kind decides which of the governors' rules validate the entry, so all releases
 * must agree on it. Improvements therefore go into fc_describe_subject. */
void fc_describe_kind(struct fc_describer *describer);

/* Chooses the main subject and its issuer. */
void fc_describe_subject(struct fc_describer *describer);
/* Returns the key of the list entry that the subject is derived from, or NULL. */
const char *fc_desc_list_key(struct fc_describer *describer);
void fc_describe_links(struct fc_describer *describer); /* before all that follows */
void fc_describe_agents(struct fc_describer *describer);
void fc_describe_distributions(struct fc_describer *describer);
void fc_describe_places(struct fc_describer *describer);
void fc_describe_hosting(struct fc_describer *describer);
void fc_describe_certificates(struct fc_describer *describer);
void fc_describe_jurisdictions(struct fc_describer *describer); /* after the agents */
void fc_describe_exit_terms(struct fc_describer *describer);
void fc_describe_categories(struct fc_describer *describer); /* after the themes */
/* attribute_reader.c. The first runs before a size inherits, and the second after the sites. */
void fc_describe_own_attributes(struct fc_describer *describer);
void fc_describe_attributes(struct fc_describer *describer);
void fc_describe_dates(struct fc_describer *describer);
void fc_describe_policy(struct fc_describer *describer);
void fc_describe_price(struct fc_describer *describer); /* after the categories */
void fc_describe_fees(struct fc_describer *describer);  /* after the price and the distributions */
void fc_describe_supporting(struct fc_describer *describer); /* after the titles and certificates */

void fc_describe_other_texts(struct fc_describer *describer); /* after all that use texts */
void fc_describe_leftovers(struct fc_describer *describer);   /* after that, as it reads texts */

void fc_describe_warnings(struct fc_describer *describer); /* last */

/* Maps the nodes and runs all the steps. */
void fc_describe(struct fc_describer *describer);

/* -- the flat summary in struct fc_document (summary.c, facts.c) ------------------------------- */

enum {
    FC_SUMMARY_WORD_BYTES_MAX = 256,
    FC_SUMMARY_FIELD_BYTES_MAX = 2048,
    FC_SUMMARY_DESCRIPTION_BYTES_MAX = 16 * 1024,
};

/* Returns the text itself, or a truncated copy if it is too long. Accepts NULL. */
char *fc_summary_truncate(struct fc_describer *describer, const char *text, size_t bytes_max);

/* Returns a value's label, preferably in English, else its IRI, else its code. */
const char *fc_summary_label(const struct fc_describer *describer,
                             const struct fc_desc_value *value);

/* The first function fills in the members of `out` that the search index needs. The second fills in
 * the others. */
void fc_summary_fill_indexed(struct fc_describer *describer, struct fc_document *out);
void fc_summary_fill_rest(struct fc_describer *describer, struct fc_document *out);

/* Sets `out->facts`. For a `stored` entry, they include those that only search results and status
 * checks use. */
void fc_summary_facts(struct fc_describer *describer, struct fc_document *out, bool stored);

/* Returns the texts of the FC_FIELD_STATUS facts (credential_status.c). */
struct fc_desc_strings fc_summary_statuses(struct fc_describer *describer);

#endif
