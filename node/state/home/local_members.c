#include "node/state/home/local_members.h"

#include <stdlib.h>
#include <string.h>

#include "store/core/ledger/key_holders.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

static int compare_members(const void *a, const void *b)
{
    const struct fc_participant *left = a, *right = b;
    return fc_hash_cmp(&left->id, &right->id);
}

static bool append(struct fc_local_members *members, const struct fc_participant *member)
{
    if (!fc_list_room(members->list, members->count, members->cap))
        return false;
    members->list[members->count++] = *member;
    return true;
}

static void sort(struct fc_local_members *members)
{
    if (members->count > 1)
        members->count =
            fc_sort_unique(members->list, members->count, sizeof *members->list, compare_members);
}

enum fc_err fc_local_members_add(struct fc_local_members *members, const struct fc_ledger *ledger,
                                 const struct fc_key_set *keys)
{
    for (size_t i = 0; i < keys->count; i++) {
        struct fc_participant member;
        for (size_t cursor = 0;
             fc_ledger_next_key_holder(ledger, &keys->list[i].public_key, &cursor, &member);)
            if (!append(members, &member))
                return FC_E_NOMEM;
    }
    sort(members);
    return FC_OK;
}

enum fc_err fc_local_members_add_readers(struct fc_local_members *members,
                                         const struct fc_ledger *ledger, const struct fc_home *home)
{
    struct fc_directory files;
    enum fc_err err = fc_home_list(home, "keys", "reading-*.key", &files);
    for (size_t i = 0; i < files.count && err == FC_OK; i++) {
        struct fc_span name = fc_span_str(files.entries[i].name + strlen("reading-"));
        struct fc_participant member;
        struct fc_hash id;
        if (fc_span_unhex(fc_span_take(&name, '-'), id.b, sizeof id.b) &&
            fc_ledger_participant(ledger, &id, &member) == FC_OK && !append(members, &member))
            err = FC_E_NOMEM;
    }
    fc_directory_finish(&files);
    sort(members);
    return err;
}

enum fc_err fc_local_members_hosted(const struct fc_home *home, const struct fc_ledger *ledger,
                                    struct fc_local_members *out)
{
    struct fc_key_set keys;
    size_t kept = 0;
    *out = (struct fc_local_members){};
    enum fc_err err = fc_key_set_load_feed_keys_cached(home, &keys);
    if (err != FC_E_NOMEM)
        err = fc_local_members_add(out, ledger, &keys);
    for (size_t i = 0; i < out->count; i++)
        if (fc_key_set_find(&keys, &out->list[i].certificate->certificate.feed_key))
            out->list[kept++] = out->list[i];
    out->count = kept;
    free(keys.list);
    return err;
}
