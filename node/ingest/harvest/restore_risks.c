#include "node/ingest/harvest/restore_risks.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/cli/client_restricted.h"
#include "node/control/cli/history_item.h"
#include "node/ingest/harvest/internal.h"

enum { HEADS_PER_CALL = 64 };

/* Reads one [head, operations] pair of a history response, and stores its version. If that is after
 * `since`, adds the keys that it deletes. */
static enum fc_err add_deleted_in_head(struct fc_unpack *in, fc_version since, fc_version *version,
                                       struct fc_harvest_keys *keys)
{
    struct fc_history_item item;
    struct fc_ops ops;
    enum fc_err err = fc_history_item_read(in, &item);
    if (err != FC_OK)
        return err;

    *version = item.head.version;
    if (item.head.version <= since || item.ops.len == 0)
        return FC_OK;
    err = fc_ops_init(&ops, item.ops);
    for (struct fc_op op; err == FC_OK && fc_ops_next(&ops, &op);)
        if (op.kind == FC_OP_DELETE)
            err = fc_harvest_keys_add(keys, &op.key_hash);
    return err;
}

enum fc_err fc_keys_deleted_since(const struct fc_publisher *publisher, fc_version since,
                                  struct fc_harvest_keys *keys)
{
    enum fc_err err = FC_OK;
    /* The history comes newest first, in pages. Version 0 asks for the first page. */
    fc_version oldest_read = 0;
    for (bool more = true; more && err == FC_OK;) {
        struct fc_unpack in;
        err = fc_client_history(publisher->client, &publisher->participant, oldest_read,
                                HEADS_PER_CALL, &in);
        if (err != FC_OK)
            return err == FC_E_MISSING ? FC_OK : err;
        const uint32_t count = fc_unpack_array(&in, 0, HEADS_PER_CALL);
        for (uint32_t i = 0; i < count && err == FC_OK; i++)
            err = add_deleted_in_head(&in, since, &oldest_read, keys);
        const bool has_older_heads = fc_unpack_uint(&in, 1) == 1 && count > 0;
        more = has_older_heads && oldest_read > since;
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
    struct fc_harvest_keys former_keys = {};
    struct fc_buf encrypted = {};
    enum fc_err err = fc_client_encrypted_keys(publisher->client, &publisher->participant,
                                               absent->list, absent->count, &encrypted);
    *is_certain = err == FC_OK;
    if (err == FC_OK || err == FC_E_DENIED)
        err = fc_source_keys_load_file(publisher->home, source->name, FC_SOURCE_BACKUP_KEYS,
                                       &former_keys);
    if (err == FC_OK)
        /* This finds the entries that were both created and deleted after the backup. */
        err = fc_keys_deleted_since(publisher, source->restored.version, &former_keys);
    fc_harvest_keys_sort(&former_keys);

    /* encrypted_keys[i] belongs to absent->list[i]. A participant without groups has none. */
    const struct fc_hash *encrypted_keys = (const void *)encrypted.data;
    const size_t encrypted_count = encrypted.len / sizeof *encrypted_keys;
    for (size_t i = 0; i < absent->count && err == FC_OK; i++) {
        const bool was_restricted =
            i < encrypted_count && fc_harvest_keys_have(&former_keys, &encrypted_keys[i]);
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
    struct fc_harvest_keys deleted = {};
    enum fc_err err = find_deleted(request, &ownership->absent, &deleted, &risks->is_certain);
    if (err == FC_OK && deleted.count > 0)
        err = fc_ownership_name_records(request, &deleted, &risks->deleted);
    free(deleted.list);
    return err;
}

void fc_restore_risks_finish(struct fc_restore_risks *risks)
{
    fc_harvest_names_finish(&risks->deleted);
    *risks = (struct fc_restore_risks){};
}

unsigned fc_restore_risks_describe(const struct fc_restore_risks *risks,
                                   const struct fc_ownership *ownership, unsigned ignored,
                                   char out[FC_SOURCE_TEXT_BYTES])
{
    /* Each clause reads "VERB N entries STATE". */
    const struct {
        enum fc_restore_risk risk;
        size_t count;
        const char *verb, *state;
    } clauses[] = {
        {FC_RISK_DISCLOSURE, ownership->disclosed.count, "publish to everyone", "now restricted"},
        {FC_RISK_OTHER_GROUP, ownership->regrouped.count, "give its old group",
         "now restricted to another"},
        {FC_RISK_DELETED, risks->deleted.count, "bring back",
         risks->is_certain ? "deleted since the backup" : FC_DELETED_OR_RESTRICTED_TEXT},
    };
    unsigned described = 0;
    out[0] = '\0';
    for (size_t i = 0; i < sizeof clauses / sizeof clauses[0]; i++) {
        const size_t len = strlen(out), count = clauses[i].count;
        if (count == 0 || (ignored & clauses[i].risk))
            continue;
        (void)snprintf(out + len, FC_SOURCE_TEXT_BYTES - len, "%s%s %zu %s %s",
                       described ? ", and " : "it would ", clauses[i].verb, count,
                       count == 1 ? "entry" : "entries", clauses[i].state);
        described |= clauses[i].risk;
    }
    return described;
}
