/* GossipSub 1.2 for one topic to which every node subscribes, after the specifications
 * gossipsub-v1.0, v1.1 and v1.2 in github.com/libp2p/specs.
 *
 * A node forwards messages to a few of its peers, its "mesh". GRAFT adds a peer to the mesh, and
 * PRUNE removes it. At each heartbeat, the node also announces its recent messages to some other
 * peers with IHAVE, and they request those that they lack with IWANT. IDONTWANT tells the mesh not
 * to send a message that has already arrived.
 *
 * Left out: peer scoring and what depends on it (opportunistic grafting, the outbound quota D_out,
 * peer exchange, spam limits), and piggybacking of control messages. */
#include <stdlib.h>
#include <string.h>

#include "fedcat_module.h"

/* Indices into `params` and `node->param`. D is the specification's name for the degree of the
 * mesh. */
enum {
    D,
    D_LO,
    D_HI,
    D_LAZY,
    GOSSIP_FACTOR,
    HEARTBEAT,
    MCACHE_LEN,
    MCACHE_GOSSIP,
    MAX_IHAVE,
    BACKOFF,
    FLOOD_PUBLISH,
    USE_IDONTWANT,
    THRESHOLD,
    CANCEL,
    ID_SIZE,
    TOPIC_SIZE,
};
static const struct fedcat_param params[] = {
    {"d", FEDCAT_COUNT, "6", "Target number of mesh peers", 0, 1000000},
    {"d_lo", FEDCAT_COUNT, "4", "With fewer mesh peers, the heartbeat grafts up to d", 0, 1000000},
    {"d_hi", FEDCAT_COUNT, "12", "With more, it prunes down to d", 0, 1000000},
    {"d_lazy", FEDCAT_COUNT, "6", "Minimum number of peers that get IHAVE per heartbeat", 0, 0},
    {"gossip_factor", FEDCAT_SHARE, "25 %", "Share of the non-mesh peers that get IHAVE", 0, 0},
    {"heartbeat", FEDCAT_DURATION, "1 s", "Interval of mesh maintenance and gossip", 1000, 0},
    {"mcache_len", FEDCAT_COUNT, "5", "Heartbeats for which IWANT is answered", 1, 0},
    {"mcache_gossip", FEDCAT_COUNT, "3", "Heartbeats for which a message is in IHAVE", 0, 0},
    {"max_ihave_length", FEDCAT_COUNT, "5000", "Maximum message IDs in one IHAVE", 1, 1000000},
    {"prune_backoff", FEDCAT_DURATION, "1 min", "Time after PRUNE without GRAFT", 0, 0},
    {"flood_publish", FEDCAT_FLAG, "yes", "Publishers send to all peers, not only the mesh", 0, 0},
    {"idontwant", FEDCAT_FLAG, "yes", "Send and obey IDONTWANT; no: GossipSub 1.1", 0, 0},
    {"idontwant_threshold", FEDCAT_SIZE, "1 KB", "Smallest message that causes IDONTWANT", 0, 0},
    {"idontwant_cancels", FEDCAT_FLAG, "yes", "IDONTWANT also cancels queued sends", 0, 0},
    {"id_size", FEDCAT_SIZE, "20", "Size of a message ID", 1, 1000},
    {"topic_size", FEDCAT_SIZE, "16", "Size of the topic's name", 1, 1000},
    {0}};

/* Indices into `counters`. The first five are also packet types. SUBSCRIBE is a packet type without
 * a counter. */
enum { GRAFT, PRUNE, IHAVE, IWANT, IDONTWANT, SKIPPED, CANCELLED, SUBSCRIBE };
static const char *const counters[] = {"graft",     "prune",   "ihave",     "iwant",
                                       "idontwant", "skipped", "cancelled", NULL};

struct peer {
    uint32_t id;
    bool connected, in_mesh;
    uint64_t backoff_until_us; /* no GRAFT before this time; outlives the connection */
};

/* A message, and the peer that sent it or that does not want it. */
struct entry {
    uint32_t message, peer;
    uint64_t beat; /* the heartbeat in which it was added */
};

struct entries { /* oldest first */
    struct entry *items;
    uint32_t count, capacity;
};

struct router {
    struct peer *peers; /* ascending by id */
    uint32_t peer_count, peer_capacity, mesh_count;
    uint32_t *chosen; /* scratch: indices into `peers` */
    uint32_t chosen_capacity;
    struct entries cache;    /* the message cache ("mcache"), for IHAVE and IWANT */
    struct entries unwanted; /* IDONTWANT for messages that have not arrived here yet */
    uint64_t beat;           /* the number of heartbeats so far */
};

/* Returns the array with space for one more item, or NULL after ending the run. */
static void *reserve(struct fedcat_node *node, void *items, size_t item_size, uint32_t count,
                     uint32_t *capacity)
{
    if (count < *capacity)
        return items;
    void *larger = realloc(items, (2 * (size_t)count + 4) * item_size);
    if (larger)
        *capacity = 2 * count + 4;
    else
        fedcat_fail(node, "out of memory");
    return larger;
}

static void append(struct fedcat_node *node, struct entries *list, uint32_t message, uint32_t peer)
{
    const struct router *router = node->state;
    struct entry *items = reserve(node, list->items, sizeof *items, list->count, &list->capacity);
    if (!items)
        return;
    list->items = items;
    items[list->count++] = (struct entry){message, peer, router->beat};
}

static void expire(struct entries *list, uint64_t beat, uint64_t beats_kept)
{
    uint32_t old = 0;
    while (old < list->count && beat - list->items[old].beat >= beats_kept)
        old++;
    list->count -= old;
    if (old > 0)
        memmove(list->items, list->items + old, list->count * sizeof *list->items);
}

static uint32_t lower_bound(const struct router *router, uint32_t id)
{
    uint32_t low = 0, high = router->peer_count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (router->peers[middle].id < id)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static struct peer *find_peer(const struct router *router, uint32_t id)
{
    uint32_t at = lower_bound(router, id);
    return at < router->peer_count && router->peers[at].id == id ? &router->peers[at] : NULL;
}

static void set_mesh(struct router *router, struct peer *peer, bool in_mesh)
{
    router->mesh_count += (uint32_t)(in_mesh - peer->in_mesh); /* changes by 1, 0 or -1 */
    peer->in_mesh = in_mesh;
}

enum selection { ALL, MESH, NOT_MESH, GRAFTABLE };

/* Fills `chosen` with the connected peers of a selection in random order; returns how many. */
static uint32_t choose_peers(struct fedcat_node *node, enum selection selection)
{
    struct router *router = node->state;
    uint64_t now_us = fedcat_now_us(node);
    uint32_t count = 0;
    for (uint32_t i = 0; i < router->peer_count; i++) {
        const struct peer *peer = &router->peers[i];
        /* MESH selects the peers in the mesh. NOT_MESH selects the others, and GRAFTABLE those of
         * them whose backoff is over. */
        if (!peer->connected || (selection != ALL && peer->in_mesh != (selection == MESH)) ||
            (selection == GRAFTABLE && peer->backoff_until_us > now_us))
            continue;
        uint64_t at = fedcat_random(node, count + 1); /* an inside-out Fisher-Yates shuffle */
        router->chosen[count] = i;
        router->chosen[count++] = router->chosen[at];
        router->chosen[at] = i;
    }
    return count;
}

/* The encoded size of `size` bytes after a varint length prefix. */
static uint64_t prefixed_size(uint64_t size)
{
    uint64_t total = size + 1;
    for (; size >= 128; size >>= 7)
        total++;
    return total;
}

/* The encoded size of a length-delimited protobuf field: a tag, the length and the bytes. */
static uint64_t field_size(uint64_t size)
{
    return 1 + prefixed_size(size);
}

/* The size of an RPC with one control message, as protobuf encodes it. */
static uint32_t rpc_size(const struct fedcat_node *node, uint32_t type, uint32_t id_count)
{
    enum { SMALL_NUMBER = 2 }; /* the subscribe flag, or the backoff in seconds */
    uint64_t topic = field_size(node->param[TOPIC_SIZE]);
    uint64_t body = id_count * field_size(node->param[ID_SIZE]);
    if (type == SUBSCRIBE)
        return (uint32_t)prefixed_size(field_size(SMALL_NUMBER + topic));
    if (type == GRAFT || type == PRUNE || type == IHAVE)
        body += topic + (type == PRUNE ? SMALL_NUMBER : 0);
    /* From the inside out: the control message, the RPC's `control` field, and the frame. */
    return (uint32_t)prefixed_size(field_size(field_size(body)));
}

/* Control messages overtake queued payloads. */
static void send_control(struct fedcat_node *node, uint32_t peer, uint32_t type,
                         const uint32_t *ids, uint32_t id_count)
{
    const struct fedcat_packet packet = {.kind = FEDCAT_CONTROL,
                                         .type = type,
                                         .size = rpc_size(node, type, id_count),
                                         .data = ids,
                                         .data_size = id_count * (uint32_t)sizeof *ids,
                                         .immediate = true};
    if (fedcat_send(node, peer, &packet) && type != SUBSCRIBE)
        fedcat_count(node, type, 1);
}

static void send_message(struct fedcat_node *node, uint32_t peer, uint32_t message)
{
    fedcat_send(node, peer, &(struct fedcat_packet){.kind = FEDCAT_WHOLE, .message = message});
}

static void back_off(struct fedcat_node *node, struct peer *peer)
{
    set_mesh(node->state, peer, false);
    peer->backoff_until_us = fedcat_now_us(node) + node->param[BACKOFF];
}

static void prune(struct fedcat_node *node, struct peer *peer)
{
    back_off(node, peer);
    send_control(node, peer->id, PRUNE, NULL, 0);
}

static void maintain_mesh(struct fedcat_node *node)
{
    struct router *router = node->state;
    if (router->mesh_count < node->param[D_LO]) {
        uint32_t count = choose_peers(node, GRAFTABLE);
        for (uint32_t i = 0; i < count && router->mesh_count < node->param[D]; i++) {
            struct peer *peer = &router->peers[router->chosen[i]];
            set_mesh(router, peer, true);
            send_control(node, peer->id, GRAFT, NULL, 0);
        }
    } else if (router->mesh_count > node->param[D_HI]) {
        uint32_t count = choose_peers(node, MESH);
        for (uint32_t i = 0; i < count && router->mesh_count > node->param[D]; i++)
            prune(node, &router->peers[router->chosen[i]]);
    }
}

/* Sends IHAVE with the messages of the last mcache_gossip heartbeats to random peers outside the
 * mesh. */
static void emit_gossip(struct fedcat_node *node)
{
    const struct router *router = node->state;
    const struct entries *cache = &router->cache;
    /* Count the recent messages, from the newest backwards. */
    uint32_t id_count = 0;
    while (id_count < cache->count &&
           router->beat - cache->items[cache->count - 1 - id_count].beat <
               node->param[MCACHE_GOSSIP])
        id_count++;
    if (id_count > node->param[MAX_IHAVE]) {
        id_count = (uint32_t)node->param[MAX_IHAVE];
        fedcat_limit(node, "IHAVE was cut to the newest max_ihave_length messages");
    }
    if (id_count == 0)
        return;

    uint32_t *ids = malloc(id_count * sizeof *ids);
    if (!ids) {
        fedcat_fail(node, "out of memory");
        return;
    }
    for (uint32_t i = 0; i < id_count; i++)
        ids[i] = cache->items[cache->count - id_count + i].message;

    /* The gossip goes to a share of the peers, given in millionths, but to at least d_lazy of
     * them. */
    uint32_t count = choose_peers(node, NOT_MESH);
    uint64_t share = count * node->param[GOSSIP_FACTOR] / 1000000;
    for (uint32_t i = 0; i < count && (i < share || i < node->param[D_LAZY]); i++)
        send_control(node, router->peers[router->chosen[i]].id, IHAVE, ids, id_count);
    free(ids);
}

/* Removes the disconnected peers whose backoff is over. */
static void forget_peers(struct router *router, uint64_t now_us)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < router->peer_count; i++)
        if (router->peers[i].connected || router->peers[i].backoff_until_us > now_us)
            router->peers[kept++] = router->peers[i];
    router->peer_count = kept;
}

static void on_heartbeat(struct fedcat_node *node, uint64_t tag)
{
    struct router *router = node->state;
    forget_peers(router, fedcat_now_us(node));
    maintain_mesh(node);
    emit_gossip(node);
    router->beat++;
    expire(&router->cache, router->beat, node->param[MCACHE_LEN]);
    expire(&router->unwanted, router->beat, node->param[MCACHE_LEN]);
    fedcat_timer(node, node->param[HEARTBEAT], tag);
}

/* Removes the record, if there is one, that the peer does not want the message. */
static bool take_unwanted(struct entries *list, uint32_t message, uint32_t peer)
{
    for (uint32_t i = list->count; i-- > 0;) {
        if (list->items[i].message != message || list->items[i].peer != peer)
            continue;
        memmove(list->items + i, list->items + i + 1, (--list->count - i) * sizeof *list->items);
        return true;
    }
    return false;
}

/* Sends IDONTWANT for a large message, and then forwards the message to the peers that still want
 * it. */
static void on_message(struct fedcat_node *node, uint32_t message, uint32_t from)
{
    struct router *router = node->state;
    bool is_publisher = from == FEDCAT_NONE;
    bool send_idontwant = !is_publisher && node->param[USE_IDONTWANT] &&
                          fedcat_size(node, message) >= node->param[THRESHOLD];
    uint32_t count = choose_peers(node, is_publisher && node->param[FLOOD_PUBLISH] ? ALL : MESH);
    append(node, &router->cache, message, from);

    for (uint32_t i = 0; send_idontwant && i < count; i++)
        if (router->peers[router->chosen[i]].id != from)
            send_control(node, router->peers[router->chosen[i]].id, IDONTWANT, &message, 1);

    for (uint32_t i = 0; i < count; i++) {
        uint32_t peer = router->peers[router->chosen[i]].id;
        if (peer == from)
            continue;
        if (take_unwanted(&router->unwanted, message, peer))
            fedcat_count(node, SKIPPED, 1);
        else
            send_message(node, peer, message);
    }
}

static void on_graft(struct fedcat_node *node, struct peer *peer)
{
    struct router *router = node->state;
    if (peer->in_mesh)
        return;
    if (peer->backoff_until_us > fedcat_now_us(node))
        prune(node, peer);
    else
        set_mesh(router, peer, true); /* the next heartbeat prunes any excess */
}

static void on_ihave(struct fedcat_node *node, uint32_t from, const uint32_t *ids, uint32_t count)
{
    uint32_t *missing = malloc((count + 1) * sizeof *missing), missing_count = 0;
    if (!missing) {
        fedcat_fail(node, "out of memory");
        return;
    }
    for (uint32_t i = 0; i < count; i++)
        if (!fedcat_has(node, ids[i]))
            missing[missing_count++] = ids[i];
    if (missing_count > 0)
        send_control(node, from, IWANT, missing, missing_count);
    free(missing);
}

static void on_iwant(struct fedcat_node *node, uint32_t from, uint32_t message)
{
    const struct router *router = node->state;
    for (uint32_t i = router->cache.count; i-- > 0;)
        if (router->cache.items[i].message == message) {
            send_message(node, from, message);
            return;
        }
}

static void on_idontwant(struct fedcat_node *node, uint32_t from, uint32_t message)
{
    struct router *router = node->state;
    if (!fedcat_has(node, message))
        append(node, &router->unwanted, message, from);
    else if (node->param[CANCEL])
        fedcat_count(node, CANCELLED, fedcat_cancel(node, from, message, FEDCAT_ANY));
}

static void on_packet(struct fedcat_node *node, uint32_t from, const struct fedcat_packet *packet)
{
    struct peer *peer = find_peer(node->state, from);
    const uint32_t *ids = packet->data;
    uint32_t count = packet->data_size / sizeof *ids;
    if (packet->type == GRAFT)
        on_graft(node, peer);
    else if (packet->type == PRUNE)
        back_off(node, peer);
    else if (packet->type == IHAVE)
        on_ihave(node, from, ids, count);
    for (uint32_t i = 0; packet->type == IWANT && i < count; i++)
        on_iwant(node, from, ids[i]);
    for (uint32_t i = 0; packet->type == IDONTWANT && node->param[USE_IDONTWANT] && i < count; i++)
        on_idontwant(node, from, ids[i]);
}

static struct peer *add_peer(struct fedcat_node *node, uint32_t id)
{
    struct router *router = node->state;
    uint32_t at = lower_bound(router, id), count = router->peer_count;
    uint32_t *chosen =
        reserve(node, router->chosen, sizeof *chosen, count, &router->chosen_capacity);
    if (!chosen)
        return NULL;
    router->chosen = chosen;
    struct peer *peers = reserve(node, router->peers, sizeof *peers, count, &router->peer_capacity);
    if (!peers)
        return NULL;
    router->peers = peers;
    router->peer_count++;
    memmove(peers + at + 1, peers + at, (count - at) * sizeof *peers);
    peers[at] = (struct peer){.id = id};
    return &peers[at];
}

static void on_connect(struct fedcat_node *node, uint32_t id)
{
    struct peer *peer = find_peer(node->state, id);
    if (!peer)
        peer = add_peer(node, id);
    if (!peer)
        return;
    peer->connected = true;
    send_control(node, id, SUBSCRIBE, NULL, 0);
}

static void on_disconnect(struct fedcat_node *node, uint32_t id)
{
    struct peer *peer = find_peer(node->state, id);
    set_mesh(node->state, peer, false);
    peer->connected = false;
}

/* A random first delay keeps the nodes' heartbeats out of step. */
static void on_start(struct fedcat_node *node)
{
    fedcat_timer(node, fedcat_random(node, node->param[HEARTBEAT]), 0);
}

static void on_stop(struct fedcat_node *node)
{
    struct router *router = node->state;
    free(router->peers);
    free(router->chosen);
    free(router->cache.items);
    free(router->unwanted.items);
}

static const char *check(const uint64_t *param)
{
    if (param[D_LO] > param[D] || param[D] > param[D_HI])
        return "d must be between d_lo and d_hi";
    if (param[MCACHE_GOSSIP] > param[MCACHE_LEN])
        return "mcache_gossip must not exceed mcache_len";
    return NULL;
}

const struct fedcat_protocol fedcat_module = {
    .abi = FEDCAT_MODULE_ABI,
    .name = "gossipsub",
    .help = "GossipSub 1.2 without peer scoring: mesh, IHAVE/IWANT and IDONTWANT",
    .state_size = sizeof(struct router),
    .params = params,
    .counters = counters,
    .check = check,
    .on_start = on_start,
    .on_stop = on_stop,
    .on_connect = on_connect,
    .on_disconnect = on_disconnect,
    .on_message = on_message,
    .on_packet = on_packet,
    .on_timer = on_heartbeat,
};
