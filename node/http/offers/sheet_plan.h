/* What an uploaded sheet would change in a feed. The sheet is read on a job thread, which has no
 * replica: a reading notes the keys that it needs, the caller fetches them, and it reads again. */
#ifndef FC_NODE_HTTP_OFFERS_SHEET_PLAN_H
#define FC_NODE_HTTP_OFFERS_SHEET_PLAN_H

#include "node/formats/sheet/sheet.h"
#include "node/http/v1/own_offers.h"
#include "node/http/v1/v1.h"
#include "node/state/sources/feed_sources.h"
#include "store/core/replica/replica.h"
#include "store/derived/rules/validate_document.h"
#include "store/util/arena.h"

enum {
    FC_PLAN_OFFERS_MAX = 5000,
    FC_PLAN_BYTES_MAX = 32 * 1024 * 1024, /* of the documents, old and new */
};

struct fc_planned_offer { /* in the plan's arena */
    enum fc_sheet_change change;
    const char *key, *title, *worksheet;
    uint32_t row;
    struct fc_span document;
    const char *fields; /* the headings of the columns that differ, separated by ", " */
};
struct fc_plan_entry {
    struct fc_hash key_hash;
    struct fc_span document;  /* empty: the feed has none */
    enum fc_rule_kind ruling; /* see fc_api_block_of; this node's takedown counts as a block */
    bool taken_down;
    bool restricted;
    bool moves;      /* to another audience, if it is published */
    bool unreadable; /* it is restricted, and the caller may not read it */
};

struct fc_plan_listed {
    const char *key;
    struct fc_span document;
};

struct fc_sheet_plan { /* start with the inputs set and the rest zero */
    struct fc_span bytes;
    struct fc_sheet_options options;
    const struct fc_feed_sources *sources; /* their entries are not changed */
    struct fc_api_audience audience;

    struct fc_planned_offer *offers;
    size_t offer_count, offer_cap;
    size_t counts[FC_SHEET_CHANGES];
    struct fc_json *problems; /* an open array with the first ones */
    size_t problem_count;
    bool refused;        /* the file as a whole; a problem says why */
    struct fc_hash hash; /* of the changes, with the documents that they replace */

    struct fc_plan_entry *entries; /* the first `sorted` are searched; `fetched` were looked up */
    size_t entry_count, entry_cap, sorted, fetched;
    struct fc_plan_listed *listed; /* entries whose keys begin with `options.base` */
    size_t listed_count, listed_cap;
    bool wants_list, has_list; /* a reading asked for them; the caller has added them all */
    bool stale;                /* a fetch found an entry that the last reading did not know */
    struct fc_hasher hasher;
    struct fc_arena arena, entry_arena, list_arena;
};

/* Reads the sheet. The result is final if no key is left to fetch. FC_E_BOUND: it exceeds the
 * limits above. FC_E_DENIED: it has a restricted offer, and the audience is not specified or the
 * caller may not read it. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_sheet_plan_read(struct fc_sheet_plan *plan);
/* Fetches one of the entries from `fetched` to `entry_count`. Errors as above, and of the store. */
FC_MUST_USE enum fc_err fc_sheet_plan_fetch(struct fc_sheet_plan *plan,
                                            const struct fc_own_feed *feed);
/* Adds an entry of the feed to `listed`, if it belongs there and fits. The same errors. */
FC_MUST_USE enum fc_err fc_sheet_plan_list(struct fc_sheet_plan *plan,
                                           const struct fc_own_feed *feed,
                                           const struct fc_entry *entry);
/* Writes the preview, once, with verdicts unless `rules` is NULL. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_sheet_plan_json(struct fc_json *json, struct fc_sheet_plan *plan,
                                           struct fc_ruleset *rules);
void fc_sheet_plan_finish(struct fc_sheet_plan *plan);

#endif
