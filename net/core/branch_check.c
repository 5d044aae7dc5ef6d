#include "net/core/branch_check.h"

#include <stdlib.h>

#include "net/exchange/catchup.h"

struct fc_branch_check {
    struct fc_key peer;
    struct fc_catchup walk; /* its `session` is set while an answer is awaited */
    /* Entries that this node changed at this version or later are its own news, which no peer can
     * have deleted. */
    fc_version forked_at;
    struct fc_branch_result result;
};

static void end_walk(struct fc_branch_check *check, enum fc_branch_state state)
{
    fc_load_abort(check->walk.load);
    free(check->walk.queue);
    check->walk = (struct fc_catchup){.participant = check->walk.participant};
    check->result.state = state;
}

void fc_branch_check_destroy(struct fc_core *core)
{
    if (!core->branch)
        return;
    end_walk(core->branch, FC_BRANCH_UNANSWERED);
    fc_buf_finish(&core->branch->result.items);
    free(core->branch);
    core->branch = nullptr;
}

enum fc_err fc_core_check_branch(struct fc_core *core, const struct fc_key *peer,
                                 const struct fc_hash *participant)
{
    fc_branch_check_destroy(core);
    core->branch = calloc(1, sizeof *core->branch);
    if (!core->branch)
        return FC_E_NOMEM;
    core->branch->peer = *peer;
    core->branch->walk.participant = *participant;
    core->deadline_us = 0;
    return FC_OK;
}

const struct fc_branch_result *fc_core_branch_result(const struct fc_core *core,
                                                     const struct fc_key *peer,
                                                     const struct fc_hash *participant)
{
    const struct fc_branch_check *check = core->branch;
    if (!check || !fc_key_eq(&check->peer, peer) ||
        !fc_hash_eq(&check->walk.participant, participant))
        return nullptr;
    return &check->result;
}

void fc_branch_check_run(struct fc_core *core)
{
    struct fc_branch_check *check = core->branch;
    if (!check || check->result.state != FC_BRANCH_ASKED)
        return;
    if (check->walk.session) {
        if (core->now_us >= check->walk.deadline_us)
            end_walk(check, FC_BRANCH_UNANSWERED);
        return;
    }
    check->walk.session = fc_session_of(core, &check->peer);
    const enum fc_err err = check->walk.session ? fc_walk_begin(core, &check->walk) : FC_E_CLOSED;
    if (fc_core_store_failed(core, err) || err != FC_OK)
        end_walk(check, FC_BRANCH_UNANSWERED);
}

uint64_t fc_branch_check_deadline_us(const struct fc_core *core)
{
    return core->branch && core->branch->walk.session ? core->branch->walk.deadline_us : FC_NEVER;
}

void fc_branch_check_closed(struct fc_core *core, const struct fc_session *session)
{
    if (core->branch && core->branch->walk.session == session)
        end_walk(core->branch, FC_BRANCH_UNANSWERED);
}

/* -- the peer's head --------------------------------------------------------------------------- */

static bool parse_head(struct fc_span bytes, struct fc_record *record, struct fc_head *head)
{
    return fc_record_parse(bytes, record) == FC_OK && record->type == FC_RECORD_HEAD &&
           fc_head_parse(record, head) == FC_OK;
}

static bool is_authentic(const struct fc_ledger *ledger, const struct fc_record *record,
                         const struct fc_head *head)
{
    const struct fc_held *held = fc_ledger_find(ledger, &head->certificate);
    return held && held->record.type == FC_RECORD_CERTIFICATE &&
           fc_hash_eq(&held->certificate.participant, &head->participant) &&
           fc_record_signed_by(record, &held->certificate.feed_key);
}

static enum fc_err stop_at_head(void *ctx, struct fc_span head_record, struct fc_span ops)
{
    struct fc_record record;
    (void)ops;
    const bool is_same =
        fc_record_parse(head_record, &record) == FC_OK && fc_hash_eq(&record.hash, ctx);
    return is_same ? FC_E_KNOWN : FC_OK;
}

/* Whether the stored feed has everything that the head stands for, or has undone it on purpose. */
static bool is_own_past(struct fc_replica *replica, struct fc_hash hash, const struct fc_head *head)
{
    struct fc_participant owner;
    struct fc_feed feed;
    if (fc_replica_feed_kept(replica, &head->participant, &feed) != FC_OK ||
        head->version > feed.version)
        return false;
    if (fc_version_incarnation(head->version) < fc_version_incarnation(feed.version) ||
        fc_replica_history(replica, &head->participant, 0, stop_at_head, &hash) == FC_E_KNOWN)
        return true;
    /* Only the latest heads are kept. An older one counts unless there is evidence of a fork. */
    return head->version < feed.version &&
           fc_ledger_participant(fc_replica_ledger(replica), &head->participant, &owner) == FC_OK &&
           !owner.contested;
}

/* The lowest version that is known to differ between this node's branch and the peer's. */
static fc_version find_fork(const struct fc_ledger *ledger, const struct fc_head *theirs)
{
    fc_version fork = theirs->version + 1;
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        struct fc_record record;
        struct fc_head first, second;
        if (held->record.type != FC_RECORD_EVIDENCE ||
            !parse_head(held->evidence.first, &record, &first) ||
            !parse_head(held->evidence.second, &record, &second) ||
            !fc_hash_eq(&first.participant, &theirs->participant) ||
            fc_version_incarnation(first.version) != fc_version_incarnation(theirs->version))
            continue;
        fork = fc_earlier(fork, fc_earlier(first.version, second.version));
    }
    return fork;
}

/* Returns FC_BRANCH_ASKED if the walk should go on. */
static enum fc_branch_state accept_head(struct fc_core *core, struct fc_span bytes)
{
    struct fc_branch_check *check = core->branch;
    const struct fc_ledger *ledger = fc_replica_ledger(core->config.replica);
    struct fc_record record;
    struct fc_head head;
    if (bytes.len == 0) /* it lacks the feed, so it has nothing to lose */
        return FC_BRANCH_COMPARED;
    if (!parse_head(bytes, &record, &head) ||
        !fc_hash_eq(&head.participant, &check->walk.participant))
        return FC_BRANCH_UNANSWERED;
    if (!fc_hash_is_zero(&check->walk.head_hash)) /* the feed must not change during the walk */
        return fc_hash_eq(&record.hash, &check->walk.head_hash) ? FC_BRANCH_ASKED
                                                                : FC_BRANCH_UNANSWERED;
    if (is_own_past(core->config.replica, record.hash, &head))
        return FC_BRANCH_COMPARED;
    if (!is_authentic(ledger, &record, &head))
        return FC_BRANCH_UNANSWERED;
    check->walk.head_hash = record.hash;
    check->forked_at = find_fork(ledger, &head);
    return FC_BRANCH_ASKED;
}

/* -- the peer's entries ------------------------------------------------------------------------ */

static void add_difference(void *ctx, enum fc_difference kind, struct fc_span key,
                           fc_version version)
{
    struct fc_branch_check *check = ctx;
    struct fc_branch_result *result = &check->result;
    if (kind == FC_DIFFERENCE_ONLY_HERE && version >= check->forked_at)
        return;
    result->count++;
    if (result->listed == FC_BRANCH_LISTED_MAX)
        return;
    result->listed++;
    fc_pack_array(&result->items, 2);
    fc_pack_uint(&result->items, kind);
    fc_pack_bin(&result->items, key);
}

static enum fc_branch_state accept_places(struct fc_core *core, const struct fc_wire_list *places)
{
    struct fc_branch_check *check = core->branch;
    enum fc_err err = fc_walk_take(core, &check->walk, places);
    if (err == FC_OK && check->walk.queue_count > 0)
        return FC_BRANCH_ASKED;
    if (err == FC_OK)
        err = fc_load_differences(check->walk.load, add_difference, check);
    if (err == FC_E_BOUND)
        return FC_BRANCH_TOO_DIFFERENT;
    if (fc_core_store_failed(core, err) || err != FC_OK || check->result.items.failed)
        return FC_BRANCH_UNANSWERED;
    return FC_BRANCH_COMPARED;
}

void fc_branch_check_nodes(struct fc_core *core, struct fc_session *session,
                           const struct fc_wire_nodes *nodes)
{
    struct fc_branch_check *check = core->branch;
    if (!check || check->walk.session != session || check->walk.id != nodes->id)
        return;
    enum fc_branch_state state = accept_head(core, nodes->head);
    if (state == FC_BRANCH_ASKED)
        state = accept_places(core, &nodes->places);
    if (state == FC_BRANCH_ASKED)
        fc_walk_ask(core, &check->walk);
    else
        end_walk(check, state);
}
