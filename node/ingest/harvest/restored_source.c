#include "node/ingest/harvest/restored_source.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/control/cli/client_restricted.h"
#include "node/ingest/harvest/internal.h"

/* Only the checks in this file give a reason for a pause. */
static bool is_paused_by_check(const struct fc_source_restored *restored)
{
    return restored->pause_reason[0] != '\0';
}

/* Saves `source->restored`, and pauses or resumes the source accordingly. The other settings are
 * read again, because the operator may have changed or paused the source during the download. */
static enum fc_err save_restored_state(const struct fc_home *home, struct fc_source *source)
{
    const struct fc_source_restored *restored = &source->restored;
    struct fc_source stored;
    enum fc_err err = fc_source_find(home, source->name, &stored);
    if (err != FC_OK)
        return err;
    const bool is_paused_by_operator = stored.paused && !is_paused_by_check(&stored.restored);
    source->paused = is_paused_by_operator || is_paused_by_check(restored);
    stored.paused = source->paused;
    stored.restored = *restored;
    return fc_source_write(home, &stored, false);
}

/* Sets the reason for the pause, or "" for none. `risks` are those that the reason names, which the
 * operator accepts by resuming the source. */
static void set_pause_reason(struct fc_source *source, unsigned risks, const char *reason)
{
    struct fc_source_restored *restored = &source->restored;
    (void)snprintf(restored->pause_reason, sizeof restored->pause_reason, "%s", reason);
    restored->named_risks = risks;
    restored->resumes_itself = false;
}

enum fc_err fc_restored_source_pause_unconfirmed(const struct fc_home *home,
                                                 struct fc_source *source)
{
    const bool is_accepted = source->restored.accepted_risks & FC_RISK_DISCLOSURE;
    if (!source->restored.needs_check || !fc_source_publishes_all(source) || is_accepted)
        return FC_OK;
    set_pause_reason(source, FC_RISK_DISCLOSURE,
                     "it publishes all that its token or password sees, and no other node "
                     "could confirm that this has not changed since the backup");
    return save_restored_state(home, source);
}

/* -- at the end of a restore ------------------------------------------------------------------- */

struct comparison {
    const struct fc_source *source;
    struct fc_harvest_keys backed_up; /* the source's keys at the time of the backup */
    uint64_t remaining;               /* of `backed_up`, those still in the feed */
    uint64_t newly_restricted;        /* offers of the feed, whoever published them */
};

static enum fc_err count_remaining(void *ctx, const struct fc_message_entry *message)
{
    struct comparison *comparison = ctx;
    const struct fc_entry *entry = &message->entry;
    if (fc_harvest_keys_have(&comparison->backed_up, &entry->key_hash))
        comparison->remaining++;
    return FC_OK;
}

/* Counts an offer that was restricted after the backup and may be this source's. Offers in the
 * source's own group do not count, as it restricts those itself. */
static enum fc_err count_restricted(void *ctx, const struct fc_own_offer *offer)
{
    struct comparison *comparison = ctx;
    const char *group = fc_source_group(comparison->source);
    const bool is_new = offer->entry.entry.version > comparison->source->restored.version;
    const bool is_in_own_group = group && fc_span_eq(offer->group, fc_span_str(group));
    /* A source that publishes all that its credential sees could disclose any offer. */
    const bool may_be_own =
        fc_source_publishes_all(comparison->source) ||
        fc_harvest_keys_have(&comparison->backed_up, &offer->encrypted_key_hash);
    if (is_new && !is_in_own_group && may_be_own)
        comparison->newly_restricted++;
    return FC_OK;
}

enum fc_err fc_restored_source_compare(const struct fc_home *home, struct fc_client *client,
                                       const struct fc_hash *participant, struct fc_source *source)
{
    struct comparison comparison = {.source = source};
    const bool was_resumed_by_operator = source->restored.accepted_risks != 0;
    if (!source->restored.needs_check || source->paused || was_resumed_by_operator)
        return FC_OK;
    enum fc_err err =
        fc_source_keys_load_file(home, source->name, FC_SOURCE_BACKUP_KEYS, &comparison.backed_up);
    fc_harvest_keys_sort(&comparison.backed_up);
    if (err == FC_OK)
        err = fc_client_entries_all(client, participant, count_remaining, &comparison);
    if (err == FC_OK)
        err = fc_client_own_offers(client, participant, count_restricted, &comparison);
    const bool has_changed =
        comparison.remaining < comparison.backed_up.count || comparison.newly_restricted > 0;
    free(comparison.backed_up.list);

    const bool feed_is_empty = err == FC_E_MISSING;
    const bool lacks_reading_key = err == FC_E_DENIED;
    if (err != FC_OK && !feed_is_empty && !lacks_reading_key)
        return err;
    if (!has_changed)
        return FC_OK;
    if (comparison.newly_restricted > 0)
        set_pause_reason(source, FC_RISKS_ALL,
                         "entries that may be its own were deleted or restricted since the backup");
    else if (lacks_reading_key)
        set_pause_reason(source, FC_RISK_DELETED,
                         "entries that may be its own were " FC_DELETED_OR_RESTRICTED_TEXT);
    else
        set_pause_reason(source, FC_RISK_DELETED,
                         "entries that may be its own were deleted since the backup");
    /* The pause ends by itself if a harvest finds no risk. */
    source->restored.resumes_itself = true;
    return save_restored_state(home, source);
}

/* -- in a harvest ------------------------------------------------------------------------------ */

enum fc_err fc_restored_source_pause_or_resume(const struct fc_home *home, struct fc_source *source,
                                               const struct fc_restore_risks *risks,
                                               const struct fc_ownership *ownership)
{
    char reason[FC_SOURCE_TEXT_BYTES];
    const unsigned named =
        fc_restore_risks_describe(risks, ownership, source->restored.accepted_risks, reason);
    set_pause_reason(source, named, reason);
    /* Without the reading key the pause is provisional: a later harvest may find no risk. */
    source->restored.resumes_itself = named != 0 && !risks->is_certain;
    return save_restored_state(home, source);
}

enum fc_err fc_restored_source_end_checks(const struct fc_home *home, struct fc_source *source)
{
    source->restored = (struct fc_source_restored){};
    enum fc_err err = save_restored_state(home, source);
    if (err != FC_OK)
        return err;
    return fc_source_keys_remove(home, source->name, FC_SOURCE_BACKUP_KEYS);
}
