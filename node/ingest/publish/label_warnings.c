/* A label attests the exact text of an offer, so editing or deleting the offer ends it. Before each
 * delta, the node is asked for a "forecast" of the labels that the delta would end. The forecast is
 * added to the losses only if the delta succeeds, or at once in a dry run. All losses are reported
 * at the end. */
#include "node/ingest/publish/label_warnings.h"

#include <stdlib.h>

#include "node/control/cli/client_offers.h"
#include "node/control/render/label_text.h"
#include "node/ingest/publish/publisher.h"
#include "node/ingest/publish/sent_labels.h"
#include "node/os/clock.h"

enum { PREVIEW_BYTES = 2 * 1024 * 1024, PREVIEW_CHANGES = 1024 }; /* in one request */

struct fc_label_warnings {
    bool has_attested_offers; /* the feed had an attested offer before the first change */
    bool dry_run;
    /* The `change_count` planned changes, packed for the next request_forecast. */
    struct fc_buf changes;
    uint32_t change_count;
    struct fc_buf forecast;        /* the node's answer, until the change has been made */
    struct fc_label_losses losses; /* the labels that the changes so far have ended */
    struct fc_sent_labels sent;    /* the labels among the published documents */
};

/* Asks the node which labels the collected changes would end, and stores the answer in `forecast`.
 * A failure leaves the forecast empty, because a warning must not prevent the write. */
static void request_forecast(struct fc_publisher *publisher)
{
    struct fc_label_warnings *warnings = publisher->labels;
    struct fc_buf arguments = {};
    struct fc_unpack in;
    fc_pack_array(&arguments, 2);
    fc_message_put_hash(&arguments, &publisher->participant);
    fc_pack_array(&arguments, warnings->change_count);
    fc_buf_append(&arguments, warnings->changes.data, warnings->changes.len);
    fc_buf_clear(&warnings->changes);
    fc_buf_clear(&warnings->forecast);
    warnings->change_count = 0;
    if (fc_client_call(publisher->client, FC_VERB_LABEL_LOSSES, &arguments, &in) == FC_OK)
        fc_buf_append(&warnings->forecast, in.data, in.len);
}

/* Adds the pending forecast to the losses. Its format is [feed has attested offers, losses]. */
static void apply_forecast(struct fc_label_warnings *warnings)
{
    struct fc_unpack in;
    if (warnings->forecast.len == 0)
        return;
    fc_unpack_init(&in, fc_buf_span(&warnings->forecast));
    fc_unpack_array(&in, 2, 2);
    warnings->has_attested_offers = fc_unpack_uint(&in, 1) == 1;
    fc_label_losses_unpack(&warnings->losses, &in);
    fc_buf_clear(&warnings->forecast);
}

/* Returns whether the feed has attested offers. The first call creates `publisher->labels`, and
 * asks the node with an empty list of changes. So a feed without such offers costs one small
 * request in all. */
static bool may_lose_labels(struct fc_publisher *publisher)
{
    if (!publisher->labels) {
        publisher->labels = calloc(1, sizeof *publisher->labels);
        if (!publisher->labels)
            return false;
        request_forecast(publisher);
        apply_forecast(publisher->labels);
    }
    return publisher->labels->has_attested_offers;
}

static void add_change(struct fc_label_warnings *warnings, struct fc_planned_change change)
{
    fc_planned_change_pack(&change, &warnings->changes);
    warnings->change_count++;
}

void fc_label_warnings_before_write(struct fc_publisher *publisher, const struct fc_write *write)
{
    if (write->op_count == 0 || !may_lose_labels(publisher))
        return;
    for (uint32_t i = 0; i < write->op_count; i++) {
        const struct fc_op *op = &write->ops[i];
        if (op->kind == FC_OP_DELETE)
            add_change(publisher->labels,
                       (struct fc_planned_change){.kind = op->kind, .key_hash = op->key_hash});
    }
    for (uint32_t i = 0; i < write->content_count; i++) {
        const struct fc_content *content = &write->contents[i];
        add_change(publisher->labels, (struct fc_planned_change){.kind = FC_OP_PUT,
                                                                 .key_hash = content->key_hash,
                                                                 .document = content->bytes});
    }
    request_forecast(publisher);
}

void fc_label_warnings_after_write(struct fc_publisher *publisher, const struct fc_write *write,
                                   bool succeeded)
{
    struct fc_label_warnings *warnings = publisher->labels;
    if (!warnings)
        return;
    if (!succeeded)
        fc_buf_clear(&warnings->forecast);
    apply_forecast(warnings);
    for (uint32_t i = 0; i < write->content_count && succeeded; i++)
        fc_sent_labels_add(&warnings->sent, &write->contents[i].key_hash, write->contents[i].bytes);
}

void fc_label_warnings_preview(struct fc_publisher *publisher, const char *key,
                               struct fc_span document)
{
    if (!may_lose_labels(publisher))
        return;
    struct fc_label_warnings *warnings = publisher->labels;
    warnings->dry_run = true;
    add_change(warnings,
               (struct fc_planned_change){.kind = document.len > 0 ? FC_OP_PUT : FC_OP_DELETE,
                                          .key_hash = fc_key_hash(fc_span_str(key)),
                                          .document = document});
    if (warnings->change_count >= PREVIEW_CHANGES || warnings->changes.len >= PREVIEW_BYTES) {
        request_forecast(publisher);
        apply_forecast(warnings);
    }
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
    if (warnings->change_count > 0) {
        request_forecast(publisher);
        apply_forecast(warnings);
    }
    const bool labels_were_checked = fc_sent_labels_report(&warnings->sent, publisher);
    report_losses(publisher, labels_were_checked);
    fc_sent_labels_finish(&warnings->sent);
    fc_label_losses_finish(&warnings->losses);
    fc_buf_finish(&warnings->changes);
    fc_buf_finish(&warnings->forecast);
    free(warnings);
    publisher->labels = nullptr;
}
