/* What the sources of the description share: the statements with their properties mapped to
 * meanings, and readers for the kinds of values. */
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
    struct fc_desc_node *node; /* NULL for a literal */
    uint32_t position;         /* in a list or a plain JSON array; 0: the order has no meaning */
    uint32_t len;              /* of the text or the node's id, as written */
    uint16_t rank;
    uint8_t property; /* enum fc_property */
    bool taken;       /* a field has it, so it is not among the other texts */
    bool plain;       /* `text` has been converted to plain text */
};
struct fc_desc_objects {
    struct fc_desc_object *items;
    uint32_t count;
};

enum { FC_DESC_FINGERPRINT_LEVELS = 4, FC_DESC_PROPERTY_WORDS = (FC_PROP_COUNT + 63) / 64 };
struct fc_desc_node {
    const struct fc_stmt_node *source;
    struct fc_desc_objects objects; /* by property, then by rank, then in canonical order */
    uint64_t properties[FC_DESC_PROPERTY_WORDS]; /* a bit for each enum fc_property that it has */
    uint64_t fingerprints[FC_DESC_FINGERPRINT_LEVELS]; /* 0: not computed yet */
    enum fc_term_class class;
    uint32_t visit;               /* the last search that reached it */
    bool subject, hidden, listed; /* hidden: not searched; listed: among the distributions */
    bool language_map;
    const struct fc_stmt_value *wrapped; /* the values that it only wraps, if any */
    const struct fc_stmt_value *owner;   /* that has a map's or wrapper's values in its place */
    const struct fc_desc_value *value;   /* what it was last read as, with its code list */
    int value_list;
    const struct fc_desc_policy *policy; /* if it has been read as one */
};

struct fc_describer {
    struct fc_arena *arena;
    struct fc_desc_cache *cache; /* may be NULL */
    const struct fc_statements *statements;
    const struct fc_document_extras *extras; /* may be NULL */
    struct fc_description *about;
    struct fc_desc_node *nodes;             /* by their numbers */
    struct fc_desc_node *main, *credential; /* either may be NULL */
    enum fc_term_class class;               /* of the main subject */
    const struct fc_vocabulary *dialect;    /* of the document; NULL: none */
    struct fc_desc_list {
        void *items;
        uint32_t count, room;
    } warnings;
    /* Nodes can be shared in ways that make the description far larger than the document. Reading
     * an object spends budget, which is proportional to the document's size. */
    int64_t budget;
    uint32_t visit;
    const struct fc_code *restriction; /* that a statement of rights makes in words */
    bool failed;                       /* out of memory */
};

/* lists.c. Everything is allocated in the document's arena. On failure these set `failed`. */
void *fc_desc_take(struct fc_describer *d, size_t bytes);
char *fc_desc_copy(struct fc_describer *d, const char *text, size_t len);
char *fc_desc_printf(struct fc_describer *d, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
void fc_desc_append(struct fc_describer *d, struct fc_desc_list *list, const void *item,
                    size_t bytes);
void fc_desc_add_string(struct fc_describer *d, struct fc_desc_list *list,
                        const char *text); /* skips NULL */
/* Removes duplicates; the first of each keeps its place. */
void fc_desc_unique(struct fc_describer *d, struct fc_desc_list *list, size_t bytes,
                    int (*compare)(const void *, const void *));
int fc_desc_compare(const char *a, const char *b); /* strcmp, with NULL last */
int fc_desc_compare_texts(const void *a, const void *b);
/* NULL if there are no strings. */
const char *fc_desc_join(struct fc_describer *d, struct fc_desc_strings strings,
                         const char *separator);
/* The finished lists, without duplicates. */
struct fc_desc_strings fc_desc_strings_of(struct fc_describer *d, struct fc_desc_list *list);
struct fc_desc_texts fc_desc_texts_of(struct fc_describer *d, struct fc_desc_list *list);
struct fc_desc_values fc_desc_values_of(struct fc_describer *d, struct fc_desc_list *list);

/* nodes.c */
void fc_desc_map_nodes(struct fc_describer *d);
/* The same after the statements have changed. On failure there is no main subject. */
void fc_desc_map_again(struct fc_describer *d);
/* Gives the node the objects of its sections too. */
void fc_desc_merge_sections(struct fc_describer *d, struct fc_desc_node *node);
static inline bool fc_desc_has(const struct fc_desc_node *node, enum fc_property property)
{
    return node && (node->properties[property / 64] >> (property % 64) & 1);
}
/* All objects with this meaning, the preferred first. `node` may be NULL. */
struct fc_desc_objects fc_desc_all(struct fc_describer *d, const struct fc_desc_node *node,
                                   enum fc_property property);
/* Only those of the preferred property. */
struct fc_desc_objects fc_desc_best(struct fc_describer *d, const struct fc_desc_node *node,
                                    enum fc_property property);
/* The node that an object is, or that its text is the id of. NULL if nothing is stated about it. */
struct fc_desc_node *fc_desc_node_of(struct fc_describer *d, struct fc_desc_object *object);

/* A list of properties, as an argument. */
#define FC_PROPS(...) ((const enum fc_property[]){__VA_ARGS__, FC_PROP_OTHER})

/* Calls `read` for the node and, unless that returns true, for the nodes that it refers to by the
 * properties `via`, up to `hops` away. With `all` it goes on to the other nodes after a success. */
struct fc_desc_search {
    const enum fc_property *via;
    bool (*read)(struct fc_describer *d, struct fc_desc_node *node, void *ctx);
    void *ctx;
    unsigned hops;
    bool all;
};
bool fc_desc_search(struct fc_describer *d, struct fc_desc_node *node,
                    const struct fc_desc_search *search);
/* Searches from the main subject, else from the resources that its issuer states beside it: before
 * 2024, a Gaia-X offering did not refer to its resources. */
void fc_desc_search_resources(struct fc_describer *d, const struct fc_desc_search *search);

/* texts.c. The readers return NULL or nothing for what the document does not say. */
const char *fc_desc_text(struct fc_describer *d, struct fc_desc_object *object); /* of a literal */
/* A literal, a node's value or a node's id. */
const char *fc_desc_scalar(struct fc_describer *d, struct fc_desc_object *object);
const char *fc_desc_first(struct fc_describer *d, const struct fc_desc_node *node,
                          enum fc_property property);    /* scalar */
const char *fc_desc_id(const struct fc_desc_node *node); /* NULL for a blank node */
const char *fc_desc_iri(struct fc_describer *d, struct fc_desc_object *object);
bool fc_desc_is_web(const char *text);
const char *fc_desc_language_tag(struct fc_describer *d, const char *tag);
void fc_desc_add_texts(struct fc_describer *d, struct fc_desc_list *texts,
                       struct fc_desc_objects objects);
struct fc_desc_texts fc_desc_names(struct fc_describer *d, const struct fc_desc_node *node);
struct fc_desc_texts fc_desc_descriptions(struct fc_describer *d, const struct fc_desc_node *node);
/* URLs or other addresses, from the objects themselves or from inside them. */
void fc_desc_add_addresses(struct fc_describer *d, struct fc_desc_list *strings,
                           const struct fc_desc_node *node, const enum fc_property *properties,
                           bool web_only);
/* Whether the URL of one of the document's contexts or namespaces contains `part`. */
bool fc_desc_names_context(const struct fc_statements *statements, const char *part);
enum fc_desc_flag fc_desc_flag(const char *text);

/* coded_values.c. `list` is an enum fc_code_list, or FC_DESC_NO_CODES. */
enum { FC_DESC_NO_CODES = -1 };
bool fc_desc_value(struct fc_describer *d, struct fc_desc_object *object, int list,
                   struct fc_desc_value *out);
void fc_desc_add_values(struct fc_describer *d, struct fc_desc_list *values,
                        struct fc_desc_objects objects, int list);
/* Only the values that are in the code list. */
void fc_desc_add_coded(struct fc_describer *d, struct fc_desc_list *values,
                       struct fc_desc_objects objects, int list);
struct fc_desc_values fc_desc_read_values(struct fc_describer *d, const struct fc_desc_node *node,
                                          enum fc_property property, int list);
struct fc_desc_values fc_desc_licenses(struct fc_describer *d, const struct fc_desc_node *node);
struct fc_desc_values fc_desc_formats(struct fc_describer *d, const struct fc_desc_node *node);

/* dates.c. The earliest or the latest date of the preferred property. Warns of what is not a date.
 */
const char *fc_desc_read_date(struct fc_describer *d, const struct fc_desc_node *node,
                              enum fc_property property, bool latest);

/* As ISO 8601; NULL if the text is not a date. */
const char *fc_desc_iso_date(struct fc_describer *d, const char *text);

/* policy.c */
struct fc_desc_policies fc_desc_read_policies(struct fc_describer *d,
                                              const struct fc_desc_node *node);
/* The rules of all the policies, as one list of short texts. */
struct fc_desc_strings fc_desc_conditions(struct fc_describer *d, struct fc_desc_policies policies);

/* agents.c: the country of the node's address, and that of an address or a country's name. */
const char *fc_desc_country(struct fc_describer *d, const struct fc_desc_node *node);
const char *fc_desc_country_of(struct fc_describer *d, struct fc_desc_object *object);

/* categories.c: what the node says about being no longer current; NULL: nothing. */
const struct fc_code *fc_desc_lifecycle(struct fc_describer *d, const struct fc_desc_node *node);

/* supporting.c: whether the main subject is an address, a price or the like. */
bool fc_desc_is_part_of_offer(const struct fc_describer *d);

/* charge.c. The price that the node itself states. Its amount may be missing. */
struct fc_desc_charge fc_desc_read_charge(struct fc_describer *d, const struct fc_desc_node *node);
/* Gives a charge the currency, unit and type of another, where it has none. */
void fc_desc_charge_inherit(struct fc_desc_charge *charge, const struct fc_desc_charge *from);
/* Reads the amount as a number, and derives what the document leaves implicit. */
void fc_desc_charge_complete(struct fc_describer *d, struct fc_desc_charge *charge);

/* The parts of the description, each in the file of its name. */
/* The kind by which signed rules validate an entry, with the subject that has it (subject.c). All
 * releases must agree on it, so corrections go into fc_describe_subject. */
void fc_describe_kind(struct fc_describer *d);
void fc_describe_subject(struct fc_describer *d); /* chooses the main subject and its issuer */
void fc_describe_links(struct fc_describer *d);   /* before all that follows */
void fc_describe_agents(struct fc_describer *d);
void fc_describe_distributions(struct fc_describer *d);
void fc_describe_places(struct fc_describer *d);
void fc_describe_hosting(struct fc_describer *d);
void fc_describe_certificates(struct fc_describer *d);
void fc_describe_jurisdictions(struct fc_describer *d); /* after the agents */
void fc_describe_exit_terms(struct fc_describer *d);
void fc_describe_categories(struct fc_describer *d); /* after the themes */
void fc_describe_dates(struct fc_describer *d);
void fc_describe_policy(struct fc_describer *d);
void fc_describe_price(struct fc_describer *d);
void fc_describe_fees(struct fc_describer *d);       /* in price.c; after the distributions */
void fc_describe_supporting(struct fc_describer *d); /* after the titles and certificates */
void fc_describe_warnings(struct fc_describer *d);   /* last */
void fc_describe(struct fc_describer *d);            /* all of them */

/* The summary in struct fc_document. */
enum {
    FC_SUMMARY_WORD_BYTES_MAX = 256,
    FC_SUMMARY_FIELD_BYTES_MAX = 2048,
    FC_SUMMARY_DESCRIPTION_BYTES_MAX = 16 * 1024,
};
char *fc_summary_text(struct fc_describer *d, const char *text, size_t bytes_max); /* truncates */
/* A label, preferably in English; else the IRI. */
const char *fc_summary_label(const struct fc_describer *d, const struct fc_desc_value *value);
void fc_summary_fill_indexed(struct fc_describer *d,
                             struct fc_document *out); /* what the index needs */
void fc_summary_fill_rest(struct fc_describer *d, struct fc_document *out);
/* `stored`: also the facts that only search results and status checks use. */
void fc_summary_facts(struct fc_describer *d, struct fc_document *out, bool stored);
struct fc_desc_strings fc_summary_statuses(struct fc_describer *d);

#endif
