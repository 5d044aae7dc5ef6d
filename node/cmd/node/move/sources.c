/* Copies a mover's sources, with the lists of the entries that they own. */
#include "node/cmd/node/move/internal.h"

#include <stdlib.h>

#include "node/cmd/node/recovery/backup_sources.h"
#include "node/state/sources/list_settings.h"
#include "node/state/sources/published.h"
#include "store/core/record/restricted.h"

static const char *const key_files[] = {FC_SOURCE_KEYS, FC_SOURCE_RESTRICTED_KEYS,
                                        FC_SOURCE_CLAIMED_KEYS, FC_SOURCE_FOREIGN_KEYS,
                                        FC_SOURCE_BACKUP_KEYS};
enum { KEY_FILES = sizeof key_files / sizeof key_files[0] };

static bool is_movers(const struct fc_copy *copy, const struct fc_source *source)
{
    const struct fc_origin *origin = &copy->move->origin;
    const struct fc_hash *holder =
        fc_origin_key_holder(origin, source->as[0] ? source->as : origin->operator_name);
    struct fc_hash named;
    if (!holder &&
        fc_source_participant(&origin->cli.home, source, origin->ledger, &named) == FC_OK)
        holder = &named;
    return holder && fc_hash_eq(holder, &copy->mover->old_id);
}

/* Whether the source knows an entry that was not copied. It would publish that entry afresh: active
 * although it was withdrawn, or for everyone although it was restricted. */
static bool knows_uncopied_entry(const struct fc_copy *copy, const struct fc_source *source)
{
    const struct fc_origin *origin = &copy->move->origin;
    /* A backup does not say which restricted offers a source knows. */
    if (copy->has_unknown_offers || (origin->is_backup && copy->has_uncopied_offers))
        return true;

    struct fc_buf keys = {};
    bool knows = false;
    for (size_t i = 0; i < KEY_FILES && copy->kept_back.count > 0 && !knows; i++)
        knows = fc_source_keys_read(&origin->cli.home, source->name, key_files[i], &keys) != FC_OK;
    for (size_t at = 0; at < keys.len && !knows; at += sizeof(struct fc_hash))
        knows = fc_harvest_keys_have(&copy->kept_back, (const void *)(keys.data + at));
    fc_buf_finish(&keys);
    return knows;
}

/* Says why, if the source cannot be added now. */
static bool may_add(struct fc_copy *copy, const struct fc_source *source)
{
    const size_t left_before = copy->left_count;
    const char *group = fc_source_group(source);
    struct fc_source existing;
    /* One with the same URL is from an interrupted run, and is written again. */
    if (fc_source_find(&copy->move->cli->home, source->name, &existing) == FC_OK &&
        strcmp(existing.catalogue, source->catalogue) != 0) {
        fc_copy_leave(copy, FC_MOVE_STAYS,
                      "the source %s: this node has another source of that name", source->name);
    } else if (group && strcmp(group, FC_GROUP_OF_MEMBERS) == 0 &&
               !copy->move->accepts_new_audience) {
        fc_copy_leave(copy, FC_MOVE_WAITS,
                      "the source %s: it publishes for all members. If the new federation's "
                      "members may read, add --new-audience",
                      source->name);
    } else if (knows_uncopied_entry(copy, source)) {
        fc_copy_leave(
            copy, FC_MOVE_WAITS,
            "the source %s: it follows once the entries above are copied, because it could publish "
            "them afresh. If they stay behind, add it again with fedcat source add",
            source->name);
    }
    return copy->left_count == left_before;
}

static enum fc_err copy_key_files(const struct fc_copy *copy, const char *name)
{
    const struct fc_home *from = &copy->move->origin.cli.home, *to = &copy->move->cli->home;
    enum fc_err err = fc_source_keys_copy(from, to, name, FC_SOURCE_DELETED_KEYS);
    for (size_t i = 0; i < KEY_FILES && err == FC_OK; i++)
        err = fc_source_keys_copy(from, to, name, key_files[i]);
    return err;
}

static enum fc_err list_restricted_offer(void *keys, const struct fc_message_entry *entry)
{
    if (fc_restricted_kind(entry->entry.key) == FC_RESTRICTED_OFFER)
        fc_buf_append(keys, &entry->entry.key_hash, sizeof entry->entry.key_hash);
    return fc_buf_check(keys);
}

/* As in a restore, any of the feed's restricted offers may be the source's. Their encrypted entries
 * have new keys here, so they are listed from the new feed. */
static enum fc_err add_restricted_to_backup_keys(const struct fc_copy *copy, const char *name)
{
    const struct fc_home *home = &copy->move->cli->home;
    struct fc_buf keys = {};
    enum fc_err err = fc_source_keys_read(home, name, FC_SOURCE_BACKUP_KEYS, &keys);
    if (err == FC_OK)
        err = fc_client_entries_all(copy->publisher->client, &copy->mover->id,
                                    list_restricted_offer, &keys);
    if (err == FC_OK || err == FC_E_MISSING)
        err = fc_source_keys_write(home, name, FC_SOURCE_BACKUP_KEYS, fc_buf_span(&keys));
    fc_buf_finish(&keys);
    return err;
}

/* No peer can confirm the settings of the backup, because the old federation is not asked. */
static enum fc_err finish_from_backup(const struct fc_copy *copy, struct fc_source *source)
{
    const struct fc_home *home = &copy->move->cli->home;
    enum fc_err err = FC_OK;
    source->restored = (struct fc_source_restored){.needs_check = true};
    if (fc_source_group(source))
        err = add_restricted_to_backup_keys(copy, source->name);
    if (err != FC_OK)
        return err;
    return fc_backup_source_add_unconfirmed(home, &copy->move->origin.cli.home, source);
}

/* The source is paused until its files are complete, because the node may be running. */
static enum fc_err add_source(const struct fc_copy *copy, struct fc_source *source)
{
    const struct fc_home *home = &copy->move->cli->home;
    (void)snprintf(source->as, sizeof source->as, "%s", copy->mover->key_name);
    source->restored.version = 0; /* a version of the old feed means nothing here */
    struct fc_source paused = *source;
    fc_source_pause(&paused);
    enum fc_err err = fc_source_write(home, &paused, false);
    if (err == FC_OK)
        err = copy_key_files(copy, source->name);
    if (err != FC_OK)
        return err;
    if (copy->move->origin.is_backup)
        return finish_from_backup(copy, source);

    err = fc_list_settings_copy(&copy->move->origin.cli.home, home, source->name, &(bool){false});
    if (err != FC_OK)
        return err;
    return fc_source_write(home, source, false);
}

static bool is_movers_node(const struct fc_copy *copy)
{
    const struct fc_origin *origin = &copy->move->origin;
    for (size_t i = 0; i < origin->key_count; i++)
        if (fc_hash_eq(&origin->keys[i].participant, &copy->mover->old_id))
            return true;
    return false;
}

enum fc_err fc_copy_sources(struct fc_copy *copy)
{
    /* Any member's replica has the entries, but only the mover's own node has its sources. */
    if (!is_movers_node(copy)) {
        fc_copy_leave_unknown_sources(copy);
        return FC_OK;
    }
    struct fc_source *sources = nullptr;
    size_t count = 0;
    enum fc_err err = fc_source_list(&copy->move->origin.cli.home, &sources, &count);
    fc_harvest_keys_sort(&copy->kept_back);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_source *source = &sources[i];
        if (!is_movers(copy, source) || fc_copy_is_done(copy, "source", source->name) ||
            !may_add(copy, source))
            continue;
        if (copy->publisher)
            err = add_source(copy, source);
        if (err == FC_OK)
            err = fc_copy_set_done(copy, "source", source->name);
        copy->mover->counts.sources += err == FC_OK;
    }
    free(sources);
    return err;
}
