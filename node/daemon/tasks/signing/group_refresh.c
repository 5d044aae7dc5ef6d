#include "node/daemon/tasks/signing/group_refresh.h"

#include <stdlib.h>
#include <unistd.h>

#include "node/control/render/record_text.h"
#include "node/control/restricted/group_owner.h"
#include "node/control/restricted/reader_roster.h"
#include "node/control/rpc/write_request.h"
#include "node/state/access/grant.h"

enum {
    /* certificates expire and documents arrive without any change to `changes` */
    RECHECK_MS = 5 * 1000,
    RETRY_MS = 60 * 1000,
    DELTAS_PER_RUN = 16,
};

void fc_group_keeper_finish(struct fc_group_keeper *keeper)
{
    fc_holder_list_finish(&keeper->providers);
    fc_group_checks_finish(&keeper->checks);
    fc_group_checks_finish(&keeper->refused);
}

/* Signs a write in the participant's name that has no entries, only the action on its groups or
 * reading key that `audience` describes. Returns an error of the store, and sets `*request_err` to
 * the request's own result. */
static enum fc_err send_request(const struct fc_group_keeper *keeper,
                                const struct fc_hash *participant,
                                const struct fc_audience *audience, uint64_t now_ms,
                                enum fc_err *request_err)
{
    const struct fc_write write = {
        .asker = FC_ASKER_OWNER, .participant = *participant, .audience = *audience};
    return fc_write_run(keeper->service, &write, now_ms, request_err);
}

static fc_version version_of(struct fc_replica *replica, const struct fc_hash *participant)
{
    struct fc_feed feed;
    return fc_replica_feed_kept(replica, participant, &feed) == FC_OK ? feed.version : 0;
}

static bool holds_reading_key(const struct fc_service *service, const struct fc_hash *participant)
{
    struct fc_key key;
    if (fc_roster_published_key(service->replica, participant, &key) != FC_OK)
        return false;
    char *path = fc_reading_key_path(service->home, participant, &key);
    bool holds = path && access(path, F_OK) == 0;
    free(path);
    return holds;
}

/* Refreshes one provider's groups, unless they were checked, or the refresh was refused, with this
 * roster. Increments `*deltas` if a delta was signed. */
static enum fc_err refresh_provider(struct fc_group_keeper *keeper, struct fc_group_check *check,
                                    uint64_t now_ms, unsigned *deltas)
{
    static const struct fc_audience refresh = {.action = FC_GROUP_REFRESH};
    struct fc_replica *replica = keeper->service->replica;
    /* A refusal is remembered for this roster whatever the feed's version, hence the 0. */
    const struct fc_group_check attempt = {check->participant, check->roster, 0};
    check->version = version_of(replica, &check->participant);
    if (fc_group_checks_has(&keeper->checks, check) ||
        fc_group_checks_has(&keeper->refused, &attempt)) {
        return FC_OK;
    }

    enum fc_err request_err = FC_OK,
                err = send_request(keeper, &check->participant, &refresh, now_ms, &request_err);
    const char *id = fc_hex_of(&check->participant);
    const struct fc_name_suffix name =
        fc_name_suffix(fc_record_name(fc_replica_ledger(replica), &check->participant));
    /* FC_E_AGAIN means that a document that the refresh needs has not arrived yet. */
    keeper->awaits_document = keeper->awaits_document || request_err == FC_E_AGAIN;
    if (err == FC_OK && version_of(replica, &check->participant) != check->version) {
        ++*deltas;
        fc_log_say(keeper->log, FC_LOG_INFO, "updated the groups of participant %.12s%s", id,
                   name.text);
    } else if (err == FC_OK && request_err != FC_OK && request_err != FC_E_AGAIN) {
        bool is_expected = request_err == FC_E_NO_KEY || request_err == FC_E_PASSPHRASE;
        fc_group_checks_add(&keeper->refused, &attempt);
        fc_log_say(keeper->log, is_expected ? FC_LOG_DEBUG : FC_LOG_WARNING,
                   "cannot update the groups of participant %.12s%s: %s", id, name.text,
                   fc_err_text(request_err));
    }
    return err;
}

/* Whether the participant is a member in good standing, has never had a reading key here, has
 * published none, and has its feed key here. */
static bool needs_reading_key(const struct fc_service *service, const struct fc_hash *participant,
                              uint64_t now_ms)
{
    struct fc_participant member;
    struct fc_reading_keys local_keys;
    struct fc_author_key feed_key;
    struct fc_key key;
    if (fc_roster_published_key(service->replica, participant, &key) != FC_E_MISSING ||
        fc_ledger_participant(fc_replica_ledger(service->replica), participant, &member) != FC_OK ||
        member.revocation || member.contested ||
        member.certificate->certificate.not_after_ms < now_ms ||
        fc_reading_keys_load(service->home, participant, &local_keys) != FC_OK) {
        return false;
    }

    /* A key that is here but not published was withdrawn, as `leave` does, and is not replaced. */
    bool had_one = local_keys.count + local_keys.unusable > 0;
    fc_reading_keys_finish(&local_keys);
    if (had_one || fc_author_key_find(service->home, service->key_places,
                                      &member.certificate->certificate.feed_key, nullptr,
                                      &feed_key) != FC_OK) {
        return false;
    }
    fc_author_key_finish(&feed_key);
    return true;
}

/* Creates a reading key in the home, and publishes its public half in the participant's feed. Only
 * an error of the store (`err`) is returned. If the request is refused (`request_err`), the new key
 * is removed again, so that a later run can retry. */
static enum fc_err make_reading_key(const struct fc_group_keeper *keeper,
                                    const struct fc_hash *participant, uint64_t now_ms)
{
    const struct fc_home *home = keeper->service->home;
    struct fc_audience audience = {.action = FC_GROUP_READING_KEY};
    enum fc_err request_err = fc_reading_key_create(home, participant, &audience.reading_key);
    bool is_saved = request_err == FC_OK;
    enum fc_err err = FC_OK;
    if (is_saved)
        err = send_request(keeper, participant, &audience, now_ms, &request_err);
    const char *id = fc_hex_of(participant);
    if (err == FC_OK && request_err == FC_OK) {
        const struct fc_ledger *ledger = fc_replica_ledger(keeper->service->replica);
        fc_log_say(keeper->log, FC_LOG_INFO, "made a reading key for participant %.12s%s", id,
                   fc_name_suffix(fc_record_name(ledger, participant)).text);
    } else if (err == FC_OK) {
        if (is_saved)
            (void)!fc_reading_key_remove(home, participant, &audience.reading_key);
        fc_log_say(keeper->log, FC_LOG_DEBUG, "no reading key for participant %.12s: %s", id,
                   fc_err_text(request_err));
    }
    return err;
}

/* Also true when the clock was set back, because the subtraction then wraps around. */
static bool has_passed(uint64_t since_ms, uint64_t wait_ms, uint64_t now_ms)
{
    return now_ms - since_ms >= wait_ms;
}

/* Makes a reading key for each participant that needs one and has a user with the reader role here.
 * This runs at most every RECHECK_MS, and only while some feed has groups. */
static enum fc_err make_missing_reading_keys(struct fc_group_keeper *keeper, uint64_t now_ms)
{
    struct fc_grant *grants = nullptr;
    size_t count = 0;
    enum fc_err err = FC_OK;
    if (!keeper->has_providers || !has_passed(keeper->grants_read_ms, RECHECK_MS, now_ms))
        return FC_OK;
    keeper->grants_read_ms = now_ms;
    if (fc_grant_list(keeper->service->home, &grants, &count) != FC_OK)
        return FC_OK;
    for (size_t i = 0, made = 0; i < count && made < DELTAS_PER_RUN && err == FC_OK; i++) {
        if (grants[i].role == FC_GRANT_READER &&
            needs_reading_key(keeper->service, &grants[i].participant, now_ms)) {
            err = make_reading_key(keeper, &grants[i].participant, now_ms);
            made++;
        }
    }
    free(grants);
    return err;
}

/* Refreshes the groups of each provider whose reading key is here, and counts the signed deltas in
 * `*deltas`. The roster's fingerprint takes a scan of all feeds, so it is computed only when the
 * first such provider is found. */
static enum fc_err refresh_providers(struct fc_group_keeper *keeper, uint64_t now_ms,
                                     unsigned *deltas)
{
    const struct fc_service *service = keeper->service;
    const struct fc_buf *providers = &keeper->providers.participants;
    struct fc_group_check check = {};
    enum fc_err err = FC_OK;
    for (size_t at = 0; at < providers->len && *deltas < DELTAS_PER_RUN && err == FC_OK;
         at += sizeof check.participant) {
        memcpy(&check.participant, providers->data + at, sizeof check.participant);
        if (!holds_reading_key(service, &check.participant))
            continue;
        if (fc_hash_is_zero(&check.roster))
            err = fc_roster_fingerprint(service->replica, service->home, service->board, now_ms,
                                        &check.roster);
        if (err == FC_OK)
            err = refresh_provider(keeper, &check, now_ms, deltas);
    }
    return err;
}

enum fc_err fc_group_keeper_run(struct fc_group_keeper *keeper, uint64_t changes, uint64_t pause_ms,
                                uint64_t now_ms)
{
    struct fc_replica *replica = keeper->service->replica;
    /* The groups are checked when the replica has changed or, if any feed has groups, when this
     * interval is over. In between, only the reading keys are checked. */
    const uint64_t interval_ms =
        keeper->awaits_document || pause_ms < RECHECK_MS ? RECHECK_MS : pause_ms;
    if (changes == keeper->changes &&
        (!keeper->has_providers || !has_passed(keeper->checked_ms, interval_ms, now_ms))) {
        return make_missing_reading_keys(keeper, now_ms);
    }

    keeper->changes = changes;
    keeper->awaits_document = false;
    keeper->checked_ms = now_ms;
    if (has_passed(keeper->cleared_ms, RETRY_MS, now_ms)) {
        fc_group_checks_finish(&keeper->refused);
        keeper->cleared_ms = now_ms;
    }

    /* The providers are the feeds that have a group index, an entry with a fixed key. */
    const struct fc_restricted_id index = fc_group_index_id();
    const struct fc_hash index_hash = fc_key_hash(fc_span_str(index.text));
    unsigned deltas = 0;
    enum fc_err err = fc_holder_list_update(&keeper->providers, replica, &index_hash);
    keeper->has_providers = keeper->providers.participants.len > 0;
    if (err == FC_OK)
        err = make_missing_reading_keys(keeper, now_ms);
    if (err == FC_OK)
        err = refresh_providers(keeper, now_ms, &deltas);
    /* Providers may be left over. Forgetting the change count makes the next run check again. */
    if (deltas > 0)
        keeper->changes = 0;
    return err;
}
