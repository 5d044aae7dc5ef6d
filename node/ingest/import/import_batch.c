/* The batch of an import or a harvest, whatever its input is. */
#include <stdlib.h>

#include "node/ingest/import/import.h"

enum fc_err fc_harvest_begin_batch(const struct fc_harvest *harvest, struct fc_batch_config config,
                                   struct fc_batch **batch)
{
    config.ops_max = harvest->publisher->ops_max;
    config.publisher = harvest->publisher;
    config.review.input = harvest->input;
    config.review.input_findings = harvest->findings;
    config.is_dry_run = harvest->dry_run;
    const enum fc_err err = fc_batch_create(&config, batch);
    if (err == FC_OK && harvest->edits_restricted)
        fc_plan_note_restricted(fc_batch_plan(*batch));
    return err;
}

enum fc_err fc_harvest_plan_deletions(const struct fc_harvest *harvest, struct fc_batch *batch,
                                      const struct fc_harvest_names *gone,
                                      const struct fc_harvest_counts *counts)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < gone->count && err == FC_OK; i++)
        err = fc_batch_add_key(batch, gone->list[i], 0);
    if (err != FC_OK || gone->count == 0)
        return err;
    return fc_plan_limit_deletions(fc_batch_plan(batch), &harvest->limit, gone->count,
                                   counts->earlier, gone->list[0]);
}

static enum fc_err note_deleted(void *names, const struct fc_change *change)
{
    return fc_harvest_names_add(names, fc_span_str(change->key));
}

static void disown_held(const struct fc_harvest *harvest, const struct fc_plan *plan)
{
    struct fc_harvest_keys *now = harvest->now;
    size_t kept = 0;
    for (size_t i = 0; i < now->count; i++)
        if (!fc_plan_protects(plan, &now->list[i]) ||
            fc_harvest_keys_have(harvest->mine, &now->list[i]))
            now->list[kept++] = now->list[i];
    now->count = kept;
}

enum fc_err fc_harvest_end_batch(const struct fc_harvest *harvest, struct fc_batch *batch,
                                 enum fc_err err, struct fc_harvest_counts *counts)
{
    if (!batch)
        return err;
    if (harvest->publisher->review.is_strict && counts->failed > 0)
        fc_plan_stop(fc_batch_plan(batch));
    err = fc_batch_end(batch, err);
    const struct fc_batch_counts stored = fc_batch_counts(batch);
    counts->fresh += stored.fresh;
    counts->changed += stored.changed;
    counts->unchanged += fc_plan_unchanged(fc_batch_plan(batch));
    counts->deleted += stored.without_document;
    if (harvest->now && fc_plan_holds(fc_batch_plan(batch)))
        disown_held(harvest, fc_batch_plan(batch));
    if (!harvest->deleted)
        return err;
    const enum fc_err listed = fc_batch_each_deleted(batch, note_deleted, harvest->deleted);
    fc_harvest_names_sort(harvest->deleted);
    return err == FC_OK ? listed : err;
}
