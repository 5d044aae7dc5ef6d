#include "node/http/dsp/shared_policy_ids.h"

#include <string.h>

#include "node/http/dsp/entry_dataset.h"
#include "node/http/dsp/policy_id_scan.h"

enum { LOOKS_MAX = 64 }; /* candidates checked for still having a policy */

/* Matches "<key>#policy" and "<key>/policy", but no other path: <key>/1 may be another dataset. */
static bool is_named_after(const char *policy, struct fc_span key)
{
    size_t len = strlen(policy);
    return len > key.len + 1 && memcmp(policy, key.data, key.len) == 0 &&
           strchr("#/:", policy[key.len]) && !strpbrk(policy + key.len + 1, "#/:");
}

/* -- updating the index ------------------------------------------------------------------------ */

struct noting {
    struct fc_name_index *index;
    const struct fc_entry *entry;
    enum fc_err err;
};

static void note(void *ctx, uint64_t form)
{
    struct noting *noting = ctx;
    enum fc_err err = fc_name_index_add(noting->index, form, &noting->entry->key_hash);
    noting->err = noting->err == FC_OK ? err : noting->err;
}

static bool note_policy(void *ctx, const struct fc_entry *entry, const char *policy, bool kept)
{
    uint64_t forms[FC_POLICY_FORMS];
    (void)entry;
    (void)kept;
    fc_policy_forms(fc_span_str(policy), forms);
    note(ctx, forms[0]);
    return false;
}

static enum fc_err note_policies(void *ctx, struct fc_name_index *index,
                                 const struct fc_hash *participant, const struct fc_entry *entry,
                                 struct fc_span content)
{
    const struct fc_dsp_sharing *sharing = ctx;
    struct noting noting = {.index = index, .entry = entry};
    const struct fc_dsp_look look = {
        .replica = sharing->replica, .shares = note_policy, .ctx = &noting};
    struct fc_buf dataset = {0};
    enum fc_dsp_outcome outcome;
    enum fc_err err = FC_OK;
    if (!fc_policy_names(content, note, &noting))
        err = fc_dsp_look_into(&look, participant, entry, content, &dataset, &outcome);
    fc_buf_finish(&dataset);
    return err == FC_OK ? noting.err : err;
}

enum fc_err fc_dsp_sharing_update(struct fc_dsp_sharing *sharing)
{
    return fc_name_index_update(sharing->index, sharing->replica, sharing->until_us, note_policies,
                                sharing);
}

/* -- look-up ----------------------------------------------------------------------------------- */

struct seeking {
    const struct fc_dsp_sharing *sharing;
    const char *policy;
    bool has, found;
};

static bool compare_policy(void *ctx, const struct fc_entry *entry, const char *policy, bool kept)
{
    struct seeking *seeking = ctx;
    (void)entry;
    (void)kept;
    seeking->has = seeking->has || strcmp(policy, seeking->policy) == 0;
    return false;
}

static enum fc_err look_again(void *ctx, const struct fc_hash *participant,
                              const struct fc_entry *entry)
{
    struct seeking *seeking = ctx;
    const struct fc_dsp_look look = {
        .replica = seeking->sharing->replica, .shares = compare_policy, .ctx = seeking};
    struct fc_buf content = {0}, dataset = {0};
    enum fc_dsp_outcome outcome;
    seeking->has = false;
    enum fc_err err = fc_dsp_look_at(&look, participant, entry, &content, &dataset, &outcome);
    seeking->found = seeking->found || (seeking->has && outcome == FC_DSP_DATASET);
    fc_buf_finish(&content);
    fc_buf_finish(&dataset);
    return err;
}

/* Checks the entries indexed under this form, except those with the key `own`: the same key means
 * the same dataset, whoever publishes it. Returns the number checked. */
static unsigned look_for(struct seeking *seeking, struct fc_dsp_sharing *sharing, uint64_t own,
                         uint64_t form)
{
    struct fc_named named;
    uint64_t seen = own;
    unsigned looks = 0;
    for (uint32_t at = 0; !seeking->found && sharing->err == FC_OK && looks < LOOKS_MAX &&
                          fc_name_index_next(sharing->index, form, &at, &named);) {
        if (named.key != own && named.key != seen) {
            sharing->err = fc_named_read(sharing->replica, &named, look_again, seeking);
            seen = named.key;
            looks++;
        }
    }
    if (seeking->found)
        sharing->elsewhere = seen;
    return looks;
}

/* If the limit is spent on entries that no longer have the id, an unchecked one may still have it.
 */
static bool is_shared(struct fc_dsp_sharing *sharing, const struct fc_entry *entry,
                      const char *policy)
{
    struct seeking seeking = {.sharing = sharing, .policy = policy};
    uint64_t own = fc_get_be64(entry->key_hash.b), forms[FC_POLICY_FORMS];
    fc_policy_forms(fc_span_str(policy), forms);
    if (sharing->policy == forms[0] && sharing->elsewhere != own)
        return true;
    bool many = look_for(&seeking, sharing, own, forms[0]) == LOOKS_MAX;
    if (!seeking.found && !many)
        look_for(&seeking, sharing, own, forms[1]);
    if (seeking.found)
        sharing->policy = forms[0];
    return seeking.found || many;
}

bool fc_dsp_shares(void *ctx, const struct fc_entry *entry, const char *policy, bool kept)
{
    struct fc_dsp_sharing *sharing = ctx;
    if (kept || !sharing->index || sharing->err != FC_OK || is_named_after(policy, entry->key))
        return false;
    if (!sharing->read) {
        enum fc_err err = fc_dsp_sharing_update(sharing);
        sharing->read = err == FC_OK || (err == FC_E_AGAIN && !sharing->waits);
        sharing->err = sharing->read ? FC_OK : err;
    }
    return sharing->read && is_shared(sharing, entry, policy);
}

/* -- restricted offers ------------------------------------------------------------------------- */

static bool is_shared_in_view(struct fc_dsp_sharing *sharing, size_t view,
                              const struct fc_entry *entry, const char *policy)
{
    if (!sharing->of_views[view].index)
        sharing->err = fc_name_index_create(&sharing->of_views[view].index);
    struct fc_dsp_sharing inner = {.index = sharing->of_views[view].index,
                                   .replica = sharing->views[view],
                                   .until_us = sharing->until_us,
                                   .waits = sharing->waits,
                                   .read = sharing->of_views[view].read,
                                   .err = sharing->err};
    bool shared = fc_dsp_shares(&inner, entry, policy, false);
    sharing->of_views[view].read = inner.read;
    sharing->err = inner.err;
    return shared;
}

bool fc_dsp_restricted_shares(void *ctx, const struct fc_entry *entry, const char *policy,
                              bool kept)
{
    struct fc_dsp_sharing *sharing = ctx;
    if (kept || !sharing->index || is_named_after(policy, entry->key))
        return false;
    bool shared = fc_dsp_shares(sharing, entry, policy, kept);
    for (size_t i = 0; i < sharing->view_count && !shared && sharing->err == FC_OK; i++)
        shared = is_shared_in_view(sharing, i, entry, policy);
    return shared;
}

void fc_dsp_sharing_use(struct fc_dsp_sharing *sharing, const struct fc_readable *readable)
{
    sharing->replica = readable->replica;
    sharing->views = readable->views;
    sharing->view_count = readable->view_count;
}

struct fc_readable fc_dsp_sharing_readable(const struct fc_dsp_sharing *sharing)
{
    return (struct fc_readable){sharing->replica, sharing->views, sharing->view_count};
}

void fc_dsp_sharing_finish(struct fc_dsp_sharing *sharing)
{
    for (size_t i = 0; i < FC_QUERY_VIEWS_MAX; i++)
        fc_name_index_destroy(sharing->of_views[i].index);
    memset(sharing->of_views, 0, sizeof sharing->of_views);
}
