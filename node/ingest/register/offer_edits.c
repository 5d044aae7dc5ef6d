#include "node/ingest/register/offer_edits.h"

#include "node/control/cli/rules/registers_client.h"
#include "node/ingest/register/offer_lookup.h"

#include <stdlib.h>

static enum fc_err find_members(struct fc_own_rows *rows, struct fc_client *client)
{
    struct fc_holder_request *requests = calloc(rows->count + 1, sizeof *requests);
    size_t count = 0;
    if (!requests)
        return FC_E_NOMEM;
    for (struct fc_own_row *own = rows->items; own < rows->items + rows->count; own++)
        if (own->readable)
            requests[count++] = (struct fc_holder_request){&own->row, &own->member};
    const enum fc_err err = fc_client_row_holders(client, requests, count);
    free(requests);
    return err;
}

static enum fc_err look_up_offers(struct fc_own_row *own, struct fc_arena *arena,
                                  struct fc_client *client)
{
    const uint32_t count = own->row.offer_count;
    if (count == 0 || fc_hash_is_zero(&own->member))
        return FC_OK;
    own->offers_now = fc_arena_alloc(arena, count * sizeof *own->offers_now);
    enum fc_err err = own->offers_now ? FC_OK : FC_E_NOMEM;
    for (uint32_t i = 0; i < count && err == FC_OK; i++) {
        own->offers_now[i] = (struct fc_register_offer){.key = own->row.offers[i].key};
        err = fc_offer_read_digests(client, &own->member, &own->offers_now[i]);
        err = err == FC_E_MISSING ? FC_OK : err;
    }
    return err;
}

enum fc_err fc_own_rows_look_up_offers(struct fc_own_rows *rows, struct fc_client *client)
{
    enum fc_err err = rows->count > 0 ? find_members(rows, client) : FC_OK;
    for (size_t i = 0; i < rows->count && err == FC_OK; i++)
        err = look_up_offers(&rows->items[i], &rows->arena, client);
    return err;
}

/* Whether a key of the update names the row's offer, or the row. Marks such keys in `is_used`. */
static bool is_named(const struct fc_row_update *update, const char *row_key, const char *offer_key,
                     bool *is_used)
{
    bool found = false;
    for (size_t i = 0; i < update->key_count; i++) {
        const bool matches =
            strcmp(update->keys[i], row_key) == 0 || strcmp(update->keys[i], offer_key) == 0;
        is_used[i] |= matches;
        found |= matches;
    }
    return found;
}

/* An offer that is gone keeps its digests, so that it cannot come back as something else. */
static enum fc_err accept_row(struct fc_row_update *update, struct fc_own_row *own,
                              struct fc_batch *batch, bool *is_used)
{
    struct fc_register_row row = own->row;
    bool is_chosen = is_named(update, row.key, row.key, is_used), has_changed = false;
    for (uint32_t i = 0; i < row.offer_count; i++) {
        const struct fc_register_offer *listed = &row.offers[i];
        const bool is_accepted = is_named(update, row.key, listed->key, is_used);
        is_chosen |= is_accepted;
        if (!own->offers_now)
            continue;
        struct fc_register_offer *now = &own->offers_now[i];
        if (!is_accepted || fc_hash_is_zero(&now->sha256))
            *now = *listed;
        if (fc_hash_is_zero(&now->linked_sha256))
            now->linked_sha256 = listed->linked_sha256;
        has_changed |= !fc_hash_eq(&now->sha256, &listed->sha256) ||
                       !fc_hash_eq(&now->linked_sha256, &listed->linked_sha256);
    }
    update->unchanged += is_chosen && !has_changed;
    row.offers = own->offers_now;
    return has_changed ? fc_own_row_publish(batch, &row) : FC_OK;
}

static enum fc_err accept_all(struct fc_row_update *update, struct fc_own_rows *rows,
                              struct fc_batch *batch)
{
    bool *is_used = calloc(update->key_count + 1, sizeof *is_used);
    if (!is_used)
        return FC_E_NOMEM;
    enum fc_err err = fc_own_rows_look_up_offers(rows, update->publisher->client);
    for (size_t i = 0; i < rows->count && err == FC_OK; i++)
        if (rows->items[i].readable)
            err = accept_row(update, &rows->items[i], batch, is_used);
    for (size_t i = 0; i < update->key_count && err == FC_OK; i++) {
        if (is_used[i])
            continue;
        update->missing++;
        update->fault(update->ctx, update->keys[i],
                      "your register has no such row or offer; see fedcat register list");
    }
    free(is_used);
    return err;
}

enum fc_err fc_own_rows_accept(struct fc_row_update *update)
{
    return fc_own_rows_update(update, accept_all);
}
