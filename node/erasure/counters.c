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
    "replace the key with fedcat recover";

/* The verdict on a counter's last delta. */
struct verdict {
    bool stored;     /* the store has this version or a later one */
    bool superseded; /* it can never be applied: the key was replaced or its owner revoked */
};

static enum fc_err check_last_delta(struct fc_erasure_pass *pass,
                                    const struct fc_counter_state *last, struct verdict *verdict)
{
    struct fc_message_participant owner;
    struct fc_certificate certificate;
    /* A serial of 0 means that the key has signed nothing yet. */
    *verdict = (struct verdict){.stored = last->serial == 0};
    if (verdict->stored)
        return FC_OK;
    enum fc_err err = fc_client_participant(pass->client, &last->participant, &owner);
    if (err != FC_OK)
        return err == FC_E_MISSING || err == FC_E_UNKNOWN ? FC_OK : err;
    verdict->stored = owner.feed.version >= last->version;
    verdict->superseded =
        owner.revoked != 0 || (fc_message_certificate(&owner, &certificate) == FC_OK &&
                               certificate.incarnation > fc_version_incarnation(last->version));
    return FC_OK;
}

/* The counter is not locked while the node is asked, because the node may be waiting for it. If the
 * key signs in between, the delta that was checked is an earlier one and is erased as such. */
static enum fc_err erase_once(struct fc_erasure_pass *pass, const char *key_path,
                              struct fc_counter_erasure *result, struct verdict *verdict)
{
    struct fc_counter_state last;
    enum fc_err err = fc_counter_read_last(key_path, &last);
    if (err == FC_OK)
        err = check_last_delta(pass, &last, verdict);
    if (err != FC_OK)
        return err;
    /* Passing the last delta's hash allows its documents to be erased too. */
    return fc_counter_erase(
        key_path, verdict->stored || verdict->superseded ? &last.head_hash : NULL, result);
}

static void erase_counter(struct fc_erasure_pass *pass, const char *path, const char *key_path)
{
    struct fc_counter_erasure result = {0};
    struct verdict verdict = {0};
    enum fc_err err = erase_once(pass, key_path, &result, &verdict);
    for (int i = 1; i < ATTEMPTS && err == FC_E_LOCKED; i++) {
        usleep(PAUSE_US);
        err = erase_once(pass, key_path, &result, &verdict);
    }

    bool behind = err == FC_OK && !verdict.stored && !verdict.superseded;
    pass->feed_behind = pass->feed_behind || behind;
    if (err == FC_E_COUNTER && strstr(path, ".key.retired-"))
        fc_erasure_remove(pass, path, "deleted the damaged counter of a retired key");
    else if (err == FC_E_COUNTER)
        fc_erasure_report_left(pass, path,
                               "the counter is damaged; replace the key with fedcat recover");
    else if (err == FC_E_LOCKED)
        fc_erasure_report_left(pass, path, in_use);
    else if (err != FC_OK)
        fc_erasure_report_error(pass, path, err);
    else if (behind && result.has_contents)
        fc_erasure_report_left(pass, path, not_stored);
    else if (result.changed)
        fc_erasure_report_done(pass, path, "erased the documents in the counter");
}

static void visit_counter(struct fc_erasure_pass *pass, const char *path, const char *name)
{
    const char *suffix = strrchr(name, '.');
    bool first = suffix && strcmp(suffix, ".count0") == 0;
    if (!first && !(suffix && strcmp(suffix, ".count1") == 0))
        return;
    char *key_path = fc_home_path(&pass->cli->home, path);
    if (!key_path) {
        fc_erasure_report_error(pass, path, FC_E_NOMEM);
        return;
    }

    /* One call erases both files, so KEY.count1 is handled here only if KEY.count0 is missing. */
    size_t len = strlen(key_path);
    key_path[len - 1] = '0';
    if (first || access(key_path, F_OK) != 0) {
        key_path[len - strlen(suffix)] = 0;
        erase_counter(pass, path, key_path);
    }
    free(key_path);
}

void fc_erasure_counters(struct fc_erasure_pass *pass)
{
    fc_erasure_each_file(pass, "keys", visit_counter);
}
