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

enum { SEED_BYTES = 32, ID_DIGITS = 8, STATE_COUNT = FC_HOSTING_EXPIRED + 1 };
static constexpr uint64_t day_ms = 86400000;
static constexpr uint64_t lifetime_ms = FC_APPLICATION_DAYS * 86400000ULL;
static const char *const state_names[STATE_COUNT] = {"waiting", "admitted", "declined", "expired"};
static const enum fc_key_kind key_kinds[] = {FC_KEY_FEED, FC_KEY_RECOVERY};
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER; /* guards hosted applications */

const char *fc_hosting_state_name(enum fc_hosting_state state)
{
    return state_names[state];
}

static enum fc_err save_application(const struct fc_home *home, const struct fc_hosting *hosting)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "state", state_names[hosting->state]);
    fc_json_text(json, "name", hosting->name);
    fc_json_text(json, "country", hosting->country);
    fc_json_text(json, "url", hosting->url);
    fc_json_text(json, "user_issuer", hosting->user.issuer);
    fc_json_text(json, "user_subject", hosting->user.subject);
    fc_json_text(json, "user_name", hosting->user.name);
    fc_json_bool(json, "owns_token", hosting->owns_token);
    fc_json_hash(json, "participant", &hosting->participant);
    fc_json_hash(json, "subject", &hosting->subject);
    fc_json_key(json, "feed_key", &hosting->feed_key);
    fc_json_key(json, "recovery_key", &hosting->recovery_key);
    fc_json_text(json, "key_name", hosting->key_name);
    fc_json_uint(json, "applied_ms", hosting->applied_ms);
    fc_json_uint(json, "changed_ms", hosting->changed_ms);
    fc_json_uint(json, "overdue_ms", hosting->overdue_ms);
    fc_json_uint(json, "signatures", hosting->signatures);
    fc_json_end(json);
    return fc_hash_folder_write_json(home, &fc_folder_hosting, &hosting->user.id, json);
}

/* Copies a string member to `out`. Returns false if it is missing or too long. */
static bool get_text(const struct fc_json_value *value, const char *key, char *out, size_t size)
{
    const char *text = fc_json_get_text(value, key);
    return text && (size_t)snprintf(out, size, "%s", text) < size;
}

static bool get_state(const struct fc_json_value *value, enum fc_hosting_state *out)
{
    const char *name = fc_json_get_text(value, "state");
    for (int i = 0; name && i < STATE_COUNT; i++) {
        *out = (enum fc_hosting_state)i;
        if (strcmp(name, state_names[i]) == 0)
            return true;
    }
    return false;
}

/* Returns false if the user has no application, or its file is unreadable. */
static bool load_application(const struct fc_home *home, const struct fc_hash *user,
                             struct fc_hosting *out)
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

static void discard_keys(const struct fc_home *home, const struct fc_hosting *hosting)
{
    for (size_t i = 0; i < 2; i++) {
        char *path = nullptr;
        if (fc_home_key_path(home, fc_key_kind_name(key_kinds[i]), hosting->key_name, &path) ==
            FC_OK)
            fc_keyfile_discard(path);
        free(path);
    }
}

/* The key can be missing after a crash while applying, or if the operator has deleted it. */
static bool is_feed_key_missing(const struct fc_home *home, const struct fc_hosting *hosting)
{
    struct fc_keyfile key;
    char *path = nullptr;
    bool missing = fc_home_key_path(home, "feed", hosting->key_name, &path) == FC_OK &&
                   fc_keyfile_read(path, &key) == FC_E_MISSING;
    free(path);
    return missing;
}

struct update_context {
    const struct fc_home *home;
    const struct fc_ledger *ledger;
    uint64_t now_ms;
    struct fc_pending_records records; /* the records that await governors' signatures */
};

/* Makes the user a publisher, reader and administrator of the new participant. A token that was
 * made for applying has a generated name, which is in `user.subject`. If the user gave no name of
 * her own, the grants show her organisation's name instead. */
static enum fc_err grant_all_roles(const struct update_context *update, struct fc_hosting *hosting)
{
    enum fc_err err = FC_OK;
    if (hosting->owns_token && strcmp(hosting->user.name, hosting->user.subject) == 0)
        fc_caller_set_text(hosting->user.name, fc_span_str(hosting->name));
    for (enum fc_grant_role role = 0; role < FC_GRANT_ROLES && err == FC_OK; role++)
        err =
            fc_grant_add(update->home, &hosting->user, &hosting->participant, role, update->now_ms);
    return err;
}

/* Updates a waiting application. It is admitted once the ledger has its participant, and declined
 * once enough governors have declined it. Each new signature restarts its lifetime. After that
 * lifetime it is overdue, and a day later it expires.
 *
 * Grants are added and keys deleted before the new state is saved, so that the step is repeated
 * after a crash in between. */
static enum fc_err update_application(const struct update_context *update,
                                      struct fc_hosting *hosting)
{
    const struct fc_held *current = fc_ledger_charter(update->ledger, nullptr);
    struct fc_decision_progress progress;
    struct fc_participant member;
    if (hosting->state != FC_HOSTING_WAITING || !current)
        return FC_OK;

    fc_progress_collect(update->home, &current->charter, &update->records, &hosting->subject,
                        &progress);
    if (fc_ledger_participant(update->ledger, &hosting->participant, &member) == FC_OK) {
        enum fc_err err = grant_all_roles(update, hosting);
        if (err != FC_OK)
            return err;
        hosting->state = FC_HOSTING_ADMITTED;
    } else if (fc_declines_prevent_admission(&progress.declines, &current->charter)) {
        discard_keys(update->home, hosting);
        hosting->state = FC_HOSTING_DECLINED;
    } else if (progress.signatures > hosting->signatures) {
        hosting->signatures = progress.signatures;
        hosting->overdue_ms = 0;
    } else if (!hosting->overdue_ms && hosting->changed_ms + lifetime_ms < update->now_ms) {
        /* Allow another day: a node that was down may not have received the certificate yet. */
        hosting->overdue_ms = update->now_ms;
    } else if ((hosting->overdue_ms && hosting->overdue_ms + day_ms < update->now_ms) ||
               is_feed_key_missing(update->home, hosting)) {
        discard_keys(update->home, hosting);
        hosting->state = FC_HOSTING_EXPIRED;
    } else {
        return FC_OK;
    }

    if (hosting->state != FC_HOSTING_WAITING)
        hosting->user.name[0] = 0; /* personal data, which only the grants need */
    hosting->changed_ms = update->now_ms;
    return save_application(update->home, hosting);
}

static void remove_application(const struct fc_home *home, const struct fc_hosting *hosting)
{
    enum fc_err err = FC_OK;
    if (hosting->owns_token && hosting->state != FC_HOSTING_ADMITTED)
        err = fc_token_revoke(home, hosting->user.subject);
    /* If the token could not be revoked, keep the file, so that the next update tries again. */
    if (err != FC_E_IO)
        fc_hash_folder_remove(home, &fc_folder_hosting, &hosting->user.id);
}

static enum fc_err update_all(struct update_context *update, struct fc_hosting_waiting *out)
{
    struct fc_hash_files list;
    struct fc_hosting hosting;
    enum fc_err first_err = fc_hash_folder_list(update->home, &fc_folder_hosting, &list);
    out->count = 0;
    if (first_err == FC_OK && list.count > 0)
        first_err = fc_pending_records_read(update->home, &update->records);

    for (size_t i = 0; i < list.count; i++) {
        if (!load_application(update->home, &list.files[i].name, &hosting))
            continue;
        enum fc_err err = update_application(update, &hosting);
        if (first_err == FC_OK)
            first_err = err;
        if (hosting.state == FC_HOSTING_WAITING && out->count < FC_HOSTING_WAITING_MAX)
            out->subjects[out->count++] = hosting.subject;
        else if (hosting.state != FC_HOSTING_WAITING &&
                 hosting.changed_ms + lifetime_ms < update->now_ms)
            remove_application(update->home, &hosting);
    }

    fc_pending_records_finish(&update->records);
    free(list.files);
    return first_err;
}

enum fc_err fc_hosting_update_all(const struct fc_home *home, const struct fc_ledger *ledger,
                                  uint64_t now_ms, struct fc_hosting_waiting *out)
{
    struct update_context update = {.home = home, .ledger = ledger, .now_ms = now_ms};
    pthread_mutex_lock(&lock);
    enum fc_err err = update_all(&update, out);
    pthread_mutex_unlock(&lock);
    return err;
}

enum fc_err fc_hosting_find(const struct fc_home *home, const struct fc_ledger *ledger,
                            const struct fc_hash *user, uint64_t now_ms, struct fc_hosting *out)
{
    struct update_context update = {.home = home, .ledger = ledger, .now_ms = now_ms};
    pthread_mutex_lock(&lock);
    enum fc_err err = load_application(home, user, out) ? FC_OK : FC_E_MISSING;
    if (err == FC_OK && out->state == FC_HOSTING_WAITING)
        err = fc_pending_records_read(home, &update.records);
    if (err == FC_OK)
        err = update_application(&update, out);
    pthread_mutex_unlock(&lock);
    fc_pending_records_finish(&update.records);
    return err;
}

/* Derives the keys and the participant's id, and writes the signed application to `out`. `seeds`
 * holds the feed key's seed followed by the recovery key's. */
static enum fc_err sign_application(const struct fc_hash *federation, const uint8_t *seeds,
                                    struct fc_hosting *hosting, struct fc_buf *out)
{
    struct fc_sign_key feed, recovery;
    fc_sign_key_from_seed(seeds, &feed, &hosting->feed_key);
    fc_sign_key_from_seed(seeds + SEED_BYTES, &recovery, &hosting->recovery_key);
    hosting->participant = fc_participant_id(&hosting->feed_key, &hosting->recovery_key);

    const struct fc_application application = {.wanted = {.federation = *federation,
                                                          .participant = hosting->participant,
                                                          .incarnation = 1,
                                                          .name = fc_span_str(hosting->name),
                                                          .country = fc_span_str(hosting->country),
                                                          .url = fc_span_str(hosting->url),
                                                          .feed_key = hosting->feed_key,
                                                          .recovery_key = hosting->recovery_key}};
    enum fc_err err = fc_applications_sign(&application, &feed, &recovery, out);
    fc_wipe(&feed, sizeof feed);
    fc_wipe(&recovery, sizeof recovery);
    return err;
}

/* Names the key files after the applicant's URL, followed by the start of the participant's id.
 * That suffix keeps a stranger from taking the name that `fedcat host` would choose for the URL. */
static void choose_key_name(struct fc_hosting *hosting)
{
    char base[FC_HOME_NAME_BYTES_MAX + 1];
    fc_hosted_key(hosting->url, base);
    (void)snprintf(hosting->key_name, sizeof hosting->key_name, "%.*s-%.*s",
                   FC_HOME_NAME_BYTES_MAX - ID_DIGITS - 1, base, ID_DIGITS,
                   fc_hex_of(&hosting->participant));
}

static enum fc_err write_keys(const struct fc_home *home, const struct fc_hosting *hosting,
                              const uint8_t *seeds)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < 2 && err == FC_OK; i++) {
        struct fc_key public_key;
        char *path = nullptr;
        err = fc_home_key_path(home, fc_key_kind_name(key_kinds[i]), hosting->key_name, &path);
        if (err == FC_OK)
            err = fc_keyfile_create(path, key_kinds[i], seeds + i * SEED_BYTES, fc_span(nullptr, 0),
                                    &public_key);
        free(path);
    }
    return err;
}

/* Validates the signed application, and stores it with the contact details for the governors to
 * review. */
static enum fc_err queue_application(const struct update_context *update,
                                     const struct fc_record *application,
                                     const struct fc_contact *contact)
{
    const struct fc_pending_intake intake = {.now_ms = update->now_ms};
    fc_intake_lock();
    enum fc_err err = fc_intake_check(update->home, update->ledger, &intake, application);
    if (err == FC_OK)
        err = fc_intake_keep(update->home, update->ledger, &intake, application);
    if (err == FC_OK) {
        err = fc_contact_keep(update->home, application, contact);
        if (err != FC_OK)
            fc_hash_folder_remove(update->home, &fc_folder_applications, &application->hash);
    }
    fc_intake_unlock();
    return err;
}

/* The application's file is written before the keys, so that no crash leaves keys that nothing
 * refers to. */
static enum fc_err create_application(const struct update_context *update,
                                      struct fc_hosting *hosting)
{
    /* The hash of the first charter is the federation's id. */
    const struct fc_held *first_charter = fc_ledger_charter_version(update->ledger, 1);
    uint8_t seeds[2 * SEED_BYTES];
    struct fc_buf bytes = {};
    struct fc_record record;
    enum fc_err err = first_charter ? fc_entropy_fill(seeds, sizeof seeds) : FC_E_FEDERATION;
    if (err == FC_OK)
        err = sign_application(&first_charter->record.hash, seeds, hosting, &bytes);
    if (err == FC_OK)
        err = fc_record_parse(fc_buf_span(&bytes), &record);

    if (err == FC_OK) {
        choose_key_name(hosting);
        hosting->subject = fc_decline_subject(&record, nullptr);
        hosting->state = FC_HOSTING_WAITING;
        hosting->signatures = hosting->overdue_ms = 0;
        hosting->applied_ms = hosting->changed_ms = update->now_ms;
        err = save_application(update->home, hosting);
    }

    if (err == FC_OK) {
        err = write_keys(update->home, hosting, seeds);
        if (err == FC_OK)
            err = queue_application(update, &record, hosting->contact);
        if (err != FC_OK) {
            discard_keys(update->home, hosting);
            fc_hash_folder_remove(update->home, &fc_folder_hosting, &hosting->user.id);
        }
    }

    fc_wipe(seeds, sizeof seeds);
    fc_buf_finish(&bytes);
    return err;
}

enum fc_err fc_hosting_apply(const struct fc_home *home, const struct fc_ledger *ledger,
                             struct fc_hosting *hosting, uint64_t now_ms)
{
    struct update_context update = {.home = home, .ledger = ledger, .now_ms = now_ms};
    struct fc_hosting_waiting waiting;
    struct fc_hosting previous;
    pthread_mutex_lock(&lock);
    enum fc_err err = update_all(&update, &waiting);
    if (err == FC_OK && load_application(home, &hosting->user.id, &previous)) {
        /* A user who applies again still holds the token that was made for her failed
         * application. */
        hosting->owns_token = previous.owns_token && previous.state != FC_HOSTING_ADMITTED;
        err = previous.state == FC_HOSTING_WAITING ? FC_E_KNOWN : FC_OK;
    }
    if (err == FC_OK && waiting.count >= FC_HOSTING_WAITING_MAX)
        err = FC_E_AGAIN;
    if (err == FC_OK)
        err = create_application(&update, hosting);
    pthread_mutex_unlock(&lock);
    return err;
}
