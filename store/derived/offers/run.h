/* What the parts of a batch share (README.md). Private to this folder. */
#ifndef FC_STORE_DERIVED_OFFERS_RUN_H
#define FC_STORE_DERIVED_OFFERS_RUN_H

#include "store/derived/offers/checks.h"
#include "store/derived/offers/layer.h"
#include "store/derived/offers/pages.h"
#include "store/util/hash_map.h"

/* -- names ------------------------------------------------------------------------------------- */

/* Something that a job can look up. Its scope is a feed, a status list, or one of the constants.
 * Both parts are hashes, so what is found by a name has to be compared. */
struct fc_offer_name {
    uint64_t scope;
    uint32_t id;
};
struct fc_offer_name fc_name_in_feed(const struct fc_hash *participant, uint32_t id);
struct fc_offer_name fc_name_of_key(const struct fc_hash *participant, const char *key);
struct fc_offer_name fc_name_of_subject(const struct fc_hash *participant, const char *subject);
struct fc_offer_name fc_name_of_holder(const struct fc_hash *participant); /* in registers */
bool fc_name_is_holder(struct fc_offer_name name);
struct fc_offer_name fc_name_of_feed(const struct fc_hash *participant); /* a fact */
struct fc_offer_name fc_name_of_issuer(const char *id);                  /* a fact */
struct fc_offer_name fc_name_of_public_evidence(void);                   /* a fact */
struct fc_offer_name fc_name_of_doc(uint32_t doc);
/* Of a credential that a trusted label lists, from fc_key_hash of its id. */
struct fc_offer_name fc_name_of_labelled(const struct fc_hash *id_hash);
struct fc_offer_name fc_name_of_list(const char *issuer, const char *list);
struct fc_offer_name fc_name_of_bit(struct fc_offer_name list, uint32_t index);
/* The short form in which jobs record names. A collision costs a needless job. */
uint32_t fc_name_hash(struct fc_offer_name name);

/* -- the batch --------------------------------------------------------------------------------- */

/* What has changed, and so makes jobs due. The sets of names hold fc_name_hash values. */
struct fc_offer_news {
    struct fc_docs *names, *urgent_names;
    struct fc_docs *docs, *urgent_docs;
};

struct fc_offer_run {
    struct fc_offer_layer
        layers[2]; /* the first is written to; of a view, the public one follows */
    uint32_t layer_count;
    const struct fc_issuer_checks *checks;
    struct fc_issuers issuers;
    struct fc_offer_news news;
    struct fc_desc_cache *meanings; /* may be NULL */
    struct fc_arena arena;          /* for the two caches */
    struct fc_hash_map links, lists;
};
/* `replica` is a public one, or an attached view; its index is ready. Close the run also after an
 * error. `checks` is NULL if no job will run. */
FC_MUST_USE enum fc_err fc_offer_run_open(struct fc_offer_run *run, struct fc_replica *replica,
                                          const struct fc_issuer_checks *checks);
void fc_offer_run_close(struct fc_offer_run *run);
static inline struct fc_offer_layer *fc_run_public_layer(struct fc_offer_run *run)
{
    return &run->layers[run->layer_count - 1];
}
/* NULL: it is no member. */
const struct fc_certificate *fc_offer_run_certificate(const struct fc_offer_run *run,
                                                      const struct fc_hash *participant);
/* Whether a participant's register counts: it is a member, and neither frozen nor contested. */
bool fc_offer_run_in_good_standing(const struct fc_offer_run *run,
                                   const struct fc_hash *participant);

/* What is to be stored for one document. All of it is empty if the document is gone or hidden. */
struct fc_offer_job {
    uint32_t doc;
    struct fc_buf watched;      /* fc_name_hash values: of its own key, then what it looked up */
    struct fc_buf supplement;   /* store/model/description/supplement.h */
    struct fc_buf attestations; /* fc_attestation_pack */
    struct fc_buf evidence;     /* evidence.h */
    struct fc_buf kept_lists;   /* kept_lists.h */
    bool reassembled;           /* the supplement differs from the stored one */
    bool reattested, evidence_changed;
};
void fc_offer_job_watch(struct fc_offer_job *job, struct fc_offer_name name);
void fc_offer_job_finish(struct fc_offer_job *job);
struct fc_page_table fc_watched_table(void);

#endif
