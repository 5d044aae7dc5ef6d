#include "node/http/limits/waiters.h"

#include <assert.h>
#include <poll.h>
#include <pthread.h>
#include <stdlib.h>
#include <time.h>

#include "node/os/clock.h"
#include "store/util/thread.h"

enum { TICK_US = 200 * 1000 };

struct fc_http_waiters {
    struct fc_http_waiters_setup setup;
    pthread_mutex_t mutex; /* guards `mark` and the members below it */
    pthread_cond_t changed;
    struct fc_thread thread;
    struct fc_arrival_mark mark;
    struct fc_http_waiter *first;
    unsigned count, anonymous; /* places taken in total, and by anonymous callers */
    uint64_t checked_us;       /* when the sockets were last checked */
    bool ended;                /* no new waiters; the thread exits */
};

static void link_waiter(struct fc_http_waiters *waiters, struct fc_http_waiter *waiter)
{
    waiter->prev = nullptr;
    waiter->next = waiters->first;
    if (waiter->next)
        waiter->next->prev = waiter;
    waiters->first = waiter;
    if (waiter->takes_place) {
        waiters->count++;
        if (waiter->anonymous)
            waiters->anonymous++;
    }
}

/* Gives up the waiter's place, if it has one, and makes the waiter due. */
static void free_place(struct fc_http_waiters *waiters, struct fc_http_waiter *waiter)
{
    if (waiter->takes_place) {
        waiters->count--;
        if (waiter->anonymous)
            waiters->anonymous--;
    }
    waiter->takes_place = false;
    waiter->until_us = 0;
}

static void unlink_waiter(struct fc_http_waiters *waiters, struct fc_http_waiter *waiter)
{
    if (waiter->prev)
        waiter->prev->next = waiter->next;
    else
        waiters->first = waiter->next;
    if (waiter->next)
        waiter->next->prev = waiter->prev;
    free_place(waiters, waiter);
}

/* Ends the long waits of clients that have disconnected. Checks at most once per tick. */
static void expire_disconnected(struct fc_http_waiters *waiters, uint64_t now_us)
{
    struct pollfd sockets[FC_HTTP_WAITERS_MAX];
    nfds_t count = 0;
    if (now_us - waiters->checked_us < TICK_US)
        return;
    waiters->checked_us = now_us;

    for (const struct fc_http_waiter *waiter = waiters->first; waiter; waiter = waiter->next)
        if (waiter->takes_place)
            sockets[count++] = (struct pollfd){.fd = waiter->fd, .events = POLLRDHUP};
    if (count == 0 || poll(sockets, count, 0) <= 0)
        return;

    const struct pollfd *result = sockets;
    for (struct fc_http_waiter *waiter = waiters->first; waiter; waiter = waiter->next) {
        if (!waiter->takes_place)
            continue;
        if (result->revents)
            free_place(waiters, waiter);
        result++;
    }
}

static unsigned count_places(const struct fc_http_waiters *waiters, uint64_t caller)
{
    unsigned count = 0;
    for (const struct fc_http_waiter *waiter = waiters->first; waiter; waiter = waiter->next)
        if (waiter->takes_place && waiter->caller == caller)
            count++;
    return count;
}

/* Tries to free a place for `newcomer` when all are taken, and returns whether it did.
 *
 * Normally, the caller with the most places loses one, provided that it holds at least two more
 * than the newcomer's caller. But if anonymous callers have spread into the reserved places and the
 * newcomer has a token, the anonymous caller with the most places loses one in any case. */
static bool evict_for(struct fc_http_waiters *waiters, const struct fc_http_waiter *newcomer)
{
    const bool claims_reserved =
        !newcomer->anonymous && waiters->anonymous > FC_HTTP_WAITERS_MAX - FC_HTTP_WAITERS_RESERVED;
    /* A victim's caller must hold more places than this. */
    unsigned most_places = claims_reserved ? 0 : count_places(waiters, newcomer->caller) + 1;
    struct fc_http_waiter *victim = nullptr;

    /* The search can stop at a caller with half of the places: nobody has more. */
    for (struct fc_http_waiter *waiter = waiters->first; waiter && 2 * most_places < waiters->count;
         waiter = waiter->next) {
        bool is_candidate = waiter->takes_place && (waiter->anonymous || !claims_reserved);
        unsigned places = is_candidate ? count_places(waiters, waiter->caller) : 0;
        if (places > most_places) {
            most_places = places;
            victim = waiter;
        }
    }
    if (victim)
        free_place(waiters, victim);
    return victim != nullptr;
}

/* Whether the waiter must be woken now. A different epoch means that the arrival log was restarted,
 * by a restore or repair, so the indexes cannot be compared. */
static bool is_due(const struct fc_http_waiters *waiters, const struct fc_http_waiter *waiter,
                   uint64_t now_us)
{
    return waiters->ended || waiter->until_us <= now_us ||
           waiter->after.epoch != waiters->mark.epoch || waiter->after.index < waiters->mark.index;
}

static bool is_any_due(const struct fc_http_waiters *waiters, uint64_t now_us)
{
    for (const struct fc_http_waiter *waiter = waiters->first; waiter; waiter = waiter->next)
        if (is_due(waiters, waiter, now_us))
            return true;
    return false;
}

/* Moves the waiters that are due to a separate list. */
static struct fc_http_waiter *take_due(struct fc_http_waiters *waiters, uint64_t now_us)
{
    struct fc_http_waiter *due = nullptr;
    for (struct fc_http_waiter *waiter = waiters->first, *next; waiter; waiter = next) {
        next = waiter->next;
        if (is_due(waiters, waiter, now_us)) {
            unlink_waiter(waiters, waiter);
            waiter->next = due;
            due = waiter;
        }
    }
    return due;
}

static uint64_t next_wakeup_us(const struct fc_http_waiters *waiters, uint64_t now_us)
{
    uint64_t next = now_us + TICK_US;
    for (const struct fc_http_waiter *waiter = waiters->first; waiter; waiter = waiter->next)
        next = waiter->until_us < next ? waiter->until_us : next;
    return next;
}

static void wake_due(struct fc_http_waiters *waiters, uint64_t now_us)
{
    pthread_mutex_lock(&waiters->mutex);
    expire_disconnected(waiters, now_us);
    struct fc_http_waiter *due = take_due(waiters, now_us);
    pthread_mutex_unlock(&waiters->mutex);
    while (due) {
        struct fc_http_waiter *next = due->next; /* its owner may free it once woken */
        waiters->setup.wake(due->link);
        due = next;
    }
}

static void *run_wakeup_thread(void *arg)
{
    struct fc_http_waiters *waiters = arg;
    pthread_mutex_lock(&waiters->mutex);
    while (!waiters->ended) {
        uint64_t now_us = fc_clock_mono_us();
        pthread_mutex_unlock(&waiters->mutex);
        wake_due(waiters, now_us);
        waiters->setup.beat(waiters->setup.ctx, now_us);

        pthread_mutex_lock(&waiters->mutex);
        uint64_t until_us = next_wakeup_us(waiters, now_us);
        struct timespec deadline = {.tv_sec = (time_t)(until_us / 1000000),
                                    .tv_nsec = (long)(until_us % 1000000) * 1000};
        if (!is_any_due(waiters, now_us) && !waiters->ended)
            pthread_cond_timedwait(&waiters->changed, &waiters->mutex, &deadline);
    }
    pthread_mutex_unlock(&waiters->mutex);
    return nullptr;
}

enum fc_err fc_http_waiters_create(const struct fc_http_waiters_setup *setup,
                                   struct fc_http_waiters **out)
{
    struct fc_http_waiters *waiters = calloc(1, sizeof *waiters);
    pthread_condattr_t attributes;
    *out = nullptr;
    if (!waiters)
        return FC_E_NOMEM;
    waiters->setup = *setup;
    waiters->mark = setup->mark;
    int failed = pthread_mutex_init(&waiters->mutex, nullptr) ||
                 pthread_condattr_init(&attributes) ||
                 pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC) ||
                 pthread_cond_init(&waiters->changed, &attributes);
    assert(!failed);
    pthread_condattr_destroy(&attributes);

    if (!fc_thread_start(&waiters->thread, "http-waiter", FC_THREAD_MONITOR, run_wakeup_thread,
                         waiters)) {
        pthread_cond_destroy(&waiters->changed);
        pthread_mutex_destroy(&waiters->mutex);
        free(waiters);
        return FC_E_NOMEM;
    }
    *out = waiters;
    return FC_OK;
}

void fc_http_waiters_destroy(struct fc_http_waiters *waiters)
{
    if (!waiters)
        return;
    fc_http_waiters_end(waiters);
    assert(!waiters->first);
    pthread_cond_destroy(&waiters->changed);
    pthread_mutex_destroy(&waiters->mutex);
    free(waiters);
}

enum fc_err fc_http_waiters_add(struct fc_http_waiters *waiters, struct fc_http_waiter *waiter)
{
    enum fc_err err = FC_OK;
    pthread_mutex_lock(&waiters->mutex);
    if (waiters->ended) {
        err = FC_E_CLOSED;
    } else if (waiter->takes_place && waiters->count == FC_HTTP_WAITERS_MAX &&
               !evict_for(waiters, waiter)) {
        err = FC_E_AGAIN;
    } else {
        link_waiter(waiters, waiter);
        pthread_cond_signal(&waiters->changed);
    }
    pthread_mutex_unlock(&waiters->mutex);
    return err;
}

void fc_http_waiters_mark(struct fc_http_waiters *waiters, struct fc_arrival_mark mark)
{
    pthread_mutex_lock(&waiters->mutex);
    if (waiters->mark.epoch != mark.epoch || waiters->mark.index != mark.index) {
        waiters->mark = mark;
        if (waiters->first)
            pthread_cond_signal(&waiters->changed);
    }
    pthread_mutex_unlock(&waiters->mutex);
}

unsigned fc_http_waiters_count(struct fc_http_waiters *waiters)
{
    pthread_mutex_lock(&waiters->mutex);
    unsigned count = waiters->count;
    pthread_mutex_unlock(&waiters->mutex);
    return count;
}

void fc_http_waiters_end(struct fc_http_waiters *waiters)
{
    pthread_mutex_lock(&waiters->mutex);
    bool was_running = !waiters->ended;
    waiters->ended = true;
    pthread_cond_signal(&waiters->changed);
    pthread_mutex_unlock(&waiters->mutex);
    if (was_running) {
        fc_thread_join(&waiters->thread);
        wake_due(waiters, fc_clock_mono_us());
    }
}
