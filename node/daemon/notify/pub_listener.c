#include "node/daemon/notify/pub_listener.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/daemon/notify/curve_certificates.h"
#include "node/daemon/notify/pub_socket.h"
#include "store/util/sorted.h"

enum {
    SCAN_US = 1000 * 1000,
    RETRY_US = 1000 * 1000,
    /* This many attempts to bind are made without a pause, before a failure is reported, because
     * libzmq frees the port of a closed socket in the background. */
    QUICK_RETRIES = 10,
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
    /* Warn only when the number has grown, not at every scan. */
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
    struct fc_curve_key *keys = nullptr;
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

/* Rereads the allowed keys if that is due, and returns whether they have changed. Adding or
 * removing a file changes the folder's modification time, which causes a scan at once. An edited
 * file is noticed by the periodic scan. */
static bool rescan_if_due(struct fc_pub_listener *listener, uint64_t now_us)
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
        return nullptr;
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
    const struct fc_pub_setup setup = {endpoint, listener->curve ? &pair : nullptr,
                                       listener->allowed, listener->allowed_count, listener->log};
    if (listener->curve && fc_curve_node_pair(listener->home, &pair) != FC_OK)
        return "cannot read or create " FC_CURVE_NODE_FILE "; see fedcat notify key";
    const enum fc_err err = fc_pub_socket_open(&setup, &listener->socket);
    fc_wipe(&pair, sizeof pair);
    return err == FC_OK ? nullptr : bind_problem(err);
}

bool fc_pub_listener_run(struct fc_pub_listener *listener, uint64_t now_us)
{
    /* Keys are checked only in the handshake, so everyone has to connect again. */
    if (listener->curve && rescan_if_due(listener, now_us)) {
        fc_pub_socket_close(listener->socket);
        listener->socket = nullptr;
    }
    if (listener->socket || now_us < listener->open_us)
        return false;

    char *endpoint = endpoint_of(listener);
    const char *problem = endpoint ? open_socket(listener, endpoint) : fc_err_text(FC_E_NOMEM);
    listener->failures = problem ? listener->failures + 1 : 0;
    listener->open_us = listener->failures >= QUICK_RETRIES ? now_us + RETRY_US : 0;

    /* The board lists the conditions that need the operator's attention. Success clears ours. */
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

void fc_pub_listener_finish(struct fc_pub_listener *listener)
{
    fc_board_withdraw(listener->log->board, FC_CONDITION_TASK_FAILING, "notify");
    fc_pub_socket_close(listener->socket);
    free(listener->allowed);
}
