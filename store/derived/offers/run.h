/* The state that is needed to process offers. This header is private to its folder.
 *
 * A job processes one document of the search index. It copies the statements of the entries that
 * the document links (the supplement), verifies any labels, status lists or register row in it (the
 * evidence), and finds its attestations. The job also "watches" everything that it looks up, by
 * recording a hashed name for it (names.h).
 *
 * A run holds what a group of jobs or a query shares: snapshots of the replicas, the trusted
 * issuers, and caches. */
#ifndef FC_STORE_DERIVED_OFFERS_RUN_H
#define FC_STORE_DERIVED_OFFERS_RUN_H

#include "store/derived/offers/checks.h"
#include "store/derived/offers/issuers/holder_match.h"
#include "store/derived/offers/issuers/mirrors.h"
#include "store/derived/offers/tables/layer.h"
#include "store/derived/offers/tables/names.h"
#include "store/derived/offers/tables/pages.h"
#include "store/derived/offers/tables/watch_filters.h"
#include "store/util/hash_map.h"

/* Changes that call for further jobs. The documents in `docs` need a job, and so does every
 * document that watches a name in `names`. The urgent sets work in the same way, but their jobs run
 * first. The sets of names use struct fc_docs as a plain set of 32-bit numbers, and hold
 * fc_offer_name_hash values. */
struct fc_offer_triggers {
    struct fc_docs *names, *urgent_names;
    struct fc_docs *docs, *urgent_docs;
};

struct fc_offer_run {
    /* Each layer is a snapshot of one replica. The first is the replica whose offers are processed.
     * If that is a private view, which holds decrypted restricted offers, the second is the public
     * replica. */
    struct fc_offer_layer layers[2];
    uint32_t layer_count;
    const struct fc_issuer_checks *checks;
    struct fc_issuers issuers;
    struct fc_mirrors mirrors;
    /* Only fc_offer_run_load_identities sets these two, because most runs need neither. */
    struct fc_identities identities;
    struct fc_holder_matcher holders;
    struct fc_offer_triggers triggers;
    struct fc_desc_cache *description_cache; /* may be NULL */
    struct fc_watch_filters *watch_filters;  /* may be NULL */
    struct fc_arena arena;                   /* backs the caches */
    /* Caches of links, status lists, the services of sizes, and titles. `plain_services` has those
     * services that unresolved_links.c has examined. */
    struct fc_hash_map links, lists, services, titles, plain_services;
};

/* Opens a run on a public replica or an attached view, whose index must be ready. `checks` may be
 * NULL if no job will run. Close the run even after a failure. */
enum fc_err fc_offer_run_open(struct fc_offer_run *run, struct fc_replica *replica,
                              const struct fc_issuer_checks *checks);
void fc_offer_run_close(struct fc_offer_run *run);

/* Call it before a job runs or an offer is attested. Returns FC_E_NOMEM or a store error. */
enum fc_err fc_offer_run_load_identities(struct fc_offer_run *run);

static inline struct fc_offer_layer *fc_offer_run_public_layer(struct fc_offer_run *run)
{
    return &run->layers[run->layer_count - 1];
}

/* Returns a participant's certificate, borrowed from the ledger, or NULL if it is not a member. */
const struct fc_certificate *fc_offer_run_certificate(const struct fc_offer_run *run,
                                                      const struct fc_hash *participant);

/* Returns whether a participant's register counts. The participant must be a member that is not
 * revoked, not contested, and not frozen by conflicting key recoveries. If the charter is disputed,
 * it must also stay a member however the dispute is resolved. */
bool fc_offer_run_in_good_standing(const struct fc_offer_run *run,
                                   const struct fc_hash *participant);

/* What is to be stored for one document. All of it is empty if the document is gone or hidden. */
struct fc_offer_job {
    uint32_t doc;
    struct fc_buf watched; /* fc_offer_name_hash values: of its own key, then what it looked up */
    struct fc_buf supplement;          /* the linked entries, packed by fc_supplement_append */
    struct fc_buf attestations;        /* packed by fc_attestation_pack */
    struct fc_buf withdrawn_claims;    /* packed by fc_withdrawn_claims_pack */
    struct fc_buf evidence;            /* packed by fc_evidence_append */
    struct fc_buf kept_lists;          /* status lists of which the replica is to keep a copy */
    bool reassembled;                  /* the supplement differs from the stored one */
    bool reattested, evidence_changed; /* the attestations, or the evidence, differ */
};

/* Adds a name to the job's watch list, so that the job runs again when what it names changes. */
void fc_offer_job_watch(struct fc_offer_job *job, struct fc_offer_name name);
void fc_offer_job_finish(struct fc_offer_job *job);

/* As fc_offer_run_certificate. The job also watches the member's name, URL and identities. */
const struct fc_certificate *fc_offer_run_watch_member(const struct fc_offer_run *run,
                                                       struct fc_offer_job *job,
                                                       const struct fc_hash *participant);

/* Returns whether a DID or URL is a member's own, by its certificate or its identities. */
bool fc_offer_run_speaks_for(const struct fc_offer_run *run, const struct fc_certificate *member,
                             const char *id);

/* Returns the table that stores the jobs' watch lists. */
struct fc_page_table fc_offer_watched_table(void);

#endif
