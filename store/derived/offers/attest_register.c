/* Decides whether a row of a register counts for an offer (docs/reference/protocol.md,
 * "Attestations").
 *
 * A register is kept by a trusted issuer, which publishes each row as an entry of its own feed, the
 * "carrier". The row's holder is the participant that it says is certified. `attester->stored` is
 * the offer's entry. fc_offer_job_watch records what the result depends on, so that the check is
 * repeated when that changes. */
#include "store/derived/offers/attest.h"
#include "store/derived/offers/register_row.h"
#include "store/util/text/words.h"
#include "store/util/url.h"

static bool folded_names_equal(struct fc_span a, struct fc_span b)
{
    char left[FC_TEXT_BYTES_MAX], right[FC_TEXT_BYTES_MAX];
    return a.len > 0 && fc_span_eq(fc_span(left, fc_fold(a, left, sizeof left)),
                                   fc_span(right, fc_fold(b, right, sizeof right)));
}

/* Returns whether the IRI is covered by the URL or DID in the holder's certificate. */
static bool iri_belongs_to_holder(const struct fc_attester *attester,
                                  const struct fc_certificate *holder, const char *iri)
{
    return iri && (fc_url_domain_contains(holder->url, fc_span_str(iri)) ||
                   attester->run->checks->speaks_for(holder->url, iri));
}

static bool agent_is_holder(const struct fc_attester *attester, const struct fc_certificate *holder,
                            const struct fc_desc_agent *agent)
{
    for (uint32_t i = 0; i < agent->names.count; i++)
        if (folded_names_equal(holder->name, fc_span_str(agent->names.items[i].text)))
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
        fc_offer_run_certificate(attester->run, &attester->stored->participant);
    fc_offer_job_watch(attester->job, fc_offer_name_of_feed(&attester->stored->participant));
    if (!holder)
        return false;
    for (uint32_t i = 0; i < providers.count; i++)
        if (!agent_is_holder(attester, holder, &providers.items[i]))
            return false;
    return is_named || providers.count > 0 ||
           iri_belongs_to_holder(attester, holder, attester->document->issuer) ||
           iri_belongs_to_holder(attester, holder, attester->stored->key);
}

static const struct fc_register_offer *find_offer(const struct fc_register_row *row,
                                                  const char *key)
{
    for (uint32_t i = 0; key && i < row->offer_count; i++)
        if (strcmp(row->offers[i].key, key) == 0)
            return &row->offers[i];
    return NULL;
}

/* Whether the offer's content has changed since the row listed it. */
static bool was_edited(const struct fc_register_offer *offer, struct fc_span content)
{
    if (!offer || fc_hash_is_zero(&offer->sha256))
        return false;
    const struct fc_hash now = fc_sha256(content);
    return !fc_hash_eq(&now, &offer->sha256);
}

enum fc_err fc_attest_register(struct fc_attester *attester, const struct fc_evidence_row *evidence,
                               const struct fc_stored_entry *carrier)
{
    const char *id = fc_hex_of(&carrier->participant);
    const struct fc_issuer *issuer = fc_issuers_find(&attester->run->issuers, id);
    struct fc_register_row row;
    fc_offer_job_watch(attester->job, fc_offer_name_of_issuer(id));
    const enum fc_err err =
        fc_register_row_read(carrier->entry.key, carrier->content, attester->arena, &row);
    if (err != FC_OK || !issuer || !fc_hash_eq(&row.holder, &attester->stored->participant))
        return err == FC_E_FORMAT ? FC_OK : err;

    const struct fc_register_offer *offer = find_offer(&row, attester->stored->key);
    /* Without a document, it is the participant itself that is being attested. */
    const bool is_own = !attester->document || is_own_offer(attester, offer != NULL);
    /* A row that names offers covers only those. Any other row covers all the holder's own
     * offers. */
    if (!offer && (row.offer_count > 0 || !is_own))
        return FC_OK;

    const struct fc_attestation result = {
        .kind = offer ? FC_ATTESTATION_REGISTER : FC_ATTESTATION_PROVIDER,
        .problem = is_own ? evidence->problem : FC_PROBLEM_OTHER_PROVIDER,
        .scheme = row.scheme,
        .issuer = issuer->id,
        .issuer_name = issuer->name,
        .from_ms = evidence->from_ms,
        .until_ms = evidence->until_ms,
        .service = row.service,
        .scope = row.scope,
        .edited = was_edited(offer, attester->stored->content),
        .participant = carrier->participant,
        .key = carrier->key};
    fc_buf_append(&attester->found, &result, sizeof result);
    return FC_OK;
}
