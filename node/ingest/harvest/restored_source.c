#include "node/ingest/harvest/restored_source.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/control/cli/client_restricted.h"
#include "node/ingest/harvest/internal.h"
#include "store/util/append.h"

enum { HEADS_PER_CALL = 64 };

/* The operator may have changed or paused the source while it was downloaded. */
static enum fc_err store_restored(const struct fc_home *home, struct fc_source *source)
{
    const struct fc_source_restored *now = &source->restored;
    struct fc_source stored;
    enum fc_err err = fc_source_find(home, source->name, &stored);
    if (err != FC_OK)
        return err;
    const bool is_paused_by_operator = stored.paused && !stored.restored.pause_reason[0];
    stored.paused = source->paused = is_paused_by_operator || now->pause_reason[0];
    stored.restored = *now;
    return fc_source_write(home, &stored, false);
}

__attribute__((format(printf, 2, 3))) static void set_pause_reason(struct fc_source *source,
                                                                   const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(source->restored.pause_reason, sizeof source->restored.pause_reason, format,
                    arguments);
    va_end(arguments);
    source->restored.resumes_itself = false;
}

enum fc_err fc_restored_source_pause_unheard(const struct fc_home *home, struct fc_source *source)
{
    if (!source->restored.needs_check || !fc_source_publishes_all(source) ||
        (source->restored.accepted & FC_RISK_DISCLOSURE))
        return FC_OK;
    set_pause_reason(source, "it publishes all that its token or password sees, and no other node "
                             "could confirm that this has not changed since the backup");
    return store_restored(home, source);
}

/* -- at the end of a restore ------------------------------------------------------------------- */

struct comparison {
    const struct fc_source *source;
    struct fc_harvest_keys backed_up;
    uint64_t remaining;        /* of `backed_up`, those still in the feed */
    uint64_t newly_restricted; /* offers of the feed, whoever published them */
};

static enum fc_err count_remaining(void *ctx, const struct fc_message_entry *message)
{
    struct comparison *comparison = ctx;
    const struct fc_entry *entry = &message->entry;
    comparison->remaining += fc_harvest_keys_have(&comparison->backed_up, &entry->key_hash);
    return FC_OK;
}

/* A source that has a group restricts offers itself, but only to that group. */
static enum fc_err count_restricted(void *ctx, const struct fc_own_offer *offer)
{
    struct comparison *comparison = ctx;
    const char *group = fc_source_group(comparison->source);
    const bool is_new = offer->entry.entry.version > comparison->source->restored.version;
    if (!is_new || (group && fc_span_eq(offer->group, fc_span_str(group))))
        return FC_OK;
    comparison->newly_restricted += fc_source_publishes_all(comparison->source) ||
                                    fc_harvest_keys_have(&comparison->backed_up, &offer->stored);
    return FC_OK;
}

enum fc_err fc_restored_source_compare(const struct fc_home *home, struct fc_client *client,
                                       const struct fc_hash *participant, struct fc_source *source)
{
    struct comparison comparison = {.source = source};
    if (!source->restored.needs_check || source->paused || source->restored.accepted)
        return FC_OK;
    enum fc_err err =
        fc_harvested_add(home, source->name, FC_SOURCE_BACKUP_KEYS, &comparison.backed_up);
    fc_harvest_keys_sort(&comparison.backed_up);
    if (err == FC_OK)
        err = fc_client_entries_all(client, participant, count_remaining, &comparison);
    if (err == FC_OK)
        err = fc_client_own_offers(client, participant, count_restricted, &comparison);
    const bool has_changed =
        comparison.remaining < comparison.backed_up.count || comparison.newly_restricted > 0;
    free(comparison.backed_up.list);
    if (err != FC_OK && err != FC_E_MISSING && err != FC_E_DENIED)
        return err;
    if (!has_changed)
        return FC_OK;
    set_pause_reason(source, "entries that may be its own were deleted or restricted since the "
                             "backup");
    source->restored.resumes_itself = true;
    return store_restored(home, source);
}

/* -- in a harvest ------------------------------------------------------------------------------ */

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

/* Finds entries that came and went after the backup, as far as this node has the history. */
static enum fc_err add_deleted_since(const struct fc_publisher *publisher, fc_version since,
                                     struct fc_harvest_keys *keys)
{
    enum fc_err err = FC_OK;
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

/* Counts the absent keys that the feed has had, in public or as restricted offers. */
static enum fc_err count_deleted(const struct fc_publisher *publisher,
                                 const struct fc_source *source,
                                 const struct fc_harvest_keys *absent, uint64_t *count,
                                 bool *is_certain)
{
    struct fc_harvest_keys known = {0};
    struct fc_buf encrypted = {0};
    enum fc_err err = fc_client_encrypted_keys(publisher->client, &publisher->participant,
                                               absent->list, absent->count, &encrypted);
    *is_certain = err == FC_OK;
    if (err == FC_OK || err == FC_E_DENIED)
        err = fc_harvested_add(publisher->home, source->name, FC_SOURCE_BACKUP_KEYS, &known);
    if (err == FC_OK)
        err = add_deleted_since(publisher, source->restored.version, &known);
    fc_harvest_keys_sort(&known);
    const struct fc_hash *encrypted_keys = (const void *)encrypted.data;
    for (size_t i = 0; i < absent->count; i++) {
        *count += fc_harvest_keys_have(&known, &absent->list[i]) ||
                  (i < encrypted.len / sizeof *encrypted_keys &&
                   fc_harvest_keys_have(&known, &encrypted_keys[i]));
    }
    free(known.list);
    fc_buf_finish(&encrypted);
    return err;
}

static void add_risk(struct fc_buf *text, uint64_t count, const char *verb, const char *state)
{
    if (count > 0) {
        fc_buf_format(text, "%s%s %" PRIu64 " %s %s", text->len > 0 ? ", and " : "it would ", verb,
                      count, count == 1 ? "entry" : "entries", state);
    }
}

enum fc_err fc_restored_source_check(const struct fc_publisher *publisher, struct fc_source *source,
                                     const struct fc_ownership *ownership, bool *is_certain,
                                     struct fc_error *error)
{
    struct fc_buf risks = {0};
    uint64_t deleted = 0;
    enum fc_err err = count_deleted(publisher, source, &ownership->absent, &deleted, is_certain);
    if (err != FC_OK)
        return err;
    add_risk(&risks, ownership->disclosed, "publish to everyone", "now restricted");
    add_risk(&risks, ownership->regrouped, "give its old group", "now restricted to another");
    if (!(source->restored.accepted & FC_RISK_DELETED))
        add_risk(&risks, deleted, "bring back", "deleted since the backup");
    set_pause_reason(source, "%.*s", (int)risks.len, risks.len ? (const char *)risks.data : "");
    err = fc_buf_check(&risks);
    fc_buf_finish(&risks);
    if (err == FC_OK)
        err = store_restored(publisher->home, source);
    if (err != FC_OK || !source->restored.pause_reason[0])
        return err;
    return fc_error_set(error, FC_E_DENIED,
                        "it was paused after a restore; see fedcat source list");
}

enum fc_err fc_restored_source_end(const struct fc_home *home, struct fc_source *source)
{
    source->restored = (struct fc_source_restored){0};
    enum fc_err err = store_restored(home, source);
    return err == FC_OK ? fc_source_keys_remove(home, source->name, FC_SOURCE_BACKUP_KEYS) : err;
}
