#include "node/state/home/key_problems.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/state/home/counter.h"
#include "node/state/home/feed_owners.h"
#include "node/state/home/foreign_heads.h"
#include "node/state/home/key_traces.h"
#include "node/state/home/keyfile.h"
#include "store/core/ledger/imposed.h"
#include "store/core/ledger/key_holders.h"
#include "store/util/sorted.h"

#define REASON(name, cause, remedy) {name, cause, cause "; " remedy}
#define RUN_REPAIR                  "run fedcat repair"

/* There are three kinds of remedy: run `repair`, put the file right, or ask the governors. */
static const struct {
    const char *name, *cause, *text;
} reasons[FC_KEY_REASON_COUNT] = {
    [FC_KEY_REASON_NONE] = {"none", "", ""},
    [FC_KEY_REASON_CONTESTED] =
        REASON("contested", "the key signed two versions with the same number", RUN_REPAIR),
    [FC_KEY_REASON_NO_COUNTER] =
        REASON("no_counter", "its signing counter is missing or damaged", RUN_REPAIR),
    [FC_KEY_REASON_COUNTER_BEHIND] =
        REASON("counter_behind", "the feed has versions that this node does not remember signing",
               RUN_REPAIR),
    [FC_KEY_REASON_FEED_BEHIND] =
        REASON("feed_behind", "the key has signed versions that this node lacks", RUN_REPAIR),

    [FC_KEY_REASON_UNREADABLE] =
        REASON("unreadable", "the key file is damaged, or has the wrong owner or mode",
               "put it right, as fedcat key list shows. If it is lost, delete it and " RUN_REPAIR),
    [FC_KEY_REASON_MISSING] =
        REASON("missing", "the feed key is gone",
               "put it back, or " RUN_REPAIR ". If you moved it on purpose, move its counter too, "
               "and delete feed-keys.json"),
    [FC_KEY_REASON_REPLACED] = REASON("replaced", "the key was replaced on another machine",
                                      "publish there, and move this file out of keys/"),
    [FC_KEY_REASON_SEALED] = {"sealed", "",
                              "the key is passphrase-protected, so the node signs no "
                              "heartbeats or checkpoints, and publish asks for it"},

    [FC_KEY_REASON_IMPOSED] =
        REASON("imposed", "the governors gave the feed to another key", FC_FOREIGN_HEADS_REMEDY),
    [FC_KEY_REASON_EXHAUSTED] =
        REASON("exhausted", "its certificate has used up the feed's numbers",
               "ask the governors to run fedcat charter rotate --omit"),
};

const char *fc_key_reason_cause(enum fc_key_reason reason)
{
    return reasons[reason].cause;
}

const char *fc_key_reason_name(enum fc_key_reason reason)
{
    return reasons[reason].name;
}

const char *fc_key_reason_text(enum fc_key_reason reason)
{
    return reasons[reason].text;
}

const char *fc_key_problem_text(enum fc_key_reason reason, const struct fc_hash *certificate,
                                char out[FC_KEY_PROBLEM_TEXT_BYTES])
{
    const bool has_hash = reason == FC_KEY_REASON_EXHAUSTED;
    (void)snprintf(out, FC_KEY_PROBLEM_TEXT_BYTES, "%s%s%s", reasons[reason].text,
                   has_hash ? " " : "", has_hash ? fc_hex_of(certificate) : "");
    return out;
}

/* A feed key file in this home. */
struct local_key {
    struct fc_key key; /* must be first, for fc_compare_keys; zero if unreadable */
    size_t index;      /* position in the list of key names */
    char *path;
    bool sealed;                 /* protected by a passphrase */
    struct fc_participant owner; /* its `certificate` is NULL if no certificate names the key */
    /* `current` is set if this is the owner's current feed key. `current_key_is_here` is set if any
     * file in this home has the owner's current key. */
    bool current, current_key_is_here;
};

static int compare_indexes(const void *a, const void *b)
{
    const struct local_key *x = a, *y = b;
    return (x->index > y->index) - (x->index < y->index);
}

/* Sets each key's owner. `keys` must be sorted by key. A participant that uses a key now takes
 * precedence over one that used it before. */
static void find_owners(const struct fc_ledger *ledger, struct local_key *keys, size_t count)
{
    for (struct local_key *local = keys; local < keys + count; local++) {
        struct fc_participant owner;
        for (size_t cursor = 0;
             !local->current && fc_ledger_next_key_holder(ledger, &local->key, &cursor, &owner);) {
            if (owner.revocation)
                continue;
            const struct fc_key *current = &owner.certificate->certificate.feed_key;
            local->owner = owner;
            local->current = fc_key_eq(current, &local->key);
            local->current_key_is_here =
                bsearch(current, keys, count, sizeof *keys, fc_compare_keys) != nullptr;
        }
    }
}

/* Makes the checks that fc_author_sign makes before it signs. The key's counter is a file that
 * records the last head that the key signed on this node. That head is compared with the feed's
 * highest head in the store.
 *
 * For example, let the counter be at version 7. If the store has version 8, or a different version
 * 7, the key has signed elsewhere (COUNTER_BEHIND). If the store has only version 5, it lacks heads
 * that were signed here (FEED_BEHIND). Version 6 is no problem, because the counter keeps a copy of
 * the last delta. */
static enum fc_key_reason compare_with_feed(struct fc_replica *replica,
                                            const struct fc_participant *owner,
                                            const struct fc_counter_state *counter)
{
    uint16_t incarnation = owner->certificate->certificate.incarnation;
    fc_version stored = 0;
    struct fc_hash hash = {{0}};
    if (fc_replica_highest_head(replica, &owner->id, &stored, &hash) != FC_OK)
        stored = 0;

    /* If the key has signed nothing at all (`serial` is 0), or nothing in this incarnation, the
     * feed must have no head in this incarnation. */
    if (counter->serial == 0 || fc_version_incarnation(counter->version) < incarnation) {
        bool unused = fc_version_incarnation(stored) != incarnation;
        return unused ? FC_KEY_REASON_NONE : FC_KEY_REASON_COUNTER_BEHIND;
    }
    if (stored > counter->version ||
        (stored == counter->version && !fc_hash_eq(&hash, &counter->head_hash)))
        return FC_KEY_REASON_COUNTER_BEHIND;
    /* The last version may have skipped numbers. */
    const struct fc_hash previous = fc_counter_previous_head(counter);
    if (stored != 0 && fc_hash_eq(&hash, &previous))
        return FC_KEY_REASON_NONE;
    /* The store is behind if it lacks more than the last version. That is impossible if the last
     * version is the feed's first. */
    bool behind = stored + 1 < counter->version && fc_version_seq(counter->version) > 1;
    return behind ? FC_KEY_REASON_FEED_BEHIND : FC_KEY_REASON_NONE;
}

/* Whether the feed has no sequence number left. If the key must be replaced (`needs_recovery`),
 * that takes another incarnation too. */
static bool is_exhausted(struct fc_replica *replica, const struct fc_participant *owner,
                         bool needs_recovery)
{
    const struct fc_certificate *certificate = &owner->certificate->certificate;
    fc_version stored = 0;
    struct fc_hash hash;
    if (needs_recovery && certificate->incarnation == UINT16_MAX)
        return true;
    return fc_replica_highest_head(replica, &owner->id, &stored, &hash) == FC_OK &&
           stored == fc_version_make(certificate->incarnation, FC_SEQ_MAX);
}

/* Returns the first reason why the key cannot sign. A key without an owner is not reported, and
 * neither is an old key whose replacement is in this home. */
static enum fc_key_reason diagnose(const struct fc_home *home, struct fc_replica *replica,
                                   const struct local_key *local)
{
    struct fc_counter_state counter;
    if (fc_key_is_zero(&local->key))
        return FC_KEY_REASON_UNREADABLE;
    if (!local->owner.certificate)
        return FC_KEY_REASON_NONE;
    if (!local->current && local->current_key_is_here)
        return FC_KEY_REASON_NONE;
    if (!local->current) {
        const struct fc_certificate *certificate = &local->owner.certificate->certificate;
        return fc_ledger_imposes(fc_replica_ledger(replica), certificate) ? FC_KEY_REASON_IMPOSED
                                                                          : FC_KEY_REASON_REPLACED;
    }
    if (fc_foreign_heads_prevent_signing(home, replica, &local->owner.id))
        return FC_KEY_REASON_IMPOSED;
    if (local->owner.contested)
        return FC_KEY_REASON_CONTESTED;
    if (!fc_counter_peek(local->path, &local->key, &counter))
        return FC_KEY_REASON_NO_COUNTER;
    enum fc_key_reason reason = compare_with_feed(replica, &local->owner, &counter);
    return reason == FC_KEY_REASON_NONE && local->sealed ? FC_KEY_REASON_SEALED : reason;
}

static enum fc_err read_keys(const struct fc_home *home, char **names, struct local_key *keys,
                             size_t count)
{
    for (size_t i = 0; i < count; i++) {
        struct fc_keyfile file;
        keys[i].index = i;
        enum fc_err err = fc_home_key_path(home, "feed", names[i], &keys[i].path);
        if (err == FC_E_NOMEM)
            return err;
        if (err == FC_OK && fc_keyfile_read(keys[i].path, &file) == FC_OK) {
            keys[i].key = file.public_key;
            keys[i].sealed = file.sealed;
        }
    }
    return FC_OK;
}

/* Whether the key's file is missing or now holds another key. A damaged file does not count,
 * because it has been reported already. */
static bool is_gone(const struct fc_home *home, const struct local_key *keys, size_t count,
                    const struct fc_key_trace *trace)
{
    struct fc_keyfile file;
    if (count > 0 && bsearch(&trace->key, keys, count, sizeof *keys, fc_compare_keys))
        return false;
    const enum fc_err err = fc_home_key_read(home, "feed", trace->name, &file);
    return err == FC_E_MISSING || (err == FC_OK && !fc_key_eq(&file.public_key, &trace->key));
}

/* Reports the members' current feed keys that this home once had and has lost. A trace is the name
 * and public key of a key that has signed here. `keys` must be sorted by key. */
static enum fc_err visit_missing(const struct fc_home *home, const struct fc_ledger *ledger,
                                 const struct local_key *keys, size_t count,
                                 void (*visit)(void *ctx, const struct fc_key_problem *problem),
                                 void *ctx)
{
    struct fc_key_trace *traces = nullptr;
    size_t trace_count = 0;
    const enum fc_err err = fc_key_traces_list(home, &traces, &trace_count);
    for (size_t i = 0; i < trace_count && err == FC_OK; i++) {
        struct fc_participant owner;
        if (is_gone(home, keys, count, &traces[i]) &&
            fc_feed_owners_find(ledger, &traces[i].key, 0, &owner) == FC_OK)
            visit(ctx, &(struct fc_key_problem){.reason = FC_KEY_REASON_MISSING,
                                                .key_name = traces[i].name,
                                                .participant = owner.id,
                                                .name = owner.certificate->certificate.name});
    }
    free(traces);
    return err;
}

enum fc_err fc_key_problems_each(const struct fc_home *home, struct fc_replica *replica,
                                 void (*visit)(void *ctx, const struct fc_key_problem *problem),
                                 void *ctx)
{
    char **names = nullptr;
    size_t count = 0;
    enum fc_err err = fc_home_keys(home, "feed", &names, &count);
    if (err != FC_OK)
        return err == FC_E_NOMEM ? err : FC_OK;

    struct local_key *keys = calloc(count + 1, sizeof *keys);
    err = keys ? read_keys(home, names, keys, count) : FC_E_NOMEM;
    if (err == FC_OK) {
        /* Sort by key for the binary searches, and then restore the order of `names`. */
        qsort(keys, count, sizeof *keys, fc_compare_keys);
        find_owners(fc_replica_ledger(replica), keys, count);
        qsort(keys, count, sizeof *keys, compare_indexes);
    }

    for (size_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_key_problem problem = {.reason = diagnose(home, replica, &keys[i]),
                                         .key_name = names[i],
                                         .participant = keys[i].owner.id};
        const struct fc_held *certificate = keys[i].owner.certificate;
        const bool needs_recovery = problem.reason != FC_KEY_REASON_NONE &&
                                    problem.reason != FC_KEY_REASON_SEALED &&
                                    problem.reason != FC_KEY_REASON_FEED_BEHIND;
        if (certificate)
            problem.name = certificate->certificate.name;
        if (certificate && keys[i].current &&
            is_exhausted(replica, &keys[i].owner, needs_recovery)) {
            problem.reason = FC_KEY_REASON_EXHAUSTED;
            problem.certificate = certificate->record.hash;
        }
        if (problem.reason != FC_KEY_REASON_NONE)
            visit(ctx, &problem);
    }

    if (err == FC_OK) {
        qsort(keys, count, sizeof *keys, fc_compare_keys);
        err = visit_missing(home, fc_replica_ledger(replica), keys, count, visit, ctx);
    }

    for (size_t i = 0; keys && i < count; i++)
        free(keys[i].path);
    free(keys);
    fc_home_names_free(names, count);
    return err;
}
