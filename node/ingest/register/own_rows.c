#include "node/ingest/register/own_rows.h"

#include <stdio.h>

#include "node/ingest/register/offer_lookup.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

bool fc_entry_is_register_row(const struct fc_message_entry *entry)
{
    return fc_is_register_media_type(entry->entry.media_type);
}

static enum fc_err add_row(void *ctx, const struct fc_message_entry *entry, enum fc_err err,
                           struct fc_span content)
{
    struct fc_own_rows *rows = ctx;
    struct fc_own_row own = {.status = entry->entry.status};
    if (err != FC_OK && err != FC_E_MISSING && err != FC_E_WITHHELD)
        return err;
    if (err == FC_OK)
        err = fc_register_row_read(&entry->entry, content, &rows->arena, &own.row);
    own.readable = err == FC_OK;
    if (!own.readable)
        own.row = (struct fc_register_row){.key = fc_arena_copy(&rows->arena, entry->entry.key)};
    if (err == FC_E_NOMEM || !own.row.key || !fc_list_room_of(rows->items, rows->count))
        return FC_E_NOMEM;
    rows->items[rows->count++] = own;
    return FC_OK;
}

static int compare_keys(const void *a, const void *b)
{
    const struct fc_own_row *left = a, *right = b;
    return strcmp(left->row.key, right->row.key);
}

enum fc_err fc_own_rows_load(struct fc_own_rows *rows, struct fc_client *client,
                             const struct fc_hash *participant)
{
    const struct fc_client_documents wanted = {participant, fc_entry_is_register_row, rows,
                                               add_row};
    *rows = (struct fc_own_rows){};
    const enum fc_err err = fc_client_documents(client, &wanted);
    rows->count = fc_sort_unique(rows->items, rows->count, sizeof *rows->items, compare_keys);
    return err == FC_E_MISSING ? FC_OK : err; /* nothing was published yet */
}

void fc_own_rows_finish(struct fc_own_rows *rows)
{
    free(rows->items);
    fc_arena_finish(&rows->arena);
}

const struct fc_own_row *fc_own_rows_find(const struct fc_own_rows *rows, const char *key)
{
    const struct fc_own_row wanted = {.row.key = key};
    if (rows->count == 0)
        return nullptr;
    return bsearch(&wanted, rows->items, rows->count, sizeof wanted, compare_keys);
}

enum fc_own_row_state fc_own_row_state(const struct fc_own_row *own, uint64_t now_ms)
{
    uint64_t from_ms, until_ms;
    if (!own->readable)
        return FC_ROW_UNREADABLE;
    if (own->row.withdrawn)
        return own->row.absent ? FC_ROW_ABSENT : FC_ROW_WITHDRAWN;
    if (own->status != FC_STATUS_ACTIVE)
        return FC_ROW_INACTIVE;
    fc_register_row_period(&own->row, &from_ms, &until_ms);
    if (until_ms > 0 && now_ms >= until_ms)
        return FC_ROW_EXPIRED;
    return now_ms < from_ms ? FC_ROW_NOT_YET : FC_ROW_VALID;
}

const char *fc_own_row_state_name(enum fc_own_row_state state)
{
    static const char *const names[] = {
        [FC_ROW_VALID] = "valid",          [FC_ROW_NOT_YET] = "not_yet_valid",
        [FC_ROW_EXPIRED] = "expired",      [FC_ROW_WITHDRAWN] = "withdrawn",
        [FC_ROW_ABSENT] = "absent",        [FC_ROW_INACTIVE] = "inactive",
        [FC_ROW_UNREADABLE] = "unreadable"};
    return names[state];
}

bool fc_own_row_can_attest(const struct fc_own_row *own, uint64_t now_ms)
{
    const enum fc_own_row_state state = fc_own_row_state(own, now_ms);
    return state == FC_ROW_VALID || state == FC_ROW_NOT_YET;
}

enum fc_err fc_own_row_publish(struct fc_batch *batch, const struct fc_register_row *row)
{
    char key[FC_KEY_BYTES_MAX + 1], media_type[sizeof FC_REGISTER_V2_MEDIA_TYPE];
    struct fc_buf document = {};
    (void)snprintf(key, sizeof key, "%s", row->key);
    (void)snprintf(media_type, sizeof media_type, "%s", fc_register_row_media_type(row));
    fc_register_row_write(row, &document);
    enum fc_err err = fc_buf_check(&document);
    if (err == FC_OK)
        err = fc_batch_add_read(batch, key, fc_buf_span(&document),
                                &(struct fc_document){.key = key, .media_type = media_type});
    fc_buf_finish(&document);
    return err;
}

/* A withdrawal follows an offer by its title, which a row from release 0.7 has not recorded. */
static enum fc_err add_missing_titles(struct fc_client *client, struct fc_arena *arena,
                                      struct fc_register_row *row)
{
    if (row->offer_count == 0)
        return FC_OK;
    struct fc_register_offer *offers = fc_arena_alloc(arena, row->offer_count * sizeof *offers);
    enum fc_err err = offers ? FC_OK : FC_E_NOMEM;
    for (uint32_t i = 0; i < row->offer_count && err == FC_OK; i++) {
        struct fc_register_offer now = row->offers[i];
        if (fc_hash_is_zero(&now.title_sha256))
            err = fc_offer_read_digests(client, &row->holder, &now);
        err = err == FC_E_MISSING ? FC_OK : err;
        offers[i] = row->offers[i];
        offers[i].title_sha256 = now.title_sha256;
    }
    row->offers = offers;
    return err;
}

static enum fc_err withdraw(struct fc_row_update *update, struct fc_own_rows *rows,
                            struct fc_batch *batch, const char *key)
{
    const struct fc_own_row *own = fc_own_rows_find(rows, key);
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    if (!own) {
        update->missing++;
        update->fault(update->ctx, key, "your register has no such row; see fedcat register list");
    } else if (!own->readable) {
        fc_batch_fault(batch, key, "the row cannot be read; remove it with fedcat delete");
    } else if (own->row.withdrawn) {
        update->unchanged++;
    } else if (!fc_plan_place(fc_batch_plan(batch),
                              &key_hash)) { /* the key is not in the batch yet */
        struct fc_register_row row = own->row;
        row.withdrawn = row.manual = true;
        const enum fc_err err = add_missing_titles(update->publisher->client, &rows->arena, &row);
        return err == FC_OK ? fc_own_row_publish(batch, &row) : err;
    }
    return FC_OK;
}

static enum fc_err withdraw_all(struct fc_row_update *update, struct fc_own_rows *rows,
                                struct fc_batch *batch)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < update->key_count && err == FC_OK; i++)
        err = withdraw(update, rows, batch, update->keys[i]);
    return err;
}

enum fc_err fc_own_rows_withdraw(struct fc_row_update *update)
{
    return fc_own_rows_update(update, withdraw_all);
}

enum fc_err fc_own_rows_update(struct fc_row_update *update, fc_rows_change *change)
{
    struct fc_publisher *publisher = update->publisher;
    const struct fc_batch_config config = {.ops_max = publisher->ops_max,
                                           .publisher = publisher,
                                           .ctx = update->ctx,
                                           .fault = update->fault,
                                           .review.input = FC_PLAN_OWN};
    struct fc_batch *batch = nullptr;
    struct fc_own_rows rows;
    enum fc_err err = fc_own_rows_load(&rows, publisher->client, &publisher->participant);
    if (err == FC_OK)
        err = fc_batch_create(&config, &batch);
    if (err == FC_OK)
        err = change(update, &rows, batch);
    if (err == FC_OK)
        err = fc_batch_flush(batch);
    if (batch) {
        update->changed = fc_batch_counts(batch).published;
        update->failed = fc_batch_counts(batch).failed;
    }
    fc_batch_destroy(batch);
    fc_own_rows_finish(&rows);
    return err;
}
