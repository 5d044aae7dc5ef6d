#include "node/ingest/publish/label_warnings.h"

#include <stdlib.h>

#include "node/control/cli/client_offers.h"
#include "node/control/render/label_text.h"
#include "node/ingest/publish/publisher.h"
#include "node/ingest/publish/sent_labels.h"
#include "node/os/clock.h"

struct fc_label_warnings {
    bool dry_run;
    struct fc_label_losses losses; /* the labels that the plans so far end */
    struct fc_sent_labels sent;    /* the labels among the published documents */
};

/* Returns NULL if memory runs out, which only costs a warning. */
static struct fc_label_warnings *warnings_of(struct fc_publisher *publisher)
{
    if (!publisher->labels)
        publisher->labels = calloc(1, sizeof *publisher->labels);
    return publisher->labels;
}

void fc_label_warnings_forecast(struct fc_publisher *publisher, struct fc_plan *plan,
                                bool is_dry_run)
{
    struct fc_label_warnings *warnings = warnings_of(publisher);
    if (!warnings)
        return;
    warnings->dry_run = is_dry_run;
    fc_plan_label_losses(plan, &warnings->losses);
}

void fc_label_warnings_after_write(struct fc_publisher *publisher, const struct fc_write *write)
{
    struct fc_label_warnings *warnings = warnings_of(publisher);
    for (uint32_t i = 0; i < write->content_count && warnings; i++)
        fc_sent_labels_add(&warnings->sent, &write->contents[i].key_hash, write->contents[i].bytes);
}

/* -- the report -------------------------------------------------------------------------------- */

/* Whether the offer has a valid label of the lost scheme again. That happens if the same run has
 * published a label for the new text. */
static bool is_labelled_again(struct fc_publisher *publisher, const struct fc_label_loss *loss)
{
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(loss->offer));
    struct fc_offer_extras extras = {};
    struct fc_arena arena = {};
    struct fc_attestations attestations = {};
    bool found = false;
    enum fc_err err =
        fc_client_extras(publisher->client, &publisher->participant, &key_hash, &extras);
    if (err == FC_OK)
        err = fc_attestations_unpack(fc_buf_span(&extras.attestations), &arena, &attestations);
    for (uint32_t i = 0; err == FC_OK && i < attestations.count; i++) {
        const struct fc_attestation *attestation = &attestations.items[i];
        found |= fc_attestation_state(attestation, fc_clock_wall_ms()) == FC_ATTESTATION_CURRENT &&
                 attestation->kind == FC_ATTESTATION_LABEL &&
                 strcmp(attestation->scheme->name, loss->scheme) == 0;
    }
    fc_arena_finish(&arena);
    fc_offer_extras_finish(&extras);
    return found;
}

/* Whether more offers lose labels than `losses->named` shows. That array has only the first few
 * losses, and adjacent items may concern the same offer. */
static bool has_unlisted_losses(struct fc_label_losses *losses)
{
    size_t named_offers = 0;
    for (uint32_t i = 0; i < losses->named_count; i++)
        if (i == 0 || strcmp(losses->named[i].offer, losses->named[i - 1].offer) != 0)
            named_offers++;
    return fc_label_losses_count(losses) > named_offers;
}

/* `labels_were_checked` says that the node has finished validating the newly published labels, so
 * that it can tell whether one replaces a lost label. */
static void report_losses(struct fc_publisher *publisher, bool labels_were_checked)
{
    struct fc_label_warnings *warnings = publisher->labels;
    struct fc_label_losses *losses = &warnings->losses;
    const bool has_more = has_unlisted_losses(losses);
    uint32_t reported = 0;
    for (uint32_t i = 0; i < losses->named_count; i++) {
        char text[FC_LABEL_TEXT_BYTES];
        if (labels_were_checked && is_labelled_again(publisher, &losses->named[i]))
            continue;
        reported++;
        fc_report_warning(&publisher->reporter, "%s",
                          fc_label_loss_text(&losses->named[i], warnings->dry_run, text));
    }
    if (has_more)
        fc_report_warning(&publisher->reporter, "in all, %s%zu offers %s their earlier labels",
                          losses->is_truncated ? "at least " : "", fc_label_losses_count(losses),
                          warnings->dry_run ? "would lose" : "lose");
    if (reported > 0 || has_more)
        fc_report_note(&publisher->reporter,
                       "a label counts only for the text that it lists: keep or restore that text, "
                       "or ask the issuer for a new label; see fedcat labels");
}

void fc_label_warnings_report(struct fc_publisher *publisher)
{
    struct fc_label_warnings *warnings = publisher->labels;
    if (!warnings)
        return;
    const bool labels_were_checked = fc_sent_labels_report(&warnings->sent, publisher);
    if (warnings->dry_run || publisher->version != 0)
        report_losses(publisher, labels_were_checked);
    fc_sent_labels_finish(&warnings->sent);
    fc_label_losses_finish(&warnings->losses);
    free(warnings);
    publisher->labels = nullptr;
}
