#include "net/transport/dns_resolver.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <netdb.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>

#include "store/util/thread.h"

enum {
    FOUND_MAX = 64,     /* per lookup; with fewer, one family could crowd out the other */
    RETRY_MIN_MS = 1000 /* after a name was not found */
};

enum stage { RESTS, WAITS, UNDER_WAY };

struct name {
    char host[FC_HOST_BYTES_MAX + 1];
    struct fc_addresses known;
    enum stage stage;
    bool unanswered; /* when it was last looked up, and no other was answered since */
    uint64_t asked_ms, fresh_until_ms, used_ms;
};
struct fc_names {
    pthread_mutex_t lock; /* guards the members below, and the names */
    struct fc_lookup lookup;
    int wake_fd; /* -1: the owner is gone */
    uint32_t threads;
    uint64_t now_ms, answered_ms; /* when a name server last answered */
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
    pthread_mutex_init(&(*names)->lock, NULL);
    return FC_OK;
}

/* Called by the last user: the owner, or a thread that outlives it. */
static void leave(struct fc_names *names)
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
    leave(names);
}

/* -- look-ups ---------------------------------------------------------------------------------- */

/* Alternates the address families, starting with the preferred one. */
static void interleave(const struct fc_address *found, size_t count, struct fc_addresses *out)
{
    bool ipv6 = found[0].ipv6;
    size_t next[2] = {0, 0};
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

static struct name *next_waiting(struct fc_names *names)
{
    struct name *oldest = NULL;
    for (uint32_t i = 0; names->wake_fd >= 0 && i < names->count; i++) {
        struct name *name = names->list[i];
        if (name->stage == WAITS && (!oldest || name->asked_ms < oldest->asked_ms))
            oldest = name;
    }
    return oldest;
}

/* A failure is cached for as long as the lookup took. So a name that never resolves occupies a
 * thread at most half of the time, and one that failed because the network was not up yet is
 * retried soon. */
static void settle(struct fc_names *names, struct name *name, const struct fc_address *found,
                   size_t count)
{
    uint64_t stands_ms = names->now_ms - name->asked_ms;
    if (stands_ms < RETRY_MIN_MS)
        stands_ms = RETRY_MIN_MS;
    name->unanswered = count == FC_LOOKUP_UNANSWERED;
    if (!name->unanswered) {
        names->answered_ms = names->now_ms;
        for (uint32_t i = 0; i < names->count; i++)
            names->list[i]->unanswered = false;
    }
    if (count > 0 && !name->unanswered) {
        interleave(found, count, &name->known);
        stands_ms = FC_NAMES_FRESH_MS;
    }
    name->stage = RESTS;
    name->fresh_until_ms = names->now_ms + stands_ms;
}

static void *look_up(void *arg)
{
    struct fc_names *names = arg;
    struct fc_address found[FOUND_MAX];
    struct name *name;
    pthread_mutex_lock(&names->lock);
    while ((name = next_waiting(names)) != NULL) {
        name->stage = UNDER_WAY; /* the entry does not move, and its host does not change */
        pthread_mutex_unlock(&names->lock);
        size_t count = names->lookup.find(names->lookup.ctx, name->host, found, FOUND_MAX);
        pthread_mutex_lock(&names->lock);
        settle(names, name, found, count);
        if (names->wake_fd >= 0)
            (void)eventfd_write(names->wake_fd, 1); /* a full counter is readable too */
    }
    names->threads--;
    leave(names);
    return NULL;
}

static void add_thread(struct fc_names *names)
{
    if (names->threads < FC_LOOKUPS_MAX)
        names->threads += fc_thread_start(NULL, "resolver", FC_THREAD_BLOCKING, look_up, names);
}

static void ask(struct fc_names *names, struct name *name)
{
    name->stage = WAITS;
    name->asked_ms = names->now_ms;
    add_thread(names);
}

/* -- what is known ----------------------------------------------------------------------------- */

/* A slot for a new name, evicting the least recently used if needed. NULL: none. */
static struct name **make_room(struct fc_names *names)
{
    struct name **oldest = NULL;
    if (names->count < FC_NAMES_KEPT)
        return &names->list[names->count];
    for (uint32_t i = 0; i < names->count; i++) {
        struct name **place = &names->list[i];
        if ((*place)->stage == RESTS && (!oldest || (*place)->used_ms < (*oldest)->used_ms))
            oldest = place;
    }
    return oldest;
}

static struct name *name_of(struct fc_names *names, const char *host)
{
    for (uint32_t i = 0; i < names->count; i++)
        if (strcasecmp(names->list[i]->host, host) == 0)
            return names->list[i];
    struct name **place = make_room(names);
    struct name *name = place ? calloc(1, sizeof *name) : NULL;
    if (!name)
        return NULL;
    strncpy(name->host, host, FC_HOST_BYTES_MAX);
    if (place == &names->list[names->count])
        names->count++;
    else
        free(*place);
    *place = name;
    return name;
}

static bool is_number(const char *host, struct fc_addresses *out)
{
    uint8_t bytes[16];
    bool ipv6 = strchr(host, ':') != NULL;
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
    if (is_number(host, addresses))
        return FC_OK;
    if (strchr(host, ':') || strlen(host) > FC_HOST_BYTES_MAX)
        return FC_E_MISSING;
    pthread_mutex_lock(&names->lock);
    names->now_ms = now_ms;
    struct name *name = name_of(names, host);
    if (name) {
        name->used_ms = now_ms;
        if (name->stage == RESTS && now_ms >= name->fresh_until_ms)
            ask(names, name);
        else if (name->stage == WAITS && names->threads == 0)
            add_thread(names);
        *addresses = name->known;
        if (name->stage != RESTS)
            err = FC_E_AGAIN;
        else if (name->known.count > 0)
            err = FC_OK;
    }
    pthread_mutex_unlock(&names->lock);
    return err;
}

/* It stays unanswered during the retry. */
static bool is_unanswered(const struct fc_names *names, const struct name *name)
{
    return names->now_ms < name->used_ms + FC_NAMES_WANTED_MS &&
           (name->unanswered || (name->stage != RESTS && name->asked_ms >= names->answered_ms &&
                                 names->now_ms >= name->asked_ms + FC_NAMES_PATIENCE_MS));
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

/* Once peers have dialled us, nothing may look these names up again, and we would never learn that
 * DNS has recovered. */
static void ask_again(struct fc_names *names)
{
    for (uint32_t i = 0; i < names->count; i++) {
        struct name *name = names->list[i];
        if (name->stage == RESTS && name->unanswered && is_unanswered(names, name) &&
            names->now_ms >= name->fresh_until_ms) {
            ask(names, name);
            return;
        }
    }
}

void fc_names_tick(struct fc_names *names, uint64_t now_ms)
{
    pthread_mutex_lock(&names->lock);
    names->now_ms = now_ms;
    ask_again(names);
    pthread_mutex_unlock(&names->lock);
}

/* -- lookup ------------------------------------------------------------------------------------ */

/* False: neither IPv4 nor IPv6. */
static bool read_address(const struct sockaddr *from, struct fc_address *out)
{
    const void *bytes = NULL;
    if (from->sa_family == AF_INET)
        bytes = &((const struct sockaddr_in *)(const void *)from)->sin_addr;
    else if (from->sa_family == AF_INET6)
        bytes = &((const struct sockaddr_in6 *)(const void *)from)->sin6_addr;
    out->ipv6 = from->sa_family == AF_INET6;
    return bytes && inet_ntop(from->sa_family, bytes, out->text, sizeof out->text);
}

static size_t find(void *ctx, const char *host, struct fc_address *list, size_t max)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
    struct addrinfo *found = NULL;
    size_t count = 0;
    (void)ctx;
    int fault = getaddrinfo(host, NULL, &hints, &found);
    if (fault != 0)
        return fault == EAI_AGAIN ? FC_LOOKUP_UNANSWERED : 0;
    for (const struct addrinfo *one = found; one && count < max; one = one->ai_next)
        count += read_address(one->ai_addr, &list[count]);
    freeaddrinfo(found);
    return count;
}

const struct fc_lookup fc_lookup_system = {.find = find};

static bool is_link_local(const struct sockaddr *address)
{
    return address->sa_family == AF_INET6 &&
           IN6_IS_ADDR_LINKLOCAL(&((const struct sockaddr_in6 *)(const void *)address)->sin6_addr);
}

size_t fc_lookup_interface(const char *name, struct fc_address *list, size_t max)
{
    struct ifaddrs *all = NULL;
    size_t count = 0;
    if (getifaddrs(&all) != 0)
        return 0;
    for (const struct ifaddrs *one = all; one && count < max; one = one->ifa_next)
        if (one->ifa_addr && strcmp(one->ifa_name, name) == 0 && !is_link_local(one->ifa_addr))
            count += read_address(one->ifa_addr, &list[count]);
    freeifaddrs(all);
    return count;
}
