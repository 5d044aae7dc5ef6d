#include "store/core/local/holder_list.h"

#include "store/util/sorted_set.h"

void fc_holder_list_finish(struct fc_holder_list *list)
{
    fc_buf_finish(&list->participants);
    *list = (struct fc_holder_list){};
}

static enum fc_err append_holder(void *ids, const struct fc_hash *participant,
                                 const struct fc_entry *entry)
{
    (void)entry;
    fc_buf_append(ids, participant, sizeof *participant);
    return fc_buf_check(ids);
}

/* Collects the participants whose feeds got a new head. For a head, the arrival's `subject` is its
 * participant. */
static enum fc_err append_if_head(void *ids, const struct fc_arrival *arrival)
{
    if (arrival->type == FC_RECORD_HEAD)
        fc_buf_append(ids, &arrival->subject, sizeof arrival->subject);
    return fc_buf_check(ids);
}

/* Adds the participant to the list or removes it, according to whether its feed has the key now. */
static enum fc_err check_feed(struct fc_holder_list *list, struct fc_replica *replica,
                              const struct fc_hash *participant, const struct fc_hash *key_hash)
{
    struct fc_buf row = {};
    struct fc_entry entry;
    const enum fc_err err = fc_replica_entry(replica, participant, key_hash, &row, &entry);
    fc_buf_finish(&row);
    if (err == FC_OK)
        fc_sorted_set_add(&list->participants, participant, sizeof *participant);
    else if (err == FC_E_MISSING)
        fc_sorted_set_remove(&list->participants, participant, sizeof *participant);
    else
        return err;
    return fc_buf_check(&list->participants);
}

/* A feed changes with a new head. A record about its participant can hide it or bring it back. */
static enum fc_err check_changed_feeds(struct fc_holder_list *list, struct fc_replica *replica,
                                       const struct fc_hash *key_hash,
                                       const struct fc_ledger_updates *updates)
{
    struct fc_buf changed = {};
    enum fc_err err = fc_replica_arrivals(replica, list->mark.index, append_if_head, &changed);
    const struct fc_hash *ids = (const void *)changed.data;
    for (size_t i = 0; i < changed.len / sizeof *ids && err == FC_OK; i++)
        err = check_feed(list, replica, &ids[i], key_hash);
    for (size_t i = 0; i < updates->count && err == FC_OK; i++)
        err = check_feed(list, replica, &updates->list[i].participant, key_hash);
    fc_buf_finish(&changed);
    return err;
}

enum fc_err fc_holder_list_update(struct fc_holder_list *list, struct fc_replica *replica,
                                  const struct fc_hash *key_hash)
{
    const struct fc_arrival_mark mark = fc_replica_arrival_mark(replica);
    struct fc_ledger_updates updates;
    enum fc_err err;
    /* Start from scratch if the ledger's changes cannot be listed, or if a restore or repair has
     * begun a new arrival log (epoch). */
    if (fc_ledger_updates_since(fc_replica_ledger(replica), &list->ledger, &updates) &&
        mark.epoch == list->mark.epoch) {
        err = check_changed_feeds(list, replica, key_hash, &updates);
    } else {
        fc_buf_clear(&list->participants);
        err = fc_replica_holders(replica, key_hash, append_holder, &list->participants);
    }
    list->mark = mark;
    if (err != FC_OK)
        fc_holder_list_finish(list);
    return err;
}
