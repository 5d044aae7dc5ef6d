#include "node/http/interop/dcat_lookup.h"

#include "store/core/record/restricted.h"
#include "store/index/postings/observer.h"

enum fc_err fc_dcat_http_others_init(struct fc_dcat_http_others *others, struct fc_replica *replica)
{
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    enum fc_err err = FC_OK;
    *others = (struct fc_dcat_http_others){.replica = replica};
    for (size_t i = 0; i < fc_ledger_participant_count(ledger) && err == FC_OK; i++) {
        struct fc_participant participant;
        fc_ledger_participant_at(ledger, i, &participant);
        if (!participant.revocation)
            err = fc_dcat_members_add(&others->members, &participant.certificate->certificate);
    }
    return err;
}

void fc_dcat_http_others_finish(struct fc_dcat_http_others *others)
{
    fc_dcat_members_finish(&others->members);
}

bool fc_dcat_http_shows(const struct fc_replica *replica, const struct fc_hash *participant,
                        const struct fc_entry *entry)
{
    return (entry->status == FC_STATUS_ACTIVE || entry->status == FC_STATUS_DEPRECATED) &&
           entry->state == FC_CONTENT_PRESENT && !fc_restricted_is(entry->key) &&
           !fc_replica_hidden(replica, participant, entry->version);
}

/* The state of find_holder. A key's "holders" are the participants that publish an entry under
 * it. */
struct holder_search {
    const struct fc_dcat_http_others *others;
    const char *key;
    struct fc_hash *best; /* the holder that takes precedence so far; valid if `found` */
    bool found;
};

static enum fc_err consider_holder(void *ctx, const struct fc_hash *participant,
                                   const struct fc_entry *entry)
{
    struct holder_search *search = ctx;
    const struct fc_dcat_members *members = &search->others->members;
    if (!fc_dcat_http_shows(search->others->replica, participant, entry))
        return FC_OK;
    if (!search->found || fc_dcat_members_before(members, search->key, participant, search->best)) {
        *search->best = *participant;
        search->found = true;
    }
    return FC_OK;
}

/* Finds the participant whose entry takes precedence among those with this key. */
static enum fc_err find_holder(void *ctx, const char *key, struct fc_hash *participant)
{
    const struct fc_dcat_http_others *others = ctx;
    struct holder_search search = {.others = others, .key = key, .best = participant};
    struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    enum fc_err err = fc_replica_holders(others->replica, &key_hash, consider_holder, &search);
    return err == FC_OK && !search.found ? FC_E_MISSING : err;
}

struct subject_search {
    const struct fc_replica *replica;
    fc_dcat_entry_visitor *each;
    void *ctx;
};

static enum fc_err report_if_exported(void *ctx, const struct fc_hash *participant,
                                      const struct fc_entry *entry)
{
    const struct subject_search *search = ctx;
    if (!fc_dcat_http_shows(search->replica, participant, entry))
        return FC_OK;
    struct fc_buf key = {}; /* a copy, because the callback reads from the store */
    fc_buf_append(&key, entry->key.data, entry->key.len);
    enum fc_err err = fc_buf_check(&key);
    if (err == FC_OK)
        err = search->each(search->ctx, participant, fc_buf_span(&key));
    fc_buf_finish(&key);
    return err;
}

/* Calls `each` for the exported entries whose document is about `iri`. */
static enum fc_err find_by_subject(void *ctx, const char *iri, fc_dcat_entry_visitor *each,
                                   void *each_ctx)
{
    struct fc_dcat_http_others *others = ctx;
    struct subject_search search = {others->replica, each, each_ctx};
    if (fc_replica_index_state(others->replica) != FC_INDEX_READY) {
        others->behind = true;
        return FC_OK;
    }
    enum fc_err err = fc_asset_index_subject(others->replica, fc_span_str(iri), nullptr,
                                             report_if_exported, &search);
    /* FC_E_BOUND means that the list was cut short; use what was found. */
    return err == FC_E_BOUND ? FC_OK : err;
}

struct fc_dcat_others fc_dcat_http_others(struct fc_dcat_http_others *others)
{
    return (struct fc_dcat_others){&others->members, find_holder, others, find_by_subject};
}

enum fc_err fc_dcat_http_context(void *ctx, const struct fc_hash *publisher, struct fc_span key,
                                 struct fc_buf *content)
{
    struct fc_hash key_hash = fc_key_hash(key);
    return fc_replica_content(ctx, publisher, &key_hash, content);
}
