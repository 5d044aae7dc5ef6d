/* The state of a plan, which the files of this folder share. */
#ifndef FC_NODE_CONTROL_CHANGE_INTERNAL_H
#define FC_NODE_CONTROL_CHANGE_INTERNAL_H

#include "node/control/change/plan.h"
#include "node/state/sources/feed_sources.h"
#include "store/model/description/cache.h"
#include "store/util/hash_map.h"

/* One change. Its strings and its document are in the plan's `texts`. */
struct fc_plan_item {
    struct fc_hash key_hash;
    size_t texts; /* the offset of its key, media type, place, title, worksheet and fields */
    size_t document, document_len;
    /* The entry's present media type and document, if it may have to move without its edit. */
    size_t old_texts, old_document_len;
    uint32_t row;
    uint32_t service; /* 1 + the index in `services` of the one that it is a size of, or 0 */
    uint32_t sizes;   /* that it would leave without their service */
    fc_plan_audience audience, old_audience;
    enum fc_op_kind kind;
    enum fc_status status;
    fc_hazards found; /* whether accepted or not, without those that depend on other changes */
    fc_hazards held;
    bool names_its_entry : 1;
    bool is_checked : 1; /* it was compared with its entry */
    bool exists : 1;
    bool was_withheld : 1;    /* its entry has no document */
    bool is_void : 1;         /* it changes nothing, or was streamed */
    bool changes_link : 1;    /* to its service */
    bool is_size : 1;         /* of a deletion: so was the entry */
    bool has_sizes : 1;       /* it is a service that is deleted or restricted */
    bool has_secret_twin : 1; /* it seems to duplicate a restricted offer */
    bool ends_label : 1;
    bool follows : 1;      /* `with_sizes` has added it */
    bool is_protected : 1; /* it waits for a held change */
};

enum { FC_PLAN_NO_ITEM = UINT32_MAX };

/* A value of the plan's `keys`. */
struct fc_plan_key {
    uint32_t item; /* FC_PLAN_NO_ITEM if its entry is kept, or its change was streamed */
    char place[];
};

/* The target of a size's link, or a service that is deleted or restricted. */
struct fc_plan_service {
    char *iri;
    struct fc_hash key_hash; /* of its entry */
    bool is_optional;        /* its sizes are on sale without it, as if it is a maker's page */
    bool is_resolved;        /* the members below are set */
    bool exists;             /* in the feed */
    bool is_service;         /* that entry is neither a size nor a dataset */
    fc_plan_audience audience;
    bool is_named;     /* by a put of the plan */
    bool is_withdrawn; /* the plan deletes or restricts it */
    /* The plan has a document for it, and that is neither a size nor a dataset. */
    bool has_new_document, stays_service;
    struct fc_buf statements[2]; /* that its entry passes on, and that the new document would */
};

/* A size that the feed has of a service that is deleted or restricted. */
struct fc_plan_size {
    struct fc_hash key_hash;
    uint32_t service;          /* as in an item */
    fc_plan_audience audience; /* in the feed */
};

/* A new entry that seems to duplicate an existing one. */
struct fc_plan_twins {
    struct fc_hash *existing;
    size_t *items; /* the new ones, in the same order */
    size_t count, existing_cap, item_cap;
    struct fc_hash_map protected; /* those of `existing` whose new entry is held */
};

struct fc_plan {
    struct fc_plan_feed *feed;
    struct fc_plan_options options;
    fc_plan_audience audience; /* that the options name */
    fc_hazards checked;        /* the hazards that are looked for */
    fc_hazards holding;        /* those of them that hold a change */

    struct fc_plan_item *items;
    size_t item_count, item_cap;
    size_t checked_count; /* the items before this one are checked */
    struct fc_spill_text texts;
    struct fc_hash_map keys; /* by key hash */
    uint64_t unchanged;
    bool has_unchanged;
    uint64_t existing_keys; /* of the input that the feed has */
    bool is_mixed;          /* the input has restricted offers, and names no audience */

    fc_change_visit *stream; /* NULL if nothing is streamed */
    void *stream_ctx;
    bool has_streamed;

    struct fc_hazard_findings findings;
    size_t fixed_findings; /* those after them are made again by each decision */
    bool has_checked_puts, is_reviewed, is_deciding, is_stopped, has_fault;
    fc_hazards holds;

    struct fc_plan_service *services;
    size_t service_count, service_cap;
    struct fc_hash_map service_numbers; /* by the hash of the IRI */
    struct fc_plan_size *sizes;
    size_t size_count, size_cap;
    struct fc_plan_twins twins;

    enum { FC_LABELS_UNKNOWN, FC_LABELS_NONE, FC_LABELS_SOME } labels; /* in the feed */
    bool has_sources; /* they are read when they are first needed */
    struct fc_feed_sources sources;
    struct fc_desc_cache names;
};

/* -- items.c ----------------------------------------------------------------------------------- */

static inline bool fc_plan_states_audience(const struct fc_plan *plan)
{
    return plan->options.audience.group || plan->options.audience.is_public;
}

/* Whether a put takes an existing entry to a group. */
static inline bool fc_plan_restricts(const struct fc_plan_item *item)
{
    return item->kind == FC_OP_PUT && item->exists && item->audience != FC_PLAN_PUBLIC &&
           item->audience != item->old_audience;
}

/* Whether the item is held, but its entry is restricted all the same, with its old document. */
bool fc_plan_only_moves(const struct fc_plan_item *item);
/* Returns NULL if the plan has no item with this key. It is valid until the next is added. */
struct fc_plan_item *fc_plan_item_of(const struct fc_plan *plan, const struct fc_hash *key_hash);
/* The strings of these three are valid until the next text is stored. */
const char *fc_plan_key_of(const struct fc_plan *plan, const struct fc_plan_item *item);
struct fc_span fc_plan_document_of(const struct fc_plan *plan, const struct fc_plan_item *item);
struct fc_change fc_plan_change_of(const struct fc_plan *plan, const struct fc_plan_item *item);
/* Stores what the feed has for an item that may have to move without an edit. */
enum fc_err fc_plan_keep_old(struct fc_plan *plan, struct fc_plan_item *item,
                             const struct fc_feed_item *old);

struct fc_plan_key *fc_plan_key(const struct fc_plan *plan, const struct fc_hash *key_hash);
enum fc_err fc_plan_add_key(struct fc_plan *plan, const struct fc_hash *key_hash, uint32_t item,
                            const char *place);
/* Stores an item with the texts of its change, and adds its key. */
enum fc_err fc_plan_store_item(struct fc_plan *plan, struct fc_plan_item item,
                               const struct fc_change *change);
uint8_t fc_plan_stage_of(const struct fc_plan_item *item);

/* Describes a document. If it cannot be read, `out` is zeroed. Fails only with FC_E_NOMEM. */
enum fc_err fc_plan_describe(struct fc_plan *plan, struct fc_span bytes,
                             const struct fc_document_extras *extras, struct fc_document *out);

enum { FC_PLAN_MESSAGE_BYTES = 1024 };

/* `item` is NULL if the finding concerns no change. */
enum fc_err fc_plan_add_finding(struct fc_plan *plan, struct fc_plan_item *item,
                                const struct fc_hazard_finding *finding);

/* Adds a finding about an item, unless the plan does not look for this hazard. The problem needs
 * only its code, and its message is formatted here. */
enum fc_err fc_plan_find(struct fc_plan *plan, struct fc_plan_item *item, enum fc_hazard hazard,
                         struct fc_sheet_problem problem, const char *format, ...)
    __attribute__((format(printf, 5, 6)));

/* -- hazards.c --------------------------------------------------------------------------------- */

/* Compares the items that are not checked yet with their entries. */
enum fc_err fc_plan_check_items(struct fc_plan *plan);

/* -- duplicates.c ------------------------------------------------------------------------------ */

enum fc_err fc_plan_find_duplicates(struct fc_plan *plan);

/* -- labels.c ---------------------------------------------------------------------------------- */

#define FC_PLAN_LABEL_LOST "label_lost" /* the code of its findings */

bool fc_plan_feed_has_labels(struct fc_plan *plan);
enum fc_err fc_plan_find_lost_labels(struct fc_plan *plan);

/* -- services.c -------------------------------------------------------------------------------- */

/* Sets `*number` to 1 + the index of the service that a document is a size of, or to 0. */
enum fc_err fc_plan_service_of(struct fc_plan *plan, struct fc_span document, uint32_t *number);
/* The same for an IRI. */
enum fc_err fc_plan_service_named(struct fc_plan *plan, const char *iri, uint32_t *number);
/* Looks for the service in the feed, unless that was done. */
enum fc_err fc_plan_resolve_service(struct fc_plan *plan, uint32_t number);
/* The same, and reads the document that the plan has for the service. */
enum fc_err fc_plan_read_new_service(struct fc_plan *plan, uint32_t number);
/* Describes a document together with a service, as that is before or after the change. `number`
 * may be 0. */
enum fc_err fc_plan_describe_assembled(struct fc_plan *plan, struct fc_span bytes, uint32_t number,
                                       bool is_after, struct fc_document *out);
/* Whether a put of the plan names this key as its service. */
bool fc_plan_has_sizes_of(const struct fc_plan *plan, const struct fc_hash *key_hash);
bool fc_plan_is_service(const struct fc_document *document);
/* Notes an item's entry if it is a service that the item deletes or restricts. */
enum fc_err fc_plan_note_withdrawal(struct fc_plan *plan, struct fc_plan_item *item,
                                    struct fc_span old_document);
void fc_plan_services_finish(struct fc_plan *plan);

/* -- orphans.c --------------------------------------------------------------------------------- */

/* Finds the sizes of withdrawn services, and adds them to the plan if the options say so. */
enum fc_err fc_plan_find_sizes(struct fc_plan *plan);
/* Adds the findings about services and their sizes. They depend on what else is held. */
enum fc_err fc_plan_find_orphans(struct fc_plan *plan);

#endif
