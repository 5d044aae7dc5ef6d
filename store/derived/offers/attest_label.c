/* Whether a label counts for an offer (docs/reference/protocol.md, "Attestations"). */
#include "store/derived/offers/assembly.h"
#include "store/derived/offers/attest.h"
#include "store/derived/offers/trust.h"

struct check {
    struct fc_attester *attester;
    struct fc_label label;
    struct fc_signed_credentials own; /* of the offer's entry */
    const struct fc_signed_credential *offer;
    struct fc_attestation result;
};

static bool same(const char *a, const char *b)
{
    return a && b && strcmp(a, b) == 0;
}

static void fail(struct check *check, enum fc_attestation_problem problem, const char *detail)
{
    if (check->result.problem == FC_PROBLEM_NONE) {
        check->result.problem = problem;
        check->result.detail = detail;
    }
}

static const char *credential_id(const struct fc_attester *attester)
{
    const struct fc_stmt_node *credential = attester->document->about.credential;
    return credential ? credential->id : NULL;
}

static bool is_the_offer(const struct fc_attester *attester, const char *id)
{
    return same(id, credential_id(attester)) || same(id, attester->document->subject) ||
           same(id, attester->stored->key);
}

/* Names are hashes, so a row may be about something else. */
static bool concerns_offer(const struct check *check, bool trusted)
{
    const struct fc_attester *attester = check->attester;
    const struct fc_desc_strings linked = attester->document->about.assembled_from;
    const struct fc_label *label = &check->label;
    for (uint32_t i = 0; i < label->item_count; i++) {
        const struct fc_label_item *item = &label->items[i];
        if (item->may_be_offer && same(item->id, credential_id(attester)))
            return true;
        if (!trusted && is_the_offer(attester, item->id))
            return true;
    }
    for (uint32_t i = 0; i < linked.count && !trusted; i++)
        if (fc_is_specification(linked.items[i]) && same(linked.items[i], label->subject))
            return true;
    return !trusted && is_the_offer(attester, label->subject);
}

/* -- what it lists ----------------------------------------------------------------------------- */

/* A label cannot list itself, nor later labels and lists that are presented with it. */
static enum fc_err is_trusted_evidence(struct check *check,
                                       const struct fc_signed_credential *credential, bool *is)
{
    struct fc_attester *attester = check->attester;
    struct fc_list_credential list;
    struct fc_label label;
    struct fc_trust trust = {.problem = FC_PROBLEM_SIGNATURE};
    enum fc_err err = fc_list_credential_read(credential, &list)
                          ? FC_OK
                          : fc_label_read(credential, attester->arena, &label);
    if (err == FC_OK && credential->issuer) {
        fc_offer_job_watch(attester->job, fc_name_of_issuer(credential->issuer));
        err = fc_trust_check(attester->run, credential, &trust);
    }
    *is = trust.problem == FC_PROBLEM_NONE;
    return err == FC_E_FORMAT ? FC_OK : err;
}

/* Any credential of an entry may have added to the description. */
static enum fc_err require_listed(struct check *check, struct fc_signed_credentials all,
                                  const char *key)
{
    enum fc_err err = FC_OK;
    if (!all.complete)
        fail(check, FC_PROBLEM_ENTRY_UNLISTED, key);
    for (uint32_t i = 0; i < all.count && err == FC_OK && check->result.problem == FC_PROBLEM_NONE;
         i++) {
        const struct fc_signed_credential *credential = &all.items[i];
        bool exempt = fc_label_lists(&check->label, &credential->digest);
        if (!exempt)
            err = is_trusted_evidence(check, credential, &exempt);
        if (!exempt)
            fail(check, FC_PROBLEM_ENTRY_UNLISTED, credential->id ? credential->id : key);
    }
    return err;
}

static enum fc_err require_linked_listed(struct check *check)
{
    struct fc_attester *attester = check->attester;
    struct fc_span rest = fc_buf_span(&attester->job->supplement);
    struct fc_linked_entry entry;
    enum fc_err err = FC_OK;
    while (err == FC_OK && check->result.problem == FC_PROBLEM_NONE &&
           fc_supplement_next(&rest, &entry)) {
        struct fc_signed_credentials all;
        if (entry.statements.len == 0)
            continue;
        const char *iri = fc_arena_copy(attester->arena, entry.iri);
        const char *key = fc_arena_copy(attester->arena, entry.key);
        err = iri && key ? fc_linked_credentials(attester->run, NULL,
                                                 &attester->stored->participant, iri, &all)
                         : FC_E_NOMEM;
        if (err == FC_OK)
            err = require_listed(check, all, key);
    }
    return err;
}

static void find_offer(struct check *check)
{
    for (uint32_t i = 0; i < check->label.item_count && !check->offer; i++) {
        const struct fc_label_item *item = &check->label.items[i];
        const struct fc_signed_credential *own =
            fc_signed_credentials_find(check->own, &item->digest);
        if (own && item->may_be_offer && same(own->id, credential_id(check->attester)))
            check->offer = own;
    }
}

/* Tagus has no level in the label. It lists the provider's answers for one, which name the offer.
 */
static enum fc_err find_tagus_level(struct check *check)
{
    struct fc_attester *attester = check->attester;
    enum fc_err err = FC_OK;
    uint32_t lookups = 0;
    for (uint32_t i = 0; i < check->label.item_count && err == FC_OK; i++) {
        const struct fc_label_item *item = &check->label.items[i];
        struct fc_signed_credentials all = check->own;
        if (!item->is_level_1 || !item->id || lookups++ >= FC_ATTESTATIONS_MAX)
            continue;
        if (!fc_signed_credentials_find(all, &item->digest))
            err = fc_linked_credentials(attester->run, attester->job,
                                        &attester->stored->participant, item->id, &all);
        const struct fc_signed_credential *answers = fc_signed_credentials_find(all, &item->digest);
        if (answers && is_the_offer(attester, fc_label_assigned_to(answers)))
            check->result.scheme = fc_code_find(FC_CODES_SCHEME, fc_span_str("gaia-x-l1"));
    }
    return err;
}

/* -- its status -------------------------------------------------------------------------------- */

static enum fc_err check_status(struct check *check, const struct fc_label_status *status)
{
    struct fc_attestation *result = &check->result;
    struct fc_newest_list list;
    if (!status->list) {
        fail(check, FC_PROBLEM_LIST_MISSING, NULL);
        return FC_OK;
    }
    const struct fc_offer_name name = fc_name_of_list(result->issuer, status->list);
    const enum fc_err err = fc_newest_list_find(check->attester->run, name, &list);
    const struct fc_span bits = status->suspension ? list.suspended : list.revoked;
    fc_offer_job_watch(check->attester->job, name);
    if (err != FC_OK || status->index / 8 >= bits.len)
        fail(check, FC_PROBLEM_LIST_MISSING, status->list);
    else if (fc_list_bit(bits, status->index))
        fail(check, status->suspension ? FC_PROBLEM_SUSPENDED : FC_PROBLEM_REVOKED, status->list);
    else
        fc_offer_job_watch(check->attester->job, fc_name_of_bit(name, status->index));
    if (list.until_ms > 0 && (result->until_ms == 0 || list.until_ms < result->until_ms))
        result->until_ms = list.until_ms;
    if (result->list_ms == 0 || list.from_ms < result->list_ms)
        result->list_ms = list.from_ms;
    return err;
}

/* -- all conditions ---------------------------------------------------------------------------- */

static void check_feed(struct check *check)
{
    struct fc_attester *attester = check->attester;
    const struct fc_hash *participant = &attester->stored->participant;
    const struct fc_certificate *certificate = fc_offer_run_certificate(attester->run, participant);
    const char *provider = check->offer->issuer;
    fc_offer_job_watch(attester->job, fc_name_of_feed(participant));
    if (!certificate || !provider || !attester->run->checks->speaks_for(certificate->url, provider))
        fail(check, FC_PROBLEM_COPY, provider);
    if (same(provider, check->result.issuer))
        fail(check, FC_PROBLEM_OWN_OFFER, NULL);
}

static enum fc_err check_trusted(struct check *check, const struct fc_issuer *issuer)
{
    struct fc_attester *attester = check->attester;
    enum fc_err err =
        fc_signed_credentials_read(attester->stored->content, attester->arena, &check->own);
    if (err == FC_OK)
        err = find_tagus_level(check);
    if (!fc_issuer_may_attest(issuer, check->result.scheme))
        fail(check, FC_PROBLEM_SCHEME, NULL);
    find_offer(check);
    if (check->offer)
        check_feed(check);
    else
        fail(check, FC_PROBLEM_OFFER_CHANGED, NULL);
    for (uint32_t i = 0; i < check->label.status_count && err == FC_OK; i++)
        err = check_status(check, &check->label.statuses[i]);
    if (err == FC_OK)
        err = require_listed(check, check->own, attester->stored->key);
    return err == FC_OK ? require_linked_listed(check) : err;
}

enum fc_err fc_attest_label(struct fc_attester *attester, const struct fc_evidence_row *evidence,
                            const struct fc_stored_entry *carrier)
{
    struct check check = {.attester = attester};
    struct fc_signed_credentials carried;
    const bool trusted = evidence->problem == FC_PROBLEM_NONE;
    enum fc_err err = fc_signed_credentials_read(carrier->content, attester->arena, &carried);
    const struct fc_signed_credential *credential =
        fc_signed_credentials_find(carried, &evidence->digest);
    if (err != FC_OK || !credential)
        return err;
    err = fc_label_read(credential, attester->arena, &check.label);
    if (err != FC_OK || !concerns_offer(&check, trusted))
        return err == FC_E_FORMAT ? FC_OK : err;
    const struct fc_issuer *issuer = fc_issuers_find(&attester->run->issuers, credential->issuer);
    const bool is_issuers = issuer && evidence->problem != FC_PROBLEM_SIGNATURE;
    check.result =
        (struct fc_attestation){.kind = FC_ATTESTATION_LABEL,
                                .problem = issuer ? evidence->problem : FC_PROBLEM_ISSUER_UNKNOWN,
                                .scheme = check.label.scheme,
                                .issuer = credential->issuer,
                                .issuer_name = is_issuers ? issuer->name : NULL,
                                .from_ms = evidence->from_ms,
                                .until_ms = evidence->until_ms,
                                .participant = carrier->participant,
                                .key = carrier->key};
    if (credential->issuer)
        fc_offer_job_watch(attester->job, fc_name_of_issuer(credential->issuer));
    if (trusted && issuer)
        err = check_trusted(&check, issuer);
    fc_buf_append(&attester->found, &check.result, sizeof check.result);
    return err;
}
