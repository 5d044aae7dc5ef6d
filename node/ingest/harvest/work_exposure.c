/* Release 0.7 and earlier signed the API key of a source's URL into its entries. A complete harvest
 * replaces their documents. This file deals with the entries that it would leave behind, because
 * their own keys were made from that URL. */
#include "node/ingest/harvest/work.h"

#include <stdlib.h>
#include <string.h>

#include "node/ingest/import/deletions.h"
#include "node/ingest/publish/existing_entries.h"
#include "store/core/record/part.h"
#include "store/model/description/list_entry.h"

struct search {
    char api_key[FC_URL_BYTES];
    char list_key[FC_LIST_KEY_BYTES];    /* of the list entry for the published URL */
    struct fc_harvest_keys *own;         /* of the audience that is being searched */
    struct fc_harvest_keys replacements; /* the keys of `found`, without the API key */
    struct fc_harvest_names found;
};

static enum fc_err note_if_exposed(void *ctx, const struct fc_message_entry *message)
{
    struct search *search = ctx;
    const struct fc_span key = message->entry.key;
    if (fc_span_eq(key, fc_span_str(search->list_key)))
        return fc_harvest_names_add(&search->found, key);
    if (fc_part_is(key) || !fc_harvest_keys_have(search->own, &message->entry.key_hash))
        return FC_OK;

    uint8_t *copy = fc_span_dup(key);
    if (!copy)
        return FC_E_NOMEM;
    const struct fc_hash replacement =
        fc_key_hash(fc_span(copy, fc_url_key_scrub(search->api_key, copy, key.len)));
    free(copy);
    if (fc_hash_eq(&replacement, &message->entry.key_hash))
        return FC_OK;
    const enum fc_err err = fc_harvest_names_add(&search->found, key);
    return err == FC_OK ? fc_harvest_keys_add(&search->replacements, &replacement) : err;
}

static bool may_clean(const struct fc_harvest_work *work)
{
    return work->source->exposure.is_in_entries && !work->options->dry_run;
}

enum fc_err fc_work_delete_exposed(struct fc_harvest_work *work)
{
    struct search search = {.own = &work->old_keys};
    if (!may_clean(work))
        return FC_OK;
    (void)fc_source_exposed_key(work->source, search.api_key);
    /* The offers on a missing page still link the old list entry. */
    const bool is_complete = !fc_work_is_incomplete(work);
    if (is_complete)
        (void)fc_list_key(work->source->exposure.url, search.list_key);

    enum fc_err err = fc_held_entries(&work->publisher, note_if_exposed, &search);
    if (err == FC_OK && is_complete)
        err = fc_harvest_keys_merge(&work->old_keys, &search.replacements);
    search.own = &work->restricted.own_keys;
    if (err == FC_OK)
        err = fc_held_for_others(&work->publisher, note_if_exposed, &search);
    if (err == FC_OK && search.found.count > 0)
        err = fc_harvest_delete(&work->publisher, &search.found, &work->withdrawn);
    fc_harvest_names_finish(&search.found);
    free(search.replacements.list);
    return err == FC_E_MISSING ? FC_OK : err; /* nothing was published yet */
}

enum fc_err fc_work_end_exposure(struct fc_harvest_work *work)
{
    struct fc_source stored;
    if (!may_clean(work) || fc_work_is_incomplete(work) || work->publisher.review.held > 0)
        return FC_OK;
    /* Read the settings again, because the operator may have changed them during the harvest. */
    const enum fc_err err = fc_source_find(work->home, work->source->name, &stored);
    if (err != FC_OK)
        return err;
    stored.exposure.is_in_entries = work->source->exposure.is_in_entries = false;
    return fc_source_write(work->home, &stored, false);
}
