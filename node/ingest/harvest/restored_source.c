#include "node/ingest/harvest/restored_source.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/cli/client_restricted.h"
#include "node/ingest/harvest/internal.h"
#include "store/util/append.h"

enum { HEADS_PER_CALL = 64 };

/* To a node that cannot open them, restricted entries look deleted. */
#define UNCERTAIN                                                                                  \
    "deleted or restricted since the backup; without the reading key, this node cannot tell which"

/* Saves `source->restored`, and pauses or resumes the source accordingly. The other settings are
 * read again, because the operator may have changed or paused the source during the download. */
static enum fc_err store_restored(const struct fc_home *home, struct fc_source *source)
{
    const struct fc_source_restored *restored = &source->restored;
    struct fc_source stored;
    enum fc_err err = fc_source_find(home, source->name, &stored);
    if (err != FC_OK)
        return err;
    /* Only these checks set a pause reason, so a pause without one is the operator's. */
    const bool is_paused_by_operator = stored.paused && !stored.restored.pause_reason[0];
    stored.paused = source->paused = is_paused_by_operator || restored->pause_reason[0];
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
    if (!source->restored.needs_check || !fc_source_publishes_all(source) ||
        (source->restored.accepted_risks & FC_RISK_DISCLOSURE))
        return FC_OK;
    set_pause_reason(source, FC_RISK_DISCLOSURE,
                     "it publishes all that its token or password sees, and no other node "
                     "could confirm that this has not changed since the backup");
    return store_restored(home, source);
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

/* Counts an offer that was restricted after the backup and may be this source's: either the source
 * had its key, or it publishes all that its credential sees. Offers in the source's own group do
 * not count, as it restricts those itself. */
static enum fc_err count_restricted(void *ctx, const struct fc_own_offer *offer)
{
    struct comparison *comparison = ctx;
    const char *group = fc_source_group(comparison->source);
    const bool is_new = offer->entry.entry.version > comparison->source->restored.version;
    if (!is_new || (group && fc_span_eq(offer->group, fc_span_str(group))))
        return FC_OK;
    if (fc_source_publishes_all(comparison->source) ||
        fc_harvest_keys_have(&comparison->backed_up, &offer->encrypted_key_hash))
        comparison->newly_restricted++;
    return FC_OK;
}

enum fc_err fc_restored_source_compare(const struct fc_home *home, struct fc_client *client,
                                       const struct fc_hash *participant, struct fc_source *source)
{
    struct comparison comparison = {.source = source};
    if (!source->restored.needs_check || source->paused || source->restored.accepted_risks)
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

    /* FC_E_MISSING means an empty feed, and FC_E_DENIED that the node lacks the reading key. */
    if (err != FC_OK && err != FC_E_MISSING && err != FC_E_DENIED)
        return err;
    if (!has_changed)
        return FC_OK;
    if (comparison.newly_restricted > 0)
        set_pause_reason(source, FC_RISKS_ALL,
                         "entries that may be its own were deleted or restricted since the backup");
    else if (err == FC_E_DENIED)
        set_pause_reason(source, FC_RISK_DELETED, "entries that may be its own were " UNCERTAIN);
    else
        set_pause_reason(source, FC_RISK_DELETED,
                         "entries that may be its own were deleted since the backup");
    /* The pause ends by itself if a harvest finds no risk. */
    source->restored.resumes_itself = true;
    return store_restored(home, source);
}

/* -- in a harvest ------------------------------------------------------------------------------ */

/* Reads one [head, operations] pair of a history response, and stores its version. If that is after
 * `since`, adds the keys that it deletes. */
static enum fc_err add_deleted_in_head(struct fc_unpack *in, fc_version since, fc_version *version,
                                       struct fc_harvest_keys *keys)
{
    struct fc_record record;
    struct fc_head head;
    struct fc_ops ops;
    fc_unpack_array(in, 2, 2);
    const struct fc_span head_record = fc_unpack_bin(in, FC_RECORD_BYTES_MAX);
    const struct fc_span op_bytes = fc_unpack_bin(in, FC_OPS_BYTES_MAX);
    enum fc_err err = in->err == FC_OK ? fc_record_parse(head_record, &record) : in->err;
    if (err == FC_OK)
        err = fc_head_parse(&record, &head);
    if (err != FC_OK)
        return err;

    *version = head.version;
    if (head.version <= since || op_bytes.len == 0)
        return FC_OK;
    err = fc_ops_init(&ops, op_bytes);
    for (struct fc_op op; err == FC_OK && fc_ops_next(&ops, &op);)
        if (op.kind == FC_OP_DELETE)
            err = fc_harvest_keys_add(keys, &op.key_hash);
    return err;
}

/* Adds the keys that the feed has deleted after version `since`, as far as this node has its
 * history. This finds the entries that were both created and deleted after the backup. */
static enum fc_err add_deleted_since(const struct fc_publisher *publisher, fc_version since,
                                     struct fc_harvest_keys *keys)
{
    enum fc_err err = FC_OK;
    /* The history comes newest first, in pages that end in a "more" flag. `below` is the oldest
     * version read so far, or 0 at the start. */
    fc_version below = 0;
    for (bool more = true; more && err == FC_OK;) {
        struct fc_unpack in;
        err = fc_client_history(publisher->client, &publisher->participant, below, HEADS_PER_CALL,
                                &in);
        if (err != FC_OK)
            return err == FC_E_MISSING ? FC_OK : err;
        const uint32_t count = fc_unpack_array(&in, 0, HEADS_PER_CALL);
        for (uint32_t i = 0; i < count && err == FC_OK; i++)
            err = add_deleted_in_head(&in, since, &below, keys);
        more = fc_unpack_uint(&in, 1) == 1 && count > 0 && below > since;
    }
    return err;
}

/* Finds the deleted entries that the source would bring back. `absent` holds the keys that the
 * source would publish and the feed lacks. Such a key is added to `deleted` if the feed once had
 * it: either the backup lists it, or the feed's history shows its deletion.
 *
 * A restricted offer appears in both places under an encrypted key, so that form is looked up too.
 * The node needs the reading key to compute it. Without one it answers FC_E_DENIED, and
 * `*is_certain` becomes false. */
static enum fc_err find_deleted(const struct fc_ownership_request *request,
                                const struct fc_harvest_keys *absent,
                                struct fc_harvest_keys *deleted, bool *is_certain)
{
    const struct fc_publisher *publisher = request->publisher;
    const struct fc_source *source = request->source;
    struct fc_harvest_keys former_keys = {0};
    struct fc_buf encrypted = {0};
    enum fc_err err = fc_client_encrypted_keys(publisher->client, &publisher->participant,
                                               absent->list, absent->count, &encrypted);
    *is_certain = err == FC_OK;
    if (err == FC_OK || err == FC_E_DENIED)
        err = fc_source_keys_load_file(publisher->home, source->name, FC_SOURCE_BACKUP_KEYS,
                                       &former_keys);
    if (err == FC_OK)
        err = add_deleted_since(publisher, source->restored.version, &former_keys);
    fc_harvest_keys_sort(&former_keys);

    /* A restricted offer is stored under an encrypted key. These correspond to `absent` by index;
     * there are none if the participant has no groups. */
    const struct fc_hash *encrypted_keys = (const void *)encrypted.data;
    for (size_t i = 0; i < absent->count && err == FC_OK; i++) {
        const bool was_restricted = i < encrypted.len / sizeof *encrypted_keys &&
                                    fc_harvest_keys_have(&former_keys, &encrypted_keys[i]);
        if (was_restricted || fc_harvest_keys_have(&former_keys, &absent->list[i]))
            err = fc_harvest_keys_add(deleted, &absent->list[i]);
    }
    fc_harvest_keys_sort(deleted);
    free(former_keys.list);
    fc_buf_finish(&encrypted);
    return err;
}

enum fc_err fc_restore_risks_find(const struct fc_ownership_request *request,
                                  const struct fc_ownership *ownership,
                                  struct fc_restore_risks *risks)
{
    struct fc_harvest_keys deleted = {0};
    enum fc_err err = find_deleted(request, &ownership->absent, &deleted, &risks->is_certain);
    if (err == FC_OK && deleted.count > 0)
        err = fc_ownership_name_records(request, &deleted, &risks->deleted);
    free(deleted.list);
    return err;
}

void fc_restore_risks_finish(struct fc_restore_risks *risks)
{
    fc_harvest_names_finish(&risks->deleted);
    *risks = (struct fc_restore_risks){0};
}

unsigned fc_restore_risks_describe(const struct fc_restore_risks *risks,
                                   const struct fc_ownership *ownership, unsigned ignored,
                                   char out[FC_SOURCE_TEXT_BYTES])
{
    const struct {
        enum fc_restore_risk risk;
        size_t count;
        const char *verb, *state;
    } clauses[] = {
        {FC_RISK_DISCLOSURE, ownership->disclosed.count, "publish to everyone", "now restricted"},
        {FC_RISK_OTHER_GROUP, ownership->regrouped.count, "give its old group",
         "now restricted to another"},
        {FC_RISK_DELETED, risks->deleted.count, "bring back",
         risks->is_certain ? "deleted since the backup" : UNCERTAIN},
    };
    unsigned named = 0;
    out[0] = '\0';
    for (size_t i = 0; i < sizeof clauses / sizeof clauses[0]; i++) {
        const size_t len = strlen(out), count = clauses[i].count;
        if (count == 0 || (ignored & clauses[i].risk))
            continue;
        (void)snprintf(out + len, FC_SOURCE_TEXT_BYTES - len, "%s%s %zu %s %s",
                       named ? ", and " : "it would ", clauses[i].verb, count,
                       count == 1 ? "entry" : "entries", clauses[i].state);
        named |= clauses[i].risk;
    }
    return named;
}

enum fc_err fc_restored_source_pause_or_resume(const struct fc_home *home, struct fc_source *source,
                                               const struct fc_restore_risks *risks,
                                               const struct fc_ownership *ownership)
{
    char reason[FC_SOURCE_TEXT_BYTES];
    const unsigned named =
        fc_restore_risks_describe(risks, ownership, source->restored.accepted_risks, reason);
    set_pause_reason(source, named, reason);
    /* Once the node has the reading key, the next harvest gives the real reason. */
    source->restored.resumes_itself = named != 0 && !risks->is_certain;
    return store_restored(home, source);
}

enum fc_err fc_restored_source_end_checks(const struct fc_home *home, struct fc_source *source)
{
    source->restored = (struct fc_source_restored){0};
    enum fc_err err = store_restored(home, source);
    if (err != FC_OK)
        return err;
    return fc_source_keys_remove(home, source->name, FC_SOURCE_BACKUP_KEYS);
}
