/* The job has two steps. First it verifies each label, status list or register row in the document
 * (the carrier), and files the outcome as evidence under a hashed name (names.h) that the offers
 * concerned look up.
 *
 * Then, if that evidence differs from what is stored, it makes those offers due through
 * `run->triggers`. Offers that have had a job watch the names that they looked up, so reporting the
 * names is enough. The others are searched for. Urgent triggers put an offer at the front of the
 * next batch. */
#include "store/derived/offers/evidence_job.h"

#include "store/derived/offers/evidence.h"
#include "store/derived/offers/kept_lists.h"
#include "store/derived/offers/row_source.h"
#include "store/derived/offers/trust.h"

enum { URGENT_BITS_MAX = 65536 }; /* revoked labels whose offers are taken first */

/* Selects the offers that a piece of evidence is about. An offer that has had no job yet watches no
 * names, so it has to be searched for. */
struct offer_selector {
    enum { KEY_ANYWHERE, KEY_IN_FEED, SUBJECT_IN_FEED, WHOLE_FEED } by;
    struct fc_hash participant;
    const char *id; /* the key or subject; NULL for WHOLE_FEED */
};

/* The state of the job for one document that carries evidence. */
struct carrier {
    struct fc_offer_run *run;
    struct fc_offer_job *job;
    const struct fc_stored_entry *stored;
    struct fc_arena *arena;
    struct fc_buf wanted;  /* an array of struct offer_selector */
    struct fc_buf revoked; /* name hashes of the bits that its status lists set */
};

/* Adds evidence to the job, under the name by which the selected offers look it up. Also saves the
 * selector, so that schedule_affected_offers can find these offers. */
static void file_evidence(struct carrier *carrier, struct fc_evidence_row evidence,
                          struct offer_selector wanted)
{
    const struct fc_hash id_hash = fc_key_hash(fc_span_str(wanted.id ? wanted.id : ""));
    switch (wanted.by) {
    case KEY_ANYWHERE:
        evidence.name = fc_offer_name_of_labelled(&id_hash);
        break;
    case KEY_IN_FEED:
        evidence.name = fc_offer_name_in_feed(&wanted.participant, fc_get_be32(id_hash.b));
        break;
    case SUBJECT_IN_FEED:
        evidence.name = fc_offer_name_of_subject(&wanted.participant, wanted.id);
        break;
    case WHOLE_FEED:
        evidence.name = fc_offer_name_of_holder(&wanted.participant);
        break;
    }
    fc_evidence_append(&carrier->job->evidence, &evidence);
    fc_buf_append(&carrier->wanted, &wanted, sizeof wanted);
}

/* -- labels and lists -------------------------------------------------------------------------- */

/* Files a label under each offer that it lists. A trusted label applies to offers in any feed. An
 * untrusted one is filed only for its own feed, so forgeries elsewhere cost an offer nothing. */
static void add_label(struct carrier *carrier, const struct fc_signed_credential *credential,
                      const struct fc_label *label, const struct fc_trust *trust)
{
    struct fc_evidence_row evidence = {.digest = credential->digest,
                                       .kind = FC_EVIDENCE_LABEL,
                                       .problem = trust->problem,
                                       .from_ms = trust->from_ms,
                                       .until_ms = trust->until_ms};
    const struct fc_hash *own_feed = &carrier->stored->participant;
    const bool trusted = trust->problem == FC_PROBLEM_NONE;
    bool lists_offer = false;
    for (uint32_t i = 0; i < label->item_count; i++) {
        const struct fc_label_item *item = &label->items[i];
        if (!item->may_be_offer && !item->is_unclear)
            continue;
        lists_offer = true;
        evidence.problem = trusted && item->is_unclear ? FC_PROBLEM_NOT_UNDERSTOOD : trust->problem;
        evidence.listed = fc_get_be32(item->digest.b);
        file_evidence(
            carrier, evidence,
            (struct offer_selector){trusted ? KEY_ANYWHERE : KEY_IN_FEED, *own_feed, item->id});
    }

    /* A label that lists no offer by digest cannot count. It is filed under its subject, so that
     * the offer with that key or subject can show why. */
    if (lists_offer || !label->subject)
        return;
    evidence.problem = trusted ? FC_PROBLEM_NO_DIGEST : trust->problem;
    file_evidence(carrier, evidence,
                  (struct offer_selector){KEY_IN_FEED, *own_feed, label->subject});
    file_evidence(carrier, evidence,
                  (struct offer_selector){SUBJECT_IN_FEED, *own_feed, label->subject});
}

/* Adds the names of a status list's set bits to `carrier->revoked`, and returns their number. An
 * offer watches the bit that would revoke its label, so these names find the offers that must be
 * checked first. */
static size_t collect_set_bits(struct carrier *carrier, struct fc_offer_name list,
                               struct fc_span bits)
{
    size_t count = 0;
    for (size_t byte = 0; byte < bits.len && count < URGENT_BITS_MAX; byte++) {
        for (size_t index = 8 * byte; bits.data[byte] != 0 && index < 8 * (byte + 1); index++) {
            if (!fc_trust_list_bit(bits, index))
                continue;
            const uint32_t hash = fc_offer_name_hash(fc_offer_name_of_bit(list, (uint32_t)index));
            fc_buf_append(&carrier->revoked, &hash, sizeof hash);
            count++;
        }
    }
    return count;
}

/* Adds a trusted status list. If it sets any bit, the replica also keeps its own copy. */
static enum fc_err add_list(struct carrier *carrier, const struct fc_signed_credential *credential,
                            const struct fc_list_credential *list, const struct fc_trust *trust)
{
    const struct fc_evidence_row evidence = {
        .name = fc_offer_name_of_list(credential->issuer, credential->id),
        .digest = credential->digest,
        .kind = FC_EVIDENCE_LIST,
        .from_ms = trust->from_ms,
        .until_ms = trust->until_ms};
    struct fc_buf bits = {};
    const enum fc_err err = carrier->run->checks->decode_list(list->encoded, &bits);
    if (err == FC_OK)
        fc_evidence_append(&carrier->job->evidence, &evidence);
    if (err == FC_OK && collect_set_bits(carrier, evidence.name, fc_buf_span(&bits)) > 0)
        fc_kept_list_append(&carrier->job->kept_lists,
                            &(struct fc_kept_list){evidence.name, evidence.digest, trust->from_ms,
                                                   credential->bytes});
    fc_buf_finish(&bits);
    return err == FC_E_NOMEM ? err : FC_OK;
}

static enum fc_err check_credential(struct carrier *carrier,
                                    const struct fc_signed_credential *credential)
{
    struct fc_list_credential list;
    struct fc_label label = {};
    struct fc_trust trust;
    const bool is_list = fc_list_credential_read(credential, &list);
    enum fc_err err = is_list ? FC_OK : fc_label_read(credential, carrier->arena, &label);
    if (err == FC_OK)
        err = fc_trust_check(carrier->run, credential, &trust);
    if (err != FC_OK)
        return err == FC_E_FORMAT ? FC_OK : err;

    if (credential->issuer)
        fc_offer_job_watch(carrier->job, fc_offer_name_of_issuer(credential->issuer));
    if (!is_list)
        add_label(carrier, credential, &label, &trust);
    else if (trust.problem == FC_PROBLEM_NONE)
        return add_list(carrier, credential, &list, &trust);
    return FC_OK;
}

static enum fc_err check_credentials(struct carrier *carrier)
{
    struct fc_signed_credentials all;
    enum fc_err err = fc_signed_credentials_read(carrier->stored->content, carrier->arena, &all);
    for (uint32_t i = 0; i < all.count && err == FC_OK; i++)
        err = check_credential(carrier, &all.items[i]);
    return err;
}

/* -- registers --------------------------------------------------------------------------------- */

static enum fc_attestation_problem problem_of_row(const struct carrier *carrier,
                                                  const struct fc_row_source *source,
                                                  const struct fc_register_row *row)
{
    const struct fc_issuer *issuer = source->issuer;
    if (!fc_issuer_may_attest(issuer, row->scheme))
        return FC_PROBLEM_SCHEME;
    if (fc_hash_eq(&row->holder, &issuer->participant))
        return FC_PROBLEM_OWN_OFFER;
    if (row->withdrawn || carrier->stored->entry.status != FC_STATUS_ACTIVE)
        return row->absent ? FC_PROBLEM_ABSENT : FC_PROBLEM_WITHDRAWN;
    if (!fc_offer_run_in_good_standing(carrier->run, &issuer->participant))
        return FC_PROBLEM_ISSUER_FROZEN;
    return row->list && source->mirror.until_ms == 0 ? FC_PROBLEM_LIST_UNCHECKED : FC_PROBLEM_NONE;
}

static enum fc_err find_holder(struct carrier *carrier, struct fc_register_row *row)
{
    struct fc_hash holder;
    if (!fc_hash_is_zero(&row->holder))
        return FC_OK;
    fc_offer_job_watch(carrier->job, fc_offer_name_of_identities());
    fc_offer_job_watch(carrier->job, fc_offer_name_of_members());
    const enum fc_err err = fc_holder_match(&carrier->run->holders, row, &holder);
    row->holder = holder;
    return err;
}

/* A row is ignored unless it is public, in the feed of a listed issuer or mirror, and about a
 * member. A run with two layers belongs to a private view, whose entries are not public. */
static enum fc_err check_register_row(struct carrier *carrier)
{
    struct fc_register_row row;
    struct fc_row_source source;
    if (carrier->run->layer_count > 1)
        return FC_OK;
    enum fc_err err = fc_row_source_read(carrier->run, carrier->job, carrier->stored,
                                         carrier->arena, &row, &source);
    if (err == FC_OK)
        err = find_holder(carrier, &row);
    if (err != FC_OK || fc_hash_is_zero(&row.holder))
        return err == FC_E_MISSING ? FC_OK : err;

    struct fc_evidence_row evidence = {.digest =
                                           fc_row_evidence_digest(carrier->stored, &row.holder),
                                       .kind = FC_EVIDENCE_REGISTER,
                                       .problem = problem_of_row(carrier, &source, &row),
                                       .listed = (uint32_t)(source.mirror.until_ms / 1000)};
    fc_register_row_period(&row, &evidence.from_ms, &evidence.until_ms);
    for (uint32_t i = 0; !row.list && i < row.offer_count; i++)
        file_evidence(carrier, evidence,
                      (struct offer_selector){KEY_IN_FEED, row.holder, row.offers[i].key});
    /* A withdrawal may also concern an offer under a key that the row does not know. */
    if (row.list || row.offer_count == 0 ||
        fc_attestation_is_withdrawal(&(struct fc_attestation){.problem = evidence.problem}))
        file_evidence(carrier, evidence, (struct offer_selector){WHOLE_FEED, row.holder, nullptr});
    return FC_OK;
}

/* -- the offers that it concerns --------------------------------------------------------------- */

struct key_search {
    struct fc_offer_run *run;
    struct fc_hash key_hash;
};

static enum fc_err schedule_by_key(const struct key_search *search, uint32_t generation)
{
    uint32_t doc;
    const enum fc_err err = fc_layer_find(search->run->layers, generation, &search->key_hash, &doc);
    if (err == FC_OK)
        fc_docs_add(search->run->triggers.urgent_docs, doc);
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err schedule_by_key_in_feed(void *ctx, const struct fc_replica_row *row)
{
    return schedule_by_key(ctx, row->feed.generation);
}

static enum fc_err schedule_by_subject(struct fc_offer_run *run, uint32_t generation,
                                       uint32_t subject)
{
    uint32_t docs[FC_SAME_SUBJECT_MAX], count;
    const enum fc_err err =
        fc_layer_find_by_subject(run->layers, generation, subject, docs, &count);
    fc_docs_add_many(run->triggers.urgent_docs, docs, count);
    return err;
}

/* Makes a whole feed due, except its supporting entries, such as addresses and prices. */
static enum fc_err schedule_feed(struct fc_offer_run *run, uint32_t generation)
{
    struct fc_docs *docs = nullptr;
    const enum fc_err err = fc_layer_feed_docs(run->layers, generation, &docs);
    if (err == FC_OK) {
        fc_docs_minus(docs, run->layers[0].supporting);
        fc_docs_or(run->triggers.docs, docs);
    }
    fc_docs_destroy(docs);
    return err;
}

/* Makes the selected offers due. The index identifies a feed by its generation, which is 0 if the
 * replica has no such feed. */
static enum fc_err schedule_selected(struct fc_offer_run *run, const struct offer_selector *wanted)
{
    struct key_search search = {run, fc_key_hash(fc_span_str(wanted->id ? wanted->id : ""))};
    uint32_t generation;
    if (wanted->by == KEY_ANYWHERE)
        return fc_replica_rows_each(run->layers[0].replica, schedule_by_key_in_feed, &search);
    const enum fc_err err = fc_layer_generation(run->layers, &wanted->participant, &generation);
    if (err != FC_OK || generation == 0)
        return err;
    if (wanted->by == SUBJECT_IN_FEED)
        return schedule_by_subject(run, generation,
                                   fc_offer_name_of_subject(&wanted->participant, wanted->id).id);
    if (wanted->by == KEY_IN_FEED)
        return schedule_by_key(&search, generation);
    return schedule_feed(run, generation);
}

/* Makes the offers due that watch the name of any row in `list`, which is one document's encoded
 * evidence. They normally become urgent. But a status list, or a register's row about a whole
 * participant, may concern thousands of offers. Those are only made due, so that they do not delay
 * evidence for a single offer. */
static void schedule_watchers(struct fc_offer_run *run, struct fc_span list)
{
    struct fc_evidence_row row;
    while (fc_evidence_next(&list, &row)) {
        const bool affects_many = row.kind == FC_EVIDENCE_LIST || fc_offer_name_is_holder(row.name);
        fc_docs_add(affects_many ? run->triggers.names : run->triggers.urgent_names,
                    fc_offer_name_hash(row.name));
    }
}

/* Compares the document's evidence with what its last job stored in its CARRIED row. If they
 * differ, makes the offers due that the old or the new evidence concerns. */
static enum fc_err schedule_affected_offers(struct carrier *carrier)
{
    struct fc_offer_run *run = carrier->run;
    struct fc_offer_job *job = carrier->job;
    struct fc_span before;
    enum fc_err err = fc_offer_row_get(
        run->layers[0].txn, fc_offer_key_numbered(FC_OFFER_ROW_CARRIED, job->doc), &before);
    job->evidence_changed = !fc_span_eq(before, fc_buf_span(&job->evidence));
    if (err != FC_OK || !job->evidence_changed)
        return err;

    schedule_watchers(run, before);
    schedule_watchers(run, fc_buf_span(&job->evidence));
    if (carrier->revoked.len > 0)
        fc_docs_add_many(run->triggers.urgent_names,
                         (const uint32_t *)(void *)carrier->revoked.data,
                         carrier->revoked.len / sizeof(uint32_t));
    const struct offer_selector *wanted =
        (const struct offer_selector *)(void *)carrier->wanted.data;
    for (size_t i = 0; i < carrier->wanted.len / sizeof *wanted && err == FC_OK; i++)
        err = schedule_selected(run, &wanted[i]);
    return err;
}

enum fc_err fc_evidence_job_run(struct fc_offer_run *run, struct fc_offer_job *job,
                                const struct fc_stored_entry *stored, struct fc_arena *arena)
{
    struct carrier carrier = {.run = run, .job = job, .stored = stored, .arena = arena};
    enum fc_err err = FC_OK;
    if (stored && fc_is_register_media_type(stored->entry.media_type))
        err = check_register_row(&carrier);
    else if (stored)
        err = check_credentials(&carrier);
    if (err == FC_OK && (carrier.wanted.failed || carrier.revoked.failed))
        err = FC_E_NOMEM;
    if (err == FC_OK)
        err = schedule_affected_offers(&carrier);
    fc_buf_finish(&carrier.wanted);
    fc_buf_finish(&carrier.revoked);
    return err;
}
