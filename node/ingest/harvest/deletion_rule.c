#include "node/ingest/harvest/deletion_rule.h"

#include <stdio.h>

#include "node/formats/dcat_import/split.h"
#include "node/ingest/harvest/probe.h"
#include "node/ingest/import/deletions.h"
#include "node/ingest/publish/held.h"
#include "store/core/record/part.h"
#include "store/util/list.h"

enum {
    ABSENCES_NEEDED = 2,
    ABSENCES_UNANSWERED = 4, /* some servers fail at the address of every deleted record */
    PROBES_EACH = 3,
    WAS_LIVE = UINT8_MAX - 1, /* as `probes`: one other answer may be a maintenance page */
    REPLACED = UINT8_MAX, /* as `probes`: the record now has another key, so do not ask for it */
};

struct judging {
    const struct fc_deletion_rule *rule;
    struct fc_ledger_keys keys;
    struct fc_harvest_keys suspects; /* sorted: entries that may be missing */
    struct fc_harvest_names missing; /* those of them that are in the feed */
    struct fc_harvest_names parts;   /* and their parts */
    struct fc_absences absences;     /* in the order of `missing` */
    uint64_t held;                   /* the source's entries in the feed before this harvest */
    struct fc_probes *probes;
    uint64_t live;       /* missing entries whose records the source still serves */
    bool may_be_skipped; /* a missing entry may be a record that was skipped */
};

static bool is_whole(const struct fc_coverage *coverage)
{
    return !coverage->changes && !coverage->partial;
}

static bool is_complete(const struct fc_coverage *coverage)
{
    return is_whole(coverage) && !coverage->doubt[0];
}

/* -- which entries are missing ----------------------------------------------------------------- */

static enum fc_err suspect(struct judging *judging, const struct fc_hash *key)
{
    return fc_harvest_keys_have(&judging->keys.live, key)
               ? FC_OK
               : fc_harvest_keys_add(&judging->suspects, key);
}

static enum fc_err suspect_all(struct judging *judging, const struct fc_harvest_keys *keys)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < keys->count && err == FC_OK; i++)
        err = suspect(judging, &keys->list[i]);
    return err;
}

static enum fc_err find_suspects(struct judging *judging)
{
    const struct fc_deletion_rule *rule = judging->rule;
    const struct fc_absences *earlier = &rule->ledger->absences;
    bool whole = is_whole(rule->coverage);
    enum fc_err err =
        fc_ledger_update(rule->ledger, &rule->download->catalogue.inventory, whole, &judging->keys);
    if (err == FC_OK)
        err = suspect_all(judging, whole ? rule->harvest->absent : &judging->keys.deleted);
    if (err == FC_OK && !whole)
        err = suspect_all(judging, &judging->keys.replaced);
    for (size_t i = 0; i < earlier->count && !whole && err == FC_OK; i++)
        err = suspect(judging, &earlier->list[i].key);
    fc_harvest_keys_sort(&judging->suspects);
    return err;
}

static bool was_delivered(const struct fc_download *download, const char *key)
{
    const struct fc_rdf *rdf = download->catalogue.rdf;
    return download->kind->documents ? fc_rdf_find_iri(rdf, key) != FC_RDF_NONE
                                     : fc_dcat_has(rdf, key);
}

static enum fc_err note_missing(void *ctx, const struct fc_message_entry *message)
{
    struct judging *judging = ctx;
    const struct fc_deletion_rule *rule = judging->rule;
    struct fc_harvest_names *missing = &judging->missing;
    struct fc_absences *absences = &judging->absences;
    const struct fc_span key = message->entry.key;
    const struct fc_hash hash =
        fc_part_is(key) ? fc_key_hash(fc_part_whole(key)) : message->entry.key_hash;
    if (!fc_harvest_keys_have(rule->harvest->mine, &hash))
        return FC_OK;
    judging->held += !fc_part_is(key);
    if (!fc_harvest_keys_have(&judging->suspects, &hash))
        return FC_OK;
    if (fc_part_is(key))
        return fc_harvest_names_add(&judging->parts, key);
    if (!fc_list_room(absences->list, absences->count, absences->cap) ||
        fc_harvest_names_add(missing, key) != FC_OK)
        return FC_E_NOMEM;
    if (was_delivered(rule->download, missing->list[missing->count - 1])) {
        free(missing->list[--missing->count]);
        return FC_OK;
    }
    const struct fc_absence *earlier = fc_ledger_absence(rule->ledger, &hash);
    absences->list[absences->count++] = earlier ? *earlier : (struct fc_absence){.key = hash};
    return FC_OK;
}

static enum fc_err scan_feed(struct judging *judging,
                             enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry))
{
    const struct fc_publisher *publisher = judging->rule->harvest->publisher;
    enum fc_err err = fc_held_entries(publisher, each, judging);
    return err == FC_E_MISSING ? FC_OK : err; /* nothing was published yet */
}

/* -- evidence ---------------------------------------------------------------------------------- */

/* Which entry a record without an identifier used to be is unknown, so it protects all of them,
 * unless it was there before they went missing and cannot account for so many. */
static void weigh_skipped(struct judging *judging)
{
    const struct fc_deletion_rule *rule = judging->rule;
    uint64_t skipped = rule->download->catalogue.inventory.unidentified;
    uint64_t *known = &rule->ledger->unidentified;
    judging->may_be_skipped = skipped > *known || skipped >= judging->absences.count;
    if (is_complete(rule->coverage) && (judging->absences.count == 0 || skipped < *known))
        *known = skipped;
}

static void weigh(struct judging *judging)
{
    const struct fc_deletion_rule *rule = judging->rule;
    struct fc_absences *absences = &judging->absences;
    bool may_have_shifted = false;
    for (size_t i = 0; i < absences->count && rule->download->visit.count > 1; i++)
        may_have_shifted = may_have_shifted || absences->list[i].harvests == 0;
    for (size_t i = 0; i < absences->count; i++) {
        struct fc_absence *absence = &absences->list[i];
        if (fc_harvest_keys_have(&judging->keys.replaced, &absence->key))
            absence->probes = REPLACED;
        if (is_complete(rule->coverage) && !judging->may_be_skipped && !absence->proven &&
            ++absence->harvests >= ABSENCES_NEEDED + may_have_shifted)
            absence->proven = FC_PROOF_ABSENT;
        if (!rule->coverage->partial && fc_harvest_keys_have(&judging->keys.deleted, &absence->key))
            absence->proven = FC_PROOF_STATED;
    }
}

static enum fc_err note_control(void *ctx, const struct fc_message_entry *message)
{
    struct judging *judging = ctx;
    const struct fc_hash *hash = &message->entry.key_hash;
    if (!fc_probes_want_control(judging->probes) || fc_part_is(message->entry.key) ||
        !fc_harvest_keys_have(judging->rule->harvest->now, hash) ||
        fc_harvest_keys_have(&judging->suspects, hash))
        return FC_OK;
    char *key = (char *)fc_span_dup(message->entry.key);
    if (!key)
        return FC_E_NOMEM;
    fc_probes_offer_control(judging->probes, key);
    free(key);
    return FC_OK;
}

/* A list can have gaps that its total does not show, so absence yields to the record itself. */
static void spare_live(struct judging *judging)
{
    for (size_t i = 0; i < judging->absences.count; i++) {
        struct fc_absence *absence = &judging->absences.list[i];
        if (absence->proven != FC_PROOF_ABSENT || absence->probes == REPLACED)
            continue;
        enum fc_liveness answer = fc_probes_ask_live(judging->probes, judging->missing.list[i]);
        if (answer == FC_LIVENESS_SHOWN) {
            *absence = (struct fc_absence){.key = absence->key, .harvests = 1, .probes = WAS_LIVE};
            judging->live++;
        } else if (answer == FC_LIVENESS_UNANSWERED && absence->harvests < ABSENCES_UNANSWERED) {
            absence->proven = FC_PROOF_NONE;
        } else if (absence->probes == WAS_LIVE) {
            absence->proven = FC_PROOF_NONE;
            absence->probes = 0;
        }
    }
}

static enum fc_err probe(struct judging *judging)
{
    if (judging->rule->download->credential) /* a private record would look gone */
        return FC_OK;
    enum fc_err err = fc_probes_create(judging->rule->download, &judging->probes);
    for (size_t i = 0; i < judging->absences.count && err == FC_OK; i++) {
        struct fc_absence *absence = &judging->absences.list[i];
        if (!absence->proven && absence->probes < PROBES_EACH)
            fc_probes_add(judging->probes, judging->missing.list[i], absence);
    }
    if (err == FC_OK && fc_probes_want_control(judging->probes))
        err = scan_feed(judging, note_control);
    if (err == FC_OK)
        err = fc_probes_run(judging->probes);
    if (err == FC_OK)
        spare_live(judging);
    return err;
}

/* -- deleting ---------------------------------------------------------------------------------- */

static int by_key(const void *a, const void *b)
{
    return fc_hash_cmp(&((const struct fc_absence *)a)->key, &((const struct fc_absence *)b)->key);
}

/* Divides the missing entries; those that stay become the ledger's absences. */
static enum fc_err divide(struct judging *judging, bool may_delete, struct fc_harvest_names *gone,
                          struct fc_harvest_keys *gone_keys, struct fc_harvest_names *kept)
{
    struct fc_absences *absences = &judging->absences;
    enum fc_err err = FC_OK;
    absences->count = 0;
    for (size_t i = 0; i < judging->missing.count && err == FC_OK; i++) {
        bool goes = may_delete && absences->list[i].proven;
        err = fc_harvest_names_add(goes ? gone : kept, fc_span_str(judging->missing.list[i]));
        if (err == FC_OK && goes)
            err = fc_harvest_keys_add(gone_keys, &absences->list[i].key);
        else
            absences->list[absences->count++] = absences->list[i];
    }
    if (absences->count > 1)
        qsort(absences->list, absences->count, sizeof *absences->list, by_key);
    const struct fc_absences earlier = judging->rule->ledger->absences;
    judging->rule->ledger->absences = *absences;
    *absences = earlier;
    fc_harvest_keys_sort(gone_keys);
    return err;
}

/* The node deletes an entry's parts with it, but only as many as fit into one version. */
static enum fc_err delete_parts(const struct judging *judging,
                                const struct fc_harvest_keys *gone_keys)
{
    struct fc_harvest_names parts = {0};
    uint64_t uncounted = 0;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < judging->parts.count && err == FC_OK; i++) {
        const struct fc_span part = fc_span_str(judging->parts.list[i]);
        const struct fc_hash whole = fc_key_hash(fc_part_whole(part));
        if (fc_harvest_keys_have(gone_keys, &whole))
            err = fc_harvest_names_add(&parts, part);
    }
    if (err == FC_OK && parts.count > 0)
        err = fc_harvest_delete(judging->rule->harvest->publisher, &parts, &uncounted);
    fc_harvest_names_finish(&parts);
    return err;
}

static enum fc_err carry_out(struct judging *judging, bool may_delete,
                             struct fc_deletion_result *result)
{
    const struct fc_harvest *harvest = judging->rule->harvest;
    struct fc_harvest_names gone = {0};
    struct fc_harvest_keys gone_keys = {0};
    size_t count = 0;
    enum fc_err err = divide(judging, may_delete, &gone, &gone_keys, &result->kept);
    if (harvest->dry_run)
        result->deleted = gone.count;
    else if (err == FC_OK && gone.count > 0)
        err = fc_harvest_delete(harvest->publisher, &gone, &result->deleted);
    if (err == FC_OK && !harvest->dry_run)
        err = delete_parts(judging, &gone_keys);
    for (size_t i = 0; i < harvest->now->count; i++)
        if (!fc_harvest_keys_have(&gone_keys, &harvest->now->list[i]))
            harvest->now->list[count++] = harvest->now->list[i];
    harvest->now->count = count;
    fc_harvest_names_finish(&gone);
    free(gone_keys.list);
    return err;
}

static void explain(const struct judging *judging, struct fc_deletion_result *result)
{
    const char *reason = "another complete harvest must confirm the absence";
    if (result->too_many)
        reason = "more are missing than may be deleted at once";
    else if (judging->rule->coverage->doubt[0])
        reason = judging->rule->coverage->doubt;
    else if (judging->live > 0)
        reason = "the source's list lacks records that it still serves at their own addresses";
    else if (judging->may_be_skipped && result->kept.count > 0)
        reason = "they may be among the records that were skipped as unreadable";
    (void)snprintf(result->reason, sizeof result->reason, "%s", reason);
}

static bool is_within_limit(const struct judging *judging)
{
    struct fc_harvest limit = *judging->rule->harvest;
    const struct fc_harvest_counts counts = {.held = judging->held, .gone = judging->missing.count};
    limit.keep = false;
    return fc_harvest_may_delete(&limit, &counts);
}

enum fc_err fc_deletion_rule_apply(const struct fc_deletion_rule *rule,
                                   struct fc_deletion_result *result)
{
    struct judging judging = {.rule = rule};
    enum fc_err err = find_suspects(&judging);
    if (err == FC_OK && judging.suspects.count > 0)
        err = scan_feed(&judging, note_missing);
    bool within = is_within_limit(&judging), may_delete = within && !rule->coverage->partial;
    weigh_skipped(&judging);
    weigh(&judging);
    if (err == FC_OK && may_delete && judging.missing.count > 0)
        err = probe(&judging);
    if (err == FC_OK)
        err = carry_out(&judging, may_delete, result);
    result->too_many = !within && !rule->coverage->partial;
    explain(&judging, result);
    fc_probes_destroy(judging.probes);
    fc_ledger_keys_finish(&judging.keys);
    fc_harvest_names_finish(&judging.missing);
    fc_harvest_names_finish(&judging.parts);
    free(judging.suspects.list);
    free(judging.absences.list);
    return err;
}
