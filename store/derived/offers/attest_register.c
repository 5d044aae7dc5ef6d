/* Decides whether a row of a register counts for an offer (docs/reference/protocol.md,
 * "Attestations").
 *
 * A register is kept by a trusted issuer or a mirror, which publishes each row as an entry of its
 * own feed, the "carrier". The row's holder is the participant that it says is certified.
 * `attester->stored` is the offer's entry. fc_offer_job_watch records what the result depends on,
 * so that the check is repeated when that changes. */
#include "store/core/ledger/former_names.h"
#include "store/derived/offers/attest.h"
#include "store/derived/offers/linked_digest.h"
#include "store/derived/offers/row_source.h"
#include "store/derived/offers/successors.h"
#include "store/model/description/origin.h"
#include "store/model/description/sheet_keys.h"
#include "store/util/text/words.h"

static bool folded_names_equal(struct fc_span a, struct fc_span b)
{
    char left[FC_REGISTER_TEXT_BYTES_MAX], right[FC_REGISTER_TEXT_BYTES_MAX];
    return a.len > 0 && fc_span_eq(fc_span(left, fc_fold(a, left, sizeof left)),
                                   fc_span(right, fc_fold(b, right, sizeof right)));
}

/* Returns whether the IRI is in the domain of the holder's certificate, or is one of its own. */
static bool iri_belongs_to_holder(const struct fc_attester *attester,
                                  const struct fc_certificate *holder, const char *iri)
{
    return iri && (fc_url_domain_contains(holder->url, fc_span_str(iri)) ||
                   fc_offer_run_speaks_for(attester->run, holder, iri));
}

static bool is_name_of_holder(const struct fc_attester *attester,
                              const struct fc_certificate *holder, struct fc_span name)
{
    const struct fc_ledger *ledger = attester->run->layers[0].replica->ledger;
    struct fc_span own = holder->name;
    size_t cursor = 0;
    do {
        if (folded_names_equal(own, name))
            return true;
    } while (fc_ledger_next_former_name(ledger, &holder->participant, &cursor, &own));
    return false;
}

static bool agent_is_holder(const struct fc_attester *attester, const struct fc_certificate *holder,
                            const struct fc_desc_agent *agent)
{
    char identifier[FC_MEMBER_IDENTIFIER_BYTES];
    if (agent->member &&
        strcmp(agent->member, fc_member_identifier(&holder->participant, identifier)) == 0)
        return true;
    for (uint32_t i = 0; i < agent->names.count; i++)
        if (is_name_of_holder(attester, holder, fc_span_str(agent->names.items[i].text)))
            return true;
    return iri_belongs_to_holder(attester, holder, agent->iri);
}

/* Whether the holder provides the offer itself. A feed may also contain offers that were harvested
 * from other providers, and nothing marks them as harvested. So every provider that the offer
 * states must be the holder. If it states no provider, the row must name the offer (`is_named`), or
 * the offer's issuer or key must belong to the holder. */
static bool is_own_offer(const struct fc_attester *attester, bool is_named)
{
    const struct fc_desc_agents providers = attester->document->about.providers;
    const struct fc_certificate *holder =
        fc_offer_run_watch_member(attester->run, attester->job, &attester->stored->participant);
    if (!holder)
        return false;
    for (uint32_t i = 0; i < providers.count; i++)
        if (!agent_is_holder(attester, holder, &providers.items[i]))
            return false;
    return is_named || providers.count > 0 ||
           iri_belongs_to_holder(attester, holder, attester->document->issuer) ||
           iri_belongs_to_holder(attester, holder, attester->stored->key);
}

/* Whether the holder has made the entry itself, whichever provider it names. A copy keeps the key
 * and the issuer that it has at its source, unless it is made from a price list. */
static bool is_made_by_holder(const struct fc_attester *attester)
{
    const struct fc_stored_entry *stored = attester->stored;
    const struct fc_certificate *holder =
        fc_offer_run_watch_member(attester->run, attester->job, &stored->participant);
    char base[FC_SHEET_BASE_BYTES];
    if (!holder || attester->document->about.list)
        return false;
    return fc_span_begins(fc_span_str(stored->key),
                          fc_span_str(fc_sheet_key_base(&stored->participant, base))) ||
           iri_belongs_to_holder(attester, holder, stored->key) ||
           iri_belongs_to_holder(attester, holder, attester->document->issuer);
}

static const struct fc_register_offer *find_offer(const struct fc_register_row *row,
                                                  const char *key)
{
    for (uint32_t i = 0; key && i < row->offer_count; i++)
        if (strcmp(row->offers[i].key, key) == 0)
            return &row->offers[i];
    return nullptr;
}

/* Compares the offer, and the entries that it links, with what the row recorded of them. */
static enum fc_err check_for_edits(const struct fc_attester *attester,
                                   const struct fc_register_offer *listed,
                                   struct fc_attestation *result)
{
    struct fc_register_offer now = {.sha256 = fc_sha256(attester->stored->content)};
    enum fc_err err = FC_OK;
    if (fc_hash_is_zero(&listed->sha256))
        result->caveats |= 1U << FC_CAVEAT_OFFER_UNSEEN;
    if (!fc_hash_is_zero(&listed->linked_sha256))
        err = fc_linked_digest(attester->run, &attester->stored->participant,
                               fc_buf_span(&attester->job->supplement), &now.linked_sha256);
    result->edited = fc_register_offer_was_edited(listed, &now);
    return err;
}

/* Sets `*is_titled` if the row names the offer in some other way than by its key. */
static enum fc_err match_by_name(struct fc_attester *attester, const struct fc_register_row *row,
                                 bool is_withdrawal, bool *is_titled)
{
    const bool names_offers = row->offer_count > 0 || row->list;
    if (attester->document && is_withdrawal && names_offers)
        return fc_offer_is_successor(attester, row, is_titled);
    *is_titled = row->list && fc_offer_has_title(attester->document, row->service);
    return FC_OK;
}

/* A row that names offers covers only those, and any other row is about all the holder's own
 * offers. A mirror's row always is, and also covers an offer that has the service's name. A
 * withdrawal also covers the successors of the offers that it names. */
static enum fc_err add_attestations(struct fc_attester *attester, const struct fc_register_row *row,
                                    struct fc_attestation result)
{
    const struct fc_register_offer *listed = find_offer(row, attester->stored->key);
    const bool is_withdrawal = fc_attestation_is_withdrawal(&result);
    bool is_titled = false;
    enum fc_err err = listed ? FC_OK : match_by_name(attester, row, is_withdrawal, &is_titled);
    if (err != FC_OK || (!listed && !is_titled && !row->list && row->offer_count > 0))
        return err;
    /* Without a document, it is the participant itself that is being attested. */
    const bool is_own = !attester->document || is_own_offer(attester, listed || is_titled);
    /* Naming another provider costs an offer its attestation, but does not undo a withdrawal. */
    const bool concerns = is_own || (is_withdrawal && (listed || is_made_by_holder(attester)));
    if (concerns && (row->list || row->offer_count == 0))
        fc_buf_append(&attester->found, &result, sizeof result);
    if (!listed && !(is_titled && concerns))
        return FC_OK;

    err = listed ? check_for_edits(attester, listed, &result) : FC_OK;
    result.kind = FC_ATTESTATION_REGISTER;
    if (is_titled)
        result.caveats |= 1U << FC_CAVEAT_MATCHED_BY_NAME;
    if (!concerns)
        result.problem = FC_PROBLEM_OTHER_PROVIDER;
    fc_buf_append(&attester->found, &result, sizeof result);
    return err;
}

enum fc_err fc_attest_register(struct fc_attester *attester, const struct fc_evidence_row *evidence,
                               const struct fc_stored_entry *carrier)
{
    struct fc_register_row row;
    struct fc_row_source source;
    enum fc_err err =
        fc_row_source_read(attester->run, attester->job, carrier, attester->arena, &row, &source);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    /* The evidence was found by a short hash, so it may be about another holder. */
    const struct fc_hash digest = fc_row_evidence_digest(carrier, &attester->stored->participant);
    if (!fc_hash_eq(&digest, &evidence->digest))
        return FC_OK;

    struct fc_attestation result = {.kind = FC_ATTESTATION_PROVIDER,
                                    .problem = evidence->problem,
                                    .scheme = row.scheme,
                                    .issuer = source.issuer->id,
                                    .issuer_name = source.issuer->name,
                                    .from_ms = evidence->from_ms,
                                    .until_ms = evidence->until_ms,
                                    .service = row.service,
                                    .scope = row.scope,
                                    .mirror = source.mirror,
                                    .participant = carrier->participant,
                                    .key = carrier->key};
    return add_attestations(attester, &row, result);
}
