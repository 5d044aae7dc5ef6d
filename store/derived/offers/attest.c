/* Evidence is filed under hashed names (names.h). Attesting an offer looks up each name that may
 * refer to it: its credential's id, its key, its subject, the specifications that it links, and its
 * participant. attest_label.c and attest_register.c check each piece that is found. The outcomes,
 * failures included, are sorted so that every node stores the same list. */
#include "store/derived/offers/attest.h"

#include "store/derived/offers/label.h"
#include "store/derived/offers/standing.h"
#include "store/derived/offers/tables/withdrawn_claims.h"
#include "store/model/codes/schemes.h"
#include "store/util/sorted.h"

enum { CARRIER_BYTES_MAX = 32 * 1024 * 1024 }; /* the most evidence to read under one name */

static int compare_texts(const char *a, const char *b)
{
    return strcmp(a ? a : "", b ? b : "");
}

static int compare_numbers(uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

/* A mirror has such a row for each of a provider's services. They must not crowd out the one that
 * is about this offer. */
static bool is_mirrors_aside(const struct fc_attestation *attestation)
{
    return attestation->mirror.url && attestation->kind == FC_ATTESTATION_PROVIDER;
}

/* Orders valid attestations first, and among them the one that ends last. Subtracting 1 wraps an
 * `until_ms` of 0, which means no end, round to the latest time. */
static int compare_attestations(const void *a, const void *b)
{
    const struct fc_attestation *left = a, *right = b;
    const int orders[] = {compare_numbers(left->problem, right->problem),
                          compare_numbers(is_mirrors_aside(left), is_mirrors_aside(right)),
                          compare_numbers(left->caveats, right->caveats),
                          compare_numbers(right->until_ms - 1, left->until_ms - 1),
                          compare_texts(left->scheme ? left->scheme->code : nullptr,
                                        right->scheme ? right->scheme->code : nullptr),
                          compare_numbers(left->kind, right->kind),
                          compare_numbers(left->from_ms, right->from_ms),
                          compare_texts(left->issuer, right->issuer),
                          fc_hash_cmp(&left->participant, &right->participant),
                          compare_texts(left->key, right->key),
                          compare_texts(left->detail, right->detail)};
    for (size_t i = 0; i < sizeof orders / sizeof orders[0]; i++)
        if (orders[i] != 0)
            return orders[i];
    return 0;
}

/* Sorts, deduplicates and packs the attestations. Times are rounded down to seconds, as in the
 * stored periods, so that an offer's page agrees with what a search finds. */
static enum fc_err pack_attestations(struct fc_buf *found, struct fc_buf *out)
{
    struct fc_attestation *items = (struct fc_attestation *)(void *)found->data;
    const size_t count =
        fc_sort_unique(items, found->len / sizeof *items, sizeof *items, compare_attestations);
    for (size_t i = 0; i < count && i < FC_ATTESTATIONS_MAX; i++) {
        items[i].from_ms -= items[i].from_ms % 1000;
        /* An end must not be rounded down to 0, which would mean that there is none. */
        if (items[i].until_ms > 1000)
            items[i].until_ms -= items[i].until_ms % 1000;
        fc_attestation_pack(&items[i], out);
    }
    if (found->failed)
        return FC_E_NOMEM;
    return fc_buf_check(out);
}

static enum fc_err examine_evidence(struct fc_attester *attester,
                                    const struct fc_evidence_row *evidence)
{
    struct fc_stored_entry carrier;
    const enum fc_err err =
        fc_layer_read(evidence->layer, evidence->doc, SIZE_MAX, attester->arena, &carrier);
    if (err != FC_OK)
        return err;
    if (evidence->kind == FC_EVIDENCE_REGISTER)
        return fc_attest_register(attester, evidence, &carrier);
    if (evidence->kind == FC_EVIDENCE_LABEL && attester->document)
        return fc_attest_label(attester, evidence, &carrier);
    return FC_OK;
}

static bool is_failed_label(const struct fc_evidence_row *evidence)
{
    return evidence->kind == FC_EVIDENCE_LABEL && evidence->problem != FC_PROBLEM_NONE;
}

/* Orders the most promising evidence first, in case the limits end the search. Evidence without a
 * problem comes first, then labels that match the entry (mark_matching has set `listed` to 1), and
 * then the evidence that is valid longest. */
static int compare_evidence(const void *a, const void *b)
{
    const struct fc_evidence_row *left = a, *right = b;
    const int orders[] = {compare_numbers(left->problem, right->problem),
                          compare_numbers(right->listed, left->listed),
                          compare_numbers(right->until_ms - 1, left->until_ms - 1),
                          fc_hash_cmp(&left->digest, &right->digest)};
    for (size_t i = 0; i < sizeof orders / sizeof orders[0]; i++)
        if (orders[i] != 0)
            return orders[i];
    return 0;
}

/* Prepares the rows for sorting. On entry, a row's `listed` is the first 4 bytes of the digest that
 * its label gives for the offer. This function overwrites it with 1 if one of the entry's
 * credentials has such a digest, and otherwise with 0. The credentials are not read if there is
 * only one row to sort. */
static enum fc_err mark_matching(struct fc_attester *attester, struct fc_evidence_row *rows,
                                 size_t count)
{
    struct fc_signed_credentials own = {};
    enum fc_err err = FC_OK;
    if (attester->document && count > 1)
        err = fc_signed_credentials_read(attester->stored->content, attester->arena, &own);
    for (size_t i = 0; i < count; i++) {
        bool matches = false;
        for (uint32_t k = 0; k < own.count; k++)
            matches |= rows[i].listed == fc_get_be32(own.items[k].digest.b);
        rows[i].listed = matches;
    }
    return err;
}

/* Examines the evidence that is filed under one name, within the limits. */
static enum fc_err examine_evidence_under(struct fc_attester *attester, struct fc_offer_name name)
{
    struct fc_buf found = {};
    size_t failed = 0;
    fc_offer_job_watch(attester->job, name);
    enum fc_err err =
        fc_evidence_find(attester->run, name, &attester->stored->participant, SIZE_MAX, &found);

    struct fc_evidence_row *rows = (struct fc_evidence_row *)(void *)found.data;
    size_t count = found.len / sizeof *rows;
    if (err == FC_OK)
        err = mark_matching(attester, rows, count);
    count = fc_sort_unique(rows, count, sizeof *rows, compare_evidence);

    /* Each carrier is read into the arena, so the arena's growth measures how much has been
     * read. */
    const size_t bytes_before = attester->arena->total_bytes;
    for (size_t i = 0; i < count && i < FC_EVIDENCE_EXAMINED_MAX && err == FC_OK; i++) {
        if (attester->arena->total_bytes - bytes_before > CARRIER_BYTES_MAX)
            break;
        const bool has_failed = is_failed_label(&rows[i]);
        if (has_failed)
            failed++;
        if (!has_failed || failed <= FC_FAILED_LABELS_MAX)
            err = examine_evidence(attester, &rows[i]);
    }
    fc_buf_finish(&found);
    return err;
}

/* In the DOME marketplace, labels are about the product specification that an offer links. */
static enum fc_err examine_specifications(struct fc_attester *attester)
{
    const struct fc_desc_strings keys = attester->document->about.assembled_from;
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < keys.count && err == FC_OK; i++)
        if (fc_label_is_specification_key(keys.items[i]))
            err = examine_evidence_under(
                attester, fc_offer_name_of_key(&attester->stored->participant, keys.items[i]));
    return err;
}

/* Examines the evidence under every name that may refer to the offer. */
static enum fc_err examine_offer_names(struct fc_attester *attester)
{
    const struct fc_stored_entry *stored = attester->stored;
    const struct fc_hash *participant = &stored->participant;
    const struct fc_stmt_node *credential = attester->document->about.credential;
    const char *id = credential ? credential->id : nullptr, *subject = attester->document->subject;
    const struct fc_hash id_hash = fc_key_hash(fc_span_str(id ? id : ""));

    /* A trusted label is filed under the id of the credential that it lists, regardless of the
     * feed. All other evidence is filed under a key or subject in the offer's feed, or under the
     * feed's owner. */
    enum fc_err err =
        id ? examine_evidence_under(attester, fc_offer_name_of_labelled(&id_hash)) : FC_OK;
    if (err == FC_OK)
        err = examine_evidence_under(attester, fc_offer_name_of_key(participant, stored->key));
    if (err == FC_OK && id && strcmp(id, stored->key) != 0)
        err = examine_evidence_under(attester, fc_offer_name_of_key(participant, id));
    if (err == FC_OK && subject && strcmp(subject, stored->key) != 0)
        err = examine_evidence_under(attester, fc_offer_name_of_subject(participant, subject));
    if (err == FC_OK)
        err = examine_specifications(attester);
    if (err != FC_OK)
        return err;
    return examine_evidence_under(attester, fc_offer_name_of_holder(participant));
}

static const char *family_of(const struct fc_code *scheme)
{
    return scheme->family ? scheme->family : scheme->code;
}

static bool is_same_claim(const struct fc_attestation *a, const struct fc_attestation *b)
{
    return a->kind != FC_ATTESTATION_PROVIDER && compare_texts(a->issuer, b->issuer) == 0 &&
           a->problem != FC_PROBLEM_SIGNATURE && a->problem != FC_PROBLEM_ISSUER_UNKNOWN &&
           a->scheme && b->scheme && strcmp(family_of(a->scheme), family_of(b->scheme)) == 0;
}

static bool is_same_row(const struct fc_attestation *a, const struct fc_attestation *b)
{
    return a->kind == b->kind && fc_hash_eq(&a->participant, &b->participant) &&
           compare_texts(a->key, b->key) == 0;
}

/* Whether an attestation that names the offer is valid at least as long as the withdrawn one was.
 * If one ends sooner, a search decides by its clock. */
static bool is_covered(const struct fc_attestation *withdrawal, const struct fc_attestation *all,
                       size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (all[i].problem == FC_PROBLEM_NONE && all[i].kind != FC_ATTESTATION_PROVIDER &&
            fc_scheme_satisfies(all[i].scheme, withdrawal->scheme) &&
            all[i].until_ms - 1 >= withdrawal->until_ms - 1)
            return true;
    return false;
}

/* Drops the withdrawals that match only by a title or a number, if the offer has a certificate of
 * its own. */
static void drop_covered_withdrawals(struct fc_buf *found)
{
    struct fc_attestation *items = (struct fc_attestation *)(void *)found->data;
    size_t count = found->len / sizeof *items;
    for (size_t i = count; i-- > 0;)
        if (fc_attestation_is_withdrawal(&items[i]) &&
            (items[i].caveats & (1U << FC_CAVEAT_MATCHED_BY_NAME)) &&
            is_covered(&items[i], items, count))
            items[i] = items[--count];
    found->len = count * sizeof *items;
}

/* What an issuer says about the size itself goes before what it says about the service, also if it
 * has withdrawn that. Rows that name only the provider have been found for the size already, unless
 * it names another. It then still inherits the service's claims, and so their withdrawals. */
static enum fc_err add_inherited(struct fc_attester *attester)
{
    const size_t own_count = attester->found.len / sizeof(struct fc_attestation);
    struct fc_attestations inherited;
    const enum fc_err err =
        fc_attestations_unpack(attester->inherited, attester->arena, &inherited);
    for (uint32_t i = 0; err == FC_OK && i < inherited.count; i++) {
        const struct fc_attestation *own =
            (const struct fc_attestation *)(void *)attester->found.data;
        struct fc_attestation attestation = inherited.items[i];
        bool is_superseded = attestation.kind == FC_ATTESTATION_PROVIDER;
        if (attester->differs_from_service)
            is_superseded = !fc_attestation_is_withdrawal(&attestation);
        for (size_t k = 0; k < own_count && !is_superseded; k++)
            is_superseded =
                is_same_claim(&own[k], &attestation) || is_same_row(&own[k], &attestation);
        attestation.caveats |= 1U << FC_CAVEAT_VIA_SERVICE;
        if (!is_superseded)
            fc_buf_append(&attester->found, &attestation, sizeof attestation);
    }
    return err;
}

enum fc_err fc_attest_offer(struct fc_attester *attester)
{
    enum fc_err err = examine_offer_names(attester);
    if (err == FC_OK && attester->inherited.len > 0)
        err = add_inherited(attester);
    drop_covered_withdrawals(&attester->found);
    if (err == FC_OK)
        err = pack_attestations(&attester->found, &attester->job->attestations);
    fc_buf_finish(&attester->found);

    struct fc_attestations kept;
    if (err == FC_OK)
        err = fc_attestations_unpack(fc_buf_span(&attester->job->attestations), attester->arena,
                                     &kept);
    if (err != FC_OK)
        return err;
    fc_withdrawn_claims_pack(attester->document->about.certificates, kept,
                             &attester->job->withdrawn_claims);
    return fc_buf_check(&attester->job->withdrawn_claims);
}

enum fc_err fc_attest_as_unknown(struct fc_offer_job *job, struct fc_arena *arena)
{
    struct fc_attestations all;
    const enum fc_err err = fc_attestations_unpack(fc_buf_span(&job->attestations), arena, &all);
    fc_buf_clear(&job->attestations);
    for (uint32_t i = 0; i < all.count; i++) {
        struct fc_attestation attestation = all.items[i];
        if (attestation.problem == FC_PROBLEM_NONE)
            attestation.problem = FC_PROBLEM_TOO_MANY_DEPENDENCIES;
        fc_attestation_pack(&attestation, &job->attestations);
    }
    return err == FC_OK ? fc_buf_check(&job->attestations) : err;
}

enum fc_err fc_attest_holder(struct fc_offer_run *run, const struct fc_hash *holder,
                             struct fc_buf *out)
{
    struct fc_offer_job job = {};
    struct fc_arena arena = {};
    const struct fc_stored_entry placeholder = {.participant = *holder};
    struct fc_attester attester = {
        .run = run, .job = &job, .stored = &placeholder, .arena = &arena};
    enum fc_err err = examine_evidence_under(&attester, fc_offer_name_of_holder(holder));
    struct fc_attestation *items = (struct fc_attestation *)(void *)attester.found.data;
    for (size_t i = 0; i < attester.found.len / sizeof *items && err == FC_OK; i++)
        err = fc_standing_apply(fc_offer_run_public_layer(run)->replica, &arena, &items[i]);
    if (err == FC_OK)
        err = pack_attestations(&attester.found, out);
    fc_buf_finish(&attester.found);
    fc_offer_job_finish(&job);
    fc_arena_finish(&arena);
    return err;
}
