/* The plan of a change to a feed, and its review. Every way in builds one, and only what the plan
 * releases is signed. docs/publish/review.md has the table of hazards.
 *
 * The caller adds its changes, calls fc_plan_review, and may accept hazards. fc_plan_release then
 * gives it all that is not held, in the order in which it must be signed. A held change leaves its
 * entry as it is. A large plan is kept in temporary files.
 *
 * Unless stated otherwise, functions return the feed's errors or FC_E_NOMEM. */
#ifndef FC_NODE_CONTROL_CHANGE_PLAN_H
#define FC_NODE_CONTROL_CHANGE_PLAN_H

#include "node/control/change/deletion_limit.h"
#include "node/control/change/feed.h"
#include "node/control/restricted/audience.h"
#include "node/control/rpc/labels/label_losses.h"
#include "node/formats/hazards/findings.h"

/* What the changes were made from. That decides which hazards hold them, and which only warn. */
enum fc_plan_input {
    FC_PLAN_DOCUMENTS, /* their author's exact statements */
    FC_PLAN_FORM,      /* one document, for whose review the sender has asked */
    FC_PLAN_ROWS,      /* a sheet or a price list */
    FC_PLAN_CATALOGUE, /* an imported catalogue */
    FC_PLAN_RECORDS,   /* a harvested catalogue, or harvested credentials */
    FC_PLAN_DELETIONS, /* entries that the user has named, or that have left a source */
    FC_PLAN_OWN,       /* what fedcat writes itself, or copies as it is */
};

enum fc_change_effect {
    FC_CHANGE_NEW = 1,
    FC_CHANGE_EDITS = 2, /* the entry exists */
    FC_CHANGE_MOVES = 4, /* to another audience */
};

struct fc_change { /* the strings are borrowed; all but the key may be NULL when it is added */
    enum fc_op_kind kind;
    const char *key;
    const char *media_type;
    struct fc_span document; /* of a put. If it is empty, the entry only changes its audience */
    enum fc_status status;   /* to set, or of a new entry */

    const char *place; /* the file that it was read from, with the line if that is known */
    /* Of a row of a sheet. `fields` has the heading of each column that differs, followed by
     * FC_CHANGE_FIELD_END. */
    const char *title, *worksheet, *fields;
    uint32_t row;
    bool names_its_entry; /* it has an export token or no title, so it cannot mean another offer */

    bool is_absent; /* the feed lacks the key in the plan's audience; that spares a question */

    /* Set by the plan: */
    struct fc_hash key_hash;
    unsigned effects;  /* a set of enum fc_change_effect; 0 if the put changes nothing */
    const char *group; /* its audience afterwards; NULL: everyone */
    uint8_t stage;     /* changes of a later stage must not be signed before those of an earlier */
};

enum { FC_PLAN_PUT_STAGES = 3, FC_PLAN_STAGES = 5 }; /* the puts come first */
enum { FC_CHANGE_FIELD_END = '\x1f' };

typedef enum fc_err fc_change_visit(void *ctx, const struct fc_change *change);

struct fc_plan_options { /* the pointers are borrowed */
    enum fc_plan_input input;
    struct fc_audience audience; /* only its `group`, `is_public` and `otherwise` count */
    fc_hazards accepted;
    bool with_sizes; /* a service that is deleted or restricted takes its sizes along */
    bool is_strict;  /* any hold stops everything */
    /* The caller may not read restricted offers, so no finding tells what they say. */
    bool is_outsider;
    uint64_t now_ms;

    /* What the input's reader has found; may be NULL. It may grow until the review. */
    const struct fc_hazard_findings *input_findings;
    /* A source is being harvested. Otherwise entries of sources are protected, if `home` is set. */
    bool is_harvest;
    const struct fc_home *home;
    struct fc_key feed_key;

    /* Whether the input lacks an entry that it was expected to have. If this is NULL, that is true
     * of all keys that were not added to the plan. */
    bool (*lacks)(void *ctx, const char *key);
    void *lacks_ctx;
    bool lacks_nothing; /* `lacks` would always be false */
    /* Receives remarks on ordinary changes, for a dry run. May be NULL. */
    void (*remark)(void *ctx, const char *key, const char *text);
    void *remark_ctx;
};

struct fc_plan;

/* The plan borrows the feed. */
enum fc_err fc_plan_create(struct fc_plan_feed *feed, const struct fc_plan_options *options,
                           struct fc_plan **plan);
void fc_plan_destroy(struct fc_plan *plan); /* NULL is fine */
struct fc_plan_feed *fc_plan_feed_of(const struct fc_plan *plan);
const struct fc_plan_options *fc_plan_options_of(const struct fc_plan *plan);

/* -- building it ------------------------------------------------------------------------------- */

/* Lets a large input be signed while it is read: from now on, a put that nothing later can affect
 * goes to `each` at once, and is not released again. */
void fc_plan_stream(struct fc_plan *plan, fc_change_visit *each, void *ctx);

/* Copies a change. Returns FC_E_KNOWN if the plan has its key. */
enum fc_err fc_plan_add(struct fc_plan *plan, const struct fc_change *change);
/* Notes that the input has this key, but leaves its entry as it is. */
enum fc_err fc_plan_keep(struct fc_plan *plan, const struct fc_hash *key_hash);
/* Returns the place of the change with this key, "" if it has none, or NULL if the plan lacks the
 * key. It is valid until the plan changes. */
const char *fc_plan_place(const struct fc_plan *plan, const struct fc_hash *key_hash);
/* Adds a finding about a change of the plan. */
enum fc_err fc_plan_report(struct fc_plan *plan, const struct fc_hazard_finding *finding);
/* Notes that the input seems to edit a restricted offer that it does not name. */
void fc_plan_note_restricted(struct fc_plan *plan);
/* Finds the hazard "deletes" if the limit does not allow deleting `gone` of `total` entries. Call
 * it after adding those deletions. `example` is one of their keys. */
enum fc_err fc_plan_limit_deletions(struct fc_plan *plan, const struct fc_deletion_limit *limit,
                                    uint64_t gone, uint64_t total, const char *example);

/* -- reviewing it ------------------------------------------------------------------------------ */

/* Finds the hazards of the puts, so that the caller can decide on deletions. No put may follow.
 * fc_plan_review does this if the caller has not. */
enum fc_err fc_plan_check_puts(struct fc_plan *plan);
/* The entries that new ones seem to duplicate. See fc_plan_protects. */
const struct fc_hash *fc_plan_duplicated(const struct fc_plan *plan, size_t *count);

/* Finds all other hazards, and decides what is held. Nothing may be added afterwards. */
enum fc_err fc_plan_review(struct fc_plan *plan);
/* Decides again with more hazards accepted. */
enum fc_err fc_plan_accept(struct fc_plan *plan, fc_hazards hazards);
/* Holds everything, because the input has a fault and the user has asked for strictness. */
void fc_plan_stop(struct fc_plan *plan);

/* -- its result -------------------------------------------------------------------------------- */

fc_hazards fc_plan_holds(const struct fc_plan *plan); /* the hazards that hold something */
bool fc_plan_is_stopped(const struct fc_plan *plan);  /* nothing is released */
/* Whether the change of this key is held, or a held change needs its entry to stay. */
bool fc_plan_protects(const struct fc_plan *plan, const struct fc_hash *key_hash);

struct fc_plan_finding {              /* borrowed for the callback */
    struct fc_hazard_finding finding; /* with `problem.warning` set unless it holds its change */
    const char *place;                /* of that change; may be "" */
    enum fc_op_kind kind;             /* likewise; 0 if it concerns the whole plan */
    bool is_first;                    /* of the findings that hold this change */
    /* It concerns an entry that is not public, so it must stay out of logs and public reports. */
    bool is_private;
    uint64_t sizes; /* of "orphans": how many `with_sizes` would take along */
};

typedef void fc_plan_finding_visit(void *ctx, const struct fc_plan_finding *finding);

void fc_plan_each_finding(const struct fc_plan *plan, fc_plan_finding_visit *each, void *ctx);
void fc_plan_finding_json(struct fc_json *json, const struct fc_plan_finding *finding);
enum { FC_PLAN_LISTED_MAX = 1000 }; /* holds in JSON, and as many warnings */
/* Writes the member "hazards" into an open object, unless it would be empty. */
void fc_plan_findings_json(struct fc_json *json, const struct fc_plan *plan);

/* The position of a release; all zero is its start. */
struct fc_plan_cursor {
    uint8_t stage;
    fc_plan_audience audience;
    size_t item;
};

/* Returns the next change to sign, or false at the end. Its strings are valid until the plan
 * changes. Within a stage, the changes for one audience are adjacent. */
bool fc_plan_release(const struct fc_plan *plan, struct fc_plan_cursor *cursor,
                     struct fc_change *out);
/* The audience that the request for a released change must state. */
struct fc_audience fc_plan_audience_of(const struct fc_plan *plan, const struct fc_change *change);
struct fc_op fc_change_op(const struct fc_change *change); /* it borrows the strings */

/* Visits the changes that would be released if nothing stopped the plan, in the order of the input.
 * An error of `each` is returned. */
enum fc_err fc_plan_each(const struct fc_plan *plan, fc_change_visit *each, void *ctx);
/* How many puts turned out to change nothing. */
uint64_t fc_plan_unchanged(const struct fc_plan *plan);
/* Adds the labels that the released changes would end. A failure only leaves some out. */
void fc_plan_label_losses(struct fc_plan *plan, struct fc_label_losses *losses);

#endif
