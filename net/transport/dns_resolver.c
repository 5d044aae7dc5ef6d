#include "net/transport/dns_resolver.h"

#include <arpa/inet.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>

#include "store/util/thread.h"

enum {
    FOUND_MAX = 64,     /* per lookup; with fewer, one family could crowd out the other */
    RETRY_MIN_MS = 1000 /* after a name was not found */
};

enum stage { IDLE, QUEUED, RESOLVING };

struct name {
    char host[FC_HOST_BYTES_MAX + 1];
    /* The addresses from the last successful lookup. */
    struct fc_addresses known;
    enum stage stage;
    /* Set if no name server answered this name's last lookup. An answer for any name clears it. */
    bool unanswered;
    /* When the last lookup was queued, when its result expires, and when a caller last asked for
     * the name. */
    uint64_t asked_ms, fresh_until_ms, used_ms;
};

struct fc_names {
    pthread_mutex_t lock; /* guards the members below, and the names */
    struct fc_lookup lookup;
    int wake_fd; /* -1: the owner is gone */
    uint32_t threads;
    /* The time that the owner last passed in, and the time when a name server last answered. */
    uint64_t now_ms, answered_ms;
    struct name *list[FC_NAMES_KEPT];
    uint32_t count;
};

enum fc_err fc_names_create(const struct fc_lookup *lookup, int wake_fd, struct fc_names **names)
{
    *names = calloc(1, sizeof **names);
    if (!*names)
        return FC_E_NOMEM;
    (*names)->lookup = *lookup;
    (*names)->wake_fd = wake_fd;
    pthread_mutex_init(&(*names)->lock, nullptr);
    return FC_OK;
}

/* Releases the lock. The last user, which is the owner or a thread that outlives it, frees the
 * resolver. */
static void unlock_and_free_if_unused(struct fc_names *names)
{
    bool last = names->wake_fd < 0 && names->threads == 0;
    pthread_mutex_unlock(&names->lock);
    if (!last)
        return;
    for (uint32_t i = 0; i < names->count; i++)
        free(names->list[i]);
    pthread_mutex_destroy(&names->lock);
    free(names);
}

void fc_names_destroy(struct fc_names *names)
{
    if (!names)
        return;
    pthread_mutex_lock(&names->lock);
    names->wake_fd = -1;
    unlock_and_free_if_unused(names);
}

/* Alternates the address families, starting with the preferred one. */
static void interleave(const struct fc_address *found, size_t count, struct fc_addresses *out)
{
    bool ipv6 = found[0].ipv6;
    size_t next[2] = {0, 0}; /* the positions in `found` for IPv4 and IPv6 */
    out->count = 0;
    while (out->count < FC_ADDRESSES_MAX && (next[0] < count || next[1] < count)) {
        size_t *at = &next[ipv6];
        while (*at < count && found[*at].ipv6 != ipv6)
            (*at)++;
        if (*at < count)
            out->list[out->count++] = found[(*at)++];
        ipv6 = !ipv6;
    }
}

/* Returns the name that has been queued longest. Returns NULL if there is none, or if the owner has
 * destroyed the resolver. */
static struct name *next_waiting(struct fc_names *names)
{
    struct name *oldest = nullptr;
    for (uint32_t i = 0; names->wake_fd >= 0 && i < names->count; i++) {
        struct name *name = names->list[i];
        if (name->stage == QUEUED && (!oldest || name->asked_ms < oldest->asked_ms))
            oldest = name;
    }
    return oldest;
}

/* Stores the outcome of a lookup. `count` is the number of addresses in `found`, or
 * FC_LOOKUP_UNANSWERED. After a failure, the name keeps its earlier addresses.
 *
 * A failure is cached for as long as the lookup took. So a name that never resolves occupies a
 * thread at most half of the time, and one that failed because the network was not up yet is
 * retried soon. */
static void store_result(struct fc_names *names, struct name *name, const struct fc_address *found,
                         size_t count)
{
    uint64_t ttl_ms = names->now_ms - name->asked_ms;
    if (ttl_ms < RETRY_MIN_MS)
        ttl_ms = RETRY_MIN_MS;
    name->unanswered = count == FC_LOOKUP_UNANSWERED;
    if (!name->unanswered) {
        names->answered_ms = names->now_ms;
        for (uint32_t i = 0; i < names->count; i++)
            names->list[i]->unanswered = false;
    }
    if (count > 0 && !name->unanswered) {
        interleave(found, count, &name->known);
        ttl_ms = FC_NAMES_FRESH_MS;
    }
    name->stage = IDLE;
    name->fresh_until_ms = names->now_ms + ttl_ms;
}

static void *resolver_main(void *arg)
{
    struct fc_names *names = arg;
    struct fc_address found[FOUND_MAX];
    struct name *name;
    pthread_mutex_lock(&names->lock);
    while ((name = next_waiting(names)) != nullptr) {
        name->stage = RESOLVING; /* the entry does not move, and its host does not change */
        pthread_mutex_unlock(&names->lock);
        size_t count = names->lookup.find(names->lookup.ctx, name->host, found, FOUND_MAX);
        pthread_mutex_lock(&names->lock);
        store_result(names, name, found, count);
        if (names->wake_fd >= 0)
            (void)eventfd_write(names->wake_fd, 1); /* a full counter is readable too */
    }
    names->threads--;
    unlock_and_free_if_unused(names);
    return nullptr;
}

static void add_thread(struct fc_names *names)
{
    if (names->threads < FC_LOOKUPS_MAX &&
        fc_thread_start(nullptr, "resolver", FC_THREAD_BLOCKING, resolver_main, names))
        names->threads++;
}

static void queue_lookup(struct fc_names *names, struct name *name)
{
    name->stage = QUEUED;
    name->asked_ms = names->now_ms;
    add_thread(names);
}

/* Returns a free slot, or else that of the least recently used idle name, or NULL. */
static struct name **find_slot(struct fc_names *names)
{
    struct name **oldest = nullptr;
    if (names->count < FC_NAMES_KEPT)
        return &names->list[names->count];
    for (uint32_t i = 0; i < names->count; i++) {
        struct name **slot = &names->list[i];
        if ((*slot)->stage == IDLE && (!oldest || (*slot)->used_ms < (*oldest)->used_ms))
            oldest = slot;
    }
    return oldest;
}

static struct name *find_or_add_name(struct fc_names *names, const char *host)
{
    for (uint32_t i = 0; i < names->count; i++)
        if (strcasecmp(names->list[i]->host, host) == 0)
            return names->list[i];
    struct name **slot = find_slot(names);
    struct name *name = slot ? calloc(1, sizeof *name) : nullptr;
    if (!name)
        return nullptr;
    strncpy(name->host, host, FC_HOST_BYTES_MAX);
    if (slot == &names->list[names->count])
        names->count++;
    else
        free(*slot);
    *slot = name;
    return name;
}

static bool parse_numeric_host(const char *host, struct fc_addresses *out)
{
    uint8_t bytes[16];
    bool ipv6 = strchr(host, ':') != nullptr;
    if (inet_pton(ipv6 ? AF_INET6 : AF_INET, host, bytes) != 1)
        return false;
    *out = (struct fc_addresses){.list = {{.ipv6 = ipv6}}, .count = 1};
    strncpy(out->list[0].text, host, sizeof out->list[0].text - 1);
    return true;
}

enum fc_err fc_names_get(struct fc_names *names, const char *host, uint64_t now_ms,
                         struct fc_addresses *addresses)
{
    enum fc_err err = FC_E_MISSING;
    addresses->count = 0;
    if (parse_numeric_host(host, addresses))
        return FC_OK;
    if (strchr(host, ':') || strlen(host) > FC_HOST_BYTES_MAX)
        return FC_E_MISSING;
    pthread_mutex_lock(&names->lock);
    names->now_ms = now_ms;
    struct name *name = find_or_add_name(names, host);
    if (name) {
        name->used_ms = now_ms;
        if (name->stage == IDLE && now_ms >= name->fresh_until_ms)
            queue_lookup(names, name);
        else if (name->stage == QUEUED && names->threads == 0)
            add_thread(names); /* an earlier attempt to start one failed */
        *addresses = name->known;
        if (name->stage != IDLE)
            err = FC_E_AGAIN;
        else if (name->known.count > 0)
            err = FC_OK;
    }
    pthread_mutex_unlock(&names->lock);
    return err;
}

/* Whether a name that is in use gets no answer from the name servers. Either its last lookup got
 * none, or its current lookup is overdue and no other name has been answered since that began. A
 * name stays unanswered during a retry. */
static bool is_unanswered(const struct fc_names *names, const struct name *name)
{
    const bool in_use = names->now_ms < name->used_ms + FC_NAMES_WANTED_MS;
    const bool overdue = name->stage != IDLE && name->asked_ms >= names->answered_ms &&
                         names->now_ms >= name->asked_ms + FC_NAMES_TIMEOUT_MS;
    return in_use && (name->unanswered || overdue);
}

uint32_t fc_names_unanswered(struct fc_names *names, char host[FC_HOST_BYTES_MAX + 1])
{
    uint32_t count = 0;
    pthread_mutex_lock(&names->lock);
    for (uint32_t i = 0; i < names->count; i++) {
        if (!is_unanswered(names, names->list[i]))
            continue;
        if (host && count == 0)
            memcpy(host, names->list[i]->host, sizeof names->list[i]->host);
        count++;
    }
    pthread_mutex_unlock(&names->lock);
    return count;
}

/* Repeats the lookup of one unanswered name, to find out whether DNS has recovered. Nothing else
 * may do so, because this node stops dialling the peers that have dialled it. */
static void retry_unanswered(struct fc_names *names)
{
    for (uint32_t i = 0; i < names->count; i++) {
        struct name *name = names->list[i];
        if (name->stage == IDLE && name->unanswered && is_unanswered(names, name) &&
            names->now_ms >= name->fresh_until_ms) {
            queue_lookup(names, name);
            return;
        }
    }
}

void fc_names_tick(struct fc_names *names, uint64_t now_ms)
{
    pthread_mutex_lock(&names->lock);
    names->now_ms = now_ms;
    retry_unanswered(names);
    pthread_mutex_unlock(&names->lock);
}
