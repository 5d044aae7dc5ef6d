/* The nodes of a run behind one face: whole ones (sim/world/world.h) or light ones
 * (sim/light/light.h). */
#ifndef FC_SIM_FLEET_H
#define FC_SIM_FLEET_H

#include "sim/light/light.h"
#include "sim/module/host.h"
#include "sim/run/classes.h"
#include "sim/run/run.h"
#include "sim/underlay/underlay.h"
#include "sim/world/world.h"

/* The loaded protocol modules. */
struct fc_run_modules {
    struct fc_module_host *hosts;
    uint32_t count;
};
struct fc_fleet_config {
    const struct fc_scenario *scenario;
    const struct fc_topology *topology;
    struct fc_underlay *underlay;
    const struct fc_classes *classes;
    uint32_t newcomers; /* how many nodes may join later */
    const struct fc_run_modules *modules;
    const char *lmdb_dir;
    struct fc_world_observer observer;
    uint64_t (*latency_us)(void *ctx, uint32_t from, uint32_t to);
    bool (*tamper)(void *ctx, uint32_t from, uint32_t to, struct fc_buf *message); /* or NULL */
    void (*arrived)(void *ctx, const struct fc_light_arrival *arrival); /* at light nodes */
    void (*light_sent)(void *ctx, uint32_t from, uint32_t to, enum fc_light_class class,
                       uint32_t bytes);
    void (*light_heard)(void *ctx, const struct fc_light_message *message); /* or NULL */
    bool (*light_tamper)(void *ctx, struct fc_light_sending *message);      /* or NULL */
    void (*light_alarm)(void *ctx, uint32_t node, uint64_t tag);
    void *ctx; /* of all callbacks: the same as observer.ctx */
    void (*line)(void *ctx, const char *text);
    bool log;
    enum fc_world_gates gates;
};
struct fc_fleet {
    struct fc_fleet_config config;
    struct fc_world *world; /* one of the two */
    struct fc_light *light;
    const struct fc_topology *topology; /* borrowed */
    uint32_t (*static_links)[2];        /* pairs of nodes; NULL without view: static */
    size_t static_link_count;
    uint32_t nodes; /* that can be up */
    uint32_t feeds;
    uint32_t *entries; /* of each feed at the start, from federation.entries; NULL: none */
    uint8_t *outside; /* of each node: not a member yet; NULL: all are from the start */
};

/* What a delta is made of, and what became of it. */
struct fc_publication {
    uint32_t feed;
    const struct fc_world_op *ops;
    uint32_t count;
    uint64_t content_bytes; /* of all ops */
    uint64_t packed_bytes;  /* the same without what the documents have in common */
    fc_version version;     /* out */
    uint64_t bytes;         /* out: encoded signed delta + documents, as they travel */
    uint64_t head_bytes;    /* out: the signed head alone; 0 for light nodes */
};

/* All nodes made and down, members where the scenario seeds them. FC_E_ARG with a line. */
enum fc_err fc_fleet_create(const struct fc_fleet_config *config,
                            struct fc_fleet *fleet, struct fc_error *error);
void fc_fleet_finish(struct fc_fleet *fleet);

/* These three are for a node that has a class and a site. The country may be empty. */
const char *fc_fleet_country(const struct fc_fleet *fleet, uint32_t node);
/* Writes the hubs that the node names, and returns their number: FC_VIEW_NAMED_MAX + 1 if more. */
uint32_t fc_fleet_named_hubs(const struct fc_fleet *fleet, uint32_t node,
                             uint32_t hubs[FC_VIEW_NAMED_MAX]);
struct fc_node_protocol fc_fleet_protocol(const struct fc_fleet *fleet, uint32_t node);
/* Of a node that is down. */
void fc_fleet_set_protocol(struct fc_fleet *fleet, uint32_t node,
                           const struct fc_node_protocol *protocol);
/* Also true for a participant without a node. */
bool fc_fleet_dials_only(const struct fc_fleet *fleet, uint32_t node);
/* Sets the bandwidth, verification time and protocol of a node that has a class and is down. */
void fc_fleet_apply_class(struct fc_fleet *fleet, uint32_t node);

static inline struct fc_network *fc_fleet_network(const struct fc_fleet *fleet)
{
    return fleet->world ? fc_world_network(fleet->world) : fc_light_network(fleet->light);
}
/* Numbers of nodes are below it. Of whole nodes those that have joined, too, and participants
 * without a node, which are never up. */
uint32_t fc_fleet_count(const struct fc_fleet *fleet);
/* Light nodes share one. */
const char *fc_fleet_name(const struct fc_fleet *fleet, uint32_t node);
/* False: the node is not a member yet, and nobody is up who could let it in. */
bool fc_fleet_can_start(const struct fc_fleet *fleet, uint32_t node);
/* Gives a newcomer its bootstrap list, before its first start. `peers` must outlive the fleet. */
void fc_fleet_bootstrap(struct fc_fleet *fleet, uint32_t node, const uint32_t *peers,
                        uint32_t count);
/* The first start joins where nodes are not members from the start, through node 0 while it can. */
void fc_fleet_start(struct fc_fleet *fleet, uint32_t node);
void fc_fleet_crash(struct fc_fleet *fleet, uint32_t node);
bool fc_fleet_is_up(const struct fc_fleet *fleet, uint32_t node);
bool fc_fleet_is_awake(const struct fc_fleet *fleet, uint32_t node); /* up, and not frozen */
/* The feeds of joiners are numbered from here, in the order in which they join. A full node has the
 * number of its feed; light nodes follow the initial ones without a gap. */
static inline uint32_t fc_fleet_first_joiner_feed(const struct fc_fleet *fleet)
{
    return fleet->feeds > fleet->nodes ? fleet->feeds : fleet->nodes;
}
static inline uint32_t fc_fleet_joiner_feed(const struct fc_fleet *fleet, uint32_t node)
{
    return fleet->world ? node : fc_fleet_first_joiner_feed(fleet) + (node - fleet->nodes);
}
/* Which node publishes a feed. */
static inline uint32_t fc_fleet_host(const struct fc_fleet *fleet, uint32_t feed)
{
    if (feed < fc_fleet_first_joiner_feed(fleet))
        return feed % fleet->nodes;
    return fleet->world ? feed : fleet->nodes + (feed - fc_fleet_first_joiner_feed(fleet));
}
/* At the feed's host. FC_E_CLOSED when it is down; else what signing and storing say. */
enum fc_err fc_fleet_publish(struct fc_fleet *fleet,
                             struct fc_publication *publication);
/* Active neighbours, up to `max`; how many there are. */
uint32_t fc_fleet_neighbours(const struct fc_fleet *fleet, uint32_t node, uint32_t *out,
                             uint32_t max);
uint64_t fc_fleet_events(const struct fc_fleet *fleet);
void fc_fleet_alarm(struct fc_fleet *fleet, uint64_t at_us, uint64_t tag);

#endif
