#include "node/daemon/notify/notifier.h"

#include <errno.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/daemon/notify/certificates.h"
#include "node/daemon/notify/pub_socket.h"
#include "node/daemon/notify/stream.h"
#include "node/os/clock.h"
#include "store/util/sorted.h"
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
    const char *refusal; /* the reason for pausing that was last logged */
    bool start_failed;
    struct fc_thread thread;
    pthread_mutex_t mutex; /* guards changes of the members below */
    pthread_cond_t changed;
    struct settings settings;
    _Atomic uint64_t generation; /* of the settings */
    bool stop;
};

/* Set the first four members; the others start as zero. */
struct fc_pub_listener {
    const struct fc_home *home;
    const struct fc_log *log;
    const char *listen; /* as in fedcat.yaml */
    bool curve;
    struct fc_pub_socket *socket; /* NULL: not open */
    struct fc_curve_key *allowed; /* sorted */
    size_t allowed_count, unreadable_count;
    uint64_t folder_ns, scan_us; /* the folder's time of modification; the next scan */
    uint64_t open_us;            /* the next attempt */
    unsigned failures;           /* in a row */
};

enum {
    SCAN_US = 1000 * 1000,
    RETRY_US = 1000 * 1000,
    QUICK_RETRIES = 10, /* libzmq frees the port of a closed socket in the background */
};

static int compare_keys(const void *a, const void *b)
{
    return memcmp(a, b, FC_CURVE_KEY_CHARS);
}

/* The distinct keys of the subscribers whose files could be read, sorted. */
static size_t distinct_keys(const struct fc_curve_subscriber *list, size_t count,
                            struct fc_curve_key *keys)
{
    size_t readable = 0;
    for (size_t i = 0; i < count; i++)
        if (list[i].err == FC_OK)
            keys[readable++] = list[i].key;
    return fc_sort_unique(keys, readable, sizeof *keys, compare_keys);
}

static void report_unreadable(struct fc_pub_listener *listener,
                              const struct fc_curve_subscriber *list, size_t count)
{
    size_t unreadable = 0;
    for (size_t i = 0; i < count; i++)
        if (list[i].err != FC_OK)
            unreadable++;
    for (size_t i = 0; i < count && unreadable > listener->unreadable_count; i++)
        if (list[i].err != FC_OK)
            fc_log_say(listener->log, FC_LOG_WARNING,
                       "notify: " FC_CURVE_SUBSCRIBERS "/%s.key is not a readable CURVE "
                       "certificate, so it is ignored: replace it with fedcat notify allow",
                       list[i].name);
    listener->unreadable_count = unreadable;
}

/* Rereads the allowed keys, and returns whether they have changed. If they cannot be read, nobody
 * is allowed. */
static bool scan_subscribers(struct fc_pub_listener *listener)
{
    struct fc_curve_subscriber *list;
    struct fc_curve_key *keys = NULL;
    size_t count, distinct = 0;
    if (fc_curve_subscribers(listener->home, &list, &count) == FC_OK) {
        keys = calloc(count + 1, sizeof *keys);
        distinct = keys ? distinct_keys(list, count, keys) : 0;
        report_unreadable(listener, list, count);
        free(list);
    }
    const bool changed =
        distinct != listener->allowed_count ||
        (distinct > 0 && memcmp(keys, listener->allowed, distinct * sizeof *keys) != 0);
    free(listener->allowed);
    listener->allowed = keys;
    listener->allowed_count = distinct;
    return changed;
}

/* A new or removed file shows in the folder's time at once; an edited one at the next scan. */
static bool subscribers_changed(struct fc_pub_listener *listener, uint64_t now_us)
{
    struct stat status;
    char *folder = fc_home_path(listener->home, FC_CURVE_SUBSCRIBERS);
    uint64_t folder_ns = 0;
    if (folder && stat(folder, &status) == 0)
        folder_ns = (uint64_t)status.st_mtim.tv_sec * 1000000000 + (uint64_t)status.st_mtim.tv_nsec;
    free(folder);
    if (folder_ns == listener->folder_ns && now_us < listener->scan_us)
        return false;
    listener->folder_ns = folder_ns;
    listener->scan_us = now_us + SCAN_US;
    return scan_subscribers(listener);
}

/* Returns the endpoint, with a relative ipc:// path resolved in the home directory. The caller
 * frees it. */
static char *endpoint_of(const struct fc_pub_listener *listener)
{
    const char *listen = listener->listen;
    char *endpoint;
    if (strncmp(listen, "ipc://", 6) != 0 || listen[6] == '/')
        return strdup(listen);
    if (asprintf(&endpoint, "ipc://%s/%s", listener->home->path, listen + 6) < 0)
        return NULL;
    return endpoint;
}

static const char *bind_problem(enum fc_err err)
{
    if (err == FC_E_LOCKED)
        return "the address is in use; change notify.listen";
    if (err == FC_E_KNOWN)
        return "another file has this path; change notify.listen";
    if (err == FC_E_BOUND)
        return "the path is longer than 107 bytes; change notify.listen";
    return err == FC_E_IO ? strerror(errno) : fc_err_text(err);
}

/* Returns what went wrong, or NULL. */
static const char *open_socket(struct fc_pub_listener *listener, const char *endpoint)
{
    struct fc_curve_pair pair;
    const struct fc_pub_setup setup = {endpoint, listener->curve ? &pair : NULL, listener->allowed,
                                       listener->allowed_count, listener->log};
    if (listener->curve && fc_curve_node_pair(listener->home, &pair) != FC_OK)
        return "cannot read or create " FC_CURVE_NODE_FILE "; see fedcat notify key";
    const enum fc_err err = fc_pub_socket_open(&setup, &listener->socket);
    fc_wipe(&pair, sizeof pair);
    return err == FC_OK ? NULL : bind_problem(err);
}

/* Call it several times a second. Returns true if the socket was just opened, and so has no
 * subscribers. */
static bool pub_listener_run(struct fc_pub_listener *listener, uint64_t now_us)
{
    /* Keys are checked only in the handshake, so everyone has to connect again. */
    if (listener->curve && subscribers_changed(listener, now_us)) {
        fc_pub_socket_close(listener->socket);
        listener->socket = NULL;
    }
    if (listener->socket || now_us < listener->open_us)
        return false;

    char *endpoint = endpoint_of(listener);
    const char *problem = endpoint ? open_socket(listener, endpoint) : fc_err_text(FC_E_NOMEM);
    listener->failures = problem ? listener->failures + 1 : 0;
    listener->open_us = listener->failures >= QUICK_RETRIES ? now_us + RETRY_US : 0;

    if (!problem)
        fc_board_withdraw(listener->log->board, FC_CONDITION_TASK_FAILING, "notify");
    if (listener->failures == QUICK_RETRIES)
        fc_log_condition(listener->log, FC_LOG_ERROR, FC_CONDITION_TASK_FAILING, "notify",
                         "notify: cannot listen at %s: %s (retrying)", listener->listen, problem);
    else if (!problem && listener->curve)
        fc_log_say(listener->log, FC_LOG_INFO,
                   "notify: listening at %s with CURVE; allowed subscribers: %zu", endpoint,
                   listener->allowed_count);
    else if (!problem)
        fc_log_say(listener->log, FC_LOG_INFO, "notify: listening at %s", endpoint);
    free(endpoint);
    return !problem;
}

static void pub_listener_finish(struct fc_pub_listener *listener)
{
    fc_board_withdraw(listener->log->board, FC_CONDITION_TASK_FAILING, "notify");
    fc_pub_socket_close(listener->socket);
    free(listener->allowed);
}

/* The thread's state for one generation of settings. */
struct session {
    struct fc_notifier *notifier;
    struct settings settings;
    uint64_t generation;
    struct fc_pub_listener listener;
    struct fc_reader *reader;
    struct fc_change_stream *stream;
    uint64_t resume_us;                 /* no changes are sent before this time */
    uint64_t heartbeat_us, greeting_us; /* the next heartbeat; the earliest extra one */
    bool read_failed, subscription_failed;
};

static bool is_current(const struct session *session)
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
        if (change.active && session->greeting_us < session->heartbeat_us)
            session->heartbeat_us = session->greeting_us;
    }
}

/* Reads and sends one batch, and then waits for subscriptions. Returns false if the session must be
 * restarted. */
static bool step_session(struct session *session)
{
    const uint64_t now_us = fc_clock_mono_us();
    bool more = false;
    const enum fc_err err = read_batch(session, &more);
    if (err == FC_E_STALE || !is_current(session)) /* checked after the read: see notifier.h */
        return false;
    if (err != FC_OK && !session->read_failed)
        fc_log_say(session->notifier->log, FC_LOG_ERROR,
                   "notify: cannot read the changelog: %s (retrying)", fc_err_text(err));
    session->read_failed = err != FC_OK;

    if (session->stream && pub_listener_run(&session->listener, now_us)) {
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
        session->greeting_us = now_us + GREETING_US;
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
        pub_listener_finish(&session.listener);
        fc_change_stream_destroy(session.stream);
        fc_reader_close(session.reader);
    }
    return NULL;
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
    pthread_mutex_init(&notifier->mutex, NULL);
    pthread_cond_init(&notifier->changed, NULL);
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
    publish_settings(notifier, &(struct settings){0}, true);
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
        wanted ? fc_privacy_state_push_refusal(privacy, config->allow_private) : NULL;
    struct settings next = {.curve = config->curve, .heartbeat_seconds = config->heartbeat_seconds};
    if (wanted && !refusal)
        snprintf(next.listen, sizeof next.listen, "%s", config->listen);
    const struct settings *current = &notifier->settings;
    if (strcmp(next.listen, current->listen) != 0 || next.curve != current->curve ||
        next.heartbeat_seconds != current->heartbeat_seconds)
        publish_settings(notifier, &next, false);

    if (refusal && refusal != notifier->refusal)
        fc_log_say(notifier->log, FC_LOG_WARNING,
                   "notify: paused: %s; to send anyway, set notify.allow_private: true", refusal);
    notifier->refusal = refusal;
    if (next.listen[0] && !notifier->thread.started)
        start_thread(notifier);
}
