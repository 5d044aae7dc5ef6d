#include "node/daemon/notify/notifier.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/daemon/notify/change_stream.h"
#include "node/daemon/notify/pub_listener.h"
#include "node/daemon/notify/pub_socket.h"
#include "node/os/clock.h"
#include "store/util/thread.h"

enum {
    IDLE_US = 50 * 1000,       /* between polls of the changelog */
    BUSY_US = 10 * 1000,       /* between batches, so that subscribers can keep up */
    RECONNECT_US = 500 * 1000, /* changes wait while subscribers connect to a new socket */
    GREETING_US = 100 * 1000,  /* between heartbeats for new subscribers */
};

struct settings {
    char listen[FC_NOTIFY_LISTEN_BYTES + 1]; /* "": off */
    bool curve;
    uint32_t heartbeat_seconds;
};

struct fc_notifier {
    const struct fc_home *home;
    struct fc_readers *readers;
    const struct fc_log *log;
    /* Why the node's privacy forbids notifications, as last logged, or NULL. */
    const char *refusal;
    bool start_failed;
    struct fc_thread thread;
    pthread_mutex_t mutex; /* guards changes of the members below */
    pthread_cond_t changed;
    struct settings settings;
    /* Incremented whenever the settings change. The thread reads it without the mutex. */
    _Atomic uint64_t generation;
    bool stop;
};

/* The thread's state for one generation of settings. */
struct session {
    struct fc_notifier *notifier;
    struct settings settings;
    uint64_t generation;
    struct fc_pub_listener listener;
    struct fc_reader *reader;
    struct fc_change_stream *stream;
    uint64_t resume_us; /* no changes are sent before this time */
    /* `heartbeat_us` is when the next heartbeat is due. A new subscription brings the heartbeat
     * forward to `earliest_heartbeat_us`, which is shortly after the previous one. */
    uint64_t heartbeat_us, earliest_heartbeat_us;
    /* These flags prevent the same failure from being logged repeatedly. */
    bool read_failed, subscription_failed;
};

static bool has_current_settings(const struct session *session)
{
    return session->generation == session->notifier->generation;
}

static void send_to_socket(void *ctx, const char *topic, struct fc_span body)
{
    fc_pub_socket_send(ctx, topic, body);
}

static enum fc_err read_batch(struct session *session, bool *more)
{
    struct fc_replica *replica;
    enum fc_err err = FC_OK;
    if (!session->reader)
        err = fc_reader_open(session->notifier->readers, &session->reader);
    if (err == FC_OK)
        err = fc_reader_begin(session->reader, &replica);
    if (err != FC_OK)
        return err;
    if (!session->stream)
        err = fc_change_stream_create(replica, &session->stream);
    if (err == FC_OK)
        err = fc_change_stream_read(session->stream, replica, more);
    fc_reader_end(session->reader);
    return err;
}

/* Handles subscriptions for a while. A new subscriber soon gets a heartbeat to start from. */
static void handle_subscriptions(struct session *session, uint64_t until_us)
{
    struct fc_pub_subscription change;
    for (uint64_t now_us = fc_clock_mono_us(); now_us < until_us; now_us = fc_clock_mono_us()) {
        const int timeout_ms = (int)((until_us - now_us) / 1000) + 1;
        if (!fc_pub_socket_wait(session->listener.socket, timeout_ms, &change))
            continue;
        enum fc_err err = fc_change_stream_subscribe(session->stream, change.prefix, change.active);
        if (err != FC_OK && !session->subscription_failed)
            fc_log_say(session->notifier->log, FC_LOG_WARNING,
                       "notify: no heartbeats for a subscription: at most %d participants can be "
                       "subscribed to one by one; subscribe to all instead",
                       FC_STREAM_WATCHED_MAX);
        session->subscription_failed = session->subscription_failed || err != FC_OK;
        if (change.active && session->earliest_heartbeat_us < session->heartbeat_us)
            session->heartbeat_us = session->earliest_heartbeat_us;
    }
}

/* Reads and sends one batch, and then waits for subscriptions. Returns false if the session must be
 * restarted. */
static bool step_session(struct session *session)
{
    const uint64_t now_us = fc_clock_mono_us();
    bool more = false;
    const enum fc_err err = read_batch(session, &more);
    /* FC_E_STALE means that the log was reset. The settings are checked after the read, so that
     * nothing is sent that was logged after the node became private (see fc_notifier_run). */
    if (err == FC_E_STALE || !has_current_settings(session))
        return false;
    if (err != FC_OK && !session->read_failed)
        fc_log_say(session->notifier->log, FC_LOG_ERROR,
                   "notify: cannot read the changelog: %s (retrying)", fc_err_text(err));
    session->read_failed = err != FC_OK;

    /* The listener returns true if it has just opened a new socket. The old subscriptions are then
     * gone, and the subscribers need time to reconnect. */
    if (session->stream && fc_pub_listener_run(&session->listener, now_us)) {
        fc_change_stream_unsubscribe_all(session->stream);
        session->resume_us = now_us + RECONNECT_US;
    }
    if (!session->listener.socket) {
        usleep(IDLE_US);
        return true;
    }

    const struct fc_change_sink sink = {send_to_socket, session->listener.socket};
    if (err == FC_OK && now_us >= session->resume_us)
        fc_change_stream_send(session->stream, sink);
    if (err == FC_OK && now_us >= session->heartbeat_us) {
        fc_change_stream_heartbeat(session->stream, sink);
        session->heartbeat_us = now_us + session->settings.heartbeat_seconds * 1000000ull;
        session->earliest_heartbeat_us = now_us + GREETING_US;
    }
    handle_subscriptions(session, fc_clock_mono_us() + (more ? BUSY_US : IDLE_US));
    return true;
}

/* Waits for settings with an endpoint. Returns false if the thread is to end. */
static bool begin_session(struct fc_notifier *notifier, struct session *session)
{
    pthread_mutex_lock(&notifier->mutex);
    while (!notifier->stop && !notifier->settings.listen[0])
        pthread_cond_wait(&notifier->changed, &notifier->mutex);
    *session = (struct session){
        .notifier = notifier, .settings = notifier->settings, .generation = notifier->generation};
    const bool stop = notifier->stop;
    pthread_mutex_unlock(&notifier->mutex);
    session->listener = (struct fc_pub_listener){.home = notifier->home,
                                                 .log = notifier->log,
                                                 .listen = session->settings.listen,
                                                 .curve = session->settings.curve};
    return !stop;
}

static void *thread_main(void *arg)
{
    struct session session;
    while (begin_session(arg, &session)) {
        while (step_session(&session))
            continue;
        fc_pub_listener_finish(&session.listener);
        fc_change_stream_destroy(session.stream);
        fc_reader_close(session.reader);
    }
    return nullptr;
}

/* -- the event loop's side --------------------------------------------------------------------- */

enum fc_err fc_notifier_create(const struct fc_home *home, struct fc_readers *readers,
                               const struct fc_log *log, struct fc_notifier **out)
{
    struct fc_notifier *notifier = *out = calloc(1, sizeof *notifier);
    if (!notifier)
        return FC_E_NOMEM;
    notifier->home = home;
    notifier->readers = readers;
    notifier->log = log;
    pthread_mutex_init(&notifier->mutex, nullptr);
    pthread_cond_init(&notifier->changed, nullptr);
    return FC_OK;
}

static void publish_settings(struct fc_notifier *notifier, const struct settings *settings,
                             bool stop)
{
    pthread_mutex_lock(&notifier->mutex);
    notifier->settings = *settings;
    notifier->stop = stop;
    notifier->generation++;
    pthread_cond_signal(&notifier->changed);
    pthread_mutex_unlock(&notifier->mutex);
}

void fc_notifier_destroy(struct fc_notifier *notifier)
{
    if (!notifier)
        return;
    publish_settings(notifier, &(struct settings){}, true);
    fc_thread_join(&notifier->thread);
    pthread_cond_destroy(&notifier->changed);
    pthread_mutex_destroy(&notifier->mutex);
    free(notifier);
}

static void start_thread(struct fc_notifier *notifier)
{
    const bool failed =
        !fc_thread_start(&notifier->thread, "notifier", FC_THREAD_READER, thread_main, notifier);
    if (failed && !notifier->start_failed)
        fc_log_say(notifier->log, FC_LOG_ERROR, "notify: cannot start a thread (retrying)");
    notifier->start_failed = failed;
}

void fc_notifier_run(struct fc_notifier *notifier, const struct fc_config_notify *config,
                     const struct fc_privacy_state *privacy)
{
    const bool wanted = fc_config_notify_is_on(config);
    const char *refusal =
        wanted ? fc_privacy_state_push_refusal(privacy, config->allow_private) : nullptr;
    struct settings next = {.curve = config->curve, .heartbeat_seconds = config->heartbeat_seconds};
    if (wanted && !refusal)
        snprintf(next.listen, sizeof next.listen, "%s", config->listen);
    const struct settings *current = &notifier->settings;
    if (strcmp(next.listen, current->listen) != 0 || next.curve != current->curve ||
        next.heartbeat_seconds != current->heartbeat_seconds)
        publish_settings(notifier, &next, false);

    /* the texts are static, so their addresses identify them */
    if (refusal && refusal != notifier->refusal)
        fc_log_say(notifier->log, FC_LOG_WARNING,
                   "notify: paused: %s; to send anyway, set notify.allow_private: true", refusal);
    notifier->refusal = refusal;
    if (next.listen[0] && !notifier->thread.started)
        start_thread(notifier);
}
