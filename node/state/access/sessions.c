#include "node/state/access/sessions.h"

#include <pthread.h>
#include <stdlib.h>

#include "store/util/os/entropy.h"

struct slot {
    /* A keyed hash, so that the duration of a search reveals nothing about any secret. */
    struct fc_hash secret_hash;
    uint64_t started_ms, used_ms;
    struct fc_web_session *session;
};

struct fc_sessions {
    pthread_mutex_t mutex; /* guards the members below */
    struct fc_hash key;    /* the random secret for fc_sessions_derive */
    unsigned ref_count;
    size_t count;
    struct slot slots[FC_SESSIONS_MAX];
};

enum fc_err fc_sessions_create(struct fc_sessions **out)
{
    struct fc_sessions *sessions = calloc(1, sizeof *sessions);
    enum fc_err err = sessions ? fc_entropy_fill(&sessions->key, sizeof sessions->key) : FC_E_NOMEM;
    *out = nullptr;
    if (err != FC_OK) {
        free(sessions);
        return err;
    }
    pthread_mutex_init(&sessions->mutex, nullptr);
    sessions->ref_count = 1;
    *out = sessions;
    return FC_OK;
}

struct fc_sessions *fc_sessions_share(struct fc_sessions *sessions)
{
    __atomic_add_fetch(&sessions->ref_count, 1, __ATOMIC_ACQ_REL);
    return sessions;
}

void fc_sessions_destroy(struct fc_sessions *sessions)
{
    if (!sessions || __atomic_sub_fetch(&sessions->ref_count, 1, __ATOMIC_ACQ_REL) > 0)
        return;
    for (size_t i = 0; i < sessions->count; i++)
        free(sessions->slots[i].session);
    pthread_mutex_destroy(&sessions->mutex);
    fc_wipe(&sessions->key, sizeof sessions->key);
    free(sessions);
}

struct fc_hash fc_sessions_derive(const struct fc_sessions *sessions, const char *purpose,
                                  struct fc_span bytes)
{
    return fc_hash2(purpose, fc_span(sessions->key.b, sizeof sessions->key.b), bytes);
}

static struct fc_hash hash_secret(const struct fc_sessions *sessions, const struct fc_hash *secret)
{
    return fc_sessions_derive(sessions, "fedcat.session", fc_span(secret->b, sizeof secret->b));
}

static struct slot *find_slot(struct fc_sessions *sessions, const struct fc_hash *secret)
{
    const struct fc_hash secret_hash = hash_secret(sessions, secret);
    for (size_t i = 0; i < sessions->count; i++)
        if (fc_hash_eq(&sessions->slots[i].secret_hash, &secret_hash))
            return &sessions->slots[i];
    return nullptr;
}

static void remove_slot(struct fc_sessions *sessions, struct slot *slot)
{
    free(slot->session);
    *slot = sessions->slots[--sessions->count];
}

static struct slot *less_recent(struct slot *best, struct slot *other)
{
    return best && best->used_ms <= other->used_ms ? best : other;
}

/* Anyone may be able to register with the identity provider, so users without a role go first. */
static void evict_if_at_limit(struct fc_sessions *sessions, const struct fc_hash *user)
{
    struct slot *oldest_own = nullptr, *oldest_without_role = nullptr, *oldest = nullptr;
    size_t own_count = 0;
    for (size_t i = 0; i < sessions->count; i++) {
        struct slot *slot = &sessions->slots[i];
        const struct fc_caller *caller = &slot->session->caller;
        oldest = less_recent(oldest, slot);
        if (!fc_caller_has_role(caller))
            oldest_without_role = less_recent(oldest_without_role, slot);
        if (fc_hash_eq(&caller->id, user)) {
            oldest_own = less_recent(oldest_own, slot);
            own_count++;
        }
    }

    if (oldest_own && own_count >= FC_SESSIONS_PER_USER_MAX)
        remove_slot(sessions, oldest_own);
    else if (oldest && sessions->count == FC_SESSIONS_MAX)
        remove_slot(sessions, oldest_without_role ? oldest_without_role : oldest);
}

enum fc_err fc_sessions_start(struct fc_sessions *sessions, const struct fc_web_session *session,
                              uint64_t now_ms, struct fc_hash *secret)
{
    enum fc_err err = fc_entropy_fill(secret, sizeof *secret);
    struct fc_web_session *copy = err == FC_OK ? malloc(sizeof *copy) : nullptr;
    if (!copy)
        return err == FC_OK ? FC_E_NOMEM : err;
    *copy = *session;

    pthread_mutex_lock(&sessions->mutex);
    evict_if_at_limit(sessions, &session->caller.id);
    sessions->slots[sessions->count++] =
        (struct slot){hash_secret(sessions, secret), now_ms, now_ms, copy};
    pthread_mutex_unlock(&sessions->mutex);
    return FC_OK;
}

bool fc_sessions_find(struct fc_sessions *sessions, const struct fc_hash *secret,
                      struct fc_session_limits limits, uint64_t now_ms, struct fc_web_session *out)
{
    pthread_mutex_lock(&sessions->mutex);
    struct slot *slot = find_slot(sessions, secret);
    bool valid = slot && now_ms < slot->used_ms + limits.idle_ms &&
                 now_ms < slot->started_ms + limits.lifetime_ms;
    if (valid) {
        slot->used_ms = now_ms;
        *out = *slot->session;
    } else if (slot) {
        remove_slot(sessions, slot);
    }
    pthread_mutex_unlock(&sessions->mutex);
    return valid;
}

void fc_sessions_end(struct fc_sessions *sessions, const struct fc_hash *secret)
{
    pthread_mutex_lock(&sessions->mutex);
    struct slot *slot = find_slot(sessions, secret);
    if (slot)
        remove_slot(sessions, slot);
    pthread_mutex_unlock(&sessions->mutex);
}
