#include "node/state/access/hosting_applications.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "node/state/access/grant.h"
#include "node/state/home/applications.h"
#include "node/state/home/hash_folder.h"
#include "node/state/home/keyfile.h"
#include "node/state/home/token.h"
#include "node/state/pending/intake.h"
#include "store/util/os/entropy.h"

enum { SEED_BYTES = 32, ID_DIGITS = 8, STATES = FC_HOSTING_EXPIRED + 1 };
static const uint64_t day_ms = 86400000, lifetime_ms = FC_APPLICATION_DAYS * 86400000ULL;
static const char *const state_names[STATES] = {"waiting", "admitted", "declined", "expired"};
static const enum fc_key_kind kinds[] = {FC_KEY_FEED, FC_KEY_RECOVERY};
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER; /* guards hosted applications */

const char *fc_hosting_state_name(enum fc_hosting_state state)
{
    return state_names[state];
}

static enum fc_err save(const struct fc_home *home, const struct fc_hosting *it)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_text(json, "state", state_names[it->state]);
    fc_json_text(json, "name", it->name);
    fc_json_text(json, "country", it->country);
    fc_json_text(json, "url", it->url);
    fc_json_text(json, "user_issuer", it->user.issuer);
    fc_json_text(json, "user_subject", it->user.subject);
    fc_json_text(json, "user_name", it->user.name);
    fc_json_bool(json, "owns_token", it->owns_token);
    fc_json_hash(json, "participant", &it->participant);
    fc_json_hash(json, "subject", &it->subject);
    fc_json_key(json, "feed_key", &it->feed_key);
    fc_json_key(json, "recovery_key", &it->recovery_key);
    fc_json_text(json, "key_name", it->key_name);
    fc_json_uint(json, "applied_ms", it->applied_ms);
    fc_json_uint(json, "changed_ms", it->changed_ms);
    fc_json_uint(json, "overdue_ms", it->overdue_ms);
    fc_json_uint(json, "signatures", it->signatures);
    fc_json_end(json);
    return fc_hash_folder_write_json(home, &fc_folder_hosting, &it->user.id, json);
}

static bool get_text(const struct fc_json_value *value, const char *key, char *out, size_t size)
{
    const char *text = fc_json_get_text(value, key);
    return text && (size_t)snprintf(out, size, "%s", text) < size;
}

static bool get_state(const struct fc_json_value *value, enum fc_hosting_state *out)
{
    const char *name = fc_json_get_text(value, "state");
    for (int i = 0; name && i < STATES; i++) {
        *out = (enum fc_hosting_state)i;
        if (strcmp(name, state_names[i]) == 0)
            return true;
    }
    return false;
}

static bool load(const struct fc_home *home, const struct fc_hash *user, struct fc_hosting *out)
{
    struct fc_json_value *value = fc_hash_folder_read_json(home, &fc_folder_hosting, user);
    memset(out, 0, sizeof *out);
    out->user.id = *user;
    out->owns_token = fc_json_as_bool(fc_json_get(value, "owns_token"));
    bool found = get_state(value, &out->state) &&
                 get_text(value, "name", out->name, sizeof out->name) &&
                 get_text(value, "country", out->country, sizeof out->country) &&
                 get_text(value, "url", out->url, sizeof out->url) &&
                 get_text(value, "user_issuer", out->user.issuer, sizeof out->user.issuer) &&
                 get_text(value, "user_subject", out->user.subject, sizeof out->user.subject) &&
                 get_text(value, "user_name", out->user.name, sizeof out->user.name) &&
                 get_text(value, "key_name", out->key_name, sizeof out->key_name) &&
                 fc_json_get_hex32(value, "participant", out->participant.b) == FC_OK &&
                 fc_json_get_hex32(value, "subject", out->subject.b) == FC_OK &&
                 fc_json_get_hex32(value, "feed_key", out->feed_key.b) == FC_OK &&
                 fc_json_get_hex32(value, "recovery_key", out->recovery_key.b) == FC_OK &&
                 fc_json_get_uint(value, "applied_ms", &out->applied_ms) == FC_OK &&
                 fc_json_get_uint(value, "changed_ms", &out->changed_ms) == FC_OK &&
                 fc_json_get_uint(value, "overdue_ms", &out->overdue_ms) == FC_OK &&
                 fc_json_get_uint(value, "signatures", &out->signatures) == FC_OK;
    fc_json_free(value);
    return found;
}

static void discard_keys(const struct fc_home *home, const struct fc_hosting *it)
{
    for (size_t i = 0; i < 2; i++) {
        char *path = NULL;
        if (fc_home_key_path(home, fc_key_kind_name(kinds[i]), it->key_name, &path) == FC_OK)
            fc_keyfile_discard(path);
        free(path);
    }
}

/* After a crash while applying, or if the operator has deleted it. */
static bool lacks_feed_key(const struct fc_home *home, const struct fc_hosting *it)
{
    struct fc_keyfile key;
    char *path = NULL;
    bool lacks = fc_home_key_path(home, "feed", it->key_name, &path) == FC_OK &&
                 fc_keyfile_read(path, &key) == FC_E_MISSING;
    free(path);
    return lacks;
}

struct settling {
    const struct fc_home *home;
    const struct fc_ledger *ledger;
    uint64_t now_ms;
    struct fc_pending_records records;
};

/* The holder of a token made for applying has no name of her own, unless she gave one. */
static enum fc_err grant_all(const struct settling *at, struct fc_hosting *it)
{
    enum fc_err err = FC_OK;
    if (it->owns_token && strcmp(it->user.name, it->user.subject) == 0)
        fc_caller_set_text(it->user.name, fc_span_str(it->name));
    for (enum fc_grant_role role = 0; role < FC_GRANT_ROLES && err == FC_OK; role++)
        err = fc_grant_add(at->home, &it->user, &it->participant, role, at->now_ms);
    return err;
}

/* The effect comes before the file, so that a crash in between repeats it. */
static enum fc_err settle_one(const struct settling *at, struct fc_hosting *it)
{
    const struct fc_held *held = fc_ledger_charter(at->ledger, NULL);
    struct fc_decision_progress progress;
    struct fc_participant member;
    if (it->state != FC_HOSTING_WAITING || !held)
        return FC_OK;
    fc_progress_of(at->home, &held->charter, &at->records, &it->subject, &progress);
    if (fc_ledger_participant(at->ledger, &it->participant, &member) == FC_OK) {
        enum fc_err err = grant_all(at, it);
        if (err != FC_OK)
            return err;
        it->state = FC_HOSTING_ADMITTED;
    } else if (fc_declines_reject(&progress.declines, &held->charter)) {
        discard_keys(at->home, it);
        it->state = FC_HOSTING_DECLINED;
    } else if (progress.signatures > it->signatures) {
        it->signatures = progress.signatures;
        it->overdue_ms = 0;
    } else if (!it->overdue_ms && it->changed_ms + lifetime_ms < at->now_ms) {
        it->overdue_ms = at->now_ms; /* a node that was down has yet to hear of the certificate */
    } else if ((it->overdue_ms && it->overdue_ms + day_ms < at->now_ms) ||
               lacks_feed_key(at->home, it)) {
        discard_keys(at->home, it);
        it->state = FC_HOSTING_EXPIRED;
    } else {
        return FC_OK;
    }
    if (it->state != FC_HOSTING_WAITING)
        it->user.name[0] = 0; /* personal data, which only the grants need */
    it->changed_ms = at->now_ms;
    return save(at->home, it);
}

static void forget(const struct fc_home *home, const struct fc_hosting *it)
{
    enum fc_err err = it->owns_token && it->state != FC_HOSTING_ADMITTED
                          ? fc_token_revoke(home, it->user.subject)
                          : FC_OK;
    if (err != FC_E_IO)
        fc_hash_folder_remove(home, &fc_folder_hosting, &it->user.id);
}

static enum fc_err settle_all(struct settling *at, struct fc_hosting_waiting *out)
{
    struct fc_hash_files list;
    struct fc_hosting it;
    enum fc_err first = fc_hash_folder_list(at->home, &fc_folder_hosting, &list);
    out->count = 0;
    if (first == FC_OK && list.count > 0)
        first = fc_pending_records_read(at->home, &at->records);
    for (size_t i = 0; i < list.count; i++) {
        if (!load(at->home, &list.files[i].name, &it))
            continue;
        enum fc_err err = settle_one(at, &it);
        first = first == FC_OK ? err : first;
        if (it.state == FC_HOSTING_WAITING && out->count < FC_HOSTING_WAITING_MAX)
            out->subjects[out->count++] = it.subject;
        else if (it.state != FC_HOSTING_WAITING && it.changed_ms + lifetime_ms < at->now_ms)
            forget(at->home, &it);
    }
    fc_pending_records_finish(&at->records);
    free(list.files);
    return first;
}

enum fc_err fc_hosting_settle(const struct fc_home *home, const struct fc_ledger *ledger,
                              uint64_t now_ms, struct fc_hosting_waiting *out)
{
    struct settling at = {.home = home, .ledger = ledger, .now_ms = now_ms};
    pthread_mutex_lock(&lock);
    enum fc_err err = settle_all(&at, out);
    pthread_mutex_unlock(&lock);
    return err;
}

enum fc_err fc_hosting_find(const struct fc_home *home, const struct fc_ledger *ledger,
                            const struct fc_hash *user, uint64_t now_ms, struct fc_hosting *out)
{
    struct settling at = {.home = home, .ledger = ledger, .now_ms = now_ms};
    pthread_mutex_lock(&lock);
    enum fc_err err = load(home, user, out) ? FC_OK : FC_E_MISSING;
    if (err == FC_OK && out->state == FC_HOSTING_WAITING)
        err = fc_pending_records_read(home, &at.records);
    if (err == FC_OK)
        err = settle_one(&at, out);
    pthread_mutex_unlock(&lock);
    fc_pending_records_finish(&at.records);
    return err;
}

static enum fc_err sign_application(const struct fc_hash *federation, const uint8_t *seeds,
                                    struct fc_hosting *it, struct fc_buf *out)
{
    struct fc_sign_key feed, recovery;
    fc_sign_key_from_seed(seeds, &feed, &it->feed_key);
    fc_sign_key_from_seed(seeds + SEED_BYTES, &recovery, &it->recovery_key);
    it->participant = fc_participant_id(&it->feed_key, &it->recovery_key);
    const struct fc_application application = {.wanted = {.federation = *federation,
                                                          .participant = it->participant,
                                                          .incarnation = 1,
                                                          .name = fc_span_str(it->name),
                                                          .country = fc_span_str(it->country),
                                                          .url = fc_span_str(it->url),
                                                          .feed_key = it->feed_key,
                                                          .recovery_key = it->recovery_key}};
    enum fc_err err = fc_applications_sign(&application, &feed, &recovery, out);
    fc_wipe(&feed, sizeof feed);
    fc_wipe(&recovery, sizeof recovery);
    return err;
}

/* The id in the name keeps a stranger from taking the name that `fedcat host` would choose. */
static void name_keys(struct fc_hosting *it)
{
    char base[FC_HOME_NAME_BYTES_MAX + 1];
    fc_hosted_key(it->url, base);
    (void)snprintf(it->key_name, sizeof it->key_name, "%.*s-%.*s",
                   FC_HOME_NAME_BYTES_MAX - ID_DIGITS - 1, base, ID_DIGITS,
                   fc_hex_of(&it->participant));
}

static enum fc_err write_keys(const struct fc_home *home, const struct fc_hosting *it,
                              const uint8_t *seeds)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < 2 && err == FC_OK; i++) {
        struct fc_key public_key;
        char *path = NULL;
        err = fc_home_key_path(home, fc_key_kind_name(kinds[i]), it->key_name, &path);
        if (err == FC_OK)
            err = fc_keyfile_create(path, kinds[i], seeds + i * SEED_BYTES, fc_span(NULL, 0),
                                    &public_key);
        free(path);
    }
    return err;
}

static enum fc_err queue(const struct settling *at, const struct fc_record *application,
                         const struct fc_contact *contact)
{
    const struct fc_pending_intake intake = {.now_ms = at->now_ms};
    fc_intake_lock();
    enum fc_err err = fc_intake_check(at->home, at->ledger, &intake, application);
    if (err == FC_OK)
        err = fc_intake_keep(at->home, at->ledger, &intake, application);
    if (err == FC_OK && (err = fc_contact_keep(at->home, application, contact)) != FC_OK)
        fc_hash_folder_remove(at->home, &fc_folder_applications, &application->hash);
    fc_intake_unlock();
    return err;
}

/* The file comes before the keys, so that no crash leaves keys that nothing refers to. */
static enum fc_err create(const struct settling *at, struct fc_hosting *it)
{
    const struct fc_held *first = fc_ledger_charter_version(at->ledger, 1);
    uint8_t seeds[2 * SEED_BYTES];
    struct fc_buf bytes = {0};
    struct fc_record record;
    enum fc_err err = first ? fc_entropy_fill(seeds, sizeof seeds) : FC_E_FEDERATION;
    if (err == FC_OK)
        err = sign_application(&first->record.hash, seeds, it, &bytes);
    if (err == FC_OK)
        err = fc_record_parse(fc_buf_span(&bytes), &record);
    if (err == FC_OK) {
        name_keys(it);
        it->subject = fc_decline_subject(&record, NULL);
        it->state = FC_HOSTING_WAITING;
        it->signatures = it->overdue_ms = 0;
        it->applied_ms = it->changed_ms = at->now_ms;
        err = save(at->home, it);
    }
    if (err == FC_OK) {
        err = write_keys(at->home, it, seeds);
        err = err == FC_OK ? queue(at, &record, it->contact) : err;
        if (err != FC_OK) {
            discard_keys(at->home, it);
            fc_hash_folder_remove(at->home, &fc_folder_hosting, &it->user.id);
        }
    }
    fc_wipe(seeds, sizeof seeds);
    fc_buf_finish(&bytes);
    return err;
}

enum fc_err fc_hosting_apply(const struct fc_home *home, const struct fc_ledger *ledger,
                             struct fc_hosting *hosting, uint64_t now_ms)
{
    struct settling at = {.home = home, .ledger = ledger, .now_ms = now_ms};
    struct fc_hosting_waiting waiting;
    struct fc_hosting previous;
    pthread_mutex_lock(&lock);
    enum fc_err err = settle_all(&at, &waiting);
    if (err == FC_OK && load(home, &hosting->user.id, &previous)) {
        hosting->owns_token = previous.owns_token && previous.state != FC_HOSTING_ADMITTED;
        err = previous.state == FC_HOSTING_WAITING ? FC_E_KNOWN : FC_OK;
    }
    if (err == FC_OK)
        err = waiting.count < FC_HOSTING_WAITING_MAX ? create(&at, hosting) : FC_E_AGAIN;
    pthread_mutex_unlock(&lock);
    return err;
}
