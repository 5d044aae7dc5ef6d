#include "node/cmd/review/review_readmissions.h"

#include "node/governance/review/review_queue.h"
#include "store/core/ledger/decisions/preview.h"

/* Marks as readmissions the participant's certificates that are newer than the revocation. `g`
 * numbers a participant's certificates, and a revocation covers those up to its own `g`. */
static void mark_certificates_after(struct fc_review *review,
                                    const struct fc_revocation *revocation)
{
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        struct fc_certificate certificate;
        if (item->parsed.type == FC_RECORD_CERTIFICATE &&
            fc_certificate_parse(&item->parsed, &certificate) == FC_OK &&
            fc_hash_eq(&certificate.participant, &revocation->participant) &&
            certificate.g > revocation->g)
            item->readmits = true;
    }
}

void fc_review_find_readmissions(struct fc_review *review, const struct fc_ledger *ledger)
{
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        struct fc_revocation revocation;
        if (item->parsed.type == FC_RECORD_REVOCATION &&
            fc_revocation_parse(&item->parsed, &revocation) == FC_OK)
            mark_certificates_after(review, &revocation);
        else if (fc_ledger_effect(ledger, &item->parsed) == FC_DECISION_READMITS)
            item->readmits = true;
    }
}

void fc_review_skip_readmissions(const struct fc_cli *cli, struct fc_review *review)
{
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        /* Skip a readmission that would be signed or submitted, unless the user passed it in a FILE
         * with all its signatures. */
        const bool was_passed_complete = item->named && item->came_complete;
        const bool would_proceed = item->chosen || item->tally.have >= item->tally.need;
        if (!item->readmits || was_passed_complete || !would_proceed)
            continue;

        item->chosen = false;
        review->skipped = true;
        const char *hex = fc_hex_of(&item->stable_id);
        fc_cli_warn(cli,
                    "%.8s was skipped: it is a readmission, which lifts a revocation. To readmit, "
                    "use --only %.8s; otherwise run fedcat review --drop %.8s",
                    hex, hex, hex);
    }
}
