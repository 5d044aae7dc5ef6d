#include "node/ingest/publish/review.h"

#include "node/formats/prices/price_change.h"
#include "node/ingest/publish/publisher.h"
#include "node/os/clock.h"

static bool is_held(const struct fc_review *review, const struct fc_reviewed_offer *offer,
                    const struct fc_price_change *change)
{
    if (change->verdict != FC_PRICE_SUSPICIOUS)
        return false;
    if (review->holds)
        return true;
    return review->confirm && !offer->dry_run &&
           !review->confirm(review->ctx, offer->key, change->text);
}

static enum fc_err hold(struct fc_review *review, const struct fc_price_change *change,
                        struct fc_error *reason)
{
    review->held++;
    if (review->source)
        return fc_error_set(reason, FC_E_DENIED,
                            "held, because %s. If that is right, run: fedcat source run %s --force",
                            change->text, review->source);
    return fc_error_set(reason, FC_E_DENIED, "held, because %s. Correct the price, or import it %s",
                        change->text, review->holds ? "without --strict" : "again and answer yes");
}

static void report_cost(const struct fc_publisher *publisher, const struct fc_reviewed_offer *offer,
                        const struct fc_price_change *change)
{
    const struct fc_reporter *reporter = &publisher->reporter;
    const char *remedy = "Check its price";
    if (change->verdict == FC_PRICE_ORDINARY) {
        if (offer->dry_run && change->text[0])
            fc_report_note(reporter, "%s: %s", offer->key, change->text);
        return;
    }
    if (change->verdict == FC_PRICE_COST_LOST)
        remedy = "Buyers who set a budget will not find it: check its price and unit";
    /* A harvest's warnings are logged, so they must not quote a restricted offer. */
    if (publisher->review.source && publisher->audience.group)
        fc_report_note(reporter, "%s: warning: %s. %s", offer->key, change->text, remedy);
    else
        fc_report_warning(reporter, "%s: warning: %s. %s", offer->key, change->text, remedy);
}

enum fc_err fc_review_offer(struct fc_publisher *publisher, const struct fc_reviewed_offer *offer,
                            struct fc_error *reason)
{
    struct fc_price_change change;
    struct fc_buf dropped = {};
    const bool shows_details = offer->dry_run && publisher->reporter.wants_notes;
    enum fc_err err = fc_price_change_find(offer->before, offer->after, fc_clock_wall_ms(), &change,
                                           shows_details ? &dropped : nullptr);
    if (err == FC_OK && is_held(&publisher->review, offer, &change))
        err = hold(&publisher->review, &change, reason);
    if (err == FC_OK)
        report_cost(publisher, offer, &change);
    if (err != FC_E_NOMEM && dropped.len > 0)
        fc_report_note(&publisher->reporter, "%s: would drop %.*s", offer->key, (int)dropped.len,
                       (const char *)dropped.data);
    if (err == FC_OK && offer->dry_run)
        fc_label_warnings_preview(publisher, offer->key, offer->after);
    fc_buf_finish(&dropped);
    return err;
}
