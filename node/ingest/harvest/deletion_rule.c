/* Applies the rule in four steps:
 *
 * 1. Collect the suspects: keys that the source may no longer have.
 * 2. Keep those that are still in the feed and were not delivered. These are the missing entries.
 * 3. Update each one's absence, the evidence that is carried from harvest to harvest.
 * 4. Delete the entries whose absence is proven, and store the other absences.
 *
 * In struct fc_harvest, `mine` and `now` are the source's keys before and after this harvest, and
 * `absent` are those of its entries that the harvest did not deliver. */
#include "node/ingest/harvest/deletion_rule.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/formats/dcat_import/split.h"
#include "node/ingest/harvest/download.h"
#include "node/ingest/harvest/probes.h"
#include "node/ingest/harvest/state.h"
#include "node/ingest/import/deletions.h"
#include "node/ingest/publish/existing_entries.h"
#include "store/core/record/part.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

enum {
    ABSENCES_NEEDED = 2, /* complete harvests that must lack an entry */
    /* The number needed if the record's address does not respond. Some servers fail at the address
     * of every deleted record. */
    ABSENCES_UNANSWERED = 4,
    /* A probe is a request to a missing record's own address. Probing stops after this many have
     * failed to show that the record is gone. */
    PROBES_PER_ENTRY = 3,
    /* Special values of an absence's `probes` counter. Both are above PROBES_PER_ENTRY, so they
     * also stop the probing.
     *
     * PROBES_WAS_LIVE means that the source served the record when it was last asked. A single
     * different response may then be just a maintenance page. PROBES_REPLACED means that the record
     * now has another key, so it is not requested. */
    PROBES_WAS_LIVE = UINT8_MAX - 1,
    PROBES_REPLACED = UINT8_MAX,
};

/* The state of one application of the rule. */
struct pass {
    const struct fc_deletion_rule *rule;
    /* The entries' keys, divided by what the source says about their records: `live` ones exist,
     * `deleted` ones were reported as deleted, and `replaced` are the earlier keys of records that
     * were delivered again. */
    struct fc_harvest_state_keys keys;
    struct fc_harvest_keys suspects; /* sorted: entries that may be missing */
    struct fc_harvest_names missing; /* those of them that are in the feed */
    struct fc_absences absences;     /* in the order of `missing` */
    uint64_t held;                   /* the source's entries in the feed before this harvest */
    struct fc_probes *probes;
    uint64_t live;       /* missing entries whose records the source still serves */
    bool may_be_skipped; /* a missing entry may be a record that was skipped */
};

static bool has_read_all_pages(const struct fc_coverage *coverage)
{
    return !coverage->changes_only && !coverage->partial;
}

static bool has_read_all_records(const struct fc_coverage *coverage)
{
    return has_read_all_pages(coverage) && !coverage->doubt[0];
}

static bool do_records_expire(const struct pass *pass)
{
    return pass->rule->download->harvester->records_expire;
}

/* -- which entries are missing ----------------------------------------------------------------- */

/* Makes the key a suspect, unless it belongs to a record that is known to exist. */
static enum fc_err add_suspect(struct pass *pass, const struct fc_hash *key)
{
    if (fc_harvest_keys_have(&pass->keys.live, key))
        return FC_OK;
    return fc_harvest_keys_add(&pass->suspects, key);
}

static enum fc_err add_suspects(struct pass *pass, const struct fc_harvest_keys *keys)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < keys->count && err == FC_OK; i++)
        err = add_suspect(pass, &keys->list[i]);
    return err;
}

/* Updates the state's list of records, and collects the suspects. If all pages were read, every
 * undelivered entry is a suspect. After a partial harvest or a harvest of changes, many existing
 * entries are undelivered. The suspects are then only the reported deletions, the earlier keys of
 * changed records, and the earlier absences. */
static enum fc_err find_suspects(struct pass *pass)
{
    const struct fc_deletion_rule *rule = pass->rule;
    const struct fc_absences *earlier = &rule->state->absences;
    bool all_pages = has_read_all_pages(rule->coverage);
    enum fc_err err = fc_harvest_state_update(rule->state, &rule->download->catalogue.inventory,
                                              all_pages, &pass->keys);
    if (err == FC_OK)
        err = add_suspects(pass, all_pages ? rule->harvest->absent : &pass->keys.deleted);
    if (err == FC_OK && !all_pages)
        err = add_suspects(pass, &pass->keys.replaced);
    for (size_t i = 0; i < earlier->count && !all_pages && err == FC_OK; i++)
        err = add_suspect(pass, &earlier->list[i].key);
    fc_harvest_keys_sort(&pass->suspects);
    return err;
}

/* Whether the downloaded catalogue has an entry with this key. */
static bool was_delivered(const struct fc_download *download, const char *key)
{
    const struct fc_rdf *rdf = download->catalogue.rdf;
    return download->harvester->publishes_documents ? fc_rdf_find_iri(rdf, key) != FC_RDF_NONE
                                                    : fc_dcat_has(rdf, key);
}

/* Visits an entry of the feed, and records it if it is this source's and was not delivered. */
static enum fc_err collect_missing(void *ctx, const struct fc_message_entry *message)
{
    struct pass *pass = ctx;
    const struct fc_deletion_rule *rule = pass->rule;
    struct fc_harvest_names *missing = &pass->missing;
    struct fc_absences *absences = &pass->absences;
    const struct fc_span key = message->entry.key;
    const struct fc_hash hash = message->entry.key_hash;
    /* The parts of a large dataset are deleted with it, and are not tracked separately. */
    if (fc_part_is(key) || !fc_harvest_keys_have(rule->harvest->mine, &hash))
        return FC_OK;
    pass->held++;
    if (!fc_harvest_keys_have(&pass->suspects, &hash))
        return FC_OK;

    /* The key is added first because was_delivered needs the NUL-terminated copy. It is removed
     * again if the entry was delivered after all. */
    if (!fc_list_room(absences->list, absences->count, absences->cap) ||
        fc_harvest_names_add(missing, key) != FC_OK)
        return FC_E_NOMEM;
    if (was_delivered(rule->download, missing->list[missing->count - 1])) {
        free(missing->list[--missing->count]);
        return FC_OK;
    }
    const struct fc_absence *earlier = fc_harvest_state_find_absence(rule->state, &hash);
    absences->list[absences->count++] = earlier ? *earlier : (struct fc_absence){.key = hash};
    return FC_OK;
}

static enum fc_err scan_feed(struct pass *pass,
                             enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry))
{
    const struct fc_publisher *publisher = pass->rule->harvest->publisher;
    enum fc_err err = fc_held_entries(publisher, each, pass);
    return err == FC_E_MISSING ? FC_OK : err; /* nothing was published yet */
}

/* -- evidence ---------------------------------------------------------------------------------- */

/* Decides whether the missing entries may just be unreadable records, and sets `may_be_skipped`. If
 * so, this harvest does not count towards their absences.
 *
 * A record that was skipped without an identifier could be any missing entry. But one permanently
 * broken record must not prevent deletions for ever. So the state keeps a baseline: the number of
 * records that were skipped while no entry was missing. This function also updates it.
 *
 * The harvest counts only if the skipped records are within the baseline, and are fewer than the
 * missing entries. With a baseline of 1, it counts if 1 record is skipped and 3 entries are
 * missing, but not if 2 are skipped. */
static void assess_skipped(struct pass *pass)
{
    const struct fc_deletion_rule *rule = pass->rule;
    uint64_t skipped = rule->download->catalogue.inventory.unidentified;
    uint64_t *baseline = &rule->state->unidentified;
    pass->may_be_skipped = skipped > *baseline || skipped >= pass->absences.count;
    if (has_read_all_records(rule->coverage) && (pass->absences.count == 0 || skipped < *baseline))
        *baseline = skipped;
}

/* Counts this harvest towards each absence, and marks those that are now proven. */
static void update_proofs(struct pass *pass)
{
    const struct fc_deletion_rule *rule = pass->rule;
    struct fc_absences *absences = &pass->absences;
    /* In a source with several pages, a new absence is a sign that the pages have shifted and
     * hidden other records, so one more harvest is required. */
    bool may_have_shifted = false;
    for (size_t i = 0; i < absences->count && rule->download->crawl.count > 1; i++)
        if (absences->list[i].harvests == 0)
            may_have_shifted = true;
    const unsigned needed = may_have_shifted ? ABSENCES_NEEDED + 1 : ABSENCES_NEEDED;

    for (size_t i = 0; i < absences->count; i++) {
        struct fc_absence *absence = &absences->list[i];
        if (fc_harvest_keys_have(&pass->keys.replaced, &absence->key))
            absence->probes = PROBES_REPLACED;
        if (do_records_expire(pass)) {
            if (absence->proven == FC_PROOF_ABSENT) /* a stored state may have this proof */
                absence->proven = FC_PROOF_NONE;
        } else if (has_read_all_records(rule->coverage) && !pass->may_be_skipped &&
                   !absence->proven) {
            absence->harvests++;
            if (absence->harvests >= needed)
                absence->proven = FC_PROOF_ABSENT;
        }
        if (!rule->coverage->partial && fc_harvest_keys_have(&pass->keys.deleted, &absence->key))
            absence->proven = FC_PROOF_STATED;
    }
}

/* Visits an entry of the feed, and offers it as a control if the source still has it. A control is
 * a live record whose address must answer for a 404 at a similar address to be believed. */
static enum fc_err collect_control(void *ctx, const struct fc_message_entry *message)
{
    struct pass *pass = ctx;
    const struct fc_hash *hash = &message->entry.key_hash;
    if (!fc_probes_want_control(pass->probes) || fc_part_is(message->entry.key) ||
        !fc_harvest_keys_have(pass->rule->harvest->now, hash) ||
        fc_harvest_keys_have(&pass->suspects, hash))
        return FC_OK;
    char *key = (char *)fc_span_dup(message->entry.key);
    if (!key)
        return FC_E_NOMEM;
    fc_probes_offer_control(pass->probes, key);
    free(key);
    return FC_OK;
}

/* Makes a last check before entries are deleted for their absence alone, because a source's list
 * can have gaps that its total does not show. Each record is requested at its own address. The
 * deletion is postponed in three cases:
 * - The source serves the record.
 * - The server does not answer, and fewer than ABSENCES_UNANSWERED harvests have lacked the record.
 * - The source served the record when it was last asked. */
static void spare_live_records(struct pass *pass)
{
    for (size_t i = 0; i < pass->absences.count; i++) {
        struct fc_absence *absence = &pass->absences.list[i];
        if (absence->proven != FC_PROOF_ABSENT || absence->probes == PROBES_REPLACED)
            continue;
        enum fc_liveness liveness = fc_probes_ask_live(pass->probes, pass->missing.list[i]);
        if (liveness == FC_LIVENESS_LIVE) {
            /* The record exists, so its absence must be confirmed again. */
            *absence =
                (struct fc_absence){.key = absence->key, .harvests = 1, .probes = PROBES_WAS_LIVE};
            pass->live++;
        } else if (liveness == FC_LIVENESS_UNANSWERED && absence->harvests < ABSENCES_UNANSWERED) {
            absence->proven = FC_PROOF_NONE;
        } else if (absence->probes == PROBES_WAS_LIVE) {
            /* It was served last time, so wait for a second response that does not serve it. */
            absence->proven = FC_PROOF_NONE;
            absence->probes = 0;
        }
    }
}

static void queue_probes(struct pass *pass)
{
    for (size_t i = 0; i < pass->absences.count; i++) {
        struct fc_absence *absence = &pass->absences.list[i];
        if (!absence->proven && absence->probes < PROBES_PER_ENTRY)
            fc_probes_add(pass->probes, pass->missing.list[i], absence);
    }
}

/* Requests the missing records at their own addresses, which can prove an absence or refute it. */
static enum fc_err probe_missing(struct pass *pass)
{
    if (pass->rule->download->credential) /* a private record would look gone */
        return FC_OK;
    pass->probes = fc_probes_create(pass->rule->download);
    if (!pass->probes)
        return FC_E_NOMEM;

    queue_probes(pass);
    /* An expired record may be withdrawn at any later time, so once all were probed, start over. */
    if (do_records_expire(pass) && !fc_probes_want_control(pass->probes)) {
        for (size_t i = 0; i < pass->absences.count; i++)
            pass->absences.list[i].probes = 0;
        queue_probes(pass);
    }

    enum fc_err err = FC_OK;
    if (fc_probes_want_control(pass->probes))
        err = scan_feed(pass, collect_control);
    if (err == FC_OK)
        err = fc_probes_run(pass->probes);
    if (err == FC_OK)
        spare_live_records(pass);
    return err;
}

/* -- deleting ---------------------------------------------------------------------------------- */

/* The missing entries that are not in `deleted` go to `kept`, unless they have merely expired, and
 * their absences replace those in the harvest state. */
static enum fc_err keep_others(struct pass *pass, const struct fc_harvest_keys *deleted,
                               struct fc_harvest_names *kept)
{
    struct fc_absences *absences = &pass->absences;
    enum fc_err err = FC_OK;
    /* The list of absences is compacted in place. Until then, item i belongs to missing entry i. */
    absences->count = 0;
    for (size_t i = 0; i < pass->missing.count && err == FC_OK; i++) {
        if (fc_harvest_keys_have(deleted, &absences->list[i].key))
            continue;
        if (absences->list[i].proven || !do_records_expire(pass))
            err = fc_harvest_names_add(kept, fc_span_str(pass->missing.list[i]));
        absences->list[absences->count++] = absences->list[i];
    }

    if (absences->count > 1)
        qsort(absences->list, absences->count, sizeof *absences->list, fc_compare_hashes);
    /* Swap the lists, so that the old one is freed with the pass. */
    const struct fc_absences earlier = pass->rule->state->absences;
    pass->rule->state->absences = *absences;
    *absences = earlier;
    return err;
}

static enum fc_err note_deleted(void *keys, const struct fc_change *change)
{
    return fc_harvest_keys_add(keys, &change->key_hash);
}

/* The review may still hold a deletion. */
static enum fc_err send_deletions(const struct pass *pass, struct fc_harvest_keys *deleted,
                                  struct fc_deletion_result *result)
{
    struct fc_harvest harvest = *pass->rule->harvest;
    struct fc_batch *batch = nullptr;
    harvest.input = FC_PLAN_DELETIONS;
    harvest.findings = nullptr;
    enum fc_err err = fc_harvest_begin_batch(
        &harvest, (struct fc_batch_config){.ctx = harvest.ctx, .fault = harvest.fault}, &batch);
    for (size_t i = 0; i < pass->missing.count && err == FC_OK; i++) {
        const struct fc_absence *absence = &pass->absences.list[i];
        if (absence->proven && !fc_change_review_needs(&harvest.publisher->review, &absence->key))
            err = fc_batch_add_key(batch, pass->missing.list[i], 0);
    }
    if (err == FC_OK)
        err = fc_batch_flush(batch);
    if (batch) {
        result->deleted = fc_batch_counts(batch).without_document;
        const enum fc_err listed = fc_batch_each_deleted(batch, note_deleted, deleted);
        err = err == FC_OK ? listed : err;
    }
    fc_batch_destroy(batch);
    fc_harvest_keys_sort(deleted);
    return err;
}

static enum fc_err delete_proven(struct pass *pass, bool may_delete,
                                 struct fc_deletion_result *result)
{
    const struct fc_harvest *harvest = pass->rule->harvest;
    struct fc_harvest_keys gone_keys = {};
    size_t count = 0;
    enum fc_err err = FC_OK;
    if (may_delete && pass->missing.count > 0)
        err = send_deletions(pass, &gone_keys, result);
    if (err == FC_OK)
        err = keep_others(pass, &gone_keys, &result->kept);

    /* Remove the deleted keys from the source's key list. */
    for (size_t i = 0; i < harvest->now->count; i++)
        if (!fc_harvest_keys_have(&gone_keys, &harvest->now->list[i]))
            harvest->now->list[count++] = harvest->now->list[i];
    harvest->now->count = count;
    free(gone_keys.list);
    return err;
}

static void set_reason(const struct pass *pass, struct fc_deletion_result *result)
{
    const char *reason = "another complete harvest must confirm the absence";
    if (result->too_many)
        reason = "more are missing than may be deleted at once";
    else if (pass->rule->coverage->doubt[0])
        reason = pass->rule->coverage->doubt;
    else if (pass->rule->harvest->publisher->review.holds &
             (FC_HAZARD_DUPLICATE | FC_HAZARD_ORPHANS))
        reason = "a held change needs them, or another harvest must confirm the absence";
    else if (pass->live > 0)
        reason = "the source's list lacks records that it still serves at their own addresses";
    else if (pass->may_be_skipped && result->kept.count > 0)
        reason = "they may be among the records that were skipped as unreadable";
    (void)snprintf(result->reason, sizeof result->reason, "%s", reason);
}

/* Whether the missing entries are few enough to be deleted in one harvest. Those that have merely
 * expired do not count. */
static bool is_within_limit(const struct pass *pass)
{
    const struct fc_harvest *harvest = pass->rule->harvest;
    uint64_t gone = 0;
    for (size_t i = 0; i < pass->absences.count; i++)
        gone += pass->absences.list[i].proven || !do_records_expire(pass);
    return (harvest->publisher->review.accepted & FC_HAZARD_DELETES) ||
           fc_deletion_limit_allows(&harvest->limit, gone, pass->held);
}

enum fc_err fc_deletion_rule_apply(const struct fc_deletion_rule *rule,
                                   struct fc_deletion_result *result)
{
    struct pass pass = {.rule = rule};
    enum fc_err err = find_suspects(&pass);
    if (err == FC_OK && pass.suspects.count > 0)
        err = scan_feed(&pass, collect_missing);

    assess_skipped(&pass);
    update_proofs(&pass);
    if (err == FC_OK && is_within_limit(&pass) && !rule->coverage->partial &&
        pass.missing.count > 0)
        err = probe_missing(&pass);
    const bool within_limit = is_within_limit(&pass); /* the probes may have proven more */
    if (err == FC_OK)
        err = delete_proven(&pass, within_limit && !rule->coverage->partial, result);
    result->too_many = !within_limit && !rule->coverage->partial;
    set_reason(&pass, result);

    fc_probes_destroy(pass.probes);
    fc_harvest_state_keys_finish(&pass.keys);
    fc_harvest_names_finish(&pass.missing);
    free(pass.suspects.list);
    free(pass.absences.list);
    return err;
}
