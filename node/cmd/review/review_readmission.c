#include "node/cmd/review/review_readmission.h"

#include "store/core/ledger/effect.h"

static void mark_overtaking(struct fc_review *review, const struct fc_revocation *revocation)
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
            mark_overtaking(review, &revocation);
        else if (fc_ledger_effect(ledger, &item->parsed) == FC_DECISION_READMITS)
            item->readmits = true;
    }
}

void fc_review_skip_readmissions(const struct fc_cli *cli, struct fc_review *review)
{
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        char hex[65];
        if (!item->readmits || (item->named && item->came_complete) ||
            (!item->chosen && item->tally.have < item->tally.need))
            continue;
        item->chosen = false;
        review->skipped = true;
        fc_hex(item->stable_id.b, 32, hex);
        fc_cli_warn(cli,
                    "%.8s was skipped: it is a readmission, which lifts a revocation. To readmit, "
                    "use --only %.8s; otherwise run fedcat applications drop %.8s",
                    hex, hex, hex);
    }
}
