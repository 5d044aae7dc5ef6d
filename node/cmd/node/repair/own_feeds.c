/* Finds the feeds that this home signs, and what each of them needs. */
#include "node/cmd/node/repair/internal.h"

#include <stdlib.h>

#include "node/control/cli/client_signing.h"
#include "node/control/cli/key_report.h"
#include "node/control/rpc/future_heads.h"
#include "node/governance/governance.h"
#include "node/os/clock.h"
#include "node/state/home/counter.h"
#include "node/state/home/feed_owners.h"
#include "node/state/home/feed_skip.h"
#include "node/state/home/submissions.h"
#include "store/util/list.h"

struct examination {
    struct fc_cli *cli;
    struct fc_client *client;
    struct fc_ledger *ledger;
    bool trusts_clock;
    struct fc_own_feeds *out;
    enum fc_err err; /* of a visitor */
};

static void set_need(struct fc_own_feed *feed, enum fc_feed_need need, const char *problem)
{
    /* The needs are in order of gravity, and the first of the gravest is kept. */
    if (need <= feed->need)
        return;
    feed->need = need;
    (void)snprintf(feed->problem, sizeof feed->problem, "%s", problem);
}

/* Returns the participant's item, which is added if need be; NULL if memory runs out. */
static struct fc_own_feed *find_or_add(struct fc_own_feeds *feeds,
                                       const struct fc_participant *owner, const char *key_name)
{
    const struct fc_certificate *certificate = &owner->certificate->certificate;
    for (size_t i = 0; i < feeds->count; i++)
        if (fc_hash_eq(&feeds->list[i].participant, &owner->id))
            return &feeds->list[i];
    if (!fc_list_room(feeds->list, feeds->count, feeds->cap))
        return nullptr;
    struct fc_own_feed *feed = &feeds->list[feeds->count++];
    *feed = (struct fc_own_feed){.participant = owner->id,
                                 .feed_key = certificate->feed_key,
                                 .recovery_key = certificate->recovery_key};
    (void)snprintf(feed->name, sizeof feed->name, "%.*s", (int)certificate->name.len,
                   (const char *)certificate->name.data);
    (void)snprintf(feed->key_name, sizeof feed->key_name, "%s", key_name);
    return feed;
}

/* -- what the node reports --------------------------------------------------------------------- */

static enum fc_feed_need need_of(enum fc_key_reason reason)
{
    switch (reason) {
    case FC_KEY_REASON_NO_COUNTER:
    case FC_KEY_REASON_COUNTER_BEHIND:
    case FC_KEY_REASON_FEED_BEHIND:
        return FC_FEED_NEEDS_SKIP;
    case FC_KEY_REASON_CONTESTED:
    case FC_KEY_REASON_IMPOSED:
    case FC_KEY_REASON_MISSING:
        return FC_FEED_NEEDS_NEW_KEY;
    case FC_KEY_REASON_EXHAUSTED:
        return FC_FEED_NEEDS_GOVERNORS;
    case FC_KEY_REASON_REPLACED:
        return FC_FEED_HAS_MOVED;
    case FC_KEY_REASON_NONE:
    case FC_KEY_REASON_UNREADABLE:
    case FC_KEY_REASON_SEALED:
        break;
    }
    return FC_FEED_NEEDS_NOTHING;
}

static void note_problem(struct examination *examination, const struct fc_json_value *key)
{
    const enum fc_key_reason reason = fc_key_report_reason(key);
    const struct fc_hash participant = fc_json_hash_of(key, "participant");
    struct fc_participant owner;
    if (reason == FC_KEY_REASON_UNREADABLE)
        examination->out->unreadable_keys++;
    if (fc_ledger_participant(examination->ledger, &participant, &owner) != FC_OK)
        return;
    struct fc_own_feed *feed =
        find_or_add(examination->out, &owner, fc_json_text_of(key, "key_name"));
    if (!feed) {
        examination->err = FC_E_NOMEM;
        return;
    }
    const enum fc_feed_need need = need_of(reason);
    feed->is_imposed = feed->is_imposed || reason == FC_KEY_REASON_IMPOSED;
    if (need >= FC_FEED_NEEDS_GOVERNORS)
        set_need(feed, need, fc_json_text_of(key, "message"));
    else
        set_need(feed, need, fc_key_reason_cause(reason));
}

static void check_offered_heads(const struct examination *examination, struct fc_own_feed *feed)
{
    struct fc_buf arguments = {};
    struct fc_json_value *offered;
    fc_pack_array(&arguments, 1);
    fc_message_put_hash(&arguments, &feed->participant);
    if (fc_client_answer(examination->client, FC_VERB_OFFERED, &arguments, &offered) != FC_OK)
        return;
    feed->is_forked = fc_json_bool_of(offered, "other_branch");
    const bool has_future_head = fc_json_bool_of(offered, "future_version");
    fc_json_free(offered);
    if (feed->is_forked)
        set_need(feed, FC_FEED_NEEDS_SKIP, "other nodes hold a conflicting copy of the feed");
    if (has_future_head && examination->trusts_clock)
        set_need(feed, FC_FEED_NEEDS_NEW_KEY,
                 "another node has a version that is dated in the future");
}

/* -- what only the counter's files show -------------------------------------------------------- */

static enum fc_err check_counter(const struct examination *examination, struct fc_own_feed *feed)
{
    struct fc_counter *counter = nullptr;
    char *path = nullptr;
    enum fc_err err = fc_home_key_path(&examination->cli->home, "feed", feed->key_name, &path);
    if (err == FC_OK)
        err = fc_counter_open_to_read(path, &feed->feed_key, &counter);
    free(path);
    if (err == FC_E_COUNTER) {
        set_need(feed, FC_FEED_NEEDS_SKIP, fc_key_reason_cause(FC_KEY_REASON_NO_COUNTER));
        return FC_OK;
    }
    if (err != FC_OK)
        return err;

    const struct fc_counter_state *last = fc_counter_state(counter);
    const struct fc_hash previous = fc_counter_previous_head(last);
    const bool follows_held =
        feed->held.version != 0 && fc_hash_eq(&previous, &feed->held.head_hash);
    feed->has_counter = true;
    feed->last_signed = last->version;
    /* The node stores the last version again by itself, if the counter has a copy that fits. */
    if (last->version > feed->held.version &&
        (fc_counter_is_erased(last) || (!follows_held && !fc_hash_is_zero(&previous))) &&
        !feed->held.aside)
        set_need(feed, FC_FEED_NEEDS_SKIP, fc_key_reason_cause(FC_KEY_REASON_FEED_BEHIND));
    else
        feed->has_unstored_skip =
            follows_held && fc_skip_is_between(feed->held.version, last->version);
    fc_counter_close(counter);
    return FC_OK;
}

/* A skip stands on a head that the same key has signed, and needs numbers to spare. */
static bool can_skip(const struct fc_own_feed *feed, const struct fc_participant *owner)
{
    const uint16_t incarnation = owner->certificate->certificate.incarnation;
    fc_version highest = feed->held.version;
    if (feed->last_signed > highest)
        highest = feed->last_signed;
    return fc_version_incarnation(feed->held.version) == incarnation &&
           fc_skip_sequence(fc_clock_wall_ms(), fc_version_seq(highest)) != 0;
}

static enum fc_err examine_feed(const struct examination *examination, struct fc_own_feed *feed)
{
    struct fc_message_participant stored;
    struct fc_participant owner;
    enum fc_err err = fc_ledger_participant(examination->ledger, &feed->participant, &owner);
    if (err == FC_OK)
        err = fc_client_participant(examination->client, &feed->participant, &stored);
    if (err != FC_OK)
        return err;
    feed->held = stored.feed;
    if (feed->need > FC_FEED_NEEDS_SKIP)
        return FC_OK;

    err = check_counter(examination, feed);
    check_offered_heads(examination, feed);
    if (fc_submissions_rollback_refusal(&examination->cli->home, &feed->participant))
        set_need(feed, FC_FEED_NEEDS_SKIP, fc_key_reason_cause(FC_KEY_REASON_COUNTER_BEHIND));
    if (examination->trusts_clock &&
        fc_held_back_until(feed->held.time_ms, fc_clock_wall_ms()) != 0)
        set_need(feed, FC_FEED_NEEDS_NEW_KEY,
                 "a version is dated in the future, so other nodes hold the feed back");
    if (examination->trusts_clock &&
        fc_version_incarnation(feed->last_signed) > owner.certificate->certificate.incarnation)
        set_need(feed, FC_FEED_NEEDS_NEW_KEY,
                 "its key has signed under a certificate that is no longer in force");
    if (feed->need == FC_FEED_NEEDS_SKIP && !can_skip(feed, &owner))
        feed->need = FC_FEED_NEEDS_NEW_KEY;
    return err;
}

/* Adds the feeds whose current keys are here. */
static enum fc_err list_feeds(const struct examination *examination)
{
    const struct fc_home *home = &examination->cli->home;
    char **names = nullptr;
    size_t count = 0;
    enum fc_err err = fc_home_keys(home, "feed", &names, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_keyfile key;
        struct fc_participant owner;
        if (fc_home_key_read(home, "feed", names[i], &key) == FC_OK &&
            fc_feed_owners_find(examination->ledger, &key.public_key, 0, &owner) == FC_OK &&
            !find_or_add(examination->out, &owner, names[i]))
            err = FC_E_NOMEM;
    }
    fc_home_names_free(names, count);
    return err;
}

enum fc_exit fc_own_feeds_examine(const struct fc_repair *repair, struct fc_own_feeds *out)
{
    struct examination examination = {.cli = repair->cli, .out = out};
    struct fc_signing_report signing;
    *out = (struct fc_own_feeds){};
    if (fc_client_open(repair->cli, &examination.client) != FC_OK)
        return repair->cli->status;
    enum fc_exit status = fc_governance_from(repair->cli, examination.client, &examination.ledger);
    enum fc_err err = status == FC_EXIT_OK ? list_feeds(&examination) : FC_OK;
    if (status == FC_EXIT_OK && err == FC_OK) {
        /* With a clock that is behind, every feed would seem to be dated in the future. */
        examination.trusts_clock =
            fc_client_signing(examination.client, false, &signing) == FC_OK &&
            signing.state == FC_GATE_OPEN;
        struct fc_json_value *report = fc_client_report(examination.client, FC_VERB_KEY_PROBLEMS);
        const struct fc_json_value *keys = fc_json_get(report, "unusable_keys");
        for (size_t i = 0; i < fc_json_count(keys); i++)
            note_problem(&examination, fc_json_at(keys, i));
        fc_json_free(report);
        err = examination.err;
    }
    for (size_t i = 0; i < out->count && err == FC_OK; i++)
        err = examine_feed(&examination, &out->list[i]);
    if (err != FC_OK)
        status = fc_client_fail(repair->cli, examination.client, err, "cannot examine the feeds");
    fc_ledger_destroy(examination.ledger);
    fc_client_close(examination.client);
    return status;
}
