/* The index maps hashes of policy ids to candidate entries. An id has two hashes, or "forms"
 * (policy_id_scan.h): forms[0] is of the whole id, and forms[1] of its last segment, which finds
 * the documents that abbreviate it.
 *
 * The index may be stale or match by accident, so each candidate is verified. To learn an entry's
 * real policy ids, this file converts the entry to a dataset, with fc_dsp_look_at or
 * fc_dsp_convert_content. Their options, a struct fc_dsp_look, have a callback `shares` that is
 * called for each policy id. The callbacks used for this purpose only observe the ids and return
 * false, and the converted dataset is discarded. */
#include "node/http/dsp/shared_policy_ids.h"

#include <string.h>

#include "node/http/dsp/entry_dataset.h"
#include "node/http/dsp/policy_id_scan.h"

enum { LOOKS_MAX = 64 }; /* candidates to verify for one form of an id */

/* Whether a policy id is the entry's key plus exactly one segment, such as "<key>#policy" or
 * "<key>/policy". "<key>/1/policy" does not count, because "<key>/1" may be another dataset. */
static bool is_derived_from_key(const char *policy, struct fc_span key)
{
    size_t len = strlen(policy);
    return len > key.len + 1 && memcmp(policy, key.data, key.len) == 0 &&
           strchr("#/:", policy[key.len]) && !strpbrk(policy + key.len + 1, "#/:");
}

/* -- updating the index ------------------------------------------------------------------------ */

struct indexer {
    struct fc_name_index *index;
    const struct fc_entry *entry;
    enum fc_err err;
};

static void index_form(void *ctx, uint64_t form)
{
    struct indexer *indexer = ctx;
    enum fc_err err = fc_name_index_add(indexer->index, form, &indexer->entry->key_hash);
    if (indexer->err == FC_OK)
        indexer->err = err;
}

/* A `shares` callback that adds each policy id to the index. */
static bool index_policy(void *ctx, const struct fc_entry *entry, const char *policy, bool kept)
{
    uint64_t forms[FC_POLICY_ID_FORMS];
    (void)entry;
    (void)kept;
    fc_policy_id_forms(fc_span_str(policy), forms);
    index_form(ctx, forms[0]);
    return false;
}

/* Indexes an entry's policy ids with the fast scan or, if that is unreliable, by converting it. */
static enum fc_err index_entry(void *ctx, struct fc_name_index *index,
                               const struct fc_hash *participant, const struct fc_entry *entry,
                               struct fc_span content)
{
    const struct fc_dsp_sharing *sharing = ctx;
    struct indexer indexer = {.index = index, .entry = entry};
    const struct fc_dsp_look options = {
        .replica = sharing->replica, .shares = index_policy, .ctx = &indexer};
    struct fc_buf dataset = {};
    enum fc_dsp_outcome outcome;
    enum fc_err err = FC_OK;
    if (!fc_policy_id_scan(content, index_form, &indexer))
        err = fc_dsp_convert_content(&options, participant, entry, content, &dataset, &outcome);
    fc_buf_finish(&dataset);
    return err == FC_OK ? indexer.err : err;
}

enum fc_err fc_dsp_sharing_update(struct fc_dsp_sharing *sharing)
{
    return fc_name_index_update(sharing->index, sharing->replica, sharing->until_us, index_entry,
                                sharing);
}

/* -- look-up ----------------------------------------------------------------------------------- */

/* The search for another dataset that has the policy id `policy`. */
struct search {
    const struct fc_dsp_sharing *sharing;
    const char *policy;
    /* `entry_has_policy` is about the candidate that is being verified. `found` is set once such a
     * candidate also turns out to be a dataset. */
    bool entry_has_policy, found;
};

/* A `shares` callback that notes whether the candidate has the policy id that is sought. */
static bool compare_policy(void *ctx, const struct fc_entry *entry, const char *policy, bool kept)
{
    struct search *search = ctx;
    (void)entry;
    (void)kept;
    search->entry_has_policy = search->entry_has_policy || strcmp(policy, search->policy) == 0;
    return false;
}

static enum fc_err verify_candidate(void *ctx, const struct fc_hash *participant,
                                    const struct fc_entry *entry)
{
    struct search *search = ctx;
    const struct fc_dsp_look options = {
        .replica = search->sharing->replica, .shares = compare_policy, .ctx = search};
    struct fc_buf content = {}, dataset = {};
    enum fc_dsp_outcome outcome;
    search->entry_has_policy = false;
    enum fc_err err = fc_dsp_look_at(&options, participant, entry, &content, &dataset, &outcome);
    search->found = search->found || (search->entry_has_policy && outcome == FC_DSP_DATASET);
    fc_buf_finish(&content);
    fc_buf_finish(&dataset);
    return err;
}

/* Verifies the entries that are indexed under `form`, until one sets search->found. Returns how
 * many it has verified, which is at most LOOKS_MAX.
 *
 * The index identifies a key by the first 8 bytes of its hash. Entries with `own_key_prefix` are
 * skipped, because the same key means the same dataset, whoever publishes it. A repetition of the
 * last candidate's key is skipped too. */
static unsigned verify_candidates(struct search *search, struct fc_dsp_sharing *sharing,
                                  uint64_t own_key_prefix, uint64_t form)
{
    struct fc_name_index_candidate candidate;
    uint64_t last_checked_prefix = own_key_prefix;
    unsigned checked = 0;
    uint32_t cursor = 0;
    while (!search->found && sharing->err == FC_OK && checked < LOOKS_MAX) {
        if (!fc_name_index_next(sharing->index, form, &cursor, &candidate))
            break;
        if (candidate.key_prefix != own_key_prefix && candidate.key_prefix != last_checked_prefix) {
            sharing->err = fc_name_index_read_candidate(sharing->replica, &candidate,
                                                        verify_candidate, search);
            last_checked_prefix = candidate.key_prefix;
            checked++;
        }
    }
    if (search->found)
        sharing->last_shared_key = last_checked_prefix;
    return checked;
}

/* Whether a dataset with another key has this policy id. If the whole id has too many candidates,
 * it counts as shared, because an unchecked one may have it. */
static bool is_shared(struct fc_dsp_sharing *sharing, const struct fc_entry *entry,
                      const char *policy)
{
    struct search search = {.sharing = sharing, .policy = policy};
    uint64_t own_key_prefix = fc_get_be64(entry->key_hash.b), forms[FC_POLICY_ID_FORMS];
    fc_policy_id_forms(fc_span_str(policy), forms);
    /* The last search may already have found this id in a dataset other than this one. */
    if (sharing->last_shared_id == forms[0] && sharing->last_shared_key != own_key_prefix)
        return true;

    /* Search under the hash of the whole id first, and then under that of its last segment. Only
     * the first search counts as a match when it reaches LOOKS_MAX, because many unrelated ids can
     * end in the same segment. */
    bool hit_limit = verify_candidates(&search, sharing, own_key_prefix, forms[0]) == LOOKS_MAX;
    if (!search.found && !hit_limit)
        verify_candidates(&search, sharing, own_key_prefix, forms[1]);
    if (search.found)
        sharing->last_shared_id = forms[0];
    return search.found || hit_limit;
}

/* Whether another dataset in `sharing->replica` has the same policy id. An id that the provider's
 * server assigned (`kept`), or that is derived from the entry's key, never counts as shared. Errors
 * are stored in `sharing->err`. */
bool fc_dsp_shares(void *ctx, const struct fc_entry *entry, const char *policy, bool kept)
{
    struct fc_dsp_sharing *sharing = ctx;
    if (kept || !sharing->index || sharing->err != FC_OK || is_derived_from_key(policy, entry->key))
        return false;
    /* Update the index on first use; `read` says that it is ready. If time runs out (FC_E_AGAIN), a
     * request that cannot wait uses the partial index. */
    if (!sharing->read) {
        enum fc_err err = fc_dsp_sharing_update(sharing);
        sharing->read = err == FC_OK || (err == FC_E_AGAIN && !sharing->waits);
        sharing->err = sharing->read ? FC_OK : err;
    }
    return sharing->read && is_shared(sharing, entry, policy);
}

/* -- restricted offers ------------------------------------------------------------------------- */

/* Runs the same detection on one replica of restricted offers, with an index of its own. */
static bool is_shared_in_view(struct fc_dsp_sharing *sharing, size_t view,
                              const struct fc_entry *entry, const char *policy)
{
    if (!sharing->view_indexes[view].index)
        sharing->err = fc_name_index_create(&sharing->view_indexes[view].index);
    struct fc_dsp_sharing inner = {.index = sharing->view_indexes[view].index,
                                   .replica = sharing->views[view],
                                   .until_us = sharing->until_us,
                                   .waits = sharing->waits,
                                   .read = sharing->view_indexes[view].read,
                                   .err = sharing->err};
    bool shared = fc_dsp_shares(&inner, entry, policy, false);
    sharing->view_indexes[view].read = inner.read;
    sharing->err = inner.err;
    return shared;
}

bool fc_dsp_restricted_shares(void *ctx, const struct fc_entry *entry, const char *policy,
                              bool kept)
{
    struct fc_dsp_sharing *sharing = ctx;
    if (kept || !sharing->index || is_derived_from_key(policy, entry->key))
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
        fc_name_index_destroy(sharing->view_indexes[i].index);
    memset(sharing->view_indexes, 0, sizeof sharing->view_indexes);
}
