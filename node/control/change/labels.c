/* The labels that a plan would end. A label attests the exact text of an offer, so editing or
 * deleting the offer, or an entry that it uses, ends it. The node makes the forecast. */
#include "node/control/change/internal.h"

#include <string.h>

#include "node/control/render/label_text.h"
#include "store/util/append.h"

enum { FORECAST_BYTES = 2 * 1024 * 1024, FORECAST_CHANGES = 1024 }; /* in one request */

struct forecast {
    struct fc_plan *plan;
    struct fc_label_losses *losses;
    struct fc_buf changes; /* packed for the next request */
    uint32_t count;
    bool has_labels; /* the answer to a request without changes */
};

static enum fc_err request_forecast(struct forecast *forecast)
{
    struct fc_plan_feed *feed = forecast->plan->feed;
    struct fc_buf arguments = {};
    struct fc_unpack in;
    fc_pack_array(&arguments, 2);
    fc_message_put_hash(&arguments, fc_plan_feed_participant(feed));
    fc_pack_array(&arguments, forecast->count);
    fc_buf_put(&arguments, fc_buf_span(&forecast->changes));
    fc_buf_finish(&forecast->changes);
    forecast->changes = (struct fc_buf){};
    forecast->count = 0;
    const enum fc_err err = fc_plan_feed_ask(feed, FC_VERB_LABEL_LOSSES, &arguments, &in);
    if (err != FC_OK)
        return err;
    fc_unpack_array(&in, 2, 2);
    forecast->has_labels = fc_unpack_uint(&in, 1) == 1;
    fc_label_losses_unpack(forecast->losses, &in);
    return in.err;
}

bool fc_plan_feed_has_labels(struct fc_plan *plan)
{
    if (plan->labels == FC_LABELS_UNKNOWN && fc_plan_feed_size(plan->feed) > 0) {
        struct fc_label_losses none = {};
        struct forecast forecast = {.plan = plan, .losses = &none};
        const bool has_labels = request_forecast(&forecast) == FC_OK && forecast.has_labels;
        plan->labels = has_labels ? FC_LABELS_SOME : FC_LABELS_NONE;
        fc_label_losses_finish(&none);
    }
    return plan->labels == FC_LABELS_SOME;
}

static enum fc_err add_change(void *ctx, const struct fc_change *change)
{
    struct forecast *forecast = ctx;
    const struct fc_planned_change planned = {change->kind, change->key_hash, change->document};
    fc_planned_change_pack(&planned, &forecast->changes);
    forecast->count++;
    if (forecast->count < FORECAST_CHANGES && forecast->changes.len < FORECAST_BYTES)
        return FC_OK;
    return request_forecast(forecast);
}

static enum fc_err forecast_all(struct fc_plan *plan, struct fc_label_losses *losses)
{
    struct forecast forecast = {.plan = plan, .losses = losses};
    if (plan->item_count == 0 || !fc_plan_feed_has_labels(plan))
        return FC_OK;
    enum fc_err err = fc_plan_each(plan, add_change, &forecast);
    if (err == FC_OK && forecast.count > 0)
        err = request_forecast(&forecast);
    fc_buf_finish(&forecast.changes);
    return err;
}

void fc_plan_label_losses(struct fc_plan *plan, struct fc_label_losses *losses)
{
    if (!plan->is_stopped)
        (void)!forecast_all(plan, losses);
}

static enum fc_err report_loss(struct fc_plan *plan, struct fc_plan_item *item,
                               const struct fc_label_losses *losses)
{
    char text[FC_LABEL_TEXT_BYTES] = "the change would end a label";
    struct fc_sheet_problem problem = {.code = FC_PLAN_LABEL_LOST};
    for (uint32_t i = losses->named_count; i-- > 0;) {
        if (strcmp(losses->named[i].entry, fc_plan_key_of(plan, item)) == 0) {
            fc_label_loss_text(&losses->named[i], true, text);
            problem.value = losses->named[i].scheme;
        }
    }
    item->ends_label = true;
    return fc_plan_find(plan, item, FC_HAZARD_LOSES, problem, "%s", text);
}

/* Where "loses" only warns, fc_plan_label_losses tells of the labels. */
enum fc_err fc_plan_find_lost_labels(struct fc_plan *plan)
{
    struct fc_label_losses losses = {};
    size_t count;
    if (!(plan->holding & FC_HAZARD_LOSES))
        return FC_OK;
    enum fc_err err = forecast_all(plan, &losses);
    const struct fc_hash *causes = fc_hashes_in(&losses.causes, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_plan_item *item = fc_plan_item_of(plan, &causes[i]);
        if (item && item->kind == FC_OP_PUT && !item->ends_label)
            err = report_loss(plan, item, &losses);
    }
    fc_label_losses_finish(&losses);
    return err;
}
