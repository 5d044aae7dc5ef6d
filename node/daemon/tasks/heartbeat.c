#include "node/daemon/tasks/heartbeat.h"

#include <stdlib.h>

#include "node/control/rpc/write_request.h"
#include "node/state/home/keyfile.h"

struct open_key {
    const char *name;
    struct fc_key key;
    bool due;
    struct fc_hash participant; /* whose heartbeat is due */
};

void fc_heartbeats_finish(struct fc_heartbeats *beating)
{
    fc_home_names_free(beating->names, beating->count);
    beating->names = NULL;
    beating->count = beating->next = 0;
}

static enum fc_err beat(const struct fc_heartbeats *beating, const struct fc_hash *participant,
                        const char *name, uint64_t now_ms)
{
    const struct fc_write write = {.asker = FC_ASKER_OWNER, .participant = *participant};
    enum fc_err code, err = fc_write_run(beating->service, &write, now_ms, &code);
    if (err == FC_OK && code != FC_OK) {
        fc_log_say(beating->log, code == FC_E_COUNTER ? FC_LOG_WARNING : FC_LOG_DEBUG,
                   "no heartbeat for the feed of key %s: %s", name, fc_err_text(code));
    }
    return err;
}

/* Whether peers may lack part of the feed until it has a new head. They lack all of it if nothing
 * was signed in the certificate's incarnation yet. They may lack the last head if that names a
 * renewal that a rotation did not carry over, which nodes of the first release reject. */
static bool is_outdated(const struct fc_ledger *ledger, const struct fc_held *certificate,
                        const struct fc_feed *feed)
{
    return fc_version_incarnation(feed->version) < certificate->certificate.incarnation ||
           (fc_ledger_in_force(ledger, &certificate->record.hash) &&
            !fc_ledger_in_force(ledger, &feed->certificate));
}

/* True when the feed has been silent for its certificate's interval, or others wait for a new head.
 */
static bool is_due(struct fc_replica *replica, const struct fc_participant *owner, uint64_t now_ms)
{
    uint64_t heartbeat_ms = owner->certificate->certificate.heartbeat_ms;
    struct fc_feed feed;
    if (owner->revocation || owner->contested || heartbeat_ms == 0)
        return false;
    enum fc_err err = fc_replica_feed_kept(replica, &owner->id, &feed);
    return err == FC_E_MISSING ||
           (err == FC_OK && (is_outdated(fc_replica_ledger(replica), owner->certificate, &feed) ||
                             now_ms >= feed.time_ms + heartbeat_ms));
}

/* Loads the next keys that need no passphrase. Returns their number. */
static size_t read_keys(struct fc_heartbeats *beating, struct open_key keys[FC_HEARTBEATS_KEYS])
{
    size_t count = 0;
    for (size_t i = 0; i < FC_HEARTBEATS_KEYS && beating->next < beating->count; i++) {
        const char *name = beating->names[beating->next++];
        char *path = NULL;
        struct fc_keyfile key;
        if (fc_home_key_path(beating->service->home, "feed", name, &path) == FC_OK &&
            fc_keyfile_read(path, &key) == FC_OK && !key.sealed) {
            keys[count++] = (struct open_key){.name = name, .key = key.public_key};
        }
        free(path);
    }
    return count;
}

static void find_due(struct fc_replica *replica, struct open_key *keys, size_t count,
                     uint64_t now_ms)
{
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    for (size_t i = 0; count > 0 && i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant owner;
        fc_ledger_participant_at(ledger, i, &owner);
        for (size_t k = 0; k < count; k++) {
            if (fc_key_eq(&owner.certificate->certificate.feed_key, &keys[k].key) &&
                is_due(replica, &owner, now_ms)) {
                keys[k].due = true;
                keys[k].participant = owner.id;
                break; /* skip copies of the key under other names */
            }
        }
    }
}

enum fc_err fc_heartbeats_run(struct fc_heartbeats *beating, uint64_t now_ms)
{
    struct open_key keys[FC_HEARTBEATS_KEYS];
    enum fc_err err = FC_OK;
    if (beating->next == beating->count) {
        fc_heartbeats_finish(beating);
        err = fc_home_keys(beating->service->home, "feed", &beating->names, &beating->count);
    }
    if (err != FC_OK) {
        fc_heartbeats_finish(beating);
        return err == FC_E_NOMEM ? err : FC_OK;
    }
    size_t count = read_keys(beating, keys);
    find_due(beating->service->replica, keys, count, now_ms);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        if (keys[i].due)
            err = beat(beating, &keys[i].participant, keys[i].name, now_ms);
    return err;
}
