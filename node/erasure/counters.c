/* Erases the documents in signing counters. A counter keeps the last delta that its key signed, in
 * KEY.count0 and KEY.count1, so that a crash cannot lose it. The documents can go once the store
 * has that delta. This needs no passphrase and no key file. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/control/cli/client.h"
#include "node/erasure/internal.h"
#include "node/erasure/pass.h"
#include "node/state/home/counter.h"

enum { ATTEMPTS = 50, PAUSE_US = 100 * 1000 };

static const char in_use[] =
    "another command is signing with this key; erase again when it has ended";
static const char not_stored[] =
    "holds the last signed version, which the store lacks; run the node until it has caught up, or "
    "run fedcat repair";

/* What has become of a counter's last delta. */
struct delta_state {
    bool stored;     /* the store has this version or a later one */
    bool superseded; /* it can never be applied: the key was replaced or its owner revoked */
};

static enum fc_err check_last_delta(struct fc_erasure_pass *pass,
                                    const struct fc_counter_state *last, struct delta_state *state)
{
    struct fc_message_participant owner;
    struct fc_certificate certificate;
    /* A serial of 0 means that the key has signed nothing yet. */
    *state = (struct delta_state){.stored = last->serial == 0};
    if (state->stored)
        return FC_OK;
    enum fc_err err = fc_client_participant(pass->client, &last->participant, &owner);
    if (err != FC_OK)
        /* If the node does not know the participant, the delta is neither stored nor superseded. */
        return err == FC_E_MISSING || err == FC_E_UNKNOWN ? FC_OK : err;
    state->stored = owner.feed.version >= last->version;
    state->superseded =
        owner.revoked != 0 || (fc_message_certificate(&owner, &certificate) == FC_OK &&
                               certificate.incarnation > fc_version_incarnation(last->version));
    return FC_OK;
}

/* Makes one attempt to erase a counter's documents. The counter is not locked while the node is
 * asked about the last delta, because the node may be waiting for that lock. The key may therefore
 * sign a new delta in between. That is safe: the hash below then no longer matches the last delta,
 * so only the earlier ones are erased. */
static enum fc_err erase_once(struct fc_erasure_pass *pass, const char *key_path,
                              struct fc_counter_erasure *result, struct delta_state *state)
{
    struct fc_counter_state last;
    enum fc_err err = fc_counter_read_last(key_path, &last);
    if (err == FC_OK)
        err = check_last_delta(pass, &last, state);
    if (err != FC_OK)
        return err;
    /* Passing the last delta's hash allows its documents to be erased too. */
    return fc_counter_erase(key_path,
                            state->stored || state->superseded ? &last.head_hash : nullptr, result);
}

/* Erases one counter's documents, retrying while the counter is locked, and reports the outcome.
 * Sets `pass->feed_behind` if the store still lacks the last delta. `path` is the counter's file
 * relative to the home, and `key_path` is the full path of its key. FC_E_COUNTER means that the
 * counter is damaged. */
static void erase_counter(struct fc_erasure_pass *pass, const char *path, const char *key_path)
{
    struct fc_counter_erasure result = {};
    struct delta_state state = {};
    enum fc_err err = erase_once(pass, key_path, &result, &state);
    for (int i = 1; i < ATTEMPTS && err == FC_E_LOCKED; i++) {
        usleep(PAUSE_US);
        err = erase_once(pass, key_path, &result, &state);
    }

    bool behind = err == FC_OK && !state.stored && !state.superseded;
    pass->feed_behind = pass->feed_behind || behind;
    if (err == FC_E_COUNTER && strstr(path, ".key.retired-"))
        fc_erasure_remove(pass, path, "deleted the damaged counter of a retired key");
    else if (err == FC_E_COUNTER)
        fc_erasure_report_left(pass, path, "the counter is damaged; run fedcat repair");
    else if (err == FC_E_LOCKED)
        fc_erasure_report_left(pass, path, in_use);
    else if (err != FC_OK)
        fc_erasure_report_error(pass, path, err);
    else if (behind && result.has_contents)
        fc_erasure_report_left(pass, path, not_stored);
    else if (result.changed)
        fc_erasure_report_done(pass, path, "erased the documents in the counter");
}

/* Erases the counter if `name` is one of its two files, KEY.count0 and KEY.count1. */
static void visit_counter(struct fc_erasure_pass *pass, const char *path, const char *name)
{
    const char *suffix = strrchr(name, '.');
    bool is_count0 = suffix && strcmp(suffix, ".count0") == 0;
    if (!is_count0 && !(suffix && strcmp(suffix, ".count1") == 0))
        return;
    char *key_path = fc_home_path(&pass->cli->home, path);
    if (!key_path) {
        fc_erasure_report_error(pass, path, FC_E_NOMEM);
        return;
    }

    /* One call erases both files, so KEY.count1 is handled only if KEY.count0 is missing.
     * `key_path` is first changed to KEY.count0 for that test, and then cut down to KEY. */
    size_t len = strlen(key_path);
    key_path[len - 1] = '0';
    if (is_count0 || access(key_path, F_OK) != 0) {
        key_path[len - strlen(suffix)] = 0;
        erase_counter(pass, path, key_path);
    }
    free(key_path);
}

void fc_erasure_counters(struct fc_erasure_pass *pass)
{
    fc_erasure_each_file(pass, "keys", visit_counter);
}
