#include "store/derived/offers/run.h"

#include "store/derived/offers/tables/names.h"
enum { WATCHED_PAGE_BITS = 6 };

enum fc_err fc_offer_run_open(struct fc_offer_run *run, struct fc_replica *replica,
                              const struct fc_issuer_checks *checks)
{
    struct fc_offer_triggers *triggers = &run->triggers;
    /* A `derived` replica is a private view, and its `source` is the public replica. */
    *run = (struct fc_offer_run){
        .layer_count = replica->derived ? 2 : 1,
        .checks = checks,
        .triggers = {fc_docs_create(), fc_docs_create(), fc_docs_create(), fc_docs_create()}};
    if (!triggers->names || !triggers->urgent_names || !triggers->docs || !triggers->urgent_docs)
        return FC_E_NOMEM;
    enum fc_err err = fc_layer_open(&run->layers[0], replica);
    if (err == FC_OK && replica->derived)
        err = fc_layer_open(&run->layers[1], replica->source);
    if (err == FC_OK)
        err = fc_issuers_in_force(fc_offer_run_public_layer(run)->replica, &run->issuers);
    if (err != FC_OK)
        return err;
    return fc_mirrors_in_force(fc_offer_run_public_layer(run)->replica, &run->mirrors);
}

enum fc_err fc_offer_run_load_identities(struct fc_offer_run *run)
{
    struct fc_replica *public = fc_offer_run_public_layer(run)->replica;
    run->holders.ledger = public->ledger;
    run->holders.identities = &run->identities;
    return fc_identities_refresh(public, &run->identities);
}

void fc_offer_run_close(struct fc_offer_run *run)
{
    fc_layer_close(&run->layers[1]);
    fc_layer_close(&run->layers[0]);
    fc_issuers_finish(&run->issuers);
    fc_mirrors_finish(&run->mirrors);
    fc_identities_finish(&run->identities);
    fc_holder_matcher_finish(&run->holders);
    fc_docs_destroy(run->triggers.names);
    fc_docs_destroy(run->triggers.urgent_names);
    fc_docs_destroy(run->triggers.docs);
    fc_docs_destroy(run->triggers.urgent_docs);
    fc_hash_map_finish(&run->links);
    fc_hash_map_finish(&run->lists);
    fc_hash_map_finish(&run->services);
    fc_hash_map_finish(&run->titles);
    fc_hash_map_finish(&run->plain_services);
    fc_arena_finish(&run->arena);
}

const struct fc_certificate *fc_offer_run_certificate(const struct fc_offer_run *run,
                                                      const struct fc_hash *participant)
{
    struct fc_participant member;
    if (fc_ledger_participant(run->layers[0].replica->ledger, participant, &member) != FC_OK)
        return nullptr;
    return &member.certificate->certificate;
}

bool fc_offer_run_in_good_standing(const struct fc_offer_run *run,
                                   const struct fc_hash *participant)
{
    const struct fc_ledger *ledger = run->layers[0].replica->ledger;
    struct fc_participant member;
    return fc_ledger_participant(ledger, participant, &member) == FC_OK && !member.revocation &&
           !member.contested && !member.recovery_frozen &&
           !fc_ledger_pin_may_expel(ledger, participant);
}

void fc_offer_job_watch(struct fc_offer_job *job, struct fc_offer_name name)
{
    const uint32_t hash = fc_offer_name_hash(name);
    fc_buf_append(&job->watched, &hash, sizeof hash);
}

const struct fc_certificate *fc_offer_run_watch_member(const struct fc_offer_run *run,
                                                       struct fc_offer_job *job,
                                                       const struct fc_hash *participant)
{
    fc_offer_job_watch(job, fc_offer_name_of_feed(participant));
    fc_offer_job_watch(job, fc_offer_name_of_identities());
    return fc_offer_run_certificate(run, participant);
}

bool fc_offer_run_speaks_for(const struct fc_offer_run *run, const struct fc_certificate *member,
                             const char *id)
{
    if (run->checks->speaks_for(member->url, id))
        return true;
    const struct fc_hash *owner = fc_identities_owner_of_iri(&run->identities, id);
    return owner && fc_hash_eq(owner, &member->participant);
}

void fc_offer_job_finish(struct fc_offer_job *job)
{
    fc_buf_finish(&job->watched);
    fc_buf_finish(&job->supplement);
    fc_buf_finish(&job->attestations);
    fc_buf_finish(&job->withdrawn_claims);
    fc_buf_finish(&job->evidence);
    fc_buf_finish(&job->kept_lists);
}

struct fc_page_table fc_offer_watched_table(void)
{
    return (struct fc_page_table){fc_offer_key(FC_OFFER_ROW_WATCHED), WATCHED_PAGE_BITS};
}
