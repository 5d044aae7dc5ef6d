#include "store/derived/changelog/precedence.h"

#include <stdlib.h>

#include "store/util/list.h"
#include "store/util/url.h"

struct fc_precedence fc_precedence_of_member(const struct fc_hash *participant, struct fc_span url,
                                             uint64_t since_ms, struct fc_span id)
{
    return (struct fc_precedence){.participant = *participant,
                                  .member = true,
                                  .owner = fc_url_domain_contains(url, id) ||
                                           (id.len > 0 && fc_span_eq(url, id)),
                                  .since_ms = since_ms};
}

struct fc_precedence fc_precedence_of(const struct fc_ledger *ledger,
                                      const struct fc_hash *participant, struct fc_span id)
{
    struct fc_participant holder;
    if (fc_ledger_participant(ledger, participant, &holder) != FC_OK || holder.revocation)
        return (struct fc_precedence){.participant = *participant};
    const struct fc_certificate *certificate = &holder.certificate->certificate;
    return fc_precedence_of_member(participant, certificate->url, certificate->not_before_ms, id);
}

int fc_precedence_compare(const struct fc_precedence *a, const struct fc_precedence *b)
{
    if (a->member != b->member)
        return a->member ? -1 : 1;
    if (a->owner != b->owner)
        return a->owner ? -1 : 1;
    if (a->since_ms != b->since_ms)
        return a->since_ms < b->since_ms ? -1 : 1;
    return fc_hash_cmp(&a->participant, &b->participant);
}

static enum fc_err add_holder(void *ctx, const struct fc_hash *participant,
                              const struct fc_entry *entry)
{
    struct fc_precedence_list *holders = ctx;
    if (!fc_list_room(holders->list, holders->count, holders->cap))
        return FC_E_NOMEM;
    holders->list[holders->count++] = fc_precedence_of(holders->ledger, participant, entry->key);
    return FC_OK;
}

static int compare_holders(const void *a, const void *b)
{
    return fc_precedence_compare(a, b);
}

enum fc_err fc_precedence_list_add(struct fc_precedence_list *holders, struct fc_replica *replica,
                                   const struct fc_hash *key_hash)
{
    enum fc_err err = fc_replica_holders(replica, key_hash, add_holder, holders);
    if (holders->count > 1)
        qsort(holders->list, holders->count, sizeof *holders->list, compare_holders);
    return err;
}

enum fc_err fc_precedence_holders(struct fc_replica *replica, const struct fc_hash *key_hash,
                                  enum fc_err (*each)(void *ctx, const struct fc_hash *participant,
                                                      const struct fc_entry *entry),
                                  void *ctx)
{
    struct fc_precedence_list holders = {.ledger = fc_replica_ledger(replica)};
    struct fc_buf entry_buf = {};
    enum fc_err err = fc_precedence_list_add(&holders, replica, key_hash);
    for (size_t i = 0; i < holders.count && err == FC_OK; i++) {
        const struct fc_hash *participant = &holders.list[i].participant;
        struct fc_entry entry;
        fc_buf_clear(&entry_buf);
        err = fc_replica_entry(replica, participant, key_hash, &entry_buf, &entry);
        if (err == FC_OK)
            err = each(ctx, participant, &entry);
    }
    fc_buf_finish(&entry_buf);
    free(holders.list);
    return err;
}
