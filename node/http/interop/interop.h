/* What the groups that speak others' protocols share for as long as the server lives: the
 * operator's default policy, and where clients that count their way through a catalogue stood. For
 * any number of threads at once. */
#ifndef FC_NODE_HTTP_INTEROP_INTEROP_H
#define FC_NODE_HTTP_INTEROP_INTEROP_H

#include "node/http/interop/name_index.h"
#include "store/core/ledger/ledger.h"

struct fc_home;
struct fc_interop_setup {
    const struct fc_home *home; /* borrowed; or NULL */
    struct fc_key node_key;
    struct fc_span default_policy;  /* of fc_dsp_policy_load, copied; empty: none */
    const char *contexts;           /* the operator's folder, copied; NULL: none */
    struct fc_cache_budget *budget; /* borrowed; may be NULL */
};
struct fc_interop;
enum fc_err fc_interop_create(const struct fc_interop_setup *setup,
                              struct fc_interop **interop); /* FC_E_NOMEM */
void fc_interop_destroy(struct fc_interop *interop);                    /* NULL is fine */

/* An array of offers in the protocol's form; empty: none is set. */
struct fc_span fc_interop_default_policy(const struct fc_interop *interop);
/* The operator's folder of JSON-LD contexts; "": none. */
const char *fc_interop_contexts(const struct fc_interop *interop);
const struct fc_key *fc_interop_node_key(const struct fc_interop *interop);
/* Who runs this node; false before it is admitted. */
bool fc_interop_operator(const struct fc_interop *interop, const struct fc_ledger *ledger,
                         struct fc_participant *out);
/* Entries by the policies that they name (node/http/dsp/shared_policy_ids.h). */
struct fc_name_index *fc_interop_policy_index(struct fc_interop *interop);
/* Entries by the ids of their resources in CKAN's API. */
struct fc_name_index *fc_interop_resource_index(struct fc_interop *interop);
/* For phrases in CKAN's searches (store/search/run/subset.h). */
struct fc_phrase_checks *fc_interop_phrase_checks(struct fc_interop *interop);

/* How many entries a DCAT catalogue had when its first page was last asked for, so that not every
 * page counts them; false: nobody has asked yet. */
void fc_interop_set_dcat_items(struct fc_interop *interop, uint64_t items);
bool fc_interop_dcat_items(struct fc_interop *interop, uint64_t *items);

/* When the changelog's writer finished its last batch, in Unix milliseconds; UINT64_MAX during a
 * batch. */
void fc_interop_set_log_busy_until(struct fc_interop *interop, uint64_t time_ms);
uint64_t fc_interop_log_busy_until(struct fc_interop *interop);

/* Clients that page by offset alone come back for the next one: the last places are kept, so that
 * nobody counts from the start again. */
enum { FC_INTEROP_PLACES_MAX = 256, FC_INTEROP_RESUME_MS = 10 * 60 * 1000 };
struct fc_interop_place { /* after that entry, in the order of (participant, H(key)) */
    bool placed;          /* false: at the start */
    struct fc_hash participant, key_hash;
};
void fc_interop_remember(struct fc_interop *interop, const struct fc_hash *query, uint64_t offset,
                         const struct fc_interop_place *place, uint64_t now_ms);
/* For a request by offset: the place where a page ended at exactly `offset`, within the last
 * FC_INTEROP_RESUME_MS. Changes to the catalogue move the offsets, so only the first such request
 * continues from there. Returns `offset`, or 0 and the start. */
uint64_t fc_interop_resume(struct fc_interop *interop, const struct fc_hash *query, uint64_t offset,
                           struct fc_interop_place *place, uint64_t now_ms);
/* For a link to an earlier page: the place of the greatest offset known that is not above `offset`,
 * as it was when that page was served; returns that offset. */
uint64_t fc_interop_recall(struct fc_interop *interop, const struct fc_hash *query, uint64_t offset,
                           struct fc_interop_place *place);

/* Filters that are too long to travel in the link to the next page; the least recently kept goes.
 * Without memory it is not kept. */
enum { FC_INTEROP_FILTERS_KEPT = 64 };
void fc_interop_keep_filter(struct fc_interop *interop, const struct fc_hash *hash,
                            struct fc_span filter);
/* Appends it. FC_E_MISSING, FC_E_NOMEM. */
enum fc_err fc_interop_filter(struct fc_interop *interop, const struct fc_hash *hash,
                              struct fc_buf *out);

#endif
