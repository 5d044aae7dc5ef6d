#include "net/transport/conns.h"

#include <assert.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>

#include "store/util/list.h"

enum { PENDING_MIN = 16, PENDING_MAX = 1024 };

size_t fc_conns_pending_max(size_t kept)
{
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur == RLIM_INFINITY)
        return PENDING_MAX;
    size_t rest = limit.rlim_cur > kept ? (limit.rlim_cur - kept) / 2 : 0;
    if (rest < PENDING_MIN)
        return PENDING_MIN;
    return rest < PENDING_MAX ? rest : PENDING_MAX;
}

static bool is_pending(const struct fc_conn *conn)
{
    return !conn->named && !conn->shut && !conn->gone;
}

static bool same_host(const struct fc_conn *one, const struct fc_conn *other)
{
    const struct sockaddr_storage *a = &one->far.peer, *b = &other->far.peer;
    if (a->ss_family != b->ss_family)
        return false;
    if (a->ss_family == AF_INET)
        return ((const struct sockaddr_in *)a)->sin_addr.s_addr ==
               ((const struct sockaddr_in *)b)->sin_addr.s_addr;
    if (a->ss_family != AF_INET6)
        return true;
    const struct in6_addr *x = &((const struct sockaddr_in6 *)a)->sin6_addr;
    const struct in6_addr *y = &((const struct sockaddr_in6 *)b)->sin6_addr;
    /* One customer commonly holds a /64. But a listener on "*" sees all of IPv4 within one. */
    const bool is_ipv4 = IN6_IS_ADDR_V4MAPPED(x) || IN6_IS_ADDR_V4MAPPED(y);
    return memcmp(x, y, is_ipv4 ? sizeof *x : 8) == 0;
}

void fc_conns_finish(struct fc_conns *conns)
{
    free(conns->list);
    *conns = (struct fc_conns){0};
}

void fc_conns_shut(struct fc_conns *conns, struct fc_conn *conn)
{
    if (is_pending(conn))
        conns->pending--;
    if (!conn->shut && !conn->gone)
        fc_far_end_shut(conn->fd, &conn->far);
    conn->shut = true;
}

static void make_room(struct fc_conns *conns)
{
    const struct fc_conn *newest = &conns->list[conns->count - 1];
    struct fc_conn *oldest = NULL, *neighbour = NULL;
    size_t neighbours = 0;
    for (size_t i = 0; i < conns->count; i++) {
        struct fc_conn *conn = &conns->list[i];
        if (!is_pending(conn))
            continue;
        if (!oldest)
            oldest = conn;
        if (!same_host(conn, newest))
            continue;
        if (!neighbour)
            neighbour = conn;
        neighbours++;
    }
    assert(oldest);
    conns->evicted++;
    fc_conns_shut(conns, neighbours > conns->pending_max / 4 ? neighbour : oldest);
}

void fc_conns_opened(struct fc_conns *conns, int fd, uint32_t watched)
{
    /* One that is closed again already has no far end; the event that says so is on its way. */
    struct fc_conn conn = {.fd = fd, .far = fc_far_end_of(fd), .watched = watched};
    if ((conns->intake && conn.watched == 0) ||
        !fc_list_room(conns->list, conns->count, conns->cap)) {
        fc_intake_leave(conns->intake, conn.watched);
        fc_far_end_shut(fd, &conn.far);
        return;
    }
    conns->list[conns->count++] = conn;
    conns->pending++;
    while (conns->pending > conns->pending_max)
        make_room(conns);
}

void fc_conns_lost(struct fc_conns *conns, int fd)
{
    for (size_t i = conns->count; i-- > 0;) {
        struct fc_conn *conn = &conns->list[i];
        if (conn->fd != fd || conn->gone)
            continue;
        if (is_pending(conn))
            conns->pending--;
        conn->gone = conns->any_gone = true;
        return;
    }
}

static bool has_route(const struct fc_conn *conn, const uint8_t route[FC_ROUTE_BYTES])
{
    return conn->named && memcmp(conn->route, route, FC_ROUTE_BYTES) == 0;
}

struct fc_conn *fc_conns_by_route(struct fc_conns *conns, const uint8_t route[FC_ROUTE_BYTES])
{
    uint16_t *hint = &conns->hints[fc_get_be32(route + 1) % FC_ROUTE_HINTS];
    if (*hint < conns->count && has_route(&conns->list[*hint], route))
        return &conns->list[*hint];
    for (size_t i = 0; i < conns->count; i++) {
        if (has_route(&conns->list[i], route)) {
            *hint = (uint16_t)i;
            return &conns->list[i];
        }
    }
    return NULL;
}

struct fc_conn *fc_conns_unnamed(const struct fc_conns *conns, int fd)
{
    struct fc_conn *found = NULL;
    for (size_t i = 0; i < conns->count; i++) {
        struct fc_conn *conn = &conns->list[i];
        if (conn->fd == fd && !conn->named && (!found || found->gone))
            found = conn;
    }
    return found;
}

void fc_conns_name(struct fc_conns *conns, struct fc_conn *conn,
                   const uint8_t route[FC_ROUTE_BYTES])
{
    assert(!conn->named);
    if (is_pending(conn))
        conns->pending--;
    conn->named = true;
    memcpy(conn->route, route, FC_ROUTE_BYTES);
}

void fc_conns_shut_silent(struct fc_conns *conns, uint64_t now_ms, uint64_t silent_ms)
{
    for (size_t i = 0; conns->pending > 0 && i < conns->count; i++) {
        struct fc_conn *conn = &conns->list[i];
        if (conn->seen_ms == 0)
            conn->seen_ms = now_ms;
        else if (is_pending(conn) && now_ms - conn->seen_ms >= silent_ms)
            fc_conns_shut(conns, conn);
    }
}

void fc_conns_sweep(struct fc_conns *conns, void *ctx, void (*lost)(void *ctx, uint32_t link))
{
    size_t kept = 0;
    if (!conns->any_gone)
        return;
    conns->any_gone = false;
    for (size_t i = 0; i < conns->count; i++) {
        struct fc_conn *conn = &conns->list[i];
        if (!conn->gone) {
            conns->list[kept++] = *conn;
            continue;
        }
        fc_intake_leave(conns->intake, conn->watched);
        if (conn->link)
            lost(ctx, conn->link);
    }
    conns->count = kept;
}
