/* Decides whether a label counts for an offer (docs/reference/protocol.md, "Attestations").
 *
 * A label is a credential in which an issuer vouches for other credentials, which it lists by id
 * and digest. It is trusted if evidence_job.c found it signed by an issuer that the governors name.
 * A trusted label counts if:
 *
 * - its issuer may attest the scheme;
 * - it lists the digest of the offer's credential;
 * - the offer is in its provider's feed, and the provider is not the label's issuer;
 * - its status lists are available, and neither revoke nor suspend it;
 * - it lists every other credential that adds to the offer's description.
 *
 * Otherwise the first failed condition is recorded as its problem. fc_offer_job_watch records what
 * the result depends on, so that the check is repeated when that changes. */
#include "store/derived/offers/assembly.h"
#include "store/derived/offers/attest.h"
#include "store/derived/offers/trust.h"

struct label_check {
    struct fc_attester *attester;
    struct fc_label label;
    struct fc_signed_credentials offer_credentials; /* the credentials in the offer's entry */
    /* the offer's credential, if the label lists its digest */
    const struct fc_signed_credential *offer;
    struct fc_attestation result;
};

/* Returns false if either text is NULL. */
static bool texts_equal(const char *a, const char *b)
{
    return a && b && strcmp(a, b) == 0;
}

/* Only the first problem is kept. */
static void set_problem(struct label_check *check, enum fc_attestation_problem problem,
                        const char *detail)
{
    if (check->result.problem == FC_PROBLEM_NONE) {
        check->result.problem = problem;
        check->result.detail = detail;
    }
}

/* A withdrawal goes before the problems that the offer's provider can cause by editing it. */
static void set_withdrawn(struct label_check *check, enum fc_attestation_problem problem,
                          const char *list)
{
    if (check->result.problem == FC_PROBLEM_OFFER_CHANGED)
        check->result.problem = FC_PROBLEM_NONE;
    set_problem(check, problem, list);
}

static const char *credential_id(const struct fc_attester *attester)
{
    const struct fc_stmt_node *credential = attester->document->about.credential;
    return credential ? credential->id : nullptr;
}

static bool identifies_offer(const struct fc_attester *attester, const char *id)
{
    return texts_equal(id, credential_id(attester)) ||
           texts_equal(id, attester->document->subject) || texts_equal(id, attester->stored->key);
}

/* Returns whether the label is about this offer. It was found by a short hash, so it may not be. A
 * trusted label must list the id of the offer's credential. An untrusted label is matched more
 * loosely, so that its problem can be shown: it may name any identifier of the offer, or be about a
 * product specification that the offer links. */
static bool concerns_offer(const struct label_check *check, bool trusted)
{
    const struct fc_attester *attester = check->attester;
    const struct fc_desc_strings linked = attester->document->about.assembled_from;
    const struct fc_label *label = &check->label;
    for (uint32_t i = 0; i < label->item_count; i++) {
        const struct fc_label_item *item = &label->items[i];
        if (item->may_be_offer && texts_equal(item->id, credential_id(attester)))
            return true;
        if (!trusted && identifies_offer(attester, item->id))
            return true;
    }
    for (uint32_t i = 0; i < linked.count && !trusted; i++)
        if (fc_label_is_specification_key(linked.items[i]) &&
            texts_equal(linked.items[i], label->subject))
            return true;
    return !trusted && identifies_offer(attester, label->subject);
}

/* -- what it lists ----------------------------------------------------------------------------- */

/* Sets `*trusted` if the credential is itself a label or a status list, and a trusted issuer signed
 * it. The label that is being checked need not list such credentials. It cannot list itself, nor
 * the later labels and lists that are presented with it. */
static enum fc_err check_is_trusted_evidence(struct label_check *check,
                                             const struct fc_signed_credential *credential,
                                             bool *trusted)
{
    struct fc_attester *attester = check->attester;
    struct fc_list_credential list;
    struct fc_label label;
    struct fc_trust trust = {.problem = FC_PROBLEM_SIGNATURE};
    enum fc_err err = FC_OK;
    if (!fc_list_credential_read(credential, &list))
        err = fc_label_read(credential, attester->arena, &label);
    if (err == FC_OK && credential->issuer) {
        fc_offer_job_watch(attester->job, fc_offer_name_of_issuer(credential->issuer));
        err = fc_trust_check(attester->run, credential, &trust);
    }
    *trusted = trust.problem == FC_PROBLEM_NONE;
    return err == FC_E_FORMAT ? FC_OK : err;
}

/* Requires the label to list every credential of an entry, because any of them may have added to
 * the offer's description. */
static enum fc_err require_listed(struct label_check *check,
                                  struct fc_signed_credentials credentials, const char *key)
{
    enum fc_err err = FC_OK;
    /* The entry states something outside its credentials, which no digest can cover. */
    if (!credentials.complete)
        set_problem(check, FC_PROBLEM_ENTRY_UNLISTED, key);
    for (uint32_t i = 0;
         i < credentials.count && err == FC_OK && check->result.problem == FC_PROBLEM_NONE; i++) {
        const struct fc_signed_credential *credential = &credentials.items[i];
        bool accepted = fc_label_lists_digest(&check->label, &credential->digest);
        if (!accepted)
            err = check_is_trusted_evidence(check, credential, &accepted);
        if (!accepted)
            set_problem(check, FC_PROBLEM_ENTRY_UNLISTED, credential->id ? credential->id : key);
    }
    return err;
}

/* Applies require_listed to each linked entry that adds statements to the offer. The job's
 * supplement lists the linked entries. Secondary ones are exempt, because they can only reveal
 * further sites, parties or laws. */
static enum fc_err require_linked_listed(struct label_check *check)
{
    struct fc_attester *attester = check->attester;
    struct fc_span rest = fc_buf_span(&attester->job->supplement);
    struct fc_linked_entry entry;
    enum fc_err err = FC_OK;
    while (err == FC_OK && check->result.problem == FC_PROBLEM_NONE &&
           fc_supplement_next(&rest, &entry)) {
        struct fc_signed_credentials credentials;
        if (entry.statements.len == 0 || entry.is_secondary)
            continue;
        const char *iri = fc_arena_copy(attester->arena, entry.iri);
        const char *key = fc_arena_copy(attester->arena, entry.key);
        if (iri && key)
            err = fc_assembly_linked_credentials(attester->run, nullptr,
                                                 &attester->stored->participant, iri, &credentials);
        else
            err = FC_E_NOMEM;
        if (err == FC_OK)
            err = require_listed(check, credentials, key);
    }
    return err;
}

/* Sets `check->offer` to the offer's credential, if the label lists its digest as a possible
 * offer. */
static void find_listed_offer(struct label_check *check)
{
    for (uint32_t i = 0; i < check->label.item_count && !check->offer; i++) {
        const struct fc_label_item *item = &check->label.items[i];
        const struct fc_signed_credential *listed =
            fc_signed_credentials_find(check->offer_credentials, &item->digest);
        if (listed && item->may_be_offer && texts_equal(listed->id, credential_id(check->attester)))
            check->offer = listed;
    }
}

/* A label of Tagus, an older release of Gaia-X, states no level. It reaches level 1 if it lists a
 * credential with the provider's answers for that level, and that credential names the offer. The
 * answers are looked for in the offer's entry, and then in the entry that their id resolves to. */
static enum fc_err find_tagus_level(struct label_check *check)
{
    struct fc_attester *attester = check->attester;
    enum fc_err err = FC_OK;
    uint32_t lookups = 0;
    for (uint32_t i = 0; i < check->label.item_count && err == FC_OK; i++) {
        const struct fc_label_item *item = &check->label.items[i];
        struct fc_signed_credentials credentials = check->offer_credentials;
        if (!item->is_level_1 || !item->id || lookups >= FC_ATTESTATIONS_MAX)
            continue;
        lookups++;
        if (!fc_signed_credentials_find(credentials, &item->digest))
            err = fc_assembly_linked_credentials(attester->run, attester->job,
                                                 &attester->stored->participant, item->id,
                                                 &credentials);
        const struct fc_signed_credential *answers =
            fc_signed_credentials_find(credentials, &item->digest);
        if (answers && identifies_offer(attester, fc_label_assigned_to(answers)))
            check->result.scheme = fc_code_find(FC_CODES_SCHEME, fc_span_str("gaia-x-l1"));
    }
    return err;
}

/* -- its status -------------------------------------------------------------------------------- */

/* Looks up the label's bit in the newest status list. The attestation ends no later than the list
 * expires. */
static enum fc_err check_status(struct label_check *check, const struct fc_label_status *status)
{
    struct fc_attestation *result = &check->result;
    struct fc_newest_list list;
    if (!status->list) {
        set_problem(check, FC_PROBLEM_LIST_MISSING, nullptr);
        return FC_OK;
    }

    const struct fc_offer_name name = fc_offer_name_of_list(result->issuer, status->list);
    const enum fc_err err = fc_trust_find_newest_list(check->attester->run, name, &list);
    /* A bit that is still clear is watched on its own below. If a later list sets it, this offer is
     * checked before the others that use the list. */
    const struct fc_span bits = status->suspension ? list.suspended : list.revoked;
    fc_offer_job_watch(check->attester->job, name);
    if (err != FC_OK || status->index / 8 >= bits.len)
        set_problem(check, FC_PROBLEM_LIST_MISSING, status->list);
    else if (fc_trust_list_bit(bits, status->index))
        set_withdrawn(check, status->suspension ? FC_PROBLEM_SUSPENDED : FC_PROBLEM_REVOKED,
                      status->list);
    else
        fc_offer_job_watch(check->attester->job, fc_offer_name_of_bit(name, status->index));

    /* An end of 0 means that there is none. `list_ms` is the date of the oldest list consulted. */
    if (list.until_ms > 0 && (result->until_ms == 0 || list.until_ms < result->until_ms))
        result->until_ms = list.until_ms;
    if (result->list_ms == 0 || list.from_ms < result->list_ms)
        result->list_ms = list.from_ms;
    return err;
}

/* -- all conditions ---------------------------------------------------------------------------- */

/* Whether whoever controls the DID or URL `own` also controls `did`. An address with a path may be
 * one tenant's on a shared host, and has only what is below it. */
static bool is_within(const char *did, struct fc_span own)
{
    const struct fc_span wanted = fc_span_str(did), host = fc_url_host(own);
    if (fc_span_begins(wanted, own) && (wanted.len == own.len || did[own.len] == ':'))
        return true;
    if (host.len == 0)
        return false;
    const struct fc_span after_host = fc_span_from(own, (size_t)(host.data + host.len - own.data));
    const bool has_path =
        fc_url_is_web(own) ? fc_url_split(own).path.len > 1 : fc_span_contains(after_host, ":");
    return !has_path && fc_url_domain_contains(own, wanted);
}

/* A value that counts for nobody, because two members have it, still rules out a label. */
static bool is_recorded_for(const struct fc_identities *identities, const struct fc_hash *member,
                            const char *did)
{
    const struct fc_member_identity *identity = fc_identities_of(identities, member);
    for (int kind = FC_IDENTITY_DOMAIN; identity && kind <= FC_IDENTITY_DID; kind++) {
        for (uint32_t i = 0; i < identity->values[kind].count; i++) {
            char own[sizeof "did:web:" + FC_IDENTITY_VALUE_BYTES];
            (void)snprintf(own, sizeof own, "%s%s", kind == FC_IDENTITY_DOMAIN ? "did:web:" : "",
                           identity->values[kind].items[i]);
            if (is_within(did, fc_span_str(own)))
                return true;
        }
    }
    return false;
}

/* The feed's owner must speak for the provider, who issued the offer's credential. Otherwise the
 * entry is a copy of someone else's offer. A provider cannot label its own offer either, under any
 * of its DIDs. */
static void check_provider(struct label_check *check)
{
    struct fc_attester *attester = check->attester;
    const struct fc_certificate *certificate =
        fc_offer_run_watch_member(attester->run, attester->job, &attester->stored->participant);
    const char *provider = check->offer->issuer, *issuer = check->result.issuer;
    if (!certificate || !provider || !fc_offer_run_speaks_for(attester->run, certificate, provider))
        set_problem(check, FC_PROBLEM_COPY, provider);
    else if (is_within(issuer, fc_span_str(provider)) || is_within(issuer, certificate->url) ||
             is_recorded_for(&attester->run->identities, &certificate->participant, issuer))
        set_problem(check, FC_PROBLEM_OWN_OFFER, nullptr);
}

/* Checks the remaining conditions for a label whose signature is a trusted issuer's. */
static enum fc_err check_trusted_label(struct label_check *check, const struct fc_issuer *issuer)
{
    struct fc_attester *attester = check->attester;
    enum fc_err err = fc_signed_credentials_read(attester->stored->content, attester->arena,
                                                 &check->offer_credentials);
    if (err == FC_OK)
        err = find_tagus_level(check);
    if (!fc_issuer_may_attest(issuer, check->result.scheme))
        set_problem(check, FC_PROBLEM_SCHEME, nullptr);

    find_listed_offer(check);
    if (check->offer)
        check_provider(check);
    else
        set_problem(check, FC_PROBLEM_OFFER_CHANGED, nullptr);

    for (uint32_t i = 0; i < check->label.status_count && err == FC_OK; i++)
        err = check_status(check, &check->label.statuses[i]);
    if (err == FC_OK)
        err = require_listed(check, check->offer_credentials, attester->stored->key);
    if (err != FC_OK)
        return err;
    return require_linked_listed(check);
}

/* `evidence` is the stored outcome of the label's signature check, and `carrier` is the entry that
 * contains the label. */
enum fc_err fc_attest_label(struct fc_attester *attester, const struct fc_evidence_row *evidence,
                            const struct fc_stored_entry *carrier)
{
    struct label_check check = {.attester = attester};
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
    const bool signed_by_issuer = issuer && evidence->problem != FC_PROBLEM_SIGNATURE;
    check.result =
        (struct fc_attestation){.kind = FC_ATTESTATION_LABEL,
                                .problem = issuer ? evidence->problem : FC_PROBLEM_ISSUER_UNKNOWN,
                                .scheme = check.label.scheme,
                                .issuer = credential->issuer,
                                .issuer_name = signed_by_issuer ? issuer->name : nullptr,
                                .from_ms = evidence->from_ms,
                                .until_ms = evidence->until_ms,
                                .participant = carrier->participant,
                                .key = carrier->key};

    if (credential->issuer)
        fc_offer_job_watch(attester->job, fc_offer_name_of_issuer(credential->issuer));
    if (trusted && issuer)
        err = check_trusted_label(&check, issuer);
    fc_buf_append(&attester->found, &check.result, sizeof check.result);
    return err;
}
