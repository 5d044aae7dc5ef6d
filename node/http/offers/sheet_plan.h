/* The plan of what an uploaded spreadsheet would change in a feed.
 *
 * Rows are compared with the published entries. But the sheet is parsed on a job thread, which
 * cannot read the replica, so planning takes rounds:
 * 1. fc_sheet_plan_read parses the sheet. It records each key that it needs and does not have, and
 * treats that entry as missing for now.
 * 2. On a handler thread, the caller loads those keys with fc_sheet_plan_fetch. If `wants_list` is
 * set, it also passes every entry of the feed to fc_sheet_plan_add_listed, once.
 * 3. If that found anything, the plan is `stale`, and the caller goes back to step 1.
 *
 * An offer's "audience" is who may read it: everyone, or one group. */
#ifndef FC_NODE_HTTP_OFFERS_SHEET_PLAN_H
#define FC_NODE_HTTP_OFFERS_SHEET_PLAN_H

#include "node/formats/sheet/sheet.h"
#include "node/http/v1/own_offers.h"
#include "node/http/v1/v1.h"
#include "node/state/sources/feed_sources.h"
#include "store/core/replica/replica.h"
#include "store/derived/rules/document_validator.h"
#include "store/util/arena.h"

enum {
    FC_PLAN_OFFERS_MAX = 5000,
    FC_PLAN_BYTES_MAX = 32 * 1024 * 1024, /* of the documents, old and new */
};

/* One offer of the sheet. Its strings and document are in the plan's `arena`. */
struct fc_planned_offer {
    enum fc_sheet_change change;
    const char *key, *title, *worksheet;
    uint32_t row;
    struct fc_span document; /* empty unless the offer is added or changed */
    const char *fields;      /* the headings of the columns that differ, separated by ", " */
};

/* What the feed currently has under a key that the sheet uses. */
struct fc_plan_entry {
    struct fc_hash key_hash;
    struct fc_span document; /* empty: the feed has none */
    /* Whether publishing under this key is blocked. It is FC_RULE_BLOCK if the governors have
     * blocked the key, or if this node's operator has taken the entry down. It is FC_RULE_LIFT if a
     * block was lifted and the entry has had no document since. Otherwise it is 0. */
    enum fc_rule_kind ruling;
    bool taken_down; /* its current version is withheld */
    bool restricted;
    bool changes_audience; /* publishing would move it to another audience */
    bool unreadable;       /* it is restricted, and the caller may not read it */
};

/* A published entry that a row may be matched with by content. An offer's key is normally made from
 * its row's ID, or from its title if it has no ID. Matching by content lets the offer keep its key
 * when that ID was reformatted or that title was edited. */
struct fc_plan_listed {
    const char *key;
    struct fc_span document;
};

/* Set the first four members, which are borrowed inputs, and zero the rest. */
struct fc_sheet_plan {
    struct fc_span bytes; /* the uploaded file */
    struct fc_sheet_options options;
    const struct fc_feed_sources *sources; /* entries harvested from these are not changed */
    struct fc_api_audience audience;       /* the audience that the upload asks for, if any */

    /* The results of the last fc_sheet_plan_read. */
    struct fc_planned_offer *offers;
    size_t offer_count, offer_cap;
    size_t counts[FC_SHEET_CHANGES]; /* the number of offers for each enum fc_sheet_change */
    struct fc_json *problems;        /* an open JSON array with the first problems */
    size_t problem_count;
    bool refused; /* the whole file was refused; a problem says why */
    /* A hash of all changes and of the documents that they replace. It shows whether a later upload
     * would still do what its preview showed. */
    struct fc_hash hash;

    /* One element for each key that the sheet needs. The array has three consecutive ranges:
     * - up to `sorted_count`, the keys of earlier rounds, which are loaded and sorted by key hash;
     * - up to `fetched_count`, keys that this round has asked for and that have been loaded since;
     * - up to `entry_count`, keys that are still to be loaded. */
    struct fc_plan_entry *entries;
    size_t entry_count, entry_cap, sorted_count, fetched_count;
    struct fc_plan_listed *listed; /* entries whose keys begin with `options.base` */
    size_t listed_count, listed_cap;
    /* Whether reading the sheet has asked for `listed`, and whether the caller has filled it. */
    bool wants_list, has_list;
    bool stale;              /* something was loaded that the last read did not know */
    struct fc_hasher hasher; /* computes `hash` during a read */
    struct fc_arena arena, entry_arena, list_arena; /* for `offers`, `entries` and `listed` */
};

/* Reads the sheet. The result is final if no key is left to fetch. Returns FC_E_BOUND if the sheet
 * exceeds the limits above, FC_E_NOMEM, or FC_E_DENIED if it has a restricted offer and either no
 * audience is specified or the caller may not read the offer. */
enum fc_err fc_sheet_plan_read(struct fc_sheet_plan *plan);

/* Loads the next entry; call it while `fetched_count` is less than `entry_count`. Returns
 * FC_E_BOUND, FC_E_NOMEM or the store's errors. */
enum fc_err fc_sheet_plan_fetch(struct fc_sheet_plan *plan, const struct fc_own_feed *feed);

/* Adds an entry of the feed to `listed`, if its key begins with `options.base` and the list is not
 * full. Returns FC_E_NOMEM or the store's errors. */
enum fc_err fc_sheet_plan_add_listed(struct fc_sheet_plan *plan, const struct fc_own_feed *feed,
                                     const struct fc_entry *entry);

/* Writes the preview, with verdicts unless `rules` is NULL. May be called only once. Fails with
 * FC_E_NOMEM. */
enum fc_err fc_sheet_plan_json(struct fc_json *json, struct fc_sheet_plan *plan,
                               struct fc_ruleset *rules);
void fc_sheet_plan_finish(struct fc_sheet_plan *plan);

#endif
